import type { Query } from '#scenario/conditions/compile.ts';
import { listChangingFields, listOperands } from '#scenario/conditions/operands.ts';
import { listServerNames } from '#scenario/conditions/server-names.ts';
import { getTexts } from '#texts/index.ts';
import { findHitsBetween, getHitScan, getQueryScopeAt } from '#timeline/query-scan.ts';
import { currentTimeline } from '../selectors.ts';
import { getCurrentNamer } from '../texts.ts';
import type { AppState, BreakpointTrigger } from '../types.ts';
import { getQueryServers } from './query-servers.ts';

/** Creates the trigger of a breakpoint that stops when a condition becomes true. */
export function createConditionTrigger(query: Query): BreakpointTrigger {
  const typed = query.phrase ?? query.source;
  return {
    stored: { source: typed },
    condition: query.source,
    // Steps are several times slower when their events must be explained.
    batchSize: query.usesEvents ? 352 : 704,
    getScan: (timeline) => getHitScan(timeline, query),
    findHits: (timeline, from, to) => findHitsBetween(timeline, query, from, to),
    getLabel: () => typed,
    describeHit: (state) => describeOperands(query, state),
  };
}

/** Lists the values that a condition reads at the cursor, and how the step has changed them. */
function describeOperands(query: Query, state: AppState): string {
  const timeline = currentTimeline(state);
  const { step } = state.cursor;
  const texts = getTexts(state.language);
  const servers = getQueryServers(timeline, getCurrentNamer(state));

  const actor = listServerNames(servers)[(timeline.index.server(step) ?? 0) - 1];
  const operands = listOperands(query, servers).filter(({ usesEvents, usesChanges }) => !usesEvents && !usesChanges);
  if (actor !== undefined) operands.push(...listChangingFields(query, servers, actor));

  const values = operands.map(({ source, read }) => {
    const before = texts.watches.value(read(getQueryScopeAt(timeline, Math.max(0, step - 1))));
    const after = texts.watches.value(read(getQueryScopeAt(timeline, step)));
    return source + texts.common.signs.colon + (before === after ? after : `${before} → ${after}`);
  });
  return values.join(texts.common.signs.saying);
}
