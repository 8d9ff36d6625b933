import { findCurrentLeader, highestTerm } from '#engine/cluster/leader.ts';
import { isQuorum, votersOf } from '#raft/configuration.ts';
import type { Leader, Server } from '#raft/server.ts';
import { type ClusterView, dryRunRaftStep, findDecisionByRule } from '#timeline/cluster-view.ts';
import { createCondition, filterUnmetConditions, serverRunningCondition, type WhyNotCondition } from './condition.ts';
import { rankElectionProspects } from './election.ts';

/** The current leader or the most likely next one, with the conditions for its leadership. */
export interface LeaderWithConditions {
  readonly conditions: readonly WhyNotCondition[];
  /** The leader's state, which is hypothetical if it has yet to be elected. Null if no server can be elected. */
  readonly leader: Leader | null;
  /** True if it is already the leader. */
  readonly isActual: boolean;
}

/**
 * The condition that the voters not in a newer term form a majority. Any response from a newer term deposes the leader.
 */
function undisputedCondition(view: ClusterView, leader: Leader): WhyNotCondition {
  const newer = votersOf(view.configurationOf(leader)).filter(
    (id) => (view.server(id)?.currentTerm ?? 0) > leader.currentTerm,
  );
  const others = votersOf(view.configurationOf(leader)).filter((id) => !newer.includes(id));
  const claim = { key: 'undisputed', server: leader.id, term: leader.currentTerm, newer } as const;
  return createCondition(claim, 'newerTermRule', isQuorum(view.configurationOf(leader), others));
}

/** With CheckQuorum, the condition that the leader would not step down at its next heartbeat. */
function quorumContactConditions(view: ClusterView, leader: Leader): WhyNotCondition[] {
  if (!view.config(leader.id).checkQuorum) return [];
  const { notes } = dryRunRaftStep(view, leader, { type: 'HeartbeatTimerFired' });
  const decision = findDecisionByRule(notes, 'checkQuorumRule');
  const values = decision?.values;
  const electionTimeoutUs = view.config(leader.id).electionTimeoutUs;
  const claim = {
    key: 'quorumContact',
    server: leader.id,
    sinceContactUs: values?.sinceContactUs ?? 0,
    electionTimeoutUs,
  } as const;
  return [createCondition(claim, 'checkQuorumRule', decision === null)];
}

function stayLeaderConditions(view: ClusterView, leader: Leader): readonly WhyNotCondition[] {
  const undisputed = undisputedCondition(view, leader);
  const matters = undisputed.holds || stepsDownForNewerTerm(view, leader);
  return [...(matters ? [undisputed] : []), ...quorumContactConditions(view, leader)];
}

/** A custom or broken rule may let a leader ignore the term of a response. */
function stepsDownForNewerTerm(view: ClusterView, leader: Leader): boolean {
  const term = highestTerm(view.world);
  const from = view.serverIds.find((id) => view.server(id)?.currentTerm === term) ?? leader.id;
  const message = {
    type: 'AppendEntriesResponse',
    term,
    success: false,
    matchIndex: 0,
    prevLogIndex: 0,
    conflict: null,
  } as const;
  return dryRunRaftStep(view, leader, { type: 'MessageReceived', from, message }).server.role !== 'leader';
}

/**
 * Returns the current leader if it can stay, otherwise the next one. For a question about an entry, `holdsEntry`
 * selects the successors, because electing any other server would not help it.
 */
export function findCurrentOrNextLeader(
  view: ClusterView,
  holdsEntry?: (server: Server) => boolean,
): LeaderWithConditions {
  const actual = findCurrentLeader(view.world)?.raft ?? null;
  const staying = actual === null ? [] : stayLeaderConditions(view, actual);
  if (actual !== null && filterUnmetConditions(staying).length === 0) {
    const leads = createCondition({ key: 'leads', server: actual.id, deposed: null }, 'electionRule', true);
    return { conditions: [leads, serverRunningCondition(view, actual.id), ...staying], leader: actual, isActual: true };
  }
  return findNextLeader(view, holdsEntry, actual, filterUnmetConditions(staying));
}

/** Returns the server that is easiest to elect. If none can win, the conditions say what stops one of them. */
function findNextLeader(
  view: ClusterView,
  holdsEntry: ((server: Server) => boolean) | undefined,
  actual: Leader | null,
  lost: readonly WhyNotCondition[],
): LeaderWithConditions {
  const prospects = rankElectionProspects(view, holdsEntry);
  const best = prospects.find(({ leader }) => leader !== null) ?? prospects[0];
  const leader = best?.leader ?? null;

  const needsEntry = holdsEntry !== undefined;
  const claim = { key: 'leads', server: leader?.id ?? null, deposed: actual?.id ?? null, needsEntry } as const;
  const parts = best === undefined ? lost : [...lost, ...best.starting, ...best.winning];
  return { conditions: [createCondition(claim, 'electionRule', false, { parts })], leader, isActual: false };
}

/** Returns the leadership conditions for the leader that received the request, since only it can respond. */
export function analyzeLeadership(view: ClusterView, leader: Leader): LeaderWithConditions {
  const leadership = findCurrentOrNextLeader(view);
  if (leadership.leader?.id === leader.id && leadership.isActual) return leadership;
  // Under a wrong rule, a term may have two leaders, and neither deposes the other.
  if (leadership.isActual && leadership.leader?.currentTerm === leader.currentTerm) {
    const leads = createCondition({ key: 'leads', server: leader.id, deposed: null }, 'electionRule', true);
    return { conditions: [leads, serverRunningCondition(view, leader.id)], leader, isActual: true };
  }
  const claim = { key: 'leads', server: leader.id, deposed: leader.id } as const;
  const parts = leadership.conditions;
  return { conditions: [createCondition(claim, 'noFalseFailure', false, { parts })], leader, isActual: true };
}
