import { type Block, listKept, listStatements } from '../language/lines.ts';
import { type CodeProblem, createProblem } from '../language/problems.ts';
import { fitsSignature, formatSignature } from '../language/signatures.ts';
import {
  type Call,
  type Expression,
  isAlternative,
  listAssignedPlaces,
  listCalls,
  listExpressions,
  listReadNames,
} from '../language/syntax.ts';
import type { Listing } from '../listing.ts';
import { PROVIDED_VALUES } from '../runtime/builtins.ts';
import { HANDLER_PARAMETERS, REPLY_SIGNATURES } from '../runtime/messages.ts';
import { listMissingNames } from '../state-names.ts';
import type { ProblemList } from './problem-list.ts';

/** Warnings about code that is valid, but most likely does not do what its author means. */

export function normalizeName(name: string): string {
  return name.replaceAll('_', '').toLowerCase();
}

export function listMissingNameWarnings(listing: Listing): CodeProblem[] {
  const start = { line: listKept(listing.blocks)[0]?.origin?.firstRow ?? 1, column: 1 };

  return listMissingNames({ listing }).map((name) => {
    const other = listing.variables.findLast(({ name: own, value }) => {
      const holdsRole = value.kind === 'name' && normalizeName(value.name) === 'follower';
      return normalizeName(own) === normalizeName(name) || (name === 'role' && (holdsRole || own === 'state'));
    });
    return other === undefined
      ? createProblem('missingName', { name }, start)
      : createProblem('otherName', { name, found: other.name }, other.at);
  });
}

function listCallsIn(block: Block): Call[] {
  return listStatements(block).flatMap(listCalls);
}

/** Warns of `def written(term):` or `def on_request_vote(…):` in place of a handler. */
export function warnOfMissedHandlers({ blocks, functions, handlers }: Listing, warnings: ProblemList): void {
  const called = new Set(
    listKept(blocks)
      .flatMap(listCallsIn)
      .map(({ name }) => name),
  );
  const unhandled = [...HANDLER_PARAMETERS.keys()].filter((name) => !handlers.has(name));

  for (const [name, { statement }] of functions) {
    if (called.has(name) || statement.kind !== 'function') continue;

    const event = normalizeName(name).replace(/^(?:on|handle)/, '');
    const handler = unhandled.find((each) => normalizeName(each) === event);
    if (handler !== undefined) warnings.report('notHandler', { name, handler }, statement.at);
  }
}

/** Warns of `for entry in log` and `log += entries`, which crash the server once they run. */
export function warnOfLogAsList({ blocks }: Listing, warnings: ProblemList): void {
  for (const statement of listKept(blocks).flatMap(listStatements)) {
    const lists = listExpressions(statement).flatMap(listOperandsUsedAsLists);
    if (statement.kind === 'for') lists.push(statement.value);
    if (statement.kind === 'assignment' && statement.operator !== null)
      lists.push({ kind: 'name', name: statement.name, at: statement.at });

    for (const list of lists)
      if (list.kind === 'name' && list.name === 'log') warnings.report('logAsList', {}, list.at);
  }
}

function listOperandsUsedAsLists(expression: Expression): readonly Expression[] {
  if (expression.kind === 'comprehension') return expression.clauses.map(({ source }) => source);
  if (expression.kind === 'binary' && expression.operator === '+') return [expression.left, expression.right];
  return expression.kind === 'call' && ['list', 'enumerate', 'reversed'].includes(expression.name)
    ? expression.args
    : [];
}

/** Warns of a `reply` that fits none of the requests whose handlers can reach it. */
export function warnOfWrongReplies(listing: Listing, warnings: ProblemList): void {
  if (listing.functions.has('reply')) return;

  const replies = [...REPLY_SIGNATURES].flatMap(([handler, signatures]) =>
    listReachableCalls(listing, handler)
      .filter(({ name }) => name === 'reply')
      .map((call) => ({ call, handler, signatures })),
  );
  const fitting = replies.filter(({ call, signatures }) => signatures.some((each) => fitsSignature(call, each)));
  const fittingCalls = new Set(fitting.map(({ call }) => call));

  for (const { call, handler, signatures } of replies) {
    if (fittingCalls.has(call)) continue;
    const signature = formatSignature('reply', signatures[0] ?? []);
    warnings.report(handler === 'AppendEntries' ? 'replyIndex' : 'replyFields', { handler, signature }, call.at);
  }
}

function listReachableCalls({ handlers, functions }: Listing, handler: string): Call[] {
  const calls: Call[] = [];

  // The loop also visits the functions that it adds.
  const reached = new Set([handlers.get(handler)]);
  for (const block of reached) {
    for (const call of block === undefined ? [] : listCallsIn(block)) {
      calls.push(call);
      reached.add(functions.get(call.name));
    }
  }
  return calls;
}

/** What is known about the paths to a line. */
interface Flow {
  /** The variables that hide a provided value on every path, and on at least one. */
  readonly always: readonly string[];
  readonly sometimes: readonly string[];
  /** If no path gets here, the keyword that ended the last one. */
  readonly exit: string | null;
}

function mergeFlows(one: Flow, other: Flow): Flow {
  const sometimes = [...new Set([one, other].flatMap((flow) => (flow.exit === 'return' ? [] : flow.sometimes)))];
  if (one.exit !== null) return { ...other, sometimes };
  if (other.exit !== null) return { ...one, sometimes };
  return { always: one.always.filter((name) => other.always.includes(name)), sometimes, exit: null };
}

/** Warns of lines that never run, and of a local variable such as `ok` that is a provided value where it is unassigned. */
export function warnOfPaths(definition: Block, assignedLocals: readonly string[], warnings: ProblemList): void {
  const hiding = assignedLocals.filter((name) => PROVIDED_VALUES.has(name));

  const runLine = (block: Block, { always, sometimes }: Flow): Flow => {
    const { statement } = block;
    const reads = listReadNames(statement);
    for (const { name, at } of reads) {
      if (sometimes.includes(name) && !always.includes(name)) warnings.report('maybeProvided', { name }, at);
    }

    // `peers = peers - answered` starts from the provided value on purpose.
    const assigned = listAssignedPlaces(statement)
      .map(({ name }) => name)
      .filter((name) => hiding.includes(name) && !always.includes(name) && !reads.some((read) => read.name === name));
    const exit = ['return', 'break', 'continue'].includes(statement.kind) ? statement.kind : null;
    return runBody(block, { always: [...always, ...assigned], sometimes: [...sometimes, ...assigned], exit });
  };

  const runBody = ({ body }: Block, start: Flow): Flow => {
    let flow = start;

    for (const branches of groupBranches(listKept(body))) {
      if (flow.exit !== null) {
        warnings.report('unreachable', { found: flow.exit }, { line: branches[0]?.origin?.firstRow ?? 1, column: 1 });
        break;
      }

      const ends = branches.map((branch) => runLine(branch, flow));
      const canBeSkipped = ['if', 'for', 'while'].includes(branches.at(-1)?.statement.kind ?? '');
      if (canBeSkipped) ends.push(flow);
      flow = ends.reduce(mergeFlows);
    }
    return flow;
  };

  runBody(definition, { always: [], sometimes: [], exit: null });
}

/** Groups each `if` with its `elif` and `else`. Any other line is a group of its own. */
export function groupBranches(blocks: readonly Block[]): Block[][] {
  const groups: Block[][] = [];
  for (const block of blocks) {
    if (isAlternative(block.statement)) groups.at(-1)?.push(block);
    else groups.push([block]);
  }
  return groups;
}
