import { isDeepEqual } from '#base/deep-equal.ts';
import { usToMs } from '#base/time.ts';
import type { ClusterAction } from '#engine/cluster/types.ts';
import { getStops } from '#scenario/types.ts';
import { nameWhatIf } from '#texts/describe/what-if-name.ts';
import { getHostNamer } from '#texts/host-namer.ts';
import { getTexts } from '#texts/index.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { toDistinctName } from './branches/branch-names.ts';
import {
  type ActionOptions,
  applyActionsAtCursor,
  getBranchScenario,
  keepConversation,
  withCurrentBranch,
  withNewBranch,
  withoutBranch,
  withVariantBranch,
} from './branches/branching.ts';
import {
  applyPlaceChange,
  captureDocument,
  continuesUndoStep,
  PAUSE_AND_DESELECT,
  type PlaceChange,
  revertStep,
} from './change-place.ts';
import { findCodeRefusal } from './code-refusals.ts';
import {
  findReceivedBranch,
  getCurrentBranch,
  getRunRules,
  isRunUnderDiscussion,
  isSceneDraft,
} from './current-run.ts';
import { getInheritedFields } from './inheritance.ts';
import { createInitialDocument, createPlace, getFirstVisitFields } from './new-place.ts';
import { MAX_SYNC_SEEK_STEPS } from './playback/look-ahead.ts';
import { type AppStoreApi, clampCursorToRun } from './playback/playhead.ts';
import { isSceneEdited, withEditedScene } from './scene/edited-scene.ts';
import { currentTimeline, getShellTexts } from './selectors.ts';
import type { AppActions, AppState, History, RunCursor, RunDocument } from './types.ts';

/** The actions that change the run or its branches. Each is one change of the place. */

export function createEditActions(store: AppStoreApi) {
  return {
    openScenario: (scenario, source, timeline, fields = getInheritedFields(store.getState(), 'scene')) => {
      const state = store.getState();
      const place = createPlace({ scenario, source, timeline, fields }, state.language);
      const opened = source.kind === 'first' ? { ...place, ...getFirstVisitFields(state) } : place;
      applyPlaceChange(store, { place: opened, isNew: true, cause: 'navigation', history: 'push' });
    },
    restartRun: () => editDocument(store, toRestartedRun(store, captureDocument(store)), 'push', PAUSE_AND_DESELECT),
    reviseRun: (revise, history = 'push', overrides = {}) => {
      const now = captureDocument(store);
      const state = store.getState();
      const before = continuesUndoStep(state, history) ? state.undoStack.at(-1)?.place : undefined;
      editDocument(store, revise(before ?? now, now), history, { ...PAUSE_AND_DESELECT, ...overrides });
    },
    editRemarks: (change) => editLabels(store, { ...captureDocument(store), ...change }, 'push'),
    applyActions: (...actions) => applyAtCursor(store, actions),
    repeat: (action, times) => applyAtCursor(store, [action], { repeat: times }),
    applySteering: (partOf, actions) => applyAtCursor(store, actions, { partOf }),
    openBranch: (timeline, forkStep, name, stops) => {
      if (
        reportCodeRefusal(
          store,
          timeline.spec.actions.map(({ action }) => action),
        )
      )
        return;
      showEditedRun(store, timeline, { history: 'push' }, (now, cursor) =>
        withNewBranch(now, { timeline, forkStep, name, cursor }, stops),
      );
    },
    openVariantBranch: (variant, name) =>
      showEditedRun(store, variant.timeline, { history: 'push', overrides: { firstVisit: false } }, (now, cursor) =>
        withVariantBranch(now, variant, name, cursor),
      ),
    addBesideBranch: (variant, name) => {
      const { branches, branchId } = withVariantBranch(captureDocument(store), variant, name, { step: 0, atUs: 0 });
      store.setState({ branches, besideId: branchId });
    },
    reviseBranch: (timeline, forkStep, name) =>
      showEditedRun(store, timeline, { history: 'amend' }, (now, cursor) => ({
        ...now,
        cursor,
        branches: now.branches.map((branch) =>
          branch.id === now.branchId ? { ...branch, timeline, forkStep, name } : branch,
        ),
      })),
    undo: () => revertStep(store, 'undoStack', 'redoStack'),
    redo: () => revertStep(store, 'redoStack', 'undoStack'),
    endUndoGroup: () => store.setState({ undoGroup: null }),
    switchBranch: (id) => {
      const next = withCurrentBranch(captureDocument(store), id);
      if (next !== null) editDocument(store, next, 'skip', PAUSE_AND_DESELECT);
    },
    removeBranch: (id) => {
      const now = captureDocument(store);
      if (id === now.branchId) return;
      const branches = withoutBranch(now.branches, id);
      const besideId = id === now.besideId ? null : now.besideId;
      editDocument(store, { ...now, branches, besideId }, 'push');
    },
    renameBranch: (id, typed, history) => {
      if (typed.trim() === '') return;

      const now = captureDocument(store);
      const others = now.branches.filter((branch) => branch.id !== id);
      const name = toDistinctName(typed.trim(), others);
      const branches = now.branches.map((branch) => (branch.id === id ? { ...branch, name } : branch));
      editLabels(store, { ...now, branches }, history);
    },
  } satisfies Partial<AppActions>;
}

