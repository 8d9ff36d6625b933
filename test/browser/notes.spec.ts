import type { Page } from '@playwright/test';
import { en } from '#texts/en/index.ts';
import { expect, test } from './fixture.ts';
import { waitUntilIdle } from './idle.ts';

const { share } = en.dialogs;
const NOTE = 'Why does S3 not learn of this entry, although the leader has sent it to everybody? '.repeat(4);

/** Returns the link that *Copy link* puts on the clipboard, straight after the last input. */
async function send(page: Page, mark: string): Promise<string> {
  await page.getByRole('button', { name: en.topbar.share, exact: true }).click();
  await page.getByPlaceholder(share.notes.example).fill(NOTE);
  await page.getByLabel(share.notes.marks.choose).selectOption({ label: mark });
  await page.getByRole('button', { name: share.copy }).click();
  await expect(page.getByText(share.copied)).toBeVisible();
  return page.evaluate(() => navigator.clipboard.readText());
}

test.use({ viewport: { width: 1366, height: 768 }, permissions: ['clipboard-read', 'clipboard-write'] });

test('a reply folds its notes on a small screen, and shows the value that it points at', async ({ page }) => {
  await page.goto('./#/run?servers=5&do=set-k-7@400ms,crash-S3@450ms,set-k-8@500ms&at=518ms');
  const question = await send(page, 'S3');
  await page.goto('about:blank');
  await page.goto(question);
  await page.getByRole('button', { name: /^Crash S1/ }).click();
  const reply = await send(page, share.notes.marks.values.commitIndex('S2'));

  for (const [width, height] of [
    [360, 640],
    [844, 340],
    [320, 568],
  ] as const) {
    await page.setViewportSize({ width, height });
    await page.goto('about:blank');
    await page.goto(reply);
    await waitUntilIdle(page);

    await expect(page.locator('.pointed-value')).toBeInViewport({ ratio: 1 });
    await expect(page.getByRole('button', { name: share.notes.reply })).toBeInViewport({ ratio: 1 });
    const partition = page.locator('.action-bar').getByRole('button', { name: /^Partition/ });
    await expect(partition).toBeInViewport({ ratio: 1 });
    await partition.click({ trial: true });

    await page.getByRole('button', { name: share.leadUp.show }).click();
    await expect(page.locator('.note-whole')).toHaveText(NOTE.trim());
    await expect(page.getByRole('list', { name: share.leadUp.show })).toContainText('S3 crashes');
  }
});
