import { Lexer, type MarkedToken, type Token } from 'marked';
import type { SlideNode } from './slide-blocks.ts';

/** Reads bullets, emphasis and code. Anything else, such as HTML, a link or an image, shows as it was typed. */
export function parseSlideMarkdown(markdown: string): SlideNode[] {
  return new Lexer({ gfm: false }).lex(markdown).flatMap(toBlock);
}

const toCode = (text: string): SlideNode => ({ tag: 'pre', children: [text] });

function toBlock(unknown: Token): SlideNode[] {
  const token = unknown as MarkedToken;
  if (token.type === 'space') return [];
  if (token.type === 'code') return [toCode(token.text)];
  if (token.type === 'heading') return [{ tag: 'h3', children: token.tokens.flatMap(toInline) }];
  if (token.type === 'text') return toInline(token);

  if (token.type === 'list') {
    const children = token.items.map((item): SlideNode => ({ tag: 'li', children: item.tokens.flatMap(toBlock) }));
    return [token.start === '' ? { tag: 'ul', children } : { tag: 'ol', start: token.start, children }];
  }

  const typed = token.raw.trimEnd();
  if (token.type !== 'paragraph') return [{ tag: 'p', children: [typed] }];
  // Markdown would read pseudocode without a fence as prose, and drop its indentation.
  return /\n[ \t]{2}|\n\t/.test(typed) ? [toCode(typed)] : [{ tag: 'p', children: token.tokens.flatMap(toInline) }];
}

function toInline(unknown: Token): SlideNode[] {
  const token = unknown as MarkedToken;
  if (token.type === 'strong' || token.type === 'em')
    return [{ tag: token.type, children: token.tokens.flatMap(toInline) }];
  if (token.type === 'codespan') return [{ tag: 'code', children: [token.text] }];
  if (token.type === 'escape') return [token.text];
  return token.type === 'text' && token.tokens !== undefined ? token.tokens.flatMap(toInline) : [token.raw];
}
