import { createStore, type StoreApi } from 'zustand/vanilla';
import { at } from '../../base/assert.ts';
import { US_PER_SECOND } from '../../base/time.ts';
import type { TraceEvent } from '../../engine/cluster/types.ts';
import type { Scenario } from '../../run/scenario/types.ts';
import type { SceneStop } from '../../run/timeline/stop-finder.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import type { Language, Messages } from '../../texts/index.ts';
import { afterActions, branchOf, onBranch, type Snapshot, withBranch, without } from './branching.ts';
import { beatsIn, lookAtAll, runOf } from './engine.ts';
import { GROWTH_MS, Playhead, STEPS_BETWEEN_LOOKS, within } from './playhead.ts';
import { keptPreferences, languageAtStart } from './preferences.ts';
import type { AppActions, AppState, AppStore, Branch, Cursor, Preferences, Selection, Source } from './types.ts';

/** How much virtual time a search plays through before it gives up, and how many steps it takes at once in any case. */
const TO_AN_EVENT = { mostUs: 10 * US_PER_SECOND, near: 200 };
export const TO_A_STOP = { mostUs: 60 * US_PER_SECOND, near: 1_500 };
const KEPT_UNDO = 200;
/** A way of so many steps is gone at once; a longer one in slices, with progress. */
const STEPS_AT_ONCE = 2_000;
/** Further ahead nothing is looked for, however little time has passed. */
const MOST_STEPS_AHEAD = 50_000;

/** Sentences and names that the store itself has to give, in the person's language. */
export type StoreTexts = Pick<
  Messages['shell'],
  'nothingLeft' | 'noSuchEventAhead' | 'noSuchEventBefore' | 'branchName' | 'mainBranch'
>;

export type App = StoreApi<AppStore> & { readonly playhead: Playhead };

export function currentBranch(state: AppState): Branch {
  return state.branches.find((branch) => branch.id === state.branchId) ?? at(state.branches, 0);
}

export function currentTimeline(state: AppState): Timeline {
  return currentBranch(state).timeline;
}

/** Goes to a place in the run on show, however far it is. */
export function goTo(app: App, { step, atUs }: Cursor): void {
  const { index } = currentTimeline(app.getState());
  app.getState().openAt(step, atUs - index.atUs(step));
}

/** Goes on to the next stop or, in a run without stops, to the next event. */
export function goForward(app: App): void {
  if (app.getState().scenario.beats === undefined) app.getState().stepForward();
  else void import('./presenting.ts').then(({ turn }) => turn(app, 1));
}

export function goBack(app: App): void {
  if (app.getState().scenario.beats === undefined) app.getState().stepBack();
  else void import('./presenting.ts').then(({ turn }) => turn(app, -1));
}

/** Whether the picture is shown to a room, or to its speaker. */
export function isInRoom({ view }: AppState): boolean {
  return view.mode === 'stage' || view.mode === 'speaker';
}

/** Whether the page stands in another one: `m=embed` in its link. */
export function isEmbedded({ view }: AppState): boolean {
  return view.mode === 'embed';
}

/** The state and the actions of the page. One per page; tests make their own. */
export function createApp(first: Scenario, textsOf: (language: Language) => StoreTexts): App {
  // The actions need the store, and the store wants a whole state first.
  const api = createStore<AppStore>()(() => firstState(first, textsOf) as AppStore);
  const texts = (): StoreTexts => textsOf(api.getState().language);
  const playhead = new Playhead(api);
  const app: App = Object.assign(api, { playhead });
  const actions: AppActions = { ...navigation(app, texts), ...changes(app, texts), ...looks(app) };
  api.setState(actions);
  return app;
}

function firstState(scenario: Scenario, textsOf: (language: Language) => StoreTexts): AppState {
  const preferences = keptPreferences.get();
  const spoken = languageAtStart(preferences);
  return {
    ...opened(scenario, { kind: 'first' }, textsOf(spoken.language)),
    view: {},
    revision: 0,
    playing: false,
    speed: 0.01,
    selection: null,
    hover: null,
    compared: null,
    notice: null,
    firstVisit: true,
    preferences,
    ...spoken,
    breakpoints: [],
    canUndo: false,
    canRedo: false,
    progress: null,
    guesses: {},
    told: null,
    playUntil: null,
  };
}

