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

const { branches, dialogs, inspector, order, summary, transport, whyNot } = en;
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
  await page.keyboard.press('p');
  await page.getByRole('tab', { name: quotedInDoc(en.shell.events) }).click();
  await page
    .getByRole('combobox', { name: transport.jumpTo })
    .selectOption({ label: quotedInDoc(en.events.by(transport.kinds.violation)) });
  for (const step of [91, 111, 120, 125]) {
    await page.getByRole('button', { name: NEXT_BROKEN }).click();
    await expect.poll(() => getCursorStep(page)).toBe(step);
  }
  await expect(headline(page)).toContainText(quotedInDoc('“State Machine Safety” is broken at event 125'));
  await expect(headline(page)).toContainText(quotedInDoc('S5 applies y as entry 2, where S1 has applied x.'));
  await picture(page, '1-symptom');
  await panel(page)
    .getByRole('button', { name: quotedInDoc(order.keep) })
    .click();
}

async function backwards(page: Page): Promise<void> {
  await command(page, 'Breakpoints');
  await page.getByLabel(dialogs.breakpoints.condition).fill(quotedInDoc('S1.lastApplied >= 2'));
  await dialogButton(page, dialogs.breakpoints.add).click();
  await page.keyboard.press('Escape');
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await page.keyboard.press(quotedInDoc('Shift F8').replace(' ', '+'));
  await expect.poll(() => getCursorStep(page)).toBe(91);
  quotedInDoc('event 91');
  await page.getByRole('button', { name: quotedInDoc(en.beat.skip) }).click();
  await expect(panel(page)).toContainText(quotedInDoc('#91 and #125 are concurrent'));
  await panel(page).getByText('are concurrent').scrollIntoViewIfNeeded();
  await picture(page, '2-concurrent');
}

async function chain(page: Page): Promise<void> {
  await panel(page)
    .getByRole('button', { name: new RegExp(`#84\\s*${quotedInDoc('S3 hears from S1')}`) })
    .click();
  await expect.poll(() => getCursorStep(page)).toBe(84);
  await expect(panel(page)).toContainText(quotedInDoc('#84 happened before #125'));
  await expect(panel(page)).toContainText(new RegExp(quotedInDoc('the shortest chain: 1 message'), 'i'));
  await expect(panel(page)).toContainText(order.arrives('S3', 'S5'));
  await page.keyboard.press('Escape');
  for (let step = 84; step < 91; step++) await page.keyboard.press('Shift+ArrowRight');
  await expect.poll(() => getCursorStep(page)).toBe(91);
}

async function onePage(page: Page): Promise<void> {
  await expect(panel(page)).toContainText(
    quotedInDoc('3 of 5 servers store index 2, but the entry is from term 2 and S1 leads term 4.'),
  );
  await panel(page)
    .getByRole('button', { name: quotedInDoc(en.ruleAndSource('commitRule')) })
    .click();
  const view = page.getByRole('region', { name: quotedInDoc(summary.title) }).first();
  await expect(view.locator('.first')).toContainText(quotedInDoc(summary.broken(en.ruleTitle('commitRule'))));
  const places = view.getByRole('region', { name: summary.where });
  await expect(places.getByRole('listitem')).toHaveText([/#91/, /#125/]);
  await picture(page, '3-one-page');
  await page.keyboard.press('s');
  await expect(view).toHaveCount(0);
}

async function whatIf(page: Page): Promise<void> {
  await command(page, 'All what-ifs');
  const crash = page.getByRole('listitem').filter({ hasText: '330.000 ms' });
  await expect(crash).toContainText(quotedInDoc('crash S1'));
  await crash.getByRole('checkbox').uncheck();
  await expect(page.getByRole('dialog')).toContainText(branches.without('crash S1'));
  await picture(page, '4-what-if');
}

async function sideBySide(page: Page): Promise<void> {
  await page
    .getByRole('dialog')
    .getByRole('button', { name: branches.compareName('main') })
    .click();
  quotedInDoc(branches.compare);
  const side = page.getByRole('dialog', { name: branches.side.title });
  await side.getByRole('button', { name: new RegExp(quotedInDoc('They first differ at event 94')) }).click();
  await picture(page, '5-side-by-side');
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toHaveCount(0);
}

/** On the branch without the crash, no invariant is violated after the commit. */
async function noCrash(page: Page): Promise<void> {
  quotedInDoc('State Machine Safety holds, while the commit rule is still broken at event 91');
  await expect.poll(() => getCursorStep(page)).toBe(91);
  await expect(page.locator('.broken-cell')).toHaveCount(1);
  await command(page, NEXT_BROKEN);
  await expect(page.locator('.notice')).toContainText(en.shell.noSuchEventAhead);
}

async function ruleOn(page: Page): Promise<void> {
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
  await test.step('step backwards', () => backwards(page));
  await test.step('follow the shortest causal chain', () => chain(page));
  await test.step('open the rule summary', () => onePage(page));
  await test.step('create a branch', () => whatIf(page));
  await test.step('compare the branches side by side', () => sideBySide(page));
  await test.step('rerun without the crash', () => noCrash(page));
  await test.step('re-enable the rule', () => ruleOn(page));
});
