import { pathToFileURL } from 'node:url';
import type { Browser, BrowserContext, Page } from '@playwright/test';
import { formatPlaylist, LECTURE_PLAYLIST, type SceneRef } from '#scenario/library/playlist.ts';
import { thinCases } from '../level.ts';
import { expect, test } from './fixture.ts';
import { waitUntilIdle } from './idle.ts';
import { simulateSceneToLastStop } from './stops.ts';

/**
 * Goes through the whole 90-minute lecture with a clicker whose keys auto-repeat, while reloading, going offline and
 * resizing the window. Every stop must be seen in order, and a reload must restore the same state.
 */

interface Stop {
  readonly title: string;
  readonly step: number;
  readonly atUs: number;
}

/** What the page displays, regardless of how it got there. */
interface Shown extends Stop {
  readonly heading: string;
  readonly hash: string;
  readonly playing: boolean;
  /** The elements that do not fit into the viewport. */
  readonly cut: readonly string[];
}

/** Returns all stops of a playlist, as found by the engine without a browser. */
async function listStops(list: readonly SceneRef[]): Promise<Stop[]> {
  const stops: Stop[] = [];
  for (const { id } of list) {
    const { scenario, stops: found } = await simulateSceneToLastStop(id);
    for (const { step, atUs } of found) {
      const { title = '' } = scenario;
      const last = stops[stops.length - 1];
      if (last?.title !== title || last.step !== step || last.atUs !== atUs) stops.push({ title, step, atUs });
    }
  }
  return stops;
}

/** Returns what the presentation shows, once it has rendered. */
function shown(page: Page): Promise<Shown> {
  return page.evaluate(async () => {
    await new Promise(requestAnimationFrame);
    const { raftlight } = window as unknown as {
      raftlight: {
        position: () => { step: number; atUs: number; playing: boolean };
        scenario: () => { title: string };
        stateHash: () => string;
      };
    };
    const { step, atUs, playing } = raftlight.position();
    const heading = document.querySelector('.presentation-box .headline-main')?.textContent ?? '';
    const cut = ['.presentation-box .headline-main', '.answers', '.answer', '.region']
      .flatMap((part) => [...document.querySelectorAll(part)])
      .filter((part) => {
        const { left, top, right, bottom } = part.getBoundingClientRect();
        return left < -1 || top < -1 || right > innerWidth + 1 || bottom > innerHeight + 1;
      })
      .map((part) => part.className);
    return { title: raftlight.scenario().title, step, atUs, playing, heading, hash: raftlight.stateHash(), cut };
  });
}

/** Records the wall-clock milliseconds from the start of loading until the page shows something. */
async function measureFirstRender(context: BrowserContext): Promise<void> {
  await context.addInitScript(() => {
    const found = new MutationObserver(() => {
      if (document.querySelector('.presentation-box .headline-main') === null) return;
      found.disconnect();
      document.documentElement.dataset['arrivedMs'] = String(Math.round(performance.now()));
    });
    found.observe(document, { childList: true, subtree: true });
  });
}

/** Returns a seeded random number generator, so that the test is reproducible. */
function createRandom(seed: number): (below: number) => number {
  let state = seed;
  return (below) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * below);
  };
}

const SIZES = [
  { width: 1920, height: 1080 },
  { width: 1366, height: 768 },
  { width: 1024, height: 768 },
];
/** On average, one in this many presses is followed by a disturbance. */
const DISTURBANCE_INTERVAL = 14;
const MAX_PRESSES = 1_500;
const SEED = 90;

class Lecture {
  readonly page: Page;
  readonly seen: Stop[] = [];
  readonly arrivalsMs: number[] = [];
  private readonly context: BrowserContext;
  private isOffline = false;

  constructor(context: BrowserContext, page: Page) {
    this.context = context;
    this.page = page;
  }

  async look(): Promise<Shown> {
    const now = await shown(this.page);
    const { title, step, atUs } = now;
    const last = this.seen[this.seen.length - 1];
    if (!now.playing && (last?.title !== title || last.step !== step || last.atUs !== atUs)) {
      this.seen.push({ title, step, atUs });
      if (now.cut.length > 0)
        await expect.poll(async () => (await shown(this.page)).cut, `${title}, step ${step}`).toEqual([]);
    }
    return now;
  }

  /** Holds a key down with auto-repeat, which must count as one press. */
  async press(key: string, repeats: number): Promise<Shown> {
    for (let index = 0; index <= repeats; index++) await this.page.keyboard.down(key);
    await this.page.keyboard.up(key);
    return this.look();
  }

