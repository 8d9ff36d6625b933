// npm run more -- film LINK: plays a link on a stepped clock, lists its jumps, and lays its frames side by side.
//
//   --seconds 4      the length of the film
//   --pictures 16    the number of frames on the sheet; 0 only counts
//   --size 390x844   the window
//   --keys Space     the keys to press, separated by commas, each followed by a film
//   --crop SELECTOR  the part of the page to show
//   --page URL       a page that is already being served, in place of dist/
//   --out FILE       the sheet
import { parseArgs } from 'node:util';
import type { Browser } from '@playwright/test';
import { preview } from 'vite';
import { filmFrames, stopClock } from '../../test/browser/motion/camera.ts';
import {
  FRAME_MS,
  type Frame,
  listBackwardMoves,
  listFleetingNames,
  listJumps,
  listNames,
} from '../../test/browser/motion/jumps.ts';
import { startChromium } from '../lib/chromium.ts';
import { type CaptionedPicture, savePictureSheet } from '../lib/picture-sheet.ts';

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seconds: { type: 'string', default: '4' },
    pictures: { type: 'string', default: '16' },
    size: { type: 'string', default: '1366x768' },
    keys: { type: 'string', default: 'Space' },
    crop: { type: 'string', default: 'body' },
    page: { type: 'string' },
    out: { type: 'string', default: '.cache/film.png' },
  },
});

interface Film {
  readonly frames: Frame[];
  readonly figures: CaptionedPicture[];
  readonly aspectRatio: number;
}

async function film(browser: Browser, url: string): Promise<Film> {
  const [width = 0, height = 0] = options.size.split('x').map(Number);
  const page = await browser.newPage({ viewport: { width, height }, serviceWorkers: 'block' });
  page.on('pageerror', (error) => console.error(error));
  await page.goto(url, { waitUntil: 'networkidle' });
  await page.locator('html:not([data-busy])').waitFor();
  const clip = (await page.locator(options.crop).boundingBox()) ?? { x: 0, y: 0, width, height };
  await stopClock(page);

  const pictures = Number(options.pictures);
  const parts = Math.max(1, pictures);
  const framesPerPart = Math.round((1000 * Number(options.seconds)) / FRAME_MS / parts);
  const frames: Frame[] = [];
  const figures: CaptionedPicture[] = [];

  for (const key of options.keys.split(',')) {
    await page.keyboard.press(key);
    for (let part = 0; part < parts; part++) {
      frames.push(...(await filmFrames(page, framesPerPart)));
      if (pictures === 0) continue;
      figures.push({ caption: `${key}, frame ${frames.length}`, png: await page.screenshot({ clip }) });
    }
  }
  return { frames, figures, aspectRatio: clip.width / clip.height };
}

async function saveSheet(browser: Browser, { figures, aspectRatio }: Film): Promise<void> {
  const columns = Math.ceil(Math.sqrt(figures.length / aspectRatio));
  await savePictureSheet(browser, figures, columns, options.out);
  console.log(`The frames are in ${options.out}`);
}

function report(frames: readonly Frame[]): void {
  const jumps = listJumps(frames);
  const fleeting = listFleetingNames(frames);
  const backward = listBackwardMoves(frames);

  for (const line of [...jumps, ...fleeting, ...backward]) console.log(line);
  console.log(
    `${frames.length} frames: ${jumps.length} jumps, ${fleeting.length} of ${listNames(frames).length} names ` +
      `under half a second, ${backward.length} messages that move backwards`,
  );
}

const server = options.page === undefined ? await preview({ configFile: false }) : undefined;
const browser = await startChromium();
try {
  const [link = '#/run?at=140ms'] = positionals;
  const filmed = await film(browser, new URL(link, options.page ?? server?.resolvedUrls?.local[0]).href);
  report(filmed.frames);
  if (filmed.figures.length > 0) await saveSheet(browser, filmed);
} finally {
  await browser.close();
  await server?.close();
}
