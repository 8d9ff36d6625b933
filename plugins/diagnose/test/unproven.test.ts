import { expect, it } from 'vitest';
import { fillTemplate } from '#texts/template.ts';
import { anyOf, consecutive, patternOf } from '../../../test/text-patterns.ts';
import { damageLogs } from './damage.ts';
import {
  analyzeSampleLogs,
  listFindingSentences,
  loadSampleLogs,
  type SampleLogFile,
  toEnglishReportText,
} from './samples.ts';
import { en } from './texts.ts';

/** Log lines of an etcd server, each with its time in seconds. */
type Lines = readonly (readonly [second: number, text: string])[];

function logOf(name: string, lines: Lines): SampleLogFile {
  return {
    name: `${name}.log`,
    lines: lines.map(([second, text]) => {
      const [seconds, fraction = ''] = second.toFixed(3).split('.');
      return `2026-01-02 03:04:${seconds?.padStart(2, '0')}.${fraction} I | ${text}`;
    }),
  };
}

/** Returns the log with timestamps in whole seconds, as journald writes them. */
function withWholeSeconds({ name, lines }: SampleLogFile): SampleLogFile {
  return { name, lines: lines.map((line) => line.replace(/\.\d{3} I/, ' I')) };
}

const VOTERS = 'voters=(161 178 195)'; // a1, b2 and c3
const TIMEOUT = 'etcdserver: election = 1000ms';
const START: Lines = [
  [1, 'etcdmain: etcd Version: 3.4.23'],
  [1.1, 'raft: newRaft a1 [peers: [], term: 1, commit: 3, applied: 0, lastindex: 3, lastterm: 1]'],
  [1.2, `raft: a1 switched to configuration ${VOTERS}`],
  [1.2, TIMEOUT],
];
/** a1 wins term 2. */
const ELECTION: Lines = [
  [3, 'raft: a1 is starting a new election at term 1'],
  [3, 'raft: a1 became candidate at term 2'],
  [3, 'raft: a1 received MsgVoteResp from a1 at term 2'],
  [3.01, 'raft: a1 received MsgVoteResp from b2 at term 2'],
  [3.01, 'raft: a1 became leader at term 2'],
  [3.01, 'raft.node: a1 elected leader a1 at term 2'],
];

function textOf(...logs: SampleLogFile[]): string {
  const report = analyzeSampleLogs(logs);
  const { summary, about } = toEnglishReportText(report);
  return [summary, about, ...listFindingSentences(report)].join('\n');
}

it('reports no leader if the leader lost its majority in the last line', () => {
  const steps = [...START, ...ELECTION, [9, 'raft: a1 stepped down to follower since quorum is not active']] as const;
  expect(textOf(logOf('n1', [...START, ...ELECTION]))).toMatch(
    patternOf(en.clusterLogs.summary.leadsInTerm, { term: 2 }),
  );
  expect(textOf(logOf('n1', steps))).not.toMatch(patternOf(en.clusterLogs.summary.leadsInTerm, { term: 2 }));
});

it('does not report an election as lost because the next one comes long after it', () => {
  // The lines with the vote counts are missing, so the line in which the server became leader may be missing too.
  const tries = (second: number): Lines => [
    ...START,
    [3, 'raft: a1 is starting a new election at term 1'],
    [3, 'raft: a1 became candidate at term 2'],
    [second, 'raft: a1 is starting a new election at term 2'],
    [second, 'raft: a1 became candidate at term 3'],
    [second + 1.2, 'raft: a1 is starting a new election at term 3'],
    [second + 1.2, 'raft: a1 became candidate at term 4'],
  ];
  expect(textOf(logOf('n1', tries(4.5)))).toContain(
    fillTemplate(en.clusterLogs.elections.two, { server: 'a1', term: 2, last: 3 }),
  );
  // In the gap it may have won, lost its majority and missed another leader.
  expect(textOf(logOf('n1', tries(7)))).toContain(
    fillTemplate(en.clusterLogs.elections.one, { server: 'a1', term: 3 }),
  );
});

