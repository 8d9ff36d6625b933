import type { Page } from '@playwright/test';
import { en } from '#texts/en/index.ts';
import { firstSeed, sampleCases, sampleSize } from '../level.ts';
import { ANY, anyOf, exactly, patternOf, startingWith } from '../text-patterns.ts';
import { expect, test } from './fixture.ts';
import { createMomentLink, defaultScenarioWith } from './moments.ts';
import {
  getCursorPosition,
  getCursorStep,
  getEventsBetween,
  getPageScenario,
  getStateHash,
  openFirstVisit,
  openMoment,
  type TraceLine,
} from './raftlight.ts';

/** Plays a lecturer's demonstration at the automatic pace, on a virtual clock, and times what the headline says. */

test.use({ viewport: { width: 1366, height: 768 } });

const FRAME_MS = 100;

interface Frame {
  readonly ms: number;
  readonly step: number;
  /** The large text, and the whole headline. */
  readonly main: string;
  readonly all: string;
  /** Where the picture begins. */
  readonly top: number | undefined;
  /** The height of the head, and by how many px the text reaches above it. */
  readonly headHeight: number;
  readonly overflow: number;
}

interface VirtualClock {
  /** Draws frames until the large text has not changed for `calmMs` and the headline matches the pattern. */
  playUntil(pattern: string, calmMs: number): Promise<Frame[]>;
}

/** Runs in the page. Animation frames come only when the test asks for them. */
function installVirtualClock(frameMs: number): void {
  let waiting: FrameRequestCallback[] = [];
  let ms = 0;
  window.requestAnimationFrame = (callback) => waiting.push(callback);
  const read = (selector: string): string => document.querySelector(selector)?.textContent ?? '';
  const measure = (selector: string): DOMRect =>
    document.querySelector(selector)?.getBoundingClientRect() ?? new DOMRect();
  const clock: VirtualClock = {
    async playUntil(pattern, calmMs) {
      const { raftlight } = window as unknown as { raftlight: { position(): { step: number } } };
      const frames: Frame[] = [];
      for (let changedMs = ms; frames.length < 2000; ms += frameMs) {
        const top = document.querySelector('.live > .region')?.getBoundingClientRect().top;
        const head = measure('.live-head');
        const frame = {
          ms,
          top,
          headHeight: head.height,
          overflow: head.top - measure('.headline > *').top,
          step: raftlight.position().step,
          main: read('.headline-main'),
          all: read('.headline') + read('.first-steps'),
        };
        if (frame.main !== frames.at(-1)?.main) changedMs = ms;
        frames.push(frame);
        if (ms - changedMs >= calmMs && new RegExp(pattern).test(frame.all)) return frames;
        const due = waiting;
        waiting = [];
        for (const callback of due) callback(ms);
        // React renders in a microtask.
        await Promise.resolve();
      }
      throw new Error(`the headline never settled on ${pattern}: ${read('.headline')}`);
    },
  };
  Object.assign(window, { clock });
}

function playUntil(page: Page, pattern: RegExp, calmMs: number): Promise<Frame[]> {
  return page.evaluate(
    ([source, calm]) => (window as unknown as { clock: VirtualClock }).clock.playUntil(source, calm),
    [pattern.source, calmMs] as const,
  );
}

/** Lists what must be told, from the trace alone: the step, and the words that tell it. */
function listOutcomes(events: readonly TraceLine[]): (readonly [step: number, words: RegExp])[] {
  const roleChanges = events.filter(({ type }) => type === 'RoleChanged');
  const wonTerms = new Set(roleChanges.filter(({ to }) => to === 'leader').map(({ term }) => term));
  const splitTerms = new Set<unknown>();
  return events.flatMap((event): (readonly [number, RegExp])[] => {
    const { type, step, server, from, to, term } = event;
    if (type === 'RoleChanged' && from === 'leader') return [[step, new RegExp(`${server}.* steps? down`)]];
    // The same entry is erased on two servers, and told once.
    if (event === events.find((other) => other.type === 'LogTruncated')) return [[step, /replaces|erases/]];
    const role = events.findLast(
      (other) => other.server === server && other.step <= step && ['RoleChanged', 'Crashed'].includes(other.type),
    )?.['to'];
    if (type === 'CommitDecided' && from !== to && role === 'leader') return [[step, /commits /]];
    if (type !== 'RoleChanged' || to !== 'candidate' || wonTerms.has(term) || splitTerms.has(term)) return [];
    const hasRival = roleChanges.some((other) => other.step < step && other['to'] === to && other['term'] === term);
    if (hasRival) splitTerms.add(term);
    return hasRival ? [[step, /Split vote/]] : [];
  });
}

/** Returns for how long the words stay in the headline, from when they first appear at or after the step. */
function measureReadingMs(frames: readonly Frame[], step: number, words: RegExp): number {
  const start = frames.findIndex((frame) => frame.step >= step && words.test(frame.all));
  const end = frames.find((frame, index) => index > start && !words.test(frame.all)) ?? frames.at(-1);
  return start < 0 ? 0 : (end?.ms ?? 0) - (frames[start]?.ms ?? 0);
}

