import type { StoreApi } from 'zustand/vanilla';
import { clamp } from '#base/clamp.ts';
import type { AsyncJob, Job } from '#base/job.ts';
import { US_PER_MS } from '#base/time.ts';
import { runJob, runSlice } from '#scheduler/run-job.ts';
import { type Glide, planGlide } from '#timeline/playback/glide.ts';
import { type DrawnMoment, isInstantDelivery } from '#timeline/playback/message-progress.ts';
import type { Pace } from '#timeline/playback/speed-limits.ts';
import { toCursor } from '#timeline/stop-finder.ts';
import type { SimulationLimit, Timeline } from '#timeline/timeline.ts';
import { getCurrentRun, hasStops } from '../current-run.ts';
import { pacer } from '../run-analysis.ts';
import { getStopFinder } from '../scene/scene-stops.ts';
import type { AppState, AppStore, FrameMotion, RunCursor } from '../types.ts';
import { notifyFrameListeners } from './frame.ts';
import { DEFAULT_SPEED, getFixedSpeed } from './playback-speed.ts';
import { precomputeStepData } from './step-data.ts';

/** Caps a frame's elapsed wall-clock time, so that playback does not jump after the tab was suspended. */
const MAX_FRAME_MS = 100;
/** Wall-clock time that a frame may spend simulating. The clock is checked every `STEPS_PER_BUDGET_CHECK` steps. */
const SIMULATION_BUDGET_PER_FRAME_MS = 15;
export const STEPS_PER_BUDGET_CHECK = 100;

/** Long work that the user is waiting for. The page shows its progress and a button to cancel it. */
interface Task {
  /** Advanced by one slice per frame. Absent for asynchronous work, which `runJob` advances. */
  readonly work?: Job<void, number>;
  /** Aborted when the user cancels the task, or when another task or a cursor change replaces it. */
  readonly controller?: AbortController;
  /** Called only when the user cancels the task. */
  readonly onCancel?: () => void;
}

interface RunningGlide extends Glide {
  readonly from: RunCursor;
  readonly elapsedMs: number;
}

/** Extends the timeline up to the limit, and yields the progress from 0 to 1. */
export function* extendTimeline(timeline: Timeline, limit: SimulationLimit): Job<void, number> {
  const { steps = Infinity, atUs = Infinity } = limit;
  while (timeline.extendTo({ ...limit, maxSteps: STEPS_PER_BUDGET_CHECK }) === STEPS_PER_BUDGET_CHECK) {
    precomputeStepData(timeline);
    yield Math.max(timeline.steps / steps, timeline.endUs / atUs);
  }
}

function* withCallback<Result>(work: Job<Result, number>, onDone: (result: Result) => void): Job<void, number> {
  onDone(yield* work);
}

function toConstantPace(speed: number): Pace {
  return () => speed * US_PER_MS;
}

/** A forecast of the playhead's motion proceeds in intervals of this many wall-clock ms. */
const FORECAST_INTERVAL_MS = 40;

function getPlaybackMotion(pace: Pace, atUs: number): FrameMotion {
  const forecastUs = (ms: number): number => {
    let reachedUs = atUs;
    for (let passed = 0; passed < ms; passed += FORECAST_INTERVAL_MS)
      reachedUs += FORECAST_INTERVAL_MS * pace(reachedUs);
    return reachedUs;
  };
  return { usPerMs: pace(atUs), forecastUs };
}

function getGlideMotion({ momentAt, elapsedMs }: RunningGlide): FrameMotion {
  const forecastUs = (ms: number): number => momentAt(elapsedMs + ms).atUs;
  return { usPerMs: Math.abs(forecastUs(FORECAST_INTERVAL_MS) - forecastUs(0)) / FORECAST_INTERVAL_MS, forecastUs };
}

/** Clamps a cursor to the simulated steps, and its time to the interval between its step and the next. */
export function clampCursorToRun(timeline: Timeline, { step, atUs }: RunCursor): RunCursor {
  const reached = clamp(step, 0, timeline.steps);
  const earliest = timeline.index.atUs(reached);
  const latest = reached < timeline.steps ? timeline.index.atUs(reached + 1) : timeline.nextAtUs;
  return { step: reached, atUs: clamp(atUs, earliest, latest) };
}

/**
 * The exact virtual time, including times between steps. Kept outside the store, so that frames without a step notify
 * only the animated elements. A glide changes only what is drawn: the cursor and `position` are already at its end.
 */
