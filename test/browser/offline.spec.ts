import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { figures } from '#features/export/texts/en/figures.ts';
import { labels as offlineLabels } from '#features/offline/texts/en/labels.ts';
import { en } from '#texts/en/index.ts';
import { messages as experimentTexts } from '../../plugins/experiment/src/texts/en/index.ts';
import { startCounterexampleSearch } from '../features/find-run/start-search.ts';
import { patternOf } from '../text-patterns.ts';
import { expect, test } from './fixture.ts';
import { waitUntilIdle } from './idle.ts';
import { runPaletteCommand } from './palette.ts';
import { getCursorPosition, getCursorStep, getStateHash } from './raftlight.ts';
import { expectControlled, serveStaticFiles } from './serve.ts';

test.use({ viewport: { width: 1366, height: 768 }, serviceWorkers: 'allow' });

const SINGLE = 'dist/raftlight.html';

/** The service worker treats 127.0.0.1 as this machine. Browsers resolve `*.localhost` to it too, and allow service workers. */
async function serveAsWebHost() {
  const host = await serveStaticFiles('dist');
  return { ...host, url: host.url.replace('127.0.0.1', 'host.localhost') };
}

function publishNextVersion(files: Map<string, string | null>): void {
  const worker = readFileSync('dist/service-worker.js', 'utf8');
  files.set('service-worker.js', worker.replace(/VERSION = '\w+'/, "VERSION = 'next'"));
  files.set('index.html', readFileSync('dist/index.html', 'utf8').replace('<title>Raftlight', '<title>Next Raftlight'));
}

async function openScene(page: Page, url: string, title: string): Promise<void> {
  await page.goto(url);
  await waitUntilIdle(page);
  await expect(page.locator('.topbar-title')).toHaveText(title);
  await expect(page.locator('[data-server]').first()).toBeVisible();
}

test('where the browser saves data, the offline copy waits until the user asks for it', async ({ browser }) => {
  const host = await serveAsWebHost();
  const context = await browser.newContext({ serviceWorkers: 'allow' });
  const page = await context.newPage();
  // The emulation reaches the page, but not its service worker.
  const saveData = "Object.defineProperty(navigator.connection, 'saveData', { value: true });";
  host.changed.set('service-worker.js', saveData + readFileSync('dist/service-worker.js', 'utf8'));
  const session = await context.newCDPSession(page);
  await session.send('Emulation.setDataSaverOverride', { dataSaverEnabled: true });
  const starting = context.waitForEvent('serviceworker');
  await page.goto(`${host.url}#/scene/figure-3-8`);
  await starting;
  await expect.poll(() => page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length)).toBe(0);
  expect(await page.evaluate(() => caches.keys())).toEqual([]);

  await page.getByRole('button', { name: en.topbar.more, exact: true }).click();
  await page.getByRole('menuitem', { name: offlineLabels.save }).click();
  await expect(page.getByText(offlineLabels.saved).first()).toBeVisible();
  await expectControlled(page);

  await context.setOffline(true);
  await page.reload();
  await expect(page.locator('[data-server]').first()).toBeVisible();
  await context.close();
  host.close();
});

