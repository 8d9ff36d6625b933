import type { Frame, Page } from '@playwright/test';
import { expect } from './fixture.ts';

/** Runs in the page. A render can start more work, so the signal must stay off while the task queue drains twice. */
async function staysIdle(): Promise<boolean> {
  for (let round = 0; round < 2; round++) {
    await new Promise((resolve) => requestIdleCallback(resolve, { timeout: 100 }));
    if (document.documentElement.hasAttribute('data-busy')) return false;
  }
  return true;
}

/** Waits until the page has started, and neither loads nor computes anything (src/page/shell/busy-signal.ts). */
export async function waitUntilIdle(page: Page | Frame): Promise<void> {
  // Unlike `evaluate` alone, this outlasts a reload.
  const expectIdle = async () => expect(await page.evaluate(staysIdle), 'whether the page is idle').toBe(true);
  await expect(expectIdle).toPass({ intervals: [20], timeout: 60_000 });
}

const MAX_PRESSES = 60;

/**
 * Presses a key until `hasArrived` is true, and lets each press take effect before the next. Use it with reduced motion,
 * where a press jumps to its target.
 */
export async function pressUntil(page: Page, key: string, hasArrived: () => Promise<boolean>): Promise<void> {
  await waitUntilIdle(page);
  for (let presses = 0; !(await hasArrived()); presses++) {
    expect(presses, `presses of ${key}`).toBeLessThan(MAX_PRESSES);
    await page.keyboard.press(key);
    await waitUntilIdle(page);
  }
}
