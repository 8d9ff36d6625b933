import { formatScenario } from '#scenario/format.ts';
import { setPageTimeout } from '#scheduler/page-lifetime.ts';
import { toScenarioWithActions } from '../store/branches/scenario-actions.ts';
import { getCurrentBranch } from '../store/current-run.ts';
import { appStore } from '../store/store.ts';
import { discloseScenario, type LinkPurpose } from './disclosure.ts';

/**
 * Delay before revoking the blob URL, in ms. Safari reads it only after the click is handled and the user has
 * confirmed.
 */
const REVOKE_URL_DELAY_MS = 60_000;

/** Triggers a browser download of the text or blob. */
export function downloadFile(name: string, content: string | Blob, type = 'text/plain'): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([content], { type }));
  link.download = name;
  link.click();
  setPageTimeout(() => URL.revokeObjectURL(link.href), REVOKE_URL_DELAY_MS);
}

/** Downloads the current branch as a scenario file. `title` replaces the scenario's own. */
export async function downloadScenario(purpose: LinkPurpose, title: string | null = null): Promise<void> {
  const { name, text } = await buildScenarioFile(purpose, title);
  downloadFile(name, text, 'application/json');
}

/**
 * Returns the separator of CSV cells in the user's locale. In locales with a decimal comma, spreadsheets expect
 * semicolons between cells and would read 22.5 as a date.
 */
export function getCsvSeparator(): ',' | ';' {
  return new Intl.NumberFormat().format(0.5).includes(',') ? ';' : ',';
}

/** Returns the file name and contents for saving the current branch's scenario. */
export async function buildScenarioFile(
  purpose: LinkPurpose,
  title: string | null = null,
): Promise<{ name: string; text: string }> {
  const state = appStore.getState();
  const whole = toScenarioWithActions(state.scenario, getCurrentBranch(state).timeline);
  // The library's speaker notes are public, and a link to the scene has them too.
  const run = state.source.kind === 'scene' ? whole : await discloseScenario(whole, purpose);
  const scenario = title === null || title.trim() === '' ? run : { ...run, title: title.trim() };
  const name = titleToFileName(scenario.title ?? '') || 'cluster';
  return { name: `${name}.raftlight.json`, text: formatScenario(scenario) };
}

/** Converts a title to a file name slug. Empty if the title has no ASCII letters or digits. */
export function titleToFileName(title: string): string {
  return title
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-|-$/g, '');
}
