import { describe, expect, it } from 'vitest';
import { fillTemplate } from '#texts/template.ts';
import { consecutive, inOrder, patternOf } from '../../../test/text-patterns.ts';
import { outagesToJson } from '../src/describe/outages.ts';
import {
  analyzeSampleLogs,
  listFindingSentences,
  loadSampleLogs,
  parseSampleLogs,
  type SampleLogFile,
  toEnglishReportText,
} from './samples.ts';
import { en } from './texts.ts';

type Line = readonly [second: number, text: string];

/** Formats lines as `journalctl -u etcd` prints them on a machine that is one hour ahead of UTC. */
function journal(host: string, ...lines: Line[]): SampleLogFile {
  const written = ([second, text]: Line): string => {
    const ts = new Date(Date.UTC(2026, 2, 1, 8) + second * 1000).toISOString();
    const said = text.includes('.service')
      ? `systemd[1]: ${text}`
      : `etcd[7]: ${JSON.stringify({ level: 'info', ts, msg: text })}`;
    return text.startsWith('--') ? text : `Mar 01 09${ts.slice(13, 19)} ${host} ${said}`;
  };
  return { name: `${host}.log`, lines: lines.map(written) };
}

const candidateLines = (id: string, second: number, term: number): Line[] => [
  [second, `${id} is starting a new election at term ${term - 1}`],
  [second, `${id} became candidate at term ${term}`],
  [second, `${id} received MsgVoteResp from ${id} at term ${term}`],
];
const leaderLines = (id: string, second: number, term: number): Line[] => [
  ...candidateLines(id, second, term),
  [second, `${id} became leader at term ${term}`],
  [second, `raft.node: ${id} elected leader ${id} at term ${term}`],
];
const summaryOf = (...logs: SampleLogFile[]): string => toEnglishReportText(analyzeSampleLogs(logs)).summary;

const { causes, lengths, reasons } = en.clusterLogs;
const between = (least: string, most: string): string => fillTemplate(lengths.between, { least, most });
/** None of these logs states its election timeout. */
const assuming = (length: string): string => fillTemplate(lengths.assuming, { length, timeout: between('1', '5 s') });
const orEarlier = (time: string): string => fillTemplate(en.clusterLogs.summary.orEarlier, { time });
const outage = (duration: string, from: string | RegExp = /.+?/): RegExp =>
  patternOf(en.clusterLogs.summary.leaderlessOnce, { duration, from });

const KILLED = 'etcd.service: Main process exited, code=killed, status=9/KILL';

it.each([
  [KILLED, reasons.killed],
  ['etcd.service: A process of this unit has been killed by the OOM killer.', reasons.outOfMemory],
  ['etcd.service: Main process exited, code=exited, status=2/INVALIDARGUMENT', fillTemplate(reasons.exit, { code: 2 })],
])('reads from the process manager how a leader exited: %s', (line, reason) => {
  expect(
    summaryOf(journal('n1', ...leaderLines('a1', 1, 2), [10, line]), journal('n2', ...leaderLines('b2', 11.5, 3))),
  ).toMatch(consecutive(outage('1.5 s', '08:00:10.0'), patternOf(causes.endedFor, { leader: 'a1', reason })));
});

it('allows for the missing fraction if only the end of an outage is logged in whole seconds', () => {
  const old = ([second, text]: Line): string => `raft2026/03/01 08:00:${Math.floor(second)} INFO: ${text}`;
  const lines = [
    old([10, 'raft.node: b2 elected leader a1 at term 2']),
    '2026-03-01 08:00:19.300000 W | rafthttp: failed to read a1 on stream Message (unexpected EOF)',
    ...leaderLines('b2', 20.9, 3).toSpliced(3, 0, [20.9, 'raft.node: b2 lost leader a1 at term 3']).map(old),
    '2026-03-01 08:00:25.100000 W | rafthttp: health check for peer a1 could not connect: connection refused',
  ];
  const report = analyzeSampleLogs([{ name: 'n2.log', lines }]);
  expect(outagesToJson(report)).toMatchObject([{ leastSeconds: 0.7, mostSeconds: 1.7 }]);
  expect(toEnglishReportText(report).summary).toMatch(outage(between('700 ms', '1.7 s')));
});

