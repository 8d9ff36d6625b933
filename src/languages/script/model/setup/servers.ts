import { formatAddress } from '#engine/cluster/names.ts';
import { LIMITS } from '#scenario/schema/schema.ts';
import { listAddedServers, listAskedServers } from '../added-servers.ts';
import { parseCount } from '../grammar/tokens.ts';
import { expandNumber, findServer, isKeyword } from '../grammar/vocabulary.ts';
import { readEachLine } from '../parse.ts';
import { ScriptError, type ScriptProblem } from '../problems.ts';
import type { SourceLine } from '../source-line.ts';
import { isMentioned, requireServerLine } from './headings.ts';
import { findColumn, type SetupLine, SYMBOLIC_NAME, splitItems } from './lines.ts';

export interface ScriptServers {
  /** By server number: the members, and then those that a line adds. */
  readonly names: readonly string[];
  /** The same for the parser. Only after `servers: 1 2 3` are they bare numbers, which could otherwise be counts. */
  readonly writtenNames: readonly string[];
  readonly memberCount: number;
}

const DEFAULT_NAMES = ['S1', 'S2', 'S3'];
const NAME = /^\p{L}[\p{L}\p{N}_]*(?:-[\p{L}\p{N}_]+)*$/u;
const MAX_NAME_LENGTH = 16;
const NUMBERED = /^s[1-9]$/i;

function addName(names: string[], found: string, line: SourceLine): void {
  const word = found.toLowerCase();
  const column = findColumn(line, found);
  if (isKeyword(word) && word !== 'leader') throw new ScriptError({ key: 'keywordName', found }, column);
  if (found === '0') throw new ScriptError({ key: 'serverZero' }, column);

  const isValid = found.length <= MAX_NAME_LENGTH && NAME.test(found) && !/^c[1-9]$/.test(word);
  if (!isValid) throw new ScriptError({ key: 'badName', found }, column);
  if (names.some((name) => name.toLowerCase() === word)) throw new ScriptError({ key: 'twice', found }, column);
  if (names.length === LIMITS.servers) throw new ScriptError({ key: 'serverCount' }, column);
  names.push(NUMBERED.test(found) ? found.toUpperCase() : found);
}

/** Expands "A-E" and "n1 to n5". */
function expandRange(value: string): string[] | null {
  const [, prefix = '', first, last] = /^(\w*?)(\w) *(?:-|–|\.{2,3}| to ) *\1(\w)$/i.exec(value) ?? [];
  if (first === undefined || last === undefined || (prefix === '' && /\d/.test(first))) return null;

  const length = last.charCodeAt(0) - first.charCodeAt(0) + 1;
  if (length < 1 || length > LIMITS.servers) throw new ScriptError({ key: 'serverCount' });
  return Array.from({ length }, (_, offset) => prefix + String.fromCharCode(first.charCodeAt(0) + offset));
}

/** Words that describe the cluster, and would otherwise each become a server. */
const DESCRIPTIONS = /^(?:through|thru|etc\.?|machines|replicas|total|two|three|four|five|six|seven|eight|nine)$/i;

/** In "3 (A, B, C)", the number is not a fourth server. */
function removeCount(items: readonly string[]): readonly string[] {
  const [first = '', ...rest] = items;
  const count = parseCount(first.toLowerCase());
  const isCounted = count !== null && rest.length > 0 && rest.every((item) => !/^\d$/.test(item));
  const names = isCounted ? rest : items;

  const isDescribed = names.length > 1 && !names.includes('one') && names.some((name) => DESCRIPTIONS.test(name));
  if (isDescribed || (isCounted && count !== rest.length)) throw new ScriptError({ key: 'serverCount' });
  return names;
}

function parseServerCount(value: string): number | null {
  if (/^\d*$/.test(value)) return Number(value);
  return value === 'one' ? 1 : parseCount(value);
}

