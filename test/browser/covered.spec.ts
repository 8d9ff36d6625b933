import { SCENES } from 'virtual:scenes';
import type { Page } from '@playwright/test';
import { stateHash } from '#engine/cluster/encode.ts';
import type { World } from '#engine/cluster/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { COURSE_CHAPTERS, type CourseChapter } from '#scenario/library/course.ts';
import { formatSceneLink } from '#scenario/links/scene-link.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { ScheduledActionJson } from '#scenario/types.ts';
import { en } from '#texts/en/index.ts';
import { Timeline } from '#timeline/timeline.ts';
import { atLevel, firstSeed, sampleCases, sampleSize } from '../level.ts';
import { findClusterDrawingProblems, findIllegibleLabels } from './covered.ts';
import { expect, test } from './fixture.ts';
import { waitUntilIdle } from './idle.ts';
import { createMomentLink, defaultScenarioWith } from './moments.ts';
import { getStateHash, openPage } from './raftlight.ts';
import { simulateSceneToLastStop } from './stops.ts';

/**
 * Checks that a resting cluster can be read. The suite tests a sample; `npm run more -- covered` tests everything.
 */

test.use({ restartsPage: true });

type View = { readonly mode?: 'presentation' };

const SCREENS: readonly (readonly [name: string, width: number, height: number, view: View])[] = [
  ['390x844', 390, 844, {}],
  ['844x390', 844, 390, {}],
  ['1366x768', 1366, 768, {}],
  ['1920x1080', 1920, 1080, {}],
  ['a presentation', 1920, 1080, { mode: 'presentation' }],
  ['768x1024', 768, 1024, {}],
  ['1366x768 at 150 percent', 911, 512, {}],
];

/** For each screen. */
const SCENE_COUNT = sampleSize(2, 13);
const VARIANT_COUNT = sampleSize(1, 2);
/** Splits the full check, so that it reports as it goes and can use several workers. */
const SCENES_PER_TEST = 25;
const RANDOM = sampleSize(7, 20);

/** Returns up to `count` evenly spaced cases, with a different offset for each screen. */
function sampleForScreen<Case>(cases: readonly Case[], count: number, screenIndex: number): Case[] {
  const stride = Math.ceil(cases.length / count);
  return cases.filter((_, index) => index % stride === screenIndex % stride);
}

interface Moment {
  readonly said: string;
  readonly hash: string;
  readonly world: World;
}

/** Returns a seeded generator of numbers from 0 to 1. */
function createRandom(seed: number): () => number {
  let state = seed * 2_654_435_761;
  return () => {
    state = (Math.imul(state ^ (state >>> 15), 0x2c1b3c6d) + 0x9e3779b9) >>> 0;
    return state / 2 ** 32;
  };
}

/** Returns a random cluster of 3 to 9 servers with random actions, at a moment with messages in flight. */
async function randomMoment(seed: number, view: View): Promise<Moment> {
  const draw = createRandom(seed);
  const count = 3 + (seed % 7);
  const names = Array.from({ length: count }, (_, index) => `S${index + 1}`);
  const some = (): string => names[Math.floor(draw() * count)] ?? 'S1';
  const half = 1 + Math.floor(draw() * (count - 1));
  const actions: ScheduledActionJson[] = [
    { at: 200, do: 'submit', client: 'C1', command: 'set x 1' },
    { at: 210 + Math.round(draw() * 60), do: 'submit', client: 'C1', command: 'set y 2' },
    ...(draw() < 0.5 ? [{ at: 260, do: 'partition', groups: [names.slice(0, half), names.slice(half)] } as const] : []),
    ...(draw() < 0.5 ? [{ at: 300, do: 'crash', server: some() } as const] : []),
    ...(draw() < 0.3 ? [{ at: 100, do: 'cut', from: 'S1', to: names[half] ?? 'S2' } as const] : []),
  ];
  // A narrow timeout range produces many candidates and many simultaneous messages.
  const raft = { electionTimeoutMs: [150, draw() < 0.4 ? 175 : 300] } as const;
  const scenario = defaultScenarioWith(actions, { servers: count, seed, raft });
  const timeline = Timeline.of(scenarioToSpec(scenario));
  for (let atMs = 150 + Math.round(draw() * 500); ; atMs += 7) {
    timeline.extendTo({ atUs: atMs * 1000 });
    const world = timeline.worldAt(timeline.steps);
    if (messagesInFlight(world).length === 0) continue;
    return { said: `seed ${seed}`, hash: (await createMomentLink(scenario, atMs, view)).hash, world };
  }
}

async function stopsOf(scene: string, variant: string | null, view: View): Promise<Moment[]> {
  const { timeline, stops } = await simulateSceneToLastStop(scene, variant);
  return stops.map(({ step, atUs }, itemIndex) => {
    const position = { step, offsetUs: atUs - timeline.index.atUs(step) };
    const world = timeline.worldAt(step);
    const hash = formatSceneLink({ scene, variant, position, fingerprint: stateHash(world), view });
    return { said: `${scene} ${variant ?? ''}, stop ${itemIndex + 1}`, hash, world };
  });
}

interface AuditOptions {
  readonly opensDebugger?: boolean;
  /** Also checks labels against arrows and rims, and the texts of the server table. */
  readonly isStrict?: boolean;
}

