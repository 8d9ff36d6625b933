import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { Query } from '../../run/query/compile.ts';
import type { AppState, Breakpoint } from './types.ts';

/** Questions that stay with whoever looks: no link has them. `watches` are shown at every moment, `claims` of the run. */
interface DebugQueries {
  readonly watches: readonly Query[];
  readonly claims: readonly Query[];
}

const queryStore = createStore<DebugQueries>()(() => ({ watches: [], claims: [] }));

/** A question that is asked again takes the place of the old one, at the end. */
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

/** Breakpoints and questions as they were written, for the same page after a reload. */
export interface SerializedDebugQueries {
  readonly breakpoints: readonly (Pick<Breakpoint, 'isOn' | 'fromHit'> & { readonly source: string })[];
  readonly watches: readonly string[];
  readonly claims: readonly string[];
}

/** Undefined when nobody has asked anything. */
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
