import { decodeMangledLink } from './mangled-link.ts';

/**
 * Undoes what chat and mail programs do to a hand-written link. Unlike a generated link it has no checksum to choose between
 * readings, so each step applies only where the text cannot be part of a link.
 */
export function cleanWrittenLink(hash: string): string {
  const unescaped = decodeQuotedPrintable(decodeMangledLink(removeTrackingValues(hash))).replace(MARKDOWN_ESCAPE, '$1');
  return trimPunctuation(cutFollowingText(unescaped));
}

/** Parameters that sites, newsletters and messengers append to links. */
const TRACKING_PARAMETER = new RegExp(
  `^(?:${[
    '(?:utm|mc|pk|mtm|hsa|ga|oly|vero|share|ref|wt)_\\w*',
    '_(?:ga|gl|hsenc|hsmi|hstc|hssc|hsfp|openstat|ke|kx)',
    '\\w*clid|[gw]braid|gad_\\w+|srsltid|igsh(?:id)?|mibextid|mkt_tok|s_cid|ncid|cmpid|trk\\w*|si|spm|scm|vd_source',
    'ref|referrer|sa|source|ust|usg|from|isappinstalled',
  ].join('|')})$`,
  'i',
);

export function isTrackingParameter(name: string): boolean {
  return TRACKING_PARAMETER.test(name);
}

/**
 * Strips the values of tracking parameters. Call before percent-decoding, which could turn parts of such a value into
 * separators.
 */
function removeTrackingValues(link: string): string {
  return link.replace(/(?<=[?&])(\w+)=[^&?#]*/g, (parameter, name: string) =>
    isTrackingParameter(name) ? name : parameter,
  );
}

/** Markdown escapes punctuation with a backslash. Quotes are left alone, because conditions contain string literals. */
const MARKDOWN_ESCAPE = /\\([!#&()*+,./:<=>?@[\]_|~-])/g;

/**
 * Decodes quoted-printable (RFC 2045), recognised by `=3D` after a name. Browsers strip line breaks from URLs, so what
 * remains of a soft line break is a bare `=`.
 */
function decodeQuotedPrintable(link: string): string {
  if (!/[?&][a-z=\r\n-]+=3D/i.test(link) || !link.includes('=3D')) return link;
  const percentEncoded = link
    .replace(/=\r?\n/g, '')
    .replace(/(?:=[89A-F][0-9A-F]){2,}|=3D|=20(?!\w)|=/g, (code) => (code === '=' ? '' : code.replaceAll('=', '%')));
  return decodeMangledLink(percentEncoded);
}

/** A second fragment, a text fragment, or the label of Slack's `<url|label>`. `||` is an operator of conditions. */
const SUFFIX = /(?<=.)(?:#|:~:|(?<!\|)\|(?!\|)).*/s;
/** Chinese is written without spaces, so the sentence goes on directly behind the link. */
const CHINESE_TEXT = /[\u3000-\u303f\uff01-\uff65…]|(?<=[a-z\d])[\u4e00-\u9fff]/gi;
/** Punctuation that closes a sentence or a bracket, and more words after it. */
const FOLLOWING_WORDS = /[.!?>\])][.,]?\s+(?=\p{L})/gu;
/** Matches another parameter or the time of an action. If one follows, the link has not ended yet. */
const LINK_SYNTAX = /&[\w-]+=|@e?\d/gi;

function cutFollowingText(text: string): string {
  const link = text.replace(SUFFIX, '');
  // If the link ends in a `find` condition, do not cut at punctuation: a condition can contain brackets and spaces.
  const patterns = /[?&]find=[^&]*(?:&&[^&]*)*$/i.test(link) ? [CHINESE_TEXT] : [CHINESE_TEXT, FOLLOWING_WORDS];
  const lastSyntax = [...link.matchAll(LINK_SYNTAX)].at(-1)?.index ?? -1;
  const ends = patterns
    .flatMap((pattern) => [...link.matchAll(pattern)])
    .map(({ index }) => index)
    .filter((index) => index > lastSyntax);
  return link.slice(0, Math.min(link.length, ...ends));
}

/** Removes the full stop, quotes or bracket of the sentence in which the link stood. */
function trimPunctuation(text: string): string {
  const trimmed = text.trim();
  const count = (sign: string): number => trimmed.split(sign).length - 1;
  let unopenedBrackets = count(')') - count('(');
  let hasOddQuote = count('"') % 2 === 1;

  let end = trimmed.length;
  for (; end > 0; end--) {
    const sign = trimmed.charAt(end - 1);
    if (sign === ')' && unopenedBrackets > 0) unopenedBrackets--;
    else if (sign === '"' && hasOddQuote) hasOddQuote = false;
    else if (!/[.,;:!?>'*/`”’\s\]]/.test(sign)) break;
  }
  return trimmed.slice(0, end);
}
