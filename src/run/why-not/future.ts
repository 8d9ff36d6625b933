import { openClusterRun } from '../../engine/cluster/cluster.ts';
import type {
  ClusterAction,
  ClusterPlacedAction,
  ClusterRun,
  ClusterSpec,
  FinishedOperation,
  World,
} from '../../engine/cluster/types.ts';
import {
  computePlanProgress,
  getActionPlan,
  listTakenActions,
  listTakenActionsUnexpanded,
} from '../../engine/simulation/plan.ts';
import type { ServerId } from '../../raft/configuration.ts';
import type { Server } from '../../raft/server.ts';
import { findFinishedOperation } from './cluster-view.ts';
import { serverHasEntry } from './replication.ts';
import type { WhyNotQuestion } from './why-not.ts';

/** A moment from which a run is played on trial, with the actions of the spec that are still to come. */
export interface TrialStartState {
  readonly spec: ClusterSpec;
  readonly world: World;
}

/** No trial takes more steps, so that an answer comes within seconds for a cluster under heavy load, too. */
export const MAX_TRIAL_STEPS = 150_000;

/** Work that plays runs. It yields after every `STEPS_IN_SLICE` steps, so that a page can draw in between. */
export type SlicedComputation<T> = Generator<void, T, void>;
export const TRIAL_STEPS_PER_SLICE = 250;

/** The same moment with only some of the planned actions, and with `now` before them. */
export function withReplannedActions(
  { spec, world }: TrialStartState,
  shouldKeep: (placed: ClusterPlacedAction) => boolean,
  immediateActions: readonly ClusterAction[] = [],
): TrialStartState {
  const taken = listTakenActions(getActionPlan(spec.actions), world.actionsDone);
  const placed = immediateActions.map((action) => ({ place: { afterStep: world.step }, action }));
  const actions = [...spec.actions.filter(shouldKeep), ...placed];
  return {
    spec: { ...spec, actions },
    world: { ...world, actionsDone: computePlanProgress(getActionPlan(actions), taken) },
  };
}

/** What is left of the plan when somebody acts, as in a what-if: only what is being repeated goes on. */
export function withoutUpcomingActions(start: TrialStartState): TrialStartState {
  const begun = new Set(listTakenActionsUnexpanded(getActionPlan(start.spec.actions), start.world.actionsDone));
  return withReplannedActions(start, (placed) => begun.has(placed));
}

/** What was asked about has come about. */
export interface GoalOccurrence {
  readonly atUs: number;
  /** Who leads, or on which server it shows. Null for the answer to a client. */
  readonly server: ServerId | null;
  /** How the request of a client ended. */
  readonly outcome?: FinishedOperation['outcome'];
  /** Actions of the scenario come before it. */
  readonly isPlanned: boolean;
}

/** A run that was played on, and its world when it stopped. */
export interface TrialOutcome {
  readonly reached: GoalOccurrence | null;
  readonly world: World;
}

/** A question about an entry or a client. Who comes to lead is a matter of `Course`. */
export type EntryOrClientQuestion = Extract<WhyNotQuestion, { readonly kind: 'commit' | 'store' | 'apply' | 'answer' }>;

export function isEntryOrClientQuestion(question: WhyNotQuestion): question is EntryOrClientQuestion {
  return 'index' in question || question.kind === 'answer';
}

/** Plays the run on for so long, or until what was asked about has come about. */
export function* simulateUntilGoal(
  { spec, world }: TrialStartState,
  question: EntryOrClientQuestion,
  forUs: number,
): SlicedComputation<TrialOutcome> {
  const run = openClusterRun(spec, world);
  const reaches = createReachTest(question);
  let isPlanned = false;
  while (run.step < world.step + MAX_TRIAL_STEPS && run.advance(world.nowUs + forUs)) {
    isPlanned ||= run.record.action !== null;
    const reached = reaches(run);
    if (reached !== null) return { reached: { ...reached, isPlanned }, world: run.world() };
    if (run.step % TRIAL_STEPS_PER_SLICE === 0) yield;
  }
  return { reached: null, world: run.world() };
}

/** Tells whether the last step has brought what was asked about. */
type ReachTest = (run: ClusterRun) => Omit<GoalOccurrence, 'isPlanned'> | null;

function createReachTest(question: EntryOrClientQuestion): ReachTest {
  switch (question.kind) {
    case 'commit':
      return onServer(null, (raft) => {
        return raft.commitIndex >= question.index && serverHasEntry(raft, question.index, question.term);
      });
    case 'store':
      return onServer(question.server, (raft) => serverHasEntry(raft, question.index, question.term));
    case 'apply':
      return onServer(question.server, ({ lastApplied }) => lastApplied >= question.index);
    case 'answer':
      return ({ record: { after, atUs } }) => {
        if (after?.address !== question.client || after.state.kind !== 'client') return null;
        const finished = findFinishedOperation(after.state, question.request);
        return finished === null ? null : { atUs, server: null, outcome: finished.outcome };
      };
  }
}

function onServer(id: ServerId | null, predicate: (raft: Server) => boolean): ReachTest {
  return ({ record: { after, atUs } }) => {
    if (after?.state.kind !== 'server' || (id !== null && after.address !== id)) return null;
    return predicate(after.state.raft) ? { atUs, server: after.address } : null;
  };
}
