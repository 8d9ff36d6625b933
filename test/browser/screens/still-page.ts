import type { Page } from '@playwright/test';
import { waitUntilIdle } from '../idle.ts';
import { type Measurements, measurePage } from './measure.ts';

/** Runs in the page. Waits until the fonts have loaded, and nothing has changed for a few frames. */
export async function waitUntilStill(): Promise<void> {
  let before = '';
  for (let calmFrames = 0; calmFrames < 3;) {
    await new Promise(requestAnimationFrame);
    const isLoading = document.fonts.status !== 'loaded';
    const isAnimating = document.getAnimations().some(({ playState }) => playState === 'running');
    const now = document.body.innerHTML;
    calmFrames = isLoading || isAnimating || now !== before ? 0 : calmFrames + 1;
    before = now;
  }
}

/** Runs in the page. A presentation hides its controls when the pointer rests, which would be a race with the audit. */
function keepPointerAwake(): void {
  setInterval(() => dispatchEvent(new Event('pointermove')), 1000);
}

/** Runs in the page. A window in full screen cannot be resized. */
function ignoreFullScreen(): void {
  Element.prototype.requestFullscreen = () => Promise.resolve();
}

/** The `initScripts` of a test that measures screens. */
export const MEASURING_SCRIPTS = [keepPointerAwake, ignoreFullScreen];

export async function measure(page: Page): Promise<Measurements> {
  await waitUntilIdle(page);
  await page.evaluate(waitUntilStill);
  // Playwright transfers a string many times faster than a large object.
  const json = await page.evaluate<string>(`JSON.stringify((${measurePage.toString()})())`);
  return JSON.parse(json) as Measurements;
}
