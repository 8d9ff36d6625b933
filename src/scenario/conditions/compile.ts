import { assertNever } from '#base/assert.ts';
import { findClosestName } from '#base/closest-name.ts';
import { INVARIANTS } from '#engine/safety/invariants.ts';
import { CLIENT_ADDRESS_BASE } from '#engine/simulation/types.ts';
import { isCompositeKind, toWrittenValue } from './composite-values.ts';
import { findQueryField, listQueryFieldNames, SUBSCRIPT_ACCESSORS } from './fields.ts';
import { deriveStepPrefilter, type StepPrefilter } from './narrow.ts';
import type { QueryScope } from './scope.ts';
import { findServerAddress, listServerNames, type QueryServers, renameServer } from './server-names.ts';
import { findQualifiedInput, respell } from './spelling.ts';
import {
  CLAIM_KEYWORDS,
  type ClaimKeyword,
  parseQuerySyntax,
  QueryError,
  type QueryNode,
  type QueryProblem,
} from './syntax.ts';
import {
  applyArithmetic,
  applyComparison,
  countServers,
  excludeProtocolProcess,
  findHostOrNull,
  findLogDivergence,
  isRunningLeader,
  mapUnlessNull,
  minOrMaxOverServers,
  type QueryField,
  type QueryKind,
  type QueryScalar,
  type QueryValue,
  type ServerHost,
  toQueryScalar,
} from './values.ts';

/**
 * Evaluates an expression. `self` is the server that bare fields refer to inside `count(...)` and the other aggregates.
 */
type Evaluator = (scope: QueryScope, self: ServerHost | null) => QueryValue;

interface CompiledExpression {
  readonly kind: QueryKind;
  /** The possible values, if the expression is an enum. */
  readonly words?: readonly string[] | undefined;
  readonly meant?: QueryField['meant'];
  readonly isSpelt?: QueryField['isSpelt'];
  readonly read: Evaluator;
}

/** A parsed and type-checked query. */
export interface Query {
  readonly source: string;
  /** The words that a breakpoint was typed as, if `source` is their translation. */
  readonly phrase?: string;
  readonly kind: 'number' | 'text' | 'flag' | 'any';
  /** The temporal operator of a claim about the whole run, or null for a query about a single moment. */
  readonly claim: ClaimKeyword | null;
  /** Whether the query refers to events. If so, it is evaluated for each event of a step. */
  readonly usesEvents: boolean;
  /** Whether it asks which invariants a step has violated. */
  readonly usesViolations: boolean;
  /** Whether it asks that within `times` or `timesInAll`, where no invariant is ever violated. */
  readonly countsViolations: boolean;
  /** Whether it compares the state with that before the step. */
  readonly usesChanges: boolean;
  /** Constraints that every matching event satisfies, used to skip steps. */
  readonly narrowed: StepPrefilter;
  /** Whether its value can change in a step in which no host changes. */
  readonly usesEveryStep: boolean;
  /** Evaluates the query. In a per-server query, `self` is the server that bare fields refer to. */
  readonly read: (scope: QueryScope, self?: ServerHost) => QueryScalar;
}

/** The global variables of the query language. */
const GLOBALS: { readonly [name: string]: CompiledExpression } = {
  time: { kind: 'number', read: ({ nowUs }) => nowUs / 1000 },
  step: { kind: 'number', read: ({ step }) => step },
  event: { kind: 'event', read: ({ event }) => event },
  broken: { kind: 'flag', read: ({ broken }) => broken.length > 0 },
  logsDiffer: { kind: 'flag', read: ({ hosts }) => findLogDivergence(hosts) !== null },
};

const CALLS = ['leader', 'count', 'any', 'all', 'min', 'max', 'broken', 'changed'] as const;
/** The functions that are only available in scene queries. */
const RUN_CALLS = ['times', 'timesInAll', 'couldWin', 'safeIndex', 'order', 'lamport', 'vector', 'remembers'] as const;
type CallName = (typeof CALLS)[number] | (typeof RUN_CALLS)[number];

/** Returns the names that an expression can start with. `insideServers` adds the bare fields of a server. */
export function listGlobalQueryNames(insideServers: boolean): readonly string[] {
  return [
    ...(insideServers ? listQueryFieldNames('server') : []),
    ...CALLS.filter(isQueryFunction),
    ...Object.keys(GLOBALS),
  ];
}

