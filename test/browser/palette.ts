import type { Page } from '@playwright/test';
import { expect } from './fixture.ts';

/** Runs a command from the command palette by its label. */
export async function runPaletteCommand(page: Page, label: string): Promise<void> {
  await page.keyboard.press('Control+k');
  await expect(page.getByRole('dialog').getByRole('combobox')).toBeFocused();
  await page.keyboard.insertText(label.replace('…', ''));
  await expect(page.getByRole('dialog').getByRole('option', { selected: true })).toContainText(label);
  await page.keyboard.press('Enter');
}
