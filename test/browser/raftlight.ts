import type { Page } from '@playwright/test';
import type { FactType } from '../../src/engine/cluster/types.ts';
import type { Scenario } from '../../src/run/scenario/types.ts';
import { en } from '../../src/texts/en/index.ts';
import { expect } from './fixture.ts';
import type { MomentLink } from './moments.ts';

/** The page's console API (src/page/shell/console.ts), as the tests use it. */
interface Raftlight {
  position(): CursorPosition;
  stateHash(): string;
  state(): unknown;
  events(step?: number): TraceLine[];
  scenario(): Scenario;
}

export interface CursorPosition {
  readonly step: number;
  readonly atUs: number;
  readonly playing: boolean;
  readonly branch: number;
}

export interface TraceLine {
  readonly step: number;
  readonly type: FactType;
  readonly server: string | null;
  readonly [field: string]: unknown;
}

/** Evaluates `read` in the page, on its console API. */
function readConsoleApi<T>(page: Page, read: (raftlight: Raftlight) => T): Promise<T> {
  return page.evaluate(`(${read.toString()})(window.raftlight)`);
}

export function getCursorPosition(page: Page): Promise<CursorPosition> {
  return readConsoleApi(page, (raftlight) => raftlight.position());
}

export async function getCursorStep(page: Page): Promise<number> {
  return (await getCursorPosition(page)).step;
}

export function getStateHash(page: Page): Promise<string> {
  return readConsoleApi(page, (raftlight) => raftlight.stateHash());
}

export function getPageScenario(page: Page): Promise<Scenario> {
  return readConsoleApi(page, (raftlight) => raftlight.scenario());
}

/** Returns the events of the steps after `after`, up to and including `last`. */
export function getEventsBetween(page: Page, after: number, last: number): Promise<TraceLine[]> {
  return page.evaluate(
    ([from, to]) => {
      const { raftlight } = window as unknown as { raftlight: Raftlight };
      return Array.from({ length: to - from }, (_, offset) => raftlight.events(from + 1 + offset)).flat();
    },
    [after, last] as const,
  );
}

/** Opens the page at a hash and waits until it is fully loaded and its console API is available. */
export async function openPage(page: Page, hash: string): Promise<void> {
  await page.goto(`./${hash}`);
  await page.getByRole('region', { name: en.transport.region, exact: true }).waitFor();
  // Polls with a timer, because some tests hold back animation frames.
  await page.waitForFunction(() => 'raftlight' in window, null, { polling: 50 });
  await expectFullyLoaded(page);
}

/** Opens a scene in a fresh page, in any mode, and waits for it. Keys pressed earlier would affect the default run. */
export async function openScenePage(page: Page, hash: string): Promise<void> {
  await page.goto('about:blank');
  await page.goto(`./${hash}`);
  await page.waitForFunction(() => 'raftlight' in window);
  await expect
    .poll(async () => (await getPageScenario(page)).beats?.length ?? 0, 'how many stops it has')
    .toBeGreaterThan(0);
  await page.locator('.headline').waitFor();
  await expectFullyLoaded(page);
}

/** Waits for the lazily loaded panels, which is necessary before inspecting or tabbing through all of them. */
async function expectFullyLoaded(page: Page): Promise<void> {
  await expect(page.locator('[data-coming]'), 'what is still being loaded').toHaveCount(0);
}

/**
 * Opens a link and waits for its moment. In a loaded page, a new hash and any new panels take effect slightly later.
 */
export async function openMoment(page: Page, { hash, step, stateHash }: MomentLink): Promise<void> {
  await openPage(page, hash);
  const shown = async () => ({ step: await getCursorStep(page), stateHash: await getStateHash(page) });
  await expect.poll(shown, 'the moment that the link names').toEqual({ step, stateHash });
  await expectFullyLoaded(page);
}

/** Opens the first-visit page and waits until it plays by itself. */
export async function openFirstVisit(page: Page): Promise<void> {
  await openPage(page, '');
  await expect.poll(async () => (await getCursorPosition(page)).playing, 'whether the first visit plays').toBe(true);
}

/** Switches only the colour theme. Tests start in the light theme. */
export async function setTheme(page: Page, theme: 'light' | 'dark'): Promise<void> {
  await page.evaluate((name) => {
    document.documentElement.dataset['theme'] = name;
  }, theme);
}

/** Presses the clicker's key until a question is open. With reduced motion, each press advances one stop. */
export async function advanceToQuestion(page: Page): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await expect(page.locator('html')).toHaveAttribute('data-motion', 'reduced');
  // The headline sets `data-asking`. While the presentation is still loading, keys would pass the question unnoticed.
  await page.locator('.headline').waitFor();

  const asking = page.locator('html[data-asking]');
  for (let press = 0; press < 20 && (await asking.count()) === 0; press++) await page.keyboard.press('PageDown');
  await expect(asking).toBeAttached();
}
