import type { Position } from './problems.ts';

export type Comparison = '==' | '!=' | '<' | '<=' | '>' | '>=' | 'in' | 'not in';
export type Arithmetic = '+' | '-' | '*' | '/' | '//' | '%';
export type Operator = 'and' | 'or' | Comparison | Arithmetic;

/** A name where it stands. That of a provided object's member includes the object, as in `disk.write`. */
export interface Identifier {
  readonly name: string;
  readonly at: Position;
}

export interface Call extends Identifier {
  readonly kind: 'call';
  readonly args: readonly Expression[];
}

export type Expression =
  | { readonly kind: 'literal'; readonly value: number | boolean | null }
  | ({ readonly kind: 'name' } & Identifier)
  | ({ readonly kind: 'field'; readonly target: Expression } & Identifier)
  | { readonly kind: 'element'; readonly target: Expression; readonly key: Expression }
  | { readonly kind: 'list'; readonly items: readonly Expression[] }
  | { readonly kind: 'emptyTable' }
  | Call
  | { readonly kind: 'not'; readonly operand: Expression }
  | { readonly kind: 'binary'; readonly operator: Operator; readonly left: Expression; readonly right: Expression };

export const SECTIONS = ['persistent', 'volatile', 'provided'] as const;
export type Section = (typeof SECTIONS)[number];

export interface Assignment extends Identifier {
  readonly kind: 'assignment';
  readonly key: Expression | null;
  readonly value: Expression;
  /** Whether Python would change the value in place, so that other names for it would see the change. */
  readonly isInPlace: boolean;
}

export interface Definition extends Identifier {
  readonly kind: 'handler' | 'function';
  readonly parameters: readonly string[];
}

/** The first line of a `declare` block, or one of the lines in it. */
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
  | ({ readonly kind: 'for'; readonly value: Expression } & Identifier)
  | { readonly kind: 'return'; readonly value: Expression | null }
  | { readonly kind: 'else' | 'break' | 'continue' | 'pass' };

/** Whether a statement is an `elif` or an `else`. */
export function isAlternative(statement: Statement): boolean {
  return statement.kind === 'else' || (statement.kind === 'if' && statement.isElif);
}

/** Lists the expressions of a statement with all their parts, outermost first. */
export function listExpressions(statement: Statement): Expression[] {
  const source = statement.kind === 'declaration' ? statement.variable : statement;
  if (source === undefined || !('value' in source) || source.value === null) return [];

  const found = [source.value];
  if (statement.kind === 'assignment' && statement.key !== null) found.unshift(statement.key);

  // Breadth-first traversal, with `found` as the queue.
  for (const expression of found) found.push(...listOperands(expression));
  return found;
}

function listOperands(expression: Expression): readonly Expression[] {
  switch (expression.kind) {
    case 'field':
      return [expression.target];
    case 'element':
      return [expression.target, expression.key];
    case 'list':
      return expression.items;
    case 'call':
      return expression.args;
    case 'not':
      return [expression.operand];
    case 'binary':
      return [expression.left, expression.right];
    case 'literal':
    case 'name':
    case 'emptyTable':
      return [];
  }
}
