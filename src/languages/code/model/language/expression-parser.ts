import { KEY_FUNCTION_ADVICE } from './advice.ts';
import { LIMITS } from './limits.ts';
import { MUTATORS } from './mutators.ts';
import { CodeError } from './problems.ts';
import {
  type AssignmentTarget,
  type Call,
  type Clause,
  type Comparison,
  type ComparisonLink,
  type Comprehension,
  type Expression,
  type Identifier,
  NONE,
  type Operator,
  toPlace,
} from './syntax.ts';
import { TokenReader } from './token-reader.ts';
import { isName, isString, LITERALS } from './tokens.ts';

const COMPARISONS = ['==', '!=', '<', '<=', '>', '>=', 'in'] as const;
export const SUMS = ['+', '-'] as const;
export const PRODUCTS = ['*', '/', '//', '%'] as const;

/** What can follow the trailing comma of a tuple. */
const TUPLE_ENDS = ['', ')', ']', '=', ':', 'in'];

/** The objects whose members are provided under dotted names. */
export const PROVIDED_OBJECTS: readonly string[] = ['log', 'disk', 'stateMachine', 'electionTimer', 'heartbeatTimer'];

export function createCall(
  { name, at }: Identifier,
  args: readonly Expression[],
  keywords: readonly string[] = [],
): Call {
  const place = MUTATORS.has(name) ? toPlace(args[0] ?? NONE) : null;
  return { kind: 'call', name, at, args, keywords, place };
}

function canBeSet(expression: Expression): boolean {
  if (expression.kind === 'binary') return ['|', '&', '-', 'and', 'or'].includes(expression.operator);
  return !['literal', 'not', 'chain', 'field'].includes(expression.kind);
}

/** Parses expressions by recursive descent, with Python's precedence. */
export class ExpressionParser extends TokenReader {
  private nesting = 0;

  /** Parses an expression, or a tuple without brackets. */
  protected parseExpressions(): Expression {
    const first = this.parseExpression();
    if (this.next !== ',') return first;
    return { kind: 'collection', type: 'tuple', items: this.parseTupleItems(first, () => this.parseExpression()) };
  }

  private parseTupleItems<Item>(first: Item, parseItem: () => Item): Item[] {
    const items = [first];
    while (this.accept(',') && !TUPLE_ENDS.includes(this.next)) items.push(parseItem());
    return items;
  }

  /** Parses the variables after `for`. */
  protected parseLoopTarget(): AssignmentTarget {
    const parsePart = (): AssignmentTarget => {
      if (!this.accept('(')) return { ...this.parseName(), keys: [] };
      const inner = this.parseNested(() => this.parseLoopTarget());
      this.expect(')');
      return inner;
    };

    const first = parsePart();
    return this.next === ',' ? { parts: this.parseTupleItems(first, parsePart) } : first;
  }

  protected parseExpression(): Expression {
    return this.parseNested(() => {
      const ifTrue = this.parseDisjunction();
      if (!this.accept('if')) return ifTrue;

      const condition = this.parseDisjunction();
      this.expect('else');
      return { kind: 'conditional', condition, ifTrue, ifFalse: this.parseExpression() };
    });
  }

  private parseDisjunction(): Expression {
    return this.parseChain(['or'], () => this.parseChain(['and'], () => this.parseNegation()));
  }

  private parseNegation(): Expression {
    if (this.accept('not')) return { kind: 'not', operand: this.parseNested(() => this.parseNegation()) };

    const left = this.parseUnion();
    const links: ComparisonLink[] = [];
    for (let operator = this.acceptComparison(); operator !== undefined; operator = this.acceptComparison())
      links.push({ operator, right: this.parseUnion() });

    const [first] = links;
    if (first === undefined) return left;
    return links.length === 1
      ? { kind: 'binary', operator: first.operator, left, right: first.right }
      : { kind: 'chain', left, links };
  }

  private acceptComparison(): Comparison | undefined {
    if (this.accept('not', 'in')) return 'not in';
    if (!this.accept('is')) return this.acceptOneOf(COMPARISONS);

    const operator = this.accept('not') ? '!=' : '==';
    if (!LITERALS.has(this.next)) {
      const found = operator === '==' ? 'a is b' : 'a is not b';
      this.failAtNext('unsupported', { found, instead: `a ${operator} b` });
    }
    return operator;
  }

  private parseUnion(): Expression {
    return this.parseChain(['|'], () => this.parseChain(['&'], () => this.parseSum()));
  }

  private parseSum(): Expression {
    return this.parseChain(SUMS, () => this.parseChain(PRODUCTS, () => this.parseUnary()));
  }

  private parseChain(operators: readonly Operator[], parseOperand: () => Expression): Expression {
    let left = parseOperand();
    for (;;) {
      const token = this.tokens[this.index];
      const operator = this.acceptOneOf(operators);
      if (operator === undefined) return left;

      const right = parseOperand();
      const needsSets = operator === '|' || operator === '&';
      if (needsSets && !(canBeSet(left) && canBeSet(right)))
        this.errors.push(new CodeError('setOperator', { found: operator }, token));
      left = { kind: 'binary', operator, left, right };
    }
  }

  /** Unlike `not`, `!` binds tightly, as in the languages that have it. */
  private parseUnary(): Expression {
    const sign = this.acceptOneOf(['!', '-']);
    if (sign === undefined) return this.parsePostfix();

    const operand = this.parseNested(() => this.parseUnary());
    if (sign === '!') return { kind: 'not', operand };
    return { kind: 'binary', operator: '-', left: { kind: 'literal', value: 0 }, right: operand };
  }

