import { readdirSync, readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { labels } from '#features/article/texts/en/labels.ts';
import { findAxeViolationsInBothThemes } from '../../browser/axe.ts';
import { expect, test } from '../../browser/fixture.ts';
import { waitUntilIdle } from '../../browser/idle.ts';
import { runPaletteCommand } from '../../browser/palette.ts';
import { openPage } from '../../browser/raftlight.ts';
import { en } from '../../english.ts';

async function openInNewTab(control: Locator): Promise<Page> {
  const opening = control.page().context().waitForEvent('page');
  await control.click();
  return opening;
}

test('every page fits a phone and shows its pictures, and none is cached at a first visit', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  for (const name of readdirSync('dist/manual')) {
    await page.goto(name === 'index.html' ? 'manual/' : `manual/${name}/`);
    const found = await page.evaluate(() => ({
      width: document.documentElement.scrollWidth,
      broken: [...document.images].filter(({ naturalWidth }) => naturalWidth === 0).map(({ src }) => src),
    }));
    expect(found, name).toEqual({ width: 360, broken: [] });
  }
  expect(readFileSync('dist/service-worker.js', 'utf8')).not.toContain('"manual/');
});

test('an example script and an example link open in the page', async ({ page }) => {
  await page.goto('manual/tutorial/');
  await page.getByRole('link', { name: 'Open this script' }).click();
  await expect(page.locator('.cm-content')).toContainText('C becomes leader');

  await page.goto('manual/search/');
  expect(await findAxeViolationsInBothThemes(page, 'body')).toEqual([]);
  await page.getByRole('link', { name: '#/learn/bugs' }).click();
  await expect(page.locator('.learn-symptoms')).toBeVisible();
});

test('a script’s error and the palette open their headings', async ({ page }) => {
  await openPage(page, '#/run?script=S1%20wins');
  await page.locator('.cm-content').fill('S1 wins\nwait 200ms\n');
  const cited = await openInNewTab(page.getByRole('button', { name: en.scriptEditor.openManual }));
  await expect(cited.getByRole('heading', { name: 'When', exact: true })).toBeInViewport();

  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill('static host');
  const found = await openInNewTab(page.getByRole('option', { name: 'Any static host' }));
  await expect(found.getByRole('heading', { name: 'Any static host' })).toBeInViewport();
});

test('the single file says where the manual is', async ({ page }) => {
  await page.goto('raftlight.html');
  await waitUntilIdle(page);
  await runPaletteCommand(page, labels.manual);
  await expect(page.getByText(labels.manualElsewhere('manual/')).first()).toBeVisible();
});
