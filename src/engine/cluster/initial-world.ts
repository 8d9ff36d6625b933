import { assert, at } from '#base/assert.ts';
import { asLeader } from '#raft/basic/leader.ts';
import { configurationOfVoters, NO_CONFIGURATION } from '#raft/configuration.ts';
import { Log } from '#raft/log.ts';
import {
  cloneServer,
  createDurableState,
  type Durable,
  type Follower,
  MutableCandidate,
  MutablePreCandidate,
  restoreFromDisk,
  type Server,
  withLog,
} from '#raft/server.ts';
import type { SmallProtocol } from '../protocols/process.ts';
import { clockAtRate, NOMINAL_CLOCK_RATE_PPM } from '../simulation/clock.ts';
import { createHost } from '../simulation/join.ts';
import { compareItems } from '../simulation/queue.ts';
import { CLIENT_ADDRESS_BASE } from '../simulation/types.ts';
import { INITIAL_PLAN_PROGRESS } from '../simulation/world.ts';
import { createClient } from './client.ts';
import { createSnapshotData, StateMachineDraft } from './machine.ts';
import { createServerMember } from './member.ts';
import {
  type ClusterEnvelope,
  type ClusterHost,
  type ClusterSpec,
  type InitialServer,
  type ServerMember,
  TIMER_NAMES,
  type World,
} from './types.ts';

/**
 * Returns the disk contents of a new server: empty, except for the initial configuration if the server is part of it.
 */
export function createBlankDisk(spec: ClusterSpec, id: number): Durable {
  const { configuration: voters } = spec;
  return createDurableState(voters.includes(id) ? configurationOfVoters(voters) : NO_CONFIGURATION);
}

/** Returns the state of a run before the protocol has started. */
export function createInitialWorld(spec: ClusterSpec): World {
  const hosts: ClusterHost[] = [];
  for (let id = 1; id <= spec.servers; id++) {
    const host =
      spec.smallProtocol === undefined ? createServerHost(spec, id) : createProcessHost(spec, spec.smallProtocol, id);
    hosts.push({ ...host, clock: clockAtRate(spec.clockRates?.[id - 1] ?? NOMINAL_CLOCK_RATE_PPM) });
  }
  for (let client = 1; client <= spec.clients; client++) {
    const address = CLIENT_ADDRESS_BASE + client;
    hosts.push(createHost(address, createClient(address), null, true, frozenFlags(false)));
  }

  const count = hosts.length;
  assert(spec.links.length === count * count, 'a spec must have a link for every pair of hosts');
  const timers = count * TIMER_NAMES.length;
  const sentCounts = zeros(count * count);
  const envelopes = spec.messages.map((initial) => initialEnvelope(spec, initial, sentCounts, count));

  return {
    nowUs: 0,
    step: 0,
    hosts,
    links: spec.links,
    queue: envelopes.filter((envelope) => !envelope.held).sort(compareItems),
    held: envelopes.filter((envelope) => envelope.held),
    timerDueUs: new Array<number>(timers).fill(Infinity),
    timerParkedUs: new Array<number>(timers).fill(-1),
    timerDraws: zeros(timers),
    timerSetStep: zeros(timers),
    timerSetI: new Array<number>(timers).fill(-1),
    sentCounts,
    writeCounts: zeros(count),
    actionsDone: INITIAL_PLAN_PROGRESS,
  };
}

function zeros(count: number): number[] {
  return new Array<number>(count).fill(0);
}

/** Returns the same `frozen` flag for each of a host's timers. */
function frozenFlags(frozen: boolean): readonly boolean[] {
  return TIMER_NAMES.map(() => frozen);
}

function createProcessHost(spec: ClusterSpec, smallProtocol: SmallProtocol, id: number): ClusterHost {
  const up = spec.initial[id - 1]?.up ?? true;
  return createHost(id, smallProtocol.restart(id, null), null, up, frozenFlags(spec.freezeTimers));
}

function createServerHost(spec: ClusterSpec, id: number): ClusterHost {
  const initial = spec.initial[id - 1] ?? null;
  const fresh = createBlankDisk(spec, id);
  if (initial === null)
    return createHost(id, createServerMember(restoreFromDisk(id, fresh)), fresh, true, frozenFlags(spec.freezeTimers));
  const { currentTerm, votedFor } = initial;
  const { log, snapshot } = snapshotAndLog(spec, initial);
  const disk = withLog({ ...fresh, currentTerm, votedFor, snapshot }, log);
  return createHost(id, initialMember(id, disk, initial), disk, initial.up, frozenFlags(spec.freezeTimers));
}

function initialMember(id: number, disk: Durable, initial: InitialServer): ServerMember {
  const follower = cloneServer(restoreFromDisk(id, disk));
  if (!initial.up) return createServerMember(follower);
  follower.leaderId = initial.leaderId;
  follower.commitIndex = Math.max(initial.commitIndex, follower.log.baseIndex);
  follower.lastApplied = follower.commitIndex;
  return withCommittedApplied(createServerMember(withInitialRole(follower, initial)));
}

function withInitialRole(follower: Follower, initial: InitialServer): Server {
  const { votesGranted } = initial;
  switch (initial.role) {
    case 'follower':
      return follower;
    case 'pre-candidate':
      return new MutablePreCandidate(follower, { preVotesGranted: votesGranted, preVotesRefused: [] });
    case 'candidate':
      return new MutableCandidate(follower, { votesGranted, votesRefused: [], byTransfer: false });
    case 'leader':
      return initialLeader(follower, initial);
  }
}

function initialLeader(follower: Follower, { votesGranted, nextIndex, matchIndex }: InitialServer): Server {
  const leader = asLeader(follower, votesGranted, 0);
  if (nextIndex !== null) leader.nextIndex = nextIndex;
  if (matchIndex !== null) leader.matchIndex = matchIndex;
  return leader;
}

function snapshotAndLog(spec: ClusterSpec, { snapshot, log }: InitialServer): Pick<Durable, 'snapshot' | 'log'> {
  if (snapshot === null) return { snapshot: null, log: Log.of(log) };
  const { lastIndex, lastTerm, contents } = snapshot;
  const data = createSnapshotData(new Map(contents));
  const configuration = configurationOfVoters(spec.configuration);
  return { snapshot: { lastIndex, lastTerm, configuration, data }, log: Log.after(lastIndex, lastTerm, log) };
}

/** Applies the committed entries of a server that starts with a log, on top of its snapshot. */
function withCommittedApplied(member: ServerMember): ServerMember {
  const draft = new StateMachineDraft(member.machine);
  const { log, commitIndex } = member.raft;
  log.toArray().forEach((entry, offset) => {
    const index = log.baseIndex + offset + 1;
    if (index <= commitIndex) draft.apply(index, entry.command);
  });
  return { ...member, machine: draft.finish() };
}

function initialEnvelope(
  spec: ClusterSpec,
  { from, to, message }: ClusterSpec['messages'][number],
  sentCounts: number[],
  hosts: number,
): ClusterEnvelope {
  const index = (from - 1) * hosts + to - 1;
  const ordinal = at(sentCounts, index) + 1;
  sentCounts[index] = ordinal;

  const link = at(spec.links, index);
  const latencyUs = link.scriptedUs[ordinal - 1] ?? link.highUs;
  return {
    kind: 'envelope',
    from,
    to,
    ordinal,
    copy: 0,
    message,
    sentAtUs: 0,
    dueAtUs: latencyUs,
    arriveAtUs: latencyUs,
    roadUs: latencyUs,
    doomed: link.cut,
    held: spec.holdMessages,
    sentStep: 0,
    sentI: -1,
  };
}
