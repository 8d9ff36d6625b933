import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import type { Locator, Page } from '@playwright/test';
import { en } from '../../../src/texts/en/index.ts';
import { labels } from '../../../src/tools/article/texts/en/labels.ts';
import { findAxeViolationsInBothThemes } from '../../browser/axe.ts';
import { expect, test } from '../../browser/fixture.ts';
import { runPaletteCommand } from '../../browser/palette.ts';
import { getCursorPosition, getPageScenario, getStateHash, openPage } from '../../browser/raftlight.ts';
import { expectControlled, serveStaticFiles } from '../../browser/serve.ts';

const SCREENS = [
  { width: 390, height: 844 },
  { width: 1366, height: 768 },
];

async function wake(page: Page, name: string): Promise<Locator> {
  const figure = page.locator(`#figure-${name}`);
  await figure.scrollIntoViewIfNeeded();
  await expect(figure.getByRole('button', { name: 'Play' })).toBeEnabled();
  return figure;
}

function measureFigures(page: Page): Promise<number[][]> {
  return page.locator('figure, .panels > svg').evaluateAll((all) =>
    all.map((element) => {
      const { top, height } = element.getBoundingClientRect();
      return [Math.round(top + scrollY), Math.round(height)];
    }),
  );
}

test.describe('without script', () => {
  test.use({ javaScriptEnabled: false });

  test('the article has its text and a picture in every figure', async ({ page }) => {
    await page.goto('./article/');
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Raft, by breaking it');
    for (const figure of await page.locator('figure').all())
      await expect(figure.locator('.server-name').first()).toBeVisible();
    await page.getByRole('navigation', { name: 'Contents' }).getByText('The last trap').click();
    await expect(page.getByRole('heading', { name: 'The last trap' })).toBeInViewport();
  });

  test('a scene’s page hides an answer until it is asked for', async ({ page }) => {
    await page.goto('./scene/two-leaders/');
    await expect(page.locator('.scene-answer').first()).toBeHidden();
    await page.getByText('Show the answer').first().click();
    await expect(page.locator('.scene-answer').first()).toContainText('S3');
  });
});

for (const viewport of SCREENS) {
  test(`at ${viewport.width} px, nothing shifts when figures wake and change, and axe finds nothing`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    await page.goto('./article/');
    await page.evaluate(() => document.fonts.ready);
    const before = await measureFigures(page);
    for (const element of await page.locator('figure').all()) {
      const figure = await wake(page, (await element.getAttribute('data-figure')) ?? '');
      await figure.locator('.main-control :is(input, button)').last().press('End');
      const last = figure.locator('[type="radio"], .figure-example').last();
      if ((await last.count()) > 0) await last.click();
    }
    expect(await measureFigures(page)).toEqual(before);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(viewport.width);
    expect(await findAxeViolationsInBothThemes(page, 'body')).toEqual([]);
    await page.goto('./scene/two-leaders/');
    expect(await findAxeViolationsInBothThemes(page, 'body')).toEqual([]);
  });
}

test('the first screen needs at most 100 kB besides fonts', async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 1080 });
  const files: string[] = [];
  page.on('request', (request) => files.push(new URL(request.url()).pathname.replace(/\/$/, '/index.html')));
  await page.goto('./article/', { waitUntil: 'networkidle' });
  const sizes = files
    .filter((file) => !file.endsWith('.woff2'))
    .map((file) => gzipSync(readFileSync(`dist${file}`)).length);
  expect(sizes.reduce((sum, size) => sum + size)).toBeLessThan(100_000);
});

test('a figure requests frames only while it plays in view', async ({ page }) => {
  await page.clock.install();
  await page.goto('./article/');
  const figure = await wake(page, 'two-leaders');
  const time = figure.getByRole('slider');
  await figure.getByRole('button', { name: 'Play' }).click();
  await page.clock.runFor(1000);
  expect(Number(await time.inputValue())).toBeGreaterThan(30);
  await page.evaluate(() => scrollTo(0, 0));
  await expect(figure.getByRole('button', { name: 'Play' })).toBeAttached();
  const stopped = await time.inputValue();
  await page.evaluate(() => {
    window.requestAnimationFrame = () => {
      throw new Error('a frame was requested');
    };
  });
  await page.clock.runFor(1000);
  await expect(time).toHaveValue(stopped);
});

test('the keyboard changes a run, which opens in the debugger at the same moment', async ({ page }) => {
  await page.goto('./article/');
  const figure = await wake(page, 'quorum');
  const link = figure.getByRole('link');
  await expect(figure.getByRole('status')).toContainText('two leaders');
  await figure.getByLabel('Votes needed to win').press('ArrowRight');
  await expect(figure.getByRole('status')).toContainText('S4 leads alone');
  const atEnd = (await link.getAttribute('href')) ?? '';
  await figure.getByLabel('Time in milliseconds').fill('170');
  await expect(link).not.toHaveAttribute('href', atEnd);
  await link.click();
  await expect(page.locator('.workbench')).toBeVisible();
  await page.waitForFunction(() => 'raftlight' in window);
  await expect.poll(async () => (await getCursorPosition(page)).atUs).toBe(170_000);
  expect((await getPageScenario(page)).rules).toEqual({ win: 'votes >= 3' });
  await expect(page.getByRole('alert')).toHaveCount(0);
});

