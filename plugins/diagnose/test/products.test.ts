import { describe, expect, it } from 'vitest';
import { fillTemplate } from '#texts/template.ts';
import { anyOf, consecutive, inOrder, patternOf } from '../../../test/text-patterns.ts';
import { listOutages } from '../src/model/conclusions/report.ts';
import { buildClusterDiagramData, getLaneStatesAt } from '../src/state/lanes.ts';
import {
  analyzeSampleLogs,
  listFindingSentences,
  parseSampleLogs,
  type SampleLogFile,
  toEnglishReportText,
} from './samples.ts';
import { en } from './texts.ts';

// The life cycle of Consul, Nomad and Vault, and short excerpts. A model wrote the lines in the products' layouts.

const START_MS = Date.UTC(2026, 4, 6, 10);
const stamp = (second: number): string => new Date(START_MS + Math.round(second * 1000)).toISOString();
const at = (second: number, text: string): string => `${stamp(second)} [INFO]  ${text}`;
const address = (server: number): string => `192.0.2.${server}:8300`;
const voter = (server: number): string => `"{Voter s${server} ${address(server)}}"`;
const logOf = (server: number, ...lines: (string | string[])[]): SampleLogFile => ({
  name: `s${server}.log`,
  lines: lines.flat(),
});

function listServers(voters: readonly number[], learners: readonly number[] = []): string {
  const entry = (suffrage: string) => (server: number) =>
    `{Suffrage:${suffrage} ID:s${server} Address:${address(server)}}`;
  return `servers="[${[...voters.map(entry('Voter')), ...learners.map(entry('Nonvoter'))].join(' ')}]"`;
}

const follows = (second: number, server: number): string =>
  at(second, `raft: entering follower state: follower="Node at ${address(server)} [Follower]" leader-address=`);
const stands = (second: number, server: number, term: number): string =>
  at(second, `raft: entering candidate state: node="Node at ${address(server)} [Candidate]" term=${term}`);
const timesOut = (second: number, leader: number | null): string =>
  at(second, `raft: heartbeat timeout reached, starting election: last-leader-addr=${leader ? address(leader) : ''}`);
const wins = (second: number, server: number, term: number): string[] => [
  stands(second, server, term),
  at(second + 0.02, `raft: entering leader state: leader="Node at ${address(server)} [Leader]"`),
];
const startsRaft = (second: number, server: number, servers = listServers([1, 2, 3])): string[] => [
  at(second, `raft: initial configuration: index=1 ${servers}`),
  follows(second, server),
];
const misses = (second: number, peer: number, silent: string): string =>
  at(second, `raft: failed to contact: server-id=s${peer} time=${silent}`);
const refusedBy = (second: number, peer: number): string =>
  at(second, `raft: failed to appendEntries to: peer=${voter(peer)} error="connect: connection refused"`);
const reaches = (second: number, peer: number): string =>
  at(second, `raft: pipelining replication: peer=${voter(peer)}`);
const losesQuorum = (second: number, server: number): string[] => [
  at(second, 'raft: failed to contact quorum of nodes, stepping down'),
  follows(second, server),
];
const changes = (second: number, command: string, peer: number, servers: string): string =>
  at(second, `raft: updating configuration: command=${command} server-id=s${peer} ${servers}`);

/** Returns each outage's proven start, and the bounds of its length, in seconds. */
function listBounds(...logs: SampleLogFile[]) {
  return listOutages(analyzeSampleLogs(logs)).map(({ finding: { earliestUs, latestUs }, fromUs, toUs }) => ({
    from: (fromUs / 1000 - START_MS) / 1000,
    least: (toUs - fromUs) / 1e6,
    most: ((latestUs ?? Infinity) - earliestUs) / 1e6,
  }));
}

const summaryOf = (...logs: SampleLogFile[]): string => toEnglishReportText(analyzeSampleLogs(logs)).summary;
const textOf = (...logs: SampleLogFile[]): string => listFindingSentences(analyzeSampleLogs(logs)).join('\n');

