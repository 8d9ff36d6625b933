import { getRaftState } from '#engine/cluster/hosts.ts';
import type { ClusterRun } from '#engine/cluster/types.ts';
import type { Violation } from '#engine/safety/invariants.ts';
import type { Harm } from '#languages/code/model/deviations/cause.ts';
import type { Stage } from '#story/deviation-kinds.ts';
import type { Stall } from './expectations.ts';

/** The stage of Raft's work at which each harm shows. The invariants that are not listed are about answers. */
const INVARIANT_STAGES: Partial<Record<Violation['invariant'], Stage>> = {
  electionSafety: 'election',
  leaderAppendOnly: 'replication',
  logMatching: 'replication',
  leaderCompleteness: 'commit',
  committedStays: 'commit',
  stateMachineSafety: 'apply',
};

const SYMPTOM_STAGES: Record<Stall['symptom'], Stage> = {
  noElection: 'election',
  noRetry: 'election',
  noFollowers: 'replication',
  notStored: 'replication',
  noLeader: 'election',
  changingLeaders: 'election',
  flood: 'replication',
  noCommit: 'commit',
  notApplied: 'apply',
  noAnswer: 'answer',
};

/** `run` must be at the violation's step. */
export function violationToHarm({ invariant, servers, index }: Violation, run: ClusterRun): Harm {
  const term = getRaftState(run.record.after)?.currentTerm;
  return { stage: INVARIANT_STAGES[invariant] ?? 'answer', servers, index, term };
}

export function stallToHarm(stall: Stall): Harm {
  const { symptom } = stall;
  const stage = SYMPTOM_STAGES[symptom];
  const lacksLeader = stage === 'election' && symptom !== 'changingLeaders';
  return { stage, servers: 'servers' in stall ? stall.servers : [], lacksLeader, lacksWrite: symptom === 'notStored' };
}
