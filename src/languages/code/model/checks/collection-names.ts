import { listKept, listStatements } from '../language/lines.ts';
import { type Definition, type Expression, listCalls } from '../language/syntax.ts';
import type { Listing } from '../listing.ts';
import { HANDLER_PARAMETERS } from '../runtime/messages.ts';

const COLLECTION_FUNCTIONS = ['list', 'set', 'sorted', 'log.from'];

/** Bounds how many assignments and calls a collection is followed through. */
const MAX_ROUNDS = 5;

/** A value that a variable gets. A scope is a definition, or null for the server's variables. */
interface Binding {
  readonly variable: string;
  readonly value: Expression;
  readonly scope: Definition | null;
}

/** Returns a test for expressions that evidently give a list, a set or a table. It tells `xs += ys` from `i += n`. */
export function inferCollections(listing: Listing): (expression: Expression, scope: Definition | null) => boolean {
  const globals = new Set(['peers', ...listing.variables.map(({ name }) => name)]);
  const qualify = (name: string, scope: Definition | null): string =>
    scope === null || (globals.has(name) && !scope.parameters.includes(name)) ? name : `${scope.name}.${name}`;

  const known = new Set(['peers']);
  const bindings: Binding[] = listing.variables.map(({ name, value }) => ({ variable: name, value, scope: null }));

  for (const block of listKept(listing.blocks)) {
    const { statement: scope } = block;
    if (!('parameters' in scope)) continue;

    const entries = scope.parameters[HANDLER_PARAMETERS.get(scope.name)?.indexOf('entries') ?? -1];
    if (entries !== undefined) known.add(qualify(entries, scope));

    for (const statement of listStatements(block)) {
      if (statement.kind === 'assignment' && statement.keys.length === 0)
        bindings.push({ variable: qualify(statement.name, scope), value: statement.value, scope });

      for (const { name, args, keywords } of listCalls(statement)) {
        const called = listing.functions.get(name)?.statement;
        if (called?.kind !== 'function') continue;

        const parameters = [...called.parameters.slice(0, args.length - keywords.length), ...keywords];
        for (const [index, value] of args.entries())
          bindings.push({ variable: qualify(parameters[index] ?? '', called), value, scope });
      }
    }
  }

  const isCollection = (expression: Expression, scope: Definition | null): boolean => {
    if (expression.kind === 'name') return known.has(qualify(expression.name, scope));
    if (expression.kind === 'call') return COLLECTION_FUNCTIONS.includes(expression.name);
    return expression.kind === 'slice' || ('type' in expression && expression.type !== 'tuple');
  };

  for (let round = 0; round < MAX_ROUNDS; round++)
    for (const { variable, value, scope } of bindings) if (isCollection(value, scope)) known.add(variable);
  return isCollection;
}
