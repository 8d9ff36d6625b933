import { hasEntry } from '#analysis/logs/entry-copies.ts';
import { listKnownHolders, tallyCopies } from '#analysis/tallies/tally.ts';
import { HEARTBEAT_TIMER, type WireMessage } from '#engine/cluster/types.ts';
import { commitValues, storedBy } from '#raft/basic/leader.ts';
import { isVoter, type ServerId, union, votersOf } from '#raft/configuration.ts';
import type { CommitValues } from '#raft/rules/basic.ts';
import { decide, evaluate } from '#raft/rules.ts';
import { isReplicationTarget, type Leader } from '#raft/server.ts';
import {
  type ClusterView,
  type DryRunResult,
  dryRunRaftStep,
  findDecisionByRule,
  getServerAsIfRunning,
} from '#timeline/cluster-view.ts';
import {
  bidirectionalLinkConditions,
  type ConditionRemedy,
  chooseCheapestSufficientSet,
  createCondition,
  estimateEffortToSatisfy,
  findInFlightMessageRemedy,
  findPendingWriteRemedy,
  linkOpenCondition,
  overruledCondition,
  serverRunningCondition,
  type WhyNotCondition,
} from './condition.ts';
import { findCurrentOrNextLeader, type LeaderWithConditions } from './leadership.ts';

function isReplicationRequest(message: WireMessage): boolean {
  return message.type === 'AppendEntriesRequest' || message.type === 'InstallSnapshotRequest';
}

function isReplicationResponse(message: WireMessage): boolean {
  return message.type === 'AppendEntriesResponse' || message.type === 'InstallSnapshotResponse';
}

/** The condition that the follower is not in a newer term, in which it would reject the leader's requests. */
export function followerTermNotNewerCondition(view: ClusterView, leader: Leader, follower: ServerId): WhyNotCondition {
  const currentTerm = view.server(follower)?.currentTerm ?? 0;
  const { id: asker, currentTerm: askedTerm } = leader;
  const values = { requestTerm: askedTerm, currentTerm };
  const decision = decide('staleRequestRule', values);
  const claim = { key: 'termNotOlder', asksFor: 'entries', asker, askedTerm, server: follower, currentTerm } as const;
  return createCondition(claim, 'staleRequestRule', !decision.outcome);
}

/**
 * Returns the next replication step: a response or request arrives, a write completes, or a heartbeat sends a new
 * request.
 */
function nextExchange(
  view: ClusterView,
  { leader, isActual }: LeaderWithConditions,
  follower: ServerId,
): ConditionRemedy[] {
  if (leader === null || !isActual) return [];

  const ofTerm = (message: WireMessage): boolean => 'term' in message && message.term === leader.currentTerm;
  const underWay = [
    ...findInFlightMessageRemedy(
      view,
      follower,
      leader.id,
      (message) => isReplicationResponse(message) && ofTerm(message),
    ),
    ...findInFlightMessageRemedy(
      view,
      leader.id,
      follower,
      (message) => isReplicationRequest(message) && ofTerm(message),
    ),
    ...findPendingWriteRemedy(view, follower),
  ];

  if (underWay.length > 0) return underWay.slice(0, 1);
  if (!view.isRunning(leader.id)) return [];
  return [{ kind: 'act', actions: [{ do: 'fireTimer', server: leader.id, timer: HEARTBEAT_TIMER }] }];
}

/** The condition that the server stores the entry and the leader knows it. */
function acknowledgedCondition(
  view: ClusterView,
  leadership: LeaderWithConditions,
  leader: Leader,
  id: ServerId,
  index: number,
): WhyNotCondition {
  const matchIndex = storedBy(leader, id);
  if (id === leader.id) {
    const isUnappended = index > leader.log.lastIndex;
    const claim = {
      key: 'written',
      server: id,
      index,
      durableIndex: matchIndex,
      ...(isUnappended && { isUnappended }),
    } as const;
    const next = leadership.isActual ? findPendingWriteRemedy(view, id) : [];
    return createCondition(claim, 'leaderCountsAsVoter', matchIndex >= index, { next });
  }
  const claim = { key: 'acknowledged', server: id, leader: leader.id, index, matchIndex } as const;
  if (matchIndex >= index) return createCondition(claim, 'matchIndexRule', true);
  return createCondition(claim, 'matchIndexRule', false, {
    parts: roundTripConditions(view, leadership, leader, id, index),
  });
}

