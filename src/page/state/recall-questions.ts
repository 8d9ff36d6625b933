import { parseClaim, parseCondition, parseQuery, type Query, type QueryParseResult } from '../../run/query/compile.ts';
import { breakpointOf } from './breakpoints.ts';
import { setClaims, setWatches, type WrittenQuestions } from './questions.ts';
import type { App } from './store.ts';

/** Asks again what was asked before a reload. What this version of the page cannot read is left out. */
export function recallQuestions(app: App, { breakpoints, watches, claims }: WrittenQuestions): void {
  app
    .getState()
    .setBreakpoints(
      breakpoints.flatMap(({ source, isOn, fromHit }) =>
        queriesOf([source], parseCondition).map((query) => breakpointOf(query, isOn, fromHit)),
      ),
    );
  setWatches(queriesOf(watches, parseQuery));
  setClaims(queriesOf(claims, parseClaim));
}

function queriesOf(sources: readonly string[], parse: (source: string) => QueryParseResult): readonly Query[] {
  return sources.flatMap((source) => {
    const parsed = parse(source);
    return 'query' in parsed ? [parsed.query] : [];
  });
}
