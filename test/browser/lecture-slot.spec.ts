import type { Locator, Page } from '@playwright/test';
import { author } from '#features/lecture/texts/en/author.ts';
import { lectures } from '#features/lecture/texts/en/lectures.ts';
import { en } from '#texts/en/index.ts';
import { findAxeViolations } from './axe.ts';
import { expect, test } from './fixture.ts';
import { pressUntil, waitUntilIdle } from './idle.ts';
import { getCursorPosition, openPage } from './raftlight.ts';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

test.use({ restartsPage: true, viewport: { width: 1024, height: 768 }, reducedMotion: 'reduce' });

async function overlap(one: Locator, other: Locator): Promise<boolean> {
  const [a, b] = [await one.boundingBox(), await other.boundingBox()];
  if (a === null || b === null) throw new Error('both must be visible');
  const width = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x);
  const height = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y);
  return width > 1 && height > 1;
}

test('a slide fits the screen or is reported, outlasts a reload, and is presented with a clicker', {
  tag: '@fresh',
}, async ({ page }) => {
  const toCode = (lines: number): string =>
    Array.from({ length: lines }, (_, index) => `    ${String(index).padEnd(55, '=')}`).join('\n');
  await page.goto('/#/teach');
  await button(page, lectures.newLecture).click();
  await page.getByRole('button', { name: author.add.slide }).click();
  await expect(page.getByRole('textbox', { name: author.slide.title })).toBeFocused();
  await page.keyboard.type('The rule');
  const text = page.getByRole('textbox', { name: author.slide.text });
  const warning = page.getByText(author.slide.tooLong);

  await text.fill(toCode(30));
  await expect(warning).toBeVisible();
  await page.reload();
  await expect(warning).toBeVisible();
  await text.fill(toCode(14));
  await expect(warning).toBeHidden();
  expect(await findAxeViolations(page)).toEqual([]);

  await button(page, lectures.present).click();
  await page.getByRole('button', { name: en.present.presentation }).click();
  const slide = page.locator('.presentation .slide-page');
  await expect(slide).toContainText('13===');
  await waitUntilIdle(page);
  expect(
    await slide.evaluate((box) => [box.scrollHeight - box.clientHeight, box.scrollWidth - box.clientWidth]),
  ).toEqual([0, 0]);

  await pressUntil(page, 'PageDown', () => page.getByRole('heading', { name: en.presentation.end }).isVisible());
  expect(await findAxeViolations(page)).toEqual([]);
  await page.keyboard.press('PageUp');
  await expect(slide).toBeVisible();
});

test('Again, Pen and Pointer appear with the speed, and the pen can be put down', async ({ page }) => {
  await openPage(page, '#/scene/old-term-trap?stop=3&m=stage');
  const tools = page.locator('.presenter-tools');
  await expect(tools).toHaveCSS('opacity', '0');
  await page.locator('.transport-play').hover();
  await expect(tools).toHaveCSS('opacity', '1');

  const pen = button(page, en.presentation.pen);
  for (const isPressed of ['true', 'false']) {
    await pen.click();
    await expect(pen).toHaveAttribute('aria-pressed', isPressed);
  }

  const stop = await getCursorPosition(page);
  await button(page, en.presentation.again).click();
  expect(await getCursorPosition(page)).toMatchObject({ playing: true });
  await page.keyboard.press('PageDown');
  await expect.poll(() => getCursorPosition(page)).toEqual(stop);
});

test('neither a new speed nor a notice covers the timeline', async ({ page }) => {
  await openPage(page, '#/scene/first-election?stop=2&m=stage');
  const timeline = page.locator('.scrubber');
  await page.keyboard.press(']');
  expect(await overlap(page.locator('.transport-speed'), timeline)).toBe(false);

  // The code is not offered at an open question, and a notice says so.
  await page.keyboard.press('S');
  const notice = page.locator('.notice-area');
  await expect(notice).toBeVisible();
  expect([await overlap(notice, timeline), await overlap(notice, page.locator('.live'))]).toEqual([false, false]);
});