export class Playhead {
  private atUs = 0;
  private glide: RunningGlide | null = null;
  private isSilent = false;
  private task: Task | null = null;
  private readonly api: StoreApi<AppStore>;
  private wake: () => void = () => undefined;
  /** Wall-clock time in ms at which playback last stopped automatically. */
  stoppedMs = -Infinity;
  reducedMotion: () => boolean = () => false;
  /** What playback has advanced beyond `atUs`, less than a microsecond. A slow pace covers no whole one in a frame. */
  private remainderUs = 0;

  constructor(api: StoreApi<AppStore>) {
    this.api = api;
  }

  /** Follows the store's cursor. Returns a function that stops this and returns the playhead to its initial state. */
  start(): () => void {
    const unsubscribe = this.api.subscribe((state, before) => {
      if (!state.playing) this.remainderUs = 0;
      if (state.playing !== before.playing || state.cursor !== before.cursor || state.branchId !== before.branchId) {
        if (state.cursor !== before.cursor) this.atUs = state.cursor.atUs;
        this.setGlide(null);
        this.notifyListeners();
        if (this.isMoving) this.wake();
      }
    });

    return () => {
      unsubscribe();
      this.dropTask();
      this.atUs = 0;
      this.remainderUs = 0;
      this.glide = null;
      this.stoppedMs = -Infinity;
      this.wake = () => undefined;
      this.reducedMotion = () => false;
    };
  }

  /** Registers the callback that restarts the frame loop. */
  onWake(wake: () => void): void {
    this.wake = wake;
  }

  get isMoving(): boolean {
    return this.glide !== null || this.task !== null || this.api.getState().playing;
  }

  get displayUs(): number {
    return this.atUs;
  }

  /** Returns the exact cursor position, to the microsecond, without side effects. */
  position(): RunCursor {
    const { cursor } = this.api.getState();
    return this.atUs <= cursor.atUs ? cursor : { step: cursor.step, atUs: this.atUs };
  }

  /** Plays the way from another moment of the run to the cursor. Playback waits meanwhile. */
  glideFrom(from: RunCursor, durationMs?: number): void {
    const glide = this.reducedMotion() ? null : planGlide(this.timeline(), from, this.position(), durationMs);
    if (glide === null) return;
    this.setGlide({ ...glide, from, elapsedMs: 0 });
    this.notifyListeners();
    this.wake();
  }

  /** Draws one frame after `change`, and none during it, so that a glide's end is not drawn before its start. */
  withoutFrames(change: () => void): void {
    const wasSilent = this.isSilent;
    this.isSilent = true;
    try {
      change();
    } finally {
      this.isSilent = wasSilent;
    }
    this.notifyListeners();
  }

  /** Starts a time-sliced seek to a distant step, or only as far as `untilUs`. */
  playTo(goal: RunCursor, offsetUs = 0, untilUs = Infinity): void {
    const timeline = this.timeline();
    const seek = extendTimeline(timeline, { steps: goal.step, atUs: untilUs });
    this.startTask({
      work: withCallback(seek, () => this.finishLongSeek(goal, offsetUs)),
      onCancel: () => this.finishLongSeek({ step: timeline.steps, atUs: 0 }, 0),
    });
  }

  /**
   * Runs work that yields its progress from 0 to 1. If the first slice does not finish it, it continues as a task with
   * one slice per frame. `onDone` is not called if the task is cancelled.
   */
  runTask<Result>(work: Job<Result, number>, onDone: (result: Result) => void): void {
    const whole = withCallback(work, onDone);
    if (runSlice(whole, SIMULATION_BUDGET_PER_FRAME_MS).done !== true) this.startTask({ work: whole });
  }

  /** Like `runTask`, for work that may await its input. Resolves to undefined if the task is cancelled. */
  async runAsyncTask<Result>(
    work: Job<Result, number | undefined> | AsyncJob<Result, number | undefined>,
  ): Promise<Result | undefined> {
    const controller = new AbortController();
    const task: Task = { controller };
    const onProgress = (progress: number | undefined): void => {
      // The work has only let the page render.
      if (progress === undefined) return;
      if (this.task !== task) this.startTask(task);
      this.api.setState({ progress });
    };
    try {
      return await runJob(work, { signal: controller.signal, sliceMs: SIMULATION_BUDGET_PER_FRAME_MS, onProgress });
    } finally {
      if (this.task === task) this.dropTask();
    }
  }

  /** Cancels the running task and keeps what it has done so far. */
  stopTask(): void {
    const { task } = this;
    this.dropTask();
    task?.onCancel?.();
  }

  private startTask(task: Task): void {
    this.settle();
    this.task?.controller?.abort();
    this.task = task;
    this.api.setState({ playing: false, hasStepped: false, progress: 0 });
    this.wake();
  }

