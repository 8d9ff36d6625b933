import { describe, expect, test } from 'vitest';
import type { NetworkLink } from '#engine/simulation/types.ts';
import { messageProgressAt } from '#engine/simulation/world.ts';
import {
  atTime,
  createToySimulation,
  getRecordedInputs,
  messageRef,
  orderAction,
  persistEffect,
  runToyScript,
  sendEffect,
  setTimerEffect,
  type ToyScript,
  toyMessagesInFlight,
} from './toy.ts';

const hello: ToyScript = [[atTime(100), orderAction(1, sendEffect(2, 'hello'))]];

describe('a message', () => {
  test('arrives after its latency', () => {
    expect(getRecordedInputs(runToyScript(hello), 2)).toEqual(['110 S1 hello']);
    const [sent] = toyMessagesInFlight(runToyScript(hello, {}, 105));
    expect(sent).toMatchObject({ from: 1, to: 2, ordinal: 1, copy: 0, sentAtUs: 100, arriveAtUs: 110, roadUs: 10 });
    expect(sent && [100, 105, 110, 999].map((us) => messageProgressAt(sent, us))).toEqual([0, 0.5, 1, 1]);
  });

  test('follows scripted latencies first, so that later ones can overtake', () => {
    const both: ToyScript = [[atTime(0), orderAction(1, sendEffect(2, 'a'), sendEffect(2, 'b'), sendEffect(2, 'c'))]];
    expect(getRecordedInputs(runToyScript(both, { link: { scriptedUs: [30, 20] } }), 2)).toEqual([
      '10 S1 c',
      '20 S1 b',
      '30 S1 a',
    ]);
  });

  test('can be dropped, and is lost on a cut link', () => {
    const dropped = runToyScript([...hello, [atTime(104), { do: 'drop', message: messageRef(1, 2) }]]);
    expect([getRecordedInputs(dropped, 2), toyMessagesInFlight(dropped)]).toEqual([[], []]);
    expect(getRecordedInputs(runToyScript([...hello, [atTime(104), { do: 'cut', from: 1, to: 2 }]]), 2)).toEqual([]);
    expect(getRecordedInputs(runToyScript([...hello, [atTime(104), { do: 'cut', from: 2, to: 1 }]]), 2)).toEqual([
      '110 S1 hello',
    ]);
    const late: ToyScript = [
      [atTime(50), { do: 'cut', from: 1, to: 2 }],
      ...hello,
      [atTime(109), { do: 'heal', from: 1, to: 2 }],
    ];
    expect(getRecordedInputs(runToyScript(late), 2)).toEqual([]);
  });

  test('can be held and released, and keeps its remaining latency', () => {
    const held: ToyScript = [...hello, [atTime(104), { do: 'hold', message: messageRef(1, 2) }]];
    const waiting = runToyScript(held);
    expect(toyMessagesInFlight(waiting)).toMatchObject([{ held: true, dueAtUs: 6, arriveAtUs: 6 }]);
    expect(toyMessagesInFlight(waiting).map((envelope) => messageProgressAt(envelope, 9999))).toEqual([0.4]);
    const released = runToyScript([...held, [atTime(500), { do: 'release', message: messageRef(1, 2) }]]);
    expect(getRecordedInputs(released, 2)).toEqual(['506 S1 hello']);
  });

  test('can be delayed, in flight and while held', () => {
    const later = { do: 'delay', message: messageRef(1, 2), byUs: 100 } as const;
    expect(getRecordedInputs(runToyScript([...hello, [atTime(105), later]]), 2)).toEqual(['210 S1 hello']);
    const held: ToyScript = [
      [atTime(104), { do: 'hold', message: messageRef(1, 2) }],
      [atTime(200), later],
      [atTime(500), { do: 'release', message: messageRef(1, 2) }],
    ];
    expect(getRecordedInputs(runToyScript([...hello, ...held]), 2)).toEqual(['606 S1 hello']);
  });

  test('can be duplicated repeatedly', () => {
    const twin = { do: 'duplicate', message: messageRef(1, 2) } as const;
    const sim = runToyScript(
      [
        ...hello,
        [atTime(104), twin],
        [atTime(105), twin],
        [atTime(106), { do: 'drop', message: messageRef(1, 2, 1, 1) }],
      ],
      {},
      107,
    );
    expect(toyMessagesInFlight(sim).map(({ copy }) => copy)).toEqual([0, 2]);
    while (sim.advance());
    expect(getRecordedInputs(sim, 2)).toEqual(['110 S1 hello', '110 S1 hello']);
  });

  test('is not duplicated under the name of a copy that waits at a paused host', () => {
    const twin = { do: 'duplicate', message: messageRef(1, 2) } as const;
    const sim = runToyScript(
      [
        ...hello,
        [atTime(103), { do: 'pause', server: 2 }],
        [atTime(104), twin],
        [atTime(105), { do: 'deliver', message: messageRef(1, 2, 1, 1) }],
        [atTime(106), twin],
      ],
      {},
      107,
    );
    expect(toyMessagesInFlight(sim).map(({ copy }) => copy)).toEqual([0, 1, 2]);
  });

  test('can be delivered immediately, even if held or due to be lost', () => {
    const now = { do: 'deliver', message: messageRef(1, 2) } as const;
    expect(getRecordedInputs(runToyScript([...hello, [atTime(103), now]]), 2)).toEqual(['103 S1 hello']);
    expect(getRecordedInputs(runToyScript([...hello, [atTime(103), now]], { hold: true }), 2)).toEqual([
      '103 S1 hello',
    ]);
    expect(
      getRecordedInputs(runToyScript([...hello, [atTime(103), now]], { link: { lossPpm: 1_000_000 } }), 2),
    ).toEqual(['103 S1 hello']);
  });

  test('that does not exist produces an event, not an error', () => {
    for (const what of ['drop', 'hold', 'release', 'deliver', 'duplicate'] as const) {
      const sim = createToySimulation([...hello, [atTime(500), { do: what, message: messageRef(1, 2) }]]);
      while (sim.nextAtUs() < 500) sim.advance();
      sim.advance();
      expect(sim.events.map(({ fact }) => fact)).toEqual([
        { type: 'ActionIgnored', action: what, reason: 'the message is not on its way' },
      ]);
    }
  });

  test('that is lost disappears halfway, in a separate step', () => {
    const sim = createToySimulation(hello, { link: { lossPpm: 1_000_000 } });
    sim.advance();
    sim.advance();
    expect(sim.nowUs).toBe(105);
    expect(sim.events).toMatchObject([{ server: 2, fact: { type: 'MessageLost', reason: 'loss' } }]);
    expect(sim.advance()).toBe(false);
  });

  test('is lost or duplicated at the link’s configured rate', () => {
    const many = Array.from({ length: 500 }, (_, n) => sendEffect(2, String(n)));
    /**
     * Counts how many of 5000 messages arrive. Split into ten runs, because the host copies its list of inputs at every
     * step.
     */
    const arriving = (link: Partial<NetworkLink>): number => {
      let count = 0;
      for (let seed = 1; seed <= 10; seed++)
        count += getRecordedInputs(runToyScript([[atTime(0), orderAction(1, ...many)]], { seed, link }), 2).length;
      return count;
    };
    const lossy = arriving({ lossPpm: 200_000 });
    expect(lossy).toBeGreaterThan(3850);
    expect(lossy).toBeLessThan(4150);
    const doubled = arriving({ duplicatePpm: 200_000 });
    expect(doubled).toBeGreaterThan(5850);
    expect(doubled).toBeLessThan(6150);
  });
});

