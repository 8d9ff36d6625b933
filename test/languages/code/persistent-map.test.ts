import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { PersistentMap } from '#languages/code/model/language/persistent-map.ts';

const EMPTY = PersistentMap.empty<number>((key) => key);

it('has the contents and the order of a Map, and leaves earlier versions unchanged', async () => {
  const changes = await fc.sample(fc.tuple(fc.integer({ min: -400, max: 400 }), fc.nat(2)), { seed: 1, numRuns: 3000 });
  const expected = new Map<number, number>();
  const versions: [PersistentMap<number>, [number, number][]][] = [];
  let map = EMPTY;

  for (const [step, [number, action]] of changes.entries()) {
    const key = number % 2 === 0 ? number * 64 : number / 2;
    map = action === 0 ? map.without(key) : map.with(key, step);
    if (action === 0) expected.delete(key);
    else expected.set(key, step);
    if (step % 300 === 20) versions.push([map, [...expected]]);
  }

  for (const [version, entries] of versions)
    expect([version.size, version.entries()]).toEqual([entries.length, entries]);
  for (const key of expected.keys()) {
    expect(map.has(map.sampleKey() ?? Number.NaN)).toBe(true);
    map = map.without(key);
  }
  expect(map.entries()).toEqual([]);
});

it('needs memory for its changes, and not for a copy in each version', () => {
  const seen = new Set<unknown>();
  const countNewSlots = (value: unknown): number => {
    if (typeof value !== 'object' || value === null || seen.has(value)) return 0;
    seen.add(value);
    return Object.values(value).reduce<number>((sum, part) => sum + 1 + countNewSlots(part), 0);
  };

  let map = EMPTY;
  for (let key = 0; key < 5000; key++) map = map.with(key, 1);
  expect(countNewSlots(map)).toBeGreaterThan(5000);
  expect(countNewSlots(map.with(5000, 1))).toBeLessThan(100);
});
