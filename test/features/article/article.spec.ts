import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import type { Locator, Page } from '@playwright/test';
import { labels } from '#features/article/texts/en/labels.ts';
import { messages as learnTexts } from '#features/learn/texts/en/index.ts';
import { en } from '#texts/en/index.ts';
import { fillTemplate } from '#texts/template.ts';
import { findAxeViolationsInBothThemes } from '../../browser/axe.ts';
import { expect, test } from '../../browser/fixture.ts';
import { waitUntilIdle } from '../../browser/idle.ts';
import { runPaletteCommand } from '../../browser/palette.ts';
import { getCursorPosition, getPageScenario, getStateHash, openPage } from '../../browser/raftlight.ts';
import { expectControlled, serveStaticFiles } from '../../browser/serve.ts';

const SCREENS = [
  { width: 390, height: 844 },
  { width: 1366, height: 768 },
];

/** Scrolls to a figure, waits for its script, and skips its question. */
async function wake(page: Page, name: string): Promise<Locator> {
  const figure = page.locator(`#figure-${name}`);
  await figure.scrollIntoViewIfNeeded();
  await expect(figure.locator('.figure-footer')).toHaveJSProperty('disabled', false);
  const skip = figure.getByRole('button', { name: 'Just show me' });
  if ((await skip.count()) > 0) await skip.click();
  return figure;
}

async function findCentre(locator: Locator): Promise<{ x: number; y: number }> {
  const { x = 0, y = 0, width = 0, height = 0 } = (await locator.boundingBox()) ?? {};
  return { x: x + width / 2, y: y + height / 2 };
}

function measureFigures(page: Page): Promise<number[][]> {
  return page.locator('figure, .panel > svg').evaluateAll((all) =>
    all.map((element) => {
      const { top, height } = element.getBoundingClientRect();
      return height === 0 ? [] : [Math.round(top + scrollY), Math.round(height)];
    }),
  );
}

