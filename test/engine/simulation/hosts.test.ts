import { describe, expect, test } from 'vitest';
import {
  atTime,
  createToySimulation,
  DEFAULT_TOY_LINK,
  getRecordedInputs,
  orderAction,
  persistEffect,
  runToyScript,
  sendEffect,
  setTimerEffect,
  type ToyAction,
  type ToyScript,
  toyMessagesInFlight,
} from './toy.ts';

const pause: ToyAction = { do: 'pause', server: 1 };
const resume: ToyAction = { do: 'resume', server: 1 };
const crash: ToyAction = { do: 'crash', server: 1 };
const restart: ToyAction = { do: 'restart', server: 1 };
const freeze: ToyAction = { do: 'freezeTimer', server: 1, timer: 0 };
const unfreeze: ToyAction = { do: 'unfreezeTimer', server: 1, timer: 0 };

/** Returns what the run reports for an impossible action. */
function ignored(script: ToyScript): unknown {
  const sim = createToySimulation(script);
  const reasons: unknown[] = [];
  while (sim.advance()) for (const { fact } of sim.events) if (fact.type === 'ActionIgnored') reasons.push(fact.reason);
  return reasons;
}

describe('a timer', () => {
  const set: ToyScript = [[atTime(0), orderAction(1, setTimerEffect(0, 100))]];

  test('fires once, when it is due', () => {
    expect(getRecordedInputs(runToyScript(set), 1)).toEqual(['100 timer 0']);
  });

  test('restarts when it is set again, and does not fire when it is stopped', () => {
    expect(getRecordedInputs(runToyScript([...set, [atTime(60), orderAction(1, setTimerEffect(0, 100))]]), 1)).toEqual([
      '160 timer 0',
    ]);
    expect(
      getRecordedInputs(runToyScript([...set, [atTime(60), orderAction(1, { type: 'StopTimer', timer: 0 })]]), 1),
    ).toEqual([]);
  });

  test('uses scripted delays in the order in which it is set, then draws from its range', () => {
    const twice: ToyScript = [
      [atTime(0), orderAction(1, setTimerEffect(0, 10, 20))],
      [atTime(400), orderAction(1, setTimerEffect(0, 10, 20))],
      [atTime(800), orderAction(1, setTimerEffect(0, 10, 20))],
    ];
    const [first, second, third] = getRecordedInputs(runToyScript(twice, { scripted: [[[150, 350]]] }), 1);
    expect([first, second]).toEqual(['150 timer 0', '750 timer 0']);
    expect(Number(third?.split(' ')[0])).toBeGreaterThanOrEqual(810);
    expect(Number(third?.split(' ')[0])).toBeLessThanOrEqual(820);
  });

  test('is suspended while frozen, and resumes with its remaining time', () => {
    expect(getRecordedInputs(runToyScript([...set, [atTime(40), freeze]]), 1)).toEqual([]);
    expect(getRecordedInputs(runToyScript([...set, [atTime(40), freeze], [atTime(500), unfreeze]]), 1)).toEqual([
      '560 timer 0',
    ]);
    // A timer that is set while frozen keeps its full delay.
    expect(getRecordedInputs(runToyScript([[atTime(0), freeze], ...set, [atTime(500), unfreeze]]), 1)).toEqual([
      '600 timer 0',
    ]);
    expect(
      ignored([
        [atTime(0), freeze],
        [atTime(0), freeze],
      ]),
    ).toEqual(['nothing would change']);
  });

  test('can be fired manually, frozen or not, and then does not fire again', () => {
    const fire: ToyAction = { do: 'fireTimer', server: 1, timer: 0 };
    expect(getRecordedInputs(runToyScript([...set, [atTime(30), fire]]), 1)).toEqual(['30 timer 0']);
    expect(
      getRecordedInputs(runToyScript([...set, [atTime(10), freeze], [atTime(30), fire], [atTime(50), unfreeze]]), 1),
    ).toEqual(['30 timer 0']);
    expect(
      ignored([
        [atTime(0), crash],
        [atTime(5), fire],
      ]),
    ).toEqual(['it is down']);
    expect(
      ignored([
        [atTime(0), pause],
        [atTime(5), fire],
      ]),
    ).toEqual(['it is paused']);
  });
});

