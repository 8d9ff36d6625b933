import { type Block, listKept, listStatements } from '../language/lines.ts';
import type { ProblemKind } from '../language/problems.ts';
import {
  type AssignmentTarget,
  type Expression,
  listAssignedPlaces,
  listExpressions,
  type Place,
  type Statement,
} from '../language/syntax.ts';
import type { Listing } from '../listing.ts';
import type { ProblemList } from './problem-list.ts';

/** Warnings about values that other implementations of Raft use, and that crash a server here. */

const ROLES = ['follower', 'preCandidate', 'candidate', 'leader'];
const COUNTERS = ['currentTerm', 'commitIndex', 'lastApplied'];

interface AssignedValue {
  readonly place: Place;
  readonly value: Expression;
}

export function warnOfStateValues(listing: Listing, warnings: ProblemList): void {
  const constants = findNumericConstants(listing);

  for (const block of listKept(listing.blocks)) {
    const { statement: header } = block;
    const parameters = 'parameters' in header ? header.parameters : [];

    for (const statement of [header, ...listStatements(block)]) {
      const values = listAssignedValues(statement).filter(({ place }) => !parameters.includes(place.name));
      for (const { place, value } of values) {
        const isParameter = value.kind === 'name' && parameters.includes(value.name);
        const kind = isParameter ? null : findValueProblem(place.name, evaluateNumber(value, constants));
        if (kind !== null) warnings.report(kind, { name: place.name }, place.at);
      }

      warnOfHiddenRoles(listing, block, listRoleOperands(statement), warnings);
    }
  }

  warnOfRepeatedLists(listing.blocks, warnings);
}

function findValueProblem(name: string, number: number | null): ProblemKind | null {
  if (number === null) return null;
  if (name === 'role') return 'numericRole';
  if (name === 'votedFor') return 'numericVote';
  return COUNTERS.includes(name) && number < 0 ? 'negativeCounter' : null;
}

/** Lists the values that a statement gives to whole variables. */
function listAssignedValues(statement: Statement): AssignedValue[] {
  const match = (target: AssignmentTarget, value: Expression | undefined): AssignedValue[] => {
    if (value === undefined) return [];
    if (!('parts' in target)) return target.keys.length === 0 ? [{ place: target, value }] : [];
    return value.kind === 'collection' ? target.parts.flatMap((part, index) => match(part, value.items[index])) : [];
  };

  const source = statement.kind === 'declaration' ? statement.variable : statement;
  if (source?.kind === 'unpacking') return match(source.target, source.value);
  return source?.kind === 'assignment' && source.operator === null ? match(source, source.value) : [];
}

/** Finds the variables that are declared with a number and never assigned, such as `NOBODY = -1`. */
function findNumericConstants({ blocks, variables }: Listing): ReadonlyMap<string, number> {
  const places = listKept(blocks).flatMap(listStatements).flatMap(listAssignedPlaces);
  const assigned = new Set(places.map(({ name }) => name));

  const constants = new Map<string, number>();
  for (const { name, keys, value } of variables) {
    const number = evaluateNumber(value, constants);
    if (number !== null && keys.length === 0 && !assigned.has(name)) constants.set(name, number);
  }
  return constants;
}

/** Null unless the expression is a number that is known before the run. `-1` is parsed as `0 - 1`. */
function evaluateNumber(expression: Expression, constants: ReadonlyMap<string, number>): number | null {
  if (expression.kind === 'literal') return typeof expression.value === 'number' ? expression.value : null;
  if (expression.kind === 'name') return constants.get(expression.name) ?? null;
  if (expression.kind !== 'binary' || expression.operator !== '-') return null;

  const left = evaluateNumber(expression.left, constants);
  const right = evaluateNumber(expression.right, constants);
  return left === null || right === null ? null : left - right;
}

/** Lists what a statement assigns to `role` or compares it with. */
function listRoleOperands(statement: Statement): Expression[] {
  const operands = listAssignedValues(statement).flatMap(({ place, value }) => (place.name === 'role' ? value : []));

  for (const expression of listExpressions(statement)) {
    if (expression.kind !== 'binary' || !['==', '!=', 'in', 'not in'].includes(expression.operator)) continue;

    const sides = [expression.left, expression.right];
    if (sides.some((side) => side.kind === 'name' && side.name === 'role'))
      operands.push(...sides.flatMap((side) => (side.kind === 'collection' ? side.items : side)));
  }
  return operands;
}

/** Warns of a variable or parameter such as `leader`, if the role of that name is needed where it is visible. */
function warnOfHiddenRoles(
  { variables }: Listing,
  { statement: header }: Block,
  operands: readonly Expression[],
  warnings: ProblemList,
): void {
  for (const operand of operands) {
    if (operand.kind !== 'name' || !ROLES.includes(operand.name)) continue;

    const { name } = operand;
    const isParameter = 'parameters' in header && header.parameters.includes(name);
    const declaration = isParameter ? header : variables.find((variable) => variable.name === name);
    if (declaration !== undefined) warnings.report('hidesRole', { name }, declaration.at);
  }
}

/** Warns of `[0] * len(peers)`. */
function warnOfRepeatedLists(blocks: readonly Block[], warnings: ProblemList): void {
  const isList = (operand: Expression): boolean => operand.kind === 'collection' && operand.type === 'list';
  const isRepetition = (expression: Expression): boolean =>
    expression.kind === 'binary' && expression.operator === '*' && [expression.left, expression.right].some(isList);

  for (const { statement, origin, body } of listKept(blocks)) {
    const at = listAssignedValues(statement)[0]?.place.at ?? { line: origin?.firstRow ?? 1, column: 1 };
    if (listExpressions(statement).some(isRepetition))
      warnings.report('repeatedList', { table: '{peer: 0 for peer in peers}', list: '[0 for i in range(n)]' }, at);

    warnOfRepeatedLists(body, warnings);
  }
}
