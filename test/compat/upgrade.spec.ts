import { expect, type Page, test } from '@playwright/test';
import { lectures } from '#features/lecture/texts/en/lectures.ts';
import { waitUntilIdle } from '../browser/idle.ts';
import { expectControlled } from '../browser/serve.ts';
import { thinCases } from '../level.ts';
import { buildRelease, CURRENT, RELEASES, releaseFolder, startServer } from './releases.ts';

test.use({ serviceWorkers: 'allow', viewport: { width: 1366, height: 768 } });

/** As all releases that had them wrote them. */
const STORED = {
  'raftlight.answers': '{"first-election":{"1":true}}',
  'raftlight.playlist': 'split-vote,lease',
  'raftlight.scripts': '["# My draft\\nS1 wins"]',
  'raftlight.preferences': '{"theme":"dark","language":null,"singleKeys":true}',
  'raftlight.panels': '{"open":["logs"]}',
  'raftlight.workbench': '{"story":40}',
  'raftlight.rules': '{"win":"votes * 2 > servers"}',
  'raftlight.tasks': '{"three-are-enough":4}',
};

// Every release has a file of its own that starts the app: the first script, or the one that loads it.
const entryScript = (page: Page) => page.locator('script[src^="./assets/"]').first().getAttribute('src');

async function currentEntryScript(url: string): Promise<string | undefined> {
  return /<script[^>]* src="(\.\/assets\/[^"]+)"/.exec(await (await fetch(new URL('./', url))).text())?.[1];
}

const COMMANDS = {
  raftlight: (port: string) => ['--port', port],
  'raftlight class': (port: string) => ['class', '--host', '127.0.0.1', '--port', '0', '--page-port', port],
};

/** Both commands update the page in the same way, so `raftlight class` follows only some releases. */
const RELEASES_BEFORE_CLASS = thinCases(RELEASES.toReversed(), 4);

for (const release of RELEASES) {
  test.describe(release, { tag: '@release' }, () => {
    // One worker runs both tests, so that the release is built once.
    test.describe.configure({ mode: 'default' });
    test.beforeAll(() => {
      test.setTimeout(900_000);
      buildRelease(release, { needsPage: true });
    });

    for (const [name, args] of Object.entries(COMMANDS)) {
      if (name === 'raftlight class' && !RELEASES_BEFORE_CLASS.includes(release)) continue;

      test(`after a visit to the release, ${name} opens the installed page`, async ({ context, page: lecture }) => {
        const old = await startServer(releaseFolder(release), ['--port', '0']);
        const home = new URL('/', old.url).href;
        await lecture.goto(`${home}#/scene/first-election`);
        await expectControlled(lecture);
        await lecture.evaluate((stored) => {
          for (const [key, value] of Object.entries(stored)) localStorage.setItem(key, value);
          document.body.dataset['untouched'] = '';
        }, STORED);
        await old.stop();

        const current = await startServer(CURRENT, args(old.port));
        const page = await context.newPage();
        await page.goto(current.url);
        await waitUntilIdle(page);
        expect(await entryScript(page)).toBe(await currentEntryScript(current.url));
        if (name === 'raftlight class') await expect(page.locator('.class-invitation')).toBeVisible();

        await test.step('progress, playlist and preferences are intact', async () => {
          await page.goto(`${home}#/learn/playlists`);
          await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
          const lists = page.getByRole('listitem', { name: lectures.untitled });
          await expect(lists.locator('ol > li')).toHaveCount(2);
          expect(await page.evaluate(() => Object.fromEntries(Object.entries(localStorage)))).toMatchObject(STORED);
        });

        await test.step('the old tab is not reloaded, and still gets files of its own version', async () => {
          await expectControlled(page);
          await lecture.evaluate(() => location.assign('#/scene/lease'));
          await expect(lecture.locator('.topbar-title')).toContainText(/lease/i);
          await expect(lecture.locator('[data-untouched]')).toHaveCount(1);
        });

        await test.step('without the server, the installed page loads from the cache', async () => {
          const script = await entryScript(page);
          await current.stop();
          await page.reload();
          expect(await entryScript(page)).toBe(script);
        });
      });
    }
  });
}
