import { isSmallProtocol } from '#scenario/types.ts';
import { onPageEnd } from '#scheduler/page-lifetime.ts';
import { findLastScriptedStep } from '#timeline/source-map.ts';
import { withDistinctNames } from './branches/branch-names.ts';
import { releaseHiddenRuns } from './branches/hidden-runs.ts';
import { findOriginalSceneBranch, getCurrentBranch, listLineage } from './current-run.ts';
import { inCurrentMode, pickDocument, toPlace, toPlaceUpdate } from './place.ts';
import { MAX_SYNC_SEEK_STEPS } from './playback/look-ahead.ts';
import type { AppStoreApi } from './playback/playhead.ts';
import { cursorAt } from './playback/stepping.ts';
import { currentTimeline, isEmbedded } from './selectors.ts';
import type { AppState, Place, RunDocument, UndoStep } from './types.ts';

/** How the store moves from one place to another, and what that does to the undo history. */

export const MAX_UNDO_DEPTH = 200;
export const PAUSE_AND_DESELECT = { playing: false, selection: null } as const;

/** What a change does to the undo history: it adds a step, continues the last one as a drag does, or leaves it alone. */
export type History = 'push' | 'amend' | 'skip';

export type PlaceChange = {
  readonly history: History;
  /** Further fields to set in the same update. */
  readonly overrides?: Partial<AppState> | undefined;
} & (
  | { /** An edit, which leaves the view as it is. */ readonly document: RunDocument }
  | {
      /** A whole place, which opens paused. */
      readonly place: Place;
      /** Whether the user has not been in its run, whose scenario may then choose the speed. */
      readonly isNew?: boolean;
    }
);

export function applyPlaceChange(store: AppStoreApi, change: PlaceChange): void {
  const state = store.getState();
  const { history, overrides = {} } = change;

  if ('document' in change) {
    // An edit that ends the first visit changes the whole screen, so undoing it restores the whole place.
    const leavesFirstRun = overrides.firstVisit === false || change.document.source.kind !== 'first';
    const isEdit = !(state.firstVisit && leavesFirstRun);
    showDocument(store, change.document, { ...overrides, ...updateHistory(store, history, isEdit) });
    return;
  }

  const { place, isNew = false } = change;
  const speed = getOpeningSpeed(store, place, isNew);
  const update = { ...toPlaceUpdate(state, place), playing: false, speed, ...overrides };
  // Until its first run has opened, the page holds a default one that nobody has seen.
  const isStart = state.editId === 0 && (state.isOpeningLink || place.source.kind === 'first');
  if (history === 'push') update.isOpeningLink = false;
  showDocument(store, place, { ...update, ...updateHistory(store, isStart ? 'skip' : history, false) });
}

/** Shows a document, in one update together with `overrides`. */
function showDocument(store: AppStoreApi, next: RunDocument, overrides: Partial<AppState>): void {
  store.playhead.settle();
  const run = getCurrentBranch(next).timeline;
  const { selection = null, whyNot = null } = overrides;
  const neededSteps = Math.max(next.cursor.step, selection?.kind === 'event' ? selection.step : 0);

  // A stored run has not been simulated yet, and the cursor and the selection must stay within the simulated steps.
  if (neededSteps > run.steps + MAX_SYNC_SEEK_STEPS) {
    showDocument(store, { ...next, cursor: cursorAt(run, run.steps) }, { ...overrides, selection: null, whyNot: null });
    store.playhead.playTo({ ...next.cursor, step: neededSteps });
    const { editId } = store.getState();
    void waitForSeekToFinish(store).then(() => {
      const now = store.getState();
      if (now.editId === editId && now.cursor.step === neededSteps)
        store.setState({ cursor: next.cursor, selection, whyNot });
    });
    return;
  }

  // The story, the timeline and the editor's warnings show the whole script, wherever the cursor is.
  const scriptEnd = next.scenario.script === undefined ? 0 : findLastScriptedStep(run.spec);
  // What is said about a what-if starts from its fork, which may lie after the cursor.
  const forkStep = Math.min(Math.max(...listLineage(next).map((branch) => branch.forkStep)), MAX_SYNC_SEEK_STEPS);
  run.extendTo({ steps: Math.max(neededSteps, scriptEnd, forkStep) });
  const before = store.getState();
  const changes: Partial<AppState> = {
    firstVisit: before.firstVisit && next.source.kind === 'first',
    editId: before.editId + 1,
    revision: before.revision + 1,
    hasStepped: false,
    notice: keepIfSticky(before.notice),
    // A goal of playback is a step of one run, which another run may never reach.
    playUntil: run === currentTimeline(before) ? before.playUntil : null,
    ...overrides,
    ...pickDocument(next),
    branches: withDistinctNames(next.branches),
  };
  const after = { ...before, ...changes };
  store.setState({ ...changes, ...releaseHiddenRuns(after, before), speed: getSpeedAfterChange(after, before) });
  store.playhead.refresh();
}

