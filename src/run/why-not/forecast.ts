import { US_PER_SECOND } from '../../base/time.ts';
import type { ClusterSpec, World } from '../../engine/cluster/types.ts';
import { getActionPlan, listTakenActions } from '../../engine/simulation/plan.ts';
import { filterUnmetConditions, type WhyNotCondition } from './condition.ts';
import {
  type GoalOccurrence,
  isEntryOrClientQuestion,
  type SlicedComputation,
  simulateUntilGoal,
  type TrialStartState,
  withoutUpcomingActions,
  withReplannedActions,
} from './future.ts';
import { findInstabilityCauses, type InstabilityCause } from './instability-causes.ts';
import { enumerateSingleAndPairedRepairs, listCandidateRepairs, type SuggestedRepair } from './repairs.ts';
import { ClusterHealth, RunObservation } from './run-observation.ts';
import { getLeadershipStatus } from './stall.ts';
import { answerWhyNotQuestion, type WhyNotQuestion } from './why-not.ts';

/** Whether the client has stopped waiting for what was asked about: nothing that is done later changes that. */
function hasClientStoppedWaiting([first]: readonly WhyNotCondition[]): boolean {
  return first?.claim.key === 'waiting' && first.claim.outcome !== null;
}

/** How long the future is played when everybody waits. */
const FORECAST_HORIZON = { electionTimeouts: 60, leastUs: 60 * US_PER_SECOND };
/** Within so many election timeouts a repair has to help. */
const REPAIR_DEADLINE_TIMEOUTS = 20;
/** What takes more election timeouts than these is late, and has a cause. */
const LATE_TIMEOUTS = 3;
/** Only few cuts and crashes at once need more than two repairs, and trying them all would take minutes. */
const MAX_TRIALS = 1500;
/** So many repairs are offered, of one thing or of two. */
const MAX_REPAIRS_BY_SIZE = [Infinity, 8, 3];

/** What comes about. Of a leader: `atUs` is its election, or if it leads already, when a majority answers it. */
export interface PredictedOutcome extends GoalOccurrence {
  /** The server leads already, and a majority answers it at once or `later`. */
  readonly leads?: 'now' | 'later';
  /** The server that was asked about gets the heartbeats of this leader. */
  readonly isHeard?: boolean;
  /** Leaders are elected before it that no majority answers. */
  readonly comesAfterOthers?: boolean;
  /** When another term or a lost majority ends its leadership, if that is soon. */
  readonly untilUs?: number;
}

/**
 * What happens when the run goes on, with all that its scenario plans. If what was asked about does not come about, or no
 * leader stays: why, and the smallest repairs. The run is played to find out, so the answer is what would happen.
 */
export class WhyNotForecast {
  /** Whether the run has been played on. Until then the other members say nothing. */
  isKnown = false;
  /** Null if it does not come about by itself. */
  waiting: PredictedOutcome | null = null;
  /** Why no leader stays. Empty if one does, or if a leader alone would not be enough. */
  causes: readonly InstabilityCause[] = [];
  /** What is still missing when everybody has waited. */
  lasting: readonly WhyNotCondition[] = [];
  /** It would come about, but actions that the scenario plans prevent it. Causes are then those after these actions. */
  isPrevented = false;
  /** What repairs are for: that it comes about at all, or that a leader stays. Null if none is needed, or can help. */
  aim: 'comes' | 'stays' | null = null;
  /** The smallest repairs, each of which is enough alone. Empty until they are found. */
  readonly repairs: SuggestedRepair[] = [];
  isComplete = false;
  private readonly question: WhyNotQuestion;
  private readonly work: SlicedComputation<void>;

  constructor(spec: ClusterSpec, world: World, question: WhyNotQuestion) {
    this.question = question;
    this.work = this.compute({ spec, world });
  }

  /** Plays a few hundred steps more. */
  advance(): void {
    this.isComplete = this.work.next().done === true;
  }

  private *compute(planned: TrialStartState): SlicedComputation<void> {
    const { spec, world } = planned;
    // The moment as it is for somebody who acts.
    const own = withoutUpcomingActions(planned);
    yield;
    const now = answerWhyNotQuestion(spec, world, this.question).conditions;
    if (hasClientStoppedWaiting(now)) this.lasting = filterUnmetConditions(now);
    else yield* this.forecastWaiting(planned, own);
    this.isKnown = true;
    if (this.aim === null) return;
    const repairs = listCandidateRepairs(spec, world, this.question, this.causes);
    yield* this.testRepairs(this.aim === 'comes' ? enumerateSingleAndPairedRepairs(repairs) : repairs, own);
  }

  private *forecastWaiting(planned: TrialStartState, taken: TrialStartState): SlicedComputation<void> {
    const { question } = this;
    const { spec } = planned;
    const { waiting, later } = yield* predictOutcome(planned, question);
    this.waiting = waiting;
    if (waiting === null) {
      const own = hasMoreActions(planned) ? yield* predictOutcome(taken, question) : { waiting, later };
      this.isPrevented = own.waiting !== null;
      this.lasting = filterUnmetConditions(
        answerWhyNotQuestion(spec, this.isPrevented ? later : own.later, question).conditions,
      );
      const observation = yield* observeForCauses(this.isPrevented ? { spec, world: later } : planned);
      // Where leaders come and go, that none leads in the end is chance, and no reason.
      const isLeaderless = this.lasting[0]?.claim.key === 'leads';
      this.causes =
        isEntryOrClientQuestion(question) && observation.makesProgress && !isLeaderless
          ? []
          : yield* findInstabilityCauses(observation);
      this.aim = this.isPrevented ? null : 'comes';
    } else {
      this.causes = (yield* happensPromptly(waiting, planned, question))
        ? []
        : yield* findInstabilityCauses(yield* observeForCauses(planned));
      this.aim = this.causes.length > 0 && !isEntryOrClientQuestion(question) ? 'stays' : null;
    }
  }

