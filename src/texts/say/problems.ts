import type { ClaimVerdict } from '../../run/query/scan.ts';
import type { QueryProblem } from '../../run/query/syntax.ts';
import type { SceneProblem } from '../../run/questions/check.ts';
import type { LinkParamWarning } from '../../run/scenario/handwritten-link.ts';
import { fill, fillAny } from '../text.ts';
import type { Texts } from '../texts.ts';
import { actionName, reasonName } from './words.ts';

/** What a scene still lacks, in one sentence with its place. */
export function sceneProblemText(problem: SceneProblem, texts: Texts): string {
  const { sceneProblems } = texts;
  const stop = 'beat' in problem ? problem.beat + 1 : 0;
  if (problem.kind === 'vain') {
    const { step, action, reason } = problem;
    return fill(sceneProblems.vain, { step, action: actionName(action, texts), reason: reasonName(reason, texts) });
  }
  const isWithoutAnswer = problem.kind === 'undecided' && problem.holding === 0;
  return fillAny(sceneProblems[isWithoutAnswer ? 'noChoiceHolds' : problem.kind], { ...problem, stop });
}

/** What can be said of a property after what has been played. */
export function verdictText(verdict: ClaimVerdict, { verdicts }: Texts): string {
  if (verdict.type === 'holds' || verdict.type === 'notSeen') return verdicts[verdict.type];
  if (verdict.type === 'awaited' && verdict.step === 0) return verdicts.notSeen;
  return fill(verdicts[verdict.type], verdict);
}

/** What is wrong with a question, in one sentence; the place is marked in the question itself. */
export function queryProblemText(found: QueryProblem, { queryTexts }: Texts): string {
  const problem = problemText(found, queryTexts);
  const near = 'near' in found ? found.near : null;
  return near === null ? problem : fill(queryTexts.similar, { problem, near });
}

function problemText(found: QueryProblem, texts: Texts['queryTexts']): string {
  const { kinds } = texts;
  switch (found.type) {
    case 'expected':
      return expectedText(found, texts);
    case 'unknownField':
      return fill(texts.unknownField, { name: found.name, kind: kinds[found.of] });
    case 'wrongKind':
      return fill(texts.wrongKind, { wanted: kinds[found.wanted], found: kinds[found.found] });
    case 'notComparable':
      return fill(texts.notComparable, { left: kinds[found.left], right: kinds[found.right] });
    default:
      return fillAny(texts[found.type], { ...found, near: '' });
  }
}

function expectedText(
  { what, found }: Extract<QueryProblem, { type: 'expected' }>,
  texts: Texts['queryTexts'],
): string {
  if (what === 'value') return texts.valueMissing;
  if (what === 'field') return texts.fieldMissing;
  return what === 'end' ? fill(texts.endExpected, { found }) : fill(texts.bracketMissing, { what });
}

/** A notice has room for so many slips, and for so many letters of each. */
const TOLD_SLIPS = 3;
const TOLD_LETTERS = 60;

/** What was not understood in a link that somebody wrote by hand. Empty if all of it was. */
export function slipsText(slips: readonly LinkParamWarning[], { links, betweenSentences }: Texts): string {
  const sentences = slips.slice(0, TOLD_SLIPS).flatMap((slip) => {
    const { kind, written, meant = null } = slip;
    const values = { known: 'known' in slip ? slip.known.join(', ') : '', reason: 'reason' in slip ? slip.reason : '' };
    const wayOut = meant === null ? fillAny(links.slips[kind], values) : fillAny(links.meant, { meant });
    return [fillAny(links.leftOut, { written: written.slice(0, TOLD_LETTERS) }), wayOut];
  });
  const count = slips.length - TOLD_SLIPS;
  return [...sentences, ...(count > 0 ? [fillAny(links.moreLeftOut, { count })] : [])].join(betweenSentences);
}
