import { HEARTBEAT_TIMER, type WireMessage } from '../../engine/cluster/types.ts';
import { commitValues, storedBy } from '../../raft/basic/leader.ts';
import { isVoter, type ServerId, votersOf } from '../../raft/configuration.ts';
import { isStoredByMajority } from '../../raft/rules/basic.ts';
import { decide } from '../../raft/rules.ts';
import { isReplicationTarget, type Leader, type Server } from '../../raft/server.ts';
import {
  type Condition,
  chooseNearest,
  condition,
  effortOf,
  linked,
  linkedBothWays,
  messageUnderWay,
  type Next,
  running,
  writeUnderWay,
} from './condition.ts';
import { type Leadership, leadershipIn } from './leadership.ts';
import { asRunning, type Sight, tryStep } from './sight.ts';

function isReplication(message: WireMessage): boolean {
  return message.type === 'AppendEntriesRequest' || message.type === 'InstallSnapshotRequest';
}

function isReplicationAnswer(message: WireMessage): boolean {
  return message.type === 'AppendEntriesResponse' || message.type === 'InstallSnapshotResponse';
}

/** The follower is not in a newer term. There it would reject the leader's requests. */
export function followsTerm(sight: Sight, leader: Leader, follower: ServerId): Condition {
  const currentTerm = sight.server(follower)?.currentTerm ?? 0;
  const { id: asker, currentTerm: askedTerm } = leader;
  const values = { requestTerm: askedTerm, currentTerm };
  const decision = decide('staleRequestRule', values);
  const claim = { key: 'termNotOlder', asksFor: 'entries', asker, askedTerm, server: follower, currentTerm } as const;
  return condition(claim, 'staleRequestRule', !decision.outcome, { decision });
}

/** The next step of replication: a response or request arrives, a write ends, or a heartbeat sends the next request. */
function nextExchange(sight: Sight, { leader, isActual }: Leadership, follower: ServerId): Next[] {
  if (leader === null || !isActual) return [];
  const ofTerm = (message: WireMessage): boolean => 'term' in message && message.term === leader.currentTerm;
  const underWay = [
    ...messageUnderWay(sight, follower, leader.id, (message) => isReplicationAnswer(message) && ofTerm(message)),
    ...messageUnderWay(sight, leader.id, follower, (message) => isReplication(message) && ofTerm(message)),
    ...writeUnderWay(sight, follower),
  ];
  if (underWay.length > 0) return underWay.slice(0, 1);
  if (!sight.runs(leader.id)) return [];
  return [{ kind: 'act', actions: [{ do: 'fireTimer', server: leader.id, timer: HEARTBEAT_TIMER }] }];
}

/** The follower stores the entry, and the leader knows it. */
function acknowledged(sight: Sight, leadership: Leadership, leader: Leader, id: ServerId, index: number): Condition {
  const matchIndex = storedBy(leader, id);
  if (id === leader.id) {
    const claim = { key: 'written', server: id, index, durableIndex: matchIndex } as const;
    const next = leadership.isActual ? writeUnderWay(sight, id) : [];
    return condition(claim, 'leaderCountsAsVoter', matchIndex >= index, { next });
  }
  const claim = { key: 'acknowledged', server: id, leader: leader.id, index, matchIndex } as const;
  if (matchIndex >= index) return condition(claim, 'matchIndexRule', true);
  return condition(claim, 'matchIndexRule', false, { parts: roundTrip(sight, leadership, leader, id, index) });
}

/** A request of the leader, and its answer. */
function roundTrip(sight: Sight, leadership: Leadership, leader: Leader, id: ServerId, index: number): Condition[] {
  return [
    running(sight, id),
    ...linkedBothWays(sight, leader.id, id),
    followsTerm(sight, leader, id),
    arrived(sight, leadership, leader, id, index),
  ];
}

/** The follower answers the leader's next request. */
export function exchange(sight: Sight, leadership: Leadership, leader: Leader, id: ServerId): Condition {
  const claim = { key: 'answers', server: id, leader: leader.id } as const;
  return condition(claim, 'readIndexRule', false, {
    parts: roundTrip(sight, leadership, leader, id, leader.commitIndex),
  });
}

