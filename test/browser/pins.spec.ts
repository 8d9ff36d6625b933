import type { Page } from '@playwright/test';
import { en } from '#texts/en/index.ts';
import { fillTemplate } from '#texts/template.ts';
import { patternOf } from '../text-patterns.ts';
import { expect, test } from './fixture.ts';
import { createMomentLink, defaultScenarioWith } from './moments.ts';
import { getCursorPosition, getStateHash, openMoment, openScenePage } from './raftlight.ts';

test.use({ restartsPage: true });

const withCrashAt = (at: number) => defaultScenarioWith([{ at, do: 'crash', server: 'S1' }]);

/** Presses the crash pin and moves it, without letting go. Returns the time that the pin then shows. */
async function dragCrash(page: Page, byPx: number): Promise<number> {
  const pin = page.getByRole('slider', { name: fillTemplate(en.actions.crash.sentence, { server: 'S1' }) });
  await pin.hover();
  const box = await pin.boundingBox();
  if (box === null) throw new Error('the pin is not visible');
  await page.mouse.down();
  await page.mouse.move(box.x + box.width / 2 + byPx, box.y + box.height / 2, { steps: 8 });
  return Number(await pin.getAttribute('aria-valuenow'));
}

test('dragging a pin replays the run under the pointer, as one undo step', async ({ page }) => {
  const moment = await createMomentLink(withCrashAt(300), 900);
  await openMoment(page, moment);
  const atMs = await dragCrash(page, 200);
  expect(atMs).toBeGreaterThan(400);
  const moved = await createMomentLink(withCrashAt(atMs), 900);
  await expect.poll(() => getStateHash(page)).toBe(moved.stateHash);
  await page.mouse.up();
  expect((await getCursorPosition(page)).branch).toBe(2);
  await page.keyboard.press('Control+z');
  await expect.poll(() => getStateHash(page)).toBe(moment.stateHash);
});

test('Back undoes a whole drag, however slow', { tag: '@release' }, async ({ page }) => {
  const moment = await createMomentLink(withCrashAt(300), 900);
  await openMoment(page, moment);
  const countEntries = () => page.evaluate(() => history.length);
  const before = await countEntries();
  await dragCrash(page, 100);
  await expect.poll(countEntries).toBe(before + 1);

  const halfway = page.url();
  await page.mouse.move(900, 600);
  await page.mouse.up();
  await expect(page).not.toHaveURL(halfway);
  await page.goBack();
  await expect.poll(() => getStateHash(page)).toBe(moment.stateHash);
});

test('Escape cancels a drag', async ({ page }) => {
  const moment = await createMomentLink(withCrashAt(300), 900);
  await openMoment(page, moment);
  await dragCrash(page, 200);
  await page.keyboard.press('Escape');
  await page.mouse.up();
  await expect.poll(() => getStateHash(page)).toBe(moment.stateHash);
  expect((await getCursorPosition(page)).branch).toBe(1);
});

test('a long run is replayed on release', { tag: '@release' }, async ({ page }) => {
  const moment = await createMomentLink(withCrashAt(300), 60_000);
  await openMoment(page, moment);
  const atMs = await dragCrash(page, 100);
  await expect(page.getByText(patternOf(en.pins.onRelease))).toBeVisible();
  expect(await getStateHash(page)).toBe(moment.stateHash);
  await page.mouse.up();
  const moved = await createMomentLink(withCrashAt(atMs), 60_000);
  await expect.poll(() => getStateHash(page)).toBe(moved.stateHash);
});

test('a click on a pin goes there, and its button deletes it', { tag: '@release' }, async ({ page }) => {
  await openMoment(page, await createMomentLink(withCrashAt(300), 900));
  const pin = page.getByRole('slider', { name: fillTemplate(en.actions.crash.sentence, { server: 'S1' }) });
  await pin.click();
  await expect(page.locator('.headline-main')).toHaveText(
    fillTemplate(en.story.faults.Crashed, { who: 'S1', count: 1 }),
  );
  await page
    .getByRole('button', { name: en.pins.remove(fillTemplate(en.actions.crash.sentence, { server: 'S1' })) })
    .click();
  await expect(pin).toHaveCount(0);
});

test("in the debugger, a what-if has room for its scene's stops below the terms", async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await openScenePage(page, '#/scene/lease');
  await page.getByRole('button', { name: en.topbar.debug, exact: true }).click();
  await page.getByRole('button', { name: /^Send/ }).first().click();
  await expect(page.locator('.what-if')).toBeVisible();
  await expect(page.locator('.scrub-stop circle').last()).toBeInViewport({ ratio: 1 });
});