/** The conditions for a leader's request to reach a follower and for the response to return. */
function roundTripConditions(
  view: ClusterView,
  leadership: LeaderWithConditions,
  leader: Leader,
  id: ServerId,
  index: number,
): WhyNotCondition[] {
  return [
    serverRunningCondition(view, id),
    ...bidirectionalLinkConditions(view, leader.id, id),
    followerTermNotNewerCondition(view, leader, id),
    ...overruledFollowerConditions(view, leader, id, 'logMatchingCheck'),
    arrivedCondition(view, leadership, leader, id, index),
  ];
}

/** Lists the follower's rule if it says no to the leader's next request where Raft's would say yes. */
function overruledFollowerConditions(
  view: ClusterView,
  leader: Leader,
  server: ServerId,
  rule: 'logMatchingCheck' | 'followerCommitRule',
): WhyNotCondition[] {
  if (view.behaviourOf(server).protocol.overrule === null) return [];
  const decision = findDecisionByRule(simulateNextRequest(view, leader, server)?.notes ?? [], rule);
  if (decision === null || decision.outcome || !evaluate(decision.rule, decision.values)) return [];
  const decides = rule === 'logMatchingCheck' ? 'accept' : 'followerCommit';
  return [overruledCondition(view, { server, other: leader.id, decides }, decision)];
}

/** The condition that the follower has answered this round of heartbeats. Round 0 is one that has yet to begin. */
export function followerRespondsCondition(
  view: ClusterView,
  leadership: LeaderWithConditions,
  leader: Leader,
  id: ServerId,
  round: number,
): WhyNotCondition {
  const claim = { key: 'answers', server: id, leader: leader.id } as const;
  if (round > 0 && (leader.rounds.answered[id] ?? 0) >= round) return createCondition(claim, 'readIndexRule', true);
  return createCondition(claim, 'readIndexRule', false, {
    parts: roundTripConditions(view, leadership, leader, id, leader.commitIndex),
  });
}

function arrivedCondition(
  view: ClusterView,
  leadership: LeaderWithConditions,
  leader: Leader,
  server: ServerId,
  index: number,
): WhyNotCondition {
  const claim = { key: 'arrived', server, leader: leader.id, index } as const;
  return createCondition(claim, 'repeatAppendRequests', false, { next: nextExchange(view, leadership, server) });
}

/**
 * The condition that the leader knows a majority to store the entry at `index`. The entry's term is a separate
 * condition.
 */
function storedOnMajorityCondition(
  view: ClusterView,
  leadership: LeaderWithConditions,
  leader: Leader,
  index: number,
): WhyNotCondition {
  const voters = votersOf(view.configurationOf(leader));
  const holders = listKnownHolders(view, leader, index);
  const tally = tallyCopies(view, leader, index, holders);
  const isEnoughWith = (more: readonly ServerId[]): boolean =>
    tallyCopies(view, leader, index, union(holders, more)).isEnough;

  const parts = voters.map((id) => acknowledgedCondition(view, leadership, leader, id, index));
  const open = voters
    .map((id, position) => ({ id, part: parts[position] }))
    .filter(({ part }) => part?.holds === false)
    .map(({ id, part }) => ({
      id,
      effort: part === undefined || id === leader.id ? 0 : estimateEffortToSatisfy(part.parts),
    }));

  const holds = tally.isEnough;
  const claim = {
    key: 'stored',
    server: leader.id,
    index,
    tally,
    chosen: holds ? [] : chooseCheapestSufficientSet(open, isEnoughWith),
  } as const;
  return createCondition(claim, 'commitRule', holds, { parts });
}

/** The condition that a majority stores the entry that the leader appends next. */
export function nextEntryStoredCondition(view: ClusterView, leader: Leader): WhyNotCondition {
  return storedOnMajorityCondition(view, { conditions: [], leader, isActual: true }, leader, leader.log.lastIndex + 1);
}

/** An index past the end of the log stands for the entry that the leader appends next. */
function getCommitValues(view: ClusterView, leader: Leader, index: number): CommitValues {
  const values = commitValues(leader, index, view.behaviour.protocol.storedBy, view.configurationOf(leader));
  return index > leader.log.lastIndex ? { ...values, entryTerm: leader.currentTerm } : values;
}

