import { describe, expect, test } from 'vitest';
import {
  atTime,
  createToySimulation,
  getRecordedInputs,
  orderAction,
  persistEffect,
  runToyScript,
  sendEffect,
  type ToyScript,
} from './toy.ts';

const letterUs = 100;

describe('a host with a processing cost for sending', () => {
  test('sends one message after the other', () => {
    const script: ToyScript = [
      [atTime(0), orderAction(1, sendEffect(2, 'ab'), sendEffect(3, 'c'))],
      [atTime(150), orderAction(1, sendEffect(2, 'd'))],
      [atTime(150), orderAction(3, sendEffect(2, 'e'))],
      [atTime(900), orderAction(1, sendEffect(2, 'f'))],
    ];
    const sim = runToyScript(script, { letterUs });
    expect(getRecordedInputs(sim, 2)).toEqual(['210 S1 ab', '260 S3 e', '410 S1 d', '1010 S1 f']);
    expect(getRecordedInputs(sim, 3)).toEqual(['310 S1 c']);
  });

  test('starts on messages that wait for the disk when the write completes', () => {
    const script: ToyScript = [[atTime(0), orderAction(1, persistEffect, sendEffect(2, 'a'))]];
    expect(getRecordedInputs(runToyScript(script, { letterUs, writeUs: [50, 50] }), 2)).toEqual(['160 S1 a']);
  });

  test('loses unsent messages in a crash, and is no longer busy', () => {
    const script: ToyScript = [
      [atTime(0), orderAction(1, sendEffect(2, 'a'), sendEffect(2, 'bcd'))],
      [atTime(200), { do: 'crash', server: 1 }],
      [atTime(250), { do: 'restart', server: 1 }],
      [atTime(250), orderAction(1, sendEffect(2, 'e'))],
    ];
    const sim = createToySimulation(script, { letterUs });
    const lost: string[] = [];
    while (sim.advance()) {
      for (const { fact } of sim.events) if (fact.type === 'MessageLost') lost.push(fact.reason);
    }
    expect(getRecordedInputs(sim, 2)).toEqual(['110 S1 a', '360 S1 e']);
    expect(lost).toEqual(['unsent']);
  });

  test('continues its work when it resumes from a pause', () => {
    const script: ToyScript = [
      [atTime(0), orderAction(1, sendEffect(2, 'abc'))],
      [atTime(100), { do: 'pause', server: 1 }],
      [atTime(1000), { do: 'resume', server: 1 }],
      [atTime(1000), orderAction(1, sendEffect(2, 'd'))],
    ];
    expect(getRecordedInputs(runToyScript(script, { letterUs }), 2)).toEqual(['1210 S1 abc', '1310 S1 d']);
  });

  test('loses an unsent message on a link that was cut during a pause', () => {
    const script: ToyScript = [
      [atTime(0), orderAction(1, sendEffect(2, 'abc'), sendEffect(3, 'd'))],
      [atTime(100), { do: 'pause', server: 1 }],
      [atTime(200), { do: 'cut', from: 1, to: 2 }],
      [atTime(1000), { do: 'resume', server: 1 }],
    ];
    const sim = runToyScript(script, { letterUs });
    expect(getRecordedInputs(sim, 2)).toEqual([]);
    expect(getRecordedInputs(sim, 3)).toEqual(['1310 S1 d']);
  });

  test('is equally busy when a run resumes from a stored state', () => {
    const script: ToyScript = [
      [atTime(0), orderAction(1, sendEffect(2, 'abc'))],
      [atTime(100), orderAction(1, sendEffect(3, 'd'))],
    ];
    const first = createToySimulation(script, { letterUs });
    while (first.advance(50));
    const second = createToySimulation(script, { letterUs }, first.world());
    while (second.advance());
    expect(getRecordedInputs(second, 3)).toEqual(['410 S1 d']);
  });
});
