import { describe, expect, it } from 'vitest';
import { fillTemplate } from '#texts/template.ts';
import { measureCpuMs } from '../../../test/cpu-ms.ts';
import { diagnoseClusterLogs } from '../src/model/conclusions/investigate.ts';
import {
  type LogLineRuleSource,
  parseCustomLogFormat,
  pickDistinctSampleLines,
  serializeCustomLogFormat,
  suggestLogLineRule,
} from '../src/model/formats/custom-format.ts';
import { compileLogLinePattern, matchLogLinePattern } from '../src/model/formats/line-pattern.ts';
import { ClusterLogReader } from '../src/model/read/log-reader.ts';
import type { ParsedClusterLogs } from '../src/model/recording.ts';
import { encodeUtf8, listFindingSentences } from './samples.ts';
import { en } from './texts.ts';

const ELECTED: LogLineRuleSource = { line: 'S{server} became leader in T{term}', means: 'became leader' };

/** Parses in-memory files with a custom format that has been round-tripped through its file representation. */
function read(described: readonly LogLineRuleSource[], files: Readonly<Record<string, string>>): ParsedClusterLogs {
  const format = parseCustomLogFormat(JSON.parse(serializeCustomLogFormat('ms', described)));
  if (!format.ok) throw new Error(JSON.stringify(format.error));
  const reader = new ClusterLogReader(format.value);
  for (const [name, text] of Object.entries(files)) {
    const file = reader.open(name);
    file.push(encodeUtf8(text));
    file.end();
  }
  return reader.finish();
}

function valuesOf(pattern: string, line: string) {
  const parsed = compileLogLinePattern(pattern);
  return parsed.ok ? matchLogLinePattern(line, parsed.value) : parsed.error;
}

describe('a sample line', () => {
  it.each([
    [
      'S{server} -> S{peer} vote granted T{term}',
      '12 S0 -> S2 vote granted T3.',
      { server: '0', peer: '2', term: '3' },
    ],
    ['[{server}] leads', 'x [10.0.0.1:80] leads', { server: '10.0.0.1:80' }],
    ['{server}: now leader', 'node-a:1: now leader', { server: 'node-a:1' }],
    ['vote for {peer}', 'vote for n3.', { peer: 'n3' }],
    ['S{server} {any} leader ({any}) T{term}', 'S1 is now leader (2/3) T4', { server: '1', term: '4' }],
    ['{ Server } leads', 'n1 leads', { server: 'n1' }],
    ['leads in {term}', 'leads in 12a', null],
    ['lead', 'S1 leads', null],
  ])('%s finds its values in: %s', (pattern, line, values) => {
    expect(valuesOf(pattern, line)).toEqual(values);
  });

  it.each([
    ['{server} {peer}{term} leads', { kind: 'noTextBetween', name: 'peer', next: 'term' }],
    ['{term} leads {term}', { kind: 'partTwice', name: 'term' }],
    ['{time} {server}', { kind: 'noText' }],
    ['x'.repeat(501), { kind: 'tooLong', most: 500 }],
  ])('%s is rejected', (pattern, problem) => {
    expect(valuesOf(pattern, '')).toEqual(problem);
  });

  it('is matched in time that grows only with the length of the line', () => {
    const line = `${'a {any} '.repeat(20)}{server} a b`;
    const tookMs = measureCpuMs(() => {
      expect(valuesOf(line, 'a '.repeat(5_000))).toBeNull();
      expect(valuesOf(`{server} a {peer} a b`, `${'a a '.repeat(2_500)}c`)).toBeNull();
    });
    expect(tookMs).toBeLessThan(500);
  });
});

describe('the timestamp of a line', () => {
  const day = Date.UTC(2026, 0, 2) * 1000;
  it.each([
    ['{time} ', '001500 ', 1_500_000],
    ['{time} ', '1.5s ', 1_500_000],
    ['[{time}ms] ', '[1500.25ms] ', 1_500_250],
    ['{time} ', '03:04:05.250000 ', 11_045_250_000],
    ['{time} ', '2026/01/02 00:00:01.5 ', day + 1_500_000],
    ['', '2026/01/02 00:00:01.5 ', day + 1_500_000],
    ['', '', 1_000],
  ])('"%s" is read in "%s"', (mark, time, atUs) => {
    const described = [{ ...ELECTED, line: mark + ELECTED.line }];
    const { observations } = read(described, { 'out.log': `${time}S1 became leader in T2\n` });
    expect(observations).toMatchObject([{ atUs, server: 'S1', fact: { type: 'role', role: 'leader', term: 2 } }]);
  });

  it('continues past midnight', () => {
    const described = [{ ...ELECTED, line: `{time} ${ELECTED.line}` }];
    const lines = '23:59:59.9 S1 became leader in T1\n00:00:00.1 S2 became leader in T2\n';
    const [first, , second] = read(described, { 'out.log': lines }).observations;
    expect((second?.atUs ?? 0) - (first?.atUs ?? 0)).toBe(200_000);
  });
});