/** Whether the rule in use commits an entry of an older term once every voter stores it, which Raft never does. */
function commitsOlderTerm(view: ClusterView, leader: Leader, index: number): boolean {
  const values = getCommitValues(view, leader, index);
  const everywhere = { ...values, stored: values.voters, ...(values.oldVoters && { oldStored: values.oldVoters }) };
  return values.entryTerm < values.currentTerm && view.decide(leader, 'commitRule', everywhere).outcome;
}

/** Says why a leader has not committed an entry that Raft would have committed. */
function uncommittedConditions(view: ClusterView, leader: Leader, index: number): WhyNotCondition[] {
  const values = getCommitValues(view, leader, index);
  if (index > leader.log.lastIndex || !evaluate('commitRule', { ...values })) return [];
  const { id: server } = leader;
  const decision = view.decide(leader, 'commitRule', values);
  if (!decision.outcome) return [overruledCondition(view, { server, other: server, decides: 'commit' }, decision)];
  const next = [{ kind: 'command', server }] as const;
  return [createCondition({ key: 'reconsidered', server, index }, 'commitRule', false, { next })];
}

/** The condition that the leader replicates its entries to this server. */
export function replicationTargetCondition(leader: Leader, server: ServerId): WhyNotCondition {
  const holds = isReplicationTarget(leader, server) || isVoter(leader.configuration, server);
  return createCondition({ key: 'isSentTo', server, leader: leader.id }, 'learners', holds);
}

/** The conditions for a follower to receive the entry at `index`. */
function deliveryConditions(
  view: ClusterView,
  leadership: LeaderWithConditions,
  leader: Leader,
  id: ServerId,
  index: number,
): WhyNotCondition[] {
  const before = [
    replicationTargetCondition(leader, id),
    serverRunningCondition(view, id),
    linkOpenCondition(view, leader.id, id),
  ];
  const back = nextRequestHasEntry(view, leader, id, index) ? [] : [linkOpenCondition(view, id, leader.id)];
  return [
    ...before,
    ...back,
    followerTermNotNewerCondition(view, leader, id),
    ...overruledFollowerConditions(view, leader, id, 'logMatchingCheck'),
    arrivedCondition(view, leadership, leader, id, index),
  ];
}

/** Returns what the follower does with the leader's next request, or null if the leader sends none. */
function simulateNextRequest(view: ClusterView, leader: Leader, id: ServerId): DryRunResult | null {
  const follower = getServerAsIfRunning(view, id);
  const message = dryRunRaftStep(view, leader, { type: 'HeartbeatTimerFired' }).sends.find(
    ({ to }) => to === id,
  )?.message;
  if (follower === null || message === undefined) return null;
  return dryRunRaftStep(view, follower, { type: 'MessageReceived', from: leader.id, message });
}

/** Whether the next request already delivers the entry, so that the leader needs no response first. */
function nextRequestHasEntry(view: ClusterView, leader: Leader, id: ServerId, index: number): boolean {
  const log = simulateNextRequest(view, leader, id)?.server.log;
  return log !== undefined && log.lastIndex >= index && log.termAt(index) === leader.log.termAt(index);
}

/** The condition that the server knows that the entry is committed. */
export function commitKnownCondition(
  view: ClusterView,
  leadership: LeaderWithConditions,
  leader: Leader,
  id: ServerId,
  index: number,
): WhyNotCondition {
  const commitIndex = view.server(id)?.commitIndex ?? 0;
  const claim = { key: 'told', server: id, leader: leader.id, index, commitIndex } as const;
  if (commitIndex >= index) return createCondition(claim, 'followerCommitRule', true);

  const committed = { ...leader, commitIndex: Math.max(leader.commitIndex, index) };
  const isEnough = (simulateNextRequest(view, committed, id)?.server.commitIndex ?? 0) >= index;
  const isBack = ({ claim: link }: WhyNotCondition): boolean => link.key === 'linked' && link.from === id;
  const trip = roundTripConditions(view, leadership, leader, id, index).filter(
    (condition) => !isEnough || !isBack(condition),
  );

  return createCondition(claim, 'followerCommitRule', false, {
    parts: [
      replicationTargetCondition(leader, id),
      ...overruledFollowerConditions(view, committed, id, 'followerCommitRule'),
      ...trip,
    ],
  });
}

/** The condition that the leader has the entry. Otherwise it would remove it from the other logs. */
function leaderHasEntryCondition(leader: Leader, index: number, term: number): WhyNotCondition {
  const { id: server, log } = leader;
  const claim = { key: 'holdsEntry', server, index, term, termThere: log.termAt(index) ?? null } as const;
  return createCondition(claim, 'conflictRule', hasEntry(leader.log, { index, term }));
}

