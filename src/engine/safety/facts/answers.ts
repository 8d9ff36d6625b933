import type { FinishedOperation } from '../../cluster/types.ts';
import { isAcceptableResult, type KeyOperation } from '../linearizability.ts';
import type { RewindableMap } from './journal.ts';
import type { KeyVersion, LogReplay } from './replay.ts';

/** A response that a client received about a key. Any later request must observe the log at least up to `index`. */
export interface ObservedAnswer {
  readonly index: number;
  readonly client: number;
  readonly operation: FinishedOperation;
  /** The previous answer about this key, which reflected a lower log index. */
  readonly before: ObservedAnswer | null;
}

/** For each key, the answer that reflects the highest log index so far. */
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

/**
 * Returns the latest answer that a client received before this operation started. Null if no answer can contradict the
 * operation.
 */
export function findAnswerBeforeStart(
  answers: ObservedAnswers,
  key: string,
  { index, read, startedStep }: FinishedOperation,
): ObservedAnswer | null {
  const latest = answers.at(key) ?? null;
  // Fast path: answers nearly always arrive in log order, and then no earlier answer can conflict.
  if (read === undefined && index > (latest?.index ?? 0)) return null;
  let answer = latest;
  while (answer !== null && answer.operation.finishedStep >= startedStep) answer = answer.before;
  return answer;
}

/**
 * An operation's position in log order. `unknown` if the entries needed to tell are no longer available, null if there
 * is no valid position.
 */
export type LinearizationIndex = number | 'unknown' | null;

/**
 * Returns the earliest log index at which an operation can be linearized: the index of its entry or, for a read that
 * bypasses the log, one at which the key had the returned value. Null if there is none from `minIndex` on, the bound
 * set by earlier answers.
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
  // Operations are passed by reference, so an equal but distinct object is another request's command.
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

/** Returns the earliest answer that showed that the key no longer had this value. */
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
