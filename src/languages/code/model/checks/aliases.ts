import { type Block, listKept, listStatements } from '../language/lines.ts';
import type { Position } from '../language/problems.ts';
import {
  type AssignmentTarget,
  type Definition,
  type Expression,
  listAssignedPlaces,
  listCalls,
  listReadNames,
  type Statement,
} from '../language/syntax.ts';
import type { Listing } from '../listing.ts';
import { inferCollections } from './collection-names.ts';
import type { ProblemList } from './problem-list.ts';
import { groupBranches } from './traps.ts';

/**
 * Warns where Python would change one collection under two names, and this language changes one of two copies. It
 * follows each function's paths once. `copies.ts` rejects the cases that are certain mistakes.
 */

/** A variable, or an element of one. Each key is its expression in a canonical form, or null if it is unknown. */
interface Path {
  readonly name: string;
  readonly keys: readonly (string | null)[];
}

/** `path` would be changed in Python by a change of `alias`. */
interface Link {
  readonly alias: Path;
  readonly path: Path;
}

/** A copy that has missed the change of the variable `changed`. */
interface StaleCopy {
  readonly path: Path;
  readonly changed: string;
  readonly at: Position;
}

/** What holds on at least one path to a line. */
interface Flow {
  readonly links: readonly Link[];
  readonly stale: readonly StaleCopy[];
}

const EMPTY_FLOW: Flow = { links: [], stale: [] };

/** Bounds the work for a function that assigns one value to very many variables. */
const MAX_TRACKED = 100;

/** Stands for the caller's variable behind a parameter. No program can spell it. */
const CALLER = '(caller)';

export function warnOfAliases(listing: Listing, warnings: ProblemList): void {
  const checker = new AliasChecker(listing, warnings);
  for (const block of listKept(listing.blocks)) checker.check(block);
}

function formatKey(key: Expression | undefined): string {
  return JSON.stringify(key, (member, value: unknown) => (member === 'at' ? undefined : value));
}

function toElement({ name, keys }: Path, key: string | null): Path {
  return { name, keys: [...keys, key] };
}

/** Whether `inner` can refer to `outer` or to a part of it. Keys are compared as written; a null key matches any key. */
function isWithin(inner: Path, outer: Path): boolean {
  if (inner.name !== outer.name || inner.keys.length < outer.keys.length) return false;
  return outer.keys.every((key, depth) => key === null || inner.keys[depth] === null || key === inner.keys[depth]);
}

function linkBothWays(one: Path, other: Path): Link[] {
  if (one.name === other.name) return [];
  return [
    { alias: one, path: other },
    { alias: other, path: one },
  ];
}

function mergeFlows(flows: readonly Flow[]): Flow {
  const merge = <Item>(items: readonly Item[]): Item[] => [...new Set(items)].slice(-MAX_TRACKED);
  return { links: merge(flows.flatMap(({ links }) => links)), stale: merge(flows.flatMap(({ stale }) => stale)) };
}

/** The function that is being checked. */
interface Scope {
  readonly definition: Definition;
  /** Collects the server's variables, or their elements, that it may return. */
  readonly results: Path[];
}

class AliasChecker {
  private readonly listing: Listing;
  private readonly warnings: ProblemList;
  private readonly isCollection: ReturnType<typeof inferCollections>;
  private readonly results = new Map<Block, readonly Path[]>();

  constructor(listing: Listing, warnings: ProblemList) {
    this.listing = listing;
    this.warnings = warnings;
    this.isCollection = inferCollections(listing);
  }

  /** Checks a definition once, and returns what it may return. A recursive call sees the results so far. */
  check(block: Block): readonly Path[] {
    const { statement: definition } = block;
    const known = this.results.get(block);
    if (known !== undefined || !('parameters' in definition)) return known ?? [];

    const scope: Scope = { definition, results: [] };
    this.results.set(block, scope.results);

    // `xs = extend(xs)` gets the change back through the result.
    const returned = listStatements(block).flatMap((each) => (each.kind === 'return' ? listReadNames(each) : []));
    const passed = definition.kind === 'function' ? definition.parameters : [];
    const links = passed
      .filter((name) => !returned.some((read) => read.name === name))
      .map((name) => ({ alias: { name, keys: [] }, path: { name: CALLER, keys: [name] } }));

    this.leave(this.runBody(block, { links, stale: [] }, scope), scope);
    return scope.results;
  }

  private runBody({ body }: Block, start: Flow, scope: Scope): Flow {
    let flow = start;
    for (const branches of groupBranches(listKept(body))) {
      const ends = branches.map((branch) => this.runBody(branch, this.runLine(branch.statement, flow, scope), scope));
      const canBeSkipped = ['if', 'for', 'while'].includes(branches.at(-1)?.statement.kind ?? '');
      flow = mergeFlows(canBeSkipped ? [flow, ...ends] : ends);
    }
    return flow;
  }

