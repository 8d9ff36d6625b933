import { beforeAll, describe, expect, it } from 'vitest';
import { formatAddress } from '#engine/cluster/names.ts';
import { FIGURE_BUILDERS, type FigureName } from '#features/export/formats/picture.ts';
import type { FigureInput } from '#picture/figure-input.ts';
import { findPaxosMajorities } from '#picture/protocols/paxos-attempts.ts';
import { buildPaxosTallies } from '#picture/protocols/paxos-tallies.ts';
import { listRowMarks } from '#picture/story/row-marks.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import type { Scenario } from '#scenario/types.ts';
import { tellInFull } from '#story/facts/telling.ts';
import { buildStory } from '#story/story.ts';
import { describeEvent } from '#texts/describe/events/events.ts';
import { en } from '#texts/en/index.ts';
import { protocolTexts } from '#texts/en/protocols/index.ts';
import { fillTemplate } from '#texts/template.ts';
import { createFigureInputAt, HIDDEN_BY_QUESTION, loadTestScene } from '../moments.ts';
import { findTexts } from './find-texts.ts';

type Action = NonNullable<Scenario['actions']>[number];

const { reasons, majorities, chart } = protocolTexts;

// Opening a scene loads its protocol and the small protocols' texts.
beforeAll(async () => {
  const scenes = [
    'paxos',
    'chord',
    'bully',
    'vector-clocks',
    'global-state',
    'averaging-clocks',
    'coordinator',
    'state-transfer',
    'who-has-the-file',
  ];
  await Promise.all([...scenes.map((id) => loadTestScene(id)), loadTestScene('who-has-the-file', 'tracker')]);
});

function act(at: number, server: string, what: string): Action {
  return { at, do: 'act', server, what };
}

function crash(at: number, server: string): Action {
  return { at, do: 'crash', server };
}

function play(
  lesson: NonNullable<Scenario['lesson']>,
  servers: number,
  actions: readonly Action[],
  untilMs: number,
): FigureInput {
  return createFigureInputAt(
    { ...defaultScenario, servers, clients: 0, network: { latencyMs: 10 }, lesson, actions },
    untilMs,
  );
}

function read(view: FigureName, input: FigureInput, className: string): string {
  return findTexts(FIGURE_BUILDERS[view](input).marks, className).join(' ').replace(/ +/g, ' ');
}

/** Also checks that an open question hides the reason. */
function readReason(view: FigureName, input: FigureInput, className = 'reason'): string {
  expect(read(view, { ...input, hidden: HIDDEN_BY_QUESTION }, className)).toBe('');
  return read(view, input, className);
}

describe('Paxos with five servers', () => {
  const first: Action[] = [
    {
      at: 1,
      do: 'partition',
      groups: [
        ['S1', 'S2', 'S3'],
        ['S4', 'S5'],
      ],
    },
    act(5, 'S2', 'propose y=7'),
    {
      at: 70,
      do: 'partition',
      groups: [
        ['S1', 'S2'],
        ['S3', 'S4', 'S5'],
      ],
    },
  ];
  const second = act(80, 'S5', 'propose y=8');

  it('connects the shared server with the value that the later proposer adopts', () => {
    const input = play({ protocol: 'paxos' }, 5, [...first, second], 125);
    const { tallies, shared } = findPaxosMajorities(input);

    expect(tallies.map(({ attempt, phase }) => [...attempt.counted[phase]].sort((a, b) => a - b).join(''))).toEqual([
      '123',
      '345',
      '345',
    ]);
    expect(shared).toEqual([{ address: 3, reported: 'y=7', hasForgotten: false }]);
    expect(readReason('logs', input, 'paxos-connector')).toContain('y=7');
    expect(readReason('logs', input)).toBe(
      fillTemplate(majorities.adopts, { proposer: 'S5', value: 'y=7', wish: 'y=8' }),
    );
  });

  it('does not count a promise that is still in flight', () => {
    const promises = findPaxosMajorities(play({ protocol: 'paxos' }, 5, [...first, second], 95)).tallies[1]?.attempt;
    expect([promises?.reports.size, promises?.counted.promises.size]).toEqual([3, 1]);
  });

  it('keeps its height however many messages are in flight', () => {
    const rivals = ['S1', 'S2', 'S3', 'S4'].map((server) => act(5, server, 'propose y=7'));
    const getHeight = (ms: number): number =>
      buildPaxosTallies(play({ protocol: 'paxos' }, 5, rivals, ms), { width: 358, height: 350 }).height;
    expect(getHeight(16)).toBe(getHeight(1));
  });

  it('blames a shared server that has forgotten', () => {
    const input = play({ protocol: 'paxos' }, 5, [...first, act(75, 'S3', 'forget'), second], 125);
    expect(findPaxosMajorities(input).shared).toEqual([{ address: 3, reported: null, hasForgotten: true }]);
  });

  it('compares a refused attempt with the promise that blocks it', () => {
    const input = play({ protocol: 'paxos' }, 5, [act(5, 'S1', 'propose y=7'), act(20, 'S4', 'propose y=8')], 36);
    expect(readReason('logs', input, 'marker-refused')).toBe('1 < 4 1 < 4 1 < 4 1 < 4');
  });
});