test('once opened, the whole page works offline', async ({ page, context, baseURL }) => {
  await page.goto('./#/scene/figure-3-8');
  await expectControlled(page);
  await test.step('it can be saved as a single file', async () => {
    await page.getByRole('button', { name: en.topbar.share, exact: true }).click();
    await page.locator('summary', { hasText: en.dialogs.share.file }).click();
    const taken = page.waitForEvent('download');
    await page.getByRole('link', { name: en.embed.oneFile }).click();
    expect(readFileSync(await (await taken).path()).equals(readFileSync(SINGLE))).toBe(true);
  });
  await context.setOffline(true);
  const fromNetwork: string[] = [];
  page.on('response', (response) => {
    if (!response.fromServiceWorker() && response.url().startsWith('http')) fromNetwork.push(response.url());
  });
  await page.reload();
  await expect(page.locator('[data-server]').first()).toBeVisible();
  await page.goto('about:blank'); // Changing only the hash would not reload the page.
  await test.step('a scene that was never opened', async () => {
    // Some chat apps percent-encode the # of a link.
    await page.goto(`${baseURL ?? ''}%23/scene/lease`);
    await expect(page).toHaveURL(/\/#\/scene\/lease/);
    await page.goto('about:blank');
    await openScene(page, `${baseURL ?? ''}#/scene/lease`, 'Figure 6.3: a lease');
    await page.keyboard.press('Shift+ArrowRight');
    await expect.poll(() => getCursorStep(page)).toBe(1);
  });
  await test.step('a dialog that was never opened', async () => {
    await page.getByRole('button', { name: en.topbar.share, exact: true }).click();
    await page.locator('summary', { hasText: en.embed.qr }).click();
    await expect(page.getByRole('region', { name: en.dialogs.share.title }).getByRole('img')).toBeVisible();
  });
  await test.step('Build Raft, which was never opened', async () => {
    await page.goto('about:blank');
    await page.goto(`${baseURL ?? ''}#/build`);
    await expect(page.locator('.cm-content')).toBeFocused();
    await page.keyboard.type('# mine\n');
    await page.reload();
    await expect(page.locator('.cm-content')).toContainText('# mine');
    await expect(page.locator('.verdict-row[data-tone="failed"]')).toBeVisible();
  });
  expect(fromNetwork).toEqual([]);
  const manifest = await page.evaluate(async () => {
    const link = document.querySelector<HTMLLinkElement>('link[rel="manifest"]');
    const { icons } = (await (await fetch(link?.href ?? '')).json()) as { icons: { src: string }[] };
    return Promise.all(icons.map(async ({ src }) => (await fetch(src)).ok));
  });
  expect(manifest, 'whether the icons are there').toEqual([true, true, true, true]);
});

test('a new version waits until the lecture is over', { tag: '@release' }, async ({ browser }) => {
  const host = await serveAsWebHost();
  const context = await browser.newContext({ serviceWorkers: 'allow' });
  const page = await context.newPage();
  await openScene(
    page,
    `${host.url}#/scene/figure-3-8`,
    'Figure 9 (the dissertation’s Figure 3.8): elections preserve committed entries',
  );
  await expectControlled(page);
  await page.evaluate(() => document.body.setAttribute('data-untouched', ''));
  await test.step('the host serves new files, and the old ones are gone', async () => {
    publishNextVersion(host.changed);
    await page.evaluate(async () => {
      const registration = await navigator.serviceWorker.ready;
      await registration.update();
    });
    await expect
      .poll(() => page.evaluate(async () => (await navigator.serviceWorker.ready).waiting !== null))
      .toBe(true);
    const scenes = readFileSync('dist/.vite/manifest.json', 'utf8').matchAll(/"file": "(assets\/[^"]+\.js)"/g);
    for (const [, file = ''] of scenes) host.changed.set(file, null);
  });
  await test.step('the run continues, with chunks that were not requested before', async () => {
    await page.getByRole('link', { name: en.topbar.places.learn }).click();
    await page.getByRole('link', { name: en.topbar.scenes, exact: true }).click();
    await page.getByRole('searchbox').fill('lease');
    await page.getByRole('button', { name: 'Figure 6.3: a lease', exact: true }).click();
    await expect(page.locator('.topbar-title')).toHaveText('Figure 6.3: a lease');
    expect(await page.locator('[data-untouched]').count(), 'reloaded by itself?').toBe(1);
    await page.reload();
    await expect(page).toHaveTitle('Figure 6.3: a lease · Raftlight');
    await expect(page.locator('[data-server]').first()).toBeVisible();
  });
  await page.close();
  // The new service worker activates only once no page uses the old one. A page opened before then keeps the old one
  // alive.
  await expect(async () => {
    const later = await context.newPage();
    await later.goto(host.url);
    const title = await later.title();
    await later.close();
    expect(title).toMatch(/Next Raftlight$/);
  }).toPass();
  await context.close();
  host.close();
});