/** Returns whether a name must be followed by an argument in parentheses. */
export function isQueryFunction(name: string): boolean {
  return CALLS.some((call) => call === name) && name !== 'broken';
}

export type QueryParseResult = { readonly query: Query } | { readonly problem: QueryProblem };

/** Parses and type-checks a query about a single moment. A problem includes its position. */
export function parseQuery(source: string, servers: QueryServers = 9): QueryParseResult {
  const parsed = parse(source, servers);
  if ('problem' in parsed || parsed.query.claim === null) return parsed;
  const { claim: word } = parsed.query;
  return { problem: { type: 'isClaim', word, at: source.indexOf(word), length: word.length } };
}

/** Like `parseQuery`, but requires a boolean result. */
export function parseCondition(source: string, servers: QueryServers = 9): QueryParseResult {
  return requireKind(parseQuery(source, servers), source, 'flag');
}

/** Parses a claim about a whole run: `always`, `sometimes` or `eventually`, followed by a condition. */
export function parseClaim(source: string, servers: QueryServers = 9): QueryParseResult {
  const parsed = requireKind(parse(source, servers), source, 'flag');
  if ('problem' in parsed || parsed.query.claim !== null) return parsed;
  return { problem: { type: 'noClaim', at: 0, length: source.length } };
}

/**
 * Parses the query of a scene's question, which can refer to the moment of the answer and to what happened since the
 * question was asked. With `perServer`, it is evaluated for each server, whose fields can be used bare.
 */
export function parseSceneQuery(source: string, servers = 9, perServer = false): QueryParseResult {
  return parse(source, servers, true, perServer);
}

export function requireKind(parsed: QueryParseResult, source: string, wanted: 'flag' | 'number'): QueryParseResult {
  if ('problem' in parsed || parsed.query.kind === wanted || parsed.query.kind === 'any') return parsed;
  return { problem: { type: 'wrongKind', wanted, found: parsed.query.kind, at: 0, length: source.length } };
}

function parse(
  source: string,
  servers: QueryServers,
  isAboutRun = false,
  perServer = false,
  isSuggestion = false,
): QueryParseResult {
  try {
    const compiler = new QueryCompiler(servers, isAboutRun);
    const { claim, node } = parseQuerySyntax(source);
    const { kind, read } = compiler.compile(node, perServer);
    const plain = kind === 'number' || kind === 'text' || kind === 'flag' ? kind : 'any';
    const { usesEvents, usesViolations, countsViolations, usesChanges, usesEveryStep } = compiler;
    const isServer = comparableKind(kind) === 'address';
    const answer = (scope: QueryScope, self?: ServerHost): QueryScalar => {
      const value = toWrittenValue(read(scope, self ?? null), kind, servers);
      return isServer ? renameServer(servers, value) : value;
    };
    const common = {
      source,
      kind: plain,
      claim: claim?.word ?? null,
      usesEvents,
      usesViolations,
      countsViolations,
      usesChanges,
      usesEveryStep,
    } as const;
    return { query: { ...common, narrowed: deriveStepPrefilter(node, servers), read: answer } };
  } catch (error) {
    if (!(error instanceof QueryError)) throw error;
    const isValid = (other: string): boolean =>
      !isSuggestion && 'query' in parse(other, servers, isAboutRun, perServer, true);
    return { problem: withValidSuggestion(error.problem, isValid) };
  }
}

/** These problems suggest a whole query, which their parser has only patched in one place. */
function withValidSuggestion(problem: QueryProblem, isValid: (source: string) => boolean): QueryProblem {
  if (problem.type !== 'chainedComparison' && problem.type !== 'statement' && problem.type !== 'strayCharacter')
    return problem;
  return problem.near === null || isValid(problem.near) ? problem : { ...problem, near: null };
}

/**
 * Infers the type and the possible enum values of the last operand of an unfinished query: for `leader(S1) &&
 * S2.log[3]`, an entry. Returns null if that cannot be determined.
 */
export function inferTrailingExpression(
  before: string,
  servers: QueryServers,
): Pick<CompiledExpression, 'kind' | 'words'> | null {
  const part = /\b(?:[A-Za-z_][A-Za-z0-9_]*)(?:\.[A-Za-z_][A-Za-z0-9_]*|\[[^[\]]*\])*$/.exec(before)?.[0];
  if (part === undefined || CLAIM_KEYWORDS.some((word) => word === part)) return null;
  try {
    return new QueryCompiler(servers).compile(parseQuerySyntax(part).node, true);
  } catch (error) {
    if (error instanceof QueryError) return null;
    throw error;
  }
}