describe('a line without a timestamp', () => {
  const leader = [...startsRaft(0, 1), timesOut(1.5, null), ...wins(1.5, 1, 2)];
  const successor = logOf(2, startsRaft(0, 2), timesOut(9002.5, 1), wins(9002.5, 2, 3));

  it.each([
    ['a known line', [at(2, 'raft: snapshot complete up to: index=9')]],
    ['an unknown line', [at(2, 'worker: a long line about something that has nothing to do with Raft')]],
  ])('is dated by the next line of its process, also after %s', (_, before) => {
    const stop = logOf(1, leader, before, '==> Caught signal: interrupt', at(9000, 'agent: requesting shutdown'));
    expect(listBounds(stop, successor)).toEqual([{ from: 9000, least: 2.52, most: 2.52 }]);
  });

  it.each([
    ['the log ends', []],
    ['the next process writes the next line', startsRaft(20_000, 1)],
  ])('is bounded by the peers if %s', (_, after) => {
    const [outage, ...more] = listBounds(logOf(1, leader, 'panic: nil map', after), successor);
    expect(more).toEqual([]);
    expect(outage?.from).toBeGreaterThan(8990);
    expect(outage?.least).toBeLessThan(2);
  });
});

it('an outage does not span lines in which the leader replicates to a majority', () => {
  // By their own logs both followers were down, but these logs lack the run in between.
  const isAway = (server: number): SampleLogFile =>
    logOf(server, startsRaft(0, server), at(10, 'agent: Caught: signal=terminated'), startsRaft(200, server));
  const elected = [...startsRaft(0, 1), timesOut(1, null), ...wins(1, 1, 2)];
  const leader = logOf(1, elected, reaches(10.4, 2), reaches(150, 2), misses(180.5, 2, '500ms'), losesQuorum(180.5, 1));
  const outages = listBounds(leader, isAway(2), isAway(3));
  expect(outages).toHaveLength(1);
  expect(outages[0]?.from).toBeGreaterThanOrEqual(150);
});

describe("one follower's log", () => {
  const unreachable = (second: number, peer: number): string =>
    at(second, `raft: failed to make requestVote RPC: target=${voter(peer)} error="connect: connection refused"`);
  const searches = (second: number, leader: number | null, lengthSeconds: number, ...during: string[]): string[] => [
    timesOut(second, leader),
    stands(second, 2, 3),
    ...during,
    follows(second + lengthSeconds, 2),
  ];

  it('shows no outage where it misses its leader for a moment, as after a freeze or a fault of its own network', () => {
    const unheard = patternOf(en.clusterLogs.causes.unheard, { peer: 's2', leader: 's1' });
    const log = logOf(2, startsRaft(0, 2), searches(40, 1, 0.8));
    expect(listBounds(log)).toEqual([]);
    expect(summaryOf(log)).toMatch(unheard);
  });

  const restarted = [
    startsRaft(0, 2),
    searches(40, 3, 0.3),
    startsRaft(100, 2),
    searches(101.5, null, 0.3, unreachable(101.5, 3)),
  ].flat();

  it("does not date a leader's exit by the refusal that it gets after its own restart", () => {
    expect(textOf(logOf(2, restarted))).toMatch(/10:00:40\.3 s2 stopped hearing from s3/);
    expect(textOf(logOf(2, restarted))).not.toMatch(/10:01:41\.5 No leader/);
  });

  it('does not blame a server that it last missed minutes ago', () => {
    const log = logOf(2, restarted, searches(400, 1, 0.5, unreachable(400, 1)));
    const last = listOutages(analyzeSampleLogs([log])).at(-1)?.finding;
    expect(last).toMatchObject({ before: 's1', lacksMajority: false });
  });

  it('does not count itself as cut off because a request timed out minutes ago', () => {
    const timedOut = (peer: number): string =>
      at(50, `raft: failed to make requestVote RPC: target=${voter(peer)} error="i/o timeout"`);
    const refuses = at(
      399.5,
      `raft: rejecting vote request since we have a leader: from=${address(1)} leader=${address(3)}`,
    );
    const later = searches(400, 3, 0.5, unreachable(400, 3));
    const log = logOf(2, startsRaft(0, 2), searches(40, 1, 3), timedOut(1), timedOut(3), refuses, later);
    expect(listOutages(analyzeSampleLogs([log])).at(-1)?.finding).toMatchObject({ before: 's3', lacksMajority: false });
  });
});

