import { US_PER_SECOND } from '../../base/time.ts';
import type { Work } from '../../base/work.ts';
import type { ClusterSpec, World } from '../../engine/cluster/types.ts';
import { getActionPlan, listTakenActions } from '../../engine/simulation/plan.ts';
import type { ServerId } from '../../raft/configuration.ts';
import { filterUnmetConditions, type WhyNotCondition } from './condition.ts';
import {
  type GoalOccurrence,
  isEntryOrClientQuestion,
  simulateUntilGoal,
  type TrialStartState,
  withoutUpcomingActions,
  withReplannedActions,
} from './future.ts';
import { findInstabilityCauses, type InstabilityCause } from './instability-causes.ts';
import { enumerateSingleAndPairedRepairs, listCandidateRepairs, type SuggestedRepair } from './repairs.ts';
import { ClusterHealth, type ObservedLeaderTenure, RunObservation } from './run-observation.ts';
import { getLeadershipStatus } from './stall.ts';
import { answerWhyNotQuestion, type WhyNotQuestion } from './why-not.ts';

/** Whether the client's request has already finished, so that no later action can change the outcome. */
function hasClientStoppedWaiting([first]: readonly WhyNotCondition[]): boolean {
  return first?.claim.key === 'waiting' && first.claim.outcome !== null;
}

/** How far the run is simulated when nobody intervenes. */
const FORECAST_HORIZON = { electionTimeouts: 60, leastUs: 60 * US_PER_SECOND };
/** A repair must help within this many election timeouts. */
const REPAIR_DEADLINE_TIMEOUTS = 20;
/** Anything that takes more election timeouts than this counts as late and needs a cause. */
const LATE_TIMEOUTS = 3;
/**
 * The limit on repair trials. Few situations need more than two repairs, and trying all combinations would take
 * minutes.
 */
const MAX_TRIALS = 1500;
/** The maximum number of repairs offered, indexed by how many fixes each consists of. */
const MAX_REPAIRS_BY_SIZE = [Infinity, 8, 3];

/**
 * What happens if nobody intervenes. For a leader, `atUs` is its election or, if it already leads, when a majority
 * responds.
 */
export interface PredictedOutcome extends GoalOccurrence {
  /** Set if the server is already leader, and says whether a majority responds to it immediately or later. */
  readonly leads?: 'now' | 'later';
  /** Whether the server that was asked about receives this leader's heartbeats. */
  readonly isHeard?: boolean;
  /** Set if other leaders, to which no majority responds, are elected first. */
  readonly comesAfterOthers?: boolean;
  /** When a newer term or a lost majority ends the leadership, if that happens soon. */
  readonly untilUs?: number;
  /** Set if it ends because the leader has committed its own removal: its commitIndex then. */
  readonly leftAtIndex?: number;
  /** The next leader that a majority follows after that removal. */
  readonly successor?: { readonly server: ServerId; readonly atUs: number };
}

/**
 * Predicts by simulation what happens when the run continues with its scripted actions. If the event does not happen,
 * or no leader lasts, it also finds the causes and the smallest repairs.
 */
export class WhyNotForecast {
  /** Whether the prediction has been computed. Until then the other fields are meaningless. */
  isKnown = false;
  /** The predicted outcome, or null if the event does not happen by itself. */
  waiting: PredictedOutcome | null = null;
  /** Why no leader lasts. Empty if one does, or if a leader alone would not be enough. */
  causes: readonly InstabilityCause[] = [];
  /** The conditions that are still unmet after waiting. */
  lasting: readonly WhyNotCondition[] = [];
  /**
   * True if only the scenario's scripted actions prevent the event. `causes` then describes the state after those
   * actions.
   */
  isPrevented = false;
  /** What the repairs achieve: that the event happens, or that a leader lasts. Null if none is needed or can help. */
  aim: 'comes' | 'stays' | null = null;
  /** The smallest repairs, each sufficient on its own. Empty until they are found. */
  readonly repairs: SuggestedRepair[] = [];
  /** Whether the search for repairs has ended. */
  isComplete = false;
  /** Fills in the fields above. */
  readonly work: Work;
  private readonly question: WhyNotQuestion;

  constructor(spec: ClusterSpec, world: World, question: WhyNotQuestion) {
    this.question = question;
    this.work = this.compute({ spec, world });
  }

