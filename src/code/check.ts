import { findClosestName } from '#base/closest-name.ts';
import { LIMITS } from './language/limits.ts';
import type { Block } from './language/lines.ts';
import { FIELD_NAMES } from './language/operators.ts';
import { PROVIDED_OBJECTS } from './language/parser.ts';
import { type CodeProblem, createProblem, type Position, type ProblemKind } from './language/problems.ts';
import {
  type Call,
  type Definition,
  type Identifier,
  isAlternative,
  listExpressions,
  type Statement,
} from './language/syntax.ts';
import type { Listing } from './listing.ts';
import { listWrittenNames, PROVIDED_FUNCTIONS, PROVIDED_VALUES } from './runtime/builtins.ts';
import { HANDLER_PARAMETERS } from './runtime/messages.ts';
import { getEngineVariables } from './runtime/variables.ts';

/** The first problems usually explain the rest. */
const MAX_PROBLEMS = 20;

interface CheckResult {
  readonly errors: readonly CodeProblem[];
  readonly warnings: readonly CodeProblem[];
}

/** Finds the mistakes that show without running a program, in the order of its lines. */
export function checkListing(listing: Listing): CheckResult {
  const checker = new Checker(listing);
  checker.checkAll();
  return { errors: checker.errors.toSorted((a, b) => a.line - b.line), warnings: checker.warnings };
}

function listKept(blocks: readonly Block[]): Block[] {
  return blocks.filter(({ removedBy }) => removedBy === undefined);
}

function listStatements({ body }: Block): Statement[] {
  return listKept(body).flatMap((block) => [block.statement, ...listStatements(block)]);
}

function formatSignature(name: string, parameters: readonly string[]): string {
  return `${name}(${parameters.join(', ')})`;
}

/** Every very short name is close to another, and comparing very long ones takes quadratic time. */
function suggestName(name: string, known: readonly string[]): string | null {
  return name.length > 2 && name.length < 40 ? findClosestName(name, known) : null;
}

class Checker {
  readonly errors: CodeProblem[] = [];
  readonly warnings: CodeProblem[] = [];
  private readonly listing: Listing;
  private readonly declared: string[] = [];
  private readonly providedValues: readonly string[];
  private readonly functionNames: readonly string[];

  constructor(listing: Listing) {
    this.listing = listing;
    this.providedValues = [...PROVIDED_VALUES.keys(), ...listing.persistentNames.map((name) => `disk.${name}`)];
    this.functionNames = [...listing.functions.keys(), ...PROVIDED_FUNCTIONS.keys()];
  }

  checkAll(): void {
    const blocks = listKept(this.listing.blocks);
    if (this.listing.handlers.size === 0) this.report('empty', {}, { line: 1, column: 1 });

    for (const statement of blocks.flatMap(listStatements)) this.checkDeclaration(statement);

    for (const block of blocks) {
      const { statement } = block;
      if (statement.kind !== 'handler' && statement.kind !== 'function') continue;

      this.checkSignature(block, statement);
      this.checkControlFlow(block, false);
      this.checkFunction(statement, listStatements(block));
    }
  }

  private checkDeclaration(statement: Statement): void {
    if (statement.kind !== 'declaration') return;

    for (const { name, at } of statement.provided ?? []) {
      const field = name.split('.')[1] ?? '';
      const isField = FIELD_NAMES.includes(field) || getEngineVariables(this.listing).has(field);
      const isProvided = isField || PROVIDED_FUNCTIONS.has(name) || this.providedValues.includes(name);
      if (!isProvided) this.report('notProvided', { name }, at);
    }

    if (statement.variable === undefined) return;
    const { name, at } = statement.variable;
    this.checkUses(statement, []);

    const isObject = PROVIDED_OBJECTS.includes(name) && name !== 'log';
    const hidesDiskField = statement.section === 'persistent' && PROVIDED_VALUES.has(`disk.${name}`);
    if (isObject || hidesDiskField || this.declared.includes(name)) this.report('duplicate', { name }, at);
    if (this.declared.length === LIMITS.variables) this.report('tooManyVariables', { limit: LIMITS.variables }, at);
    this.declared.push(name);
  }

  private checkSignature(block: Block, definition: Definition): void {
    const { kind, name, parameters, at } = definition;
    const definitions = kind === 'handler' ? this.listing.handlers : this.listing.functions;
    if (definitions.get(name) !== block) this.report('duplicate', { name }, at);

    const taken = parameters.find((each, index) => PROVIDED_OBJECTS.includes(each) || parameters.indexOf(each) < index);
    if (taken !== undefined) this.report('duplicate', { name: taken }, at);
    if (kind === 'function') return;

    const fields = HANDLER_PARAMETERS.get(name);
    if (fields === undefined) return this.reportUnknown(definition, [...HANDLER_PARAMETERS.keys()], 'notAmong');

    // Parameters may be renamed, and the last ones left out. A gap would silently shift the values.
    const isShifted = parameters.some((each, index) => fields.includes(each) && fields[index] !== each);
    if (isShifted || parameters.length > fields.length)
      this.report('arguments', { signature: formatSignature(name, fields) }, at);
  }

