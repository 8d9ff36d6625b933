import { describe, expect, it } from 'vitest';
import { fillTemplate } from '#texts/template.ts';
import { anyOf, consecutive, patternOf, startingWith } from '../../../test/text-patterns.ts';
import {
  analyzeSampleLogs,
  listFindingSentences,
  loadSampleLogs,
  parseSampleLogs,
  type SampleClusterName,
  type SampleLogFile,
  toEnglishReportText,
} from './samples.ts';
import { en } from './texts.ts';

const { found, causes, members, slow, summary, complaints, elections } = en.clusterLogs;

const elected = (leader: string, term: number | RegExp = /\d+/): RegExp =>
  anyOf(patternOf(found.electedInTerm, { leader, term }), patternOf(found.electedWithVotes, { leader, term }));

/** For each cluster, the machine time of each scripted fault and what the report must say about it. */
const INJECTED_FAULTS: { readonly [C in SampleClusterName]: readonly (readonly [time: string, says: RegExp])[] } = {
  'etcd-cluster': [
    ['03:41:27.3', patternOf(found.started, { servers: 'n1, n2, n3, n4 and n5' })],
    ['03:41:36.1', patternOf(causes.frozen, { leader: 'n1' })],
    ['03:41:36.1', patternOf(found.frozen, { servers: 'n1', duration: '6.1 s', to: '03:41:42.1' })],
    ['03:41:49.8', patternOf(found.cutOff, { servers: 'n4 and n5', peers: 'n1, n2 and n3', to: '03:42:09.5' })],
    ['03:42:15.9', consecutive(patternOf(causes.ordered, { leader: 'n3' }), elected('n4', 4))],
    ['03:42:26.2', patternOf(found.vanished, { servers: 'n5' })],
    ['03:42:27.5', patternOf(members.removed, { peer: 'n5' })],
    ['03:42:29.6', patternOf(members.addedAsLearner, { peer: 'n6' })],
    ['03:42:34.8', patternOf(members.promoted, { peer: 'n6' })],
    ['03:42:37.9', consecutive(patternOf(causes.vanished, { leader: 'n4' }), elected('n3', 5))],
  ],
  'etcd-journald': [
    ['04:47:23.4', patternOf(found.started, { servers: 'n1, n2 and n3' })],
    ['04:47:30.1', consecutive(patternOf(causes.vanished, { leader: 'n1' }), elected('n2', 3))],
    ['04:47:36.1', patternOf(found.startedAgain, { server: 'n1' })],
    ['04:47:42.1', patternOf(causes.majorityEnded, { leader: 'n2', peers: 'n1 and n3' })],
    ['04:47:42.1', patternOf(found.vanished, { servers: 'n3' })],
    ['04:47:42.1', patternOf(found.startedAgainAt, { servers: 'n3', to: '04:47:50.1' })],
    ['04:47:42.1', patternOf(found.vanished, { servers: 'n1' })],
  ],
  'etcd-restarts': [
    ['11:37:53.0', patternOf(found.started, { servers: 'n1, n2 and n3' })],
    ['11:37:53.0', patternOf(found.neverReached, { servers: 'n4' })],
    [
      '11:38:02.1',
      consecutive(
        patternOf(found.stopped, { servers: 'n1' }),
        patternOf(found.startedAgainAt, { servers: 'n1', to: '11:38:02.3' }),
      ),
    ],
    [
      '11:38:08.2',
      consecutive(
        patternOf(found.stopped, { servers: 'n2' }),
        patternOf(found.startedAgainAt, { servers: 'n2', to: '11:38:08.3' }),
      ),
    ],
    [
      '11:38:14.3',
      consecutive(
        patternOf(found.stopped, { servers: 'n3' }),
        patternOf(found.startedAgainAt, { servers: 'n3', to: '11:38:14.5' }),
      ),
    ],
    ['11:38:14.3', consecutive(patternOf(causes.stopping, { leader: 'n3' }), elected('n1', 3))],
    [
      '11:38:20.5',
      consecutive(
        patternOf(causes.majorityGone, { leader: 'n1', peers: 'n2 and n4' }),
        patternOf(causes.someEnded, { peers: 'n2' }),
      ),
    ],
    ['11:38:20.5', patternOf(found.vanished, { servers: 'n2' })],
    ['11:38:33.5', patternOf(found.vanished, { servers: 'n1 and n2' })],
  ],
  'etcd-one-way': [
    ['14:01:18.6', patternOf(found.started, { servers: 'n1, n2 and n3' })],
    // Only the messages from n1, the leader, to n2 were dropped.
    ['14:01:30.8', patternOf(found.cutOff, { servers: 'n2', peers: 'n1', to: '14:01:40.3' })],
    ['14:01:40.1', patternOf(causes.returned, { peer: 'n2', leader: 'n1' })],
    // Only the outgoing messages of n2, the leader, were dropped.
    ['14:01:58.3', consecutive(patternOf(causes.cutOff, { leader: 'n2', peers: 'n1 and n3' }), elected('n3', 10))],
    ['14:01:58.3', patternOf(found.cutOff, { servers: 'n2', peers: 'n1 and n3', to: '14:02:07.7' })],
    ['14:02:07.4', patternOf(causes.returned, { peer: 'n2', leader: 'n3' })],
    ['14:02:21.5', patternOf(found.stopped, { servers: 'n1, n2 and n3' })],
  ],
  'etcd-disks': [
    ['14:02:25.9', patternOf(found.started, { servers: 'n1, n2 and n3' })],
    ['14:02:35.2', consecutive(patternOf(causes.slowDisk, { leader: 'n1' }), elected('n3'))],
    [
      '14:02:35.2',
      consecutive(patternOf(slow.disk, { server: 'n1', count: 5 }), patternOf(slow.worst, { worst: '1.5 s' })),
    ],
    ['14:02:49.9', consecutive(patternOf(causes.diskFull, { leader: 'n3' }), elected('n2', 4))],
    ['14:03:03.5', patternOf(found.startedAgain, { server: 'n3' })],
  ],
  'etcd-clocks': [
    ['13:43:12.4', patternOf(found.started, { servers: 'n1, n2 and n3' })],
    ['13:43:12.4', patternOf(found.clockAhead, { server: 'n2', by: '3 s' })],
    ['13:43:12.4', patternOf(found.clockBehind, { server: 'n3', by: '3 s' })],
    ['13:43:22.2', consecutive(patternOf(causes.vanished, { leader: 'n1' }), elected('n2', 3))],
    ['13:43:28.4', patternOf(found.startedAgain, { server: 'n1' })],
    ['13:43:44.3', patternOf(found.cutOff, { servers: 'n2', peers: 'n1 and n3', to: '13:43:53.9' })],
  ],
  'etcd-alone': [
    ['03:52:10.0', patternOf(found.started, { servers: 'n1' })],
    ['03:52:10.0', patternOf(found.neverReached, { servers: 'n2 and n3', missing: 'n1' })],
  ],
  'etcd-shutdown': [
    ['04:50:17.6', patternOf(found.started, { servers: 'n1, n2 and n3' })],
    ['04:50:22.6', consecutive(patternOf(causes.stopping, { leader: 'n1' }), elected('n3', 3))],
    [
      '04:50:25.2',
      consecutive(
        patternOf(found.noLeader, { duration: '8.7 s', to: '04:50:33.9' }),
        patternOf(causes.shutdown, { peers: 'n1 and n2' }),
      ),
    ],
    [
      '04:50:27.7',
      consecutive(
        patternOf(found.stopped, { servers: 'n3' }),
        patternOf(found.startedAgainAt, { servers: 'n3', to: '04:50:33.5' }),
      ),
    ],
    ['04:50:39.4', patternOf(found.stopped, { servers: 'n3' })],
    ['04:50:43.5', consecutive(found.noLeaderToTheEnd, patternOf(causes.shutdown, { peers: 'n1 and n3' }))],
    ['04:50:47.5', patternOf(found.stopped, { servers: 'n2' })],
  ],
  'etcd-certificates': [
    ['03:59:48.4', patternOf(found.started, { servers: 'n1, n2 and n3' })],
    ['03:59:48.4', consecutive(patternOf(found.lostAll, { servers: 'n1, n2 and n3' }), found.certificate)],
  ],
  'hashicorp-cluster': [
    ['03:45:10.0', patternOf(found.started, { servers: 'server-1, server-2 and server-3' })],
    [
      '03:45:20.6',
      consecutive(
        patternOf(causes.cutOffAndLeft, { leader: 'server-1', peers: 'server-2 and server-3' }),
        elected('server-3', 4),
      ),
    ],
    ['03:45:20.6', patternOf(found.cutOff, { servers: 'server-1', peers: 'server-2 and server-3', to: '03:45:26.9' })],
    ['03:45:26.7', patternOf(causes.returned, { peer: 'server-1', leader: 'server-3' })],
    ['03:45:31.8', consecutive(patternOf(causes.ordered, { leader: 'server-3' }), elected('server-1', 8))],
    ['03:45:36.2', consecutive(patternOf(causes.vanished, { leader: 'server-1' }), elected('server-3'))],
    ['03:45:41.3', patternOf(found.startedAgain, { server: 'server-1' })],
    ['03:45:46.4', patternOf(members.removed, { peer: 'server-1' })],
  ],
  'hashicorp-one-way': [
    ['13:45:59.2', patternOf(found.started, { servers: 'server-1, server-2 and server-3' })],
    ['13:45:59.2', patternOf(found.clockAhead, { server: 'server-2', by: '3 s' })],
    // Only the messages from server-1, the leader, to server-2 were dropped.
    [
      '13:46:06.9',
      consecutive(patternOf(found.cutOff, { servers: 'server-2', peers: 'server-1', to: '13:46:22.7' }), found.oneWay),
    ],
    ['13:46:21.5', patternOf(causes.returned, { peer: 'server-2', leader: 'server-1' })],
    // Only the outgoing messages of server-1, the leader, were dropped.
    [
      '13:46:30.3',
      consecutive(
        patternOf(causes.cutOffAndLeft, { leader: 'server-1', peers: 'server-2 and server-3' }),
        elected('server-2'),
      ),
    ],
    [
      '13:46:30.3',
      consecutive(
        patternOf(found.cutOff, { servers: 'server-1', peers: 'server-2 and server-3', to: '13:46:40.9' }),
        found.oneWay,
      ),
    ],
  ],
  'hashicorp-disk': [
    ['14:48:08.8', patternOf(found.started, { servers: 'server-1, server-2 and server-3' })],
    ['14:48:16.6', consecutive(patternOf(causes.fullDisk, { leader: 'server-1' }), elected('server-1'))],
    ['14:48:16.6', patternOf(slow.diskFull, { server: 'server-1', count: 6 })],
    ['14:48:18.3', consecutive(patternOf(causes.fullDisk, { leader: 'server-1' }), elected('server-2'))],
  ],
};

