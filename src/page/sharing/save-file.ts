import { setPageTimeout } from '#scheduler/page-lifetime.ts';
import { buildScenarioFile } from './share.ts';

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

/** Downloads the current branch as a scenario file. */
export function downloadScenario(): void {
  const { name, text } = buildScenarioFile();
  downloadFile(name, text, 'application/json');
}

/** In locales with a decimal comma, spreadsheets expect semicolons between cells and would read 22.5 as a date. */
export function getCsvSeparator(): ',' | ';' {
  return new Intl.NumberFormat().format(0.5).includes(',') ? ';' : ',';
}
