import { expect, it } from 'vitest';
import { NOTHING_HIDDEN } from '#analysis/questions/hidden-values.ts';
import { FIGURE_BUILDERS } from '#features/export/formats/picture.ts';
import { buildClusterFigure } from '#picture/cluster/cluster-figure.ts';
import { layOutCluster } from '#picture/cluster/cluster-layout.ts';
import { listArrowPoints } from '#picture/cluster/connections.ts';
import type { FigureInput } from '#picture/figure-input.ts';
import { FontSize } from '#picture/layout/font-size.ts';
import type { FigureMark } from '#picture/marks/mark.ts';
import { getMessageLane } from '#picture/messages/message-lane.ts';
import { createRingLayer } from '#picture/moment-layers.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { deriveMomentView } from '#story/moment/moment-view.ts';
import { afterScript, atStop, flatten, readTexts } from '../figure-inputs.ts';
import { createFigureInputAt } from '../moments.ts';

const LAPTOP = { width: 520, height: 390 };
const PHONE = { width: 340, height: 260 };

function drawRing(input: FigureInput, size = LAPTOP): FigureMark[] {
  const layer = createRingLayer(deriveMomentView({ ...input, hidden: NOTHING_HIDDEN }));
  return [...buildClusterFigure(input, size, { layer }).marks];
}

function select(marks: readonly FigureMark[], pattern: RegExp): FigureMark[] {
  return flatten(marks).filter(({ className = '' }) => pattern.test(className));
}

function listNoteSizes(marks: readonly FigureMark[]): number[] {
  const notes = flatten(select(marks, /trail-name|subject-outcome/));
  return [...new Set(notes.flatMap((mark) => (mark.kind === 'text' ? mark.size : [])))];
}

it('gives all notes of a ring one size, which is large on a laptop', async () => {
  const input = await atStop('old-acknowledgement', 3);
  expect(readTexts(drawRing(input)).join('')).toContain('reply from term 2');
  expect(listNoteSizes(drawRing(input))).toEqual([FontSize.note]);
  expect(listNoteSizes(drawRing(input, PHONE))).toEqual([FontSize.label]);
});

it('prefers a small note to none', async () => {
  expect(listNoteSizes(drawRing(await atStop('repairing-logs', 7)))).toEqual([FontSize.label]);
});

it('keeps every message legible in a paused run, and clear of the arrows of earlier ones', () => {
  const requests = drawRing(createFigureInputAt(defaultScenario, 485));
  expect(readTexts(requests)).toContain('heartbeat');

  const replies = drawRing(createFigureInputAt(defaultScenario, 500));
  expect(select(replies, /message-body/)).toHaveLength(4);
  expect(select(replies, /road-arrived/)).toEqual([]);
  expect([...requests, ...replies].filter((mark) => mark.kind === 'group' && (mark.opacity ?? 1) < 1)).toEqual([]);
});

it('writes what a client waits for in at most two lines', async () => {
  const input = await atStop('old-term-trap', 6);
  for (let width = 300; width <= 640; width += 20) {
    const lines = readTexts(select(drawRing(input, { width, height: 390 }), /client-words/));
    expect([1, 2]).toContain(lines.length);
  }
});

it('names a candidate whose disc is too small for the word', () => {
  const marks = drawRing(afterScript('servers: 5', 'S1 times out'), { width: 300, height: 190 });
  expect(readTexts(select(marks, /role-word/))).toEqual(['candidate']);
});

it('keeps “leader” out of the last line, which borders on the table’s headings', () => {
  const size = { width: 320, height: 205 };
  const input = afterScript('servers: 5', 'S1 wins', 'S1 is isolated', 'S2 crashes', 'S3 wins');
  const words = select(drawRing(input, size), /role-word/).filter((mark) => mark.kind === 'group');

  expect(readTexts(words)).toEqual(['leader', 'crashed', 'leader']);
  expect(Math.max(...words.map(({ y }) => y))).toBeLessThan(size.height - 1.5 * FontSize.label);
});

it('leaves the lane of a stopped message to the labels beyond the partition', () => {
  const actions = [
    {
      at: 470,
      do: 'partition',
      groups: [
        ['S1', 'S2'],
        ['S3', 'S4', 'S5'],
      ],
    },
  ] as const;
  const input = createFigureInputAt({ ...defaultScenario, actions }, 485);
  const world = input.timeline.worldAt(input.step);
  const addresses = world.hosts.map(({ address }) => address);
  const layout = layOutCluster(addresses, world.links, LAPTOP);
  const context = { ...input, layout, spec: input.timeline.spec };

  const reserved = listArrowPoints(world, { isAnswer: false }, context);
  const lane = getMessageLane(layout, 1, 4).points;
  expect(reserved).toContain(lane[0]);
  expect(reserved).not.toContain(lane.at(-1));
});

it('names the configurations of a joint change alike in cells, badges and messages', async () => {
  const input = await atStop('leader-leaves/off', 2);
  const ring = drawRing({ ...input, topic: { kind: 'event' } });
  const names: unknown = expect.arrayContaining(['old+new', 'new']);
  expect(readTexts(FIGURE_BUILDERS.logs(input).marks)).toEqual(names);
  expect(readTexts(select(ring, /membership-badge/))).toEqual(names);
  expect(readTexts(select(ring, /message-body/))).toContain('new');
});

it('leaves a waiting client’s status out of a stop about an election', async () => {
  const texts = readTexts(drawRing(await atStop('old-term-trap', 5), PHONE)).join();
  expect(texts).toContain('2');
  expect(texts).not.toContain('waiting');
});
