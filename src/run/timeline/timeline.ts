import { assert, at } from '../../base/assert.ts';
import {
  type ClusterEngine,
  createEngine,
  exceedsRunLimits,
  isWorthCheckpointing,
} from '../../engine/cluster/cluster.ts';
import { highestTerm } from '../../engine/cluster/leader.ts';
import type {
  ClusterAction,
  ClusterPlacedAction,
  ClusterRun,
  ClusterSpec,
  TraceEvent,
  World,
} from '../../engine/cluster/types.ts';
import type { Violation } from '../../engine/safety/invariants.ts';
import { createInvariantMonitor, type InvariantMonitor, type MonitorMark } from '../../engine/safety/monitor.ts';
import { computePlanProgress, listTakenActions, listTakenActionsUnexpanded } from '../../engine/simulation/plan.ts';
import { resolveCauses } from './causes.ts';
import {
  type CutChange,
  computeStepMarks,
  getLaneChange,
  getLaneState,
  getSendStepOfDelivery,
  isIdleHeartbeatStep,
  isStateTamperingAction,
  type LaneChange,
  listCutPairs,
  mayChangeLinks,
} from './changes.ts';
import { CommitHistory } from './commitments.ts';
import { StepIndex, StepMark, type StepMarkName } from './step-index.ts';

/** A checkpoint is taken after every step whose number is a multiple of this. */
export const CHECKPOINT_INTERVAL_STEPS = 176;
const MAX_CACHED_EXPLANATIONS = 256;
const MAX_CACHED_WORLDS = 4;
/** Where steps were looked at last, worlds are kept this much closer together: to explain a step, its causes are played, too. */
export const WAYPOINT_INTERVAL_STEPS = 16;
const MAX_CACHED_WAYPOINTS = 128;

/** An action that was taken, by the step in which it was. */
export interface AppliedAction {
  readonly step: number;
  readonly action: ClusterAction;
}

/** From `fromStep` on the run follows this engine; its first world is `world`. */
interface Segment {
  readonly fromStep: number;
  readonly engine: ClusterEngine;
  readonly world: World;
  readonly mark: MonitorMark;
}

/** A world to start from, and what the monitor knew then. */
interface Checkpoint {
  readonly world: World;
  readonly mark: MonitorMark;
}

/** When the highest term of the cluster rose. */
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

/** How far a run grows. One limit at least: a run has no end of its own. */
export type SimulationLimit = { [L in keyof Limits]: Pick<Limits, L> & Partial<Limits> }[keyof Limits];

/**
 * A run that can be moved in. It grows at its end (`extendTo`), any step up to there can be seen (`worldAt`) and
 * explained (`eventsOf`). Actions at a step give a new timeline that shares everything up to it (`branch`).
 */
export class Timeline {
  readonly violations: Violation[];
  /** Old values that clients were told, as the settings allow. */
  readonly staleReads: readonly Violation[];
  readonly termChanges: TermChange[];
  readonly commitments: CommitHistory;
  /** Ascending by step: how the lane of each server goes on. */
  readonly laneChanges: LaneChange[];
  readonly cutChanges: CutChange[];
  /** Ascending by step. */
  readonly appliedActions: AppliedAction[];
  /** The few among them that Raft does not provide for: values set by hand, emptied disks, and dictated decisions. */
  readonly tamperingActions: AppliedAction[];
  readonly index: StepIndex;
  /** The run ends here, because it has become too large. */
  isFull = false;
  private readonly segments: readonly Segment[];
  private readonly checkpoints: Checkpoint[];
  private readonly frontier: ClusterRun;
  private readonly monitor: InvariantMonitor;
  private viewer: ClusterRun;
  /** The worlds asked for last, so that asking again gives the same object. */
  private readonly worlds = new Map<number, World>();
  private readonly waypoints = new Map<number, World>();
  private readonly explained = new Map<number, readonly TraceEvent[]>();

  private constructor(segments: readonly Segment[], monitor: InvariantMonitor, shared: Timeline | null) {
    const last = at(segments, segments.length - 1);
    const { step } = last.world;
    this.segments = segments;
    this.monitor = monitor;
    this.staleReads = monitor.staleReads;
    this.frontier = last.engine.open(last.world, false);
    this.viewer = last.engine.open(last.world, false);
    this.worlds.set(step, last.world);
    if (shared === null) {
      this.index = StepIndex.empty();
      this.index.push(0, null, 0, 0);
      this.checkpoints = [last];
      this.violations = monitor.atStart.slice();
      this.termChanges = [{ step: 0, atUs: 0, term: highestTerm(last.world) }];
      this.commitments = CommitHistory.of(last.world);
      this.laneChanges = last.world.hosts.map((host) => getLaneState(host, 0, 0)).filter((change) => change !== null);
      this.cutChanges = [{ step: 0, atUs: 0, cut: this.getCutPairs() }];
      this.appliedActions = [];
    } else {
      this.index = shared.index.fork(step);
      this.checkpoints = shared.checkpoints.slice(0, Math.floor(step / CHECKPOINT_INTERVAL_STEPS) + 1);
      this.violations = shared.violations.filter((violation) => violation.step <= step);
      this.termChanges = shared.termChanges.filter((change) => change.step <= step);
      this.commitments = shared.commitments.upTo(step);
      this.laneChanges = shared.laneChanges.filter((change) => change.step <= step);
      this.cutChanges = shared.cutChanges.filter((change) => change.step <= step);
      this.appliedActions = shared.appliedActions.filter((applied) => applied.step <= step);
    }
    this.tamperingActions = this.appliedActions.filter(({ action }) => isStateTamperingAction(action));
  }

