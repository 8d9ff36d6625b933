import type { Page } from '@playwright/test';
import { en } from '../english.ts';
import { sampleCases } from '../level.ts';
import { findAxeViolations, findAxeViolationsInBothThemes } from './axe.ts';
import { expect, test } from './fixture.ts';
import { createInputMethod } from './input-methods.ts';
import { findLowContrastText } from './low-contrast.ts';
import { createMomentLink, defaultScenarioWith, LEADER_ELECTED_MS, THREE_CLIENT_COMMANDS } from './moments.ts';
import { runPaletteCommand } from './palette.ts';
import { openFirstVisit, openMoment, setTheme } from './raftlight.ts';
import { entryTarget, linkTarget, messageTarget, type PageTarget, serverTarget } from './targets.ts';

test.use({ restartsPage: true });

async function expectAccessible(page: Page, what: string): Promise<void> {
  await test.step(what, async () => expect.soft(await findAxeViolations(page), what).toEqual([]));
}

/** Also checks text contrast in the dark theme. contrast.spec.ts covers whole modes in both themes. */
async function expectAccessibleInDark(page: Page, what: string): Promise<void> {
  await expectAccessible(page, what);
  await setTheme(page, 'dark');
  await test.step(`${what}, dark`, async () =>
    expect.soft(await findLowContrastText(page, 4.5), `${what}, dark`).toEqual([]));
  await setTheme(page, 'light');
}

const TARGETS: readonly [what: string, atMs: number, thing: PageTarget][] = [
  ['a message selected', LEADER_ELECTED_MS, messageTarget(1, 3)],
  ['a link selected', LEADER_ELECTED_MS, linkTarget(3, 4)],
  ['the leader selected', 400, serverTarget(1)],
  ['an entry selected', 400, entryTarget(2, 2, 1)],
  ['a client selected', 400, { kind: 'client', id: 101 }],
];

/** The dialogs that open from a menu, and how to open each. */
const DIALOGS: readonly (readonly [string, string])[] = [
  ['partition', en.menus.partition],
  ['settings', en.menus.settings],
  ['picture', en.menus.picture],
  ['keys', en.menus.help],
  ['command', en.menus.sendCommand],
];

test.describe('the page', () => {
  test.use({ viewport: { width: 1366, height: 768 } });

  test('axe finds nothing serious on the first visit and on the page', async ({ page }) => {
    await openFirstVisit(page);
    await page.keyboard.press('Space');
    await expectAccessibleInDark(page, 'the first visit');
    await openMoment(page, await createMomentLink(defaultScenarioWith(THREE_CLIENT_COMMANDS), LEADER_ELECTED_MS));
    await page.keyboard.press('p');
    await page.getByRole('tab', { name: en.shell.story }).click();
    await page.getByLabel(en.events.search).waitFor();
    await expectAccessibleInDark(page, 'the current event');
    for (const name of [en.shell.code, en.dialogs.breakpoints.title, en.watches.title]) {
      await page.locator('.workbench :is(.tab-list, .workbench-strip)').getByText(name).click();
      await expectAccessibleInDark(page, name);
    }
    const hand = createInputMethod('pointer', page);
    for (const [what, atMs, thing] of sampleCases(TARGETS, 5, 'release')) {
      await openMoment(page, await createMomentLink(defaultScenarioWith(THREE_CLIENT_COMMANDS), atMs));
      await hand.select(thing);
      // The menu lies over the picture, and is checked below.
      if (await page.getByRole('menu').isVisible()) await page.keyboard.press('Escape');
      await runPaletteCommand(page, en.actionBar.showPanel(en.shell.details));
      await expectAccessibleInDark(page, what);
    }
    await page.keyboard.press('n');
    await expect(page.getByRole('heading', { name: en.choices.title })).toBeFocused();
    await expectAccessibleInDark(page, 'choosing the next event');
    await page.locator('[data-server="2"]').first().click({ button: 'right' });
    await page.getByRole('menu').waitFor();
    expect(await findAxeViolationsInBothThemes(page, '[role="menu"]')).toEqual([]);
  });
});

test.describe('dialogs', () => {
  test.use({ viewport: { width: 1366, height: 768 } });

  test('axe finds nothing serious in the dialogs', { tag: '@release' }, async ({ page }) => {
    await openMoment(page, await createMomentLink(defaultScenarioWith(THREE_CLIENT_COMMANDS), LEADER_ELECTED_MS));
    const hand = createInputMethod('pointer', page);
    for (const [what, item] of DIALOGS) {
      await hand.choose('cluster', item);
      await page.getByRole('dialog').waitFor();
      await expectAccessible(page, what);
      await page.keyboard.press('Escape');
    }
    await hand.choose(linkTarget(3, 4), en.menus.editLink);
    await expectAccessible(page, 'link');
    await page.keyboard.press('Escape');
    await hand.choose(messageTarget(1, 3), en.menus.delay);
    await expectAccessible(page, 'delay');
    await page.keyboard.press('Escape');
    await page.keyboard.press('Control+k');
    await page.getByRole('dialog').getByRole('combobox').waitFor();
    await expectAccessible(page, 'palette');
  });
});

test.describe('phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('axe finds nothing serious on a phone, nor where a safety rule is violated', { tag: '@release' }, async ({
    page,
  }) => {
    await openFirstVisit(page);
    await expectAccessible(page, 'the first visit');
    await openMoment(page, await createMomentLink(defaultScenarioWith(THREE_CLIENT_COMMANDS), 400));
    await page.keyboard.press('p');
    await page.getByRole('tablist').waitFor();
    for (const tab of await page.getByRole('tab').all()) {
      await tab.tap();
      await expectAccessible(page, (await tab.textContent()) ?? '');
    }
    await openMoment(
      page,
      await createMomentLink(defaultScenarioWith([], { broken: ['replyBeforeDurable'], disks: { writeMs: 5 } }), 200),
    );
    await expectAccessible(page, 'a violated safety rule');
  });
});
