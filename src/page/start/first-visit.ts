import { defaultScenario } from '../../run/scenario/defaults.ts';
import { getMessages } from '../../texts/index.ts';
import { FIRST_MOMENT_US } from '../state/first-moment.ts';
import { loadEngine, onEngineLoaded } from '../state/load-engine.ts';
import { loadWithRetry } from '../state/resource-loading.ts';
import { appStore } from '../state/store.ts';
import type { AppStore } from '../state/types.ts';

/** Opens and plays the default scenario, starting at a moment when a leader is already elected. */
export function startFirstVisitRun(): void {
  appStore.getState().openScenario(defaultScenario, { kind: 'first' });
  appStore.getState().seekTime(FIRST_MOMENT_US);
  appStore.getState().play();
}

/** Time after the engine has loaded that is reserved for responding to the first click. */
const FIRST_CLICK_WINDOW_MS = 600;

/** Resolves when the time reserved for the first click has passed, or as soon as the user does anything else. */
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
    // Do not wait in a background tab, where the animation frame requested above would never fire.
    if (document.hidden) end();
  });
}

/** Store actions that need the engine, because they seek in a run or change it. */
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
 * Loads the engine. Until then the page shows the prerecorded start of the first-visit run and queues user actions. The
 * engine then resumes from the current playback time.
 */
export async function handOverToEngine(): Promise<void> {
  const actions = appStore.getState();
  // Switch in a listener, because after a failed load it may be a panel that loads the engine first. That panel cannot
  // render the prerecorded run, so the switch must be immediate.
  const ready = new Promise<void>((resolve) => {
    onEngineLoaded(() => {
      appStore.setState(Object.fromEntries(ENGINE_ACTIONS.map((name) => [name, actions[name]])));
      resumeWithEngine();
      resolve();
    });
  });
  let lastAct = '';
  const deferAction = (name: (typeof ENGINE_ACTIONS)[number]) => {
    return (...args: unknown[]): void => {
      // Ignore a repeated identical action: the user clicked again because nothing seemed to happen.
      if (name === 'act' && lastAct === JSON.stringify(args)) return;
      lastAct = JSON.stringify(args);
      actions.setNotice({ kind: 'info', text: getMessages(appStore.getState().language).shell.kept });
      void ready.then(() => (appStore.getState()[name] as (...all: unknown[]) => void)(...args));
    };
  };
  appStore.setState(Object.fromEntries(ENGINE_ACTIONS.map((name) => [name, deferAction(name)])));
  await loadWithRetry('simulator', loadEngine);
}

function resumeWithEngine(): void {
  const { playing } = appStore.getState();
  const { atUs } = appStore.playhead.position();
  appStore.getState().openScenario(defaultScenario, { kind: 'first' });
  appStore.getState().seekTime(atUs);
  if (playing) appStore.getState().play();
}