export type InputTypes = { readonly [name: string]: Pick<CompiledExpression, 'kind' | 'words'> };

const COMPARABLE: readonly QueryKind[] = ['number', 'text', 'flag', 'address', 'log', 'any'];

export class QueryCompiler {
  usesEvents = false;
  usesViolations = false;
  countsViolations = false;
  usesChanges = false;
  private usesClock = false;
  usesEveryStep = false;
  private readonly servers: QueryServers;
  private readonly isAboutRun: boolean;
  /** The only names that a custom rule may use. Null for a query about the cluster. */
  private readonly inputs: InputTypes | null;

  constructor(servers: QueryServers, isAboutRun = false, inputs: InputTypes | null = null) {
    this.inputs = inputs;
    this.servers = servers;
    this.isAboutRun = isAboutRun;
  }

  /** `inside` is true within `count(...)` and the other aggregates, where bare fields refer to a server. */
  compile(node: QueryNode, inside: boolean): CompiledExpression {
    switch (node.type) {
      case 'literal':
        return literal(node.value);
      case 'name':
        return this.name(node, node.name, inside);
      case 'field':
        return this.field(node, inside);
      case 'place':
        return this.subscript(node, inside);
      case 'call':
        return this.call(node, inside);
      case 'not': {
        const of = this.compileAs(node.of, 'flag', inside);
        return { kind: 'flag', read: (scope, self) => of(scope, self) !== true };
      }
      case 'minus': {
        const of = this.compileAs(node.of, 'number', inside);
        return { kind: 'number', read: (scope, self) => applyArithmetic('-', 0, of(scope, self)) };
      }
      case 'both':
      case 'either':
        return this.logic(node, inside);
      case 'compare':
        return this.compare(node, inside);
      case 'reckon': {
        const left = this.compileAs(node.left, 'number', inside);
        const right = this.compileAs(node.right, 'number', inside);
        return {
          kind: 'number',
          read: (scope, self) => applyArithmetic(node.sign, left(scope, self), right(scope, self)),
        };
      }
      default:
        return assertNever(node);
    }
  }

  /** Compiles a node, and throws if it does not have the required type. */
  compileAs(node: QueryNode, kind: QueryKind, inside: boolean): Evaluator {
    const part = this.compile(node, inside);
    if (part.kind === kind || part.kind === 'any') return part.read;
    throw new QueryError({ type: 'wrongKind', wanted: kind, found: part.kind, at: node.at, length: node.length });
  }

  private name(node: QueryNode, written: string, inside: boolean): CompiledExpression {
    if (this.inputs !== null) return inputExpression(node, respell(written, Object.keys(this.inputs)), this.inputs);

    const names = [...listGlobalQueryNames(true), ...listServerNames(this.servers)];
    const name = respell(written, [...new Set(names)]);
    const own = inside ? findQueryField('server', name) : null;
    if (own !== null) return { ...own, read: (_, self) => (self === null ? null : own.read(self as never)) };

    const known = Object.hasOwn(GLOBALS, name) ? GLOBALS[name] : undefined;
    if (known !== undefined) {
      if (name === 'event') this.usesEvents = true;
      if (name === 'time' || name === 'step') this.usesClock = true;
      if (name === 'broken') this.usesViolations = true;
      else this.usesEveryStep = true;
      return known;
    }

    const { at, length } = node;
    if (/^C[1-9]$/.test(name)) return clientExpression(CLIENT_ADDRESS_BASE + Number(name.slice(1)));
    if (inside && this.isAboutRun && name === 'couldWin') {
      return { kind: 'flag', read: ({ run }, self) => self !== null && run?.couldWin(self.address) === true };
    }
    const address = findServerAddress(this.servers, name);
    if (address !== null) return serverExpression(address);

    if (findQueryField('server', name) !== null) throw new QueryError({ type: 'onlyInside', name, at, length });
    const near = isQueryFunction(name)
      ? `${name}(…)`
      : findClosestName(name, [...listGlobalQueryNames(inside), ...listServerNames(this.servers)]);
    throw new QueryError({ type: 'unknownName', name, near, at, length });
  }