describe('Vault', () => {
  const banner = (second: number): string[] => [
    '==> Vault server configuration:',
    '   Version: Vault v1.99.0, built 2021-02-03T04:05:06Z',
    '==> Vault server started! Log data will stream in below:',
    at(second, 'proxy environment: http_proxy="" https_proxy="" no_proxy=""'),
  ];
  const unseals = (second: number, server: number, servers?: string): string[] => [
    at(second, 'storage.raft: creating Raft: config="&raft.Config{LeaderLeaseTimeout:2500000000}"'),
    ...startsRaft(second, server, servers),
  ];
  const shutsDown = (second: number): string[] => [
    '==> Vault shutdown triggered',
    at(second, 'core: marked as sealed'),
  ];
  const leader = [...banner(0), ...unseals(1, 1), timesOut(7, null), ...wins(7, 1, 2)];

  it('is initialized and unsealed without a restart, an outage or the date of its banner', () => {
    const alone = listServers([1]);
    const log = logOf(
      1,
      banner(0),
      at(1, 'core: security barrier not initialized'),
      [...unseals(20, 1, alone), timesOut(26, null), ...wins(26, 1, 2)],
      at(27, 'core: security barrier initialized: stored=1'),
      [...unseals(60, 1, alone), timesOut(60, null), ...wins(60, 1, 3)],
    );
    expect(listFindingSentences(analyzeSampleLogs([log]))).toMatchSnapshot();
    expect(toEnglishReportText(analyzeSampleLogs([log])).about).toContain('from 2026-05-06 10:00:00.0');
  });

  it.each([
    [
      'steps down',
      [at(100, 'core: stepping down from active operation to standby')],
      fillTemplate(en.clusterLogs.causes.handedOver, { leader: 's1' }),
    ],
    ['shuts down', shutsDown(100), fillTemplate(en.clusterLogs.causes.stopping, { leader: 's1' })],
  ])('hands over when it %s, which is no outage even in its own log alone', (_, lines, says) => {
    const log = logOf(1, leader, lines, follows(100.6, 1));
    for (const logs of [[log], [log, logOf(2, banner(0), unseals(1, 2), wins(100.59, 2, 3))]]) {
      expect(textOf(...logs)).toContain(says);
      expect(listBounds(...logs)).toEqual([]);
    }
  });

  const backSealed = (server: number, second: number): string[] => [
    ...[...banner(0), ...unseals(1, server)],
    ...[...shutsDown(second), ...banner(second + 1)],
  ];
  const lonely = [...leader, misses(52.5, 2, '2.5s'), misses(62.5, 3, '2.5s'), ...losesQuorum(62.5, 1)];
  const tries = [timesOut(70, null), stands(70, 1, 3), refusedBy(70, 2), refusedBy(70, 3), timesOut(77, null)];

  it('runs while it waits to be unsealed', () => {
    const logs = [logOf(1, lonely, tries), logOf(2, backSealed(2, 50)), logOf(3, backSealed(3, 60))];
    expect(summaryOf(...logs)).toMatch(patternOf(en.clusterLogs.found.sealed, { servers: 's2 and s3' }));
    expect(summaryOf(...logs)).not.toMatch(anyOf(en.clusterLogs.causes.majorityEnded, en.clusterLogs.causes.someEnded));
    const lanes = buildClusterDiagramData(parseSampleLogs(logs), analyzeSampleLogs(logs));
    expect([...getLaneStatesAt(lanes, 70e6).values()].map(({ state }) => state)).toEqual(['up', 'paused', 'paused']);
  });

  it('runs on when an operator seals it', () => {
    const log = logOf(2, banner(0), unseals(1, 2), at(40, 'core: marked as sealed'), unseals(90, 2));
    expect(textOf(log)).toContain('s2 was sealed until 10:01:30.0');
    expect(textOf(log)).not.toMatch(/stop|restarted/);
  });

  // The server joined as a learner, and only the leader of that time logged its promotion.
  const joins = (server: number): string[] => [...banner(0), ...unseals(1, server, listServers([1], [2, 3]))];

  it('has no outage that begins at a won election', () => {
    const log = logOf(2, joins(2), timesOut(60, 1), wins(60, 2, 4), [
      refusedBy(60.1, 1),
      reaches(60.1, 3),
      misses(62.52, 1, '2.5s'),
      refusedBy(66, 1),
      reaches(72, 1),
    ]);
    expect(listBounds(log).map(({ from, least }) => from + least)).toEqual([expect.closeTo(60.02)]);
  });

  it("has bounds that contain the truth in one follower's log", () => {
    // s1 was killed at second 46, and s2 was elected at second 63.
    const first = [timesOut(60, 1), stands(60, 3, 4), refusedBy(60, 1), follows(63, 3)];
    const [outage] = listBounds(logOf(3, joins(3), first, timesOut(200, 2), wins(200, 3, 5)));
    expect(outage?.least).toBeLessThanOrEqual(17);
    expect(outage?.most).toBeGreaterThanOrEqual(17);
  });
});

