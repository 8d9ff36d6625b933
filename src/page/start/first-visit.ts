import { defaultScenario } from '../../run/scenario/defaults.ts';
import { getMessages } from '../../texts/index.ts';
import { loadEngine, whenEngineComes } from '../state/engine.ts';
import { FIRST_MOMENT_US } from '../state/first-moment.ts';
import { keepTrying } from '../state/missing.ts';
import type { App } from '../state/store.ts';
import type { AppStore } from '../state/types.ts';

/** Shows a first visit a cluster in which somebody already leads, and which moves. */
export function startFresh(app: App): void {
  app.getState().openScenario(defaultScenario, { kind: 'first' });
  app.getState().seekTime(FIRST_MOMENT_US);
  app.getState().play();
}

/** Whoever clicks as soon as the cluster can be played with has an answer after this time. */
const FIRST_CLICK_MS = 600;

/** Over when the first click of a visit has had its time, or as soon as somebody wants something else of the page. */
export function firstClickTime(isReady: Promise<unknown>): Promise<void> {
  return new Promise((resolve) => {
    const end = (): void => resolve();
    for (const type of ['keydown', 'dragenter', 'contextmenu', 'hashchange'])
      addEventListener(type, end, { once: true });
    addEventListener(
      'pointerdown',
      ({ target }) => target instanceof Element && !target.closest('[data-server]') && end(),
    );
    void isReady.then(() => requestAnimationFrame(() => setTimeout(end, FIRST_CLICK_MS)));
    // A tab in the background gets no frames.
    if (document.hidden) end();
  });
}

/** What moves in a run, or changes it. */
const NEEDS_ENGINE = [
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
export async function takeOver(app: App): Promise<void> {
  const actions = app.getState();
  // After a failure a panel may get the engine first, and it cannot show the recorded start.
  const ready = new Promise<void>((resolve) => {
    whenEngineComes(() => {
      app.setState(Object.fromEntries(NEEDS_ENGINE.map((name) => [name, actions[name]])));
      goOn(app);
      resolve();
    });
  });
  let lastAct = '';
  const later = (name: (typeof NEEDS_ENGINE)[number]) => {
    return (...given: unknown[]): void => {
      // Whoever sees no effect clicks again, and means the same crash.
      if (name === 'act' && lastAct === JSON.stringify(given)) return;
      lastAct = JSON.stringify(given);
      actions.setNotice({ kind: 'info', text: getMessages(app.getState().language).shell.kept });
      void ready.then(() => (app.getState()[name] as (...all: unknown[]) => void)(...given));
    };
  };
  app.setState(Object.fromEntries(NEEDS_ENGINE.map((name) => [name, later(name)])));
  await keepTrying('simulator', loadEngine);
}

function goOn(app: App): void {
  const { playing } = app.getState();
  const { atUs } = app.playhead.position();
  app.getState().openScenario(defaultScenario, { kind: 'first' });
  app.getState().seekTime(atUs);
  if (playing) app.getState().play();
}