  private dropTask(): void {
    if (this.task === null) return;
    this.task.controller?.abort();
    this.task = null;
    this.api.setState({ progress: null });
  }

  private advanceTask(task: Task): void {
    if (task.work === undefined) return;
    const next = runSlice(task.work, SIMULATION_BUDGET_PER_FRAME_MS);
    // The task may have started another one when it finished.
    if (this.task !== task) return;
    if (next.done === true) this.task = null;
    this.api.setState((state) => ({ progress: next.done === true ? null : next.value, revision: state.revision + 1 }));
  }

  private finishLongSeek(goal: RunCursor, offsetUs: number): void {
    const timeline = this.timeline();
    const stepAtUs = timeline.index.atUs(Math.min(goal.step, timeline.steps));
    const cursor = clampCursorToRun(timeline, { step: goal.step, atUs: Math.max(goal.atUs, stepAtUs + offsetUs) });
    this.atUs = cursor.atUs;
    this.api.setState((state) => ({ cursor, revision: state.revision + 1 }));
  }

  /** Completes any glide and returns the exact cursor. Call this before changing the cursor. */
  settle(): RunCursor {
    if (this.glide !== null) {
      this.setGlide(null);
      this.notifyListeners();
    }
    return this.position();
  }

  /** Resynchronizes with the store's cursor after it was set elsewhere, cancelling any animation or task. */
  refresh(): void {
    this.setGlide(null);
    this.dropTask();
    this.atUs = this.api.getState().cursor.atUs;
    this.notifyListeners();
  }

  /** Advances by one frame of `elapsedMs` wall-clock milliseconds. */
  frame(elapsedMs: number): void {
    const ms = Math.min(elapsedMs, MAX_FRAME_MS);
    if (this.task !== null) this.advanceTask(this.task);
    else if (this.glide !== null) this.advanceGlide(this.glide, ms);
    else if (this.api.getState().playing) this.advancePlayback(ms);
  }

  private advanceGlide(glide: RunningGlide, ms: number): void {
    const elapsedMs = glide.elapsedMs + ms;
    this.setGlide(elapsedMs < glide.durationMs ? { ...glide, elapsedMs } : null);
    this.notifyListeners();
  }

  /** Like the cursor during playback, the store's `glide` changes only with the step. */
  private setGlide(glide: RunningGlide | null): void {
    this.glide = glide;
    const stored = this.api.getState().glide;
    if (glide === null) {
      if (stored !== null) this.api.setState({ glide: null });
      return;
    }

    const { from } = glide;
    const { step, atUs } = glide.momentAt(glide.elapsedMs);
    if (stored?.from !== from || stored.drawn.step !== step)
      this.api.setState({ glide: { from, drawn: { step, atUs } } });
  }

  private advancePlayback(ms: number): void {
    const goalUs = this.getFrameGoalUs(ms);
    // If the frame's budget does not suffice, later frames do the rest.
    runSlice(extendTimeline(this.timeline(), { atUs: goalUs }), SIMULATION_BUDGET_PER_FRAME_MS);

    const instant = this.findInstantDelivery(goalUs);
    if (instant === null) return this.playUpTo(goalUs);
    this.withoutFrames(() => {
      this.playUpTo(instant.atUs);
      if (this.position().step > instant.step) this.glideFrom(instant);
    });
  }

  /** Returns the moment before the next delivery that no speed can show. A fixed speed has no time to spare for it. */
  private findInstantDelivery(goalUs: number): RunCursor | null {
    const state = this.api.getState();
    if (getFixedSpeed(state) !== null) return null;

    const timeline = this.timeline();
    const lastStep = timeline.index.stepAt(goalUs);
    for (let { step } = state.cursor; step < lastStep; step++)
      if (isInstantDelivery(timeline, step + 1)) return { step, atUs: timeline.index.atUs(step) };
    return null;
  }

