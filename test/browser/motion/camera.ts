import type { Page } from '@playwright/test';
import { type FilmedMark, FRAME_MS, type Frame, type MarkKind } from './jumps.ts';

/** Films the page on a stepped clock, so that the frames do not depend on the speed of the machine. */

interface SteppedWindow {
  advanceFrame: () => Promise<void>;
  readFrame: () => Frame;
}

/** From here on, the frame loop and all animations advance only in `filmFrames`. Call it while the page is paused. */
export async function stopClock(page: Page): Promise<void> {
  await page.evaluate(installSteppedClock, FRAME_MS);
  await page.evaluate(installFrameReader);
}

export function filmFrames(page: Page, count: number): Promise<Frame[]> {
  return page.evaluate(async (length) => {
    const { advanceFrame, readFrame } = window as unknown as SteppedWindow;
    const frames = [];
    while (frames.length < length) {
      await advanceFrame();
      frames.push(readFrame());
    }
    return frames;
  }, count);
}

/** Runs in the page. */
function installSteppedClock(frameMs: number): void {
  const requestRealFrame = requestAnimationFrame.bind(window);
  const callbacks = new Map<number, FrameRequestCallback>();
  let lastId = 0;
  let now = performance.now();

  window.requestAnimationFrame = (callback) => {
    callbacks.set(++lastId, callback);
    return lastId;
  };
  window.cancelAnimationFrame = (id) => callbacks.delete(id);

  const holdNewAnimations = (): void => {
    for (const animation of document.getAnimations().filter(({ playState }) => playState === 'running')) {
      animation.pause();
      animation.currentTime = 0;
    }
  };
  const advanceAnimations = (): void => {
    for (const animation of document.getAnimations().filter(({ playState }) => playState === 'paused')) {
      const time = Number(animation.currentTime) + frameMs;
      if (time >= Number(animation.effect?.getComputedTiming().endTime)) animation.finish();
      else animation.currentTime = time;
    }
  };

  (window as unknown as SteppedWindow).advanceFrame = async () => {
    holdNewAnimations();
    advanceAnimations();

    now += frameMs;
    const due = [...callbacks.values()];
    callbacks.clear();
    for (const callback of due) callback(now);

    // A real frame lets React and the resize observers finish.
    await new Promise((resolve) => requestRealFrame(() => setTimeout(resolve)));
    holdNewAnimations();
  };
}

/** Runs in the page. */
function installFrameReader(): void {
  const MIN_VISIBLE_OPACITY = 0.15;
  const getOpacity = (element: Element | null): number =>
    element instanceof SVGElement ? Number(getComputedStyle(element).opacity) * getOpacity(element.parentElement) : 1;
  const locate = (element: Element): { x: number; y: number } => {
    if (element instanceof SVGGElement) {
      const { e, f } = element.getScreenCTM() ?? new DOMMatrix();
      return { x: e, y: f };
    }
    const { x, y, width, height } = element.getBoundingClientRect();
    return { x: x + width / 2, y: y + height / 2 };
  };
  const locateReceiver = ({ dataset }: SVGElement) => {
    const address = dataset['message']?.split(' ')[1];
    const host = document.querySelector(`.cluster-drawing :is([data-server="${address}"], [data-client="${address}"])`);
    return host === null ? undefined : locate(host);
  };

  (window as unknown as SteppedWindow).readFrame = () => {
    const frame: Record<string, FilmedMark> = {};
    const add = (kind: MarkKind, selector: string, identify: (element: SVGElement) => unknown): void => {
      for (const element of document.querySelectorAll<SVGElement>(selector)) {
        if (getOpacity(element) < MIN_VISIBLE_OPACITY) continue;
        const target = kind === 'message' ? locateReceiver(element) : undefined;
        frame[`${kind} ${String(identify(element))}`] ??= { kind, ...locate(element), target };
      }
    };

    add('message', '.cluster-drawing .message', ({ dataset }) => dataset['message']);
    add('name', '.cluster-drawing .message-name', ({ textContent }) => textContent);
    add('server', '.cluster-drawing .server-node', ({ dataset }) => dataset['server']);
    const rows = [...document.querySelectorAll('.log-table [role="row"]')];
    add('cell', '.log-table [data-entry]', (cell) => [
      rows.findIndex((row) => row.contains(cell)),
      cell.dataset['entry'],
    ]);
    return frame;
  };
}
