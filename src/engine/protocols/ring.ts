import type { Address } from '../simulation/types.ts';
import {
  defineSmallProtocol,
  FIRST_TIMER,
  type ProcessMember,
  type ProcessMessage,
  ProcessTurn,
  type ProcessValues,
  type ProtocolSetting,
  type SmallProtocol,
} from './process.ts';

/**
 * A forwarded list that has not been acknowledged: its kind, the list, its recipient, and its send time on the sender's
 * clock.
 */
type PendingList = readonly [kind: string, list: readonly Address[], to: Address, sinceUs: number];
type RingValues = { readonly coordinator: Address | null; readonly pending: readonly PendingList[] };

const DEFAULT_TIMEOUT_MS = 60;

/**
 * Ring election (Le Lann 1977, in its textbook form): a list travels around the ring and every process adds itself. The
 * process at its head then sends it around again as the result. A neighbour that does not acknowledge is skipped.
 * If that neighbour is the head of the list, the sender ends the round in its place.
 */
export function ringElectionProtocol(setting: ProtocolSetting): SmallProtocol {
  const { processes, numbers } = setting;
  const first = numbers['coordinator'] ?? null;
  const patienceUs = (numbers['patienceMs'] ?? DEFAULT_TIMEOUT_MS) * 1000;
  return defineSmallProtocol<RingValues, RingTurn>({
    turn: (self, nowUs) => new RingTurn(self, nowUs, processes, patienceUs),
    fresh: () => ({ coordinator: first, pending: [] }),
    ring: {},
    leads: ({ coordinator }, address) => coordinator === address,
    Received: (turn, { from, message }) => turn.handleMessage(from, message),
    TimerFired: (turn) => turn.handleTimeouts(),
    OrderReceived: (turn) => turn.startList(),
    Started: (turn, { step }) => {
      // Start an election only on a restart, when the process knows no coordinator, and not when all start at step 0.
      if (step === 0) return;
      turn.accept(null);
      turn.startList();
    },
  });
}

class RingTurn extends ProcessTurn<RingValues> {
  private readonly processes: number;
  private readonly patienceUs: number;

  constructor(self: ProcessMember<RingValues>, nowUs: number, processes: number, patienceUs: number) {
    super(self, nowUs);
    this.processes = processes;
    this.patienceUs = patienceUs;
  }

  accept(coordinator: Address | null): void {
    this.update({ coordinator });
    this.leads = coordinator === this.me;
  }

  startList(): void {
    const list = [this.me];
    this.note('startsList', { list });
    this.forward('ELECTION', list);
  }

  /** Sends the list to the next process on the ring, or to the one after a process that did not answer. */
  private forward(kind: string, list: readonly Address[], after = this.me): void {
    const { pending } = this.values;
    const to = (after % this.processes) + 1;
    this.update({ pending: [...pending, [kind, list, to, this.nowUs]] });
    this.send(to, kind, { list });
    if (pending.length === 0) this.setTimer(FIRST_TIMER, this.patienceUs);
  }

  handleMessage(from: Address, { name, values }: ProcessMessage): void {
    if (name === 'ACK') return this.handleAck(from, values);
    const list = values['list'] as readonly Address[];
    this.acknowledge(from, 'ACK', { kind: name, list });
    if (name === 'ELECTION') this.handleElection(list);
    else this.handleResult(list);
  }

  private handleElection(list: readonly Address[]): void {
    if (list[0] !== this.me) {
      const longer = list.includes(this.me) ? list : [...list, this.me];
      this.note('passesOn', { list: longer });
      return this.forward('ELECTION', longer);
    }
    const winner = Math.max(...list);
    this.accept(winner);
    this.note('namesWinner', { winner, list });
    this.forward('COORDINATOR', list);
  }

  /** Adopts the result and forwards it until it is back at its origin. */
  private handleResult(list: readonly Address[]): void {
    const coordinator = Math.max(...list);
    this.accept(coordinator);
    this.note(this.leads ? 'leads' : 'follows', { coordinator });
    if (list[0] !== this.me) this.forward('COORDINATOR', list);
  }

  private handleAck(from: Address, values: ProcessValues): void {
    const same = ([kind, list, to]: PendingList): boolean =>
      to === from && kind === values['kind'] && String(list) === String(values['list']);
    const pending = this.values.pending.filter((request) => !same(request));
    this.update({ pending });
    if (pending.length === 0) this.stopTimer(FIRST_TIMER);
  }

  /** Skips each neighbour whose acknowledgement has timed out, and keeps waiting for the others. */
  handleTimeouts(): void {
    const { pending } = this.values;
    const isLate = ([, , , sinceUs]: PendingList): boolean => this.nowUs - sinceUs >= this.patienceUs;
    const waiting = pending.filter((request) => !isLate(request));
    this.update({ pending: waiting });
    const [earliest] = waiting;
    if (earliest !== undefined) this.setTimer(FIRST_TIMER, earliest[3] + this.patienceUs - this.nowUs);
    for (const [kind, list, to] of pending.filter(isLate)) {
      if (to === list[0]) this.replaceStarter(kind, list, to);
      else {
        this.note('skips', { skipped: to });
        this.forward(kind, list, to);
      }
    }
  }

  /** A ring message stops only at the server that started it, so it would circulate forever if that server crashed. */
  private replaceStarter(kind: string, list: readonly Address[], starter: Address): void {
    if (kind === 'COORDINATOR') return this.note('stopsResult', { skipped: starter });

    const others = list.filter((process) => process !== starter && process !== this.me);
    const ownList = [this.me, ...others];
    const winner = Math.max(...ownList);
    this.accept(winner);
    this.note('takesOverList', { skipped: starter, winner, list: ownList });
    this.forward('COORDINATOR', ownList);
  }
}
