import type { Page } from '@playwright/test';
import * as fc from 'fast-check';
import { author } from '#features/lecture/texts/en/author.ts';
import { compileScript } from '#languages/script/model/compile.ts';
import { canonicalScenario } from '#scenario/format.ts';
import { en } from '#texts/en/index.ts';
import { INPUTS, type Input, SCRIPTS } from '../page/random-use/inputs.ts';
import { expect, test } from './fixture.ts';
import { waitUntilIdle } from './idle.ts';
import { runPaletteCommand } from './palette.ts';
import { getCursorPosition, getPageScenario, getStateHash, openFirstVisit, openPage } from './raftlight.ts';

/**
 * Plays a few of the sequences of test/page/random-use with real keys, dialogs, reloads and history. The inputs that need
 * the debugger's story or a room have specs of their own.
 */

test.use({ viewport: { width: 1366, height: 768 } });

const SEQUENCES = 4;
const INPUTS_PER_SEQUENCE = 20;
const KEYS = {
  '→': 'ArrowRight',
  '←': 'ArrowLeft',
  'Shift →': 'Shift+ArrowRight',
  'Shift ←': 'Shift+ArrowLeft',
  R: 'r',
  O: 'o',
  'Ctrl Z': 'Control+z',
  'Ctrl Y': 'Control+y',
  J: 'j',
};
const { settings } = en.dialogs;

const getEditor = (page: Page) => page.getByRole('textbox', { name: en.actionBar.script, exact: true });

async function changeSetting(page: Page, label: string, value: number): Promise<void> {
  await runPaletteCommand(page, en.menus.settings);
  const dialog = page.getByRole('dialog');
  const field = dialog.getByLabel(label, { exact: true });
  for (const closed of await dialog
    .locator('details:not([open])')
    .filter({ has: page.getByLabel(label, { exact: true }) })
    .all())
    await closed.locator('summary').first().click();
  await field.fill(String(value));
  await dialog.getByRole('button', { name: settings.apply }).click();
  await expect(dialog).toBeHidden();
}

async function typeLine(page: Page, line: string): Promise<void> {
  if (!(await getEditor(page).isVisible())) return;
  await getEditor(page).focus();
  await page.keyboard.press('ControlOrMeta+End');
  await page.keyboard.type(`\n${line}`);
}

async function actOnServer(page: Page, pick: number): Promise<void> {
  const buttons = page.locator('.action-bar button[aria-disabled="false"]:not([aria-haspopup])');
  const count = await buttons.count();
  if (count > 0) await buttons.nth(pick % count).click();
}

const PLAYED_KINDS: readonly Input['kind'][] = [
  'type',
  'setServers',
  'setSeed',
  'press',
  'act',
  'seek',
  'switch',
  'addQuestion',
];

async function switchWorkspace(page: Page, hint: string): Promise<void> {
  // The scene editor has a top bar of its own.
  if (await page.locator('.lecture-editor').isVisible())
    await page.getByRole('button', { name: author.closeEditor, exact: true }).click();
  await page.getByTitle(hint).click();
}

async function playInput(page: Page, input: Input): Promise<void> {
  if (input.kind === 'type') await typeLine(page, input.line);
  if (input.kind === 'setServers') await changeSetting(page, settings.servers, input.count);
  if (input.kind === 'setSeed') await changeSetting(page, settings.seed, input.seed);
  if (input.kind === 'press') await page.keyboard.press(KEYS[input.key]);
  if (input.kind === 'act') await actOnServer(page, input.pick);
  if (input.kind === 'seek') await page.keyboard.press('Shift+ArrowLeft');
  if (input.kind === 'switch') await switchWorkspace(page, en.topbar.hints[input.to]);
  if (input.kind === 'addQuestion') await runPaletteCommand(page, en.menus.askHere);
}

/** Runs in the page. */
function readControls() {
  const read = (selector: string) => [...document.querySelectorAll<HTMLElement>(selector)];
  return {
    lines: read('.cm-line').map(({ textContent, dataset }) => ({ text: textContent, mark: dataset['mark'] })),
    warnings: read('.script-violation, .script-departed').map(({ textContent }) => textContent),
    wayBack: read('.original-run button, .what-if button').map(({ textContent }) => textContent),
    panes: read('.side-pane').map(({ className }) => className),
  };
}

async function observe(page: Page) {
  const { step, atUs, branch } = await getCursorPosition(page);
  return {
    moment: { step, atUs, stateHash: await getStateHash(page) },
    branch,
    scenario: canonicalScenario(await getPageScenario(page)),
    ...(await page.evaluate(readControls)),
  };
}

