import { existsSync } from 'node:fs';
import { defineConfig, devices } from '@playwright/test';
import { BROWSERS_FILE, type InstalledBrowser, readBrowsers } from './scripts/lib/browsers.ts';
import './scripts/lib/scenes-in-node.ts';
import { atLevel } from './test/level.ts';

/** Without the file, Playwright looks for a browser of its own. */
const browsers = existsSync(BROWSERS_FILE) ? readBrowsers() : undefined;

/**
 * The tests of full screen, cross-origin frames, local files and installed apps, which the headless shell does not
 * support.
 */
const NEEDS_FULL_BROWSER = [
  'embed.spec.ts',
  'main.spec.ts',
  'offline.spec.ts',
  'smoke.spec.ts',
  'whole-lecture.spec.ts',
];

const chromium = (browser: InstalledBrowser | undefined) => ({
  ...devices['Desktop Chrome'],
  launchOptions: {
    ...browser,
    chromiumSandbox: process.getuid?.() !== 0, // Chromium's sandbox does not run as root.
    args: ['--disable-background-networking', '--font-render-hinting=none'],
  },
});

const headless = chromium(browsers?.headless ?? browsers?.chromium);

/**
 * A stock Firefox is driven over WebDriver BiDi, which `channel` selects. Playwright 1.64 is the last version that can
 * drive Debian's Firefox.
 */
const firefox = browsers?.firefox && {
  ...devices['Desktop Firefox'],
  ...(browsers.firefox.channel !== undefined && { channel: browsers.firefox.channel }),
  // `emulateMedia` has no effect on a stock Firefox, so motion is reduced for all its tests.
  launchOptions: {
    executablePath: browsers.firefox.executablePath,
    firefoxUserPrefs: { 'ui.prefersReducedMotion': 1 },
  },
};
const firefoxTests = firefox && atLevel('release') ? ['main.spec.ts', 'picture-texts.spec.ts', 'walk.spec.ts'] : [];

const port = process.env['TEST_PORT'] ?? '4183';
const baseURL = `http://127.0.0.1:${port}/`;

export default defineConfig({
  testMatch: '**/*.spec.ts', // in test/ and plugins/; folders that git ignores are skipped
  outputDir: '.cache/browser-tests',
  snapshotPathTemplate: '{testDir}/{testFileDir}/references/{arg}{ext}',
  ...(!atLevel('release') && { grepInvert: /@release/ }),
  fullyParallel: true,
  workers: 2,
  // A test that passes only on retry has a bug. CI shares its machine, so it lists such a test as flaky and goes on.
  retries: process.env['CI'] ? 1 : 0,
  forbidOnly: Boolean(process.env['CI']),
  // Generous timeouts, because the machine may be slow and busy.
  timeout: 180_000,
  expect: { timeout: 30_000 },
  reporter: [['list'], ['./scripts/lib/slowest-specs-reporter.ts']],
  // Serves the built page, so run `npm run build` first.
  webServer: {
    command: `node node_modules/vite/bin/vite.js preview --host 127.0.0.1 --port ${port} --strictPort`,
    url: baseURL,
    timeout: 60_000,
    // A killed server leaves its lock file behind, which can stop the next run from starting.
    gracefulShutdown: { signal: 'SIGTERM', timeout: 5000 },
  },
  // Only test/browser/offline.spec.ts tests the service worker; elsewhere it would download the page a second time.
  // Tracing is off because it makes all tests 50% slower. To debug a failure, run the test again with `--trace on`.
  use: {
    baseURL,
    serviceWorkers: 'block',
    screenshot: 'only-on-failure',
    actionTimeout: 60_000,
    navigationTimeout: 90_000,
  },
  projects: [
    { name: 'window', testMatch: NEEDS_FULL_BROWSER, use: chromium(browsers?.chromium) },
    // Motion is reduced, because animating takes a third of the work of a step. Tests of motion turn it back on.
    {
      name: 'headless',
      testIgnore: NEEDS_FULL_BROWSER,
      use: {
        ...headless,
        contextOptions: { reducedMotion: 'reduce' },
        // Otherwise `vite preview` compresses every file anew for each test.
        extraHTTPHeaders: { 'Accept-Encoding': 'identity' },
      },
    },
    { name: 'firefox', testMatch: firefoxTests, use: firefox ?? {} },
  ],
});
