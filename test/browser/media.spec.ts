import type { Locator, Page } from '@playwright/test';
import { en } from '../english.ts';
import { expect, test } from './fixture.ts';
import { waitUntilIdle } from './idle.ts';
import { openPage } from './raftlight.ts';

/** Paper, forced colours and touch screens, as far as Chromium can emulate them. */

test.use({ restartsPage: true, viewport: { width: 1366, height: 768 }, colorScheme: 'dark' });

const RUN = '#/run?at=500ms';

function readStyle(element: Locator, property: string): Promise<string> {
  return element.evaluate((node, name) => getComputedStyle(node).getPropertyValue(name), property);
}

async function countPrintedPages(page: Page): Promise<number> {
  return (await page.pdf({ format: 'A4' })).toString('latin1').match(/\/Type \/Page\b/g)?.length ?? 0;
}

test('the article is printed in the light theme', async ({ page }) => {
  await page.goto('./article/');
  await expect(page.locator('html')).toHaveCSS('color-scheme', 'dark');
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('html')).toHaveCSS('color-scheme', 'light');
});

test('a printed run shows all servers, and the library takes the pages that it needs', { tag: '@fresh' }, async ({
  page,
}) => {
  await openPage(page, RUN);
  expect(await countPrintedPages(page)).toBe(1);

  // No script runs while a browser lays out the paper, so this goes on with a dead copy of the page.
  await page.locator('#root').evaluate((root) => root.replaceWith(root.cloneNode(true)));
  await page.emulateMedia({ media: 'print' });
  await page.setViewportSize({ width: 680, height: 1016 });
  for (const part of await page.locator('.server-node, .column-commitIndex').all())
    await expect(part).toBeInViewport({ ratio: 0.99 });

  await page.goto('about:blank');
  await page.goto('./#/learn/scenes');
  await waitUntilIdle(page);
  expect(await countPrintedPages(page)).toBeGreaterThan(3);
});

test('forced colours decide the theme, and show what is selected or disabled', async ({ page }) => {
  await page.emulateMedia({ forcedColors: 'active' });
  await openPage(page, `${RUN}&t=light`);
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');

  const enabledColour = await readStyle(page.getByRole('button', { name: en.actionBar.crash('S1') }), 'color');
  await expect(page.locator('.action-restart')).not.toHaveCSS('color', enabledColour);
  await page.keyboard.press('s');
  const ranColour = await readStyle(page.locator('.code-line[data-mark]').first(), 'color');
  await expect(page.locator('.code-line:not([data-mark])').first()).not.toHaveCSS('color', ranColour);

  await page.keyboard.press('Control+k');
  await expect(page.getByRole('option', { selected: true })).toHaveCSS('outline-style', 'solid');
});

test('the page and the article ask Dark Reader to keep their colours', async ({ request }) => {
  for (const path of ['./', './article/'])
    expect(await (await request.get(path)).text()).toContain('<meta name="darkreader-lock"');
});

test.describe('on a touch screen', () => {
  test.use({ hasTouch: true });

  test('no field is small enough for an iPhone to zoom in', async ({ page }) => {
    await openPage(page, '#/run?script=S1%20wins');
    await page.keyboard.press('Control+k');
    await page.getByRole('dialog').waitFor();
    for (const field of await page.locator('input, select, textarea, [contenteditable]').all())
      expect(Number.parseFloat(await readStyle(field, 'font-size'))).toBeGreaterThanOrEqual(16);
  });
});
