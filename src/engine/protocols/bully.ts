import type { Address } from '../simulation/types.ts';
import {
  allProcesses,
  defineSmallProtocol,
  FIRST_TIMER,
  otherProcesses,
  type ProcessTurn,
  type ProtocolSetting,
  SECOND_TIMER,
  type SmallProtocol,
} from './process.ts';

type BullyValues = {
  /** The process believed to be the coordinator, or null if none is known. */
  readonly coordinator: Address | null;
  /**
   * `asks`: waiting for an answer from a higher process. `waits`: got one, and is waiting for the coordinator's
   * announcement.
   */
  readonly election: 'none' | 'asks' | 'waits';
};
type BullyTurn = ProcessTurn<BullyValues>;

const DEFAULT_TIMEOUT_MS = 60;

/**
 * The bully algorithm (Garcia-Molina 1982). A process that suspects the coordinator asks all higher processes; if none
 * answers, it announces itself as coordinator. A restarted process holds an election immediately. It relies on timeouts
 * alone and never requires a majority.
 */
export function bullyElectionProtocol(setting: ProtocolSetting): SmallProtocol {
  const timeoutUs = (setting.numbers['patienceMs'] ?? DEFAULT_TIMEOUT_MS) * 1000;
  const first = setting.numbers['coordinator'] ?? null;

  const coordinate = (turn: BullyTurn): void => {
    turn.leads = true;
    turn.update({ coordinator: turn.me, election: 'none' });
    turn.note('leads');
    turn.stopTimer(FIRST_TIMER);
    turn.stopTimer(SECOND_TIMER);
    turn.sendToAll(otherProcesses(turn.me, setting), 'COORDINATOR');
  };
  const holdElection = (turn: BullyTurn): void => {
    const higher = allProcesses(setting).filter((other) => other > turn.me);
    if (higher.length === 0) return coordinate(turn);
    turn.leads = false;
    turn.update({ coordinator: null, election: 'asks' });
    turn.note('holdsElection', { asked: higher });
    turn.sendToAll(higher, 'ELECTION');
    turn.setTimer(FIRST_TIMER, timeoutUs);
    turn.stopTimer(SECOND_TIMER);
  };
  const receive = (turn: BullyTurn, from: Address, name: string): void => {
    const { election } = turn.values;
    if (name === 'ELECTION') {
      turn.note('bullies', { from });
      turn.send(from, 'OK');
      if (election === 'none') holdElection(turn);
    } else if (name === 'OK' && election === 'asks') {
      turn.update({ election: 'waits' });
      turn.note('isOutbid', { by: from });
      turn.stopTimer(FIRST_TIMER);
      turn.setTimer(SECOND_TIMER, 3 * timeoutUs);
    } else if (name === 'COORDINATOR') {
      if (from < turn.me) return holdElection(turn);
      turn.leads = false;
      turn.update({ coordinator: from, election: 'none' });
      turn.note('follows', { coordinator: from });
      turn.stopTimer(FIRST_TIMER);
      turn.stopTimer(SECOND_TIMER);
    }
  };

  return defineSmallProtocol<BullyValues>({
    fresh: () => ({ coordinator: first, election: 'none' }),
    leads: ({ coordinator }, address) => coordinator === address,
    Received: (turn, { from, message }) => receive(turn, from, message.name),
    TimerFired: (turn, { timer }) => (timer === FIRST_TIMER ? coordinate(turn) : holdElection(turn)),
    OrderReceived: holdElection,
    // Hold an election only on a restart after a crash, not when all processes start at step 0.
    Started: (turn, { step }) => (step === 0 ? undefined : holdElection(turn)),
  });
}
