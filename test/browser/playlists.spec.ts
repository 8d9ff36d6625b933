import type { Page } from '@playwright/test';
import { messages as learnTexts } from '#features/learn/texts/en/index.ts';
import { messages as lectureTexts } from '#features/lecture/texts/en/index.ts';
import { en } from '#texts/en/index.ts';
import { findAxeViolations } from './axe.ts';
import { expect, test } from './fixture.ts';
import { getCursorPosition } from './raftlight.ts';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const titles = (page: Page) => page.locator('.playlist-title > button');

test.use({ viewport: { width: 1366, height: 768 } });

test('a scene is dragged to another place of the list, and moved on with the arrow keys', async ({ page }) => {
  await page.goto('/#/teach');
  await button(page, learnTexts.playlistCards.moreFor(learnTexts.playlistCards.shortLecture)).click();
  await button(page, learnTexts.playlistCards.editCopyOf(learnTexts.playlistCards.shortLecture)).click();
  const [first = '', second = '', third = '', fourth = ''] = await titles(page).allInnerTexts();
  const getOrder = async () => (await titles(page).allInnerTexts()).slice(0, 4);
  await button(page, learnTexts.playlistCards.move(first)).dragTo(button(page, learnTexts.playlistCards.move(third)));
  await expect.poll(getOrder).toEqual([second, third, first, fourth]);
  await button(page, learnTexts.playlistCards.move(second)).focus();
  for (const key of ['ArrowDown', 'ArrowDown', 'ArrowDown', 'ArrowUp']) await page.keyboard.press(key);
  await expect.poll(getOrder).toEqual([third, first, second, fourth]);
  expect(await findAxeViolations(page)).toEqual([]);
  await page.reload();
  await expect.poll(getOrder).toEqual([third, first, second, fourth]);
});

test('a list with an edited scene is saved as a file and opens from it', { tag: '@release' }, async ({ page }) => {
  await page.goto('/#/learn/playlists');
  await button(page, learnTexts.playlistCards.moreFor(learnTexts.playlistCards.shortLecture)).click();
  await button(page, learnTexts.playlistCards.editCopyOf(learnTexts.playlistCards.shortLecture)).click();
  await button(page, 'Edit Same log, same state').click();
  await page.getByRole('textbox', { name: lectureTexts.author.sceneTitle }).fill('My opening');
  await page.getByRole('button', { name: /^Stop 2/ }).click();
  expect(await findAxeViolations(page)).toEqual([]);
  await button(page, lectureTexts.author.saveInPlaylist).click();
  await button(page, lectureTexts.author.showPlaylist).click();
  await button(page, learnTexts.playlistCards.moreFor(learnTexts.playlistCards.own)).click();
  const downloading = page.waitForEvent('download');
  await button(page, en.dialogs.share.save).click();
  const file = await (await downloading).path();
  await button(page, learnTexts.playlistCards.moreFor(learnTexts.playlistCards.own)).click();
  await button(page, learnTexts.playlistCards.clear).click();
  await page.locator('.playlist-own input[type="file"]').setInputFiles(file);
  await expect(page.locator('.topbar-title')).toHaveText('My opening');
  await expect(page.getByRole('link', { name: en.playlists.placeSaid(1, 10) })).toBeVisible();
});

test('nothing in the speaker’s window moves during a scene', async ({ page }) => {
  await page.goto('/#/scene/first-election?m=speaker&list=lecture-45');
  await expect(page.locator('.speaker .headline-main')).toBeVisible();
  await page.evaluate(() => document.fonts.ready);
  const measure = () =>
    page
      .locator('.speaker-frame, .speaker-controls > *, .speaker-overview, .speaker-side > *')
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
