/** C0 and C1 controls except the tab, line and paragraph separators, and the marks that reorder text. */
const CONTROLS = /(?!\t)[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu;

/**
 * Makes one line of untrusted text safe to print, by writing each control character as `\u001b`. That notation is also
 * JSON's, so escaped JSON parses to the same value. Escaping twice changes nothing.
 */
export function escapeControls(line: string): string {
  return line.replace(CONTROLS, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

/** Joins lines of output. A line break inside one of them, as in a title, is escaped, so that it cannot forge a line. */
export function joinLines(lines: readonly string[]): string {
  return lines.map(escapeControls).join('\n');
}
