import type { Address } from '../simulation/types.ts';
import {
  allProcesses,
  defineLessonProtocol,
  FIRST_TIMER,
  type LessonProtocol,
  type LessonSetting,
  otherProcesses,
  type ProcessTurn,
  SECOND_TIMER,
} from './process.ts';

type BullyValues = {
  /** Whom it takes for the coordinator; null while it does not know one. */
  readonly coordinator: Address | null;
  /** `asks`: waits for an answer of somebody stronger. `waits`: got one, and waits to hear who coordinates. */
  readonly election: 'none' | 'asks' | 'waits';
};
type BullyTurn = ProcessTurn<BullyValues>;

const DEFAULT_TIMEOUT_MS = 60;

/**
 * The bully algorithm (Garcia-Molina 1982): who notices that the coordinator is silent asks everybody stronger. Whoever
 * gets no answer coordinates, and says so. Who comes back holds an election at once. It trusts silence: nobody asks for a
 * majority.
 */
export function bullyElectionProtocol(setting: LessonSetting): LessonProtocol {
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

  return defineLessonProtocol<BullyValues>({
    fresh: () => ({ coordinator: first, election: 'none' }),
    leads: ({ coordinator }, address) => coordinator === address,
    Received: (turn, { from, message }) => receive(turn, from, message.name),
    TimerFired: (turn, { timer }) => (timer === FIRST_TIMER ? coordinate(turn) : holdElection(turn)),
    Told: holdElection,
    // A run begins in peace; who starts later has been down.
    Started: (turn, { step }) => (step === 0 ? undefined : holdElection(turn)),
  });
}
