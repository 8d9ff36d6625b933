import { fail, type Result } from '../../base/result.ts';

/**
 * What mail and chat programs make of a link, undone: they put punctuation behind it, break its lines, write its characters
 * in another way, and add something of their own. These functions list the readings that are possible, the likeliest
 * first. Whoever knows what a link must be takes the first that is one.
 */

/** Characters are written in another way so often at most: `#`, `%23`, `%2523`, ... */
const MAX_DECODE_ROUNDS = 4;

/** Characters that a link can hold, or was made of. All others are no part of it. */
const ENTITIES: { readonly [name: string]: string } = {
  amp: '&',
  lt: '<',
  gt: '>',
  num: '#',
  sol: '/',
  quest: '?',
  equals: '=',
  comma: ',',
  period: '.',
  lowbar: '_',
  hyphen: '-',
  ndash: '–',
  mdash: '—',
};

/** Without tags, and with every character written as itself instead of `%23`, `%2523`, `&#35;` or `&num;`. */
export function decodeMangledLink(text: string): string {
  let plain = text;
  for (let round = 0; round < MAX_DECODE_ROUNDS; round++) {
    const next = plain
      .replace(/(?:%[0-9a-f]{2})+/gi, decodePercent)
      .replace(/&(?:#(\d{1,7})|#x([0-9a-f]{1,6})|([a-z]{2,31}));/gi, decodeEntity);
    if (next === plain) break;
    plain = next;
  }
  return plain.replace(/<\/?[a-z][^<>#:]*>/gi, '');
}

function decodePercent(encoded: string): string {
  try {
    return decodeURIComponent(encoded);
  } catch {
    // Older programs write one byte for a character.
    return encoded.replace(/%(..)/g, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16)));
  }
}

function decodeEntity(encoded: string, decimal?: string, hexadecimal?: string, name?: string): string {
  if (name !== undefined) return ENTITIES[name] ?? ' ';
  const code = decimal === undefined ? Number.parseInt(hexadecimal ?? '', 16) : Number(decimal);
  return code <= 0x10ffff ? String.fromCodePoint(code) : encoded;
}

/** What stands behind `#/scene/` or `#/run/` up to the next `#`, wherever a line was broken; null without such a word. */
export function extractLinkPath(kind: 'scene' | 'run', text: string): string | null {
  const word = `${kind}/`.split('').join('[^A-Za-z0-9#/]*');
  return new RegExp(`(?:^|#)[^A-Za-z0-9#]*${word}([^#]*)`).exec(text)?.[1] ?? null;
}

/** `=` at the end of a line, and `=3D`: how mail is sent (quoted-printable, RFC 2045). */
function decodeQuotedPrintable(text: string): string {
  return text
    .replace(/=[^\S\r\n]*(?:\r?\n|\r)/g, '')
    .replace(/=([0-9A-F]{2})/g, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16)));
}

function unchanged(text: string): string {
  return text;
}

/** What can have happened to the characters that a run's link is made of. */
const REPAIRS: readonly ((text: string) => string)[] = [
  unchanged,
  decodeQuotedPrintable,
  // A line was broken with a hyphen.
  (text) => text.replace(/[-\u2010]\s+/g, ''),
  // Two or three hyphens were made into a dash.
  (text) => text.replace(/–/g, '--').replace(/—/g, '---'),
  (text) => text.replace(/–/g, '-').replace(/—/g, '--'),
];

/** The readings of what follows `#/run/`: nothing but characters of such links, and of any text that follows. */
export function* runLinkCandidates(text: string): Generator<string> {
  const plain = text.replace(/[\u2010\u2011\u2212]/g, '-');
  for (const change of REPAIRS) {
    const changed = change(plain);
    if (changed !== plain || change === unchanged) yield changed.replace(/[^A-Za-z0-9._-]/g, '');
  }
}

/** More text than this has no scene's link, nor more words behind it. */
const MAX_SCENE_LINK_LENGTH = 10_000;
const MAX_TRAILING_WORDS = 50;

/** The readings of what follows `#/scene/`: with fewer and fewer of the words that follow. */
export function sceneLinkCandidates(text: string): string[] {
  const plain = text.slice(0, MAX_SCENE_LINK_LENGTH);
  // `=12` is a number in a link, and a character in a mail.
  const isMail = /=(?:3D|\s*[\r\n])/.test(plain);
  return (isMail ? [plain, decodeQuotedPrintable(plain)] : [plain]).flatMap(cleanedPrefixes);
}

function cleanedPrefixes(text: string): string[] {
  const ends = [...text.matchAll(/[^\w/?=&,-]+/g)].map(({ index }) => index).slice(0, MAX_TRAILING_WORDS);
  return [text.length, ...ends.reverse()].map((end) => {
    const [path = '', ...query] = text
      .slice(0, end)
      .replace(/[^\w/?=&,-]/g, '')
      .replace(/[^A-Za-z0-9]+$/, '')
      .split(/[?&]/);
    return query.length === 0 ? path : `${path}?${query.join('&')}`;
  });
}

/** Why a link cannot be opened. The page says it in its own language (`links.problems`). */
export type LinkProblem = (
  | { readonly kind: keyof typeof MESSAGES }
  | { readonly kind: 'scenario' }
  /** The library has no scene of this name; `meant` is nearly the same. */
  | { readonly kind: 'noScene'; readonly scene: string; readonly meant: string | null }
) & {
  /** A sentence in English: what is wrong, and what can be done. */
  readonly message: string;
};

const MESSAGES = {
  foreign:
    'This is not a link of Raftlight: expected #/scene/... or #/run/... after the address. Ask for the link again.',
  newer: 'This link was made by a newer Raftlight. Open it there, or ask for the scenario as a file.',
  tooLarge: 'This link is too large to be opened. Ask for the scenario as a file.',
  cutOff: 'The end of this link is missing. Copy all of it again, or ask for the scenario as a file.',
  changed:
    'Some characters of this link were changed on its way. Copy it again where it was made, or ask for the scenario as a file.',
  stopped: 'This link was stopped before it was open. To see it, open it again.',
} as const;

export function failWithLinkProblem(kind: keyof typeof MESSAGES): Result<never, LinkProblem> {
  return fail({ kind, message: MESSAGES[kind] });
}
