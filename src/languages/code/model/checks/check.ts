import { findClosestName } from '#base/closest-name.ts';
import { KEY_FUNCTION_ADVICE, NAME_ADVICE } from '../language/advice.ts';
import { PROVIDED_OBJECTS } from '../language/expression-parser.ts';
import { LIMITS } from '../language/limits.ts';
import { type Block, listKept, listStatements } from '../language/lines.ts';
import { MUTATORS } from '../language/mutators.ts';
import { FIELD_NAMES } from '../language/operators.ts';
import type { CodeProblem, Position, ProblemKind } from '../language/problems.ts';
import { fitsSignature, formatSignature, type Signature } from '../language/signatures.ts';
import type { ParsedText } from '../language/source-text.ts';
import {
  type Call,
  type Definition,
  type Expression,
  type Identifier,
  isAlternative,
  listAssignedPlaces,
  listCalls,
  listReadNames,
  listScopedExpressions,
  type Statement,
} from '../language/syntax.ts';
import type { Listing } from '../listing.ts';
import { listWrittenNames, PROVIDED_FUNCTIONS, PROVIDED_VALUES } from '../runtime/builtins.ts';
import { HANDLER_PARAMETERS, REPLY_SIGNATURES } from '../runtime/messages.ts';
import { getEngineVariables } from '../runtime/variables.ts';
import { warnOfAliases } from './aliases.ts';
import { checkCopies } from './copies.ts';
import { ProblemList } from './problem-list.ts';
import { warnOfStateValues } from './state-values.ts';
import {
  listMissingNameWarnings,
  normalizeName,
  warnOfLogAsList,
  warnOfMissedHandlers,
  warnOfPaths,
  warnOfWrongReplies,
} from './traps.ts';

const METHOD_NAMES = [...PROVIDED_FUNCTIONS.keys(), ...MUTATORS.keys()].filter((name) => name.startsWith('.'));

interface CheckResult {
  readonly errors: readonly CodeProblem[];
  readonly warnings: readonly CodeProblem[];
}

type SyntaxErrors = Pick<ParsedText, 'errors' | 'uncertainNames'>;

/** Finds the mistakes that show without running a program, and lists them with its syntax errors in the order of its lines. */
export function checkListing(listing: Listing, syntax: SyntaxErrors): CheckResult {
  const checker = new Checker(listing, syntax);
  checker.checkAll();
  warnOfMissedHandlers(listing, checker.warnings);
  warnOfLogAsList(listing, checker.warnings);
  warnOfWrongReplies(listing, checker.warnings);
  warnOfStateValues(listing, checker.warnings);
  if (syntax.errors.length === 0) warnOfAliases(listing, checker.warnings);

  const errors = checker.errors.toSorted();
  const warnings = checker.warnings.toSorted().filter(({ line }) => !errors.some((error) => error.line === line));
  const missingNames = listing.handlers.size === 0 ? [] : listMissingNameWarnings(listing);
  return { errors, warnings: [...missingNames, ...warnings] };
}

function formatSignatures(name: string, signatures: readonly Signature[]): string {
  const forms = new Set(signatures.map((signature) => formatSignature(name, signature)));
  return [...forms].join(' / ');
}

/** Returns what stands before the dot of a field or a method. */
function getReceiver(expression: Expression): Expression | undefined {
  if (expression.kind === 'field') return expression.target;
  return expression.kind === 'call' && expression.name.startsWith('.') ? expression.args[0] : undefined;
}

/** A program can have thousands of local variables, and each unknown name is compared with each candidate. */
const MAX_CANDIDATES = 200;

/** Every very short name is close to another, and comparing very long ones takes quadratic time. */
function suggestName(name: string, known: readonly string[]): string | null {
  return name.length > 2 && name.length < 40 ? findClosestName(name, known.slice(-MAX_CANDIDATES)) : null;
}

class Checker {
  readonly errors: ProblemList;
  readonly warnings: ProblemList;
  private readonly syntaxErrors: readonly CodeProblem[];
  private readonly listing: Listing;
  private readonly declared: string[] = [];
  private readonly providedValues: readonly string[];
  private readonly functionNames: readonly string[];

  constructor(listing: Listing, { errors, uncertainNames }: SyntaxErrors) {
    this.errors = new ProblemList(uncertainNames, errors);
    this.warnings = new ProblemList(uncertainNames);
    this.syntaxErrors = errors;
    this.listing = listing;
    this.providedValues = [...PROVIDED_VALUES.keys(), ...listing.persistentNames.map((name) => `disk.${name}`)];
    this.functionNames = [...listing.functions.keys(), ...PROVIDED_FUNCTIONS.keys()];
  }

