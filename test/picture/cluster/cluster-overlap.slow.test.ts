import { assert, describe, expect, it } from 'vitest';
import { NOTHING_HIDDEN } from '#analysis/questions/hidden-values.ts';
import { getPoll } from '#analysis/tallies/tally.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { buildClusterAnnotations } from '#picture/cluster/cluster.ts';
import { isAreaFree, layOutCluster } from '#picture/cluster/cluster-layout.ts';
import { buildNetworkFigure } from '#picture/cluster/connections.ts';
import { buildProcessFigure } from '#picture/cluster/process-figure.ts';
import { OUTER_RADIUS, SERVER_RADIUS } from '#picture/cluster/ring.ts';
import type { FigureInput } from '#picture/figure-input.ts';
import { boxAround, distance, distanceToBox, expandBox, type Size } from '#picture/layout/point.ts';
import { getGlyphHalfSize } from '#picture/messages/message-glyph.ts';
import { layOutMessages } from '#picture/messages/message-layout.ts';
import { nameRestingMessages } from '#picture/messages/message-names.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { sampleSize } from '../../level.ts';
import { createFigureInputAt } from '../moments.ts';

/** Checks the layout's own geometry at many more moments than test/browser/covered.spec.ts can visit. */

const SIZES = [
  { screen: 'the debugger', width: 300, height: 270 },
  { screen: 'a phone', width: 374, height: 300 },
  { screen: 'the room', width: 380, height: 290 },
  { screen: 'a laptop', width: 640, height: 490 },
];
const MOMENTS = sampleSize(19, 150);
const STRIDE_US = Math.floor(450_000 / MOMENTS);

function findProblems({ timeline, name, texts }: FigureInput, atUs: number, size: Size): string[] {
  const step = timeline.index.stepAt(atUs);
  const world = timeline.worldAt(step);
  const addresses = world.hosts.map(({ address }) => address);
  const context = {
    layout: layOutCluster(addresses, world.links, size),
    spec: timeline.spec,
    name,
    texts,
    hidden: NOTHING_HIDDEN,
  };
  const network = buildNetworkFigure(world.links, context);
  const { annotations } = buildClusterAnnotations(world, network, context, {
    timeline,
    step,
    violators: [],
    drawProcess: buildProcessFigure,
  });
  const problems: string[] = [];
  const candidates = world.hosts.filter(({ up, state }) => up && state.kind === 'server' && getPoll(state.raft));
  const tallies = annotations.marks.filter(({ className }) => className?.endsWith('tally'));
  if (tallies.length < candidates.length) problems.push('a candidate has no votes');
  const { places, scale } = context.layout.ring;
  for (const tally of tallies) {
    assert(tally.kind === 'group' && tally.marks[0]?.kind === 'rect');
    const { width, height } = tally.marks[0];
    const frame = boxAround(tally, { width: width / 2, height: height / 2 });
    const isAtTimer = places.some((server) => distanceToBox(server, frame) < OUTER_RADIUS * scale + 1);
    if (!isAtTimer) problems.push('votes float beside their candidate');
  }

  const moment = { timeline, world, step, atUs };
  const messages = layOutMessages(moment, context);
  if (messages.flatMap(({ envelopes }) => envelopes).length !== messagesInFlight(world).length)
    problems.push('a message is missing');
  for (const { at } of messages) {
    if (places.some((server) => distance(server, at) < SERVER_RADIUS * scale))
      problems.push('a message is on a server');
  }

  const names = nameRestingMessages({ messages, moment, context, taken: annotations.taken });
  annotations.taken.boxes.push(...messages.map(({ at, look }) => boxAround(at, getGlyphHalfSize(look))));
  for (const { name: words, box } of names) {
    if (!isAreaFree(expandBox(box, -3), annotations.taken)) problems.push(`"${words}" is covered`);
    annotations.taken.boxes.push(box);
  }
  return problems.map((problem) => `${atUs} µs: ${problem}`);
}

describe.each([3, 4, 5, 6, 7, 8, 9])('%i servers, with a contested election, commands and a partition', (servers) => {
  const names = Array.from({ length: servers }, (_, index) => `S${index + 1}`);
  const actions = [
    { at: 260, do: 'submit', client: 'C1', command: 'set x 1' },
    { at: 300, do: 'partition', groups: [names.slice(0, 2), names.slice(2)] },
    { at: 320, do: 'submit', client: 'C1', command: 'set y 2' },
    { at: 400, do: 'crash', server: 'S2' },
  ] as const;
  const raft = { electionTimeoutMs: [150, 190] } as const;

  it.each(SIZES)('omit no message and cover no name on $screen', (size) => {
    const run = createFigureInputAt({ ...defaultScenario, servers, seed: servers, raft, actions }, 600);
    const times = Array.from({ length: MOMENTS }, (_, index) => 150_000 + index * STRIDE_US);
    expect(times.flatMap((atUs) => findProblems(run, atUs, size))).toEqual([]);
  });
});
