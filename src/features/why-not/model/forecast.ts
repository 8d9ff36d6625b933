import { hasEntry } from '#analysis/logs/entry-copies.ts';
import type { WhyNotQuestion } from '#analysis/preconditions/question.ts';
import { getLeadershipStatus } from '#analysis/preconditions/stall.ts';
import { clamp } from '#base/clamp.ts';
import type { Job } from '#base/job.ts';
import { US_PER_SECOND } from '#base/time.ts';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import type { ClusterSpec, World } from '#engine/cluster/types.ts';
import { findEntryFateAt } from '#languages/driver/model/entry-fate.ts';
import type { EntryFate } from '#languages/driver/model/fate-types.ts';
import type { ConditionRemedy, WhyNotCondition } from '#languages/driver/model/preconditions/condition.ts';
import type { ServerId } from '#raft/configuration.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import { ClusterView, findFinishedOperation } from '#timeline/cluster-view.ts';
import { listCauses, type OutageCause } from './causes.ts';
import { Experiment, type ExperimentSetup, type HelpingSet, listSetActions, replayUntil } from './experiment.ts';
import { listNudges, listPastActions, listSwitchesToTurnOn, listUndoings, undoLackOfWrites } from './factors.ts';
import {
  type EntryOrClientQuestion,
  type GoalOccurrence,
  isEntryOrClientQuestion,
  simulateUntilGoal,
} from './future.ts';
import { type EndedLeadership, type RunHistory, replayHistory } from './history.ts';
import type { Obstacle } from './obstacle.ts';
import { isServing, MIN_REPRODUCED_SEVERITY, setUpCommandExperiment, setUpDowntimeExperiment } from './onset.ts';
import type { PastOutage } from './past-outage.ts';
import { Planner, type PlanStep } from './plan.ts';
import { type ObservedLeaderTenure, RunObservation } from './run-observation.ts';
import { findScriptPlan } from './script-plan.ts';
import {
  DEFAULT_UNIT_US,
  hasEnoughCommands,
  isWrite,
  LONG_WAIT_US,
  MIN_OUTAGE_SEVERITY,
  measureService,
  repeatAsProbe,
  type ServiceReport,
  TRIAL_UNITS,
  WATCHED_UNITS,
} from './service.ts';
import { isClientCommand, toSteadyState, withActions } from './steady-state.ts';
import { branchWith, leaveScript, type TrialStartState } from './trial-start.ts';
import { getCommandKind, listUnservedCommands } from './unserved.ts';
import { answerWhyNotQuestion } from './why-not.ts';

/** How far the run is simulated when nobody intervenes. */
const FORECAST_HORIZON = { electionTimeouts: 60, leastUs: 60 * US_PER_SECOND };
/** The longest wait that is no outage, even where the election timeout is longer still. */
const MAX_ORDINARY_WAIT_US = 10 * DEFAULT_UNIT_US;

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

/** How the user would take a remedy. */
export interface ActingOptions {
  /** The time of the cursor, which can be later than the last event. */
  readonly atUs?: number | undefined;
  /** Whether a remedy becomes lines of the script that is being edited. */
  readonly writesLines?: boolean | undefined;
}

/**
 * Predicts by simulation what happens when the run continues with its scripted actions. If the event is late or clients
 * are not served, it also finds the cause by experiment.
 */
