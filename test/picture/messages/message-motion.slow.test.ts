import { describe, expect, it } from 'vitest';
import { NOTHING_HIDDEN } from '#analysis/questions/hidden-values.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { getAreasOccupiedByHosts, getHostPosition, layOutCluster } from '#picture/cluster/cluster-layout.ts';
import type { FigureInput } from '#picture/figure-input.ts';
import { boxAround, distance, distanceToBox } from '#picture/layout/point.ts';
import { layOutMessages } from '#picture/messages/message-layout.ts';
import { drawPlacedMessage } from '#picture/messages/message-marks.ts';
import { nameMovingMessages, nameRestingMessages } from '#picture/messages/message-names.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import type { Scenario } from '#scenario/types.ts';
import { type Frame, listBackwardMoves, listJumps } from '../../browser/motion/jumps.ts';
import { allTimeOutAt, createFigureInputAt } from '../moments.ts';

const LAPTOP = { width: 620, height: 480 };
const PHONE = { width: 374, height: 300 };
const US_PER_MS = 15;

function layOut({ timeline, name, texts }: FigureInput, atMs: number, usPerMs?: number, size = LAPTOP) {
  const atUs = Math.round(1000 * atMs);
  const step = timeline.index.stepAt(atUs);
  const world = timeline.worldAt(step);
  const addresses = world.hosts.map(({ address }) => address);
  const context = {
    layout: layOutCluster(addresses, world.links, size, true),
    spec: timeline.spec,
    name,
    texts,
    hidden: NOTHING_HIDDEN,
  };
  const moment = { timeline, world, step, atUs, usPerMs };
  return { moment, context, messages: layOutMessages(moment, context), taken: getAreasOccupiedByHosts(context.layout) };
}

function toFrame({ messages, context }: ReturnType<typeof layOut>): Frame {
  const marks = messages.flatMap(({ envelopes, at }) =>
    envelopes.map(({ from, to, ordinal, copy }) => {
      const mark = { kind: 'message', ...at, target: getHostPosition(context.layout, to) } as const;
      return [`${from}>${to}#${ordinal}.${copy}`, mark] as const;
    }),
  );
  return Object.fromEntries(marks);
}

describe.each([LAPTOP, PHONE])('in a ring of $width x $height', (size) => {
  it.each([3, 4, 5, 6, 7, 8, 9])('every request of %i simultaneous candidates flies by itself', (servers) => {
    const run = createFigureInputAt(allTimeOutAt(20, servers), 30);
    const early = layOut(run, 20, US_PER_MS, size).messages;
    const late = layOut(run, 29.9, US_PER_MS, size).messages;

    expect(late).toHaveLength(servers * (servers - 1));
    const travelled = late.map(({ at }, index) => distance(at, early[index]?.at ?? at));
    expect(Math.min(...travelled)).toBeGreaterThan(4);
  });

  it('no message jumps, turns back or moves at a pause, through losses and a partition that heals', () => {
    const scenario: Scenario = {
      ...defaultScenario,
      network: { latencyMs: [10, 25], lossPercent: 15, duplicatePercent: 15 },
      timers: { scriptMs: { S1: [10], S3: [12], S4: [74] } },
      actions: [
        {
          at: 5,
          do: 'partition',
          groups: [
            ['S1', 'S2'],
            ['S3', 'S4', 'S5'],
          ],
        },
        { at: 15, do: 'healAll' },
        { at: 60, do: 'submit', client: 'C1', command: 'set counter 12' },
      ],
    };
    const run = createFigureInputAt(scenario, 120);
    const film = (usPerMs?: number) =>
      Array.from({ length: 240 }, (_, index) => toFrame(layOut(run, index / 2, usPerMs, size)));

    const frames = film(US_PER_MS);
    expect(new Set(frames.flatMap(Object.keys)).size).toBeGreaterThan(20);
    expect([...listJumps(frames), ...listBackwardMoves(frames)]).toEqual([]);
    expect(film()).toEqual(frames);
  });
});

it('keeps a name in its place during the flight', () => {
  const run = createFigureInputAt(defaultScenario, 170);
  const places = [157, 160, 164].flatMap((atMs) => nameMovingMessages(layOut(run, atMs, US_PER_MS), () => true));
  expect(places).toHaveLength(3);
  for (const place of places) expect(place).toMatchObject({ name: 'RequestVote', centre: places[0]?.centre });
});

