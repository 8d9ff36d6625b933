import { readFileSync } from 'node:fs';
import { en } from '../english.ts';
import { saveDocScreenshot } from './doc-picture.ts';
import { expect, test } from './fixture.ts';
import { openScenePage } from './raftlight.ts';

/**
 * Follows the walkthrough in docs/guides/debugging.md, using the labels that it names. With PICTURES set, also
 * regenerates its screenshot: `npm run more -- manual-pictures`.
 */

const text = readFileSync('docs/guides/debugging.md', 'utf8');

test.use({ viewport: { width: 1366, height: 768 } });

/** Asserts that the document contains this text verbatim, and returns it. */
function quotedInDoc(words: string): string {
  expect(text.replace(/\s+/g, ' '), `docs/guides/debugging.md says “${words}”`).toContain(words);
  return words;
}

test('the lost write and the stale read of docs/guides/debugging.md', { tag: '@release' }, async ({ page }) => {
  const click = (name: string) => page.getByRole('button', { name: quotedInDoc(name), exact: true }).click();
  const hash = /`(#\/run\?reads=local.*?)`/.exec(text)?.[1] ?? '';

  await openScenePage(page, hash);
  await expect(page.getByRole('button', { name: quotedInDoc('All 4') })).toBeVisible();
  await page.getByRole('button', { name: /sent x=8/ }).click();
  await expect(page.getByRole('dialog')).toContainText(quotedInDoc('2 of 5 servers'));
  await expect(page.getByRole('button', { name: quotedInDoc('Share these 6 steps') })).toBeVisible();
  await page.keyboard.press('Escape');

  await page.getByRole('button', { name: /sent “get x”.*stale/ }).click();
  await click(en.requestCard.code);
  await expect(page.locator('.code-path')).toContainText('on LocalRead');

  await openScenePage(page, hash.replace('reads=local', quotedInDoc('reads=readIndex')));
  await expect(page.getByRole('button', { name: /sent “get x”/ })).not.toHaveAccessibleName(/“7”/);
});

test('the bug hunt in docs/guides/debugging.md works as documented', { tag: '@release' }, async ({ page }) => {
  const click = (name: string) => page.getByRole('button', { name: quotedInDoc(name), exact: true }).click();

  await openScenePage(page, '#/run?at=1ms');
  await page.getByRole('link', { name: quotedInDoc('Learn'), exact: true }).click();
  await page.getByText(quotedInDoc('Find a bug from its symptom')).first().click();
  await page.locator('.place :is(input, textarea)').fill(quotedInDoc('heartbeat commits a write'));
  await page.getByText(quotedInDoc(en.brokenRules.matchWholeLog)).click();

  await click(en.listing.debug);
  await expect(page.locator('[data-row="ack.match"]')).toContainText('0 → 1');
  await page.mouse.move(0, 0);
  await saveDocScreenshot(page, 'docs/images/debugging.webp');

  await page.getByLabel(quotedInDoc(en.listing.search)).fill(quotedInDoc('wins the election'));
  await page.locator('[data-row="count.win"] .code-margin').click();
  await click(en.listing.nextHit);
  await expect(page.locator('.event-card')).toContainText(quotedInDoc('S2 wins'));

  await click(en.actionBar.script);
  const editor = page.getByRole('textbox', { name: en.actionBar.script });
  await editor.getByText(quotedInDoc('break: matchWholeLog')).click({ clickCount: 3 });
  await page.keyboard.press('Backspace');
  await expect(page.locator('[data-change="wrong"]')).toHaveCount(0);
  await editor.getByText(quotedInDoc('S1 sends a heartbeat to S2'), { exact: true }).click();
  await expect(page.locator('.code-path')).toContainText('on AppendEntriesReply');
  await expect(page.locator('.code-path')).not.toContainText('0 → 1');
});