  private field(node: Extract<QueryNode, { readonly type: 'field' }>, inside: boolean): CompiledExpression {
    if (this.inputs !== null && node.of.type === 'name' && !Object.hasOwn(this.inputs, node.of.name)) {
      const { at, length } = node;
      const name = findQualifiedInput(node.of.name, node.name, Object.keys(this.inputs));
      if (name !== null) return inputExpression(node, name, this.inputs);
      throw new QueryError({ type: 'unknownName', name: `${node.of.name}.${node.name}`, near: null, at, length });
    }
    const of = this.compile(node.of, inside);
    const field = findQueryField(of.kind, respell(node.name, listQueryFieldNames(of.kind)));
    if (field === null) {
      const { name, nameAt: at } = node;
      const near = findClosestName(name, listQueryFieldNames(of.kind));
      throw new QueryError({ type: 'unknownField', name, of: of.kind, near, at, length: name.length });
    }
    return { ...field, read: (scope, self) => mapUnlessNull(of.read(scope, self), field.read) };
  }

  private subscript(node: Extract<QueryNode, { readonly type: 'place' }>, inside: boolean): CompiledExpression {
    const of = this.compile(node.of, inside);
    const indexer = SUBSCRIPT_ACCESSORS[of.kind];
    if (indexer === undefined) {
      const { at, length } = node.of;
      throw new QueryError({ type: 'wrongKind', wanted: 'log', found: of.kind, at, length });
    }
    const key =
      indexer.key === 'address' ? this.compileAddress(node.key, inside) : this.compileAs(node.key, indexer.key, inside);
    return {
      kind: indexer.kind,
      read: (scope, self) => {
        const at = toQueryScalar(key(scope, self));
        return at === null ? null : mapUnlessNull(of.read(scope, self), (target) => indexer.read(target, at));
      },
    };
  }

  private compileAddress(node: QueryNode, inside: boolean): Evaluator {
    const part = this.compile(node, inside);
    if (part.kind === 'server') return part.read;
    return this.compileAs(node, 'address', inside);
  }

  private call(node: Extract<QueryNode, { readonly type: 'call' }>, inside: boolean): CompiledExpression {
    const { argument, second, at, length } = node;
    const name = respell(node.name, CALLS);
    const isExtremum = name === 'min' || name === 'max';
    if (isExtremum && second !== null) {
      const a = this.compileAs(argument, 'number', inside);
      const b = this.compileAs(second, 'number', inside);
      return { kind: 'number', read: (scope, self) => pickExtremum(name, a(scope, self), b(scope, self)) };
    }

    if (this.inputs !== null) {
      if (isExtremum) throw new QueryError({ type: 'needsTwo', name, at, length });
      const near = findClosestName(name, ['min', 'max']);
      throw new QueryError({ type: 'unknownName', name, near, at, length: name.length });
    }

    if (second !== null) throw new QueryError({ type: 'needsOne', name, at: second.at, length: second.length });
    switch (name as CallName) {
      case 'leader': {
        const server = this.compileAs(argument, 'server', inside);
        return { kind: 'flag', read: (scope, self) => isRunningLeader(server(scope, self)) };
      }
      case 'broken':
        return this.broken(argument);
      case 'changed':
        // A scene's question is about one moment.
        if (this.isAboutRun) throw new QueryError({ type: 'unknownName', name, near: null, at, length: name.length });
        return this.changed(argument, inside);
      case 'count': {
        const holds = this.serverCounter(argument);
        return { kind: 'number', read: (scope) => holds(scope).holding };
      }
      case 'any': {
        const holds = this.serverCounter(argument);
        return { kind: 'flag', read: (scope) => holds(scope).holding > 0 };
      }
      case 'all': {
        const holds = this.serverCounter(argument);
        return { kind: 'flag', read: (scope) => holds(scope).holding === holds(scope).all };
      }
      case 'min':
      case 'max': {
        const value = this.compileAs(argument, 'number', true);
        const direction = name === 'max' ? 1 : -1;
        return {
          kind: 'number',
          read: (scope) => minOrMaxOverServers(scope.hosts, (self) => value(scope, self), direction),
        };
      }
      case 'times':
      case 'timesInAll':
      case 'couldWin':
      case 'safeIndex':
      case 'order':
      case 'lamport':
      case 'vector':
      case 'remembers':
        if (this.isAboutRun) return this.runCall(name as (typeof RUN_CALLS)[number], argument, inside);
    }
    throw new QueryError({ type: 'unknownName', name, near: findClosestName(name, CALLS), at, length: name.length });
  }

