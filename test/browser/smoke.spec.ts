import { readFileSync } from 'node:fs';
import { en } from '#texts/en/index.ts';
import { expect, test } from './fixture.ts';
import { waitUntilIdle } from './idle.ts';
import { runPaletteCommand } from './palette.ts';
import { serveStaticFiles } from './serve.ts';

test('the same build works from a sub-path of a host, as a separate app', { tag: '@release' }, async ({
  page,
  context,
  baseURL,
}) => {
  const home = baseURL ?? '';
  const elsewhere = `${home}courses/42/raft/`;
  await page.route(`${home}**`, async (route) => {
    const url = route.request().url();
    if (url.startsWith(elsewhere))
      await route.fulfill({ response: await route.fetch({ url: url.replace(elsewhere, home) }) });
    else await route.abort();
  });
  // Also wait for everything that loads after the first render.
  await page.goto(elsewhere, { waitUntil: 'networkidle' });
  await expect(page.locator('#root main')).toBeVisible();
  const browser = await context.newCDPSession(page);
  expect(await browser.send('Page.getAppId')).toMatchObject({ appId: elsewhere });
  // The article and the first frame read the theme that this copy of the app has stored.
  await waitUntilIdle(page);
  await runPaletteCommand(page, en.menus.theme);
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await page.goto(`${elsewhere}article/`);
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  // The page keeps preloading in the background, so leave it before its files stop being served.
  await page.goto('about:blank');
  await page.unrouteAll({ behavior: 'ignoreErrors' });
});

test.describe('the error guard', { tag: '@release' }, () => {
  test('fails a test on a console error', async ({ page }) => {
    test.fail();
    await page.goto('./');
    await page.evaluate(() => {
      console.error('planted');
    });
  });

  test('fails a test on an uncaught error', async ({ page }) => {
    test.fail();
    await page.goto('./');
    await page.evaluate(() => {
      setTimeout(() => {
        throw new Error('planted');
      });
      return new Promise((resolve) => setTimeout(resolve, 50));
    });
  });

  test('fails a test on a cross-origin request, which the page also blocks', async ({ page }) => {
    test.fail();
    const other = await serveStaticFiles(null, { planted: '' });
    await page.goto('./');
    await page.evaluate((url) => fetch(url).catch(() => undefined), `${other.url}planted`);
    other.close();
  });
});

test('a paused moment of the first visit is in the address bar', { tag: '@release' }, async ({ page, context }) => {
  await page.goto('./');
  await waitUntilIdle(page);
  await page.keyboard.press('Space');
  for (let presses = 0; presses < 4; presses++) await page.keyboard.press('ArrowLeft');
  await expect(page).toHaveURL(/#\/run\//);

  const other = await context.newPage();
  await other.goto(page.url());
  await expect(other.getByRole('button', { name: /^S1, / }).first()).toBeVisible();
});

test('the site, the single file and the package carry the licences of what they bundle', () => {
  for (const file of ['dist/licenses.txt', 'dist/raftlight.html']) {
    const text = readFileSync(file, 'utf8');
    for (const notice of ['## react-dom', '## d3-zoom', 'Mozilla Public License', 'SIL OPEN FONT LICENSE'])
      expect(text.includes(notice), `${notice} in ${file}`).toBe(true);
  }
  for (const file of ['dist/article/licenses.txt', 'lib/licenses.txt'])
    expect(readFileSync(file, 'utf8')).toContain('## valibot');
});