  private checkControlFlow({ body }: Block, isInLoop: boolean): void {
    let previous: Statement | undefined;

    for (const block of listKept(body)) {
      const { kind } = block.statement;
      const at = { line: block.origin?.firstRow ?? 1, column: 1 };
      if (isAlternative(block.statement) && previous?.kind !== 'if') this.report('strayElse', {}, at);
      if ((kind === 'break' || kind === 'continue') && !isInLoop) this.report('outsideLoop', { name: kind }, at);

      this.checkControlFlow(block, isInLoop || kind === 'for' || kind === 'while');
      previous = block.statement;
    }
  }

  private checkFunction({ parameters }: Definition, statements: readonly Statement[]): void {
    const locals = [...parameters];
    for (const statement of statements) {
      const isBinding = statement.kind === 'for' || (statement.kind === 'assignment' && statement.key === null);
      if (!isBinding || this.declared.includes(statement.name) || locals.includes(statement.name)) continue;

      // Neither a variable of Raft whose declaration was removed, nor `count = count + 1`, creates a local variable.
      const { name, at } = statement;
      if (getEngineVariables(this.listing).has(name)) this.report('unknownName', { name }, at);
      else if (PROVIDED_OBJECTS.includes(name)) this.report('duplicate', { name }, at);
      else if (!listReadNames([statement]).includes(name) || PROVIDED_VALUES.has(name)) locals.push(name);
    }

    for (const statement of statements) this.checkUses(statement, locals);
    this.checkAssignments(statements, parameters, locals);
  }

  private checkAssignments(
    statements: readonly Statement[],
    parameters: readonly string[],
    locals: readonly string[],
  ): void {
    const assignments = statements.filter((statement) => statement.kind === 'assignment');
    const readNames = new Set(listReadNames(statements));

    const aliases = new Set(parameters);
    for (const { name, key, value } of assignments) {
      const isAlias = key === null && (value.kind === 'name' || value.kind === 'element');
      if (isAlias && locals.includes(name)) aliases.add(name);
    }

    for (const assignment of assignments) {
      const { name, at, key, isInPlace } = assignment;
      if (key !== null) this.checkName(assignment, [...locals, ...this.declared]);
      if (isInPlace && aliases.has(name)) this.report('shared', { name }, at);
      if (readNames.has(name) || !locals.includes(name) || this.warnings.length >= MAX_PROBLEMS) continue;

      const closest = suggestName(name, this.declared);
      const kind = closest === null ? 'unused' : 'unusedMisspelt';
      this.warnings.push(createProblem(kind, { name, closest: closest ?? '' }, at));
    }
  }

  private checkUses(statement: Statement, locals: readonly string[]): void {
    const names = [...locals, ...this.declared, ...this.providedValues];

    for (const expression of listExpressions(statement)) {
      if (expression.kind === 'name') this.checkName(expression, names);
      if (expression.kind === 'call') this.checkCall(expression);
      if (expression.kind === 'field' && !FIELD_NAMES.includes(expression.name))
        this.reportUnknown(expression, FIELD_NAMES, 'notAmong');
    }
  }

  private checkName(identifier: Identifier, known: readonly string[]): void {
    const { name, at } = identifier;
    if (known.includes(name)) return;

    if (this.functionNames.includes(name)) this.report('notCalled', { name }, at);
    else this.reportUnknown(identifier, known, 'unknownName');
  }

  private checkCall(call: Call): void {
    const { name, args, at } = call;
    const own = this.listing.functions.get(name)?.statement;
    const parameters = own?.kind === 'function' ? own.parameters : PROVIDED_FUNCTIONS.get(name)?.parameters;
    if (parameters === undefined) return this.reportUnknown(call, this.functionNames, 'unknownFunction');

    const isVariadic = parameters.at(-1) === '…';
    const fits = isVariadic ? args.length >= parameters.length - 1 : args.length === parameters.length;
    if (!fits) this.report('arguments', { signature: formatSignature(name, parameters) }, at);

    if (name !== 'disk.write') return;
    const { persistentNames } = this.listing;
    const written = listWrittenNames(call, persistentNames);
    const isOneEach = !written.includes(undefined) && new Set(written).size === written.length;
    if (!isOneEach) this.report('notPersistent', { names: persistentNames.join(', ') }, at);
  }

  private reportUnknown({ name, at }: Identifier, known: readonly string[], kind: ProblemKind): void {
    if (this.errors.length >= MAX_PROBLEMS) return;

    const closest = suggestName(name, known);
    if (closest !== null) return this.report('misspelt', { name, closest }, at);

    const object = name.slice(0, name.indexOf('.') + 1);
    if (object.length <= 1) return this.report(kind, { name, names: known.join(', ') }, at);

    const members = this.providedValues.filter((each) => each.startsWith(object));
    for (const each of this.functionNames) if (each.startsWith(object)) members.push(`${each}(…)`);
    this.report('notAmong', { name, names: members.join(', ') }, at);
  }

  private report(kind: ProblemKind, values: CodeProblem['values'], at: Position): void {
    const isRepeated = this.errors.some(({ line, column }) => line === at.line && column === at.column);
    if (!isRepeated && this.errors.length < MAX_PROBLEMS) this.errors.push(createProblem(kind, values, at));
  }
}

function listReadNames(statements: readonly Statement[]): string[] {
  const names = statements.flatMap(listExpressions).filter((expression) => expression.kind === 'name');
  return names.map(({ name }) => name);
}
