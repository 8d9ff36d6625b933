import { at } from '#base/assert.ts';
import { LIMITS } from './limits.ts';
import { CodeError, type Position, type ProblemKind } from './problems.ts';
import {
  type Assignment,
  type Call,
  type Comparison,
  type Expression,
  type Identifier,
  type Operator,
  SECTIONS,
  type Section,
  type Statement,
} from './syntax.ts';
import { isName, LITERALS, type Token } from './tokens.ts';

const COMPARISONS = ['==', '!=', '<', '<=', '>', '>=', 'in'] as const;
const SUMS = ['+', '-'] as const;
const PRODUCTS = ['*', '/', '//', '%'] as const;

/** The objects whose members are provided under dotted names. */
export const PROVIDED_OBJECTS: readonly string[] = ['log', 'disk', 'stateMachine', 'electionTimer', 'heartbeatTimer'];

/** By the token at which parsing stops: the construct of another language that it suggests, and its replacement. */
const FOREIGN_CONSTRUCTS = new Map([
  [':=', { found: ':=', instead: '=' }],
  ['{', { found: '{ … }', instead: 'if …:' }],
  ['**', { found: 'x ** 2', instead: 'x * x' }],
  ['//', { found: '// …', instead: '# …' }],
  ['&', { found: '&', instead: 'and' }],
  ['|', { found: '|', instead: 'or' }],
  ['for', { found: '[… for x in …]', instead: 'for x in …: items.append(…)' }],
  ['if', { found: 'a if … else b', instead: 'if …: … else: …' }],
]);

/** Parses one statement. `section` is the `declare` block that it stands in, if any. Throws a `CodeError`. */
export function parseStatement(tokens: readonly Token[], section: Section | null): Statement {
  return new Parser(tokens).parseLine(section);
}

class Parser {
  private readonly tokens: readonly Token[];
  private index = 0;
  private nesting = 0;

  constructor(tokens: readonly Token[]) {
    this.tokens = tokens;
  }

  parseLine(section: Section | null): Statement {
    const statement = section === null ? this.parseStatement() : this.parseDeclaration(section);
    if (this.next !== '') this.failAtNext('unexpected', { found: this.next });
    return statement;
  }

  private parseDeclaration(section: Section): Statement {
    if (section === 'provided') return { kind: 'declaration', section, provided: this.parseProvidedNames() };

    const start = this.position;
    const target = this.parsePostfix();
    const hasPlainKey = target.kind !== 'element' || target.key.kind === 'name';
    if (!hasPlainKey || !this.accept('=')) throw new CodeError('declaration', {}, start);
    return { kind: 'declaration', section, variable: this.toAssignment(target, this.parseExpression()) };
  }

  /** The parameters in a line such as `send(to, message), reply(…)` are documentation. */
  private parseProvidedNames(): Identifier[] {
    const names: Identifier[] = [];
    do {
      const first = this.parseName();
      names.push(this.accept('.') ? { ...first, name: `${first.name}.${this.parseName().name}` } : first);
      if (!this.accept('(')) continue;

      while (this.next !== ')' && this.next !== '') this.index++;
      this.expect(')');
    } while (this.accept(','));
    return names;
  }

  private parseStatement(): Statement {
    const header = this.parseHeader();
    if (header !== null) {
      if (this.next === '=') this.failAtNext('unsupported', { found: 'if a = b', instead: 'if a == b' });
      this.expect(':');
      if (this.next !== '') throw new CodeError('sameLine', {}, this.position);
      return header;
    }

    if (this.accept('return')) return { kind: 'return', value: this.next === '' ? null : this.parseExpression() };
    const kind = this.acceptOneOf(['break', 'continue', 'pass'] as const);
    return kind === undefined ? this.parseAssignmentOrCall() : { kind };
  }

