import type { QuestionGuess } from '../../../run/questions/answer.ts';
import type { Counts, View } from './wire.ts';

/** The answers to one round of a question. Phones give whole answers; cards and hands are counted option by option. */
export interface Tally {
  readonly heard: Counts;
  readonly typed: Counts;
}

type Asking = Pick<View, 'kind' | 'options'>;

export function totalOf(counts: Counts): number {
  return Object.values(counts).reduce((sum, count) => sum + count, 0);
}

export function hasAnswers({ heard, typed }: Tally): boolean {
  return totalOf(heard) + totalOf(typed) > 0;
}

export function includes(kind: View['kind'], answer: number, place: number): boolean {
  return kind === 'many' ? ((answer >> place) & 1) === 1 : answer === place;
}

/** How many have chosen each option. */
export function barsOf({ kind, options }: Asking, { heard, typed }: Tally): number[] {
  return options.map((_, place) =>
    Object.entries(heard).reduce(
      (sum, [answer, count]) => (includes(kind, Number(answer), place) ? sum + count : sum),
      typed[place] ?? 0,
    ),
  );
}

/** A guess as a phone would send it. Servers are numbered from 1, in the order of their options. */
export function answerOfGuess(guess: QuestionGuess): number {
  return typeof guess === 'number' ? guess : guess.reduce((sum, server) => sum | (1 << (server - 1)), 0);
}

/** Null without answers, and where hands went up for several options: nobody knows whose belong together. */
export function percentRight({ kind }: Asking, { heard, typed }: Tally, right: number | null): number | null {
  const all = totalOf(heard) + totalOf(typed);
  if (right === null || all === 0 || (kind === 'many' && totalOf(typed) > 0)) return null;
  return Math.round((100 * ((heard[right] ?? 0) + (kind === 'many' ? 0 : (typed[right] ?? 0)))) / all);
}

export type Advice = 'explain' | 'talk' | 'goOn';

/** The rule of thumb of peer instruction: talking helps if enough neighbours know the answer, and enough do not. */
export function adviceFor(percent: number): Advice {
  if (percent < 30) return 'explain';
  return percent <= 70 ? 'talk' : 'goOn';
}
