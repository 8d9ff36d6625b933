import type { Page } from '@playwright/test';
import { codeVerdict as words } from '#features/find-run/texts/en/code-verdict.ts';
import { findAxeViolations } from '../../browser/axe.ts';
import { expect, test } from '../../browser/fixture.ts';
import { waitUntilIdle } from '../../browser/idle.ts';
import { openScenePage } from '../../browser/raftlight.ts';
import { en } from '../../english.ts';

test.use({ restartsPage: true });

const { editing } = en.listing;
const SEARCH = { timeout: 60_000 };

const getVerdict = (page: Page) => page.getByRole('region', { name: words.name });
const getHash = (page: Page) => page.evaluate(() => window.raftlight?.stateHash());
const press = (page: Page, name: string | RegExp) => getVerdict(page).getByRole('button', { name }).click();

async function openCode(page: Page): Promise<void> {
  await openScenePage(page, '#/run?do=set-x-1@400ms&at=300ms');
  await page.keyboard.press('s');
}

async function remove(page: Page, id: string): Promise<void> {
  await page.locator(`[data-row="${id}"] > .code-text`).last().click();
  await page.locator('.code-card').getByRole('button', { name: editing.remove, exact: true }).click();
}

test('Show me leads from the removed line to the harm, to Raft in the same run, and back', { tag: '@fresh' }, async ({
  page,
  context,
}) => {
  await openCode(page);
  await remove(page, 'vote.persist');
  await expect(getVerdict(page)).toContainText(words.harms.electionSafety, SEARCH);
  const ownHash = await getHash(page);

  await press(page, words.showMe);
  await expect(page.locator('.code-path [data-row="-vote.persist"]')).toBeInViewport();
  await press(page, words.goToHarm);
  await expect(page.locator('.event-card')).toContainText('both leaders of term 1');
  await waitUntilIdle(page);
  expect(await findAxeViolations(page)).toEqual([]);

  const recipient = await context.newPage();
  await recipient.goto(page.url());
  await expect(recipient.locator('.event-card')).toContainText('both leaders of term 1');
  expect(await getHash(recipient)).toBe(await getHash(page));
  await recipient.close();

  await page.getByRole('button', { name: editing.restoreAll }).click();
  await expect(getVerdict(page)).toContainText(words.underRaft);
  await page.keyboard.press('Control+z');
  await page.getByRole('button', { name: en.scenePlayback.toOwnRun }).click();
  await expect.poll(() => getHash(page)).toBe(ownHash);
});

test('the next edit ends the search in the worker, which finds what no test does', async ({ page }) => {
  await openCode(page);
  const starting = page.waitForEvent('worker', SEARCH);
  await remove(page, 'start.role');
  const closing = (await starting).waitForEvent('close', SEARCH);
  await expect(getVerdict(page).getByRole('progressbar')).toBeVisible();

  await remove(page, 'command.redirect');
  await closing;
  await expect(getVerdict(page)).toContainText(words.kinds.unsafe, SEARCH);

  await press(page, words.testList);
  await press(page, words.tests.splitVote);
  await expect(page).toHaveTitle(new RegExp(words.tests.splitVote));
});

test.describe('without the files of the search', () => {
  test.use({ expectedErrors: [/Failed to load resource/] });

  test('the verdict says so, and goes on once they load', { tag: '@fresh' }, async ({ page }) => {
    const files = /job-worker-(?!port)|verdict-job/;
    await page.route(files, (route) => route.abort());
    await openCode(page);
    await remove(page, 'start.role');
    await expect(getVerdict(page)).toContainText(words.searchNotLoaded, SEARCH);

    await page.unroute(files);
    await expect(getVerdict(page)).toContainText(words.kinds.nothingFound, SEARCH);
  });
});

test('a symptom without a match leads to the editor', async ({ page }) => {
  await page.goto('./#/learn/bugs');
  await page.getByRole('searchbox').fill('zebra xylophone');
  await page.getByRole('button', { name: en.menus.editCode }).click();
  await expect(page.getByLabel(editing.editor)).toBeFocused();
});

test('Ctrl K leads to the editor, also by way of Write a rule', async ({ page }) => {
  await openScenePage(page, '#/run?preset=etcd');
  for (const query of ['write a rule', 'my own bug']) {
    await page.keyboard.press('Control+k');
    await page.getByRole('dialog').getByRole('combobox').fill(query);
    await page.keyboard.press('Enter');
    if (query === 'write a rule') await page.getByRole('button', { name: en.menus.editCode }).click();

    await expect(page.getByLabel(editing.editor)).toBeVisible();
    await page.getByRole('button', { name: editing.read, exact: true }).click();
  }
});

test('a presentation shows the harm of a removed line, sends it to a phone, and returns with one key', {
  tag: '@fresh',
}, async ({ page, context }) => {
  await openScenePage(page, '#/scene/up-to-date-log?stop=3&mode=stage');
  await page.keyboard.press('ArrowRight');
  await waitUntilIdle(page);
  const lectureHash = await getHash(page);

  await page.keyboard.press('s');
  await page.getByRole('button', { name: /if not isUpToDate/ }).click();
  await page.getByRole('button', { name: editing.remove, exact: true }).click();
  await expect(getVerdict(page)).toContainText(words.kinds.unsafe, SEARCH);
  await press(page, words.showMe);
  await expect(page.locator('.code-path [data-change="removed"]').first()).toBeInViewport();
  await press(page, words.goToHarm);
  await expect(page.locator('.presentation .headline')).toHaveAttribute('data-kind', 'broken');

  await page.getByRole('button', { name: en.topbar.share }).click();
  const link = page.getByRole('textbox', { name: en.dialogs.share.link, exact: true });
  await expect(link).toHaveValue(/#\/run/);
  const phone = await context.newPage();
  await phone.setViewportSize({ width: 360, height: 640 });
  await phone.goto(await link.inputValue());
  await expect(phone.locator('.headline[data-kind="broken"]')).toBeInViewport();
  await phone.getByRole('button', { name: en.topbar.debug, exact: true }).click();
  await expect(phone.locator('.event-violation')).toBeInViewport();
  expect(await getHash(phone)).toBe(await getHash(page));
  expect((await phone.locator('.code-view').boundingBox())?.height).toBeGreaterThan(200);
  await phone.getByRole('button', { name: en.listing.showChange }).click();
  await expect(phone.locator('[data-change="removed"]').first()).toBeInViewport();
  await phone.close();

  await page.keyboard.press('Escape');
  await page.keyboard.press('r');
  await expect.poll(() => getHash(page)).toBe(lectureHash);
  await expect(page.locator('.presentation')).toBeVisible();
});
