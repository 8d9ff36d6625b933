import type { StoreApi } from 'zustand/vanilla';
import { clamp } from '../../base/clamp.ts';
import { US_PER_MS } from '../../base/time.ts';
import type { AsyncWork, Work } from '../../base/work.ts';
import type { Pace } from '../../run/story/pace.ts';
import { toCursor } from '../../run/timeline/stop-finder.ts';
import type { SimulationLimit, Timeline } from '../../run/timeline/timeline.ts';
import { runSlice, runWork } from '../../scheduler/run-work.ts';
import { getCurrentRun, hasStops } from './current-run.ts';
import { notifyFrameListeners } from './frame.ts';
import { DEFAULT_SPEED, getFixedSpeed } from './playback-speed.ts';
import { getStopFinder } from './scene-stops.ts';
import { precomputeStepData } from './step-data.ts';
import type { AppState, AppStore, RunCursor } from './types.ts';

/** Duration of the animation for a single manual step, in wall-clock milliseconds. */
const GLIDE_MS = 320;
/** Caps a frame's elapsed wall-clock time, so that playback does not jump after the tab was suspended. */
const MAX_FRAME_MS = 100;
/** Wall-clock time that a frame may spend simulating. The clock is checked every `STEPS_PER_BUDGET_CHECK` steps. */
const SIMULATION_BUDGET_PER_FRAME_MS = 15;
export const STEPS_PER_BUDGET_CHECK = 100;

/** Long work that the user is waiting for. The page shows its progress and a button to cancel it. */
interface Task {
  /** Advanced by one slice per frame. Absent for asynchronous work, which `runWork` advances. */
  readonly work?: Work<void, number>;
  /** Aborted when the user cancels the task, or when another task or a cursor change replaces it. */
  readonly controller?: AbortController;
  /** Called only when the user cancels the task. */
  readonly onCancel?: () => void;
}

interface Glide {
  readonly toStep: number;
  readonly fromUs: number;
  readonly toUs: number;
  readonly elapsedMs: number;
}

/** Extends the timeline up to the limit, and yields the progress from 0 to 1. */
export function* extendTimeline(timeline: Timeline, limit: SimulationLimit): Work<void, number> {
  const { steps = Infinity, atUs = Infinity } = limit;
  while (timeline.extendTo({ ...limit, maxSteps: STEPS_PER_BUDGET_CHECK }) === STEPS_PER_BUDGET_CHECK) {
    precomputeStepData(timeline);
    yield Math.max(timeline.steps / steps, timeline.endUs / atUs);
  }
}

function* withCallback<Result>(work: Work<Result, number>, onDone: (result: Result) => void): Work<void, number> {
  onDone(yield* work);
}

function toConstantPace(speed: number): Pace {
  return { usPerMs: speed * US_PER_MS, untilUs: Infinity };
}

/** Clamps a cursor to the simulated steps, and its time to the interval between its step and the next. */
export function clampCursorToRun(timeline: Timeline, { step, atUs }: RunCursor): RunCursor {
  const reached = clamp(step, 0, timeline.steps);
  const earliest = timeline.index.atUs(reached);
  const latest = reached < timeline.steps ? timeline.index.atUs(reached + 1) : timeline.nextAtUs;
  return { step: reached, atUs: clamp(atUs, earliest, latest) };
}

/**
 * The exact virtual time being displayed, including times between steps. Kept outside the store, so that frames without
 * a step notify only the animated elements.
 */
export class Playhead {
  private atUs = 0;
  private glide: Glide | null = null;
  private task: Task | null = null;
  private readonly api: StoreApi<AppStore>;
  private wake: () => void = () => undefined;
  /** Wall-clock time in ms at which playback last stopped automatically. */
  stoppedMs = -Infinity;
  reducedMotion: () => boolean = () => false;
  /** Replaced once the story has loaded (scene/narration.ts). */
  getAutomaticPace: (timeline: Timeline, position: RunCursor) => Pace = () => toConstantPace(DEFAULT_SPEED);
  /** What playback has advanced beyond `atUs`, less than a microsecond. A slow pace covers no whole one in a frame. */
  private remainderUs = 0;

