import { assert, at } from '#base/assert.ts';
import {
  type ClusterEngine,
  createEngine,
  exceedsRunLimits,
  isFlooded,
  isWorthCheckpointing,
} from '#engine/cluster/cluster.ts';
import { highestTerm } from '#engine/cluster/leader.ts';
import { canFailAtRunTime, isStateTamperingAction } from '#engine/cluster/run-traits.ts';
import type {
  ClusterAction,
  ClusterPlacedAction,
  ClusterRun,
  ClusterSpec,
  TraceEvent,
  World,
} from '#engine/cluster/types.ts';
import type { RequestFacts } from '#engine/safety/facts/facts.ts';
import type { AppendedRequest, RepeatedCommand } from '#engine/safety/facts/settings.ts';
import type { Violation } from '#engine/safety/invariants.ts';
import { createInvariantMonitor, type InvariantMonitor, type MonitorMark } from '#engine/safety/monitor.ts';
import { computePlanProgress, listTakenActions, listTakenActionsUnexpanded } from '#engine/simulation/plan.ts';
import { resolveCauses } from './causality/causes.ts';
import {
  type CutChange,
  computeStepMarks,
  getLaneChange,
  getLaneState,
  getSendStepOfDelivery,
  isIdleHeartbeatStep,
  type LaneChange,
  listCutPairs,
  mayChangeLinks,
} from './changes.ts';
import { CommitHistory } from './commitments.ts';
import { ElectionHistory } from './history/election-history.ts';
import { listSteeringReleases } from './steering.ts';
import { StepIndex, StepMark, type StepMarkName } from './step-index.ts';

/** A checkpoint is taken after every step whose number is a multiple of this. */
export const CHECKPOINT_INTERVAL_STEPS = 176;
const MAX_CACHED_EXPLANATIONS = 256;
const MAX_CACHED_WORLDS = 16;
/**
 * Spacing in steps of the extra worlds cached between checkpoints, near recently viewed steps. They shorten replays,
 * which add up because explaining a step also replays its causes.
 */
export const WAYPOINT_INTERVAL_STEPS = 16;
const MAX_CACHED_WAYPOINTS = 128;

/** An action and the step in which it was applied. */
export interface AppliedAction {
  readonly step: number;
  readonly action: ClusterAction;
}

/** The steps after `fromStep`, which `engine` simulates from `world`. Each branching adds one segment. */
interface Segment {
  readonly fromStep: number;
  readonly engine: ClusterEngine;
  readonly world: World;
  readonly mark: MonitorMark;
}

/** A world from which to replay, with the monitor's state at that step. */
interface Checkpoint {
  readonly world: World;
  readonly mark: MonitorMark;
}

/** An increase of the highest term in the cluster. */
export interface TermChange {
  readonly step: number;
  readonly atUs: number;
  readonly term: number;
}

interface Limits {
  readonly atUs: number;
  readonly steps: number;
  readonly maxSteps: number;
}

/** How far to extend a run. At least one limit is required, because a run never ends by itself. */
export type SimulationLimit = { [L in keyof Limits]: Pick<Limits, L> & Partial<Limits> }[keyof Limits];

/**
 * A seekable run. `extendTo` simulates further; `worldAt` and `eventsOf` return the state and the explained events of
 * any simulated step; `branch` creates a new timeline that shares this one up to a step.
 */
export class Timeline {
  readonly violations: Violation[];
  /** Stale values returned to clients, where the settings permit them. */
  readonly staleReads: readonly Violation[];
  /** The further runs of commands, where the settings permit them. */
  readonly repeatedCommands: readonly RepeatedCommand[];
  /** The entries for requests that a leader had appended before, in step order. */
  readonly reappendedRequests: readonly AppendedRequest[];
  /** The steps of the answers whose linearizability is neither proved nor refuted. */
  readonly uncheckedAnswers: readonly number[];
  readonly requestFacts: RequestFacts;
  readonly termChanges: TermChange[];
  readonly commitments: CommitHistory;
  readonly elections: ElectionHistory;
  /** The changes of each server's term, role and up/down state, in step order. */
  readonly laneChanges: LaneChange[];
  readonly cutChanges: CutChange[];
  /** The actions applied so far, in step order. */
  readonly appliedActions: AppliedAction[];
  /** The applied actions that are outside Raft's fault model: manual edits, wiped disks and forced decisions. */
  readonly tamperingActions: AppliedAction[];
  readonly index: StepIndex;
  /** True once the run has hit its size limit and cannot be extended. */
  isFull = false;

