import { getTexts } from '#texts/index.ts';
import type { Texts } from '#texts/texts.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { getCurrentBranch } from './current-run.ts';
import type { AppState } from './types.ts';
import type { Selection } from './view/view-types.ts';

/** Facts about the state that many modules ask for. */

export function currentTimeline(state: AppState): Timeline {
  return getCurrentBranch(state).timeline;
}

/** From this many steps on, rendering all views in one task would make the page unresponsive. */
const LONG_RUN_STEPS = 5_000;

export function isRunLong(state: AppState): boolean {
  return currentTimeline(state).steps >= LONG_RUN_STEPS;
}

/** Returns whether the page is in presentation mode or shows the speaker view. */
export function isPresentationMode({ linkOptions }: AppState): boolean {
  return linkOptions.mode === 'presentation' || linkOptions.mode === 'speaker';
}

/** Returns whether this is the second window, which the speaker opened for the projector. */
export function isProjectorWindow({ linkOptions }: AppState): boolean {
  return linkOptions.panels?.includes('follow') === true;
}

/** Returns whether the page is embedded in another one (`m=embed` in its link). */
export function isEmbedded({ linkOptions }: AppState): boolean {
  return linkOptions.mode === 'embed';
}

/** Compares two selections by value. */
export function isSameSelection(a: Selection | null, b: Selection | null): boolean {
  return a === b || (a?.kind === b?.kind && JSON.stringify(a) === JSON.stringify(b));
}

export function getShellTexts({ language }: AppState): Texts['shell'] {
  return getTexts(language).shell;
}
