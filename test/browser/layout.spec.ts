import { SCENES } from 'virtual:scenes';
import type { Page } from '@playwright/test';
import { appendLinkScreen } from '#scenario/links/link.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { en } from '#texts/en/index.ts';
import { sampleCases } from '../level.ts';
import { expect, test } from './fixture.ts';
import { waitUntilIdle } from './idle.ts';
import { createMomentLink, defaultScenarioWith, THREE_CLIENT_COMMANDS } from './moments.ts';
import { getCursorStep, getPageScenario, openPage } from './raftlight.ts';

const SIZES = [
  { width: 1920, height: 1080, touch: false },
  { width: 1366, height: 768, touch: false },
  { width: 1024, height: 768, touch: true },
  { width: 390, height: 844, touch: true },
  { width: 844, height: 390, touch: true },
] as const;

/** Returns the centres of all servers, in whole px. */
function getServerCentres(page: Page): Promise<string[]> {
  return page.locator('.cluster-drawing [data-server]').evaluateAll((servers) =>
    servers.map((element) => {
      const { left, top, width, height } = element.getBoundingClientRect();
      return `${Math.round(left + width / 2)},${Math.round(top + height / 2)}`;
    }),
  );
}

for (const { width, height, touch } of sampleCases(SIZES, 3, 'release')) {
  test.describe(`${width}x${height}, slowly loaded`, () => {
    test.use({ viewport: { width, height }, hasTouch: touch, isMobile: width < 700 });

    // Otherwise a finger aiming at a server would hit the background.
    test(`the cluster does not shift when the other panels load at ${width}x${height}`, async ({ page }) => {
      let release = (): void => undefined;
      const released = new Promise<void>((resolve) => {
        release = resolve;
      });
      const panels = /\/panels-[^/]*\.js$/;
      const requested = page.waitForRequest(panels);
      await page.route(panels, async (route) => {
        await released;
        await route.continue();
      });
      // The cluster and the table are drawn together, so open a panel that loads later.
      const panes = { isOpen: false, tabs: ['cluster', 'details'], maximised: null };
      const { hash } = await createMomentLink(defaultScenarioWith(THREE_CLIENT_COMMANDS), 300);
      await page.goto(`./${await appendLinkScreen(hash, { panes }, deflateCompression)}`);
      await page.locator('.region-details, .transport-reader').waitFor();
      await expect(page.locator('.cluster-drawing [data-server]')).toHaveCount(5);
      await requested;
      // On a phone, the reader covers that panel.
      if (width > 1000) await expect(page.locator('html')).toHaveAttribute('data-busy');
      const before = await getServerCentres(page);
      release();
      await waitUntilIdle(page);
      await expect(page.locator('.headline')).toBeVisible();
      expect(await getServerCentres(page)).toEqual(before);
    });
  });
}

/** Only every nth variant is tested here; the engine tests run all of them. */
const VARIANT_STRIDE = 4;
/** Variants that are aliases of the scene itself, kept for older links. */
const SAME = ['old-term-trap/d1'];

test.describe('scenes', () => {
  test.use({ viewport: { width: 1366, height: 768 } });

  // presentation.spec.ts opens every scene in presentation mode, and the engine tests simulate them all.
  test('a variant of a scene opens by its short link and plays', { tag: '@release' }, async ({ page }) => {
    const all = SCENES.flatMap(({ id, variants = [] }) => variants.map((variant) => `${id}/${variant}`));
    const links = all.filter((link, index) => !SAME.includes(link) && index % VARIANT_STRIDE === 0);
    await openPage(page, '');
    let before = JSON.stringify(await getPageScenario(page));
    for (const link of links) {
      await test.step(link, async () => {
        await page.goto(`./#/scene/${link}`);
        await expect.poll(async () => JSON.stringify(await getPageScenario(page)), 'another scenario').not.toBe(before);
        before = JSON.stringify(await getPageScenario(page));
        await expect(page.getByRole('alert')).toHaveCount(0);
        await page.keyboard.press('Shift+ArrowRight');
        await expect.poll(() => isUnderWay(page), 'a first event, or a word that a hand is needed').toBe(true);
      });
    }
  });
});

/** A scene based on a paper figure stays still until the user fires a timer or releases a message. */
async function isUnderWay(page: Page): Promise<boolean> {
  return (await getCursorStep(page)) > 0 || (await page.getByText(en.shell.nothingLeft).isVisible());
}
