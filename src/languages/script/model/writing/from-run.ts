import { findTermAt } from '#analysis/logs/entry-copies.ts';
import type { PlannedInstruction } from '#analysis/questions/instructions.ts';
import { type NetworkFault, toFate } from '#analysis/questions/message-fates.ts';
import { listRaftStates, listServerHosts } from '#engine/cluster/hosts.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { type ClusterAction, ELECTION_TIMER, HEARTBEAT_TIMER, type World } from '#engine/cluster/types.ts';
import { isSameMessage } from '#engine/simulation/choice.ts';
import { isClient, LEADER_PLACEHOLDER, type MessageRef } from '#engine/simulation/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import type { Operation } from '#raft/command.ts';
import type { ServerId } from '#raft/configuration.ts';
import { formatLine } from './format-instructions.ts';
import { toVoteInstruction } from './message-fate.ts';
import type { ScriptMoment } from './next-lines.ts';

/** Writes the logs of a run as starting logs, by default those of all servers. Null if all are empty. */
export function writeStartingLogs(world: World, names?: readonly string[]): string | null {
  const logs = listRaftStates(world)
    .map(({ log }) => log)
    .slice(0, names?.length);
  if (logs.every(({ lastIndex }) => lastIndex === 0)) return null;

  const lines = logs.map((log, position) => {
    const oldestKnownTerm = Math.min(...logs.map(({ baseTerm }) => baseTerm).filter((term) => term > 0));
    const terms = Array.from(
      { length: log.lastIndex },
      (_, before) => findTermAt({ world, committed: null }, log, before + 1) ?? oldestKnownTerm,
    );
    return `${names?.[position] ?? formatAddress(position + 1)}: ${terms.join(' ') || '-'}`;
  });
  return `${lines.join('\n')}\n`;
}

export const NETWORK_FAULTS = { drop: 'lost', hold: 'delayed', delay: 'delayed', duplicate: 'duplicated' } as const;

/** Writes the actions of a button as lines that follow a script. Null if no line says the same. */
export function writeActions(actions: readonly ClusterAction[], { writtenNames, world }: ScriptMoment): string | null {
  const linkInstruction = toLinkInstruction(actions, world);
  const instructions =
    linkInstruction === null ? actions.map((action) => toInstruction(action, world)) : [linkInstruction];
  if (!instructions.every((instruction) => instruction !== null)) return null;

  const name = (server: ServerId): string => writtenNames[server - 1] ?? 'the leader';
  return instructions.map((instruction) => formatLine([instruction], name)).join('\n');
}

/**
 * Returns the instruction for cutting or healing links, or null. Lines cut the connections of one server, and restore
 * those of one server or all.
 */
function toLinkInstruction(actions: readonly ClusterAction[], world: World): PlannedInstruction | null {
  const isCutting = actions[0]?.do === 'cut';
  const links = actions.flatMap((action) =>
    action.do === (isCutting ? 'cut' : 'heal') && 'from' in action ? action : [],
  );
  const changed = links.filter(({ from, to }) => !isClient(from) && !isClient(to));
  if (changed.length === 0 || links.length < actions.length) return null;

  const servers = listServerHosts(world).map(({ address }) => address);
  const endsCut = (from: ServerId, to: ServerId): boolean => {
    if (changed.some((link) => link.from === from && link.to === to)) return isCutting;
    return world.links[(from - 1) * world.hosts.length + to - 1]?.cut === true;
  };
  const isConnected = (server: ServerId): boolean =>
    servers.every((other) => !endsCut(server, other) && !endsCut(other, server));
  if (servers.every(isConnected)) return { kind: 'heal' };

  const server = servers.find((other) => changed.every(({ from, to }) => from === other || to === other));
  if (server === undefined) return null;
  if (!isCutting) return isConnected(server) ? { kind: 'restartOrHeal', servers: [server], mayRestart: false } : null;

  const isCutOff = (other: ServerId): boolean => endsCut(server, other) && endsCut(other, server);
  const others = [...new Set(changed.map(({ from, to }) => (from === server ? to : from)))];
  if (!others.every(isCutOff)) {
    if (changed.every(({ from }) => from === server)) return { kind: 'cutOneWay', servers: [server], others };
    return changed.every(({ to }) => to === server) ? { kind: 'cutOneWay', servers: others, others: [server] } : null;
  }

  const isIsolated = servers.every((other) => other === server || isCutOff(other));
  return { kind: 'isolate', servers: [server], others: isIsolated ? [] : others };
}

