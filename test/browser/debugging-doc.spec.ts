import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { en } from '#texts/en/index.ts';
import { fillTemplate } from '#texts/template.ts';
import { anyOf, patternOf } from '../text-patterns.ts';
import { saveDocScreenshot } from './doc-picture.ts';
import { expect, test } from './fixture.ts';
import { getCursorStep, openPage } from './raftlight.ts';
import { locateMark, locateRow, ON_SENTENCE } from './story-pane.ts';

/**
 * Follows the walkthrough in docs/guides/debugging.md, using the keys and labels that it names. With PICTURES set, also
 * regenerates its screenshots: `npm run more -- manual-pictures`.
 */

const { branches, dialogs, menus, transport } = en;
const NEXT_BROKEN = transport.jumpNext(transport.kinds.violation);
const text = readFileSync('docs/guides/debugging.md', 'utf8');

test.use({ viewport: { width: 1366, height: 768 } });

/** Asserts that the document contains this text verbatim, and returns it. */
function quotedInDoc(words: string): string {
  expect(text.replace(/\s+/g, ' '), `docs/guides/debugging.md says “${words}”`).toContain(words);
  return words;
}

async function picture(page: Page, name: string): Promise<void> {
  expect(text).toContain(`](../images/debugging-${name}.webp)`);
  await saveDocScreenshot(page, `docs/images/debugging-${name}.webp`);
}

async function command(page: Page, words: string): Promise<void> {
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').waitFor();
  await page.keyboard.type(quotedInDoc(words));
  await page.keyboard.press('Enter');
}

test('the bug hunt in docs/guides/debugging.md works as documented', { tag: '@release' }, async ({ page }) => {
  await openPage(page, quotedInDoc('#/scene/old-term-trap/off'));
  while ((await page.locator('.notice').count()) === 0) {
    const before = await getCursorStep(page);
    await command(page, NEXT_BROKEN);
    await expect
      .poll(async () => (await getCursorStep(page)) > before || (await page.locator('.notice').count()) > 0)
      .toBe(true);
  }
  await page.keyboard.press('p');

  const cause = locateRow(page, quotedInDoc('Raft would not commit v=x yet'));
  // Only the rows in view are rendered.
  await expect
    .poll(async () => {
      await page.locator('.story-scroll').evaluate((story) => story.scrollBy(0, -100));
      return cause.count();
    })
    .toBe(1);
  await cause.click({ position: ON_SENTENCE });
  await page.locator('.answer').first().click();
  await cause.click({ position: ON_SENTENCE });
  await page.getByRole('tab', { name: en.shell.code }).click();
  await expect(page.locator('.handler-wrong[data-rule]')).toContainText('currentTerm 4 ≠ entryTerm 2');
  await picture(page, '1-cause');

  await page.getByRole('tab', { name: en.shell.story }).click();
  await locateMark(page, fillTemplate(en.eventTitles.Crashed, { who: 'S1' }))
    .last()
    .click();
  await page.getByRole('menuitem', { name: quotedInDoc(menus.switchOff) }).click();
  await page.getByRole('button', { name: quotedInDoc(branches.compare) }).click();
  const side = (name: string) => page.getByRole('region', { name, exact: true });
  await expect(locateRow(side(en.shell.mainBranch), patternOf(en.story.logs.committedErased)).first()).toBeAttached();
  await expect(
    locateRow(
      side(branches.without(fillTemplate(en.actions.crash.sentence, { server: 'S1' }))),
      patternOf(en.story.logs.committedErased),
    ),
  ).toHaveCount(0);
  await picture(page, '2-side-by-side');
  await page.getByRole('button', { name: branches.side.close }).click();

  await command(page, en.dialogs.settings.title);
  await page.getByRole('checkbox', { name: en.brokenRules.commitOldTerm }).uncheck();
  await page.getByRole('button', { name: dialogs.settings.apply }).click();
  await expect(locateRow(page, anyOf(...Object.values(en.story.deviations)))).toHaveCount(0);
  await expect(locateRow(page, patternOf(en.story.logs.withholds.oldTerm))).toBeAttached();
});
