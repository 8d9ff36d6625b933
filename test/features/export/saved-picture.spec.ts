import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { FIGURE_EXPORTERS } from '#features/export/formats/picture.ts';
import { learn } from '#features/learn/texts/en/learn.ts';
import { lectures } from '#features/lecture/texts/en/lectures.ts';
import { findAxeViolations } from '../../browser/axe.ts';
import { expect, test } from '../../browser/fixture.ts';
import { runPaletteCommand } from '../../browser/palette.ts';
import { createFigureInputAt, loadTestScene } from '../../picture/moments.ts';
import { en } from './texts.ts';

test.use({ restartsPage: true });

async function openDialog(page: Page): Promise<void> {
  await page.getByRole('button', { name: en.topbar.share, exact: true }).click();
  await page.getByRole('button', { name: en.figures.open }).click();
}

async function openAllRows(page: Page): Promise<void> {
  const rows = page.locator('dialog summary');
  await expect(rows.first()).toBeVisible();
  for (const row of await rows.all()) await row.click();
}

async function save(page: Page, kind: string): Promise<{ readonly name: string; readonly bytes: Buffer }> {
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: kind, exact: true }).click(),
  ]);
  return { name: download.suggestedFilename(), bytes: await readFile(await download.path()) };
}

test('the page saves a moment with the same bytes as the exporter in Node, and as a bitmap', async ({ page }) => {
  await page.goto('/#/scene/figure-3-8/off?s=60');
  await openDialog(page);
  await page.getByLabel(en.figures.picture.of).selectOption(en.shell.spaceTime);
  const { name, bytes } = await save(page, 'SVG');
  expect(name).toBe('raftlight-space-and-time.svg');
  expect(String(bytes)).toBe(
    FIGURE_EXPORTERS.svg(createFigureInputAt(await loadTestScene('figure-3-8', 'off'), 185), {
      view: 'diagram',
      theme: 'light',
    }),
  );
  await page.getByLabel(en.figures.picture.width).selectOption(en.figures.picture.pixels(1280));
  const png = (await save(page, 'PNG')).bytes;
  expect([...png.subarray(1, 4)]).toEqual([...Buffer.from('PNG')]);
  expect(png.readUInt32BE(16)).toBe(1280);
});

test('the page saves the story of the whole run, with the same bytes as the exporter in Node', {
  tag: '@release',
}, async ({ page }) => {
  await page.goto('/#/scene/two-leaders?at=700ms');
  await openDialog(page);
  await page.getByLabel(en.figures.picture.of).selectOption(en.story.name);
  const input = { ...createFigureInputAt(await loadTestScene('two-leaders'), 700), fromUs: 0 };
  for (const [label, format] of [
    ['SVG', 'svg'],
    ['TikZ', 'tex'],
  ] as const) {
    const { name, bytes } = await save(page, label);
    expect(name).toBe(`raftlight-story.${format}`);
    expect(String(bytes)).toBe(FIGURE_EXPORTERS[format](input, { view: 'story', theme: 'light' }));
  }
});

test('a picture that only the page can draw is saved as displayed', { tag: '@release' }, async ({ page }) => {
  await page.goto('/#/scene/figure-3-8');
  await expect(page.locator('.log-table')).toBeVisible();
  await runPaletteCommand(page, en.pictures.names.elections);
  await expect(page.locator('.elections svg')).toBeVisible();
  await openDialog(page);
  await page.getByLabel(en.figures.picture.of).selectOption(en.pictures.names.elections);
  const svg = String((await save(page, 'SVG')).bytes);
  expect(svg).toMatch(/^<svg xmlns="http:\/\/www\.w3\.org\/2000\/svg"/);
  // The saved SVG must not depend on the page's CSS variables or classes.
  expect(svg).not.toMatch(/var\(--|class=/);
});

test('a picture is printed on one slide', { tag: '@release' }, async ({ page }) => {
  await page.addInitScript(() => Object.assign(window, { print: () => undefined }));
  await page.goto('/#/scene/old-term-trap?stop=2');
  await openDialog(page);
  await page.getByRole('button', { name: 'PDF' }).click();
  const pdf = String(await page.pdf({ preferCSSPageSize: true }));
  expect(pdf.match(/\/Type \/Page\b/g)).toHaveLength(1);
  expect(pdf).toMatch(/\/MediaBox \[0 0 90\d\S* 51\d/);
});

test('a lecture is exported for a course: its questions, a handout without answers, and the answer key', {
  tag: '@release',
}, async ({ page }) => {
  const { figures, quiz } = en;
  await page.addInitScript(() => Object.assign(window, { print: () => undefined }));
  await page.goto('/#/teach');
  await page.getByRole('button', { name: learn.moreFor(lectures.readyMade['short-lecture'].title) }).click();
  await page.getByRole('button', { name: `${en.topbar.share}: ${lectures.readyMade['short-lecture'].title}` }).click();
  await openAllRows(page);
  const gift = String((await save(page, quiz.saveGift)).bytes);
  const questions = gift.match(/^::/gm)?.length ?? 0;
  expect(questions).toBeGreaterThanOrEqual(await page.locator('.course-plan tbody tr').count());
  expect(await findAxeViolations(page)).toEqual([]);
  await page.getByRole('button', { name: figures.handout.print.key }).click();
  await expect(page.locator('.printed-key')).toHaveCount(questions);
  await expect(page.locator('.printed-story h2', { hasText: en.story.name }).first()).toBeAttached();
  const reasons = await page.locator('.printed-key > :last-child').allTextContents();
  await page.getByRole('button', { name: figures.handout.print.handout }).click();
  await expect(page.locator('.printed-stops > li')).toHaveCount(questions);
  await expect(page.locator('.printed-story')).toHaveCount(0);
  const handout = (await page.locator('.paper').textContent()) ?? '';
  expect(reasons.filter((reason) => reason !== '' && handout.includes(reason))).toEqual([]);
  expect(handout, 'a link that others cannot open').not.toContain('127.0.0.1');
  await page.emulateMedia({ media: 'print' });
  // The page's styles must not override the colours of the text in the pictures.
  const fills = await page.locator('.printed-pictures text[fill]').evaluateAll((all) =>
    all.map((element) => {
      const { style } = document.createElement('span');
      style.color = element.getAttribute('fill') ?? '';
      return { own: style.color, shown: getComputedStyle(element).fill };
    }),
  );
  expect(fills.length).toBeGreaterThan(0);
  expect(fills.filter(({ own, shown }) => own !== shown)).toEqual([]);
  const heights = await page
    .locator('.printed-stops > li')
    .evaluateAll((all) => all.map((element) => element.clientHeight));
  // A US Letter page is 940 px high inside its margins, so nothing is clipped.
  expect(Math.max(...heights)).toBeLessThan(940);
});

test.describe('in a browser whose language has a decimal comma', () => {
  test.use({ locale: 'fr-FR' });

  test('the questions of a course are separated by semicolons', async ({ page }) => {
    await page.goto('/#/teach');
    await page.getByRole('button', { name: learn.moreFor(lectures.readyMade['short-lecture'].title) }).click();
    await page
      .getByRole('button', { name: `${en.topbar.share}: ${lectures.readyMade['short-lecture'].title}` })
      .click();
    await page.locator('dialog summary').first().waitFor();
    await openAllRows(page);
    const [head] = String((await save(page, en.quiz.saveCsv)).bytes).split(/\r?\n/);
    expect(head).toMatch(/^[^,]+;[^,]+$/);
  });
});
