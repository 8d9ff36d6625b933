import { bitsToRange, RandomPurpose, randomBits } from '#base/random.ts';
import type { ServerId } from '#raft/configuration.ts';
import {
  type ClientMember,
  type ClusterEffect,
  type ClusterNote,
  type ClusterSpec,
  type FinishedOperation,
  MutableClient,
  type PendingCall,
} from './types.ts';

const MAX_REDIRECTS = 10;

/** The working state of one client step, including the effects produced so far. */
export interface ClientTurn {
  /** The client's current state. Same object as `draft` once anything has changed. */
  client: ClientMember;
  draft: MutableClient | null;
  /** Whether to record trace events for this step. */
  readonly explain: boolean;
  readonly nowUs: number;
  readonly step: number;
  readonly spec: ClusterSpec;
  readonly effects: ClusterEffect[];
  /** The requests that were sent or postponed in this step. */
  readonly calls: PendingCall[];
}

/** Returns a mutable copy of the client that is valid until the step ends. The copy is made at most once per step. */
export function draftClient(turn: ClientTurn): MutableClient {
  turn.draft ??= new MutableClient(turn.client);
  turn.client = turn.draft;
  return turn.draft;
}

/** The time, settings and client address needed to start an attempt. */
interface CallContext extends Pick<ClientTurn, 'nowUs' | 'spec'> {
  readonly client: Pick<ClientMember, 'address'>;
}

export type CallEnding = Pick<FinishedOperation, 'outcome' | 'reason'> & Partial<FinishedOperation>;
/** What happens next to a request: either another attempt (immediately or after a backoff), or its final outcome. */
export type RetryOrEnding<C> =
  { readonly call: C; readonly ending?: never } | { readonly call: null; readonly ending: CallEnding };

/** Records a trace event. `build` is only called when the step is explained, so fast runs do not pay for it. */
export function emitClientNote({ explain, effects }: ClientTurn, build: () => ClusterNote): void {
  if (explain) effects.push({ type: 'Note', note: build(), causes: [] });
}

/**
 * Picks the server to ask when the client knows no leader: a random one of the initial servers, other than `excluded`
 * (0 excludes none).
 */
function pickRandomServer(
  { client: { address }, spec }: CallContext,
  request: number,
  retries: number,
  excluded: ServerId,
): ServerId {
  const bits = randomBits(spec.seed, RandomPurpose.clientTarget, address, retries, request);
  if (excluded === 0 || excluded > spec.servers || spec.servers === 1) return bitsToRange(bits, 1, spec.servers);
  const picked = bitsToRange(bits, 1, spec.servers - 1);
  return picked < excluded ? picked : picked + 1;
}

export function createFirstAttempt(turn: CallContext, request: number, server: ServerId | null): PendingCall {
  return {
    request,
    server: server ?? pickRandomServer(turn, request, 0, 0),
    deadlineUs: turn.nowUs + turn.spec.clientTimeoutUs,
    redirects: 0,
    retries: 0,
    resting: false,
    uncertain: false,
  };
}

/** Retargets the request at the server named as leader. After too many redirects, the attempt fails instead. */
export function followRedirect<C extends PendingCall>(turn: ClientTurn, call: C, server: ServerId): RetryOrEnding<C> {
  if (call.redirects >= MAX_REDIRECTS) return backOffOrFail(turn, call, 'tooManyRedirects', false);
  return { call: { ...call, server, redirects: call.redirects + 1 } };
}

/**
 * Handles a failed attempt. If retries remain, the client backs off for one heartbeat interval, because an election
 * takes time. `uncertain` means that a leader may have appended the command; from then on the request can no longer be
 * reported as failed.
 */
export function backOffOrFail<C extends PendingCall>(
  turn: ClientTurn,
  call: C,
  reason: FinishedOperation['reason'],
  uncertain: boolean,
): RetryOrEnding<C> {
  const { nowUs, spec } = turn;
  const isUncertain = call.uncertain || uncertain;
  if (call.retries >= spec.raft.clientRetries) {
    return { call: null, ending: { outcome: isUncertain ? 'unknown' : 'failed', reason } };
  }
  emitClientNote(turn, () => ({ type: 'OperationRests', request: call.request, reason }));
  return {
    call: { ...call, resting: true, deadlineUs: nowUs + spec.heartbeatUs, redirects: 0, uncertain: isUncertain },
  };
}

/** Handles an attempt that timed out, or the end of a backoff: retries with another server if retries remain. */
export function retryAfterDeadline<C extends PendingCall>(turn: CallContext, call: C): RetryOrEnding<C> {
  if (call.retries >= turn.spec.raft.clientRetries)
    return { call: null, ending: { outcome: 'unknown', reason: 'timeout' } };
  return { call: createNextAttempt(turn, call, null) };
}

/** Gives up the current attempt, and addresses the next one to `server`, or else to a random other one. */
export function createNextAttempt<C extends PendingCall>(turn: CallContext, call: C, server: ServerId | null): C {
  const retries = call.retries + 1;
  return {
    ...call,
    server: server ?? pickRandomServer(turn, call.request, retries, call.server),
    deadlineUs: turn.nowUs + turn.spec.clientTimeoutUs,
    redirects: 0,
    retries,
    resting: false,
    uncertain: call.uncertain || !call.resting,
  };
}

/**
 * Returns whether a refusal or redirect comes from the server that the client is waiting for. One from any other server
 * is late or duplicated, and acting on it would send the command twice or report an appended command as failed.
 */
export function isFromCurrentAttempt(call: PendingCall, from: ServerId): boolean {
  return from === call.server && !call.resting;
}
