import { parseClaim, parseCondition, parseQuery, type Query } from '#scenario/conditions/compile.ts';
import type { LinkDebug } from '#scenario/links/link-screen.ts';
import type { LineTarget } from '#timeline/line-target.ts';
import { createBreakpoint } from '../store/breakpoints/breakpoints.ts';
import { createConditionTrigger } from '../store/breakpoints/condition-trigger.ts';
import { combineQueries, type SerializedDebugQueries, setClaims } from '../store/breakpoints/debug-queries.ts';
import { getQueryServers } from '../store/breakpoints/query-servers.ts';
import { lineBreakpointsPort } from '../store/ports.ts';
import { appStore, currentTimeline, selectQueries } from '../store/store.ts';
import { getCurrentNamer } from '../store/texts.ts';
import type { AppState, BreakpointTrigger } from '../store/types.ts';
import { followServers } from '../store/view/view-actions.ts';

/** Restores the user's breakpoints, watches and claims after a reload, skipping any that this version cannot parse. */
export function restoreDebugQueries(stored: SerializedDebugQueries): void {
  combineQueries(parseQueries(stored), selectQueries(appStore.getState(), 'linked'));
  setClaims(stored.claims.flatMap((source) => parseInRun(source, parseClaim) ?? []));
}

/** Follows a link's servers, and adds its breakpoints and watches. Returns those that cannot be parsed. */
export function restoreLinkDebug(debug: LinkDebug): readonly string[] {
  const linked = parseQueries(debug);
  followServers(debug.follow);
  combineQueries(selectQueries(appStore.getState(), 'own'), linked);
  return linked.invalid;
}

interface ParsedQueries extends Pick<AppState, 'breakpoints' | 'watches'> {
  readonly invalid: readonly string[];
}

function parseQueries(stored: Omit<SerializedDebugQueries, 'claims'>): ParsedQueries {
  const invalid: string[] = [];
  const read = (source: string, parse: typeof parseQuery): Query[] => {
    const query = parseInRun(source, parse);
    if (query !== null) return [query];

    invalid.push(source);
    return [];
  };

  const readLine = (line: LineTarget): BreakpointTrigger[] => {
    const trigger = lineBreakpointsPort.peek()?.createLineTrigger(line);
    if (trigger !== undefined) return [trigger];

    invalid.push(line.id);
    return [];
  };

  const breakpoints = stored.breakpoints.flatMap(({ source, line, isOn, fromHit }) => {
    const triggers = line === undefined ? read(source, parseCondition).map(createConditionTrigger) : readLine(line);
    return triggers.map((trigger) => createBreakpoint(trigger, isOn, fromHit, false));
  });
  const watches = stored.watches.flatMap((source) => read(source, parseQuery));
  return { breakpoints, watches, invalid };
}

function parseInRun(source: string, parse: typeof parseQuery): Query | null {
  const state = appStore.getState();
  const withRunNames = parse(source, getQueryServers(currentTimeline(state), getCurrentNamer(state)));

  // A query may name a server that joins later, or one of an earlier run.
  const parsed = 'query' in withRunNames ? withRunNames : parse(source);
  return 'query' in parsed ? parsed.query : null;
}
