import type { Browser, Page, PlaywrightTestOptions } from '@playwright/test';
import type { RunningPage } from '#page/shell/start-page.tsx';

/**
 * Pages that a worker keeps from one test to the next, because starting the app again costs a fraction of loading it.
 * Between tests the app is stopped, and the next `page.goto('./#…')` starts it. Any other address loads as usual.
 */

declare global {
  interface Window {
    /** Stops the app until the hash changes. Exists only in a restarting page that has loaded the app. */
    stopApp?: () => Promise<void>;
  }
}

export type InitScript = () => void;

/** What cannot change once a page has loaded. Tests share a page only if they agree on it. */
interface FixedOptions {
  readonly context: Pick<PlaywrightTestOptions, 'hasTouch' | 'isMobile' | 'locale' | 'permissions'>;
  readonly initScripts: readonly InitScript[];
}

/** What is set anew for each test. */
interface Emulation {
  readonly viewport: Parameters<Page['setViewportSize']>[0];
  readonly media: Parameters<Page['emulateMedia']>[0];
}

/** These would outlast the test, or meet the history of earlier tests. */
const NEED_FRESH_PAGE = ['addInitScript', 'exposeFunction', 'route', 'goBack', 'goForward'] as const;

/** Runs in the page, before its own scripts. */
function installRestart(): void {
  window.handPageToTest = (firstPage, start) => {
    let running: RunningPage | null = firstPage;
    addEventListener('hashchange', () => (running ??= start()));

    window.stopApp = async () => {
      running?.stop();
      running = null;
      if (document.fullscreenElement !== null) await document.exitFullscreen();
      history.replaceState(null, '', './#stopped');
      // As in index.html, so that `waitUntilIdle` waits for the start.
      document.documentElement.toggleAttribute('data-busy', true);
    };
  };
}

/** Ends the app, so that the next address opens as in a new tab. What the app has stored stays. */
export async function leaveApp(page: Page): Promise<void> {
  const isStopped = await page.evaluate(() => window.stopApp?.().then(() => true));
  if (!isStopped) await page.goto('about:blank');
}

async function createPage(browser: Browser, initScripts: readonly InitScript[]): Promise<Page> {
  // Playwright gives the context the options of the running test.
  const context = await browser.newContext();
  for (const script of [installRestart, ...initScripts]) await context.addInitScript(script);

  const page = await context.newPage();
  for (const method of NEED_FRESH_PAGE) {
    page[method] = () => {
      throw new Error(`page.${method} needs a fresh page. Give the test the tag @fresh.`);
    };
  }
  return page;
}

/** Runs in the page. */
function clearStorage(): void {
  if (location.protocol === 'about:') return;
  localStorage.clear();
  sessionStorage.clear();
}

/** Removes what a test has left in the page. */
export async function resetPage(page: Page): Promise<void> {
  await page.evaluate(() => window.stopApp?.());
  await page.evaluate(clearStorage);
  await leaveApp(page);

  await page.mouse.move(-1, -1);
  await page.mouse.up();
  // After a click, `:focus-visible` ignores a focus that a script sets, until a key is pressed.
  await page.keyboard.press('Shift');
}

export class RestartingPages {
  private readonly browser: Browser;
  private readonly pages = new Map<string, Page>();

  constructor(browser: Browser) {
    this.browser = browser;
  }

  async get(options: FixedOptions, { viewport, media }: Emulation): Promise<Page> {
    const key = JSON.stringify([options.context, options.initScripts.map(String)]);
    const page = this.pages.get(key) ?? (await createPage(this.browser, options.initScripts));
    this.pages.set(key, page);

    await page.setViewportSize(viewport);
    await page.emulateMedia(media);
    return page;
  }
}
