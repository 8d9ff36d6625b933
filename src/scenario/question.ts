import { parseSceneQuery, type Query, type QueryParseResult, requireKind } from './conditions/compile.ts';
import type { QueryProblem } from './conditions/syntax.ts';
import { formatJsonPath, type JsonPath } from './problem.ts';
import { getStops, isClaimChoice, type Scenario, type StopJson } from './types.ts';

/** The parsed question of a stop, to be evaluated when the question is resolved. */
export type ParsedQuestion =
  /** Multiple choice. For 'choice' the run determines the answer; for 'typed' the author has specified it. */
  | { readonly kind: 'choice'; readonly claims: readonly Query[] }
  | { readonly kind: 'typed'; readonly right: number }
  /** The answer is a log index. */
  | { readonly kind: 'index'; readonly index: Query }
  /** The answer is the set of servers for which the condition holds. */
  | { readonly kind: 'servers'; readonly holds: Query }
  /** An open-ended question for reflection or discussion. */
  | { readonly kind: 'open' };

/** An expression in a question that cannot be parsed. */
export interface QuestionParseError {
  readonly stopIndex: number;
  /** Its path within the stop, such as `choices[1].holds` or `tap.servers`. */
  readonly member: string;
  readonly source: string;
  readonly problem: QueryProblem;
}

/** Parses a stop's question. Null if the stop has none. */
export function parseQuestionOfStop(stop: StopJson, servers: number): ParsedQuestion | null {
  const parts = parseQuestionParts(stop, servers);
  if (parts === null) return null;
  const queries = parts.map(({ parsed, path }) => {
    if ('query' in parsed) return parsed.query;
    throw new Error(`Cannot parse ${formatJsonPath(path)}, although its stop has passed validation`);
  });
  const [first] = queries;
  if (stop.tap !== undefined && first !== undefined) {
    return 'index' in stop.tap ? { kind: 'index', index: first } : { kind: 'servers', holds: first };
  }
  if (first !== undefined) return { kind: 'choice', claims: queries };
  return stop.answer === undefined ? { kind: 'open' } : { kind: 'typed', right: stop.answer };
}

/** Lists the parse errors in a scenario's questions, with their locations. Call before opening the scenario. */
export function listQuestionParseErrors(scenario: Scenario, servers: number): QuestionParseError[] {
  return getStops(scenario).flatMap((json, stopIndex) =>
    (parseQuestionParts(json, servers) ?? []).flatMap(({ path, source, parsed }) =>
      'problem' in parsed ? [{ stopIndex, member: formatJsonPath(path), source, problem: parsed.problem }] : [],
    ),
  );
}

interface QuestionPart {
  /** Its path within the stop. */
  readonly path: JsonPath;
  readonly source: string;
  readonly parsed: QueryParseResult;
}

/** Parses each expression of a stop's question. Null if the stop has none. */
export function parseQuestionParts(stop: StopJson, servers: number): QuestionPart[] | null {
  if (stop.question === undefined) return null;
  const part = (path: JsonPath, source: string, kind: 'flag' | 'number', perServer = false): QuestionPart => ({
    path,
    source,
    parsed: parseQuestionQuery(source, servers, kind, perServer),
  });
  const { tap, choices = [] } = stop;
  if (tap !== undefined) {
    return 'index' in tap
      ? [part(['tap', 'index'], tap.index, 'number')]
      : [part(['tap', 'servers'], tap.servers, 'flag', true)];
  }
  return choices.flatMap((choice, index) =>
    isClaimChoice(choice) ? [part(['choices', index, 'holds'], choice.holds, 'flag')] : [],
  );
}

/**
 * Parses an expression of a question and checks its type. With `perServer`, a server's fields can be used unqualified.
 */
export function parseQuestionQuery(
  source: string,
  servers: number,
  wanted: 'flag' | 'number',
  perServer = false,
): QueryParseResult {
  return requireKind(parseSceneQuery(source, servers, perServer), source, wanted);
}
