import { readFile } from 'node:fs/promises';
import type { Locator, Page } from '@playwright/test';
import { compareWithPreVote } from '../../browser/compare-runs.ts';
import { expect, test } from '../../browser/fixture.ts';
import { waitUntilIdle } from '../../browser/idle.ts';
import { openPage } from '../../browser/raftlight.ts';
import { en } from './texts.ts';

test.use({ restartsPage: true, viewport: { width: 1366, height: 768 } });

async function openDialog(page: Page): Promise<void> {
  await waitUntilIdle(page);
  await page.getByRole('button', { name: en.topbar.share, exact: true }).click();
  await page.getByRole('button', { name: en.figures.open }).click();
}

async function save(page: Page, format: string): Promise<string> {
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: format, exact: true }).click(),
  ]);
  return readFile(await download.path(), 'utf8');
}

/** Lines wrap at spaces, so texts are compared without them. */
const squeeze = (text: string): string => text.replace(/\s/g, '');

async function saveSvgText(page: Page): Promise<string> {
  const svg = await save(page, 'SVG');
  expect(svg, 'the file must not depend on the page').not.toMatch(/var\(--|class=|color\(|data-|foreignObject/);
  expect(svg, 'SVG 1.1 has no translucent colours').not.toContain('rgba(');
  const texts = await page.evaluate((source) => {
    const file = new DOMParser().parseFromString(source, 'image/svg+xml');
    return [...file.querySelectorAll('text')].map(({ textContent }) => textContent);
  }, svg);
  return squeeze(texts.join(''));
}

async function expectAllIn(saved: string, shown: Locator): Promise<void> {
  const texts = await shown.filter({ visible: true }).allTextContents();
  expect(texts.length).toBeGreaterThan(0);
  expect(texts.filter((text) => !saved.includes(squeeze(text)))).toEqual([]);
}

for (const [link, part] of [
  ['first-election?stop=6', '.region-content text'],
  ['paxos?stop=4', '.region-content text'],
  ['figure-3-3?stop=4', '.region-content text'],
  ['first-election?stop=2', '.answer'],
] as const) {
  test(`the screen of ${link} is saved with its headline and its pictures`, async ({ page }) => {
    await openPage(page, `#/scene/${link}`);
    await openDialog(page);
    const saved = await saveSvgText(page);
    await expectAllIn(saved, page.locator(part));
    await expectAllIn(saved, page.locator('.headline-main, .asked-main'));
    expect(saved).not.toContain(squeeze(en.scenePlayback.skip));
  });
}

test('TikZ has the choices of a question too', async ({ page }) => {
  await openPage(page, '#/scene/first-election?stop=2');
  await openDialog(page);
  expect(await save(page, 'TikZ')).toContain('(C) No: voting for S1 restarts the timer');
});

test('the screen of a comparison is saved with both runs, and not as TikZ', async ({ page }) => {
  await compareWithPreVote(page);
  await openDialog(page);
  await expectAllIn(await saveSvgText(page), page.locator('.side-head h2, .comparison-changes'));
  await expect(page.getByRole('button', { name: 'TikZ' })).toHaveCount(0);
});

test('the screen is saved with the chosen columns, in the chosen theme', async ({ page }) => {
  await openPage(page, '#/run?servers=3&do=set-x-1@400ms&at=600ms');
  const { lastApplied } = en.table.columns;
  await page.getByRole('button', { name: en.marks.legend, exact: true }).click();
  await page.getByRole('checkbox', { name: lastApplied }).check();
  await page.keyboard.press('Escape');
  await expect(page.locator('.log-table')).toContainText(lastApplied);
  await openDialog(page);
  expect(await saveSvgText(page)).toContain(lastApplied);

  await page.getByLabel(en.figures.picture.ground).selectOption('dark');
  await expect(page.locator('img.picture-shown')).toHaveAttribute('src', /%2314181d/);
  expect(await save(page, 'SVG')).toMatch(/<text [^>]*fill="#aeb5bf"[^>]*>lastApplied</);
});

test('the code is saved with the whole handler of the event, and says that a rule is broken', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 560 });
  await openPage(page, '#/run?servers=3&break=voteTwice&event=4');
  await page.getByText(en.topbar.debug, { exact: true }).click();
  await page.getByRole('tab', { name: en.shell.code }).click();
  await expect(page.locator('.code-path')).toBeVisible();
  await openDialog(page);
  await page.getByLabel(en.figures.picture.of).selectOption(en.shell.code);
  await expect(page.locator('img.picture-shown')).toHaveAttribute('src', /%3Ctitle%3ECode/);

  const saved = await saveSvgText(page);
  await expectAllIn(saved, page.locator('.code-path :is(.code-source, .code-values)'));
  expect(saved).toContain(squeeze(en.topbar.notRaft));
});

test('the translucent background of the debugger’s current row is saved with an opacity', async ({ page }) => {
  await openPage(page, '#/run?at=300ms');
  await page.getByText(en.topbar.debug, { exact: true }).click();
  await openDialog(page);
  const svg = await save(page, 'SVG');

  expect(svg).not.toContain('rgba(');
  expect(svg).toMatch(/<rect [^>]*fill-opacity="0\.\d+"/);
});
