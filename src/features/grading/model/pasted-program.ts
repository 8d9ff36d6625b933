/** Finds a program that a student has pasted into a mail or a text field, between a greeting and a sign-off. */

export interface PastedProgram {
  readonly code: string;
  /** The first line of the text that follows the program. Null if there is none. */
  readonly signOff: string | null;
}

const PROGRAM_LINE = /^(?:declare (?:persistent|volatile):|on \w+\(.*\) *:)/m;
const DEFINITION = /^(?:declare \w+:|(?:on|def) \w+\()/;
/** Matches a comment line, but not `#/`, which begins a link. */
const COMMENT = /^#(?!\/)/;
/** A call, an assignment, the head of a block, or a jump. */
const STATEMENT = /^\s*(?:[\w.[\]]+(?:\(| ?[-+]?= )|(?:if|elif|else|for|while)\b.*:|(?:return|pass|break|continue)\b)/;

export function hasProgram(text: string): boolean {
  return PROGRAM_LINE.test(text);
}

/** Leaves out only prose. A statement that has lost its indentation stays, so that the compiler reports it. */
export function findPastedProgram(text: string): PastedProgram | null {
  if (!hasProgram(text)) return null;

  const lines = text.split(/\r\n?|\n/);
  const isCode = (line: string): boolean => DEFINITION.test(line) || STATEMENT.test(line);
  const start = lines.findIndex((line) => isCode(line) || COMMENT.test(line));
  const lastCode = lines.findLastIndex(isCode);
  const end = lines.findIndex((line, index) => index > lastCode && /^[^\s#]/.test(line));

  if (end < 0) return { code: lines.slice(start).join('\n'), signOff: null };
  return { code: lines.slice(start, end).join('\n'), signOff: lines[end]?.trim() ?? null };
}
