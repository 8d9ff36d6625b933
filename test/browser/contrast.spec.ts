import type { Page } from '@playwright/test';
import { sampleCases } from '../level.ts';
import { expect, test } from './fixture.ts';
import { waitUntilIdle } from './idle.ts';
import { findLowContrastText } from './low-contrast.ts';
import { openScenePage, setTheme } from './raftlight.ts';
import { MEASURING_SCRIPTS } from './screens/still-page.ts';

test.use({ restartsPage: true, initScripts: MEASURING_SCRIPTS, viewport: { width: 1366, height: 768 } });

/** Each mode of the page: its link, how many stops to advance, and the minimum contrast ratio. */
const MODES: readonly (readonly [what: string, hash: string, stops: number, least: number])[] = [
  ['the page', '#/scene/old-term-trap', 4, 4.5],
  ['a question on the page', '#/scene/old-term-trap', 7, 4.5],
  ['the page while servers come and go', '#/scene/leader-leaves', 3, 4.5],
  ['the stage', '#/scene/old-term-trap?m=stage', 4, 7],
  ['a question on the stage', '#/scene/old-term-trap?m=stage', 7, 7],
  ['all roles on the stage', '#/scene/split-vote?m=stage', 2, 7],
  ['a lesson on the stage', '#/scene/vector-clocks?m=stage', 3, 7],
  ['clients on the stage', '#/scene/run-once?m=stage', 3, 7],
  ['a picture of a scene on the stage', '#/scene/election-timeout?m=stage', 1, 7],
  ['lines of a slide on the stage', '#/scene/request-vote-slide?m=stage', 2, 7],
  ['the speaker’s window', '#/scene/old-term-trap?m=speaker', 7, 4.5],
  ['a frame', '#/scene/old-term-trap?m=embed', 4, 4.5],
  ['the debugger', '#/scene/old-term-trap', 4, 4.5],
];

async function goTo(page: Page, hash: string, stops: number, hasPanels: boolean): Promise<void> {
  await openScenePage(page, hash);
  for (let index = 0; index < stops; index++) await page.keyboard.press('PageDown');
  if (hasPanels) await page.keyboard.press('p');
  await waitUntilIdle(page);
  await page.mouse.move(0, 0);
}

test('all visible text has enough contrast, in every mode and theme', async ({ page }) => {
  for (const [what, hash, stops, least] of sampleCases(MODES, 4, 'release')) {
    await goTo(page, hash, stops, what === 'the debugger');
    for (const theme of ['light', 'dark'] as const) {
      await setTheme(page, theme);
      await test.step(`${what}, ${theme}`, async () =>
        expect.soft(await findLowContrastText(page, least), `${what}, ${theme}`).toEqual([]));
    }
  }
});

test('the play button keeps its colours under the pointer', async ({ page }) => {
  await openScenePage(page, '#/scene/split-vote');
  const play = page.locator('.transport-play');
  const background = await play.evaluate((button) => getComputedStyle(button).backgroundColor);

  await play.hover();
  await expect(play).toHaveCSS('background-color', background);
});
