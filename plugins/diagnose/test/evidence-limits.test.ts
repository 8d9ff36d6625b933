import { zipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { fillTemplate } from '#texts/template.ts';
import { sampleSeeds } from '../../../test/level.ts';
import { runCliInMemory } from '../../../test/package/cli/memory-io.ts';
import { patternOf } from '../../../test/text-patterns.ts';
import { anonymizeReport } from '../src/model/recording.ts';
import { analyzeWithPicture, findFalsePictureClaims, readPictureAt } from './compare-pictures.ts';
import {
  analyzeSampleLogs,
  encodeUtf8,
  listFindingSentences,
  loadSampleLogs,
  type SampleLogFile,
  toEnglishReportText,
} from './samples.ts';
import { en } from './texts.ts';

const { summary } = en.clusterLogs;

/** Builds an etcd log from lines such as `00:07.5 a became leader at term 2`. */
function etcd(name: string, ...lines: string[]): SampleLogFile {
  const toLine = (line: string): string => {
    const [time, ...words] = line.split(' ');
    return JSON.stringify({ level: 'info', ts: `2026-01-02T03:${time}Z`, msg: words.join(' ') });
  };
  return { name, lines: lines.map(toLine) };
}

describe('a term that goes back', () => {
  const follows = ['00:01.0 a became follower at term 5', '00:01.2 raft.node: a elected leader b at term 5'];
  const restart = (term: number, lastIndex: number): string =>
    `02:00.0 newRaft a [peers: [], term: ${term}, commit: 0, applied: 0, lastindex: ${lastIndex}, lastterm: ${term}]`;

  it('is a violation if a peer saw that term, and hides no second leader of that term', () => {
    const { safety } = analyzeSampleLogs([
      etcd('a.log', ...follows, restart(4, 9), '02:01.0 a became leader at term 5'),
      etcd('b.log', '00:01.1 b received MsgVoteResp from a at term 5', '00:01.1 b became leader at term 5'),
    ]);
    expect(safety.violations).toMatchObject([
      { type: 'termFell', server: 'a', from: 5, to: 4 },
      { type: 'twoLeaders', term: 5 },
    ]);
  });

  it.each([
    ['had no time to save it', [...follows.slice(0, 1), restart(4, 9)]],
    ['ran on while its disk hung', [...follows, '00:02.5 a became pre-candidate at term 5', restart(4, 9)]],
    ['has lost its data', [...follows, restart(0, 0)]],
    ['was restored from a snapshot', [...follows, restart(1, 3)]],
  ])('is only a finding if the server %s', (_, lines) => {
    const report = analyzeSampleLogs([etcd('a.log', ...lines)]);

    expect(report.safety.violations).toEqual([]);
    expect(toEnglishReportText(report).summary).toMatch(patternOf(en.clusterLogs.found.termWentBack, { term: 5 }));
  });
});

it('does not know the leader once a later term has begun', () => {
  const incident = analyzeWithPicture([
    etcd(
      'all.log',
      '00:01.0 a became follower at term 2',
      '00:10.0 b [term: 2] received a MsgApp message with higher term from a [term: 3]',
      '00:10.0 b became follower at term 3',
      '00:20.0 b [term: 3] received a MsgVote message with higher term from c [term: 4]',
      '00:20.0 b became follower at term 4',
    ),
  ]);

  expect(incident.report.lastLeader).toBeNull();
  expect(readPictureAt(incident, incident.report.toUs ?? 0).get('a')).not.toBe('leader');
});

it('says that the logs begin with their first line, although it implies an earlier leader', () => {
  const log = etcd('a.log', '00:30.0 a stepped down to follower since quorum is not active');
  expect(toEnglishReportText(analyzeSampleLogs([log])).about).toMatch(
    patternOf(summary.span, { from: '2026-01-02 03:00:30.0' }),
  );
});

it('does not know a leader’s state after its log ends, and says so', () => {
  const logs = loadSampleLogs('etcd-cluster');
  const whole = analyzeSampleLogs(logs);
  const [, period, next] = whole.leaderPeriods;
  const { file = 0, line = 0 } = period?.evidence[0] ?? {};
  const cut = analyzeWithPicture(
    logs.map((log, index) => (index === file ? { ...log, lines: log.lines.slice(0, line + 1) } : log)),
  );

  expect(cut.report.shortLogs).toMatchObject([{ server: period?.leader }]);
  expect(toEnglishReportText(cut.report).about).toMatch(patternOf(summary.shortLog, {}));
  expect(readPictureAt(cut, (next?.fromUs ?? 0) + 1_000_000).has(period?.leader ?? '')).toBe(false);
  expect(whole.shortLogs).toEqual([]);
});

describe.each(['etcd-cluster', 'etcd-journald', 'hashicorp-cluster'] as const)('the picture of %s', (cluster) => {
  const logs = loadSampleLogs(cluster);
  const whole = analyzeWithPicture(logs);

  it.each(sampleSeeds([1], 100))('shows nothing false if a log is cut (seed %i)', (seed) => {
    const dice = new RandomStream(seed);
    const cutIndex = dice.between(0, logs.length - 1);
    const cut = logs.map((log, index) => {
      const position = dice.between(0, log.lines.length);
      const lines = seed % 3 === 0 ? log.lines.slice(position) : log.lines.slice(0, position);
      return index === cutIndex ? { ...log, lines } : log;
    });
    expect(findFalsePictureClaims(analyzeWithPicture(cut), whole)).toEqual([]);
  });
});

it.each(['hashicorp-cluster', 'etcd-journald'] as const)('reports on one cluster, beside the logs of %s', (other) => {
  const logs = loadSampleLogs('etcd-cluster');
  const together = analyzeSampleLogs([...logs, ...loadSampleLogs(other)]);

  // Servers of the same name get their ID added.
  const sentences = listFindingSentences(together).map((sentence) => sentence.replaceAll(/ \([\da-f]+\)/g, ''));
  expect(sentences).toEqual(listFindingSentences(analyzeSampleLogs(logs)));
  expect(toEnglishReportText(together).about).toMatch(patternOf(summary.severalClusters, { count: 2 }));
  expect(toEnglishReportText(anonymizeReport(together)).about).toContain('S7, S8 and S9');
});

it('only advises to unpack a ZIP archive', async () => {
  const members = loadSampleLogs('etcd-cluster').map(
    ({ name, lines }) => [name, encodeUtf8(lines.join('\n'))] as const,
  );
  const { exit, errors } = await runCliInMemory('logs logs.zip', { 'logs.zip': zipSync(Object.fromEntries(members)) });

  expect([exit, errors.trim()]).toEqual([2, fillTemplate(summary.packed, { file: 'logs.zip' })]);
});
