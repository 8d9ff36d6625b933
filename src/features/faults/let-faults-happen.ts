import { reportLeftOutActions } from '#page/commands/left-out-actions.ts';
import { withNewBranch } from '#page/store/branches/branching.ts';
import { getCurrentBranch } from '#page/store/current-run.ts';
import { watchStore } from '#page/store/page-store.ts';
import { clampCursorToRun } from '#page/store/playback/playhead.ts';
import { schedulePause } from '#page/store/scene/scene-actions.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore, keepEditedScene } from '#page/store/store.ts';
import type { AppState } from '#page/store/types.ts';
import { findAdjacentRowStep } from '#story/navigation.ts';
import { planRandomFaults } from './model/random-faults.ts';
import { findReachedOutcome, hasChangedRules } from './outcome.ts';
import { getFaultsTexts } from './texts/index.ts';

/** Plays a stretch of random faults as a what-if, which is one undo step. */
export function letFaultsHappen(): void {
  appStore.getState().pause();
  const before = appStore.getState();
  const { cursor, branches, language } = before;
  const timeline = currentTimeline(before);

  // Asking again at the same moment gives other faults, since the earlier what-if is still there.
  appStore.playhead.runTask(planRandomFaults(timeline, cursor, branches.length), ({ actions, outcome }) => {
    const run = timeline.branch(cursor.step, actions);
    const whatIf = {
      name: getFaultsTexts(language).randomFaults.name,
      timeline: run,
      forkStep: cursor.step,
      cursor: clampCursorToRun(run, cursor),
      ...(outcome !== null && { faultOutcome: outcome }),
    };

    before.reviseRun((_, now) => keepEditedScene(withNewBranch(now, whatIf, [])), 'push', { firstVisit: false });
    before.play();
    reportLeftOutActions(before);
  });
}

// Playback that the user pauses and resumes still stops at the end.
watchStore(appStore, (state) => {
  const end = getCurrentBranch(state).faultOutcome?.end;
  if (end !== undefined && state.playing && state.playUntil === null && state.cursor.step < end.step)
    schedulePause(end);
});

/** The end is no row of the story, so → would pass it. Goes there and returns true if no row comes first. */
export function stepToOutcome(): boolean {
  const { step } = appStore.playhead.settle();
  const { faultOutcome: outcome, timeline } = getCurrentBranch(appStore.getState());
  if (outcome === undefined || step >= outcome.end.step) return false;
  if ((findAdjacentRowStep(timeline, step, 1) ?? Infinity) <= outcome.end.step) return false;

  appStore.getState().openAt(outcome.end.step, 0);
  return true;
}

/** Says what the cluster has survived. Null except at the end of the stretch. */
export function describeOutcome(state: AppState): { readonly main: string; readonly below: string } | null {
  const outcome = findReachedOutcome(state);
  if (outcome === null) return null;

  const { randomFaults: labels, betweenSentences } = getFaultsTexts(state.language);
  const { crashes, partitions, commands, confirmed, hasRecovered } = outcome;
  const faults = labels.faults(crashes, partitions);

  const sentences = commands === 0 ? [] : [labels.confirmed(confirmed, commands)];
  if (hasRecovered) sentences.push(labels.logsAgree);
  // One run proves nothing about a bug, which `HarmlessRunOffer` says instead.
  if (!hasChangedRules(state.scenario)) sentences.push(labels.safe);

  return {
    main: hasRecovered ? labels.survived(faults) : labels.notRecovered(faults),
    below: sentences.join(betweenSentences),
  };
}
