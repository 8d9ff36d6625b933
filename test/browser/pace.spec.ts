import type { Page } from '@playwright/test';
import { expect, test } from './fixture.ts';
import { createMomentLink, defaultScenarioWith, LEADER_ELECTED_MS, THREE_CLIENT_COMMANDS } from './moments.ts';
import { getCursorPosition, getCursorStep, getStateHash, openMoment } from './raftlight.ts';

test.use({ viewport: { width: 1366, height: 768 } });

interface Counted {
  frames: number;
}

/** Counts the animation frames that the page requests and receives. */
async function countFrames(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const counted = window as unknown as Counted;
    counted.frames = 0;
    const request = window.requestAnimationFrame.bind(window);
    window.requestAnimationFrame = (callback) =>
      request((now) => {
        counted.frames++;
        callback(now);
      });
  });
}

/** Returns the number of frames in the next second, as counted in the page. */
function framesInOneSecond(page: Page): Promise<number> {
  return page.evaluate(
    () =>
      new Promise<number>((resolve) => {
        const counted = window as unknown as Counted;
        const before = counted.frames;
        setTimeout(() => resolve(counted.frames - before), 1000);
      }),
  );
}

async function play(page: Page, until: number): Promise<void> {
  await page.keyboard.press('Space');
  await expect.poll(() => getCursorStep(page)).toBeGreaterThan(until);
  await page.keyboard.press('Space');
  await expect.poll(async () => (await getCursorPosition(page)).playing).toBe(false);
}

/** Seeks to a step number through the command palette. */
async function goTo(page: Page, step: number): Promise<void> {
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill(`#${step}`);
  await page.keyboard.press('Enter');
  await expect.poll(() => getCursorStep(page)).toBe(step);
}

const SCENARIO = defaultScenarioWith([...THREE_CLIENT_COMMANDS, { at: 240, do: 'crash', server: 'S1' }], {
  network: { latencyMs: [10, 15], lossPercent: 5, duplicatePercent: 5 },
});
const FAR = 120;

test('the same run at 60 frames a second, throttled six times, and stepped ends in the same state', {
  tag: '@release',
}, async ({ page }) => {
  const start = await createMomentLink(SCENARIO, 100);
  const hashes: string[] = [];
  const cdp = await page.context().newCDPSession(page);
  for (const rate of [1, 6]) {
    await openMoment(page, start);
    for (let faster = 0; faster < 6; faster++) await page.keyboard.press(']');
    await cdp.send('Emulation.setCPUThrottlingRate', { rate });
    await play(page, FAR);
    await cdp.send('Emulation.setCPUThrottlingRate', { rate: 1 });
    await goTo(page, FAR);
    hashes.push(await getStateHash(page));
    await page.goto('about:blank');
  }
  await openMoment(page, start);
  for (let step = start.step; step < FAR; step++) await page.keyboard.press('Shift+ArrowRight');
  await expect.poll(() => getCursorStep(page)).toBe(FAR);
  hashes.push(await getStateHash(page));
  expect(new Set(hashes).size, hashes.join(' ')).toBe(1);
});

test('nothing runs while paused or hidden', { tag: '@release' }, async ({ page }) => {
  await countFrames(page);
  await openMoment(page, await createMomentLink(defaultScenarioWith(THREE_CLIENT_COMMANDS), LEADER_ELECTED_MS));
  await expect.poll(() => framesInOneSecond(page), 'frames while paused').toBe(0);
  await page.keyboard.press('Space');
  await expect.poll(() => framesInOneSecond(page), 'frames while playing').toBeGreaterThan(5);
  await page.evaluate(() => {
    Object.defineProperty(document, 'hidden', { configurable: true, get: () => true });
    document.dispatchEvent(new Event('visibilitychange'));
  });
  await expect.poll(() => framesInOneSecond(page), 'frames while hidden').toBe(0);
  await page.evaluate(() => {
    Object.defineProperty(document, 'hidden', { configurable: true, get: () => false });
    document.dispatchEvent(new Event('visibilitychange'));
  });
  await expect.poll(() => framesInOneSecond(page), 'frames when it is seen again').toBeGreaterThan(5);
  await page.keyboard.press('Space');
  await expect.poll(() => framesInOneSecond(page), 'frames while paused again').toBe(0);
});

test('on a slow processor, a request is never drawn beside the entry that it brings', { tag: '@release' }, async ({
  page,
}) => {
  const scenario = defaultScenarioWith([{ at: 235, do: 'submit', client: 'C1', command: 'set x 1', server: 'S1' }]);
  await openMoment(page, await createMomentLink(scenario, 251));
  const cdp = await page.context().newCDPSession(page);
  await cdp.send('Emulation.setCPUThrottlingRate', { rate: 6 });
  // Counts, for each painted frame, the followers that have the entry and those to which it is on its way.
  const counting = page.evaluate(
    () =>
      new Promise<number[][]>((resolve) => {
        const counts: number[][] = [];
        const marker = document.body.appendChild(document.createElement('div'));
        // A resize observer runs after all animation frame callbacks and their microtasks, right before the paint.
        new ResizeObserver(() => {
          const stored = document.querySelectorAll('.log-table [data-entry="1 1"]').length - 1;
          const requests = [...document.querySelectorAll<SVGElement>('.message[data-message^="1 "]')]
            .filter((message) => message.textContent.includes('x=1'))
            .reduce((sum, { dataset }) => sum + Number(dataset['count']), 0);
          counts.push([stored, requests]);
          if (stored === 4) resolve(counts);
          else requestAnimationFrame(() => (marker.style.width = `${counts.length}px`));
        }).observe(marker);
      }),
  );
  await page.keyboard.press('Space');
  const counts = await counting;
  expect(counts[0]).toEqual([0, 4]);
  expect(counts.filter(([stored = 0, requests = 0]) => stored + requests !== 4)).toEqual([]);
});
