import { lazyModule } from '#base/lazy-module.ts';
import { getTexts } from '#texts/index.ts';
import { getLayout } from '../layout/use-layout.ts';
import { findAdjacentNote, goToNote } from '../scene/note-navigation.ts';
import { playNextEvent, playPreviousEvent } from '../scene/played-step.ts';
import { findStopAtOrBeforeCursor, isAtSceneEnd, stepByStop } from '../scene/presenting.ts';
import { withScriptRuntime } from '../script/open.ts';
import { canLeaveExample, getCurrentRun, getRunRules, hasStops } from '../store/current-run.ts';
import { getFeatures } from '../store/feature.ts';
import { isFollowing } from '../store/playback/stepping.ts';
import { getSteppedLine } from '../store/script/script.ts';
import { isEmbedded } from '../store/selectors.ts';
import { appStore, seekToCursor } from '../store/store.ts';
import { updateOverlay } from '../store/view/presentation-overlay.ts';

/** The keys that move through a run: the arrows, R, and the playback bar's buttons. */

export const rowStepping = lazyModule(() => import('../scene/row-stepping.ts'));

function stepByRow(direction: 1 | -1): void {
  const step = ({
    goToAdjacentRow,
    advanceWhatIf,
    rewindWhatIf,
  }: Awaited<ReturnType<typeof rowStepping.load>>): void => {
    const isInWhatIf = getRunRules(appStore.getState()).arrows === 'whatIfRows';
    if (!isInWhatIf) goToAdjacentRow(direction);
    else if (!(direction === 1 ? advanceWhatIf() : rewindWhatIf())) returnToOriginal();
  };

  const loaded = rowStepping.peek();
  if (loaded === null) void rowStepping.load().then(step);
  else step(loaded);
}

/**
 * Returns what the arrow keys step through. A script has rows in place of lines while its text is not shown, and in the
 * debugger.
 */
function getArrowUnit(): 'rows' | 'lines' | 'stops' {
  const state = appStore.getState();
  const { arrows } = getRunRules(state);
  if (arrows === 'lines') return getSteppedLine(state) === null ? 'rows' : 'lines';
  return arrows === 'stops' ? 'stops' : 'rows';
}

export function navigateByArrowKey(direction: 1 | -1): void {
  if (appStore.getState().overlay.blank) return updateOverlay({ blank: false });
  if (getFeatures().some((feature) => feature.onArrowKey?.(direction))) return;

  const note = getLayout(appStore.getState()).isReader ? findAdjacentNote(appStore.getState(), direction) : null;
  if (note !== null) return goToNote(note);

  const unit = getArrowUnit();
  if (unit === 'rows' && isFollowing(appStore.getState())) stepByEvent(direction);
  else if (unit === 'lines') withScriptRuntime(({ stepByLine }) => stepByLine(direction));
  else if (unit === 'rows') stepByRow(direction);
  else if (appStore.getState().scenario.script === undefined) stepByStopOrRow(direction);
  else withScriptRuntime(() => stepByStopOrRow(direction));
}

/**
 * Moves forward like the right arrow key, but not past the end of an embedded scene. A clicker that went on into the
 * heartbeats would never get back to the slides around it.
 */
export function advanceByKey(): void {
  const state = appStore.getState();
  const hasEmbedEnded = isEmbedded(state) && !state.playing && getArrowUnit() === 'stops' && isAtSceneEnd(state);

  if (hasEmbedEnded) state.setNotice({ kind: 'info', text: getTexts(state.language).scenePlayback.embedEnded });
  else navigateByArrowKey(1);
}

function stepByEvent(direction: 1 | -1): void {
  if (direction === 1) playNextEvent();
  else playPreviousEvent();
}

function stepByStopOrRow(direction: 1 | -1): void {
  if (!stepByStop(direction)) stepByRow(direction);
}

/** Goes to the next stop or line or, in a run without those, to the next event. */
export function goToNextStopOrEvent(): void {
  if (getArrowUnit() === 'rows') playNextEvent();
  else navigateByArrowKey(1);
}

export function goToPreviousStopOrEvent(): void {
  if (getArrowUnit() === 'rows') playPreviousEvent();
  else navigateByArrowKey(-1);
}

/** Returns from a what-if to the place that it left. In a scene, returns to the latest stop. */
export function returnToOriginal(): void {
  const state = appStore.getState();
  const { kind, original } = getCurrentRun(state);

  if (canLeaveExample(state)) for (const { leaveExample } of getFeatures()) leaveExample?.();
  else if (original !== null) state.switchBranch(original.id);
  else if (hasStops(state)) seekToCursor(findStopAtOrBeforeCursor() ?? { step: 0, atUs: 0 });
  else if (kind === 'whatIf') withScriptRuntime(({ returnToScript }) => returnToScript());
}
