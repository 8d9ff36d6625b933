import { at } from '../../base/assert.ts';
import type { Work } from '../../base/work.ts';
import type { ScriptDriver } from '../driver/driver.ts';
import { InstructionError } from '../driver/instruction-error.ts';
import type { PlannedInstruction } from '../driver/instructions.ts';
import { playAction } from '../driver/procedures/actions.ts';
import type { Move } from './moves.ts';

/** Only moves this close to each other can overlap in a way that matters. */
const WINDOW = 40;

/** Plays instructions in a copy of the driver. Null if Raft refuses one, or it makes no sense at this moment. */
export function tryPlaying(driver: ScriptDriver, instructions: readonly PlannedInstruction[]): ScriptDriver | null {
  const trial = driver.copy();
  try {
    return instructions.every((instruction) => playAction(trial, instruction) === null) ? trial : null;
  } catch (error) {
    if (error instanceof InstructionError) return null;
    throw error;
  }
}

/**
 * Puts overlapping moves into one order, and returns the instructions of those that Raft plays in that order. Whether the rest
 * was needed shows when the script is compared with the run.
 */
export function* serializeMoves(moves: readonly Move[], start: ScriptDriver): Work<PlannedInstruction[]> {
  const pending = moves.toSorted((a, b) => a.position - b.position);
  const instructions: PlannedInstruction[] = [];
  let driver = start;

  const play = (move: Move): boolean => {
    if (move.isDone?.(driver) === true) return true;
    for (const wording of move.wordings) {
      const after = tryPlaying(driver, wording);
      if (after === null) continue;
      driver = after;
      instructions.push(...wording);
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