/** Seed 10 is that of a new cluster. With 109, the old leader's last heartbeat arrives after the erasure. */
const SEEDS = new Set([10, 109, ...Array.from({ length: sampleSize(0, 10) }, (_, index) => firstSeed(100) + index)]);

for (const seed of SEEDS) {
  test(`with seed ${seed}, consequences come within six seconds and outcomes stay for two`, {
    tag: '@release',
  }, async ({ page }) => {
    await page.addInitScript(installVirtualClock, FRAME_MS);
    await openMoment(page, await createMomentLink(defaultScenarioWith([], { seed }), 0));
    const bar = page.getByRole('group', { name: en.actionBar.region });
    const press = (name: string | RegExp) => bar.getByRole('button', { name }).click();
    const choose = (name: RegExp, nth = 0) => page.getByRole('menuitem', { name }).nth(nth).click();
    const frames: Frame[] = [];
    const waits: number[] = [];
    const demonstrate = async (act: () => Promise<unknown>, end: RegExp): Promise<void> => {
      await act();
      const played = await playUntil(page, end, 5000);
      const [first] = played;
      waits.push((played.find(({ main }) => main !== first?.main)?.ms ?? Infinity) - (first?.ms ?? 0));
      frames.push(...played);
    };
    const sendTo = (state: RegExp) => async () => {
      const [, leader] = state.exec(frames.findLast(({ all }) => state.test(all))?.all ?? '') ?? [];
      await press(en.actionBar.menus.send);
      await choose(startingWith(en.actionBar.sendTo(`${leader}`)));
    };
    await demonstrate(() => page.keyboard.press('Space'), patternOf(en.story.elections.wins));
    await demonstrate(() => press(en.actionBar.send), /commits /);
    await demonstrate(() => press(startingWith(en.actionBar.crash('S{any}'))), patternOf(en.story.elections.wins));
    await demonstrate(() => press(startingWith(en.actionBar.restart('S{any}'))), /follows/);
    await demonstrate(
      () => press(exactly(en.actionBar.partition)).then(() => choose(patternOf(en.actionBar.minority([ANY])))),
      patternOf(en.leadership.leaders.followed),
    );
    await demonstrate(
      sendTo(patternOf(en.leadership.leaders.minority, { server: /(S\d)/, term: /\d+/ })),
      patternOf(en.story.headlines.tooFewReason),
    );
    await demonstrate(sendTo(patternOf(en.leadership.leaders.followed, { server: /(S\d)/, term: /\d+/ })), /commits /);
    await demonstrate(
      () => press(en.actionBar.healShort),
      anyOf(patternOf(en.story.logs.erasedUncommitted), patternOf(en.story.elections.stepsDown.newerTerm)),
    );

    const step = await getCursorStep(page);
    const outcomes = listOutcomes(await getEventsBetween(page, 0, step));
    const times = outcomes.map(([at, words]) => ({ at, words, ms: measureReadingMs(frames, at, words) }));
    const shortest = Math.min(...times.map(({ ms }) => ms));
    const splits = outcomes.filter(([, words]) => words.test('Split vote')).length;
    process.stdout.write(
      `seed ${seed}: longest wait ${Math.max(...waits)} ms, shortest reading ${shortest} ms, ${splits} split votes\n`,
    );
    expect(outcomes.length, 'two commits, a step-down and an erasure').toBeGreaterThanOrEqual(4);
    expect(new Set(frames.map(({ top }) => top)).size, 'positions of the picture').toBe(1);
    expect(frames.filter(({ step, main }) => step > 0 && main.split(' ').length > 14)).toEqual([]);
    expect(times.filter(({ ms }) => ms < 2000)).toEqual([]);
    expect(Math.max(...waits), `waits: ${waits.join(', ')}`).toBeLessThanOrEqual(6000);

    // The pace and its lookahead leave no trace in the run.
    const { atUs, branch } = await getCursorPosition(page);
    const replayed = await createMomentLink(await getPageScenario(page), atUs / 1000);
    expect([await getStateHash(page), branch]).toEqual([replayed.stateHash, 1]);
  });
}

for (const viewport of sampleCases(
  [
    { width: 390, height: 844 },
    { width: 1366, height: 768 },
    { width: 844, height: 390 },
  ],
  3,
  'release',
)) {
  test(`the headline of a first visit keeps its height at a width of ${viewport.width} px`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await page.addInitScript(installVirtualClock, 4 * FRAME_MS);
    await openFirstVisit(page);
    const next = page.locator('.first-steps .button').first();
    const frames = await playUntil(page, /./, 2000);
    while (frames.at(-1)?.all.includes(en.firstSteps.toCourse) !== true) {
      if (await next.isVisible()) await next.click();
      frames.push(...(await playUntil(page, /./, 8000)));
    }

    expect.soft([...new Set(frames.map(({ headHeight }) => headHeight))]).toHaveLength(1);
    const clipped = frames.filter(({ overflow }) => overflow > 2).map(({ all, overflow }) => `${overflow} px: ${all}`);
    expect([...new Set(clipped)]).toEqual([]);
  });
}