it('treats a file as one server’s log if its lines name no server', () => {
  const described: LogLineRuleSource[] = [
    { line: 'I lead term {term}', means: 'became leader' },
    { line: 'leader is {peer} in term {term}', means: 'follows leader' },
  ];
  const { servers } = read(described, { 'n1.log': '10:00:00 I lead term 2\n', 'n2.log': 'leader is n1 in term 2\n' });
  expect(servers.map(({ key, hasLog }) => [key, hasLog])).toEqual([
    ['n1', true],
    ['n2', true],
  ]);
});

it('infers the writer of an unnamed line from other lines of the file', () => {
  const described: LogLineRuleSource[] = [
    { line: '{time} Vote granted for Node {peer} in term {term}', means: 'vote given' },
    { line: '{time} Node {server} became the leader for term {term}', means: 'became leader' },
  ];
  const log = '1 Vote granted for Node 2 in term 1\n900 Node 1 became the leader for term 2\n';
  expect(read(described, { 'dump.txt': log }).observations.map(({ server }) => server)).toEqual(['S1', 'S1']);
  const both = `2 Node 2 became the leader for term 1\n3 Node 1 became the leader for term 2\n${log}`;
  expect(read(described, { 'dump.txt': both }).servers.map(({ key }) => key)).toEqual(['S1', 'S2']);
});

it('separates the clusters of several tests, as their terms restart', () => {
  const described: LogLineRuleSource[] = [
    { line: 'Test ({any}):', means: 'new cluster' },
    { line: '{time} S{server} follows', means: 'became follower' },
    { ...ELECTED, line: `{time} ${ELECTED.line}` },
  ];
  const tests =
    'Test (3A): a\n1 S2 follows\n9 S1 became leader in T1\nTest (3B): b\n50 S1 follows\n90 S2 became leader in T1\n';
  const report = diagnoseClusterLogs(read(described, { 'out.log': tests }));
  expect(report.servers.map(({ key }) => key)).toEqual(['S1', 'S1 (2)', 'S2', 'S2 (2)']);
  expect(report.safety.violations).toEqual([]);
  const mixed = diagnoseClusterLogs(read(described.slice(1), { 'out.log': tests }));
  expect(mixed.safety.violations).toHaveLength(1);
});

it('reports lost contact, as the servers in one file are the whole cluster', () => {
  const described: LogLineRuleSource[] = [
    { ...ELECTED, line: `{time} ${ELECTED.line}` },
    { line: '{time} S{server} cannot reach S{peer}', means: 'contact lost' },
    { line: '{time} S{server} reaches S{peer}', means: 'contact restored' },
    { line: '{time} S{server} follows', means: 'became follower' },
  ];
  const lines = ['1 S0 follows', '2 S2 follows', '9 S1 became leader in T1', '5000 S1 cannot reach S0'];
  const more = ['5001 S1 cannot reach S2', '5400 S2 became leader in T2', '9000 S1 reaches S0', '9001 S1 follows'];
  const recording = read(described, { 'out.log': [...lines, ...more].join('\n') });
  expect(listFindingSentences(diagnoseClusterLogs(recording)).join('\n')).toContain(
    fillTemplate(en.clusterLogs.found.cutOff, { servers: 'S1', peers: 'S0 and S2', to: '00:00:09.0' }),
  );
});

describe('the suggested pattern', () => {
  it.each([
    ['003210 S1 T2 became leader', '{time} S{server} T{term} became leader', 'became leader'],
    ['S0 -> S2 vote granted T3', 'S{server} -> S{peer} vote granted T{term}', 'vote given'],
    [
      '2026/01/02 03:04:05 [node 1] rejected vote for node 2, 3 entries',
      '{time} [node {server}] rejected vote for node {peer}, {any} entries',
      'vote refused',
    ],
    ['Node 1: vote denied for Node 2, S3', 'Node {server}: vote denied for Node {peer}, S{any}', 'vote refused'],
    ['S1 commitIndex: 12', 'S{server} commitIndex: {index}', 'committed'],
  ])('for "%s" is a good guess, and matches it', (line, described, means) => {
    expect(suggestLogLineRule(line)).toEqual({ line: described, means });
    expect(valuesOf(described, line)).toMatchObject({ server: expect.stringMatching(/^[01]$/) as string });
  });

  it('for the start of a test matches every test', () => {
    const { line, means } = suggestLogLineRule('Test (3A): initial election ...');
    expect(means).toBe('new cluster');
    expect(valuesOf(line, 'Test (3B): basic agreement ...')).toEqual({});
  });

  it('is offered for lines of different kinds, those about Raft first', () => {
    const lines = ['--- PASS', 'S1 T1 leader', '', 'S2 T2 leader', 'S1 killed'];
    expect(pickDistinctSampleLines(lines, 3)).toEqual(['S1 T1 leader', 'S1 killed', '--- PASS']);
  });
});
