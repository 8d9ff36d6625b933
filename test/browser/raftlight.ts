import type { Page } from '@playwright/test';
import type { FactType } from '#engine/cluster/types.ts';
import type { Scenario } from '#scenario/types.ts';
import { en } from '#texts/en/index.ts';
import { expect } from './fixture.ts';
import { pressUntil, waitUntilIdle } from './idle.ts';
import type { MomentLink } from './moments.ts';
import { leaveApp } from './restarting-page.ts';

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
  const timeline = page.getByRole('region', { name: en.transport.region, exact: true });
  await timeline.or(page.locator('.contents-screen, .link-failure')).waitFor();
  await waitUntilIdle(page);
}

/** Opens a scene as in a new tab, in any mode, and waits for it. Keys pressed earlier would affect the default run. */
export async function openScenePage(page: Page, hash: string): Promise<void> {
  await leaveApp(page);
  await page.goto(`./${hash}`);
  await page.locator('#root .headline').waitFor();
  await waitUntilIdle(page);
}

/**
 * Opens a link and waits for its moment. In a loaded page, a new hash and any new panels take effect slightly later.
 */
export async function openMoment(page: Page, { hash, step, stateHash }: MomentLink): Promise<void> {
  await openPage(page, hash);
  const shown = async () => ({ step: await getCursorStep(page), stateHash: await getStateHash(page) });
  await expect.poll(shown, 'the moment that the link names').toEqual({ step, stateHash });
  await waitUntilIdle(page);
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
  await pressUntil(page, 'PageDown', async () => (await page.locator('html[data-asking]').count()) > 0);
}
