import type { LinkDebug } from '#scenario/links/link-screen.ts';
import { getLayout } from '../layout/use-layout.ts';
import { serializeQueries } from '../store/breakpoints/debug-queries.ts';
import { selectQueries } from '../store/place.ts';
import { isPresentationMode } from '../store/store.ts';
import type { AppState } from '../store/types.ts';

/** Converts the followed servers, the breakpoints and the watches to the `debug` part of a link. */

/** Returns undefined if there are none. */
export function toLinkDebug(
  state: Pick<AppState, 'followedServers' | 'breakpoints' | 'watches'>,
): LinkDebug | undefined {
  const { followedServers, breakpoints, watches } = state;
  if (followedServers.length + breakpoints.length + watches.length === 0) return undefined;

  const stored = serializeQueries(state);
  return { follow: followedServers, breakpoints: [...stored.breakpoints], watches: [...stored.watches] };
}

/**
 * The user's own are shared only while the debugger shows them, and those of a link are always passed on. Either could
 * point to a hidden rule, or to a task's solution.
 */
export function getSharedDebug(state: AppState): LinkDebug | undefined {
  const hasSecret = state.branches.some(({ timeline }) => timeline.spec.secret === true);
  const isExercise = state.source.kind === 'task' || state.source.asksForRule === true;
  if (hasSecret || isExercise || isPresentationMode(state)) return undefined;
  return toLinkDebug(getLayout(state).isDebugging ? state : { followedServers: [], ...selectQueries(state, 'linked') });
}