function toInstruction(action: ClusterAction, world: World): PlannedInstruction | null {
  switch (action.do) {
    case 'crash':
    case 'pause':
    case 'resume':
      return { kind: action.do, server: action.server };
    case 'restart':
      return { kind: 'restart', server: action.server, crashesFirst: false };
    case 'wipe':
      return { kind: 'loseDisk', server: action.server };
    case 'healAll':
      return { kind: 'heal' };
    case 'partition':
      return { kind: 'partition', groups: action.groups.map((group) => group.filter((host) => !isClient(host))) };
    case 'fireTimer':
      return toTimerInstruction(action.server, action.timer);
    case 'release':
    case 'deliver':
      return toArrivalInstruction(action.message, world);
    case 'drop':
    case 'hold':
    case 'duplicate':
      return toVoteRequestInstruction(action.message, NETWORK_FAULTS[action.do], world);
    case 'tell':
      return toOrderInstruction(action, listServerHosts(world).length);
    default:
      return null;
  }
}

/**
 * Returns the instruction for a fault of a vote request, or null. One that no line has answered is still in flight, so
 * a new line can say what becomes of it.
 */
function toVoteRequestInstruction(ref: MessageRef, fault: NetworkFault, world: World): PlannedInstruction | null {
  const envelope = messagesInFlight(world).find((other) => isSameMessage(other, ref));
  const type = envelope?.message.type;
  if (envelope === undefined || envelope.held || (type !== 'RequestVoteRequest' && type !== 'PreVoteRequest'))
    return null;

  const role = listRaftStates(world)[ref.from - 1]?.role;
  const isOpen = type === 'PreVoteRequest' ? role === 'pre-candidate' : role === 'candidate' || role === 'leader';
  return isOpen ? toVoteInstruction(envelope, toFate('request', fault)) : null;
}

/**
 * Returns the instruction that lets a delayed message arrive, or null. A line can only name the oldest of those between
 * two servers.
 */
function toArrivalInstruction(ref: MessageRef, world: World): PlannedInstruction | null {
  const { from } = ref;
  const to = isClient(ref.to) ? null : ref.to;
  const delayed = messagesInFlight(world).filter(
    (other) => other.held && other.from === from && other.to === (to ?? other.to),
  );
  const [oldest] = delayed.toSorted((a, b) => a.sentStep - b.sentStep);
  if (oldest === undefined || !isSameMessage(oldest, ref)) return null;

  const direction = oldest.message.type.endsWith('Response') ? 'reply' : 'request';
  return { kind: 'arrive', from, to, direction, isPlural: false };
}

function toTimerInstruction(server: ServerId, timer: number): PlannedInstruction | null {
  if (isClient(server)) return null;
  if (timer === ELECTION_TIMER) return { kind: 'campaign', server, term: null, stage: 'timeout' };
  return timer === HEARTBEAT_TIMER ? { kind: 'heartbeat', server, others: [], fate: null } : null;
}

function toOrderInstruction(
  { address, order }: Extract<ClusterAction, { do: 'tell' }>,
  serverCount: number,
): PlannedInstruction | null {
  // A line reads as the script's setting says, and cannot choose another way.
  if ('operation' in order && order.read !== undefined) return null;
  if ('operation' in order) return toCommandInstruction(order.server ?? LEADER_PLACEHOLDER, order.operation);
  if (!('type' in order)) return null;
  if (order.type === 'Edit') return { kind: 'set', server: address, edit: order.edit };
  if (order.type === 'TimeOut') return { kind: 'timeOutClient' };
  if (order.type === 'Retry') return { kind: 'retry', server: order.server ?? LEADER_PLACEHOLDER };
  if (order.type === 'TakeSnapshot') return { kind: 'snapshot', server: address };
  if (order.type === 'TransferLeadership') return { kind: 'handOver', server: address, other: order.to };
  if (order.type !== 'ChangeConfiguration') return null;

  const { change } = order;
  if (change.kind === 'setVoters')
    return Math.max(...change.voters) > serverCount
      ? null
      : { kind: 'setMembers', server: address, others: change.voters };
  if (change.kind === 'demote' || change.server > serverCount) return null;
  return { kind: 'changeMembers', server: address, other: change.server, change: change.kind };
}

function toCommandInstruction(server: ServerId, operation: Operation): PlannedInstruction | null {
  if (operation.kind === 'get') return { kind: 'read', server, key: operation.key };
  const isIncrement = operation.kind === 'add' && operation.amount >= 0;
  if (operation.kind !== 'set' && !isIncrement) return null;
  return { kind: 'append', server, entries: [{ by: 'command', operation }], term: null };
}
