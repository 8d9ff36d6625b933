import { findCurrentLeader } from '../../engine/cluster/leader.ts';
import { isQuorum, votersOf } from '../../raft/configuration.ts';
import type { ContactValues } from '../../raft/rules/extensions.ts';
import type { Leader, Server } from '../../raft/server.ts';
import { type ClusterView, dryRunRaftStep, findDecisionByRule } from './cluster-view.ts';
import { createCondition, filterUnmetConditions, serverRunningCondition, type WhyNotCondition } from './condition.ts';
import { type ElectionProspect, rankElectionProspects } from './election.ts';

/** The present leader or the most likely next one, with the conditions for it. */
export interface LeaderWithConditions {
  readonly conditions: readonly WhyNotCondition[];
  /** The leader, perhaps as it would be after the next election. Null if nobody can be elected. */
  readonly leader: Leader | null;
  /** Whether it is already the leader. */
  readonly isActual: boolean;
}

/** A majority is not in a newer term. A server in a newer term makes the leader step down with its next response. */
function undisputedCondition(view: ClusterView, leader: Leader): WhyNotCondition {
  const newer = votersOf(leader.configuration).filter((id) => (view.server(id)?.currentTerm ?? 0) > leader.currentTerm);
  const others = votersOf(leader.configuration).filter((id) => !newer.includes(id));
  const claim = { key: 'undisputed', server: leader.id, term: leader.currentTerm, newer } as const;
  return createCondition(claim, 'newerTermRule', isQuorum(leader.configuration, others));
}

/** The leader would not step down at its next heartbeat. */
function quorumContactConditions(view: ClusterView, leader: Leader): WhyNotCondition[] {
  if (!view.config(leader.id).checkQuorum) return [];
  const { notes } = dryRunRaftStep(view, leader, { type: 'HeartbeatTimerFired' });
  const decision = findDecisionByRule(notes, 'checkQuorumRule');
  const values = decision?.values as unknown as ContactValues | undefined;
  const electionTimeoutUs = view.config(leader.id).electionTimeoutUs;
  const claim = {
    key: 'quorumContact',
    server: leader.id,
    sinceContactUs: values?.sinceContactUs ?? 0,
    electionTimeoutUs,
  } as const;
  return [createCondition(claim, 'checkQuorumRule', decision === null, { decision })];
}

/** The conditions for staying leader. */
function stayLeaderConditions(view: ClusterView, leader: Leader): readonly WhyNotCondition[] {
  return [undisputedCondition(view, leader), ...quorumContactConditions(view, leader)];
}

/** The present leader if it can stay, else the next one. `fits` says which logs are good enough for that. */
export function findCurrentOrNextLeader(
  view: ClusterView,
  fits: (server: Server) => boolean = () => true,
): LeaderWithConditions {
  const actual = findCurrentLeader(view.world)?.raft ?? null;
  const staying = actual === null ? [] : stayLeaderConditions(view, actual);
  if (actual !== null && filterUnmetConditions(staying).length === 0) {
    const leads = createCondition({ key: 'leads', server: actual.id, deposed: null }, 'electionRule', true);
    return { conditions: [leads, serverRunningCondition(view, actual.id), ...staying], leader: actual, isActual: true };
  }
  return findNextLeader(view, fits, actual, filterUnmetConditions(staying));
}

/** The next leader: a server whose log fits, if one of them can be elected, else any server. */
function findNextLeader(
  view: ClusterView,
  fits: (server: Server) => boolean,
  actual: Leader | null,
  lost: readonly WhyNotCondition[],
): LeaderWithConditions {
  const fitting = rankElectionProspects(view, fits).find(({ leader }) => leader !== null);
  const best: ElectionProspect | undefined = fitting ?? rankElectionProspects(view)[0];
  const leader = best?.leader ?? null;
  const claim = { key: 'leads', server: leader?.id ?? null, deposed: actual?.id ?? null } as const;
  const parts = best === undefined ? lost : [...lost, ...best.starting, ...best.winning];
  return { conditions: [createCondition(claim, 'electionRule', false, { parts })], leader, isActual: false };
}