it('does not mistake the exit of another service for that of the server', () => {
  expect(
    analyzeSampleLogs([journal('n1', ...leaderLines('a1', 1, 2), [10, KILLED.replace('etcd', 'etcd-backup')])])
      .serverFaults,
  ).toEqual([]);
});

it('explains why no other server could win', () => {
  const tries = [3, 4, 5, 6].flatMap((term) => candidateLines('b2', 7 + 1.5 * term, term));
  const report = analyzeSampleLogs([
    journal('n1', ...leaderLines('a1', 1, 2), [10, KILLED]),
    journal('n2', ...tries, ...leaderLines('b2', 17.5, 7)),
    journal('n3', [1, 'raft.node: c3 elected leader a1 at term 2'], [5, KILLED], [17, 'starting an etcd server']),
  ]);
  expect(toEnglishReportText(report).summary).toContain(
    fillTemplate(en.clusterLogs.found.othersDown, { servers: 'c3' }),
  );
  expect(outagesToJson(report)).toEqual([
    {
      from: '2026-03-01T08:00:10.000Z',
      to: '2026-03-01T08:00:17.500Z',
      leastSeconds: 7.5,
      mostSeconds: 7.5,
      cause: ['killed'],
      who: ['a1', 'c3'],
    },
  ]);
});

it('reports both bounds if all machines lost power and no log records when', () => {
  const boots: Line[] = [
    [0, '-- Boot 12ab --'],
    [20, 'starting an etcd server'],
  ];
  const follower = journal(
    'n2',
    [1, 'raft.node: b2 elected leader a1 at term 2'],
    ...boots,
    ...leaderLines('b2', 22, 3),
  );
  expect(summaryOf(journal('n1', ...leaderLines('a1', 1, 2), ...boots), follower)).toMatch(
    inOrder(outage(assuming(between('2', '21 s'))), reasons.booted),
  );
});

describe('when all servers exit without logging it', () => {
  const follows: Line = [1, 'raft.node: b2 elected leader a1 at term 2'];
  const logsWith = (...more: Line[]): SampleLogFile[] => [
    journal('n1', ...leaderLines('a1', 1, 2), ...more, [103, 'starting an etcd server']),
    journal('n2', follows, [100, 'starting an etcd server'], ...leaderLines('b2', 102, 3)),
    journal('n3', [1, 'raft.node: c3 elected leader a1 at term 2'], [101, 'starting an etcd server']),
  ];

  it('all were down when the first one restarted, including a leader that returned after the election', () => {
    const report = analyzeSampleLogs(logsWith());
    expect(report.serverFaults.map(({ fromUs }) => fromUs)).toEqual(Array(3).fill(report.serverFaults[0]?.fromUs));
    expect(toEnglishReportText(report).summary).toMatch(
      inOrder(
        outage(assuming(between('2 s', '1 min 41 s'))),
        patternOf(causes.endedTogether, { leader: 'a1', peers: 'b2 and c3' }),
      ),
    );
    expect(outagesToJson(report)).toMatchObject([{ cause: ['power loss', 'killed'], who: ['a1', 'b2', 'c3'] }]);
  });

  it('any line from the leader shows that it was still running', () => {
    const chatter = [20, 40, 60].map((second): Line => [second, 'finished scheduled compaction']);
    expect(summaryOf(...logsWith(...chatter))).toMatch(outage(assuming(between('2', '42 s'))));
  });
});

it('prefers the observations of other servers to the first lines of a slow start', () => {
  const slow = journal(
    'n1',
    ...leaderLines('a1', 1, 2),
    [3, 'serving'],
    [4, 'serving'],
    [10.1, 'loading'],
    [50, 'starting an etcd server'],
  );
  const missed: Line = [10, 'failed to read a1 on stream Message (unexpected EOF)'];
  expect(summaryOf(slow, journal('n2', missed, ...leaderLines('b2', 11.5, 3)))).toContain(
    '1.5 s, starting at 08:00:10.0',
  );
});

