import { type Block, listKept, listStatements } from '../language/lines.ts';
import {
  type AssignmentTarget,
  type Expression,
  listAssignedPlaces,
  listCalls,
  listPlaces,
  listScopedExpressions,
  type Place,
  type Statement,
} from '../language/syntax.ts';
import type { ProblemList } from './problem-list.ts';

/** Assignment copies, so changing a value under a second name does not do what it does in Python. This rejects such changes. */

/** The local variables that may hold a copy, each with the variable that it came from, or null if that is unknown. */
type Copies = Map<string, string | null>;

export function checkCopies(
  block: Block,
  parameters: readonly string[],
  locals: readonly string[],
  errors: ProblemList,
): void {
  const statements = listStatements(block);

  const checkChanges = (statement: Statement, copies: Copies): void => {
    for (const { name, at } of listChangedPlaces(statement)) {
      if (!copies.has(name) || !locals.includes(name)) continue;

      const later = statements.slice(statements.indexOf(statement) + 1);
      if (!later.some((each) => storesIn(each, name, copies.get(name)))) errors.report('shared', { name }, at);
    }

    for (const { expression, bound } of listScopedExpressions(statement)) {
      const place = expression.kind === 'call' ? expression.place : null;
      if (place !== null && bound.includes(place.name)) errors.report('shared', { name: place.name }, place.at);
    }
  };

  const walk = ({ body }: Block, copies: Copies): void => {
    for (const inner of listKept(body)) {
      const { statement } = inner;
      checkChanges(statement, copies);
      updateCopies(statement, copies);
      if (inner.body.length === 0) continue;

      // A copy from the end of a loop's body is still there in the next round.
      if (statement.kind === 'for' || statement.kind === 'while') {
        for (const [name, source] of listStatements(inner).flatMap(listNewCopies)) copies.set(name, source);
      }

      const inside = new Map(copies);
      walk(inner, inside);
      for (const [name, source] of inside) copies.set(name, source);
    }
  };

  walk(block, new Map(parameters.map((name) => [name, null])));
}

function updateCopies(statement: Statement, copies: Copies): void {
  if (statement.kind === 'assignment' && statement.operator !== null) return;

  for (const { name, keys } of listAssignedPlaces(statement)) if (keys.length === 0) copies.delete(name);
  for (const [name, source] of listNewCopies(statement)) copies.set(name, source);
}

function listNewCopies(statement: Statement): [string, string | null][] {
  if (statement.kind === 'assignment')
    return statement.operator === null ? matchCopies(statement, statement.value) : [];
  if (statement.kind === 'unpacking') return matchCopies(statement.target, statement.value);
  if (statement.kind !== 'for') return [];

  // Servers and numbers cannot be changed, so a later change must be about another value under the same name.
  const { target, value } = statement;
  if ('name' in value && ['peers', 'range'].includes(value.name)) return [];
  return listPlaces(target).map(({ name }) => [name, findSource(value)]);
}

function matchCopies(target: AssignmentTarget, value: Expression | undefined): [string, string][] {
  if ('parts' in target)
    return target.parts.flatMap((part, index) =>
      matchCopies(part, value?.kind === 'collection' ? value.items[index] : value),
    );

  const isFreshList = value?.kind === 'call' && value.name !== '.get';
  const source = isFreshList ? null : findSource(value);
  return source === null || target.keys.length > 0 ? [] : [[target.name, source]];
}

/** Returns the variable that holds an expression's value or its items. Null if the expression builds a new value. */
function findSource(expression: Expression | undefined): string | null {
  switch (expression?.kind) {
    case 'name':
      return expression.name;
    case 'element':
      return findSource(expression.target) ?? '';
    case 'conditional':
      return findSource(expression.ifTrue) ?? findSource(expression.ifFalse);
    case 'call':
      return ['.get', '.items', '.values'].includes(expression.name) ? findSource(expression.args[0]) : null;
    default:
      return null;
  }
}

/** Lists what Python would change in place, so that other names for the value would see the change. */
function listChangedPlaces(statement: Statement): Place[] {
  const places = listAssignedPlaces(statement).filter(({ keys }) => keys.length > 0);
  for (const { place } of listCalls(statement)) if (place !== null) places.push(place);

  if (statement.kind === 'assignment' && statement.operator !== null) {
    const { operator, value } = statement;
    const hasItems = 'type' in value && value.type !== 'tuple';
    if (hasItems || operator === '|' || operator === '&') places.push(statement);
  }
  return places;
}

/** Whether a statement puts a changed copy back, as in `acks[index] = servers`. */
function storesIn(statement: Statement, copy: string, source: string | null | undefined): boolean {
  if (statement.kind !== 'assignment' || statement.operator !== null || statement.name !== source) return false;
  return statement.value.kind === 'name' && statement.value.name === copy;
}
