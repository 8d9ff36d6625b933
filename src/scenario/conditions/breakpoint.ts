import { expandCommandLabel, parseOperation } from '#engine/cluster/parse-command.ts';
import { parseCondition, type QueryParseResult } from './compile.ts';
import { eventHasField } from './fields.ts';
import type { QueryServers } from './server-names.ts';
import { parseQuerySyntax, type QueryNode } from './syntax.ts';

const CHANGES = /^(?:when )?(.+?) (?:changes|changed)$/i;
const BECOMES = /^(?:when )?(.+?) becomes (?:an? |the )?["'“‘]?([\w-]+)["'”’]?$/i;
const IS_COMMITTED = /^(?:when )?["'“‘]?([^"'“”‘’]+?)["'”’]? (?:is|gets|becomes) (?:committed|applied)$/i;
const HAS_FAULT = /^(?:when )?(.+?) (crashes|restarts|freezes)$/i;
const ANY_SERVER = /^(?:(?:a|any|some) server|anyone|someone)$/i;
const FINAL_STOP = / ?[.。]$/;

/** The field that each fault or repair changes, and its value afterwards. */
const FAULT_CHANGES: Readonly<Record<string, readonly [field: string, value: boolean]>> = {
  crashes: ['up', false],
  restarts: ['up', true],
  freezes: ['paused', true],
};

/** Turns words such as `S3's commit index` or `the term` into a field of the condition language. */
function translateField(words: string): string {
  return words
    .replace(/^(?:the|(?:a|any|some) server['’]s) /i, '')
    .replace(/['’]s /, '.')
    .replace(
      /([a-z]) (?=(?:index|term|applied|for|log)\b)(.)/gi,
      (_, last: string, first: string) => last + first.toUpperCase(),
    )
    .replace(/^(\w+) (?=\w+$)/, '$1.')
    .replace(/^(\w+\.)?term$/i, '$1currentTerm');
}

/** Returns the conditions that an English phrase may stand for, the likeliest first. */
function translatePhrase(phrase: string): string[] {
  // A server applies an entry in the step in which it commits it, so the first match is the commit.
  const committed = IS_COMMITTED.exec(phrase.normalize('NFKC'))?.[1];
  if (committed !== undefined) {
    const index = /^(?:entry|index) (\d+)$/i.exec(committed)?.[1];
    if (index !== undefined) return [`max(commitIndex) >= ${index}`];
    const label = committed.replace(/ ?([=+-]) ?/, '$1');
    if (parseOperation(expandCommandLabel(label)).ok) return [`event.type == "Applied" && event.command == "${label}"`];
  }

  const [, server, verb = ''] = HAS_FAULT.exec(phrase) ?? [];
  const fault = FAULT_CHANGES[verb.toLowerCase()];
  if (server !== undefined && fault !== undefined) {
    const [name, value] = fault;
    const isAny = ANY_SERVER.test(server);
    const field = isAny ? name : `${server}.${name}`;
    const condition = `changed(${field}) && ${value ? '' : '!'}${field}`;
    return [isAny ? `any(${condition})` : condition];
  }

  const changing = CHANGES.exec(phrase)?.[1];
  if (changing !== undefined) {
    const field = translateField(changing);
    return [`changed(${field})`, `any(changed(${field}))`];
  }

  const [, subject, value = ''] = BECOMES.exec(phrase) ?? [];
  if (subject === undefined) return [];
  if (ANY_SERVER.test(subject)) return [`any(changed(role) && role == "${value}")`];

  const field = translateField(subject);
  const asRole = `changed(${field}.role) && ${field}.role == "${value}"`;
  const asValue = [`${field} == ${value}`, `${field} == "${value}"`, `any(changed(${field}) && ${field} == ${value})`];
  return field.includes('.') || /^\d/.test(value) ? asValue : [asRole, ...asValue];
}

/**
 * Parses what is typed as a breakpoint: a condition, or a phrase such as `S3.commitIndex changes` or `S3 becomes
 * leader`. The query's source is the condition that the phrase stands for, and its `phrase` is what was typed.
 */
export function parseBreakpoint(source: string, servers?: QueryServers): QueryParseResult {
  const asCondition = parseCondition(source, servers);
  if ('query' in asCondition || asCondition.problem.type === 'tooLong') return asCondition;

  const phrase = source.trim().replace(/\s+/g, ' ').replace(FINAL_STOP, '');
  const withoutStop = parseCondition(phrase, servers);
  if ('query' in withoutStop) return withoutStop;

  const readings = translatePhrase(phrase).map((condition) => parseCondition(condition, servers));
  const reading = readings.find((each) => 'query' in each) ?? readings[0];
  if (reading === undefined) return asCondition;
  if ('query' in reading) return { query: { ...reading.query, phrase: source.trim() } };

  // The problem's position is in the translation, which the user does not see.
  return { problem: { ...reading.problem, at: 0, length: source.length } };
}

/** Finds a field that a valid condition compares, although the type of event that it asks for has no such field. */
export function findMissingEventField(source: string): { readonly type: string; readonly field: string } | null {
  const terms = listConjuncts(parseQuerySyntax(source).node).map((node) =>
    node.type === 'compare' ? { sign: node.sign, sides: [node.left, node.right] } : { sign: null, sides: [node] },
  );

  const typeTerm = terms.find(({ sign, sides }) => sign === '==' && sides.map(getEventField).includes('type'));
  const [type] = typeTerm?.sides.flatMap((side) => (side.type === 'literal' ? [side.value] : [])) ?? [];
  if (typeof type !== 'string') return null;

  const fields = terms.flatMap(({ sides }) => sides.flatMap((side) => getEventField(side) ?? []));
  const field = fields.find((name) => !eventHasField(type, name));
  return field === undefined ? null : { type, field };
}

function listConjuncts(node: QueryNode): QueryNode[] {
  return node.type === 'both' ? [...listConjuncts(node.left), ...listConjuncts(node.right)] : [node];
}

function getEventField(node: QueryNode): string | null {
  return node.type === 'field' && node.of.type === 'name' && node.of.name === 'event' ? node.name : null;
}