export class WhyNotForecast {
  /** Whether the prediction has been computed. Until then the other fields are meaningless. */
  isKnown = false;
  /** The predicted outcome, or null if the event does not happen until `horizonUs`. */
  waiting: PredictedOutcome | null = null;
  /** The time up to which the run has been played. Null if nothing is awaited: the request has ended. */
  horizonUs: number | null = null;
  /** True if only actions that the scenario plans for later prevent the event. */
  isPrevented = false;
  /** How the last leadership ended. Null if a server leads, or if the run does not show it. */
  lastLeadership: EndedLeadership | null = null;
  /** What becomes of an entry that no leader is about to commit. */
  fate: EntryFate | null = null;
  /** The latest outage that is over. */
  pastOutage: PastOutage | null = null;
  /** When the leader's last heartbeat arrived anywhere, if that is longer ago than an election timeout. */
  leaderSilentSinceUs: number | null = null;
  /** What clients get if things stay as they are. Null unless that is an outage which the answer is about. */
  outage: ServiceReport | null = null;
  /** The search for the cause, while it runs and afterwards. Null if nothing needs a cause. */
  experiment: Experiment | null = null;
  /** The fewest steps that lead to the event in a trial run. Null if none do, and undefined until that is known. */
  plan: readonly PlanStep[] | null | undefined = undefined;
  /** Without a plan: what is still in the way after every fault has been repaired. */
  remainingObstacle: Obstacle | null = null;
  /** The steps that the conditions suggest and that are no detour from the plan, as JSON. */
  readonly usefulSteps = new Set<string>();
  /** Whether each set that helps from now on also leads to the event in question, by the set's members. */
  readonly reachesGoal = new Map<HelpingSet['members'], boolean>();
  /** Empty until the search has ended. */
  causes: readonly OutageCause[] = [];
  isComplete = false;
  /** Fills in the fields above. */
  readonly work: Job;
  /** The moment of the question, and the state from which trials start. They differ within a script. */
  private readonly asked: TrialStartState;
  private readonly now: TrialStartState;
  private readonly question: WhyNotQuestion;
  private readonly atUs: number;
  readonly writesLines: boolean;
  private history: RunHistory | null = null;

  constructor(
    spec: ClusterSpec,
    world: World,
    question: WhyNotQuestion,
    { atUs = world.nowUs, writesLines = false }: ActingOptions = {},
  ) {
    this.writesLines = writesLines;
    this.asked = { spec, world };
    this.now = leaveScript(this.asked);
    this.question = question;
    this.atUs = Math.max(atUs, this.now.world.nowUs);
    this.work = this.compute();
  }

  /**
   * Whether the trials measure new commands, as those of an outage do. They then say nothing about the command, entry
   * or candidate in question.
   */
  get isAboutLaterCommands(): boolean {
    const { question, outage, experiment } = this;
    const measuresService = outage !== null || ('index' in question && experiment?.from === 'onset');
    return question.kind !== 'anyLeader' && measuresService;
  }

  private *compute(): Job {
    const { now, question } = this;
    yield;
    // The other trials wait for any leader, which says nothing about one vote or candidacy.
    const needsOnlyPlan = question.kind === 'stand' || question.kind === 'vote';
    const hasEnded = hasRequestEnded(now, question);
    if (!needsOnlyPlan && !hasEnded) yield* this.forecastWaiting();
    yield* this.findFate();
    this.isKnown = true;

    // A recording cannot be played in another way, and a small protocol has no leader that serves clients.
    const canVary = now.spec.recorded === undefined && !isSmallProtocol(now.spec);
    if (canVary && !hasEnded && question.kind !== 'anyLeader') yield* this.findPlan();
    if (canVary && !needsOnlyPlan) {
      yield* this.lookBack();
      yield* this.findCauses();
    }
    this.isComplete = true;
  }

  private *findPlan(): Job {
    const { now, question, atUs, asked } = this;
    const { happened, conditions } = answerWhyNotQuestion(now.spec, now.world, question);
    if (happened) return;

    if (this.writesLines) {
      this.plan = yield* findScriptPlan(asked, question);
      return;
    }

    const planner = new Planner({ ...now, atUs }, question);
    const plan = yield* planner.findPlan();
    if (plan === null) this.remainingObstacle = yield* planner.findRemainingObstacle();
    this.plan = plan;
    if (plan === null) return;

    const steps = new Map(conditions.flatMap(listNextSteps).map((step) => [JSON.stringify(step), step]));
    for (const [key, step] of steps) if (yield* this.isUseful(step, plan, planner)) this.usefulSteps.add(key);
  }

  private *isUseful(step: ConditionRemedy, plan: readonly PlanStep[], planner: Planner): Job<boolean> {
    if (step.kind === 'act') return yield* planner.canBeginWith(step.actions, plan.length);
    // One delivery is only a part of a step.
    if (step.kind === 'message')
      return yield* planner.canBeginWith([{ do: 'deliver', message: step.ref }], plan.length + 1);

    // The plan has a button of its own for a command.
    const [first] = plan;
    if (step.kind === 'command' || first?.kind !== 'wait') return false;
    const dueAtUs = step.kind === 'wait' ? step.untilUs : step.dueAtUs;
    return dueAtUs > this.atUs && dueAtUs < first.untilUs;
  }

