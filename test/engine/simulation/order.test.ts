import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { EventQueue, type QueueItem } from '#engine/simulation/queue.ts';
import {
  atTime,
  createToySimulation,
  getRecordedInputs,
  orderAction,
  persistEffect,
  runToyScript,
  sendEffect,
  setTimerEffect,
  type ToyAction,
  type ToyScript,
} from './toy.ts';

type Item = QueueItem<null, null>;

/** Distinct messages and writes with few different keys, so that many are simultaneous. */
const queueItems: fc.Arbitrary<Item[]> = fc
  .uniqueArray(
    fc.record({
      write: fc.boolean(),
      due: fc.nat(3),
      to: fc.nat(2),
      from: fc.nat(2),
      ordinal: fc.nat(2),
      copy: fc.nat(1),
    }),
    {
      selector: (key) => JSON.stringify(key.write ? { ...key, from: 0, copy: 0 } : key),
      maxLength: 40,
    },
  )
  .map((keys) =>
    keys.map(
      ({ write, due: dueAtUs, to, from, ordinal, copy }): Item =>
        write
          ? {
              kind: 'write',
              owner: to,
              ordinal,
              disk: null,
              startedAtUs: 0,
              dueAtUs,
              startedStep: 0,
              startedI: 0,
              sends: [],
            }
          : {
              kind: 'envelope',
              from,
              to,
              ordinal,
              copy,
              message: null,
              sentAtUs: 0,
              dueAtUs,
              arriveAtUs: dueAtUs,
              roadUs: 0,
              doomed: false,
              held: false,
              sentStep: 0,
              sentI: 0,
            },
    ),
  );

/** The same items twice, in different orders. */
const inTwoOrders = queueItems.chain((items) =>
  fc.tuple(fc.constant(items), fc.shuffledSubarray(items, { minLength: items.length })),
);

function drained(queue: EventQueue<null, null>): Item[] {
  const items: Item[] = [];
  for (let item = queue.pop(); item !== undefined; item = queue.pop()) items.push(item);
  return items;
}

describe('the queue', () => {
  test('yields items by time, then by kind, host and ordinal, regardless of insertion order', async () => {
    await fc.assert(
      fc.property(inTwoOrders, ([items, shuffled]) => {
        const queue = new EventQueue<null, null>([]);
        for (const item of items) queue.push(item);
        const order = drained(queue);
        const other = new EventQueue<null, null>([]);
        for (const item of shuffled) other.push(item);
        expect(other.sorted()).toEqual(order);
        expect(drained(new EventQueue(other.items()))).toEqual(order);
        const times = order.map((item) => item.dueAtUs);
        expect(times).toEqual([...times].sort((a, b) => a - b));
        expect(order).toHaveLength(items.length);
      }),
      { seed: 5, numRuns: 300 },
    );
  });

  test('removes matching items and keeps the rest in order', async () => {
    await fc.assert(
      fc.property(queueItems, (items) => {
        const queue = new EventQueue<null, null>([]);
        for (const item of items) queue.push(item);
        const all = queue.sorted();
        expect(queue.removeWhere((item) => item.kind === 'write')).toEqual(all.filter(({ kind }) => kind === 'write'));
        expect(drained(queue)).toEqual(all.filter(({ kind }) => kind !== 'write'));
      }),
      { seed: 6, numRuns: 200 },
    );
  });
});

test('random timeouts can be quantized', () => {
  const timed = (seed: number): string | undefined =>
    getRecordedInputs(
      runToyScript([[atTime(0), orderAction(1, setTimerEffect(0, 150, 175))]], { seed, stepUs: 10 }),
      1,
    )[0];
  const times = Array.from({ length: 60 }, (_, seed) => timed(seed));
  expect([...new Set(times)].sort()).toEqual(['150 timer 0', '160 timer 0', '170 timer 0']);
});

describe('the order of simultaneous steps', () => {
  test('is actions, writes, deliveries, timers, then by receiver, sender and ordinal', () => {
    const script: ToyScript = [
      [atTime(0), orderAction(3, sendEffect(1, 'a'), sendEffect(1, 'b'), sendEffect(2, 'c'))],
      [atTime(0), orderAction(2, sendEffect(1, 'd'), setTimerEffect(0, 10))],
      [atTime(0), orderAction(1, persistEffect, setTimerEffect(1, 10), setTimerEffect(0, 10))],
      [atTime(10), { do: 'healAll' }],
    ];
    const sim = createToySimulation(script, { writeUs: [10, 10] });
    const order: string[] = [];
    while (sim.advance()) {
      const first = sim.events[0]?.fact;
      if (sim.nowUs === 10)
        order.push(first?.type === 'MessageReceived' ? first.envelope.message : (first?.type ?? ''));
    }
    expect(order).toEqual([
      'NetworkHealed',
      'WriteCompleted',
      'd',
      'a',
      'b',
      'c',
      'TimerFired',
      'TimerFired',
      'TimerFired',
    ]);
    expect(getRecordedInputs(sim, 1).slice(-2)).toEqual(['10 timer 0', '10 timer 1']);
  });

  test('is not changed by an extra event elsewhere', () => {
    const script: ToyScript = [
      [atTime(0), orderAction(3, sendEffect(1, 'b'))],
      [atTime(0), orderAction(2, sendEffect(1, 'a'))],
    ];
    const more: ToyScript = [[atTime(0), orderAction(1, sendEffect(3, 'x'), sendEffect(2, 'y'))], ...script];
    expect(getRecordedInputs(runToyScript(script), 1)).toEqual(['10 S2 a', '10 S3 b']);
    expect(getRecordedInputs(runToyScript(more), 1)).toEqual(['10 S2 a', '10 S3 b']);
  });
});

