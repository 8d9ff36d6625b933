import { tallyConfirmations } from '#analysis/tallies/tally.ts';
import type { WireMessage } from '#engine/cluster/types.ts';
import type { DirectRead } from '#raft/command.ts';
import { type ServerId, votersOf } from '#raft/configuration.ts';
import { hasCommittedInTerm } from '#raft/extensions/reads.ts';
import type { WaitingRead } from '#raft/extensions/state.ts';
import { decide } from '#raft/rules.ts';
import type { Leader } from '#raft/server.ts';
import { type ClusterView, dryRunRaftStep, findDecisionByRule, isLeader } from '#timeline/cluster-view.ts';
import {
  bidirectionalLinkConditions,
  chooseCheapestSufficientSet,
  createCondition,
  estimateEffortToSatisfy,
  findInFlightMessageRemedy,
  serverRunningCondition,
  type WhyNotCondition,
} from './condition.ts';
import { analyzeLeadership, findCurrentOrNextLeader, type LeaderWithConditions } from './leadership.ts';
import { commitKnownCondition, followerRespondsCondition, leaderCommitConditions } from './replication.ts';

/** What the servers need before they answer a read that does not go through the log. */

type Tag = WaitingRead['tag'];

export function findWaitingRead(view: ClusterView, server: ServerId, { client, request }: Tag): WaitingRead | null {
  const reads = view.server(server)?.reads.toArray() ?? [];
  return reads.find(({ tag }) => tag.client === client && tag.request === request) ?? null;
}

/**
 * The conditions for a read that waits at this server. It keeps the leader and the mode that it started with, even if a
 * new read would take another path.
 */
export function waitingReadConditions(
  view: ClusterView,
  server: ServerId,
  read: WaitingRead,
  minIndex: number,
): WhyNotCondition[] {
  const running = serverRunningCondition(view, server);
  const hasSeenAll = appliedCondition(view, server, minIndex);
  if (read.confirmed) return [running, ...readIndexAppliedConditions(view, server, read.readIndex ?? 0), hasSeenAll];

  const leader = view.server(read.leader);
  const exchange = [
    running,
    serverRunningCondition(view, read.leader),
    ...bidirectionalLinkConditions(view, server, read.leader),
  ];
  if (!isLeader(leader)) return [...exchange, ...forwardedReadConditions(view, read.leader, server, read.tag, [])];

  const leadership = analyzeLeadership(view, leader);
  const atLeader = findWaitingRead(view, leader.id, read.tag) ?? read;
  const confirmation = leadershipConfirmedConditions(view, leadership, leader, atLeader.mode, atLeader.round);
  if (leader.id === server) return [...leadership.conditions, ...confirmation, hasSeenAll];

  return [
    ...leadership.conditions.filter(({ claim }) => claim.key !== 'running'),
    ...exchange,
    ...forwardedReadConditions(view, leader.id, server, read.tag, confirmation),
    commitKnownCondition(view, leadership, leader, server, atLeader.readIndex ?? leader.commitIndex),
    hasSeenAll,
  ];
}

function readIndexAppliedConditions(view: ClusterView, server: ServerId, index: number): WhyNotCondition[] {
  const lastApplied = view.server(server)?.lastApplied ?? 0;
  if (lastApplied >= index) return [];

  const claim = { key: 'applied', server, index, lastApplied, isReadIndex: true } as const;
  return [createCondition(claim, 'followerReadRule', false, { parts: catchUpConditions(view, server, index) })];
}

/** The conditions for a follower read: the server asks its leader, which responds after confirming its leadership. */
export function forwardedReadConditions(
  view: ClusterView,
  leader: ServerId,
  server: ServerId,
  tag: Tag,
  confirmation: readonly WhyNotCondition[],
): WhyNotCondition[] {
  const isAbout = (type: 'ReadIndexRequest' | 'ReadIndexResponse') => (message: WireMessage) =>
    message.type === type && message.read.client === tag.client && message.read.request === tag.request;
  const given = findInFlightMessageRemedy(view, leader, server, isAbout('ReadIndexResponse'));
  const indexGiven = createCondition({ key: 'indexGiven', server, leader }, 'followerReadRule', false, { next: given });
  if (given.length > 0) return [indexGiven];

  const next = findInFlightMessageRemedy(view, server, leader, isAbout('ReadIndexRequest'));
  const isWithLeader = findWaitingRead(view, leader, tag) !== null;
  const isGone = findWaitingRead(view, server, tag) !== null && !isWithLeader && next.length === 0;
  const claim = { key: 'forwarded', server, leader, isGone } as const;
  return [createCondition(claim, 'followerReadRule', isWithLeader, { next }), ...confirmation, indexGiven];
}