  checkAll(): void {
    const blocks = listKept(this.listing.blocks);
    if (this.listing.handlers.size === 0 && this.syntaxErrors.length === 0)
      this.report('empty', {}, { line: 1, column: 1 });

    for (const block of blocks) {
      this.checkDeclaration(block.statement, true);
      for (const statement of listStatements(block)) this.checkDeclaration(statement, false);
    }

    const areBlocksKnown = !this.syntaxErrors.some(({ kind }) => kind === 'indentation');
    for (const block of blocks) {
      const { statement } = block;
      if (statement.kind !== 'handler' && statement.kind !== 'function') continue;

      this.checkSignature(block, statement);
      if (areBlocksKnown) this.checkControlFlow(block, false);
      this.checkFunction(block, statement);
    }
  }

  private checkDeclaration(statement: Statement, isConstant: boolean): void {
    if (statement.kind !== 'declaration') return;

    for (const { name, at } of statement.provided ?? []) {
      const field = name.split('.')[1] ?? '';
      const isField = FIELD_NAMES.includes(field) || getEngineVariables(this.listing).has(field);
      const isProvided = isField || PROVIDED_FUNCTIONS.has(name) || this.providedValues.includes(name);
      if (!isProvided) this.report('notProvided', { name }, at);
    }

    if (statement.variable === undefined) return;
    const { name, at } = statement.variable;
    if (isConstant && this.declared.includes(name)) return this.report('topLevel', {}, at);
    this.checkUses(statement, new Set([...this.declared, ...this.providedValues]));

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

  private checkFunction(block: Block, { parameters }: Definition): void {
    const statements = listStatements(block);
    const locals = this.findLocals(statements, parameters);
    const variables = new Set([...locals, ...this.declared]);
    const names = new Set([...variables, ...this.providedValues]);

    for (const statement of statements) {
      this.checkUses(statement, names);
      for (const place of listAssignedPlaces(statement)) if (place.keys.length > 0) this.checkName(place, variables);
    }
    checkCopies(block, parameters, locals, this.errors);

    // What a line with a syntax error reads and assigns is unknown.
    if (this.syntaxErrors.length > 0) return;
    this.warnOfUnused(statements, new Set(locals));
    warnOfPaths(block, locals.slice(parameters.length), this.warnings);
  }

  /** Lists the parameters, and then the variables that the statements create. */
  private findLocals(statements: readonly Statement[], parameters: readonly string[]): string[] {
    const locals = new Set(parameters);

    for (const statement of statements) {
      const receivers = listCalls(statement).flatMap(({ place }) => place ?? []);
      const readNames = listReadNames(statement).map(({ name }) => name);

      for (const { name, at, keys } of [...listAssignedPlaces(statement), ...receivers]) {
        if (keys.length > 0 || this.declared.includes(name) || locals.has(name)) continue;

        // Neither a variable of Raft whose declaration was removed, nor `count = count + 1`, creates a local variable.
        if (getEngineVariables(this.listing).has(name)) this.report('undeclared', { name }, at);
        else if (PROVIDED_OBJECTS.includes(name)) this.report('duplicate', { name }, at);
        else if (!readNames.includes(name) || PROVIDED_VALUES.has(name)) locals.add(name);
      }
    }
    return [...locals];
  }

  private warnOfUnused(statements: readonly Statement[], locals: ReadonlySet<string>): void {
    const spellings = new Set(this.declared.map(normalizeName));
    const readNames = new Set(statements.flatMap(listReadNames).map(({ name }) => name));

    for (const statement of statements) {
      if (statement.kind === 'for') continue;

      for (const { name, at } of listAssignedPlaces(statement)) {
        if (readNames.has(name) || !this.warnings.accepts(name) || !locals.has(name)) continue;

        // Unpacking often names parts that are not needed, so there only another spelling of a variable counts.
        if (statement.kind === 'unpacking' && !spellings.has(normalizeName(name))) continue;

        const closest = suggestName(name, this.declared);
        this.warnings.report(closest === null ? 'unused' : 'unusedMisspelt', { name, closest: closest ?? '' }, at);
      }
    }
  }

  private checkUses(statement: Statement, names: ReadonlySet<string>): void {
    for (const { expression, bound } of listScopedExpressions(statement)) {
      if (expression.kind === 'name' && bound.includes(expression.name)) continue;
      if (this.reportUnknownObject(expression, names, bound)) continue;

      if (expression.kind === 'name') this.checkName(expression, names);
      if (expression.kind === 'call') this.checkCall(expression);
      if (expression.kind === 'field' && !FIELD_NAMES.includes(expression.name))
        this.reportUnknown(expression, FIELD_NAMES, 'notAmong');
    }
  }

  /** Reports the start of `rf.log.lastIndex` or `time.time()`, and returns true, since the rest is not the mistake. */
  private reportUnknownObject(expression: Expression, known: ReadonlySet<string>, bound: readonly string[]): boolean {
    const receiver = getReceiver(expression);
    if (receiver === undefined || !('name' in expression)) return false;
    if (receiver.kind !== 'name') return this.reportUnknownObject(receiver, known, bound);

    const { name: object, at } = receiver;
    const member = expression.name.replace('.', '');
    const isBuiltIn = FIELD_NAMES.includes(expression.name) || METHOD_NAMES.includes(expression.name);
    const isKnown = known.has(object) || bound.includes(object);
    if (isKnown && (isBuiltIn || object !== 'self')) return false;

    const isOwnName = !isBuiltIn && (known.has(member) || this.functionNames.includes(member));
    if (isOwnName || object === 'self') this.report('noObjects', { object, member }, at);
    else if (!this.reportAdvice(receiver) && this.errors.accepts(object))
      this.reportUnknown(receiver, [...known, ...PROVIDED_OBJECTS], 'unknownName');
    return true;
  }

  private checkName(identifier: Identifier, known: ReadonlySet<string>): void {
    const { name, at } = identifier;
    if (known.has(name) || !this.errors.accepts(name)) return;

    if (this.functionNames.includes(name)) this.report('notCalled', { name }, at);
    else if (getEngineVariables(this.listing).has(name)) this.report('undeclared', { name }, at);
    else this.reportUnknown(identifier, [...known], 'unknownName');
  }

  private findSignatures(name: string): readonly Signature[] | undefined {
    const own = this.listing.functions.get(name)?.statement;
    return own?.kind === 'function'
      ? [own.parameters]
      : (PROVIDED_FUNCTIONS.get(name) ?? MUTATORS.get(name))?.signatures;
  }

  private checkCall(call: Call): void {
    const { name, args, keywords, place, at } = call;
    if (name === 'disk.write') return this.checkWrite(call);

    const signatures = this.findSignatures(name);
    if (signatures === undefined) return this.reportUnknownFunction(call);

    // In `reply(RequestVoteReply(…))` and `table.setdefault(…).add(…)`, the inner call is the mistake.
    const [first] = args;
    if (first?.kind === 'call' && this.findSignatures(first.name) === undefined) return;

    if (MUTATORS.has(name) && place === null) this.report('temporary', { name }, at);
    if (signatures.some((signature) => fitsSignature(call, signature)) || !this.errors.accepts(name)) return;

    if (keywords.includes('key') && ['sorted', '.sort', 'min', 'max'].includes(name))
      this.report(KEY_FUNCTION_ADVICE.kind, KEY_FUNCTION_ADVICE.values, at);
    else this.report('arguments', { signature: formatSignatures(name, signatures) }, at);
  }

  private reportUnknownFunction(call: Call): void {
    const { name, at } = call;
    if (this.reportAdvice(call)) return;

    const [replyFields] = REPLY_SIGNATURES.get(name.replace(/(?:Reply|Response)$/, '')) ?? [];
    if (replyFields !== undefined)
      this.report('replyMessage', { found: name, signature: formatSignature('reply', replyFields) }, at);
    else if (name.startsWith('.')) this.reportUnknown(call, METHOD_NAMES, 'notAmong');
    else this.reportUnknown(call, this.functionNames, 'unknownFunction');
  }

  /** Reports a function or module that Python has and this language lacks. Returns false for any other name. */
  private reportAdvice({ name, at }: Identifier): boolean {
    const advice = NAME_ADVICE.get(name);
    if (advice !== undefined) this.report(advice.kind, advice.values, at);
    return advice !== undefined;
  }

  private checkWrite(call: Call): void {
    const { persistentNames } = this.listing;
    const written = listWrittenNames(call, persistentNames);
    const isOneEach = !written.includes(undefined) && new Set(written).size === written.length;
    if (!isOneEach) this.report('notPersistent', { names: persistentNames.join(', ') }, call.at);
  }

  private reportUnknown({ name, at }: Identifier, known: readonly string[], kind: ProblemKind): void {
    if (!this.errors.accepts(name)) return;

    const closest = suggestName(name, known);
    if (closest !== null) return this.report('misspelt', { name, closest }, at);

    const object = name.slice(0, name.indexOf('.') + 1);
    if (object.length <= 1) return this.report(kind, { name, names: known.join(', ') }, at);

    const members = this.providedValues.filter((each) => each.startsWith(object));
    for (const each of this.functionNames) if (each.startsWith(object)) members.push(`${each}(…)`);
    this.report('notAmong', { name, names: members.join(', ') }, at);
  }

  private report(kind: ProblemKind, values: CodeProblem['values'], at: Position): void {
    this.errors.report(kind, values, at);
  }
}
