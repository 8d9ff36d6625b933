import type { Page } from '@playwright/test';
import { en } from '../../src/texts/en/index.ts';
import { expect } from './fixture.ts';

type Group = keyof typeof en.dialogs.settings.brokenGroups;

/** Takes something from the palette, by its words. */
export async function runPaletteCommand(page: Page, label: string): Promise<void> {
  await page.keyboard.press('Control+k');
  await expect(page.getByRole('dialog').getByRole('combobox')).toBeFocused();
  await page.keyboard.type(label.replace('…', ''));
  await expect(page.getByRole('dialog').getByRole('option', { selected: true })).toContainText(label);
  await page.keyboard.press('Enter');
}

/** Lets the page look for a run in which a rule does harm when it is broken. `group`: under which heading it stands. */
export async function startCounterexampleSearch(page: Page, rule: string, group: Group = 'elections'): Promise<void> {
  await runPaletteCommand(page, en.menus.settings);
  await page.locator('summary', { hasText: en.dialogs.settings.brokenGroups[group] }).press('Enter');
  await page.getByRole('button', { name: en.findRun.buttonHarmFor(rule) }).press('Enter');
}
