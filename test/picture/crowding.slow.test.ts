import { describe, expect, it } from 'vitest';
import { at } from '#base/assert.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import { parseAddressOrThrow } from '#engine/cluster/names.ts';
import type { World } from '#engine/cluster/types.ts';
import { layOutCluster } from '#picture/cluster/cluster-layout.ts';
import { listIslands } from '#picture/cluster/islands.ts';
import { minBy, type Point, type Size } from '#picture/layout/point.ts';
import { requestColumns } from '#picture/logs/logs.ts';
import { hasTwoTallies } from '#picture/logs/table-footer.ts';
import { getMessageLane } from '#picture/messages/message-lane.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { sampleSeeds, thinCases } from '../level.ts';
import { ALL_SCENES } from '../scenes/answer-keys.ts';
import { findAmbiguousCounts, findBlankSubjects, findCoveredTexts } from './logs/crowding.ts';
import { drawTable } from './logs/draw-table.ts';
import { createFigureInputAt, loadTestScene } from './moments.ts';
import { listStopMoments } from './stop-moments.ts';

/** The rule for crowded pictures, at every stop and answer, and in runs with partitions. */

interface Stage {
  readonly rows: number;
  readonly isAlone: boolean;
  readonly hasQuestion: boolean;
  readonly hasTwoTallies: boolean;
}

/** The space that the page gives the table before it is scaled, as measured in Chromium. */
const TABLE_SIZES: Readonly<Record<string, (stage: Stage) => Size>> = {
  '1366x650': ({ rows, hasQuestion }) =>
    hasQuestion ? { width: 640, height: 60 + 26 * rows } : { width: 556, height: 316 },
  '1024x768': () => ({ width: 473, height: 400 }),
  '1024x768, presented': ({ isAlone, hasQuestion, hasTwoTallies }) => {
    const besideRing = hasTwoTallies ? 303 : 268;
    return { width: isAlone ? 487 : besideRing, height: hasQuestion ? 200 : 274 };
  },
  '390x844': ({ rows }) => ({ width: 358, height: Math.min(292, 72 + 30 * rows) }),
};

function countEntries(world: World): number {
  return Math.max(...listRaftStates(world).map(({ log }) => log.lastIndex));
}

describe('a crowded table', () => {
  it.each(thinCases(ALL_SCENES, 8))(
    'keeps its subject legible at the stops of $name',
    async ({ name, id, variant }) => {
      const scenario = await loadTestScene(id, variant);
      if (scenario.lesson !== undefined) return;

      const moments = listStopMoments(scenario);
      const sceneWorlds = moments.map(({ input }) => input.timeline.worldAt(input.step));
      const reserved = sceneWorlds.filter((world) => countEntries(world) <= 8);
      const fullestWorld = minBy(reserved, (world) => -countEntries(world)) ?? sceneWorlds[0];

      const problems = moments.flatMap(({ title, input, stop, isAnswer }, position) => {
        const emphasis = (isAnswer ? stop.answerFocus : undefined) ?? stop.focus;
        const focus = { servers: (emphasis?.servers ?? []).map(parseAddressOrThrow), entries: emphasis?.entries ?? [] };
        const columns = requestColumns(['term', ...(scenario.view?.columns ?? []), ...(stop.focus?.columns ?? [])]);
        const stage = {
          rows: listRaftStates(at(sceneWorlds, position)).length,
          isAlone: [stop.focus?.table, scenario.view?.table].includes('alone') && stop.focus?.table !== 'beside',
          hasQuestion: stop.question !== undefined,
          hasTwoTallies: hasTwoTallies(drawTable(input).layers),
        };

        return Object.entries(TABLE_SIZES).flatMap(([screen, getSize]) => {
          const { drawing, layers } = drawTable(input, { focus, columns, fullestWorld, sceneWorlds }, getSize(stage));
          const subjects = [...focus.entries.map(({ index }) => index), ...(layers.subjectIndexes ?? [])];
          const found = [
            ...findBlankSubjects(drawing, subjects),
            ...findAmbiguousCounts(drawing),
            ...findCoveredTexts(drawing),
          ];
          return [...new Set(found)].map((problem) => `${name} ${title} at ${screen}: ${problem}`);
        });
      });
      expect(problems).toEqual([]);
    },
  );
});

const RING_SIZES: readonly Size[] = [
  { width: 640, height: 400 },
  { width: 500, height: 520 },
  { width: 374, height: 270 },
  { width: 374, height: 200 },
];

function isLeftOf(a: Point, b: Point, point: Point): boolean {
  return (b.x - a.x) * (point.y - a.y) > (b.y - a.y) * (point.x - a.x);
}

function doLinesCross(one: readonly Point[], other: readonly Point[]): boolean {
  return one.slice(1).some((b, i) =>
    other.slice(1).some((d, j) => {
      const a = at(one, i);
      const c = at(other, j);
      return isLeftOf(a, b, c) !== isLeftOf(a, b, d) && isLeftOf(c, d, a) !== isLeftOf(c, d, b);
    }),
  );
}

/** Splits three to nine servers into up to three sides, by the digits of a hash of the seed. */
function splitServers(seed: number): string[][] {
  const count = 3 + (seed % 7);
  const sideCount = seed % 3 === 0 ? 3 : 2;
  const hash = Math.imul(seed, 2_654_435_761) >>> 8;
  const getSide = (index: number): number => (index < 2 ? index : Math.floor(hash / sideCount ** index) % sideCount);

  const sides = Array.from({ length: sideCount }, (): string[] => []);
  for (let index = 0; index < count; index++) at(sides, getSide(index)).push(`S${((index + seed) % count) + 1}`);
  return sides.filter((side) => side.length > 0);
}

describe('a partition', () => {
  it.each(sampleSeeds([1], 100))('is crossed by no message within one of its sides, with seed %i', (seed) => {
    const groups = splitServers(seed);
    const actions = [{ at: 300, do: 'partition', groups } as const];
    const { timeline, step } = createFigureInputAt(
      { ...defaultScenario, seed, servers: groups.flat().length, actions },
      400,
    );
    const { hosts, links } = timeline.worldAt(step);
    const addresses = hosts.map(({ address }) => address);

    // Every message between two servers takes their lane, so this covers all that the run can send.
    const crossings = RING_SIZES.flatMap((size) => {
      const layout = layOutCluster(addresses, links, size, true);
      const islands = listIslands(layout);
      expect(islands).toHaveLength(groups.length);
      return layout.groups
        .flatMap((group) => group.flatMap((from) => group.filter((to) => to !== from).map((to) => ({ from, to }))))
        .filter(({ from, to }) =>
          islands.some(({ shore }) => doLinesCross(getMessageLane(layout, from, to).points, shore)),
        )
        .map(({ from, to }) => `${groups.join(' | ')} at ${size.width}x${size.height}: S${from} to S${to}`);
    });
    expect(crossings).toEqual([]);
  });
});