it('does not claim that there is no leader when clocks differ', () => {
  const leader: Lines = [...START, ...ELECTION, [9, 'raft: a1 stepped down to follower since quorum is not active']];
  const follower = (...more: Lines): Lines => [[3.1, 'raft.node: b2 elected leader a1 at term 2'], ...more];
  const last = [12, 'rafthttp: peer c3 became active'] as const;
  const differ = [5, 'rafthttp: the clock difference against peer a1 is too high [3s > 1s]'] as const;
  const end = [12, 'raft: a1 became follower at term 2'] as const;
  const textWith = (...more: Lines): string => textOf(logOf('n1', [...leader, end]), logOf('n2', follower(...more)));
  expect(textWith(last)).toContain(en.clusterLogs.found.noLeaderToTheEnd);
  expect(textWith(differ, last)).not.toContain(en.clusterLogs.found.noLeaderToTheEnd);
});

it('does not mistake an earlier line for the start of a process', () => {
  const restarted: Lines = [
    ...START,
    [31, 'raft: a1 became follower at term 3'],
    [50, 'raft: newRaft a1 [peers: [], term: 3, commit: 3, applied: 0, lastindex: 3, lastterm: 1]'],
  ];
  expect(textOf(logOf('n1', restarted))).toContain('03:04:50.0 a1 restarted.');
});

it('does not report when a process restarted if it logged something before that', () => {
  const stopped: Lines = [...START, [5, 'pkg/osutil: received terminated signal, shutting down...']];
  const started: Lines = [[50, 'etcdmain: etcd Version: 3.4.23']];
  const between: Lines = [[20, 'rafthttp: peer b2 became active']];
  expect(textOf(logOf('n1', [...stopped, ...started]))).toMatch(
    patternOf(en.clusterLogs.found.startedAgainAt, { to: '03:04:50.0' }),
  );
  expect(textOf(logOf('n1', [...stopped, ...between, ...started]))).not.toMatch(
    patternOf(en.clusterLogs.found.startedAgainAt),
  );
});

it('takes the year from other lines if journald omits it', () => {
  const lines = START.map(
    ([second, text]) => `Jan  2 03:04:0${Math.floor(second)} m1 etcd[7]: 2026-01-02 03:04:01 I | ${text}`,
  );
  const first = 'Jan  2 03:04:00 m1 etcd[7]: [WARNING] Deprecated flag';
  const { servers } = analyzeSampleLogs([{ name: 'n1.log', lines: [first, ...lines, first] }]);
  const [fromUs = 0] = servers.find(({ hasLog }) => hasLog)?.logSpanUs ?? [];
  expect(new Date(fromUs / 1000).getUTCFullYear()).toBe(2026);
});

it('does not report a new member while another server replays its log', () => {
  const reads: Lines = [
    [1, 'etcdmain: etcd Version: 3.4.23'],
    [1.1, 'raft: newRaft a1 [peers: [], term: 1, commit: 3, applied: 0, lastindex: 3, lastterm: 1]'],
    [1.2, 'raft: a1 switched to configuration voters=(161)'],
    [1.2, 'raft.node: a1 elected leader b2 at term 2'],
    [1.2, 'raft: a1 switched to configuration voters=(161 178)'],
    [1.2, `raft: a1 switched to configuration ${VOTERS}`],
    [9, 'raft: a1 switched to configuration voters=(161 178 195 212)'],
  ];
  const text = textOf(withWholeSeconds(logOf('n1', reads)));
  expect(
    text.match(new RegExp(anyOf(en.clusterLogs.members.added, en.clusterLogs.members.addedAsLearner), 'g')),
  ).toHaveLength(1);
  expect(text).toMatch(
    consecutive(/03:04:09\.0/, anyOf(en.clusterLogs.members.added, en.clusterLogs.members.addedAsLearner)),
  );
});

