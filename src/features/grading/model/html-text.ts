const BLOCK = '(?:p|div|pre|li|dt|dd|tr|table|h[1-6])';
/** White space around a block belongs to the layout of the markup. Any other may be a program's indentation. */
const LINE_BREAK = new RegExp(
  String.raw`(?:</${BLOCK}>\s*|(?<!\s)\s+)?<${BLOCK}(?:\s[^<>]*)?>(?:\s*\n\s*)?|</${BLOCK}>\s*|<br\b[^<>]*>\n?`,
  'gi',
);

const ENTITIES: Readonly<Record<string, string>> = { nbsp: ' ', lt: '<', gt: '>', amp: '&', quot: '"', apos: "'" };

/** Returns the lines that HTML shows. A row of a table is one line with tabs, and a link's address follows its text. */
export function htmlToText(html: string): string {
  return html
    .replace(/\r\n?/g, '\n')
    .replace(/<(title|style|script)\b[^<]*<\/\1>/gi, '')
    .replace(/<a\s[^<>]*?href=["']([^"'<>]*)[^<>]*>([^<]*)/gi, '$2 $1 ')
    .replace(/<tr\b.*?(?=<\/?tr\b|$)/gis, (row) => `<tr>${row.replace(LINE_BREAK, ' ').replace(/\s+/g, ' ')}`)
    .replace(/<\/t[dh]>/gi, '\t')
    .replace(LINE_BREAK, '\n')
    .replace(/<(?:!|\/?[a-z][a-z\d]*(?=[\s/>]))[^<>]*>/gi, '')
    .replace(/&(?:#(\d{1,6}|x[\da-f]{1,5})|([a-z]{2,4}));/gi, decodeEntity)
    .replaceAll('\u00a0', ' ')
    .replace(/^\n+/, '');
}

function decodeEntity(entity: string, number: string | undefined, name = ''): string {
  return number === undefined ? (ENTITIES[name] ?? entity) : String.fromCodePoint(Number(`0${number}`));
}