function editDocument(
  store: AppStoreApi,
  document: RunDocument,
  history: History,
  overrides?: Partial<AppState>,
): void {
  applyPlaceChange(store, { document, cause: 'edit', history, overrides });
}

/** Shows another run at the cursor's time, and simulates it as far as the current one. */
function showEditedRun(
  store: AppStoreApi,
  timeline: Timeline,
  { history, overrides }: Pick<PlaceChange, 'history' | 'overrides'>,
  toDocument: (now: RunDocument, cursor: RunCursor) => RunDocument,
): void {
  const now = captureDocument(store);
  const atUs = getTimeInEditedRun(now, timeline);
  const endUs = Math.max(atUs, getCurrentBranch(now).timeline.endUs);
  timeline.extendTo({ atUs: endUs, maxSteps: MAX_SYNC_SEEK_STEPS });

  const cursor = clampCursorToRun(timeline, { step: timeline.index.stepAt(atUs), atUs });
  const document = withEditedScene(store.getState(), toDocument(now, cursor));
  editDocument(store, document, history, { ...PAUSE_AND_DESELECT, ...overrides });
  if (timeline.nextAtUs <= atUs && !timeline.isFull) store.playhead.playTo({ step: Infinity, atUs }, 0, atUs);
}

/**
 * Returns the cursor's time. An edit may anchor an action to the microsecond after its step, and one that the user has
 * just seen happen must not end up in the future.
 */
function getTimeInEditedRun(now: RunDocument, edited: Timeline): number {
  const { step, atUs } = now.cursor;
  const { appliedActions, index } = getCurrentBranch(now).timeline;
  const hasJustActed = appliedActions.some((applied) => applied.step <= step && index.atUs(applied.step) === atUs);
  const isDelayed = edited.spec.actions.some(({ place }) => 'atUs' in place && place.atUs === atUs + 1);
  return hasJustActed && isDelayed ? atUs + 1 : atUs;
}

/** If edited code has no lines for one of the actions, says so and returns true. A link with it would not open. */
function reportCodeRefusal(store: AppStoreApi, actions: readonly ClusterAction[]): boolean {
  const state = store.getState();
  const refusal = findCodeRefusal(state, actions);
  if (refusal !== null) state.setNotice({ kind: 'info', text: getTexts(state.language).menus.notNow(refusal) });
  return refusal !== null;
}

function applyAtCursor(
  store: AppStoreApi,
  actions: readonly ClusterAction[],
  { repeat, partOf }: Pick<ActionOptions, 'repeat' | 'partOf'> = {},
): void {
  if (actions.length === 0 || reportCodeRefusal(store, actions)) return;
  const now = captureDocument(store);
  const state = store.getState();
  const { action } = getRunRules(state);

  const options = {
    name: nameWhatIf(actions, partOf, { texts: getTexts(state.language), name: getHostNamer(now.scenario) }),
    repeat,
    partOf,
    isInsertion: repeat === undefined && now.cursor === state.insertionPoint,
    keepsLaterActions: repeat === undefined && action === 'join' && isSceneEdited(state),
    mayJoin: (action === 'join' && !isRunUnderDiscussion(state)) || action === 'move',
  };
  const cursor = isSceneDraft(state) ? moveBehindTimedStop(state, now.cursor) : now.cursor;
  const edited = applyActionsAtCursor({ ...now, cursor }, actions, options);
  editDocument(store, withEditedScene(store.getState(), edited), 'push');
}

/**
 * Moves a cursor just past a stop at the same time. Such a stop shows the crashes and cuts of that time, so what the
 * author does after recording it must come later.
 */
function moveBehindTimedStop(state: AppState, { step, atUs }: RunCursor): RunCursor {
  const hasStop = getStops(state.scenario).some(({ at }) => at === usToMs(atUs));
  const isBetweenSteps = atUs > currentTimeline(state).index.atUs(step);
  return { step, atUs: hasStop && isBetweenSteps ? atUs + 1 : atUs };
}

/** An edit of notes, a title or a name, which leaves the moment and its headline as they are. */
function editLabels(store: AppStoreApi, document: RunDocument, history: History): void {
  editDocument(store, document, history, { hasStepped: store.getState().hasStepped });
}

/**
 * Returns the run as it starts again. One under discussion starts as it was received, unless the user has changed its
 * settings, text or code.
 */
function toRestartedRun(store: AppStoreApi, now: RunDocument): RunDocument {
  const { scenario, source, scriptDraft, notes } = now;
  const fresh = { ...createInitialDocument(scenario, source, getShellTexts(store.getState())), scriptDraft, notes };
  const received = findReceivedBranch(now);
  if (received === null || !isDeepEqual(getBranchScenario(now, received), scenario))
    return keepConversation(now, fresh, getShellTexts(store.getState()).branchName);

  const { branches } = withCurrentBranch(now, received.id) ?? now;
  const kept = branches.filter(({ id, isReceived = false }) => id <= received.id || isReceived);
  return { ...fresh, sharedMoment: now.sharedMoment, branches: kept, branchId: received.id };
}