/** The expected number of server faults per cluster, not counting deliberate stops. */
const FAULT_COUNTS: { readonly [C in SampleClusterName]: number } = {
  'etcd-cluster': 5,
  'etcd-journald': 3,
  'etcd-restarts': 4,
  'etcd-one-way': 2,
  'etcd-disks': 1,
  'etcd-clocks': 2,
  'etcd-alone': 2,
  'etcd-shutdown': 0,
  'etcd-certificates': 3,
  'hashicorp-cluster': 2,
  'hashicorp-one-way': 2,
  'hashicorp-disk': 0,
};

function secondsOf(time: string): number {
  const [hours = 0, minutes = 0, seconds = 0] = time.split(':').map(Number);
  return (hours * 60 + minutes) * 60 + seconds;
}

describe.each(Object.entries(INJECTED_FAULTS) as [SampleClusterName, (typeof INJECTED_FAULTS)[SampleClusterName]][])(
  'the report about %s',
  (cluster, done) => {
    const logs = loadSampleLogs(cluster);
    const report = analyzeSampleLogs(logs);
    const { findings } = toEnglishReportText(report);

    it.each(done)('reports fault %$, at %s', (time, says) => {
      const near = findings.filter((finding) => Math.abs(secondsOf(finding.time) - secondsOf(time)) <= 1.5);
      expect(near.map(({ text }) => text)).toContainEqual(expect.stringMatching(says));
    });

    it('reports no fault that was not injected', () => {
      const made = done.map(([, says]) => says.source).join(' ');
      const serverFaults = report.serverFaults.filter(({ kind }) => kind !== 'stopped');
      const labels = new Map(report.servers.map(({ key, label }) => [key, label]));
      for (const { server } of serverFaults) expect(made).toContain(labels.get(server));
      expect(serverFaults).toHaveLength(FAULT_COUNTS[cluster]);
    });

    it('agrees with every line in which a server logs that it is the leader', () => {
      const { observations } = parseSampleLogs(logs);
      const said = observations.flatMap(({ server, fact }) =>
        fact.type === 'role' && fact.role === 'leader' && fact.term !== null ? [`${server} ${fact.term}`] : [],
      );
      const reported = report.leaderPeriods.map(({ leader, term }) => `${leader} ${term}`);
      expect(new Set(reported).size).toBe(reported.length);
      expect(reported).toEqual(expect.arrayContaining(said));
    });

    it('cites the lines that support each finding', () => {
      for (const { evidence } of findings) {
        expect(evidence.length).toBeGreaterThan(0);
        for (const { file, line } of evidence) expect(logs[file]?.lines[line - 1]).toBeDefined();
      }
    });
  },
);

