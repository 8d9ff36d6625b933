import { describe, expect, it } from 'vitest';
import { measureCpuMs } from '../../../test/cpu-ms.ts';
import type { LogFact } from '../src/model/recording.ts';
import { parseSampleLogs } from './samples.ts';

function read(...lines: string[]) {
  const { observations, servers, files } = parseSampleLogs([{ name: 'some.log', lines }]);
  return { facts: observations.map(({ fact }) => fact), observations, servers, files };
}

const LEADS: LogFact = { type: 'role', role: 'leader', term: 4 };
const TEXT = '8e9e05c52164694d became leader at term 4';
const JSON_LINE = `{"level":"info","ts":"2026-01-02T03:04:05.678Z","caller":"raft/raft.go:771","msg":"${TEXT}"}`;
const CONSOLE = `2026-01-02T03:04:05.678Z\tinfo\traft\tetcdserver/zap_raft.go:77\t${TEXT}`;
const OLD = `raft2026/01/02 03:04:05 INFO: ${TEXT}`;

describe('an etcd log line is parsed', () => {
  it.each([
    ['as JSON', JSON_LINE],
    ['in the console format', CONSOLE],
    ['as the older text', OLD],
    ['as the oldest text', `2026/01/02 03:04:05 raft: ${TEXT}`],
    ['from journald', `Jan  2 03:04:05 node-1 etcd[1201]: ${OLD}`],
    ['from journald without a time of its own', `Jan 02 03:04:05 node-1 etcd[1201]: ${TEXT}`],
    ['from journald with an ISO time', `2026-01-02T03:04:05+0000 node-1 etcd[1201]: ${TEXT}`],
    ['from journald as JSON', JSON.stringify({ _HOSTNAME: 'node-1', MESSAGE: JSON_LINE })],
    ['from syslog by RFC 5424', `<14>1 2026-01-02T03:04:05.678Z node-1 etcd 1201 - - ${JSON_LINE}`],
    ['from syslog without a machine', `<14>1 - - etcd - - - \uFEFF${OLD}`],
    ['from syslog with more data', `<14>1 2026-01-02T03:04:05Z a etcd 1 ID4 [x@1 a="]"][y@1 b="\\""] ${TEXT}`],
    ['from syslog by RFC 3164', `<14>Jan  2 03:04:05 node-1 etcd[1201]: ${JSON_LINE}`],
    ['from docker logs --timestamps', `2026-01-02T03:04:05.680123456Z ${JSON_LINE}`],
    ['from docker compose', `etcd1  | ${JSON_LINE}`],
    ['from the files of Kubernetes', `2026-01-02T03:04:05.680123456Z stderr F ${JSON_LINE}`],
    ['from kubectl logs --prefix', `[pod/etcd-node-1/etcd] 2026-01-02T03:04:05.680123456Z ${JSON_LINE}`],
    [
      'from Loki as JSON lines',
      JSON.stringify({ labels: { pod: 'etcd-1' }, line: JSON_LINE, timestamp: '2026-01-02T03:04:06Z' }),
    ],
    [
      'from the API of Loki',
      JSON.stringify({ data: { result: [{ stream: { pod: 'a' }, values: [['1767323045678000000', JSON_LINE]] }] } }),
    ],
    ['from CloudWatch', JSON.stringify({ timestamp: 1767323045678, message: JSON_LINE })],
    ['from CloudWatch over several lines', `      "message": ${JSON.stringify(JSON_LINE)},`],
    ['from grep', `etcd-1.log:17:${JSON_LINE}`],
    ['from logcli', `2026-01-02T03:04:06Z {app="etcd", pod="etcd-1"}   ${JSON_LINE}`],
    ['from logcli without labels', `2026-01-02T03:04:06Z {} ${JSON_LINE}`],
    ['from Grafana as text', `1767323045678\t2026-01-02T03:04:05.678Z\t${JSON_LINE}`],
    ['from journald with seconds since 1970', `1767323045.678901 node-1 etcd[1201]: ${JSON_LINE}`],
    ['from Elasticsearch', JSON.stringify({ _source: { message: JSON_LINE, host: { name: 'node-1' } } })],
    ['from Google Cloud', JSON.stringify({ jsonPayload: JSON.parse(JSON_LINE) as unknown, logName: 'x' })],
    ['with blanks after it', `${JSON_LINE}   `],
  ])('%s', (_, line) => {
    expect(read(line).facts).toEqual([LEADS]);
  });
});

