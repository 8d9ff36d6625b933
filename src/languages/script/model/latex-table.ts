/** Reads the rows of a LaTeX table as those of a Markdown table. */

const RULE = /\\(?:hline|toprule|midrule|bottomrule|cline\{[\d-]*\})/g;
const FRAME = /^\s*\\(?:(?:begin|end)\{(?:tabular|table|array|center)\*?\}|centering\b)/;
const ROW_END = /\\\\\s*$/;
/** The last row needs no `\\`. Its cells tell it from "A & B crash". */
const LAST_ROW = /^\s*[^\s&]+\s*(?:&[\s\d$_-]*)+$/;

/** Returns any other line as it is. */
export function convertLatexRow(line: string): string {
  if (FRAME.test(line)) return '';

  const row = line.replace(RULE, '');
  const isRow = row.includes('&') && (ROW_END.test(row) || LAST_ROW.test(row));
  if (!isRow) return row.trim() === '' ? '' : line;

  return row
    .replace(ROW_END, '')
    .replace(/\\(?:text|math)\w*\{([^{}]*)\}/g, '$1')
    .replace(/(?<=\p{L})_\{?(\d)\}?(?=\$)/gu, '$1')
    .replaceAll('$', '')
    .replaceAll('&', '|');
}
