import type { Page } from '@playwright/test';
import { en } from '../english.ts';
import { findAxeViolations } from './axe.ts';
import { expect, test } from './fixture.ts';
import { waitUntilIdle } from './idle.ts';
import { openScenePage } from './raftlight.ts';

const { editing } = en.listing;

/** S1 appends y=2 and crashes, and the next leader commits y=3 at the same index. */
const CONFLICT =
  'servers: 3\nS1 wins\nS1 appends y=2\nS1 crashes\nS2 wins\nS2 commits y=3\nS1 restarts\nS2 replicates y=3 to S1';
const FREE_PLAY = '#/run?do=set-x-1@400ms&at=300ms';

async function chooseOnCard(page: Page, id: string, name: string): Promise<void> {
  await page.locator(`[data-row="${id}"] > .code-text`).click();
  await page.locator('.code-card').getByRole('button', { name, exact: true }).click();
}

test('without log.deleteFrom, two servers apply different commands, also from the link', { tag: '@release' }, async ({
  page,
  context,
}) => {
  await openScenePage(page, `#/run?script=${encodeURIComponent(CONFLICT)}`);
  await page.locator('.cm-content').press('Escape');
  await page.keyboard.press('s');
  await chooseOnCard(page, 'append.delete', editing.remove);
  await expect(page.locator('.code-path [data-row="-append.delete"]')).toBeInViewport();

  const harm = 'S1 and S2 apply different entries at index 1.';
  await expect(page.locator('.event-card')).toContainText(harm);
  const hash = await page.evaluate(() => window.raftlight?.stateHash());
  await waitUntilIdle(page);

  const recipient = await context.newPage();
  await recipient.goto(page.url());
  await expect(recipient.locator('.topbar-not-raft')).toContainText(en.edits.code);
  await expect(recipient.locator('.event-card')).toContainText(harm);
  expect(await recipient.evaluate(() => window.raftlight?.stateHash())).toBe(hash);
});

test('typed code runs, and an invalid draft survives a reload', async ({ page }) => {
  await openScenePage(page, FREE_PLAY);
  await page.keyboard.press('s');
  await chooseOnCard(page, 'vote.timer', editing.edit);
  await expect(page.getByLabel(editing.editor)).toBeFocused();
  await page.keyboard.type('# ');
  await expect(page.locator('.topbar-not-raft')).toContainText(en.edits.code);

  await page.keyboard.press('End');
  await page.keyboard.type('\npersits()');
  await expect(page.locator('.program-problem')).toContainText('persist');

  await page.reload();
  await expect(page.locator('.cm-lintRange-error')).toHaveText('persits');
  await expect(page.locator('.topbar-not-raft')).toContainText(en.edits.code);
  expect(await findAxeViolations(page)).toEqual([]);

  await page.getByRole('button', { name: editing.read, exact: true }).click();
  await expect(page.locator('[data-row="-vote.timer"]')).toBeInViewport();
});

test('a link without code does not load the interpreter', async ({ page }) => {
  const scripts: Promise<string>[] = [];
  page.on('response', (response) => {
    if (response.url().endsWith('.js')) scripts.push(response.text().catch(() => ''));
  });
  // Chunk names change with the build, so this looks for one of the interpreter's errors.
  const hasInterpreter = async () => (await Promise.all(scripts)).some((text) => text.includes('tooManyCalls'));

  await openScenePage(page, FREE_PLAY);
  await waitUntilIdle(page);
  await page.waitForLoadState('networkidle');
  expect(await hasInterpreter()).toBe(false);

  await page.keyboard.press('s');
  await expect.poll(hasInterpreter).toBe(true);
});
