import type { InstructionKind } from '#analysis/questions/instructions.ts';
import type { ServerId } from '#raft/configuration.ts';
import { listWords, parseSpelling } from '../spelling.ts';
import type { Form } from './line-definition.ts';
import { LINES } from './lines.ts';
import { isAdverbOrIgnored, listStems } from './tokens.ts';

export const SPELLINGS = (Object.keys(LINES) as InstructionKind[]).flatMap((kind) => {
  const forms: readonly Form[] = LINES[kind].forms;
  return forms.flatMap((form) => form.spellings.map((notation) => ({ kind, form, spelling: parseSpelling(notation) })));
});

const OTHER_KEYWORDS =
  'then try attempt entry index command value change config no-op noop no none nothing anything something twice thrice them more many several majority quorum';
const KEYWORDS = new Set([
  ...SPELLINGS.flatMap(({ spelling }) => listWords(spelling, true)),
  ...OTHER_KEYWORDS.split(' '),
]);

/** Whether a word in lower case means something in a line, so that it cannot name a server or an entry. */
export function isKeyword(word: string): boolean {
  return word.length > 1 && (isAdverbOrIgnored(word) || listStems(word).some((stem) => KEYWORDS.has(stem)));
}

const UNRESERVED_WORDS = new Set(SPELLINGS.flatMap(({ spelling }) => listWords(spelling, false)));

/** Whether a word in lower case means something in a line unless it is a server's name. */
export function isUnreservedWord(word: string): boolean {
  return listStems(word).some((stem) => UNRESERVED_WORDS.has(stem));
}

/** Finds a server by its name in any letter case. S3 is always server 3. */
export function findServer(names: readonly string[], written: string): ServerId | null {
  const word = written.toLowerCase();
  const server = /^s[1-9]$/.test(word) ? Number(word[1]) : names.findIndex((name) => name.toLowerCase() === word) + 1;
  return server >= 1 && server <= names.length ? server : null;
}

/** The server that a script calls 3 is S3 everywhere else. */
export function expandNumber(name: string): string {
  return /^[1-9]$/.test(name) ? `S${name}` : name;
}
