import { array, assert, constantFrom, integer, property, record } from 'fast-check';
import { describe, expect, test } from 'vitest';
import { PagedMap } from '#base/paged-map.ts';
import { sampleSize } from '../level.ts';

/** The operations of `PagedMap`, which are checked against a plain Map as the model. */
type MapOperation = { readonly do: 'with' | 'without' | 'from'; readonly number: number };

const mapOperations = array(
  record<MapOperation>({
    do: constantFrom('with', 'with', 'with', 'with', 'without', 'from'),
    number: integer({ min: 0, max: 200 }),
  }),
  {
    maxLength: 60,
  },
);

function play(sequence: readonly MapOperation[]): { pages: PagedMap<string>; map: Map<number, string> }[] {
  let pages = PagedMap.empty<string>();
  let map = new Map<number, string>();
  return sequence.map((operation, index) => {
    map = new Map(map);
    if (operation.do === 'with') {
      pages = pages.with(operation.number, `${operation.number}.${index % 3}`);
      map.set(operation.number, `${operation.number}.${index % 3}`);
    } else if (operation.do === 'without') {
      pages = pages.without(operation.number);
      map.delete(operation.number);
    } else {
      pages = pages.from(operation.number);
      for (const number of [...map.keys()]) if (number < operation.number) map.delete(number);
    }
    return { pages, map };
  });
}

describe('PagedMap', () => {
  test('holds the entries that were added and not removed, in key order, and leaves old versions unchanged', async () => {
    await assert(
      property(mapOperations, (sequence) => {
        for (const { pages, map } of play(sequence)) {
          expect(pages.size).toBe(map.size);
          expect(pages.first).toBe([...map].sort(([a], [b]) => a - b)[0]?.[1]);
          expect([...pages]).toEqual([...map].sort(([a], [b]) => a - b).map(([, value]) => value));
          for (let number = 0; number <= 200; number += 7) expect(pages.get(number)).toBe(map.get(number));
        }
      }),
      { numRuns: sampleSize(100, 300) },
    );
  });

  test('equals another map with the same entries, regardless of the order of operations', async () => {
    const same = (a: string, b: string): boolean => a === b;
    await assert(
      property(mapOperations, mapOperations, (first, second) => {
        const a = play(first).at(-1);
        const b = play(second).at(-1);
        if (a === undefined || b === undefined) return;
        const expected = JSON.stringify([...a.map].sort()) === JSON.stringify([...b.map].sort());
        expect(a.pages.equals(b.pages, same, null)).toBe(expected);
        let rebuilt = PagedMap.empty<string>();
        for (const [number, value] of a.map) rebuilt = rebuilt.with(number, value);
        expect(a.pages.equals(rebuilt, same, null)).toBe(true);
      }),
      { numRuns: sampleSize(100, 300) },
    );
  });

  test('compares only what changed since two versions known to be equal', () => {
    const both = Array.from({ length: 100 }, (_, number) => number);
    const built = (): PagedMap<number> =>
      both.reduce((pages, number) => pages.with(number, number), PagedMap.empty<number>());
    const first = built();
    const second = built();
    let compared = 0;
    const same = (a: number, b: number): boolean => {
      compared++;
      return a === b;
    };
    expect(first.with(100, 1).equals(second.with(100, 1), same, { one: first, other: second })).toBe(true);
    expect(compared).toBeLessThan(33);
    expect(first.with(100, 1).equals(second.with(100, 2), same, { one: first, other: second })).toBe(false);
  });
});
