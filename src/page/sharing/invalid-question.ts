import type { AsyncJob } from '#base/job.ts';
import { listQuestionParseErrors } from '#scenario/question.ts';
import { finalServerCount, getStops, type Scenario, withStops } from '#scenario/types.ts';
import { getTexts, type Language } from '#texts/index.ts';

/** Returns an error message that locates the scenario's first invalid question, or null if all are valid. */
export async function* findInvalidQuestion(scenario: Scenario, language: Language): AsyncJob<string | null, undefined> {
  const servers = finalServerCount(scenario);
  for (const [index, stop] of getStops(scenario).entries()) {
    const [found] = listQuestionParseErrors(withStops(scenario, [stop]), servers);
    if (found !== undefined) {
      const { describeQueryError } = await import('#texts/describe/query-problems.ts');
      const texts = getTexts(language);
      return `beats[${index}].${found.member}, “${found.source}”: ${describeQueryError(found.problem, texts)}`;
    }
    yield;
  }
  return null;
}