  private readonly segments: readonly Segment[];
  private readonly checkpoints: Checkpoint[];
  /** The simulation at the last step. Only `extendTo` advances it. */
  private readonly frontier: ClusterRun;
  private readonly monitor: InvariantMonitor;
  /** The simulation that `worldAt` used last, so that stepping forward replays only one step. */
  private replayRun: ClusterRun;
  /** Caches the most recently requested worlds, so that repeated requests return the same object. */
  private readonly worldCache = new Map<number, World>();
  private readonly waypoints = new Map<number, World>();
  private readonly eventCache = new Map<number, readonly TraceEvent[]>();

  private constructor(segments: readonly Segment[], monitor: InvariantMonitor, parent: Timeline | null) {
    const last = at(segments, segments.length - 1);
    const { step } = last.world;
    this.segments = segments;
    this.monitor = monitor;
    this.staleReads = monitor.staleReads;
    this.repeatedCommands = monitor.repeatedCommands;
    this.reappendedRequests = monitor.reappendedRequests;
    this.uncheckedAnswers = monitor.uncheckedAnswers;
    this.requestFacts = monitor.requestFacts;
    this.frontier = last.engine.open(last.world, false);
    this.replayRun = last.engine.open(last.world, false);
    this.worldCache.set(step, last.world);

    if (parent === null) {
      this.index = StepIndex.empty();
      this.index.push(0, null, 0, 0);
      this.checkpoints = [last];
      this.violations = monitor.atStart.slice();
      this.termChanges = [{ step: 0, atUs: 0, term: highestTerm(last.world) }];
      this.commitments = CommitHistory.of(last.world);
      this.elections = ElectionHistory.of(last.world);
      this.laneChanges = last.world.hosts.map((host) => getLaneState(host, 0, 0)).filter((change) => change !== null);
      this.cutChanges = [{ step: 0, atUs: 0, cut: this.getCutPairs() }];
      this.appliedActions = [];
    } else {
      this.index = parent.index.fork(step);
      this.checkpoints = parent.checkpoints.slice(0, Math.floor(step / CHECKPOINT_INTERVAL_STEPS) + 1);
      this.violations = parent.violations.filter((violation) => violation.step <= step);
      this.termChanges = parent.termChanges.filter((change) => change.step <= step);
      this.commitments = parent.commitments.upTo(step);
      this.elections = parent.elections.upTo(step);
      this.laneChanges = parent.laneChanges.filter((change) => change.step <= step);
      this.cutChanges = parent.cutChanges.filter((change) => change.step <= step);
      this.appliedActions = parent.appliedActions.filter((applied) => applied.step <= step);
    }
    this.tamperingActions = this.appliedActions.filter(({ action }) => isStateTamperingAction(action));
  }

  /** Creates the timeline of a spec, at step 0. */
  static of(spec: ClusterSpec): Timeline {
    const engine = createEngine(spec);
    const world = engine.open(null, false).world();
    const monitor = createInvariantMonitor(spec, world, spec.recorded?.isWhole === false ? [] : undefined);
    return new Timeline([{ fromStep: 0, engine, world, mark: monitor.mark() }], monitor, null);
  }

  get spec(): ClusterSpec {
    return at(this.segments, this.segments.length - 1).engine.spec;
  }

