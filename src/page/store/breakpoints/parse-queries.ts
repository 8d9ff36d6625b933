import { parseBreakpoint } from '#scenario/conditions/breakpoint.ts';
import { parseClaim, parseQuery, type Query } from '#scenario/conditions/compile.ts';
import type { LineTarget } from '#timeline/line-target.ts';
import { lineBreakpointsPort } from '../ports.ts';
import { currentTimeline } from '../selectors.ts';
import { getCurrentNamer } from '../texts.ts';
import type { AppState, BreakpointTrigger, DebugQueries } from '../types.ts';
import { createBreakpoint } from './breakpoints.ts';
import { createConditionTrigger } from './condition-trigger.ts';
import type { StoredQueries } from './debug-queries.ts';
import { getQueryServers } from './query-servers.ts';

/** Reads stored breakpoints, watches and claims with the server names of a state's run. */

interface ParsedQueries {
  readonly queries: DebugQueries;
  /** The sources that this version cannot parse. */
  readonly invalid: readonly string[];
}

export function parseQueries(stored: StoredQueries, state: AppState): ParsedQueries {
  const invalid: string[] = [];
  const read = (source: string, parse: typeof parseQuery): Query[] => {
    const query = parseInRun(source, parse, state);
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

  const origin = { runId: state.runId, isPresenting: false };
  const breakpoints = stored.breakpoints.flatMap(({ source, line, isOn, fromHit }) => {
    const triggers = line === undefined ? read(source, parseBreakpoint).map(createConditionTrigger) : readLine(line);
    return triggers.map((trigger) => createBreakpoint(trigger, isOn, fromHit, origin));
  });
  const watches = [...new Set(stored.watches)].flatMap((source) => read(source, parseQuery));
  return { queries: { breakpoints, watches }, invalid };
}

export function parseClaims(sources: readonly string[], state: AppState): readonly Query[] {
  return sources.flatMap((source) => parseInRun(source, parseClaim, state) ?? []);
}

function parseInRun(source: string, parse: typeof parseQuery, state: AppState): Query | null {
  const withRunNames = parse(source, getQueryServers(currentTimeline(state), getCurrentNamer(state)));

  // A query may name a server that joins later, or one of an earlier run.
  const parsed = 'query' in withRunNames ? withRunNames : parse(source);
  return 'query' in parsed ? parsed.query : null;
}
