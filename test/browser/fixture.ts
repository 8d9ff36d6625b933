import { expect as anyExpect, test as base } from '@playwright/test';
import { atLevel } from '../level.ts';
import { type InitScript, RestartingPages, resetPage } from './restarting-page.ts';

/**
 * Short polling intervals: the page reacts within a few frames, which is less than Playwright's first default interval.
 */
const INTERVALS_MS = [20, 40, 80, 160, 320];

const poll: typeof anyExpect.poll = (actual, messageOrOptions) => {
  const options = typeof messageOrOptions === 'string' ? { message: messageOrOptions } : messageOrOptions;
  return anyExpect.poll(actual, { intervals: INTERVALS_MS, ...options });
};

/** Playwright's `expect`, with shorter polling intervals. */
export const expect = new Proxy(anyExpect, {
  get: (target, name) => (name === 'poll' ? poll : (Reflect.get(target, name) as unknown)),
});

interface PageOptions {
  /**
   * Whether the tests restart the app in a page that has loaded it. Such a page has the lazy modules of earlier tests, so
   * the release level takes fresh pages, as do a retry and a test with the tag `@fresh`.
   */
  restartsPage: boolean;
  /** Scripts that run before the page's own. Unlike `page.addInitScript`, they also suit a restarting page. */
  initScripts: readonly InitScript[];
}

const testWithPage = base.extend<PageOptions, { restartingPages: RestartingPages }>({
  restartsPage: [false, { option: true }],
  initScripts: [[], { option: true }],
  restartingPages: [({ browser }, provide) => provide(new RestartingPages(browser)), { scope: 'worker' }],

  page: async (
    {
      context,
      restartingPages,
      restartsPage,
      initScripts,
      hasTouch,
      isMobile,
      locale,
      permissions,
      viewport,
      colorScheme,
      reducedMotion,
      forcedColors,
      contrast,
    },
    provide,
    testInfo,
  ) => {
    const needsFreshPage = testInfo.tags.includes('@fresh') || testInfo.retry > 0 || atLevel('release');
    if (!restartsPage || needsFreshPage || viewport === null) {
      for (const script of initScripts) await context.addInitScript(script);
      return provide(await context.newPage());
    }

    const page = await restartingPages.get(
      { context: { hasTouch, isMobile, locale, permissions }, initScripts },
      { viewport, media: { media: null, colorScheme, reducedMotion, forcedColors, contrast } },
    );
    await provide(page);

    // After a failure, Playwright replaces the worker. Closing the context puts its page into the report.
    if (testInfo.errors.length > 0) return page.context().close();
    await resetPage(page);
    await page.removeAllListeners(undefined, { behavior: 'wait' });
  },
});

/**
 * A `test` that also fails on a console error or warning, an uncaught error, or a request to another origin. A test
 * that provokes one must declare it: `test.use({ expectedErrors: [/not a scenario/] })`.
 */
export const test = testWithPage.extend<{ expectedErrors: readonly RegExp[]; cleanPage: undefined }>({
  expectedErrors: [[], { option: true }],
  cleanPage: [
    async ({ page, baseURL, expectedErrors }, use) => {
      const problems: string[] = [];
      const record = (text: string): void => {
        // Expected, since the Playwright config blocks service workers.
        if (text.includes('Service Worker registration blocked by Playwright')) return;
        if (!expectedErrors.some((expected) => expected.test(text))) problems.push(text);
      };
      page.on('console', (message) => {
        if (message.type() === 'error' || message.type() === 'warning') record(`console: ${message.text()}`);
      });
      page.on('pageerror', (error) => {
        record(`uncaught: ${error.stack ?? error.message}`);
      });
      page.on('request', (request) => {
        const url = new URL(request.url());
        const isLocal =
          url.protocol === 'data:' || url.protocol === 'blob:' || url.origin === new URL(baseURL ?? '').origin;
        if (!isLocal) record(`request to another origin: ${request.url()}`);
      });
      await use(undefined);
      expect(problems, 'what the page complained about').toEqual([]);
    },
    { auto: true },
  ],
});
