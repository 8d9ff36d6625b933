import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { en } from '../../src/texts/en/index.ts';
import { saveDocScreenshot } from './doc-picture.ts';
import { expect, test } from './fixture.ts';
import { createInputMethod } from './input-methods.ts';
import { getCursorStep, openPage } from './raftlight.ts';
import { entryTarget } from './targets.ts';

/**
 * Follows the walkthrough in docs/debugging.md, using the keys and labels that it names. With PICTURES set, also
 * regenerates its screenshots: `npm run more -- manual-pictures`.
 */

const { branches, dialogs, inspector, transport, whyNot } = en;
const NEXT_BROKEN = transport.jumpNext(transport.kinds.violation);
const text = readFileSync('docs/debugging.md', 'utf8');

test.use({ viewport: { width: 1366, height: 768 } });

/** Asserts that the document contains this text verbatim, and returns it. */
function quotedInDoc(words: string): string {
  expect(text.replace(/\s+/g, ' '), `docs/debugging.md says “${words}”`).toContain(words);
  return words;
}

async function picture(page: Page, name: string): Promise<void> {
  expect(text).toContain(`](debugging/${name}.webp)`);
  await saveDocScreenshot(page, `docs/debugging/${name}.webp`);
}

const panel = (page: Page) => page.getByRole('complementary', { name: inspector.region });
const headline = (page: Page) => page.locator('.headline');
const dialogButton = (page: Page, name: string) => page.getByRole('dialog').getByRole('button', { name, exact: true });

async function command(page: Page, words: string): Promise<void> {
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').waitFor();
  await page.keyboard.type(quotedInDoc(words));
  await page.keyboard.press('Enter');
}

async function symptom(page: Page): Promise<void> {
  await openPage(page, quotedInDoc('#/scene/old-term-trap/off'));
  await command(page, 'Breakpoints');
  await expect(page.getByLabel(dialogs.breakpoints.condition)).toBeFocused();
  await page.keyboard.type(quotedInDoc('broken(I5)'));
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: dialogs.breakpoints.forward }).click();
  await expect.poll(() => getCursorStep(page)).toBe(125);
  await expect(headline(page)).toContainText(quotedInDoc('“State Machine Safety” is broken at event 125'));
  await expect(headline(page)).toContainText(quotedInDoc('S5 applies y as entry 2, where S1 has applied x.'));
  await expect(wrongCommit(page)).toBeVisible();
  await picture(page, '1-symptom');
}

const wrongCommit = (page: Page) => panel(page).getByRole('button', { name: /^#91 .*against Raft/ });

async function cause(page: Page): Promise<void> {
  await wrongCommit(page).click();
  await expect.poll(() => getCursorStep(page)).toBe(91);
  await page.getByRole('button', { name: quotedInDoc(en.scenePlayback.skip) }).click();
  await expect(page.locator('.handler-wrong')).toContainText(quotedInDoc('entryTerm 2 < currentTerm 4'));
  await picture(page, '2-cause');
}

async function whatIf(page: Page): Promise<void> {
  await page.getByRole('tab', { name: quotedInDoc(en.workbench.whatIfs) }).click();
  const crash = page.getByRole('listitem').filter({ hasText: '330 ms' });
  await expect(crash).toContainText(quotedInDoc('crash S1'));
  await crash.getByRole('checkbox').uncheck();
  await expect(page.getByRole('tabpanel')).toContainText(branches.without('crash S1'));
  await picture(page, '4-what-if');
}

async function sideBySide(page: Page): Promise<void> {
  await page.getByRole('button', { name: branches.compareName('main') }).click();
  quotedInDoc(branches.compare);
  const side = page.getByRole('region', { name: branches.side.title });
  await side.getByRole('button', { name: new RegExp(quotedInDoc('They first differ at event 94')) }).click();
  await picture(page, '5-side-by-side');
  await side.getByRole('button', { name: branches.side.close }).click();
  await expect(side).toHaveCount(0);
}

/** On the branch without the crash, no invariant is violated after the commit. */
async function noCrash(page: Page): Promise<void> {
  quotedInDoc('State Machine Safety holds, while the commit rule is still broken at event 91');
  await command(page, '91');
  await expect.poll(() => getCursorStep(page)).toBe(91);
  await expect(page.locator('.broken-cell')).toHaveCount(1);
  await command(page, NEXT_BROKEN);
  await expect(page.locator('.notice')).toContainText(en.shell.noSuchEventAhead);
}

async function ruleOn(page: Page): Promise<void> {
  quotedInDoc('Press O to return to the run with the crash');
  await page.keyboard.press('o');
  await command(page, 'Cluster settings');
  await page.getByRole('checkbox', { name: new RegExp(quotedInDoc(en.brokenRules.commitOldTerm)) }).uncheck();
  await dialogButton(page, quotedInDoc(dialogs.settings.apply)).click();
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await command(page, NEXT_BROKEN);
  await expect(page.locator('.notice')).toContainText(en.shell.noSuchEventAhead);
  await command(page, '91');
  await expect.poll(() => getCursorStep(page)).toBe(91);
  await expect(page.locator('.log-cell.uncommitted[data-entry="2 2"]')).toHaveCount(3);
  await createInputMethod('pointer', page).select(entryTarget(1, 2, 2));
  await page.keyboard.press('w');
  const answer = page.getByRole('region', { name: whyNot.region });
  await expect(answer).toContainText(quotedInDoc('As far as S1 knows, 1 of 5 voters store index 3, and 3 are needed.'));
  await expect(answer).toContainText(quotedInDoc(en.ruleAndSource('olderTermEntries')));
  await picture(page, '6-why-not');
}

test('the bug hunt in docs/debugging.md works as documented', async ({ page }) => {
  await test.step('find the symptom', () => symptom(page));
  await test.step('go to the cause', () => cause(page));
  await test.step('create a branch', () => whatIf(page));
  await test.step('compare the branches side by side', () => sideBySide(page));
  await test.step('rerun without the crash', () => noCrash(page));
  await test.step('re-enable the rule', () => ruleOn(page));
});