describe('draws are keyed', () => {
  const range = { lowUs: 10, highUs: 1000 };
  const chatter = (from: number, to: number): ToyScript => [
    [atTime(0), orderAction(from, ...Array.from({ length: 200 }, (_, n) => sendEffect(to, String(n))))],
  ];

  test('enabling loss does not change the latencies of delivered messages', () => {
    const sound = getRecordedInputs(runToyScript(chatter(1, 2), { link: range }), 2);
    const lossy = getRecordedInputs(runToyScript(chatter(1, 2), { link: { ...range, lossPpm: 300_000 } }), 2);
    expect(lossy.length).toBeLessThan(170);
    expect(lossy.filter((fact) => !sound.includes(fact))).toEqual([]);
  });

  test('one server’s actions do not change the draws of the others', () => {
    const alone = runToyScript([...chatter(1, 2), [atTime(0), orderAction(3, setTimerEffect(0, 100, 900))]], {
      link: range,
    });
    const busy = runToyScript(
      [
        ...chatter(3, 2),
        ...chatter(2, 1),
        ...chatter(1, 2),
        [atTime(0), orderAction(3, setTimerEffect(0, 100, 900))],
        [atTime(0), orderAction(2, setTimerEffect(0, 100, 900))],
      ],
      { link: range },
    );
    expect(getRecordedInputs(busy, 2).filter((fact) => fact.includes('S1'))).toEqual(getRecordedInputs(alone, 2));
    expect(getRecordedInputs(busy, 3)).toEqual(getRecordedInputs(alone, 3));
  });

  test('an extra message on a link does not change the earlier ones', () => {
    const shorter = getRecordedInputs(runToyScript(chatter(1, 2), { link: range }), 2);
    const longer = getRecordedInputs(
      runToyScript([...chatter(1, 2), [atTime(0), orderAction(1, sendEffect(2, 'more'))]], { link: range }),
      2,
    );
    expect(longer.filter((fact) => !fact.endsWith('more'))).toEqual(shorter);
  });
});