  /**
   * Returns the engine that ran a step and the world before that step. They belong together, because a world's progress
   * through the actions is only valid for one engine's action list.
   */
  getStateBeforeStep(step: number): readonly [ClusterEngine, World] {
    const { engine, fromStep, world } = this.getSegment(step);
    return [engine, step - 1 === fromStep ? world : this.runAt(step - 1, null).world()];
  }

  getEngineOfStep(step: number): ClusterEngine {
    return this.getSegment(step).engine;
  }

  /** The number of the last simulated step. */
  get steps(): number {
    return this.index.steps;
  }

  /** The virtual time of the last simulated step. */
  get endUs(): number {
    return this.index.atUs(this.steps);
  }

  /** The virtual time of the next step, or Infinity if nothing more will happen. */
  get nextAtUs(): number {
    return this.frontier.nextAtUs();
  }

  /** Simulates up to `atUs` or `steps`, but at most `maxSteps` more steps. Returns the number of new steps. */
  extendTo(limit: SimulationLimit): number {
    const { atUs = Infinity, steps = Infinity, maxSteps = Infinity } = limit;
    assert(Math.min(atUs, steps, maxSteps) < Infinity, 'a run grows to a limit: atUs, steps or maxSteps');

    const first = this.steps;
    const last = Math.min(steps, first + maxSteps);
    let step = first;
    while (step < last && !this.isFull && this.frontier.advance(atUs)) {
      this.recordStep();
      step++;
    }
    if (canFailAtRunTime(this.spec)) this.isFull = exceedsRunLimits(this.frontier);
    return step - first;
  }

  /** Whether the run is full because its edited code has sent too many messages. */
  get isFlooded(): boolean {
    return isFlooded(this.spec, this.frontier);
  }

  private recordStep(): void {
    const { frontier, index } = this;
    const { record } = frontier;
    const marks = computeStepMarks(record) | (isIdleHeartbeatStep(record, index) ? StepMark.heartbeat : 0);
    index.push(record.atUs, record.address, record.kind, marks, getSendStepOfDelivery(record));
    if (record.after !== record.before || record.action !== null) this.recordChanges(marks);
    this.elections.observe(record);

    const violations = this.monitor.observe(frontier);
    if (violations.length > 0) {
      this.violations.push(...violations);
      index.addMark(record.step, StepMark.violation);
    }

    if (record.step % CHECKPOINT_INTERVAL_STEPS === 0) this.checkpoints.push(this.createCheckpoint());
  }

  private createCheckpoint(): Checkpoint {
    const { frontier, checkpoints } = this;
    const last = at(checkpoints, checkpoints.length - 1);
    this.isFull = exceedsRunLimits(frontier);
    if (!isWorthCheckpointing(frontier, last.world)) return last;
    return { world: frontier.world(), mark: this.monitor.mark() };
  }

  private recordChanges(marks: number): void {
    const { record } = this.frontier;
    if ((marks & StepMark.termChanged) !== 0) this.recordTerm();
    this.commitments.observe(record);
    const lane = getLaneChange(record);
    if (lane !== null) this.laneChanges.push(lane);

    const { step, action } = record;
    if (action !== null) this.appliedActions.push({ step, action });
    if (action !== null && isStateTamperingAction(action)) this.tamperingActions.push({ step, action });
    if (mayChangeLinks(record)) this.cutChanges.push({ step: record.step, atUs: record.atUs, cut: this.getCutPairs() });
  }

  private getCutPairs(): ReadonlySet<string> {
    return listCutPairs(this.frontier.links, this.frontier.hosts.length, this.frontier.serverCount);
  }

  private recordTerm(): void {
    const { record } = this.frontier;
    const member = record.after?.state;
    if (member?.kind !== 'server') return;
    const term = member.raft.currentTerm;
    if (term > at(this.termChanges, this.termChanges.length - 1).term) {
      this.termChanges.push({ step: record.step, atUs: record.atUs, term });
    }
  }