describe('Consul', () => {
  it('counts a server that autopilot removed and added again as a voter', () => {
    const log = logOf(1, startsRaft(0, 1), timesOut(6, null), wins(6, 1, 2), [
      changes(30, 'RemoveServer', 3, listServers([1, 2])),
      changes(50, 'AddNonvoter', 3, listServers([1, 2], [3])),
      changes(65, 'AddStaging', 3, listServers([1, 2, 3])),
      misses(102.5, 2, '2.5s'),
      reaches(131, 2),
    ]);
    const stopped = logOf(2, startsRaft(0, 2), at(100, 'agent: Caught: signal=terminated'), startsRaft(130, 2));
    const logs = [log, stopped, logOf(3, startsRaft(0, 3), at(140, 'agent: Synced node info'))];
    expect(textOf(...logs)).toMatch(/s3 was removed.*\n.*s3 was added.*\n.*s3 was promoted/);
    expect(listBounds(...logs)).toEqual([]);
  });

  it('does not take gossip about an election as proof of a leader', () => {
    const tries = [0, 7, 14].flatMap((second) => [timesOut(second, null), stands(second, 1, 30 + second / 7)]);
    const logs = [logOf(1, tries), logOf(2, at(9, 'agent.server: New leader elected: payload=s3'))];
    expect(analyzeSampleLogs(logs).leaderPeriods).toEqual([]);
    expect(summaryOf(...logs)).toContain(en.clusterLogs.found.neverLed);
  });

  it("allows for its long timeouts if a follower's log does not state them", () => {
    // s1 was killed at second 88.
    const [outage] = listBounds(logOf(2, startsRaft(0, 2), timesOut(100, 1), wins(100, 2, 3)));
    expect(outage?.most).toBeGreaterThan(12);
  });
});

