import type { CollectionType } from './collections.ts';
import type { Position } from './problems.ts';

export type Comparison = '==' | '!=' | '<' | '<=' | '>' | '>=' | 'in' | 'not in';
export type Arithmetic = '+' | '-' | '*' | '/' | '//' | '%' | '|' | '&';
export type Operator = 'and' | 'or' | Comparison | Arithmetic;

/** A name where it stands. That of a provided object's member includes the object, as in `disk.write`. */
export interface Identifier {
  readonly name: string;
  readonly at: Position;
}

/** A variable, or an element of one at any depth, such as `acks[index][peer]`. */
export interface Place extends Identifier {
  readonly keys: readonly Expression[];
}

/** What a value is assigned to. With `parts`, the value is unpacked. */
export type AssignmentTarget = Place | { readonly parts: readonly AssignmentTarget[] };

/** A method call such as `table.values()` is a call of `.values` with the table as its first argument. */
export interface Call extends Identifier {
  readonly kind: 'call';
  readonly args: readonly Expression[];
  /** The names of the last arguments. */
  readonly keywords: readonly string[];
  /** The receiver, if the method changes it. */
  readonly place: Place | null;
}

/** One `for` of a comprehension, with the `if`s after it. */
export interface Clause {
  readonly target: AssignmentTarget;
  readonly source: Expression;
  readonly conditions: readonly Expression[];
}

export interface Comprehension {
  readonly kind: 'comprehension';
  readonly type: 'list' | 'set' | 'table' | 'generator';
  /** What each round adds: an item, or a key and its value. */
  readonly items: readonly Expression[];
  readonly clauses: readonly Clause[];
}

export interface ComparisonLink {
  readonly operator: Comparison;
  readonly right: Expression;
}

export type Expression =
  | { readonly kind: 'literal'; readonly value: number | boolean | null }
  | ({ readonly kind: 'name' } & Identifier)
  | ({ readonly kind: 'field'; readonly target: Expression } & Identifier)
  | { readonly kind: 'element'; readonly target: Expression; readonly key: Expression }
  | { readonly kind: 'slice'; readonly target: Expression; readonly bounds: readonly Expression[] }
  /** In a table, keys and values alternate. */
  | { readonly kind: 'collection'; readonly type: CollectionType; readonly items: readonly Expression[] }
  | Comprehension
  | {
      readonly kind: 'conditional';
      readonly condition: Expression;
      readonly ifTrue: Expression;
      readonly ifFalse: Expression;
    }
  /** Two or more comparisons, as in `a < b < c`. */
  | { readonly kind: 'chain'; readonly left: Expression; readonly links: readonly ComparisonLink[] }
  | Call
  | { readonly kind: 'not'; readonly operand: Expression }
  | { readonly kind: 'binary'; readonly operator: Operator; readonly left: Expression; readonly right: Expression };

export const NONE: Expression = { kind: 'literal', value: null };

export const SECTIONS = ['persistent', 'volatile', 'provided'] as const;
export type Section = (typeof SECTIONS)[number];

export interface Assignment extends Place {
  readonly kind: 'assignment';
  /** That of an update such as `+=`. */
  readonly operator: Arithmetic | null;
  readonly value: Expression;
}

export interface Definition extends Identifier {
  readonly kind: 'handler' | 'function';
  readonly parameters: readonly string[];
}

/** The first line of a `declare` block, one of the lines in it, or a constant at the top level. */
interface Declaration {
  readonly kind: 'declaration';
  readonly section: Section;
  readonly variable?: Assignment;
  readonly provided?: readonly Identifier[];
}

export type Statement =
  | Declaration
  | Definition
  | Assignment
  | { readonly kind: 'if'; readonly value: Expression; readonly isElif: boolean }
  | { readonly kind: 'while' | 'call'; readonly value: Expression }
  | { readonly kind: 'for' | 'unpacking'; readonly target: AssignmentTarget; readonly value: Expression }
  | { readonly kind: 'return'; readonly value: Expression | null }
  | { readonly kind: 'else' | 'break' | 'continue' | 'pass' };

