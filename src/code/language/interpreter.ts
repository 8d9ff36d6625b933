import { assert } from '#base/assert.ts';
import type { Budget } from './budget.ts';
import { asList } from './conversions.ts';
import { LIMITS } from './limits.ts';
import type { Block, Line } from './lines.ts';
import { applyOperator, checkItem, countItems, isTruthy, readElement, readField } from './operators.ts';
import { CodeError } from './problems.ts';
import { type Assignment, type Call, type Expression, isAlternative, type Statement } from './syntax.ts';
import { createTable, type Detail, hasType, isList, type Table, type Value, type Variables } from './values.ts';

/** One execution of a line. */
export interface Visit {
  readonly block: Block;
  readonly details: Detail[];
  /** The functions of the listing that the line called, each as the visit of its first line. */
  readonly calls: Visit[];
  /** Each run through the line's body: none or one for a condition, and one for each round of a loop. */
  readonly passes: Pass[];
  /** Whether an override replaced the value that the line computed. */
  isOverridden: boolean;
}

export interface Pass {
  /** The loop variable or the loop's condition in this round. */
  readonly details: readonly Detail[];
  readonly visits: readonly Visit[];
}

/** Asks for a record of the lines that run. Without one, the interpreter only computes. */
export interface PathRecorder {
  /** The handler, and any function that was called from outside the program. */
  readonly visits: Visit[];
  readonly visitedIds: Set<string>;
  /** Returns the value that a condition or an assignment must take in place of its own, if any. */
  override(line: Line, details: Detail[]): Value | undefined;
}

/** What a program runs in. */
export interface Environment {
  /** The server's variables. Assigning to any other name creates a local variable. */
  readonly variables: Variables;
  readonly budget: Budget;
  /** How long a list in a table may be. */
  readonly maxNestedItems: number;
  /** The line that is running. The interpreter sets it. */
  line: Line | null;
  write(name: string, value: Value): void;
  /** Reads a name that is no variable. */
  read(name: string): Value | undefined;
  /** Calls a function that the program does not define. */
  call(call: Call, args: readonly Value[], details: Detail[] | undefined): Value;
}

/** How a statement ends. `unmet` is a condition that did not hold, so that its `elif` or `else` runs next. */
type Completion = 'done' | 'unmet' | 'return' | 'break' | 'continue';

/** A map is copied much faster than a line is interpreted. */
const COPIED_ITEMS_PER_STEP = 10;

/** Runs the functions of a program by walking their trees. A mistake in the program throws a `CodeError`. */
export class Interpreter {
  private readonly functions: ReadonlyMap<string, Block>;
  private readonly environment: Environment;
  private readonly recorder: PathRecorder | undefined;
  private locals = new Map<string, Value>();
  private callDepth = 0;
  /** The value of the last `return`. */
  private result: Value = null;
  /** A fresh copy that only one variable refers to. A loop can set its elements without copying it again. */
  private draft: (Table & { readonly items: Map<Value, Value> }) | null = null;

  constructor(functions: ReadonlyMap<string, Block>, environment: Environment, recorder?: PathRecorder) {
    this.functions = functions;
    this.environment = environment;
    this.recorder = recorder;
  }

  run(definition: Block, args: readonly Value[]): void {
    this.callFunction(definition, args, this.recorder?.visits);
  }

  private callFunction(block: Block, args: readonly Value[], siblings: Visit[] | undefined): Value {
    assert('parameters' in block.statement, 'only a handler or a function can be called');
    if (this.callDepth === LIMITS.callDepth) throw new CodeError('tooManyCalls', { limit: LIMITS.callDepth });

    const callerLocals = this.locals;
    const callerLine = this.environment.line;
    const visit = this.enterLine(block, siblings);

    this.callDepth++;
    this.locals = new Map();
    block.statement.parameters.forEach((name, position) => {
      const value = args[position] ?? null;
      this.locals.set(name, value);
      visit?.details.push({ kind: 'named', name, value });
    });

    const completion = this.runBody(block, visit);

    this.callDepth--;
    this.locals = callerLocals;
    this.environment.line = callerLine ?? block;
    return completion === 'return' ? this.result : null;
  }

