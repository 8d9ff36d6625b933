import { readFileSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import type { Page } from '@playwright/test';
import { getSolution } from '#features/build-raft/model/solution.ts';
import type { createGifEncoder } from '#features/export/gif.ts';
import { codeVerdict } from '#features/find-run/texts/en/code-verdict.ts';
import { author } from '#features/lecture/texts/en/author.ts';
import { bundleForAnyEngine } from '../../scripts/lib/bundle.ts';
import { en } from '../english.ts';
import { MAKES_PICTURES, saveDocScreenshot } from './doc-picture.ts';
import { expect, test } from './fixture.ts';
import { waitUntilIdle } from './idle.ts';
import { openPage } from './raftlight.ts';

/** Plays what the pictures of the README and the code guide show. With PICTURES set, also records them. */

const PARTITION_RECORDING = 'docs/images/partition.gif';
const EDIT_RECORDING = 'docs/images/edit.gif';
const LAB_PICTURE = 'docs/images/lab.webp';
const LECTURE_PICTURE = 'docs/images/own-slides.webp';
const SIZE = { width: 1200, height: 660 };
/** The encoder's frame rate. */
const FRAME_MS = 100;
const { actionBar } = en;

test.use({ viewport: SIZE, contextOptions: { reducedMotion: 'no-preference' } });

/** Encodes screenshots with the page's own GIF encoder, which needs a browser's canvas. */
async function saveRecording(page: Page, file: string, screenshots: readonly Buffer[]): Promise<void> {
  const source = readFileSync(await bundleForAnyEngine('src/features/export/gif.ts'), 'utf8');
  const frames = screenshots.map((png) => png.toString('base64'));
  const bytes = await (await page.context().newPage()).evaluate(encodeGif, { source, frames, size: SIZE });
  writeFileSync(file, Uint8Array.from(bytes));
}

/** Runs in the browser. */
async function encodeGif(input: { source: string; frames: string[]; size: typeof SIZE }): Promise<number[]> {
  const url = URL.createObjectURL(new Blob([input.source], { type: 'text/javascript' }));
  const module = (await import(url)) as { createGifEncoder: typeof createGifEncoder };
  const canvas = Object.assign(document.createElement('canvas'), input.size);
  const gif = await module.createGifEncoder(canvas);
  for (const [index, png] of input.frames.entries()) {
    const image = await createImageBitmap(await (await fetch(`data:image/png;base64,${png}`)).blob());
    canvas.getContext('2d')?.drawImage(image, 0, 0);
    await gif.add(index);
  }
  return [...new Uint8Array(await (await gif.finish()).arrayBuffer())];
}

test('a partition gives two leaders, of which one commits, and healing repairs the logs', { tag: '@release' }, async ({
  page,
}) => {
  test.setTimeout(MAKES_PICTURES ? 900_000 : 180_000);
  expect(readFileSync('README.md', 'utf8')).toContain(PARTITION_RECORDING);
  const screenshots: Buffer[] = [];
  const play = async (frames: number): Promise<void> => {
    for (let frame = 0; frame < frames; frame++) {
      await page.clock.runFor(FRAME_MS);
      // The browser's own animations do not follow the fake clock, so they are skipped.
      if (MAKES_PICTURES) screenshots.push(await page.screenshot({ animations: 'disabled' }));
    }
  };
  const playUntil = async (isDone: () => Promise<boolean>): Promise<void> => {
    for (let frames = 0; !(await isDone()); frames += 2) {
      expect(frames, 'frames waited').toBeLessThan(200);
      await play(2);
    }
  };
  const press = (name: string | RegExp): Promise<void> =>
    page.getByRole('group', { name: actionBar.region }).getByRole('button', { name }).first().click();
  const hasCount = (selector: string, count: number) => async () => (await page.locator(selector).count()) === count;
  const committedSecondEntries = '.log-cell.committed[data-entry^="2 "]';
  const leaders = '.cluster-drawing .leader-disc';

  await page.clock.install({ time: 0 });
  await openPage(page, '#/run?servers=5&seed=4&do=time-out-S1@20ms,time-out-S4@20ms,set-x-1@70ms&at=19ms');
  await page.clock.pauseAt(600_000);
  await page.keyboard.press('Space');
  await playUntil(hasCount('.cluster-drawing .candidate-disc', 2));
  await playUntil(hasCount(leaders, 1));
  await page.keyboard.press('Space');
  await play(12);
  await page.keyboard.press('ArrowLeft');
  await play(14);
  await expect(page.locator(leaders)).toHaveCount(0);

  for (const key of [']', ']', 'Space']) await page.keyboard.press(key);
  await playUntil(hasCount('.log-cell.committed', 5));
  await press(actionBar.partition);
  await play(10);
  await page.getByRole('menuitem', { name: /minority/ }).click();
  await play(4);
  await press(actionBar.send);
  await playUntil(hasCount(leaders, 2));
  await play(6);
  await press(/^Send/);
  await playUntil(hasCount(committedSecondEntries, 3));
  await expect(page.locator('.log-cell.uncommitted[data-entry="2 1"]')).toHaveCount(2);
  await play(8);
  await press(actionBar.healShort);
  await playUntil(hasCount(committedSecondEntries, 5));
  await expect(page.locator(leaders)).toHaveCount(1);
  await play(20);
  if (MAKES_PICTURES) await saveRecording(page, PARTITION_RECORDING, screenshots);
});

test.describe('a removed line', { tag: '@release' }, () => {
  test.use({ contextOptions: { reducedMotion: 'reduce' } });

  test('gets its verdict, and Show me leads to two leaders', async ({ page }) => {
    test.setTimeout(180_000);
    expect(readFileSync('docs/guides/writing-code.md', 'utf8')).toContain(basename(EDIT_RECORDING));
    const screenshots: Buffer[] = [];
    const hold = async (ms: number): Promise<void> => {
      await waitUntilIdle(page);
      if (MAKES_PICTURES) screenshots.push(...new Array<Buffer>(ms / FRAME_MS).fill(await page.screenshot()));
    };
    const holdAndPress = async (name: string): Promise<void> => {
      const button = page.getByRole('button', { name, exact: true });
      await button.hover();
      await hold(2200);
      await button.click();
    };

    await openPage(page, '#/run?servers=3&do=time-out-S1@20ms&event=2');
    await page.keyboard.press('s');
    const line = page.locator('.code-path [data-row="vote.persist"] > .code-text');
    await line.hover();
    await hold(1200);
    await line.click();

    await holdAndPress(en.listing.editing.remove);
    await holdAndPress(codeVerdict.showMe);
    await holdAndPress(codeVerdict.goToHarm);
    await expect(page.locator('.cluster-drawing .leader-disc')).toHaveCount(2);
    await hold(3500);
    if (MAKES_PICTURES) await saveRecording(page, EDIT_RECORDING, screenshots);
  });
});

test('the lab shows a second vote at its line', { tag: '@release' }, async ({ page }) => {
  expect(readFileSync('docs/guides/writing-code.md', 'utf8')).toContain(basename(LAB_PICTURE));
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto('./#/build/2');
  await page.getByLabel(en.listing.editing.editor).press('Control+a');
  await page.keyboard.insertText(getSolution(2).replace(' or votedFor not in (none, candidateId)', ''));
  await page.getByRole('button', { name: codeVerdict.showMe, exact: true }).click();

  await expect(page.locator('.program-fault')).toContainText('§5.2');
  await waitUntilIdle(page);
  await saveDocScreenshot(page, LAB_PICTURE);
});

const SLIDES = [
  ['Electing a leader', 'Distributed systems, week 3'],
  ['Terms', 'Each term begins with an election.', 'A server votes once in each term.'],
  ['What if two servers ask at once?', 'The votes can split.', 'Then the term has no leader.'],
  ['Random timeouts', 'Each server waits for a different time.', 'One of them usually asks first.'],
  ['Next week', 'How the leader copies its log'],
];
const SLIDE_STYLE = `
  @page { size: 960px 540px; margin: 0 }
  body { margin: 0; font: 36px sans-serif }
  section { height: 540px; break-after: page }
  h1 { margin: 0 0 60px; padding: 50px 60px; background: #14406b; color: white; font-size: 48px }
  p { margin: 24px 60px }`;

async function printSlides(page: Page): Promise<Buffer> {
  const printer = await page.context().newPage();
  const sections = SLIDES.map(([title, ...lines]) => `<section><h1>${title}</h1><p>${lines.join('<p>')}</section>`);
  await printer.setContent(`<style>${SLIDE_STYLE}</style>${sections.join('')}`);
  const pdf = await printer.pdf({ preferCSSPageSize: true, printBackground: true });
  await printer.close();
  return pdf;
}

test('a live scene goes between the pages of a PDF', { tag: '@release' }, async ({ page }) => {
  expect(readFileSync('README.md', 'utf8')).toContain(LECTURE_PICTURE);
  const click = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();
  const tiles = page.locator('.filmstrip li b');
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto('./#/teach');
  await waitUntilIdle(page);

  await page.evaluate(
    (bytes) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([new Uint8Array(bytes)], 'Electing a leader.pdf'));
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
    },
    [...(await printSlides(page))],
  );
  await tiles.nth(2).click();
  await waitUntilIdle(page);
  for (const name of [author.add.label, author.add.library, `${author.add.label}: Split vote`, author.done])
    await click(name);

  await expect(tiles).toHaveText(SLIDES.map(([title = '']) => title).toSpliced(3, 0, 'Split vote'));
  await tiles.nth(3).click();
  await waitUntilIdle(page);
  await page.keyboard.press('PageDown');
  await waitUntilIdle(page);
  await saveDocScreenshot(page, LECTURE_PICTURE);
});
