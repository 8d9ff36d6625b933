import type { Page } from '@playwright/test';
import { runPaletteCommand } from '../../browser/palette.ts';
import { en } from './texts.ts';

type Group = keyof typeof en.dialogs.settings.brokenGroups;

/** Opens the demonstration of a broken rule from the settings. `group` is the rule's heading there. */
export async function showWhatGoesWrong(page: Page, rule: string, group: Group = 'elections'): Promise<void> {
  await runPaletteCommand(page, en.menus.settings);
  await page.locator('summary', { hasText: en.dialogs.settings.brokenGroups[group] }).press('Enter');
  await page.getByRole('button', { name: en.findRun.buttonHarmFor(rule) }).press('Enter');
}

/** Starts the search for a run in which breaking a rule causes harm. */
export async function startCounterexampleSearch(page: Page, rule: string): Promise<void> {
  await showWhatGoesWrong(page, rule);
  await page.getByRole('button', { name: en.findRun.demonstration.search }).press('Enter');
}
