import { AxeBuilder } from '@axe-core/playwright';
import type { Page } from '@playwright/test';
import { setTheme } from './raftlight.ts';

/** Returns axe's serious and critical violations, each as its rule and elements. */
export function findAxeViolations(page: Page): Promise<string[]> {
  // Contrast is measured from a screenshot instead (low-contrast.ts), which is faster and handles gradients.
  return analyse(createAxe(page).disableRules(['color-contrast']));
}

/** Checks one part of the page, including text contrast in both themes. The themes differ only in colours. */
export async function findAxeViolationsInBothThemes(page: Page, selector: string): Promise<string[]> {
  const found = await analyse(createAxe(page).include(selector));
  await setTheme(page, 'dark');
  found.push(...(await analyse(createAxe(page).include(selector).withRules(['color-contrast']))));
  await setTheme(page, 'light');
  return found;
}

/**
 * Uses legacy mode, because the default opens an extra page for cross-origin frames on every call. That takes longer
 * than all the rules, and so does collecting the passed checks.
 */
function createAxe(page: Page): AxeBuilder {
  return new AxeBuilder({ page: page }).setLegacyMode().options({ resultTypes: ['violations'] });
}

async function analyse(axe: AxeBuilder): Promise<string[]> {
  const { violations } = await axe.analyze();
  return violations
    .filter(({ impact }) => impact === 'serious' || impact === 'critical')
    .map(({ id, nodes }) => `${id}: ${nodes.map((node) => node.html.slice(0, 160)).join(' | ')}`);
}
