import type { ArithmeticSign, QueryKind } from './values.ts';

/** The temporal operators that turn a condition into a claim about a whole run. */
export const CLAIM_KEYWORDS = ['always', 'sometimes', 'eventually'] as const;
export type ClaimKeyword = (typeof CLAIM_KEYWORDS)[number];

/** An error in a query, with its position (`at` is a zero-based character offset). The messages are in src/texts. */
export type QueryProblem = { readonly at: number; readonly length: number } & (
  | { readonly type: 'strayCharacter'; readonly found: string }
  | { readonly type: 'openText' }
  | { readonly type: 'expected'; readonly what: Expected; readonly found: string }
  | { readonly type: 'unknownName'; readonly name: string; readonly near: string | null }
  | { readonly type: 'unknownField'; readonly name: string; readonly of: QueryKind; readonly near: string | null }
  | { readonly type: 'wrongKind'; readonly wanted: QueryKind; readonly found: QueryKind }
  | { readonly type: 'notComparable'; readonly left: QueryKind; readonly right: QueryKind }
  | { readonly type: 'onlyInside'; readonly name: string }
  | { readonly type: 'tooDeep' }
  | { readonly type: 'tooLong'; readonly limit: number }
  /** A function got one value too few or too many. */
  | { readonly type: 'needsTwo' | 'needsOne'; readonly name: string }
  /** A string literal that is not one of the allowed enum values. */
  | { readonly type: 'unknownWord'; readonly word: string; readonly near: string | null }
  | { readonly type: 'unknownInvariant'; readonly name: string }
  /** `isClaim`: a claim was given where a query about one moment is expected. `noClaim` is the reverse. */
  | { readonly type: 'isClaim'; readonly word: ClaimKeyword }
  | { readonly type: 'noClaim' }
);

type Expected = 'value' | ')' | ']' | 'field' | 'end';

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

const MAX_DEPTH = 40;

/** A query's syntax tree, and the leading keyword that makes it a claim about the whole run, if any. */
interface QuerySyntaxTree {
  readonly claim: { readonly word: ClaimKeyword; readonly at: number } | null;
  readonly node: QueryNode;
}

/**
 * Parses a query. Precedence from lowest to highest: `||`, `&&`, comparisons, `+ -`, `* /`, unary `! -`. Throws
 * QueryError.
 */
export function parseQuerySyntax(source: string): QuerySyntaxTree {
  return new QueryParser(tokenize(source)).parse();
}

class QueryParser {
  private readonly tokens: readonly QueryToken[];
  private position = 0;
  private depth = 0;

  constructor(tokens: readonly QueryToken[]) {
    this.tokens = tokens;
  }

  parse(): QuerySyntaxTree {
    const claim = this.claim();
    const node = this.disjunction();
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
    const { kind, text } = this.next;
    const found = signs.find((sign) => sign === text) ?? null;
    if (kind !== 'sign' || found === null) return null;
    this.position++;
    return found;
  }

  private expected(what: Expected): QueryError {
    const { at, length, text } = this.next;
    return new QueryError({ type: 'expected', what, found: text, at, length });
  }

  private close(sign: ')' | ']'): QueryToken {
    if (this.next.kind !== 'sign' || this.next.text !== sign) throw this.expected(sign);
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
    let left = this.comparison();
    while (this.acceptSign('&&') !== null) {
      const first = left;
      left = spanning(first, this.comparison(), (right) => ({ type: 'both', left: first, right }));
    }
    return left;
  }

  private comparison(): QueryNode {
    const left = this.sum();
    const sign = this.acceptSign(...COMPARISONS);
    if (sign === null) return left;
    return spanning(left, this.sum(), (right) => ({ type: 'compare', sign, left, right }));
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
    if (text === 'true' || text === 'false') return { type: 'literal', value: text === 'true', at, length };
    if (text === 'none') return { type: 'literal', value: null, at, length };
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

interface QueryToken {
  readonly kind: 'number' | 'text' | 'name' | 'sign' | 'end';
  readonly text: string;
  readonly at: number;
  readonly length: number;
}

const TOKEN_PATTERN =
  /\s*(?:(\d+(?:\.\d+)?)|([A-Za-z_][A-Za-z0-9_]*)|"([^"\n]*)"|(&&|\|\||==|!=|<=|>=|[<>!+\-*/().,[\]]))/y;

/** Splits a query into tokens. The last one is an `end` token. */
function tokenize(source: string): QueryToken[] {
  const tokens: QueryToken[] = [];
  let position = 0;
  while (source.slice(position).trim() !== '') {
    TOKEN_PATTERN.lastIndex = position;
    const found = TOKEN_PATTERN.exec(source);
    if (found === null) throw unexpectedCharacterError(source, position);
    const [all, number, name, text, sign] = found;
    const kind = number !== undefined ? 'number' : name !== undefined ? 'name' : text !== undefined ? 'text' : 'sign';
    const start = position + all.length - all.trimStart().length;
    tokens.push({
      kind,
      text: number ?? name ?? text ?? sign ?? '',
      at: start,
      length: TOKEN_PATTERN.lastIndex - start,
    });
    position = TOKEN_PATTERN.lastIndex;
  }
  tokens.push({ kind: 'end', text: '', at: source.length, length: 0 });
  return tokens;
}

function unexpectedCharacterError(source: string, position: number): QueryError {
  const at = position + source.slice(position).length - source.slice(position).trimStart().length;
  const found = source.charAt(at);
  const type = found === '"' ? { type: 'openText' as const } : { type: 'strayCharacter' as const, found };
  return new QueryError({ at, length: found === '"' ? source.length - at : 1, ...type });
}
