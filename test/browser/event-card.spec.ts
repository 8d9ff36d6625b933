import type { Page } from '@playwright/test';
import { runToCompletion } from '#base/job.ts';
import { stateHash } from '#engine/cluster/encode.ts';
import { compileIfValid } from '#languages/script/model/transcription/transcribe.ts';
import { measurePageFontWidth } from '#picture/layout/page-font.ts';
import { encodeRunLink } from '#scenario/links/link.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { Timeline } from '#timeline/timeline.ts';
import { en } from '../english.ts';
import { expect, test } from './fixture.ts';
import { waitUntilIdle } from './idle.ts';
import { findLowContrastText } from './low-contrast.ts';
import { runPaletteCommand } from './palette.ts';
import { getCursorStep, openPage, setTheme } from './raftlight.ts';
import { auditScreen } from './screens/audit.ts';
import { measure } from './screens/still-page.ts';

test.use({ restartsPage: true });

const FREE_PLAY = '#/run?do=set-x-1@400ms,crash-leader@420ms,set-y-2@1100ms&at=1110ms';
const SCENE = '#/scene/old-term-trap?stop=6';
const COMMIT_GOES_BACK = [
  ...['5 servers', 'break: commitGoesBack', 'S1 becomes leader', 'S1 commits x=1', 'S1 commits x=2'],
  ...['S1 sends a heartbeat to S2', 'partition S1 S2 | S3 S4 S5', 'S3 becomes leader', 'the partition heals'],
  'S3 sends a heartbeat to S2',
];

const LAPTOP = { viewport: { width: 1280, height: 720 } };
const PHONE = { viewport: { width: 360, height: 740 }, hasTouch: true };
const SIDEWAYS = { viewport: { width: 740, height: 360 }, hasTouch: true };

async function openDebugger(page: Page, hash: string, tab: string): Promise<void> {
  await openPage(page, hash);
  await page.keyboard.press('p');
  await page.getByRole('tab', { name: tab }).click();
  if (tab !== en.shell.cluster) await page.locator('.event-card').waitFor();
  await page.evaluate(() => (document.activeElement as HTMLElement).blur());
  await waitUntilIdle(page);
}

async function openViolation(page: Page, tab: string): Promise<void> {
  const scenario = runToCompletion(compileIfValid(COMMIT_GOES_BACK.join('\n')))?.scenario as Scenario;
  const timeline = Timeline.of(scenarioToSpec(scenario));
  timeline.extendTo({ steps: 200 });
  const step = timeline.violations[0]?.step ?? 0;
  const position = { step, offsetUs: 0 };
  const link = { scenario, position, fingerprint: stateHash(timeline.worldAt(step)), branch: null, view: {} };
  await openDebugger(page, await encodeRunLink(link, deflateCompression), tab);
}

const BUTTONS = '[role=tab], .follow-bar button, .transport-play';

/** Notes in every frame where the card, the tabs and the buttons are. The returned function lists each place once. */
async function watchPlaces(page: Page, selector = `.event-card, ${BUTTONS}`): Promise<() => Promise<string[]>> {
  const places = await page.evaluateHandle((watched) => {
    const seen = new Set<string>();
    const note = (): void => {
      const parts = document.querySelectorAll(watched);
      const boxes = [...parts].map((part) => part.getBoundingClientRect());
      seen.add(boxes.map(({ x, y, width, height }) => [x, y, width, height].map(Math.round).join()).join(' '));
      requestAnimationFrame(note);
    };
    note();
    return seen;
  }, selector);
  return () => places.evaluate((seen) => [...seen]);
}

