import { describe, expect, it } from 'vitest';
import { NOTHING_HIDDEN } from '#analysis/questions/hidden-values.ts';
import { isClient } from '#engine/simulation/types.ts';
import { buildClusterFigure } from '#picture/cluster/cluster-figure.ts';
import { getHostPosition, layOutCluster } from '#picture/cluster/cluster-layout.ts';
import { clientBox, OUTER_RADIUS } from '#picture/cluster/ring.ts';
import { boxAround, boxesOverlap, distance, expandBox, type Size } from '#picture/layout/point.ts';
import type { FigureMark } from '#picture/marks/mark.ts';
import { listClientTagPositions } from '#picture/marks/tags.ts';
import { layOutMessages } from '#picture/messages/message-layout.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import type { Scenario, ScheduledActionJson } from '#scenario/types.ts';
import { en } from '#texts/en/index.ts';
import { createFigureInputAt, loadTestScene } from '../moments.ts';

const LAPTOP = { width: 620, height: 480 };
const COMMAND = { at: 200, do: 'submit', client: 'C1', command: 'set x 7', server: 'S1' } as const;

const runWith = (...actions: ScheduledActionJson[]): Scenario => ({ ...defaultScenario, actions });

/** Returns the texts inside the marks that have a class. */
function findTexts(marks: readonly FigureMark[], className: string, isInside = false): string[] {
  return marks.flatMap((mark) => {
    const matches = isInside || mark.className?.split(' ').includes(className) === true;
    if (mark.kind === 'group') return findTexts(mark.marks, className, matches);
    return mark.kind === 'text' && matches ? [mark.text] : [];
  });
}

function readAt(scenario: Scenario, atMs: number, className: string, size: Size = LAPTOP): string[] {
  return findTexts(buildClusterFigure(createFigureInputAt(scenario, atMs), size).marks, className);
}

function layOutAt(scenario: Scenario, atMs: number, hidesCommitment = false) {
  const { timeline, step, atUs, name, texts } = createFigureInputAt(scenario, atMs);
  const world = timeline.worldAt(step);
  const addresses = world.hosts.map(({ address }) => address);
  const layout = layOutCluster(addresses, world.links, LAPTOP);
  const context = {
    layout,
    spec: timeline.spec,
    name,
    texts,
    hidden: { ...NOTHING_HIDDEN, commitment: hidesCommitment },
  };
  return { layout, messages: layOutMessages({ timeline, world, step, atUs }, context) };
}

describe('servers', () => {
  it('counts the votes that a custom rule needs', () => {
    const scenario: Scenario = { raftlight: 1, servers: 5, timers: { scriptMs: { S1: [20] } } };
    expect(readAt(scenario, 25, 'tally').join(' ')).toBe(en.marks.votes(1, 5));
    expect(readAt({ ...scenario, rules: { win: 'votes >= 4' } }, 25, 'tally').join(' ')).toBe('1 of 5 votes, needs 4');
  });

  it.each([
    ['a laptop', LAPTOP],
    ['a phone', { width: 374, height: 300 }],
  ])('state their role and term on %s', (_, size) => {
    expect(readAt(defaultScenario, 170, 'server-role', size)).toEqual([
      en.common.roles.candidate,
      ...Array<string>(4).fill(en.common.roles.follower),
    ]);
    expect(readAt(defaultScenario, 200, 'server-term', size)).toEqual(Array<string>(5).fill('term 1'));
  });

  it.each([3, 4, 5, 6, 7, 8, 9])(
    'keep their names, and the leader its word and term, in a small ring of %i',
    (servers) => {
      const read = (className: string) =>
        readAt({ ...defaultScenario, servers }, 400, className, { width: 300, height: 270 });
      expect(read('server-name')).toHaveLength(servers);
      expect([...read('server-role'), ...read('role-word')]).toContain(en.common.roles.leader);
      expect(read('server-term')).toHaveLength(servers);
    },
  );

  it('show their configuration only while they disagree about it', () => {
    const change = { at: 400, do: 'removeServer', server: 'leader', remove: 'S2' } as const;
    const count = (servers: number, atMs: number): number =>
      readAt(
        { ...defaultScenario, servers, raft: { membership: 'single' }, actions: [change] },
        atMs,
        'membership-badge',
      ).length;
    expect([count(5, 399), count(5, 401)]).toEqual([0, 5]);
    expect([count(9, 399), count(9, 440)], 'the leader and the removed server').toEqual([0, 2]);
  });

  it('are called new, and not non-members, while they are being added', () => {
    const scenario: Scenario = {
      raftlight: 1,
      servers: 4,
      configuration: ['S1', 'S2', 'S3'],
      timers: { scriptMs: { S1: [20] } },
      raft: { membership: 'joint' },
      actions: [{ at: 200, do: 'addServer', server: 'leader', add: 'S4' }],
    };
    const roles = [199, 205, 215].flatMap((atMs) => readAt(scenario, atMs, 'server-role'));
    expect(roles).toContain(en.marks.newServer);
    expect(roles).not.toContain(en.marks.outside);
  });

  it('leave a joint configuration to the leader once all have it', () => {
    const change = { at: 400, do: 'removeServer', server: 'leader', remove: 'S2' } as const;
    const scenario: Scenario = { ...defaultScenario, raft: { membership: 'joint' }, actions: [change] };
    const joint = ['old+new', '1,2,3,4,5|1,3,4,5'];
    expect(readAt(scenario, 401, 'membership-badge')).toEqual([...joint, ...Array<string>(4).fill('1,2,3,4,5')]);
    expect(readAt(scenario, 417, 'membership-badge')).toEqual(joint);
  });

  it('name a frozen server, and no majority where it would have to count', () => {
    const groups = [
      ['S1', 'S2'],
      ['S3', 'S4', 'S5'],
    ];
    const scenario = runWith({ at: 200, do: 'pause', server: 'S3' }, { at: 200, do: 'partition', groups });
    expect(readAt(scenario, 210, 'frozen-word')).toEqual([en.cluster.paused]);
    expect(readAt(scenario, 210, 'island-name')).toEqual([]);
  });

  it('label one timer arc only until the first failover is over', () => {
    const scenario = runWith(
      { at: 200, do: 'crash', server: 'S1' },
      { at: 900, do: 'partition', groups: [['S2'], ['S3'], ['S4'], ['S5'], ['S1']] },
    );
    const labels = [50, 190, 220, 800, 910].map((atMs) => readAt(scenario, atMs, 'timeout-word').join(''));
    expect(labels).toEqual([en.marks.electionTimeout, '', en.marks.electionTimeout, '', '']);
  });
});

