import { describe, expect, test } from 'vitest';
import { listStepChoices } from '#engine/simulation/choice.ts';
import type { ActionTrigger } from '#engine/simulation/types.ts';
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
  type ToySimulation,
  toyMessagesInFlight,
} from './toy.ts';

const behind = (afterStep: number): ActionTrigger => ({ afterStep });
const message = (from: number, to: number, ordinal = 1) =>
  ({ do: 'takeMessage', message: messageRef(from, to, ordinal) }) as const;

/** S1 sends two messages to S2 and one to S3, S3 starts a write and a timer. */
const busy: ToyScript = [
  [atTime(0), orderAction(1, sendEffect(2, 'a'), sendEffect(2, 'b'), sendEffect(3, 'c'))],
  [atTime(0), orderAction(3, setTimerEffect(1, 50), persistEffect)],
];

function afterSteps(sim: ToySimulation, steps: number): ToySimulation {
  while (sim.step < steps) sim.advance();
  return sim;
}

describe('the choices for the next step', () => {
  test('are ordered by structure, not by due time', () => {
    const sim = afterSteps(createToySimulation(busy, { writeUs: [5, 5], link: { scriptedUs: [30, 20] } }), 2);
    expect(listStepChoices(sim.world())).toEqual([
      message(1, 2, 1),
      message(1, 2, 2),
      { do: 'takeWrite', server: 3, write: 1 },
      message(1, 3),
      { do: 'takeTimer', server: 3, timer: 1 },
    ]);
  });

  test('include held messages and frozen timers, but not the timers of a paused host', () => {
    const frozen: ToyScript = [
      [atTime(0), orderAction(1, sendEffect(2, 'a'), setTimerEffect(0, 50), setTimerEffect(1, 60))],
      [atTime(10), { do: 'freezeTimer', server: 1, timer: 0 }],
    ];
    const still = afterSteps(createToySimulation(frozen, { hold: true }), 2);
    expect(listStepChoices(still.world())).toEqual([
      { do: 'takeTimer', server: 1, timer: 0 },
      { do: 'takeTimer', server: 1, timer: 1 },
      message(1, 2),
    ]);
    const paused = afterSteps(
      createToySimulation([...frozen, [atTime(10), { do: 'pause', server: 1 }]], { hold: true }),
      3,
    );
    expect(listStepChoices(paused.world())).toEqual([message(1, 2)]);
  });

  test('include only the first pending write of a disk, as writes are sequential', () => {
    const sim = afterSteps(
      createToySimulation([[atTime(0), orderAction(1, persistEffect, persistEffect)]], { writeUs: [5, 5] }),
      1,
    );
    expect(listStepChoices(sim.world())).toEqual([{ do: 'takeWrite', server: 1, write: 1 }]);
  });
});

describe('a chosen step', () => {
  test('runs at its own time, and delays the steps that it overtook', () => {
    const script: ToyScript = [
      ...busy,
      [behind(2), { do: 'takeTimer', server: 3, timer: 1 }],
      [behind(3), message(1, 2, 2)],
    ];
    const sim = runToyScript(script);
    expect(getRecordedInputs(sim, 3)).toEqual(['0 written 0', '50 timer 1', '50 S1 c']);
    expect(getRecordedInputs(sim, 2)).toEqual(['50 S1 b', '50 S1 a']);
  });

  test('is an ordinary step that records the choice', () => {
    const sim = afterSteps(createToySimulation([...busy, [behind(2), message(1, 3)]]), 3);
    expect(sim.record).toMatchObject({ step: 3, atUs: 10, address: 3, action: message(1, 3) });
    expect(sim.events.map(({ step, fact }) => [step, (fact as { type: string }).type])).toEqual([
      [3, 'MessageReceived'],
    ]);
  });

  test('waits until it is due while time is running', () => {
    const sim = afterSteps(createToySimulation([...busy, [behind(2), message(1, 3)]]), 2);
    expect(sim.nextAtUs()).toBe(10);
    expect(sim.advance(9)).toBe(false);
    expect(sim.advance(10)).toBe(true);
  });

  test('may be a held message or a frozen timer, whose remaining time elapses', () => {
    const script: ToyScript = [
      [atTime(0), orderAction(1, sendEffect(2, 'a'), setTimerEffect(0, 50))],
      [atTime(20), { do: 'freezeTimer', server: 1, timer: 0 }],
      [behind(2), message(1, 2)],
      [behind(3), { do: 'takeTimer', server: 1, timer: 0 }],
    ];
    const sim = runToyScript(script, { hold: true });
    expect([getRecordedInputs(sim, 2), getRecordedInputs(sim, 1), toyMessagesInFlight(sim)]).toEqual([
      ['30 S1 a'],
      ['60 timer 0'],
      [],
    ]);
  });

  test('may be the loss of a message', () => {
    const sim = runToyScript([...busy, [behind(2), message(1, 3)]], { link: { lossPpm: 1_000_000 } }, 8);
    expect(sim.events.map(({ fact }) => fact)).toMatchObject([{ type: 'MessageLost', reason: 'loss' }]);
  });

  test('that does not exist produces an event, not an error', () => {
    const missing = [
      message(2, 3),
      { do: 'takeTimer', server: 1, timer: 0 },
      { do: 'takeTimer', server: 7, timer: 0 },
      { do: 'takeWrite', server: 3, write: 2 },
    ] as const;
    for (const choice of missing) {
      const sim = afterSteps(createToySimulation([...busy, [behind(2), choice]], { writeUs: [5, 5] }), 3);
      expect(sim.events.map(({ fact }) => fact)).toMatchObject([{ type: 'ActionIgnored', action: choice.do }]);
      expect(sim.nowUs).toBe(0);
    }
  });
});

test('choosing the write of a hanging disk is ignored, and the run goes on', () => {
  const sim = createToySimulation([
    [atTime(0), { do: 'setDisk', server: 3, speed: 'hangs' }],
    [atTime(0), orderAction(3, setTimerEffect(1, 50), persistEffect)],
    [atTime(1), { do: 'takeWrite', server: 3, write: 1 }],
  ]);
  while (sim.advance(1_000_000));

  expect(sim.step).toBe(4);
  expect(sim.host(3).writes).toHaveLength(1);
});