describe('Nomad', () => {
  it('does not take a quick restart of the leader for a hand-over', () => {
    const leader = [...startsRaft(0, 1), timesOut(1, null), ...wins(1, 1, 2)];
    const restart = [at(50, 'agent: Caught: signal=terminated'), ...startsRaft(51, 1)];
    const log = logOf(1, leader, restart, timesOut(53, null), wins(53, 1, 3));
    expect(listBounds(log)).toEqual([{ from: 50, least: 3.02, most: 3.02 }]);
  });

  it('claims no outage for the moment at which a frozen leader resumes', () => {
    const log = logOf(1, startsRaft(0, 1), timesOut(1, null), wins(1, 1, 2), reaches(1.1, 2), losesQuorum(80, 1));
    expect(listBounds(log)).toEqual([{ from: 80, least: 0, most: Infinity }]);
    expect(toEnglishReportText(analyzeSampleLogs([log])).findings.at(-1)?.isInferred).toBe(true);
  });

  it('blames no peer when a leader resumes and learns of a newer term', () => {
    const lines = [misses(30, 2, '500ms'), reaches(31, 2)];
    const woken = [at(38, `raft: peer has newer term, stopping replication: peer=${voter(2)}`), follows(38, 1)];
    const log = logOf(1, startsRaft(0, 1), timesOut(1, null), wins(1, 1, 2), lines, woken);
    expect(listBounds(log).filter(({ least }) => least > 0)).toEqual([]);
    expect(textOf(log)).not.toMatch(patternOf(en.clusterLogs.causes.returned));
  });

  it('tells of a step-down although an earlier line names another leader', () => {
    const log = logOf(1, [
      at(0, `raft: rejecting vote request since we have a leader: from=${address(3)} leader=${address(2)}`),
      at(500, `raft: failed to contact ${address(2)} in 510ms`),
      at(500, `raft: failed to contact ${address(3)} in 520ms`),
      ...losesQuorum(500, 1),
    ]);
    expect(summaryOf(log)).toContain(fillTemplate(en.clusterLogs.causes.quorumLost, { leader: 's1' }));
  });

  it('names the longest outage although a deliberate stop began it', () => {
    const s1 = logOf(1, startsRaft(0, 1), timesOut(1, null), wins(1, 1, 2), [
      at(50, 'agent: Caught: signal=terminated'),
      ...startsRaft(55, 1),
      timesOut(101.5, 2),
      ...wins(101.5, 1, 4),
    ]);
    const s2 = logOf(2, startsRaft(0, 2), timesOut(52, 1), stands(52, 2, 3), timesOut(53.9, null), wins(53.9, 2, 3));
    expect(summaryOf(s1, s2)).toMatch(
      inOrder(
        patternOf(en.clusterLogs.summary.leaderlessAtLeast, { count: 2 }),
        patternOf(en.clusterLogs.summary.longest, { duration: '3.9 s' }),
        anyOf(en.clusterLogs.causes.stopped, en.clusterLogs.causes.shutdown),
      ),
    );
  });
});

it('a vote that etcd answers after a freeze does not date the election', () => {
  const lines: readonly (readonly [second: number, text: string])[] = [
    [1, 'raft: aa became leader at term 2'],
    [1, 'raft: aa elected leader aa at term 2'],
    [50, 'etcdserver: failed to send out heartbeat on time (exceeded the 100ms timeout for 29.8s, to bb)'],
    [50.01, 'raft: aa [term: 2] received a MsgVote message with higher term from bb [term: 3]'],
    [50.01, 'raft: aa became follower at term 3'],
    [50.01, 'raft: aa [logterm: 2, index: 9, vote: 0] cast MsgVote for bb [logterm: 2, index: 9] at term 3'],
    [50.02, 'raft: aa elected leader bb at term 3'],
  ];
  const [outage] = listBounds(
    logOf(
      1,
      lines.map(([second, text]) => `${stamp(second)} I | ${text}`),
    ),
  );
  expect(outage?.from).toBeCloseTo(20.1);
  expect(outage?.least).toBeLessThanOrEqual(2);
});

