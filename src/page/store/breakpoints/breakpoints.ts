import type { Job } from '#base/job.ts';
import { getTexts } from '#texts/index.ts';
import type { UncheckedSteps } from '#timeline/line-target.ts';
import type { QueryHit } from '#timeline/query-scan.ts';
import { Timeline } from '#timeline/timeline.ts';
import { hasStops } from '../current-run.ts';
import { extendTimeline } from '../playback/playhead.ts';
import { currentTimeline, isPresentationMode } from '../selectors.ts';
import { appStore } from '../store.ts';
import type { AppState, Breakpoint, BreakpointTrigger } from '../types.ts';
import { isDebuggerShown } from '../view/pane-choice.ts';

/** Where a breakpoint was set. */
interface BreakpointOrigin {
  readonly runId: number;
  readonly isPresenting: boolean;
}

function getCurrentOrigin(): BreakpointOrigin {
  const state = appStore.getState();
  return { runId: state.runId, isPresenting: isPresentationMode(state) };
}

/** Creates a breakpoint. By default it is enabled and stops at every hit. */
export function createBreakpoint(
  trigger: BreakpointTrigger,
  isOn = true,
  fromHit = 1,
  origin = getCurrentOrigin(),
): Breakpoint {
  // A breakpoint that is left over must not interrupt a lecture, or a scene in which it is out of sight.
  const pausesPlayback = (state: AppState): boolean => {
    if (isPresentationMode(state)) return origin.isPresenting && state.runId === origin.runId;
    return state.runId === origin.runId || !hasStops(state) || isDebuggerShown(state);
  };

  return {
    trigger,
    isOn,
    fromHit,
    firstStop: (timeline, from, to) => findBreakpointHits(timeline, { trigger, fromHit }, from, to)[0]?.step ?? null,
    pausesPlayback,
    announce: () => announceHit(trigger),
  };
}

/** Says which breakpoint has paused the run. The notice goes when the run moves on. */
function announceHit(trigger: BreakpointTrigger): void {
  const state = appStore.getState();
  const timeline = currentTimeline(state);
  const { step } = state.cursor;

  const holds = (): boolean => {
    const now = appStore.getState();
    return !now.playing && now.cursor.step === step && currentTimeline(now) === timeline;
  };
  const text = getTexts(state.language).dialogs.breakpoints.paused(trigger.getLabel(state), trigger.describeHit(state));
  state.setNotice({ kind: 'info', text, holds });
}

/**
 * Returns the hits in steps `from` to `to` at which a breakpoint stops. A hit count requires one scan of all earlier
 * steps.
 */
function findBreakpointHits(
  timeline: Timeline,
  { trigger, fromHit }: Pick<Breakpoint, 'trigger' | 'fromHit'>,
  from: number,
  to: number,
  unchecked?: UncheckedSteps,
): readonly QueryHit[] {
  if (trigger.findReasonIfOff?.(appStore.getState())) return [];

  const hits = trigger.findHits(timeline, from, to, unchecked);
  if (fromHit <= 1) return hits;

  const scan = trigger.getScan(timeline);
  scan.scanTo(to);
  return scan.hits.slice(fromHit - 1).filter(({ step }) => step >= from && step <= to);
}

function getBatchSize(breakpoints: readonly Breakpoint[]): number {
  return Math.min(...breakpoints.map(({ trigger }) => trigger.batchSize));
}

/** Counts the hits up to `step` for the breakpoints that skip their first hits. */
function* countHits(timeline: Timeline, breakpoints: readonly Breakpoint[], step: number): Job<void, number> {
  for (const { trigger, fromHit } of breakpoints) {
    if (fromHit > 1) for (const _ of trigger.getScan(timeline).scanIncrementally(step)) yield 0;
  }
}

/**
 * Finds the first step after `start` at which one of the breakpoints stops. Beyond the run's end, it looks at most
 * `ahead` of `start`. A timeline cannot shrink, so that search runs on a copy, and the run grows only up to the hit.
 */
export function* findNextBreakpointHit(
  timeline: Timeline,
  breakpoints: readonly Breakpoint[],
  start: number,
  ahead: { readonly us: number; readonly steps: number },
  unchecked?: UncheckedSteps,
): Job<number | null, number> {
  const end = timeline.steps;
  const limit = { atUs: timeline.index.atUs(Math.min(start, end)) + ahead.us, steps: start + ahead.steps };

  const known = yield* searchForward(
    timeline,
    breakpoints,
    start,
    { ...limit, steps: Math.min(end, limit.steps) },
    unchecked,
  );
  if (known !== null || limit.steps <= end) return known;

  const copy = Timeline.of(timeline.spec);
  for (const _ of extendTimeline(copy, { steps: end })) yield 0;
  const found = yield* searchForward(copy, breakpoints, end, limit, unchecked);

  if (found !== null) for (const _ of extendTimeline(timeline, { steps: found })) yield 1;
  return found;
}

function* searchForward(
  timeline: Timeline,
  breakpoints: readonly Breakpoint[],
  start: number,
  { atUs, steps }: { readonly atUs: number; readonly steps: number },
  unchecked: UncheckedSteps | undefined,
): Job<number | null, number> {
  const batchSize = getBatchSize(breakpoints);
  yield* countHits(timeline, breakpoints, start);

  for (let searched = start; ; searched += batchSize) {
    const goal = Math.min(steps, searched + batchSize);
    timeline.extendTo({ atUs, steps: goal });
    const to = Math.min(timeline.steps, goal);

    const found = breakpoints.flatMap(
      (each) => findBreakpointHits(timeline, each, searched + 1, to, unchecked)[0]?.step ?? [],
    );
    if (found.length > 0) return Math.min(...found);
    if (to < searched + batchSize) return null;
    yield (to - start) / (steps - start);
  }
}

/** Finds the last step before `start` at which one of the breakpoints stops. */
export function* findPreviousBreakpointHit(
  timeline: Timeline,
  breakpoints: readonly Breakpoint[],
  start: number,
  unchecked?: UncheckedSteps,
): Job<number | null, number> {
  const batchSize = getBatchSize(breakpoints);
  yield* countHits(timeline, breakpoints, start - 1);
  for (let to = start - 1; to >= 0; to -= batchSize) {
    const from = Math.max(0, to - batchSize + 1);
    const found = breakpoints.flatMap((breakpoint) => findBreakpointHits(timeline, breakpoint, from, to, unchecked));
    if (found.length > 0) return Math.max(...found.map(({ step }) => step));
    if (from > 0) yield 1 - from / start;
  }
  return null;
}