  /** Parses a line that opens a block, up to its colon. Returns null for any other line. */
  private parseHeader(): Statement | null {
    if (this.accept('on')) return this.parseSignature('handler');
    if (this.accept('def')) return this.parseSignature('function');
    if (this.accept('if')) return { kind: 'if', value: this.parseExpression(), isElif: false };
    if (this.accept('elif') || this.accept('else', 'if'))
      return { kind: 'if', value: this.parseExpression(), isElif: true };
    if (this.accept('else')) return { kind: 'else' };
    if (this.accept('while')) return { kind: 'while', value: this.parseExpression() };

    if (this.accept('for')) {
      const variable = this.parseName();
      this.expect('in');
      return { kind: 'for', ...variable, value: this.parseExpression() };
    }

    if (!this.accept('declare')) return null;
    const section = this.acceptOneOf(SECTIONS);
    if (section === undefined) this.failAtNext('notAmong', { name: this.next, names: SECTIONS.join(', ') });
    return { kind: 'declaration', section };
  }

  private parseSignature(kind: 'handler' | 'function'): Statement {
    const identifier = this.parseName();
    this.expect('(');
    return { kind, ...identifier, parameters: this.parseList(')', () => this.parseName().name) };
  }

  private parseAssignmentOrCall(): Statement {
    const start = this.position;
    const left = this.parseExpression();
    if (this.accept('=')) return this.toAssignment(left, this.parseExpression());

    const operator = [...SUMS, ...PRODUCTS].find((sign) => this.accept(`${sign}=`));
    if (operator !== undefined) return this.toUpdate(left, operator, this.parseExpression());
    const step = SUMS.find((sign) => this.accept(sign + sign));
    if (step !== undefined) return this.toUpdate(left, step, { kind: 'literal', value: 1 });

    if (this.next !== '') this.failAtNext('unexpected', { found: this.next });
    if (left.kind !== 'call') throw new CodeError('noEffect', {}, start);
    if (left.name !== '.append') return { kind: 'call', value: left };

    if (left.args.length !== 2) throw new CodeError('arguments', { signature: 'items.append(item)' }, left.at);
    return this.toUpdate(at(left.args, 0), '+', { kind: 'list', items: left.args.slice(1) });
  }

  private toUpdate(left: Expression, operator: Operator, right: Expression): Assignment {
    const assignment = this.toAssignment(left, { kind: 'binary', operator, left, right });
    return right.kind === 'list' ? { ...assignment, isInPlace: true } : assignment;
  }

  private toAssignment(left: Expression, value: Expression): Assignment {
    const variable = left.kind === 'element' ? left.target : left;
    if (variable.kind !== 'name' || variable.name.includes('.'))
      throw new CodeError('notAssignable', {}, this.tokens[0]);

    const key = left.kind === 'element' ? left.key : null;
    return { kind: 'assignment', name: variable.name, at: variable.at, key, value, isInPlace: key !== null };
  }

  private parseExpression(): Expression {
    const parseConjunction = (): Expression => this.parseChain(['and'], () => this.parseNegation());
    return this.parseNested(() => this.parseChain(['or'], parseConjunction));
  }

  private parseNegation(): Expression {
    if (this.accept('not')) return { kind: 'not', operand: this.parseNested(() => this.parseNegation()) };

    const left = this.parseSum();
    const operator = this.acceptComparison();
    if (operator === undefined) return left;

    const right = this.parseSum();
    const { position } = this;
    if (this.acceptComparison() === undefined) return { kind: 'binary', operator, left, right };
    throw new CodeError('unsupported', { found: 'a < b < c', instead: 'a < b and b < c' }, position);
  }

  private acceptComparison(): Comparison | undefined {
    if (this.accept('not', 'in')) return 'not in';
    if (!this.accept('is')) return this.acceptOneOf(COMPARISONS);

    const operator = this.accept('not') ? '!=' : '==';
    if (!LITERALS.has(this.next)) this.failAtNext('unsupported', { found: 'a is b', instead: 'a == b' });
    return operator;
  }

  private parseSum(): Expression {
    return this.parseChain(SUMS, () => this.parseChain(PRODUCTS, () => this.parseUnary()));
  }

