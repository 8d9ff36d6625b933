import { findCurrentLeader } from '../../engine/cluster/leader.ts';
import { isQuorum, votersOf } from '../../raft/configuration.ts';
import type { ContactValues } from '../../raft/rules/extensions.ts';
import type { Leader, Server } from '../../raft/server.ts';
import { type Condition, condition, missingOf, running } from './condition.ts';
import { type Prospect, prospectsOf } from './election.ts';
import { decisionIn, type Sight, tryStep } from './sight.ts';

/** The present leader or the most likely next one, with the conditions for it. */
export interface Leadership {
  readonly conditions: readonly Condition[];
  /** The leader, perhaps as it would be after the next election. Null if nobody can be elected. */
  readonly leader: Leader | null;
  /** Whether it is already the leader. */
  readonly isActual: boolean;
}

/** A majority is not in a newer term. A server in a newer term makes the leader step down with its next response. */
function undisputed(sight: Sight, leader: Leader): Condition {
  const newer = votersOf(leader.configuration).filter(
    (id) => (sight.server(id)?.currentTerm ?? 0) > leader.currentTerm,
  );
  const others = votersOf(leader.configuration).filter((id) => !newer.includes(id));
  const claim = { key: 'undisputed', server: leader.id, term: leader.currentTerm, newer } as const;
  return condition(claim, 'newerTermRule', isQuorum(leader.configuration, others));
}

/** The leader would not step down at its next heartbeat. */
function quorumContact(sight: Sight, leader: Leader): Condition[] {
  if (!sight.config(leader.id).checkQuorum) return [];
  const { notes } = tryStep(sight, leader, { type: 'HeartbeatTimerFired' });
  const decision = decisionIn(notes, 'checkQuorumRule');
  const values = decision?.values as unknown as ContactValues | undefined;
  const electionTimeoutUs = sight.config(leader.id).electionTimeoutUs;
  const claim = {
    key: 'quorumContact',
    server: leader.id,
    sinceContactUs: values?.sinceContactUs ?? 0,
    electionTimeoutUs,
  } as const;
  return [condition(claim, 'checkQuorumRule', decision === null, { decision })];
}

/** The conditions for staying leader. */
function officeOf(sight: Sight, leader: Leader): readonly Condition[] {
  return [undisputed(sight, leader), ...quorumContact(sight, leader)];
}

/** The present leader if it can stay, else the next one. `fits` says which logs are good enough for that. */
export function leadershipIn(sight: Sight, fits: (server: Server) => boolean = () => true): Leadership {
  const actual = findCurrentLeader(sight.world)?.raft ?? null;
  const office = actual === null ? [] : officeOf(sight, actual);
  if (actual !== null && missingOf(office).length === 0) {
    const leads = condition({ key: 'leads', server: actual.id, deposed: null }, 'electionRule', true);
    return { conditions: [leads, running(sight, actual.id), ...office], leader: actual, isActual: true };
  }
  return succession(sight, fits, actual, missingOf(office));
}

/** The next leader: a server whose log fits, if one of them can be elected, else any server. */
function succession(
  sight: Sight,
  fits: (server: Server) => boolean,
  actual: Leader | null,
  lost: readonly Condition[],
): Leadership {
  const fitting = prospectsOf(sight, fits).find(({ leader }) => leader !== null);
  const best: Prospect | undefined = fitting ?? prospectsOf(sight)[0];
  const leader = best?.leader ?? null;
  const claim = { key: 'leads', server: leader?.id ?? null, deposed: actual?.id ?? null } as const;
  const parts = best === undefined ? lost : [...lost, ...best.starting, ...best.winning];
  return { conditions: [condition(claim, 'electionRule', false, { parts })], leader, isActual: false };
}
