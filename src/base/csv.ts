export type CsvSeparator = ',' | ';';

/** Without a BOM, Excel reads UTF-8 in the system's encoding. */
const BYTE_ORDER_MARK = '\uFEFF';

/** Matches what a spreadsheet would treat as a formula, including the full-width signs of Japanese and Chinese systems. */
const FORMULA = /^\s*(?:[=+@＝＋－＠]|-(?!$))/;
const SIGNED_NUMBER = /^[-+]\d+(?:[.,]\d+)?$/;

/** Writes rows as CSV (RFC 4180) for a spreadsheet, in which no cell becomes a formula. */
export function formatCsv(rows: readonly (readonly string[])[], separator: CsvSeparator): string {
  return BYTE_ORDER_MARK + rows.map((row) => `${row.map(escapeCell).join(separator)}\r\n`).join('');
}

/** A leading apostrophe makes a spreadsheet treat the value as text. */
function escapeCell(value: string): string {
  const safe = FORMULA.test(value) && !SIGNED_NUMBER.test(value) ? `'${value}` : value;
  return /[",;\t\r\n]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}
