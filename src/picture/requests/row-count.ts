import { clamp } from '#base/clamp.ts';
import { weakMemoize } from '#base/memoize.ts';
import { hasUnchangedRules } from '#engine/cluster/run-traits.ts';
import { type ClusterSpec, isClientOrder, type World } from '#engine/cluster/types.ts';
import { listClients } from '#engine/safety/history.ts';

export const MAX_REQUEST_ROWS = 3;

/**
 * Returns how many rows the requests of a finished run deserve. Most scenes write only to fill the logs, and get one line.
 * A read, a retry or a request without a result shows that a run is about its clients.
 */
export function countRequestRows({ hosts }: World): number {
  const calls = listClients(hosts).flatMap(({ finished, pending }) => [...finished.toArray(), ...pending]);
  const isAboutClients = calls.some(
    (call) => call.operation.kind === 'get' || call.retries > 0 || ('outcome' in call && call.outcome !== 'ok'),
  );
  return Math.min(calls.length, isAboutClients ? MAX_REQUEST_ROWS : 1);
}

/** How many rows a run's requests may take from the ring and the table, and how many they can use if the room is free. */
export interface RequestDemand {
  readonly needed: number;
  readonly useful: number;
}

/**
 * Returns how many rows of requests a run needs: several if they can go wrong or come from several clients. This
 * follows from its actions and from no moment, so that the picture moves when the user acts, and never on a step.
 */
export const getRequestDemand = weakMemoize((spec: ClusterSpec): RequestDemand => {
  const senders = new Set<number>();
  let count = 0;
  let hasFaults = !hasUnchangedRules(spec) || spec.links.some(({ lossPpm, cut }) => lossPpm > 0 || cut);
  for (const { action, place } of spec.actions) {
    if (action.do !== 'tell') hasFaults ||= action.do !== 'fireTimer';
    else if (isClientOrder(action.order)) {
      senders.add(action.address);
      count += 'repeat' in place ? MAX_REQUEST_ROWS : 1;
    }
  }

  const useful = clamp(count, 1, MAX_REQUEST_ROWS);
  return { useful, needed: hasFaults || senders.size > 1 ? useful : 1 };
});

/** The heights of the parts of the table of requests, and of the single line that stands for it. */
export const REQUEST_HEIGHTS = { header: 24, row: 24, line: 30 };

export function measureRequestRows(count: number): number {
  return count > 1 ? REQUEST_HEIGHTS.header + count * REQUEST_HEIGHTS.row : count * REQUEST_HEIGHTS.line;
}