describe('an action', () => {
  const say = (text: string): ToyAction => orderAction(1, { type: 'Note', note: { type: 'Noted', text }, causes: [] });

  /** Describes every step by its time and its first event or note. */
  function steps(script: ToyScript): string[] {
    const sim = createToySimulation(script);
    const lines: string[] = [];
    while (sim.advance()) {
      const noted = sim.events.find(({ fact }) => fact.type === 'Noted')?.fact;
      lines.push(`${sim.nowUs} ${noted?.type === 'Noted' ? noted.text : sim.events[0]?.fact.type}`);
    }
    return lines;
  }

  test('scheduled at a time runs before the steps at that time, in list order', () => {
    expect(
      steps([
        [atTime(0), orderAction(1, sendEffect(2, 'x'))],
        [atTime(10), say('one')],
        [atTime(10), say('two')],
        [atTime(5), say('early')],
      ]),
    ).toEqual(['0 OrderGiven', '5 early', '10 one', '10 two', '10 MessageReceived']);
  });

  test('scheduled after step n runs right after it, before everything that is due', () => {
    expect(
      steps([
        [atTime(0), orderAction(1, sendEffect(2, 'x'), sendEffect(3, 'y'))],
        [{ afterStep: 2 }, say('after 2')],
      ]),
    ).toEqual(['0 OrderGiven', '10 MessageReceived', '10 after 2', '10 MessageReceived']);
  });

  test('scheduled by an event runs right after the nth match', () => {
    const when = (nth: number) => ({ when: { type: 'MessageReceived', server: 2, fields: { byHand: false }, nth } });
    const three = orderAction(1, sendEffect(2, 'a'), sendEffect(2, 'b'), sendEffect(3, 'c'), sendEffect(2, 'd'));
    expect(
      steps([
        [atTime(0), three],
        [when(2), say('second')],
        [when(3), say('third')],
        [when(4), say('never')],
      ]),
    ).toEqual([
      '0 OrderGiven',
      '10 MessageReceived',
      '10 MessageReceived',
      '10 second',
      '10 MessageReceived',
      '10 third',
      '10 MessageReceived',
    ]);
  });

  test('runs once, even if the run is resumed at any step', () => {
    const script: ToyScript = [
      [atTime(0), orderAction(1, sendEffect(2, 'x'), sendEffect(3, 'y'))],
      [{ afterStep: 2 }, say('step')],
      [{ when: { type: 'MessageReceived', server: 3, fields: {}, nth: 1 } }, say('event')],
      [atTime(10), say('time')],
    ];
    const straight = steps(script);
    let sim = createToySimulation(script);
    const lines: string[] = [];
    while (sim.advance()) {
      const noted = sim.events.find(({ fact }) => fact.type === 'Noted')?.fact;
      lines.push(`${sim.nowUs} ${noted?.type === 'Noted' ? noted.text : sim.events[0]?.fact.type}`);
      sim = createToySimulation(script, {}, sim.world());
    }
    expect(lines).toEqual(straight);
  });
});

test('simultaneous timers fire in the order of their indexes, also if the lower one was set later', () => {
  const sim = runToyScript([
    [atTime(0), orderAction(1, setTimerEffect(1, 10))],
    [atTime(5), orderAction(1, setTimerEffect(0, 5))],
  ]);
  expect(getRecordedInputs(sim, 1)).toEqual(['10 timer 0', '10 timer 1']);
});

test.each([
  { atUs: 9, writes: 2 },
  { atUs: 10, writes: 3 },
])('group commit joins a write only until its turn begins: $writes writes at $atUs µs', ({ atUs, writes }) => {
  const sim = runToyScript(
    [
      [atTime(0), orderAction(1, persistEffect)],
      [atTime(1), orderAction(1, persistEffect)],
      [atTime(atUs), orderAction(1, { type: 'Persist', joins: true })],
    ],
    { writeUs: [10, 10] },
  );
  expect(getRecordedInputs(sim, 1)).toHaveLength(writes);
});
