import { formatOnOneLine, type QueryToken, tokenize } from './tokens.ts';
import type { ArithmeticSign, QueryKind } from './values.ts';

/** The temporal operators that turn a condition into a claim about a whole run. */
export const CLAIM_KEYWORDS = ['always', 'sometimes', 'eventually'] as const;
export type ClaimKeyword = (typeof CLAIM_KEYWORDS)[number];

/** An error in a query, with its position (`at` is a zero-based character offset). The messages are in src/texts. */
export type QueryProblem = { readonly at: number; readonly length: number } & (
  | { readonly type: 'strayCharacter'; readonly found: string; readonly near: string | null }
  | { readonly type: 'openText' | 'commentOrDivision' }
  /** `a < b < c`, and an `if` statement. `near` is the corrected query. */
  | { readonly type: 'chainedComparison' | 'statement'; readonly near: string | null }
  | { readonly type: 'expected'; readonly what: Expected; readonly found: string }
  | { readonly type: 'unknownName'; readonly name: string; readonly near: string | null }
  | { readonly type: 'unknownField'; readonly name: string; readonly of: QueryKind; readonly near: string | null }
  | { readonly type: 'wrongKind'; readonly wanted: QueryKind; readonly found: QueryKind }
  | {
      readonly type: 'notComparable';
      readonly left: QueryKind;
      readonly right: QueryKind;
      readonly near: string | null;
    }
  | { readonly type: 'onlyInside'; readonly name: string }
  /** A custom rule uses a term that Raft has compared before it asks the rule. */
  | { readonly type: 'termsCompared'; readonly name: string }
  | { readonly type: 'tooDeep' }
  | { readonly type: 'tooLong'; readonly limit: number }
  /** A function got one value too few or too many. */
  | { readonly type: 'needsTwo' | 'needsOne' | 'needsState'; readonly name: string }
  /** A string literal that is not one of the allowed enum values. */
  | { readonly type: 'unknownWord'; readonly word: string; readonly near: string | null }
  | { readonly type: 'unknownInvariant'; readonly name: string }
  /** `isClaim`: a claim was given where a query about one moment is expected. `noClaim` is the reverse. */
  | { readonly type: 'isClaim'; readonly word: ClaimKeyword }
  | { readonly type: 'noClaim' }
);

type Expected = 'value' | ')' | ']' | 'field' | 'end' | 'operator';

/** Thrown only within this folder. `parseQuery` returns it as data. */
export class QueryError extends Error {
  readonly problem: QueryProblem;

  constructor(problem: QueryProblem) {
    super(problem.type);
    this.problem = problem;
  }
}

const COMPARISONS = ['==', '!=', '<=', '>=', '<', '>'] as const;
type ComparisonSign = (typeof COMPARISONS)[number];

/** A node of a query's syntax tree. `at` and `length` give its range in the source. */
export type QueryNode = { readonly at: number; readonly length: number } & (
  | { readonly type: 'literal'; readonly value: number | string | boolean | null }
  | { readonly type: 'name'; readonly name: string }
  | { readonly type: 'field'; readonly of: QueryNode; readonly name: string; readonly nameAt: number }
  | { readonly type: 'place'; readonly of: QueryNode; readonly key: QueryNode }
  | { readonly type: 'call'; readonly name: string; readonly argument: QueryNode; readonly second: QueryNode | null }
  | { readonly type: 'not' | 'minus'; readonly of: QueryNode }
  | { readonly type: 'both' | 'either'; readonly left: QueryNode; readonly right: QueryNode }
  | { readonly type: 'compare'; readonly sign: ComparisonSign; readonly left: QueryNode; readonly right: QueryNode }
  | { readonly type: 'reckon'; readonly sign: ArithmeticSign; readonly left: QueryNode; readonly right: QueryNode }
);

const MAX_LENGTH = 20_000;
const MAX_DEPTH = 40;
/** The most signs in a query. A chain such as `1 + 1 + …` nests without brackets, by one level for each sign. */
const MAX_SIGNS = 1000;

/** A query's syntax tree, and the leading keyword that makes it a claim about the whole run, if any. */
interface QuerySyntaxTree {
  readonly claim: { readonly word: ClaimKeyword; readonly at: number } | null;
  readonly node: QueryNode;
}

/**
 * Parses a query. Precedence from lowest to highest: `||`, `&&`, `not`, comparisons, `+ -`, `* /`, unary `! -`. Throws
 * QueryError. `isValue` is passed to `tokenize`.
 */