  /** Returns the world right after a simulated step. Recently requested steps return the same object. */
  worldAt(step: number): World {
    const cached = this.worldCache.get(step);
    if (cached !== undefined) return cached;

    assert(step >= 0 && step <= this.steps, `step ${step} must already have been simulated`);
    this.replayRun = this.runAt(step, this.replayRun);
    const world = this.replayRun.world();

    const [oldest] = this.worldCache.keys();
    if (this.worldCache.size >= MAX_CACHED_WORLDS && oldest !== undefined) this.worldCache.delete(oldest);
    this.worldCache.set(step, world);
    return world;
  }

  /** Replays up to and including `step`, without events. Continues `reusable` if that is the shortest replay. */
  private runAt(step: number, reusable: ClusterRun | null): ClusterRun {
    const { segment, start } = this.findReplayStart(step);
    const waypoint = this.waypoints.get(step - (step % WAYPOINT_INTERVAL_STEPS));
    const world = waypoint !== undefined && waypoint.step > start.world.step ? waypoint : start.world;
    const canReuse =
      reusable !== null &&
      reusable.step <= step &&
      reusable.step >= world.step &&
      this.getSegment(reusable.step) === segment;
    const run = canReuse ? reusable : segment.engine.open(world, false);

    if (this.waypoints.size >= MAX_CACHED_WAYPOINTS) this.waypoints.clear();
    while (run.step < step) {
      run.advance();
      if (run.step % WAYPOINT_INTERVAL_STEPS === 0 && step - run.step < CHECKPOINT_INTERVAL_STEPS)
        this.waypoints.set(run.step, run.world());
    }
    return run;
  }

  /** Returns a run whose next step is `step`. The first step of a branch needs that branch's own engine. */
  private runBefore(step: number, segment: Segment): ClusterRun {
    const startsBranch = step - 1 === segment.fromStep && segment !== this.segments[0];
    return startsBranch ? segment.engine.open(segment.world, false) : this.runAt(step - 1, null);
  }

  /** Returns the segment in which a step ran. A segment's `fromStep` still belongs to the previous segment. */
  private getSegment(step: number): Segment {
    let found = at(this.segments, 0);
    for (const segment of this.segments) if (segment.fromStep < step) found = segment;
    return found;
  }

  private findReplayStart(step: number): { segment: Segment; start: Checkpoint } {
    const segment = this.getSegment(step);
    const checkpoint = at(this.checkpoints, Math.floor(step / CHECKPOINT_INTERVAL_STEPS));
    // A checkpoint from an earlier segment tracks progress through that segment's action list, which is not valid here.
    // In that case, start from this segment's own first world.
    const isInSegment = checkpoint.world.step > segment.fromStep || segment === this.segments[0];
    return { segment, start: isInSegment ? checkpoint : segment };
  }

  /** Returns the explained events of a step, each with its causes as (step, i). Step 0 is the start of the run. */
  eventsOf(step: number): readonly TraceEvent[] {
    const cached = this.eventCache.get(step);
    if (cached !== undefined) return cached;

    const unresolved = this.replayEvents(step);
    const events = resolveCauses(unresolved, (cause) => (cause === step ? unresolved : this.replayEvents(cause)));
    if (this.eventCache.size >= MAX_CACHED_EXPLANATIONS) this.eventCache.clear();
    this.eventCache.set(step, events);
    return events;
  }

  private replayEvents(step: number): readonly TraceEvent[] {
    const segment = this.getSegment(step);
    if (step === 0) return [...segment.engine.open(null, true).events];

    const run = this.runBefore(step, segment);
    run.explaining = true;
    run.advance();
    return [...run.events];
  }

