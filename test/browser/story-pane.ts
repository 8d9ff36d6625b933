import type { Locator, Page } from '@playwright/test';
import { en } from '../english.ts';

/** Locators for the debugger's story. */

/** Where to click a row. Its middle may lie under a lane. */
export const ON_SENTENCE = { x: 400, y: 16 };

export function locateRow(page: Page | Locator, sentence: string | RegExp): Locator {
  return page.locator('.story-rows').getByRole('button', { name: sentence });
}

/** A tick, diamond or tag, by the title of its event. */
export function locateMark(page: Page, title: string): Locator {
  return page.getByRole('button', { name: en.workbench.change(title) });
}

export function listRowSentences(page: Page | Locator): Promise<string[]> {
  return page.locator('.story-row').evaluateAll((rows) => rows.map((row) => row.ariaLabel ?? ''));
}

/** Drags an element up or down to a height in the viewport, and scrolls the story by some px on the way. */
export async function dragTo(page: Page, handle: Locator, y: number, scroll = 0): Promise<void> {
  await handle.hover();
  const x = (await handle.boundingBox())?.x ?? 0;
  await page.mouse.down();
  await page.mouse.move(x, y - 1, { steps: 4 });
  await page.locator('.story-scroll').evaluate((element, by) => element.scrollBy(0, by), scroll);
  await page.mouse.move(x, y);
  await page.mouse.up();
}
