import type { AsyncWork } from '#base/work.ts';
import { listQuestionParseErrors } from '#scenario/question.ts';
import { finalServerCount, getStops, type Scenario, withStops } from '#scenario/types.ts';
import { getTexts, type Language } from '#texts/index.ts';
import { findScriptRefusal } from '../store/ports.ts';

/** Says why this page cannot open a valid scenario from a link or a file. Null if it can. */
export async function* findScenarioRefusal(
  scenario: Scenario,
  language: Language,
): AsyncWork<string | null, undefined> {
  const refusal = scenario.script === undefined ? null : findScriptRefusal(language);
  return refusal ?? (yield* validateQuestions(scenario, language));
}

/** Returns an error message that locates the scenario's first invalid question, or null if all are valid. */
async function* validateQuestions(scenario: Scenario, language: Language): AsyncWork<string | null, undefined> {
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