  /**
   * Finds what can become of an entry that the leader lacks. No repair commits it, so its future depends on who leads
   * next.
   */
  private *findFate(): Job {
    const { question, waiting } = this;
    const { spec, world } = this.now;
    if (question.kind !== 'commit' || waiting !== null || spec.recorded !== undefined) return;
    if (findCurrentLeader(world)?.raft.log.termAt(question.index) === question.term) return;
    this.fate = yield* findEntryFateAt({ spec, world, committed: null }, question, false);
  }

  private *lookBack(): Job {
    const { spec, world } = this.now;
    this.history = yield* replayHistory(this.asked);
    if (this.history === null) return;
    this.pastOutage = this.history.pastOutage;

    const leader = findCurrentLeader(world);
    if (leader === null) {
      this.lastLeadership = this.history.lastLeadership;
      return;
    }
    const heardUs = this.history.lastHeartbeatUs.get(leader.raft.id) ?? world.nowUs;
    if (world.nowUs - heardUs > spec.electionTimeout.lowUs) this.leaderSilentSinceUs = heardUs;
  }

  private *forecastWaiting(): Job {
    const { now, question } = this;
    const { waiting, endUs } = yield* predictOutcome(now, question);
    this.waiting = waiting;
    const wholeUs = endUs - (endUs % US_PER_SECOND);
    this.horizonUs = wholeUs > now.world.nowUs ? wholeUs : endUs;
    if (waiting === null)
      this.isPrevented = (yield* predictOutcome(toSteadyState(now, endUs), question)).waiting !== null;
  }

  private *findCauses(): Job {
    const { now, question, waiting } = this;
    const waitUs = waiting === null ? Infinity : waiting.atUs - now.world.nowUs;
    const unitUs = chooseUnitUs(now.spec, waitUs);
    const isAboutEntry = isEntryOrClientQuestion(question);
    const succeeds = waiting !== null && (waiting.outcome ?? 'ok') === 'ok';
    const isOnTime = succeeds && waitUs <= LONG_WAIT_US;
    if (isAboutEntry && (isOnTime || this.isPrevented)) return;

    // If the leader lacks the entry, no repair delivers it. A replay could only create another entry at that index.
    const leader = findCurrentLeader(now.world)?.raft;
    const isStoreOrApply = question.kind === 'store' || question.kind === 'apply';
    if (isStoreOrApply && leader !== undefined && !hasEntry(leader.log, question)) return;

    const toSteady = (start: TrialStartState): TrialStartState =>
      withFailingCommands(start, toSteadyState(start, start.world.nowUs + TRIAL_UNITS * unitUs), unitUs);
    const steady = toSteady(now);
    const { service, mayProbe } = yield* measureBaseline(steady, unitUs);

    const setup: Omit<ExperimentSetup, 'measure'> = {
      steady,
      undoings: [
        ...listUndoings(steady, unitUs),
        ...(!mayProbe && onlyReads(steady) ? [undoLackOfWrites(unitUs)] : []),
      ],
      nudges: listNudges(steady, isAboutEntry),
      lastResorts: listSwitchesToTurnOn(steady),
      pastActions: listPastActions(now),
      // A script's actions name the messages of one run, so they fit no other.
      replay:
        now.spec.script === undefined ? (rewrite) => replayUntil(rewrite(now.spec), now.world.nowUs, toSteady) : null,
    };

    if (isAboutEntry && this.horizonUs !== null) {
      // The event has to come much sooner than by itself, unless it would be a failure.
      const forUs = Math.min(WATCHED_UNITS * unitUs, succeeds ? waitUs / 2 : Infinity);
      const measure = createGoalMeasure(question, forUs);
      const experiment = yield* this.runExperiment({ ...setup, measure, isAboutOneEvent: true }, 1);
      if (experiment.hasFound) {
        this.causes = listCauses(now, steady, service, experiment).filter(({ key }) => key !== 'unexplained');
        return;
      }
    }

    yield* this.findOutageCauses(setup, service, unitUs, mayProbe);
  }