function arrived(sight: Sight, leadership: Leadership, leader: Leader, server: ServerId, index: number): Condition {
  const claim = { key: 'arrived', server, leader: leader.id, index } as const;
  return condition(claim, 'repeatAppendRequests', false, { next: nextExchange(sight, leadership, server) });
}

/** As far as the leader knows, a majority stores the entry at `index`. Its term is a condition of its own. */
function stored(sight: Sight, leadership: Leadership, leader: Leader, index: number): Condition {
  const { storedBy: counts } = sight.behaviour.protocol;
  const voters = votersOf(leader.configuration);
  const isEnough = (of: Leader): boolean => isStoredByMajority(commitValues(of, index, counts));
  const withMore = (more: readonly ServerId[]): Leader => ({
    ...leader,
    durableIndex: more.includes(leader.id) ? Math.max(index, leader.durableIndex) : leader.durableIndex,
    matchIndex: matchWith(leader, more, index),
  });
  const parts = voters.map((id) => acknowledged(sight, leadership, leader, id, index));
  const open = voters
    .map((id, place) => ({ id, part: parts[place] }))
    .filter(({ part }) => part?.holds === false)
    .map(({ id, part }) => ({ id, effort: part === undefined || id === leader.id ? 0 : effortOf(part.parts) }));
  const holds = isEnough(leader);
  const decision = decide('commitRule', commitValues(leader, index, counts));
  const claim = {
    key: 'stored',
    server: leader.id,
    index,
    holders: voters.filter((id) => counts(leader, id) >= index),
    voters: leader.configuration.voters,
    old: leader.configuration.old,
    chosen: holds ? [] : chooseNearest(open, (more) => isEnough(withMore(more))),
  } as const;
  return condition(claim, 'commitRule', holds, { decision, parts });
}

function matchWith(leader: Leader, more: readonly ServerId[], index: number): readonly number[] {
  const size = Math.max(leader.matchIndex.length, ...more.map((id) => id + 1));
  return Array.from({ length: size }, (_, id) => {
    const known = leader.matchIndex[id] ?? 0;
    return more.includes(id) ? Math.max(known, index) : known;
  });
}

/** Whether a leader sends its entries to a server. */
export function isSentTo(leader: Leader, server: ServerId): Condition {
  const holds = isReplicationTarget(leader, server) || isVoter(leader.configuration, server);
  return condition({ key: 'isSentTo', server, leader: leader.id }, 'learners', holds);
}

/** What has to happen before a follower has the entry at `index`. */
function delivery(sight: Sight, leadership: Leadership, leader: Leader, id: ServerId, index: number): Condition[] {
  const before = [isSentTo(leader, id), running(sight, id), linked(sight, leader.id, id)];
  const back = isEnoughToTell(sight, leader, id, index) ? [] : [linked(sight, id, leader.id)];
  return [...before, ...back, followsTerm(sight, leader, id), arrived(sight, leadership, leader, id, index)];
}

/** The follower after the leader's next request. Null if the leader sends none. */
function afterNext(sight: Sight, leader: Leader, id: ServerId): Server | null {
  const follower = asRunning(sight, id);
  const message = tryStep(sight, leader, { type: 'HeartbeatTimerFired' }).sends.find(({ to }) => to === id)?.message;
  if (follower === null || message === undefined) return null;
  return tryStep(sight, follower, { type: 'MessageReceived', from: leader.id, message }).server;
}

/** Whether the next request already contains the entry, so that the leader needs no response first. */
function isEnoughToTell(sight: Sight, leader: Leader, id: ServerId, index: number): boolean {
  const log = afterNext(sight, leader, id)?.log;
  return log !== undefined && log.lastIndex >= index && log.termAt(index) === leader.log.termAt(index);
}

/** The server knows that the entry is committed. */
export function told(sight: Sight, leadership: Leadership, leader: Leader, id: ServerId, index: number): Condition {
  const commitIndex = sight.server(id)?.commitIndex ?? 0;
  const claim = { key: 'told', server: id, leader: leader.id, index, commitIndex } as const;
  if (commitIndex >= index) return condition(claim, 'followerCommitRule', true);
  const committed = { ...leader, commitIndex: Math.max(leader.commitIndex, index) };
  const isEnough = (afterNext(sight, committed, id)?.commitIndex ?? 0) >= index;
  const isBack = ({ claim: one }: Condition): boolean => one.key === 'linked' && one.from === id;
  const trip = roundTrip(sight, leadership, leader, id, index).filter((one) => !isEnough || !isBack(one));
  return condition(claim, 'followerCommitRule', false, { parts: [isSentTo(leader, id), ...trip] });
}

