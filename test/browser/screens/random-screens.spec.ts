import { firstSeed, sampleSize } from '../../level.ts';
import { expect, test } from '../fixture.ts';
import { auditEmphasis, auditScreen } from './audit.ts';
import { composeScreen } from './compose.ts';
import { drawIngredients, SIZES_PER_SEED } from './ingredients.ts';
import { KNOWN_MEETINGS } from './known-meetings.ts';
import { MEASURING_SCRIPTS, measure } from './still-page.ts';

/** Features that fit alone must also fit together. `SEED=7 SAMPLES=1` repeats a seed, and `PICTURES=1` keeps every picture. */

const SEEDS = sampleSize(4, 600 / SIZES_PER_SEED, 16);
const KEEPS_PICTURES = process.env['PICTURES'] === '1';

const RANDOM = Array.from({ length: SEEDS }, (_, index) => firstSeed() + index).map((seed) => ({
  name: `seed ${seed}`,
  ingredients: drawIngredients(seed),
}));

test.use({ restartsPage: true, initScripts: MEASURING_SCRIPTS });

for (const { name, ingredients } of [...RANDOM, ...KNOWN_MEETINGS]) {
  const viewports = ingredients.sizes.map(([width, height]) => ({ width, height }));

  test.describe(() => {
    test.use({ hasTouch: ingredients.isTouch, viewport: viewports[0] ?? null });

    test(`the screens of ${name} are in order`, async ({ page }) => {
      await composeScreen(page, ingredients);
      if (!ingredients.isTouch) await page.mouse.move(0, 0);
      // A tooltip is meant to lie over the page, and comes only after a delay.
      const withoutTooltips = await page.addStyleTag({ content: '[role="tooltip"] { display: none !important }' });

      for (const viewport of viewports) {
        await page.setViewportSize(viewport);
        // A dialog covers the timeline, and the end of a presentation has none.
        const timeline = page.locator('body:not(:has(dialog:modal))').getByRole('slider').first();
        if (ingredients.isOnTimeline && (await timeline.isVisible())) await timeline.hover();
        const measurements = await measure(page);
        const faults = [...auditScreen(measurements), ...auditEmphasis(measurements)];
        const path = `.cache/random-screens/${name.replaceAll(' ', '-')}-${viewport.width}x${viewport.height}.png`;
        if (faults.length > 0 || KEEPS_PICTURES) await page.screenshot({ path });

        expect(measurements.lines.length, 'the lines of text').toBeGreaterThan(0);
        expect.soft(faults, `${path} ${JSON.stringify(ingredients)}`).toEqual([]);
      }
      await withoutTooltips.evaluate((style: Element) => style.remove());
    });
  });
}
