import { messages } from '../../../src/tools/rules/texts/en/index.ts';
import { findAxeViolationsInBothThemes } from '../../browser/axe.ts';
import { expect, test } from '../../browser/fixture.ts';

const { rules } = messages;

test('an exercise breaks the naive rule, shows Raft beside it, and keeps the solution', async ({ page }) => {
  await page.goto('#/practise');
  await page.getByRole('button', { name: rules.start }).click();
  const pane = page.getByRole('complementary', { name: rules.title });
  const field = pane.getByLabel(rules.questions.win);
  await pane.getByRole('button', { name: rules.tryIt }).click();
  await expect(pane.getByText(/^Your rule elects two leaders in one term/)).toBeVisible();
  await expect(pane.getByRole('progressbar')).toBeHidden();
  await expect(pane.getByText(/wins by your rule/)).toBeVisible();
  expect(await findAxeViolationsInBothThemes(page, '.rule-pane')).toEqual([]);
  await pane.getByRole('button', { name: rules.beside }).click();
  await expect(page.getByRole('button', { name: /^They first differ/ })).toBeVisible();

  await field.fill('vots > servers / 2');
  await expect(pane.locator('mark')).toHaveText('vots');
  await expect(pane.getByRole('button', { name: rules.tryIt })).toBeDisabled();
  await field.fill('votes / servers > 0.5');
  await expect(pane.getByText(/rounds down, so 2 \/ 3 is 0/)).toBeVisible();
  await field.fill('return Votes > servers / 2;');
  await field.press('Enter');
  await expect(pane.getByText(rules.verdicts.sameAsRaft)).toBeVisible();

  await page.goto('#/practise');
  await page.reload();
  await expect(page.getByRole('button', { name: rules.solved(rules.questions.win) })).toBeVisible();
});