it.each([
  [
    'hashicorp-cluster',
    consecutive(
      patternOf(summary.leaderless, {
        count: 3,
        total: fillTemplate(en.clusterLogs.lengths.assuming, { length: '7 to 8.9 s', timeout: '1 s' }),
      }),
      patternOf(summary.longest, { duration: '3.2 s', from: '03:45:20.6' }),
      patternOf(causes.cutOffAndLeft, { leader: 'server-1', peers: 'server-2 and server-3' }),
    ),
  ],
  // The final shutdown does not count as an outage.
  [
    'etcd-cluster',
    consecutive(
      patternOf(summary.leaderless, { count: 2, total: '1.9 to 2.8 s' }),
      patternOf(summary.longest, { duration: '1 to 1.9 s', from: '03:41:36.0' }),
      patternOf(causes.frozen, { leader: 'n1' }),
      patternOf(summary.shutDown, { peers: 'n1, n2, n3 and n6' }),
    ),
  ],
  [
    'etcd-shutdown',
    consecutive(
      patternOf(summary.leaderlessOnce, { duration: '8.7 s', from: '04:50:25.2' }),
      patternOf(causes.shutdown, { peers: 'n1 and n2' }),
      patternOf(summary.shutDown, { peers: 'n1, n2 and n3' }),
    ),
  ],
  [
    'etcd-restarts',
    consecutive(
      patternOf(summary.leaderlessOnce, { duration: '8.1 s', from: '11:38:20.5' }),
      patternOf(causes.majorityGone, { leader: 'n1' }),
    ),
  ],
  [
    'etcd-alone',
    consecutive(
      found.neverLed,
      patternOf(found.termRose, { term: 1, last: 8 }),
      patternOf(found.neverReached, { servers: 'n2 and n3', missing: 'n1' }),
    ),
  ],
  [
    'etcd-certificates',
    consecutive(
      found.neverLed,
      patternOf(found.termRose, { term: 1, last: 10 }),
      patternOf(complaints.certificateExpired, { servers: 'n1, n2 and n3' }),
      patternOf(found.lostAll, { servers: 'n1, n2 and n3' }),
    ),
  ],
  [
    'hashicorp-disk',
    consecutive(
      patternOf(summary.leaderless, { count: 2, total: '3 s' }),
      patternOf(summary.longest, { duration: '1.6 s', from: '14:48:16.7' }),
      patternOf(causes.fullDisk, { leader: 'server-1' }),
      patternOf(summary.sameCause, { count: 2 }),
    ),
  ],
] as const)('the report about %s begins with why there was no leader', (cluster, says) => {
  expect(toEnglishReportText(analyzeSampleLogs(loadSampleLogs(cluster))).summary).toMatch(startingWith(says));
});