  private *compute(planned: TrialStartState): Work {
    const { spec, world } = planned;
    // The same state without the scripted actions that have yet to begin, as if the user took over.
    const own = withoutUpcomingActions(planned);
    yield;
    const now = answerWhyNotQuestion(spec, world, this.question).conditions;
    if (hasClientStoppedWaiting(now)) this.lasting = filterUnmetConditions(now);
    else yield* this.forecastWaiting(planned, own);
    this.isKnown = true;
    if (this.aim !== null) {
      const repairs = listCandidateRepairs(spec, world, this.question, this.causes);
      yield* this.testRepairs(this.aim === 'comes' ? enumerateSingleAndPairedRepairs(repairs) : repairs, own);
    }
    this.isComplete = true;
  }

  private *forecastWaiting(planned: TrialStartState, taken: TrialStartState): Work {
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
      // A question about an entry or a client needs no causes if the cluster makes progress, unless the forecast
      // ends without a leader. Leaders then come and go, so that ending is a coincidence and not the real reason.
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

  /** Tests single repairs first. Pairs count only if no single repair is enough. */
  private *testRepairs(trials: Iterable<SuggestedRepair>, own: TrialStartState): Work {
    let tried = 0;
    for (const repair of trials) {
      const size = this.repairs[0]?.size ?? 0;
      if (this.repairs.length === MAX_REPAIRS_BY_SIZE[size] || ++tried > MAX_TRIALS || (size > 0 && repair.size > size))
        return;
      yield;
      if (yield* this.helps(withReplannedActions(own, () => true, repair.actions))) this.repairs.push(repair);
    }
  }

  /** Whether the repaired run reaches the aim. On a lossy network it must do so with three seeds, to rule out luck. */
  private *helps({ spec, world }: TrialStartState): Work<boolean> {
    for (const more of world.links.some(({ lossPpm }) => lossPpm > 0) ? [0, 1, 2] : [0]) {
      if (!(yield* this.isReached({ spec: { ...spec, seed: spec.seed + more }, world }))) return false;
    }
    return true;
  }

  private *isReached(start: TrialStartState): Work<boolean> {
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

/** Whether the event happens soon and successfully, in which case it needs no cause. */
function* happensPromptly(
  { outcome = 'ok', atUs, leads }: PredictedOutcome,
  planned: TrialStartState,
  question: WhyNotQuestion,
): Work<boolean> {
  if (!isEntryOrClientQuestion(question))
    return leads === 'now' && (yield* RunObservation.observe(planned)).health === ClusterHealth.calm;
  return outcome === 'ok' && atUs <= planned.world.nowUs + LATE_TIMEOUTS * planned.spec.electionTimeout.highUs;
}

/**
 * Observes the run in which to look for causes. A single future fault cannot explain the present, so scripted actions
 * are dropped, unless they make a link flap.
 */
function* observeForCauses(planned: TrialStartState): Work<RunObservation> {
  const observation = yield* RunObservation.observe(planned);
  if (observation.flapping.length > 0 || observation.firstActionUs === Infinity) return observation;
  return yield* RunObservation.observe(withoutUpcomingActions(planned));
}

/** Returns what happens in this run, and the state at that point or after a long time. */
function* predictOutcome(
  start: TrialStartState,
  question: WhyNotQuestion,
): Work<{ waiting: PredictedOutcome | null; later: World }> {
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
    ...describeDeparture(observation, observation.firstFollowedLeader),
  };
  return { waiting, later: observation.world };
}

function describeDeparture(
  { tenures }: RunObservation,
  { end }: ObservedLeaderTenure,
): Pick<PredictedOutcome, 'leftAtIndex' | 'successor'> {
  if (end === null || end.leftAtIndex === null) return {};
  const next = tenures.find(({ electedAtUs, rounds }) => (electedAtUs ?? 0) >= end.atUs && rounds.length > 0);
  const successor =
    next === undefined ? {} : { successor: { server: next.server, atUs: next.electedAtUs ?? end.atUs } };
  return { leftAtIndex: end.leftAtIndex, ...successor };
}

/**
 * In a manually stepped run no heartbeats are sent automatically, so the current state alone decides whether a leader
 * works.
 */
function findLeaderInManualRun({ spec, world }: TrialStartState): PredictedOutcome | null {
  if (!spec.holdMessages && !spec.freezeTimers) return null;
  const leader = getLeadershipStatus(spec, world).leaders.find(({ state }) => state === 'followed');
  return leader === undefined ? null : { atUs: world.nowUs, server: leader.server, isPlanned: false, leads: 'now' };
}
