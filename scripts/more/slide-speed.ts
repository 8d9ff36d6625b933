// npm run more -- slide-speed: measures a lecture with pictures in Chromium. Prints figures and asserts nothing.
//
// It imports PDFs of 8 and 400 pages, and types speaker notes into each lecture. It then presents the long one, and a scene.
import { setTimeout as rest } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import { preview } from 'vite';
import { makePdf } from '../../test/features/lecture/make-pdf.ts';
import { startChromium } from '../lib/chromium.ts';
import { median } from '../lib/statistics.ts';

const KEYSTROKES = 40;
const TURNS = 12;
const IMPORT_TIMEOUT_MS = 300_000;

const server = await preview({ logLevel: 'silent', preview: { host: '127.0.0.1', port: 0 } });
const url = server.resolvedUrls?.local[0] ?? '';
const browser = await startChromium();

async function openPage(hash: string): Promise<Page> {
  const viewport = { width: 1366, height: 768 };
  const page = await browser.newPage({ viewport, serviceWorkers: 'block', reducedMotion: 'reduce' });
  await page.goto(url + hash);
  await page.waitForSelector('html:not([data-busy]) main');
  return page;
}

async function importLecture(pageCount: number): Promise<Page> {
  const lines = Array.from(
    { length: 6 },
    (_, index) => `Line ${index} says that the leader only ever appends to its log`,
  );
  const buffer = makePdf(Array.from({ length: pageCount }, (_, index) => ({ title: `Slide ${index + 1}`, lines })));
  const page = await openPage('#/teach');
  await page.locator('.teach-new input').setInputFiles({ name: 'deck.pdf', mimeType: 'application/pdf', buffer });
  await page.locator('.editor-picture img').waitFor({ timeout: IMPORT_TIMEOUT_MS });
  return page;
}

/** Returns the main thread's milliseconds for one keystroke, with its layout and paint. */
async function measureKeystroke(page: Page): Promise<number> {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  const readBusyMs = async (): Promise<number> => {
    const { metrics } = await session.send('Performance.getMetrics');
    return 1000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? 0);
  };

  await page.locator('.editor-slide-notes textarea').focus();
  await page.keyboard.type('Warm up ', { delay: 100 });
  await rest(1000);
  const beforeMs = await readBusyMs();
  await page.keyboard.type('x'.repeat(KEYSTROKES), { delay: 100 });
  return ((await readBusyMs()) - beforeMs) / KEYSTROKES;
}

/**
 * Runs in the page. Resolves to the time from the next key to the end of the frame in which the presentation has changed,
 * and to the number of frames until then that had nothing to show.
 */
function timeNextTurn(): Promise<{ ms: number; blankFrames: number }> {
  const readShown = (): string => {
    const picture = document.querySelector<HTMLImageElement>('.presentation img');
    if (picture === null) return document.querySelector('.presentation .live')?.textContent ?? '';
    return picture.complete ? picture.alt : '';
  };
  const before = readShown();
  let blankFrames = 0;

  return new Promise((resolve) => {
    const checkFrame = (startMs: number): void => {
      const shown = readShown();
      if (shown === '') blankFrames++;
      if (shown === '' || shown === before) requestAnimationFrame(() => checkFrame(startMs));
      else setTimeout(() => resolve({ ms: performance.now() - startMs, blankFrames }));
    };
    const start = ({ timeStamp }: Event): number => requestAnimationFrame(() => checkFrame(timeStamp));
    addEventListener('keydown', start, { capture: true, once: true });
  });
}

async function reportTurns(what: string, page: Page): Promise<void> {
  await rest(2000);
  const turns: Awaited<ReturnType<typeof timeNextTurn>>[] = [];
  for (let count = 0; count < TURNS; count++) {
    const turning = page.evaluate(timeNextTurn);
    await rest(500);
    await page.keyboard.press('PageDown');
    turns.push(await turning);
  }

  const times = turns.map(({ ms }) => Math.round(ms));
  const blankFrames = turns.reduce((sum, turn) => sum + turn.blankFrames, 0);
  console.log(`${what}: median ${median(times)}, worst ${Math.max(...times)} ms, ${blankFrames} blank frames`);
}

const short = await importLecture(8);
console.log(`a keystroke with 8 slides: ${(await measureKeystroke(short)).toFixed(1)} ms`);
await short.close();

const long = await importLecture(400);
console.log(`a keystroke with 400 slides: ${(await measureKeystroke(long)).toFixed(1)} ms`);
await long.locator('.editor-actions > button').last().click();
await long.locator('.window-options > button').first().click();
await reportTurns('PageDown to a slide', long);
await long.close();

await reportTurns('PageDown in a scene', await openPage('#/scene/old-term-trap?m=stage'));
await browser.close();
await server.close();