test('a hosted page updates itself for a link that it does not understand, and leaves other tabs alone', async ({
  browser,
}) => {
  const host = await serveAsWebHost();
  const context = await browser.newContext({ serviceWorkers: 'allow' });
  const lecture = await context.newPage();
  await openScene(lecture, `${host.url}#/scene/first-election`, 'The first election');
  await expectControlled(lecture);
  const link = `${host.url}#/future/kind-of-link`;
  const page = await context.newPage();
  await test.step('without a newer version it shows the error', async () => {
    await page.goto(link);
    await expect(page.getByText(en.links.problems.foreign)).toBeVisible();
    await page.goto('about:blank');
  });
  publishNextVersion(host.changed);
  const loaded: string[] = [];
  page.on('domcontentloaded', () => loaded.push(page.url()));
  await page.goto(link);
  await expect(page).toHaveTitle('Next Raftlight');
  await expectControlled(page);
  // The title is there before the document has finished loading. The error shows that the link was opened again.
  await expect(page.getByText(en.links.problems.foreign)).toBeVisible();
  expect(loaded).toEqual([link, link]);
  await expect(lecture).toHaveTitle('The first election · Raftlight');
  await test.step('the other tab follows once it gets such a link', async () => {
    await lecture.goto(link);
    await expect(lecture).toHaveTitle('Next Raftlight');
  });
  await context.close();
  host.close();
});

test('a tab keeps its breakpoints when a link makes it update itself', { tag: '@release' }, async ({ browser }) => {
  const host = await serveAsWebHost();
  const page = await browser.newPage({ serviceWorkers: 'allow' });
  await openScene(page, `${host.url}#/scene/first-election`, 'The first election');
  await expectControlled(page);
  await page.keyboard.press('s');
  await page.locator('.code-margin').first().click();

  publishNextVersion(host.changed);
  const reloading = page.waitForEvent('domcontentloaded');
  await page.goto(`${host.url}#/future/kind-of-link`);
  await reloading;
  await expect(page.getByText(en.links.problems.foreign)).toBeVisible();

  await page.keyboard.press('s');
  await expect(page.locator('.code-margin').first()).toHaveAttribute('aria-pressed', 'true');
  await page.close();
  host.close();
});

test('a hosted page updates itself for a subpage that it does not know', { tag: '@release' }, async ({ browser }) => {
  const host = await serveAsWebHost();
  const page = await browser.newPage({ serviceWorkers: 'allow' });
  await openScene(page, `${host.url}#/scene/first-election`, 'The first election');
  await expectControlled(page);

  publishNextVersion(host.changed);
  await page.goto(`${host.url}#/learn/of-tomorrow`);
  await expect(page).toHaveTitle(/Next Raftlight$/);
  await expect(page.getByText(en.links.noPage('of-tomorrow'))).toBeVisible();
  await page.close();
  host.close();
});

test('a locally served page switches to the installed version immediately', { tag: '@release' }, async ({
  browser,
}) => {
  const host = await serveStaticFiles('dist');
  const context = await browser.newContext({ serviceWorkers: 'allow' });
  const page = await context.newPage();
  await openScene(page, `${host.url}#/scene/first-election`, 'The first election');
  await expectControlled(page);
  publishNextVersion(host.changed);
  await page.reload();
  await expect(page).toHaveTitle(/Next Raftlight$/);
  await context.close();
  host.close();
});

