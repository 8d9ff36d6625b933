import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { getSolution } from '#features/build-raft/model/solution.ts';
import { messages } from '#features/build-raft/texts/en/index.ts';
import { labels } from '#features/build-raft/texts/en/labels.ts';
import { codeVerdict } from '#features/find-run/texts/en/code-verdict.ts';
import { did } from '#languages/code/texts/en/deviations.ts';
import { findAxeViolations } from '../../browser/axe.ts';
import { expect, test } from '../../browser/fixture.ts';
import { waitUntilIdle } from '../../browser/idle.ts';
import { createInputMethod } from '../../browser/input-methods.ts';
import { en } from '../../english.ts';

test.use({ restartsPage: true });

const { build } = messages;

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
const getVerdict = (page: Page) => page.getByRole('region', { name: codeVerdict.name });
const getStored = (page: Page) =>
  page.evaluate(() => {
    const programs = JSON.parse(localStorage.getItem('raftlight.programs') ?? '[]') as { id: string }[];
    return [localStorage.getItem('raftlight.build'), programs.find(({ id }) => id === 'exercise')];
  });

async function paste(page: Page, text: string): Promise<void> {
  await page.getByLabel(en.listing.editing.editor).focus();
  await page.keyboard.press('Control+a');
  await page.keyboard.insertText(text);
}

async function runCommand(page: Page, query: string): Promise<void> {
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill(query);
  await page.keyboard.press('Enter');
}

test('a student passes a step, and finds code and progress again after a reload and in another tab', {
  tag: '@fresh',
}, async ({ page, context }) => {
  await page.goto('./#/learn');
  await press(page, labels.start);
  await expect(getVerdict(page)).toContainText(codeVerdict.toDo);
  await waitUntilIdle(page);
  expect(await findAxeViolations(page)).toEqual([]);
  await press(page, codeVerdict.showWhy);
  await expect(page.locator('.program-fault')).toContainText(did.ignoresTimeout);

  await page.getByRole('button', { name: build.hint, exact: true }).press('Enter');
  const nextHint = page.getByRole('button', { name: build.nextHint });
  while (await nextHint.isEnabled()) await page.keyboard.press('Enter');
  await waitUntilIdle(page);
  await expect(nextHint).toBeFocused();

  await paste(page, getSolution(1));
  await page.keyboard.press('Escape');
  await createInputMethod('keys', page).press(page.getByRole('button', { name: build.next, exact: true }));
  await expect(page.getByRole('heading', { name: build.steps.elect.title })).toBeVisible();
  await expect(page.locator('.cm-line', { hasText: 'on RequestVote(' })).toBeInViewport();

  await paste(page, getSolution(1).replace('  pass', '  if unfinished'));
  await page.reload();
  await expect(page.locator('.cm-content')).toBeVisible();
  await expect(page.getByRole('heading', { name: build.steps.elect.title })).toBeVisible();

  const other = await context.newPage();
  await other.goto('./#/build');
  await expect(other.locator('.cm-content')).toContainText('if unfinished');
  await expect(other.locator('.build-progress > [data-passed]')).toHaveCount(1);
});

test('a handed-in link gives the same result in the terminal and on a phone, and leaves the reader’s work alone', {
  tag: '@fresh',
}, async ({ page, browser }) => {
  await page.goto('./#/build/7');
  await paste(page, getSolution(7));
  await expect(getVerdict(page)).toContainText(codeVerdict.passesSuite);
  await press(page, build.handIn);
  const field = page.getByRole('textbox', { name: en.dialogs.share.link, exact: true });
  await expect(field).toHaveValue(/#\/run/);
  const link = await field.inputValue();

  const { status, stdout } = spawnSync(process.execPath, ['lib/raftlight.js', 'check', link], { encoding: 'utf8' });
  expect([status, stdout]).toEqual([0, expect.stringContaining('7 of 10 steps pass')]);

  // Only the built program grades in worker threads.
  const file = test.info().outputPath('class.csv');
  writeFileSync(file, `Ada,${link}\nBo,${link.slice(0, 200)}\nCy,${link}\n`);
  const graded = spawnSync(process.execPath, ['lib/raftlight.js', 'check', file, '--step', '6'], { encoding: 'utf8' });
  expect([graded.status, graded.stdout]).toEqual([6, expect.stringContaining('2 of 3 submissions pass')]);

  const reader = await browser.newPage({ viewport: { width: 360, height: 740 } });
  await reader.goto(link.replace(/#.*/, '#/build'));
  await paste(reader, getSolution(1));
  await expect(getVerdict(reader)).toContainText(codeVerdict.passesSuite);
  const ownWork = await getStored(reader);

  await reader.goto(link);
  await expect(reader.getByText(build.received)).toBeVisible();
  await expect(reader.getByText(build.score(7, 7))).toBeVisible();
  await expect(reader).toHaveTitle(/Build Raft/);
  await expect(getVerdict(reader)).toContainText(codeVerdict.passesSuite);
  await press(reader, en.listing.editing.edit);
  await paste(reader, getSolution(6));
  await expect(getVerdict(reader)).toContainText(codeVerdict.kinds.unsafe);
  expect(await getStored(reader)).toEqual(ownWork);
  await reader.close();
});

test('a fault of the student’s own names the later step that deals with its harm', async ({ page }) => {
  await page.goto('./#/build/2');
  await press(page, build.solution);
  await press(page, build.useSolution);
  await expect(page.getByText(build.steps.elect.success)).toBeVisible();

  await runCommand(page, '200 ms');
  for (const query of ['crash S2', 'crash S3', 'restart S2', 'restart S3', 'crash S1', 'S2 time out', '900 ms'])
    await runCommand(page, query);
  await expect(page.getByText(build.laterStep(4, build.steps.remember.title))).toBeVisible();
});

test('on a phone, a passed step keeps the editor, and plays its success on request', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await page.goto('./#/build/2');
  await paste(page, getSolution(2));
  const watch = page.locator('.build-next').getByRole('button', { name: build.watch });
  await expect(watch).toBeInViewport();
  await expect(page.locator('.cm-content')).toBeFocused();

  await watch.click();
  await expect(page.locator('.cm-content')).toBeHidden();
  await expect(page.getByRole('button', { name: build.next, exact: true })).toBeInViewport();
});

test('the task leaves room for the typed line in a low window', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 420 });
  await page.goto('./#/build/6');
  await paste(page, 'def unfinished(');
  await expect(page.locator('.program-problem')).not.toBeEmpty();
  await expect(page.locator('.cm-line', { hasText: 'unfinished' })).toBeInViewport({ ratio: 0.9 });
});
