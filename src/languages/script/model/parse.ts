import type { Clause } from '#analysis/questions/instructions.ts';
import type { Line } from '#languages/driver/model/play.ts';
import { parseCondition } from '#scenario/conditions/compile.ts';
import { listOperands } from '#scenario/conditions/operands.ts';
import { MAX_PROBLEMS } from '#scenario/problem.ts';
import { LIMITS } from '#scenario/schema/schema.ts';
import { explainUnreadLine } from './correction.ts';
import { isAssignment, parseAssignment } from './grammar/assignment.ts';
import { readClauses } from './grammar/clauses.ts';
import { qualifyClauses } from './grammar/qualifiers.ts';
import { tokenize } from './grammar/tokens.ts';
import { expandNumber } from './grammar/vocabulary.ts';
import { ScriptError, type ScriptProblem } from './problems.ts';
import type { SourceLine } from './source-line.ts';

export interface ParsedLine extends SourceLine {
  readonly clauses: Line;
}

/** Calls `read` for each line, and adds the mistakes that it throws to `problems`. */
export function readEachLine<Source extends SourceLine, Value>(
  lines: readonly Source[],
  problems: ScriptProblem[],
  read: (line: Source) => Value,
): Value[] {
  const values: Value[] = [];
  for (const line of lines) {
    if (problems.length >= MAX_PROBLEMS) break;
    try {
      if (line.text.length > LIMITS.scriptLineLength)
        throw new ScriptError({ key: 'lineTooLong', expected: LIMITS.scriptLineLength });
      values.push(read(line));
    } catch (error) {
      if (!(error instanceof ScriptError)) throw error;
      problems.push(error.locate(line));
    }
  }
  return values;
}

/** Parses a line that is played, as opposed to one of the setup. Throws a `ScriptError` unless it has one reading. */
export function parseLine(source: SourceLine, names: readonly string[]): ParsedLine {
  if (isAssignment(source.text)) {
    const instructions = [parseAssignment(source, names)];
    return { ...source, clauses: [{ instructions, mood: 'statement', isAttempt: false }] };
  }

  const line = tokenize(source);
  const { readings, ...progress } = readClauses(line.tokens, names);
  const [reading] = readings;
  if (readings.length > 1) throw new ScriptError({ key: 'ambiguous' });
  if (reading !== undefined) return { ...source, clauses: qualifyClauses(reading, line) };

  const keyword = /^(?:then,? +)?(?:expect|assert|check)\b:? *(?:that +)?/i.exec(source.text)?.[0];
  if (keyword === undefined) throw explainUnreadLine(source, progress, names);

  const condition = source.text.slice(keyword.length);
  return { ...source, clauses: [parseExpectation(condition, source.column + keyword.length, names.map(expandNumber))] };
}

function parseExpectation(written: string, column: number, names: readonly string[]): Clause {
  const respell = (word: string): string => names.find((name) => name.toLowerCase() === word.toLowerCase()) ?? word;
  const text = written.replace(/\.$/, '').replace(/["'“‘][^"'”’]*["'”’]|\.?\w+/g, respell);

  const parsed = parseCondition(text, names);
  if ('problem' in parsed) throw new ScriptError({ key: 'query', problem: parsed.problem }, column + parsed.problem.at);
  const { usesEvents, usesViolations, usesChanges } = parsed.query;
  if (usesEvents || usesViolations || usesChanges) throw new ScriptError({ key: 'aboutEvents' }, column);

  const operands = listOperands(parsed.query, names);
  return { instructions: [{ kind: 'expect', condition: parsed.query, operands }], mood: 'statement', isAttempt: false };
}
