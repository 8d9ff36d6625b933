import { appStore } from '../state/hooks.ts';
import { buildScenarioFile } from '../state/share.ts';

/** Safari reads the file only after the click has been dealt with, and asks first. In real milliseconds. */
const REVOKE_URL_DELAY_MS = 60_000;

/** Lets the browser save a text or a picture as a file. */
export function downloadFile(name: string, content: string | Blob, type = 'text/plain'): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([content], { type }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), REVOKE_URL_DELAY_MS);
}

/** Saves the branch on show as a scenario. */
export function downloadScenario(): void {
  const { name, text } = buildScenarioFile(appStore);
  downloadFile(name, text, 'application/json');
}

/** Where the reader's system writes 0,5 for a half, spreadsheets expect a semicolon between cells, and read 22.5 as a date. */
export function getCsvSeparator(): ',' | ';' {
  return new Intl.NumberFormat().format(0.5).includes(',') ? ';' : ',';
}
