import type { Query } from '#scenario/conditions/compile.ts';
import { combineQueries } from '../place.ts';
import { appStore } from '../store.ts';
import type { Breakpoint, BreakpointTrigger, DebugQueries } from '../types.ts';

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

/** Sets the user's own breakpoints and watches, and those of the run's link. */
export function setQueries(own: DebugQueries, linked: DebugQueries): void {
  appStore.setState(combineQueries(own, linked));
}

/** Breakpoints and watches as their source text. */
export interface StoredQueries {
  readonly breakpoints: readonly (Pick<Breakpoint, 'isOn' | 'fromHit'> & BreakpointTrigger['stored'])[];
  readonly watches: readonly string[];
}

export function serializeQueries({ breakpoints, watches }: DebugQueries): StoredQueries {
  return {
    breakpoints: breakpoints.map(({ trigger, isOn, fromHit }) => ({ ...trigger.stored, isOn, fromHit })),
    watches: watches.map(({ source }) => source),
  };
}
