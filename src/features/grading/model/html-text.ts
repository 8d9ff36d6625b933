import { Parser } from 'htmlparser2';

const BLOCK = /^(?:p|div|pre|li|dt|dd|tr|table|ul|ol|h[1-6])$/;
const INVISIBLE = /^(?:title|style|script)$/;

/** Stands for the edge of a block. A text file has no such character, and the parser replaces `&#0;`. */
const EDGE = '\0';
/** White space around a block belongs to the layout of the markup. Any other may be a program's indentation. */
const EDGES = /(?<!\s)\s*\0(?:\s*\0)*(?:[^\S\n]*\n\s*)?/g;

/** Returns the lines that HTML shows. A row of a table is one line with tabs, and a link's address follows its text. */
export function htmlToText(html: string): string {
  let text = '';
  let openRows = 0;
  let lastTag = '';
  let address = '';

  const breakLine = (separator: string): void => {
    text += openRows > 0 ? ' ' : separator;
  };

  const parser = new Parser({
    onopentag(name, attributes) {
      lastTag = name;
      if (name === 'a') address = attributes['href'] ?? '';
      if (name === 'br') breakLine('\n');
      if (BLOCK.test(name)) breakLine(EDGE);
      if (name === 'tr') openRows++;
    },
    ontext(data) {
      if (INVISIBLE.test(lastTag)) return;
      if (openRows > 0) text += data.replace(/\s+/g, ' ');
      else text += lastTag === 'br' ? data.replace(/^\n/, '') : data;
      lastTag = '';
    },
    onclosetag(name) {
      if (INVISIBLE.test(name)) lastTag = '';
      if (name === 'a' && address !== '') text += ` ${address} `;
      if (name === 'td' || name === 'th') text += '\t';
      if (name === 'tr') openRows--;
      if (BLOCK.test(name)) breakLine(EDGE);
    },
  });
  parser.end(html.replace(/\r\n?/g, '\n'));

  return text.replace(EDGES, '\n').replaceAll('\u00a0', ' ').replace(/^\n+/, '');
}
