/** Returns typed or pasted text as a link and a file can hold it: without the control characters of a PDF or a word processor. */
export function toPlainText(typed: string): string {
  return typed.replace(/[\v\f]/g, '\n').replace(/[^\P{Cc}\n\t]/gu, '');
}
