import type { PlannedInstruction } from '#analysis/questions/instructions.ts';
import { getFate, type MessageFate } from '#analysis/questions/message-fates.ts';
import { at } from '#base/assert.ts';
import type { Job } from '#base/job.ts';
import type { ScriptDriver } from '#languages/driver/model/driver.ts';
import { playsAll } from '#languages/driver/model/procedures/advice.ts';
import type { ClientAnswers } from './client-answers.ts';
import type { Move } from './moves.ts';

/**
 * How many pending moves are candidates at a time. Only moves this close to each other can overlap in a way that
 * matters.
 */
const WINDOW = 40;

/** Plays instructions in a copy of the driver. Null if Raft refuses one, or it makes no sense at this moment. */
export function tryPlaying(driver: ScriptDriver, instructions: readonly PlannedInstruction[]): ScriptDriver | null {
  const trial = driver.copy();
  return playsAll(trial, instructions) ? trial : null;
}

/**
 * Puts overlapping moves into one order, and returns the instructions of those that Raft plays in that order. Whether the rest
 * was needed shows when the script is compared with the run. With `answers`, the client hears only those.
 */
export function* serializeMoves(
  moves: readonly Move[],
  start: ScriptDriver,
  answers: ClientAnswers | null,
): Job<PlannedInstruction[]> {
  const pending = moves.toSorted((a, b) => a.position - b.position);
  const instructions: PlannedInstruction[] = [];
  let driver = start;

  const play = (move: Move): boolean => {
    if (move.isDone?.(driver) === true) return true;
    for (const lines of move.alternatives) {
      const played = playLines(driver, lines, answers);
      if (played === null) continue;
      driver = played.after;
      instructions.push(...played.lines);
      return true;
    }
    return false;
  };

  while (pending.length > 0) {
    const candidates = listCandidates(pending.slice(0, WINDOW));
    const taken = candidates.find(play) ?? at(candidates, 0);
    pending.splice(pending.indexOf(taken), 1);
    yield;
  }
  return instructions;
}

interface PlayedLines {
  readonly lines: readonly PlannedInstruction[];
  readonly after: ScriptDriver;
}

/** Withholds an answer that the run's clients did not get. Null if no modifier can do that, or Raft refuses. */
function playLines(
  driver: ScriptDriver,
  lines: readonly PlannedInstruction[],
  answers: ClientAnswers | null,
): PlayedLines | null {
  const after = tryPlaying(driver, lines);
  if (after === null) return null;
  if (answers === null || !after.events.some(({ fact }) => fact.type === 'OperationFinished')) return { lines, after };

  const invented = answers.listInvented(after.run);
  if (invented.length === 0) return { lines, after };

  const fate = invented.every((answer) => answers.isInFlight(answer)) ? 'clientDelayed' : 'clientLost';
  const modified = withClientFate(lines, fate);
  const afterModified = modified && tryPlaying(driver, modified);
  if (modified === null || afterModified === null || answers.listInvented(afterModified.run).length > 0) return null;
  return { lines: modified, after: afterModified };
}

/** Returns null if the last line cannot have such a modifier. */
function withClientFate(lines: readonly PlannedInstruction[], fate: MessageFate): PlannedInstruction[] | null {
  const last = at(lines, lines.length - 1);
  if (last.kind !== 'replicate' && last.kind !== 'heartbeat' && last.kind !== 'arrive' && last.kind !== 'read')
    return null;
  if (getFate(last) === null) return lines.with(-1, { ...last, fate });
  if (last.kind !== 'replicate') return null;

  // A line has only one modifier. The answer is from a leader that the request deposes, which a heartbeat does too.
  return lines.toSpliced(-1, 0, { kind: 'heartbeat', server: last.server, others: last.others, fate });
}

/**
 * Returns the first move that no other has to precede. If messages have crossed, there may be none. Then any may come
 * next, and those that began first are tried first.
 */
function listCandidates(moves: readonly Move[]): Move[] {
  const ready = moves.find((move) => !moves.some((other) => precedes(other, move)));
  if (ready !== undefined) return [ready];

  const getStart = ({ turns }: Move): number => Math.min(...turns.values());
  const [first] = moves;
  const overlapping = moves.filter(
    (move) => first !== undefined && getStart(move) <= Math.max(...first.turns.values()),
  );
  return overlapping.sort((a, b) => getStart(a) - getStart(b));
}

function precedes(move: Move, other: Move): boolean {
  return [...move.turns].some(([server, turn]) => turn < (other.turns.get(server) ?? -Infinity));
}
