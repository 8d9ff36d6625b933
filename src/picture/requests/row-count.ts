import type { World } from '#engine/cluster/types.ts';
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

/** The heights of the parts of the table of requests, and of the single line that stands for it. */
export const REQUEST_HEIGHTS = { header: 24, row: 24, line: 30 };

export function measureRequestRows(count: number): number {
  return count > 1 ? REQUEST_HEIGHTS.header + count * REQUEST_HEIGHTS.row : count * REQUEST_HEIGHTS.line;
}
