import { gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { runToCompletionAsync } from '#base/job.ts';
import { fillTemplate } from '#texts/template.ts';
import { patternOf } from '../../../test/text-patterns.ts';
import { listReadWarnings } from '../src/describe/report.ts';
import { analyzeLogFiles } from '../src/state/analyze-logs.ts';
import { analyzeSampleLogs, loadSampleLogs, toEnglishReportText } from './samples.ts';
import { en } from './texts.ts';

const { summary, found, candidacy } = en.clusterLogs;

it.each([0.05, 0.3, 0.6, 0.9])(
  'a gzip file cut at %f is named, and no exit is blamed on its silence',
  async (share) => {
    const logs = loadSampleLogs('etcd-shutdown');
    const files = logs.map(({ name, lines }, index) => {
      const packed = gzipSync(`${lines.join('\n')}\n`);
      return new File([packed.subarray(0, index === 0 ? Math.floor(share * packed.length) : undefined)], name);
    });
    const odd = [new File([], 'empty.log'), new File([new Uint8Array([7, 255, 3, 254])], 'binary.log')];

    const { report } = await runToCompletionAsync(analyzeLogFiles({ files: [...files, ...odd], format: null }));

    expect(listReadWarnings(report.files, en)).toEqual([
      expect.stringMatching(patternOf(summary.cutShort, { file: 'n1.log' })),
      fillTemplate(summary.unknownFile, { file: 'empty.log', lines: 0 }),
      fillTemplate(summary.unknownFile, { file: 'binary.log', lines: 1 }),
    ]);
    expect(toEnglishReportText(report).about).toMatch(patternOf(summary.cutShort, { file: 'n1.log' }));
    expect(report.serverFaults.filter(({ kind }) => kind === 'vanished')).toEqual([]);
    expect(report.showsEveryGap).toBe(false);
  },
);

const summarize = (...lines: string[]): string =>
  toEnglishReportText(analyzeSampleLogs([{ name: 'a.log', lines }])).summary;
const refusalAt = (time: string): string =>
  `Apr 02 ${time} b consul[9]: raft: Rejecting vote request from 10.1.0.7:8300 since we have a leader: 10.1.0.5:8300`;
const candidacyAt = (time: string, term: number): string =>
  `Apr 02 ${time} c consul[9]: raft: Node at 10.1.0.7:8300 [Candidate] entering Candidate state in term ${term}`;

it('a refusal names the leader', () => {
  expect(summarize(refusalAt('08:00:00'))).toContain(
    fillTemplate(summary.follows, { server: 'b', leader: '10.1.0.5:8300' }),
  );
});

it('a term that climbs under a leader is a loop', () => {
  const text = summarize(
    ...[candidacyAt('08:00:00', 7), refusalAt('08:00:00')],
    ...[candidacyAt('12:00:00', 9000), refusalAt('12:00:00')],
  );

  expect(text).toMatch(patternOf(candidacy.many, { server: 'c', term: 7, last: 9000 }));
  expect(text).toContain(fillTemplate(candidacy.loop, { server: 'c' }));
});

it('a loss of leadership is told', () => {
  const text = summarize(
    '2021/04/02 08:00:00 [INFO] consul: cluster leadership lost',
    '2021/04/02 08:00:01 [WARN] raft: Heartbeat timeout reached, starting election',
  );
  expect(text).toContain(fillTemplate(found.leadershipLost, { server: 'a' }));
});
