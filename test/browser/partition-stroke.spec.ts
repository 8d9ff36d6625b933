import type { Page } from '@playwright/test';
import { en } from '#texts/en/index.ts';
import { expect, test } from './fixture.ts';
import { getPageScenario, openPage } from './raftlight.ts';

test.use({ restartsPage: true, viewport: { width: 1366, height: 768 } });

async function findMiddle(page: Page, a: number, b: number): Promise<{ x: number; y: number }> {
  const locate = (server: number) =>
    page.locator(`.server-node[data-server="${server}"]`).evaluate((node) => {
      const { x, y, width, height } = node.getBoundingClientRect();
      return { x: x + width / 2, y: y + height / 2 };
    });
  const [from, to] = [await locate(a), await locate(b)];
  return { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
}

/** Draws the given share of the line that separates S1 and S2 from the others, and keeps the button down. */
async function draw(page: Page, share = 1): Promise<void> {
  const [from, to] = [await findMiddle(page, 5, 1), await findMiddle(page, 2, 3)];
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(from.x + share * (to.x - from.x), from.y + share * (to.y - from.y), { steps: 6 });
}

const listActions = async (page: Page) => (await getPageScenario(page)).actions ?? [];

test('a stroke across the ring shows the sides, and then separates them', async ({ page }) => {
  await openPage(page, '#/run?at=10ms');
  await draw(page);
  await expect(page.locator('.stroke-preview.separates')).toBeVisible();
  expect(await listActions(page)).toEqual([]);

  await page.mouse.up();
  const groups = [
    ['S1', 'S2'],
    ['S3', 'S4', 'S5'],
  ];
  await expect.poll(() => listActions(page)).toMatchObject([{ do: 'partition', groups }]);
  await expect(page.locator('.stroke-preview, .card')).toHaveCount(0);

  await page.getByRole('button', { name: en.actionBar.partition, exact: true }).click();
  await expect(page.getByRole('menu')).toContainText(en.actionBar.drawHint);
});

test('a stroke does nothing if it separates nobody, or is cancelled', async ({ page }) => {
  await openPage(page, '#/run?at=10ms');
  await draw(page, 0.3);
  await expect(page.locator('.stroke-preview:not(.separates)')).toBeVisible();
  await page.mouse.up();

  await draw(page);
  await page.keyboard.press('Escape');
  await page.mouse.up();
  await expect(page.locator('.stroke-preview, .card')).toHaveCount(0);
  expect(await listActions(page)).toEqual([]);
});

test('there is no stroke while the ring is zoomed in', async ({ page }) => {
  await openPage(page, '#/run?at=10ms');
  const { x, y } = await findMiddle(page, 1, 3);
  await page.mouse.move(x, y);
  await page.keyboard.down('Control');
  await page.mouse.wheel(0, -20);
  await page.keyboard.up('Control');
  await expect(page.getByRole('button', { name: en.cluster.resetZoom })).toBeVisible();

  await draw(page);
  await expect(page.locator('.stroke-preview')).toHaveCount(0);
  await page.mouse.up();
  expect(await listActions(page)).toEqual([]);
});

test('a stroke may begin just outside the drawing', async ({ page }) => {
  await openPage(page, '#/run?at=10ms');
  const box = await page.locator('.cluster-drawing').boundingBox();
  const [from, to] = [await findMiddle(page, 5, 1), await findMiddle(page, 2, 3)];
  await page.mouse.move(from.x, (box?.y ?? 0) - 6);
  await page.mouse.down();
  for (const { x, y } of [from, to]) await page.mouse.move(x, y, { steps: 6 });
  await page.mouse.up();

  await expect.poll(() => listActions(page)).toMatchObject([{ do: 'partition' }]);
  expect(await page.evaluate(() => String(getSelection()))).toBe('');
});

test('a stroke works while text around the drawing is selected', async ({ page }) => {
  await openPage(page, '#/run?at=10ms');
  await page.evaluate(() => getSelection()?.selectAllChildren(document.body));
  await draw(page);
  await page.mouse.up();

  await expect.poll(() => listActions(page)).toMatchObject([{ do: 'partition' }]);
});
