import type { Page } from '@playwright/test';
import { en } from '#texts/en/index.ts';
import { ANY, startingWith } from '../text-patterns.ts';
import { expect } from './fixture.ts';
import { runPaletteCommand } from './palette.ts';
import { openPage } from './raftlight.ts';

const { branches, dialogs, menus } = en;

export async function compareWithPreVote(page: Page): Promise<void> {
  await openPage(page, '#/run?servers=3&do=crash-S1@500ms&at=900ms');
  await runPaletteCommand(page, menus.settings);
  await page.getByRole('dialog').getByLabel(dialogs.settings.switches.preVote).check();
  await page.getByRole('button', { name: dialogs.settings.apply }).click();
  await page.getByRole('button', { name: branches.compare, exact: true }).click();
  await expect(page.getByRole('button', { name: startingWith(en.branches.side.part(ANY, ANY)) })).toBeVisible();
}
