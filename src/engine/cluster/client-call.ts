import { bitsToRange, RandomPurpose, randomBits } from '../../base/random.ts';
import type { ServerId } from '../../raft/configuration.ts';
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

/** One step of a client in progress, with the effects so far. */
export interface ClientTurn {
  /** The client as it is by now. It is the draft if anything has changed. */
  client: ClientMember;
  draft: MutableClient | null;
  /** Whether the step is explained. */
  readonly explain: boolean;
  readonly nowUs: number;
  readonly step: number;
  readonly spec: ClusterSpec;
  readonly effects: ClusterEffect[];
  /** The requests that were sent or postponed in this step. */
  readonly calls: PendingCall[];
}

/** A copy of the client, which can be written to until the step is over. There is one copy in each step. */
export function draftClient(turn: ClientTurn): MutableClient {
  turn.draft ??= new MutableClient(turn.client);
  turn.client = turn.draft;
  return turn.draft;
}

/** When a client asks, and by which settings. */
interface CallContext extends Pick<ClientTurn, 'nowUs' | 'spec'> {
  readonly client: Pick<ClientMember, 'address'>;
}

export type CallEnding = Pick<FinishedOperation, 'outcome' | 'reason'> & Partial<FinishedOperation>;
/** A request is sent again, now or after a rest, or it is over. */
export type RetryOrEnding<C> =
  | { readonly call: C; readonly ending?: never }
  | { readonly call: null; readonly ending: CallEnding };

/** Records what happened. `build` is only called when events are explained, so that a fast run pays nothing for it. */
export function emitClientNote({ explain, effects }: ClientTurn, build: () => ClusterNote): void {
  if (explain) effects.push({ type: 'Note', note: build(), causes: [] });
}

/** Which server a client asks if it knows no leader: a random one, but not the one that it has just asked. */
function pickRandomServer(
  { client: { address }, spec }: CallContext,
  request: number,
  retries: number,
  excluded: ServerId,
): ServerId {
  const bits = randomBits(spec.seed, RandomPurpose.clientTarget, address, retries, request);
  if (excluded === 0 || spec.servers === 1) return bitsToRange(bits, 1, spec.servers);
  const picked = bitsToRange(bits, 1, spec.servers - 1);
  return picked < excluded ? picked : picked + 1;
}

/** The first attempt of a request. */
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

/** The client asks the server that was named as the leader, unless it has been sent on too often. */
export function followRedirect<C extends PendingCall>(turn: ClientTurn, call: C, server: ServerId): RetryOrEnding<C> {
  if (call.redirects >= MAX_REDIRECTS) return backOffOrFail(turn, call, 'tooManyRedirects', false);
  return { call: { ...call, server, redirects: call.redirects + 1 } };
}

/**
 * The attempt has failed. If the client may retry, it first rests for a heartbeat interval, because an election takes time.
 * `uncertain`: a leader may have appended the command. Then nobody can say any more that the request has failed.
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

/** An attempt has timed out, or the rest after it is over. The client asks another server if it may. */
export function retryAfterDeadline<C extends PendingCall>(turn: CallContext, call: C): RetryOrEnding<C> {
  const { nowUs, spec } = turn;
  if (call.retries >= spec.raft.clientRetries) return { call: null, ending: { outcome: 'unknown', reason: 'timeout' } };
  const retries = call.retries + 1;
  const next: C = {
    ...call,
    server: pickRandomServer(turn, call.request, retries, call.server),
    deadlineUs: nowUs + spec.clientTimeoutUs,
    redirects: 0,
    retries,
    resting: false,
    uncertain: call.uncertain || !call.resting,
  };
  return { call: next };
}

/**
 * Whether a refusal or a redirect comes from the server that the client waits for. Any other is late or was doubled by the
 * network: to follow it would send the command a second time, or call a command failed that the leader has appended.
 */
export function isFromCurrentAttempt(call: PendingCall, from: ServerId): boolean {
  return from === call.server && !call.resting;
}