export function keepIfSticky(notice: AppState['notice']): AppState['notice'] {
  return notice?.isSticky === true ? notice : null;
}

function updateHistory(store: AppStoreApi, history: History, isEdit: boolean): Partial<AppState> {
  if (history === 'push') return pushUndoStep(store, isEdit);
  return history === 'amend' ? { editId: store.getState().editId } : {};
}

/** Returns the update that makes the current place the one to which undo leads. */
function pushUndoStep(store: AppStoreApi, isEdit: boolean): Partial<AppState> {
  const { undoStack, hasForgottenUndo } = store.getState();
  return {
    undoStack: [...undoStack, { place: readPlace(store), isEdit }].slice(-MAX_UNDO_DEPTH),
    redoStack: [],
    hasForgottenUndo: hasForgottenUndo || undoStack.length === MAX_UNDO_DEPTH,
  };
}

/** What a step has changed outside the place, such as a saved lecture. Undo and redo call it before they restore the place. */
export const undoEffects = new WeakMap<UndoStep, (isUndo: boolean) => void>();

/** Undoes or redoes the top step of one stack, and puts its inverse on the other. */
export function revertStep(store: AppStoreApi, from: 'undoStack' | 'redoStack', to: 'undoStack' | 'redoStack'): void {
  const state = store.getState();
  const step = state[from].at(-1);
  if (step === undefined) return;

  const inverse: UndoStep = { place: readPlace(store), isEdit: step.isEdit };
  const effect = undoEffects.get(step);
  if (effect !== undefined) undoEffects.set(inverse, effect);
  effect?.(from === 'undoStack');

  const stacks = { [from]: state[from].slice(0, -1), [to]: [...state[to], inverse] };
  // The other window of a presentation may have opened another run since the edit.
  if (step.isEdit && step.place.runId === state.runId)
    applyPlaceChange(store, { document: step.place, history: 'skip', overrides: { ...PAUSE_AND_DESELECT, ...stacks } });
  else applyPlaceChange(store, { place: inCurrentMode(step.place, state), history: 'skip', overrides: stacks });
}

export function readPlace(store: AppStoreApi): Place {
  return toPlace(store.getState(), store.playhead.position());
}

export function captureDocument(store: AppStoreApi): RunDocument {
  store.playhead.settle();
  return pickDocument(readPlace(store));
}

/** Resolves when the current long-running seek has finished or been cancelled. */
export function waitForSeekToFinish(store: AppStoreApi): Promise<void> {
  return new Promise((resolve) => {
    const unsubscribe = store.subscribe((state) => {
      if (state.progress === null) finish();
    });
    const stop = onPageEnd(unsubscribe);
    const finish = (): void => {
      stop();
      resolve();
    };
    if (store.getState().progress === null) finish();
  });
}

function getOpeningSpeed(store: AppStoreApi, { runId, scenario }: Place, isNew: boolean): number | null {
  if (isNew) return scenario.view?.speed ?? getKeptSpeed(store);
  const state = store.getState();
  return runId === state.runId ? state.speed : (getKeptSpeed(store) ?? scenario.view?.speed ?? null);
}

/** Returns the speed for the next run. A user's choice carries over; a scenario's does so only when embedded. */
function getKeptSpeed(store: AppStoreApi): number | null {
  const state = store.getState();
  const isKept = state.speed !== state.scenario.view?.speed || isEmbedded(state);
  return isKept ? state.speed : null;
}

/**
 * Returns the playback speed after entering or leaving a scene's what-if. A scene's speed suits its own events. Its
 * what-ifs play at the automatic speed, unless the user has chosen one.
 */
function getSpeedAfterChange(state: AppState, before: AppState): number | null {
  const scene = findOriginalSceneBranch(state);
  const wasWhatIf = before.runId === state.runId && findOriginalSceneBranch(before) !== null;
  const { scenario } = scene?.setup ?? state;
  const sceneSpeed = scenario.view?.speed;
  if (sceneSpeed === undefined || isEmbedded(state) || isSmallProtocol(scenario)) return state.speed;

  if (scene !== null && !wasWhatIf && state.speed === sceneSpeed) return null;
  return scene === null && wasWhatIf ? (state.speed ?? sceneSpeed) : state.speed;
}
