import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { codeVerdict as words } from '#features/find-run/texts/en/code-verdict.ts';
import { findAxeViolations } from '../../browser/axe.ts';
import { expect, test } from '../../browser/fixture.ts';
import { waitUntilIdle } from '../../browser/idle.ts';
import { createInputMethod } from '../../browser/input-methods.ts';
import { openScenePage } from '../../browser/raftlight.ts';
import { en } from '../../english.ts';
import { editCode, RAFT_CODE } from '../../languages/code/programs.ts';
import { firstSeed, sampleSize } from '../../level.ts';

test.use({ restartsPage: true });

const { editing } = en.listing;
const ROW_PX = 20;
const UNSAFE = editCode({ 'vote.persist': null });

const getButton = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const countRows = async (page: Page, selector: string) =>
  ((await page.locator(selector).boundingBox())?.height ?? 0) / ROW_PX;

async function runCommand(page: Page, query: string): Promise<void> {
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill(query);
  await page.keyboard.press('Enter');
}

async function openProgram(page: Page, text: string): Promise<void> {
  await openScenePage(page, '#/run?servers=3&at=300ms');
  await runCommand(page, en.menus.editCode);
  await page
    .locator('.code-tools input[type=file]')
    .setInputFiles({ name: 'mine.py', mimeType: 'text/plain', buffer: Buffer.from(text) });
}

test('the editor shows the cause at its line, keeps its way back through a reload, and takes a fix along', {
  tag: '@fresh',
}, async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await openProgram(page, UNSAFE);
  await getButton(page, words.showMe).click();
  await expect(page.locator('.program-fault')).toContainText('§5.2');
  await expect(page.locator('.program-fault')).toBeInViewport();
  await expect(page.locator('.safety')).toBeHidden();
  expect(await countRows(page, '.cm-scroller')).toBeGreaterThanOrEqual(20);
  await waitUntilIdle(page);
  expect(await findAxeViolations(page)).toEqual([]);

  await getButton(page, editing.read).click();
  await page.reload();
  await expect(page.locator('.code-deviation')).toBeInViewport();
  await expect(getButton(page, words.goToHarm)).toBeVisible();
  expect(await countRows(page, '.code-view')).toBeGreaterThanOrEqual(13);

  await getButton(page, editing.edit).click();
  const line = page.locator('.cm-line', { hasText: 'votedFor = candidateId' });
  await expect(line).toHaveAttribute('data-values', /none → S\d/);
  await line.click();
  await page.keyboard.press('F9');
  await expect(line).toHaveAttribute('data-breakpoint');
  await page.keyboard.press('End');
  await page.keyboard.type(' +');
  expect(await line.getAttribute('data-values')).toBeNull();

  await getButton(page, editing.restoreAll).click();
  await expect(page.getByText(words.underRaft)).toBeVisible();
  await getButton(page, en.scenePlayback.toOwnRun).click();
  await expect(page.locator('.code-verdict')).toBeHidden();
  await expect(page.getByLabel(editing.editor)).toBeVisible();
});

test('the editor, its verdict and its tools work by keyboard alone', async ({ page }) => {
  const keys = createInputMethod('keys', page);
  const press = (name: string) => keys.press(getButton(page, name));
  const editor = page.getByLabel(editing.editor);
  await openScenePage(page, '#/run?servers=3&at=300ms');
  await runCommand(page, en.menus.editCode);
  await expect(editor).toBeFocused();
  await page.keyboard.press('Control+a');
  await page.keyboard.insertText(UNSAFE);
  await page.keyboard.press('Escape');

  await press(words.showMe);
  await press(words.goToHarm);
  await expect(page.locator('.cluster-drawing .leader-disc')).toHaveCount(2);
  await press(words.testList);
  await keys.press(page.getByRole('group', { name: words.testList }).getByRole('button').first());
  await press(en.scenePlayback.toOwnRun);

  await press(editing.file);
  const download = page.waitForEvent('download');
  await press(en.dialogs.share.save);
  expect(readFileSync(await (await download).path(), 'utf8')).toBe(UNSAFE);

  await press(editing.read);
  await expect(page.locator('.code-view')).toBeFocused();
  await press(editing.file);
  await press(en.menus.work);
  await keys.press(page.locator('.work-open').first());
  await expect(editor).toBeFocused();

  await page.keyboard.press('Escape');
  await press(editing.provided);
  await keys.press(page.locator('.program-provided').first());
  await page.keyboard.press('Enter');
  await page.keyboard.press('Tab');
  await expect(editor).toBeFocused();

  await page.keyboard.press('Escape');
  await press(editing.restoreAll);
  await expect(page.locator('.code-verdict')).toBeHidden();
});