it('reports the time without a majority after a leader was stopped while another server was down', () => {
  const hands: Line[] = [
    [10, 'Stopping etcd.service'],
    [10, 'a1 starts to transfer leadership to b2'],
    [10, 'a1 became follower at term 3'],
  ];
  const logs = [
    journal('n1', ...leaderLines('a1', 1, 2), ...hands, [12, 'starting an etcd server']),
    journal(
      'n2',
      [10, 'b2 received MsgTimeoutNow from a1 and starts an election'],
      ...leaderLines('b2', 10, 3).slice(1),
    ),
    journal('n3', [1, 'raft.node: c3 elected leader a1 at term 2'], [5, KILLED]),
  ];
  expect(summaryOf(...logs)).toMatch(/2 s, starting at 08:00:10.0. b2, the leader, lost its majority/);
});

it('reports that a leader exited, although no line shows how long there was no leader', () => {
  expect(summaryOf(journal('n1', ...leaderLines('a1', 1, 2), [30, 'starting an etcd server']))).toMatch(
    consecutive(
      patternOf(en.clusterLogs.summary.leaderlessOnce, { duration: 'an unknown time', from: orEarlier('08:00:30.0') }),
      patternOf(causes.ended, { leader: 'a1' }),
    ),
  );
});

it('infers from other logs since when a server was down if its own log begins at its start', () => {
  const missed: Line = [10, 'failed to dial b2 on stream Message (connection refused)'];
  const leader = journal('n1', ...leaderLines('a1', 1, 2), [2, 'peer b2 became active'], missed);
  const log = journal('n2', [20, 'starting an etcd server'], [20, 'b2 became follower at term 2']);
  expect(listFindingSentences(analyzeSampleLogs([leader, log]))).toContainEqual(
    expect.stringMatching(/^08:00:10.0 .*b2 was no longer running/),
  );
});

it('reports no leader if all logs begin with a start that is followed by an election', () => {
  const again = (id: string, term: number): Line[] => [
    [20, 'starting an etcd server'],
    [20.1, `newRaft ${id} [peers: [], term: ${term}, commit: 9, applied: 0, lastindex: 9, lastterm: ${term}]`],
  ];
  const logsAt = (term: number): SampleLogFile[] => [
    journal('n1', ...again('a1', term), ...leaderLines('a1', 21.5, term + 1)),
    journal('n2', ...again('b2', term)),
  ];
  expect(summaryOf(...logsAt(7))).toMatch(outage(fillTemplate(lengths.atLeast, { least: '1.5 s' })));
  expect(outagesToJson(analyzeSampleLogs(logsAt(0)))).toEqual([]);
});

it('finds the exit of the first leader if a follower names it only as the previous leader', () => {
  const voter = journal(
    'n2',
    [3, 'peer c3 became active'],
    [11.5, 'raft.node: b2 changed leader from a1 to c3 at term 3'],
  );
  const leader = journal('n1', [2, 'starting member a1 in cluster 1'], [10, KILLED]);
  expect(summaryOf(leader, voter)).toMatch(
    consecutive(
      patternOf(en.clusterLogs.summary.leaderlessOnce, { from: '08:00:10.0' }),
      patternOf(causes.endedFor, { leader: 'a1' }),
    ),
  );
});

it('dates the loss of a majority with the leader’s timeout, not that of the others', () => {
  const slow = (name: string): SampleLogFile =>
    journal(name, [0, 'starting an etcd server'], [0, 'election = 10000ms']);
  const down: Line[] = [
    [30, 'a1 stepped down to follower since quorum is not active'],
    [30, 'a1 became follower at term 2'],
  ];
  const leader = journal(
    'n1',
    [0, 'starting an etcd server'],
    [0, 'election = 1000ms'],
    ...leaderLines('a1', 1, 2),
    ...down,
  );
  expect(summaryOf(leader, slow('n2'), slow('n3'))).toContain('starting at 08:00:29.0');
});

