import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { FORMATS } from '../../../src/picture/figure/picture.ts';
import { en } from '../../../src/texts/en/index.ts';
import { expect, test } from '../../browser/fixture.ts';
import { take } from '../../browser/palette.ts';
import { sceneOf, subjectAt } from '../../picture/figure/moments.ts';

async function openWindow(page: Page): Promise<void> {
  await page.getByRole('button', { name: en.topbar.share, exact: true }).click();
  await page.getByRole('button', { name: en.figures.open }).click();
}

async function save(page: Page, kind: string): Promise<{ readonly name: string; readonly bytes: Buffer }> {
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: kind, exact: true }).click(),
  ]);
  return { name: download.suggestedFilename(), bytes: await readFile(await download.path()) };
}

test('the page saves a moment with the same bytes as a program without a page, and as points', async ({ page }) => {
  await page.goto('/#/scene/figure-3-8/off?s=60');
  await openWindow(page);
  await page.getByLabel('Picture of').selectOption('Space and time');
  const { name, bytes } = await save(page, 'SVG');
  expect(name).toBe('raftlight-space-and-time.svg');
  expect(String(bytes)).toBe(
    FORMATS.svg(subjectAt(await sceneOf('figure-3-8', 'off'), 185), { view: 'diagram', theme: 'light' }),
  );
  await page.getByLabel('Width of a PNG').selectOption('1280 pixels');
  const png = (await save(page, 'PNG')).bytes;
  expect([...png.subarray(1, 4)]).toEqual([...Buffer.from('PNG')]);
  expect(png.readUInt32BE(16)).toBe(1280);
});

test('a picture that only the page has is saved as it is on show', async ({ page }) => {
  await page.goto('/#/scene/figure-3-8');
  await expect(page.locator('.log-table')).toBeVisible();
  await take(page, en.pictures.names.elections);
  await expect(page.locator('.elections svg')).toBeVisible();
  await openWindow(page);
  await page.getByLabel('Picture of').selectOption('How long until somebody leads');
  const svg = String((await save(page, 'SVG')).bytes);
  expect(svg).toMatch(/^<svg xmlns="http:\/\/www\.w3\.org\/2000\/svg"/);
  // Nothing in it depends on the page any more.
  expect(svg).not.toMatch(/var\(--|class=/);
});

test('the stops of a scene are printed with their questions, and the key stands on its own page', async ({ page }) => {
  await page.addInitScript(() => Object.assign(window, { print: () => undefined }));
  await page.goto('/#/scene/figure-3-8');
  await openWindow(page);
  await page.getByRole('button', { name: 'Print a handout with questions' }).click();
  await expect(page.locator('.printed-stops > li')).toHaveCount(5);
  await expect(page.locator('.paper > header'), 'a link that others cannot open').not.toContainText('127.0.0.1');
  for (const format of ['A4', 'Letter']) {
    const pdf = String(await page.pdf({ format }));
    // The stops take three pages, and the key a fourth. With these tables a reader can select and search the text.
    expect(pdf.match(/\/Type \/Page\b/g)).toHaveLength(4);
    expect(pdf).toContain('/ToUnicode');
  }
  await page.emulateMedia({ media: 'print' });
  // The page's own looks would make the words in dark cells dark, too.
  await expect(page.locator('.printed-logs text[fill="#ffffff"]').first()).toHaveCSS('fill', 'rgb(255, 255, 255)');
  const heights = await page
    .locator('.printed-stops > li')
    .evaluateAll((stops) => stops.map((one) => one.clientHeight));
  // A page of Letter is 940 px high inside its margins: nothing is cut.
  expect(Math.max(...heights)).toBeLessThan(940);
});
