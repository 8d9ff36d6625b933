import { describe, expect, it } from 'vitest';
import { fillTemplate } from '#texts/template.ts';
import { sampleCases, sampleSeeds } from '../../../test/level.ts';
import { patternOf } from '../../../test/text-patterns.ts';
import { outagesToJson } from '../src/describe/outages.ts';
import { findLeaderAt, getCutLinksAt, getLaneStatesAt } from '../src/state/lanes.ts';
import { analyzeWithPicture } from './compare-pictures.ts';
import { findFalseClaims, listLogSelections } from './false-claims.ts';
import {
  analyzeSampleLogs,
  listFindingSentences,
  loadSampleLogs,
  SAMPLE_CLUSTERS,
  type SampleClusterName,
  type SampleLogFile,
  toEnglishReportText,
} from './samples.ts';
import { en } from './texts.ts';
import { getSampleTruth } from './truth.ts';

const { causes, found, lengths } = en.clusterLogs;

type Line = readonly [second: number, text: string];

function listFalseClaims(cluster: SampleClusterName, logs: readonly SampleLogFile[]): string[] {
  return findFalseClaims(logs, getSampleTruth(cluster), analyzeSampleLogs(loadSampleLogs(cluster)));
}

/** The seeds of the random cuts. */
const SEEDS = sampleSeeds([], 40);

it.each(SAMPLE_CLUSTERS)(
  'no report or picture of some logs of %s contradicts what happened',
  (cluster) => {
    const logs = loadSampleLogs(cluster);
    const truth = getSampleTruth(cluster);
    const whole = analyzeSampleLogs(logs);

    const selections = sampleCases(listLogSelections(logs, SEEDS), 7, 'release');
    const claims = selections.flatMap(({ name, logs: some }) =>
      findFalseClaims(some, truth, whole).map((claim) => `${name}: ${claim}`),
    );
    expect(claims).toEqual([]);
  },
  120_000,
);

it.each([
  ['etcd-one-way', 'n1.log'],
  ['etcd-one-way', 'n3.log'],
  ['etcd-clocks', 'n3.log'],
] as const)('the bounds of the outages of %s hold without %s', (cluster, missing) => {
  const logs = loadSampleLogs(cluster).filter(({ name }) => name !== missing);
  expect(listFalseClaims(cluster, logs)).toEqual([]);
});

it.each([
  ['a server to which a stream was open has run', 'etcd-cluster', 'n1.log n3.log n4.log', 7050],
  ['a leader may step down before a follower names it', 'etcd-clocks', 'n1.log n3.log', 7032],
  ['a peer whose log begins late may have missed a restart', 'etcd-shutdown', 'n1.log n2.log', 7053],
  ['a log may begin with a step-down', 'etcd-shutdown', 'n2.log n3.log', 7031],
] as const)('%s', (_, cluster, files, seed) => {
  const selections = listLogSelections(loadSampleLogs(cluster), [seed]);
  const cut = selections.filter(({ name }) => name === `${files}, cut ${seed}`);

  expect(cut.map(({ logs }) => listFalseClaims(cluster, logs))).toEqual([[]]);
});

it('names the leader that a follower’s own line names', () => {
  const logs = loadSampleLogs('hashicorp-cluster').filter(({ name }) => name === 'server-2.log');

  expect(listFindingSentences(analyzeSampleLogs(logs)).at(-1)).toMatch(patternOf(causes.ended, { leader: 'server-1' }));
  expect(listFalseClaims('hashicorp-cluster', logs)).toEqual([]);
});

it('draws a server that was told to stop as running for as long as it holds elections', () => {
  const { report, lanes } = analyzeWithPicture(loadSampleLogs('etcd-journald'));
  const atUs = Date.parse('2026-12-18T04:47:59.8Z') * 1000 - Number(report.fromUs);
  const address = report.servers.findIndex(({ label }) => label === 'n2') + 1;

  expect(getLaneStatesAt(lanes, atUs).get(address)).toMatchObject({ state: 'up', role: 'candidate' });
});

it('blames no network for the silence of a server whose log has ended', () => {
  const logs = loadSampleLogs('etcd-cluster').map(({ name, lines }) => {
    const end = name === 'n1.log' ? '03:41:35' : '03:41:48';
    return { name, lines: lines.filter((line) => (/T([\d:]+)/.exec(line)?.[1] ?? '') < end) };
  });
  const { report, lanes } = analyzeWithPicture(logs);

  expect(listFindingSentences(report).join('\n')).toContain(
    fillTemplate(found.unheard, { peers: 'n2, n3, n4 and n5', servers: 'n1' }),
  );
  expect(outagesToJson(report)).toMatchObject([{ cause: ['unknown'], who: ['n1'] }]);
  expect(getCutLinksAt(lanes, lanes.endUs).size).toBe(0);
});

