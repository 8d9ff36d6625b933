import { stripMarkdownFence } from '#scenario/parse.ts';
import { LIMITS } from '#scenario/schema/schema.ts';
import { convertLatexRow } from './latex-table.ts';
import { isColumnTitle } from './setup/column-titles.ts';
import { parseSetupLine } from './setup/lines.ts';
import type { SourceLine } from './source-line.ts';

/** Splits a script into lines, and undoes what editors, chats, word processors and our own output do to text. */

/** `say:` is shown to the class, and `note:` to the speaker. `text` is what follows the colon, as it was typed. */
export interface NarrationLine {
  readonly kind: 'say' | 'note';
  readonly line: number;
  readonly text: string;
}

/** The examples for the editor's help and the manual. */
export const NARRATION_LINES = {
  say: {
    examples: ['say: Now the leader fails.'],
    meaning:
      'Replaces the headline of the next line. A question stays above it, unless the text ends in a question mark. At the end, or before another `say:`, it is a stop of its own.',
  },
  note: { examples: ['note: Ask who would vote for whom.'], meaning: "Shown in the speaker's view at the next stop." },
} as const;

export interface SplitScript {
  readonly lines: readonly SourceLine[];
  readonly narration: readonly NarrationLine[];
  /** The first line that is only a comment. */
  readonly firstComment: SourceLine | null;
  /** The number of the first line with text outside the Markdown code block, if there is such a block. */
  readonly firstSkippedLine: number | null;
}

/** Gives every line the same end. Word's soft line break is a vertical tab. */
export function normalizeLineBreaks(text: string): string {
  return text.replace(/\r{0,2}\n|[\r\v\u2028\u2029]/g, '\n');
}

/** Also replaces control characters, which a scenario cannot hold. */
export function normalizeScriptText(text: string): string {
  return normalizeLineBreaks(text)
    .replace(/^\ufeff/, '')
    .replace(/[^\P{Cc}\n\t]/gu, ' ')
    .trimEnd();
}

/** In Figure 7's "(a) 1 1 4", the letter is a server. */
const LETTER_MARKER = String.raw`(?:\(?[a-z]\)|[a-z]\.)(?!\s[\s\d,[\]]+$)\s+`;
/** Word pastes its bullets as private-use characters of the Symbol and Wingdings fonts. */
const BULLET = String.raw`[-+•◦‣·–—●○▪■➢§\uf0b7\uf0a7\uf0d8]`;
/** Such as ①, ⑴, ⒈ and ❶. */
const ENCLOSED_NUMBER = String.raw`[\u2460-\u249b\u2776-\u2793][.):、]?`;
/** The bullet of Word's second level is the letter o. */
const LETTER_BULLET = /^(\s*)o(?=\t)/;
const LIST_MARKER = new RegExp(
  String.raw`^[\s>]*(?:${BULLET}\s*|${ENCLOSED_NUMBER}\s*|\*\s+|(?:step\s*)?\(?\d{1,4}[.):、]\s*|${LETTER_MARKER})?`,
  'i',
);
/** Chinese puts the same sign after the number of a line, and between the servers in "1、2 crash". */
const NUMBER_AND_COMMA = /^\s*\d+、/;
const SERVER_LIST = /^\s*[1-9]、\s*[1-9]\b/;
/** `entry #3` and `replicates #3` are no comments. */
const COMMENT =
  /^#|(?<!entry |index )#(?!\d)|(?<!(?:entry|index|cmd|command|replicates|commits|appends|sends|has|have|is) )#|^\/\/|\s\/\/(?!\s*\d)/i;
/** What `raftlight run` prints around the lines of a script. */
const REPORT_LINE =
  /^(?:\$ .*\braftlight |NOT RAFT: |NOT DONE |NOT REACHED |VIOLATION |One answer was stale\. |seed \d+, step \d+, )/;