  /** A visit is attached before its line runs, so that the path of an error leads up to the failing line. */
  private enterLine(block: Block, siblings: Visit[] | undefined): Visit | undefined {
    this.takeStep(block);
    if (siblings === undefined) return undefined;

    const visit = { block, details: [], calls: [], passes: [], isOverridden: false };
    siblings.push(visit);
    this.recorder?.visitedIds.add(block.id);
    return visit;
  }

  private takeStep(line: Line): void {
    this.environment.line = line;
    this.environment.budget.spend(1);
  }

  private runBody({ body }: Block, parent: Visit | undefined, details?: readonly Detail[]): Completion {
    let visits: Visit[] | undefined;
    if (parent !== undefined) {
      visits = [];
      parent.passes.push({ details: details ?? [], visits });
    }

    let completion: Completion = 'done';
    for (const block of body) {
      if (block.removedBy !== undefined) continue;
      if (completion !== 'unmet' && isAlternative(block.statement)) continue;

      completion = this.execute(block, this.enterLine(block, visits));
      if (completion !== 'done' && completion !== 'unmet') return completion;
    }
    return 'done';
  }

  private execute(block: Block, visit: Visit | undefined): Completion {
    const { statement } = block;

    switch (statement.kind) {
      case 'if':
        return isTruthy(this.evaluateLine(statement.value, visit)) ? this.runBody(block, visit) : 'unmet';
      case 'assignment':
        this.assign(statement, visit);
        return 'done';
      case 'call':
        this.evaluate(statement.value, visit);
        return 'done';
      case 'return':
        this.result = statement.value === null ? null : this.evaluateResult(statement.value, visit);
        return 'return';
      case 'else':
        return this.runBody(block, visit);
      case 'while':
        return this.runWhile(block, statement.value, visit);
      case 'for':
        return this.runFor(block, statement, visit);
      case 'break':
      case 'continue':
        return statement.kind;
      case 'pass':
      case 'declaration':
      case 'handler':
      case 'function':
        return 'done';
    }
  }

  private runWhile(block: Block, condition: Expression, visit: Visit | undefined): Completion {
    while (isTruthy(this.evaluate(condition, visit))) {
      const completion = this.runBody(block, visit, visit?.details.splice(0));
      if (completion === 'return') return completion;
      if (completion === 'break') break;
      this.takeStep(block);
    }
    return 'done';
  }

  private runFor(
    block: Block,
    { name, value }: Extract<Statement, { kind: 'for' }>,
    visit: Visit | undefined,
  ): Completion {
    const items = asList(this.evaluate(value, visit), 'in …');
    this.environment.budget.spend(items.length);

    for (const item of items) {
      this.environment.line = block;
      this.write(name, item);
      const completion = this.runBody(block, visit, visit && [{ kind: 'value', value: item }]);
      if (completion === 'return') return completion;
      if (completion === 'break') break;
    }
    return 'done';
  }

  private assign({ name, key, value }: Assignment, visit: Visit | undefined): void {
    const after = this.evaluateLine(value, visit);
    let before: Value | undefined;

    if (key === null) {
      before = visit && this.findVariable(name);
      this.write(name, after);
    } else {
      const element = this.evaluate(key, visit);
      const collection = this.read(name);
      before = readElement(collection, element);
      this.write(name, this.withElement(collection, element, after));
    }

    const isNew = before === undefined || (key !== null && before === null);
    visit?.details.push(isNew ? { kind: 'value', value: after } : { kind: 'change', before: before ?? null, after });
  }