it.each([157, 160, 164])('puts a resting name right at its message, at %i ms', (atMs) => {
  const input = layOut(createFigureInputAt(defaultScenario, 170), atMs);
  const gaps = nameRestingMessages(input).flatMap(({ envelope, box }) =>
    input.messages.filter(({ envelopes }) => envelopes[0] === envelope).map(({ at }) => distanceToBox(at, box)),
  );
  expect(gaps).toHaveLength(1);
  expect(gaps[0]).toBeLessThan(16);
});

it('leaves out a name that has no room at any of its messages', () => {
  const input = layOut(createFigureInputAt(defaultScenario, 160), 160);
  input.taken.boxes.push(...input.messages.map(({ at }) => boxAround(at, { width: 20, height: 20 })));
  expect(nameRestingMessages(input)).toEqual([]);
});

it('stacks the messages that wait at a frozen server', () => {
  const run = createFigureInputAt({ ...defaultScenario, actions: [{ at: 220, do: 'pause', server: 'S3' }] }, 370);
  expect(layOut(run, 370).messages.map(({ envelopes }) => envelopes.map(({ to }) => to))).toEqual([[3, 3, 3]]);
});

it('explains a stack of different messages as a stack', () => {
  const run = createFigureInputAt({ ...defaultScenario, actions: [{ at: 10, do: 'pause', server: 'S2' }] }, 400);
  const stacks = layOut(run, 400).messages.filter(({ envelopes }) => envelopes.length > 1);
  const [glyph] = stacks.flatMap(drawPlacedMessage);
  expect(glyph?.meaning).toMatchObject({ kind: 'stack' });
});

it('sums up a flood on its lanes', () => {
  const run = createFigureInputAt({ ...defaultScenario, raft: { heartbeatMs: 0.2 } }, 205);
  const { messages, moment } = layOut(run, 205);
  expect(messages).toHaveLength(8);
  expect(messages.flatMap(({ envelopes }) => envelopes)).toHaveLength(messagesInFlight(moment.world).length);
});

it('sums up a connection whose messages could not be told apart, and no other', () => {
  const load = { at: 300, every: 1, until: 400, do: 'submit', client: 'C1', command: 'add x 1', server: 'S1' } as const;
  const layOutLoad = (every: number) =>
    layOut(createFigureInputAt({ ...defaultScenario, servers: 3, actions: [{ ...load, every }] }, 360), 360).messages;
  const countMarks = (every: number) =>
    layOutLoad(every).filter(({ envelopes: [{ message }] }) => message.type === 'ClientRequest').length;
  expect([countMarks(1), countMarks(4)]).toEqual([1, 3]);
});

it('fades heartbeats, and no vote requests, where time hurries', () => {
  const run = createFigureInputAt(defaultScenario, 240);
  const getOpacity = (atMs: number, usPerMs?: number) => layOut(run, atMs, usPerMs).messages[0]?.opacity;
  expect(getOpacity(238, 70)).toBeLessThan(0.5);
  expect([getOpacity(238, US_PER_MS), getOpacity(238), getOpacity(160, 70)]).toEqual([1, 1, 1]);
});

it('writes a command beside its lane if its glyph would cover the hosts', () => {
  const submit = { at: 220, do: 'submit', client: 'C1', command: 'set counter 1234', server: 'S1' } as const;
  const input = layOut(
    createFigureInputAt({ ...defaultScenario, servers: 3, actions: [submit] }, 221),
    221,
    undefined,
    PHONE,
  );
  expect(input.messages.map(({ look }) => look.label)).toEqual(['']);
  expect(nameRestingMessages(input).map(({ name }) => name)).toEqual([expect.stringContaining('counter')]);
});

it('in a small ring, one message of a round carries its command all the way', () => {
  const actions = [{ at: 300, do: 'submit', client: 'C1', command: 'set k 4', server: 'S1' }] as const;
  const run = createFigureInputAt({ ...defaultScenario, network: { latencyMs: 10 }, actions }, 330);

  for (const atMs of [311, 315, 319]) {
    const labelled = layOut(run, atMs, US_PER_MS, { width: 360, height: 170 }).messages.filter(
      ({ look }) => look.label !== '',
    );
    expect(labelled.map(({ look, envelopes }) => [look.label, envelopes[0].to])).toEqual([['k=4', 2]]);
  }
});
