import type { Page } from '@playwright/test';
import { formatSceneLink } from '#scenario/links/scene-link.ts';
import { en } from '../english.ts';
import { ANY, patternOf } from '../text-patterns.ts';
import { findAxeViolations } from './axe.ts';
import { expect, test } from './fixture.ts';
import { getCursorPosition, getCursorStep, openPage } from './raftlight.ts';

const { summary } = en;

const summaryPanel = (page: Page) => page.getByRole('region', { name: en.shell.rules });
const clause = (page: Page, label: string) => summaryPanel(page).getByRole('button', { name: label });
const commits = summary.clauses.leaderCommit;

/** The step in which S1 commits an entry of an old term, because the rule that forbids it is broken. */
const COMMIT_STEP = 91;

async function openCommit(page: Page): Promise<void> {
  await openPage(page, '#/scene/old-term-trap/off');
  for (const stop of [-1, 6]) await page.locator('.scrub-stop').nth(stop).dispatchEvent('pointerdown');
  await expect.poll(() => getCursorStep(page)).toBe(COMMIT_STEP);
}

test.describe('on a screen of 1366 by 768', () => {
  test.use({ viewport: { width: 1366, height: 768 } });

  test('the most recently used rule is highlighted and visible', async ({ page }) => {
    await openCommit(page);
    await page.keyboard.press('s');
    await expect(summaryPanel(page)).toBeVisible();
    const view = summaryPanel(page).locator('.summary-page');
    await expect(clause(page, commits)).toBeInViewport({ ratio: 1 });
    const sizes = await view.evaluate((element) =>
      [...element.querySelectorAll('button, button *')].map((label) => parseFloat(getComputedStyle(label).fontSize)),
    );
    expect(Math.min(...sizes)).toBeGreaterThanOrEqual(12);
    const low = await view.evaluate(
      (element) =>
        [...element.querySelectorAll('button')].filter((button) => button.getBoundingClientRect().height < 28).length,
    );
    expect(low).toBe(0);
    await expect(summaryPanel(page).locator('.first')).toContainText(commits);
    await expect(clause(page, commits)).toHaveAccessibleName(
      new RegExp(`${summary.broken(en.ruleTitle('commitRule'))}.*${summary.now}.*${summary.timesSpoken(2)}`),
    );
    await expect(clause(page, summary.clauses.appendNew)).not.toHaveAccessibleName(new RegExp(summary.now));
    await expect(clause(page, summary.clauses.allDisk)).toHaveAccessibleName(new RegExp(summary.timesSpoken(0)));
    await page.keyboard.press('Shift+ArrowLeft');
    await expect(clause(page, commits)).not.toHaveAccessibleName(new RegExp(summary.now));
    await page.keyboard.press('s');
    await expect(summaryPanel(page)).toHaveCount(0);
  });

  test('a rule lists links to its uses, and leads to Details', { tag: '@release' }, async ({ page }) => {
    await openCommit(page);
    await page.keyboard.press('p');
    await page.getByRole('tab', { name: en.shell.code }).click();
    const chip = page.getByRole('button', { name: 'Commit rule, §5.3, §5.4.2' });
    await chip.click();
    const places = summaryPanel(page).getByRole('region', { name: summary.where });
    await expect(places).toContainText(summary.places(2, 1, 2));
    await expect(places.getByRole('listitem')).toHaveCount(2);
    await expect(summaryPanel(page).locator('.chosen')).toContainText(commits);
    await places.getByRole('listitem').nth(1).getByRole('button').click();
    await expect.poll(() => getCursorStep(page)).not.toBe(COMMIT_STEP);
    await places.getByRole('listitem').nth(0).getByRole('button').click();
    await expect.poll(() => getCursorStep(page)).toBe(COMMIT_STEP);
    await places.getByRole('button', { name: summary.toInspector }).click();
    await expect(chip).toBeVisible();
    await chip.click();
    await places.getByRole('button', { name: summary.closePlaces }).click();
    await page.keyboard.press('Enter');
    await expect(places).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(places).toHaveCount(0);
    await expect(clause(page, commits)).toBeFocused();
  });

  test('Find or do opens it, and axe finds nothing serious', { tag: '@release' }, async ({ page }) => {
    await openCommit(page);
    await page.keyboard.press('Control+k');
    await page.getByRole('combobox').waitFor();
    await page.keyboard.type(en.menus.summary);
    await page.keyboard.press('Enter');
    await clause(page, commits).click();
    expect(await findAxeViolations(page)).toEqual([]);
  });

  test('a long run is counted in time slices while the page stays responsive', { tag: '@release' }, async ({
    page,
  }) => {
    const position = { step: 20_000, offsetUs: 0 };
    await openPage(page, formatSceneLink({ scene: 'first-election', variant: null, position, view: {} }));
    await expect.poll(() => getCursorStep(page)).toBe(20_000);
    await page.keyboard.press('s');
    await expect(summaryPanel(page)).toContainText(patternOf(en.summary.counting(ANY)));
    await page.keyboard.press('Shift+ArrowLeft');
    await expect.poll(async () => (await getCursorPosition(page)).step).toBe(19_999);
    await expect(summaryPanel(page)).toContainText(summary.about);
    await expect(clause(page, summary.clauses.leaderIdle)).toHaveAccessibleName(/used \d{4} times/);
  });
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 } });

  test('it has its own tab', { tag: '@release' }, async ({ page }) => {
    await openCommit(page);
    await page.keyboard.press('p');
    await page.getByRole('tab', { name: en.shell.rulesTab }).click();
    await expect(summaryPanel(page)).toBeVisible();
    await page.getByRole('tab', { name: en.shell.details }).click();
    await page.getByRole('button', { name: 'Commit rule, §5.3, §5.4.2' }).click();
    await expect(page.getByRole('tab', { name: en.shell.rulesTab })).toHaveAttribute('aria-selected', 'true');
    await page.keyboard.press('Shift+ArrowRight');
    const places = summaryPanel(page).getByRole('region', { name: summary.where });
    await places.getByRole('button', { name: summary.toInspector }).click();
    await expect(page.getByRole('tab', { name: en.shell.details })).toHaveAttribute('aria-selected', 'true');
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  });
});