/** Uses the `etcd-shutdown` logs up to a given time, keeping only the lines that pass `isWanted`. */
function shutdownUntil(time: string, isWanted: (line: string) => boolean = () => true) {
  const isBefore = (line: string): boolean => (/T([\d:.]+)Z/.exec(line)?.[1] ?? '') < time;
  const logs = loadSampleLogs('etcd-shutdown').map(({ name, lines }) => ({
    name,
    lines: lines.filter((line) => isBefore(line) && isWanted(line)),
  }));
  return toEnglishReportText(analyzeSampleLogs(logs)).summary;
}

it('the report about a cluster that was only shut down has no outage', () => {
  expect(shutdownUntil('04:50:33')).toMatchSnapshot();
});

it('the report calls it a failure if a server crashed while a cluster was shut down', () => {
  const isWanted = (line: string): boolean => !(line.includes('received signal') && line.includes('04:50:25'));
  expect(shutdownUntil('04:50:33', isWanted)).toContain(
    fillTemplate(causes.majorityEnded, { leader: 'n3', peers: 'n1 and n2', count: 2 }),
  );
});

it('the report begins with the failure that has not ended, if there is one', () => {
  // Lines start with a timestamp such as `Dec 18 04:47:23`.
  const isBefore = (line: string): boolean => line.slice(7, 15) < '04:47:49';
  const logs = loadSampleLogs('etcd-journald').map(({ name, lines }) => ({ name, lines: lines.filter(isBefore) }));
  expect(toEnglishReportText(analyzeSampleLogs(logs)).summary).toMatch(
    consecutive(patternOf(summary.lasting, { from: '04:47:42.1' }), patternOf(causes.majorityEnded, { leader: 'n2' })),
  );
});