  private runCall(name: (typeof RUN_CALLS)[number], argument: QueryNode, inside: boolean): CompiledExpression {
    if (name === 'times' || name === 'timesInAll') {
      // The argument ranges over the run's past events, so what it uses says nothing about the current step.
      const inner = new QueryCompiler(this.servers, this.isAboutRun);
      const holds = inner.compileAs(argument, 'flag', inside);
      this.countsViolations ||= inner.usesViolations;
      this.usesEveryStep = true;
      return {
        kind: 'number',
        read: ({ run }, self) => run?.[name]((scope) => holds(scope, self) === true) ?? null,
      };
    }

    if (name === 'order' || name === 'lamport' || name === 'vector' || name === 'remembers') {
      const about = this.compileAs(argument, 'text', inside);
      const read: Evaluator = (scope, self) =>
        scope.run?.lesson(name, String(toQueryScalar(about(scope, self)))) ?? null;
      return { kind: 'any', read };
    }

    const server = this.compileAs(argument, 'server', inside);
    const addressOf = (scope: QueryScope, self: ServerHost | null): number | null =>
      (server(scope, self) as ServerHost | null)?.address ?? null;
    if (name === 'couldWin') {
      const couldWin: Evaluator = (scope, self) => scope.run?.couldWin(addressOf(scope, self) ?? 0) === true;
      return { kind: 'flag', read: couldWin };
    }
    return { kind: 'number', read: (scope, self) => scope.run?.safeIndex(addressOf(scope, self) ?? 0) ?? null };
  }

  /** Compiles a function that counts the servers for which a condition holds. */
  private serverCounter(argument: QueryNode): (scope: QueryScope) => ReturnType<typeof countServers> {
    const holds = this.compileAs(argument, 'flag', true);
    return (scope) => countServers(scope.hosts, (self) => holds(scope, self) === true);
  }

  private changed(argument: QueryNode, inside: boolean): CompiledExpression {
    // Only the hosts are known from before the step, so the argument may depend on nothing else.
    const inner = new QueryCompiler(this.servers);
    const { kind, read } = inner.compile(argument, inside);
    const isAboutHosts = !(inner.usesEvents || inner.usesViolations || inner.usesChanges || inner.usesClock);
    if (!isAboutHosts || !(COMPARABLE.includes(kind) || isCompositeKind(kind)))
      throw new QueryError({ type: 'needsState', name: 'changed', at: argument.at, length: argument.length });

    this.usesChanges = true;
    this.usesEveryStep = true;
    const hasChanged: Evaluator = (scope, self) => {
      const hosts = scope.hostsBefore ?? scope.hosts;
      if (hosts === scope.hosts) return false;

      const selfBefore = self === null ? null : (findHostOrNull(hosts, self.address) as ServerHost | null);
      const write = (value: QueryValue): QueryScalar => toWrittenValue(value, kind, this.servers);
      return write(read(scope, self)) !== write(read({ ...scope, hosts }, selfBefore));
    };
    return { kind: 'flag', read: hasChanged };
  }

  private broken(argument: QueryNode): CompiledExpression {
    this.usesViolations = true;
    const { at, length } = argument;
    const name = argument.type === 'name' ? argument.name : '';
    const invariant = Object.values(INVARIANTS).find((known) => known.name === name || known.code === name);
    if (invariant === undefined) {
      throw new QueryError({ type: 'unknownInvariant', name, at, length });
    }
    this.usesEveryStep = true;
    return { kind: 'flag', read: ({ broken }) => broken.includes(invariant.name) };
  }

  private logic(node: Extract<QueryNode, { readonly type: 'both' | 'either' }>, inside: boolean): CompiledExpression {
    const left = this.compileAs(node.left, 'flag', inside);
    const right = this.compileAs(node.right, 'flag', inside);
    if (node.type === 'both') {
      return { kind: 'flag', read: (scope, self) => left(scope, self) === true && right(scope, self) === true };
    }
    return { kind: 'flag', read: (scope, self) => left(scope, self) === true || right(scope, self) === true };
  }