describe('a pause', () => {
  test('queues messages and lets timers expire; on resume, overdue timers run before the queued messages', () => {
    const script: ToyScript = [
      [atTime(0), orderAction(1, setTimerEffect(0, 100), setTimerEffect(1, 900))],
      [atTime(0), orderAction(2, sendEffect(1, 'a'), sendEffect(1, 'b'))],
      [atTime(5), pause],
      [atTime(500), resume],
    ];
    expect(getRecordedInputs(runToyScript(script, {}, 499), 1)).toEqual([]);
    expect(getRecordedInputs(runToyScript(script), 1)).toEqual(['500 timer 0', '500 S2 a', '500 S2 b', '900 timer 1']);
  });

  test('queues a message from the host itself like any other', () => {
    const script: ToyScript = [
      [atTime(0), orderAction(1, sendEffect(1, 'a'))],
      [atTime(5), pause],
      [atTime(500), resume],
    ];
    expect(getRecordedInputs(runToyScript(script), 1)).toEqual(['500 S1 a']);
  });

  test('keeps a frozen timer frozen', () => {
    const script: ToyScript = [
      [atTime(0), orderAction(1, setTimerEffect(0, 100))],
      [atTime(40), freeze],
      [atTime(50), pause],
      [atTime(60), resume],
    ];
    expect(getRecordedInputs(runToyScript([...script, [atTime(500), unfreeze]]), 1)).toEqual(['560 timer 0']);
  });

  test('delays a write that finished meanwhile, and everything that waits for it', () => {
    const script: ToyScript = [
      [atTime(0), orderAction(1, persistEffect, sendEffect(2, 'done'))],
      [atTime(10), pause],
      [atTime(300), resume],
    ];
    const sim = runToyScript(script, { writeUs: [50, 50] });
    expect(getRecordedInputs(sim, 1)).toEqual(['300 written 0']);
    expect(getRecordedInputs(sim, 2)).toEqual(['310 S1 done']);
    expect(sim.host(1).writes).toEqual([]);
  });

  test('ends with a crash, which loses the queued input', () => {
    const script: ToyScript = [
      [atTime(0), orderAction(2, sendEffect(1, 'a'))],
      [atTime(5), pause],
      [atTime(50), crash],
      [atTime(90), restart],
    ];
    expect(getRecordedInputs(runToyScript(script), 1)).toEqual(['90 Started']);
    expect(
      ignored([
        [atTime(0), crash],
        [atTime(1), pause],
        [atTime(2), crash],
        [atTime(3), resume],
        [atTime(4), restart],
        [atTime(5), restart],
      ]),
    ).toEqual(['it is not running', 'it is down already', 'it is not paused', 'it is running']);
  });
});

describe('a busy disk', () => {
  const join = { ...persistEffect, joins: true } as const;
  /** Returns how many of S1's inputs each write stored, and when S2 received the messages that waited for a write. */
  const runOrders = (...orders: readonly (typeof persistEffect)[]): readonly (readonly string[])[] => {
    const script = orders.map((order, index): ToyScript[number] => [
      atTime(10 * index),
      orderAction(1, order, sendEffect(2, `${index}`)),
    ]);
    const sim = runToyScript(script, { writeUs: [50, 50] });
    return [getRecordedInputs(sim, 1), getRecordedInputs(sim, 2)];
  };

  test('writes one change after the other', () => {
    expect(runOrders(persistEffect, persistEffect, persistEffect)).toEqual([
      ['50 written 0', '100 written 0', '150 written 0'],
      ['60 S1 0', '110 S1 1', '160 S1 2'],
    ]);
  });

  test('batches joinable writes, but never with a write that has begun', () => {
    expect(runOrders(join, join, join, join)).toEqual([
      ['50 written 0', '100 written 0'],
      ['60 S1 0', '110 S1 1', '110 S1 2', '110 S1 3'],
    ]);
  });

  test('stores the newest state, even if it is batched into an older write', () => {
    const script: ToyScript = [
      [atTime(0), orderAction(1, persistEffect)],
      [atTime(5), orderAction(1, persistEffect)],
      [atTime(10), orderAction(2, sendEffect(1, 'a'))],
      [atTime(30), orderAction(1, join)],
    ];
    const sim = runToyScript(script, { writeUs: [50, 50] });
    expect(getRecordedInputs(sim, 1)).toEqual(['20 S2 a', '50 written 0', '100 written 1']);
    expect(sim.host(1).disk).toEqual(['20 S2 a']);
  });
});

