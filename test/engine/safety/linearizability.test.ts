import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { EMPTY_STATE_MACHINE } from '#engine/cluster/machine.ts';
import { parseOperation } from '#engine/cluster/parse-command.ts';
import type { CommandResult } from '#engine/cluster/sessions.ts';
import { buildClientHistory, type HistoryCall } from '#engine/safety/history.ts';
import { applyToKeyValue, checkLinearizable, isAcceptableResult } from '#engine/safety/linearizability.ts';
import type { Operation, Value } from '#raft/command.ts';
import { CLIENT, TestCluster } from '../../raft/test-cluster.ts';
import { applyCommand } from '../cluster/apply-command.ts';

function toOperation(text: string): Operation {
  const operation = parseOperation(text);
  if (!operation.ok) throw new Error(operation.error);
  return operation.value;
}

const NO_TIME_PASSES = { calledAtUs: 0, returnedAtUs: 0 };

/**
 * Parses a history: `2-3 set x 1 = 1` is called at 2 and returns at 3. A call without a result has an unknown outcome.
 */
function history(text: string): HistoryCall[] {
  return text.split(', ').flatMap((line, request) => {
    const [, called = '', returned, command = '', value] = /^(\d+)-(\d+) (.*?)(?: = (\w+))?$/.exec(line) ?? [];
    if (command === '') return [];
    const operation = toOperation(command);
    const failed: CommandResult = { ok: false, error: operation.kind === 'cas' ? 'compareFailed' : 'notANumber' };
    const answer = value === 'null' ? null : Number.isNaN(Number(value)) ? (value ?? '') : Number(value);
    return {
      client: 1,
      request,
      operation,
      ...NO_TIME_PASSES,
      calledStep: Number(called),
      returnedStep: value === undefined ? Infinity : Number(returned),
      result: value === undefined ? null : value === 'no' ? failed : { ok: true, value: answer },
    };
  });
}

const verdict = (text: string) => checkLinearizable(history(text)).verdict;

test.each([
  ['nothing at all', ''],
  ['one after the other', '0-1 set x 1 = 1, 2-3 get x = 1, 4-5 add x 2 = 3, 6-7 get x = 3'],
  ['a read beside a write sees the old value', '0-1 set x 1 = 1, 2-9 set x 2 = 2, 3-4 get x = 1, 5-6 get x = 2'],
  ['two writes at once, in either order', '0-5 set x 1 = 1, 0-5 set x 2 = 2, 6-7 get x = 1'],
  ['an unknown write that took effect', '0-1 set x 1 = 1, 2-3 set x 2, 4-5 get x = 2'],
  ['an unknown write that did not', '0-1 set x 1 = 1, 2-3 set x 2, 4-5 get x = 1'],
  ['an unknown write that took effect late', '0-1 set x 2, 4-5 get x = null, 6-7 get x = 2'],
  ['a comparison that fails', '0-1 set x 1 = 1, 2-3 cas x 2 3 = no, 4-5 cas x 1 3 = 3'],
  ['other keys do not matter', '0-1 set x 1 = 1, 2-3 get y = null, 4-5 delete x = 1, 6-7 get x = null'],
  ['a word is no number', '0-1 set x abc = abc, 2-3 add x 1 = no, 4-5 run shl = null'],
  ['an end and a beginning in the same event may be either way round', '0-5 set x 1 = 1, 5-6 get x = null'],
])('a linearizable history: %s', (_, text) => {
  expect(verdict(text)).toBe('linearizable');
});

test.each([
  ['a stale read', '0-1 set x 1 = 1, 2-3 set x 2 = 2, 4-5 get x = 1'],
  ['a read that goes back', '0-9 set x 1 = 1, 2-3 get x = 1, 4-5 get x = null'],
  ['a lost update', '0-1 add x 1 = 1, 2-3 add x 1 = 1'],
  ['a command that ran twice', '0-9 add x 1 = 2, 10-11 get x = 2'],
  ['a value that nobody wrote', '0-1 set x 1 = 1, 2-3 get x = 7'],
  ['an unknown write seen before it was asked for', '0-1 get x = 2, 2-3 set x 2'],
  ['a lock held by two', '0-1 set l free = free, 2-3 cas l free a = a, 4-5 cas l free b = b'],
  [
    'an unknown write that takes effect twice',
    '0-1 set x 1 = 1, 2-3 set x 2, 4-5 get x = 2, 6-7 set x 1 = 1, 8-9 get x = 2',
  ],
])('a non-linearizable history: %s', (_, text) => {
  expect(verdict(text)).toBe('violated');
});

