import { hasEntry } from '#analysis/logs/entry-copies.ts';
import type { WhyNotQuestion } from '#analysis/preconditions/question.ts';
import type { Job } from '#base/job.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { getRaftState, listRaftStates } from '#engine/cluster/hosts.ts';
import type { ClusterRun, FinishedOperation, World } from '#engine/cluster/types.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { Server } from '#raft/server.ts';
import { findFinishedOperation } from '#timeline/cluster-view.ts';
import type { TrialStartState } from './trial-start.ts';

/** The step limit of a trial run, so that an answer takes only seconds even for a heavily loaded cluster. */
export const MAX_TRIAL_STEPS = 150_000;

/** A trial run yields after this many steps. */
export const TRIAL_STEPS_PER_SLICE = 250;

/** When and where the event that the user asked about happens. */
export interface GoalOccurrence {
  readonly atUs: number;
  /** The leader, or the server on which it happens. Null for a response to a client. */
  readonly server: ServerId | null;
  /** The outcome of a client's request. */
  readonly outcome?: FinishedOperation['outcome'];
  /** True if scripted actions occur before it. */
  readonly isPlanned: boolean;
}

/** The result of a trial run, and the state in which it stopped. */
export interface TrialOutcome {
  readonly reached: GoalOccurrence | null;
  readonly world: World;
  /** The time up to which the run has been played. */
  readonly endUs: number;
}

/** A question about an entry or a client. Questions about leadership are handled by `RunObservation`. */
export type EntryOrClientQuestion = Extract<WhyNotQuestion, { readonly kind: 'commit' | 'store' | 'apply' | 'answer' }>;

export function isEntryOrClientQuestion(question: WhyNotQuestion): question is EntryOrClientQuestion {
  return 'index' in question || question.kind === 'answer';
}

/** Simulates the run for the given duration, or until the event that was asked about happens. */
export function* simulateUntilGoal(
  { spec, world }: TrialStartState,
  question: EntryOrClientQuestion,
  forUs: number,
): Job<TrialOutcome> {
  const run = openClusterRun(spec, world);
  const reaches = createReachTest(question, world);
  let isPlanned = false;
  while (run.step < world.step + MAX_TRIAL_STEPS && run.advance(world.nowUs + forUs)) {
    isPlanned ||= run.record.action !== null;
    const reached = reaches(run);
    if (reached !== null) return { reached: { ...reached, isPlanned }, world: run.world(), endUs: run.nowUs };
    if (run.step % TRIAL_STEPS_PER_SLICE === 0) yield;
  }
  const endUs = run.step < world.step + MAX_TRIAL_STEPS ? world.nowUs + forUs : run.nowUs;
  return { reached: null, world: run.world(), endUs };
}

/** Tests whether the last step brought about the event that was asked about. */
type ReachTest = (run: ClusterRun) => Omit<GoalOccurrence, 'isPlanned'> | null;

export function createReachTest(question: WhyNotQuestion, start: World): ReachTest {
  if ('index' in question) return createEntryTest(question, start);
  if (question.kind !== 'answer') return createElectionTest(question);

  return ({ record: { after, atUs } }) => {
    if (after?.address !== question.client || after.state.kind !== 'client') return null;
    const finished = findFinishedOperation(after.state, question.request);
    return finished === null ? null : { atUs, server: null, outcome: finished.outcome };
  };
}

function createElectionTest(question: Exclude<WhyNotQuestion, EntryOrClientQuestion>): ReachTest {
  const isReached = ({ id, role, votedFor, currentTerm }: Server, run: ClusterRun): boolean => {
    if (question.kind === 'anyLeader') return role === 'leader';
    if (question.kind === 'lead') return id === question.server && role === 'leader';
    if (question.kind === 'stand') return id === question.server && (role === 'candidate' || role === 'leader');

    const { voter, candidate } = question;
    return id === voter && votedFor === candidate && currentTerm === getRaftState(run.host(candidate))?.currentTerm;
  };

  return (run) => {
    const server = getRaftState(run.record.after);
    return server !== null && isReached(server, run) ? { atUs: run.nowUs, server: server.id } : null;
  };
}

/**
 * Returns a test for the event that a question about an entry asks for. Another entry at the same index does not count.
 * A snapshot does not show which entry it covers, so the test records the term of the entry that is committed at that
 * index.
 */
function createEntryTest(question: Exclude<EntryOrClientQuestion, { kind: 'answer' }>, start: World): ReachTest {
  const { index } = question;
  const getCommittedTerm = ({ commitIndex, log }: Server): number | undefined =>
    commitIndex >= index ? log.termAt(index) : undefined;
  let committedTerm = listRaftStates(start)
    .map(getCommittedTerm)
    .find((term) => term !== undefined);

  return ({ record: { before, after, atUs } }) => {
    const server = getRaftState(after);
    if (server === null) return null;

    // A leader can commit an entry and compact it in one step.
    const hasCommittedAsLeader = server.role === 'leader' && server.commitIndex >= index;
    committedTerm ??= hasCommittedAsLeader ? getRaftState(before)?.log.termAt(index) : undefined;
    committedTerm ??= getCommittedTerm(server);

    if (!hasEntry(server.log, question, committedTerm)) return null;
    const isReached =
      question.kind === 'commit'
        ? server.commitIndex >= index
        : server.id === question.server && (question.kind === 'store' || server.lastApplied >= index);
    return isReached ? { atUs, server: server.id } : null;
  };
}
