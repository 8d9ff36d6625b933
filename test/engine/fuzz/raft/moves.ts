import type { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { ACTION_MOVES } from './action-moves.ts';
import { COMBINED_MOVES } from './combined-moves.ts';
import type { Move } from './move.ts';

const MOVES = { ...ACTION_MOVES, ...COMBINED_MOVES };
export type MoveName = keyof typeof MOVES;
const MOVE_NAMES = Object.keys(MOVES) as MoveName[];

export type WeightedMoves = readonly (readonly [weight: number, move: Move])[];

const FAVOURED_PERCENT = 75;

/**
 * Chooses the moves of one run. A subset reaches states that the other moves would keep destroying. One move is taken
 * in rotation, so that even a small range of seeds uses them all.
 */
export function sampleMoves(
  seed: number,
  favoured: readonly MoveName[],
  omitted: readonly MoveName[],
  random: RandomStream,
): WeightedMoves {
  const divisor = favoured.length === 0 ? 1 : random.pick([2, 8]);
  const isChosen = (name: MoveName): boolean =>
    favoured.includes(name) ? random.chance(FAVOURED_PERCENT) : random.between(1, 100 * divisor) <= MOVES[name].percent;

  const names = MOVE_NAMES.filter((name) => !omitted.includes(name));
  const chosen = names.filter((name, index) => isChosen(name) || index === seed % names.length);
  return chosen.map((name) => [random.pick([1, 1, 4]), MOVES[name]]);
}
