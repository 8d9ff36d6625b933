import { formatAddress } from '#engine/cluster/names.ts';
import type { RuleInputs } from '#engine/custom-rules/definitions.ts';
import { MAX_COMPARED_NUMBER, MAX_COMPARED_SERVERS } from '#features/find-run/model/rule-difference.ts';
import type { RuleVerdict } from '#features/find-run/model/rule-verdict.ts';
import { formatListWithAnd } from '#texts/describe/events/event-context.ts';
import type { RuleTrial } from './state/editor-store.ts';
import type { RuleTexts } from './texts/index.ts';

export function formatInput(value: RuleInputs[string] | undefined): string {
  return String(value ?? 'none');
}

/** Lists values as `votes = 2, servers = 4`. */
export function formatInputs(names: readonly string[], inputs: RuleInputs, { betweenNames }: RuleTexts): string {
  return names.map((name) => `${name} = ${formatInput(inputs[name])}`).join(betweenNames);
}

/** States the verdict in one sentence, with the harm that its script shows. */
export function describeVerdict(
  verdict: RuleVerdict,
  { rules: { verdicts } }: RuleTexts,
  script: RuleTrial['script'] = null,
): string {
  switch (verdict.kind) {
    case 'unsafe': {
      const invariant = script?.invariant ?? verdict.violation.invariant;
      const harms: Readonly<Record<string, string | undefined>> = verdicts.harms;
      return verdicts.unsafe(harms[invariant] ?? verdicts.harms.leaderCompleteness);
    }
    case 'stuck':
      return verdict.harm.kind === 'leftOut' ? verdicts.leftOut : verdicts.standstill;
    case 'sameAsRaft':
    case 'nothingFound':
      return verdicts[verdict.kind];
  }
}

/** Says what a verdict rests on, where its story does not. */
export function describeEvidence(
  verdict: RuleVerdict,
  { events, progress }: Pick<RuleTrial, 'events' | 'progress'>,
  texts: RuleTexts,
): string {
  const { verdicts } = texts.rules;
  switch (verdict.kind) {
    case 'unsafe':
      return '';
    case 'stuck': {
      const { crashed } = verdict;
      const who = formatListWithAnd(crashed.map(formatAddress), texts);
      return crashed.length === 0 ? verdicts.allRun : verdicts.whileCrashed(who, crashed.length);
    }
    case 'sameAsRaft':
      return verdicts.compared(MAX_COMPARED_NUMBER, MAX_COMPARED_SERVERS);
    case 'nothingFound': {
      const { inputs, answer, raft } = verdict.difference;
      const example = verdicts.differs(formatInputs(Object.keys(inputs), inputs, texts), String(answer), String(raft));
      return (progress === 'stopped' ? verdicts.stopped : verdicts.searched)(events) + texts.betweenSentences + example;
    }
  }
}
