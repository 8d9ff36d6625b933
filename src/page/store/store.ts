import type { StoreApi } from 'zustand/vanilla';
import { clamp } from '#base/clamp.ts';
import { isDeepEqual } from '#base/deep-equal.ts';
import { usToMs } from '#base/time.ts';
import type { ClusterAction, TraceEvent } from '#engine/cluster/types.ts';
import { protocolTextsPort } from '#scenario/protocols.ts';
import { getStops, isSmallProtocol } from '#scenario/types.ts';
import { onPageEnd, onPageStart } from '#scheduler/page-lifetime.ts';
import { getTexts } from '#texts/index.ts';
import { loadProtocolTexts } from '#texts/protocols/load.ts';
import type { Texts } from '#texts/texts.ts';
import { isStepAmong } from '#timeline/playback/following.ts';
import { skipScaffolding } from '#timeline/scaffolding.ts';
import { findLastScriptedStep } from '#timeline/source-map.ts';
import { type SceneStop, toCursor } from '#timeline/stop-finder.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { toDistinctName, withDistinctNames } from './branches/branch-names.ts';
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
import { releaseHiddenRuns } from './branches/hidden-runs.ts';
import { findCodeRefusal } from './code-refusals.ts';
import {
  findOriginalSceneBranch,
  findReceivedBranch,
  getCurrentBranch,
  getCurrentRun,
  getRunRules,
  isRunUnderDiscussion,
  isSceneDraft,
} from './current-run.ts';
import { type FieldName, getFieldStorage, readInitialFields } from './fields.ts';
import { getInheritedFields } from './inheritance.ts';
import { createInitialDocument, createPlace } from './new-place.ts';
import { createPageStore, watchStore } from './page-store.ts';
import { inCurrentMode, pickDocument, toPlace, toPlaceUpdate, withoutSavedDebugger } from './place.ts';
import {
  EVENT_SEARCH_LIMIT,
  MAX_SYNC_SEEK_STEPS,
  STOP_SEARCH_LIMIT,
  simulateUntilFound,
} from './playback/look-ahead.ts';
import { clampCursorToRun, Playhead } from './playback/playhead.ts';
import { isSceneEdited, withEditedScene } from './scene/edited-scene.ts';
import { getStopFinder } from './scene/scene-stops.ts';
import type { AppActions, AppState, AppStore, Branch, Place, RunCursor, RunDocument, UndoStep } from './types.ts';
import { isDebuggerShown } from './view/pane-choice.ts';
import { getInitialLanguage } from './view/preferences.ts';
import type { Selection } from './view/view-types.ts';

export const MAX_UNDO_DEPTH = 200;
const PAUSE_AND_DESELECT = { playing: false, selection: null } as const;

const store = createPageStore<AppStore>(() => ({
  ...createInitialState(),
  ...navigationActions(),
  ...editActions(),
  ...viewActions(),
}));

/** The run and the view state. Components subscribe through the hooks in hooks.ts; all other code imports it. */
export const appStore: StoreApi<AppStore> & { readonly playhead: Playhead } = Object.assign(store, {
  playhead: new Playhead(store),
});

onPageStart(() => onPageEnd(appStore.playhead.start()));

// Clear view state once it is stale, such as a notice after the route has changed.
watchStore(appStore, (state, before) => {
  if (state.whyNot !== null && state.whyNot === before.whyNot && state.selection !== before.selection)
    appStore.setState({ whyNot: null });
  if (state.route !== before.route && state.notice !== null && state.notice === before.notice)
    appStore.setState({ notice: null });
  if (state.notice?.holds?.() === false) appStore.setState({ notice: null });
  if (state.isChoosing && state.playing) appStore.setState({ isChoosing: false, hover: null });
});

/** A scene's speed suits its own events. Its what-ifs play at the automatic speed, unless the user has chosen one. */
function getSpeedAfterChange(state: AppState, before: AppState): number | null {
  const scene = findOriginalSceneBranch(state);
  const wasWhatIf = before.runId === state.runId && findOriginalSceneBranch(before) !== null;
  const { scenario } = scene?.setup ?? state;
  const sceneSpeed = scenario.view?.speed;
  if (sceneSpeed === undefined || isEmbedded(state) || isSmallProtocol(scenario)) return state.speed;

  if (scene !== null && !wasWhatIf && state.speed === sceneSpeed) return null;
  return scene === null && wasWhatIf ? (state.speed ?? sceneSpeed) : state.speed;
}

