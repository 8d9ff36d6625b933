import type { LinkDebug } from '#scenario/links/link-screen.ts';
import { serializeQueries } from '../store/breakpoints/debug-queries.ts';
import { loadQueryParser } from '../store/breakpoints/load-query-parser.ts';
import type { AppState } from '../store/types.ts';
import type { FieldReader, FieldWriter } from './link-parts.ts';

/** The `debug` part of a link: the followed servers, the breakpoints and the watches. */

/** Returns undefined if there are none. */
export function toLinkDebug(
  state: Pick<AppState, 'followedServers' | 'breakpoints' | 'watches'>,
): LinkDebug | undefined {
  const { followedServers, breakpoints, watches } = state;
  if (followedServers.length + breakpoints.length + watches.length === 0) return undefined;

  const stored = serializeQueries(state);
  return { follow: followedServers, breakpoints: [...stored.breakpoints], watches: [...stored.watches] };
}

export const writeDebug: FieldWriter = ({ debug }) => ({ debug });

export const readDebug: FieldReader = async (place, { debug }, { page, report }) => {
  if (debug === undefined) return place;

  const { parseQueries } = await loadQueryParser();
  const { queries, invalid } = parseQueries(debug, { ...page, ...place });
  if (invalid.length > 0) report({ kind: 'badQueries', sources: invalid });
  return { ...place, followedServers: debug.follow, linkedQueries: queries };
};