  private runLine(statement: Statement, before: Flow, scope: Scope): Flow {
    const reads = listReadNames(statement);
    for (const copy of before.stale)
      if (!this.isGlobal(copy.path.name, scope) && reads.some(({ name }) => name === copy.path.name)) this.report(copy);

    const missed = this.listChanges(statement, scope).flatMap(({ changed, at }) =>
      before.links
        .filter(({ alias }) => isWithin(changed, alias))
        .map(({ path }) => ({ path, changed: changed.name, at })),
    );
    const flow = { links: before.links, stale: [...before.stale, ...missed] };
    if (statement.kind !== 'return') return this.assign(statement, flow, scope);

    const returned = this.listSources(statement.value ?? undefined);
    const linked = flow.links.filter(({ alias }) => returned.some((each) => isWithin(each, alias)));
    const results = [...returned, ...linked.map(({ path }) => path)].filter(({ name }) => this.isGlobal(name, scope));
    // The keys mean nothing to the caller.
    for (const { name, keys } of results.slice(0, MAX_TRACKED - scope.results.length))
      scope.results.push({ name, keys: keys.map(() => null) });

    this.leave(flow, scope);
    return EMPTY_FLOW;
  }

  /** What outlives the function is read sooner or later. */
  private leave({ stale }: Flow, scope: Scope): void {
    for (const copy of stale) if (copy.path.name === CALLER || this.isGlobal(copy.path.name, scope)) this.report(copy);
  }

  /** Lists the collections that Python would change in place. */
  private listChanges(statement: Statement, { definition }: Scope): { changed: Path; at: Position }[] {
    const receivers = listCalls(statement).flatMap(({ place }) => place ?? []);
    for (const place of listAssignedPlaces(statement))
      if (place.keys.length > 0) receivers.push({ ...place, keys: place.keys.slice(0, -1) });

    if (statement.kind === 'assignment' && statement.operator !== null) {
      const { name, at, keys, value } = statement;
      const operands: Expression[] = keys.length === 0 ? [value, { kind: 'name', name, at }] : [value];
      if (operands.some((operand) => this.isCollection(operand, definition))) receivers.push(statement);
    }
    return receivers.map(({ name, keys, at }) => ({ changed: { name, keys: keys.map(formatKey) }, at }));
  }

  /** Forgets what the statement overwrites, and links what it copies. */
  private assign(statement: Statement, { links, stale }: Flow, scope: Scope): Flow {
    const isUpdate = statement.kind === 'assignment' && statement.operator !== null;
    const places = isUpdate ? [] : listAssignedPlaces(statement);
    const targets = places.map(({ name, keys }) => ({ name, keys: keys.map(formatKey) }));
    const isKept = (path: Path): boolean => !targets.some((target) => isWithin(path, target));

    // A changed copy can also be stored by a function that gets it.
    const passed = listCalls(statement)
      .filter(({ name }) => this.listing.functions.has(name))
      .flatMap(({ args }) => args.flatMap((arg) => (arg.kind === 'name' ? arg.name : [])));
    const mayBeStored = ({ path, changed }: StaleCopy): boolean =>
      passed.includes(changed) && this.isGlobal(path.name, scope) && !this.isGlobal(changed, scope);

    return {
      links: [...links.filter(({ alias, path }) => isKept(alias) && isKept(path)), ...this.listNewLinks(statement)],
      stale: stale.filter((copy) => isKept(copy.path) && !mayBeStored(copy)),
    };
  }

  private listNewLinks(statement: Statement): Link[] {
    if (statement.kind === 'assignment')
      return statement.operator === null ? this.linkTarget(statement, statement.value) : [];
    if (statement.kind === 'unpacking') return this.linkTarget(statement.target, statement.value);
    if (statement.kind !== 'call' || statement.value.kind !== 'call' || statement.value.name !== '.append') return [];

    const [list, item] = statement.value.args;
    return this.listSources(list).flatMap((path) => this.linkValue(toElement(path, null), item));
  }

  private linkTarget(target: AssignmentTarget, value: Expression | undefined): Link[] {
    if (!('parts' in target)) return this.linkValue({ name: target.name, keys: target.keys.map(formatKey) }, value);
    if (value?.kind !== 'collection') return [];
    return target.parts.flatMap((part, index) => this.linkTarget(part, value.items[index]));
  }

  private linkValue(target: Path, value: Expression | undefined): Link[] {
    if (value?.kind === 'collection')
      return value.items.flatMap((item) => this.linkValue(toElement(target, null), item));
    return this.listSources(value).flatMap((source) => linkBothWays(target, source));
  }

  /** Lists where an expression's value may be stored. Empty if it builds a new one. */
  private listSources(expression: Expression | undefined): readonly Path[] {
    switch (expression?.kind) {
      case 'name':
        return [{ name: expression.name, keys: [] }];
      case 'element':
        return this.listSources(expression.target).map((path) => toElement(path, formatKey(expression.key)));
      case 'conditional':
        return [...this.listSources(expression.ifTrue), ...this.listSources(expression.ifFalse)];
      case 'binary':
        if (expression.operator !== 'or') return [];
        return [...this.listSources(expression.left), ...this.listSources(expression.right)];
      case 'call': {
        const [table, key] = expression.args;
        if (expression.name === '.get') return this.listSources(table).map((path) => toElement(path, formatKey(key)));

        const called = this.listing.functions.get(expression.name);
        return called === undefined ? [] : this.check(called);
      }
      default:
        return [];
    }
  }

  private isGlobal(name: string, { definition }: Scope): boolean {
    return !definition.parameters.includes(name) && this.listing.variables.some((variable) => variable.name === name);
  }

  private report({ path, changed, at }: StaleCopy): void {
    if (path.name === CALLER) this.warnings.report('copiedArgument', { name: changed }, at);
    else this.warnings.report('copiedValue', { name: changed, other: path.name }, at);
  }
}
