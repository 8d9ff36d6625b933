import { parseSceneQuery, type Query, type QueryParseResult } from '../query/compile.ts';
import type { QueryProblem } from '../query/syntax.ts';
import { isClaimChoice, type Scenario, type StopJson } from '../scenario/types.ts';

/** What a beat asks, read: what is to be found out when it is resolved. */
export type ParsedQuestion =
  /** Which choice holds; one that no run decides is typed in. */
  | { readonly kind: 'choice'; readonly claims: readonly Query[] }
  | { readonly kind: 'typed'; readonly right: number }
  /** Which index of the log. */
  | { readonly kind: 'index'; readonly index: Query }
  /** Which servers: the condition is about each. */
  | { readonly kind: 'servers'; readonly holds: Query }
  /** Something to think or talk about. */
  | { readonly kind: 'open' };

/** A condition or value of a question that cannot be read. */
export interface QuestionParseError {
  readonly beat: number;
  /** Of the beat: `choices[1].holds`, `tap.servers`. */
  readonly member: string;
  readonly source: string;
  readonly problem: QueryProblem;
}

/** Null for a beat that asks nothing. */
export function parseQuestionOfStop(beat: StopJson, servers: number): ParsedQuestion | null {
  const parts = parseQueries(beat, servers);
  if (parts === null) return null;
  const queries = parts.map(({ parsed, member }) => {
    if ('query' in parsed) return parsed.query;
    throw new Error(`${member} of a beat that was accepted can be read`);
  });
  const [first] = queries;
  if (beat.tap !== undefined && first !== undefined) {
    return 'index' in beat.tap ? { kind: 'index', index: first } : { kind: 'servers', holds: first };
  }
  if (first !== undefined) return { kind: 'choice', claims: queries };
  return beat.answer === undefined ? { kind: 'open' } : { kind: 'typed', right: beat.answer };
}

/** What cannot be read in the questions of a scenario, each with its place: to be asked before it is opened. */
export function listQuestionParseErrors(scenario: Scenario, servers: number): QuestionParseError[] {
  return (scenario.beats ?? []).flatMap((json, beat) =>
    (parseQueries(json, servers) ?? []).flatMap(({ member, source, parsed }) =>
      'problem' in parsed ? [{ beat, member, source, problem: parsed.problem }] : [],
    ),
  );
}

interface QuestionPart {
  readonly member: string;
  readonly source: string;
  readonly parsed: QueryParseResult;
}

function parseQueries(beat: StopJson, servers: number): QuestionPart[] | null {
  if (beat.question === undefined) return null;
  const part = (member: string, source: string, kind: 'flag' | 'number', perServer = false): QuestionPart => ({
    member,
    source,
    parsed: parseQuestionQuery(source, servers, kind, perServer),
  });
  const { tap, choices = [] } = beat;
  if (tap !== undefined) {
    return 'index' in tap ? [part('tap.index', tap.index, 'number')] : [part('tap.servers', tap.servers, 'flag', true)];
  }
  return choices.flatMap((choice, index) =>
    isClaimChoice(choice) ? [part(`choices[${index}].holds`, choice.holds, 'flag')] : [],
  );
}

/** What a question asks of the run. `perServer`: of each server, whose fields stand bare. */
export function parseQuestionQuery(
  source: string,
  servers: number,
  wanted: 'flag' | 'number',
  perServer = false,
): QueryParseResult {
  const parsed = parseSceneQuery(source, servers, perServer);
  if ('problem' in parsed || parsed.query.kind === wanted || parsed.query.kind === 'any') return parsed;
  return { problem: { type: 'wrongKind', wanted, found: parsed.query.kind, at: 0, length: source.length } };
}
