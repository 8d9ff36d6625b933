import { formatAddress } from '../../engine/cluster/names.ts';
import type { CustomRuleName, RuleInputs } from '../../engine/custom-rules/definitions.ts';
import type { ToolPlugin } from '../../page/api/state.ts';
import { MAX_COMPARED_NUMBER, MAX_COMPARED_SERVERS } from '../../run/search/rule-difference.ts';
import type { RuleDeviation, RuleVerdict } from '../../run/search/rule-verdict.ts';
import { ruleEditorStore } from './state/editor-store.ts';
import { getRuleTexts, type RuleTexts } from './texts/index.ts';

export function formatInput(value: RuleInputs[string] | undefined): string {
  return String(value ?? 'none');
}

/** Lists values as `votes = 2, servers = 4`. */
export function formatInputs(names: readonly string[], inputs: RuleInputs, { betweenNames }: RuleTexts): string {
  return names.map((name) => `${name} = ${formatInput(inputs[name])}`).join(betweenNames);
}

/** States the verdict in one sentence. */
export function describeVerdict(verdict: RuleVerdict, { rules: { verdicts } }: RuleTexts): string {
  switch (verdict.kind) {
    case 'unsafe': {
      const { invariant } = verdict.violation;
      const harms: Readonly<Record<string, string | undefined>> = verdicts.harms;
      return verdicts.unsafe(harms[invariant] ?? verdicts.harms.leaderCompleteness, verdict.step);
    }
    case 'stuck':
      return verdict.harm.kind === 'leftOut' ? verdicts.leftOut : verdicts.standstill;
    case 'sameAsRaft':
    case 'nothingFound':
      return verdicts[verdict.kind];
  }
}

/** Says what a verdict without a counterexample rests on. */
export function describeCoverage(verdict: RuleVerdict, events: number, texts: RuleTexts): string {
  const { verdicts } = texts.rules;
  if (verdict.kind === 'sameAsRaft') return verdicts.compared(MAX_COMPARED_NUMBER, MAX_COMPARED_SERVERS);
  if (verdict.kind !== 'nothingFound') return '';
  const { inputs, answer, raft } = verdict.difference;
  const example = verdicts.differs(formatInputs(Object.keys(inputs), inputs, texts), String(answer), String(raft));
  return verdicts.searched(events) + texts.betweenSentences + example;
}

/** Says what a server did by the rule, and that Raft would not have. */
export function describeDeviation(
  name: CustomRuleName,
  { server, decision }: RuleDeviation,
  { rules }: RuleTexts,
): string {
  return rules.deviations[name][decision.outcome ? 'yes' : 'no'](formatAddress(server));
}

/** At the last event of a counterexample, leads with the verdict and the decision that caused it. */
export const getVerdictHeadline: NonNullable<ToolPlugin['headline']> = (
  { source, cursor, branches, language },
  { main },
) => {
  const { name, trial } = ruleEditorStore.getState() ?? {};
  const verdict = trial?.verdict;
  if (name === undefined || source.kind !== 'rule' || branches.length > 1) return null;
  if (verdict === undefined || verdict === null || !('step' in verdict) || verdict.step !== cursor.step) return null;
  const texts = getRuleTexts(language);
  const deviation = trial?.deviation ?? null;
  const cause =
    deviation === null ? [] : [texts.rules.atEvent(deviation.step, describeDeviation(name, deviation, texts))];
  const below = [...cause, verdict.kind === 'unsafe' ? main : texts.rules.verdicts.playOn].join(texts.betweenSentences);
  return {
    ...(verdict.kind === 'unsafe' && { kind: 'broken' }),
    above: '',
    main: describeVerdict(verdict, texts),
    below,
  };
};