  private parseChain(operators: readonly Operator[], parseOperand: () => Expression): Expression {
    let left = parseOperand();
    for (;;) {
      const operator = this.acceptOneOf(operators);
      if (operator === undefined) return left;
      left = { kind: 'binary', operator, left, right: parseOperand() };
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

  private parsePostfix(): Expression {
    let target = this.parseOperand();
    for (;;) {
      if (this.accept('.')) target = this.parseMember(target);
      else if (this.accept('[')) target = this.parseElement(target);
      else return target;
    }
  }

  private parseElement(target: Expression): Expression {
    // Python would count from 0 and the paper from 1, so either reading would mislead somebody.
    if (target.kind === 'name' && target.name === 'log') {
      const instead = 'log.at(index), log.from(index), log.deleteFrom(index)';
      throw new CodeError('unsupported', { found: 'log[…]', instead }, target.at);
    }

    const key = this.next === ':' ? null : this.parseExpression();
    if (key === null || this.next === ':')
      this.failAtNext('unsupported', { found: '[a:b]', instead: 'for i in range(a, b):' });
    this.expect(']');
    return { kind: 'element', target, key };
  }

  /** A method call such as `table.values()` becomes a call of `.values` with the table as its first argument. */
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
    this.expect('(');
    const args = this.parseList(')', () => {
      if (this.accept('reverse', '='))
        this.failAtNext('unsupported', { found: 'reverse=', instead: 'reversed(sorted(…))' });
      return this.parseExpression();
    });
    return { kind: 'call', ...identifier, args: [...receiver, ...args] };
  }

  private parseOperand(): Expression {
    if (this.accept('[')) return { kind: 'list', items: this.parseList(']', () => this.parseExpression()) };
    if (this.accept('{', '}')) return { kind: 'emptyTable' };
    if (this.accept('(')) {
      const inner = this.parseExpression();
      this.expect(')');
      return inner;
    }

    const word = this.next;
    const value = /^\d{1,15}(?:\.\d{1,3})?$/.test(word) ? Number(word) : LITERALS.get(word);
    if (value !== undefined) {
      this.index++;
      return { kind: 'literal', value };
    }

    if (!isName(word)) this.failAtNext(['', ':', ')'].includes(word) ? 'expectedValue' : 'unexpected', { found: word });
    const identifier = this.parseName();
    return this.next === '(' ? this.parseCall(identifier, []) : { kind: 'name', ...identifier };
  }

  private parseNested(parse: () => Expression): Expression {
    if (this.nesting > LIMITS.nesting) throw new CodeError('tooDeep', { limit: LIMITS.nesting }, this.position);
    this.nesting++;
    const expression = parse();
    this.nesting--;
    return expression;
  }

  private parseList<Item>(closing: string, parseItem: () => Item): Item[] {
    const items: Item[] = [];
    while (this.next !== closing && this.next !== '') {
      items.push(parseItem());
      if (!this.accept(',')) break;
    }
    this.expect(closing);
    return items;
  }

  private parseName(): Identifier {
    const identifier = { name: this.next, at: this.position };
    if (!isName(identifier.name)) throw new CodeError('expectedName', {}, identifier.at);
    this.index++;
    return identifier;
  }

  /** The text of the next token, or an empty string at the end. */
  private get next(): string {
    return this.tokens[this.index]?.text ?? '';
  }

  private get position(): Position {
    const last = at(this.tokens, this.tokens.length - 1);
    return this.tokens[this.index] ?? { line: last.line, column: last.column + last.text.length };
  }

  /** Consumes these tokens if all of them come next. */
  private accept(...texts: readonly string[]): boolean {
    const areNext = texts.every((text, offset) => this.tokens[this.index + offset]?.text === text);
    if (areNext) this.index += texts.length;
    return areNext;
  }

  private acceptOneOf<Text extends string>(texts: readonly Text[]): Text | undefined {
    const { next } = this;
    const found = texts.find((text) => text === next);
    if (found !== undefined) this.index++;
    return found;
  }

  private expect(expected: string): void {
    if (!this.accept(expected)) this.failAtNext('expected', { expected });
  }

  private failAtNext(kind: ProblemKind, values: Readonly<Record<string, string>>): never {
    const foreign = FOREIGN_CONSTRUCTS.get(this.next);
    if (foreign !== undefined) throw new CodeError('unsupported', foreign, this.position);
    throw new CodeError(/["'“‘]/.test(this.next) ? 'string' : kind, values, this.position);
  }
}