describe('the Kafka log', () => {
  const state = (name: string, epoch = 0): string =>
    `Completed transition to ${name}(epoch=${epoch}, voters=[1, 2, 3]) from UnattachedState(epoch=0)`;
  const missing = 'Connection to node 2 (10.0.0.2:9093) could not be established. Node may not be available.';
  const logOf = (texts: readonly string[]): SampleLogFile => ({
    name: 'server.log',
    lines: texts.map(
      (text, index) =>
        `[2026-01-02 03:04:${String(10 + index)},000] INFO [RaftManager id=1] ${text} (org.apache.kafka.raft)`,
    ),
  });

  it('also shows that there is no leader', () => {
    const failed = 'Election timed out before receiving sufficient vote responses to become candidate.';
    const round = [state('UnattachedState'), missing, state('ProspectiveState'), failed];
    expect(toEnglishReportText(analyzeSampleLogs([logOf([...round, ...round, ...round])])).summary).toMatchSnapshot();
  });

  it('yields one finding for consecutive failed elections, although the server is unattached between them', () => {
    const rounds = [1, 2, 3, 4].flatMap((epoch) => [
      missing.replaceAll('2', '3'),
      missing,
      state('CandidateState', epoch),
      state('UnattachedState', epoch),
    ]);
    const sentences = listFindingSentences(analyzeSampleLogs([logOf(rounds)])).filter((text) =>
      text.includes('election'),
    );
    expect(sentences).toEqual([
      expect.stringMatching(patternOf(elections.many, { server: 'node 1', count: 4, term: 1, last: 4 })),
    ]);
  });
});
