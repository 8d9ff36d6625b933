import { parseCondition, type QueryParseResult } from '#scenario/conditions/compile.ts';
import type { QueryServers } from '#scenario/conditions/server-names.ts';

const CHANGES = /^(?:when\s+)?(.+?)\s+(?:changes|changed)\.?$/i;
const BECOMES = /^(?:when\s+)?(.+?)\s+becomes\s+(?:an?\s+|the\s+)?([\w-]+)\.?$/i;
const ANY_SERVER = /^(?:(?:a|any|some)\s+server|anyone|someone)$/i;

/** Returns the conditions that an English phrase may stand for, the likeliest first. */
function translatePhrase(phrase: string): string[] {
  const changing = CHANGES.exec(phrase)?.[1]?.replace(/['’]s\s+/, '.');
  if (changing !== undefined) return [`changed(${changing})`, `any(changed(${changing}))`];

  const [, subject, value = ''] = BECOMES.exec(phrase) ?? [];
  if (subject === undefined) return [];
  if (ANY_SERVER.test(subject)) return [`any(changed(role) && role == "${value}")`];
  return [`changed(${subject}.role) && ${subject}.role == "${value}"`, `${subject} == ${value}`];
}

/**
 * Parses what is typed as a breakpoint: a condition, or a phrase such as `S3.commitIndex changes` or `S3 becomes
 * leader`. The query's source is the condition that the phrase stands for.
 */
export function parseBreakpoint(source: string, servers?: QueryServers): QueryParseResult {
  const asCondition = parseCondition(source, servers);
  if ('query' in asCondition || asCondition.problem.type === 'tooLong') return asCondition;

  // The patterns would backtrack over a long run of spaces.
  const phrase = source.trim().replace(/\s+/g, ' ');
  const readings = translatePhrase(phrase).map((condition) => parseCondition(condition, servers));
  const reading = readings.find((each) => 'query' in each) ?? readings[0];
  if (reading === undefined) return asCondition;
  if ('query' in reading) return reading;

  // The problem's position is in the translation, which the user does not see.
  return { problem: { ...reading.problem, at: 0, length: source.length } };
}
