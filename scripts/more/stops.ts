// npm run more -- stops SCENE...: steps through scenes as a viewer does, and lays their stops side by side.
// It shows the scene files as they are, so an edited scene needs no new build. Name a variant as SCENE/VARIANT.
//
//   --size 1366x650   the window
//   --stops 2,5       shows only these stops, with their answers
//   --out FOLDER      the folder for the sheets
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import type { Browser, Page } from '@playwright/test';
import { preview } from 'vite';
import { simulateToLastStop } from '#analysis/questions/locate-stops.ts';
import { splitLines } from '#languages/script/model/source-lines.ts';
import { loadSceneScenario } from '#scenario/library/scene.ts';
import { formatScenarioProblem } from '#scenario/problem.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { getStops, type Scenario } from '#scenario/types.ts';
import { compareCursors } from '#timeline/stop-finder.ts';
import { Timeline } from '#timeline/timeline.ts';
import { startChromium } from '../lib/chromium.ts';
import { type CaptionedPicture, savePictureSheet } from '../lib/picture-sheet.ts';

/** The number of pictures on one sheet. More would be too small to read. */
const PICTURES_PER_SHEET = 6;

const { values: options, positionals: names } = parseArgs({
  allowPositionals: true,
  options: {
    size: { type: 'string', default: '1366x650' },
    stops: { type: 'string' },
    out: { type: 'string', default: '.cache/stops' },
  },
});
const [width = 0, height = 0] = options.size.split('x').map(Number);
const chosenStops = options.stops?.split(',').map(Number);

interface Pause {
  readonly stopNumber: number;
  readonly isAnswer: boolean;
}

/** Lists the stops and answers in the order in which a viewer gets to them. An answer can come after later stops. */
function listPauses(scenario: Scenario): Pause[] {
  if (scenario.script !== undefined) {
    const stops = splitLines(scenario.script.text).narration.filter(({ kind }) => kind === 'say');
    return stops.flatMap(({ text }, index) => {
      const stop = { stopNumber: index + 1, isAnswer: false };
      return text.endsWith('?') ? [stop, { ...stop, isAnswer: true }] : stop;
    });
  }

  const stops = getStops(scenario);
  const positions = simulateToLastStop(Timeline.of(scenarioToSpec(scenario)), stops);
  const pauses: (Pause & { readonly atUs: number; readonly step: number })[] = [];
  for (const [index, { asked, decided }] of positions.entries()) {
    const stopNumber = index + 1;
    if (asked !== undefined) pauses.push({ stopNumber, isAnswer: false, atUs: asked.atUs, step: asked.step });
    if (decided === undefined || stops[index]?.question === undefined) continue;
    pauses.push({ stopNumber, isAnswer: true, atUs: decided.atUs, step: decided.step });
  }
  return pauses.sort(compareCursors);
}

async function waitUntilDrawn(page: Page): Promise<void> {
  // A render can start more work, so the page has to be idle twice.
  for (let round = 0; round < 2; round++) {
    await page.waitForFunction(() => !document.documentElement.hasAttribute('data-busy'));
    await page.evaluate(() => new Promise((resolve) => requestIdleCallback(resolve, { timeout: 100 })));
  }
}

async function pressNext(page: Page): Promise<void> {
  await page.keyboard.press('ArrowRight');
  await page.waitForFunction('!window.raftlight.position().playing');
  await waitUntilDrawn(page);
}

async function photographStops(page: Page, siteUrl: string, name: string): Promise<CaptionedPicture[]> {
  const [id = '', variant = null] = name.split('/');
  const scene = await loadSceneScenario(id, variant);
  if (!scene.ok) throw new Error(scene.error.map(formatScenarioProblem).join('\n'));

  const body = `export default ${readFileSync(`src/scenes/${id}.json`, 'utf8')}`;
  await page.route(new RegExp(`/assets/scenes/${id}-[\\w-]{8}\\.js$`), (route) =>
    route.fulfill({ body, contentType: 'text/javascript' }),
  );
  await page.goto('about:blank');
  await page.goto(new URL(`#/scene/${name}?stop=1`, siteUrl).href);
  await page.locator('#root .headline').waitFor();
  await waitUntilDrawn(page);

  const pictures: CaptionedPicture[] = [];
  for (const [position, { stopNumber, isAnswer }] of listPauses(scene.value).entries()) {
    if (position > 0) await pressNext(page);
    if (chosenStops !== undefined && !chosenStops.includes(stopNumber)) continue;
    const caption = `${name}, stop ${stopNumber}${isAnswer ? ', answer' : ''}`;
    pictures.push({ caption, png: await page.screenshot() });
  }
  return pictures;
}

async function saveSheets(browser: Browser, name: string, pictures: readonly CaptionedPicture[]): Promise<void> {
  const columns = width > height ? Math.min(2, pictures.length) : PICTURES_PER_SHEET;
  for (let first = 0; first < pictures.length; first += PICTURES_PER_SHEET) {
    const path = join(options.out, `${name.replace('/', '.')}-${first / PICTURES_PER_SHEET + 1}.png`);
    await savePictureSheet(browser, pictures.slice(first, first + PICTURES_PER_SHEET), columns, path);
    console.log(path);
  }
}

mkdirSync(options.out, { recursive: true });
const server = await preview({ configFile: false });
const browser = await startChromium();
try {
  const page = await browser.newPage({ viewport: { width, height }, serviceWorkers: 'block', reducedMotion: 'reduce' });
  page.on('pageerror', (error) => console.error(error));
  const siteUrl = server.resolvedUrls?.local[0] ?? '';
  for (const name of names) await saveSheets(browser, name, await photographStops(page, siteUrl, name));
} finally {
  await browser.close();
  await server.close();
}
