import { fileURLToPath, pathToFileURL } from 'node:url';
import type { FrameLocator, Locator, Page } from '@playwright/test';
import { messages as learnTexts } from '#features/learn/texts/en/index.ts';
import { lectures } from '#features/lecture/texts/en/lectures.ts';
import type { Point } from '#picture/layout/point.ts';
import type { Scenario } from '#scenario/types.ts';
import { buildOembedResponse } from '../../scripts/vite/hosting.ts';
import { en } from '../english.ts';
import { findAxeViolations } from './axe.ts';
import { compareWithPreVote } from './compare-runs.ts';
import { expect, test } from './fixture.ts';
import { waitUntilIdle } from './idle.ts';
import { serveStaticFiles } from './serve.ts';

// Playwright's blocking of service workers fails in a frame with an opaque origin.
test.use({ viewport: { width: 1366, height: 768 }, serviceWorkers: 'allow' });

const SCENE = '#/scene/figure-3-8?m=embed';

/** Returns the step number displayed by the embedded page. */
function eventIn(frame: FrameLocator): Promise<number | undefined> {
  return frame.locator('html').evaluate(() => window.raftlight?.position().step);
}

function hostPage(frame: string): string {
  return `<!doctype html><html lang="en"><head><title>Host</title></head><body><main><h1>Host</h1>${frame}</main></body></html>`;
}

/** Opens a host page on another origin and collects its errors, including those from the iframe. */
async function openHost(page: Page, url: string): Promise<string[]> {
  const errors: string[] = [];
  page.on('console', (message) => ['error', 'warning'].includes(message.type()) && errors.push(message.text()));
  page.on('pageerror', (error) => errors.push(error.message));
  await page.goto(url);
  return errors;
}

test('an iframe is dark on a dark slide until the reader switches the theme', { tag: '@release' }, async ({ page }) => {
  await page.goto(`./${SCENE}&t=dark`);
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await page.goto('about:blank');
  await page.goto('./#/scene/figure-3-8?t=dark');
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await page.getByRole('button', { name: en.topbar.more }).click();
  await page.getByRole('menuitem', { name: en.menus.theme }).click();
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'light');
});

