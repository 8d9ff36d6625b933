import { getServerRaftConfig } from '#engine/cluster/cluster.ts';
import { isServerHost, type ServerHost } from '#engine/cluster/hosts.ts';
import {
  type ClusterAction,
  type ClusterEnvelope,
  type ClusterRun,
  type ClusterSpec,
  HEARTBEAT_TIMER,
  type WireMessage,
} from '#engine/cluster/types.ts';
import { clockWithRate, getClockRate, type HostClock, readClockAt } from '#engine/simulation/clock.ts';
import { StepKind } from '#engine/simulation/simulation-core.ts';
import { type Address, type HostSwitches, isClient } from '#engine/simulation/types.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { Server } from '#raft/server.ts';
import type { RaftConfig } from '#raft/switches.ts';

export interface OutgoingMessage {
  readonly to: Address;
  readonly message: WireMessage;
}

/** What an outside observer sees of one step of a Raft server. */
export interface ServerStep {
  readonly id: ServerId;
  readonly before: ServerHost;
  readonly after: ServerHost;
  readonly was: Server;
  readonly is: Server;
  /** The switches in force at this server. */
  readonly config: RaftConfig;
  /** The time that has passed for this server. It follows the speed of its clock, and ignores jumps. */
  readonly elapsedUs: number;
  readonly action: ClusterAction | null;
  /** The message that the server handled. */
  readonly received: ClusterEnvelope | null;
  /** The messages that the server created, whether they left at once or wait for its disk. */
  readonly created: readonly OutgoingMessage[];
  /** The messages that left, including those that had waited for the disk. */
  readonly sent: readonly ClusterEnvelope[];
  /** Whether the server was a leader whose heartbeat timer fired. */
  readonly isHeartbeat: boolean;
}

interface CachedConfig {
  readonly switches: HostSwitches | null;
  readonly config: RaftConfig;
}

/** Derives a `ServerStep` from each step of a run. It must see every step. */
export class ServerStepReader {
  private readonly spec: ClusterSpec;
  private readonly run: ClusterRun;
  private readonly configs = new Map<ServerId, CachedConfig>();
  private readonly steadyClocks = new Map<ServerId, HostClock>();

  constructor(spec: ClusterSpec, run: ClusterRun) {
    this.spec = spec;
    this.run = run;
    for (const { address, clock } of run.hosts) this.steadyClocks.set(address, clock);
  }

  /** Returns null if the last step involved no Raft server. */
  read(): ServerStep | null {
    const { record, nowUs } = this.run;
    const { before, after, action, envelope, kind, sent } = record;
    if (!isServerHost(before) || !isServerHost(after)) return null;

    const id = after.address;
    let clock = this.steadyClocks.get(id) ?? null;
    if (action?.do === 'setClock') {
      clock = clockWithRate(clock, nowUs, getClockRate(after.clock));
      this.steadyClocks.set(id, clock);
    }

    const was = before.state.raft;
    const firesHeartbeatTimer = action?.do === 'fireTimer' && action.timer === HEARTBEAT_TIMER;
    return {
      id,
      before,
      after,
      was,
      is: after.state.raft,
      config: this.getConfig(after),
      elapsedUs: readClockAt(clock, nowUs),
      action,
      received: before.paused ? null : envelope,
      created: this.listCreated(before, after),
      sent,
      isHeartbeat: was.role === 'leader' && (kind === StepKind.timer || firesHeartbeatTimer),
    };
  }

  private getConfig({ address, switches }: ServerHost): RaftConfig {
    const cached = this.configs.get(address);
    if (cached?.switches === switches) return cached.config;

    const config = getServerRaftConfig(this.spec, address, false, switches);
    this.configs.set(address, { switches, config });
    return config;
  }

  private listCreated(before: ServerHost, after: ServerHost): readonly OutgoingMessage[] {
    const { record, serverCount } = this.run;
    const originals = record.sent.filter(({ copy }) => copy === 0);
    if (before.writes === after.writes) return originals;

    // A completed write releases its messages before the server creates any.
    const completed = before.writes.filter(({ ordinal }) => after.writes.every((write) => write.ordinal !== ordinal));
    const released = completed.flatMap(({ sends }) => sends).filter(({ to }) => isClient(to) || to <= serverCount);

    const waiting = after.writes.flatMap(({ ordinal, sends }) => {
      const earlier = before.writes.find((write) => write.ordinal === ordinal);
      return sends.slice(earlier?.sends.length ?? 0);
    });
    return [...originals.slice(released.length), ...waiting];
  }
}

/** Whether the server was the leader of the same term before and after the step. */
export function keepsLeading({ was, is }: ServerStep): boolean {
  return was.role === 'leader' && is.role === 'leader' && was.currentTerm === is.currentTerm;
}

/** Whether the server began an election in this step. A lone voter with an instant disk has already won it. */
export function startsElection({ id, was, is, after }: ServerStep): boolean {
  return after.up && is.currentTerm > was.currentTerm && is.votedFor === id;
}

/** Whether a leader sends this message to replicate its log. */
export function isReplicationRequest(
  message: WireMessage | undefined,
): message is Extract<WireMessage, { type: 'AppendEntriesRequest' | 'InstallSnapshotRequest' }> {
  return message?.type === 'AppendEntriesRequest' || message?.type === 'InstallSnapshotRequest';
}

function isReplicationResponse(
  message: WireMessage | undefined,
): message is Extract<WireMessage, { type: 'AppendEntriesResponse' | 'InstallSnapshotResponse' }> {
  return message?.type === 'AppendEntriesResponse' || message?.type === 'InstallSnapshotResponse';
}

/** Whether the server handled a request from the leader of its current term. */
export function hearsLeader({ received, is }: ServerStep): boolean {
  const message = received?.message;
  return isReplicationRequest(message) && message.term === is.currentTerm;
}

/** Returns the follower whose response of the current term a leader handled, or null. */
export function findRespondent({ received, was }: ServerStep): ServerId | null {
  if (received === null || was.role !== 'leader') return null;
  return isReplicationResponse(received.message) && received.message.term === was.currentTerm ? received.from : null;
}