  /** Tries to restore the service from now on and, if that names no cause, looks for remedies in the past. */
  private *findOutageCauses(
    setup: Omit<ExperimentSetup, 'measure'>,
    service: ServiceReport,
    unitUs: number,
    mayProbe: boolean,
  ): Job {
    const { now } = this;
    const { steady } = setup;
    if (service.outageSeverity >= MIN_OUTAGE_SEVERITY) {
      this.outage = service;
      const measure = createServiceMeasure(unitUs, mayProbe);
      const experiment = yield* this.runExperiment({ ...setup, measure }, MIN_OUTAGE_SEVERITY);
      if (!experiment.isChance) this.causes = listCauses(now, steady, service, experiment);
      if (this.causes.some(({ key }) => key !== 'unexplained')) return;
    }

    const before = this.experiment;
    const found = yield* this.searchFromOnset(steady, unitUs);
    // A workaround is no cause, but unlike a change of the past, a user can still try it.
    if (found === null || before?.hasFound === true) this.experiment = before;
  }

  /** Explains a long time without service that ends by itself, or else commands that the trials above would serve. */
  private *searchFromOnset(steady: TrialStartState, unitUs: number): Job<Experiment | null> {
    const { now } = this;
    const { nowUs } = now.world;
    const isDown = !(yield* isServing(steady));
    const unserved = listUnservedCommands(now, nowUs - WATCHED_UNITS * unitUs).find(
      ({ sinceUs, count, isWaiting }) => nowUs - sinceUs > LONG_WAIT_US && (count > 1 || isWaiting),
    );
    const history = isDown || unserved !== undefined ? this.history : null;
    if (history === null) return null;
    const evidence = { now, history, untilUs: nowUs + TRIAL_UNITS * unitUs, isLasting: this.outage !== null };
    const found = isDown ? yield* this.tryExperiment(yield* setUpDowntimeExperiment(evidence)) : null;
    if (found !== null || unserved === undefined) return found;
    return yield* this.tryExperiment(setUpCommandExperiment(evidence, unserved));
  }

  /** Returns the experiment if it finds something. */
  private *tryExperiment(setup: ExperimentSetup | null): Job<Experiment | null> {
    if (setup === null) return null;
    const experiment = yield* this.runExperiment(setup, MIN_REPRODUCED_SEVERITY);
    return experiment.hasFound ? experiment : null;
  }

  private *runExperiment(setup: ExperimentSetup, minSeverity: number): Job<Experiment> {
    const experiment = new Experiment(setup);
    this.experiment = experiment;
    for (const _ of experiment.search(minSeverity)) {
      yield* this.tryForGoal(experiment, setup.steady);
      yield;
    }
    yield* this.tryForGoal(experiment, setup.steady);
    return experiment;
  }

  /**
   * Checks whether each remedy also brings about the event in question. One can end the outage by electing a server
   * that overwrites the very entry that was asked about.
   */
  private *tryForGoal({ helping }: Experiment, steady: TrialStartState): Job {
    const { now, question, reachesGoal, atUs } = this;
    if (!isEntryOrClientQuestion(question) || this.horizonUs === null) return;

    for (const set of helping) {
      const { members, from } = set;
      if (from !== 'now' || reachesGoal.has(members)) continue;

      // Actions are tried in the run that the user would get. Unlike `steady`, it has no probes or later commands.
      const actions = listSetActions(set);
      const start =
        actions === null ? members.reduce((state, { apply }) => apply(state), steady) : branchWith(now, actions, atUs);
      const { outageSeverity } = yield* createGoalMeasure(question, getHorizonUs(now.spec))(start);
      reachesGoal.set(members, outageSeverity === 0);
    }
  }
}

function listNextSteps({ holds, next, parts }: WhyNotCondition): ConditionRemedy[] {
  return holds ? [] : [...next, ...parts.flatMap(listNextSteps)];
}

function getHorizonUs({ electionTimeout }: ClusterSpec): number {
  return Math.max(FORECAST_HORIZON.leastUs, FORECAST_HORIZON.electionTimeouts * electionTimeout.highUs);
}

function onlyReads({ spec }: TrialStartState): boolean {
  const commands = spec.actions.map(({ action }) => action).filter(isClientCommand);
  return commands.length > 0 && !commands.some(isWrite);
}

function hasRequestEnded({ spec, world }: TrialStartState, question: WhyNotQuestion): boolean {
  if (question.kind !== 'answer') return false;
  const client = new ClusterView(spec, world).client(question.client);
  return client !== null && findFinishedOperation(client, question.request) !== null;
}