/** Tells Excel how to split a CSV file. */
const CSV_SEPARATOR_LINE = /^sep=[,;| ]$/i;
const FENCE_OR_LINK = /^\s*(?:```|~~~|\[[^\]]*\]\(\S*\)\s*$)/;
const QUESTION_WORD = /\b(?:who|what|which|is|are|can|could|will|would|does|do|show|committed)\b/i;
const SENDING_VERB = /\b(?:replicat|cop[yi]|sen[dt]|g[eo]t|push|heartbeat|broadcast|wr[io]te|submit|propose)/i;

/** Removes the verdict from a line that was copied from the output. Only an answer begins with an arrow. */
export function stripVerdict(line: string): string {
  const mark = line.search(/\s\(?[✓✗]/);
  const unmarked = mark < 0 ? line : line.slice(0, mark).trimEnd();
  const questionMark = unmarked.indexOf('?');
  const questionWord = unmarked.search(QUESTION_WORD);
  const sendingVerb = unmarked.search(SENDING_VERB);

  for (const { index } of unmarked.matchAll(/\s\s→/g)) {
    const precedes = (position: number): boolean => position >= 0 && position < index;
    const isAnswer = precedes(questionMark) || (precedes(questionWord) && !precedes(sendingVerb));
    if (isAnswer) return unmarked.slice(0, index).trimEnd();
  }
  return unmarked;
}

/** Whether several lines begin like "1、", and one of them cannot be a list of servers. */
function isNumberedWithCommas(lines: readonly string[]): boolean {
  const numbered = lines.filter((line) => NUMBER_AND_COMMA.test(line));
  const hasSingularVerb = (line: string): boolean => /^\s*\d、\s*\d +\w+s\b/.test(line);
  return numbered.length > 1 && numbered.some((line) => !SERVER_LIST.test(line) || hasSingularVerb(line));
}

/** Removes invisible characters, and replaces unusual spaces and full-width forms. Tabs stay. */
function simplifyCharacters(line: string): string {
  return line
    .replace(/[\u00ad\u200b-\u200f\u2060\ufeff]/g, '')
    .replace(/[^\S\t]/g, ' ')
    .replace(/[【〔〖]/g, '[')
    .replace(/[】〕〗]/g, ']')
    .replace(/[\uff01-\uff5e]/g, (sign) => sign.normalize('NFKC'));
}

/** Blanks out each "o" that is a bullet, which it is unless a server may have that name. */
function removeLetterBullets(lines: readonly string[]): readonly string[] {
  if (!lines.some((line) => LETTER_BULLET.test(line))) return lines;

  const stripped = lines.map((line) => line.replace(LETTER_BULLET, '$1 '));
  const isNamed = stripped.some((line) => /(?:^|[\s,(|])o(?:$|[\s,:)|])/i.test(line));
  const hasLog = lines.some((line) => /^\s*o\t(?:[^\p{L}]*[^\p{L}\s]|empty)$/u.test(line.trimEnd()));
  const isInRange = stripped.some(
    (line) => SERVERS_KEYWORD.test(line) && /\b[g-o](?:[ .–-]|to){1,6}[o-w]\b/i.test(line),
  );
  return isNamed || isInRange || hasLog ? lines : stripped;
}

const NARRATION_KEYWORD = /^(say|note) *:/i;
const SERVERS_KEYWORD = /^[^\p{L}#/]*(?:servers?|nodes|cluster|members) *[:=]/iu;
const ROLE_LABEL = /\((?:leader|follower)(?:[ ,(]+(?:(?:in|of|for) +)?term +\d+\)?)?\)/i;
const PLAIN_LOG = /^(?:[\s\d,;|[\]()_–—-]*|\(?empty\)?|none)$/i;
const LOG_WORDS = /\b(?:and|empty|none|null|nil)\b/gi;

/** Returns the words of the `servers:` line, in lower case. */
function findDeclaredNames(lines: readonly string[]): ReadonlySet<string> {
  const declaration = lines.find((line) => SERVERS_KEYWORD.test(line)) ?? '';
  const [names = ''] = declaration.split(COMMENT, 1);
  return new Set(names.toLowerCase().match(/[\w-]+/g));
}

/** Whether the text after "say:" or "note:" is the starting log of a server with that name. */
function isStartingLog(text: string, isDeclaredServer: boolean): boolean {
  const [content = ''] = text.split(/#|\/\//, 1);
  const log = content.replace(ROLE_LABEL, '').trim();
  if (isDeclaredServer) return !/\p{L}/u.test(log.replace(LOG_WORDS, ''));

  // "say: #1 fails" and "say: (leader)" are narration.
  const isAnnotated = log !== text.trim();
  return PLAIN_LOG.test(log) && (!isAnnotated || /[\d\]-]$/.test(log));
}

/** Tells a step from a setup line or the header of a table, before the servers are known. */
function isStep(source: SourceLine): boolean {
  const words = source.text.replace(/\([^()]*\)/g, '').match(/\b[a-z]{3,}\b(?![_-]\d)/gi) ?? [];
  return words.some((word) => !isColumnTitle(word)) && parseSetupLine(source) === null;
}

interface NarrationContext {
  readonly declared: ReadonlySet<string>;
  readonly isAfterStep: boolean;
}

/** `plain` is the simplified line, without its list marker. */
function readNarration(
  raw: string,
  plain: string,
  line: number,
  { declared, isAfterStep }: NarrationContext,
): NarrationLine | null {
  const [prefix, keyword = ''] = NARRATION_KEYWORD.exec(plain) ?? [];
  const kind = keyword.toLowerCase() === 'say' ? 'say' : 'note';
  if (prefix === undefined) return null;

  // "note: 1 (leader)" is a remark about server 1 wherever it cannot be a log.
  const content = plain.slice(prefix.length);
  const mayBeServer = !isAfterStep && (declared.size === 0 || declared.has(kind));
  const isRemark = !mayBeServer && ROLE_LABEL.test(content);
  if (!isRemark && isStartingLog(content, declared.has(kind))) return null;

  const text = raw.replace(/^.*?(?:say|note|ｓａｙ|ｎｏｔｅ)\s*[:：]/i, '').trim();
  return { kind, line, text };
}

/** Returns null for a comment without text. */
function readComment(raw: string, position: Omit<SourceLine, 'text'>): SourceLine | null {
  const text = raw
    .replace(/^.*?[#＃]+/, '')
    .replace(/\s/g, ' ')
    .trim();
  return text === '' ? null : { ...position, text };
}

export function splitLines(text: string): SplitScript {
  const lines: SourceLine[] = [];
  const narration: NarrationLine[] = [];
  let firstComment: SourceLine | null = null;
  let isAfterStep = false;

  const inBlock = stripMarkdownFence(text).split('\n');
  const simplified = removeLetterBullets(inBlock.map(simplifyCharacters));
  const isNumbered = isNumberedWithCommas(simplified);
  const declared = findDeclaredNames(simplified);
  for (const [index, raw] of inBlock.entries()) {
    const withTabs = convertLatexRow(simplified[index] ?? '');
    const plain = withTabs.replaceAll('\t', ' ');
    if (REPORT_LINE.test(plain) || (index === 0 && CSV_SEPARATOR_LINE.test(plain))) continue;

    const marker = !isNumbered && SERVER_LIST.test(plain) ? /^ */ : LIST_MARKER;
    const start = marker.exec(plain)?.[0].length ?? 0;
    const position = { line: index + 1, column: start + 1 };
    const narrated = readNarration(raw, plain.slice(start), position.line, { declared, isAfterStep });
    if (narrated !== null) {
      narration.push(narrated);
      continue;
    }

    if (plain[start] === '#') firstComment ??= readComment(raw, position);

    const [content = ''] = stripVerdict(plain.slice(start)).split(COMMENT, 1);
    if (!/[\p{L}\p{N}]/u.test(content)) continue;

    // One character beyond the limit is enough to report the line, and keeps the rest from every later pattern.
    const line = { ...position, text: content.trimEnd().slice(0, LIMITS.scriptLineLength + 1) };
    const cells = withTabs.slice(start, start + line.text.length).split('\t');
    lines.push(cells.length > 1 ? { ...line, cells } : line);
    isAfterStep ||= isStep(line);
  }

  const isSkipped = (raw: string, index: number): boolean =>
    raw.trim() !== '' && (inBlock[index] ?? '').trim() === '' && !FENCE_OR_LINK.test(raw);
  const skipped = text.split('\n').findIndex(isSkipped);
  return { lines, narration, firstComment, firstSkippedLine: skipped < 0 ? null : skipped + 1 };
}
