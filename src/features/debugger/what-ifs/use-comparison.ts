import { useEffect, useMemo, useState, useSyncExternalStore } from 'react';
import { US_PER_SECOND } from '#base/time.ts';
import { subscribeFrame } from '#page/store/playback/frame.ts';
import { appStore, currentTimeline } from '#page/store/store.ts';
import type { Branch } from '#page/store/types.ts';
import { refreshViews } from '#page/store/view/page-actions.ts';
import { markFirstDifference } from '#page/store/view/view-actions.ts';
import { DifferenceFinder, type FirstDifference, findMatchingStep } from '#timeline/editing/comparison.ts';
import { getSettledUs } from '#timeline/playback/look-ahead.ts';
import { findScriptEnd } from '#timeline/source-map.ts';
import type { Timeline } from '#timeline/timeline.ts';

/** Work per task, in steps. Comparing encodes both worlds, so it is much slower than simulating. */
const SIMULATED_STEPS_PER_TASK = 500;
const COMPARED_STEPS_PER_TASK = 20;
/** A comparison looks at most this far beyond what has been played. */
const MAX_AHEAD_US = 10 * US_PER_SECOND;
/** Minimum wall-clock time between two renders during playback. */
const PLAYBACK_INTERVAL_MS = 100;

/** Returns the step of a run at the current run's moment, as far as it is simulated. */
export function getBesideStep(beside: Timeline): number {
  const { step, atUs } = appStore.playhead.position();
  const state = appStore.getState();
  const branch = state.branches.find(({ timeline }) => timeline === beside);
  beside.extendTo({ atUs, maxSteps: SIMULATED_STEPS_PER_TASK });
  const matching = findMatchingStep(currentTimeline(state), step, atUs, beside);
  return branch === undefined ? matching : Math.min(matching, getLastComparedStep(branch));
}

/** A version of a script ends with its last line. */
export function getLastComparedStep({ timeline, parent }: Branch): number {
  return (parent === null ? findScriptEnd(timeline.spec) : null) ?? Infinity;
}

/** Follows the cursor in the run beside the current one. Playback pauses at its violations, too. */
export function useBesideStep(beside: Timeline): number {
  const { subscribe, getSnapshot } = useMemo(() => followBeside(beside), [beside]);
  return useSyncExternalStore(subscribe, getSnapshot);
}

function followBeside(timeline: Timeline) {
  let drawn = getBesideStep(timeline);

  const subscribe = (onChange: () => void): (() => void) => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let wasPlaying = false;
    const update = (): void => {
      timer = undefined;
      const step = getBesideStep(timeline);
      const before = drawn;
      drawn = step;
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

interface DifferenceSearch {
  readonly found: FirstDifference | null;
  /** True until a difference is found or both runs have been compared to their ends once. */
  readonly isSearching: boolean;
}

/** Simulates both runs equally far, until both have settled, and looks for their first difference, which it also puts on the timeline bar. */
export function useFirstDifference([first, second]: readonly [Branch, Branch]): DifferenceSearch {
  const a = first.timeline;
  const b = second.timeline;
  const sharedStep = second.parent === first.id ? second.forkStep : 0;
  const endOfA = getLastComparedStep(first);
  const endOfB = getLastComparedStep(second);
  const areScripts = endOfA !== Infinity && endOfB !== Infinity;
  const finder = useMemo(() => new DifferenceFinder(a, b, sharedStep), [a, b, sharedStep]);
  const [, setFound] = useState<FirstDifference | null>(null);
  const [finishedFinder, setFinishedFinder] = useState<DifferenceFinder | null>(null);

  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const settledUs = Math.min(Math.max(getSettledUs(a), getSettledUs(b)), Math.max(a.endUs, b.endUs) + MAX_AHEAD_US);
    const work = (): void => {
      const limit = { atUs: Math.max(a.endUs, b.endUs, settledUs), maxSteps: SIMULATED_STEPS_PER_TASK };
      const extend = (run: Timeline, end: number): number =>
        run.extendTo(areScripts ? { steps: end, maxSteps: SIMULATED_STEPS_PER_TASK } : limit);
      const hasGrown = extend(a, endOfA) + extend(b, endOfB) > 0;
      const hasMore = finder.advance(COMPARED_STEPS_PER_TASK);
      timer = hasGrown || hasMore ? setTimeout(work) : undefined;
      setFound(finder.found);
      if (timer === undefined) setFinishedFinder(finder);
      markFirstDifference(finder.found?.atUs ?? null);
      if (hasGrown) refreshViews();
    };
    timer = setTimeout(work);
    const unsubscribe = appStore.subscribe(({ revision }, before) => {
      if (revision !== before.revision && finder.found === null) timer ??= setTimeout(work);
    });
    return () => {
      unsubscribe();
      clearTimeout(timer);
      markFirstDifference(null);
    };
  }, [finder, a, b, areScripts, endOfA, endOfB]);

  return { found: finder.found, isSearching: finder.found === null && finishedFinder !== finder };
}