  /**
   * Replays steps `from` (at least 1) to `to` in one pass and calls `visit` after each, until it returns false. The run
   * is mutable, so do not keep it. Events are present only if `explaining` requests them, and their causes are not
   * resolved.
   */
  visitRuns(
    from: number,
    to: number,
    visit: (run: ClusterRun) => boolean | undefined,
    explaining: (step: number) => boolean = () => false,
  ): void {
    let run: ClusterRun | null = null;
    let mustExplain = false;
    let segment: Segment | null = null;
    for (let step = Math.max(1, from); step <= Math.min(to, this.steps); step++) {
      if (run === null || this.getSegment(step) !== segment) {
        segment = this.getSegment(step);
        run = this.runBefore(step, segment);
        // A run with event-triggered actions always explains every step.
        mustExplain = run.explaining;
      }

      run.explaining = mustExplain || explaining(step);
      run.advance();
      if (visit(run) === false) return;
    }
  }

  /**
   * Visits the events of steps `from` to `to` in one pass, which is much cheaper than explaining each step separately.
   * Causes in other steps are not resolved.
   */
  visitEvents(from: number, to: number, visit: (step: number, events: readonly TraceEvent[]) => void): void {
    if (from === 0) visit(0, this.replayEvents(0));
    const visitEvents = (run: ClusterRun): undefined => {
      visit(run.step, run.events);
    };
    this.visitRuns(from, to, visitEvents, () => true);
  }

  /** Returns the nearest simulated step after or before `step` with one of these marks, or null. */
  nearest(step: number, kinds: readonly StepMarkName[], direction: 1 | -1): number | null {
    let marks = 0;
    for (const kind of kinds) marks |= StepMark[kind];
    return this.index.nearest(step, marks, direction);
  }

  /** Returns the actions applied up to and including a step. A repeating action counts from its first occurrence. */
  actionsUntil(step: number): ClusterPlacedAction[] {
    return listTakenActionsUnexpanded(this.getSegment(step).engine.plan, this.worldAt(step).actionsDone);
  }

  private expandedActionsUntil(step: number): ClusterPlacedAction[] {
    return listTakenActions(this.getSegment(step).engine.plan, this.worldAt(step).actionsDone);
  }

  /**
   * Creates a branch that shares this run up to `step` and continues with `actions`. Actions scheduled for later are
   * dropped, but repeating actions continue.
   */
  branch(step: number, actions: readonly ClusterPlacedAction[]): Timeline {
    const isPast = ({ place }: ClusterPlacedAction): boolean =>
      'when' in place || ('atUs' in place ? place.atUs <= this.index.atUs(step) : place.afterStep <= step);
    const disabled = this.spec.actions.filter((placed) => placed.off === true && isPast(placed));
    return this.branchWithActionList(step, [...this.actionsUntil(step), ...disabled, ...actions]);
  }

  /** Like `branch`, but for actions that choose each step. Repeating actions end, and so does a steering command. */
  branchWithOnly(step: number, actions: readonly ClusterPlacedAction[]): Timeline {
    const place = { afterStep: step + actions.length };
    const releases = listSteeringReleases(this.spec, this.worldAt(step)).map((release) => ({ ...release, place }));
    return this.branchWithActionList(step, [...this.expandedActionsUntil(step), ...actions, ...releases]);
  }

  /** Like `branch`, but takes the whole action list, which must include every action applied up to `step`. */
  branchWithActionList(step: number, actions: readonly ClusterPlacedAction[]): Timeline {
    const { spec, plan } = this.getSegment(step).engine;
    const engine = createEngine({ ...spec, actions });
    const shared = this.worldAt(step);
    const world: World = { ...shared, actionsDone: computePlanProgress(engine.plan, plan, shared.actionsDone) };
    const sharedSegments = this.segments.filter((segment) => segment.fromStep < step || segment === this.segments[0]);
    const monitor = this.monitorAt(step);
    return new Timeline([...sharedSegments, { fromStep: step, engine, world, mark: monitor.mark() }], monitor, this);
  }

  /** Returns a monitor in its state right after `step`, forked at the preceding checkpoint and replayed from there. */
  private monitorAt(step: number): InvariantMonitor {
    const { segment, start } = this.findReplayStart(step);
    const monitor = this.monitor.fork(start.mark);
    const run = segment.engine.open(start.world, false);
    while (run.step < step && run.advance()) monitor.observe(run);
    return monitor;
  }
}