  /** The key must have been checked by reading its element. */
  private withElement(collection: Value, key: Value, item: Value): Value {
    const { budget } = this.environment;
    if (isList(collection)) {
      budget.spend(collection.length);
      return collection.with(key as number, checkItem(item, 'list'));
    }

    assert(hasType(collection, 'table'), 'only lists and tables have elements');
    if (collection.items.get(key) === item) return collection;
    if (this.draft === null || collection !== this.draft) {
      budget.spend(Math.floor(collection.items.size / COPIED_ITEMS_PER_STEP));
      this.draft = { type: 'table', items: new Map(collection.items), fallback: collection.fallback };
    }

    const { items } = this.draft;
    if (item === null && collection.fallback === null) items.delete(key);
    else items.set(key, checkItem(item, 'table', this.environment.maxNestedItems));
    budget.checkSize(items.size);
    return this.draft;
  }

  private evaluateResult(expression: Expression, visit: Visit | undefined): Value {
    const value = this.evaluate(expression, visit);
    const isObvious = value === null || expression.kind === 'literal';
    if (!isObvious) visit?.details.push({ kind: 'value', value });
    return value;
  }

  private evaluateLine(expression: Expression, visit: Visit | undefined): Value {
    if (visit === undefined) return this.evaluate(expression);

    const imposed = this.recorder?.override(visit.block, visit.details);
    // A custom rule changes only the line's text. Evaluating its syntax tree would record Raft's comparisons.
    if (imposed !== undefined && visit.block.addedBy?.kind === 'custom') return imposed;

    const own = this.evaluate(expression, visit);
    visit.isOverridden = imposed !== undefined && imposed !== own;
    return imposed ?? own;
  }

  evaluate(expression: Expression, visit?: Visit): Value {
    switch (expression.kind) {
      case 'name': {
        const value = this.read(expression.name);
        if (value === this.draft) this.draft = null;
        return value;
      }
      case 'binary':
        return this.evaluateBinary(expression, visit);
      case 'call':
        return this.evaluateCall(expression, visit);
      case 'literal':
        return expression.value;
      case 'element': {
        const { target, key } = expression;
        // Reading one element makes no second reference to the draft.
        const collection = target.kind === 'name' ? this.read(target.name) : this.evaluate(target, visit);
        return readElement(collection, this.evaluate(key, visit));
      }
      case 'field':
        return readField(this.evaluate(expression.target, visit), expression.name);
      case 'not':
        return !isTruthy(this.evaluate(expression.operand, visit));
      case 'list':
        return expression.items.map((item) => checkItem(this.evaluate(item, visit), 'list'));
      case 'emptyTable':
        return createTable(null);
    }
  }

  private findVariable(name: string): Value | undefined {
    const local = this.locals.get(name);
    return local === undefined ? this.environment.variables.get(name) : local;
  }

  private read(name: string): Value {
    const variable = this.findVariable(name);
    const value = variable === undefined ? this.environment.read(name) : variable;
    if (value === undefined) throw new CodeError('unassigned', { name });
    return value;
  }

  private write(name: string, value: Value): void {
    const isGlobal = this.environment.variables.has(name) && !this.locals.has(name);
    if (isGlobal) this.environment.write(name, value);
    else this.locals.set(name, value);
  }

  private evaluateCall(call: Call, visit: Visit | undefined): Value {
    const args = call.args.map((argument) => this.evaluate(argument, visit));
    const definition = this.functions.get(call.name);
    if (definition !== undefined) return this.callFunction(definition, args, visit?.calls);
    return this.environment.call(call, args, visit?.details);
  }

  private evaluateBinary(expression: Extract<Expression, { kind: 'binary' }>, visit: Visit | undefined): Value {
    const { operator } = expression;
    const left = this.evaluate(expression.left, visit);
    if (operator === 'and') return isTruthy(left) ? this.evaluate(expression.right, visit) : left;
    if (operator === 'or') return isTruthy(left) ? left : this.evaluate(expression.right, visit);

    const right = this.evaluate(expression.right, visit);
    const leftCount = countItems(left);
    const rightCount = countItems(right);
    const { budget } = this.environment;
    budget.spend(operator === '-' ? leftCount * (rightCount + 1) : leftCount + rightCount);
    if (operator === '+') budget.checkSize(leftCount + rightCount);

    const result = applyOperator(operator, left, right);
    if (typeof result === 'boolean') visit?.details.push({ kind: 'comparison', left, operator, right });
    return result;
  }
}
