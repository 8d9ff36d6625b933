import { isGuessCorrect } from '#analysis/questions/answer.ts';
import { getRunStops } from '../store/scene/scene-stops.ts';
import type { AppState } from '../store/types.ts';
import { REVEALED_WITHOUT_GUESS } from './quiz.ts';

/** Each graded question counts once. Answering or skipping shows the answer, so a later right one is only `corrected`. */
export type HomeworkScore = Record<'right' | 'corrected' | 'wrong' | 'skipped', number>;

export function computeHomeworkScore(state: AppState): HomeworkScore {
  const score = { right: 0, corrected: 0, wrong: 0, skipped: 0 };

  for (const [stopIndex, { key }] of getRunStops(state).entries()) {
    if (key === undefined) continue;
    const first = state.firstGuesses[stopIndex] ?? REVEALED_WITHOUT_GUESS;
    const last = state.guesses[stopIndex] ?? REVEALED_WITHOUT_GUESS;

    if (first === REVEALED_WITHOUT_GUESS && last === REVEALED_WITHOUT_GUESS) score.skipped++;
    else if (isGuessCorrect(key, first)) score.right++;
    else if (isGuessCorrect(key, last)) score.corrected++;
    else score.wrong++;
  }
  return score;
}
