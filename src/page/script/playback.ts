import { getTexts } from '#texts/index.ts';
import { toDistinctName } from '../store/branches/branch-names.ts';
import { hasStops } from '../store/current-run.ts';
import { continueOnNewBranch, schedulePause } from '../store/scene/scene-actions.ts';
import { getScriptLine, getStepAfterLine } from '../store/script/script.ts';
import { currentTimeline } from '../store/selectors.ts';
import type { AppState } from '../store/types.ts';

function pauseAtScriptEnd(state: AppState): void {
  const step = getStepAfterLine(state, Infinity);
  const timeline = currentTimeline(state);
  timeline.extendTo({ steps: step });
  schedulePause({ step, atUs: timeline.index.atUs(step) });
}

/** Reacts when a script's playback starts. It pauses at the last line, and from there goes on as a what-if. */
export function followPlayback(state: AppState, before: AppState): void {
  if (!state.playing || before.playing || hasStops(before) || getScriptLine(before) === null) return;

  const { cursor, branches, language } = state;
  if (cursor.step < getStepAfterLine(state, Infinity)) return pauseAtScriptEnd(state);

  const name = toDistinctName(getTexts(language).whatIfNames.playsOn, branches);
  continueOnNewBranch({
    timeline: currentTimeline(state).branch(cursor.step, []),
    forkStep: cursor.step,
    name,
    cursor,
  });
}
