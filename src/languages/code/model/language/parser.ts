import { at } from '#base/assert.ts';
import { STATEMENT_ADVICE } from './advice.ts';
import { createCall, ExpressionParser, PRODUCTS, SUMS } from './expression-parser.ts';
import { DELETE_ELEMENT, DELETE_SLICE } from './mutators.ts';
import { FIELD_NAMES } from './operators.ts';
import { CodeError } from './problems.ts';
import {
  type Arithmetic,
  type Assignment,
  type AssignmentTarget,
  type Expression,
  type Identifier,
  listCalls,
  type Place,
  SECTIONS,
  type Section,
  type Statement,
  toPlace,
} from './syntax.ts';
import { getBracketChange, isString, type Token } from './tokens.ts';

const UPDATES = [...SUMS, ...PRODUCTS, '|', '&'] as const;

interface ParsedStatement {
  /** Null if an error has stopped the parser. */
  readonly statement: Statement | null;
  readonly errors: readonly CodeError[];
}

/** Parses one statement. `section` is the `declare` block that it stands in, if any. */
export function parseStatement(tokens: readonly Token[], section: Section | null): ParsedStatement {
  const parsed = runParser(tokens, (parser) => parser.parseLine(section));
  if (parsed.errors.length === 0) return parsed;

  // These words are valid names, so they count as keywords only in a line that means nothing else.
  const first = at(tokens, 0);
  if (section === null && ['assert', 'del', 'global'].includes(first.text))
    return runParser(tokens, (parser) => parser.parseKeywordStatement());

  const advice = tokens[1]?.text === '=' ? undefined : STATEMENT_ADVICE.get(first.text);
  return advice === undefined
    ? parsed
    : { statement: null, errors: [new CodeError(advice.kind, advice.values, first)] };
}

function runParser(tokens: readonly Token[], parse: (parser: StatementParser) => Statement): ParsedStatement {
  const parser = new StatementParser(tokens);
  try {
    const statement = parse(parser);
    parser.expectEnd();
    return { statement, errors: parser.errors };
  } catch (error) {
    if (!(error instanceof CodeError)) throw error;
    return { statement: null, errors: [...parser.errors, error] };
  }
}

class StatementParser extends ExpressionParser {
  parseLine(section: Section | null): Statement {
    return section === null ? this.parseStatement() : this.parseDeclaration(section);
  }

  expectEnd(): void {
    if (this.next !== '') this.failAtNext('unexpected', { found: this.next });
  }

  /** Parses `assert`, `del` or `global`. */
  parseKeywordStatement(): Statement {
    const keyword = this.parseName();

    if (keyword.name === 'assert') {
      const condition = this.parseExpression();
      // The message is not evaluated. A failure quotes the whole line.
      if (this.accept(',')) this.index = this.tokens.length;
      return { kind: 'call', value: createCall(keyword, [condition]) };
    }

    if (keyword.name === 'global') {
      do this.parseName();
      while (this.accept(','));
      return { kind: 'pass' };
    }

    const items: Expression[] = [];
    do items.push(this.parseDeletion());
    while (this.accept(','));
    return { kind: 'call', value: { kind: 'collection', type: 'list', items } };
  }

  private parseDeletion(): Expression {
    const start = this.position;
    const deleted = this.parsePostfix();

    if (deleted.kind === 'element')
      return createCall({ name: DELETE_ELEMENT, at: start }, [deleted.target, deleted.key]);
    if (deleted.kind === 'slice')
      return createCall({ name: DELETE_SLICE, at: start }, [deleted.target, ...deleted.bounds]);
    throw new CodeError('unsupported', { found: 'del x', instead: 'x = None' }, start);
  }

  private parseDeclaration(section: Section): Statement {
    if (section === 'provided') return { kind: 'declaration', section, provided: this.parseProvidedNames() };

    const start = this.position;
    const target = this.parsePostfix();
    if (this.accept(':')) this.skipTypeHint();

    const hasPlainKey = target.kind !== 'element' || (target.key.kind === 'name' && target.target.kind === 'name');
    if (!hasPlainKey || !this.accept('=')) throw new CodeError('declaration', {}, start);
    return { kind: 'declaration', section, variable: this.toAssignment(target, null, this.parseAssignedValue()) };
  }