it('does not blame a missing majority while a leader still commits its own removal', () => {
  const voters = (second: number, ids: string): Line => [second, `a1 switched to configuration voters=(${ids})`];
  const removal: Line = [10, 'removed member a1 from cluster 1'];
  const removed: Line[] = [voters(10, '178 195'), removal, [10.01, KILLED]];
  const logs = [
    journal('n1', voters(0, '161 178 195'), ...leaderLines('a1', 1, 2), ...removed),
    journal('n2', [1, 'raft.node: b2 elected leader a1 at term 2'], removal, ...leaderLines('b2', 14, 3)),
    journal('n3', [1, 'raft.node: c3 elected leader a1 at term 2'], [3, KILLED], [13, 'starting an etcd server']),
  ];
  expect(summaryOf(...logs)).toContain('4 s, starting at 08:00:10.0');
});

it('identifies a server that never starts by the address at which the others fail to reach it', () => {
  const lines = (...texts: string[]) => texts.map((text) => `2026-03-01 08:00:01.000000 I | embed: ${text}`);
  const { servers } = analyzeSampleLogs([
    {
      name: 'one.log',
      lines: lines('starting member a1 in cluster 1', 'added member c3 [http://10.0.0.3:2380] to cluster 1'),
    },
    {
      name: 'two.log',
      lines: lines('etcd Version: 3.4.23', 'name = n3', 'advertise client URLs = http://10.0.0.3:2379'),
    },
  ]);
  expect(servers.filter(({ label }) => label === 'n3')).toMatchObject([{ key: 'c3', hasLog: true }]);
});

describe('hashicorp/raft', () => {
  const consul = (name: string, ...lines: Line[]): SampleLogFile => ({
    name,
    lines: lines.map(([second, text]) => `2026-03-01T08:00:${second.toFixed(3)}Z [INFO]  raft: ${text}`),
  });
  const leads = (second: number, term: number): Line[] => [
    [second, `entering candidate state: term=${term}`],
    [second + 0.01, 'entering leader state'],
  ];
  const follows = (second: number): Line => [second, 'entering follower state'];
  const misses: Line = [23, 'heartbeat timeout reached, starting election: last-leader=s1'];

  it('infers a leadership transfer when a server wins without a timeout', () => {
    const logs = [consul('s1', ...leads(11, 2), follows(20)), consul('s2', follows(10), ...leads(20, 3))];
    expect(listFindingSentences(analyzeSampleLogs(logs)).at(-1)).toContain(
      fillTemplate(causes.handedOver, { leader: 's1' }),
    );
  });

  it('infers a longer loss of contact than a new leader logs', () => {
    const starts = (second: number): Line[] => [[second, 'initial configuration: index=1'], follows(second)];
    const lost: Line = [41.51, 'failed to contact: server-id=s1 time=500ms'];
    const timeout: Line = [41, 'heartbeat timeout reached, starting election: last-leader='];
    const next = consul('s2', follows(10), ...starts(40), timeout, ...leads(41, 3), lost);
    expect(summaryOf(consul('s1', ...leads(11, 2), ...starts(45)), next)).toMatch(
      inOrder(between('1', '30 s'), causes.endedTogether),
    );
  });

  it('infers no leader when a candidate only learns of a higher term', () => {
    const lines: Line[] = [
      misses,
      [23, 'entering candidate state: term=3'],
      [23.001, 'newer term discovered'],
      follows(23.001),
    ];
    expect(summaryOf(consul('s2', follows(10), ...lines))).toContain(en.clusterLogs.summary.unknownLeader);
  });

  it('infers a pause when a leader steps down without naming an unreachable server', () => {
    const paused = consul('s1', ...leads(11, 2), [24, 'failed to contact quorum of nodes'], follows(24));
    expect(summaryOf(paused, consul('s2', follows(10), misses, ...leads(23, 3)))).toContain(
      fillTemplate(causes.frozen, { leader: 's1' }),
    );
  });
});