function opened(scenario: Scenario, source: Source, texts: StoreTexts, timeline = runOf(scenario)): Snapshot {
  const cursor: Cursor = { step: 0, atUs: 0 };
  const branch: Branch = {
    id: 1,
    name: texts.mainBranch,
    timeline,
    parent: null,
    forkStep: 0,
    cursor,
  };
  return { scenario, source, branches: [branch], branchId: 1, cursor };
}

function navigation(app: App, texts: () => StoreTexts) {
  const { playhead } = app;
  const timeline = (): Timeline => currentTimeline(app.getState());
  const moveTo = (cursor: Cursor): void => {
    playhead.settle();
    app.setState((state) => ({ cursor, playing: false, notice: null, revision: state.revision + 1 }));
  };
  const seekStep = (step: number): void => {
    if (step === Number.MAX_SAFE_INTEGER) moveTo(cursorAt(timeline(), timeline().steps));
    else if (step > timeline().steps + STEPS_AT_ONCE) playhead.playTo({ step, atUs: 0 });
    else {
      timeline().extendTo({ steps: step });
      moveTo(cursorAt(timeline(), step));
    }
  };
  const notify = (text: string | null): void =>
    app.setState({ playing: false, notice: text === null ? null : { kind: 'info', text } });
  return {
    stopProgress: () => playhead.stopWork(),
    play: () => {
      playhead.settle();
      app.setState({ playing: true, notice: null, playUntil: null });
    },
    pause: () => {
      const cursor = playhead.settle();
      app.setState({ playing: false, cursor });
    },
    setSpeed: (speed) => app.setState({ speed: Math.min(1, Math.max(0.001, speed)) }),
    stepForward: () => {
      const { step } = playhead.settle();
      timeline().extendTo({ steps: step + 1 });
      if (timeline().steps > step) {
        app.setState({ playing: false, notice: null });
        playhead.glideTo(step + 1);
      } else notify(timeline().isFull ? null : texts().nothingLeft);
    },
    stepBack: () => seekStep(Math.max(0, playhead.settle().step - 1)),
    jump: (kinds, direction) => {
      const arrive = (found: number | null): void => {
        if (found === null) return notify(direction === 1 ? texts().noSuchEventAhead : texts().noSuchEventBefore);
        seekStep(found);
        const { selection, select } = app.getState();
        if (kinds.includes('violation') || !concerns(selection, timeline().eventsOf(found))) select(null);
      };
      const find = (seen: number): number | null => timeline().nearest(seen, kinds, direction);
      if (direction === 1) lookAhead(app, find, arrive);
      else arrive(find(playhead.settle().step));
    },
    setBreakpoints: (breakpoints) => app.setState({ breakpoints }),
    jumpBeat: (direction) => findStop(app, direction, moveTo),
    seekStep,
    openAt: (step, offsetUs) => {
      if (step > timeline().steps + STEPS_AT_ONCE) {
        playhead.playTo({ step, atUs: 0 }, offsetUs);
        return;
      }
      timeline().extendTo({ steps: step });
      moveTo(within(timeline(), { step, atUs: timeline().index.atUs(Math.min(step, timeline().steps)) + offsetUs }));
    },
    seekTime: (atUs) => {
      timeline().extendTo({ atUs, maxSteps: STEPS_AT_ONCE });
      if (timeline().nextAtUs <= atUs && !timeline().isFull) playhead.playTo({ step: Infinity, atUs }, 0, atUs);
      else moveTo(within(timeline(), { step: timeline().index.stepAt(atUs), atUs }));
    },
  } satisfies Partial<AppActions>;
}

/** Whether a selected server still has to do with what was jumped to. Otherwise the event itself is what matters. */
function concerns(selection: Selection | null, events: readonly TraceEvent[]): boolean {
  if (selection?.kind === 'server' || selection?.kind === 'client') {
    return events.some(({ server }) => server === selection.id);
  }
  return selection?.kind === 'entry' || selection?.kind === 'link';
}