/** The condition that the leader has an entry of its own term at or after this index. Both are committed together. */
function ownTermEntryCondition(leader: Leader, index: number): WhyNotCondition & { readonly at: number } {
  const { id: server, currentTerm, log } = leader;
  let at = index;
  while (at <= log.lastIndex && log.termAt(at) !== currentTerm) at++;
  const holds = at <= log.lastIndex;
  const claim = { key: 'ownTermEntry', server, index, entryTerm: log.termAt(index) ?? 0, currentTerm } as const;
  const next: ConditionRemedy[] = holds ? [] : [{ kind: 'command', server }];
  return { ...createCondition(claim, 'olderTermEntries', holds, { next }), at };
}

/** Returns the conditions for the leader to commit an entry. */
export function leaderCommitConditions(
  view: ClusterView,
  leadership: LeaderWithConditions,
  index: number,
  term: number,
): WhyNotCondition[] {
  const { leader } = leadership;
  if (leader === null) return [];
  const holds = leaderHasEntryCondition(leader, index, term);
  if (!holds.holds) return [holds];

  const { at: ownTermIndex, ...own } = ownTermEntryCondition(leader, index);
  const needsOwnTerm = !commitsOlderTerm(view, leader, index);
  const at = needsOwnTerm ? ownTermIndex : index;
  const storing = storedOnMajorityCondition(view, leadership, leader, at);

  // The next leader appends an entry of its own on election. Until then, no server has that entry.
  const isToCome = index > (view.server(leader.id)?.log.lastIndex ?? 0);
  if (isToCome) return [storing];
  const overruled = leadership.isActual ? uncommittedConditions(view, leader, at) : [];
  return [holds, ...(needsOwnTerm ? [own] : []), ...overruled, storing];
}

/** Returns the conditions that explain why an entry is not committed. */
export function entryCommitConditions(view: ClusterView, index: number, term: number): WhyNotCondition[] {
  const leadership = findCurrentOrNextLeader(view, (server) => hasEntry(server.log, { index, term }));
  return [...leadership.conditions, ...leaderCommitConditions(view, leadership, index, term)];
}

/** Whether any server knows that the entry is committed. */
export function isEntryCommittedOnAnyServer(view: ClusterView, index: number, term: number): boolean {
  return view.serverIds.some((id) => {
    const server = view.server(id);
    return server !== null && server.commitIndex >= index && hasEntry(server.log, { index, term });
  });
}

/** Returns the conditions that explain why a server does not have an entry. */
export function entryStoreConditions(view: ClusterView, id: number, index: number, term: number): WhyNotCondition[] {
  const leadership = findCurrentOrNextLeader(
    view,
    (server) => server.id !== id && hasEntry(server.log, { index, term }),
  );
  const { leader } = leadership;
  if (leader === null) return [...leadership.conditions];
  const holds = leaderHasEntryCondition(leader, index, term);
  const rest = holds.holds && leader.id !== id ? deliveryConditions(view, leadership, leader, id, index) : [];
  return [...leadership.conditions, holds, ...rest];
}

/** Returns the conditions that explain why a server has not applied an entry. */
export function entryApplyConditions(view: ClusterView, id: number, index: number, term: number): WhyNotCondition[] {
  const leadership = findCurrentOrNextLeader(view, (server) => hasEntry(server.log, { index, term }));
  const { leader } = leadership;
  if (leader === null) return [...leadership.conditions];

  // If the leader lacks the entry, another one has replaced it or will do so, and it is never applied.
  const own = leaderHasEntryCondition(leader, index, term);
  if (!own.holds) return [...leadership.conditions, own];

  const holds = leader.commitIndex >= index;
  const claim = { key: 'committed', server: leader.id, index, commitIndex: leader.commitIndex } as const;
  const parts = holds ? [] : leaderCommitConditions(view, leadership, index, term);
  const known = createCondition(claim, 'applyInOrder', holds, { parts });
  if (leader.id === id) return [...leadership.conditions, known];

  const server = view.server(id);
  const has = server !== null && hasEntry(server.log, { index, term });
  const storing = has ? [] : deliveryConditions(view, leadership, leader, id, index);
  const stores = createCondition({ key: 'stores', server: id, index, term }, 'followerCommitRule', has, {
    parts: storing,
  });
  return [...leadership.conditions, known, stores, commitKnownCondition(view, leadership, leader, id, index)];
}
