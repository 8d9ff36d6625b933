// npm run more -- frame-rate [FOLDER...]: plays two runs in each build of the page, and counts the frames a second.
// The builds take turns, so that a change in the machine's load affects them alike. Prints figures and asserts nothing.
import type { Browser } from '@playwright/test';
import { preview } from 'vite';
import { defaultScenario } from '#scenario/defaults.ts';
import type { Scenario } from '#scenario/types.ts';
import { createMomentLink } from '../../test/browser/moments.ts';
import { startChromium } from '../lib/chromium.ts';

const SLOWDOWN = 4;
const ROUNDS = 3;
const START_MS = 390;

interface Workload {
  readonly title: string;
  readonly seconds: number;
  readonly scenario: Scenario;
}

const submit = (at: number, command: string) => ({ at, do: 'submit', client: 'C1', command }) as const;

const WORKLOADS: readonly Workload[] = [
  {
    title: 'two commands and a failover',
    seconds: 20,
    scenario: {
      ...defaultScenario,
      actions: [submit(400, 'set x 1'), submit(500, 'set y 2'), { at: 600, do: 'crash', server: 'leader' }],
    },
  },
  {
    title: '1,000 commands a second at 1x',
    seconds: 5,
    scenario: {
      ...defaultScenario,
      view: { speed: 1 },
      actions: [{ ...submit(400, 'add x 1'), every: 1, until: 60_000 }],
    },
  },
];

/** Runs in the page. Returns the intervals between its frames. */
async function timeFrames(seconds: number): Promise<number[]> {
  const start = await new Promise(requestAnimationFrame);
  const intervals: number[] = [];
  for (let last = start; last - start < 1000 * seconds;) {
    const now = await new Promise(requestAnimationFrame);
    intervals.push(now - last);
    last = now;
  }
  return intervals;
}

async function measure(browser: Browser, url: string, { seconds, scenario }: Workload): Promise<string> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, serviceWorkers: 'block' });
  const { hash } = await createMomentLink(scenario, START_MS);
  await page.goto(url + hash, { waitUntil: 'networkidle' });
  await page.locator('html:not([data-busy])').waitFor();
  // The first such wait injects Playwright's helpers, which must not count as time for pausing.
  await page.waitForFunction('!raftlight.position().playing');
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate: SLOWDOWN });

  await page.keyboard.press('Space');
  const intervals = await page.evaluate(timeFrames, seconds);

  const pressedMs = performance.now();
  await page.keyboard.press('Space');
  await page.waitForFunction('!raftlight.position().playing');
  const pauseMs = Math.round(performance.now() - pressedMs);
  await page.close();

  const rate = (intervals.length / seconds).toFixed(1);
  return `${rate} frames a second, the longest ${Math.round(Math.max(...intervals))} ms; pausing takes ${pauseMs} ms`;
}

const folders = process.argv.length > 2 ? process.argv.slice(2) : ['dist'];
const browser = await startChromium();
try {
  for (const workload of WORKLOADS) {
    console.log(workload.title);
    for (let round = 0; round < ROUNDS; round++) {
      for (const outDir of folders) {
        const server = await preview({ configFile: false, build: { outDir } });
        const url = server.resolvedUrls?.local[0] ?? '';
        console.log(`  ${outDir}: ${await measure(browser, url, workload).finally(() => server.close())}`);
      }
    }
  }
} finally {
  await browser.close();
}