it('finds the previous leader if it is named in the same second as the next one', () => {
  const log = journal(
    'n2',
    ...leaderLines('b2', 10, 3).toSpliced(3, 0, [10, 'raft.node: b2 lost leader a1 at term 3']),
  );
  expect(summaryOf(log)).toMatch(
    consecutive(
      patternOf(en.clusterLogs.summary.leaderlessOnce, {
        duration: assuming('up to 16 s'),
        from: orEarlier('08:00:10.0'),
      }),
      patternOf(causes.unheard, { peer: 'b2', leader: 'a1' }),
    ),
  );
});

it('reports what a single leader logs explicitly, even in its last line', () => {
  expect(summaryOf(journal('n1', [9, 'a1 stepped down to follower since quorum is not active']))).toMatch(
    patternOf(causes.quorumLost),
  );
});

describe('the detected outages are unchanged', () => {
  const logs = loadSampleLogs('hashicorp-cluster');
  const outagesIn = (change: (lines: readonly string[]) => readonly string[]) =>
    outagesToJson(analyzeSampleLogs(logs.map(({ name, lines }) => ({ name, lines: change(lines) })))).map(
      ({ to, who }) => ({
        to,
        who,
      }),
    );
  const whole = outagesIn((lines) => lines);

  it.each<readonly [string, (lines: readonly string[]) => readonly string[]]>([
    ['where logs begin after the election', (lines) => lines.filter((line) => line.slice(11, 19) > '03:45:15')],
    [
      'where lines are missing that every election has',
      (lines) => lines.filter((line) => !/Election timeout|vote granted/.test(line)),
    ],
    ['with the newest line first', (lines) => lines.toReversed()],
    ['where a terminal has broken the lines', (lines) => lines.flatMap((line) => line.match(/.{1,80}/g) ?? [])],
    ['where a mail has broken them', (lines) => lines.flatMap((line) => line.match(/\S.{0,71}(?= |$)/g) ?? [])],
    ['with the line ends of old Macs', (lines) => [lines.join('\r')]],
    ['in a web page', (lines) => [lines.join('<br>').replaceAll('"', '&quot;')]],
  ])('%s', (_, change) => {
    expect(whole).toHaveLength(3);
    expect(outagesIn(change)).toEqual(whole);
  });
});

const factsOf = (text: string) =>
  parseSampleLogs([{ name: 'some.log', lines: text.split('\n'), isCut: true }]).observations;
const AT = '2026-03-01T08:00:00.100Z';
const LEADS = 'aa01 became leader at term 14';

it.each([
  ['dockerd', `time="${AT}" level=info msg="${LEADS}" module=raft node.id=x`],
  ['PD', `[2026/03/01 08:00:00.100 +00:00] [INFO] [raft.go:1] ["${LEADS}"]`],
  ['an unknown layout', `<<app>> ~ ${AT} ~ (main) ${LEADS} ~ end`],
  ['Splunk', JSON.stringify({ result: { _raw: `${AT} ${LEADS}` } })],
  ['OpenTelemetry', JSON.stringify({ body: { stringValue: LEADS }, timeUnixNano: `${Date.parse(AT)}000000` })],
  [
    'log4j',
    JSON.stringify({ instant: { epochSecond: Math.floor(Date.parse(AT) / 1000), nanoOfSecond: 1e8 }, message: LEADS }),
  ],
  ['a table without a head', `"${AT}","n1","${LEADS}"`],
  ['several objects', `x"}{"level":"info","msg":"other"}{"level":"info","ts":"${AT}","msg":"${LEADS}"}`],
  ['JSON that a pager has cut', `{"level":"info","ts":"${AT}","msg":"${LEADS}","mo>`],
  ['parts of Kubernetes', `${AT} stderr P aa01 became lea\n${AT} stderr F der at term 14`],
  ['a last line without an end', `${AT} hello\n${AT} ${LEADS}`],
  ['a log that was cut in a term', `${AT} ${LEADS}\n${AT} aa01 became follower at term 1`],
])('a sentence is found in %s', (_, text) => {
  expect(factsOf(text)).toMatchObject([
    { atUs: Date.parse(AT) * 1000, server: 'aa01', fact: { role: 'leader', term: 14 } },
  ]);
});

