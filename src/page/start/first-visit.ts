import { defaultScenario } from '../../run/scenario/defaults.ts';
import { getMessages } from '../../texts/index.ts';
import { loadEngine, onEngineLoaded } from '../state/engine.ts';
import { FIRST_MOMENT_US } from '../state/first-moment.ts';
import { loadWithRetry } from '../state/resource-loading.ts';
import type { App } from '../state/store.ts';
import type { AppStore } from '../state/types.ts';

/** Shows a first visit a cluster in which somebody already leads, and which moves. */
export function startFirstVisitRun(app: App): void {
  app.getState().openScenario(defaultScenario, { kind: 'first' });
  app.getState().seekTime(FIRST_MOMENT_US);
  app.getState().play();
}

/** Whoever clicks as soon as the cluster can be played with has an answer after this time. */
const FIRST_CLICK_WINDOW_MS = 600;

/** Over when the first click of a visit has had its time, or as soon as somebody wants something else of the page. */
export function waitForFirstClickWindow(isReady: Promise<unknown>): Promise<void> {
  return new Promise((resolve) => {
    const end = (): void => resolve();
    for (const type of ['keydown', 'dragenter', 'contextmenu', 'hashchange'])
      addEventListener(type, end, { once: true });
    addEventListener(
      'pointerdown',
      ({ target }) => target instanceof Element && !target.closest('[data-server]') && end(),
    );
    void isReady.then(() => requestAnimationFrame(() => setTimeout(end, FIRST_CLICK_WINDOW_MS)));
    // A tab in the background gets no frames.
    if (document.hidden) end();
  });
}

/** What moves in a run, or changes it. */
const ENGINE_ACTIONS = [
  'act',
  'changeScenario',
  'jump',
  'jumpBeat',
  'seekStep',
  'seekTime',
  'stepBack',
  'stepForward',
] as const satisfies readonly (keyof AppStore)[];

/**
 * Until the engine is loaded, the page shows the recorded start of the first visit's run, and what a person does waits.
 * Then the engine goes on from where the clock of the page is by now.
 */
export async function handOverToEngine(app: App): Promise<void> {
  const actions = app.getState();
  // After a failure a panel may get the engine first, and it cannot show the recorded start.
  const ready = new Promise<void>((resolve) => {
    onEngineLoaded(() => {
      app.setState(Object.fromEntries(ENGINE_ACTIONS.map((name) => [name, actions[name]])));
      resumeWithEngine(app);
      resolve();
    });
  });
  let lastAct = '';
  const deferAction = (name: (typeof ENGINE_ACTIONS)[number]) => {
    return (...args: unknown[]): void => {
      // Whoever sees no effect clicks again, and means the same crash.
      if (name === 'act' && lastAct === JSON.stringify(args)) return;
      lastAct = JSON.stringify(args);
      actions.setNotice({ kind: 'info', text: getMessages(app.getState().language).shell.kept });
      void ready.then(() => (app.getState()[name] as (...all: unknown[]) => void)(...args));
    };
  };
  app.setState(Object.fromEntries(ENGINE_ACTIONS.map((name) => [name, deferAction(name)])));
  await loadWithRetry('simulator', loadEngine);
}

function resumeWithEngine(app: App): void {
  const { playing } = app.getState();
  const { atUs } = app.playhead.position();
  app.getState().openScenario(defaultScenario, { kind: 'first' });
  app.getState().seekTime(atUs);
  if (playing) app.getState().play();
}
