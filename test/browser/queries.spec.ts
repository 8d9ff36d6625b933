import type { Locator, Page } from '@playwright/test';
import { describeClaimVerdict } from '#texts/describe/query-problems.ts';
import { en } from '../english.ts';
import { findAxeViolationsInBothThemes } from './axe.ts';
import { expect, test } from './fixture.ts';
import { createMomentLink, defaultScenarioWith, THREE_CLIENT_COMMANDS } from './moments.ts';
import { runPaletteCommand } from './palette.ts';
import { getCursorStep, getEventsBetween, openMoment, openScenePage } from './raftlight.ts';

const { claims, dialogs, events, menus } = en;
const labels = dialogs.breakpoints;

test.use({ viewport: { width: 1366, height: 768 } });

async function expectAccessible(page: Page, part: string): Promise<void> {
  expect(await findAxeViolationsInBothThemes(page, part)).toEqual([]);
}

async function tabTo(page: Page, target: Locator, key = 'Tab'): Promise<void> {
  for (let presses = 0; presses < 60; presses++) {
    if (await target.evaluate((node) => node === document.activeElement)) return;
    await page.keyboard.press(key);
  }
  throw new Error('Tab does not lead there');
}

async function stepsOf(page: Page, type: string, last: number): Promise<number[]> {
  const lines = await getEventsBetween(page, 0, last);
  return lines.filter((line) => line.type === type).map(({ step }) => step);
}

test('breakpoints and properties work by keyboard and pass axe', { tag: '@release' }, async ({ page }) => {
  await openMoment(page, await createMomentLink(defaultScenarioWith(THREE_CLIENT_COMMANDS), 400));
  await page.keyboard.press('p');
  const last = await getCursorStep(page);
  const votes = await stepsOf(page, 'VoteDecided', last);
  expect(votes.length).toBeGreaterThan(2);

  await runPaletteCommand(page, menus.breakpoints);
  await expect(page.getByLabel(labels.condition)).toBeFocused();
  await page.keyboard.type('event.type == "VoteDecied"');
  await expect(page.locator('mark')).toHaveText('"VoteDecied"');
  await page.keyboard.press('Control+a');
  await page.keyboard.type('event.type == "VoteDecided"');
  await page.keyboard.press('Enter');
  await expect(page.getByText(labels.count(votes.length))).toBeVisible();
  await tabTo(page, page.getByRole('spinbutton'));
  await page.keyboard.press('Control+a');
  await page.keyboard.type('3');
  await expectAccessible(page, '.list-pane');
  await tabTo(page, page.getByRole('button', { name: new RegExp(`^#${votes[0]} `) }));
  await page.keyboard.press('Enter');
  await expect.poll(() => getCursorStep(page)).toBe(votes[0]);
  await page.keyboard.press('F8');
  await expect.poll(() => getCursorStep(page)).toBe(votes[2]);

  await runPaletteCommand(page, menus.properties);
  await expect(page.getByLabel(claims.condition)).toBeFocused();
  const source = 'sometimes any(role == "leader")';
  await page.keyboard.type(source);
  await page.keyboard.press('Enter');
  const seen = (await getEventsBetween(page, 0, last)).find(
    ({ type, to }) => type === 'RoleChanged' && to === 'leader',
  );
  const said = describeClaimVerdict({ type: 'seen', step: seen?.step ?? 0 }, en);
  const verdict = page.getByRole('button', { name: claims.toVerdict(source, said) });
  await tabTo(page, verdict);
  await expectAccessible(page, '.list-pane');
  await page.keyboard.press('Enter');
  await expect.poll(() => getCursorStep(page)).toBe(seen?.step);
  await expect(page.getByRole('region', { name: claims.title })).toContainText(said);
  await page.getByRole('tab', { name: en.shell.spaceTime }).click();
  await expect(page.locator('.st-claims .claim-marks')).toHaveAttribute('d', /^M/);
  await expectAccessible(page, '.event-card');
});

test('events are searched and highlighted by keyboard, and pass axe', { tag: '@release' }, async ({ page }) => {
  await openMoment(page, await createMomentLink(defaultScenarioWith(THREE_CLIENT_COMMANDS), 900));
  await page.keyboard.press('p');
  const last = await getCursorStep(page);
  const votes = await stepsOf(page, 'VoteDecided', last);
  await page.keyboard.press('e');
  const field = page.getByRole('combobox', { name: events.search });
  await expect(field).toBeFocused();
  await page.keyboard.type('event.type == "VoteDecided"');
  await expect(page.getByText(events.found(votes.length))).toBeVisible();
  await expectAccessible(page, '.story-pane');
  await page.keyboard.press('Enter');
  await expect.poll(() => getCursorStep(page)).toBe(votes[0]);
  await page.keyboard.press('Escape');
  await tabTo(page, page.locator('.story-scroll'));

  // The hit is already selected and highlighted. L deselects it, and then selects it again.
  await expect(page.locator('.server-node.in-past').first()).toBeVisible();
  await page.keyboard.press('l');
  await expect(page.locator('.server-node.in-past')).toHaveCount(0);
  await page.keyboard.press('l');
  await expect(page.locator('.server-node.in-past').first()).toBeVisible();
  await expect(page.locator('.row-label.in-future').first()).toBeVisible();
  await page.getByRole('tab', { name: en.shell.spaceTime }).click();
  await expect(page.locator('.st-cone-future')).toHaveCount(1);
  await expectAccessible(page, '.event-card');
  await page.keyboard.press('F10');
  await page.keyboard.press('Shift+F11');
  await runPaletteCommand(page, menus.watches);
  await expect(page.getByLabel(en.watches.condition, { exact: true })).toBeFocused();
  await expectAccessible(page, '.list-pane');
});

test('two inputs lead to the first event at which two logs differ', { tag: '@release' }, async ({ page }) => {
  await openScenePage(page, '#/scene/two-leaders');
  await page.keyboard.press('p');
  await runPaletteCommand(page, en.logs.toDifference);
  await expect(page.locator('.log-cell.selected')).toHaveAttribute('data-entry', '2 2');
  await expect(page.locator('.notice')).toContainText(en.logs.differSince(await getCursorStep(page), 2, 'S1', 'S3'));
  await page.keyboard.press('Shift+ArrowLeft');
  await expect(page.locator('.log-table [data-entry="2 2"]')).toHaveCount(0);
  await page.keyboard.press('e');
  await page.getByRole('combobox', { name: events.search }).fill('logsDiffer');
  await expect(page.getByText(events.found(1))).toBeVisible();
});