/**
 * Returns a trial's unit of time: the election timeout, unless that is very short, or is itself what takes too long.
 */
function chooseUnitUs({ electionTimeout }: ClusterSpec, waitUs: number): number {
  const shortenedUs = waitUs > MAX_ORDINARY_WAIT_US ? Math.ceil(waitUs / WATCHED_UNITS) : Infinity;
  return clamp(shortenedUs, DEFAULT_UNIT_US, electionTimeout.highUs);
}

/**
 * Adds the clients' failing commands to a trial's start. Under a leader that works, each client repeats the commands
 * that it does not get through, unless it does so anyway.
 */
function withFailingCommands(
  { spec, world }: TrialStartState,
  steady: TrialStartState,
  unitUs: number,
): TrialStartState {
  if (!getLeadershipStatus(spec, world).leaders.some(({ state }) => state === 'followed')) return steady;
  const repeated = listUnservedCommands({ spec, world }, world.nowUs - WATCHED_UNITS * unitUs)
    .filter(({ action }) => {
      const kind = getCommandKind(action);
      return !hasEnoughCommands(steady, unitUs, (other) => getCommandKind(other) === kind);
    })
    .map(({ action }) => repeatAsProbe(action, world.nowUs, unitUs));
  return withActions(steady, [...steady.spec.actions, ...repeated]);
}

/**
 * Measures the service without any intervention, and again without probes if that shows no outage. Probes make the logs
 * differ, and that can end a rivalry which would go on in an idle cluster.
 */
function* measureBaseline(steady: TrialStartState, unitUs: number): Job<{ service: ServiceReport; mayProbe: boolean }> {
  const probed = yield* measureService(steady, unitUs);
  if (probed.outageSeverity >= MIN_OUTAGE_SEVERITY) return { service: probed, mayProbe: true };
  return { service: yield* measureService(steady, unitUs, false), mayProbe: false };
}

function createServiceMeasure(unitUs: number, mayProbe: boolean): ExperimentSetup['measure'] {
  return function* (start) {
    const { outageSeverity, isCutShort, observation } = yield* measureService(start, unitUs, mayProbe);
    // A trial that was too busy to judge any command has not shown that anything helps.
    return { outageSeverity: isCutShort ? 1 : outageSeverity, events: observation.events };
  };
}

function createGoalMeasure(question: EntryOrClientQuestion, forUs: number): ExperimentSetup['measure'] {
  return function* (start) {
    if (answerWhyNotQuestion(start.spec, start.world, question).happened) return { outageSeverity: 0, events: 0 };
    const { reached, world } = yield* simulateUntilGoal(start, question, forUs);
    const succeeds = reached !== null && (reached.outcome ?? 'ok') === 'ok';
    return { outageSeverity: succeeds ? 0 : 1, events: world.step - start.world.step };
  };
}

/** Returns what happens in this run, and how far it has been played. */
function* predictOutcome(
  start: TrialStartState,
  question: WhyNotQuestion,
): Job<{ waiting: PredictedOutcome | null; endUs: number }> {
  const { spec, world } = start;
  const timeoutUs = spec.electionTimeout.highUs;
  const forUs = getHorizonUs(spec);
  if (isEntryOrClientQuestion(question)) {
    const { reached, endUs } = yield* simulateUntilGoal(start, question, forUs);
    return { waiting: reached, endUs };
  }

  const observation = yield* RunObservation.observe(start, WATCHED_UNITS * timeoutUs);
  yield* observation.awaitLeader(world.nowUs + forUs);
  const { endUs } = observation;
  if (observation.firstFollowedLeader === null) return { waiting: findLeaderInManualRun(start), endUs };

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
  return { waiting, endUs };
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
 * Finds a working leader in a manually stepped run. No heartbeats are sent automatically there, so the current state
 * alone decides.
 */
function findLeaderInManualRun({ spec, world }: TrialStartState): PredictedOutcome | null {
  if (!spec.holdMessages && !spec.freezeTimers) return null;
  const leader = getLeadershipStatus(spec, world).leaders.find(({ state }) => state === 'followed');
  return leader === undefined ? null : { atUs: world.nowUs, server: leader.server, isPlanned: false, leads: 'now' };
}
