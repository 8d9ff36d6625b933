import { BROKEN_RULE_NAMES, type BrokenRuleName, getBrokenRule } from '#engine/broken-rules/broken-rules.ts';
import type { Scenario } from '#scenario/types.ts';
import type { Texts } from '#texts/texts.ts';
import { CLUSTER_SETTINGS_FIELDS, getScenarioSettings, listChangedSettings } from '../commands/settings-form.ts';

/** Names the settings and rules in which a what-if differs from its original. */
export function describeSettingChanges(before: Scenario, after: Scenario, texts: Texts): string[] {
  const { variant } = texts.branches;
  const labels = { ...texts.dialogs.settings, ...texts.dialogs.settings.switches };
  const settings = getScenarioSettings(after);

  const changed = listChangedSettings(before, after).map((name) => {
    const value = settings[name];
    // Drop the explanation that follows a colon or a parenthesis in some labels.
    const label = labels[name].replace(/\s*[:(：（].*/, '');
    if (typeof value === 'boolean') return variant.flag(label, value);

    const field = CLUSTER_SETTINGS_FIELDS[name];
    const unit = 'unit' in field ? ` ${texts.dialogs.settings[field.unit]}` : '';
    return variant.value(label, [value].flat().join('–') + unit);
  });

  const isBroken = ({ broken = [] }: Scenario, name: BrokenRuleName): boolean => broken.includes(name);
  const rules = BROKEN_RULE_NAMES.filter((name) => isBroken(before, name) !== isBroken(after, name)).map((name) =>
    variant.rule(texts.ruleTitle(getBrokenRule(name).breaks), isBroken(after, name)),
  );
  const custom = Object.keys(before.rules ?? {}).filter((name) => !(name in (after.rules ?? {})));
  const oldSources = new Map(Object.entries(before.rules ?? {}));
  const rewritten = Object.entries(after.rules ?? {}).filter(([name, source]) => oldSources.get(name) !== source);

  // A lab exercise asks which rule is broken, so it must not be named.
  const isSecret = before.secret === true || after.secret === true;
  const disclosedRules = isSecret && rules.length > 0 ? [variant.secretRule] : rules;

  // The code holds the diffs of the broken rules, so they are not fixed.
  if (after.code !== undefined && after.code !== before.code) return [texts.edits.code, ...changed];
  if (after.code !== before.code && rules.length === 0) changed.unshift(variant.raftCode);

  return [
    ...disclosedRules,
    ...custom.map(variant.raftRule),
    ...rewritten.map(([name]) => variant.customRule(name)),
    ...changed,
  ];
}