describe('etcd, in lines that a model wrote', () => {
  const toUs = (second: number): number => (Date.UTC(2026, 5, 1, 9) + second * 1000) * 1000;

  function logOf(name: string, ...lines: Line[]): SampleLogFile {
    const formatLine = ([second, text]: Line): string =>
      `${new Date(toUs(second) / 1000).toISOString().replace('T', ' ').replace('Z', '')} I | ${text}`;
    return { name, lines: lines.map(formatLine) };
  }

  const starts = (second: number, id: string): Line[] => [
    [second, 'etcdmain: etcd Version: 3.4.23'],
    [second, 'etcdserver: election = 1000ms'],
    [second, `raft: ${id} switched to configuration voters=(161 178 195)`],
  ];
  const stands = (second: number, id: string, term: number): Line[] => [
    [second, `raft: ${id} is starting a new election at term ${term - 1}`],
    [second, `raft: ${id} became candidate at term ${term}`],
    [second, `raft: ${id} received MsgVoteResp from ${id} at term ${term}`],
  ];
  const leads: Line[] = [
    ...starts(0, 'a1'),
    ...stands(2, 'a1', 2),
    [2, 'raft: a1 became leader at term 2'],
    [2, 'raft.node: a1 elected leader a1 at term 2'],
  ];
  const follows = (id: string): Line[] => [...starts(0, id), [2.01, `raft.node: ${id} elected leader a1 at term 2`]];
  const probes = (second: number): Line => [
    second,
    'rafthttp: health check for peer c3 could not connect: i/o timeout',
  ];

  it('dates a pause by the heartbeat interval that its line states', () => {
    const late = 'etcdserver: failed to send out heartbeat on time (exceeded the 1s timeout for 28s, to b2)';
    const { serverFaults } = analyzeSampleLogs([logOf('n1', ...leads, [50, late])]);

    expect(serverFaults).toMatchObject([{ kind: 'frozen', earliestUs: toUs(20), fromUs: toUs(21) }]);
  });

  it.each([
    ['a pause', probes(30)],
    ['a restart', [30, 'etcdmain: the server is already initialized as member before']],
  ] as const)('draws no leader in a silence after which the log ends, as it may during %s', (_, last) => {
    const { report, lanes } = analyzeWithPicture([
      logOf('n1', ...leads, [10, 'mvcc: finished scheduled compaction at 9'], last),
      logOf('n2', ...starts(30, 'b2')),
    ]);

    expect(findLeaderAt(report, lanes, 9e6)).toBe(1);
    expect(findLeaderAt(report, lanes, 20e6)).toBeNull();
    expect(getLaneStatesAt(lanes, 20e6).has(1)).toBe(false);
  });

  it('takes the connections that a removed server closes for no exits of its peers', () => {
    const removal: Line[] = [
      [10, 'etcdserver/membership: removed member a1 from cluster f'],
      [10.01, 'rafthttp: lost the TCP streaming connection with peer b2 (stream Message reader)'],
      [10.01, 'rafthttp: failed to read b2 on stream Message (EOF)'],
    ];
    const { serverFaults } = analyzeSampleLogs([logOf('n1', ...leads, ...removal), logOf('n2', ...follows('b2'))]);

    expect(serverFaults).toEqual([]);
  });

  it('takes no step-down from a log that begins after the election', () => {
    const { leaderPeriods } = analyzeSampleLogs([
      logOf('n1', probes(2.5), [4, 'raft: a1 became follower at term 8']),
      logOf('n2', ...follows('b2')),
    ]);

    expect(leaderPeriods).toMatchObject([{ leader: 'a1', toUs: null }]);
  });

  const readFails = (second: number, peer: string, error = 'read tcp 10.0.0.1:1->10.0.0.2:2: i/o timeout'): Line => [
    second,
    `rafthttp: failed to read ${peer} on stream Message (${error})`,
  ];
  const losesLeader = (second: number, id: string): Line[] => [
    ...stands(second, id, 3),
    [second, `raft.node: ${id} lost leader a1 at term 3`],
  ];

  it('draws no leader between the loss of its majority and its step-down', () => {
    const stepsDown: Line[] = [
      [12, 'raft: a1 stepped down to follower since quorum is not active'],
      [12, 'raft: a1 became follower at term 2'],
    ];
    const { report, lanes } = analyzeWithPicture([logOf('n1', ...leads, ...stepsDown)]);

    expect(findLeaderAt(report, lanes, 11.9e6)).toBeNull();
  });

  it('names no last leader from a follower’s last line, which may begin a restart', () => {
    const report = analyzeSampleLogs([
      logOf('n2', ...follows('b2'), [30, 'etcdmain: no default host']),
      logOf('n3', ...follows('c3'), ...starts(30.2, 'c3')),
    ]);

    expect(report.lastLeader).toBeNull();
  });

  it('blames no link for the silence of a leader that learns late of its successor', () => {
    const resumes: Line[] = [
      readFails(15, 'b2'),
      [15, 'raft: a1 [term: 2] received a MsgHeartbeat message with higher term from c3 [term: 4]'],
      [15, 'raft: a1 became follower at term 4'],
    ];
    const { serverFaults } = analyzeSampleLogs([
      logOf('n1', [9, 'mvcc: finished scheduled compaction at 9'], ...resumes),
      logOf('n2', ...losesLeader(11, 'b2'), readFails(13, 'a1')),
    ]);

    expect(serverFaults.filter(({ kind, isOneSided }) => kind === 'cutOff' && !isOneSided)).toEqual([]);
  });

  it('does not date an exit by the timeout of another peer, which may be cut off', () => {
    const refused = 'rafthttp: failed to dial a1 on stream Message (dial tcp 10.0.0.1:1: connect: connection refused)';
    const { serverFaults } = analyzeSampleLogs([
      logOf('n2', ...follows('b2'), readFails(20, 'a1')),
      logOf('n3', ...follows('c3'), [20.5, refused]),
    ]);

    expect(serverFaults).toMatchObject([{ kind: 'ended', server: 'a1', fromUs: toUs(20.5) }]);
  });

  it('takes a connection that closes just after a reconnect for no exit of the leader', () => {
    const report = analyzeSampleLogs([
      logOf('n2', ...follows('b2'), ...losesLeader(11.5, 'b2'), [11.51, 'raft: b2 became leader at term 3']),
      logOf('n3', ...follows('c3'), [9.8, 'rafthttp: peer a1 became active'], readFails(10, 'a1', 'EOF')),
    ]);

    const change = report.findings.find((finding) => 'before' in finding && finding.before === 'a1');
    expect(change).toMatchObject({ cause: { kind: 'unheard' } });
  });

  const stopped = logOf('n1', ...leads, [10, 'pkg/osutil: received terminated signal, shutting down...']);

  it('does not take an election for lost because the candidate’s log ends in it', () => {
    const report = analyzeSampleLogs([
      stopped,
      logOf('n2', ...follows('b2'), ...stands(11.5, 'b2', 3)),
      logOf('n3', ...starts(12.4, 'c3')),
    ]);

    expect(report.lastLeader).toBeNull();
  });

  it('does not date an election by a vote with which a log ends', () => {
    const vote = 'raft: b2 [logterm: 2, index: 9, vote: 0] cast MsgVote for c3 [logterm: 2, index: 9] at term 3';
    const report = analyzeSampleLogs([
      stopped,
      logOf('n2', ...follows('b2'), [11.5, vote]),
      logOf('n4', ...starts(12.3, 'd4'), [12.4, 'raft.node: d4 elected leader c3 at term 3']),
    ]);

    // c3 may have won at second 11.5.
    expect(outagesToJson(report).filter(({ leastSeconds }) => leastSeconds > 1.5)).toEqual([]);
  });
});