  /** Single repairs come first, and two together only count if none is enough alone. */
  private *testRepairs(trials: Iterable<SuggestedRepair>, own: TrialStartState): SlicedComputation<void> {
    let tried = 0;
    for (const repair of trials) {
      const size = this.repairs[0]?.size ?? 0;
      if (this.repairs.length === MAX_REPAIRS_BY_SIZE[size] || ++tried > MAX_TRIALS || (size > 0 && repair.size > size))
        return;
      yield;
      if (yield* this.helps(withReplannedActions(own, () => true, repair.actions))) this.repairs.push(repair);
    }
  }

  /** Where messages are lost, a repair may help by luck. It has to help with other luck, too. */
  private *helps({ spec, world }: TrialStartState): SlicedComputation<boolean> {
    for (const more of world.links.some(({ lossPpm }) => lossPpm > 0) ? [0, 1, 2] : [0]) {
      if (!(yield* this.isReached({ spec: { ...spec, seed: spec.seed + more }, world }))) return false;
    }
    return true;
  }

  private *isReached(start: TrialStartState): SlicedComputation<boolean> {
    const { question, aim } = this;
    if (!isEntryOrClientQuestion(question))
      return (
        (yield* RunObservation.observe(start)).health >= (aim === 'stays' ? ClusterHealth.calm : ClusterHealth.works)
      );
    const { reached } = yield* simulateUntilGoal(
      start,
      question,
      REPAIR_DEADLINE_TIMEOUTS * start.spec.electionTimeout.highUs,
    );
    return reached !== null && (reached.outcome ?? 'ok') === 'ok';
  }
}

function hasMoreActions({ spec, world }: TrialStartState): boolean {
  const plan = getActionPlan(spec.actions);
  return (
    listTakenActions(plan, world.actionsDone).length < plan.byTime.length + plan.byStep.length + plan.byEvent.length
  );
}

/** What comes soon and well needs no cause. */
function* happensPromptly(
  { outcome = 'ok', atUs, leads }: PredictedOutcome,
  planned: TrialStartState,
  question: WhyNotQuestion,
): SlicedComputation<boolean> {
  if (!isEntryOrClientQuestion(question))
    return leads === 'now' && (yield* RunObservation.observe(planned)).health === ClusterHealth.calm;
  return outcome === 'ok' && atUs <= planned.world.nowUs + LATE_TIMEOUTS * planned.spec.electionTimeout.highUs;
}

/**
 * The run in which causes are looked for. A single fault that is yet to come is no cause of what is now, so it is left out.
 * But a connection that comes and goes may be written as many single actions.
 */
function* observeForCauses(planned: TrialStartState): SlicedComputation<RunObservation> {
  const observation = yield* RunObservation.observe(planned);
  if (observation.flapping.length > 0 || observation.firstActionUs === Infinity) return observation;
  return yield* RunObservation.observe(withoutUpcomingActions(planned));
}

/** What comes about in this run, and its world by then or after a long time. */
function* predictOutcome(
  start: TrialStartState,
  question: WhyNotQuestion,
): SlicedComputation<{ waiting: PredictedOutcome | null; later: World }> {
  const { spec, world } = start;
  const timeoutUs = spec.electionTimeout.highUs;
  const forUs = Math.max(FORECAST_HORIZON.leastUs, FORECAST_HORIZON.electionTimeouts * timeoutUs);
  if (isEntryOrClientQuestion(question)) {
    const { reached, world: later } = yield* simulateUntilGoal(start, question, forUs);
    return { waiting: reached, later };
  }
  const observation = yield* RunObservation.observe(start);
  yield* observation.awaitLeader(world.nowUs + forUs);
  if (observation.firstFollowedLeader === null)
    return { waiting: findLeaderInManualRun(start), later: observation.world };
  const { server, electedAtUs, rounds, end, asked } = observation.firstFollowedLeader;
  const atUs = electedAtUs ?? rounds[0] ?? world.nowUs;
  const leads = atUs <= world.nowUs + timeoutUs + spec.heartbeatUs ? 'now' : 'later';
  const waiting: PredictedOutcome = {
    atUs,
    server,
    isPlanned: observation.firstActionUs <= atUs,
    ...(electedAtUs === null && { leads }),
    ...(question.kind === 'lead' && { isHeard: asked.has(question.server) }),
    ...(observation.tenures.some((other) => (other.electedAtUs ?? atUs) < atUs) && { comesAfterOthers: true }),
    ...(end?.isByAction === false && { untilUs: end.atUs }),
  };
  return { waiting, later: observation.world };
}

/** In a run that is stepped by hand no heartbeat goes out by itself, so the moment alone tells whether a leader works. */
function findLeaderInManualRun({ spec, world }: TrialStartState): PredictedOutcome | null {
  if (!spec.holdMessages && !spec.freezeTimers) return null;
  const leader = getLeadershipStatus(spec, world).leaders.find(({ state }) => state === 'followed');
  return leader === undefined ? null : { atUs: world.nowUs, server: leader.server, isPlanned: false, leads: 'now' };
}
