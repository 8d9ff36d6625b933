import { expect as anyExpect, test as base } from '@playwright/test';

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

/**
 * A `test` that also fails on a console error or warning, an uncaught error, or a request to another origin. A test
 * that provokes one must declare it: `test.use({ expectedErrors: [/not a scenario/] })`.
 */
export const test = base.extend<{ expectedErrors: readonly RegExp[]; cleanPage: undefined }>({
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