test.describe('without script', () => {
  test.use({ javaScriptEnabled: false });

  test('the article has its text and a picture in every figure', async ({ page }) => {
    await page.goto('./article/');
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Raft, by breaking it');
    for (const figure of await page.locator('figure').all()) {
      await expect(figure.getByRole('img').first()).toContainText('S1');
      await expect(figure.getByRole('status').first()).toBeVisible();
    }
    await expect(page.locator('.figure-question:visible')).toHaveCount(0);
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

const PARTS = [
  { path: 'article/', firstScreen: '#figure-toy .figure-caption', asking: '#figure-figure-8' },
  { path: 'article-2/', firstScreen: 'h1', asking: '#figure-three-to-five' },
];
const PAGES = SCREENS.flatMap((viewport) => PARTS.map((part) => ({ viewport, ...part })));

for (const { viewport, path, firstScreen, asking } of PAGES) {
  test(`in ${path} at ${viewport.width} px, each figure fits the screen, nothing shifts, and axe finds nothing`, {
    tag: '@release',
  }, async ({ page }) => {
    test.slow();
    await page.setViewportSize(viewport);
    await page.goto(`./${path}`);
    await page.evaluate(() => document.fonts.ready);
    await expect(page.locator(firstScreen)).toBeInViewport({ ratio: 1 });
    const before = await measureFigures(page);
    expect(Math.max(...before.map(([, height = 0]) => height))).toBeLessThan(viewport.height);
    expect(await findAxeViolationsInBothThemes(page, asking)).toEqual([]);
    for (const element of await page.locator('figure').all()) {
      const figure = await wake(page, (await element.getAttribute('data-figure')) ?? '');
      for (const slider of await figure.getByRole('slider').all()) await slider.press('Home');
      const last = figure.locator('[type="radio"], [type="checkbox"], .figure-example').last();
      if ((await last.count()) > 0) await last.click();
    }
    expect(await measureFigures(page)).toEqual(before);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(viewport.width);
    expect(await findAxeViolationsInBothThemes(page, 'body')).toEqual([]);
    await page.goto('./scene/two-leaders/');
    expect(await findAxeViolationsInBothThemes(page, 'body')).toEqual([]);
  });
}

test('the first screen is painted with at most 100 kB besides fonts, before the engine arrives', async ({ page }) => {
  const files: string[] = [];
  await page.route('**/live-figure-*.js', () => undefined);
  page.on('request', (request) => files.push(new URL(request.url()).pathname.replace(/\/$/, '/index.html')));
  await page.goto('./article/', { waitUntil: 'domcontentloaded' });
  await expect(page.locator('#figure-toy')).toContainText('x=7');
  const eager = readFileSync('dist/article/index.html', 'utf8');
  const sizes = files
    .filter((file) => file.endsWith('.html') || eager.includes(file))
    .map((file) => gzipSync(readFileSync(`dist${file}`)).length);
  expect(sizes).toHaveLength(3);
  expect(sizes.reduce((sum, size) => sum + size)).toBeLessThan(100_000);
});

test('a click crashes the leader of the opening cluster, and the value survives', { tag: '@release' }, async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.clock.install();
  await page.goto('./article/');
  const toy = await wake(page, 'toy');
  await toy.getByRole('button', { name: 'Crash S1' }).click();
  await expect(toy.getByRole('status')).toContainText(en.leadership.none);
  await toy.getByRole('button', { name: 'Pause' }).click();
  await toy.getByRole('button', { name: 'Restart S5' }).press('Enter');
  await expect(toy.getByRole('status')).toContainText('1 of 5 servers crashed, and x is still 7');
  await expect(toy.getByRole('img').getByText('x=7', { exact: true })).toHaveCount(4);
});

test('figures request frames only while they play in view', { tag: '@release' }, async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.clock.install();
  await page.goto('./article/');
  await expect(page.locator('#figure-toy').getByRole('button', { name: 'Pause' })).toBeEnabled();
  const figure = await wake(page, 'quorum');
  await figure.getByRole('button', { name: 'Play' }).click();
  await expect(figure.getByRole('img')).not.toContainText('leader');
  await page.getByRole('heading', { name: 'Where to go from here' }).scrollIntoViewIfNeeded();
  await expect(page.getByRole('button', { name: 'Pause' })).toHaveCount(0);
  await expect(figure.getByRole('img')).toContainText('leader');
  await page.evaluate(() => {
    window.requestAnimationFrame = () => {
      throw new Error('a frame was requested');
    };
  });
  await page.clock.runFor(1000);
});

test('the keyboard changes a run, which opens in the debugger', async ({ page }) => {
  await page.goto('./article/');
  const figure = await wake(page, 'quorum');
  const link = figure.getByRole('link');
  const first = (await link.getAttribute('href')) ?? '';
  await expect(figure.getByRole('status')).toContainText('two leaders');
  await figure.getByRole('slider', { name: 'The cut' }).press('ArrowUp');
  await expect(figure.getByRole('status')).toContainText('one leader');
  await expect(link).not.toHaveAttribute('href', first);
  const second = (await link.getAttribute('href')) ?? '';
  await figure.getByLabel('Votes needed to win').press('ArrowRight');
  await expect(link).not.toHaveAttribute('href', second);
  await link.click();
  await expect(page.locator('.workbench')).toBeVisible();
  await waitUntilIdle(page);
  await expect.poll(async () => (await getCursorPosition(page)).atUs).toBe(225_000);
  expect((await getPageScenario(page)).rules).toEqual({ win: 'votes >= 3' });
  await expect(page.getByRole('alert')).toHaveCount(0);
});

test('the mouse drags a crash, a late message and a timeout, and the consequence is redrawn', async ({ page }) => {
  await page.goto('./article/');
  for (const [name, x, y, caption] of [
    ['figure-8', 0, -80, 'never committed'],
    ['forgotten-vote', 0, -70, 'refuses S3'],
    ['two-time-out', 0, 80, 'in time'],
  ] as const) {
    const figure = await wake(page, name);
    await figure.getByRole('slider').hover();
    const from = await findCentre(figure.getByRole('slider'));
    await page.mouse.down();
    await page.mouse.move(from.x + x, from.y + y, { steps: 4 });
    await expect(figure.getByRole('status')).toContainText(caption);
    await page.mouse.up();
  }
});

test.describe('on a phone', () => {
  test.use({ hasTouch: true, viewport: { width: 390, height: 844 } });

  test('a finger drags a command without scrolling, and picks groups', { tag: '@release' }, async ({
    page,
    browserName,
  }) => {
    await page.goto('./article/');
    const groups = await wake(page, 'majorities');
    await groups.getByRole('group', { name: 'Another group' }).getByLabel('S3').tap();
    await expect(groups.getByRole('status')).toContainText('The groups are apart');
    await groups.getByRole('group', { name: 'Another group' }).getByLabel('S1').tap();
    await expect(groups.getByRole('status')).toContainText('They must share one');
    // Only Chromium can be sent a moving touch.
    if (browserName !== 'chromium') return;
    const figure = await wake(page, 'three-copies');
    await figure.getByRole('slider').scrollIntoViewIfNeeded();
    const { x, y } = await findCentre(figure.getByRole('slider'));
    const top = await page.evaluate(() => scrollY);
    const session = await page.context().newCDPSession(page);
    await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x, y }] });
    for (const by of [40, 80, 120])
      await session.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [{ x, y: y + by }] });
    await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await expect(figure.getByRole('status')).toContainText('They agree on 9');
    expect(await page.evaluate(() => scrollY)).toBe(top);
  });
});

