import { describe, expect, it } from 'vitest';
import { findFirstConflictIndex, isEntryCommitted } from '../../../src/picture/figure/log-facts.ts';
import { NO_OP } from '../../../src/raft/command.ts';
import { Log } from '../../../src/raft/log.ts';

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

it('counts an entry as committed by index and term, not by index alone', () => {
  const fact = { log: log(1, 2, 2), index: 2, before: null };
  expect(isEntryCommitted(fact, 2, 2)).toBe(true);
  expect(isEntryCommitted(fact, 2, 1)).toBe(false);
  expect(isEntryCommitted(fact, 3, 2)).toBe(false);
  expect(isEntryCommitted(null, 1, 1)).toBe(false);
});

it('still knows what was committed after a snapshot has replaced the entries', () => {
  const before = { log: log(1, 2, 2), index: 2, before: null };
  const fact = { log: log(1, 2, 2).discardTo(2), index: 3, before };
  expect([1, 2, 3].map((index) => isEntryCommitted(fact, index, log(1, 2, 2).termAt(index) ?? 0))).toEqual([
    true,
    true,
    true,
  ]);
  expect(isEntryCommitted(fact, 1, 3)).toBe(false);
});
