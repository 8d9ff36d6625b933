import type { Page } from '@playwright/test';
import { en } from '../../src/texts/en/index.ts';
import { expect } from './fixture.ts';

type Group = keyof typeof en.dialogs.settings.brokenGroups;

/** Runs a command from the command palette by its label. */
export async function runPaletteCommand(page: Page, label: string): Promise<void> {
  await page.keyboard.press('Control+k');
  await expect(page.getByRole('dialog').getByRole('combobox')).toBeFocused();
  await page.keyboard.type(label.replace('…', ''));
  await expect(page.getByRole('dialog').getByRole('option', { selected: true })).toContainText(label);
  await page.keyboard.press('Enter');
}

/** Starts the search for a run in which breaking a rule causes harm. `group` is the rule's heading in the settings. */
export async function startCounterexampleSearch(page: Page, rule: string, group: Group = 'elections'): Promise<void> {
  await runPaletteCommand(page, en.menus.settings);
  await page.locator('summary', { hasText: en.dialogs.settings.brokenGroups[group] }).press('Enter');
  await page.getByRole('button', { name: en.findRun.buttonHarmFor(rule) }).press('Enter');
}
