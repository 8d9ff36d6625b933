import type { Page } from '@playwright/test';
import { expect, test } from './fixture.ts';
import { waitUntilIdle } from './idle.ts';
import { openScenePage } from './raftlight.ts';

test.use({ viewport: { width: 1366, height: 650 } });

const RUN = '#/run?do=set-x-1@400ms,set-y-2@440ms,crash-leader@600ms,set-x-4@1100ms&at=400ms';
const PANES = [
  { name: 'Code', key: 's', selector: '.region-code', content: 'currentTerm' },
  { name: 'Story', key: 'p', selector: '.region-story', content: 'S1' },
];

/** The event that the transport shows, and a pane's text with its current row. */
interface Frame {
  readonly position: string;
  readonly pane: string;
}

/** Runs in the page. Records what is painted before the next input, and in each of the frames that follow it. */
function recordFrames([selector, count]: readonly [string, number]): { readonly frames: Promise<Frame[]> } {
  const read = (): Frame => {
    const pane = document.querySelector(selector);
    const current = pane?.querySelector('[aria-current]')?.getAttribute('aria-label') ?? '';
    return {
      position: document.querySelector('.transport-position b')?.textContent ?? '',
      pane: `${pane?.textContent}${current}`,
    };
  };

  // A new ResizeObserver is called after all animation callbacks, just before the paint.
  const readNextFrame = (): Promise<Frame> =>
    new Promise((resolve) => {
      requestAnimationFrame(() => {
        const observer = new ResizeObserver(() => {
          observer.disconnect();
          resolve(read());
        });
        observer.observe(document.documentElement);
      });
    });

  const record = async (): Promise<Frame[]> => {
    const frames = [read()];
    await new Promise((resolve) => {
      for (const type of ['keydown', 'click']) addEventListener(type, resolve, { capture: true, once: true });
    });
    while (frames.length <= count) frames.push(await readNextFrame());
    return frames;
  };
  return { frames: record() };
}

/** Returns the frame before an input, the three after it, and the page at rest. */
async function film(page: Page, selector: string, input: () => Promise<void>): Promise<Frame[]> {
  await waitUntilIdle(page);
  const recording = await page.evaluateHandle(recordFrames, [selector, 6] as const);
  await input();
  const frames = await recording.evaluate(({ frames }) => frames);
  return [...frames.slice(0, 4), ...frames.slice(-1)];
}

for (const { name, key, selector, content } of PANES) {
  test(`${name} keeps its content for two frames of a step, and is complete in the third`, async ({ page }) => {
    await openScenePage(page, RUN);
    await page.keyboard.press(key);
    await expect(page.locator(selector)).toContainText(content);

    for (const arrow of ['ArrowRight', 'ArrowRight', 'ArrowRight', 'ArrowLeft']) {
      const [before, first, second, third, rest] = await film(page, selector, () => page.keyboard.press(arrow));
      expect(rest?.pane).not.toBe(before?.pane);
      expect(rest?.position).not.toBe(before?.position);
      expect(first).toEqual({ position: rest?.position, pane: before?.pane });
      expect(second).toEqual(first);
      expect(third).toEqual(rest);
    }
  });
}

test('a step that is taken in a pane shows there in the first frame', async ({ page }) => {
  await openScenePage(page, RUN);
  await page.keyboard.press('p');
  await page.locator('.story-scroll').focus();

  const [before, first, , , rest] = await film(page, '.region-story', () => page.keyboard.press('ArrowDown'));
  expect(rest?.pane).not.toBe(before?.pane);
  expect(first).toEqual(rest);
});