/** Whether a statement is an `elif` or an `else`. */
export function isAlternative(statement: Statement): boolean {
  return statement.kind === 'else' || (statement.kind === 'if' && statement.isElif);
}

/** Returns null if the expression is neither a variable nor an element of one. */
export function toPlace(expression: Expression): Place | null {
  if (expression.kind === 'name')
    return expression.name.includes('.') ? null : { name: expression.name, at: expression.at, keys: [] };
  if (expression.kind !== 'element') return null;

  const outer = toPlace(expression.target);
  return outer === null ? null : { ...outer, keys: [...outer.keys, expression.key] };
}

export function listPlaces(target: AssignmentTarget): Place[] {
  return 'parts' in target ? target.parts.flatMap(listPlaces) : [target];
}

export function listAssignedPlaces(statement: Statement): Place[] {
  if (statement.kind === 'assignment') return [statement];
  return 'target' in statement ? listPlaces(statement.target) : [];
}

export interface ScopedExpression {
  readonly expression: Expression;
  /** The variables of the comprehensions around it. */
  readonly bound: readonly string[];
}

/** Lists the expressions of a statement with all their parts, outermost first. An update also reads its variable. */
export function listScopedExpressions(statement: Statement): ScopedExpression[] {
  const source = statement.kind === 'declaration' ? statement.variable : statement;
  if (source === undefined || !('value' in source) || source.value === null) return [];

  const roots = [...listAssignedPlaces(statement).flatMap(({ keys }) => keys), source.value];
  if (source.kind === 'assignment' && source.operator !== null)
    roots.unshift({ kind: 'name', name: source.name, at: source.at });

  // Breadth-first traversal, with `found` as the queue.
  const found = roots.map((expression): ScopedExpression => ({ expression, bound: [] }));
  for (const scoped of found) found.push(...listScopedOperands(scoped));
  return found;
}

export function listExpressions(statement: Statement): Expression[] {
  return listScopedExpressions(statement).map(({ expression }) => expression);
}

export function listCalls(statement: Statement): Call[] {
  return listExpressions(statement).filter((expression) => expression.kind === 'call');
}

/** Lists the names that a statement reads, without the variables of its comprehensions. */
export function listReadNames(statement: Statement): Identifier[] {
  return listScopedExpressions(statement).flatMap(({ expression, bound }) =>
    expression.kind === 'name' && !bound.includes(expression.name) ? expression : [],
  );
}

function listScopedOperands({ expression, bound: outer }: ScopedExpression): ScopedExpression[] {
  let bound = outer;
  const inScope = (operand: Expression): ScopedExpression => ({ expression: operand, bound });
  if (expression.kind !== 'comprehension') return listOperands(expression).map(inScope);

  const operands: ScopedExpression[] = [];
  for (const { target, source, conditions } of expression.clauses) {
    operands.push(inScope(source));
    bound = [...bound, ...listPlaces(target).map(({ name }) => name)];
    operands.push(...conditions.map(inScope));
  }
  return [...operands, ...expression.items.map(inScope)];
}

function listOperands(expression: Exclude<Expression, Comprehension>): readonly Expression[] {
  switch (expression.kind) {
    case 'field':
      return [expression.target];
    case 'element':
      return [expression.target, expression.key];
    case 'slice':
      return [expression.target, ...expression.bounds];
    case 'conditional':
      return [expression.condition, expression.ifTrue, expression.ifFalse];
    case 'chain':
      return [expression.left, ...expression.links.map(({ right }) => right)];
    case 'collection':
      return expression.items;
    case 'call':
      return expression.args;
    case 'not':
      return [expression.operand];
    case 'binary':
      return [expression.left, expression.right];
    case 'literal':
    case 'name':
      return [];
  }
}