function listDeclaredNames(line: SetupLine, others: readonly SourceLine[]): string[] {
  const value = line.value.trim();
  const count = parseServerCount(value.toLowerCase());
  const items = expandRange(value) ?? removeCount(splitItems(value));
  const length = count ?? items.length;
  if (length < 1 || length > LIMITS.servers) throw new ScriptError({ key: 'serverCount' });
  if (count !== null) return Array.from({ length }, (_, index) => formatAddress(index + 1));

  // A single word that no line uses is more likely a misspelt number than a name.
  const [first = ''] = items;
  if (length === 1 && !SYMBOLIC_NAME.test(first) && others.length > 0 && !isMentioned(first, others))
    throw new ScriptError({ key: 'serverCount' }, findColumn(line, first));
  return items.map(expandNumber);
}

/** Gives S3 the third place, and the other names the remaining places in order. */
function arrange(names: readonly string[]): string[] {
  const others = names.filter((name) => !NUMBERED.test(name));
  return names.map((_, index) => {
    const expected = formatAddress(index + 1);
    const name = names.includes(expected) ? expected : others.shift();
    if (name === undefined) throw new ScriptError({ key: 'missingServer', expected });
    return name;
  });
}

/** If a script has only the default servers and uses one such as S5, advises the count that covers all its lines. */
export function adviseServerCount(
  problem: ScriptProblem,
  setup: readonly SetupLine[],
  instructions: readonly SourceLine[],
): ScriptProblem {
  if (problem.key !== 'unknownServer' || !/^s[4-9]\b/i.test(String(problem.found))) return problem;
  if (setup.some(({ kind }) => kind === 'servers' || kind === 'log')) return problem;
  // A server that a line adds must not be a member from the start.
  if (instructions.some(({ text }) => listAddedServers(text).length + listAskedServers(text).length > 0))
    return problem;

  const mentions = [...setup, ...instructions].flatMap(({ text }) => text.match(/\bs[4-9]\b/gi) ?? []);
  const numbers = [String(problem.found), ...mentions].map((name) => Number(name[1]));
  return { ...problem, key: 'undeclaredServer', expected: Math.max(...numbers) };
}

export function readServers(
  setup: readonly SetupLine[],
  instructions: readonly SourceLine[],
  problems: ScriptProblem[],
): ScriptServers {
  const declaration = setup.find(({ kind }) => kind === 'servers');
  let sources = setup.filter(({ kind }) => kind === 'log');
  if (declaration !== undefined) sources = [declaration];

  let names: string[] = [];
  if (sources.length === 0) names.push(...DEFAULT_NAMES);
  readEachLine(sources, problems, (line) => {
    const others = [...setup, ...instructions].filter((other) => other !== line);
    if (line === declaration) {
      for (const name of listDeclaredNames(line, others)) addName(names, name, line);
    } else {
      requireServerLine(line, sources, others);
      addName(names, line.name, line);
    }
    if (line === sources.at(-1) && problems.length === 0) names = arrange(names);
  });

  const memberCount = names.length;
  const addNewNames = (line: SourceLine, added: readonly string[]): void => {
    for (const name of added) {
      if (findServer(names, name) !== null) continue;
      if (name.toLowerCase() === 'leader') throw new ScriptError({ key: 'keywordName', found: name });
      const looksLikeEntry = /^[xyz]$/.test(name) && !names.some((other) => /^[u-z]$/i.test(other));
      if (looksLikeEntry) throw new ScriptError({ key: 'addsEntry', found: name }, findColumn(line, name));

      addName(names, name, line);
      names = arrange(names);
    }
  };
  readEachLine(instructions, problems, (line) => addNewNames(line, listAddedServers(line.text)));
  // These come last, so that a question does not renumber the servers that later lines add.
  readEachLine(instructions, problems, (line) => addNewNames(line, listAskedServers(line.text)));

  const items = splitItems(declaration?.value ?? '');
  const isNumeric = items.length > 1 && items.every((item) => expandNumber(item) !== item);
  const writtenNames = names.map((name) => (isNumeric && NUMBERED.test(name) ? name.slice(1) : name));
  return { names, writtenNames, memberCount };
}
