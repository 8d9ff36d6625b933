import type { Page } from '@playwright/test';
import { LECTURE_PLAYLIST } from '#scenario/library/playlist.ts';
import { en } from '#texts/en/index.ts';
import { expect, test } from './fixture.ts';
import { pressUntil, waitUntilIdle } from './idle.ts';
import { createInputMethod } from './input-methods.ts';
import { openPage, openScenePage } from './raftlight.ts';
import { entryTarget, serverTarget } from './targets.ts';

const { quiz } = en;

test.use({ restartsPage: true, viewport: { width: 1366, height: 768 } });

/** Advances from stop to stop until a question is asked. */
async function toQuestion(page: Page, key: string): Promise<void> {
  const isAsking = () => page.evaluate(() => document.documentElement.hasAttribute('data-asking'));
  await pressUntil(page, key, isAsking);
}

/** A key press must never move the focus out of the picture. */
async function expectFocusInPicture(page: Page): Promise<void> {
  await expect(page.locator('.live :focus')).toHaveCount(1);
}

test('a lecture can be presented by keyboard alone: answers, blank screen, pointer, pen and next scene', {
  tag: '@release',
}, async ({ page }) => {
  const hand = createInputMethod('keys', page);
  const heading = page.locator('.headline-main');
  const next = LECTURE_PLAYLIST[LECTURE_PLAYLIST.findIndex(({ id }) => id === 'old-term-trap') + 1];
  await openScenePage(page, '#/scene/old-term-trap?m=stage');
  const answers = page.locator('.answer');
  await toQuestion(page, 'ArrowRight');
  await expect(heading).toHaveText('Can S1 safely commit the entry from term 2 now?');
  for (const key of ['i', 'l']) {
    await page.keyboard.press(key);
    await expect(page.locator('.ink.active')).toHaveCount(1);
    await page.keyboard.press(key);
    await expect(page.locator('.ink.active')).toHaveCount(0);
  }
  await page.keyboard.press('.');
  await expect(page.getByLabel(en.shell.blank)).toBeVisible();
  await page.keyboard.press('PageDown'); // Only restores the picture, without advancing.
  await expect(page.getByLabel(en.shell.blank)).toHaveCount(0);
  await expect(heading).toHaveText('Can S1 safely commit the entry from term 2 now?');
  await hand.press(answers.nth(2));
  await expect(page.locator('.answer.right')).toContainText('No, because S5 could still win');
  const isLast = async () =>
    (await page.locator('.headline').innerText()).includes('all five logs now have the entry from term 3');
  await pressUntil(page, 'PageDown', isLast);
  await pressUntil(page, 'PageDown', () => page.locator('.stop-figure').isVisible());
  await page.keyboard.press('PageDown');
  await expect.poll(() => page.url()).toContain(next?.id);
  await expect(heading).toHaveText(/What is the last index on S1 that can never be replaced/);
  await expect(page.locator('.answers')).toContainText(quiz.tapIndex);
  await page.keyboard.press('PageDown');
  await expect(page.locator('.answers')).toContainText(quiz.index(2));
  await page.keyboard.press('q');
  await expect(page.getByRole('button', { name: en.topbar.share, exact: true })).toBeVisible();
});

test('a scene can be followed by keyboard alone: answers by number or Tab and Enter, and focus is never lost', async ({
  page,
}) => {
  const hand = createInputMethod('keys', page);
  const picture = page.locator('.live');
  await openScenePage(page, '#/scene/old-term-trap');
  const answers = page.locator('.answer');
  await toQuestion(page, 'ArrowRight');
  await page.keyboard.press('2');
  await expect(picture).toContainText(quiz.wrong);
  await hand.press(picture.getByRole('button', { name: quiz.again }));
  await expect(answers).toHaveCount(4);
  await expectFocusInPicture(page);
  await hand.press(answers.nth(2));
  await expect(picture).toContainText(quiz.right);
  await expectFocusInPicture(page);
  const way = page.locator('.headline-next');
  await hand.press(way);
  await expect(picture).toContainText('S5 is back. S5 cannot win term 4');
  await expect(way).toBeFocused();
});

test('a question that is answered in the picture can be answered by keyboard', { tag: '@release' }, async ({
  page,
}) => {
  const hand = createInputMethod('keys', page);
  const picture = page.locator('.live');
  await openScenePage(page, '#/scene/who-could-win');
  await toQuestion(page, 'ArrowRight');
  for (const id of [1, 3, 4]) {
    await hand.select(serverTarget(id));
    await expect(picture.getByRole('button', { name: `S${id}`, exact: true, pressed: true })).toBeVisible();
  }
  await hand.press(picture.getByRole('button', { name: quiz.commit }));
  await expect(picture).toContainText(quiz.right);
  await expectFocusInPicture(page);
  await openScenePage(page, '#/scene/safe-to-apply');
  await toQuestion(page, 'ArrowRight');
  await hand.select(entryTarget(1, 2, 1));
  await expect(picture.getByRole('button', { name: quiz.index(2), pressed: true })).toBeVisible();
  await hand.press(picture.getByRole('button', { name: quiz.commit }));
  await expect(picture).toContainText(quiz.right);
});

test('Enter and Esc belong to an input method while it composes', { tag: '@fresh' }, async ({ page }) => {
  await openPage(page, '#/run?at=300ms');
  const session = await page.context().newCDPSession(page);
  const pressWhileComposing = async (text: string, key: string): Promise<void> => {
    await session.send('Input.imeSetComposition', { text, selectionStart: text.length, selectionEnd: text.length });
    await session.send('Input.dispatchKeyEvent', { type: 'rawKeyDown', key, windowsVirtualKeyCode: 229 });
    await session.send('Input.insertText', { text });
    await waitUntilIdle(page);
  };

  const field = page.getByRole('textbox', { name: en.actionBar.field });
  await field.fill('k=');
  await pressWhileComposing('ni', 'Escape');
  await expect(field).toHaveValue('k=ni');

  const palette = page.getByRole('dialog', { name: en.palette.title });
  await page.keyboard.press('Control+k');
  await expect(palette.getByRole('combobox')).toBeFocused();
  await pressWhileComposing('crash', 'Enter');
  await expect(palette).toBeVisible();
  await page.keyboard.press('Enter');
  await expect(palette).toBeHidden();
});

test('Esc closes a popup first, and then leaves its page', async ({ page }) => {
  await page.goto('./#/teach');
  await waitUntilIdle(page);
  const opener = page.locator('main.place [popovertarget]').last();
  await opener.click();
  await expect(page.locator(':popover-open')).toBeVisible();

  await page.keyboard.press('Escape');
  await expect(page.locator(':popover-open')).toBeHidden();
  await expect(opener).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(opener).toBeHidden();
});

test('the error about a typed command leaves all buttons in sight', async ({ page }) => {
  await openPage(page, '#/run?at=300ms');
  const buttons = page.locator('.live-foot button:visible');
  const count = await buttons.count();
  await page.getByRole('textbox', { name: en.actionBar.field }).fill('good morning');
  await page.keyboard.press('Enter');

  const error = page.getByRole('alert');
  await expect(error).toBeInViewport({ ratio: 1 });
  await expect(buttons).toHaveCount(count);
  const bottom = await error.evaluate((element) => element.getBoundingClientRect().bottom);
  expect((await buttons.first().boundingBox())?.y).toBeGreaterThanOrEqual(bottom);
});
