import { assert } from '#base/assert.ts';
import type { Budget } from './budget.ts';
import { buildCollection, checkItem, countItems, readElement, readSlice, withElement } from './collections.ts';
import { asList } from './conversions.ts';
import { LIMITS } from './limits.ts';
import type { Block, Line } from './lines.ts';
import { MUTATORS } from './mutators.ts';
import { applyOperator, isTruthy, readField } from './operators.ts';
import { CodeError } from './problems.ts';
import { orderArguments } from './signatures.ts';
import {
  type Arithmetic,
  type Assignment,
  type AssignmentTarget,
  type Call,
  type Clause,
  type Comparison,
  type Comprehension,
  type Expression,
  isAlternative,
  listPlaces,
  type Place,
} from './syntax.ts';
import { type Detail, getItems, hasType, isList, quoteValue, type Value, type Variables } from './values.ts';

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
  /** How large a collection may be that is assigned to an element. */
  readonly maxNestedItems: number;
  /** The line that is running. The interpreter sets it. */
  line: Line | null;
  readonly onLine?: ((line: Line) => void) | undefined;
  write(name: string, value: Value): void;
  /** Reads a name that is no variable. */
  read(name: string): Value | undefined;
  /** Calls a function that the program does not define. */
  call(call: Call, args: readonly Value[], details: Detail[] | undefined): Value;
}

/** How a statement ends. `unmet` is a condition that did not hold, so that its `elif` or `else` runs next. */
type Completion = 'done' | 'unmet' | 'return' | 'break' | 'continue';

const NO_KEYS: readonly Value[] = [];

/** Runs the functions of a program by walking their trees. A mistake in the program throws a `CodeError`. */
export class Interpreter {
  private readonly functions: ReadonlyMap<string, Block>;
  private readonly environment: Environment;
  private readonly recorder: PathRecorder | undefined;
  private locals = new Map<string, Value>();
  private callDepth = 0;
  /** The value of the last `return`. */
  private result: Value = null;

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
    this.environment.onLine?.(line);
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
        return this.runFor(block, statement.target, statement.value, visit);
      case 'unpacking':
        this.unpack(statement.target, statement.value, visit);
        return 'done';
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

  private runFor(block: Block, target: AssignmentTarget, value: Expression, visit: Visit | undefined): Completion {
    const items = asList(this.evaluate(value, visit), 'in …');
    this.environment.budget.spend(items.length);

    for (const item of items) {
      this.environment.line = block;
      this.bind(target, item, undefined);
      const completion = this.runBody(block, visit, visit && [{ kind: 'value', value: item }]);
      if (completion === 'return') return completion;
      if (completion === 'break') break;
    }
    return 'done';
  }

  private assign(assignment: Assignment, visit: Visit | undefined): void {
    const { name, operator, value } = assignment;
    if (operator === null) return this.bindPlace(assignment, this.evaluateLine(value, visit), visit);

    const keys = this.evaluateAll(assignment.keys, visit);
    const before = this.readPlace(name, keys);
    this.store(name, keys, this.operate(operator, before, this.evaluate(value, visit), visit), visit);
  }

  private unpack(target: AssignmentTarget, value: Expression, visit: Visit | undefined): void {
    // `a, b = x, y` builds no tuple, so that it can also assign a log.
    const isParallel = value.kind === 'collection' && value.type === 'tuple';
    this.bind(target, isParallel ? this.evaluateAll(value.items, visit) : this.evaluate(value, visit), visit);
  }

  private bind(target: AssignmentTarget, value: Value, visit: Visit | undefined): void {
    if (!('parts' in target)) return this.bindPlace(target, value, visit);

    const items = getItems(value);
    const count = target.parts.length;
    if (items?.length !== count) throw new CodeError('unpacking', { value: quoteValue(value), count });
    for (const [position, part] of target.parts.entries()) this.bind(part, items[position] ?? null, visit);
  }