  private compare(written: Comparison, inside: boolean): CompiledExpression {
    const writtenLeft = this.compile(written.left, inside);
    const rightNode = respellOperand(written.right, writtenLeft);
    const right = this.compile(rightNode, inside);
    const node = { ...written, left: respellOperand(written.left, right), right: rightNode };
    const left = node.left === written.left ? writtenLeft : this.compile(node.left, inside);

    const leftKind = comparableKind(left.kind);
    const rightKind = comparableKind(right.kind);
    const { at, length, sign } = node;
    const isOrder = sign !== '==' && sign !== '!=';
    const nothing = [node.left, node.right].some((side) => side.type === 'literal' && side.value === null);
    const fits = leftKind === rightKind || leftKind === 'any' || rightKind === 'any' || (nothing && !isOrder);
    const orders = [leftKind, rightKind].every((kind) => kind === 'number' || kind === 'any');
    if (!COMPARABLE.includes(leftKind) || !COMPARABLE.includes(rightKind) || !fits || (isOrder && !orders)) {
      const near = leftKind === 'address' && !isOrder ? suggestServer(node.right) : null;
      throw new QueryError({ type: 'notComparable', left: left.kind, right: right.kind, near, at, length });
    }

    const readLeft = resolveTextLiteral(left.read, node.left, right);
    const readRight = resolveTextLiteral(right.read, node.right, left);
    return {
      kind: 'flag',
      read: (scope, self) =>
        applyComparison(sign, toQueryScalar(readLeft(scope, self)), toQueryScalar(readRight(scope, self))),
    };
  }
}

type Comparison = Extract<QueryNode, { readonly type: 'compare' }>;

/** Reads an operand in the light of the other one: beside a server, -1 is `none`, and a role needs no quotes. */
function respellOperand(node: QueryNode, { kind, words = [] }: CompiledExpression): QueryNode {
  const { at, length } = node;
  const isMinusOne = node.type === 'minus' && node.of.type === 'literal' && node.of.value === 1;
  if (isMinusOne && kind === 'address') return { type: 'literal', value: null, at, length };
  const role = node.type === 'name' && words.includes('follower') ? respell(node.name, words) : '';
  return words.includes(role) ? { type: 'literal', value: role, at, length } : node;
}

/** Programs number their servers from 0 or from 1, so a number is never taken for a server. */
function suggestServer(node: QueryNode): string | null {
  if (node.type !== 'literal') return null;
  if (node.value === 0 || node.value === '') return 'none';
  return typeof node.value === 'number' ? `S${node.value}` : null;
}

/**
 * Resolves a string literal in the light of what it is compared with. It must be one of an enum's values or their
 * aliases, and it stands for a value of which it is another spelling.
 */
function resolveTextLiteral(
  read: Evaluator,
  { type, at, length, ...node }: QueryNode,
  { words, meant, isSpelt, read: readOther }: CompiledExpression,
): Evaluator {
  if (type !== 'literal' || !('value' in node) || typeof node.value !== 'string') return read;

  const text = node.value;
  if (isSpelt !== undefined)
    return (scope, self) => {
      const other = readOther(scope, self);
      return typeof other === 'string' && isSpelt(other, text) ? other : text;
    };

  if (words === undefined) return read;
  const word = meant?.(text) ?? respell(text, words);
  if (!words.includes(word))
    throw new QueryError({ type: 'unknownWord', word, near: findClosestName(word, words), at, length });
  return () => word;
}

/** A server is compared by its name. */
function comparableKind(kind: QueryKind): QueryKind {
  return kind === 'server' ? 'address' : kind;
}

function literal(value: QueryScalar): CompiledExpression {
  if (value === null) return { kind: 'any', read: () => null };
  const kind = typeof value === 'number' ? 'number' : typeof value === 'boolean' ? 'flag' : 'text';
  return { kind, read: () => value };
}

function inputExpression({ at, length }: QueryNode, name: string, inputs: InputTypes): CompiledExpression {
  const type = Object.hasOwn(inputs, name) ? inputs[name] : undefined;
  if (type !== undefined) return { ...type, read: (scope) => scope.inputs?.[name] ?? null };
  const near = findClosestName(name, Object.keys(inputs));
  throw new QueryError({ type: 'unknownName', name, near, at, length });
}

function pickExtremum(name: 'min' | 'max', a: QueryValue, b: QueryValue): number | null {
  if (typeof a !== 'number' || typeof b !== 'number') return null;
  return name === 'min' ? Math.min(a, b) : Math.max(a, b);
}

function clientExpression(address: number): CompiledExpression {
  return { kind: 'client', read: ({ hosts }) => findHostOrNull(hosts, address) };
}

function serverExpression(address: number): CompiledExpression {
  return { kind: 'server', read: ({ hosts }) => excludeProtocolProcess(findHostOrNull(hosts, address)) };
}
