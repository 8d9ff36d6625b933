import { existsSync, readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { MAKES_PICTURES } from '../doc-picture.ts';
import { expect, test } from '../fixture.ts';
import { waitUntilIdle } from '../idle.ts';
import { auditScreen } from './audit.ts';
import { SCREENS, type Screen, SIZES, type Size } from './catalogue.ts';
import { SHEET_FOLDER, writeContactSheet } from './contact-sheet.ts';
import type { Measurements } from './measure.ts';
import { findUnpaintedText } from './paint.ts';
import { formatReference, measureLandmarks, REFERENCES, type Section } from './reference.ts';
import { RELEASE_SCREENS } from './release-screens.ts';
import { MEASURING_SCRIPTS, measure, waitUntilStill } from './still-page.ts';

test.use({ restartsPage: true, initScripts: MEASURING_SCRIPTS });

if (MAKES_PICTURES) test.afterAll(({ browser }) => writeContactSheet(browser));

function expectNoFaults(faults: readonly string[], screen: Screen, label: string): void {
  const unintended = faults.filter((fault) => screen.accepts?.test(fault) !== true);
  expect.soft(unintended, label).toEqual([]);
}

async function checkTabs(page: Page, screen: Screen, size: Size): Promise<void> {
  await page.setViewportSize(SIZES[size].viewport);
  await waitUntilIdle(page);
  await page.evaluate(waitUntilStill);
  for (const tab of await page.getByRole('tab', { selected: false }).allTextContents()) {
    await page.getByRole('tab').getByText(tab, { exact: true }).click();
    expectNoFaults(auditScreen(await measure(page)), screen, `the tab ${tab} on ${size}`);
  }

  const folded = page.locator('.more-tabs + .popover-menu > button');
  for (const tab of await folded.allTextContents()) {
    await page.locator('.more-tabs').click();
    await folded.getByText(tab, { exact: true }).click();
    expectNoFaults(auditScreen(await measure(page)), screen, `the tab ${tab} on ${size}`);
  }
}

async function checkSize(page: Page, name: string, screen: Screen, size: Size): Promise<Measurements> {
  const { width, height } = SIZES[size].viewport;
  const label = `${name}-${width}x${height}`;
  await page.setViewportSize({ width, height });
  await page.waitForFunction((selector) => document.querySelector(selector) !== null, screen.shows);

  const measurements = await measure(page);
  expect(measurements.lines.length, `${label} has text to audit`).toBeGreaterThan(0);
  expectNoFaults(auditScreen(measurements), screen, label);
  if (MAKES_PICTURES) await page.screenshot({ path: `${SHEET_FOLDER}/${label}.png` });
  // Not 1, because the ratio of a scaled element has rounding errors.
  await expect.soft(page.locator(screen.shows).last(), label).toBeInViewport({ ratio: 0.98, timeout: 2000 });
  return measurements;
}

function expectReference(sections: readonly Section[], name: string): void {
  const file = `${name}.txt`;
  const path = test.info().snapshotPath(file);
  const stored = existsSync(path) ? readFileSync(path, 'utf8') : '';
  const advice = `${file} has changed. If that is intended: npm run more -- update-screens`;
  expect.soft(formatReference(sections, stored), advice).toMatchSnapshot(file);
}

async function checkScreen(page: Page, name: string, screen: Screen, sizes: readonly Size[]): Promise<Section[]> {
  const sections: Section[] = [];
  for (const size of sizes) {
    const measurements = await checkSize(page, name, screen, size);
    sections.push({ title: size, lines: await measureLandmarks(page) });
    // A screenshot is slow, and what paints over text rarely depends on the size.
    if (size === sizes[0] && !screen.isUnsteady)
      expectNoFaults(await findUnpaintedText(page, measurements), screen, `${name} on ${size}`);
  }
  if (screen.hasTabs) for (const size of sizes) await checkTabs(page, screen, size);
  return sections;
}

// A screen is opened once for each kind of pointer, which cannot change later, and then resized.
for (const hasTouch of [true, false]) {
  for (const [name, screen] of Object.entries(SCREENS)) {
    const sizes = screen.sizes.filter((size) => SIZES[size].hasTouch === hasTouch);
    const [firstSize] = sizes;
    if (firstSize === undefined) continue;
    const tag = [...(RELEASE_SCREENS.includes(name) ? ['@release'] : []), ...(screen.needsFreshPage ? ['@fresh'] : [])];

    test.describe(() => {
      test.use({ hasTouch, viewport: SIZES[firstSize].viewport, colorScheme: screen.isDark ? 'dark' : 'light' });
      if (screen.hasOwnServer) test.use({ expectedErrors: [/^request to another origin: http:\/\/127\.0\.0\.1:/] });

      test(`${name} is in order on: ${sizes.join(', ')}`, { tag }, async ({ page }) => {
        await screen.open(page);
        if (!hasTouch) await page.mouse.move(0, 0);
        const sections = await checkScreen(page, name, screen, sizes);
        const reference = `${name}-${hasTouch ? 'touch' : 'mouse'}`;
        if (REFERENCES.includes(reference)) expectReference(sections, reference);
      });
    });
  }
}