test('a typed rule plays at once, and a mistake in it is explained', async ({ page }) => {
  await page.goto('./article/');
  const figure = await wake(page, 'stale-candidate');
  await figure.getByRole('textbox').fill('lastLogTerm >= myLastLogTerm');
  await expect(figure.locator('.figure-caption')).toContainText('the committed entry stays');
  await figure.getByRole('textbox').fill('lastLogTerm >= <b>');
  await expect(figure.locator('.figure-problem')).toContainText('at character 16');
  await expect(figure.locator('.figure-caption')).toContainText('the committed entry stays');
});

test.describe('without the engine', () => {
  test.use({ expectedErrors: [/Failed to|^uncaught/] });

  test('a figure stays a picture and says why', async ({ page }) => {
    await page.route('**/live-figure-*.js', (route) => route.abort());
    await page.goto('./article/#figure-quorum');
    await expect(page.locator('#figure-quorum')).toContainText('S4');
    await expect(page.locator('#figure-quorum .figure-failure')).toBeVisible();
  });
});

test('a scene’s page keeps its story collapsed, and opens it as a list that fits the screen', async ({ page }) => {
  for (const width of [390, 1366]) {
    await page.setViewportSize({ width, height: 800 });
    await page.goto('./scene/two-leaders/');
    const row = page.getByRole('listitem', { name: 'S3 wins term 2.' });
    await expect(row).toHaveCount(0);
    await page.getByText('Show the whole story').click();
    await expect(row).toBeVisible();
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(width);
    expect(await findAxeViolationsInBothThemes(page, '.scene-story')).toEqual([]);
  }
});

test('every link of every static page is relative and leads to a file of the build', () => {
  const pages = ['article/', ...readdirSync('dist/scene').map((name) => `scene/${name}/`)];
  const broken = pages.flatMap((path) => {
    const links = readFileSync(`dist/${path}index.html`, 'utf8').matchAll(/(?:href|src)="(?!https:)([^"]+)"/g);
    return [...links].flatMap(([, link = '']) => {
      const { pathname } = new URL(link, `http://host/sub/folder/${path}`);
      const file = pathname.replace('/sub/folder/', 'dist/').replace(/\/$/, '/index.html');
      return file.startsWith('dist/') && existsSync(file) ? [] : `${path}: ${link}`;
    });
  });
  expect(pages.length).toBeGreaterThan(80);
  expect(broken).toEqual([]);
});

test('the first screen and Learn lead to the article, and the tab names what is open', async ({ page }) => {
  await openPage(page, '');
  await expect(page).toHaveTitle('Raftlight');
  await page.getByRole('link', { name: labels.invitation }).click();
  await expect(page).toHaveTitle('Raft, by breaking it · Raftlight');
  await page.getByRole('link', { name: 'Learn', exact: true }).click();
  await expect(page).toHaveTitle('Learn · Raftlight');
  await page.getByRole('link', { name: labels.teaser }).click();
  await expect(page).toHaveURL(/\/article\/$/);
});

test('a shared scene has the address of its page, and opens at its moment, also offline', async ({ browser }) => {
  const host = await serveStaticFiles('dist');
  const context = await browser.newContext({ serviceWorkers: 'allow', baseURL: host.url });
  const page = await context.newPage();
  await openPage(page, '#/scene/two-leaders?s=120');
  await expect(page).toHaveTitle('Two leaders at once · Raftlight');
  const hash = await getStateHash(page);
  await page.getByRole('button', { name: en.topbar.share }).click();
  const field = page.getByLabel(en.dialogs.share.link, { exact: true });
  await expect(field).toHaveValue(/\/scene\/two-leaders\/#\/scene\/two-leaders\?s=120/);
  const link = await field.inputValue();
  await expectControlled(page);
  for (const isOffline of [false, true]) {
    if (isOffline) host.close();
    const other = await context.newPage();
    await other.goto(link);
    await other.waitForFunction(() => 'raftlight' in window);
    await expect.poll(() => getStateHash(other)).toBe(hash);
  }
  await context.close();
});

test('the palette leads to the article', async ({ page }) => {
  await openPage(page, '');
  await runPaletteCommand(page, labels.read);
  await expect(page).toHaveURL(/\/article\/$/);
});

test('a rule that merely survives the figure’s run says so, and leads to a run that breaks it', async ({ page }) => {
  await page.goto('./article/');
  const figure = await wake(page, 'stale-candidate');
  const link = figure.getByRole('link', { name: 'Let the simulator search for one.' });
  await figure.getByRole('button', { name: 'Raft’s rule' }).click();
  await expect(link).toBeHidden();
  await figure.getByRole('textbox').fill('lastLogTerm >= myLastLogTerm');
  await expect(link).not.toHaveAttribute('href', /practise/);
  await link.click();
  await expect(page.locator('.rule-result[data-verdict="unsafe"]')).toBeVisible({ timeout: 90_000 });
});
