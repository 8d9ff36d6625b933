/**
 * Splits a query into tokens. Spellings from Go, Java, Python, mathematics, word processors and Chinese keyboards become
 * the language's own, where their meaning is certain. Positions always refer to the text as it was typed.
 */

export interface QueryToken {
  /** An `invalid` token is a character, sign or unclosed text that has no certain meaning. */
  readonly kind: 'number' | 'text' | 'name' | 'sign' | 'invalid' | 'end';
  readonly text: string;
  readonly at: number;
  readonly length: number;
}

const SIGN_SPELLINGS = new Map(
  Object.entries({
    '=': '==',
    '===': '==',
    '!==': '!=',
    '<>': '!=',
    '≠': '!=',
    '≥': '>=',
    '≤': '<=',
    '∧': '&&',
    '∨': '||',
    '¬': 'not',
    '−': '-',
    '–': '-',
    '×': '*',
    '÷': '/',
    '//': '/',
    and: '&&',
    or: '||',
    not: 'not',
    is: '==',
    'is not': '!=',
  }),
);

/** Whitespace, invisible characters, and the comments that cannot be anything else. */
const GAP = /(?:[\s\u200b-\u200d\u2060]|#.*|\/\*[\s\S]*?\*\/)*/y;
const NUMBER = /\d+(?:\.\d+)?/y;
const WORD_SIGN = /(?:is\s+not|is|and|or|not)\b/iy;
const NAME = /[A-Za-z_]\w*/y;
const TEXT = /"[^"\n]*"|'[^'\n]*'|[“„”][^“”"\n]*[”“"]|[‘’][^‘’'\n]*[’']/y;
const INVALID_SIGN = /=>|=<|\/\*/y;
const SIGN = /&&|\|\||[=!]==?|<[=>]|>=|\/\/|[=<>!+\-*/().,;[\]≠≥≤∧∨¬−–×÷]/y;

/** A number, followed by an operator or by nothing but punctuation. */
const DIVISOR = /^\s*\d+(?:[\p{P}\s\u200b-\u200d\u2060]*(?:$|#|\/\/)|\s*(?:[-+*/<>=!&|)\],;≠≥≤∧∨−×÷]|(?:and|or)\b))/iu;
/** A number and an operator that also occurs in prose, as in `// 3 is enough`. Captures the next word. */
const DIVISOR_OR_PROSE = /^\s*\d+\s*(?:–|is\s+not\b|is\b)\s*([\w.]+|\()/i;
/** Punctuation that ends a query after a divisor, such as the colon of a Python condition. */
const PUNCTUATION_AFTER_DIVISOR = /[:.,?!{。…](?<=\/\s*\d+\s*.)[:.,?!{。…\s]*(?:(?:#|\/\/).*\s*)?$/y;
/** What follows a `//` that may divide as well as begin a comment. */
const MAYBE_DIVISOR = /^\s*(?:\(|[\w.]+\s*[-+*<>=!&|)≠≥≤](?![a-z])|\w+\.\w+\s*$)/i;

/** The last token is an `end` token. `isValue` tells a word that is a divisor from a comment of one word. */
export function tokenize(typed: string, isValue: (word: string) => boolean = () => false): QueryToken[] {
  const source = typed.replace(/"[^"\n]*"|[\uff01-\uff5e]/g, (found) =>
    found.length === 1 ? found.normalize('NFKC') : found,
  );
  const tokens: QueryToken[] = [];
  let at = 0;
  const match = (pattern: RegExp): string | undefined => {
    pattern.lastIndex = at;
    return pattern.exec(source)?.[0];
  };
  const add = (kind: QueryToken['kind'], written: string, text = written): void => {
    tokens.push({ kind, text, at, length: written.length });
    at += written.length;
  };
  const addNext = (): void => {
    const isField = tokens.at(-1)?.kind === 'sign' && tokens.at(-1)?.text === '.';
    const sign = (isField ? undefined : match(WORD_SIGN)) ?? match(SIGN);
    const [invalid, number, name, text] = [INVALID_SIGN, NUMBER, NAME, TEXT].map(match);
    if (invalid !== undefined) add('invalid', invalid);
    else if (sign !== undefined) add('sign', sign, SIGN_SPELLINGS.get(sign.toLowerCase().replace(/\s+/, ' ')));
    else if (number !== undefined) add('number', number);
    else if (name !== undefined) add('name', name);
    else if (text !== undefined) add('text', text, text.slice(1, -1));
    else add('invalid', String.fromCodePoint(source.codePointAt(at) ?? 0));
  };
  for (at += match(GAP)?.length ?? 0; at < source.length; at += match(GAP)?.length ?? 0) {
    if (match(PUNCTUATION_AFTER_DIVISOR) !== undefined) break;

    const rest = match(/\/\/.*/y)?.slice(2);
    const mayDivide = rest !== undefined && followsOperandOnItsLine(source, at, tokens.at(-1));
    if (rest === undefined || (mayDivide && startsWithDivisor(rest, isValue))) addNext();
    else if (mayDivide && (MAYBE_DIVISOR.test(rest) || isValue(rest.replace(/;\s*$/, '').trim()))) add('invalid', '//');
    else at += rest.length + 2;
  }
  return [...tokens, { kind: 'end', text: '', at: source.length, length: 0 }];
}

/** Returns whether the text after a `//` makes it a division, as in Python, rather than a comment. */
function startsWithDivisor(text: string, isValue: (word: string) => boolean): boolean {
  if (DIVISOR.test(text)) return true;

  const operand = DIVISOR_OR_PROSE.exec(text)?.[1];
  return operand !== undefined && (/^[\d(]/.test(operand) || isValue(operand));
}

function followsOperandOnItsLine(source: string, at: number, last: QueryToken | undefined): boolean {
  if (last === undefined || source.slice(last.at, at).includes('\n')) return false;
  return last.kind !== 'sign' || last.text === ')' || last.text === ']';
}

/** Returns a query without its comments and line breaks. */
export function formatOnOneLine(source: string): string {
  const tokens = tokenize(source);
  const parts = tokens.map(({ at, length }, index) => {
    const isSpaced = (tokens[index + 1]?.at ?? 0) > at + length;
    return source.slice(at, at + length) + (isSpaced ? ' ' : '');
  });
  return parts.join('').trim();
}

/**
 * Returns whether a query divides as if it expected a fraction: by something other than a constant, or beside a number
 * with a fractional part.
 */
export function expectsFraction(source: string): boolean {
  const tokens = tokenize(source);
  const divisors = tokens.filter((_, index) => tokens[index - 1]?.kind === 'sign' && tokens[index - 1]?.text === '/');
  const hasFraction = tokens.some(({ kind, text }) => kind === 'number' && text.includes('.'));
  return divisors.some(({ kind }) => kind !== 'end' && (hasFraction || kind !== 'number'));
}