it('writes a client’s addition as its entry does', () => {
  expect(readAt(runWith({ ...COMMAND, command: 'add x 2' }), 400, 'client-words')).toEqual(['x+2: 2']);
});

describe('messages', () => {
  it('carry their entry, or the number of their entries', () => {
    expect(readAt(runWith(COMMAND), 222, 'entry-command')).toEqual(Array<string>(4).fill('x=7'));
    const lagging = runWith({ at: 190, do: 'crash', server: 'S3' }, COMMAND, { ...COMMAND, at: 201 });
    expect(readAt(lagging, 224, 'entry-command').concat(readAt(lagging, 290, 'entry-command'))).toContain(
      en.marks.entries(2),
    );
  });

  it('have an arrow that ends at the rim of the receiver', () => {
    const { layout, messages } = layOutAt(defaultScenario, 158);
    expect(messages).toHaveLength(4);
    for (const { lane, envelopes } of messages) {
      const gap = distance(lane.end, getHostPosition(layout, envelopes[0].to));
      expect(gap - OUTER_RADIUS * layout.ring.scale).toBeLessThan(8);
    }
  });

  it('name each kind once', () => {
    expect(readAt(defaultScenario, 172, 'message-name')).toEqual([en.marks.names.voteGranted]);
    expect(readAt(runWith(COMMAND), 237, 'message-name').toSorted()).toEqual(['AppendEntries', en.marks.names.success]);
  });

  it('do not show the answer to a client while a question is open', () => {
    const readAnswers = (isHidden: boolean) =>
      layOutAt(runWith(COMMAND), 244, isHidden).messages.flatMap(({ look }) =>
        look.kind === 'client' ? [look.answer] : [],
      );
    expect(readAnswers(false)).toEqual(['yes']);
    expect(readAnswers(true)).toEqual([null]);
  });

  it('of a small protocol show their name on the arrow, and not twice', async () => {
    const scenario = await loadTestScene('two-proposers');
    expect(readAt(scenario, 150, 'message-body').join()).toMatch(/[A-Z]+ \d/);
    expect(readAt(scenario, 150, 'message-name')).toEqual([]);
  });
});

it('keeps a client’s status clear of its box where there is room', () => {
  const layout = layOutAt(runWith(COMMAND), 300).layout;
  const client = [...layout.places.keys()].find(isClient) ?? 0;
  const box = expandBox(clientBox(getHostPosition(layout, client), layout.ring), 2);
  const touches = listClientTagPositions(layout, client, { width: 60, height: 16 }, 'far').map((middle) =>
    boxesOverlap(box, boxAround(middle, { width: 30, height: 8 })),
  );
  expect(touches).toEqual([false, false, false, true, true, true]);
});