/** Visits the moments one after the other in a single page. */
async function findProblemsAt(
  page: Page,
  moments: readonly Moment[],
  { opensDebugger, isStrict }: AuditOptions = {},
): Promise<string[]> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page, moments[0]?.hash ?? '');
  if (opensDebugger) {
    await page.keyboard.press('p');
    await page.locator('.workbench').waitFor();
  }

  const problems: string[] = [];
  let looked = 0;
  for (const { said, hash, world } of moments) {
    await page.evaluate((to) => location.assign(to), hash);
    await expect.poll(() => getStateHash(page), { message: said, intervals: [10] }).toBe(stateHash(world));
    await waitUntilIdle(page);
    await page.evaluate(waitUntilSized);
    if (isStrict) problems.push(...(await findIllegibleLabels(page)).map((problem) => `${said}: ${problem}`));
    if (!(await page.locator('.cluster-drawing').isVisible())) {
      // On a phone the cluster may be behind a tab. Where the logs or a diagram need all the space, it is not shown.
      const tab = page.getByRole('tab', { name: en.shell.cluster });
      if (!(await tab.isVisible())) continue;
      await tab.click();
      await waitUntilIdle(page);
      await page.evaluate(waitUntilSized);
    }
    looked++;
    problems.push(
      ...(await findClusterDrawingProblems(page, world, /, stop \d/.test(said))).map(
        (problem) => `${said}: ${problem}`,
      ),
    );
  }
  expect(looked, 'moments with a cluster on show').toBeGreaterThan(0);
  return problems;
}

/** Runs in the page. Waits until the cluster has been sized to its container. */
async function waitUntilSized(): Promise<void> {
  for (let calm = 0; calm < 2;) {
    await new Promise(requestAnimationFrame);
    const svg = document.querySelector('.cluster-drawing');
    const lag = (side: 'clientWidth' | 'clientHeight') =>
      Math.abs((svg?.[side] ?? 0) - (svg?.parentElement?.[side] ?? 0));
    calm = lag('clientWidth') + lag('clientHeight') > 2 ? 0 : calm + 1;
  }
}

test('nothing is covered by a fifth client, or by a crowd of messages under a long headline', async ({ page }) => {
  await page.setViewportSize({ width: 844, height: 390 });
  expect(await findProblemsAt(page, (await stopsOf('same-index', null, {})).slice(1, 2))).toEqual([]);
  await page.setViewportSize({ width: 390, height: 844 });
  expect(await findProblemsAt(page, [await randomMoment(19, {})])).toEqual([]);
});

/** The scenes of the course, and those about snapshots, membership and clients. */
const TEACHING_SCENES = [
  ...new Set([
    ...COURSE_CHAPTERS.flatMap(({ scene, sequel }: CourseChapter) =>
      sequel === undefined ? [scene] : [scene, sequel],
    ),
    ...['growing-log', 'snapshot', 'direct-switch', 'joint-consensus', 'one-at-a-time'],
    ...['run-once', 'stale-read', 'lease', 'fast-clocks'],
  ]),
];

const SMALL_PICTURES = [
  { where: 'on a small phone', viewport: { width: 360, height: 740 }, opensDebugger: false },
  { where: 'in the debugger', viewport: { width: 1366, height: 768 }, opensDebugger: true },
];

for (const { where, viewport, opensDebugger } of SMALL_PICTURES) {
  test.describe(`a small picture can be read ${where}`, () => {
    test.use({ viewport, hasTouch: !opensDebugger });

    const scenes = atLevel('release') ? TEACHING_SCENES : ['two-leaders', 'joint-consensus'];
    test('at every stop of the scenes that teach', async ({ page }) => {
      const stops = (await Promise.all(scenes.map((id) => stopsOf(id, null, {})))).flat();
      expect(await findProblemsAt(page, stops, { opensDebugger, isStrict: true })).toEqual([]);
    });
  });
}

for (const [nth, [screen, width, height, view]] of sampleCases([...SCREENS.entries()], 4, 'release')) {
  test.describe(`${screen}: nothing in the cluster is covered`, () => {
    test.use({ viewport: { width, height } });
    if (atLevel('release')) test.describe.configure({ timeout: 900_000 });

    const scenes = sampleForScreen(SCENES, SCENE_COUNT, nth);
    for (let first = 0; first < scenes.length; first += SCENES_PER_TEST) {
      const some = scenes.slice(first, first + SCENES_PER_TEST);
      test(`at the stops of scenes, from ${some[0]?.id}`, async ({ page }) => {
        const stops = (await Promise.all(some.map(({ id }) => stopsOf(id, null, view)))).flat();
        expect(await findProblemsAt(page, stops)).toEqual([]);
      });
    }

    test('at the stops of variants', { tag: '@release' }, async ({ page }) => {
      const all = SCENES.flatMap(({ id, variants = [] }) => variants.map((variant) => ({ id, variant })));
      const some = sampleForScreen(all, VARIANT_COUNT, nth);
      const stops = await Promise.all(some.map(({ id, variant }) => stopsOf(id, variant, view)));
      expect(await findProblemsAt(page, stops.flat())).toEqual([]);
    });

    test('at random moments', { tag: '@release' }, async ({ page }) => {
      const moments = Array.from({ length: RANDOM }, (_, index) =>
        randomMoment(firstSeed(0) + nth * RANDOM + index, view),
      );
      expect(await findProblemsAt(page, await Promise.all(moments))).toEqual([]);
    });
  });
}
