import type { Address } from '../simulation/types.ts';
import {
  defineSmallProtocol,
  FIRST_TIMER,
  otherProcesses,
  type ProcessMember,
  ProcessTurn,
  type ProcessValues,
  type ProtocolSetting,
  type SmallProtocol,
} from './process.ts';

/** A proposal number and its value. */
type Proposal = readonly [number: number, value: string];

type PaxosState = {
  /** Acceptor state: the highest number promised (0 for none), and the last accepted proposal. */
  readonly promised: number;
  readonly accepted: Proposal | null;
  /** Proposer state: the value that it wants chosen, and the number of its last attempt. */
  readonly wish: string | null;
  readonly attempt: number;
  /** Which responses the proposer is collecting. `answers` lists who has responded, including itself. */
  readonly phase: 'idle' | 'promises' | 'acceptances';
  readonly answers: readonly Address[];
  /** The highest-numbered proposal that the responders have previously accepted. */
  readonly found: Proposal | null;
  /** The highest proposal number seen so far. */
  readonly highest: number;
  /** Learner state: the chosen value, if known. */
  readonly chosen: string | null;
};

/** Longer than two message rounds, so that a competing proposer can finish first. */
const DEFAULT_TIMEOUT_MS = 90;

const INITIAL_STATE: PaxosState = {
  promised: 0,
  accepted: null,
  wish: null,
  attempt: 0,
  phase: 'idle',
  answers: [],
  found: null,
  highest: 0,
  chosen: null,
};

/**
 * Paxos for a single decision (Lamport 2001, "Paxos Made Simple"). Every process is a proposer, an acceptor and a learner. A
 * proposer learns from the acceptors that its value is chosen, and tells the others.
 */
export function paxosProtocol(setting: ProtocolSetting): SmallProtocol {
  const forgetful = setting.numbers['forgetful'] ?? 0;
  return defineSmallProtocol<PaxosState, PaxosTurn>({
    turn: (self, nowUs) => new PaxosTurn(self, nowUs, setting),
    fresh: () => INITIAL_STATE,
    // Even the forgetful process persists `highest`, so that no proposer uses a proposal number twice.
    onDisk: ({ promised, accepted, highest }, address) =>
      address === forgetful ? { highest } : { promised, accepted, highest },
    Received: (turn, { from, message: { name, values } }) => turn.handleMessage(from, name, values),
    TimerFired: (turn) => turn.retry(),
    OrderReceived: (turn, { order: { what } }) => {
      if (what === 'lead') return turn.lead();
      // Deliberately violates Paxos: an acceptor must never forget.
      if (what === 'forget') return turn.forget();
      turn.update({ wish: what.replace(/^propose /, '') });
      turn.prepare();
    },
  });
}

class PaxosTurn extends ProcessTurn<PaxosState> {
  private readonly setting: ProtocolSetting;
  private readonly majority: number;

  constructor(self: ProcessMember<PaxosState>, nowUs: number, setting: ProtocolSetting) {
    super(self, nowUs);
    this.setting = setting;
    this.majority = Math.floor(setting.processes / 2) + 1;
  }

  private broadcast(name: string, values?: ProcessValues): void {
    this.sendToAll(otherProcesses(this.me, this.setting), name, values);
  }

  /** Starts the retry timer. The default delay is the response timeout. */
  private startRetryTimer(ms = this.setting.numbers['patienceMs'] ?? DEFAULT_TIMEOUT_MS): void {
    this.setTimer(FIRST_TIMER, ms * 1000);
  }

  handleMessage(from: Address, name: string, values: ProcessValues): void {
    const number = Number(values['number']);
    const value = String(values['value']);
    const { attempt, phase, chosen } = this.values;

    switch (name.split(' ')[0]) {
      case 'PREPARE':
        return this.promise(from, number);
      case 'PROMISE':
        if (phase !== 'promises' || number !== attempt) return this.ignore(from, number);
        return this.collectPromise(from, values['accepted'] as Proposal | null);
      case 'ACCEPT':
        return this.accept(from, [number, value]);
      case 'ACCEPTED':
        if (phase !== 'acceptances' || number !== attempt) return this.ignore(from, number);
        return this.collectAcceptance(from);
      case 'REFUSED':
        return this.abortIfSuperseded(Number(values['promised'])) ? undefined : this.ignore(from, number);
      case 'CHOSEN':
        return this.learn(value, () => (chosen === null ? this.note('learns', { value }) : undefined));
      case 'COORDINATOR':
        return this.follow(from);
      default:
    }
  }

  /** Phase 1a: starts a new attempt with a higher number than any seen so far. */
  prepare(): void {
    const { wish, highest, accepted } = this.values;
    if (wish === null) return;
    const number = this.numberAfter(highest);
    const asking = { attempt: number, highest: number, promised: number, answers: [], found: null };
    this.update({ ...asking, phase: 'promises' });
    this.note('prepares', { number, value: wish });
    this.broadcast(`PREPARE ${number}`, { number });
    this.startRetryTimer();
    this.collectPromise(this.me, accepted);
  }

  /** Numbers are divided among the processes, so that no two proposers ever use the same one. */
  private numberAfter(highest: number): number {
    const { processes } = this.setting;
    return this.me + processes * Math.ceil((highest + 1 - this.me) / processes);
  }

