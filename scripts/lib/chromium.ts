import { type Browser, chromium } from '@playwright/test';
import { readBrowsers } from './browsers.ts';

/** Starts the Chromium that scripts/lib/ensure-browsers.ts found. */
export function startChromium(): Promise<Browser> {
  // Chromium's sandbox does not run as root.
  return chromium.launch({ ...readBrowsers().chromium, chromiumSandbox: process.getuid?.() !== 0 });
}
