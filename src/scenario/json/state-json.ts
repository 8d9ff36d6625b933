import type { Json, JsonRecord } from '#base/canonical.ts';
import { formatOperation } from '#engine/cluster/command-text.ts';
import { encodeEntry, encodeFinishedOperation, encodeMessage } from '#engine/cluster/encode.ts';
import { machineFromSnapshotData, type StateMachine } from '#engine/cluster/machine.ts';
import { formatAddress, formatMessageRef } from '#engine/cluster/names.ts';
import type { ClusterHost, World } from '#engine/cluster/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import type { Configuration } from '#raft/configuration.ts';
import type { Durable, Server } from '#raft/server.ts';

/** Converts every server to JSON for other programs, with the field names of the Raft paper and no omitted defaults. */
export function serversToJson(world: World): Json {
  return world.hosts.map(serverJson).filter((server) => server !== null);
}

/** Converts every small protocol process to JSON, with its complete state. */
export function processesToJson({ hosts }: World): Json {
  return hosts.flatMap((host) => {
    const { state } = host;
    return state.kind === 'process' ? [{ ...hostJson(host), leads: state.leads, remembers: state.values }] : [];
  });
}

function hostJson({ address, up, paused }: ClusterHost): JsonRecord {
  return { id: formatAddress(address), up, paused };
}

function serverJson(host: ClusterHost): JsonRecord | null {
  if (host.state.kind !== 'server') return null;
  const { raft, machine } = host.state;
  return {
    ...hostJson(host),
    role: raft.role,
    ...durableJson(raft),
    commitIndex: raft.commitIndex,
    lastApplied: raft.lastApplied,
    leaderId: formatAddressOrNull(raft.leaderId),
    ...roleStateToJson(raft),
    configuration: configurationJson(raft.configuration),
    snapshot: snapshotJson(raft.snapshot),
    kv: machineContentsToJson(machine),
    disk: host.disk === null ? null : durableJson(host.disk),
    pendingWrites: host.writes.length,
  };
}

export function configurationJson({ voters, learners, old }: Configuration): JsonRecord {
  return {
    voters: voters.map(formatAddress),
    learners: learners.map(formatAddress),
    old: old === null ? null : old.map(formatAddress),
  };
}

function snapshotJson(snapshot: Server['snapshot']): JsonRecord | null {
  if (snapshot === null) return null;
  const { lastIndex, lastTerm, data } = snapshot;
  return { lastIndex, lastTerm, kv: machineContentsToJson(machineFromSnapshotData(data)) };
}

export function machineContentsToJson({ contents }: Pick<StateMachine, 'contents'>): JsonRecord {
  return Object.fromEntries([...contents].sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** Converts every client to JSON: its pending commands and its finished operations. */
export function clientsToJson(world: World): Json {
  return world.hosts.flatMap(({ address, state }) => {
    if (state.kind !== 'client') return [];
    const waiting = [...state.pending, ...state.queued.map(({ request, order }) => ({ request, ...order }))];
    const commands = waiting.map(({ request, operation }) => ({ request, command: formatOperation(operation) }));
    return [
      { id: formatAddress(address), waiting: commands, told: state.finished.toArray().map(encodeFinishedOperation) },
    ];
  });
}

export function formatAddressOrNull(address: number | null): string | null {
  return address === null ? null : formatAddress(address);
}

function durableJson({ currentTerm, votedFor, log }: Durable): JsonRecord {
  return { currentTerm, votedFor: formatAddressOrNull(votedFor), log: log.toArray().map(encodeEntry) };
}

/** Converts the role-specific state of a server to JSON. */
export function roleStateToJson(server: Server): JsonRecord {
  switch (server.role) {
    case 'follower':
      return {};
    case 'pre-candidate':
      return { preVotesGranted: server.preVotesGranted.map(formatAddress) };
    case 'candidate':
      return { votesGranted: server.votesGranted.map(formatAddress) };
    case 'leader':
      return { nextIndex: byPeer(server, server.nextIndex), matchIndex: byPeer(server, server.matchIndex) };
  }
}

function byPeer(server: Server, values: readonly number[]): JsonRecord {
  const peers = server.configuration.voters.filter((id) => id !== server.id);
  return Object.fromEntries(peers.map((id) => [formatAddress(id), values[id] ?? 0]));
}

/** Converts the in-flight messages to JSON. `arriveAtUs` is null while a message is held. */
export function messagesToJson(world: World): Json {
  return messagesInFlight(world).map((envelope) => ({
    name: formatMessageRef(envelope),
    arriveAtUs: envelope.held ? null : envelope.arriveAtUs,
    held: envelope.held,
    lost: envelope.doomed,
    ...encodeMessage(envelope.message),
  }));
}
