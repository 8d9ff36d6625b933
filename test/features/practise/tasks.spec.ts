import type { Page } from '@playwright/test';
import { findAxeViolations } from '../../browser/axe.ts';
import { expect, test } from '../../browser/fixture.ts';
import { createInputMethod } from '../../browser/input-methods.ts';
import { getCursorPosition, openPage } from '../../browser/raftlight.ts';
import { serverTarget } from '../../browser/targets.ts';
import { en } from './texts.ts';

test.use({ restartsPage: true });

const { tasks, menus } = en;
const { crash, pause: freeze, timeOut, cutOff } = menus;

/** A sequence of moves, each a server and the item to choose from its menu. */
type Solution = readonly (readonly [server: number, item: string])[];

const SOLUTIONS: { readonly [task: string]: readonly Solution[] } = {
  'take-over': [[[1, crash]], [[1, freeze]], [[1, cutOff]]],
  'two-candidates': [
    [
      [4, timeOut],
      [5, timeOut],
    ],
    [
      [2, cutOff],
      [3, cutOff],
    ],
    [
      [5, cutOff],
      [1, crash],
    ],
  ],
  'two-leaders': [
    [[1, cutOff]],
    [
      [1, freeze],
      [4, timeOut],
    ],
    [
      [5, crash],
      [1, cutOff],
      [2, timeOut],
    ],
  ],
};

async function solve(page: Page, solution: Solution): Promise<void> {
  for (const [id, item] of solution) await createInputMethod('pointer', page).choose(serverTarget(id), item);
  for (let faster = 0; faster < 4; faster++) await page.keyboard.press(']');
  const solved = page.locator('.headline').getByText(tasks.solved(solution.length));
  const wait = page.getByRole('button', { name: tasks.wait });
  if (await wait.isVisible()) await wait.click();
  await expect(solved).toBeVisible();
}

test('the page accepts three different solutions of three tasks, and persists the results', {
  tag: '@release',
}, async ({ page }) => {
  for (const [name, solutions] of Object.entries(SOLUTIONS)) {
    await openPage(page, `#/task/${name}`);
    await page.getByRole('button', { name: tasks.hint }).waitFor();
    for (const [index, solution] of solutions.entries()) {
      if (index > 0) await page.getByRole('button', { name: tasks.again }).click();
      await solve(page, solution);
    }
  }
  expect(await findAxeViolations(page)).toEqual([]);
  await expect(page).toHaveURL(/#\/task\/two-leaders\?do=crash-S5@e0,cut-off-S1@e1,time-out-S2@e2&event=\d+$/);
  await page.reload();
  await expect(page.locator('.headline')).toContainText(tasks.solved(3));
  await page.getByRole('link', { name: en.topbar.places.learn }).click();
  await page.getByRole('link', { name: en.topbar.places.practise }).click();
  await expect(page.getByText(tasks.about(3))).toBeVisible();
});

test('a task stops when waiting has put its goal out of reach, and can be solved after Undo', async ({ page }) => {
  await openPage(page, '#/task/longer-log-wins');
  await page.getByRole('button', { name: tasks.wait }).click();
  await expect(page.locator('.headline[data-verdict="wrong"]')).toContainText(tasks.waitedTooLong);
  expect(await getCursorPosition(page)).toMatchObject({ playing: false });

  await page.locator('.task-card').getByRole('button', { name: menus.undo }).click();
  await createInputMethod('pointer', page).choose(serverTarget(3), timeOut);
  await page.getByRole('button', { name: tasks.wait }).click();
  await expect(page.locator('.headline')).toHaveAttribute('data-verdict', 'right');
});

test('a task keeps its buttons in place after a hint, and its speed after a reload', { tag: '@fresh' }, async ({
  page,
}) => {
  await openPage(page, '#/task/remove-an-entry');
  const startOver = page.getByRole('button', { name: tasks.again });
  const { y = 0 } = (await startOver.boundingBox()) ?? {};
  await page.getByRole('button', { name: tasks.hint }).click();
  expect((await startOver.boundingBox())?.y).toBeCloseTo(y, 0);

  await createInputMethod('pointer', page).choose(serverTarget(1), crash);
  await expect(page).toHaveURL(/crash-S1/);
  await page.reload();
  await expect(page.getByRole('button', { name: '1/20×' })).toBeVisible();
});

test('a task keeps its buttons in place while time passes', async ({ page }) => {
  await openPage(page, '#/task/remove-an-entry');
  const startOver = page.getByRole('button', { name: tasks.again });
  const { x = 0 } = (await startOver.boundingBox()) ?? {};

  await page.getByRole('button', { name: tasks.wait }).click();
  await expect(page.locator('.task-main')).toHaveText(tasks.pause);
  expect((await startOver.boundingBox())?.x).toBeCloseTo(x, 0);
});