describe('a crash', () => {
  test('stops the timers, drops incoming messages, and keeps what is on disk', () => {
    const script: ToyScript = [
      [atTime(0), orderAction(2, sendEffect(1, 'a'))],
      [atTime(20), orderAction(1, persistEffect, setTimerEffect(0, 100))],
      [atTime(30), crash],
      [atTime(40), orderAction(2, sendEffect(1, 'lost'))],
      [atTime(200), restart],
    ];
    const sim = runToyScript(script);
    expect(getRecordedInputs(sim, 1)).toEqual(['10 S2 a', '200 Started']);
    expect([sim.host(1).life, sim.host(1).up]).toEqual([2, true]);
  });

  test('with a wipe also erases the disk', () => {
    const script: ToyScript = [
      [atTime(0), orderAction(2, sendEffect(1, 'a'))],
      [atTime(20), orderAction(1, persistEffect)],
      [atTime(30), { do: 'wipe', server: 1 }],
      [atTime(40), restart],
    ];
    const sim = runToyScript(script);
    expect(getRecordedInputs(sim, 1)).toEqual(['40 Started']);
    expect(sim.host(1).disk).toEqual([]);
  });
});

describe('the network', () => {
  const all: ToyAction[] = [1, 2, 3].map((from) =>
    orderAction(from, ...[1, 2, 3].filter((to) => to !== from).map((to) => sendEffect(to, 'x'))),
  );
  const everybody = (us: number): ToyScript => all.map((action) => [atTime(us), action]);

  test('is partitioned into arbitrary groups, and unlisted hosts form one more group', () => {
    const apart: ToyScript = [[atTime(0), { do: 'partition', groups: [[1], [2, 3]] }], ...everybody(10)];
    expect([1, 2, 3].map((id) => getRecordedInputs(runToyScript(apart), id))).toEqual([[], ['20 S3 x'], ['20 S2 x']]);
    const rest: ToyScript = [[atTime(0), { do: 'partition', groups: [[2]] }], ...everybody(10)];
    expect([1, 2, 3].map((id) => getRecordedInputs(runToyScript(rest), id))).toEqual([['20 S3 x'], [], ['20 S1 x']]);
    const again: ToyScript = [...apart, [atTime(50), { do: 'partition', groups: [[1, 2], [3]] }], ...everybody(60)];
    expect(getRecordedInputs(runToyScript(again), 1)).toEqual(['70 S2 x']);
    expect(getRecordedInputs(runToyScript([...apart, [atTime(50), { do: 'healAll' }], ...everybody(60)]), 1)).toEqual([
      '70 S2 x',
      '70 S3 x',
    ]);
  });

  test('loses messages in flight across a new partition', () => {
    const script: ToyScript = [...everybody(0), [atTime(5), { do: 'partition', groups: [[1], [2, 3]] }]];
    expect(toyMessagesInFlight(runToyScript(script, {}, 6)).map(({ from, to }) => [from, to])).toEqual([
      [2, 3],
      [3, 2],
    ]);
  });

  test('can be changed per link without affecting messages in flight', () => {
    const slow: ToyAction = { do: 'setLink', from: 1, to: 2, change: { lowUs: 70, highUs: 70 } };
    const script: ToyScript = [
      [atTime(0), orderAction(1, sendEffect(2, 'a'))],
      [atTime(5), slow],
      [atTime(6), orderAction(1, sendEffect(2, 'b'))],
      [atTime(6), orderAction(2, sendEffect(1, 'c'))],
    ];
    const sim = runToyScript(script);
    expect([getRecordedInputs(sim, 2), getRecordedInputs(sim, 1)]).toEqual([['10 S1 a', '76 S1 b'], ['16 S2 c']]);
    expect(sim.links[sim.linkIndex(1, 2)]).toEqual({ ...DEFAULT_TOY_LINK, lowUs: 70, highUs: 70 });
    expect(
      ignored([
        [atTime(0), { do: 'heal', from: 1, to: 2 }],
        [atTime(0), { do: 'cut', from: 1, to: 2 }],
        [atTime(0), { do: 'cut', from: 1, to: 2 }],
      ]),
    ).toEqual(['it is not cut', 'it is cut already']);
  });
});
