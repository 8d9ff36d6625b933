import { describe, expect, it } from 'vitest';
import { stateHash } from '#engine/cluster/encode.ts';
import { PANES_BY_LINK_NAME } from '#page/layout/layout-inputs.ts';
import { findUnusedInput, findUnusedLinkInput, OPTIONAL_RAFT_FEATURES } from '#scenario/checks/unused-input.ts';
import { sampleCases } from '../../level.ts';
import { parseOrThrow, runTimeline } from '../../run-timeline.ts';

const cluster = (members: object) => parseOrThrow({ raftlight: 1, servers: 3, ...members });

describe('a broken rule whose feature is off', () => {
  it.each([
    ['preVotesCount', {}, 'preVote'],
    ['sendNoSnapshots', {}, 'snapshotEntries'],
    ['jointDecidesAlone', { membership: 'single' }, 'membership=joint'],
    ['keepLeaseOnTransfer', { leadershipTransfer: true }, 'reads=lease'],
    ['filterWhenProposed', { sessions: 'scanLog' }, 'sessions=sessions'],
    ['replyBeforeDurable', {}, 'disks.writeMs'],
  ])('is reported with the missing setting: %s', (rule, raft, setting) => {
    expect(findUnusedInput(cluster({ raft, broken: ['voteTwice', rule] }))).toEqual([
      { kind: 'brokenRule', rule, setting },
    ]);
  });

  it.each([
    ['preVotesCount', { servers: [{ id: 'S1', raft: { preVote: true } }, { id: 'S2' }] }],
    ['preVotesCount', { actions: [{ at: 1, do: 'setSwitches', server: 'S1', preVote: true }] }],
    ['preVotesCount', { actions: [{ at: 1, do: 'edit', server: 'S1', role: 'pre-candidate' }] }],
    ['preVoteSpreadsTerm', { messages: [{ type: 'PreVoteRequest', from: 'S1', to: 'S2', term: 4 }] }],
    ['sendNoSnapshots', { actions: [{ at: 900, do: 'snapshot', server: 'leader' }] }],
    [
      'jointDecidesAlone',
      {
        servers: [
          { id: 'S1', state: { currentTerm: 1, log: [{ term: 1, command: 'configuration S1>S1,S2' }] } },
          { id: 'S2' },
        ],
      },
    ],
    ['replyBeforeDurable', { disks: { servers: { S2: [1, 3] } } }],
    ['trustSupersededWrite', { actions: [{ at: 900, do: 'setDisk', server: 'S1', hangs: true }] }],
    ['refuseOutsiders', { configuration: ['S1', 'S2'] }],
    ['answerBeforeRound', { actions: [{ at: 900, do: 'submit', client: 'C1', command: 'get x', read: 'readIndex' }] }],
  ])('is not reported if the scenario uses the feature in another way: %s %j', (rule, members) => {
    expect(findUnusedInput(cluster({ ...members, broken: [rule] }))).toEqual([]);
  });

  it('is not reported for a search that chooses the cluster', () => {
    const count = (hasCluster: boolean) =>
      findUnusedLinkInput(cluster({ broken: ['preVotesCount'] }), {}, { kind: 'search', find: '', hasCluster }).length;
    expect([count(false), count(true)]).toEqual([0, 1]);
  });

  it('is not reported for a search that uses the feature by itself', () => {
    const scenario = cluster({ broken: ['replyBeforeDurable', 'installOldSnapshot', 'answerBeforeRound'] });
    expect(findUnusedInput(scenario)).toHaveLength(3);
    expect(findUnusedLinkInput(scenario, {}, { kind: 'search', find: '', hasCluster: true })).toEqual([]);
  });

  const ALL_ON = {
    preVote: true,
    pipelining: true,
    snapshotEntries: 3,
    membership: 'joint',
    leadershipTransfer: true,
    reads: 'lease',
    clockDriftPercent: 20,
    sessions: 'sessions',
    sessionTimeoutMs: 400,
  };

  /** A busy run with every feature but one, and with crashes, a partition and lost messages. */
  function createRunWithout(setting: string) {
    const [off = ''] = setting.split('=');
    const others = Object.fromEntries(Object.entries(ALL_ON).filter(([name]) => name !== off));
    const submit = { every: 70, until: 2500, do: 'submit', server: 'leader' };
    return {
      servers: 5,
      raft: { ...others, stickiness: true, checkQuorum: true, clientRetries: 2 },
      network: { lossPercent: 8, duplicatePercent: 5 },
      actions: [
        { ...submit, at: 300, client: 'C1', command: 'add x 1' },
        { ...submit, at: 330, client: 'C1', command: 'get x' },
        { at: 600, do: 'crash', server: 'S2' },
        {
          at: 800,
          do: 'partition',
          groups: [
            ['S1', 'S2'],
            ['S3', 'S4', 'S5'],
          ],
        },
        { at: 1000, do: 'crash', server: 'leader' },
        { at: 1200, do: 'restart', server: 'S2' },
        { at: 1400, do: 'healAll' },
        { at: 1600, do: 'wipe', server: 'S3' },
        { at: 1650, do: 'restart', server: 'S3' },
        ...(off === 'leadershipTransfer' ? [] : [{ at: 1800, do: 'transfer', server: 'leader', to: 'S2' }]),
        ...(off === 'membership' ? [] : [{ at: 2100, do: 'removeServer', server: 'leader', remove: 'S2' }]),
      ],
    };
  }

  it.each(sampleCases(OPTIONAL_RAFT_FEATURES, 6))(
    'really leaves a run without $setting unchanged',
    ({ setting, rules }) => {
      const play = (broken: readonly string[]) => {
        const timeline = runTimeline(cluster({ ...createRunWithout(setting), broken }), { atUs: 2_500_000 });
        return stateHash(timeline.worldAt(timeline.steps));
      };
      expect(findUnusedInput(cluster({ ...createRunWithout(setting), broken: rules }))).toHaveLength(rules.length);
      expect(play(rules)).toBe(play([]));
    },
  );
});

it('reports only the panel names that the page does not know', () => {
  const panels = [...PANES_BY_LINK_NAME.keys(), 'follow', 'class', 'cards', 'ring'].map(String);
  expect(findUnusedLinkInput(cluster({ view: { panels } }), { panels }, null)).toMatchObject([
    { name: 'ring' },
    { name: 'ring' },
  ]);
});