/** Whether a server has the entry. Everything below the start of its log is committed and covered by its snapshot. */
export function hasEntry({ log }: Server, index: number, term: number): boolean {
  return index < log.baseIndex || log.termAt(index) === term;
}

/** The leader has the entry. Otherwise it would remove it from the other logs. */
function holdsEntry(leader: Leader, index: number, term: number): Condition {
  const { id: server, log } = leader;
  const claim = { key: 'holdsEntry', server, index, term, termThere: log.termAt(index) ?? null } as const;
  return condition(claim, 'conflictRule', hasEntry(leader, index, term));
}

/** There is an entry of the leader's own term at this index or after it. Both are committed together. */
function ownTermEntry(leader: Leader, index: number): Condition & { readonly at: number } {
  const { id: server, currentTerm, log } = leader;
  let at = index;
  while (at <= log.lastIndex && log.termAt(at) !== currentTerm) at++;
  const holds = at <= log.lastIndex;
  const claim = { key: 'ownTermEntry', server, index, entryTerm: log.termAt(index) ?? 0, currentTerm } as const;
  const next: Next[] = holds ? [] : [{ kind: 'command', server }];
  return { ...condition(claim, 'olderTermEntries', holds, { next }), at };
}

/** What has to happen before the leader commits an entry. */
export function commitmentBy(sight: Sight, leadership: Leadership, index: number, term: number): Condition[] {
  const { leader } = leadership;
  if (leader === null) return [];
  const holds = holdsEntry(leader, index, term);
  if (!holds.holds) return [holds];
  const { at, ...own } = ownTermEntry(leader, index);
  const storing = stored(sight, leadership, leader, at);
  // The next leader writes an entry of its own when it is elected. Until then no server has that one.
  const isToCome = index > (sight.server(leader.id)?.log.lastIndex ?? 0);
  return isToCome ? [storing] : [holds, own, storing];
}

/** Why an entry is not committed. */
export function commitConditions(sight: Sight, index: number, term: number): Condition[] {
  const leadership = leadershipIn(sight, (server) => hasEntry(server, index, term));
  return [...leadership.conditions, ...commitmentBy(sight, leadership, index, term)];
}

/** Whether a server knows that the entry is committed. */
export function isCommitted(sight: Sight, index: number, term: number): boolean {
  return sight.serverIds.some((id) => {
    const server = sight.server(id);
    return server !== null && server.commitIndex >= index && hasEntry(server, index, term);
  });
}

/** Why a server does not have an entry. */
export function storeConditions(sight: Sight, id: number, index: number, term: number): Condition[] {
  const leadership = leadershipIn(sight, (server) => server.id !== id && hasEntry(server, index, term));
  const { leader } = leadership;
  if (leader === null) return [...leadership.conditions];
  const holds = holdsEntry(leader, index, term);
  const rest = holds.holds && leader.id !== id ? delivery(sight, leadership, leader, id, index) : [];
  return [...leadership.conditions, holds, ...rest];
}

/** Why a server has not applied an entry. */
export function applyConditions(sight: Sight, id: number, index: number, term: number): Condition[] {
  const leadership = leadershipIn(sight, (server) => hasEntry(server, index, term));
  const { leader } = leadership;
  if (leader === null) return [...leadership.conditions];
  // Another entry is in its place, or will be: this one is never applied.
  const own = holdsEntry(leader, index, term);
  if (!own.holds) return [...leadership.conditions, own];
  const holds = leader.commitIndex >= index;
  const claim = { key: 'committed', server: leader.id, index, commitIndex: leader.commitIndex } as const;
  const parts = holds ? [] : commitmentBy(sight, leadership, index, term);
  const known = condition(claim, 'applyInOrder', holds, { parts });
  if (leader.id === id) return [...leadership.conditions, known];
  const server = sight.server(id);
  const has = server !== null && hasEntry(server, index, term);
  const storing = has ? [] : delivery(sight, leadership, leader, id, index);
  const stores = condition({ key: 'stores', server: id, index, term }, 'followerCommitRule', has, { parts: storing });
  return [...leadership.conditions, known, stores, told(sight, leadership, leader, id, index)];
}
