import { describe, expect, it } from 'vitest';
import { buildClusterFigure } from '#picture/cluster/cluster-figure.ts';
import { getHostPosition, layOutCluster } from '#picture/cluster/cluster-layout.ts';
import { clientBox, SERVER_RADIUS } from '#picture/cluster/ring.ts';
import type { FigureInput } from '#picture/figure-input.ts';
import {
  type Box,
  boxAround,
  boxesOverlap,
  distanceBetweenBoxes,
  distanceToBox,
  expandBox,
  type Size,
} from '#picture/layout/point.ts';
import { estimateTextWidth } from '#picture/layout/text-metrics.ts';
import type { FigureMark } from '#picture/marks/mark.ts';
import { getMessageName } from '#picture/messages/message-appearance.ts';
import { getMessageLane } from '#picture/messages/message-lane.ts';
import { getGlyphBox, layOutMessages } from '#picture/messages/message-layout.ts';
import { createRingLayer } from '#picture/moment-layers.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { deriveMomentView } from '#story/moment/moment-view.ts';
import { ALL_SCENES } from '../../scenes/answer-keys.ts';
import { flatten, readTexts } from '../figure-inputs.ts';
import { createFigureInputAt, loadTestScene } from '../moments.ts';
import { listStopMoments } from '../stop-moments.ts';

/** At every stop and answer, a label of the ring is nearer to its own server or message than to another, or connected to it. */

const SIZES: Readonly<Record<string, Size>> = {
  laptop: { width: 600, height: 390 },
  projector: { width: 330, height: 210 },
  phone: { width: 374, height: 270 },
};

/** Returns the box of the letters of a label, or null if it has none. */
function measureLetters(label: FigureMark): Box | null {
  const origin = label.kind === 'group' ? label : { x: 0, y: 0 };
  const lines = (label.kind === 'group' ? label.marks : [label]).filter((mark) => mark.kind === 'text');
  const [first] = lines;
  if (first === undefined) return null;

  const width = Math.max(...lines.map(({ text, size }) => estimateTextWidth(text.trim(), size)));
  const middleY = lines.reduce((sum, { y, size }) => sum + y - 0.35 * size, 0) / lines.length;
  const half = { width: width / 2, height: (lines.length * first.size) / 2 };
  return boxAround({ x: origin.x + first.x, y: origin.y + middleY }, half);
}

function findProblems(input: FigureInput, size: Size): string[] {
  const { timeline, step, atUs, hidden, texts } = input;
  const world = timeline.worldAt(step);
  const layer = createRingLayer(deriveMomentView(input));
  const marks = flatten(buildClusterFigure(input, size, { layer }).marks);

  const addresses = world.hosts.map(({ address }) => address);
  const layout = layOutCluster(addresses, world.links, size);
  const context = { ...input, layout, spec: timeline.spec };
  const messages = layOutMessages({ ...layer, timeline, world, step, atUs }, context).filter(
    ({ opacity }) => opacity === 1,
  );

  const gapToHost = (box: Box, address: number): number => {
    const centre = getHostPosition(layout, address);
    if (layout.clients.includes(address)) return distanceBetweenBoxes(box, clientBox(centre, layout.ring));
    return distanceToBox(centre, box) - SERVER_RADIUS * layout.ring.scale;
  };
  const gapToLane = (box: Box, from: number, to: number): number =>
    Math.min(...getMessageLane(layout, from, to).points.map((point) => distanceToBox(point, box)));

  const connectors = marks.filter(({ className }) => className === 'label-connector');
  const isTied = ({ className = '', attributes, meaning }: FigureMark): boolean =>
    className.includes('subject-outcome') ||
    (attributes?.['data-has-connector'] !== undefined && connectors.some((connector) => connector.meaning === meaning));

  /** Returns the gap to the label's owner, and the gaps to what it could be taken to name. */
  const measureGaps = (label: FigureMark, box: Box): { own: number; others: number[] } | null => {
    const owner = label.attributes?.['data-of'];
    if (typeof owner === 'number') {
      const others = addresses.filter((address) => address !== owner);
      return { own: gapToHost(box, owner), others: others.map((address) => gapToHost(box, address)) };
    }

    const { meaning } = label;
    if (typeof meaning !== 'object' || meaning.from === undefined || meaning.to === undefined) return null;
    const { from, to } = meaning;
    const bystanders = layout.servers.filter((server) => server !== from && server !== to);
    const toBystanders = bystanders.map((server) => gapToHost(box, server));
    if (label.kind !== 'text') {
      const toGlyphs = messages.map((message) => distanceBetweenBoxes(box, getGlyphBox(message)));
      return { own: gapToLane(box, from, to), others: [...toBystanders, ...toGlyphs] };
    }

    const gaps = messages.map((message) => ({
      isOwn: message.envelopes.some((envelope) => envelope.from === from && envelope.to === to),
      isAlike: getMessageName(message.envelopes[0].message, texts, hidden) === label.text,
      gap: distanceBetweenBoxes(box, getGlyphBox(message)),
    }));
    const own = Math.min(gapToLane(box, from, to), ...gaps.filter(({ isOwn }) => isOwn).map(({ gap }) => gap));
    const toOthers = gaps.filter(({ isOwn, isAlike }) => !isOwn && !isAlike).map(({ gap }) => gap);
    return { own, others: [...toBystanders, ...toOthers] };
  };

  const labels = marks.filter(({ className = '' }) => /ring-note|message-name/.test(className));
  return labels.flatMap((label) => {
    const box = measureLetters(label);
    if (box === null) return [];

    const words = readTexts([label]).join('');
    const isNote = /trail-name|subject-outcome/.test(label.className ?? '');
    if (isNote && messages.some((message) => boxesOverlap(expandBox(box, -1), getGlyphBox(message))))
      return `“${words}” is covered`;

    const gaps = measureGaps(label, box);
    const isClear = gaps === null || gaps.others.every((gap) => gap >= gaps.own);
    return isClear || isTied(label) ? [] : `“${words}” is nearer to another`;
  });
}

describe.each(ALL_SCENES)('$name', ({ id, variant }) => {
  it('has every label at its owner, and no note under a message', async () => {
    const problems = listStopMoments(await loadTestScene(id, variant)).flatMap(({ title, input }) =>
      Object.entries(SIZES).flatMap(([screen, size]) =>
        findProblems(input, size).map((problem) => `${title}, ${screen}: ${problem}`),
      ),
    );
    expect(problems).toEqual([]);
  });
});

it('does so at each event of a run in the debugger’s small ring', () => {
  const actions = [
    { at: 300, do: 'submit', client: 'C1', command: 'set x 1' },
    { at: 400, do: 'crash', server: 'leader' },
    { at: 800, do: 'submit', client: 'C1', command: 'set y 2' },
  ] as const;
  const run = createFigureInputAt({ ...defaultScenario, actions }, 1000);

  const problems = Array.from({ length: run.step }, (_, index) => index + 1).flatMap((step) => {
    const input = { ...run, step, atUs: run.timeline.index.atUs(step), topic: { kind: 'event' } as const };
    return findProblems(input, { width: 560, height: 250 }).map((problem) => `event ${step}: ${problem}`);
  });
  expect(problems).toEqual([]);
});
