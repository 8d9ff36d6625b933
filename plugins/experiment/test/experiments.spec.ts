import { readFileSync } from 'node:fs';
import { findAxeViolationsInBothThemes } from '../../../test/browser/axe.ts';
import { expect, test } from '../../../test/browser/fixture.ts';
import { createMomentLink, defaultScenarioWith } from '../../../test/browser/moments.ts';
import { runPaletteCommand } from '../../../test/browser/palette.ts';
import { openMoment } from '../../../test/browser/raftlight.ts';
import { patternOf } from '../../../test/text-patterns.ts';
import { en } from './texts.ts';

test('an experiment runs in the background, and can be exported', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await openMoment(page, await createMomentLink(defaultScenarioWith(), 400));
  await runPaletteCommand(page, en.topbar.places.experiment);
  const place = page.getByRole('main');
  await expect(place).toContainText(patternOf(en.experiments.recommended, { low: /\d+/, high: /\d+/ }));
  await place.getByRole('button', { name: en.experiments.measures.newLeader, exact: true }).click();
  await place.getByLabel(en.experiments.cluster).selectOption(en.experiments.networks.threeRegions);
  await place.getByLabel(en.experiments.values).fill('500, 1000');
  await place.getByLabel(en.experiments.runs).fill('40');
  await place.getByRole('button', { name: en.experiments.start, exact: true }).click();
  await expect(place.getByRole('button', { name: en.experiments.stop })).toHaveCount(0);
  await expect(place.locator('svg[role="img"]')).toContainText(`${en.experiments.settings.timeoutMs}:`);

  expect(await findAxeViolationsInBothThemes(page, 'main')).toEqual([]);

  const saving = page.waitForEvent('download');
  await place.getByRole('button', { name: en.experiments.saveCsv }).click();
  const rows = readFileSync(await (await saving).path(), 'utf8')
    .trim()
    .split('\r\n');
  expect(rows).toHaveLength(1 + 2 * 40);

  await place.getByRole('button', { name: en.experiments.copyLink }).click();
  await expect(page.getByText(en.playlists.copied)).toBeVisible();
  const other = await context.newPage();
  await other.goto(await page.evaluate(() => navigator.clipboard.readText()));
  const opened = other.getByRole('main');
  await expect(opened.locator('h1')).toHaveText(en.experiments.measures.newLeader);
  await expect(opened.getByLabel(en.experiments.values)).toHaveValue('500, 1000');
  await opened.getByText(en.experiments.table).click();
  await expect(opened.getByRole('row')).toHaveCount(3);
});