/**
 * Looks for something after the cursor and plays on until it comes, but not for ever. What is far is played in slices, with
 * progress. `find` is given the last step that it has seen.
 */
export function lookAhead<T>(
  app: App,
  find: (seen: number) => T | null,
  arrive: (found: T | null) => void,
  reach = TO_AN_EVENT,
): void {
  const search = playUntil(currentTimeline(app.getState()), find, reach, app.playhead.settle().step);
  let next = search.next();
  const slice = (): number | null => {
    const [wasFound, beginMs] = [next.done === true, performance.now()];
    while (next.done !== true && performance.now() < beginMs + GROWTH_MS) next = search.next();
    if (next.done !== true) return next.value;
    // After some work, to show what was found takes a frame of its own.
    if (!wasFound && performance.now() > beginMs + GROWTH_MS / 3) return 1;
    arrive(next.value);
    return null;
  };
  if (slice() !== null) app.playhead.begin({ slice, stop: () => undefined });
}

/** Goes to the next or previous stop of a scene, if there is one. Forward it plays on. */
function findStop(app: App, direction: 1 | -1, moveTo: (cursor: Cursor) => void): void {
  const [from, beats] = [app.playhead.settle(), beatsIn(app.getState())];
  const find = (): SceneStop | null => beats.nearest(from, direction);
  const arrive = (stop: SceneStop | null): void => {
    if (stop !== null) moveTo({ step: stop.step, atUs: stop.atUs });
  };
  if (direction === 1) lookAhead(app, find, arrive, TO_A_STOP);
  else arrive(find());
}

/** Plays on until something is found. Beyond what is near it rests now and then, and tells how far it is, from 0 to 1. */
export function* playUntil<T>(
  timeline: Timeline,
  find: (seen: number) => T | null,
  { mostUs, near } = TO_A_STOP,
  seen = 0,
): Generator<number, T | null> {
  const { steps: first, endUs } = timeline;
  const limit = { atUs: endUs + mostUs, steps: first + MOST_STEPS_AHEAD, maxSteps: STEPS_BETWEEN_LOOKS };
  let found = find(seen);
  for (let before = first; found === null && timeline.extendTo(limit) > 0; before = timeline.steps) {
    found = find(before);
    if (found !== null || timeline.steps <= first + near) continue;
    lookAtAll(timeline);
    yield Math.max((timeline.steps - first) / MOST_STEPS_AHEAD, (timeline.endUs - endUs) / mostUs);
  }
  return found;
}

interface History {
  /** Everything that undo brings back, as it is now. */
  readonly snapshot: () => Snapshot;
  readonly show: (next: Snapshot, more?: Partial<AppState>) => void;
  /** To be called before a change that undo takes back. */
  readonly remember: () => void;
  readonly undo: () => void;
  readonly redo: () => void;
}

function historyOf(app: App): History {
  const { playhead } = app;
  const done: Snapshot[] = [];
  const undone: Snapshot[] = [];
  const snapshot = (): Snapshot => {
    const { scenario, source, branches, branchId } = app.getState();
    return { scenario, source, branches, branchId, cursor: playhead.settle() };
  };
  const show = (next: Snapshot, more: Partial<AppState> = {}): void => {
    // A run that comes from a session has not been played yet; the cursor must never stand where nothing was played.
    const run = next.branches.find((branch) => branch.id === next.branchId)?.timeline;
    if (run !== undefined && next.cursor.step > run.steps + STEPS_AT_ONCE) {
      show({ ...next, cursor: cursorAt(run, run.steps) }, more);
      playhead.playTo(next.cursor);
      return;
    }
    run?.extendTo({ steps: next.cursor.step });
    const revision = app.getState().revision + 1;
    app.setState({ ...next, revision, notice: null, canUndo: done.length > 0, canRedo: undone.length > 0, ...more });
    playhead.refresh();
  };
  const travel = (from: Snapshot[], to: Snapshot[]): void => {
    const target = from.pop();
    if (target === undefined) return;
    to.push(snapshot());
    show(target, { playing: false, selection: null });
  };
  const remember = (): void => {
    done.push(snapshot());
    if (done.length > KEPT_UNDO) done.shift();
    undone.length = 0;
  };
  return { snapshot, show, remember, undo: () => travel(done, undone), redo: () => travel(undone, done) };
}