describe('slow disks', () => {
  test('what is sent after a write leaves when it is durable, first in, first out', () => {
    const script: ToyScript = [
      [atTime(0), orderAction(1, sendEffect(2, 'before'), persistEffect, sendEffect(2, 'after'))],
      [atTime(10), orderAction(1, sendEffect(2, 'waits, too'))],
      [atTime(20), orderAction(1, persistEffect, sendEffect(2, 'last'))],
    ];
    expect(getRecordedInputs(runToyScript(script, { writeUs: [50, 50] }), 2)).toEqual([
      '10 S1 before',
      '60 S1 after',
      '60 S1 waits, too',
      '110 S1 last',
    ]);
    expect(getRecordedInputs(runToyScript(script, { writeUs: [50, 50], patient: false }), 2)).toEqual([
      '10 S1 before',
      '10 S1 after',
      '20 S1 waits, too',
      '30 S1 last',
    ]);
    expect(getRecordedInputs(runToyScript(script), 2)).toEqual([
      '10 S1 before',
      '10 S1 after',
      '20 S1 waits, too',
      '30 S1 last',
    ]);
  });

  test('P6 with one-way latency l and a write of W, an answer takes at least 2l + W', () => {
    const script: ToyScript = [
      [atTime(0), orderAction(1, sendEffect(2, 'ask'))],
      [
        { when: { type: 'MessageReceived', server: 2, fields: {}, nth: 1 } },
        orderAction(2, persistEffect, sendEffect(1, 'yes')),
      ],
    ];
    expect(getRecordedInputs(runToyScript(script, { writeUs: [50, 50] }), 1)).toEqual(['70 S2 yes']);
  });

  test('a crash loses pending writes and what waits for them, and the disk keeps completed ones', () => {
    const script: ToyScript = [
      [atTime(0), orderAction(2, sendEffect(1, 'x'))],
      [atTime(20), orderAction(1, persistEffect)],
      [atTime(100), orderAction(2, sendEffect(1, 'y'))],
      [atTime(120), orderAction(1, persistEffect, sendEffect(2, 'never'))],
      [atTime(130), { do: 'crash', server: 1 }],
      [atTime(300), { do: 'restart', server: 1 }],
    ];
    const sim = runToyScript(script, { writeUs: [50, 50] });
    expect(getRecordedInputs(sim, 1)).toEqual(['10 S2 x', '300 Started']);
    expect(getRecordedInputs(sim, 2)).toEqual([]);
    expect(sim.host(1).writes).toEqual([]);
  });
});
