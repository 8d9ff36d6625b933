import { INVARIANTS, type InvariantName } from '../../../engine/safety/invariants.ts';
import { appStore } from '../../../page/store/store.ts';
import { parseClaim } from '../../../run/query/compile.ts';
import { claimToSearchGoal, type SearchGoal } from '../../../run/query/goal.ts';
import { findWordIgnoringCase } from '../../../run/scenario/handwritten-link.ts';
import { serverCount } from '../../../run/scenario/types.ts';
import { getMessages } from '../../../texts/index.ts';
import { TWO_LEADERS_PROPERTY } from '../describe.ts';
import { openSearchPage } from './search-store.ts';

const GOAL_BY_NAME: { readonly [name: string]: SearchGoal } = {
  '': { kind: 'anyRule' },
  any: { kind: 'anyRule' },
  'two-leaders': { kind: 'sometimes', source: TWO_LEADERS_PROPERTY },
  'lost-entry': { kind: 'rule', rule: 'committedStays' },
};

/** Parses the `find=` parameter: a predefined name, an invariant to violate, or a condition to satisfy. */
function parseGoal(find: string, servers: number): SearchGoal | null {
  const name = findWordIgnoringCase(find, Object.keys(GOAL_BY_NAME));
  if (name !== undefined) return GOAL_BY_NAME[name] ?? null;
  const rule = findWordIgnoringCase(find, Object.keys(INVARIANTS) as InvariantName[]);
  if (rule !== undefined) return { kind: 'rule', rule };
  const parsed = parseClaim(/^(always|sometimes)\b/.test(find) ? find : `sometimes ${find}`, servers);
  return 'query' in parsed ? claimToSearchGoal(parsed.query) : null;
}

/**
 * Starts the search that a link requests, in the run that the link opened. If the link names only a broken rule, the
 * search picks a suitable cluster. Returns a message if the goal was not understood.
 */
export function openSearchLink(find: string, hasCluster: boolean): string | null {
  const { scenario, language } = appStore.getState();
  const goal = parseGoal(find, serverCount(scenario));
  const aim = goal ?? { kind: 'anyRule' };
  const [rule, ...more] = scenario.broken ?? [];
  const isAboutRule = rule !== undefined && more.length === 0 && !hasCluster && aim.kind === 'anyRule';
  openSearchPage({ aim, ...(isAboutRule && { breaking: rule }) });
  return goal === null ? getMessages(language).slipsText([{ kind: 'find', written: `find=${find}` }]) : null;
}
