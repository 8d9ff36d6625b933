import type { FinishedOperation } from '../../cluster/types.ts';
import { isAcceptableResult, type KeyOperation } from '../linearizability.ts';
import type { RewindableMap } from './journal.ts';
import type { KeyVersion, LogReplay } from './replay.ts';

/** An answer about a key. Whoever asks after it must see the log up to `index`, at least. */
export interface ObservedAnswer {
  readonly index: number;
  readonly client: number;
  readonly operation: FinishedOperation;
  /** The last answer about this key that showed less of the log. */
  readonly before: ObservedAnswer | null;
}

/** By key, the last answer that showed more of the log than all before it. */
export type ObservedAnswers = RewindableMap<string, ObservedAnswer>;

export function recordAnswer(
  answers: ObservedAnswers,
  key: string,
  index: number,
  client: number,
  operation: FinishedOperation,
) {
  const before = answers.at(key) ?? null;
  if (before === null || index > before.index) answers.set(key, { index, client, operation, before });
}

/** The latest answer that somebody had before a question was asked. Null if no answer can contradict this one. */
export function findAnswerBeforeStart(
  answers: ObservedAnswers,
  key: string,
  { index, read, startedStep }: FinishedOperation,
): ObservedAnswer | null {
  const latest = answers.at(key) ?? null;
  // Answers nearly always come in the order of the log. Then nobody has to look for those that came before the question.
  if (read === undefined && index > (latest?.index ?? 0)) return null;
  let answer = latest;
  while (answer !== null && answer.operation.finishedStep >= startedStep) answer = answer.before;
  return answer;
}

/** `unknown`: nothing is left of the entries that would tell. */
export type LinearizationIndex = number | 'unknown' | null;

/**
 * The first index at which an answer can stand in the order of the log: the index of its entry, or for a direct read one at
 * which the key had this value. Null where there is none from `leastIndex` on, which earlier answers have shown.
 */
export function findLinearizationIndex(
  finished: FinishedOperation,
  operation: KeyOperation,
  minIndex: number,
  replay: LogReplay,
): LinearizationIndex {
  const { index, term, result, read } = finished;
  if (result === null) return null;
  if (read !== undefined) return result.ok ? findIndexOfValue(operation.key, result.value, minIndex, replay) : null;
  if (!replay.isKnown(index)) return 'unknown';
  const entry = replay.entryAt(index);
  if (index <= minIndex || entry?.term !== term || entry.command.kind !== 'client') return null;
  // Operations are passed on, not copied: another one that says the same is the command of somebody else.
  if (entry.command.operation !== operation) return null;
  return isAcceptableResult(operation, result, replay.resultAt(index)) ? index : null;
}

function findIndexOfValue(
  key: string,
  value: KeyVersion['value'],
  minIndex: number,
  replay: LogReplay,
): LinearizationIndex {
  let found: LinearizationIndex = null;
  let version: KeyVersion | null = replay.lastVersion(key);
  while (version !== null) {
    if (version.value === value) found = Math.max(version.index, minIndex);
    if (version.index <= minIndex) return found;
    if (version.isFirstKnown) return found ?? 'unknown';
    version = version.before;
  }
  return found;
}

/** The first answer from which one could know that a key had this value no more. */
export function findFirstContradictingAnswer(
  answer: ObservedAnswer,
  key: string,
  value: KeyVersion['value'],
  replay: LogReplay,
): ObservedAnswer {
  let version: KeyVersion | null = replay.lastVersion(key);
  let replacedAt = 0;
  while (version !== null && version.value !== value) {
    replacedAt = version.index;
    version = version.before;
  }
  let first = answer;
  while (first.before !== null && first.before.index >= replacedAt) first = first.before;
  return first;
}
