import { useState } from 'react';
import type { TimelineStep } from '#page/hooks/displayed-step.ts';
import { getActiveQuestion, isQuestionAhead } from '#page/scene/quiz.ts';
import { useAppState } from '#page/store/hooks.ts';
import { getScriptLine } from '#page/store/script/script.ts';
import { isPresentationMode } from '#page/store/selectors.ts';
import type { AppState } from '#page/store/types.ts';
import { findEventfulStep } from '#story/navigation.ts';
import { BLOCK_STEPS, listStoryRows } from '#story/rows.ts';
import { getRunAhead } from '#timeline/playback/look-ahead.ts';
import { findLastScriptedStep } from '#timeline/source-map.ts';
import type { Timeline } from '#timeline/timeline.ts';

/** The part of a run that the page tells. */
export interface StoryWindow {
  /** The run, or a copy of it that is simulated further. */
  readonly run: Timeline;
  readonly firstStep: number;
  readonly lastStep: number;
  /** The last step that any window may tell. */
  readonly endStep: number;
  /** These move the window to the nearest steps outside it that matter. Null at an end of the run. */
  readonly showEarlier: (() => void) | null;
  readonly showLater: (() => void) | null;
}

/** Returns whether a story may go on beyond the cursor. It would give away the answer to any question ahead. */
export function canTellFuture(state: AppState): boolean {
  const isRevealing = getActiveQuestion(state)?.stage === 'running';
  return !state.isChoosing && !isPresentationMode(state) && !isRevealing && !isQuestionAhead(state);
}

/** Returns the steps from the block before a step to the block after it. */
export function getRangeAround(step: number, end: number): Pick<StoryWindow, 'firstStep' | 'lastStep'> {
  const block = Math.floor(Math.max(0, step - 1) / BLOCK_STEPS);
  return { firstStep: Math.max(0, block - 1) * BLOCK_STEPS + 1, lastStep: Math.min(end, (block + 2) * BLOCK_STEPS) };
}

/**
 * Returns the last step at or after `firstStep` that belongs to a row, or 0 if there is none. Going beyond it would
 * end the story in a pause that has not happened yet.
 */
function findLastToldStep(run: Timeline, firstStep: number): number {
  const told = listStoryRows(run, firstStep, run.steps).flatMap(({ steps, losses }) => [...steps, ...losses]);
  return told.reduce((last, { step }) => Math.max(last, step), 0);
}

/** Follows the cursor, unless the user has paged away since it last moved. */
export function useStoryWindow({ timeline, step }: TimelineStep): StoryWindow {
  const showsFuture = useAppState(canTellFuture);
  const [page, setPage] = useState<{ readonly cursorStep: number; readonly step: number } | null>(null);
  // While the cursor is within a script, the story ends at the script's last line.
  const showsLines = useAppState((state) => getScriptLine(state) !== null);
  const isInScript = showsLines && step <= findLastScriptedStep(timeline.spec);
  const run = showsFuture && !isInScript ? getRunAhead(timeline) : timeline;
  const lastAhead = run === timeline ? 0 : findLastToldStep(run, timeline.steps + 1);
  const lastKnown = Math.min(timeline.steps, isInScript ? findLastScriptedStep(timeline.spec) : Infinity);
  const end = showsFuture ? Math.max(lastKnown, lastAhead) : step;
  const { firstStep, lastStep } = getRangeAround(page?.cursorStep === step ? Math.min(end, page.step) : step, end);
  const turn = (from: number, direction: 1 | -1, limit: number) => (): void =>
    setPage({ cursorStep: step, step: findEventfulStep(run, from, direction) ?? limit });
  return {
    run,
    firstStep,
    lastStep,
    endStep: end,
    showEarlier: firstStep > 1 ? turn(firstStep, -1, 1) : null,
    showLater: lastStep < end ? turn(lastStep, 1, end) : null,
  };
}
