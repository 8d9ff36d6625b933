/** A line without its list marker, its comment and any old verdict. */
export interface SourceLine {
  readonly line: number;
  /** Where `text` starts, counted from 1. */
  readonly column: number;
  readonly text: string;
  /** The cells of a line that was pasted from a spreadsheet. `text` has spaces in place of its tabs. */
  readonly cells?: readonly string[];
}