test('a violation names the key', () => {
  expect(checkLinearizable(history('0-1 set x 1 = 1, 2-3 get y = 4'))).toMatchObject({ verdict: 'violated', key: 'y' });
});

test('the checker reports that it gave up when the search is too large', () => {
  const writes = Array.from({ length: 12 }, (_, value) => `0-1000 set x ${value} = ${value}`);
  expect(checkLinearizable(history([...writes, '2000-2001 get x = 99'].join(', ')), 500).verdict).toBe('gaveUp');
});

test('a long valid history is checked quickly', () => {
  const calls = Array.from({ length: 3000 }, (_, index) => `${2 * index}-${2 * index + 1} add x 1 = ${index + 1}`);
  expect(checkLinearizable(history(calls.join(', ')), 3001).verdict).toBe('linearizable');
});

const operations = fc.constantFrom('set x 1', 'set x 2', 'get x', 'add x 1', 'delete x', 'cas x 1 2').map(toOperation);
const results: fc.Arbitrary<CommandResult | null> = fc.oneof(
  fc.constantFrom<CommandResult | null>(null, { ok: false, error: 'compareFailed' }),
  fc.constantFrom(null, 1, 2, 3).map((value): CommandResult => ({ ok: true, value })),
);
const calls: fc.Arbitrary<HistoryCall[]> = fc
  .array(
    fc.record({
      client: fc.integer({ min: 1, max: 3 }),
      calledStep: fc.nat(12),
      length: fc.nat(6),
      operation: operations,
      result: results,
    }),
    { maxLength: 6 },
  )
  .map((drafts) =>
    drafts.map(({ length, ...draft }, request) => ({
      ...draft,
      request,
      ...NO_TIME_PASSES,
      returnedStep: draft.result === null ? Infinity : draft.calledStep + length,
    })),
  );

/** Applies the definition literally: tries every order of every subset of the operations that may have taken effect. */
function byBruteForce(
  all: readonly HistoryCall[],
  left: readonly HistoryCall[] = all,
  value: Value | null = null,
): boolean {
  if (left.every(({ result }) => result === null)) return true;
  return left.some((call) => {
    if (left.some((other) => other !== call && other.returnedStep < call.calledStep)) return false;
    const effect = applyToKeyValue(value, call.operation);
    if (call.result !== null && !isAcceptableResult(call.operation, call.result, effect.result)) return false;
    return byBruteForce(
      all,
      left.filter((other) => other !== call),
      effect.value,
    );
  });
}

test('the checker agrees with the definition', async () => {
  const seen = new Set<string>();
  await fc.assert(
    fc.property(calls, (drawn) => {
      const expected = byBruteForce(drawn) ? 'linearizable' : 'violated';
      seen.add(expected);
      expect(checkLinearizable(drawn).verdict).toBe(expected);
    }),
    { seed: 20_261_121, numRuns: 1500 },
  );
  expect([...seen].sort()).toEqual(['linearizable', 'violated']);
});

test('the checker’s model matches the state machine', async () => {
  await fc.assert(
    fc.property(fc.array(operations), (list) => {
      let machine = EMPTY_STATE_MACHINE;
      let value: Value | null = null;
      list.forEach((operation, index) => {
        const applied = applyCommand(machine, index + 1, { kind: 'client', operation });
        const effect = applyToKeyValue(value, operation);
        expect(effect).toEqual({ value: applied.machine.contents.get('x') ?? null, result: applied.result });
        ({ machine } = applied);
        ({ value } = effect);
      });
    }),
    { seed: 20_261_121 },
  );
});

test('a history holds the completed and pending requests of a world’s clients, and no unsent ones', () => {
  const stage = new TestCluster({ timeouts: [[100], [900], [900]] })
    .until(200)
    .ask(1)
    .until(300)
    .crash(2)
    .crash(3)
    .ask(1)
    .until(400);
  const { state } = stage.run.host(CLIENT);
  if (state.kind !== 'client') throw new Error('expected a client');
  expect(buildClientHistory([state])).toMatchObject([
    { client: CLIENT, request: 1, calledAtUs: 200_000, returnedAtUs: 240_000, result: { ok: true, value: 3 } },
    { client: CLIENT, request: 2, returnedAtUs: Infinity, result: null },
  ]);
  const unheard = new TestCluster({ raft: { sessions: 'sessions' }, timeouts: [[9000], [9000], [9000]] })
    .ask(1)
    .until(3000);
  const lonely = unheard.run.host(CLIENT).state;
  expect(unheard.finished).toMatchObject([{ reason: 'noSession' }]);
  expect(lonely.kind === 'client' ? buildClientHistory([lonely]) : null).toEqual([]);
});
