import type { Instruction, ScriptEdit } from '#analysis/questions/instructions.ts';
import type { ServerEdit } from '#engine/cluster/edit.ts';
import { expandCommandLabel, isValidKey, parseCommand, parseValue } from '#engine/cluster/parse-command.ts';
import { type Command, NO_OP } from '#raft/command.ts';
import { type ServerId, union } from '#raft/configuration.ts';
import type { Role } from '#raft/server.ts';
import { LIMITS } from '#scenario/schema/schema.ts';
import { ScriptError } from '../problems.ts';
import type { SourceLine } from '../source-line.ts';
import { findServer } from './vocabulary.ts';

/** Reads a line such as `set A.matchIndex[B] = 3`. The fields have the names that conditions use. */

const OPENING = /^(?:then,? +)?set +([\p{L}\p{N}_-]+)\.(?=\p{L})/iu;
const ASSIGNMENT = /^(\w+) *(?:\[([^\]]*)\](?:\.(\w+))? *)?(?::=|=(?!=)|to\b)(.*?)[.;,。]?$/;
const ROLES: readonly Role[] = ['follower', 'pre-candidate', 'candidate', 'leader'];
const NONE = /^(?:none|null|nobody)$/i;

/** For each field, what may follow it. */
const USAGES = {
  currentTerm: 'currentTerm = 2',
  votedFor: 'votedFor = none',
  role: 'role = candidate',
  leaderId: 'leaderId = none',
  commitIndex: 'commitIndex = 2',
  lastApplied: 'lastApplied = 2',
  votes: 'votes = {other}',
  nextIndex: 'nextIndex[{other}] = 3',
  matchIndex: 'matchIndex[{other}] = 3',
  log: 'log[2] = x=1 of term 2',
  machine: 'machine["x"] = 3',
} as const;
type Field = keyof typeof USAGES;
const FIELDS = Object.keys(USAGES) as Field[];

/** What follows a field: `[subscript].part = value`. */
interface Operands {
  readonly subscript: string | undefined;
  readonly part: string | undefined;
  readonly value: string;
}

export function isAssignment(text: string): boolean {
  return OPENING.test(text);
}

/** Throws a `ScriptError` that shows how the field is set. */
export function parseAssignment({ text, column }: SourceLine, names: readonly string[]): Instruction<'set'> {
  const [opening = '', name = ''] = OPENING.exec(text) ?? [];
  const resolve = (written: string): ServerId => {
    const server = findServer(names, unquote(written));
    if (server !== null) return server;
    const problem = { key: 'unknownServer', found: written, expected: names.join(' ') } as const;
    throw new ScriptError(problem, column + text.lastIndexOf(written));
  };
  const server = resolve(name);

  const rest = text.slice(opening.length);
  const found = /^[\p{L}\p{N}]*/u.exec(rest)?.[0] ?? '';
  const field = FIELDS.find((other) => other.toLowerCase() === found.toLowerCase());
  if (field === undefined)
    throw new ScriptError({ key: 'unknownField', found, expected: FIELDS.join(', ') }, column + opening.length);

  const [, , subscript, part, written = ''] = ASSIGNMENT.exec(rest) ?? [];
  const value = written.trim();
  const edit = value === '' ? null : parseEdit(field, { subscript: subscript?.trim(), part, value }, resolve);
  if (edit !== null) return { kind: 'set', server, edit };

  const tooLarge = rest.match(/\b\d+\b/g)?.find((digits) => Number(digits) > LIMITS.term);
  if (tooLarge !== undefined && field !== 'machine')
    throw new ScriptError(
      { key: 'numberTooLarge', found: tooLarge, expected: LIMITS.term },
      column + text.lastIndexOf(tooLarge),
    );

  const usage = USAGES[field].replace('{other}', names.find((_, index) => index + 1 !== server) ?? name);
  throw new ScriptError({ key: 'badAssignment', expected: `set ${name}.${usage}` }, column + opening.length);
}

function unquote(text: string): string {
  return text.replace(/^["'“‘](.*)["'”’]$/, '$1');
}

function parseNumber(text: string): number | null {
  return /^\d+$/.test(text) && Number(text) <= LIMITS.term ? Number(text) : null;
}

/** Returns null if the operands do not fit the field. */
function parseEdit(field: Field, operands: Operands, resolve: (name: string) => ServerId): ScriptEdit | null {
  const { subscript, part, value } = operands;
  if (field === 'log') return parseLogEdit(operands);
  if (part !== undefined) return null;
  if (field === 'machine') return parseMachineEdit(operands);

  const number = parseNumber(value);
  if (field === 'nextIndex' || field === 'matchIndex')
    return !subscript || number === null ? null : { field, of: resolve(subscript), value: number };
  if (subscript !== undefined) return null;

  switch (field) {
    case 'currentTerm':
    case 'commitIndex':
    case 'lastApplied':
      return number === null ? null : { field, value: number };
    case 'votedFor':
    case 'leaderId':
      return { field, value: NONE.test(value) ? null : resolve(value) };
    case 'role': {
      const role = ROLES.find((other) => other === unquote(value).toLowerCase());
      return role === undefined ? null : { field, value: role };
    }
    case 'votes': {
      const voters = NONE.test(value) ? [] : value.split(/[\s,[\]]+/).filter((word) => word !== '' && word !== 'and');
      return { field, value: union([], [...new Set(voters.map(resolve))]) };
    }
  }
}

function parseMachineEdit({ subscript = '', value: written }: Operands): ServerEdit | null {
  const key = unquote(subscript);
  if (!isValidKey(key)) return null;
  if (NONE.test(written)) return { field: 'contents', key, value: null };

  const value = parseValue(unquote(written));
  return value === null ? null : { field: 'contents', key, value };
}

function parseLogEdit({ subscript = '', part, value }: Operands): ScriptEdit | null {
  const index = parseNumber(subscript);
  if (index === null) return null;
  if (part === undefined && NONE.test(value)) return { field: 'log', index, value: null };

  // As in a starting log, a term alone is an entry without a command.
  const term = parseNumber(value);
  if (term === 0) return null;
  if (term !== null && part === undefined) return { field: 'entry', index, term, command: NO_OP };
  if (term !== null) return part === 'term' ? { field: 'entry', index, term, command: null } : null;
  if (part !== undefined && part !== 'command') return null;

  const [, written = '', writtenTerm] = /^(.*?)(?: +(?:of|from|in) +term +([1-9]\d*))?$/i.exec(value) ?? [];
  const command = parseEntryCommand(unquote(written));
  if (command === null || Number(writtenTerm) > LIMITS.term) return null;
  return { field: 'entry', index, term: writtenTerm === undefined ? null : Number(writtenTerm), command };
}

/** Reads `x=1`, `x+1` or a name as lines do, and any command as a scenario writes it. */
function parseEntryCommand(text: string): Command | null {
  const spellings = [text, `run ${text}`, expandCommandLabel(text)];
  for (const spelling of spellings) {
    const command = parseCommand(spelling);
    if (command.ok) return command.value;
  }
  return null;
}
