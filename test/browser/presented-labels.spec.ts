import type { Locator } from '@playwright/test';
import { en } from '../english.ts';
import { expect, test } from './fixture.ts';
import { waitUntilIdle } from './idle.ts';
import { runPaletteCommand } from './palette.ts';

test.use({ restartsPage: true });

function isCutOff(locator: Locator): Promise<boolean> {
  return locator.evaluate((element) => element.scrollWidth > element.clientWidth);
}

for (const language of ['en', 'zh']) {
  for (const viewport of [
    { width: 1024, height: 768 },
    { width: 1366, height: 650 },
  ]) {
    test(`a presentation shows the whole label of Crash in ${language}, ${viewport.width} px wide`, async ({
      page,
    }) => {
      await page.setViewportSize(viewport);
      await page.goto(`./#/scene/old-term-trap?stop=7&mode=stage&language=${language}`);
      await page.locator('.action-unfold').click();
      const label = page.locator('.action-servers span').first();
      await expect(label).toContainText('S1');
      await waitUntilIdle(page);

      expect(await isCutOff(label)).toBe(false);
    });
  }
}

test('a 4:3 projector shows the whole of a bug that the lecturer switches on', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await page.goto('./#/scene/old-term-trap?stop=7&mode=stage');
  await waitUntilIdle(page);

  const { settings } = en.dialogs;
  await runPaletteCommand(page, en.menus.settings);
  const isBug = { hasText: en.brokenRules.commitOldTerm };
  await page.locator('details', isBug).last().locator('summary').click();
  await page.locator('.broken-rule', isBug).getByRole('checkbox').check();
  await page.getByRole('button', { name: settings.apply }).click();

  const line = page.locator('.headline-above');
  await expect(line).toContainText(en.brokenRules.commitOldTerm.slice(1));
  expect(await isCutOff(line)).toBe(false);
});