  private bindPlace({ name, keys }: Place, value: Value, visit: Visit | undefined): void {
    this.store(name, keys.length === 0 ? NO_KEYS : this.evaluateAll(keys, visit), value, visit);
  }

  private readPlace(name: string, keys: readonly Value[]): Value {
    return keys.reduce(readElement, this.read(name));
  }

  private store(name: string, keys: readonly Value[], after: Value, visit: Visit | undefined): void {
    const isElement = keys.length > 0;
    let before: Value | undefined;
    if (visit !== undefined) before = isElement ? this.readPlace(name, keys) : this.findVariable(name);

    this.write(name, isElement ? this.replaceElement(this.read(name), keys, 0, after) : after);

    const isNew = before === undefined || (isElement && before === null);
    visit?.details.push(isNew ? { kind: 'value', value: after } : { kind: 'change', before: before ?? null, after });
  }

  /** Returns a copy of the collection in which the keys from `depth` on lead to `item`. */
  private replaceElement(collection: Value, keys: readonly Value[], depth: number, item: Value): Value {
    const { budget, maxNestedItems } = this.environment;
    const key = keys[depth] ?? null;
    const old = readElement(collection, key);
    const isLast = depth === keys.length - 1;
    const element = isLast ? item : this.replaceElement(old, keys, depth + 1, item);
    return withElement(collection, key, checkItem(element, maxNestedItems), budget);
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
      case 'name':
        return this.read(expression.name);
      case 'binary':
        return this.evaluateBinary(expression, visit);
      case 'call':
        return this.evaluateCall(expression, visit);
      case 'literal':
        return expression.value;
      case 'element':
        return readElement(this.evaluate(expression.target, visit), this.evaluate(expression.key, visit));
      case 'field':
        return readField(this.evaluate(expression.target, visit), expression.name);
      case 'not':
        return !isTruthy(this.evaluate(expression.operand, visit));
      case 'collection':
        return buildCollection(expression.type, this.evaluateAll(expression.items, visit), this.environment.budget);
      case 'comprehension':
        return this.evaluateComprehension(expression, visit);
      case 'conditional': {
        const { condition, ifTrue, ifFalse } = expression;
        return this.evaluate(isTruthy(this.evaluate(condition, visit)) ? ifTrue : ifFalse, visit);
      }
      case 'chain':
        return this.evaluateChain(expression, visit);
      case 'slice': {
        const { target, bounds } = expression;
        return readSlice(this.evaluate(target, visit), this.evaluateAll(bounds, visit), this.environment.budget);
      }
    }
  }

  private evaluateAll(expressions: readonly Expression[], visit: Visit | undefined): Value[] {
    return expressions.map((expression) => this.evaluate(expression, visit));
  }

  /** With `stopsAt`, it ends after the first item that has this truth value. */
  private evaluateComprehension(
    { type, items, clauses }: Comprehension,
    visit: Visit | undefined,
    stopsAt?: boolean,
  ): Value {
    const { budget } = this.environment;
    const values: Value[] = [];
    const rounds: Visit | undefined = visit && { ...visit, details: [] };

    this.runClauses(clauses, rounds, () => {
      values.push(...this.evaluateAll(items, rounds));
      budget.checkSize(values.length / items.length);
      return isTruthy(values.at(-1) ?? null) !== stopsAt;
    });

    // The values of all rounds would not fit beside the line, but its messages must be reachable.
    for (const detail of rounds?.details ?? []) if (detail.kind === 'sent') visit?.details.push(detail);
    return buildCollection(type === 'generator' ? 'list' : type, values, budget);
  }

  /** Calls `runRound` for each combination of the clauses' items. Returns false as soon as that does. */
  private runClauses(
    [clause, ...inner]: readonly Clause[],
    visit: Visit | undefined,
    runRound: () => boolean,
  ): boolean {
    if (clause === undefined) return runRound();

    const { target, source, conditions } = clause;
    const items = asList(this.evaluate(source, visit), 'in …');
    this.environment.budget.spend(items.length);

    // The clause's variables hide all others of the same name, until it ends.
    const hidden = listPlaces(target).map(({ name }) => ({ name, value: this.locals.get(name) }));
    for (const { name } of hidden) this.locals.set(name, null);

    const isComplete = items.every((item) => {
      this.bind(target, item, undefined);
      const isSelected = conditions.every((condition) => isTruthy(this.evaluate(condition, visit)));
      return !isSelected || this.runClauses(inner, visit, runRound);
    });

    for (const { name, value } of hidden) {
      if (value === undefined) this.locals.delete(name);
      else this.locals.set(name, value);
    }
    return isComplete;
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
    const { name, args, keywords, place } = call;
    if (place !== null) return this.mutate(call, place, visit);

    const definition = this.functions.get(name);
    if (definition === undefined)
      return this.environment.call(call, this.evaluateProvidedArguments(call, visit), visit?.details);

    const { statement } = definition;
    let values: readonly Value[] = this.evaluateAll(args, visit);
    if (keywords.length > 0 && statement.kind === 'function')
      values = orderArguments(call, values, [statement.parameters]);
    return this.callFunction(definition, values, visit?.calls);
  }

  /** As in Python, `any` and `all` run a generator only until they know their answer. */
  private evaluateProvidedArguments({ name, args }: Call, visit: Visit | undefined): Value[] {
    const first = name === 'any' || name === 'all' ? args[0] : undefined;
    if (first?.kind !== 'comprehension' || first.type !== 'generator') return this.evaluateAll(args, visit);
    return [this.evaluateComprehension(first, visit, name === 'any')];
  }

  private mutate(call: Call, place: Place, visit: Visit | undefined): Value {
    const mutator = MUTATORS.get(call.name);
    assert(mutator !== undefined, 'only the call of a mutator has a place');

    const keys = this.evaluateAll(place.keys, visit);
    const values = this.evaluateAll(call.args.slice(1), visit);
    const receiver = this.readPlace(place.name, keys);
    const args = orderArguments(call, [receiver, ...values], mutator.signatures).slice(1);

    const { after, result = null } = mutator.run(receiver, args, this.environment.budget);
    this.store(place.name, keys, after, visit);
    return result;
  }

  private evaluateChain(chain: Extract<Expression, { kind: 'chain' }>, visit: Visit | undefined): boolean {
    let left = this.evaluate(chain.left, visit);
    for (const link of chain.links) {
      const right = this.evaluate(link.right, visit);
      if (this.operate(link.operator, left, right, visit) === false) return false;
      left = right;
    }
    return true;
  }

  private evaluateBinary(expression: Extract<Expression, { kind: 'binary' }>, visit: Visit | undefined): Value {
    const { operator } = expression;
    const left = this.evaluate(expression.left, visit);
    if (operator === 'and') return isTruthy(left) ? this.evaluate(expression.right, visit) : left;
    if (operator === 'or') return isTruthy(left) ? left : this.evaluate(expression.right, visit);

    return this.operate(operator, left, this.evaluate(expression.right, visit), visit);
  }

  private operate(operator: Comparison | Arithmetic, left: Value, right: Value, visit: Visit | undefined): Value {
    const { budget } = this.environment;
    const canHaveItems = typeof left === 'object' || typeof right === 'object';
    if (canHaveItems) budget.spend(countOperatorSteps(operator, left, right));

    const result = applyOperator(operator, left, right);
    if (typeof result === 'boolean') visit?.details.push({ kind: 'comparison', left, operator, right });
    else if (canHaveItems && operator !== '-') budget.checkSize(countItems(result));
    return result;
  }
}

function countOperatorSteps(operator: Comparison | Arithmetic, left: Value, right: Value): number {
  if (operator === '-' && isList(right)) return countItems(left) * (right.length + 1);

  const isSetLookup = (operator === 'in' || operator === 'not in') && hasType(right, 'set');
  return countItems(left) + (isSetLookup ? 0 : countItems(right));
}