describe('hashicorp/raft, in lines that a model wrote', () => {
  function logOf(name: string, ...lines: Line[]): SampleLogFile {
    const formatLine = ([second, text]: Line): string =>
      `${new Date(Date.UTC(2026, 5, 1, 9) + second * 1000).toISOString()} [INFO]  raft: ${text}`;
    return { name, lines: lines.map(formatLine) };
  }

  const follows = (second: number): Line => [second, 'entering follower state'];
  const stands = (second: number, term: number, lastLeader = ''): Line[] => [
    [second, `heartbeat timeout reached, starting election: last-leader-id=${lastLeader}`],
    [second, `entering candidate state: term=${term}`],
  ];
  const wins = (second: number, term: number, lastLeader = ''): Line[] => [
    ...stands(second, term, lastLeader),
    [second + 0.02, 'entering leader state'],
  ];
  const losesMajority = (second: number, lease: string): Line[] => [
    [second, `failed to contact: server-id=q time=${lease}`],
    [second, `failed to contact: server-id=r time=${lease}`],
    [second, 'failed to contact quorum of nodes, stepping down'],
  ];

  it('tells of a stated step-down, and takes a long lease for no pause', () => {
    const report = analyzeSampleLogs([logOf('p', ...losesMajority(30, '2.6s'))]);

    expect(toEnglishReportText(report).summary).toContain(
      fillTemplate(causes.cutOffAndLeft, { leader: 'p', peers: 'q and r' }),
    );
    expect(report.serverFaults.map(({ kind }) => kind)).not.toContain('frozen');
  });

  it('does not take the lease for half of the election timeout', () => {
    // The timeout is 5 s, and q failed at second 88.
    const report = analyzeSampleLogs([
      logOf('p', follows(0), ...wins(7, 2), ...losesMajority(40, '501ms'), follows(40), [
        70,
        'snapshot complete up to',
      ]),
      logOf('q', follows(0), ...wins(49, 3, 'p'), [80, 'snapshot complete up to']),
      logOf('r', follows(0), ...wins(100, 4, 'q')),
    ]);
    const last = outagesToJson(report).at(-1);

    expect(report.serverFaults.map(({ kind }) => kind)).not.toContain('frozen');
    expect(last?.leastSeconds).toBeLessThanOrEqual(12);
    expect(last?.mostSeconds).toBeGreaterThanOrEqual(12);
    expect(last?.assumedTimeoutSeconds).toEqual([3.5, 7]);
    expect(listFindingSentences(report).at(-1)).toMatch(patternOf(lengths.assuming, { timeout: '3.5 to 7 s' }));
  });

  it('does not date an election an election timeout before the winner’s lease ends', () => {
    const { leaderPeriods } = analyzeSampleLogs([logOf('p', ...losesMajority(30, '501ms').slice(-1), follows(30))]);

    expect(leaderPeriods.map(({ fromUs, toUs }) => Number(toUs) - fromUs < 500_000)).toEqual([true]);
  });

  it('starts no outage with the exit of a former leader that only a later leader misses', () => {
    const closed = 'failed to heartbeat to: peer=p error=EOF';
    const report = analyzeSampleLogs([
      logOf('p', follows(0), ...wins(2, 2)),
      logOf('q', [29, closed], ...wins(32, 4), [32.5, 'failed to contact: server-id=p time=501ms']),
    ]);

    // q may have led in term 3, long after p.
    expect(outagesToJson(report).filter(({ leastSeconds }) => leastSeconds > 1)).toEqual([]);
  });

  it('does not name a leader after a later line has named another', () => {
    const timesOut = (second: number, lastLeader = ''): Line => [
      second,
      `heartbeat timeout reached, starting election: last-leader-id=${lastLeader}`,
    ];
    const report = analyzeSampleLogs([
      logOf('p', timesOut(10, 'q'), [14, 'failed to contact: server-id=q time=501ms'], timesOut(41.9, 'q')),
      logOf(
        'q',
        timesOut(32, 'p'),
        [39.5, 'failed to contact quorum of nodes, stepping down'],
        timesOut(41),
        timesOut(42.9),
      ),
      logOf('r', timesOut(40.3, 'q'), timesOut(42)),
    ]);

    expect(report.findings).not.toContainEqual(expect.objectContaining({ before: 'p' }));
  });

  it('expects no line from a former leader while it follows', () => {
    const stepsDown: Line[] = [[32, 'peer has newer term, stopping replication: peer=q'], follows(32)];
    const report = analyzeSampleLogs([
      logOf('p', follows(0), ...wins(10, 4, 'q'), ...stepsDown, ...stands(41.9, 7, 'q'), ...stands(43, 8)),
      logOf(
        'q',
        [36, 'failed to heartbeat to: peer=r error=EOF'],
        [39.5, 'failed to contact: server-id=p time=501ms'],
        [39.5, 'failed to contact quorum of nodes, stepping down'],
        follows(39.5),
        ...stands(41, 7),
      ),
    ]);

    expect(report.serverFaults.map(({ kind }) => kind)).not.toContain('frozen');
  });

  it('does not take a winner’s later lines to show that it led before', () => {
    const report = analyzeSampleLogs([
      logOf(
        'p',
        [54, 'Election timeout reached, restarting election'],
        [54, 'entering candidate state: term=14'],
        [54, 'failed to make requestVote RPC: target="{Voter r r}" error="connection refused"'],
        [56, 'entering leader state'],
        [56.5, 'failed to contact: server-id=q time=501ms'],
      ),
      logOf('q', follows(0), ...stands(12, 3, 'p')),
    ]);

    expect(report.findings.filter(({ type }) => type === 'leaderChange')).toMatchObject([{ before: null }]);
  });

  it('tells of a leader that removed itself and runs on', () => {
    const removal: Line[] = [
      [20, 'updating configuration: command=RemoveServer server-id=p'],
      [20.01, 'removed ourself, transitioning to follower'],
      follows(20.01),
    ];
    const report = analyzeSampleLogs([
      logOf('p', follows(0), ...wins(2, 2), ...removal),
      logOf('q', follows(0), ...wins(22, 3, 'p')),
    ]);

    expect(toEnglishReportText(report).summary).toContain(fillTemplate(causes.removedAndLeft, { leader: 'p' }));
    expect(report.serverFaults).toEqual([]);
  });
});
