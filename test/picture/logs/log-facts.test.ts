import { describe, expect, it } from 'vitest';
import { findCommittedTerm, findFirstConflictIndex } from '#picture/logs/log-facts.ts';
import { NO_OP } from '#raft/command.ts';
import { Log } from '#raft/log.ts';

const log = (...terms: number[]) => Log.of(terms.map((term) => ({ term, command: NO_OP })));

describe('a conflict', () => {
  it.each([
    [log(1, 1, 4), log(1, 1, 4, 4), null],
    [log(1, 1, 4, 4), log(1, 1, 4), null],
    [log(1, 1, 2, 2), log(1, 1, 4), 3],
    [log(2), log(1), 1],
    [log(), log(1), null],
    [log(1, 1, 1, 2, 2, 2, 3, 3), log(1, 1, 1, 4, 4, 5, 5, 6, 6, 6), 4],
  ])('begins where the logs first differ', (own, reference, expected) => {
    expect(findFirstConflictIndex(own, reference)).toBe(expected);
  });
});

it('finds the term of the committed entry at an index', () => {
  const fact = { log: log(1, 2, 2), index: 2, before: null };
  expect([1, 2, 3].map((index) => findCommittedTerm(fact, index))).toEqual([1, 2, null]);
  expect(findCommittedTerm(null, 1)).toBeNull();
});

it('still knows what was committed after a snapshot has replaced the entries', () => {
  const before = { log: log(1, 2, 2), index: 2, before: null };
  const fact = { log: log(1, 2, 2).discardTo(2), index: 3, before };
  expect([1, 2, 3].map((index) => findCommittedTerm(fact, index))).toEqual([1, 2, 2]);
});
