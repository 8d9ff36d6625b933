import { isDeepEqual } from '#base/deep-equal.ts';
import type { Query } from '#scenario/conditions/compile.ts';
import { appStore, selectQueries } from '../store.ts';
import type { AppState, Breakpoint, BreakpointTrigger } from '../types.ts';

/** Removes queries with duplicate source text, keeping the last of each. */
function deduplicate(queries: readonly Query[]): readonly Query[] {
  return queries.filter((query) => query === queries.findLast(({ source }) => source === query.source));
}

export function setWatches(watches: readonly Query[]): void {
  appStore.setState({ watches: deduplicate(watches) });
}

export function setClaims(claims: readonly Query[]): void {
  appStore.setState({ claims: deduplicate(claims) });
}

/** The source text of the breakpoints, watches and claims, saved across a reload. */
export interface SerializedDebugQueries {
  readonly breakpoints: readonly (Pick<Breakpoint, 'isOn' | 'fromHit'> & BreakpointTrigger['stored'])[];
  readonly watches: readonly string[];
  readonly claims: readonly string[];
}

type Queries = Pick<AppState, 'breakpoints' | 'watches'>;

/** Sets all breakpoints and watches. If the user and the link have the same one, it stays the user's. */
export function combineQueries(own: Queries, linked: Queries): void {
  const breakpoints = linked.breakpoints.filter(
    ({ trigger }) => !own.breakpoints.some((other) => isDeepEqual(other.trigger.stored, trigger.stored)),
  );
  const watches = linked.watches.filter(({ source }) => !own.watches.some((other) => other.source === source));

  appStore.setState({
    breakpoints: [...breakpoints, ...own.breakpoints],
    watches: deduplicate([...watches, ...own.watches]),
    linkedQueries: [...breakpoints.map(({ trigger }) => trigger), ...watches],
  });
}

export function serializeQueries({ breakpoints, watches }: Queries): Omit<SerializedDebugQueries, 'claims'> {
  return {
    breakpoints: breakpoints.map(({ trigger, isOn, fromHit }) => ({ ...trigger.stored, isOn, fromHit })),
    watches: watches.map(({ source }) => source),
  };
}

/** Returns undefined if the user has no breakpoints, watches or claims of their own. */
export function serializeDebugQueries(state: AppState): SerializedDebugQueries | undefined {
  const own = selectQueries(state, 'own');
  if (own.breakpoints.length + own.watches.length + state.claims.length === 0) return undefined;
  return { ...serializeQueries(own), claims: state.claims.map(({ source }) => source) };
}