const hclog = (message: string, more: object): string =>
  JSON.stringify({ '@level': 'info', '@message': message, ...more });
const zap = (msg: string, more: object): string => JSON.stringify({ level: 'warn', msg, ...more });

it.each<[string, ...object[]]>([
  [`${AT} [INFO]  http: request: key="${LEADS}"`],
  [hclog('failed to contact', { 'server-id': 's2', time: 6e8 }), { peer: 's2', silentUs: 600_000 }],
  [
    hclog('updating configuration', { command: 3, 'server-id': 's2' }),
    { type: 'hasLed' },
    { change: 'removed', peer: 's2' },
  ],
  [zap('server error', { error: 'the member has been permanently removed from the cluster' }), { why: 'removed' }],
  [zap('added member', { 'added-peer-id': 'b2', 'added-peer-is-learner': true }), { change: 'addedAsLearner' }],
  [zap('alarm raised', { alarm: 'NOSPACE' }), { what: 'quota' }],
  [zap('request cluster ID mismatch', {}), { what: 'wrongCluster' }],
  [zap('rejected connection', { error: 'EOF' })],
  [
    zap('leader failed to send out heartbeat on time', { 'heartbeat-interval': '100ms', 'exceeded-duration': '1s' }),
    { worstUs: 1_200_000 },
  ],
  [`${AT} C | etcdserver: cannot write: no space left on device`, { type: 'stopped', why: 'diskFull' }],
  [`${AT} [INFO]  agent: Caught: signal=terminated`, { ordered: true }],
  [`${AT} [INFO]  agent: Caught: signal=hangup`],
  [`${AT} [INFO]  agent.server: shutting down server`, { why: 'shutDown' }],
  [`[raft] 2026/03/01 08:00:00 [INFO]  entering leader state: leader="Node at a:1 [Leader]"`, { role: 'leader' }],
  [
    `${AT} [WARN]  raft@v1.7.3/raft.go:1: nomad.raft: pre-vote denied: found newer term, falling back to follower: term=9`,
    { type: 'newerTerm', term: 9 },
  ],
  [`${AT} raft: starting leadership transfer: id=0xc0001`, { peer: null }],
  [
    `${AT} raft: failed to heartbeat to: peer=a:1 error="Post \\"https://a\\": x509: unknown"`,
    { what: 'certificate' },
    { why: 'certificate' },
  ],
  [
    `${AT} raft: entering candidate state: term=3\n${AT} raft: pre-vote successful, starting election: term=3`,
    { role: 'pre-candidate', term: 2 },
    { role: 'candidate', term: 3 },
  ],
  [
    `${AT} [RaftManager id=1] Completed transition to FollowerState(epoch=5, leader=2) from null`,
    { type: 'started' },
    { type: 'stateRead' },
  ],
  [
    `${AT} [RaftManager id=1] Completed transition to FollowerState(epoch=5, leader=10.0.0.2:1 (id: 2 rack: null)) from Unattached(epoch=5)`,
    { role: 'follower' },
    { type: 'leaderKnown', peer: '2' },
  ],
])('reads %s', (text, ...facts) => {
  expect(factsOf(text).map(({ fact }) => fact)).toMatchObject(facts);
});

it('names a server after its pod if no line names it', () => {
  const log = {
    name: 'kube-system_etcd-cp1_12ab/etcd/0.log',
    lines: [`${AT} stderr F 8e9e05c52164694d became leader at term 4`],
  };
  expect(listFindingSentences(analyzeSampleLogs([log]))).toEqual([
    `08:00:00.1 ${fillTemplate(en.clusterLogs.found.electedInTerm, { leader: 'cp1', term: 4 })}`,
  ]);
});
