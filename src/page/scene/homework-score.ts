import { isGuessCorrect } from '#analysis/questions/guess.ts';
import { getRunStops } from '../store/scene/scene-stops.ts';
import type { AppState } from '../store/types.ts';
import { REVEALED_WITHOUT_GUESS } from './quiz.ts';

/** The numbers of the graded questions, from 1. Answering or skipping shows the answer, so a later right one is only `corrected`. */
export type HomeworkScore = Record<'right' | 'corrected' | 'wrong' | 'skipped', number[]>;

export function computeHomeworkScore(state: AppState): HomeworkScore {
  const score: HomeworkScore = { right: [], corrected: [], wrong: [], skipped: [] };
  let number = 0;

  for (const [stopIndex, { key }] of getRunStops(state).entries()) {
    if (key === undefined) continue;
    number++;
    const first = state.firstGuesses[stopIndex] ?? REVEALED_WITHOUT_GUESS;
    const last = state.guesses[stopIndex] ?? REVEALED_WITHOUT_GUESS;

    if (first === REVEALED_WITHOUT_GUESS && last === REVEALED_WITHOUT_GUESS) score.skipped.push(number);
    else if (isGuessCorrect(key, first)) score.right.push(number);
    else if (isGuessCorrect(key, last)) score.corrected.push(number);
    else score.wrong.push(number);
  }
  return score;
}