it('does not assume that a cut lasts if the log that would show its end is missing', () => {
  const lost = (peer: string): string => `rafthttp: failed to dial ${peer} on stream Message (i/o timeout)`;
  const alone: Lines = [
    ...START,
    [1.3, 'raft.node: a1 elected leader b2 at term 1'],
    [1.3, 'rafthttp: peer c3 became active'],
    [10, lost('c3')],
  ];
  const other: Lines = [
    [1, 'etcdmain: etcd Version: 3.4.23'],
    [1.1, 'raft: newRaft b2 [peers: [], term: 1, commit: 3, applied: 0, lastindex: 3, lastterm: 1]'],
    [20, 'raft.node: b2 elected leader a1 at term 2'],
    [40, lost('a1')],
  ];
  expect(textOf(logOf('n1', alone), logOf('n2', other))).not.toContain('a1 lost contact');
});

/** b2 leads in term 6, and a1 takes over in term 7. */
const DEPOSED: Lines = [
  [20, 'raft: b2 [term: 6] received a MsgVote message with higher term from a1 [term: 7]'],
  [20, 'raft: b2 became follower at term 7'],
  [20.1, 'raft.node: b2 elected leader a1 at term 7'],
];
const LEADS: Lines = [
  [12, 'raft: b2 became candidate at term 6'],
  [12, 'raft: b2 received MsgVoteResp from b2 at term 6'],
  [12.1, 'raft: b2 received MsgVoteResp from c3 at term 6'],
  [12.1, 'raft: b2 became leader at term 6'],
  [12.1, 'raft.node: b2 elected leader b2 at term 6'],
];

it('does not claim that a leader had to step down if its log begins too late to show a transfer', () => {
  const follower: Lines = [
    [12.2, 'raft.node: c3 elected leader b2 at term 6'],
    [20.1, 'raft.node: c3 elected leader a1 at term 7'],
  ];
  const textWith = (...lines: Lines): string => textOf(logOf('n2', lines), logOf('n3', follower));
  expect(textWith(...LEADS, ...DEPOSED)).toContain('b2 had to step down');
  expect(textWith(...DEPOSED)).not.toContain('b2 had to step down');
});

it('does not claim that a server came back with a higher term if it may have followed the leader', () => {
  const tries = [4, 5, 6].flatMap(
    (term): Lines => [
      [term, `raft: a1 is starting a new election at term ${term - 1}`],
      [term, `raft: a1 became candidate at term ${term}`],
      [term, `raft: a1 received MsgVoteResp from a1 at term ${term}`],
      [term + 0.1, 'rafthttp: failed to dial b2 on stream Message (i/o timeout)'],
      [term + 0.1, 'rafthttp: failed to dial c3 on stream Message (i/o timeout)'],
    ],
  );
  const reason = [19.9, 'raft: a1 is starting a new election at term 6'] as const;
  const election: Lines = [
    [19.9, 'raft: a1 became candidate at term 7'],
    [19.9, 'raft: a1 received MsgVoteResp from a1 at term 7'],
    [20.1, 'raft: a1 became leader at term 7'],
  ];
  const textWith = (...last: Lines): string =>
    textOf(logOf('n1', [...START, ...tries, ...last]), logOf('n2', [...LEADS, ...DEPOSED]));
  expect(textWith(reason, ...election)).toMatch(patternOf(en.clusterLogs.causes.returned, { peer: 'a1' }));
  // The missing line could be a leadership transfer from b2 to a1.
  expect(textWith(...election)).not.toMatch(patternOf(en.clusterLogs.causes.returned, { peer: 'a1' }));
});

it('does not claim that a server never ran if a log may be its own', () => {
  const missed = '2026-01-02T03:04:09Z [WARN]  raft: failed to contact: server-id=s3 time=520ms';
  const ran = '2026-01-02T03:04:05Z [INFO]  raft: entering follower state: follower="Node at 10.0.0.3:7000 [Follower]"';
  const other = { name: 's1.log', lines: ['2026-01-02T03:04:05Z [INFO]  raft: entering leader state', missed] };
  expect(textOf(other)).toMatch(anyOf(en.clusterLogs.found.neverSeen, en.clusterLogs.found.neverReached));
  expect(textOf(other, { name: 's3.log', lines: [ran] })).not.toMatch(
    anyOf(en.clusterLogs.found.neverSeen, en.clusterLogs.found.neverReached),
  );
});

