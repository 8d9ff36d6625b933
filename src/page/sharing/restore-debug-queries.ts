import { parseClaim, parseCondition, parseQuery, type Query, type QueryParseResult } from '../../run/query/compile.ts';
import { createBreakpoint } from '../store/breakpoints.ts';
import { type SerializedDebugQueries, setClaims, setWatches } from '../store/debug-queries.ts';
import { appStore } from '../store/store.ts';

/** Restores the breakpoints, watches and claims after a reload, skipping any that this version cannot parse. */
export function restoreDebugQueries({ breakpoints, watches, claims }: SerializedDebugQueries): void {
  appStore
    .getState()
    .setBreakpoints(
      breakpoints.flatMap(({ source, isOn, fromHit }) =>
        parseAll([source], parseCondition).map((query) => createBreakpoint(query, isOn, fromHit)),
      ),
    );
  setWatches(parseAll(watches, parseQuery));
  setClaims(parseAll(claims, parseClaim));
}

function parseAll(sources: readonly string[], parse: (source: string) => QueryParseResult): readonly Query[] {
  return sources.flatMap((source) => {
    const parsed = parse(source);
    return 'query' in parsed ? [parsed.query] : [];
  });
}
