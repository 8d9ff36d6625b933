import type { RunStop } from '#analysis/questions/answer.ts';
import { createWeakCache } from '#base/memoize.ts';
import { getTexts } from '#texts/index.ts';
import type { Texts } from '#texts/texts.ts';
import type { AppState } from '../types.ts';
import { hasStopList } from './stop-list.ts';

/** Homework is a playlist's script with questions, which is not being presented. "For students" makes such a link. */

const getCachedStops = createWeakCache<readonly RunStop[], readonly RunStop[]>();

/** Adds the result to a script's stops if it is homework. The others keep their indexes, which links refer to. */
export function withHomeworkStops(stops: readonly RunStop[], state: AppState): readonly RunStop[] {
  const { source, scenario, linkOptions, language } = state;
  const isPresented = linkOptions.mode === 'presentation' || linkOptions.mode === 'speaker';
  if (source.kind !== 'own' || isPresented || hasStopList(scenario)) return stops;

  return getCachedStops(stops, [scenario.title, language], () => {
    const count = countGradedQuestions(stops);
    const [first, ...rest] = stops;
    if (first === undefined || count === 0) return stops;

    const texts = getTexts(language);
    const { afterStep = 0, line = 0 } = rest.at(-1) ?? first;
    const result = { afterStep, line, text: { en: texts.quiz.homework.result }, isResult: true };
    return [first.afterStep === 0 ? withTask(first, scenario.title, count, texts) : first, ...rest, result];
  });
}

/** Counts the questions that have an answer key. One without a key is for discussion. */
export function countGradedQuestions(stops: readonly RunStop[]): number {
  return stops.filter(({ key }) => key !== undefined).length;
}

/**
 * Puts the homework's task before a stop's text. A stop at the very start, such as a question about typed logs, takes
 * the opening's place.
 */
function withTask(stop: RunStop, title: string | undefined, count: number, texts: Texts): RunStop {
  const task = texts.quiz.homework.task(count);
  const introduction = title === undefined ? task : title + texts.common.signs.colon + task;
  return { ...stop, text: { en: [introduction, stop.text.en].filter(Boolean).join(texts.betweenSentences) } };
}