it('shows a range of Chord that wraps around, and a key that is not found', () => {
  const input = play({ protocol: 'chord', start: { S2: 1, S3: 1, S4: 1 } }, 6, [act(5, 'S3', 'get 5')], 60);
  expect(readReason('cluster', input)).toContain(fillTemplate(reasons.owns, { node: 'S2', first: 4, last: 1 }));
  expect(readReason('cluster', input)).toContain(fillTemplate(reasons.notFound, { key: 5 }));
});

describe('the bully algorithm', () => {
  const playUntil = (ms: number): FigureInput =>
    play({ protocol: 'bully' }, 3, [crash(1, 'S3'), act(5, 'S1', 'notice')], ms);

  it('says why one process gives up and another wins', () => {
    expect(readReason('cluster', playUntil(30))).toBe(fillTemplate(reasons.outranked, { higher: 'S2', lower: 'S1' }));
    expect(readReason('cluster', playUntil(80))).toBe(fillTemplate(reasons.noReply, { silent: 'S3' }));
  });

  it('keeps a reply apart from its request in the story', () => {
    const { timeline, step } = playUntil(30);
    const { items } = buildStory(timeline, { firstStep: 1, lastStep: step });
    const arrows = items.flatMap((item) =>
      'steps' in item ? listRowMarks(item, tellInFull(item, timeline), timeline).arrows : [],
    );
    expect(arrows.filter(({ isReturn }) => isReturn === true)).toMatchObject([{ from: 2, to: 1 }]);
  });
});

it('compares two vectors position by position', () => {
  const input = play({ protocol: 'events' }, 2, [act(5, 'S2', 'u'), act(10, 'S2', 'v'), act(20, 'S1', 'w')], 20);
  expect(readReason('diagram', { ...input, stamps: 'vector' })).toBe(`v w S1 0 < 1 S2 2 > 0 ${reasons.concurrent}`);
});

it('adds up a snapshot, and says what it misses', () => {
  const lesson = { protocol: 'accounts', numbers: { amount: 4 }, start: { S1: 9, S2: 6 } } as const;
  const input = play(lesson, 2, [act(5, 'S2', 'pay'), act(7, 'S1', 'record'), act(9, 'S2', 'record')], 30);
  expect(readReason('diagram', input)).toBe(fillTemplate(reasons.unrecorded, { equation: '9 + 2 = 11', amount: 4 }));
});

it('draws the average of the clocks', () => {
  const input = play({ protocol: 'averaging-clocks', start: { S2: 40, S3: -10 } }, 3, [act(5, 'S1', 'poll')], 30);
  expect(readReason('logs', input)).toBe(fillTemplate(chart.average, { names: 'S2, S3', amount: '+15 ms' }));
});

it('shows the request that a restarted coordinator has forgotten', () => {
  const actions: Action[] = [
    act(1, 'S3', 'enter'),
    act(5, 'S2', 'enter'),
    crash(30, 'S1'),
    { at: 40, do: 'restart', server: 'S1' },
  ];
  const input = play({ protocol: 'lock-server' }, 3, actions, 50);
  expect(read('cluster', input, 'lock-queue')).toContain(`S2 ${reasons.lostQueue}`);
  expect(readReason('cluster', input)).toBe(fillTemplate(reasons.noReply, { silent: 'S1' }));
});

it('compares the copies of replicas', () => {
  const input = play({ protocol: 'replicas', start: { S1: 1, S2: 1, S3: 2 } }, 3, [act(5, 'S1', 'add 3')], 30);
  expect(readReason('cluster', input)).toContain('4 = 4 ≠ 5');
});

it('keeps only the route that has found the file', () => {
  const numbers = { 'S1 S2': 1, 'S1 S3': 1, 'S3 S4': 1, 'S4 S5': 1 };
  const input = play({ protocol: 'file-search', numbers, start: { S5: 15 } }, 5, [act(5, 'S1', 'search')], 100);
  expect(readReason('cluster', input)).toBe('S1→S3→S4→S5');
});

it('names the origin of each part of a file', () => {
  const lesson = { protocol: 'file-parts', numbers: { tracker: 4 }, start: { S2: 3 } } as const;
  expect(read('cluster', play(lesson, 4, [act(5, 'S1', 'search')], 200), 'file-parts')).toBe('1 S2 2 S2 1 2');
});

it('names a clock correction of 0 ms', () => {
  const fact = { type: 'Did', deed: 'isCorrected', event: '', values: { byUs: 0 } } as const;
  expect(describeEvent({ server: 2, fact }, formatAddress, en, null).title).toBe(
    fillTemplate(protocolTexts.eventTitles.isCorrected, { who: 'S2', byUs: '0 ms' }),
  );
});