  /** Moves the cursor to a time, or pauses at the first reason to do so. */
  private playUpTo(goalUs: number): void {
    const { cursor } = this.api.getState();
    const timeline = this.timeline();

    const broken = timeline.violations.find((violation) => violation.step > cursor.step && violation.atUs <= goalUs);
    if (broken !== undefined && !expectsViolations(this.api.getState())) {
      this.stopAt({ step: broken.step, atUs: broken.atUs });
      return;
    }

    const hit = this.findNextBreakpointHit(goalUs);
    if (hit !== null) {
      this.stopAt(hit, true);
      this.announceBreakpoint();
      return;
    }

    const { playUntil } = this.api.getState();
    const stop = this.findNextStop(goalUs);
    // Pause where the question's answer is revealed (`playUntil`), unless a scene stop comes first.
    if (playUntil !== null && playUntil.atUs <= goalUs && (stop === null || playUntil.step <= stop.step)) {
      this.stopAt(playUntil);
      return;
    }
    if (stop !== null) {
      this.stopAt(stop);
      return;
    }

    if (timeline.isFull && timeline.endUs <= goalUs) {
      this.stopAt({ step: timeline.steps, atUs: timeline.endUs });
      return;
    }

    const step = timeline.index.stepAt(goalUs);
    this.atUs = timeline.nextAtUs <= goalUs ? timeline.index.atUs(step) : goalUs;
    if (step === cursor.step) this.notifyListeners();
    else this.api.setState((state) => ({ cursor: { step, atUs: this.atUs }, revision: state.revision + 1 }));
  }

  private getPace(): Pace {
    const pace = this.getUsualPace();
    return this.api.getState().isReplaying ? (atUs) => pace(atUs) / 2 : pace;
  }

  private getUsualPace(): Pace {
    const speed = getFixedSpeed(this.api.getState());
    if (speed !== null) return toConstantPace(speed);
    const { step, atUs } = this.position();
    return pacer.peek()?.getPacer(this.timeline()).getPace(step, atUs) ?? toConstantPace(DEFAULT_SPEED);
  }

  private getFrameGoalUs(ms: number): number {
    const pace = this.getPace();
    const advanceUs = this.remainderUs + ms * pace(this.atUs);
    this.remainderUs = advanceUs - Math.round(advanceUs);
    return this.atUs + Math.round(advanceUs);
  }

  /** Returns the earliest breakpoint hit up to `goalUs`, or null. */
  private findNextBreakpointHit(goalUs: number): RunCursor | null {
    const { breakpoints, cursor } = this.api.getState();
    const timeline = this.timeline();
    let first: number | null = null;
    for (const { isOn, pausesPlayback, firstStop } of breakpoints) {
      const to: number = first === null ? timeline.index.stepAt(goalUs) : first - 1;
      if (isOn && pausesPlayback(this.api.getState())) first = firstStop(timeline, cursor.step + 1, to) ?? first;
    }
    return first === null ? null : { step: first, atUs: timeline.index.atUs(first) };
  }

  /** Names the first breakpoint that stops at the cursor. */
  announceBreakpoint(): void {
    const { breakpoints, cursor } = this.api.getState();
    breakpoints
      .find(({ isOn, firstStop }) => isOn && firstStop(this.timeline(), cursor.step, cursor.step) !== null)
      ?.announce();
  }

  /** Returns the next scene stop up to `goalUs`, or null. */
  private findNextStop(goalUs: number): RunCursor | null {
    const state = this.api.getState();
    if (!hasStops(state)) return null;
    const stop = getStopFinder(state).nearest(this.position(), 1);
    return stop !== null && stop.atUs <= goalUs ? toCursor(stop) : null;
  }

  /** Pauses playback at the cursor: for a violation, a breakpoint, a scene stop or the run's size limit. */
  private stopAt(cursor: RunCursor, hasStepped = false): void {
    this.stoppedMs = performance.now();
    this.atUs = cursor.atUs;
    this.api.setState((state) => ({
      cursor,
      hasStepped,
      playing: false,
      playUntil: null,
      revision: state.revision + 1,
    }));
  }

  private timeline(): Timeline {
    const { branches, branchId } = this.api.getState();
    const branch = branches.find((other) => other.id === branchId);
    if (branch === undefined) throw new Error(`there is no branch ${branchId}`);
    return branch.timeline;
  }

  private notifyListeners(): void {
    if (this.isSilent) return;
    const { glide } = this;
    const timeline = this.timeline();
    const { step, atUs, towardsNext }: DrawnMoment = glide?.momentAt(glide.elapsedMs) ?? this.position();

    let motion: FrameMotion | null = null;
    if (glide !== null) motion = getGlideMotion(glide);
    else if (this.api.getState().playing) motion = getPlaybackMotion(this.getPace(), atUs);
    notifyFrameListeners({ timeline, world: timeline.worldAt(step), displayUs: atUs, towardsNext, motion });
  }
}

/** Whether playback goes on past a violation. It does in a task with a broken rule, where the violation is the aim. */
function expectsViolations(state: AppState): boolean {
  return getCurrentRun(state).kind === 'task' && state.scenario.broken !== undefined;
}

/** The app's store, with the playhead that moves its cursor. */
export type AppStoreApi = StoreApi<AppStore> & { readonly playhead: Playhead };