// A small protocol must load with its texts, but the scenario layer knows neither texts nor the current language.
protocolTextsPort.provide(() => loadProtocolTexts(appStore.getState().language));

function shellTexts(): Texts['shell'] {
  return getTexts(appStore.getState().language).shell;
}

export function currentBranch(state: AppState): Branch {
  return getCurrentBranch(state);
}

export function currentTimeline(state: AppState): Timeline {
  return currentBranch(state).timeline;
}

/** From this many steps on, rendering all views in one task would make the page unresponsive. */
const LONG_RUN_STEPS = 5_000;

export function isRunLong(state: AppState = appStore.getState()): boolean {
  return currentTimeline(state).steps >= LONG_RUN_STEPS;
}

/** Seeks to a position in the current run, however distant. */
export function seekToCursor({ step, atUs, tie }: RunCursor): void {
  const { index } = currentTimeline(appStore.getState());
  appStore.getState().openAt(step, atUs - index.atUs(step));
  if (tie !== undefined) chooseStopAtMoment(tie);
}

/** Moves to one of the stops that share the cursor's moment. */
function chooseStopAtMoment(tie: number): void {
  appStore.setState(({ cursor }) => ({ cursor: toCursor({ ...cursor, tie }) }));
}

/** Seeks to a place that the user has pointed at in the story, so that the next action is inserted there. */
export function pointAtStep(step: number): void {
  currentTimeline(appStore.getState()).extendTo({ steps: step });
  appStore.getState().seekStep(step);
  appStore.setState(({ cursor }) => ({ insertionPoint: cursor }));
}

/** Returns whether the page is in presentation mode or shows the speaker view. */
export function isPresentationMode({ linkOptions }: AppState): boolean {
  return linkOptions.mode === 'presentation' || linkOptions.mode === 'speaker';
}

/** Returns whether this is the second window, which the speaker opened for the audience. */
export function isProjectorWindow({ linkOptions }: AppState): boolean {
  return linkOptions.panels?.includes('follow') === true;
}

/** Returns whether the page is embedded in another one (`m=embed` in its link). */
export function isEmbedded({ linkOptions }: AppState): boolean {
  return linkOptions.mode === 'embed';
}

export function showsEveryEvent({ everyEvent, linkOptions }: AppState): boolean {
  return everyEvent ?? linkOptions.panels?.includes('events') === true;
}

/** Returns the nearest step in a direction that the user gets to see. That skips scaffolding. */
export function findVisibleStep(state: AppState, step: number, direction: 1 | -1): number {
  return showsEveryEvent(state) ? step : skipScaffolding(currentTimeline(state), step, direction);
}

/** Following applies only while its control is in sight. */
export function isFollowing(state: AppState): boolean {
  return state.followedServers.length > 0 && isDebuggerShown(state) && !isPresentationMode(state);
}

/** Stepping skips at most this many events of servers that are not followed. */
const MAX_SKIPPED_STEPS = 2000;

/** Returns the nearest step that stepping stops at, which may lie beyond the run's end. Null if none is near. */
function findFollowedStep(state: AppState, from: number, direction: 1 | -1): number | null {
  const { followedServers } = state;
  const timeline = currentTimeline(state);
  let step = findVisibleStep(state, from, direction);
  if (!isFollowing(state)) return step;

  for (let skipped = 0; skipped < MAX_SKIPPED_STEPS; skipped++) {
    if (step === 0 || (direction === 1 && step > findSteppingLimit(state))) return step;
    timeline.extendTo({ steps: step });
    if (step > timeline.steps || isStepAmong(timeline.index, step, followedServers)) return step;
    step = findVisibleStep(state, step + direction, direction);
  }
  return null;
}

/** Returns the last step that stepping and breakpoints may reach. Only playback goes past a script's end. */
export function findSteppingLimit(state: AppState): number {
  if (showsEveryEvent(state) || getCurrentRun(state).kind !== 'script') return Infinity;
  const end = findLastScriptedStep(currentTimeline(state).spec);
  return state.cursor.step <= end ? end : Infinity;
}