for (const [screen, options] of Object.entries({ laptop: LAPTOP, phone: PHONE, sideways: SIDEWAYS }))
  test.describe(`on a ${screen} screen`, { tag: screen === 'sideways' ? '@release' : [] }, () => {
    test.use(options);

    for (const [run, hash, tab] of [
      ['the story of free play', FREE_PLAY, en.shell.story],
      ['the code of a scene', SCENE, en.shell.code],
    ] as const)
      test(`the card and the buttons stand still in every frame of ${run}`, {
        tag: hash === SCENE && screen === 'laptop' ? '@release' : [],
      }, async ({ page }) => {
        await page.emulateMedia({ reducedMotion: 'no-preference' });
        await openDebugger(page, hash, tab);
        const listPlaces = await watchPlaces(page);

        for (const key of ['Shift+ArrowLeft', 'Shift+ArrowRight'])
          for (let count = 0; count < 8; count++) {
            await page.keyboard.press(key);
            await waitUntilIdle(page);
          }
        await page.keyboard.press('ArrowLeft');
        await waitUntilIdle(page);
        const start = await getCursorStep(page);
        await page.keyboard.press('Space');
        await expect.poll(() => getCursorStep(page)).toBeGreaterThan(start + 1);

        expect(await listPlaces()).toHaveLength(1);
      });

    test('a violation is named, and nothing is crowded or faint', async ({ page }) => {
      await openViolation(page, en.shell.story);
      for (const tab of [en.shell.story, en.shell.code]) {
        await page.getByRole('tab', { name: tab }).click();
        await expect(
          page.locator('.event-violation, .headline').filter({ hasText: 'Commit index never decreases' }).first(),
        ).toBeInViewport();
        expect.soft(auditScreen(await measure(page)), tab).toEqual([]);
        for (const theme of ['dark', 'light'] as const) {
          await setTheme(page, theme);
          expect.soft(await findLowContrastText(page, 4.5), `${tab}, ${theme}`).toEqual([]);
        }
      }
    });

    test('a notice moves neither the code nor a button', async ({ page }) => {
      await openDebugger(page, '#/run?at=400ms', en.shell.code);
      const code = await page.locator('.code-view').boundingBox();
      const listPlaces = await watchPlaces(page, BUTTONS);
      await runPaletteCommand(page, en.logs.toDifference);

      await expect(page.locator('.notice')).toBeVisible();
      expect(await page.locator('.code-view').boundingBox()).toEqual(code);
      expect(await listPlaces()).toHaveLength(1);
    });
  });

test.describe('on a phone', () => {
  test.use({ ...PHONE, viewport: { width: 390, height: 780 } });

  test('the banner and the card of a violation are not cut', async ({ page }) => {
    await openViolation(page, en.shell.story);
    for (const selector of ['.live-head', '.event-card']) {
      const overflow = await page.locator(selector).evaluate((part) => part.scrollHeight - part.clientHeight);
      expect.soft(overflow, selector).toBeLessThanOrEqual(1);
    }
  });

  test('the table’s rows can be read at a violation', async ({ page }) => {
    await openViolation(page, en.shell.cluster);
    const cell = await page.locator('.log-cell').first().boundingBox();
    expect(cell?.height).toBeGreaterThanOrEqual(16);
    await expect(page.locator('.logs-view').getByRole('slider')).toHaveCount(0);
  });
});

test.describe('on a laptop', () => {
  test.use(LAPTOP);

  test('a click on a message that has arrived shows its fields', async ({ page }) => {
    await openViolation(page, en.shell.code);
    await page.locator('.cluster-drawing text', { hasText: 'heartbeat' }).click({ force: true });
    await expect(page.locator('.event-card').filter({ hasText: /leaderCommit\s*1/ })).toHaveCount(2);
  });

  test('the story’s lines are as wide as the painter has measured them', async ({ page }) => {
    await openDebugger(page, FREE_PLAY, en.shell.story);
    const lines = await page.locator('.story-canvas text').evaluateAll((texts) =>
      (texts as SVGTextElement[]).map((text) => {
        const { fontSize, fontWeight } = getComputedStyle(text);
        return {
          text: text.textContent,
          size: Number.parseFloat(fontSize),
          fontWeight,
          width: text.getComputedTextLength(),
        };
      }),
    );
    const sentences = lines.filter(({ text, fontWeight }) => text.length > 10 && fontWeight === '400');
    expect(sentences.length).toBeGreaterThan(2);
    for (const { text, size, width } of sentences)
      expect(measurePageFontWidth(text, size) / width, text).toBeCloseTo(1, 1);
  });

  test('“Send” says what it sends where the command has no field', async ({ page }) => {
    await openDebugger(page, FREE_PLAY, en.shell.story);
    const label = page.locator('.action-send [data-command]');
    expect(await label.evaluate((element) => getComputedStyle(element, '::after').content)).toMatch(/\w=\d/);
  });

  test('a short script is seen from its first line, beside a table without a hole', async ({ page }) => {
    await page.setViewportSize({ width: 1366, height: 650 });
    await openViolation(page, en.shell.story);
    await page.locator('.topbar').getByText(en.actionBar.script, { exact: true }).click();
    await expect(page.locator('.cm-line').first()).toBeInViewport({ ratio: 0.99 });

    await page.getByRole('tab', { name: en.shell.cluster }).click();
    const cell = await page.locator('.log-cell').first().boundingBox();
    const column = await page.locator('.heading-commitIndex').boundingBox();
    expect((column?.x ?? Infinity) - (cell?.x ?? 0)).toBeLessThan(250);
  });
});