  /** Skips a type such as `dict[int, set] | None`. */
  private skipTypeHint(): void {
    do {
      if (isString(this.next) || this.next === 'none') this.index++;
      else this.parseName();
      if (!this.accept('[')) continue;

      for (let openBrackets = 1; openBrackets > 0; this.index++) {
        if (this.next === '') this.expect(']');
        openBrackets += getBracketChange(this.next);
      }
    } while (this.accept('|') || this.accept('.'));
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
      return header;
    }

    if (this.accept('return')) return { kind: 'return', value: this.next === '' ? null : this.parseExpressions() };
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
      const target = this.parseLoopTarget();
      this.expect('in');
      return { kind: 'for', target, value: this.parseExpressions() };
    }

    if (!this.accept('declare')) return null;
    const section = this.acceptOneOf(SECTIONS);
    if (section === undefined) this.failAtNext('notAmong', { name: this.next, names: SECTIONS.join(', ') });
    return { kind: 'declaration', section };
  }

  private parseSignature(kind: 'handler' | 'function'): Statement {
    const identifier = this.parseName();
    this.expect('(');
    const parameters = this.parseList(')', () => this.parseParameter());
    if (this.accept('-', '>')) this.skipTypeHint();
    return { kind, ...identifier, parameters };
  }

  private parseParameter(): string {
    const { name } = this.parseName();
    if (this.accept(':')) this.skipTypeHint();
    if (this.next === '=') this.failAtNext('defaultValue', { name });
    return name;
  }

  private parseAssignmentOrCall(): Statement {
    const start = this.position;
    const left = this.parseExpressions();

    // `try: x = 1` would read as a variable with a type.
    if (left.kind === 'name' && !STATEMENT_ADVICE.has(left.name) && this.afterNext !== '' && this.accept(':')) {
      this.skipTypeHint();
      if (this.next === '') return { kind: 'pass' };
    }

    if (this.accept('=')) {
      const value = this.parseAssignedValue();
      return left.kind === 'collection'
        ? { kind: 'unpacking', target: this.toTarget(left), value }
        : this.toAssignment(left, null, value);
    }

    const operator = UPDATES.find((sign) => this.accept(`${sign}=`));
    if (operator !== undefined) return this.toAssignment(left, operator, this.parseExpressions());
    const step = SUMS.find((sign) => this.accept(sign + sign));
    if (step !== undefined) return this.toAssignment(left, step, { kind: 'literal', value: 1 });

    this.expectEnd();
    const statement = { kind: 'call', value: left } as const;
    // `assert (a) if c else b` is an assertion about the whole expression.
    const isChoice = left.kind === 'conditional' && this.tokens[0]?.text !== 'assert';
    const isControlFlow = isChoice || (left.kind === 'comprehension' && left.type === 'list');
    if (left.kind === 'call' || (isControlFlow && listCalls(statement).length > 0)) return statement;
    throw new CodeError('noEffect', {}, start);
  }

  private parseAssignedValue(): Expression {
    const value = this.parseExpressions();
    if (this.next === '=') this.failAtNext('unsupported', { found: 'a = b = 0', instead: 'a, b = 0, 0' });
    return value;
  }

  private toAssignment(left: Expression, operator: Arithmetic | null, value: Expression): Assignment {
    return { kind: 'assignment', ...this.toAssignedPlace(left), operator, value };
  }

  private toTarget(left: Expression): AssignmentTarget {
    const isSequence = left.kind === 'collection' && (left.type === 'tuple' || left.type === 'list');
    return isSequence ? { parts: left.items.map((item) => this.toTarget(item)) } : this.toAssignedPlace(left);
  }

  private toAssignedPlace(left: Expression): Place {
    const place = toPlace(left);
    if (place !== null) return place;

    const [start] = this.tokens;
    if (left.kind === 'slice')
      throw new CodeError(
        'unsupported',
        { found: 'items[a:b] = …', instead: 'items = items[:a] + … + items[b:]' },
        start,
      );

    const variable = left.kind === 'element' ? left.target : left;
    if (variable.kind === 'field' && variable.target.kind === 'name') {
      const object = variable.target.name;
      if (object === 'self' || !FIELD_NAMES.includes(variable.name))
        throw new CodeError('noObjects', { object, member: variable.name }, start);
    }
    throw new CodeError('notAssignable', {}, start);
  }
}
