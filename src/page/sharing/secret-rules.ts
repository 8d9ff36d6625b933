import type { PageLink } from '#scenario/links/link.ts';
import { applyScenarioPatch } from '#scenario/links/link-screen.ts';
import { getVisibleBrokenRules, type Scenario } from '#scenario/types.ts';

/** Whether `scenario` shows a broken rule that `other` hides. */
export function revealsSecretRule(scenario: Scenario, other: Scenario): boolean {
  return other.secret === true && getVisibleBrokenRules(scenario).some((rule) => other.broken?.includes(rule));
}

/**
 * A what-if is named after the rule that it breaks, in its author's language, so a link with a secret run loses its
 * branch names. In a comparison, a rule that one run hides is hidden in both.
 */
export function hideSecretRules(link: PageLink, getBranchName: (count: number) => string): PageLink {
  if (link.kind !== 'run') return link;

  const { scenario: first, screen } = link;
  const unnamed = first.secret === true ? { ...link, branch: null } : link;
  if (screen === 'damaged' || screen?.beside === undefined) return unnamed;

  const { beside } = screen;
  const second = applyScenarioPatch(first, beside.patch);
  if (!second.ok || (first.secret !== true && second.value.secret !== true)) return unnamed;

  const members = { ...beside.patch.members, ...(revealsSecretRule(second.value, first) && { secret: true }) };
  const patch = { ...beside.patch, members };
  return {
    ...link,
    branch: null,
    scenario: revealsSecretRule(first, second.value) ? { ...first, secret: true } : first,
    screen: { ...screen, beside: { ...beside, patch, names: [getBranchName(1), getBranchName(2)] } },
  };
}
