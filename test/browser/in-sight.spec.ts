import { expect, test } from './fixture.ts';
import { waitUntilIdle } from './idle.ts';
import { openPage } from './raftlight.ts';

/** The ring and the table each leave out what the other says, so neither may count on a value that the other lacks. */

test.use({ restartsPage: true });

const SIZES = [
  [320, 568],
  [360, 740],
  [844, 390],
  [768, 1024],
  [1024, 600],
  [1366, 650],
  [1920, 1080],
] as const;

for (const servers of [3, 5, 9]) {
  test(`free play shows the term, log and commitIndex of ${servers} servers at every size`, async ({ page }) => {
    await openPage(page, `#/run?servers=${servers}&do=set-x-1@500ms,set-y-2@700ms&at=725ms`);

    for (const [width, height] of SIZES) {
      await page.setViewportSize({ width, height });
      await waitUntilIdle(page);
      const countShown = () =>
        page.evaluate(() => {
          const count = (selector: string): number => document.querySelectorAll(selector).length;
          return {
            terms: Math.max(count('.server-term'), count('.column-term')),
            // On the smallest screens, the table is a tab of its own.
            logs: count('.log-table') === 0 ? null : count('[data-entry="1 1"]'),
            commitIndexes: count('.log-table') === 0 ? null : count('.column-commitIndex'),
            hasMessages: count('.message') > 0,
          };
        });
      const isTableATab = height < 600 && (width < 560 || (height < 440 && servers > 5));
      const inTable = isTableATab ? null : servers;
      await expect.poll(countShown, { message: `at ${width}x${height}`, timeout: 5000 }).toMatchObject({
        logs: inTable,
        commitIndexes: inTable,
        hasMessages: true,
        ...(inTable && { terms: servers }),
      });
    }
  });
}