/** Edits a view field that is kept in storage. An embedded page changes it in memory only. */
export function updateStoredField<F extends FieldName<'browser'>>(
  name: F,
  edit: (current: AppState[F]) => AppState[F],
): void {
  const state = appStore.getState();
  if (isEmbedded(state)) return appStore.setState({ [name]: edit(state[name]) });
  const storage = getFieldStorage(name);
  storage.update(edit);
  appStore.setState({ [name]: storage.get() });
}

function createInitialState(): AppState {
  const state = readInitialFields('document', 'view', 'tab', 'address', 'browser', 'transient');
  const initialLanguage = getInitialLanguage(state.preferences);
  const snapshot = createInitialDocument(state.scenario, state.source, getTexts(initialLanguage.language).shell);
  return { ...state, ...snapshot, ...initialLanguage, ...getFirstVisitFields(state) };
}

/** The first screen shows no debugger, and neither does the run once the user has acted in it. */
function getFirstVisitFields(state: AppState): Partial<Place> {
  return { firstVisit: true, panes: withoutSavedDebugger(state) };
}

function keepIfSticky(notice: AppState['notice']): AppState['notice'] {
  return notice?.isSticky === true ? notice : null;
}

function navigationActions() {
  const timeline = (): Timeline => currentTimeline(appStore.getState());
  const moveTo = (cursor: RunCursor, hasStepped = false): void => {
    appStore.playhead.settle();
    appStore.setState((state) => ({
      cursor,
      hasStepped,
      playing: false,
      notice: keepIfSticky(state.notice),
      revision: state.revision + 1,
    }));
  };

  const seekStep = (step: number): void => {
    if (step === Number.MAX_SAFE_INTEGER) moveTo(cursorAt(timeline(), timeline().steps));
    else if (step > timeline().steps + MAX_SYNC_SEEK_STEPS) {
      appStore.playhead.playTo({ step, atUs: 0 });
      appStore.setState({ hasStepped: true });
    } else {
      timeline().extendTo({ steps: step });
      moveTo(cursorAt(timeline(), step), true);
    }
  };

  const notify = (text: string | null): void =>
    appStore.setState({ playing: false, notice: text === null ? null : { kind: 'info', text } });

  return {
    stopProgress: () => appStore.playhead.stopTask(),
    play: () => {
      appStore.playhead.settle();
      appStore.setState({ playing: true, hasStepped: false, notice: null, playUntil: null, isReplaying: false });
    },
    pause: () => {
      const cursor = appStore.playhead.settle();
      const state = appStore.getState();
      if (state.playing || state.cursor !== cursor) appStore.setState({ playing: false, cursor });
    },
    setSpeed: (speed) => appStore.setState({ speed: speed === null ? null : clamp(speed, 0.001, 1) }),
    stepForward: () => {
      const { step } = appStore.playhead.settle();
      const next = findFollowedStep(appStore.getState(), step + 1, 1);
      if (next === null) return notify(shellTexts().noSuchEventAhead);
      if (next > findSteppingLimit(appStore.getState())) return notify(shellTexts().scriptEnds);

      timeline().extendTo({ steps: next });
      if (timeline().steps >= next) seekStep(next);
      else notify(timeline().isFull ? null : shellTexts().nothingLeft);
    },
    stepBack: () => {
      const { step } = appStore.playhead.settle();
      const shown = findVisibleStep(appStore.getState(), step, -1);
      const previous = findFollowedStep(appStore.getState(), Math.max(0, shown - 1), -1);
      if (previous === null) notify(shellTexts().noSuchEventBefore);
      else seekStep(previous);
    },
    jump: (kinds, direction) => {
      const onDone = (found: number | null): void => {
        if (found === null)
          return notify(direction === 1 ? shellTexts().noSuchEventAhead : shellTexts().noSuchEventBefore);
        seekStep(found);
        const { selection, select } = appStore.getState();
        if (kinds.includes('violation') || !isSelectionRelevant(selection, timeline().eventsOf(found))) select(null);
      };
      const find = (lastChecked: number): number | null => timeline().nearest(lastChecked, kinds, direction);
      if (direction === 1) searchRunAhead(find, onDone);
      else onDone(find(appStore.playhead.settle().step));
    },
    setBreakpoints: (breakpoints) => appStore.setState({ breakpoints }),
    jumpToStop: (direction, onNone) => seekToAdjacentStop(direction, moveTo, onNone),
    seekStep,
    openAt: (step, offsetUs) => {
      if (step > timeline().steps + MAX_SYNC_SEEK_STEPS) {
        appStore.playhead.playTo({ step, atUs: 0 }, offsetUs);
        return;
      }
      timeline().extendTo({ steps: step });
      const atUs = timeline().index.atUs(Math.min(step, timeline().steps)) + offsetUs;
      moveTo(clampCursorToRun(timeline(), { step, atUs }));
    },
    seekTime: (atUs) => {
      timeline().extendTo({ atUs, maxSteps: MAX_SYNC_SEEK_STEPS });
      if (timeline().nextAtUs <= atUs && !timeline().isFull)
        appStore.playhead.playTo({ step: Infinity, atUs }, 0, atUs);
      else moveTo(clampCursorToRun(timeline(), { step: timeline().index.stepAt(atUs), atUs }));
    },
  } satisfies Partial<AppActions>;
}