it.each([
  ['from CloudWatch', '@timestamp,@message', '2026-01-02 03:04:05.678'],
  ['from Grafana', 'Date,Line,tsNs,id', '2026-01-02T03:04:05.678Z'],
  ['from Kibana', '"@timestamp",message,"_id"', '"Jan 2, 2026 @ 03:04:05.678"'],
])('a table is parsed %s', (_, columns, time) => {
  const row = `${time},"${JSON_LINE.replaceAll('"', '""')}",1767323045678000000,"x1"`;
  expect(read(columns, row, `${time},hello,1767323045678000001,"x2"`).facts).toEqual([LEADS]);
});

it('distinguishes servers by Loki labels, not by the timestamp before a line', () => {
  const lines = ['a', 'b', 'a'].map(
    (pod, index) =>
      `2026-01-02T03:04:0${index}Z {pod="${pod}", x="${index}"} 2026-01-02T03:04:0${index}.000Z [INFO]  raft: vote granted: from=c term=4 tally=1`,
  );
  expect(read(...lines).observations.map(({ server }) => server)).toEqual(['a', 'b', 'a']);
  const since = lines.map((line, index) => `17673230${index}5.678 ${line.slice(line.indexOf('}') + 2)}`);
  expect(new Set(read(...since).observations.map(({ server }) => server))).toEqual(new Set(['some']));
});

it('distinguishes servers by syslog host name, and reads their timestamps', () => {
  const lines = ['a', 'b', 'a'].map(
    (host, index) =>
      `<14>1 2026-01-02T03:04:0${index}.678Z ${host} consul 7 - - raft: vote granted: from=c term=4 tally=1`,
  );
  const { observations } = read(...lines);
  expect(observations.map(({ server }) => server)).toEqual(['a', 'b', 'a']);
  expect(observations[1]?.atUs).toBe(Date.UTC(2026, 0, 2, 3, 4, 1, 678) * 1000);
});

it('prefers the timestamp with a time zone if the server wrote one without', () => {
  const [observation] = read(`2026-01-02T03:04:05.680123456Z raft2026/01/02 11:04:05 INFO: ${TEXT}`).observations;
  expect(observation?.atUs).toBe(Date.UTC(2026, 0, 2, 3, 4, 5, 680) * 1000 + 123);
});

it('reads times in other zones, and the leap day', () => {
  const [observation] = read(
    `2024-02-29T23:30:00.250+0530 [INFO]  nomad.raft: entering leader state: leader="Node at a:1 [Leader]"`,
  ).observations;
  expect(observation?.atUs).toBe(Date.UTC(2024, 1, 29, 18, 0, 0, 250) * 1000);
});

