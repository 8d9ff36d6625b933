import { useEffect, useMemo, useState, useSyncExternalStore } from 'react';
import type { Job } from '#base/job.ts';
import { US_PER_SECOND } from '#base/time.ts';
import { subscribeFrame } from '#page/store/playback/frame.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import type { Branch } from '#page/store/types.ts';
import { refreshViews } from '#page/store/view/page-actions.ts';
import { markFirstDifference } from '#page/store/view/view-actions.ts';
import { delay, runJob } from '#scheduler/run-job.ts';
import { DifferenceFinder, type FirstDifference, findMatchingStep } from '#timeline/editing/comparison.ts';
import { getSettledUs } from '#timeline/playback/look-ahead.ts';
import { findScriptEnd } from '#timeline/source-map.ts';
import type { Timeline } from '#timeline/timeline.ts';

type BranchPair = readonly [Branch, Branch];

/** The work between two yields, in steps. Comparing encodes both worlds, so it is much slower than simulating. */
const SIMULATED_STEPS_PER_BATCH = 500;
const COMPARED_STEPS_PER_BATCH = 20;
/** A comparison looks at most this far beyond what has been played. */
const MAX_AHEAD_US = 10 * US_PER_SECOND;
/** Minimum wall-clock time between two renders during playback. */
const PLAYBACK_INTERVAL_MS = 100;

/** Returns the step of a run at the current run's moment, as far as it is simulated. */
export function getBesideStep(beside: Timeline): number {
  const { step, atUs } = appStore.playhead.position();
  const state = appStore.getState();
  const branch = state.branches.find(({ timeline }) => timeline === beside);
  beside.extendTo({ atUs, maxSteps: SIMULATED_STEPS_PER_BATCH });
  const matching = findMatchingStep(currentTimeline(state), step, atUs, beside);
  return branch === undefined ? matching : Math.min(matching, getLastComparedStep(branch));
}

/** Returns the last step of a branch to compare, or Infinity. A version of a script ends with its last line. */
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

  /** Moves to the cursor's moment, in time slices if that is far. `wasPlaying` is false after a seek. */
  function* catchUp(onChange: () => void, wasPlaying: boolean): Job {
    for (;;) {
      const before = drawn;
      drawn = getBesideStep(timeline);
      onChange();

      const { playing, seekTime } = appStore.getState();
      const passed = timeline.violations.find(({ step }) => before < step && step <= drawn);
      if (wasPlaying && playing && passed !== undefined) {
        seekTime(passed.atUs);
        return;
      }

      const isBehind = timeline.nextAtUs <= appStore.playhead.displayUs && !timeline.isFull;
      if (!isBehind) return;
      yield;
    }
  }

  const subscribe = (onChange: () => void): (() => void) => {
    let work = new AbortController();
    let throttle: ReturnType<typeof setTimeout> | undefined;

    const cancel = (): void => {
      work.abort();
      clearTimeout(throttle);
      throttle = undefined;
    };
    const update = (wasPlaying: boolean): void => {
      cancel();
      work = new AbortController();
      void runJob(catchUp(onChange, wasPlaying), { signal: work.signal });
    };

    const unsubscribe = subscribeFrame(() => {
      if (appStore.getState().playing) throttle ??= setTimeout(update, PLAYBACK_INTERVAL_MS, true);
      else update(false);
    });
    return () => {
      unsubscribe();
      cancel();
    };
  };

  return { subscribe, getSnapshot: () => drawn };
}

interface DifferenceSearch {
  readonly found: FirstDifference | null;
  /** True until a difference is found or both runs have been compared to their ends once. */
  readonly isSearching: boolean;
}

/** Simulates both runs a little further: two scripts up to their ends, and other runs equally far. Returns whether either grew. */
function extendPair([first, second]: BranchPair, settledUs: number): boolean {
  const areScripts = getLastComparedStep(first) !== Infinity && getLastComparedStep(second) !== Infinity;
  const atUs = Math.max(first.timeline.endUs, second.timeline.endUs, settledUs);

  const extend = (branch: Branch): number => {
    const limit = areScripts ? { steps: getLastComparedStep(branch) } : { atUs };
    return branch.timeline.extendTo({ ...limit, maxSteps: SIMULATED_STEPS_PER_BATCH });
  };
  return extend(first) + extend(second) > 0;
}

/** Simulates and compares in turns, until neither has anything left to do. */
function* searchPair(pair: BranchPair, finder: DifferenceFinder, settledUs: number): Job {
  for (;;) {
    const hasGrown = extendPair(pair, settledUs);
    const hasMore = finder.advance(COMPARED_STEPS_PER_BATCH);
    if (!hasGrown && !hasMore) return;
    yield;
  }
}

/** Looks for the first difference of two runs until both have settled, and marks it on the timeline bar. */
export function useFirstDifference([first, second]: BranchPair): DifferenceSearch {
  const a = first.timeline;
  const b = second.timeline;
  const sharedStep = second.parent === first.id ? second.forkStep : 0;
  const finder = useMemo(() => new DifferenceFinder(a, b, sharedStep), [a, b, sharedStep]);
  const [, setFound] = useState<FirstDifference | null>(null);
  const [finishedFinder, setFinishedFinder] = useState<DifferenceFinder | null>(null);

  // biome-ignore lint/correctness/useExhaustiveDependencies: a branch also changes with its cursor, which is not needed here.
  useEffect(() => {
    const controller = new AbortController();
    const { signal } = controller;
    const settledUs = Math.min(Math.max(getSettledUs(a), getSettledUs(b)), Math.max(a.endUs, b.endUs) + MAX_AHEAD_US);

    let shownSteps = a.steps + b.steps;
    const showProgress = (): void => {
      setFound(finder.found);
      markFirstDifference(finder.found?.atUs ?? null);
      if (a.steps + b.steps > shownSteps) refreshViews();
      shownSteps = a.steps + b.steps;
    };

    let isRunning = false;
    const search = async (): Promise<void> => {
      isRunning = true;
      await delay();
      await runJob(searchPair([first, second], finder, settledUs), { signal, onProgress: showProgress });
      if (signal.aborted) return;

      showProgress();
      setFinishedFinder(finder);
      isRunning = false;
    };

    // Playback extends the current run beyond what has been compared.
    const unsubscribe = appStore.subscribe(({ revision }, before) => {
      if (revision !== before.revision && finder.found === null && !isRunning) void search();
    });
    void search();

    return () => {
      unsubscribe();
      controller.abort();
      markFirstDifference(null);
    };
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- moving a branch's cursor must not restart the search
  }, [finder, a, b]);

  return { found: finder.found, isSearching: finder.found === null && finishedFinder !== finder };
}
