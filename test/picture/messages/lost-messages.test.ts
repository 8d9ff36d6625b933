import { expect, it } from 'vitest';
import { at } from '#base/assert.ts';
import type { World } from '#engine/cluster/types.ts';
import { buildClusterAnnotations } from '#picture/cluster/cluster.ts';
import { getHostPosition, layOutCluster } from '#picture/cluster/cluster-layout.ts';
import { buildNetworkFigure } from '#picture/cluster/connections.ts';
import { buildHostFigure, type ClusterDrawContext } from '#picture/cluster/hosts.ts';
import { findIsland } from '#picture/cluster/islands.ts';
import type { FigureInput } from '#picture/figure-input.ts';
import { angleTo, type Box, boxAround, boxesOverlap, polarToPoint, type Size } from '#picture/layout/point.ts';
import { groupAt } from '#picture/marks/mark.ts';
import { getGlyphEdgeDistance } from '#picture/messages/message-glyph.ts';
import { layOutMessages, type PlacedMessage } from '#picture/messages/message-layout.ts';
import { listCoveredBoxes } from '#picture/messages/message-marks.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import type { Scenario } from '#scenario/types.ts';
import { sampleSeeds } from '../../level.ts';
import { listTextBoxes } from '../figure-inputs.ts';
import { createFigureInputAt } from '../moments.ts';

const PARTITIONS = [
  '1|2345',
  '1|23',
  '13|245',
  '1|23456789',
  '12|34567',
  '1|23|45',
  '147|258|369',
  '3|1245',
  '1|234567',
];
const SIZES = [
  { width: 520, height: 320 },
  { width: 344, height: 260 },
  { width: 640, height: 470 },
  { width: 380, height: 150 },
];
const CUT_MS = 300;
const HEAL_MS = 655;
const FRAME_US = 500;

/** S1 leads, and gets two commands once it is cut off. The partition heals while messages are on their way into it. */
function createPartition(seed: number): Scenario {
  const groups = at(PARTITIONS, seed % PARTITIONS.length)
    .split('|')
    .map((side) => Array.from(side, (digit) => `S${digit}`));
  return {
    ...defaultScenario,
    seed,
    servers: groups.flat().length,
    timers: { scriptMs: { S1: [100] } },
    actions: [
      { at: CUT_MS, do: 'partition', groups },
      { at: CUT_MS + 1, do: 'submit', client: 'C1', command: 'set x 1', server: 'S1' },
      { at: CUT_MS + 2, do: 'submit', client: 'C1', command: 'set y 2', server: 'S1' },
      { at: HEAL_MS, do: 'healAll' },
    ],
  };
}

interface Frame {
  readonly atUs: number;
  readonly context: ClusterDrawContext;
  readonly lost: readonly PlacedMessage[];
  /** The words in the discs, and the roles beside them. */
  readonly texts: ReturnType<typeof listTextBoxes>;
}

function listServerTexts({ timeline, step }: FigureInput, context: ClusterDrawContext): Frame['texts'] {
  const world = timeline.worldAt(step);
  const network = buildNetworkFigure(world.links, context);
  const { annotations } = buildClusterAnnotations(world, network, context, { timeline, step, violators: [] });
  const roles = annotations.marks.filter(({ className }) => className?.includes('role-word'));
  const discs = world.hosts.map((host) =>
    groupAt(getHostPosition(context.layout, host.address), buildHostFigure(host, context).marks),
  );
  return listTextBoxes([...discs, ...roles]);
}

/** Returns the frames that show a lost message, each in motion and at rest. */
function film(scenario: Scenario, size: Size): Frame[] {
  const input = createFigureInputAt(scenario, HEAL_MS + 20);
  const { timeline } = input;
  const contexts = new Map<World['links'], ClusterDrawContext>();
  const textsByStep = new Map<number, Frame['texts']>();
  const frames: Frame[] = [];

  for (let atUs = 1000 * CUT_MS; atUs < input.atUs; atUs += FRAME_US) {
    const step = timeline.index.stepAt(atUs);
    const world = timeline.worldAt(step);
    const addresses = world.hosts.map(({ address }) => address);
    const context = contexts.get(world.links) ?? {
      ...input,
      spec: timeline.spec,
      layout: layOutCluster(addresses, world.links, size, true),
    };
    contexts.set(world.links, context);

    for (const usPerMs of [15, undefined]) {
      const messages = layOutMessages({ timeline, world, step, atUs, usPerMs }, context);
      const lost = messages.filter(({ envelopes }) => envelopes[0].doomed);
      if (lost.length === 0) continue;

      const texts = textsByStep.get(step) ?? listServerTexts({ ...input, step }, context);
      textsByStep.set(step, texts);
      frames.push({ atUs, context, lost, texts });
    }
  }
  return frames;
}

function listBoxesWithCross(message: PlacedMessage): Box[] {
  if (message.pointer === null) return listCoveredBoxes(message);

  const angle = angleTo(message.lane.start, message.lane.end);
  const cross = polarToPoint(message.at, getGlyphEdgeDistance(message.look, angle) + 5, angle);
  return [...listCoveredBoxes(message), boxAround(cross, { width: 3.5, height: 3.5 })];
}

it.each(sampleSeeds([0, 11], 20))('no lost message covers a server’s text in any frame, with seed %i', (seed) => {
  const frames = film(createPartition(seed), at(SIZES, seed % SIZES.length));
  const covered = frames.flatMap(({ lost, texts }) => {
    const boxes = lost.flatMap(listBoxesWithCross);
    return texts.filter((text) => boxes.some((box) => boxesOverlap(box, text))).map(({ text }) => text);
  });

  expect(frames.length).toBeGreaterThan(100);
  expect([...new Set(covered)]).toEqual([]);
});

it('lost messages end at their sender’s shore, and those on one connection are one mark', () => {
  const frames = film({ ...createPartition(0), raft: { heartbeatMs: 4 } }, at(SIZES, 0)).filter(
    ({ atUs }) => atUs < 1000 * HEAL_MS,
  );
  const depths = frames.flatMap(({ lost, context }) =>
    lost.map(({ envelopes, at: position }) => findIsland(context.layout, envelopes[0].from)?.getDepth(position) ?? -1),
  );
  expect(Math.min(...depths)).toBeGreaterThan(0);
  expect(Math.min(...depths)).toBeLessThan(12);

  expect(frames.some(({ lost }) => lost.some(({ envelopes }) => envelopes.length > 1))).toBe(true);
  expect(frames.filter(({ lost }) => new Set(lost.map(({ lane }) => lane)).size < lost.length)).toEqual([]);
});
