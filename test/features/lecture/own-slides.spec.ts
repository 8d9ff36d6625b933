import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { messages } from '#features/lecture/texts/en/index.ts';
import { messages as sharing } from '#page/sharing/texts/en/index.ts';
import { en } from '#texts/en/index.ts';
import { findAxeViolations } from '../../browser/axe.ts';
import { expect, test } from '../../browser/fixture.ts';
import { waitUntilIdle } from '../../browser/idle.ts';
import { makePdf } from './make-pdf.ts';

const { author, importing, lectures, webPage } = messages;

test.use({ viewport: { width: 1280, height: 720 } });

const MARKUP = '</script><img src=x>';
const TERMS = { title: 'Terms', lines: ['One leader in each term'] };
const DECK = [
  TERMS,
  { ...TERMS, lines: [...TERMS.lines, 'or none at all'] },
  { title: MARKUP, lines: ['Only append'] },
];

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const tiles = (page: Page) => page.locator('.filmstrip li b');
const readLectures = (page: Page) => page.evaluate(() => localStorage.getItem('raftlight.lectures'));

/** `padding` adds that many bytes within the page, where they cost no time. */
async function drop(page: Page, name: string, content: Buffer, padding = 0): Promise<void> {
  const dropFile = (file: { name: string; bytes: number[]; padding: number }): void => {
    const dataTransfer = new DataTransfer();
    const type = file.name.endsWith('.png') ? 'image/png' : '';
    dataTransfer.items.add(new File([new Uint8Array(file.bytes), new Uint8Array(file.padding)], file.name, { type }));
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
  };
  await page.evaluate(dropFile, { name, bytes: [...content], padding });
}

/** Runs in the page. Returns the picture's size, and whether its lower edge is blue. */
function inspectPicture(image: HTMLImageElement) {
  const context = new OffscreenCanvas(1, 1).getContext('2d');
  context?.drawImage(image, -10, 10 - image.naturalHeight);
  const [red = 0, , blue = 0] = context?.getImageData(0, 0, 1, 1).data ?? [];
  return {
    width: image.naturalWidth,
    shownWidth: Math.round(image.getBoundingClientRect().width),
    isBlue: blue - red > 200,
  };
}

test('a dropped PDF gets a scene between its pages, is revised, is presented, and is saved as a page', async ({
  page,
  browser,
}, testInfo) => {
  await page.goto('/#/teach');
  await waitUntilIdle(page);
  await drop(page, 'Week 3.pdf', makePdf(DECK));
  await expect(tiles(page)).toHaveText(['Terms', MARKUP]);
  await expect(page.getByLabel(author.lectureTitle)).toHaveValue('Week 3');
  await page.getByLabel(author.notes).fill('Whisper');
  expect(await findAxeViolations(page)).toEqual([]);

  await button(page, author.page(2)).click();
  await waitUntilIdle(page);
  await button(page, author.add.label).click();
  await button(page, author.add.library).click();
  await button(page, `${author.add.label}: Split vote`).click();
  await button(page, author.done).click();
  await expect(tiles(page)).toHaveText(['Terms', 'Split vote', MARKUP]);

  await drop(page, 'v2.pdf', makePdf([{ title: 'Welcome' }, ...DECK]));
  await page.getByRole('button', { name: importing.replace('Week 3.pdf', 'Week 3') }).click();
  await expect(page.getByText(importing.replaced(3, 1, 0, 0))).toBeVisible();
  await expect(tiles(page)).toHaveText(['Welcome', 'Terms', 'Split vote', MARKUP]);

  await waitUntilIdle(page);
  await page.reload();
  await button(page, lectures.present).click();
  await page.getByRole('button', { name: en.present.presentation }).click();
  await expect(page.getByRole('img', { name: 'Welcome' })).toBeVisible();
  await waitUntilIdle(page);
  await page.keyboard.press('PageDown');
  const picture = page.getByRole('img', { name: 'Terms' });
  expect(await picture.evaluate(inspectPicture)).toEqual({ width: 1920, shownWidth: 1280, isBlue: true });
  await expect(page.locator('.picture-slide')).toContainText('One leader in each term');

  await page.keyboard.press('q');
  await page.goto('/#/teach');
  await button(page, `${lectures.edit}: Week 3`).click();
  await button(page, en.topbar.share).click();
  await page.getByLabel(webPage.address).fill('example.org/week-3.html');
  await page.getByLabel(en.dialogs.share.withSpeakerNotes).check();
  const downloading = page.waitForEvent('download');
  await button(page, webPage.save).click();
  const file = testInfo.outputPath('week-3.html');
  await (await downloading).saveAs(file);

  await test.step('the page works from a disk, with the speaker view', async () => {
    const context = await browser.newContext({ offline: true, reducedMotion: 'reduce' });
    const speaker = await context.newPage();
    const complaints: string[] = [];
    context.on('console', (message) => complaints.push(message.text()));
    context.on('weberror', (error) => complaints.push(error.error().message));
    await speaker.goto(pathToFileURL(file).href);
    await expect(speaker.locator('.contents-item')).toContainText(['Welcome', 'Terms', 'Split vote', MARKUP]);
    await expect(speaker.locator('meta[http-equiv="Content-Security-Policy"]')).toHaveAttribute(
      'content',
      /^default-src 'none'/,
    );

    await button(speaker, lectures.present).click();
    const opening = context.waitForEvent('page');
    await speaker.getByRole('button', { name: en.present.speaker }).click();
    const projector = await opening;
    await expect(projector.getByRole('img', { name: 'Welcome' })).toBeVisible();
    await speaker.keyboard.press('PageDown');
    await expect(speaker.getByText('Whisper')).toBeVisible();
    await expect(projector.getByRole('img', { name: 'Terms' })).toBeVisible();

    await speaker.locator('.speaker-playlist select').selectOption({ index: 4 });
    await expect(projector.getByRole('img', { name: MARKUP })).toBeVisible();
    await speaker.keyboard.press('PageDown');
    await expect(projector.getByText('https://example.org/week-3.html')).toBeVisible();
    expect(complaints).toEqual([]);
    await context.close();
  });
});

