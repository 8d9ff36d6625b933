import { AxeBuilder } from '@axe-core/playwright';
import type { Page } from '@playwright/test';
import { setTheme } from './raftlight.ts';

/** What axe finds, serious and critical, in few words: the rule and the elements. */
export function findAxeViolations(page: Page): Promise<string[]> {
  // What text stands out from is measured off the picture of the page (low-contrast.ts), which is quicker and sees gradients.
  return analyse(createAxe(page).disableRules(['color-contrast']));
}

/** The same in a part of the page, and whether its text can be read in either theme: they differ in nothing but colours. */
export async function findAxeViolationsInBothThemes(page: Page, selector: string): Promise<string[]> {
  const found = await analyse(createAxe(page).include(selector));
  await setTheme(page, 'dark');
  found.push(...(await analyse(createAxe(page).include(selector).withRules(['color-contrast']))));
  await setTheme(page, 'light');
  return found;
}

/**
 * Axe's other mode opens one more page each time, for frames of other origins. That takes longer than all of its rules,
 * and so does the list of all that is right.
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
