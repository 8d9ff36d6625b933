import { splitLines } from '../source-lines.ts';

/** Edits the text of a script by whole lines, which are counted from 1. */

/** A new text, and the lines in it that the edit has written. */
export interface LineEdit {
  readonly text: string;
  readonly firstLine: number;
  readonly lastLine: number;
}

/** Replaces what a line says. Its list marker and its comment stay. */
export function replaceLine(text: string, line: number, replacement: readonly string[]): LineEdit {
  const lines = text.split('\n');
  const written = lines[line - 1] ?? '';
  const said = splitLines(text).lines.find((source) => source.line === line)?.text ?? written;

  const joined = replacement.join('\n');
  const replaced = written.includes(said) ? written.replace(said, () => joined) : joined;
  return { text: lines.with(line - 1, replaced).join('\n'), firstLine: line, lastLine: line + replacement.length - 1 };
}

/** Moves a line so that it gets the number `to`. */
export function moveLine(text: string, line: number, to: number): LineEdit {
  const lines = text.split('\n');
  const moved = lines.splice(line - 1, 1);
  lines.splice(to - 1, 0, ...moved);
  return { text: lines.join('\n'), firstLine: to, lastLine: to };
}

export function removeLine(text: string, line: number): LineEdit {
  const lines = text.split('\n').toSpliced(line - 1, 1);
  return { text: lines.join('\n'), firstLine: line, lastLine: line - 1 };
}
