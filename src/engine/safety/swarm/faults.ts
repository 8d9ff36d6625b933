import { at } from '#base/assert.ts';
import type { Operation, ReadMode } from '#raft/command.ts';
import { type ConfigurationChange, membersOf, type ServerId } from '#raft/configuration.ts';
import { getSpecLink } from '../../cluster/cluster.ts';
import { getRaftState } from '../../cluster/hosts.ts';
import { allowsDirectReads } from '../../cluster/run-traits.ts';
import {
  type ClusterAction,
  type ClusterHost,
  type ClusterRun,
  type ClusterSpec,
  ELECTION_TIMER,
} from '../../cluster/types.ts';
import { CLIENT_ADDRESS_BASE } from '../../simulation/types.ts';
import { messagesInFlight, toMessageRef } from '../../simulation/world.ts';
import type { RandomStream } from './random-stream.ts';

/** The faults that swarm tests inject, with their relative frequencies. */
const WEIGHTS = [
  [6, 'crash'],
  [5, 'crashLeader'],
  [5, 'crashWriting'],
  [1, 'crashAll'],
  [16, 'restart'],
  [4, 'pause'],
  [8, 'resume'],
  [5, 'oneWayCut'],
  [5, 'isolateLeader'],
  [4, 'partition'],
  [8, 'healAll'],
  [3, 'storm'],
  [5, 'calm'],
  [10, 'delay'],
  [4, 'duplicate'],
  [3, 'drop'],
  [3, 'hold'],
  [5, 'release'],
  [2, 'deliverNow'],
  [4, 'fireTimer'],
  [1, 'freezeTimer'],
  [3, 'unfreezeTimer'],
  [8, 'transfer'],
] as const;
export type WeightedFault = (typeof WEIGHTS)[number][1];

/** A kind of fault in a swarm test. Configuration changes are sampled separately, by `sampleConfigurationChange`. */
export type SwarmFault = WeightedFault | 'changeConfiguration';
export const SWARM_FAULTS: readonly SwarmFault[] = [...WEIGHTS.map(([, fault]) => fault), 'changeConfiguration'];

/** Samples a fault and the actions that inject it. There are no actions if the run has no suitable target. */
export function sampleFault(
  run: ClusterRun,
  spec: ClusterSpec,
  random: RandomStream,
): { fault: SwarmFault; actions: readonly ClusterAction[] } {
  const fault = random.weighted<WeightedFault>(WEIGHTS);
  return { fault, actions: faultActions(fault, run, spec, random) };
}

/** Samples the target of one kind of fault. */
export function faultActions(
  fault: WeightedFault,
  run: ClusterRun,
  spec: ClusterSpec,
  random: RandomStream,
): readonly ClusterAction[] {
  const servers = run.hosts.slice(0, spec.servers);
  switch (fault) {
    case 'crash':
    case 'crashLeader':
    case 'pause': {
      const [server] = pickMatching(
        servers,
        random,
        (host) => isRunning(host) && (fault !== 'crashLeader' || isLeader(host)),
      );
      return server === undefined ? [] : [{ do: fault === 'pause' ? 'pause' : 'crash', server: server.address }];
    }
    case 'crashWriting': {
      const maxWrites = Math.max(...servers.map(({ writes }) => writes.length));
      const busy = maxWrites === 0 ? undefined : servers.find(({ writes }) => writes.length === maxWrites);
      return busy === undefined ? [] : [{ do: 'crash', server: busy.address }];
    }
    case 'crashAll':
      return servers.filter((host) => host.up).map(({ address }) => ({ do: 'crash', server: address }));
    case 'restart':
      return pickMatching(servers, random, (host) => !host.up).map(({ address }) => ({
        do: 'restart',
        server: address,
      }));
    case 'resume':
      return pickMatching(servers, random, (host) => host.paused).map(({ address }) => ({
        do: 'resume',
        server: address,
      }));
    case 'oneWayCut':
    case 'isolateLeader':
    case 'partition':
    case 'healAll':
    case 'storm':
    case 'calm':
      return networkActions(fault, servers, run, spec, random);
    case 'delay':
    case 'duplicate':
    case 'drop':
    case 'hold':
    case 'release':
    case 'deliverNow':
      return messageActions(fault, run, spec, random);
    case 'fireTimer':
    case 'freezeTimer':
    case 'unfreezeTimer': {
      // Leases rely on no server starting an election early.
      if (fault === 'fireTimer' && spec.raft.reads === 'lease') return [];
      const frozen = fault === 'unfreezeTimer';
      const [host] = pickMatching(
        servers,
        random,
        (other) => isRunning(other) && (!frozen || other.frozen.includes(true)),
      );
      return host === undefined ? [] : [{ do: fault, server: host.address, timer: ELECTION_TIMER }];
    }
    case 'transfer':
      return transferActions(servers, spec, random);
  }
}

