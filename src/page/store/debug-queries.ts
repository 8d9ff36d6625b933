import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { Query } from '../../run/query/compile.ts';
import type { AppState, Breakpoint } from './types.ts';

/** The user's queries, which are never part of a link. `watches` are evaluated at each step, `claims` over the run. */
interface DebugQueries {
  readonly watches: readonly Query[];
  readonly claims: readonly Query[];
}

const queryStore = createStore<DebugQueries>()(() => ({ watches: [], claims: [] }));

/** Removes queries with duplicate source text, keeping the last of each. */
function deduplicate(queries: readonly Query[]): readonly Query[] {
  return queries.filter((query) => query === queries.findLast(({ source }) => source === query.source));
}

export function setWatches(watches: readonly Query[]): void {
  queryStore.setState({ watches: deduplicate(watches) });
}

export function useWatches(): readonly Query[] {
  return useStore(queryStore, (state) => state.watches);
}

export function setClaims(claims: readonly Query[]): void {
  queryStore.setState({ claims: deduplicate(claims) });
}

export function useClaims(): readonly Query[] {
  return useStore(queryStore, (state) => state.claims);
}

/** The source text of the breakpoints, watches and claims, saved across a reload. */
export interface SerializedDebugQueries {
  readonly breakpoints: readonly (Pick<Breakpoint, 'isOn' | 'fromHit'> & { readonly source: string })[];
  readonly watches: readonly string[];
  readonly claims: readonly string[];
}

/** Returns undefined if there are no breakpoints, watches or claims. */
export function serializeDebugQueries({ breakpoints }: AppState): SerializedDebugQueries | undefined {
  const { watches, claims } = queryStore.getState();
  if (breakpoints.length + watches.length + claims.length === 0) return undefined;
  const sourceOf = ({ source }: Query): string => source;
  return {
    breakpoints: breakpoints.map(({ query, isOn, fromHit }) => ({ source: query.source, isOn, fromHit })),
    watches: watches.map(sourceOf),
    claims: claims.map(sourceOf),
  };
}
