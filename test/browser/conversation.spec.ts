import type { Locator, Page } from '@playwright/test';
import { labels as articleLabels } from '#features/article/texts/en/labels.ts';
import { en } from '#texts/en/index.ts';
import { findAxeViolations } from './axe.ts';
import { expect, test } from './fixture.ts';
import { waitUntilIdle } from './idle.ts';
import { getStateHash, openPage } from './raftlight.ts';

const { notes, link: linkLabel } = en.dialogs.share;
const LAPTOP = { width: 1366, height: 650 };
const PHONE = { width: 390, height: 844 };

/** Types a note into the open share dialog, and returns the hash of its link. */
async function writeNote(page: Page, text: string): Promise<string> {
  const dialog = page.getByRole('dialog');
  const link = dialog.getByLabel(linkLabel, { exact: true });
  await expect(link).toHaveValue(/#/);
  const before = await link.inputValue();

  await dialog.getByPlaceholder(notes.example).fill(text);
  await expect(link).not.toHaveValue(before);
  return new URL(await link.inputValue()).hash;
}

async function receive(page: Page, hash: string, viewport: typeof PHONE): Promise<Locator> {
  await page.goto('about:blank');
  await page.setViewportSize(viewport);
  await openPage(page, hash);
  await page.reload();

  const strip = page.getByRole('complementary', { name: notes.region });
  await expect(strip).toContainText(notes.latest);
  await waitUntilIdle(page);
  return strip;
}

test('a question, an answer and a second question go between a laptop and a phone', { tag: '@release' }, async ({
  page,
}) => {
  await page.setViewportSize(LAPTOP);
  await openPage(page, '#/run?do=set-k-7@400ms&at=420ms');
  await page.getByRole('button', { name: en.topbar.share, exact: true }).click();
  const question = await writeNote(page, 'Is k=7 <i>safe</i>?');
  const asked = await getStateHash(page);

  let strip = await receive(page, question, PHONE);
  await expect(strip.getByText('Is k=7 <i>safe</i>?')).toBeInViewport({ ratio: 1 });
  await page.getByRole('button', { name: en.actionBar.crash('S1'), exact: true }).click();
  await strip.getByRole('button', { name: notes.reply }).click();
  await expect(page.getByLabel(notes.addReply)).toBeFocused();
  const answer = await writeNote(page, 'Crash S1 and see.');
  expect(await findAxeViolations(page)).toEqual([]);
  const answered = await getStateHash(page);

  strip = await receive(page, answer, LAPTOP);
  await strip.getByRole('button', { name: notes.reply }).click();
  const secondQuestion = await writeNote(page, 'Who leads next?');

  strip = await receive(page, secondQuestion, PHONE);
  expect(await getStateHash(page)).toBe(answered);
  await expect(page.locator('.headline-changes')).toContainText('crash S1');
  await strip.getByRole('button', { name: en.dialogs.share.leadUp.show }).click();
  await expect(strip.locator('.notes blockquote')).toHaveText([
    'Who leads next?',
    'Crash S1 and see.',
    'Is k=7 <i>safe</i>?',
  ]);
  expect(await findAxeViolations(page)).toEqual([]);

  await strip
    .getByRole('button', { name: notes.goTo(420) })
    .last()
    .click();
  await expect.poll(() => getStateHash(page)).toBe(asked);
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
