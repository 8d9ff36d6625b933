import { appStore } from '#page/store/store.ts';
import { serverCount } from '#scenario/types.ts';
import { describeLinkMistakes } from '#texts/describe/problems.ts';
import { getTexts } from '#texts/index.ts';
import { getLoneBrokenRule, parseLinkGoal } from './link-goal.ts';
import { openSearchPage } from './search-store.ts';

/**
 * Starts the search that a link requests, in the run that the link opened. If the link names only a broken rule, the
 * search picks a suitable cluster. Returns a message if the goal was not understood.
 */
export function openSearchLink(find: string, hasCluster: boolean): string | null {
  const { scenario, language } = appStore.getState();
  const goal = parseLinkGoal(find, serverCount(scenario));
  const aim = goal ?? { kind: 'anyRule' };
  openSearchPage({ aim, breaking: getLoneBrokenRule(scenario, hasCluster, aim) ?? undefined });
  return goal === null ? describeLinkMistakes([{ kind: 'find', written: `find=${find}` }], getTexts(language)) : null;
}