/** The condition that the server has applied everything that the client has seen. */
export function appliedCondition(view: ClusterView, server: ServerId, minIndex: number): WhyNotCondition {
  const lastApplied = view.server(server)?.lastApplied ?? 0;
  const values = { lastApplied, minIndex };
  const decision = decide('monotonicReadRule', values);
  const parts = decision.outcome ? [] : catchUpConditions(view, server, minIndex);
  const claim = { key: 'applied', server, index: minIndex, lastApplied } as const;
  return createCondition(claim, 'monotonicReadRule', decision.outcome, { parts });
}

function catchUpConditions(view: ClusterView, server: ServerId, index: number): WhyNotCondition[] {
  const leadership = findCurrentOrNextLeader(view);
  const { leader, conditions } = leadership;
  return leader === null
    ? [...conditions]
    : [...conditions, commitKnownCondition(view, leadership, leader, server, index)];
}

/** The conditions for the leader to confirm its leadership, by its lease or with a majority. */
export function leadershipConfirmedConditions(
  view: ClusterView,
  leadership: LeaderWithConditions,
  leader: Leader,
  mode: DirectRead,
  round = 0,
): WhyNotCondition[] {
  const term = leader.currentTerm;
  const committedTerm = leader.log.termAt(leader.commitIndex) ?? 0;
  const holds = hasCommittedInTerm(leader);
  const first = findFirstIndexOfTerm(leader);
  const parts = holds ? [] : leaderCommitConditions(view, leadership, first, leader.log.termAt(first) ?? 0);
  const claim = { key: 'termCommitted', server: leader.id, term, committedTerm } as const;
  const committed = createCondition(claim, 'readIndexRule', holds, { parts });
  if (mode === 'lease' && hasLease(view, leader)) return [committed];
  return [committed, quorumConfirmedCondition(view, leadership, leader, round)];
}

function findFirstIndexOfTerm({ log, currentTerm }: Leader): number {
  return log.lastTerm === currentTerm ? log.firstIndexOfTermAt(log.lastIndex) : log.lastIndex;
}

function hasLease(view: ClusterView, leader: Leader): boolean {
  const command = { kind: 'client', operation: { kind: 'get', key: '' } } as const;
  const tag = { client: 0, request: 0 };
  const { notes } = dryRunRaftStep(view, leader, { type: 'ReadReceived', mode: 'lease', command, tag, minIndex: 0 });
  return findDecisionByRule(notes, 'leaseRule')?.outcome === true;
}

/** The condition that a majority has answered a round of AppendEntries that began after the read. */
function quorumConfirmedCondition(
  view: ClusterView,
  leadership: LeaderWithConditions,
  leader: Leader,
  round: number,
): WhyNotCondition {
  const others = votersOf(view.configurationOf(leader)).filter((id) => id !== leader.id);
  const parts = others.map((id) => followerRespondsCondition(view, leadership, leader, id, round));
  const answered = others.filter((_, position) => parts[position]?.holds === true);
  const open = others
    .map((id, position) => ({ id, effort: estimateEffortToSatisfy(parts[position]?.parts ?? []) }))
    .filter(({ id }) => !answered.includes(id));
  const chosen = chooseCheapestSufficientSet(
    open,
    (more) => tallyConfirmations(view, leader, [...answered, ...more]).isEnough,
  );
  const tally = tallyConfirmations(view, leader, answered);
  const holds = tally.isEnough;
  return createCondition({ key: 'confirmed', server: leader.id, tally, chosen }, 'readIndexRule', holds, {
    parts: holds ? [] : parts,
  });
}