  /** Reloads the page as a clicker's button would, whether paused or playing. */
  async reload(): Promise<void> {
    const before = await this.look();
    await this.page.reload();
    await waitUntilIdle(this.page);
    const after = await this.look();
    expect(after.title).toBe(before.title);
    // If the run was playing, it advances until the page unloads and is then restored at that point, paused.
    if (!before.playing) expect(after).toEqual(before);
    else expect(after.step).toBeGreaterThanOrEqual(before.step);
    await expect(this.page.locator('.presentation-foot'), 'which key brings back the full screen').toBeVisible();
    this.arrivalsMs.push(Number(await this.page.locator('html').getAttribute('data-arrived-ms')));
  }

  async disturb(kind: number, draw: (below: number) => number): Promise<void> {
    if (kind === 0) await this.reload();
    else if (kind === 1) await this.page.setViewportSize(SIZES[draw(SIZES.length)] ?? { width: 1280, height: 720 });
    else if (kind === 2) {
      this.isOffline = !this.isOffline;
      await this.context.setOffline(this.isOffline);
    } else if (kind === 3) {
      const before = await this.look();
      await this.press('.', 2);
      await this.press('.', 2);
      const after = await this.look();
      // The run may have been about to reach the next stop.
      if (!before.playing && after.title === before.title) expect(after.heading).toBe(before.heading);
    } else await this.improvise();
  }

  /** Leaves presentation mode, improvises an action, and returns to the stop. */
  private async improvise(): Promise<void> {
    await this.press('q', 0);
    const before = await shown(this.page);
    // Step backwards, because a manual step forwards could legitimately skip a stop.
    await this.page.keyboard.press('Shift+ArrowLeft');
    await this.page.keyboard.press('f');
    await this.page.locator('.presentation-box .headline-main').waitFor();
    await this.page.keyboard.press('r');
    const after = await this.look();
    expect(after.title).toBe(before.title);
    expect(after.step).toBeLessThanOrEqual(before.step);
  }
}

async function giveLecture(browser: Browser, url: string, list: readonly SceneRef[]): Promise<Lecture> {
  const wanted = await listStops(list);
  const context = await browser.newContext({ viewport: SIZES[1] ?? null, serviceWorkers: 'allow' });
  const complaints: string[] = [];
  await measureFirstRender(context);
  const page = await context.newPage();
  page.on('console', (message) => message.type() === 'error' && complaints.push(message.text()));
  page.on('pageerror', (error) => complaints.push(error.message));
  await page.goto(`${url}#/scene/${list[0]?.id ?? ''}?m=stage&list=${formatPlaylist(list)}`);
  await waitUntilIdle(page);
  if (url.startsWith('http')) await page.evaluate(() => navigator.serviceWorker.ready.then(() => null));
  const lecture = new Lecture(context, page);
  const draw = createRandom(SEED);
  const last = wanted[wanted.length - 1];
  for (let index = 0; index < MAX_PRESSES; index++) {
    const now = await lecture.press(draw(4) === 0 ? 'Space' : 'PageDown', draw(3));
    if (now.title === last?.title && now.step === last.step && !now.playing) break;
    // At the end of a scene the next one may be loading, which would look like an effect of the disturbance.
    const isAtEnd = !wanted.some(({ title, step }) => title === now.title && step > now.step);
    if (draw(DISTURBANCE_INTERVAL) !== 0 || isAtEnd) continue;
    await lecture.disturb(draw(5), draw);
    await lecture.look();
  }
  const isWanted = (stop: Stop): boolean =>
    wanted.some((other) => other.title === stop.title && other.step === stop.step && other.atUs === stop.atUs);
  const firstSeen = new Set(lecture.seen.filter(isWanted).map((stop) => JSON.stringify(stop)));
  expect([...firstSeen].map((stop) => JSON.parse(stop) as Stop)).toEqual(wanted);
  expect(complaints).toEqual([]);
  await context.close();
  return lecture;
}

for (const [name, urlOf, playlist] of [
  ['ninety minutes, served', (baseURL: string) => baseURL, LECTURE_PLAYLIST],
  [
    'a lecture from a disk, in one file',
    () => pathToFileURL('dist/raftlight.html').href,
    thinCases(LECTURE_PLAYLIST, 3),
  ],
] as const) {
  test(`${name}: no stop is lost`, { tag: '@release' }, async ({ browser, baseURL }, testInfo) => {
    const { arrivalsMs, seen } = await giveLecture(browser, urlOf(baseURL ?? ''), playlist);
    expect(arrivalsMs.length, 'reloads').toBeGreaterThan(0);
    const slowest = Math.max(...arrivalsMs);
    testInfo.annotations.push({ type: 'resumed', description: `${arrivalsMs.length} times, within ${slowest} ms` });
    console.log(`${name}: ${seen.length} stops, resumed ${arrivalsMs.length} times, the slowest in ${slowest} ms`);
  });
}
