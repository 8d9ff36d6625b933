import type { Page } from '@playwright/test';
import { figures } from '#features/export/texts/en/figures.ts';
import { messages as lectureTexts } from '#features/lecture/texts/en/index.ts';
import { en } from '#texts/en/index.ts';
import { findAxeViolations } from './axe.ts';
import { expect, test } from './fixture.ts';
import { waitUntilIdle } from './idle.ts';
import { getCursorPosition } from './raftlight.ts';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const titles = (page: Page) => page.locator('.filmstrip li b');

test.use({ viewport: { width: 1366, height: 768 } });

const { author, lectures } = lectureTexts;

async function editCopy(page: Page): Promise<void> {
  await page.goto('/#/teach');
  await button(page, `${lectures.editCopy}: ${lectures.readyMade['short-lecture'].title}`).click();
  await titles(page).first().waitFor();
  await waitUntilIdle(page);
}

test('a scene is dragged to another place of the filmstrip, and moved on with the keyboard', async ({ page }) => {
  await editCopy(page);
  const getOrder = async () => (await titles(page).allInnerTexts()).slice(0, 4);
  const [first, second, third, fourth] = await getOrder();
  await titles(page).first().dragTo(titles(page).nth(2), { steps: 4 });
  await expect.poll(getOrder).toEqual([second, third, first, fourth]);

  await page.locator('.filmstrip li > button').first().focus();
  for (const place of [2, 3]) {
    await page.keyboard.press('Shift+ArrowRight');
    await expect(page.locator(`.filmstrip li:nth-child(${place}) > button`)).toBeFocused();
  }
  expect(await findAxeViolations(page)).toEqual([]);
  await page.reload();
  await expect.poll(getOrder).toEqual([third, first, second, fourth]);
});

test('a lecture with an edited scene is saved as a file and opens from it', { tag: '@release' }, async ({ page }) => {
  await editCopy(page);
  await page.getByRole('textbox', { name: author.sceneTitle }).fill('My opening');
  await button(page, en.topbar.share).click();
  await page.getByText(figures.course.files).click();
  const downloading = page.waitForEvent('download');
  await button(page, figures.course.saveLecture).click();
  const file = await (await downloading).path();

  await page.keyboard.press('Escape');
  await page.getByRole('link', { name: en.topbar.places.teach }).click();
  await page.locator('.teach-new input[type="file"]').setInputFiles(file);
  await expect(page.locator('.contents-item').first()).toContainText('My opening');
  await expect(page.locator('.contents-item')).toHaveCount(10);
  expect(await findAxeViolations(page)).toEqual([]);
});

test('nothing in the speaker’s window moves during a scene', async ({ page }) => {
  await page.goto('/#/scene/first-election?m=speaker&list=lecture-45');
  await expect(page.locator('.speaker .headline-main')).toBeVisible();
  await page.evaluate(() => document.fonts.ready);
  const measure = () =>
    page
      .locator('.speaker-miniature, .speaker-controls > *, .speaker-overview, .speaker-side > *')
      .evaluateAll((all) => all.map((element) => JSON.stringify(element.getBoundingClientRect())));
  const atStart = await measure();
  expect(atStart).toHaveLength(14);
  for (const name of [
    lectureTexts.speaker.blank,
    lectureTexts.speaker.unblank,
    lectureTexts.speaker.hold,
    lectureTexts.speaker.unhold,
  ]) {
    await button(page, name).click();
    expect(await measure(), name).toEqual(atStart);
  }
  for (const stop of await page.locator('.speaker-overview button').all()) {
    await stop.click();
    await expect(stop).toHaveAttribute('aria-current');
    expect(await measure()).toEqual(atStart);
  }
  await page.locator('.speaker-overview button').first().click();
  await page.locator('.speaker-what-if > button').first().click();
  await expect.poll(async () => (await getCursorPosition(page)).branch).toBe(2);
  expect(await measure()).toEqual(atStart);
});