function changes(app: App, texts: () => StoreTexts) {
  const { snapshot, show, remember, undo, redo } = historyOf(app);
  return {
    openScenario: (scenario, source, timeline) => {
      const next = opened(scenario, source, texts(), timeline);
      if (source.kind !== 'first') remember();
      const speed = scenario.view?.speed ?? app.getState().speed;
      show(next, {
        playing: false,
        selection: null,
        firstVisit: source.kind === 'first',
        speed,
        guesses: {},
        told: null,
      });
    },
    openSession: (restored) => {
      const { firstVisit, guesses, told } = restored;
      show(restored, { playing: false, selection: null, firstVisit, guesses, told });
    },
    changeScenario: (change) => {
      remember();
      const { scenario, source } = app.getState();
      const changed = change(scenario);
      // The short link of a scene would lead to the scene as it was.
      const kind: Source = source.kind === 'file' ? source : { kind: 'custom' };
      show(opened(changed, kind, texts()), { playing: false, selection: null, firstVisit: false });
    },
    act: (...actions) => {
      if (actions.length === 0) return;
      remember();
      show(afterActions(snapshot(), actions, texts().branchName));
    },
    repeat: (action, times) => {
      remember();
      show(afterActions(snapshot(), [action], texts().branchName, times));
    },
    openBranch: (timeline, forkStep, name, beats) => {
      remember();
      const now = snapshot();
      const { endUs, steps } = branchOf(now).timeline;
      timeline.extendTo({ atUs: endUs, maxSteps: STEPS_AT_ONCE });
      const { atUs } = now.cursor;
      const cursor = within(timeline, { step: timeline.index.stepAt(atUs), atUs });
      show(withBranch(now, { timeline, forkStep, name, cursor }, beats), { playing: false, selection: null });
      if (timeline.nextAtUs <= endUs) app.playhead.playTo({ step: steps, atUs });
    },
    undo,
    redo,
    switchBranch: (id) => {
      const next = onBranch(snapshot(), id);
      if (next !== null) show(next, { playing: false, selection: null });
    },
    removeBranch: (id) => {
      const now = snapshot();
      if (id === now.branchId) return;
      remember();
      show({ ...now, branches: without(now.branches, id) });
    },
    renameBranch: (id, name) =>
      app.setState((state) => ({
        branches: state.branches.map((branch) => (branch.id === id ? { ...branch, name } : branch)),
      })),
  } satisfies Partial<AppActions>;
}

/** Where a run stands right after `step`, or at its end if it is not that long. */
function cursorAt(timeline: Timeline, step: number): Cursor {
  const reached = Math.max(0, Math.min(step, timeline.steps));
  return { step: reached, atUs: timeline.index.atUs(reached) };
}

function looks(app: App) {
  return {
    select: (selection) => app.setState({ selection }),
    setCompared: (compared) => app.setState({ compared }),
    setHover: (hover) => {
      if (!sameSelection(app.getState().hover, hover)) app.setState({ hover });
    },
    setNotice: (notice) => app.setState({ notice }),
    setPreferences: (change) => {
      const changed = (now: Preferences): Preferences => ({ ...now, ...change });
      const isKept = !isEmbedded(app.getState());
      if (isKept) keptPreferences.change(changed);
      const preferences = isKept ? keptPreferences.get() : changed(app.getState().preferences);
      // Whoever chooses a theme has overruled the one that a link asked for.
      const { theme: _, ...view } = app.getState().view;
      app.setState({
        preferences,
        ...(change.theme !== undefined && { view }),
        ...(typeof change.language === 'string' && { language: change.language, languageOfLink: false }),
      });
    },
    speakAsLink: (language) => app.setState({ language, languageOfLink: true }),
  } satisfies Partial<AppActions>;
}

/** Whether two selections mean the same thing. */
export function sameSelection(a: Selection | null, b: Selection | null): boolean {
  return a === b || (a?.kind === b?.kind && JSON.stringify(a) === JSON.stringify(b));
}