test('in a 320 px iframe without storage or origin, the page plays, accepts keys after a click, and persists nothing', async ({
  browser,
  baseURL,
}) => {
  const sandbox = 'allow-scripts allow-popups allow-popups-to-escape-sandbox';
  const frameCode = `<iframe src="${baseURL ?? ''}${SCENE}" title="Raftlight" width="320" height="400" sandbox="${sandbox}"></iframe>`;
  const host = await serveStaticFiles(null, { 'index.html': hostPage(frameCode) });
  const context = await browser.newContext();
  const page = await context.newPage();
  const errors = await openHost(page, host.url);
  const frame = page.frameLocator('iframe');
  await expect(
    frame.getByRole('heading', {
      name: 'Figure 9 (the dissertation’s Figure 3.8): elections preserve committed entries',
    }),
  ).toBeVisible();
  await expect(frame.locator('.server-node')).toHaveCount(5);
  await test.step('keys are ignored until a click', async () => {
    await expect(frame.getByText(en.embed.clickForKeys)).toBeVisible();
    await page.keyboard.press('Shift+ArrowRight');
    expect(await eventIn(frame)).toBe(0);
    await frame.locator('.headline').click();
    await expect(frame.getByText(en.embed.clickForKeys)).toHaveCount(0);
    await page.keyboard.press('Shift+ArrowRight');
    await expect.poll(() => eventIn(frame)).toBe(1);
    await page.keyboard.press('PageDown');
    await expect(frame.locator('.headline')).toHaveAttribute('data-kind', /stop|question/);
  });
  await test.step('nothing is wider than the iframe', async () => {
    const overflow = await frame.locator('html').evaluate((root) => root.scrollWidth - root.clientWidth);
    expect(overflow).toBe(0);
    const stand = await frame.locator('.transport').boundingBox();
    const outer = await page.locator('iframe').boundingBox();
    expect((stand?.y ?? 0) + (stand?.height ?? 0)).toBeLessThanOrEqual((outer?.y ?? 0) + (outer?.height ?? 0) + 1);
  });
  await test.step('no entries are added to the host page’s history', async () => {
    const length = await page.evaluate(() => history.length);
    await frame.locator('[data-server="2"]').first().click({ button: 'right' });
    await frame.getByRole('menuitem', { name: en.menus.crash }).click();
    const address = () => frame.locator('html').evaluate(() => location.hash);
    await expect.poll(address, 'the address of what was done').toMatch(/^#\/run\//);
    expect(await page.evaluate(() => history.length)).toBe(length);
  });
  await expect.poll(() => findAxeViolations(page)).toEqual([]);
  await test.step('one click opens the full page at the same event', async () => {
    const link = frame.getByRole('link', { name: en.embed.openWhole });
    const shown = await eventIn(frame);
    const [whole] = await Promise.all([context.waitForEvent('page'), link.click()]);
    await expect(whole.getByRole('button', { name: en.topbar.share, exact: true })).toBeVisible();
    await expect.poll(() => whole.evaluate(() => window.raftlight?.position().step)).toBe(shown);
    expect(whole.url()).not.toContain('embed');
  });
  expect(errors).toEqual([]);
  await context.close();
  host.close();
});

/** Rewrites the embed code as WordPress does: few attributes, a secret appended to the URL, and a strict sandbox. */
function asInWordPress(html: string): string {
  const kept = [...html.matchAll(/ (src|width|height|frameborder|title)="([^"]*)"/g)];
  const attributes = kept.map(([, name, value]) => ` ${name}="${value}${name === 'src' ? '#?secret=x1Y2z3' : ''}"`);
  return `<iframe class="wp-embedded-content" sandbox="allow-scripts" security="restricted"${attributes.join('')}></iframe>`;
}

test('an iframe in a WordPress article works, although its sandbox blocks popups, forms and downloads', {
  tag: '@release',
}, async ({ browser, baseURL }) => {
  const host = await serveStaticFiles(null, {
    'index.html': hostPage(asInWordPress(buildOembedResponse(baseURL ?? '').html)),
  });
  const page = await browser.newPage();
  await page.goto(host.url);
  const box = await page.locator('iframe').boundingBox();
  expect([box?.width, box?.height]).toEqual([800, 480]);
  const frame = page.frameLocator('iframe');
  const dialog = frame.getByRole('dialog');
  await expect(frame.getByRole('heading', { name: 'The first election' })).toBeVisible();
  await test.step('its forms submit by button and by Enter', async () => {
    for (const way of ['button', 'Enter']) {
      await frame.locator('[data-server="2"]').first().click({ button: 'right' });
      await frame.getByRole('menuitem', { name: en.menus.sendCommand }).click();
      await dialog.getByRole('textbox').fill('set x 7');
      if (way === 'Enter') await page.keyboard.press('Enter');
      else await dialog.locator('button[type="submit"]').click();
      await expect(dialog).toHaveCount(0);
    }
    await expect(frame.locator('.cluster-drawing')).toContainText('x=7');
  });
  await test.step('if popups are blocked, the link is offered for copying', async () => {
    await frame.getByRole('link', { name: en.embed.openWhole }).click();
    await expect(dialog.getByRole('textbox', { name: en.dialogs.share.link })).toHaveValue(/#\//);
    await dialog.getByText(en.dialogs.share.file, { exact: true }).click();
    await expect(dialog.getByText(en.embed.mayBeForbidden)).toBeVisible();
  });
  await page.close();
  host.close();
});

/** A plain reveal.js deck whose second slide has the frame. */
function buildDeck(frame: string): string {
  return `<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8" />
    <title>Consensus</title>
    <link rel="stylesheet" href="reveal.js/dist/reveal.css" />
    <link rel="stylesheet" href="reveal.js/dist/theme/white.css" />
  </head>
  <body>
    <div class="reveal">
      <div class="slides">
        <section>
          <h2>Who can win an election?</h2>
        </section>
        <section>
          ${frame}
        </section>
        <section>
          <h2>Only a server that has every committed entry.</h2>
        </section>
      </div>
    </div>
    <script src="reveal.js/dist/reveal.js"></script>
    <script>
      Reveal.initialize({ width: 1280, height: 720 });
    </script>
  </body>
</html>`;
}

test('the instructions for a reveal.js deck produce an iframe that a clicker controls', { tag: '@release' }, async ({
  page,
  browser,
  baseURL,
}) => {
  await page.goto(`${baseURL ?? ''}#/scene/figure-3-8`);
  await page.getByRole('button', { name: en.topbar.share, exact: true }).click();
  await page.locator('summary', { hasText: en.embed.frame }).click();
  const code = page.getByRole('textbox', { name: en.embed.code });
  await expect(code).toHaveValue(/m=embed/);
  const pasted = (await code.inputValue()).replace(' src=', ' data-src=').replace('height="480"', 'height="600"');
  expect(pasted).toContain(
    'title="Raftlight: Figure 9 (the dissertation’s Figure 3.8): elections preserve committed entries"',
  );
  // The reveal.js folder is next to the deck.
  const beside = fileURLToPath(new URL('../..', import.meta.resolve('reveal.js')));
  const host = await serveStaticFiles(beside, {
    'index.html': buildDeck(pasted),
  });
  const lecture = await browser.newPage({ viewport: { width: 1280, height: 720 } });
  const errors = await openHost(lecture, host.url);
  const slide = (title: string) => lecture.getByRole('heading', { name: title });
  await expect(slide('Who can win an election?')).toBeVisible();
  await expect(lecture.locator('iframe')).not.toHaveAttribute('src', /./);
  await lecture.keyboard.press('PageDown');
  const frame = lecture.frameLocator('iframe');
  await expect(frame.getByText(en.embed.clickForKeys)).toBeVisible();
  await test.step('the iframe is fully visible on the slide, at the requested size', async () => {
    await expect.poll(async () => (await lecture.locator('iframe').boundingBox())?.height).toBeGreaterThan(540);
    const box = await lecture.locator('iframe').boundingBox();
    expect(box?.y).toBeGreaterThanOrEqual(0);
    expect((box?.y ?? 0) + (box?.height ?? 0)).toBeLessThanOrEqual(720);
  });
  await test.step('after a click inside, keys and clicker control the iframe', async () => {
    await frame.locator('.headline').click();
    await expect(frame.getByText(en.embed.clickForKeys)).toHaveCount(0);
    await lecture.keyboard.press('PageDown');
    await expect(frame.locator('.headline')).toHaveAttribute('data-kind', /stop|question/);
    await expect(slide('Only a server that has every committed entry.')).toBeHidden();
  });
  await test.step('the clicker stops at the last stop, and the frame says how to return', async () => {
    const notice = frame.getByText(en.scenePlayback.embedEnded);
    await expect(async () => {
      await lecture.keyboard.press('PageDown');
      expect(await notice.isVisible()).toBe(true);
    }).toPass({ intervals: [100] });

    const last = (await eventIn(frame)) ?? 0;
    await lecture.keyboard.press('PageDown');
    await lecture.keyboard.press('Shift+ArrowRight');
    await expect.poll(() => eventIn(frame)).toBe(last + 1);
  });
  await test.step('after a click outside, they control the deck', async () => {
    await lecture.mouse.click(640, 712);
    await expect(frame.getByText(en.embed.clickForKeys)).toBeVisible();
    await lecture.keyboard.press('PageDown');
    await expect(slide('Only a server that has every committed entry.')).toBeVisible();
    await lecture.keyboard.press('PageUp');
    await expect(slide('Only a server that has every committed entry.')).toBeHidden();
  });
  expect(errors).toEqual([]);
  await lecture.close();
  host.close();
});

test('two views requested by the link appear side by side or as tabs', async ({ page, baseURL }) => {
  await page.setViewportSize({ width: 900, height: 520 });
  await page.goto(`${baseURL ?? ''}${SCENE}&p=logs,spacetime,nonsense`);
  await expect(page.getByRole('region', { name: en.shell.logs })).toBeVisible();
  await expect(page.getByRole('region', { name: en.shell.spaceTime })).toBeVisible();
  await page.keyboard.press('Shift+ArrowRight');
  await expect.poll(() => page.url()).toMatch(/s=1&h=[0-9a-f]{8}&p=logs,spacetime,nonsense&m=embed/);
  await page.setViewportSize({ width: 360, height: 480 });
  await page.reload();
  await expect(page.getByRole('tab', { name: en.shell.logs })).toBeVisible();
  await page.getByRole('tab', { name: en.shell.time }).click();
  await expect(page.getByRole('tabpanel')).toBeVisible();
});

test('the single-file build works in an iframe of a deck opened from disk', { tag: '@release' }, async ({
  browser,
}) => {
  const page = await browser.newPage();
  const single = pathToFileURL('dist/raftlight.html').href;
  const errors = await openHost(page, pathToFileURL('docs/guides/embedding.md').href);
  await page.setContent(
    hostPage(`<iframe src="${single}${SCENE}" title="Raftlight" width="640" height="480"></iframe>`),
  );
  const frame = page.frameLocator('iframe');
  await expect(
    frame.getByRole('heading', {
      name: 'Figure 9 (the dissertation’s Figure 3.8): elections preserve committed entries',
    }),
  ).toBeVisible();
  await frame.locator('.headline').click();
  await page.keyboard.press('PageDown');
  await expect(frame.locator('.headline')).toHaveAttribute('data-kind', /stop|question/);
  expect(errors).toEqual([]);
  await page.close();
});

test('a link gets a QR code that encodes it, or a message if it is too long', { tag: '@release' }, async ({ page }) => {
  await page.goto('./#/scene/figure-3-8');
  await page.getByRole('button', { name: en.topbar.share, exact: true }).click();
  const url = page.url();
  await page.locator('summary', { hasText: en.embed.qr }).click();
  await expect(page.getByRole('img', { name: en.embed.qrImage(url) })).toBeVisible();
  await page.getByRole('button', { name: en.embed.qrLarge }).click();
  const large = page.getByRole('dialog', {
    name: en.embed.qrOf('Figure 9 (the dissertation’s Figure 3.8): elections preserve committed entries'),
  });
  const box = await large.getByRole('img', { name: en.embed.qrImage(url) }).boundingBox();
  expect(box?.width).toBeGreaterThan(400);
  await expect(large.getByText(url)).toBeVisible();
  await expect(large.getByText(en.embed.onlyHere), 'a phone cannot open a page at 127.0.0.1').toBeVisible();
  await page.keyboard.press('Escape');
  await page.getByRole('link', { name: en.topbar.places.teach }).click();
  await page.getByRole('link', { name: lectures.browse }).click();
  await page.getByRole('searchbox').fill('lease');
  await page.getByRole('button', { name: learnTexts.learn.moreFor('Figure 6.3: a lease') }).click();
  await page.getByRole('button', { name: en.embed.qrOf('Figure 6.3: a lease') }).click();
  await expect(page.getByRole('img', { name: /#\/scene\/lease$/ })).toBeVisible();
  expect(await findAxeViolations(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await page.locator('.topbar-back').click();
  await page.locator('[data-server="2"]').first().click({ button: 'right' });
  await page.getByRole('menuitem', { name: en.menus.crash }).click();
  // Share is still docked.
  await page.locator('summary', { hasText: en.embed.qr }).click();
  await expect(page.getByText(en.embed.qrTooLong)).toBeVisible();
});

test('the whole page in a frame submits its forms without allow-forms, and lets its host scroll', async ({
  browser,
  baseURL,
}) => {
  const frameCode = `<iframe src="${baseURL ?? ''}#/run?at=500ms" width="1300" height="650" sandbox="allow-scripts allow-same-origin" style="margin-bottom: 200vh"></iframe>`;
  const host = await serveStaticFiles(null, { 'index.html': hostPage(frameCode) });
  const page = await browser.newPage({ hasTouch: true });
  const errors = await openHost(page, host.url);
  const frame = page.frameLocator('iframe');
  await expect(frame.locator('.server-node')).toHaveCount(5);
  for (const child of page.mainFrame().childFrames()) await waitUntilIdle(child);

  const countActions = () =>
    frame.locator('html').evaluate(() => (window.raftlight?.scenario() as Scenario | undefined)?.actions?.length);
  const getScroll = () => page.evaluate(() => scrollY);
  const cluster = frame.locator('.cluster-drawing');
  const resetZoom = frame.getByRole('button', { name: en.cluster.resetZoom });
  const touchScreen = await page.context().newCDPSession(page);
  const swipe = async (target: Locator, ...fingers: readonly Point[]): Promise<void> => {
    const { x = 0, y = 0, width = 0, height = 0 } = (await target.boundingBox()) ?? {};
    for (let step = 1; step <= 10; step++) {
      const touchPoints = fingers.map((by) => ({
        x: x + width / 2 + (by.x * step) / 10,
        y: y + height / 2 + (by.y * step) / 10,
      }));
      await touchScreen.send('Input.dispatchTouchEvent', {
        type: step === 1 ? 'touchStart' : 'touchMove',
        touchPoints,
      });
    }
    await touchScreen.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  };

  await test.step('a finger drags a server, and two zoom', async () => {
    await swipe(frame.locator('.server-node[data-server="5"]'), { x: -40, y: -150 });
    await expect.poll(countActions).toBe(1);
    await swipe(cluster, { x: 0, y: -100 }, { x: 0, y: 100 });
    await resetZoom.click();
    expect(await getScroll()).toBe(0);
  });
  await test.step('Enter and a submit button work', async () => {
    await frame.getByRole('textbox').press('Enter');
    await expect.poll(countActions).toBe(2);
    await frame.getByRole('button', { name: en.actionBar.partition, exact: true }).click();
    await frame.getByRole('menuitem', { name: en.actionBar.custom }).click();
    await frame.getByRole('button', { name: en.dialogs.partition.apply, exact: true }).click();
    await expect(frame.getByRole('dialog')).toHaveCount(0);
  });
  await test.step('the wheel zooms only with Ctrl, and otherwise scrolls, as a swipe does', async () => {
    await cluster.hover();
    await page.keyboard.down('Control');
    await page.mouse.wheel(0, -100);
    await page.keyboard.up('Control');
    await expect(resetZoom).toBeVisible();
    await page.mouse.wheel(0, 50);
    await expect.poll(getScroll).toBe(50);

    await resetZoom.click();
    await swipe(cluster, { x: 0, y: -150 });
    await expect.poll(getScroll).toBeGreaterThan(100);
  });
  expect(errors).toEqual([]);
  await page.close();
  host.close();
});

test.describe('below 1,000 px of text', () => {
  let host: Page;
  let closeServer: () => void;

  test.beforeEach(async ({ browser }) => {
    host = await browser.newPage({ hasTouch: true });
  });
  test.afterEach(async () => {
    await host.close();
    closeServer();
  });

  async function embed(link: string, width: number, height: number): Promise<FrameLocator> {
    const frameCode = `<iframe src="${link}" title="Raftlight" width="${width}" height="${height}"></iframe>`;
    const server = await serveStaticFiles(null, {
      'index.html': hostPage(`<p style="height: 1000px">Text</p>${frameCode}`),
    });
    closeServer = () => server.close();
    await host.goto(server.url);
    return host.frameLocator('iframe');
  }

  test('a comparison scrolls to where its runs part, and leaves its host alone', { tag: '@release' }, async ({
    page,
  }) => {
    await compareWithPreVote(page);
    await page.getByRole('button', { name: en.topbar.share, exact: true }).click();
    await page.locator('summary', { hasText: en.embed.frame }).click();
    const code = page.getByRole('textbox', { name: en.embed.code });
    await expect(code).toHaveValue(/show=/);
    const [, link = ''] = / src="([^"]+)"/.exec(await code.inputValue()) ?? [];

    const frame = await embed(link, 800, 300);
    await expect.poll(() => frame.locator('.story-scroll').evaluate(({ scrollTop }) => scrollTop)).toBeGreaterThan(0);
    await expect(frame.locator('.side')).toHaveCount(2);
    expect(await host.evaluate(() => scrollY)).toBe(0);
  });

  test('a page that takes the focus as it opens leaves its host alone', async ({ baseURL }) => {
    const frame = await embed(`${baseURL ?? ''}#/teach`, 800, 480);
    await expect.poll(() => frame.locator('.place').evaluate((main) => main === document.activeElement)).toBe(true);
    await expect(frame.getByRole('button', { name: lectures.newLecture })).toBeAttached();
    expect(await host.evaluate(() => scrollY)).toBe(0);
  });

  test('a phone shows all choices of a question, or a button that leads to them', async ({ baseURL }) => {
    const frame = await embed(`${baseURL ?? ''}#/scene/first-election?stop=2&m=embed`, 390, 480);
    const iframe = host.locator('iframe');
    await iframe.scrollIntoViewIfNeeded();
    const hint = frame.getByRole('button', { name: en.quiz.moreChoices });
    await expect(frame.locator('.answer')).toHaveCount(3);
    for (const choice of await frame.locator('.answer').all()) await expect(choice).toBeInViewport({ ratio: 0.95 });
    await expect(hint).toHaveCount(0);

    await iframe.evaluate((element) => element.setAttribute('height', '400'));
    await expect(hint).toBeInViewport({ ratio: 0.9 });
    await hint.tap();
    await expect(frame.locator('.answer').last()).toBeInViewport({ ratio: 0.95 });
    await expect(hint).toHaveCount(0);
  });
});
