import { listNewlyHeldSends } from '#engine/cluster/held-sends.ts';
import { isServerHost, type ServerHost } from '#engine/cluster/hosts.ts';
import {
  type ClusterRun,
  type ClusterSpec,
  type ClusterStep,
  ELECTION_TIMER,
  type WireMessage,
} from '#engine/cluster/types.ts';
import { StepKind } from '#engine/simulation/simulation-core.ts';
import type { Address } from '#engine/simulation/types.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { Message } from '#raft/messages.ts';
import type { Server } from '#raft/server.ts';
import type { Memory } from '../runtime/server-turn.ts';

interface Send {
  readonly to: Address;
  readonly message: WireMessage;
}

/** What can be seen of a running server's step from outside its code. It is valid until the run advances. */
export interface ServerStep {
  readonly spec: ClusterSpec;
  readonly run: ClusterRun;
  readonly id: ServerId;
  readonly before: ServerHost;
  readonly after: ServerHost;
  /** At a restart, `was` is what the disk holds. */
  readonly was: Server;
  readonly is: Server;
  readonly isRestart: boolean;
  readonly isTimeout: boolean;
  /** The message that the server handles, and its sender. Without a message, `peer` is 0. */
  readonly received: WireMessage | null;
  readonly peer: Address;
  /** The messages that this step creates, including those that wait for a write. */
  readonly created: readonly Send[];
  /** The messages that leave in this step, including those that have waited for a write. */
  readonly released: readonly Send[];
  /** The created message that answers a received request of another server. */
  readonly reply: Message | null;
}

const REPLY_TYPES: Partial<Record<WireMessage['type'], Message['type']>> = {
  RequestVoteRequest: 'RequestVoteResponse',
  PreVoteRequest: 'PreVoteResponse',
  AppendEntriesRequest: 'AppendEntriesResponse',
  InstallSnapshotRequest: 'InstallSnapshotResponse',
};

export function isRequest(message: WireMessage): boolean {
  return message.type in REPLY_TYPES;
}

type LeaderRequest = Extract<Message, { readonly type: 'AppendEntriesRequest' | 'InstallSnapshotRequest' }>;

export function isLeaderRequest(message: WireMessage | null): message is LeaderRequest {
  return message?.type === 'AppendEntriesRequest' || message?.type === 'InstallSnapshotRequest';
}

export function getLastCoveredIndex(request: LeaderRequest): number {
  return 'entries' in request ? request.prevLogIndex + request.entries.count : request.lastIndex;
}

/** Reads the run's latest step. Returns null unless a server has taken it and is running afterwards. */
export function readServerStep(spec: ClusterSpec, run: ClusterRun): ServerStep | null {
  const { before, after, envelope, kind, action, sent } = run.record;
  if (!isServerHost(before) || !isServerHost(after) || !after.up || after.paused) return null;

  const received = envelope?.message ?? null;
  const peer = envelope?.from ?? 0;
  const released = sent.filter(({ copy }) => copy === 0);
  const created = listCreatedMessages(run.record, released);
  const replyType = received && REPLY_TYPES[received.type];
  const reply = created.find(({ to, message }) => to === peer && message.type === replyType)?.message ?? null;

  return {
    spec,
    run,
    id: after.address,
    before,
    after,
    was: before.state.raft,
    is: after.state.raft,
    isRestart: !before.up,
    isTimeout: kind === StepKind.timer || action?.do === 'fireTimer',
    received,
    peer,
    created,
    released,
    reply: reply as Message | null,
  };
}

/** A completed write releases its messages first, so all later ones are new. */
function listCreatedMessages(record: ClusterStep, released: readonly Send[]): readonly Send[] {
  if (record.before?.writes === record.after?.writes) return released;

  const waitedCount = record.kind === StepKind.write ? (record.before?.writes[0]?.sends.length ?? 0) : 0;
  return [...released.slice(waitedCount), ...listNewlyHeldSends(record)];
}

export function isAccepted({ reply }: ServerStep): boolean {
  if (reply?.type === 'AppendEntriesResponse') return reply.success;
  return reply !== null && 'voteGranted' in reply && reply.voteGranted;
}

export function createsMessage({ created }: ServerStep, type: WireMessage['type']): boolean {
  return created.some(({ message }) => message.type === type);
}

/** Whether the server receives a request from the leader of its own term or a newer one. */
export function hearsLeader({ received, was }: ServerStep): boolean {
  return isLeaderRequest(received) && received.term >= was.currentTerm;
}

/** Whether the server starts an election, properly or not. A round of pre-votes is none. */
export function startsElection(step: ServerStep): boolean {
  const { was, is, isTimeout } = step;
  const hasNewTerm = is.currentTerm > was.currentTerm;
  if (isTimeout && hasNewTerm) return true;
  return is.role === 'candidate' && was.role !== 'candidate' && !createsMessage(step, 'PreVoteRequest');
}

export function startsElectionTimer({ run, id }: ServerStep): boolean {
  return run.timers.armedBy(run.timerIndex(id, ELECTION_TIMER)).step === run.step;
}

/** Whether a program makes its server the leader, and undoes that before the step ends. */
export function leadsBriefly({ run, after, was, is }: ServerStep): boolean {
  const memory = after.state.program as Memory | undefined;
  return memory?.ledAtStep === run.step && was.role !== 'leader' && is.role !== 'leader';
}
