import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { strToU8, zipSync } from 'fflate';
import { getSolution } from '#features/build-raft/model/solution.ts';
import { messages as labMessages } from '#features/build-raft/texts/en/index.ts';
import { labels as labLabels } from '#features/build-raft/texts/en/labels.ts';
import { messages } from '#features/grading/texts/en/index.ts';
import { labels } from '#features/grading/texts/en/labels.ts';
import { lectures } from '#features/lecture/texts/en/lectures.ts';
import { findAxeViolations } from '../../browser/axe.ts';
import { expect, test } from '../../browser/fixture.ts';
import { waitUntilIdle } from '../../browser/idle.ts';
import { runNode } from '../../compat/releases.ts';
import { en } from '../../english.ts';

const { build } = labMessages;
const { grading } = messages;

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
const getScores = (page: Page) => page.locator('.grading-table tbody td:nth-child(2)');
const readStorage = (page: Page) =>
  page.evaluate(() => ['programs', 'build'].map((name) => localStorage.getItem(`raftlight.${name}`)));

const asksBeforeLeaving = (page: Page) =>
  page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })));

async function paste(page: Page, text: string): Promise<void> {
  await page.getByLabel(en.listing.editing.editor).focus();
  await page.keyboard.press('Control+a');
  await page.keyboard.insertText(text);
}

async function chooseFiles(page: Page, button: string, path: string): Promise<void> {
  const choosing = page.waitForEvent('filechooser');
  await press(page, button);
  await (await choosing).setFiles(path);
}

test('homework goes from the students’ link to a grade book that equals the command line’s', async ({ page }) => {
  await page.goto('./#/teach');
  await press(page, lectures.homework.set);
  await press(page, labLabels.homework);
  await page.getByLabel(build.homework.dueStep).selectOption('3');
  await page.goto(await page.getByRole('textbox', { name: build.homework.link }).inputValue());

  await expect(page.getByRole('button', { name: build.stepList(1, 3) })).toBeVisible();
  await paste(page, getSolution(1));
  await expect(page.getByText(build.steps.ask.success)).toBeVisible();
  await press(page, build.handIn);
  const field = page.getByRole('textbox', { name: en.dialogs.share.link, exact: true });
  await expect(field).toHaveValue(/#\/run/);
  await page.getByLabel(build.handingIn.name).fill('Ada Lovelace');
  await waitUntilIdle(page);
  const link = await field.inputValue();
  expect(runNode('.', 'lib/raftlight.js', 'check', link).stdout).toContain('NOT SOLVED Build Raft up to step 3');
  const ownWork = await readStorage(page);

  const archive = test.info().outputPath('class.zip');
  const files = { 'ada.txt': link, '=1+1.py': getSolution(2), 'cy.py': getSolution(3), 'dee.pdf': '%PDF-1.7' };
  writeFileSync(
    archive,
    zipSync(Object.fromEntries(Object.entries(files).map(([name, text]) => [name, strToU8(text)]))),
  );

  await page.goto('./#/teach');
  await press(page, lectures.homework.set);
  await press(page, labels.grade);
  const starting = page.waitForEvent('worker');
  await chooseFiles(page, grading.chooseFiles, archive);
  await starting;
  await expect(getScores(page)).toHaveText(['1 of 3', '2 of 3', '3 of 3', grading.notGraded]);
  await expect(page.getByRole('rowheader', { name: 'Ada Lovelace' })).toBeVisible();
  expect(await findAxeViolations(page)).toEqual([]);

  expect(await asksBeforeLeaving(page)).toBe(true);
  const downloading = page.waitForEvent('download');
  await press(page, grading.download);
  expect(await asksBeforeLeaving(page)).toBe(false);
  const saved = readFileSync(await (await downloading).path(), 'utf8');
  const command = [`${process.cwd()}/lib/raftlight.js`, 'check', 'class.zip', '--step', '3', '--csv', '-'];
  expect(saved).toBe(runNode(test.info().outputDir, ...command).stdout);

  await press(page, grading.openWork('=1+1'));
  await expect(page.getByRole('heading', { name: build.steps.keep.title })).toBeVisible();
  await expect(page.getByText(build.score(2, 3))).toBeVisible();
  await press(page, grading.back);
  await expect(getScores(page)).toHaveCount(4);
  expect(await readStorage(page)).toEqual(ownWork);

  await page.getByLabel(build.homework.dueStep).selectOption('2');
  await expect(getScores(page)).toHaveText(['1 of 2', '2 of 2', '2 of 2', grading.notGraded]);
});

test('grading a folder can be cancelled and continued', async ({ page }) => {
  const folder = test.info().outputPath('class');
  mkdirSync(folder);
  for (const step of [1, 2]) writeFileSync(`${folder}/student-${step}.py`, getSolution(step));

  let release = (): void => undefined;
  const gate = new Promise<void>((resolve) => (release = resolve));
  await page.route('**/assets/job-worker-*.js', (route) => gate.then(() => route.continue()));
  await page.goto('./#/teach/grading');
  await chooseFiles(page, grading.chooseFolder, folder);

  await expect(page.getByText(grading.progress(0, 2))).toBeVisible();
  await press(page, en.dialogs.cancel);
  await expect(page.getByText(grading.cancelled(0, 2))).toBeVisible();
  await expect(page.getByRole('button', { name: grading.download })).toBeHidden();

  release();
  await press(page, grading.resume);
  await expect(getScores(page)).toHaveText(['1 of 10', '2 of 10']);
});

test('a dropped scenario is graded rather than opened, a second one is added, and the lab’s File opens its program', async ({
  page,
}) => {
  const text = JSON.stringify({ raftlight: 1, servers: 3, code: `# Ada\n${getSolution(2)}` });
  await page.goto('./#/teach/grading');
  await page.getByLabel(build.homework.dueStep).selectOption('2');

  const dataTransfer = await page.evaluateHandle((content) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([content], 'ada.raftlight.json'));
    return transfer;
  }, text);
  await page.dispatchEvent('body', 'drop', { dataTransfer });
  await expect(getScores(page)).toHaveText(['2 of 2']);

  await page.dispatchEvent('body', 'drop', { dataTransfer });
  await expect(getScores(page)).toHaveText(['2 of 2', '2 of 2']);
  await press(page, grading.clear);
  await expect(getScores(page)).toHaveCount(0);

  await page.goto('./#/build');
  await waitUntilIdle(page);
  await page
    .getByLabel(en.dialogs.share.open)
    .setInputFiles({ name: 'ada.json', mimeType: '', buffer: Buffer.from(text) });
  await expect(page.locator('.cm-line').first()).toHaveText('# Ada');
});

test('the due step outlasts a reload, and Canvas’s files are merged on request', async ({ page }) => {
  await page.goto('./#/teach/grading');
  await page.getByLabel(build.homework.dueStep).selectOption('1');
  await page.reload();
  await expect(page.getByLabel(build.homework.dueStep)).toHaveValue('1');

  const files = ['ada_1_1001_a.py', 'ada_1_1002_b.py', 'bo_2_1003_a.py'];
  await page
    .locator(`input[aria-label="${grading.chooseFiles}"]`)
    .setInputFiles(files.map((name) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(getSolution(1)) })));
  await expect(getScores(page)).toHaveCount(3);
  await expect(page.getByText(grading.tickCanvas)).toBeVisible();

  await page.getByRole('checkbox', { name: grading.isCanvas }).check();
  await expect(getScores(page)).toHaveCount(2);
});
