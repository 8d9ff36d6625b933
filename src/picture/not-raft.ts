import { getBrokenRule } from '#engine/broken-rules/broken-rules.ts';
import { getVisibleBrokenRules, type Scenario } from '#scenario/types.ts';
import type { Texts } from '#texts/texts.ts';
import { findFirstManualEditStep, listOverruledSteps } from '#timeline/editing/edit.ts';
import type { Timeline } from '#timeline/timeline.ts';

/**
 * Lists why a run is not correct Raft at a step: rules broken on purpose, and values or decisions set by hand. With
 * `inFull`, it says what each rule does instead of naming it.
 */
export function listNotRaftReasons(
  scenario: Scenario,
  timeline: Timeline,
  step: number,
  texts: Texts,
  inFull = false,
): string[] {
  const rules = getVisibleBrokenRules(scenario).map((name) =>
    inFull ? texts.brokenRules[name] : texts.ruleTitle(getBrokenRule(name).breaks),
  );
  const custom = Object.entries(scenario.rules ?? {}).map(
    ([name, source]) => texts.edits.customRule(name) + (inFull ? texts.common.signs.colon + source : ''),
  );

  const reasons = [...new Set(rules), ...custom];
  if (scenario.code !== undefined && timeline.spec.code?.isUnchanged !== true) reasons.push(texts.edits.code);
  if (scenario.secret === true) reasons.push(texts.secretBrokenRule);
  if (findFirstManualEditStep(timeline, step) !== null) reasons.push(texts.edits.byHand);
  if (listOverruledSteps(timeline, step).length > 0) reasons.push(texts.edits.forced);
  return reasons;
}

/** Formats the reasons why a run is not Raft as one line. Empty if the run is correct Raft. */
export function formatNotRaftWarning(run: { readonly notRaft: readonly string[]; readonly texts: Texts }): string {
  const { notRaft, texts } = run;
  return notRaft.length === 0
    ? ''
    : texts.topbar.notRaft + texts.common.signs.colon + notRaft.join(texts.common.signs.name);
}
