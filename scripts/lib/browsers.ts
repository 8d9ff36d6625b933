import { readFileSync } from 'node:fs';

/** Written by scripts/lib/ensure-browsers.ts. */
export const BROWSERS_FILE = '.cache/browsers.json';

export interface InstalledBrowser {
  readonly executablePath: string;
  readonly channel?: string;
}

export interface Browsers {
  readonly chromium: InstalledBrowser;
  /** Chromium's headless shell, which opens a page with a third of the work. */
  readonly headless: InstalledBrowser | null;
  readonly firefox: InstalledBrowser | null;
}

export function readBrowsers(): Browsers {
  return JSON.parse(readFileSync(BROWSERS_FILE, 'utf8')) as Browsers;
}