/** Tells a server that believes it is the leader to transfer leadership to a random server, possibly itself. */
function transferActions(
  servers: readonly ClusterHost[],
  spec: ClusterSpec,
  random: RandomStream,
): readonly ClusterAction[] {
  const [leader] = pickMatching(servers, random, (host) => isRunning(host) && isLeader(host));
  if (leader === undefined || !spec.raft.leadershipTransfer) return [];
  const to = random.pick(servers).address;
  return [{ do: 'tell', address: leader.address, order: { type: 'TransferLeadership', to } }];
}

function isRunning(host: ClusterHost): boolean {
  return host.up && !host.paused;
}

function isLeader(host: ClusterHost): boolean {
  return getRaftState(host)?.role === 'leader';
}

/** Returns a list with one random matching item, or an empty list if none matches. */
function pickMatching<T>(all: readonly T[], random: RandomStream, matches: (item: T) => boolean): readonly T[] {
  const choices = all.filter(matches);
  return choices.length === 0 ? [] : [random.pick(choices)];
}

function networkActions(
  fault: 'oneWayCut' | 'isolateLeader' | 'partition' | 'healAll' | 'storm' | 'calm',
  servers: readonly ClusterHost[],
  run: ClusterRun,
  spec: ClusterSpec,
  random: RandomStream,
): readonly ClusterAction[] {
  const addresses = servers.map((host) => host.address);
  const from = random.pick(addresses);
  const to = random.pick(addresses);

  switch (fault) {
    case 'oneWayCut':
      return from === to || at(run.links, run.linkIndex(from, to)).cut ? [] : [{ do: 'cut', from, to }];
    case 'isolateLeader': {
      const [leader] = pickMatching(servers, random, isLeader);
      if (leader === undefined || addresses.length === 1) return [];
      // Sometimes isolates the leader with one other server, so that it can still replicate within its minority.
      const alone = random.chance(50) ? [leader.address] : addresses.filter((id) => id === leader.address || id === to);
      return [{ do: 'partition', groups: [alone, addresses.filter((id) => !alone.includes(id))] }];
    }
    case 'partition': {
      const groups: number[][] = [[], [], []];
      for (const id of addresses) at(groups, random.between(0, 2)).push(id);
      const nonEmpty = groups.filter((group) => group.length > 0);
      return nonEmpty.length < 2 ? [] : [{ do: 'partition', groups: nonEmpty }];
    }
    case 'healAll':
      return run.links.some((link) => link.cut) ? [{ do: 'healAll' }] : [];
    case 'storm':
      return degradeLinks(from, addresses, spec, random);
    case 'calm':
      return restoreLinks(run, spec);
  }
}

/** Makes a server's outgoing or incoming messages take up to several election timeouts, or get lost at a high rate. */
function degradeLinks(
  server: number,
  addresses: readonly number[],
  spec: ClusterSpec,
  random: RandomStream,
): readonly ClusterAction[] {
  const { highUs } = spec.electionTimeout;
  const change = random.chance(70)
    ? { lowUs: 0, highUs: highUs * random.between(1, 4) }
    : { lossPpm: random.between(300_000, 900_000), duplicatePpm: random.between(0, 500_000) };
  const outward = random.chance(50);
  return addresses
    .filter((other) => other !== server)
    .map((other) => ({ do: 'setLink', from: outward ? server : other, to: outward ? other : server, change }));
}