describe('an excerpt without a leader', () => {
  const etcd = (second: number, text: string): string => `${stamp(second)} I | ${text}`;
  const kafka = (second: number, text: string): string => `[${stamp(second)}] INFO [RaftManager id=7] ${text}`;

  it('tells who was refused, and why', () => {
    const lines = [21, 22, 23].map((term) =>
      etcd(
        term,
        `raft: aa [logterm: 9, index: 70, vote: 0] rejected MsgVote from bb [logterm: 9, index: 64] at term ${term}`,
      ),
    );
    expect(summaryOf(logOf(1, lines))).toMatch(
      consecutive(
        patternOf(en.clusterLogs.candidacy.many, { server: 'bb', count: 3, term: 21, last: 23 }),
        patternOf(en.clusterLogs.refusals.olderLog, { voters: 'aa', server: 'bb' }),
      ),
    );
  });

  it('tells of pre-votes and of a peer that refuses connections', () => {
    const summary = summaryOf(
      logOf(1, [
        etcd(0, 'raft: aa has received 2 MsgPreVoteResp votes and 0 vote rejections'),
        etcd(1, 'rafthttp: health check for peer cc could not connect: dial tcp: connection refused'),
      ]),
    );
    expect(summary).toContain(fillTemplate(en.clusterLogs.candidacy.preVotes, { server: 'aa', count: 2 }));
    expect(summary).toContain(fillTemplate(en.clusterLogs.found.peerRefuses, { server: 'aa', peer: 'cc' }));
  });

  it("tells of Kafka's epochs and refused candidates", () => {
    const state = (epoch: number, vote: string): string =>
      `CandidateState(localId=7, epoch=${epoch}, voteStates={7=GRANTED, 8=${vote}, 9=${vote}})`;
    const lines = [11, 12, 13].map((epoch) =>
      kafka(epoch, `Completed transition to ${state(epoch, 'UNRECORDED')} from ${state(epoch - 1, 'REJECTED')}`),
    );
    expect(summaryOf(logOf(1, lines))).toMatch(/rose from 11 to 13\. node 7 started .* node 8 and node 9 refused\./);
  });

  it('tells of one start of Kafka without voters', () => {
    const log = logOf(1, [
      kafka(0, 'Reading KRaft snapshot and log as part of the initialization'),
      kafka(0.1, 'Starting voters are VoterSet(voters={})'),
      kafka(0.2, 'Completed transition to UnattachedState(epoch=12, voters=[]) from null'),
    ]);
    expect(textOf(log).match(/node 7 (?:re)?started\./g)).toHaveLength(1);
    expect(summaryOf(log)).toMatch(patternOf(en.clusterLogs.complaints.noVoters));
  });
});

describe('an excerpt without an election', () => {
  const { summary } = en.clusterLogs;

  it.each([
    changes(5, 'AddNonvoter', 3, listServers([1, 2], [3])),
    at(5, 'raft: added peer, starting replication: peer=s3'),
  ])('shows the leader by a line that only a leader writes: %s', (line) => {
    const report = analyzeSampleLogs([logOf(1, line), logOf(3, stands(0, 3, 7), stands(1.5, 3, 8))]);
    expect(toEnglishReportText(report).summary).toMatch(patternOf(summary.leads, { leader: 's1' }));
  });

  it('takes the sender of a heartbeat for the leader, and invents no year', () => {
    const lines = [
      'a1 [term: 3] received a MsgHeartbeat message with higher term from b2 [term: 9]',
      'a1 became follower at term 9',
    ];
    const report = analyzeSampleLogs([
      logOf(
        1,
        lines.map((line) => `Feb 29 08:15:00 n1 etcd[7]: ${line}`),
      ),
    ]);
    expect(report.lastLeader).toMatchObject({ term: 9 });
    expect(toEnglishReportText(report).summary).toMatch(patternOf(summary.leadsInTerm, { leader: 'b2' }));
    expect(toEnglishReportText(report).about).toMatch(patternOf(summary.span, { from: 'Feb 29 08:15:00.0' }));
  });

  it('counts the round of pre-votes that the last line ends', () => {
    const rounds = [0, 6, 12].flatMap((second) => [
      stands(second, 1, 4),
      at(second + 0.01, 'raft: pre-vote campaign failed, waiting for election timeout: term=4 tally=1 refused=2'),
      at(second + 5.99, 'raft: Election timeout reached, restarting election'),
    ]);
    const { findings } = analyzeSampleLogs([logOf(1, rounds)]);
    expect(findings.filter(({ type }) => type === 'electionsLost')).toMatchObject([
      { lost: { isPre: true, count: 3 } },
    ]);
  });
});
