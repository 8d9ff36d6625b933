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

/**
 * A row's header and a message show bare values, which their accessible names explain: "S1 1 S1" is read as "S1, leader,
 * term 1, votedFor S1". A small server shows its role by its shape alone, and its name says the role between the visible
 * words. Such a name cannot contain the visible text word for word.
 */
function isExempt(rule: string, html: string): boolean {
  return rule === 'label-content-name-mismatch' && /^<g class="(row-label|message|server-node)[ "]/.test(html);
}

async function analyse(axe: AxeBuilder): Promise<string[]> {
  const { violations } = await axe.analyze();
  return violations
    .filter(({ impact }) => impact === 'serious' || impact === 'critical')
    .map(({ id, nodes }) => ({ id, nodes: nodes.filter(({ html }) => !isExempt(id, html)) }))
    .filter(({ nodes }) => nodes.length > 0)
    .map(({ id, nodes }) => `${id}: ${nodes.map((node) => node.html.slice(0, 160)).join(' | ')}`);
}