test('a bad file, a full storage and Cancel leave the lecture as it was', async ({ page }) => {
  await page.goto('/#/teach');
  await button(page, lectures.newLecture).click();
  await page.getByText(author.add.first).waitFor();
  await page.evaluate(
    (bytes) => {
      const clipboardData = new DataTransfer();
      clipboardData.items.add(new File([new Uint8Array(bytes)], 'Logo.png', { type: 'image/png' }));
      document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
    },
    [...readFileSync('public/icon-180.png')],
  );
  await expect(tiles(page)).toHaveText(['Logo']);
  const before = await readLectures(page);

  const pdf = makePdf([TERMS]);
  const expectRefusal = async (message: string, name: string, content: Buffer, padding = 0): Promise<void> => {
    await drop(page, name, content, padding);
    await expect(page.getByRole('dialog').getByRole('alert')).toHaveText(message);
    await page.keyboard.press('Escape');
  };
  await expectRefusal(importing.locked('a.pdf'), 'a.pdf', makePdf([TERMS], { isLocked: true }));
  await expectRefusal(importing.damaged('a.pdf'), 'a.pdf', pdf.subarray(0, 100));
  await expectRefusal(importing.empty('a.pdf'), 'a.pdf', Buffer.of());
  await expectRefusal(importing.fileTooLarge('a.pdf', 100), 'a.pdf', pdf, 100_000_000);
  await expectRefusal(
    importing.tooManyPages(500, 499, 500),
    'a.pdf',
    makePdf(Array.from({ length: 500 }, () => TERMS)),
  );
  await expectRefusal(importing.exportFirst('a.pptx'), 'a.pptx', pdf);
  await expectRefusal(importing.badPicture('a.png'), 'a.png', pdf);

  await drop(page, 'long.pdf', makePdf(Array.from({ length: 400 }, () => TERMS)));
  await page.getByText(/page \d+ of 400/).waitFor();
  await button(page, en.dialogs.cancel).click();
  await waitUntilIdle(page);

  await page.evaluate(() => {
    IDBObjectStore.prototype.put = () => {
      throw new DOMException('full', 'QuotaExceededError');
    };
  });
  await expectRefusal(sharing.slidePictures.notStored, 'a.png', readFileSync('public/icon-180.png'));
  expect(await readLectures(page)).toBe(before);
});

test('pdf.js is in neither the offline copy nor the bundle, and comes with its licences', () => {
  expect(readFileSync('dist/service-worker.js', 'utf8')).not.toContain('"pdf/');
  expect(readFileSync('dist/raftlight.html', 'utf8')).not.toContain('## pdfjs-dist');
  expect(readFileSync('dist/pdf/LICENSE', 'utf8')).toContain('Apache License');
});