/** Gives the keys back to the page, and waits until the history entry has what the page shows. */
async function settle(page: Page): Promise<void> {
  await expect(async () => {
    await page.evaluate(() => (document.activeElement as HTMLElement | null)?.blur());
    await waitUntilIdle(page);
    const { moment, branch, lines, scenario } = await observe(page);
    const stored: unknown = JSON.parse(await page.evaluate(() => String(history.state)));
    expect(stored).toMatchObject({
      place: {
        cursor: { step: moment.step, atUs: moment.atUs },
        branchId: branch,
        ...(scenario.beats && { scenario: { beats: scenario.beats } }),
        ...(lines.length > 0 && { scriptDraft: lines.map(({ text }) => text).join('\n') }),
      },
    });
  }).toPass({ intervals: [100], timeout: 30_000 });
}

function expectVerdictsOfShownRun({ lines, scenario }: Awaited<ReturnType<typeof observe>>): void {
  const markedCount = lines.findLastIndex(({ mark }) => mark === '✓') + 1;
  if (markedCount === 0) return;

  const compiled = compileScript(
    lines
      .slice(0, markedCount)
      .map(({ text }) => text)
      .join('\n'),
  );
  const { servers, actions = [] } = compiled.ok ? canonicalScenario(compiled.value.scenario) : { servers: null };
  expect(scenario.servers, 'the servers of the lines with a ✓').toEqual(servers);

  // A script ends by letting its timers run, which the longer script on the page does later.
  const count = actions.findLastIndex((action) => action.do !== 'unfreezeTimer') + 1;
  expect(scenario.actions?.slice(0, count) ?? [], 'the actions of the lines with a ✓').toEqual(actions.slice(0, count));
}

const playable = fc.oneof(...INPUTS).filter(({ kind }) => PLAYED_KINDS.includes(kind));
const sequences = await fc.sample(
  fc.array(playable, { minLength: INPUTS_PER_SEQUENCE, maxLength: INPUTS_PER_SEQUENCE }),
  {
    seed: 1,
    numRuns: SEQUENCES,
  },
);

for (const [index, inputs] of sequences.entries()) {
  test(`random sequence ${index + 1} keeps its verdicts true, and survives reloads and Back`, {
    tag: '@release',
  }, async ({ page }) => {
    await openPage(page, `#/run?script=${encodeURIComponent(SCRIPTS[index % SCRIPTS.length] ?? '')}`);
    await expect(getEditor(page)).toBeVisible();
    // The history entry is first written when something changes, which a sequence's first input need not do.
    await getEditor(page).blur();
    await playInput(page, { kind: 'seek', pick: 0 });
    await settle(page);

    for (const input of inputs) {
      await test.step(JSON.stringify(input), async () => {
        await page.evaluate(() => (document.activeElement as HTMLElement | null)?.blur());
        await playInput(page, input);
        await settle(page);
        const shown = await observe(page);
        expectVerdictsOfShownRun(shown);

        await page.reload();
        await waitUntilIdle(page);
        await expect.poll(() => observe(page), 'after a reload').toEqual(shown);
      });
    }

    const shown = await observe(page);
    const address = page.url();
    await page.goBack();
    await expect(page).not.toHaveURL(address);
    await page.goForward();
    await waitUntilIdle(page);
    await expect.poll(() => observe(page), 'after Back and Forward').toEqual(shown);
  });
}

test.describe('on a phone', () => {
  test.use({
    viewport: { width: 360, height: 740 },
    hasTouch: true,
    permissions: ['clipboard-read', 'clipboard-write'],
  });

  test('a copied link says so, and a command sent in the opened link says that the run is paused', async ({ page }) => {
    await openFirstVisit(page);
    await page.getByRole('button', { name: en.topbar.share, exact: true }).click();
    await page.getByRole('button', { name: en.dialogs.share.copy, exact: true }).click();
    await expect(page.getByText(en.dialogs.share.copied)).toBeInViewport();

    const link = await page.evaluate(() => navigator.clipboard.readText());
    await page.goto('about:blank');
    await openPage(page, new URL(link).hash);
    await page.locator('.action-send button').first().click();
    await expect(page.getByText(en.actionBar.pausedAfterSending)).toBeInViewport();
    await page.locator('.notice-box').getByRole('button', { name: en.transport.play }).click();
    await expect.poll(async () => (await getCursorPosition(page)).playing).toBe(true);
  });
});
