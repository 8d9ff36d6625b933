import type { Page } from '@playwright/test';
import { en } from '#texts/en/index.ts';
import { patternOf } from '../text-patterns.ts';
import { expect, test } from './fixture.ts';
import { pressUntil, waitUntilIdle } from './idle.ts';
import { createInputMethod } from './input-methods.ts';
import { runPaletteCommand } from './palette.ts';
import { advanceToQuestion, getCursorStep, getPageScenario, getStateHash, openScenePage } from './raftlight.ts';
import { locateTarget, serverTarget } from './targets.ts';

/**
 * Checks that the live picture is the same on the desktop and in presentation mode, and that all of it is clickable.
 */

test.use({ viewport: { width: 1366, height: 768 } });

const SCENE = '#/scene/two-leaders';
const headline = (page: Page) => page.locator('.headline-main');

/** Returns the disc of each server, in whole px. */
function servers(page: Page) {
  return page.locator('.cluster-drawing [data-server]').evaluateAll((all) =>
    all.map((element) => {
      const outer = element.querySelector('.server-disc')?.getBoundingClientRect();
      return { x: Math.round(outer?.x ?? 0), y: Math.round(outer?.y ?? 0), width: Math.round(outer?.width ?? 0) };
    }),
  );
}

async function openDebugger(page: Page): Promise<void> {
  await page.keyboard.press('p');
  await expect(page.locator('.region')).toHaveCount(3);
  await waitUntilIdle(page);
  await page.evaluate(() => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn))));
}

test('pressing F twice restores the same server positions and state', { tag: '@release' }, async ({ page }) => {
  await openScenePage(page, SCENE);
  await advanceToQuestion(page);
  await openDebugger(page);
  const shown = async () => [await servers(page), await getStateHash(page), await headline(page).innerText()];
  const before = await shown();
  await page.keyboard.press('f');
  await expect(page.locator('.presentation .region')).toHaveCount(2);
  await page.keyboard.press('f');
  await expect(page.locator('.region')).toHaveCount(3);
  await expect.poll(shown).toEqual(before);
});

test('panes open in the debugger, and are back after a reload', async ({ page }) => {
  await openScenePage(page, SCENE);
  await advanceToQuestion(page);
  for (const pane of [en.shell.spaceTime, en.shell.details])
    await runPaletteCommand(page, en.actionBar.showPanel(pane));
  await page.keyboard.press('s');
  await expect(page.locator('.workbench .region-code')).toBeVisible();
  await page.reload();
  await expect(page.locator('.workbench .region-code')).toBeVisible();
});

test('without panels, an election is announced once', { tag: '@release' }, async ({ page }) => {
  await openScenePage(page, '#/scene/first-election');
  for (const { text } of ((await getPageScenario(page)).beats ?? []).filter(({ question }) => question === undefined)) {
    const here = page.locator('.headline', { hasText: text.en.slice(0, 30) });
    await pressUntil(page, 'ArrowRight', () => here.isVisible());
    const others = page.locator(
      '.shell :is(p, h2, h3, li):not(.visually-hidden, .headline *, .answers *, .stop-figure *)',
    );
    expect(await others.filter({ visible: true, hasText: /vote|lead|elect(?!ion$)/ }).allInnerTexts()).toEqual([]);
  }
});

test('a what-if offers its link and updates the URL', { tag: '@release' }, async ({ page }) => {
  await openScenePage(page, SCENE);
  await advanceToQuestion(page);
  await createInputMethod('pointer', page).choose(serverTarget(4), en.menus.crash);
  await expect(page).toHaveURL(/#\/run\//);
  await page.getByRole('button', { name: en.scenePlayback.send }).click();
  await expect(page.getByRole('textbox', { name: en.dialogs.share.link })).toHaveValue(page.url());
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('a swipe goes to the next stop', async ({ page, context }) => {
    await openScenePage(page, SCENE);
    const finger = await context.newCDPSession(page);
    await finger.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x: 300, y: 120 }] });
    await finger.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [{ x: 120, y: 125 }] });
    await finger.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await expect.poll(() => getCursorStep(page)).toBeGreaterThan(1);
  });
});

for (const afterMs of [0, 1000]) {
  test(`on a slow processor, a bet counts ${afterMs} ms after its button stops looking disabled`, {
    tag: '@release',
  }, async ({ page, context }) => {
    await (await context.newCDPSession(page)).send('Emulation.setCPUThrottlingRate', { rate: 6 });
    await page.goto('./', { waitUntil: 'commit' });
    // Aim at where the button is in the very first frame that invites the click.
    const aim = await page.waitForFunction(() => {
      const box = document
        .querySelector('body:not(:has(#first-frame)) [aria-label="Bet on S3"]')
        ?.getBoundingClientRect();
      return box && { x: box.x + box.width / 2, y: box.y + box.height / 2, ms: performance.now() };
    });
    const { x = 0, y = 0, ms = 0 } = (await aim.jsonValue()) ?? {};
    await page.waitForFunction((untilMs) => performance.now() >= untilMs, ms + afterMs);
    await page.mouse.click(x, y, { delay: 80 });
    await expect(locateTarget(page, serverTarget(1))).toHaveAccessibleName(new RegExp(en.common.down));
    await waitUntilIdle(page);
    expect((await getPageScenario(page)).actions?.slice(3)).toMatchObject([{ do: 'crash' }]);
    await expect(page.locator('.first-steps')).toContainText(patternOf(en.firstSteps.bet.on, { who: 'S3' }));
  });
}
