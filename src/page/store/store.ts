import { protocolTextsPort } from '#scenario/protocols.ts';
import { onPageEnd, onPageStart } from '#scheduler/page-lifetime.ts';
import { getTexts } from '#texts/index.ts';
import { loadProtocolTexts } from '#texts/protocols/load.ts';
import { toCursor } from '#timeline/stop-finder.ts';
import { applyPlaceChange, type PlaceChange, readPlace } from './change-place.ts';
import { createEditActions } from './edit-actions.ts';
import { type FieldName, getFieldStorage, readInitialFields } from './fields.ts';
import { createNavigationActions } from './navigation-actions.ts';
import { createInitialDocument, getFirstVisitFields } from './new-place.ts';
import { createPageStore, watchStore } from './page-store.ts';
import { type AppStoreApi, Playhead } from './playback/playhead.ts';
import { withEditedScene } from './scene/edited-scene.ts';
import { currentTimeline, isEmbedded, isSameSelection } from './selectors.ts';
import type { AppActions, AppState, AppStore, Place, RunCursor, RunDocument } from './types.ts';
import { getInitialLanguage } from './view/preferences.ts';

// The playhead is attached below, before any action can run.
const store = createPageStore<AppStore>((api) => ({
  ...createInitialState(),
  ...createNavigationActions(api as AppStoreApi),
  ...createEditActions(api as AppStoreApi),
  ...createViewActions(),
}));

/** The run and the view state. Components subscribe through the hooks in hooks.ts; all other code imports it. */
export const appStore: AppStoreApi = Object.assign(store, {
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

// A small protocol must load with its texts, but the scenario layer knows neither texts nor the current language.
protocolTextsPort.provide(() => loadProtocolTexts(appStore.getState().language));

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

/** Gives an edited run the texts and stops of the scene that the user is writing, if any. */
export function keepEditedScene(next: RunDocument): RunDocument {
  return withEditedScene(appStore.getState(), next);
}

function createViewActions() {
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

/** The one way to change where the user is. */
export function changePlace(change: PlaceChange): void {
  applyPlaceChange(appStore, change);
}

/** Returns where the user is. */
export function capturePlace(): Place {
  return readPlace(appStore);
}
