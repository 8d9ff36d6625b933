import { shallow } from 'zustand/vanilla/shallow';
import { markBusy } from '#scheduler/busy.ts';
import { onPageEnd, pageState, requestPageFrame } from '#scheduler/page-lifetime.ts';
import type { StoreReader } from './hooks.ts';
import { currentTimeline } from './selectors.ts';
import { appStore } from './store.ts';
import type { AppStore } from './types.ts';

/**
 * Lets a step's picture be painted before the debugger's panes, which take longer to render. The panes read the same
 * state as the rest of the page. Only the notification of a step reaches them two frames later, so until then they keep
 * what they show.
 */

/**
 * The frame after a step in which the panes render. The first has the picture. The second can begin while the browser
 * is still rasterizing that, and on a slow machine the panes would take the processor from it.
 */
const PANE_FRAME = 3;

interface Hold {
  /** The subscribers that have missed a change, each with the last state that it knows. */
  readonly waiting: Map<Parameters<StoreReader['subscribe']>[0], AppStore>;
  /** True while the step itself changes the store. */
  isStepping: boolean;
  /** Set once a pane is waiting, because the page is not idle until that has caught up. */
  endBusy?: () => void;
}

const panes = pageState(() => ({ canHold: false, hold: null as Hold | null, isCatchingUp: false }));

/** The app's store as the debugger's panes see it. */
export const paneStore: StoreReader = {
  getInitialState: () => appStore.getInitialState(),

  getState: () => {
    // A component that renders for a reason of its own sees the new moment. The others must join it before the paint.
    if (panes().hold !== null) queueMicrotask(releasePanes);
    return appStore.getState();
  },

  subscribe: (listener) => {
    const unsubscribe = appStore.subscribe((state, before) => {
      const { hold } = panes();
      if (hold === null) listener(state, before);
      else if (!hold.waiting.has(listener)) hold.waiting.set(listener, before);
    });
    return () => {
      panes().hold?.waiting.delete(listener);
      unsubscribe();
    };
  },
};

/** Called by a page that is painted. Without frames, there is nothing for the panes to wait for. */
export function enablePictureFirst(): void {
  panes().canHold = true;

  // Nothing but a step and its animation may wait, or a typed field would lag.
  const unsubscribe = appStore.subscribe((state, before) => {
    if (panes().hold?.isStepping === false && !shallow(state, { ...before, glide: state.glide })) releasePanes();
  });
  onPageEnd(unsubscribe);
}

/** Runs a step, and keeps it from the panes until its picture has been painted. */
export function paintPictureFirst(step: () => void): void {
  if (!panes().canHold) return step();

  const timeline = currentTimeline(appStore.getState());
  // Further steps join a hold without prolonging it, so that the panes follow a held key.
  const hold = panes().hold ?? holdPanes();
  hold.isStepping = true;
  try {
    step();
  } finally {
    hold.isStepping = false;
  }

  // What the panes show means nothing in another run.
  if (hold.waiting.size === 0 || currentTimeline(appStore.getState()) !== timeline) releasePanes();
  else if (panes().hold === hold) hold.endBusy ??= markBusy();
}

function holdPanes(): Hold {
  const hold: Hold = { waiting: new Map(), isStepping: false };
  panes().hold = hold;

  // Unlike a timer, frames cannot be starved by input.
  const waitFrames = (count: number): void => {
    if (panes().hold !== hold) return;
    if (count === 0) releasePanes();
    else requestPageFrame(() => waitFrames(count - 1));
  };
  waitFrames(PANE_FRAME);
  return hold;
}

/** Brings the panes up to date at once. */
export function releasePanes(): void {
  const { hold } = panes();
  if (hold === null) return;

  panes().hold = null;
  panes().isCatchingUp = true;
  try {
    for (const [listener, before] of hold.waiting) listener(appStore.getState(), before);
  } finally {
    panes().isCatchingUp = false;
    hold.endBusy?.();
  }
}

/** Whether the panes are being notified of a step that they have waited for, so that they must not put it off again. */
export function arePanesCatchingUp(): boolean {
  return panes().isCatchingUp;
}