  protected parsePostfix(): Expression {
    let target = this.parseOperand();
    for (;;) {
      if (this.accept('.')) target = this.parseMember(target);
      else if (this.accept('[')) target = this.parseElement(target);
      else return target;
    }
  }

  private parseElement(target: Expression): Expression {
    // Python would count from 0 and the paper from 1, so either reading would mislead somebody.
    if (target.kind === 'name' && target.name === 'log') this.errors.push(new CodeError('logAsList', {}, target.at));

    const key = this.next === ':' ? NONE : this.parseExpressions();
    const bounds = [key];
    while (bounds.length < 3 && this.accept(':'))
      bounds.push([':', ']'].includes(this.next) ? NONE : this.parseExpression());
    this.expect(']');
    return bounds.length === 1 ? { kind: 'element', target, key } : { kind: 'slice', target, bounds };
  }

  private parseMember(target: Expression): Expression {
    const member = this.parseName();
    const isCall = this.next === '(';

    if (target.kind === 'name' && PROVIDED_OBJECTS.includes(target.name)) {
      const dotted = { name: `${target.name}.${member.name}`, at: target.at };
      return isCall ? this.parseCall(dotted, []) : { kind: 'name', ...dotted };
    }
    return isCall
      ? this.parseCall({ ...member, name: `.${member.name}` }, [target])
      : { kind: 'field', target, ...member };
  }

  private parseCall(identifier: Identifier, receiver: readonly Expression[]): Call {
    const keywords: string[] = [];

    this.expect('(');
    const args = this.parseList(')', () => {
      if (this.afterNext === '=') {
        keywords.push(this.parseName().name);
        this.expect('=');
      } else if (keywords.length > 0) this.failAtNext('keywordOrder', {});

      const value = this.parseExpression();
      return this.next === 'for' ? this.parseComprehension('generator', [value]) : value;
    });
    return createCall(identifier, [...receiver, ...args], keywords);
  }

  private parseOperand(): Expression {
    if (this.accept('(')) return this.parseParentheses();
    if (this.accept('[', ']')) return { kind: 'collection', type: 'list', items: [] };
    if (this.accept('{', '}')) return { kind: 'collection', type: 'table', items: [] };
    if (this.accept('[')) return this.parseCollection(']');
    if (this.accept('{')) return this.parseCollection('}');

    const word = this.next;
    if (!isName(word)) return this.parseLiteral();
    if (word === 'lambda' && isName(this.afterNext))
      throw new CodeError(KEY_FUNCTION_ADVICE.kind, KEY_FUNCTION_ADVICE.values, this.position);

    const identifier = this.parseName();
    return this.next === '(' ? this.parseCall(identifier, []) : { kind: 'name', ...identifier };
  }

  private parseLiteral(): Expression {
    const word = this.next;
    const value = /^\d{1,15}(?:\.\d{1,3})?$/.test(word) ? Number(word) : LITERALS.get(word);

    if (value === undefined) {
      if (isString(word) && word.length > 1) this.errors.push(new CodeError('string', {}, this.position));
      else if (/^\d/.test(word)) this.errors.push(new CodeError('number', { found: word }, this.position));
      else this.failAtNext(['', ':', ')'].includes(word) ? 'expectedValue' : 'unexpected', { found: word });
    }
    this.index++;
    return { kind: 'literal', value: value ?? null };
  }

  private parseParentheses(): Expression {
    if (this.accept(')')) return { kind: 'collection', type: 'tuple', items: [] };

    const first = this.parseExpressions();
    const inner = this.next === 'for' ? this.parseComprehension('generator', [first]) : first;
    this.expect(')');
    return inner;
  }

  /** Parses a list, a set or a table that is not empty, after its opening bracket. */
  private parseCollection(closing: ']' | '}'): Expression {
    const first = this.parseExpression();
    const typeInBraces = this.next === ':' ? 'table' : 'set';
    const type = closing === ']' ? 'list' : typeInBraces;

    const finishItem = (start: Expression): Expression[] => {
      if (type !== 'table') return [start];
      this.expect(':');
      return [start, this.parseExpression()];
    };

    const items = finishItem(first);
    if (this.next === 'for') {
      const comprehension = this.parseComprehension(type, items);
      this.expect(closing);
      return comprehension;
    }

    if (this.accept(',')) items.push(...this.parseList(closing, () => finishItem(this.parseExpression())).flat());
    else this.expect(closing);
    return { kind: 'collection', type, items };
  }

  private parseComprehension(type: Comprehension['type'], items: readonly Expression[]): Comprehension {
    const parsePart = (): Expression => this.parseNested(() => this.parseDisjunction());
    const clauses: Clause[] = [];

    while (this.accept('for')) {
      const target = this.parseLoopTarget();
      this.expect('in');
      const source = parsePart();

      const conditions: Expression[] = [];
      while (this.accept('if')) conditions.push(parsePart());
      clauses.push({ target, source, conditions });
    }
    return { kind: 'comprehension', type, items, clauses };
  }

  private parseNested<Node>(parse: () => Node): Node {
    if (this.nesting > LIMITS.nesting) throw new CodeError('tooDeep', { limit: LIMITS.nesting }, this.position);
    this.nesting++;
    const node = parse();
    this.nesting--;
    return node;
  }
}