  constructor(api: StoreApi<AppStore>) {
    this.api = api;
    api.subscribe((state, before) => {
      if (state.playing !== before.playing || state.cursor !== before.cursor || state.branchId !== before.branchId) {
        if (state.cursor !== before.cursor && state.cursor.atUs !== this.atUs && this.glide === null) {
          this.atUs = state.cursor.atUs;
        }
        this.notifyListeners();
        if (this.isMoving) this.wake();
      }
    });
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

  /** Starts a short animation to a step that has already been simulated. */
  glideTo(step: number): void {
    const timeline = this.timeline();
    const toUs = timeline.index.atUs(step);
    if (this.reducedMotion() || toUs === this.atUs) {
      this.setCursor({ step, atUs: toUs });
      return;
    }
    this.glide = { toStep: step, fromUs: this.atUs, toUs, elapsedMs: 0 };
    this.wake();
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
  runTask<Result>(work: Work<Result, number>, onDone: (result: Result) => void): void {
    const whole = withCallback(work, onDone);
    if (runSlice(whole, SIMULATION_BUDGET_PER_FRAME_MS).done !== true) this.startTask({ work: whole });
  }

  /** Like `runTask`, for work that may await its input. Resolves to undefined if the task is cancelled. */
  async runAsyncTask<Result>(work: Work<Result, number> | AsyncWork<Result, number>): Promise<Result | undefined> {
    const controller = new AbortController();
    const task: Task = { controller };
    const onProgress = (progress: number): void => {
      if (this.task !== task) this.startTask(task);
      this.api.setState({ progress });
    };
    try {
      return await runWork(work, { signal: controller.signal, sliceMs: SIMULATION_BUDGET_PER_FRAME_MS, onProgress });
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

  /** Completes any running animation and returns the exact cursor. Call this before changing the cursor. */
  settle(): RunCursor {
    if (this.glide !== null) this.setCursor({ step: this.glide.toStep, atUs: this.glide.toUs });
    return this.position();
  }

  /** Resynchronizes with the store's cursor after it was set elsewhere, cancelling any animation or task. */
  refresh(): void {
    this.glide = null;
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

  private advanceGlide(glide: Glide, ms: number): void {
    const elapsedMs = glide.elapsedMs + ms;
    if (elapsedMs >= GLIDE_MS) {
      this.setCursor({ step: glide.toStep, atUs: glide.toUs });
      return;
    }
    const remaining = 1 - elapsedMs / GLIDE_MS;
    this.glide = { ...glide, elapsedMs };
    this.atUs = glide.toUs - Math.round((glide.toUs - glide.fromUs) * remaining * remaining * remaining);
    this.notifyListeners();
  }

  private advancePlayback(ms: number): void {
    const { cursor } = this.api.getState();
    const timeline = this.timeline();
    const goalUs = this.getFrameGoalUs(ms);
    // If the frame's budget does not suffice, later frames do the rest.
    runSlice(extendTimeline(timeline, { atUs: goalUs }), SIMULATION_BUDGET_PER_FRAME_MS);

    const broken = timeline.violations.find((violation) => violation.step > cursor.step && violation.atUs <= goalUs);
    if (broken !== undefined && !expectsViolations(this.api.getState())) {
      this.stopAt({ step: broken.step, atUs: broken.atUs });
      return;
    }

    const hit = this.findNextBreakpointHit(goalUs);
    if (hit !== null) {
      this.stopAt(hit, true);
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

  private getFrameGoalUs(ms: number): number {
    const speed = getFixedSpeed(this.api.getState());
    const { usPerMs, untilUs } =
      speed === null ? this.getAutomaticPace(this.timeline(), this.position()) : toConstantPace(speed);
    const advanceUs = this.remainderUs + ms * usPerMs;
    this.remainderUs = advanceUs - Math.round(advanceUs);
    return Math.min(this.atUs + Math.round(advanceUs), untilUs);
  }

  /** Returns the earliest breakpoint hit up to `goalUs`, or null. */
  private findNextBreakpointHit(goalUs: number): RunCursor | null {
    const { breakpoints, cursor } = this.api.getState();
    const timeline = this.timeline();
    let first: number | null = null;
    for (const { isOn, firstStop } of breakpoints) {
      const to: number = first === null ? timeline.index.stepAt(goalUs) : first - 1;
      if (isOn) first = firstStop(timeline, cursor.step + 1, to) ?? first;
    }
    return first === null ? null : { step: first, atUs: timeline.index.atUs(first) };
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

  private setCursor(cursor: RunCursor): void {
    this.glide = null;
    this.atUs = cursor.atUs;
    this.api.setState((state) => ({ cursor, revision: state.revision + 1 }));
  }

  private timeline(): Timeline {
    const { branches, branchId } = this.api.getState();
    const branch = branches.find((other) => other.id === branchId);
    if (branch === undefined) throw new Error(`there is no branch ${branchId}`);
    return branch.timeline;
  }

  private notifyListeners(): void {
    const { cursor } = this.api.getState();
    notifyFrameListeners({ world: this.timeline().worldAt(cursor.step), displayUs: this.atUs });
  }
}

/** In a task with a broken rule the violation is the aim, so playback does not pause at it. */
function expectsViolations(state: AppState): boolean {
  return getCurrentRun(state).kind === 'task' && state.scenario.broken !== undefined;
}
