import { deflateRawSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { hash64 } from '#base/hash.ts';
import { en } from '#texts/en/index.ts';
import { sampleCases } from '../level.ts';
import { patternOf } from '../text-patterns.ts';
import { expect, test } from './fixture.ts';
import { waitUntilIdle } from './idle.ts';
import { createInputMethod } from './input-methods.ts';
import { createMomentLink, defaultScenarioWith, THREE_CLIENT_COMMANDS } from './moments.ts';
import {
  getCursorPosition,
  getCursorStep,
  getEventsBetween,
  getPageScenario,
  getStateHash,
  openMoment,
  openPage,
} from './raftlight.ts';
import { serverTarget } from './targets.ts';

test.use({ viewport: { width: 1366, height: 768 } });

/** Packs any payload into a link with a valid checksum. */
function packed(payload: Uint8Array | string): string {
  const text = Buffer.from(deflateRawSync(payload)).toString('base64url');
  return `#/run/v1.${text}.${hash64(text).slice(0, 8)}`;
}

const BAD_LINKS: readonly (readonly [what: string, hash: string | (() => Promise<string>), says: RegExp])[] = [
  ['foreign', '#/elsewhere/42', patternOf(en.links.problems.foreign)],
  ['of a newer version', '#/run/v8.abc.12345678', patternOf(en.links.problems.newer)],
  [
    'cut short',
    async () => (await createMomentLink(defaultScenarioWith(), 200)).hash.slice(0, -20),
    patternOf(en.links.problems.cutOff),
  ],
  [
    'with one letter changed',
    async () => flip((await createMomentLink(defaultScenarioWith(), 200)).hash),
    patternOf(en.links.problems.changed),
  ],
  ['not compressed data', `#/run/v1.AAAA.${hash64('AAAA').slice(0, 8)}`, patternOf(en.links.problems.foreign)],
  [
    'a decompression bomb',
    () => Promise.resolve(packed(new Uint8Array(64_000_000))),
    patternOf(en.links.problems.tooLarge),
  ],
  ['with a scenario that makes no sense', () => Promise.resolve(badScenario()), /scenario in this link.*servers/],
  [
    'to a scene that does not exist',
    '#/scene/old-term-trp',
    patternOf(en.links.noScene('old-term-trp', 'old-term-trap')),
  ],
];

function flip(hash: string): string {
  const middle = Math.floor(hash.length / 2);
  return `${hash.slice(0, middle)}${hash[middle] === 'A' ? 'B' : 'A'}${hash.slice(middle + 1)}`;
}

function badScenario(): string {
  const scenario = { raftlight: 1, seed: 1, servers: 99 };
  return packed(JSON.stringify({ scenario, engine: 1, step: 0, fingerprint: '0123456789abcdef' }));
}

test('an invalid link shows its error in place of a run, and leads to a working page', async ({ page }) => {
  for (const [what, hash, says] of sampleCases(BAD_LINKS, 7, 'release')) {
    await test.step(what, async () => {
      await page.goto('about:blank');
      await openPage(page, typeof hash === 'string' ? hash : await hash());
      await expect(page.getByRole('alert')).toContainText(says);
      await expect(page.locator('.cluster-drawing, .first-steps')).toHaveCount(0);
      expect((await getCursorPosition(page)).playing).toBe(false);

      await page.getByRole('button', { name: en.menus.newCluster }).click();
      await expect(page.locator('.cluster-drawing [data-server]')).toHaveCount(5);
      const { step } = await getCursorPosition(page);
      await page.keyboard.press('ArrowRight');
      await expect.poll(() => getCursorStep(page)).toBeGreaterThan(step);
    });
  }
});

test('a link whose state the current engine computes differently opens with a warning', async ({ page }) => {
  const scenario = defaultScenarioWith();
  const payload = { scenario, engine: 1, step: 7, fingerprint: '0123456789abcdef' };
  await openPage(page, packed(JSON.stringify(payload)));
  await expect(page.getByRole('alert')).toContainText(en.links.differs.correction(7));
  expect(await getCursorStep(page)).toBe(7);
});

/** Returns what must be preserved of the current branch: its cursor, its state and its actions. */
async function readBranch(page: Page): Promise<unknown> {
  return { ...(await getCursorPosition(page)), hash: await getStateHash(page), scenario: await getPageScenario(page) };
}

async function expectBranch(page: Page, branch: unknown): Promise<void> {
  await expect.poll(() => readBranch(page)).toEqual(branch);
}

/** Switching branches can add history entries, so a test must go back and forward before it calls this. */
async function expectBothBranches(page: Page, whatIf: unknown, original: unknown): Promise<void> {
  await expectBranch(page, whatIf);
  await page.keyboard.press('o');
  await expectBranch(page, original);
  await page.keyboard.press('o');
  await expectBranch(page, whatIf);
}

/** Opens a run, steps back and crashes a server, which starts a what-if. Each branch has its own history entry. */
async function createWhatIf(page: Page): Promise<{ original: unknown; whatIf: unknown }> {
  await openMoment(page, await createMomentLink(defaultScenarioWith(THREE_CLIENT_COMMANDS), 300));
  for (let back = 0; back < 6; back++) await page.keyboard.press('Shift+ArrowLeft');
  await expectSettled(page);
  const original = await readBranch(page);

  await createInputMethod('pointer', page).choose(serverTarget(2), en.menus.crash);
  await expect.poll(async () => (await getCursorPosition(page)).branch).toBe(2);
  await expectSettled(page);
  return { original, whatIf: await readBranch(page) };
}

/** Waits for the URL, which is updated after a short delay. */
async function expectSettled(page: Page): Promise<void> {
  const { step } = await getCursorPosition(page);
  const kept = () =>
    page.evaluate(
      () => (JSON.parse(String(history.state)) as { place?: { cursor: { step: number } } } | null)?.place?.cursor.step,
    );
  await expect.poll(kept, 'the step that the history entry keeps').toBe(step);
}

test('an action during playback updates the URL immediately', { tag: '@release' }, async ({ page, context }) => {
  await openPage(page, '');
  await page.getByRole('button', { name: en.actionBar.crash('S1') }).click();
  await expect.poll(() => new URL(page.url()).hash).toMatch(/^#\/run\//);
  expect((await getCursorPosition(page)).playing).toBe(true);
  const other = await context.newPage();
  await openPage(other, new URL(page.url()).hash);
  expect((await getPageScenario(other)).actions?.at(-1)).toMatchObject({ do: 'crash', server: 'S1' });
});

test('a history entry that is an object instead of a string is restored in full', { tag: '@release' }, async ({
  page,
}) => {
  const { original, whatIf } = await createWhatIf(page);
  await page.evaluate(() => history.replaceState(JSON.parse(String(history.state)), ''));

  await page.goBack();
  await expectBranch(page, original);
  await page.goForward();
  await expectBothBranches(page, whatIf, original);
});

test('reload, back and forward lose nothing, not even branches', async ({ page }) => {
  const { original, whatIf } = await createWhatIf(page);
  await page.reload();
  await waitUntilIdle(page);
  await expectBranch(page, whatIf);

  await page.goBack();
  await expectBranch(page, original);
  await page.goForward();
  await expectBothBranches(page, whatIf, original);

  await page.reload();
  await waitUntilIdle(page);
  await expectBothBranches(page, whatIf, original);
  const last = await getCursorStep(page);
  expect((await getEventsBetween(page, last - 1, last)).map(({ type }) => type)).toContain('Crashed');
});

test.describe('without a connection', () => {
  test.use({ expectedErrors: [/Failed to load resource/] });

  test('a change that has taken effect is not said to have failed', async ({ page }) => {
    await openPage(page, '#/run?servers=3&do=crash-S3@900ms&at=1s');
    await page.keyboard.press('Shift+ArrowLeft');
    await page.route('**/assets/left-out-actions-*.js', (route) => route.abort());
    await page.getByRole('button', { name: en.actionBar.crash('S1'), exact: true }).click();

    await expect(page.locator('.server-node[data-server="1"]')).toHaveAttribute('aria-label', /crashed/);
    await expect(page.getByText(en.missing.things.rest).first()).toBeVisible();
    await expect(page.getByText(en.missing.things.file)).toHaveCount(0);
  });
});
