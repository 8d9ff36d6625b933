import { expect, it } from 'vitest';
import { NOTHING_HIDDEN } from '#analysis/questions/hidden-values.ts';
import { buildClusterAnnotations } from '#picture/cluster/cluster.ts';
import { layOutCluster } from '#picture/cluster/cluster-layout.ts';
import { buildNetworkFigure } from '#picture/cluster/connections.ts';
import { buildHostFigure } from '#picture/cluster/hosts.ts';
import { layOutRing } from '#picture/cluster/ring.ts';
import type { Size } from '#picture/layout/point.ts';
import type { FigureMark } from '#picture/marks/mark.ts';
import { layOutMessages, type MessageMoment } from '#picture/messages/message-layout.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import type { Scenario } from '#scenario/types.ts';
import { en } from '#texts/en/index.ts';
import { anyOf } from '../../text-patterns.ts';
import { createFigureInputAt } from '../moments.ts';

const SMALL = { width: 344, height: 170 };
const LARGE = { width: 620, height: 480 };
const COMMAND = { at: 200, do: 'submit', client: 'C1', command: 'set x 7', server: 'S1' } as const;

function listTexts(marks: readonly FigureMark[]): string[] {
  return marks.flatMap((mark) => {
    if (mark.kind === 'group') return listTexts(mark.marks);
    return mark.kind === 'text' ? mark.text : [];
  });
}

function draw(scenario: Scenario, atMs: number, size: Size, isSubject: MessageMoment['isSubject'] = () => false) {
  const { timeline, step, atUs, name, texts } = createFigureInputAt(scenario, atMs);
  const world = timeline.worldAt(step);
  const addresses = world.hosts.map(({ address }) => address);
  const context = {
    layout: layOutCluster(addresses, world.links, size, true),
    spec: timeline.spec,
    name,
    texts,
    hidden: NOTHING_HIDDEN,
  };
  const network = buildNetworkFigure(world.links, context);
  const { annotations } = buildClusterAnnotations(world, network, context, { timeline, step, violators: [] });
  return {
    hosts: world.hosts.map((host) => listTexts(buildHostFigure(host, context).marks)),
    notes: listTexts(annotations.marks),
    messages: layOutMessages({ timeline, world, step, atUs, isSubject }, context),
  };
}

it('chooses the level by the size, and the smallest only beside a table', () => {
  const sizes = [LARGE, { width: 344, height: 220 }, SMALL];
  expect(sizes.map((size) => layOutRing(size, 5, true).detail.discLines)).toEqual([3, 2, 1]);
  expect(layOutRing(SMALL, 5).detail.discLines).toBe(2);
});

it('shows only names and the leader in a small ring', () => {
  const { hosts, notes } = draw(defaultScenario, 190, SMALL);
  expect(hosts).toEqual([['S1'], ['S2'], ['S3'], ['S4'], ['S5'], ['C1']]);
  expect(notes).toEqual([en.common.roles.leader]);
});

it('labels every message in a large ring, and only the subject in a small one', () => {
  const listReceivers = (size: Size): number[] =>
    draw({ ...defaultScenario, actions: [COMMAND] }, 218, size, ({ to }) => to === 4)
      .messages.filter(({ look }) => look.label === 'x=7')
      .flatMap(({ envelopes }) => envelopes.map(({ to }) => to));
  expect(listReceivers(LARGE)).toHaveLength(4);
  expect(listReceivers(SMALL)).toEqual([4]);
});

it('shows the configurations that differ from the leader’s in a small ring', () => {
  const change = { at: 400, do: 'removeServer', server: 'leader', remove: 'S2' } as const;
  const { notes } = draw({ ...defaultScenario, raft: { membership: 'joint' }, actions: [change] }, 401, SMALL);
  expect(notes.filter((note) => /^\d/.test(note))).toEqual([
    '1,2,3,4,5|1,3,4,5',
    ...Array<string>(4).fill('1,2,3,4,5'),
  ]);
});

it.each([SMALL, { width: 344, height: 220 }, LARGE])('says that a result is unknown at $width x $height', (size) => {
  const isolate = { at: 199, do: 'partition', groups: [['S1'], ['S2', 'S3', 'S4', 'S5']] } as const;
  const { notes } = draw({ ...defaultScenario, actions: [isolate, COMMAND] }, 3000, size);
  expect(notes.map((note) => note.trim()).join(' ')).toMatch(anyOf(en.notes.outcomes.unknown, en.marks.unknown));
});

it('a tall ring has larger servers, unless many clients need the room', () => {
  const tall = { width: 340, height: 600 };
  const { scale } = layOutRing({ ...tall, height: tall.width }, 5);

  expect(layOutRing(tall, 5).scale).toBeGreaterThan(scale);
  expect(layOutRing(tall, 5, false, 5).scale).toBeLessThan(layOutRing(tall, 5).scale);
});