test('a question covers the ending until it is answered, but not in print', async ({ page }) => {
  await page.goto('./article/#figure-figure-8');
  const figure = page.locator('#figure-figure-8');
  await expect(figure.locator('.figure-caption')).toBeHidden();
  await page.emulateMedia({ media: 'print' });
  await expect(figure.locator('.figure-caption')).toBeVisible();
  await expect(figure.locator('.figure-question')).toBeHidden();
  await page.emulateMedia({ media: 'screen' });
  await figure.getByRole('button', { name: 'No, the witnesses refuse' }).press('Enter');
  await expect(figure.getByText('Not what you predicted!')).toBeFocused();
  await expect(figure.getByRole('status')).toContainText('S5 has overwritten x=2');
});

test('a typed rule plays at once, and a mistake in it is explained', { tag: '@release' }, async ({ page }) => {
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

  test('a figure stays a picture and says why', { tag: '@release' }, async ({ page }) => {
    await page.route('**/live-figure-*.js', (route) => route.abort());
    await page.goto('./article/#figure-quorum');
    await expect(page.locator('#figure-quorum')).toContainText('S4');
    await expect(page.locator('#figure-quorum .figure-failure')).toBeVisible();
  });
});

test('a scene’s page keeps its story collapsed, and opens it as a list that fits the screen', {
  tag: '@release',
}, async ({ page }) => {
  for (const width of [390, 1366]) {
    await page.setViewportSize({ width, height: 800 });
    await page.goto('./scene/two-leaders/');
    const row = page.getByRole('listitem', {
      name: fillTemplate(en.story.elections.wins, { candidate: 'S3', term: 2 }),
    });
    await expect(row).toHaveCount(0);
    await page.getByText('Show the whole story').click();
    await expect(row).toBeVisible();
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(width);
    expect(await findAxeViolationsInBothThemes(page, '.scene-story')).toEqual([]);
  }
});

test('every link of every static page is relative and leads to a file of the build', () => {
  const pages = ['article/', 'article-2/', ...readdirSync('dist/scene').map((name) => `scene/${name}/`)];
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

test('a link that is shared from an alias of a scene opens the same stop', async ({ page, context }) => {
  await openPage(page, '#/scene/figure-8/off?stop=3');
  const sentence = await page.locator('.headline').first().innerText();
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await expect(page.locator('.share-link').first()).toHaveValue(/\/scene\/figure-8\/#\/scene\//);

  const recipient = await context.newPage();
  await recipient.goto(await page.locator('.share-link').first().inputValue());

  await expect(recipient.locator('.headline').first()).toHaveText(sentence, { useInnerText: true });
});

test('the first screen and Learn lead to the article, and the tab names what is open', async ({ page }) => {
  await openPage(page, '');
  await expect(page).toHaveTitle('Raftlight');
  await page.getByRole('link', { name: labels.invitation }).click();
  await expect(page).toHaveTitle('Raft, by breaking it · Raftlight');
  await page.getByRole('link', { name: en.topbar.places.learn, exact: true }).click();
  await expect(page).toHaveTitle('Learn · Raftlight');
  await page.getByRole('button', { name: learnTexts.course.start(1) }).click();
  await expect(page).toHaveURL(/\/article\/#one-server-one-value$/);
});

test('a shared scene has the address of its page, and opens at its moment, also offline', { tag: '@release' }, async ({
  browser,
}) => {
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
    await waitUntilIdle(other);
    await expect.poll(() => getStateHash(other)).toBe(hash);
  }
  await context.close();
});

test('the palette leads to the article', { tag: '@release' }, async ({ page }) => {
  await openPage(page, '');
  await runPaletteCommand(page, labels.read);
  await expect(page).toHaveURL(/\/article\/$/);
});

test('a rule that merely survives the figure’s run says so, and leads to a run that breaks it', {
  tag: '@release',
}, async ({ page }) => {
  await page.goto('./article/');
  const figure = await wake(page, 'stale-candidate');
  const link = figure.getByRole('link', { name: 'Let the simulator search for one.' });
  await figure.getByRole('button', { name: 'Raft’s comparison' }).click();
  await expect(link).toBeHidden();
  await figure.getByRole('textbox').fill('lastLogTerm >= myLastLogTerm');
  await expect(link).not.toHaveAttribute('href', /practise/);
  await link.click();
  await expect(page.locator('.rule-result[data-verdict="unsafe"]')).toBeVisible({ timeout: 90_000 });
});

test('a section names its chapter, and hides the answer until its question is answered', { tag: '@release' }, async ({
  page,
}) => {
  await page.goto('./article/');
  await expect(page.locator('#terms')).toHaveAttribute('data-chapter', '2');
  await expect(page.locator('#the-last-trap')).toHaveAttribute('data-chapter', '8');
  const answer = page.getByText('The witnesses were there');
  await expect(answer).toHaveCSS('filter', /blur/);
  await expect(page.locator('#figure-figure-8-votes')).toHaveAttribute('inert');
  await wake(page, 'figure-8');
  await expect(answer).toHaveCSS('filter', 'none');
});
