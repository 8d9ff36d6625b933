import type { Locator, Page } from '@playwright/test';
import { labels as articleLabels } from '#features/article/texts/en/labels.ts';
import { en } from '#texts/en/index.ts';
import { findAxeViolations } from './axe.ts';
import { expect, test } from './fixture.ts';
import { waitUntilIdle } from './idle.ts';
import { getStateHash, openPage } from './raftlight.ts';
import { leaveApp } from './restarting-page.ts';

const { share } = en.dialogs;
const { notes } = share;
const LAPTOP = { width: 1366, height: 650 };
const PHONE = { width: 390, height: 844 };
const SMALL_PHONE = { width: 360, height: 640 };
const LONG_NOTE = 'Why does S3 not learn of this entry, although the leader has sent it to everybody? '
  .repeat(6)
  .trim();

test.use({ restartsPage: true, permissions: ['clipboard-read', 'clipboard-write'] });

const getButton = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });

/** Returns the hash of the link that *Share* puts on the clipboard, straight after the last input. */
async function copyLink(page: Page): Promise<string> {
  await page.getByRole('button', { name: share.copy }).click();
  await expect(page.getByText(notes.copied)).toBeVisible();
  return new URL(await page.evaluate(() => navigator.clipboard.readText())).hash;
}

async function receive(page: Page, hash: string, viewport: typeof PHONE): Promise<void> {
  await leaveApp(page);
  await page.setViewportSize(viewport);
  await openPage(page, hash);
  await waitUntilIdle(page);
}

test('three notes go from a docked Share to a phone, and a reply with a change comes back', { tag: '@fresh' }, async ({
  page,
}) => {
  const texts = ['Is k=7 <i>safe</i>?', LONG_NOTE, 'What would you do?'];
  await page.setViewportSize(LAPTOP);
  await openPage(page, '#/run?do=set-k-7@400ms,crash-S3@450ms,set-k-8@500ms&at=420ms');
  await getButton(page, en.topbar.debug).click();
  await getButton(page, en.topbar.share).click();

  const moments: string[] = [];
  for (const text of texts) {
    for (let count = 0; count < 6; count++) await getButton(page, en.transport.stepForward).click();
    await page.getByPlaceholder(notes.example).fill(text);
    moments.push(await getStateHash(page));
  }
  await page.locator('.region-cluster [data-server="2"]').click();
  await expect(page.getByRole('menu')).toHaveCount(0);
  await page.getByLabel(notes.marks.choose).selectOption(notes.marks.pointsAt(notes.marks.values.commitIndex('S2')));
  expect(await findAxeViolations(page)).toEqual([]);
  const question = await copyLink(page);

  await receive(page, question, SMALL_PHONE);
  const picture = await page.locator('.picture-column').boundingBox();
  for (const [index, text] of texts.entries()) {
    if (index > 0) await getButton(page, en.reader.next).click();
    await expect(page.getByRole('blockquote').filter({ hasText: text })).toBeInViewport({ ratio: 1 });
    await expect.poll(() => getStateHash(page)).toBe(moments[index]);
    // Only the long note takes some of the picture's room.
    if (text !== LONG_NOTE) expect(await page.locator('.picture-column').boundingBox()).toEqual(picture);
  }
  expect(picture?.height).toBeGreaterThan(SMALL_PHONE.height / 2);
  await expect(page.locator('.pointed-value')).toBeInViewport({ ratio: 1 });
  expect(await findAxeViolations(page)).toEqual([]);

  await getButton(page, en.topbar.debug).click();
  await expect(page.getByRole('tab', { name: en.shell.story })).toBeVisible();
  await getButton(page, en.topbar.watch).click();
  await page.reload();
  await getButton(page, en.actionBar.unfold).click();
  await getButton(page, en.actionBar.crash('S1')).click();
  await getButton(page, en.reader.replyHere).click();
  await expect(page.getByPlaceholder(notes.example)).toBeFocused();
  await page.keyboard.type('Crash S1 and see.');
  await expect(page.getByRole('button', { name: share.copy })).toBeInViewport({ ratio: 1 });
  const answered = await getStateHash(page);

  await receive(page, await copyLink(page), LAPTOP);
  expect(await getStateHash(page)).toBe(answered);
  await expect(page.locator('.lead-up')).toContainText('crash S1');
  await expect(page.locator('.note-column .note-text')).toHaveText([...texts, 'Crash S1 and see.']);
  expect(await findAxeViolations(page)).toEqual([]);

  await getButton(page, en.reader.back).click();
  await expect.poll(() => getStateHash(page)).toBe(moments[2]);
});

test('the keyboard points a note at a server, and Esc closes Share with its draft kept', async ({ page }) => {
  await page.setViewportSize(LAPTOP);
  await openPage(page, '#/run?at=420ms');
  await getButton(page, en.topbar.share).click();
  await page.getByPlaceholder(notes.example).fill('Why?');
  await page.locator('.region-cluster [data-server="1"]').press('Enter');
  await expect(page.getByLabel(notes.marks.choose).locator(':checked')).toHaveText(notes.marks.pointsAt('S1'));

  await page.getByPlaceholder(notes.example).press('Escape');
  await expect(getButton(page, en.topbar.share)).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByPlaceholder(notes.example)).toHaveValue('Why?');
});

test('a long notice does not cover the headline of a phone', async ({ page }) => {
  await page.setViewportSize(PHONE);
  await openPage(page, '#/run?do=set-k-7@400ms&at=440ms&timeout=300-150ms');
  await waitUntilIdle(page);

  const notice = await page.locator('.notice-area').boundingBox();
  const headline = await page.locator('.headline-main').boundingBox();
  const ring = await page.locator('.region-cluster').boundingBox();
  if (notice === null || headline === null || ring === null) throw new Error('a part of the page is missing');
  expect(notice.height).toBeGreaterThan(48);
  expect(headline.y).toBeGreaterThanOrEqual(notice.y + notice.height);
  expect(ring.y).toBeGreaterThanOrEqual(headline.y + headline.height);
});

test('a what-if on a 4:3 projector keeps the tallies of a split vote', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await openPage(page, '#/scene/split-vote?at=170ms&mode=stage');
  await page.getByRole('button', { name: en.actionBar.unfold }).click();
  await page.getByRole('button', { name: en.actionBar.restart('S5') }).click();
  await expect(page.locator('.what-if')).toBeVisible();
  await expect(page.locator('.log-table').getByText('2 of 5', { exact: true })).toHaveCount(2);
});

test('the first screen of a phone leads to the article', async ({ page }) => {
  await page.setViewportSize(PHONE);
  await page.goto('./');
  await page.getByRole('link', { name: articleLabels.shortInvitation, exact: true }).click();
  await expect(page).toHaveURL(/\/article\/$/);
});

test('Learn and the menu lead to the article', async ({ page }) => {
  await page.setViewportSize(PHONE);
  await page.goto('./#/learn');
  await expect(page.getByRole('link', { name: articleLabels.read })).toHaveAttribute('href', /\/article\/$/);

  await page.getByRole('button', { name: en.topbar.more, exact: true }).click();
  await page.getByRole('menuitem', { name: articleLabels.read }).click();
  await expect(page).toHaveURL(/\/article\/$/);
});
