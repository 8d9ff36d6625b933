import { expect, test } from '@playwright/test';
import { serveStaticFiles } from '../browser/serve.ts';
import { en } from '../english.ts';
import { editCode } from '../languages/code/programs.ts';
import { sampleCases } from '../level.ts';
import { CURRENT } from './releases.ts';

const FAILURES = {
  'a missing file': 'scenario="missing.json"',
  'an invalid scenario': `scenario='{ "raftlight": 1, "servers": 30 }'`,
  'an unknown scene': 'scene="no-such-scene"',
};
const CALLS = {
  'in a problem listener': "cluster.addEventListener('problem', recover, { once: true })",
  'before the failure is known': 'recover()',
};

for (const [failure, attribute] of sampleCases(Object.entries(FAILURES), 3, 'release')) {
  for (const [moment, call] of Object.entries(CALLS)) {
    test(`after ${failure}, open() works ${moment}`, async ({ page }) => {
      const host = await serveStaticFiles(CURRENT, {
        'index.html': `<!doctype html>
          <script type="module" src="lib/element.js"></script>
          <raft-light ${attribute} style="height: 480px"></raft-light>
          <script type="module">
            const cluster = document.querySelector('raft-light');
            function recover() {
              cluster.open({ raftlight: 1, servers: 2 });
              cluster.act({ do: 'crash', server: 'S2' });
            }
            ${call};
          </script>`,
      });
      await page.goto(host.url);
      const frame = page.frameLocator('raft-light iframe');
      await expect(frame.getByRole('button', { name: /^S2, .*crashed/ }).first()).toBeVisible();
      await expect(frame.locator('.server-node')).toHaveCount(2);
      await expect(page.locator('raft-light iframe')).toHaveCSS('opacity', '1');
      await expect(page.getByRole('alert')).toHaveCount(0);
      host.close();
    });
  }
}

test('a script as the scenario shows its last line with the verdict', async ({ page }) => {
  const host = await serveStaticFiles(CURRENT, {
    'index.html': `<!doctype html>
      <script type="module" src="lib/element.js"></script>
      <raft-light scenario="S1 wins\nS2 appends x=1" style="height: 480px"></raft-light>`,
  });
  await page.goto(host.url);
  await expect(page.frameLocator('raft-light iframe').locator('.headline')).toContainText('S2 is not the leader.');
  host.close();
});

test('the element runs the code of its scenario', async ({ page }) => {
  const code = editCode({ 'start.timer': 'currentTerm = 41' });
  const host = await serveStaticFiles(CURRENT, {
    'edited.json': JSON.stringify({ raftlight: 1, servers: 3, code }),
    'index.html': `<!doctype html>
      <script type="module" src="lib/element.js"></script>
      <raft-light scenario="edited.json" controls style="height: 480px"></raft-light>`,
  });
  await page.goto(host.url);

  const frame = page.frameLocator('raft-light iframe');
  await expect(frame.locator('.topbar-not-raft')).toContainText(en.edits.code);
  await expect(frame.getByRole('button', { name: /^S2, .*term 41/ }).first()).toBeVisible();
  host.close();
});
