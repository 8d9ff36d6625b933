import type { Locator } from '@playwright/test';
import { expect, test } from './fixture.ts';

test.use({ restartsPage: true });

/** Returns the height of an element in lines of its own text. */
function countLines(element: Locator): Promise<number> {
  return element.evaluate((node) => {
    const lineHeight = Number.parseFloat(getComputedStyle(node).lineHeight);
    return Math.round(node.getBoundingClientRect().height / lineHeight);
  });
}

test('a safety rule’s name has a line of its own', async ({ page }) => {
  await page.goto('#/run?at=400ms');
  await page.locator('button.safety').click();
  await expect(page.locator('.safety-list li b').first()).toHaveCSS('display', 'block');
});

test('the button for the next scene has two lines, whatever the title’s length', async ({ page }) => {
  await page.goto('#/scene/figure-3-3');
  const label = page.locator('.headline-next .next-scene-label');
  await expect(async () => {
    await page.keyboard.press('PageDown');
    expect(await label.isVisible()).toBe(true);
  }).toPass({ intervals: [100] });

  await expect(label).toContainText('Figure 3.4');
  expect(await countLines(label)).toBe(2);
});