  /** Phase 1b: answers a prepare request with a promise or a refusal. */
  private promise(from: Address, number: number): void {
    const { promised, accepted } = this.values;
    // A duplicate of a request that was already answered.
    if (number === promised) return;
    if (number < promised) return this.refuse(from, number);
    const plainKind = promised > 0 ? 'promisesMore' : 'promises';
    const kind = accepted === null ? plainKind : 'promisesAndReports';
    this.update({ promised: number });
    this.note(kind, { from, number, promised, earlier: accepted?.[0] ?? 0, value: accepted?.[1] ?? '' });
    this.send(from, `PROMISE ${number}`, { number, accepted });
    this.abortIfSuperseded(number);
  }

  /** Collects a promise, and starts phase 2a as soon as a majority has promised. */
  private collectPromise(from: Address, accepted: Proposal | null): void {
    const { attempt: number, wish, found: best } = this.values;
    const found = accepted !== null && accepted[0] > (best?.[0] ?? 0) ? accepted : best;
    this.update({ found });
    if (!this.addAnswerAndCheckMajority(from)) return;
    const { answers } = this.values;
    const value = found?.[1] ?? String(wish);
    this.update({ accepted: [number, value], phase: 'acceptances', answers: [] });
    if (found === null) this.note('asksForOwn', { answers, value });
    else this.note('adopts', { answers, earlier: found[0], value });
    this.broadcast(`ACCEPT ${number}`, { number, value });
    this.startRetryTimer();
    this.collectAcceptance(this.me);
  }

  /** Phase 2b: accepts a proposal unless a higher number was promised. */
  private accept(from: Address, [number, value]: Proposal): void {
    if (number < this.values.promised) return this.refuse(from, number);
    this.update({ promised: number, accepted: [number, value] });
    this.note('accepts', { from, number, value });
    this.send(from, `ACCEPTED ${number}`, { number, value });
    this.abortIfSuperseded(number);
  }

  private collectAcceptance(from: Address): void {
    if (!this.addAnswerAndCheckMajority(from)) return;
    // The value comes from the proposer's state, because `forget` can erase the acceptor's during an attempt.
    const { answers, found, wish } = this.values;
    const value = found?.[1] ?? String(wish);
    this.update({ phase: 'idle' });
    this.learn(value, () => {
      this.note('decides', { answers, value });
      this.broadcast(`CHOSEN ${value}`, { value });
    });
  }

  /** Counts one more answer and returns whether there is a majority. The proposer's own answer emits no trace event. */
  private addAnswerAndCheckMajority(from: Address): boolean {
    const answers = [...this.values.answers.filter((other) => other !== from), from];
    const { length: count } = answers;
    this.update({ answers });
    if (count >= this.majority) return true;
    if (from !== this.me) this.note('counts', { from, count, majority: this.majority });
    return false;
  }

  /**
   * Records a proposal number. If it supersedes this process's running attempt, aborts that attempt, backs off and
   * returns true.
   */
  private abortIfSuperseded(number: number): boolean {
    const { phase, attempt: own, highest } = this.values;
    this.update({ highest: Math.max(highest, number) });
    if (phase === 'idle' || number <= own) return false;
    this.update({ phase: 'idle' });
    this.note('givesUp', { own, number });
    this.startRetryTimer(this.setting.numbers['pauseMs'] ?? DEFAULT_TIMEOUT_MS);
    return true;
  }

  private refuse(from: Address, number: number): void {
    const { promised } = this.values;
    this.note('refuses', { from, number, promised });
    this.send(from, `REFUSED ${number}`, { number, promised });
  }

  /** Ignores a response to an earlier attempt, or one that arrives after the majority was reached. */
  private ignore(from: Address, number: number): void {
    this.note('needsNoAnswer', { from, number });
  }

  /** Records the chosen value. Learning two different values is a safety violation and is reported. */
  private learn(value: string, announce: () => void): void {
    const { chosen: known, phase } = this.values;
    if (known !== null && known !== value) {
      this.note('contradicts', { known, value });
      return announce();
    }
    this.update({ chosen: value, phase: phase === 'promises' ? 'idle' : phase });
    announce();
    this.stopTimer(FIRST_TIMER);
  }

  /**
   * Becomes coordinator by asking the others not to propose. Two coordinators can delay a decision, but never cause a
   * second value.
   */
  lead(): void {
    this.leads = true;
    this.note('leads');
    this.broadcast('COORDINATOR');
    if (this.values.phase === 'idle') this.retry();
  }

  /** Defers to the coordinator, and proposes only if nothing is chosen for a long time, in case it has crashed. */
  private follow(coordinator: Address): void {
    this.leads = false;
    this.update({ phase: 'idle' });
    this.note('follows', { coordinator });
    if (this.values.chosen === null)
      this.startRetryTimer(5 * (this.setting.numbers['patienceMs'] ?? DEFAULT_TIMEOUT_MS));
  }

  forget(): void {
    this.update({ promised: 0, accepted: null });
    this.note('forgets');
  }

  retry(): void {
    if (this.values.chosen === null) this.prepare();
  }
}
