import type { InstructionKind } from '#analysis/questions/instructions.ts';
import { changesRun } from '#languages/driver/model/procedures/actions.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { Captures } from './captures.ts';
import type { Reading } from './entry-syntax.ts';
import type { Form } from './line-definition.ts';
import { ClauseMatcher } from './matcher.ts';
import { parseCount, type Token } from './tokens.ts';
import { SPELLINGS } from './vocabulary.ts';

/** The tokens from `start` to before `end`, read as one form of the table of lines. */
export interface MatchedClause {
  readonly kind: InstructionKind;
  readonly form: Form;
  readonly captures: Captures;
  readonly repetitions: number;
  readonly start: number;
  readonly end: number;
}

/** How far a spelling has got before it failed or ended. */
export interface PartialMatch {
  readonly kind: InstructionKind;
  readonly start: number;
  readonly end: number;
  readonly isComplete: boolean;
}

interface LineReadings {
  /** Two mean that the line is ambiguous. Further ones are left out. */
  readonly readings: readonly (readonly MatchedClause[])[];
  /** The position of the first token that was not understood. */
  readonly furthest: number;
  /** The spellings that have got that far. */
  readonly bestMatches: readonly PartialMatch[];
}

const SEPARATORS = [',', ';', '.', '?', 'and', 'then', 'but', 'so', 'next'];
const MODALS = ['can', 'could', 'will', 'would', 'does', 'do'];

/** Reads "twice" or "3 times" behind a clause that can be repeated. */
function readRepetitions(tokens: readonly Token[], start: number, { isRepeatable }: Form): Reading<number> {
  const once = { value: 1, end: start };
  if (isRepeatable !== true) return once;

  const word = tokens[start]?.word ?? '';
  if (word === 'twice') return { value: 2, end: start + 1 };
  const count = parseCount(word);
  return count !== null && tokens[start + 1]?.word === 'times' ? { value: count, end: start + 2 } : once;
}

/** In "A starts an election and fails" nobody crashes, and in "A replicates x, but it is lost" the message is lost. */
function refersToPreviousClause(tokens: readonly Token[], start: number, kind: InstructionKind): boolean {
  const stems = tokens[start]?.stems ?? [];
  return (kind === 'crash' && stems.includes('fail')) || (kind === 'isLost' && start > 0 && stems.includes('it'));
}

/** Whether the line is a single sentence that begins like "can A …". */
function asksForTrial(tokens: readonly Token[]): boolean {
  return MODALS.includes(tokens[0]?.word ?? '') && !tokens.slice(0, -1).some(({ word }) => /^[?.;]$/.test(word));
}

/** Two readings are the same if they have the same key. */
function getMeaningKey(clauses: readonly MatchedClause[]): string {
  return JSON.stringify(
    clauses.map(({ form, captures, repetitions }) => [
      form.toInstructions(captures),
      captures.mood,
      captures.isAttempt,
      repetitions,
    ]),
  );
}

/** If a server is called "anyway", then "A replicates to B anyway" has two recipients. */
function preferNames(readings: MatchedClause[][]): MatchedClause[][] {
  const withNames = readings.filter((clauses) => clauses.every(({ captures }) => !captures.shadowsName));
  return withNames.length > 0 ? withNames : readings;
}

/** Reads a line as one or more clauses, such as "A appends x=1 and crashes". Every token must be accounted for. */
export function readClauses(tokens: readonly Token[], names: readonly string[]): LineReadings {
  const cache = new Map<string, MatchedClause[][]>();
  let furthest = 0;
  let bestMatches: PartialMatch[] = [];

  const recordProgress = (match: PartialMatch): void => {
    if (match.end > furthest) bestMatches = [];
    furthest = Math.max(furthest, match.end);
    if (match.end === furthest && match.end > match.start) bestMatches.push(match);
  };

  const isSeparator = (position: number): boolean => SEPARATORS.includes(tokens[position]?.word ?? '');
  const readFrom = (start: number, previousTopic: readonly ServerId[], isTrial: boolean): MatchedClause[][] => {
    if (start === tokens.length) return [[]];
    if (isSeparator(start)) return readFrom(start + 1, previousTopic, isTrial);

    const key = `${start} ${previousTopic.join()} ${isTrial}`;
    const cached = cache.get(key);
    if (cached !== undefined) return cached;

    const matcher = new ClauseMatcher(tokens, names, start, previousTopic);
    const distinct = new Map<string, MatchedClause[]>();
    for (const { kind, form, spelling } of SPELLINGS) {
      if ((isTrial && !changesRun(kind)) || refersToPreviousClause(tokens, start, kind)) continue;

      const matches = matcher.match(spelling);
      const isComplete = matches.some(({ end }) => end === matcher.furthest);
      recordProgress({ kind, start, end: matcher.furthest, isComplete });

      for (const match of matches) {
        const { value: repetitions, end } = readRepetitions(tokens, match.end, form);
        if (end < tokens.length && !isSeparator(end)) continue;

        const captures: Captures = isTrial ? { ...match.value, mood: 'trial' } : match.value;
        let { topic } = captures;
        if (match.value.mood !== 'statement') topic = [];
        for (const rest of readFrom(end, topic, isTrial)) {
          const clauses = [{ kind, form, captures, repetitions, start, end }, ...rest];
          distinct.set(getMeaningKey(clauses), clauses);
        }
      }
    }

    const readings = preferNames([...distinct.values()]).slice(0, 2);
    cache.set(key, readings);
    return readings;
  };

  let readings = readFrom(0, [], false);
  if (readings.length === 0 && asksForTrial(tokens)) readings = readFrom(1, [], true);
  return { readings: readings.filter((clauses) => clauses.length > 0), furthest, bestMatches };
}