test('an old browser is told that it is too old, not to check the connection', { tag: '@release' }, async ({
  browser,
  baseURL,
}) => {
  const page = await browser.newPage();
  await page.addInitScript('delete Map.groupBy');
  await page.route('**/assets/*.js', (route) => route.abort());
  const tooOld = /^This browser is too old .* Chrome or Edge 123, Firefox 127, Safari 17\.4/;

  await page.goto(baseURL ?? '');
  await expect(page.getByRole('alert')).toHaveText(tooOld);
  await expect(page.locator('#late')).toHaveCSS('display', 'none');

  // The single file contains its script, so the page starts below the message, as far as it can.
  await page.goto(pathToFileURL(SINGLE).href);
  await expect(page.locator('#late')).toHaveCount(0);
  await expect(page.getByRole('alert').first()).toHaveText(tooOld);
  await page.close();
});

test('the single-file build is self-contained and runs from disk', { tag: '@release' }, async ({ browser }) => {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 } });
  const complaints: string[] = [];
  page.on('console', (message) => complaints.push(message.text()));
  page.on('pageerror', (error) => complaints.push(error.message));
  const file = pathToFileURL(SINGLE).href;
  page.on('request', (request) => {
    const url = request.url();
    if (![file, 'data:', 'blob:'].some((own) => url.startsWith(own))) complaints.push(`request: ${url}`);
  });
  await openScene(
    page,
    `${file}#/scene/figure-3-8`,
    'Figure 9 (the dissertation’s Figure 3.8): elections preserve committed entries',
  );
  const text = page.locator('.headline-main');
  await page.keyboard.press('ArrowRight');
  const first = await text.innerText();
  await page.keyboard.press('ArrowRight');
  await expect(text).not.toHaveText(first);
  const stop = { step: await getCursorStep(page), hash: await getStateHash(page), text: await text.innerText() };
  expect(stop.step).toBeGreaterThan(0);
  await expect.poll(() => page.url()).toContain(`s=${stop.step}`);
  await test.step('it reloads to the same stop', async () => {
    await page.reload();
    await expect(text).toHaveText(stop.text);
    expect({ step: await getCursorStep(page), hash: await getStateHash(page) }).toEqual({
      step: stop.step,
      hash: stop.hash,
    });
  });
  await test.step('it plays', async () => {
    await page.keyboard.press('Space');
    await expect.poll(async () => (await getCursorPosition(page)).step).toBeGreaterThan(stop.step);
  });
  await test.step('it loads its embedded fonts', async () => {
    const loaded = await page.evaluate(async () => {
      await document.fonts.ready;
      return [...document.fonts].filter((font) => font.status === 'loaded').map((font) => font.family);
    });
    expect(loaded.join()).toContain('IBM Plex Sans Variable');
    expect(loaded.join()).toContain('IBM Plex Mono');
  });
  await test.step('it finds a run that breaks a rule', async () => {
    await startCounterexampleSearch(page, en.brokenRules.voteTwice);
    await expect(page.locator('.search-found .primary')).toBeFocused();
    await page.keyboard.press('Escape');
  });
  await test.step('it recommends a timeout', async () => {
    await runPaletteCommand(page, en.topbar.places.experiment);
    await expect(page.getByRole('main')).toContainText(patternOf(experimentTexts.experiments.recommended));
    await page.keyboard.press('Escape');
  });
  await test.step('it records', async () => {
    await runPaletteCommand(page, en.palette.goToTime('300'));
    await runPaletteCommand(page, en.menus.picture);
    await page.getByLabel(figures.picture.stretch).selectOption('100 ms');
    await page.getByLabel(figures.recording.pace).selectOption('1 s');
    for (const [kind, width] of [
      ['GIF', 800],
      ['WebM', 1280],
    ] as const) {
      const saving = page.waitForEvent('download');
      await page.getByRole('button', { name: kind, exact: true }).click();
      const film = test.info().outputPath(`film.${kind.toLowerCase()}`);
      await (await saving).saveAs(film);
      const player = await browser.newPage();
      await player.goto(pathToFileURL(film).href);
      const shown = player.locator('img, video');
      await expect(shown).toHaveJSProperty(kind === 'GIF' ? 'naturalWidth' : 'videoWidth', width);
      await player.close();
    }
  });
  expect(complaints).toEqual([]);
  await page.close();
});
