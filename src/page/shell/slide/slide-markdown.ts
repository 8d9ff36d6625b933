import { Marked, type MarkedToken, type Token, type Tokens } from 'marked';
import markedCjkFriendly from 'marked-cjk-friendly';
import type { SlideNode } from './slide-blocks.ts';

/** CommonMark alone takes no emphasis that ends in punctuation before a letter, and Chinese has no space there. */
const marked = new Marked(markedCjkFriendly());

/** Reads lists, emphasis, code, tables and `https` links. Anything else, such as HTML or an image, shows as typed. */
export function parseSlideMarkdown(markdown: string): SlideNode[] {
  return marked
    .lexer(markdown)
    .flatMap((token) => (isPseudocode(token) ? [toCode(token.raw.trimEnd())] : toBlock(token)));
}

/** Markdown would read pseudocode without a fence as prose, and drop its indentation. */
const isPseudocode = ({ type, raw }: Token): boolean => type === 'paragraph' && /\n[ \t]{2}|\n\t/.test(raw.trimEnd());

const toCode = (text: string): SlideNode => ({ tag: 'pre', children: [text] });

function toBlock(unknown: Token): SlideNode[] {
  const token = unknown as MarkedToken;
  if (token.type === 'space') return [];
  if (token.type === 'code') return [toCode(token.text)];
  if (token.type === 'heading') return [{ tag: 'h3', children: token.tokens.flatMap(toInline) }];
  if (token.type === 'paragraph') return [{ tag: 'p', children: token.tokens.flatMap(toInline) }];
  if (token.type === 'text' || token.type === 'checkbox') return toInline(token);
  if (token.type === 'table') return [toTable(token)];

  if (token.type === 'list') {
    const children = token.items.map((item): SlideNode => ({ tag: 'li', children: item.tokens.flatMap(toBlock) }));
    return [token.start === '' ? { tag: 'ul', children } : { tag: 'ol', attributes: { start: token.start }, children }];
  }
  return [{ tag: 'p', children: [token.raw.trimEnd()] }];
}

function toTable({ header, rows }: Tokens.Table): SlideNode {
  const toCell = (cell: Tokens.TableCell): SlideNode => ({
    tag: cell.header ? 'th' : 'td',
    attributes: { 'data-align': cell.align ?? 'left' },
    children: cell.tokens.flatMap(toInline),
  });
  const toRow = (cells: readonly Tokens.TableCell[]): SlideNode => ({ tag: 'tr', children: cells.map(toCell) });

  const head: SlideNode = { tag: 'thead', children: [toRow(header)] };
  return { tag: 'table', children: [head, { tag: 'tbody', children: rows.map(toRow) }] };
}

function toInline(unknown: Token): SlideNode[] {
  const token = unknown as MarkedToken;
  if (token.type === 'strong' || token.type === 'em')
    return [{ tag: token.type, children: token.tokens.flatMap(toInline) }];
  if (token.type === 'codespan') return [{ tag: 'code', children: [token.text] }];
  if (token.type === 'escape') return [token.text];
  if (token.type === 'br') return [{ tag: 'br', children: [] }];

  if (token.type === 'link' && URL.parse(token.href)?.protocol === 'https:') {
    // The presentation stays open, and the other site does not learn its address.
    const attributes = { href: token.href, target: '_blank', rel: 'noreferrer' };
    return [{ tag: 'a', attributes, children: token.tokens.flatMap(toInline) }];
  }
  return token.type === 'text' && token.tokens !== undefined ? token.tokens.flatMap(toInline) : [token.raw];
}
