import { readFileSync } from 'node:fs';
import { chromium } from '@playwright/test';

/** Starts the Chromium that scripts/lib/ensure-browsers.mjs found. */
export function startChromium() {
  const { chromium: found } = JSON.parse(readFileSync('.cache/browsers.json', 'utf8'));
  // Chromium's sandbox does not run as root.
  return chromium.launch({ ...found, chromiumSandbox: process.getuid?.() !== 0 });
}
