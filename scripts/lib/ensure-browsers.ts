// Finds the browsers that the tests use, installs Chromium if there is none, and writes .cache/browsers.json,
// which playwright.config.ts and scripts/more/javascript-engines.ts read.
//
// Chromium is taken from, in this order: CHROMIUM_PATH, Playwright's own download, the system, apt (on Debian or
// Ubuntu as root), a download by Playwright. Firefox is optional: it is used if it is there.
// Most tests need no window, and use Chromium's headless shell where Debian's package is there. With --headless-shell,
// apt installs it. Without the shell, or with CHROMIUM_PATH, Chromium does everything.
// apt also installs the fonts for symbols such as ✓, which the page does not ship.
// At the release level it also installs Firefox, WebKit with its driver and a virtual display, JavaScriptCore
// and a reader for QR codes.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { type BrowserType, chromium, firefox } from '@playwright/test';
import { BROWSERS_FILE, type InstalledBrowser } from './browsers.ts';

const chromiumPaths = [
  '/usr/bin/chromium',
  '/usr/bin/chromium-browser',
  '/usr/bin/google-chrome-stable',
  '/usr/bin/google-chrome',
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe',
  'C:\\Program Files (x86)\\Microsoft\\Edge\\Application\\msedge.exe',
];
const headlessShell = '/usr/bin/chromium-headless-shell';
const firefoxPaths = ['/usr/bin/firefox-esr', '/usr/bin/firefox'];
const symbolFonts = {
  'fonts-dejavu-core': '/usr/share/fonts/truetype/dejavu/DejaVuSans.ttf',
  'fonts-noto-color-emoji': '/usr/share/fonts/truetype/noto/NotoColorEmoji.ttf',
};
const releaseFeatures = {
  'firefox-esr': '/usr/bin/firefox-esr',
  'libjavascriptcoregtk-4.0-bin': '/usr/bin/jsc',
  'webkit2gtk-driver': '/usr/bin/WebKitWebDriver',
  xauth: '/usr/bin/xauth',
  xvfb: '/usr/bin/xvfb-run',
  'zbar-tools': '/usr/bin/zbarimg',
};

function firstExisting(paths: readonly (string | undefined)[]): string | undefined {
  return paths.find((path) => path !== undefined && existsSync(path));
}

/**
 * Returns the path of Playwright's own copy of the browser, or undefined on a system that Playwright does not support.
 */
function playwrightBrowserPath(browser: BrowserType): string | undefined {
  try {
    return browser.executablePath();
  } catch {
    return undefined;
  }
}

function findChromium(): InstalledBrowser | null {
  const executablePath = firstExisting([
    process.env['CHROMIUM_PATH'],
    playwrightBrowserPath(chromium),
    ...chromiumPaths,
  ]);
  return executablePath ? { executablePath } : null;
}

function findHeadless(): InstalledBrowser | null {
  return !process.env['CHROMIUM_PATH'] && existsSync(headlessShell) ? { executablePath: headlessShell } : null;
}

/**
 * Finds Playwright's own patched Firefox, or else a stock one, which it drives over WebDriver BiDi: an experimental
 * channel.
 */
function findFirefox(): InstalledBrowser | null {
  const own = firstExisting([playwrightBrowserPath(firefox)]);
  if (own) return { executablePath: own };
  const stock = firstExisting([process.env['FIREFOX_PATH'], ...firefoxPaths]);
  return stock ? { executablePath: stock, channel: 'moz-firefox' } : null;
}

function run(command: string, args: readonly string[], minutes: number): void {
  console.log('$', command, args.join(' '));
  spawnSync(command, args, {
    stdio: ['ignore', 'ignore', 'inherit'],
    timeout: minutes * 60_000,
    env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive' },
  });
}

/** Installs each group separately, so that a package that this system lacks does not block the others. */
function aptInstall(groups: readonly (readonly string[])[]): void {
  const aptOptions = ['-qq', '-o', 'DPkg::Lock::Timeout=300', '-o', 'Acquire::Retries=3'];
  run('apt-get', [...aptOptions, 'update'], 3);
  for (const packages of groups)
    run('apt-get', [...aptOptions, 'install', '-y', '--no-install-recommends', ...packages], 9);
}

const canApt = process.platform === 'linux' && existsSync('/usr/bin/apt-get') && process.getuid?.() === 0;
const listMissing = (packages: Readonly<Record<string, string>>): string[] =>
  Object.entries(packages)
    .filter(([, path]) => !existsSync(path))
    .map(([name]) => name);
const missing = [
  findChromium() ? [] : ['chromium'],
  listMissing(symbolFonts),
  process.argv.includes('--headless-shell') && !existsSync(headlessShell) ? ['chromium-headless-shell'] : [],
  process.env['TEST_LEVEL'] === 'release' ? listMissing(releaseFeatures) : [],
].filter((packages) => packages.length > 0);
if (canApt && missing.length > 0) aptInstall(missing);
if (!findChromium()) run(process.execPath, ['node_modules/@playwright/test/cli.js', 'install', 'chromium'], 10);

const browsers = { chromium: findChromium(), headless: findHeadless(), firefox: findFirefox() };
if (!browsers.chromium) {
  console.error(
    'There is no Chromium for the browser tests. Install Chrome or Chromium, ' +
      'or run "npx playwright install chromium", or set CHROMIUM_PATH to the program.',
  );
  process.exit(1);
}
mkdirSync('.cache', { recursive: true });
writeFileSync(BROWSERS_FILE, `${JSON.stringify(browsers, null, 2)}\n`);
for (const [name, browser] of Object.entries(browsers))
  console.log(`${name}: ${browser?.executablePath ?? 'not found'}`);