/** The log lines of b2 up to the point where a1 is the leader in term 2. */
const FOLLOWER: Lines = [
  [2, 'rafthttp: peer a1 became active'],
  [3, 'raft: b2 [logterm: 1, index: 3, vote: 0] cast MsgVote for a1 [logterm: 1, index: 3] at term 2'],
  [3.1, 'raft.node: b2 elected leader a1 at term 2'],
];

it('does not claim that there is no leader given a single log that does not list the voters', () => {
  const leader: Lines = [
    ...START.slice(0, 2),
    [1.2, TIMEOUT],
    ...ELECTION,
    [9, 'raft: a1 stepped down to follower since quorum is not active'],
    [12, 'raft: a1 became follower at term 2'],
  ];
  const textWith = (...more: Lines): string => textOf(logOf('n1', leader), logOf('n2', [...FOLLOWER, ...more]));
  expect(textWith([12, 'rafthttp: peer a1 became active'])).toContain(en.clusterLogs.found.noLeaderToTheEnd);
  expect(textWith()).not.toContain(en.clusterLogs.found.noLeaderToTheEnd);
});

it('does not claim that there is no leader if one may have been elected before the other log begins', () => {
  const leader: Lines = [
    ...START,
    ...ELECTION,
    [15, 'etcdmain: etcd Version: 3.4.23'],
    [16, 'rafthttp: peer b2 became active'],
  ];
  const missed: Lines = [
    [9.9, 'etcdserver: restarting member b2 in cluster f at commit index 4'],
    [10, 'rafthttp: failed to dial a1 on stream Message (connection refused)'],
    [16, 'rafthttp: peer a1 became active'],
  ];
  const textWith = (...lines: Lines): string => textOf(logOf('n1', leader), logOf('n2', lines));
  expect(textWith(...FOLLOWER, ...missed)).toContain(en.clusterLogs.found.noLeaderToTheEnd);
  expect(textWith(...missed)).not.toContain(en.clusterLogs.found.noLeaderToTheEnd);
});

it('counts a server with two names once', () => {
  const ran = (nth: number): string =>
    `2026-01-02T03:04:05Z [INFO]  raft: entering follower state: follower="Node at 10.0.0.${nth}:7000 [Follower]"`;
  const lost = (nth: number): string =>
    `2026-01-02T03:04:10Z [ERROR] raft: failed to heartbeat to: peer=10.0.0.${nth}:7000 error="i/o timeout"`;
  const silent = '2026-01-02T03:04:09Z [WARN]  raft: failed to contact: server-id=s2 time=520ms';
  const textWith = (...lines: string[]): string =>
    textOf(
      { name: 's1.log', lines: [ran(1), ...lines] },
      { name: 's2.log', lines: [ran(2)] },
      { name: 's3.log', lines: [ran(3)] },
    );
  expect(textWith(lost(2), lost(3))).toContain('s1 lost contact');
  expect(textWith(silent, lost(2))).not.toContain('s1 lost contact');
});

it('makes no claim about the majority of a leader that no configuration names', () => {
  const election: Lines = [...ELECTION.slice(0, 3), ...ELECTION.slice(4)];
  const candidate: Lines = [
    [3, 'raft: b2 became candidate at term 2'],
    [3, 'raft: b2 received MsgVoteResp from b2 at term 2'],
  ];
  const violationsWith = (voters: string): number => {
    const configuration = [1.2, `raft: a1 switched to configuration voters=(${voters})`] as const;
    const leader = logOf('n1', [...START.slice(0, 2), configuration, ...election]);
    return analyzeSampleLogs([leader, logOf('n2', candidate)]).safety.violations.length;
  };
  expect(violationsWith('161 178')).toBe(1);
  expect(violationsWith('178 195')).toBe(0);
});

it('merges losses of contact into one cut only if the server’s log would show its end', () => {
  // The log of n2 ends during a first partition from one server. Half a minute later, another server loses contact with
  // n2 in a second partition.
  const logs = damageLogs(loadSampleLogs('etcd-one-way'), 'each log begins and ends at any line', 20_223);
  expect(textOf(...logs)).not.toMatch(
    patternOf(en.clusterLogs.found.lostContact, { servers: 'n2', peers: /\S+ and .+/ }),
  );
});
