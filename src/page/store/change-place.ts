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
import type { AppState, History, Place, RunDocument, UndoStep } from './types.ts';

/** How the store moves from one place to another, and what that does to the undo history. */

export const MAX_UNDO_DEPTH = 200;
export const PAUSE_AND_DESELECT = { playing: false, selection: null } as const;

/**
 * Why the place changes. With `sync`, it catches up with work that has changed elsewhere: in another tab, or in the other
 * window of a presentation.
 */
type Cause = 'edit' | 'undo' | 'navigation' | 'sync';

export type PlaceChange = {
  readonly cause: Cause;
  readonly history: History;
  /** Further fields to set in the same update. */
  readonly overrides?: Partial<AppState> | undefined;
} & (
  | { /** Other work in the same view. */ readonly document: RunDocument }
  | {
      /** A whole place, which opens paused. */
      readonly place: Place;
      /** Whether the user has not been in its run, whose scenario may then choose the speed. */
      readonly isNew?: boolean;
    }
);

type PlaceListener = (cause: Cause, state: AppState, before: AppState) => void;

const listeners = new Set<PlaceListener>();

/** Subscribes to all changes of place, each with its cause. Call it at the top level of a module. */
export function watchPlace(listener: PlaceListener): void {
  listeners.add(listener);
}

export function applyPlaceChange(store: AppStoreApi, change: PlaceChange): void {
  const before = store.getState();
  showChange(store, change);
  const state = store.getState();
  for (const listener of listeners) listener(change.cause, state, before);
}

function showChange(store: AppStoreApi, change: PlaceChange): void {
  const state = store.getState();
  const { history, overrides = {} } = change;

  if ('document' in change) {
    // An edit that ends the first visit changes the whole screen, so undoing it restores the whole place.
    const leavesFirstRun = overrides.firstVisit === false || change.document.source.kind !== 'first';
    const restores = state.firstVisit && leavesFirstRun ? 'place' : 'document';
    showDocument(store, change.document, { ...overrides, ...updateHistory(store, history, restores) });
    return;
  }

  const { place, isNew = false } = change;
  const speed = getOpeningSpeed(store, place, isNew);
  const update = { ...toPlaceUpdate(state, place), playing: false, speed, ...overrides };
  // Until its first run has opened, the page holds a default one that nobody has seen.
  const isStart = state.editId === 0 && (state.isOpeningLink || place.source.kind === 'first');
  if (history === 'push') update.isOpeningLink = false;
  showDocument(store, place, { ...update, ...updateHistory(store, isStart ? 'skip' : history, 'place') });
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

/** Whether a change goes on with the latest undo step. */
export function continuesUndoStep({ undoGroup }: AppState, history: History): boolean {
  return typeof history === 'string' ? history === 'amend' : history.group === undoGroup;
}

function updateHistory(store: AppStoreApi, history: History, restores: UndoStep['restores']): Partial<AppState> {
  const state = store.getState();
  if (history === 'skip') return { undoGroup: null };
  if (continuesUndoStep(state, history)) return { editId: state.editId };

  const { undoStack, hasForgottenUndo } = state;
  return {
    undoStack: [...undoStack, { place: readPlace(store), restores, records: [] }].slice(-MAX_UNDO_DEPTH),
    redoStack: [],
    undoGroup: typeof history === 'string' ? null : history.group,
    hasForgottenUndo: hasForgottenUndo || undoStack.length === MAX_UNDO_DEPTH,
  };
}

/** Undoes or redoes the top step of one stack, and puts its inverse on the other. */
export function revertStep(store: AppStoreApi, from: 'undoStack' | 'redoStack', to: 'undoStack' | 'redoStack'): void {
  const state = store.getState();
  const step = state[from].at(-1);
  if (step === undefined) return;

  const records = step.records.toReversed().map(({ kind, change }) => {
    kind.revert(change);
    return { kind, change: { id: change.id, before: change.after, after: change.before } };
  });
  const inverse: UndoStep = { ...step, place: readPlace(store), records };
  const stacks = { [from]: state[from].slice(0, -1), [to]: [...state[to], inverse] };

  const undo = { cause: 'undo', history: 'skip' } as const;
  // The other window of a presentation may have opened another run since the edit.
  if (step.restores === 'document' && step.place.runId === state.runId)
    applyPlaceChange(store, { ...undo, document: step.place, overrides: { ...PAUSE_AND_DESELECT, ...stacks } });
  else applyPlaceChange(store, { ...undo, place: inCurrentMode(step.place, state), overrides: stacks });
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
