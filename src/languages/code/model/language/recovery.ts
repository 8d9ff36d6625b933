import { at } from '#base/assert.ts';
import { NONE, SECTIONS, type Section, type Statement } from './syntax.ts';
import { isName, type Token } from './tokens.ts';

/** Guesses what a statement with a syntax error was meant to be, so that it causes no errors in other lines. */

export function createPlaceholder(tokens: readonly Token[], section: Section | null): Statement {
  const first = at(tokens, 0);
  const named = tokens.find(({ text }) => isName(text)) ?? first;
  const identifier = { name: named.text, at: named };

  if (section === 'provided') return { kind: 'declaration', section };
  if (section !== null) {
    const variable = { kind: 'assignment', ...identifier, keys: [], operator: null, value: NONE } as const;
    return { kind: 'declaration', section, variable };
  }

  switch (first.text) {
    case 'declare':
      return {
        kind: 'declaration',
        section: SECTIONS.find((name) => name.startsWith(named.text.slice(0, 2))) ?? 'volatile',
      };
    case 'on':
      return { kind: 'handler', ...identifier, parameters: [] };
    case 'def':
      return { kind: 'function', ...identifier, parameters: [] };
    case 'for':
    case 'while':
      return { kind: 'while', value: NONE };
    default:
      // Any other line may be followed by an `else`.
      return { kind: 'if', value: NONE, isElif: false };
  }
}

const DEFINING_WORDS = ['on', 'def', 'for', 'class', 'from', 'with', 'except', 'async'];

export function listPossiblyDefinedNames(tokens: readonly Token[]): string[] {
  const words = tokens.map(({ text }) => text);
  if (DEFINING_WORDS.includes(at(words, 0))) return words.filter(isName);

  const lastAssignment = words.findLastIndex((word) => word === '=' || word === ':=');
  return words.slice(0, lastAssignment + 1).filter(isName);
}
