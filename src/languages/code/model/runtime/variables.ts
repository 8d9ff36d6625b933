import type { Json } from '#base/canonical.ts';
import { formatCommand } from '#engine/cluster/command-text.ts';
import { encodeEntry, encodeMessage, encodeSnapshotData } from '#engine/cluster/encode.ts';
import type { ServerMember } from '#engine/cluster/types.ts';
import type { ServerId } from '#raft/configuration.ts';
import { Log } from '#raft/log.ts';
import { type Durable, followersOf } from '#raft/server.ts';
import {
  createTable,
  isList,
  quoteValue,
  toHost,
  toOptionalHost,
  type Value,
  type Variables,
} from '../language/values.ts';
import type { Listing } from '../listing.ts';
import { adoptValue } from './bookkeeping.ts';
import { toReadVariables, toRoundVariables } from './read-variables.ts';
import { toSnapshotValue } from './snapshots.ts';

/** The variables that the engine and the views read, with the values that they have if a program does not declare them. */
const RAFT_VARIABLES: Variables = new Map<string, Value>([
  ['currentTerm', 0],
  ['votedFor', null],
  ['log', { type: 'log', log: Log.empty }],
  ['role', 'follower'],
  ['currentLeader', null],
  ['commitIndex', 0],
  ['lastApplied', 0],
  ['votes', []],
  ['answered', []],
  ['nextIndex', createTable(1)],
  ['matchIndex', createTable(0)],
  ['awaited', createTable(0)],
  ['clients', createTable(null)],
]);

const VARIABLES_WITH_SNAPSHOTS: Variables = new Map([
  ...RAFT_VARIABLES,
  ['snapshot', toSnapshotValue(null)],
  ['installing', createTable(0)],
]);

export function getEngineVariables({ hasSnapshots }: Listing): Variables {
  return hasSnapshots ? VARIABLES_WITH_SNAPSHOTS : RAFT_VARIABLES;
}

/** A leader's tables, each with the engine's name for it and its lowest value. */
export const PEER_TABLES = [
  { name: 'nextIndex', field: 'nextIndex', min: 1 },
  { name: 'matchIndex', field: 'matchIndex', min: 0 },
  { name: 'awaited', field: 'awaiting', min: 0 },
] as const;

export function toDurableVariables(
  { currentTerm, votedFor, log, snapshot }: Durable,
  listing: Listing,
): Map<string, Value> {
  const variables = new Map<string, Value>([
    ['currentTerm', currentTerm],
    ['votedFor', toOptionalHost(votedFor)],
    ['log', { type: 'log', log }],
  ]);
  if (listing.hasSnapshots) variables.set('snapshot', toSnapshotValue(snapshot));
  return variables;
}

/** Returns the variables that the engine has for a server in its role. A program also keeps those of former roles. */
export function toVariables({ raft, requests }: ServerMember, listing: Listing): Variables {
  const variables = toDurableVariables(raft, listing);
  variables.set('role', raft.role === 'pre-candidate' ? 'preCandidate' : raft.role);
  variables.set('currentLeader', toOptionalHost(raft.leaderId));
  variables.set('commitIndex', raft.commitIndex);
  variables.set('lastApplied', raft.lastApplied);
  variables.set(
    'clients',
    createTable(
      null,
      requests.map(({ index, tag }) => [index, { type: 'client', tag }]),
    ),
  );

  const setVotes = (granted: readonly ServerId[], refused: readonly ServerId[]): void => {
    variables.set('votes', granted.map(toHost));
    variables.set('answered', [...granted, ...refused].map(toHost));
  };
  if (raft.role === 'candidate') setVotes(raft.votesGranted, raft.votesRefused);
  if (raft.role === 'pre-candidate') setVotes(raft.preVotesGranted, raft.preVotesRefused);

  if (raft.role !== 'leader') return variables;

  const setTable = (name: string, fallback: Value, read: (id: ServerId) => Value | undefined): void => {
    const items = followersOf(raft).map((id) => [toHost(id), read(id) ?? fallback] as const);
    variables.set(name, createTable(fallback, items));
  };
  for (const { name, field, min } of PEER_TABLES) setTable(name, min, (id) => raft[field][id]);
  if (listing.hasSnapshots) setTable('installing', 0, (id) => raft.installing[id]?.snapshot.lastIndex);
  if (listing.hasPipelining) setTable('inFlight', null, (id) => raft.inFlight[id]);
  for (const [name, value] of toRoundVariables(raft, listing)) variables.set(name, value);
  return variables;
}

/** Overrides a program's variables with a state that it did not compute: a given one, or one that was set by hand. */
export function withGivenState(own: Variables, member: ServerMember, listing: Listing): Variables {
  const variables = new Map(own);
  for (const [name, given] of toVariables(member, listing))
    variables.set(name, adoptValue(name, own.get(name) ?? null, given));

  if (listing.hasPipelining && !variables.has('inFlight')) variables.set('inFlight', createTable(null));
  if (listing.readSwitches.length > 0) {
    for (const [name, value] of toReadVariables(member.raft, listing)) variables.set(name, value);
  }
  return variables;
}

/** Encodes variables for the state hash, sorted by name. The log is left out, since the server's own state has it. */
export function encodeVariables(variables: Variables): Json {
  const names = [...variables.keys()].filter((name) => name !== 'log').sort();
  return names.map((name) => [name, encodeValue(variables.get(name) ?? null)]);
}

function encodeValue(value: Value): Json {
  // Canonical JSON has only integers.
  if (typeof value === 'number' && !Number.isInteger(value)) return String(value);
  if (typeof value !== 'object' || value === null) return value;
  if (isList(value)) return value.map(encodeValue);

  switch (value.type) {
    case 'host':
    case 'read':
      return quoteValue(value);
    case 'client':
      return { client: quoteValue(value), request: value.tag.request };
    case 'tuple':
      return { tuple: value.items.map(encodeValue) };
    case 'set':
      return { set: value.items.keys().map(encodeValue) };
    case 'table':
      return { items: value.items.entries().map(encodeValue), fallback: encodeValue(value.fallback) };
    case 'log': {
      const { baseIndex, baseTerm } = value.log;
      const log = value.log.toArray().map(encodeEntry);
      return baseIndex === 0 ? { log } : { log, baseIndex, baseTerm };
    }
    case 'snapshot': {
      const { lastIndex, lastTerm, data } = value.snapshot;
      return { lastIndex, lastTerm, data: encodeSnapshotData(data) };
    }
    case 'data':
      return { data: encodeSnapshotData(value.data) };
    case 'entry':
      return { index: value.index, entry: encodeEntry(value) };
    case 'command':
      return { command: formatCommand(value.command) };
    case 'message':
      return encodeMessage(value.message);
    case 'hint':
      return { hint: [value.term, value.index] };
    case 'result':
      return { result: { ...value.result }, index: value.index, term: value.term };
  }
}