/** Returns whether the selection should survive a jump to these events. A host must be involved in one of them. */
function isSelectionRelevant(selection: Selection | null, events: readonly TraceEvent[]): boolean {
  if (selection?.kind === 'server' || selection?.kind === 'client') {
    return events.some(({ server }) => server === selection.id);
  }
  return selection?.kind === 'entry' || selection?.kind === 'link';
}

/**
 * Extends the run until `find` returns a result or the limit is reached. Long searches are time-sliced and show
 * progress. `find` receives the last step that it has already checked.
 */
export function searchRunAhead<T>(
  find: (lastChecked: number) => T | null,
  onDone: (found: T | null) => void,
  searchLimit = EVENT_SEARCH_LIMIT,
): void {
  const { step } = appStore.playhead.settle();
  appStore.playhead.runTask(simulateUntilFound(currentTimeline(appStore.getState()), find, searchLimit, step), onDone);
}

/** Seeks to the next or previous stop of a scene, if there is one. Extends the run when searching forward. */
function seekToAdjacentStop(direction: 1 | -1, moveTo: (cursor: RunCursor) => void, onNone?: () => void): void {
  const from = appStore.playhead.settle();
  const stops = getStopFinder(appStore.getState());
  const find = (): SceneStop | null => stops.nearest(from, direction);
  const onDone = (stop: SceneStop | null): void => {
    if (stop === null) onNone?.();
    else moveTo(toCursor(stop));
  };
  if (direction === 1) searchRunAhead(find, onDone, STOP_SEARCH_LIMIT);
  else onDone(find());
}

/** Returns where the user is. */
export function capturePlace(): Place {
  return toPlace(appStore.getState(), appStore.playhead.position());
}

function captureDocument(): RunDocument {
  appStore.playhead.settle();
  return pickDocument(capturePlace());
}

/** Resolves when the current long-running seek has finished or been cancelled. */
export function waitForSeekToFinish(): Promise<void> {
  return new Promise((resolve) => {
    const unsubscribe = appStore.subscribe((state) => {
      if (state.progress === null) finish();
    });
    const stop = onPageEnd(unsubscribe);
    const finish = (): void => {
      stop();
      resolve();
    };
    if (appStore.getState().progress === null) finish();
  });
}

/** Shows a document, in one update together with `overrides`. */
function showDocument(next: RunDocument, overrides: Partial<AppState>): void {
  appStore.playhead.settle();
  const run = getCurrentBranch(next).timeline;
  const { selection = null, whyNot = null } = overrides;
  const neededSteps = Math.max(next.cursor.step, selection?.kind === 'event' ? selection.step : 0);

  // A stored run has not been simulated yet, and the cursor and the selection must stay within the simulated steps.
  if (neededSteps > run.steps + MAX_SYNC_SEEK_STEPS) {
    showDocument({ ...next, cursor: cursorAt(run, run.steps) }, { ...overrides, selection: null, whyNot: null });
    appStore.playhead.playTo({ ...next.cursor, step: neededSteps });
    const { editId } = appStore.getState();
    void waitForSeekToFinish().then(() => {
      const now = appStore.getState();
      if (now.editId === editId && now.cursor.step === neededSteps)
        appStore.setState({ cursor: next.cursor, selection, whyNot });
    });
    return;
  }

  // The story, the timeline and the editor's warnings show the whole script, wherever the cursor is.
  const scriptEnd = next.scenario.script === undefined ? 0 : findLastScriptedStep(run.spec);
  run.extendTo({ steps: Math.max(neededSteps, scriptEnd) });
  const before = appStore.getState();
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
  appStore.setState({ ...changes, ...releaseHiddenRuns(after, before), speed: getSpeedAfterChange(after, before) });
  appStore.playhead.refresh();
}

