import { useEffect, useMemo, useState, useSyncExternalStore } from 'react';
import { DifferenceFinder, type FirstDifference, findMatchingStep } from '../../run/timeline/comparison.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import type { RenderedStep } from '../controls/displayed-step.ts';
import { subscribeFrame } from '../store/frame.ts';
import { appStore, currentTimeline } from '../store/store.ts';
import type { Branch } from '../store/types.ts';

/** Work per task, in steps. Comparing encodes both worlds, so it is much slower than simulating. */
const SIMULATED_STEPS_PER_TASK = 500;
const COMPARED_STEPS_PER_TASK = 20;
/** Minimum wall-clock time between two renders during playback, as for the current run's picture. */
const PLAYBACK_INTERVAL_MS = 30;

/** Returns the step of a run at the current run's moment, as far as it is simulated. */
export function getBesideStep(beside: Timeline): number {
  const { step, atUs } = appStore.playhead.position();
  beside.extendTo({ atUs, maxSteps: SIMULATED_STEPS_PER_TASK });
  return findMatchingStep(currentTimeline(appStore.getState()), step, atUs, beside);
}

/** Follows the cursor in the run beside the current one. Playback pauses at its violations, too. */
export function useBesideStep(beside: Timeline): RenderedStep {
  const { subscribe, getSnapshot } = useMemo(() => followBeside(beside), [beside]);
  return useSyncExternalStore(subscribe, getSnapshot);
}

function followBeside(timeline: Timeline) {
  const read = (step: number): RenderedStep => ({ timeline, step, world: timeline.worldAt(step) });
  let drawn = read(getBesideStep(timeline));
  const subscribe = (onChange: () => void): (() => void) => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let wasPlaying = false;
    const update = (): void => {
      timer = undefined;
      const step = getBesideStep(timeline);
      const before = drawn.step;
      if (step !== before) drawn = read(step);
      onChange();
      const { playing, seekTime } = appStore.getState();
      const broken = timeline.violations.find((violation) => before < violation.step && violation.step <= step);
      if (playing && wasPlaying && broken !== undefined) seekTime(broken.atUs);
      else if (timeline.nextAtUs <= appStore.playhead.displayUs && !timeline.isFull) timer ??= setTimeout(update);
    };
    const unsubscribe = subscribeFrame(() => {
      wasPlaying = appStore.getState().playing;
      if (wasPlaying) timer ??= setTimeout(update, PLAYBACK_INTERVAL_MS);
      else {
        clearTimeout(timer);
        update();
      }
    });
    return () => {
      unsubscribe();
      clearTimeout(timer);
    };
  };
  return { subscribe, getSnapshot: () => drawn };
}

/** Simulates both runs equally far and looks for their first difference, which it also puts on the timeline bar. */
export function useFirstDifference([first, second]: readonly [Branch, Branch]): FirstDifference | null {
  const a = first.timeline;
  const b = second.timeline;
  const sharedStep = second.parent === first.id ? second.forkStep : 0;
  const finder = useMemo(() => new DifferenceFinder(a, b, sharedStep), [a, b, sharedStep]);
  const [, setFound] = useState<FirstDifference | null>(null);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const work = (): void => {
      const current = currentTimeline(appStore.getState());
      const { steps } = current;
      const limit = { atUs: Math.max(a.endUs, b.endUs), maxSteps: SIMULATED_STEPS_PER_TASK };
      const hasGrown = a.extendTo(limit) + b.extendTo(limit) > 0;
      const hasMore = finder.advance(COMPARED_STEPS_PER_TASK);
      timer = hasGrown || hasMore ? setTimeout(work) : undefined;
      setFound(finder.found);
      appStore.setState({ firstDifferenceUs: finder.found?.atUs ?? null });
      if (current.steps > steps) appStore.setState(({ revision }) => ({ revision: revision + 1 }));
    };
    timer = setTimeout(work);
    const unsubscribe = appStore.subscribe(({ revision }, before) => {
      if (revision !== before.revision && finder.found === null) timer ??= setTimeout(work);
    });
    return () => {
      unsubscribe();
      clearTimeout(timer);
      appStore.setState({ firstDifferenceUs: null });
    };
  }, [finder, a, b]);
  return finder.found;
}
