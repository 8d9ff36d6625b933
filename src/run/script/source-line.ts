/** A line without its list marker, its comment and any old verdict. */
export interface SourceLine {
  readonly line: number;
  /** Where `text` starts, counted from 1. */
  readonly column: number;
  readonly text: string;
  /** The parts of `text` between tabs, if it has any. In `text` they are spaces. */
  readonly cells?: readonly string[];
}
