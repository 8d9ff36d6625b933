import { fail, type Result } from '#base/result.ts';

/**
 * Repairs links mangled by mail and chat programs, which append punctuation, break lines, re-encode characters and add
 * text of their own. These functions list the possible originals, most likely first; the caller takes the first valid
 * one.
 */

/** The maximum number of nested encodings to undo: `#`, `%23`, `%2523`, ... */
const MAX_DECODE_ROUNDS = 4;

/** The named HTML entities for characters that can occur in a link or its markup. All others become spaces. */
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

/** Strips HTML tags and decodes escapes such as `%23`, `%2523`, `&#35;` and `&num;`. */
export function decodeMangledLink(text: string): string {
  let plain = text;
  for (let round = 0; round < MAX_DECODE_ROUNDS; round++) {
    const next = decodePercentOnce(plain).replace(/&(?:#(\d{1,7})|#x([0-9a-f]{1,6})|([a-z]{2,31}));/gi, decodeEntity);
    if (next === plain) break;
    plain = next;
  }
  return plain.replace(/<\/?[a-z][^<>#:]*>/gi, '');
}

export function decodePercentOnce(text: string): string {
  return text.replace(/(?:%[0-9a-f]{2})+/gi, decodePercent);
}

function decodePercent(encoded: string): string {
  try {
    return decodeURIComponent(encoded);
  } catch {
    // Older programs encode each character as a single byte instead of UTF-8.
    return encoded.replace(/%(..)/g, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16)));
  }
}

function decodeEntity(encoded: string, decimal?: string, hexadecimal?: string, name?: string): string {
  if (name !== undefined) return ENTITIES[name] ?? ' ';
  const code = decimal === undefined ? Number.parseInt(hexadecimal ?? '', 16) : Number(decimal);
  return code <= 0x10ffff ? String.fromCodePoint(code) : encoded;
}

/**
 * Returns the text after `#/scene/`, `#/run/` or `#/list/` up to the next `#`, tolerating line breaks in the prefix. Null if the
 * prefix is missing.
 */
export function extractLinkPath(kind: 'scene' | 'run' | 'list', text: string): string | null {
  const word = `${kind}/`.split('').join('[^A-Za-z0-9#/]*');
  return new RegExp(`(?:^|#)[^A-Za-z0-9#]*${word}([^#]*)`).exec(text)?.[1] ?? null;
}

/** Decodes quoted-printable mail text (RFC 2045): soft line breaks and escapes such as `=3D`. */
function decodeQuotedPrintable(text: string): string {
  return text
    .replace(/=[^\S\r\n]*(?:\r?\n|\r)/g, '')
    .replace(/=([0-9A-F]{2})/g, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16)));
}

function unchanged(text: string): string {
  return text;
}

/** The repairs to try on a run link, each undoing one kind of mangling. */
const REPAIRS: readonly ((text: string) => string)[] = [
  unchanged,
  decodeQuotedPrintable,
  // The address bar has removed a mail's line breaks, so a remaining `=` may look like an escape without being one.
  (text) => text.replace(/^=3=?D/, ''),
  // A line was broken with a hyphen.
  (text) => text.replace(/[-\u2010]\s+/g, ''),
  // Two or three hyphens were replaced with a dash.
  (text) => text.replace(/–/g, '--').replace(/—/g, '---'),
  (text) => text.replace(/–/g, '-').replace(/—/g, '--'),
];

/**
 * Yields the possible originals of the text after `#/run/`, reduced to the characters valid in such a link. Trailing
 * text is not removed.
 */
export function* runLinkCandidates(text: string): Generator<string> {
  const plain = text.replace(/[\u2010\u2011\u2212]/g, '-');
  for (const change of REPAIRS) {
    const changed = change(plain);
    if (changed !== plain || change === unchanged) yield changed.replace(/[^A-Za-z0-9._-]/g, '');
  }
}

/** Limits on how much text, and how many trailing words, are considered for a scene link. */
const MAX_SCENE_LINK_LENGTH = 10_000;
const MAX_TRAILING_WORDS = 50;

/** Returns the possible originals of the text after `#/scene/`, dropping more and more trailing words. */
export function sceneLinkCandidates(text: string): string[] {
  const plain = text.slice(0, MAX_SCENE_LINK_LENGTH);
  // Decode quoted-printable only if the text shows signs of it, because its escapes look like parameter values (`=12`).
  const isMail = /=(?:3D|\s*[\r\n])/.test(plain);
  return (isMail ? [plain, decodeQuotedPrintable(plain)] : [plain]).flatMap(cleanedPrefixes);
}

function cleanedPrefixes(text: string): string[] {
  const ends = [...text.matchAll(/[^\w/?=&,-]+/g)].map(({ index }) => index).slice(0, MAX_TRAILING_WORDS);
  return [text.length, ...ends.reverse()].map((end) => {
    const [path = '', ...query] = text
      .slice(0, end)
      .replace(/[^\w/?=&,-]/g, '')
      .replace(/(?<![^A-Za-z0-9])[^A-Za-z0-9]+$/, '')
      .split(/[?&]/);
    return query.length === 0 ? path : `${path}?${query.join('&')}`;
  });
}

/** Why a link cannot be opened. The page shows a translated message (`links.problems`). */
export type LinkProblem = (
  | { readonly kind: keyof typeof MESSAGES }
  | { readonly kind: 'scenario' }
  /** The library has no scene with this name. `meant` is the closest match, if any. */
  | { readonly kind: 'noScene'; readonly scene: string; readonly meant: string | null }
) & {
  /** An English message that says what is wrong and what the user can do. */
  readonly message: string;
};

const MESSAGES = {
  foreign: 'This is not a Raftlight link: expected #/scene/... or #/run/... after the address. Ask for the link again.',
  newer:
    'This link was created by a newer version of Raftlight. Open it in that version, or ask for the scenario as a file.',
  tooLarge: 'This link is too large to open. Ask for the scenario as a file.',
  cutOff: 'The end of this link is missing. Copy the whole link again, or ask for the scenario as a file.',
  changed:
    'Some characters in this link were changed in transit. Copy it again from its source, or ask for the scenario as a file.',
  stopped: 'Loading this link was cancelled. To see it, open it again.',
} as const;

export function createLinkProblem(kind: keyof typeof MESSAGES): LinkProblem {
  return { kind, message: MESSAGES[kind] };
}

export function failWithLinkProblem(kind: keyof typeof MESSAGES): Result<never, LinkProblem> {
  return fail(createLinkProblem(kind));
}
