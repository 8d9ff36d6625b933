import { createWeakCache } from '#base/memoize.ts';
import { formatCommand, formatCommandLabel, formatOperation } from '#engine/cluster/command-text.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { parseCommand } from '#engine/cluster/parse-command.ts';
import type { FinishedOperation } from '#engine/cluster/types.ts';
import type { Entry } from '#raft/log.ts';
import type { Durable } from '#raft/server.ts';
import { type QueryServers, renameServer } from './server-names.ts';
import { type QueryKind, type QueryScalar, type QueryValue, toQueryScalar } from './values.ts';

/** Values that consist of several others: how they are written, so that they can be watched and seen to change. */

/** One of a leader's arrays, which is indexed by server. */
export interface FollowerValues {
  readonly values: readonly number[];
  readonly followers: readonly number[];
}

/** A watch reads the state machine after every step, and most steps leave it as it is. */
const cacheMachineText = createWeakCache<object, string>();

function formatMachine(contents: ReadonlyMap<string, QueryScalar>): string {
  return cacheMachineText(contents, [], () => `{${[...contents].map(([key, value]) => `${key}=${value}`).join(', ')}}`);
}

function nameServer(address: number, servers: QueryServers): QueryScalar {
  return renameServer(servers, formatAddress(address));
}

const FORMATTERS: { readonly [Kind in QueryKind]?: (value: never, servers: QueryServers) => string } = {
  byServer: ({ values, followers }: FollowerValues, servers) =>
    `{${followers.map((id) => `${nameServer(id, servers)}: ${values[id]}`).join(', ')}}`,
  machine: formatMachine,
  entry: ({ term, command }: Entry) => `{term: ${term}, command: ${formatCommand(command)}}`,
  disk: ({ currentTerm, votedFor, log }: Durable, servers) => {
    const vote = votedFor === null ? 'none' : nameServer(votedFor, servers);
    return `{currentTerm: ${currentTerm}, votedFor: ${vote}, log: ${toQueryScalar(log)}}`;
  },
  operation: ({ request, outcome }: FinishedOperation) => `{request: ${request}, outcome: ${outcome}}`,
};

export function isCompositeKind(kind: QueryKind): boolean {
  return kind in FORMATTERS;
}

/** Like `toQueryScalar`, but writes out a composite value. */
export function toWrittenValue(value: QueryValue, kind: QueryKind, servers: QueryServers): QueryScalar {
  const format = FORMATTERS[kind];
  return value === null || format === undefined ? toQueryScalar(value) : format(value as never, servers);
}

/** Whether a text is an entry's command: in full, as `set x 4`, or as the logs show it, `x=4`. */
export function spellsCommand(inFull: string, text: string): boolean {
  if (inFull === text) return true;

  // The client's tag, its session and the leader's time follow the operation.
  const parsed = parseCommand(inFull.replace(/ \(.*| at [\d.]+$/, ''));
  if (!parsed.ok || parsed.value.kind !== 'client') return false;
  return (
    formatOperation(parsed.value.operation) === text || formatCommandLabel(parsed.value) === text.replaceAll(' ', '')
  );
}