/** Returns the update that makes the current place the one to which undo leads. */
function pushUndoStep(isEdit: boolean): Partial<AppState> {
  const { undoStack, hasForgottenUndo } = appStore.getState();
  return {
    undoStack: [...undoStack, { place: capturePlace(), isEdit }].slice(-MAX_UNDO_DEPTH),
    redoStack: [],
    hasForgottenUndo: hasForgottenUndo || undoStack.length === MAX_UNDO_DEPTH,
  };
}

/** What a change does to the undo history: it adds a step, continues the last one as a drag does, or leaves it alone. */
type History = 'push' | 'amend' | 'skip';

type PlaceChange = {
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

/** The one way to change where the user is. */
export function changePlace(change: PlaceChange): void {
  const state = appStore.getState();
  const { history, overrides = {} } = change;

  if ('document' in change) {
    // An edit that ends the first visit changes the whole screen, so undoing it restores the whole place.
    const leavesFirstRun = overrides.firstVisit === false || change.document.source.kind !== 'first';
    const isEdit = !(state.firstVisit && leavesFirstRun);
    showDocument(change.document, { ...overrides, ...updateHistory(history, isEdit) });
    return;
  }

  const { place, isNew = false } = change;
  const speed = getOpeningSpeed(place, isNew);
  const update = { ...toPlaceUpdate(state, place), playing: false, speed, ...overrides };
  // Until its first run has opened, the page holds a default one that nobody has seen.
  const isStart = state.editId === 0 && (state.isOpeningLink || place.source.kind === 'first');
  if (history === 'push') update.isOpeningLink = false;
  showDocument(place, { ...update, ...updateHistory(isStart ? 'skip' : history, false) });
}

function updateHistory(history: History, isEdit: boolean): Partial<AppState> {
  if (history === 'push') return pushUndoStep(isEdit);
  return history === 'amend' ? { editId: appStore.getState().editId } : {};
}

function getOpeningSpeed({ runId, scenario }: Place, isNew: boolean): number | null {
  if (isNew) return scenario.view?.speed ?? getKeptSpeed();
  const state = appStore.getState();
  return runId === state.runId ? state.speed : (getKeptSpeed() ?? scenario.view?.speed ?? null);
}

/** What a step has changed outside the place, such as a saved lecture. Undo and redo call it before they restore the place. */
export const undoEffects = new WeakMap<UndoStep, (isUndo: boolean) => void>();

/** Undoes or redoes the top step of one stack, and puts its inverse on the other. */
function revertStep(from: 'undoStack' | 'redoStack', to: 'undoStack' | 'redoStack'): void {
  const state = appStore.getState();
  const step = state[from].at(-1);
  if (step === undefined) return;

  const inverse: UndoStep = { place: capturePlace(), isEdit: step.isEdit };
  const effect = undoEffects.get(step);
  if (effect !== undefined) undoEffects.set(inverse, effect);
  effect?.(from === 'undoStack');

  const stacks = { [from]: state[from].slice(0, -1), [to]: [...state[to], inverse] };
  // The other window of a presentation may have opened another run since the edit.
  if (step.isEdit && step.place.runId === state.runId)
    changePlace({ document: step.place, history: 'skip', overrides: { ...PAUSE_AND_DESELECT, ...stacks } });
  else changePlace({ place: inCurrentMode(step.place, state), history: 'skip', overrides: stacks });
}

/** Gives an edited run the texts and stops of the scene that the user is writing, if any. */
export function keepEditedScene(next: RunDocument): RunDocument {
  return withEditedScene(appStore.getState(), next);
}

/** Shows another run at the cursor's time, and simulates it as far as the current one. */
function showEditedRun(
  timeline: Timeline,
  { history, overrides }: Pick<PlaceChange, 'history' | 'overrides'>,
  toDocument: (now: RunDocument, cursor: RunCursor) => RunDocument,
): void {
  const now = captureDocument();
  const { atUs } = now.cursor;
  const endUs = Math.max(atUs, getCurrentBranch(now).timeline.endUs);
  timeline.extendTo({ atUs: endUs, maxSteps: MAX_SYNC_SEEK_STEPS });

  const cursor = clampCursorToRun(timeline, { step: timeline.index.stepAt(atUs), atUs });
  const document = keepEditedScene(toDocument(now, cursor));
  changePlace({ document, history, overrides: { ...PAUSE_AND_DESELECT, ...overrides } });
  if (timeline.nextAtUs <= atUs && !timeline.isFull) appStore.playhead.playTo({ step: Infinity, atUs }, 0, atUs);
}

/** Returns the speed for the next run. A user's choice carries over; a scenario's does so only when embedded. */
function getKeptSpeed(): number | null {
  const state = appStore.getState();
  const isKept = state.speed !== state.scenario.view?.speed || isEmbedded(state);
  return isKept ? state.speed : null;
}

/** If edited code has no lines for one of the actions, says so and returns true. A link with it would not open. */
function reportCodeRefusal(actions: readonly ClusterAction[]): boolean {
  const state = appStore.getState();
  const refusal = findCodeRefusal(state, actions);
  if (refusal !== null) state.setNotice({ kind: 'info', text: getTexts(state.language).menus.notNow(refusal) });
  return refusal !== null;
}

function applyAtCursor(
  actions: readonly ClusterAction[],
  { repeat, partOf }: Pick<ActionOptions, 'repeat' | 'partOf'> = {},
): void {
  if (actions.length === 0 || reportCodeRefusal(actions)) return;
  const now = captureDocument();
  const state = appStore.getState();
  const { action } = getRunRules(state);

  const options = {
    repeat,
    partOf,
    isInsertion: repeat === undefined && now.cursor === state.insertionPoint,
    keepsLaterActions: repeat === undefined && action === 'join' && isSceneEdited(state),
    mayJoin: (action === 'join' && !isRunUnderDiscussion(state)) || action === 'move',
  };
  const cursor = isSceneDraft(state) ? moveBehindTimedStop(state, now.cursor) : now.cursor;
  const edited = applyActionsAtCursor({ ...now, cursor }, actions, shellTexts().branchName, options);
  changePlace({ document: keepEditedScene(edited), history: 'push' });
}

/** A stop at a time shows the crashes and cuts of that time. What the author does after recording it must come later. */
function moveBehindTimedStop(state: AppState, { step, atUs }: RunCursor): RunCursor {
  const hasStop = getStops(state.scenario).some(({ at }) => at === usToMs(atUs));
  const isBetweenSteps = atUs > currentTimeline(state).index.atUs(step);
  return { step, atUs: hasStop && isBetweenSteps ? atUs + 1 : atUs };
}

/** An edit of notes, a title or a name, which leaves the moment and its headline as they are. */
function editLabels(document: RunDocument, history: History): void {
  changePlace({ document, history, overrides: { hasStepped: appStore.getState().hasStepped } });
}

/** A run under discussion starts again as it was received, unless the user has changed its settings, text or code. */
function toRestartedRun(now: RunDocument): RunDocument {
  const { scenario, source, scriptDraft, notes } = now;
  const fresh = { ...createInitialDocument(scenario, source, shellTexts()), scriptDraft, notes };
  const received = findReceivedBranch(now);
  if (received === null || !isDeepEqual(getBranchScenario(now, received), scenario))
    return keepConversation(now, fresh, shellTexts().branchName);

  const { branches } = withCurrentBranch(now, received.id) ?? now;
  const kept = branches.filter(({ id }) => id <= received.id);
  return { ...fresh, sharedMoment: now.sharedMoment, branches: kept, branchId: received.id };
}

function editActions() {
  return {
    openScenario: (scenario, source, timeline, fields = getInheritedFields(appStore.getState(), 'scene')) => {
      const state = appStore.getState();
      const place = createPlace({ scenario, source, timeline, fields }, state.language);
      const opened = source.kind === 'first' ? { ...place, ...getFirstVisitFields(state) } : place;
      changePlace({ place: opened, isNew: true, history: 'push' });
    },
    restartRun: () =>
      changePlace({ document: toRestartedRun(captureDocument()), history: 'push', overrides: PAUSE_AND_DESELECT }),
    reviseRun: (revise, amends, overrides) => {
      const now = captureDocument();
      const before = amends ? appStore.getState().undoStack.at(-1)?.place : undefined;
      changePlace({
        document: revise(before ?? now, now),
        history: before === undefined ? 'push' : 'amend',
        overrides: { ...PAUSE_AND_DESELECT, ...overrides },
      });
    },
    amendRun: (revise) =>
      changePlace({ document: revise(captureDocument()), history: 'amend', overrides: PAUSE_AND_DESELECT }),
    editRemarks: (change) => editLabels({ ...captureDocument(), ...change }, 'push'),
    applyActions: (...actions) => applyAtCursor(actions),
    repeat: (action, times) => applyAtCursor([action], { repeat: times }),
    applySteering: (partOf, actions) => applyAtCursor(actions, { partOf }),
    openBranch: (timeline, forkStep, name, stops) => {
      if (reportCodeRefusal(timeline.spec.actions.map(({ action }) => action))) return;
      showEditedRun(timeline, { history: 'push' }, (now, cursor) =>
        withNewBranch(now, { timeline, forkStep, name, cursor }, stops),
      );
    },
    openVariantBranch: (variant, name) =>
      showEditedRun(variant.timeline, { history: 'push', overrides: { firstVisit: false } }, (now, cursor) =>
        withVariantBranch(now, variant, name, cursor),
      ),
    addBesideBranch: (variant, name) => {
      const { branches, branchId } = withVariantBranch(captureDocument(), variant, name, { step: 0, atUs: 0 });
      appStore.setState({ branches, besideId: branchId });
    },
    reviseBranch: (timeline, forkStep, name) =>
      showEditedRun(timeline, { history: 'amend' }, (now, cursor) => ({
        ...now,
        cursor,
        branches: now.branches.map((branch) =>
          branch.id === now.branchId ? { ...branch, timeline, forkStep, name } : branch,
        ),
      })),
    undo: () => revertStep('undoStack', 'redoStack'),
    redo: () => revertStep('redoStack', 'undoStack'),
    switchBranch: (id) => {
      const next = withCurrentBranch(captureDocument(), id);
      if (next !== null) changePlace({ document: next, history: 'skip', overrides: PAUSE_AND_DESELECT });
    },
    removeBranch: (id) => {
      const now = captureDocument();
      if (id === now.branchId) return;
      const branches = withoutBranch(now.branches, id);
      const besideId = id === now.besideId ? null : now.besideId;
      changePlace({ document: { ...now, branches, besideId }, history: 'push' });
    },
    renameBranch: (id, typed, amends) => {
      if (typed.trim() === '') return;

      const now = captureDocument();
      const others = now.branches.filter((branch) => branch.id !== id);
      const name = toDistinctName(typed.trim(), others);
      const branches = now.branches.map((branch) => (branch.id === id ? { ...branch, name } : branch));
      editLabels({ ...now, branches }, amends ? 'amend' : 'push');
    },
  } satisfies Partial<AppActions>;
}

/** Returns the cursor right after `step`, or at the end of the run if that is shorter. */
function cursorAt(timeline: Timeline, step: number): RunCursor {
  const reached = clamp(step, 0, timeline.steps);
  return { step: reached, atUs: timeline.index.atUs(reached) };
}

function viewActions() {
  return {
    select: (selection) => appStore.setState({ selection }),
    setHover: (hover) => {
      if (!isSameSelection(appStore.getState().hover, hover)) appStore.setState({ hover });
    },
    setNotice: (notice) => appStore.setState({ notice }),
    setPreferences: (change) => {
      updateStoredField('preferences', (current) => ({ ...current, ...change }));
      // Choosing a theme overrides the one requested by a link.
      const { theme: _, ...linkOptions } = appStore.getState().linkOptions;
      appStore.setState({
        ...(change.theme !== undefined && { linkOptions }),
        ...(typeof change.language === 'string' && { language: change.language, languageOfLink: false }),
      });
    },
    setLanguageFromLink: (language) => appStore.setState({ language, languageOfLink: true }),
  } satisfies Partial<AppActions>;
}

/** Compares two selections by value. */
export function isSameSelection(a: Selection | null, b: Selection | null): boolean {
  return a === b || (a?.kind === b?.kind && JSON.stringify(a) === JSON.stringify(b));
}
