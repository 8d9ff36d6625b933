import type { SceneProblem } from '#analysis/questions/check.ts';
import type { QueryProblem } from '#scenario/conditions/syntax.ts';
import type { ClaimVerdict } from '#timeline/query-scan.ts';
import { fillTemplate, fillTemplateUnchecked } from '../template.ts';
import type { Texts } from '../texts.ts';
import { getActionLabelByName, translateIgnoredReason } from './phrases.ts';

/** Describes a scene's validation problem in one sentence, including where it is. */
export function describeSceneProblem(problem: SceneProblem, texts: Texts): string {
  const { sceneProblems } = texts;
  const stop = 'stopIndex' in problem ? problem.stopIndex + 1 : 0;
  if (problem.kind === 'ignoredAction') {
    const { step, action, reason } = problem;
    return fillTemplate(sceneProblems.ignoredAction, {
      step,
      action: getActionLabelByName(action, texts),
      reason: translateIgnoredReason(reason, texts),
    });
  }
  if (problem.kind === 'unreachedFrame')
    return fillTemplate(sceneProblems.unreachedFrame, { stop, frame: problem.frameIndex + 1 });

  const isWithoutAnswer = problem.kind === 'undecided' && problem.holding === 0;
  return fillTemplateUnchecked(sceneProblems[isWithoutAnswer ? 'noChoiceHolds' : problem.kind], { ...problem, stop });
}

/** Describes the verdict on a property, given the run so far. */
export function describeClaimVerdict(verdict: ClaimVerdict, { verdicts }: Texts): string {
  if (verdict.type === 'holds' || verdict.type === 'notSeen') return verdicts[verdict.type];
  if (verdict.type === 'awaited' && verdict.step === 0) return verdicts.notSeen;
  return fillTemplate(verdicts[verdict.type], verdict);
}

/** Describes a query's parse error in one sentence. The position is highlighted in the query itself. */
export function describeQueryError(found: QueryProblem, { queryTexts }: Texts): string {
  const problem = problemText(found, queryTexts);
  const near = 'near' in found ? found.near : null;
  return near === null ? problem : fillTemplate(queryTexts.similar, { problem, near });
}

function problemText(found: QueryProblem, texts: Texts['queryTexts']): string {
  const { kinds } = texts;
  switch (found.type) {
    case 'expected':
      return expectedText(found, texts);
    case 'unknownField':
      return fillTemplate(texts.unknownField, { name: found.name, kind: kinds[found.of] });
    case 'wrongKind':
      return fillTemplate(texts.wrongKind, { wanted: kinds[found.wanted], found: kinds[found.found] });
    case 'notComparable':
      return fillTemplate(texts.notComparable, { left: kinds[found.left], right: kinds[found.right] });
    default:
      return fillTemplateUnchecked(texts[found.type], { ...found, near: '' });
  }
}

function expectedText(
  { what, found }: Extract<QueryProblem, { type: 'expected' }>,
  texts: Texts['queryTexts'],
): string {
  if (what === 'value') return texts.valueMissing;
  if (what === 'operator') return fillTemplate(texts.operatorMissing, { found });
  if (what === 'field') return texts.fieldMissing;
  return what === 'end' ? fillTemplate(texts.endExpected, { found }) : fillTemplate(texts.bracketMissing, { what });
}
