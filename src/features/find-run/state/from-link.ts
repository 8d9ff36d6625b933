import type { LinkContext } from '#page/store/link-types.ts';
import type { LinkFeatureRequest } from '#scenario/links/handwritten-link.ts';
import { type Scenario, serverCount } from '#scenario/types.ts';
import { describeLinkMistakes } from '#texts/describe/problems.ts';
import { getTexts } from '#texts/index.ts';
import { getLoneBrokenRule, parseLinkGoal } from './link-goal.ts';
import { openSearchPage } from './search-store.ts';

/**
 * Schedules the search that a link requests, in the link's run. If the link names only a broken rule, the search picks a
 * suitable cluster.
 */
export function scheduleLinkedSearch(
  scenario: Scenario,
  { find, hasCluster }: Extract<LinkFeatureRequest, { kind: 'search' }>,
  { page, remark, afterOpen }: LinkContext,
): void {
  const goal = parseLinkGoal(find, serverCount(scenario));
  if (goal === null) remark(describeLinkMistakes([{ kind: 'find', written: `find=${find}` }], getTexts(page.language)));

  const aim = goal ?? { kind: 'anyRule' };
  afterOpen(() => openSearchPage({ aim, breaking: getLoneBrokenRule(scenario, hasCluster, aim) ?? undefined }));
}
