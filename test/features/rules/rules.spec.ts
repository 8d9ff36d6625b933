import type { Page } from '@playwright/test';
import { EXERCISES, NAIVE_RULES } from '#features/rules/model/exercises.ts';
import { messages } from '#features/rules/texts/en/index.ts';
import { fillTemplate } from '#texts/template.ts';
import { findAxeViolationsInBothThemes } from '../../browser/axe.ts';
import { expect, test } from '../../browser/fixture.ts';
import { getPageScenario } from '../../browser/raftlight.ts';
import { ANY, consecutive, inOrder, patternOf, startingWith } from '../../text-patterns.ts';
import { en } from './texts.ts';

const { rules } = messages;

test.use({ viewport: { width: 1366, height: 768 } });

const getPane = (page: Page) => page.getByRole('complementary', { name: rules.title });
const getButton = (page: Page, name: string) => getPane(page).getByRole('button', { name, exact: true });
const getStories = (page: Page) => page.locator('.counterexample');

async function openExercise(page: Page, name: (typeof EXERCISES)[number]) {
  await page.goto('#/practise');
  await page.getByRole('button', { name: rules.questions[name] }).click();
  return getPane(page).getByLabel(rules.questions[name]);
}

test('the editor offers the other exercises', async ({ page }) => {
  await openExercise(page, 'win');
  await getPane(page).getByLabel(rules.choose).selectOption('commit');
  await expect(getPane(page).getByLabel(rules.questions.commit)).toHaveValue(NAIVE_RULES.commit);
});

test('an exercise breaks the naive rule, and keeps the solution, whose link shows its verdict', async ({ page }) => {
  const field = await openExercise(page, 'win');
  const pane = getPane(page);
  await getButton(page, rules.tryIt).click();
  await expect(pane.getByText(en.rules.verdicts.unsafe(en.rules.verdicts.harms.electionSafety))).toBeVisible();
  await expect(pane.locator('[data-deciding=true]')).toContainText(inOrder('become leader', /votes \(2\) >= 2/));
  await getButton(page, rules.hint).click();
  await expect(pane.getByText(rules.hintAt('votes = 2, servers = 4'))).toBeVisible();
  expect(await findAxeViolationsInBothThemes(page, '.rule-pane')).toEqual([]);

  await getButton(page, rules.play).click();
  await expect(page.locator('.headline')).toContainText(
    fillTemplate(en.findings.majorityElects, { first: 'S1', term: 1 }),
  );
  await getButton(page, rules.showStory).click();
  await expect(getStories(page)).toBeVisible();
  await expect(pane.locator('mark')).toHaveCount(1);
  await expect(pane.getByText(rules.marked)).toBeVisible();

  await field.fill('vots > servers / 2');
  await expect(pane.locator('mark')).toHaveText('vots');
  await expect(getButton(page, rules.tryIt)).toBeDisabled();
  await field.fill('votes / servers > 0.5');
  await expect(pane.getByText(patternOf(en.queryTexts.roundsDown))).toBeVisible();
  await field.fill('return Votes > servers / 2;');
  await field.press('Enter');
  await expect(pane.getByText(rules.verdicts.sameAsRaft)).toBeVisible();

  await getButton(page, rules.share).click();
  const linkField = page.getByRole('textbox', { name: en.dialogs.share.link });
  await expect(linkField).toHaveValue(/#\/run\//);
  const reader = await page.context().newPage();
  await reader.goto(await linkField.inputValue());
  await expect(getPane(reader).getByText(rules.verdicts.sameAsRaft)).toBeVisible();
  await expect(reader.locator('.topbar')).toBeVisible();

  // A reload restores what the page shows, so the route must have opened first.
  const solvedExercise = reader.getByRole('button', { name: rules.solved(rules.questions.win) });
  await reader.goto('#/practise');
  await expect(solvedExercise).toBeVisible();
  await reader.reload();
  await expect(solvedExercise).toBeVisible();
});

test('the counterexample of each naive rule opens at its beginning, and opens in the debugger beside Raft', {
  tag: '@release',
}, async ({ page }) => {
  for (const name of EXERCISES) {
    await openExercise(page, name);
    await getButton(page, rules.tryIt).click();
    await expect(getStories(page).locator('[data-deciding=true]')).toBeInViewport({ timeout: 90_000 });
    await expect(getStories(page).getByRole('listitem').first()).toBeInViewport();
  }
  await getButton(page, rules.debug).click();
  await expect(getPane(page)).toBeHidden();
  expect((await getPageScenario(page)).rules).toEqual({ commit: 'copies > servers / 2' });
  await expect(page.getByText(rules.yours).filter({ visible: true }).first()).toBeVisible();
});

test('the consistency check alone lacks a clause, and its story stands beside Raft’s run', { tag: '@release' }, async ({
  page,
}) => {
  const field = await openExercise(page, 'vote');
  await field.fill('lastLogTerm > myLastLogTerm || lastLogTerm == myLastLogTerm && lastLogIndex >= myLastLogIndex');
  await field.press('Enter');
  await expect(getPane(page).getByText(rules.missing)).toBeVisible({ timeout: 90_000 });
  await expect(getPane(page).locator('mark')).toHaveCount(0);

  await expect(page.locator('.counterexample-raft')).toContainText(patternOf(en.story.elections.refuses));
});

test('a search that is stopped says so, can go on, and is no solution', { tag: '@release' }, async ({ page }) => {
  const field = await openExercise(page, 'commit');
  await field.fill('copies == servers || copies > servers / 2 && entryTerm == currentTerm');
  await field.press('Enter');
  await expect(getPane(page).getByRole('progressbar')).toHaveAttribute('value', /^[1-9]/);
  await getButton(page, rules.stop).click();
  await expect(
    getPane(page).getByText(startingWith(consecutive(en.rules.verdicts.nothingFound, en.rules.verdicts.stopped(ANY)))),
  ).toBeVisible();
  await expect(getButton(page, rules.share)).toBeHidden();
  await getButton(page, rules.searchOn).click();
  await expect(getButton(page, rules.stop)).toBeVisible();
});

test('an exercise says that its rule is wrong, keeps the variables, and never leaves an empty cluster', async ({
  page,
}) => {
  const field = await openExercise(page, 'vote');
  await expect(page.getByText(rules.isWrong)).toBeVisible();
  await field.press('Enter');
  await expect(page.getByText(rules.clusterSize(3))).toBeVisible();
  await expect(page.getByText(rules.inputs.myLastLogTerm)).toBeInViewport();
  await expect(getPane(page).locator('mark')).toHaveCount(0);

  await getButton(page, rules.close).click();
  await expect(page).toHaveURL(/#\/practise/);
  await page.goBack();
  await expect(field).toBeVisible();
  await page.reload();
  await expect(field).toBeVisible();
});