export function parseQuerySyntax(source: string, isValue?: (word: string) => boolean): QuerySyntaxTree {
  if (source.length > MAX_LENGTH) {
    throw new QueryError({ type: 'tooLong', limit: MAX_LENGTH, at: MAX_LENGTH, length: source.length - MAX_LENGTH });
  }

  const tokens = tokenize(source, isValue);
  if (tokens[0]?.kind === 'name' && tokens[0].text === 'if') {
    const near = IF_RETURNS_TRUE.exec(formatOnOneLine(source))?.[1]?.trim() ?? null;
    throw new QueryError({ type: 'statement', near, at: tokens[0].at, length: tokens[0].length });
  }
  const invalid = tokens.find(({ kind }) => kind === 'invalid');
  if (invalid !== undefined) throw toInvalidTokenError(invalid, source);
  return new QueryParser(source, tokens).parse();
}

const IF_RETURNS_TRUE = /^if\b([^:{;]+)[:{]? ?return true\b[ ;:{}]*(?:else\b[ :{]*)?(?:return false\b[ ;}]*)?$/i;
const NONE = /^(?:none|null|nil|nullptr|undefined)$/i;

class QueryParser {
  private readonly source: string;
  private readonly tokens: readonly QueryToken[];
  private position = 0;
  private depth = 0;
  private signCount = 0;

  constructor(source: string, tokens: readonly QueryToken[]) {
    this.source = source;
    this.tokens = tokens;
  }

  parse(): QuerySyntaxTree {
    const claim = this.claim();
    if (this.next.kind === 'name' && this.next.text === 'return') this.take();
    const node = this.disjunction();
    this.acceptSign(';');
    if (this.next.kind !== 'end') throw this.expected('end');
    return { claim, node };
  }

  private claim(): QuerySyntaxTree['claim'] {
    const { kind, text, at } = this.next;
    const word = kind === 'name' ? CLAIM_KEYWORDS.find((other) => other === text) : undefined;
    if (word === undefined) return null;
    this.take();
    return { word, at };
  }

  private get next(): QueryToken {
    return this.tokens[this.position] as QueryToken;
  }

  private take(): QueryToken {
    const token = this.next;
    if (token.kind !== 'end') this.position++;
    return token;
  }

  /** Consumes and returns the next token if it is one of these signs. */
  private acceptSign<S extends string>(...signs: readonly S[]): S | null {
    const { kind, text, at, length } = this.next;
    const found = signs.find((sign) => sign === text) ?? null;
    if (kind !== 'sign' || found === null) return null;
    if (++this.signCount > MAX_SIGNS) throw new QueryError({ type: 'tooDeep', at, length });
    this.position++;
    return found;
  }

  private expected(what: Expected): QueryError {
    const { at, length } = this.next;
    return new QueryError({ type: 'expected', what, found: this.source.slice(at, at + length), at, length });
  }

  private close(sign: ')' | ']'): QueryToken {
    const { kind, text } = this.next;
    if (kind !== 'end' && (kind !== 'sign' || ['(', '!', 'not'].includes(text))) throw this.expected('operator');
    if (text !== sign) throw this.expected(sign);
    return this.take();
  }

  /** Limits the nesting depth, so that a query from a link or file cannot overflow the stack. */
  private enterNested(): void {
    this.depth++;
    if (this.depth > MAX_DEPTH) throw new QueryError({ type: 'tooDeep', at: this.next.at, length: this.next.length });
  }

  private disjunction(): QueryNode {
    this.enterNested();
    let left = this.conjunction();
    while (this.acceptSign('||') !== null)
      left = spanning(left, this.conjunction(), (right) => ({ type: 'either', left, right }));
    this.depth--;
    return left;
  }

  private conjunction(): QueryNode {
    let left = this.negation();
    while (this.acceptSign('&&') !== null) {
      const first = left;
      left = spanning(first, this.negation(), (right) => ({ type: 'both', left: first, right }));
    }
    return left;
  }

  /** Parses `not`. As in Python, `not a == b` negates the comparison, whereas `!` binds to its operand. */
  private negation(): QueryNode {
    const { at } = this.next;
    if (this.acceptSign('not') === null) return this.comparison();
    this.enterNested();
    const of = this.negation();
    this.depth--;
    return { type: 'not', of, at, length: of.at + of.length - at };
  }

  private comparison(): QueryNode {
    const left = this.sum();
    const sign = this.acceptSign(...COMPARISONS);
    if (sign === null) return left;
    const from = this.next.at;
    const right = this.sum();
    const { at, length } = this.next;
    if (this.acceptSign(...COMPARISONS) !== null) {
      // In `y=2 is committed`, the second sign is a word of a sentence, and no chain was meant.
      const isWord = /^[a-z]/i.test(this.source.slice(at, at + length));
      const near = isWord ? null : replaceRange(this.source, { at, length: 0 }, ` && ${this.source.slice(from, at)}`);
      throw new QueryError({ type: 'chainedComparison', near, at, length });
    }
    return spanning(left, right, () => ({ type: 'compare', sign, left, right }));
  }

  private sum(): QueryNode {
    let left = this.product();
    for (let sign = this.acceptSign('+', '-'); sign !== null; sign = this.acceptSign('+', '-')) {
      const first = left;
      const by = sign;
      left = spanning(first, this.product(), (right) => ({ type: 'reckon', sign: by, left: first, right }));
    }
    return left;
  }

  private product(): QueryNode {
    let left = this.unary();
    for (let sign = this.acceptSign('*', '/'); sign !== null; sign = this.acceptSign('*', '/')) {
      const first = left;
      const by = sign;
      left = spanning(first, this.unary(), (right) => ({ type: 'reckon', sign: by, left: first, right }));
    }
    return left;
  }

  private unary(): QueryNode {
    const start = this.next;
    const sign = this.acceptSign('!', '-');
    if (sign === null) return this.postfix();
    this.enterNested();
    const of = this.unary();
    this.depth--;
    return { type: sign === '!' ? 'not' : 'minus', of, at: start.at, length: of.at + of.length - start.at };
  }

  private postfix(): QueryNode {
    let node = this.primary();
    for (;;) {
      const of = node;
      if (this.acceptSign('.') !== null) {
        if (this.next.kind !== 'name') throw this.expected('field');
        const { text, at, length } = this.take();
        node = { type: 'field', of, name: text, nameAt: at, at: of.at, length: at + length - of.at };
      } else if (this.acceptSign('[') !== null) {
        const key = this.disjunction();
        const end = this.close(']');
        node = { type: 'place', of, key, at: of.at, length: end.at + 1 - of.at };
      } else return node;
    }
  }

  private primary(): QueryNode {
    const { at, length } = this.next;
    if (this.acceptSign('(') !== null) {
      const inner = this.disjunction();
      const end = this.close(')');
      // A larger expression must span the parentheses, too.
      return inner.type === 'name' ? inner : { ...inner, at, length: end.at + 1 - at };
    }

    const { kind, text } = this.next;
    if (kind === 'sign' || kind === 'end') throw this.expected('value');
    this.take();

    if (kind === 'number') return { type: 'literal', value: Number(text), at, length };
    if (kind === 'text') return { type: 'literal', value: text, at, length };
    if (/^(?:true|false)$/i.test(text)) return { type: 'literal', value: text.toLowerCase() === 'true', at, length };
    if (NONE.test(text)) return { type: 'literal', value: null, at, length };

    if (this.acceptSign('(') === null) return { type: 'name', name: text, at, length };
    const argument = this.disjunction();
    const second = this.acceptSign(',') === null ? null : this.disjunction();
    const end = this.close(')');
    return { type: 'call', name: text, argument, second, at, length: end.at + 1 - at };
  }
}

type QueryNodeShape = QueryNode extends infer N ? (N extends QueryNode ? Omit<N, 'at' | 'length'> : never) : never;

/** Creates a node whose source range runs from the start of `left` to the end of `right`. */
function spanning(left: QueryNode, right: QueryNode, shape: (right: QueryNode) => QueryNodeShape): QueryNode {
  return { ...shape(right), at: left.at, length: right.at + right.length - left.at };
}

/** What was probably meant by a sign that has no certain meaning. */
const MEANT_SIGNS = new Map(Object.entries({ '&': '&&', '|': '||', '=>': '>=', '=<': '<=', '~': '!' }));

function toInvalidTokenError({ text: found, at, length }: QueryToken, source: string): QueryError {
  if (/["'“„”‘’]/.test(found)) return new QueryError({ type: 'openText', at, length: source.length - at });
  if (found === '//') return new QueryError({ type: 'commentOrDivision', at, length });
  const meant = MEANT_SIGNS.get(found);
  const near = meant === undefined ? null : replaceRange(source, { at, length }, meant);
  return new QueryError({ type: 'strayCharacter', found, near, at, length });
}

/** Returns the corrected text for a message: the query on one line, with a part replaced. */
function replaceRange(source: string, { at, length }: Pick<QueryToken, 'at' | 'length'>, by: string): string {
  return formatOnOneLine(source.slice(0, at) + by + source.slice(at + length));
}