  /** The run of a spec, at its start. */
  static of(spec: ClusterSpec): Timeline {
    const engine = createEngine(spec);
    const world = engine.open(null, false).world();
    const monitor = createInvariantMonitor(spec, world, spec.recorded?.isWhole === false ? [] : undefined);
    return new Timeline([{ fromStep: 0, engine, world, mark: monitor.mark() }], monitor, null);
  }

  get spec(): ClusterSpec {
    return at(this.segments, this.segments.length - 1).engine.spec;
  }

  /** The engine that took a step, and the world before it, which counts its actions in the plan of that engine. */
  getStateBeforeStep(step: number): readonly [ClusterEngine, World] {
    const { engine, fromStep, world } = this.getSegment(step);
    return [engine, step - 1 === fromStep ? world : this.runAt(step - 1, null).world()];
  }

  /** The number of the last step played so far. */
  get steps(): number {
    return this.index.steps;
  }

  /** When the last step played so far happened. */
  get endUs(): number {
    return this.index.atUs(this.steps);
  }

  /** When the step after the last one played will come; Infinity when nothing will happen any more. */
  get nextAtUs(): number {
    return this.frontier.nextAtUs();
  }

  /** Plays on until `atUs` or `steps` is reached or `maxSteps` more were taken. Returns the number of steps taken. */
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
    return step - first;
  }

  private recordStep(): void {
    const { frontier, index } = this;
    const { record } = frontier;
    const marks = computeStepMarks(record) | (isIdleHeartbeatStep(record, index) ? StepMark.heartbeat : 0);
    index.push(record.atUs, record.address, record.kind, marks, getSendStepOfDelivery(record));
    if (record.after !== record.before || record.action !== null) this.recordChanges(marks);
    const broken = this.monitor.observe(frontier);
    if (broken.length > 0) {
      this.violations.push(...broken);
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

  /** The world right after a step that has been played. The same object as long as a step is among the last asked for. */
  worldAt(step: number): World {
    const cached = this.worlds.get(step);
    if (cached !== undefined) return cached;
    assert(step >= 0 && step <= this.steps, `step ${step} has been played`);
    this.viewer = this.runAt(step, this.viewer);
    const world = this.viewer.world();
    const [oldest] = this.worlds.keys();
    if (this.worlds.size >= MAX_CACHED_WORLDS && oldest !== undefined) this.worlds.delete(oldest);
    this.worlds.set(step, world);
    return world;
  }

  /** A quiet run that stands right after `step`; `near` is used if it can get there by a short walk. */
  private runAt(step: number, near: ClusterRun | null): ClusterRun {
    const { segment, start } = this.findReplayStart(step);
    const waypoint = this.waypoints.get(step - (step % WAYPOINT_INTERVAL_STEPS));
    const world = waypoint !== undefined && waypoint.step > start.world.step ? waypoint : start.world;
    const usable =
      near !== null && near.step <= step && near.step >= world.step && this.getSegment(near.step) === segment;
    const run = usable ? near : segment.engine.open(world, false);
    if (this.waypoints.size >= MAX_CACHED_WAYPOINTS) this.waypoints.clear();
    while (run.step < step) {
      run.advance();
      if (run.step % WAYPOINT_INTERVAL_STEPS === 0 && step - run.step < CHECKPOINT_INTERVAL_STEPS)
        this.waypoints.set(run.step, run.world());
    }
    return run;
  }

  /** The segment in which a step was taken: a step that starts a segment still belongs to the one before. */
  private getSegment(step: number): Segment {
    let found = at(this.segments, 0);
    for (const segment of this.segments) if (segment.fromStep < step) found = segment;
    return found;
  }

  private findReplayStart(step: number): { segment: Segment; start: Checkpoint } {
    const segment = this.getSegment(step);
    const checkpoint = at(this.checkpoints, Math.floor(step / CHECKPOINT_INTERVAL_STEPS));
    // A checkpoint of an earlier segment counts its actions in that segment's plan; only the segment's own world fits.
    const fits = checkpoint.world.step > segment.fromStep || segment === this.segments[0];
    return { segment, start: fits ? checkpoint : segment };
  }

  /** The events of a step, explained: each with its causes as (step, i). Step 0 is the start. */
  eventsOf(step: number): readonly TraceEvent[] {
    const cached = this.explained.get(step);
    if (cached !== undefined) return cached;
    const raw = this.replayEvents(step);
    const events = resolveCauses(raw, (cause) => (cause === step ? raw : this.replayEvents(cause)));
    if (this.explained.size >= MAX_CACHED_EXPLANATIONS) this.explained.clear();
    this.explained.set(step, events);
    return events;
  }

  private replayEvents(step: number): readonly TraceEvent[] {
    const segment = this.getSegment(step);
    if (step === 0) return [...segment.engine.open(null, true).events];
    const run =
      step - 1 === segment.fromStep && segment !== this.segments[0]
        ? segment.engine.open(segment.world, false)
        : this.runAt(step - 1, null);
    run.explaining = true;
    run.advance();
    return [...run.events];
  }

  /**
   * Lends the run right after each of the steps `from` (at least 1) .. `to`, in one go, until `visit` says false: read its
   * record and hosts, keep nothing of it. Its events are there only if asked for, and their causes are not resolved.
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
        const isFirstOfSegment = step - 1 === segment.fromStep && segment !== this.segments[0];
        run = isFirstOfSegment ? segment.engine.open(segment.world, false) : this.runAt(step - 1, null);
        // With actions that wait for events it explains every step by itself.
        mustExplain = run.explaining;
      }
      run.explaining = mustExplain || explaining(step);
      run.advance();
      if (visit(run) === false) return;
    }
  }

  /**
   * Visits the events of steps `from` .. `to` in one go, which is much cheaper than explaining each by itself. Causes in
   * other steps are not resolved.
   */
  visitEvents(from: number, to: number, visit: (step: number, events: readonly TraceEvent[]) => void): void {
    if (from === 0) visit(0, this.replayEvents(0));
    const visitEvents = (run: ClusterRun): undefined => {
      visit(run.step, run.events);
    };
    this.visitRuns(from, to, visitEvents, () => true);
  }

  /** The nearest step after or before `step` of one of these kinds; null when none has been played. */
  nearest(step: number, kinds: readonly StepMarkName[], direction: 1 | -1): number | null {
    let marks = 0;
    for (const kind of kinds) marks |= StepMark[kind];
    return this.index.nearest(step, marks, direction);
  }

  /** The actions that were taken up to and including a step; one that is repeated from its first time on. */
  actionsUntil(step: number): ClusterPlacedAction[] {
    return listTakenActionsUnexpanded(this.getSegment(step).engine.plan, this.worldAt(step).actionsDone);
  }

  private takenUntil(step: number): ClusterPlacedAction[] {
    return listTakenActions(this.getSegment(step).engine.plan, this.worldAt(step).actionsDone);
  }

  /**
   * The run that shares this one up to `step` and goes on with `actions` instead of whatever would have come. What was
   * placed later and not taken yet is left out: whoever acts takes over. What is repeated goes on.
   */
  branch(step: number, actions: readonly ClusterPlacedAction[]): Timeline {
    const isPast = ({ place }: ClusterPlacedAction): boolean =>
      'when' in place || ('atUs' in place ? place.atUs <= this.index.atUs(step) : place.afterStep <= step);
    const off = this.spec.actions.filter((placed) => placed.off === true && isPast(placed));
    return this.branchWithActionList(step, [...this.actionsUntil(step), ...off, ...actions]);
  }

  /** The run that shares this one up to `step`, and after it has only these actions: what was repeated ends there, too. */
  branchWithOnly(step: number, actions: readonly ClusterPlacedAction[]): Timeline {
    return this.branchWithActionList(step, [...this.takenUntil(step), ...actions]);
  }

  /** The run that shares this one up to `step` and follows this list, which holds all that was taken up to there. */
  branchWithActionList(step: number, actions: readonly ClusterPlacedAction[]): Timeline {
    const taken = this.takenUntil(step);
    const engine = createEngine({ ...this.getSegment(step).engine.spec, actions });
    const world: World = { ...this.worldAt(step), actionsDone: computePlanProgress(engine.plan, taken) };
    const sharedSegments = this.segments.filter((segment) => segment.fromStep < step || segment === this.segments[0]);
    const monitor = this.monitorAt(step);
    return new Timeline([...sharedSegments, { fromStep: step, engine, world, mark: monitor.mark() }], monitor, this);
  }

  /** A monitor that knows what was to be known right after `step`: forked at the checkpoint before, and walked on. */
  private monitorAt(step: number): InvariantMonitor {
    const { segment, start } = this.findReplayStart(step);
    const monitor = this.monitor.fork(start.mark);
    const run = segment.engine.open(start.world, false);
    while (run.step < step && run.advance()) monitor.observe(run);
    return monitor;
  }
}
