import type { LogObservationCollector } from '../read/observation-collector.ts';
import {
  getOrCreate,
  type LoggedRaftRole,
  type LogObservation,
  type SelfReportedState,
  type TracedMessage,
  type TracedMessageKind,
} from '../recording.ts';

/** How etcd's Raft library calls roles, both in its traces and in the logs of its tests. */
export const ROLE_BY_ETCD_STATE: { readonly [state: string]: LoggedRaftRole } = {
  StateFollower: 'follower',
  StatePreCandidate: 'pre-candidate',
  StateCandidate: 'candidate',
  StateLeader: 'leader',
};

/** The same for messages. */
const KIND_BY_ETCD_TYPE: { readonly [name: string]: TracedMessageKind } = {
  MsgApp: 'appendRequest',
  MsgAppResp: 'appendResponse',
  MsgHeartbeat: 'heartbeatRequest',
  MsgHeartbeatResp: 'heartbeatResponse',
  MsgVote: 'voteRequest',
  MsgVoteResp: 'voteResponse',
  MsgPreVote: 'preVoteRequest',
  MsgPreVoteResp: 'preVoteResponse',
  MsgSnap: 'snapshot',
  MsgTimeoutNow: 'timeoutNow',
};

/** The message of this name, with the values that its kind uses. The library leaves the others at 0, which says nothing. */
export function createMessageFromEtcdType(
  name: string,
  values: Required<Omit<TracedMessage, 'kind' | 'id'>>,
): TracedMessage {
  const { from, to, term, index, logTerm, entryCount, commitIndex, isRejected } = values;
  const kind = KIND_BY_ETCD_TYPE[name] ?? 'other';
  const isAboutEntry =
    kind === 'appendRequest' || kind === 'voteRequest' || kind === 'preVoteRequest' || kind === 'snapshot';
  return {
    kind,
    from,
    to,
    term,
    ...((isAboutEntry || kind === 'appendResponse') && { index }),
    ...(isAboutEntry && { logTerm }),
    ...(kind === 'appendRequest' && { entryCount }),
    ...((kind === 'appendRequest' || kind === 'heartbeatRequest') && { commitIndex }),
    ...(kind.endsWith('Response') && kind !== 'heartbeatResponse' && { isRejected }),
  };
}

/** The answer to a vote request says the same as the line of a log that tells a vote, so it becomes the same fact. */
export function recordVoteResponse(
  notes: LogObservationCollector,
  type: 'sent' | 'received',
  message: TracedMessage,
  own?: SelfReportedState,
): void {
  const { kind, from, to, term, isRejected = false } = message;
  if (kind !== 'voteResponse' && kind !== 'preVoteResponse') return;
  const isPre = kind === 'preVoteResponse';
  if (type === 'received') {
    notes.record({ type: 'voteCounted', peer: from, term, isPre, isGranted: !isRejected });
    return;
  }
  const decision = { peer: to, term, isPre, lastIndex: null, lastTerm: null };
  if (isRejected) notes.record({ type: 'voteRefused', reason: null, ...decision }, own);
  else notes.record({ type: 'voteGranted', ...decision }, own);
}

/**
 * For each observation of a message that arrived, the one of its sending. Most traces do not name their messages. Then it is the oldest one
 * with the same content that has not arrived yet; as the content is the same, it does not matter if that one was lost.
 */
export function matchReceivesToSends(
  observations: readonly LogObservation[],
): ReadonlyMap<LogObservation, LogObservation> {
  const waiting = new Map<string, { readonly sent: LogObservation[]; next: number }>();
  for (const observation of observations) {
    if (observation.fact.type === 'sent')
      getOrCreate(waiting, getMessageKey(observation.fact.message), () => ({ sent: [], next: 0 })).sent.push(
        observation,
      );
  }
  const sendings = new Map<LogObservation, LogObservation>();
  for (const observation of observations) {
    if (observation.fact.type !== 'received') continue;
    const queue = waiting.get(getMessageKey(observation.fact.message));
    // The network may deliver a message twice.
    const sent = queue?.sent[queue.next] ?? queue?.sent.at(-1);
    if (queue === undefined || sent === undefined) continue;
    queue.next++;
    sendings.set(observation, sent);
  }
  return sendings;
}

function getMessageKey(message: TracedMessage): string {
  const { id, kind, from, to, term, index, logTerm, entryCount, commitIndex, isRejected } = message;
  if (id !== undefined) return `${from} ${to} ${id}`;
  return [kind, from, to, term, index, logTerm, entryCount, commitIndex, isRejected].join(' ');
}