test('the typed line stays in sight on a phone when its error appears', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await openProgram(page, `${RAFT_CODE}\n`);
  await page.getByLabel(editing.editor).press('Control+End');
  await page.keyboard.type('def unfinished(');
  await expect(page.locator('.program-problem')).not.toBeEmpty();
  await expect(page.locator('.cm-line', { hasText: 'unfinished' })).toBeInViewport({ ratio: 0.9 });

  // An on-screen keyboard leaves about this much of the window.
  await page.setViewportSize({ width: 360, height: 420 });
  await page.keyboard.type('first');
  await expect(page.locator('.cm-line', { hasText: 'unfinished(first' })).toBeInViewport({ ratio: 0.9 });
});

test('many lines that arrive as typed input leave the rest of the text as it is', async ({ page }) => {
  const added = '\n#'.repeat(30);
  await openProgram(page, UNSAFE);
  await expect(page.locator('.code-verdict')).toBeVisible();
  await page.getByLabel(editing.editor).press('Control+End');
  await page.keyboard.insertText(added);

  const readStored = () => page.evaluate(() => localStorage.getItem('raftlight.programs'));
  await expect.poll(readStored).toContain(JSON.stringify(UNSAFE + added));
});

test('random use in two tabs loses nothing that was typed', { tag: '@release' }, async ({ page, context }) => {
  const other = await context.newPage();
  const runs = [
    '#/run?servers=3&at=200ms',
    '#/run?servers=5&preVote=true&at=200ms',
    '#/run?snapshotEntries=4&at=200ms',
  ];
  for (const tab of [page, other]) await openScenePage(tab, '#/run?at=100ms');

  let seed = firstSeed(11);
  const pick = <T>(items: readonly T[]): T => {
    seed = (seed * 48_271) % 2_147_483_647;
    return items[seed % items.length] as T;
  };
  const interruptions: ((tab: Page) => Promise<unknown>)[] = [
    (tab) => tab.reload(),
    (tab) => tab.goto(`./${pick(runs)}`),
    (tab) => tab.getByRole('tab').first().click(),
    (tab) => getButton(tab, editing.read).click(),
    (tab) => tab.getByRole('link', { name: en.topbar.home }).click(),
  ];

  const notes = Array.from({ length: sampleSize(12, 40) }, (_, round) => `note ${round}.`);
  for (const note of notes) {
    const tab = pick([page, other]);
    await tab.bringToFront();
    await runCommand(tab, en.menus.editCode);
    await tab.getByLabel(editing.editor).press('Control+Home');
    await tab.keyboard.insertText(`# ${note}\n${pick(['', '', 'if (\n'])}`);
    await pick(interruptions)(tab);
    await expect(tab.locator('.live')).toBeVisible();
    await waitUntilIdle(tab);
  }
  await other.close();

  const stored = await page.evaluate(() => localStorage.getItem('raftlight.programs'));
  for (const note of notes) expect(stored).toContain(note);

  const lastNote = notes.at(-1) ?? '';
  await runCommand(page, en.menus.work);
  await page.getByRole('dialog').getByText(lastNote).click();
  await page.getByLabel(editing.editor).press('Control+Home');
  await expect(page.locator('.cm-line').first()).toHaveText(`# ${lastNote}`);
});

test('a scene that interrupts a lecture leads back to it', async ({ page }) => {
  const getHash = () => page.evaluate(() => window.raftlight?.stateHash());
  await openScenePage(page, '#/scene/up-to-date-log?stop=2&mode=stage');
  const lectureHash = await getHash();

  await runCommand(page, 'figure 8');
  await getButton(page, en.scenePlayback.toLecture).click();
  await expect.poll(getHash).toBe(lectureHash);
});

test('homework in Ctrl K opens an exercise to change', async ({ page }) => {
  await openScenePage(page, '#/run?at=100ms');
  await runCommand(page, 'homework');
  await expect(page.locator('.script-pane')).toContainText(en.scriptEditor.titles.exercise);
});

test('a link carries the chosen columns', { tag: '@fresh' }, async ({ page, context }) => {
  await openScenePage(page, '#/run?servers=3&at=400ms');
  await page.locator('.foot-end .legend-button').click();
  await page.getByRole('checkbox', { name: 'lastApplied' }).check();
  await expect(page).toHaveURL(/show=/);

  const recipient = await context.newPage();
  await recipient.goto(page.url());
  await recipient.locator('.foot-end .legend-button').click();
  await expect(recipient.getByRole('checkbox', { name: 'lastApplied' })).toBeChecked();
});

test('Show me keeps an edited line in sight if the wrong step is far from it', async ({ page }) => {
  const code = 'matchIndex[peer] = log.lastIndex';
  const program = editCode({ 'lead.match': code });
  await openProgram(page, program);
  await getButton(page, words.showMe).click();

  const line = program.split('\n').findIndex((row) => row.includes(code)) + 1;
  await expect(page.locator('.program-fault')).toBeInViewport();
  await getButton(page, editing.editedLine(line, code)).click();
  await expect(page.locator('.cm-line', { hasText: code })).toBeInViewport();
});