describe('hashicorp/raft lines yield the same observations', () => {
  const candidate: LogFact = { type: 'role', role: 'candidate', term: 7 };
  it.each([
    [
      'in Consul',
      '2026-01-02T03:04:05.678Z [INFO]  agent.server.raft: entering candidate state: node="Node at 10.0.0.1:8300 [Candidate]" term=7',
    ],
    [
      'in Vault',
      '2026-01-02T03:04:05.678Z [INFO]  storage.raft: entering candidate state: node="Node at 10.0.0.1:8201 [Candidate]" term=7',
    ],
    [
      'in old versions of Consul',
      '    2018/01/24 19:03:24 [INFO] raft: Node at 10.0.0.1:8300 [Candidate] entering Candidate state in term 7',
    ],
    [
      'as JSON',
      '{"@level":"info","@message":"entering candidate state","@module":"agent.server.raft","@timestamp":"2026-01-02T03:04:05.678Z","node":"Node at 10.0.0.1:8300 [Candidate]","term":7}',
    ],
  ])('%s', (_, line) => {
    expect(read(line).facts).toEqual([candidate]);
  });

  it('and a server gets the name that its operator gave it', () => {
    const { servers } = read(
      '2026-01-02T03:04:05.1Z [INFO]  agent.server.raft: initial configuration: index=1 servers="[{Suffrage:Voter ID:d35b096d-d361-e4d3-5b5e-8c0ab8ba44db Address:10.0.0.1:8300}]"',
      '2026-01-02T03:04:05.1Z [INFO]  agent.server.raft: entering follower state: follower="Node at 10.0.0.1:8300 [Follower]" leader=',
      '2026-01-02T03:04:05.1Z [INFO]  agent.server: Adding LAN server: server="consul-a (Addr: tcp/10.0.0.1:8300) (DC: dc1)"',
      '2026-01-02T03:04:06.1Z [INFO]  agent.server: New leader elected: payload=consul-a',
    );
    expect(servers).toMatchObject([{ key: 'd35b096d-d361-e4d3-5b5e-8c0ab8ba44db', label: 'consul-a' }]);
  });
});

it('reads the epochs of Kafka as terms, and does not miss a server that cannot reach itself yet', () => {
  const { facts } = read(
    '[2026-01-02 03:04:05,678] INFO [RaftManager id=1] Completed transition to CandidateState(localId=1, epoch=3, retries=1) from UnattachedState(epoch=2) (org.apache.kafka.raft.QuorumState)',
    '[2026-01-02 03:04:05,679] WARN [RaftManager id=1] Connection to node 1 (localhost/127.0.0.1:9093) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)',
  );
  expect(facts).toEqual([{ type: 'role', role: 'candidate', term: 3 }]);
});

it('treats user-written content as text, not as events', () => {
  const request = `key:\\"${TEXT}\\"`;
  const line = `{"level":"warn","ts":"2026-01-02T03:04:05.678Z","msg":"apply request took too long","took":"150ms","request":"${request}"}`;
  expect(read(line).facts).toEqual([{ type: 'slow', what: 'apply', count: 1, worstUs: 150_000 }]);
});

it('counts the lines that are unrelated to Raft', () => {
  expect(read('hello', JSON_LINE, '', '{"level":"info","msg":"x"}', '{broken').files).toMatchObject([
    { format: 'etcd', lines: 5, telling: 1 },
  ]);
});

it('reads a vote with everything that it compared', () => {
  const text = 'caa [logterm: 3, index: 18, vote: 0] rejected MsgVote from d10 [logterm: 2, index: 17] at term 3';
  expect(read(`raft2026/01/02 03:04:05 INFO: ${text}`).observations).toMatchObject([
    {
      server: 'caa',
      fact: { type: 'voteRefused', reason: 'olderLog', peer: 'd10', term: 3, isPre: false, lastIndex: 17, lastTerm: 2 },
      own: { lastTerm: 3, lastIndex: 18, votedFor: null, term: 3 },
    },
  ]);
});

it.each([
  ['many numbers', '1 '.repeat(60_000)],
  ['many words', 'word '.repeat(60_000)],
  ['an endless word', 'a'.repeat(300_000)],
  ['many quotation marks', `request "${'" with result "'.repeat(20_000)}`],
  ['many brackets', '['.repeat(200_000)],
  ['much data of syslog', `<14>1 - - - - - ${'[a="b"]'.repeat(40_000)}`],
])('is not slowed down by a line of %s', (_, line) => {
  expect(measureCpuMs(() => expect(read(line).facts).toEqual([]))).toBeLessThan(1000);
});