function restoreLinks(run: ClusterRun, spec: ClusterSpec): readonly ClusterAction[] {
  const actions: ClusterAction[] = [];
  for (const from of run.hosts) {
    for (const to of run.hosts) {
      const index = run.linkIndex(from.address, to.address);
      const { lowUs, highUs, lossPpm, duplicatePpm } = getSpecLink(spec, from.address, to.address);
      const now = at(run.links, index);
      if (now.highUs === highUs && now.lossPpm === lossPpm) continue;
      const change = { lowUs, highUs, lossPpm, duplicatePpm };
      actions.push({ do: 'setLink', from: from.address, to: to.address, change });
    }
  }
  return actions;
}

function messageActions(
  fault: 'delay' | 'duplicate' | 'drop' | 'hold' | 'release' | 'deliverNow',
  run: ClusterRun,
  spec: ClusterSpec,
  random: RandomStream,
): readonly ClusterAction[] {
  const wanted = fault === 'release' ? run.held : messagesInFlight(run.world()).filter((envelope) => !envelope.held);
  const [envelope] = pickMatching(wanted, random, ({ to }) => run.host(to).up && !run.host(to).paused);
  if (envelope === undefined) return [];
  const message = toMessageRef(envelope);
  if (fault === 'delay') return [{ do: 'delay', message, byUs: spec.electionTimeout.highUs * random.between(1, 5) }];
  return [{ do: fault === 'deliverNow' ? 'deliver' : fault, message }];
}

/** Samples a client command of any kind, often a read, sent to a random server or directly to a leader. */
export function sampleClientCommand(run: ClusterRun, spec: ClusterSpec, random: RandomStream): ClusterAction {
  const key = random.pick(['x', 'y', 'z']);
  const value = random.between(0, 9);
  const operation = random.weighted<Operation>([
    [5, { kind: 'set', key, value }],
    [3, { kind: 'add', key, amount: value }],
    [4, { kind: 'get', key }],
    [1, { kind: 'delete', key }],
    [1, { kind: 'cas', key, expected: value, value: value + 1 }],
  ]);

  const [leader] = pickMatching(run.hosts.slice(0, spec.servers), random, isLeader);
  const server = leader !== undefined && random.chance(50) ? leader.address : null;
  const address = CLIENT_ADDRESS_BASE + random.between(1, spec.clients);
  if (operation.kind !== 'get' || !allowsDirectReads(spec))
    return { do: 'tell', address, order: { operation, server } };

  // Most reads use the configured mode. A local read may be stale without being a violation.
  const read = random.weighted<ReadMode | undefined>([
    [6, undefined],
    [1, 'log'],
    [2, 'readIndex'],
    [1, 'local'],
  ]);
  return { do: 'tell', address, order: { operation, server, read } };
}

/**
 * Samples a configuration change order, usually addressed to a leader. Null if the chosen host is not a Raft server.
 */
export function sampleConfigurationChange(
  run: ClusterRun,
  spec: ClusterSpec,
  random: RandomStream,
): ClusterAction | null {
  const servers = run.hosts.slice(0, spec.servers);
  const leaders = servers.filter((host) => host.up && isLeader(host));
  const { address, state } = random.pick(leaders.length > 0 && random.chance(90) ? leaders : servers);
  if (state.kind !== 'server') return null;
  const { configuration } = state.raft;
  const all = servers.map((host) => host.address);
  const members = membersOf(configuration);
  const change = sampleChange(all, members, configuration.learners, random);
  return { do: 'tell', address, order: { type: 'ChangeConfiguration', change } };
}

function sampleChange(
  all: readonly ServerId[],
  members: readonly ServerId[],
  learners: readonly ServerId[],
  random: RandomStream,
): ConfigurationChange {
  const outside = all.filter((id) => !members.includes(id));
  const of = (list: readonly ServerId[]): ServerId => random.pick(list.length === 0 ? all : list);
  const kind = random.weightedKey({
    addServer: 6,
    removeServer: 5,
    addLearner: 4,
    promote: 4,
    demote: 2,
    setVoters: 5,
  });

  switch (kind) {
    case 'addServer':
    case 'addLearner':
      return { kind, server: of(outside) };
    case 'promote':
      return { kind, server: of(learners) };
    case 'removeServer':
    case 'demote':
      return { kind, server: of(members) };
    case 'setVoters': {
      const voters = all.filter(() => random.chance(60));
      return { kind, voters: voters.length === 0 ? [of(all)] : voters };
    }
  }
}
