import { describe, expect, it } from 'vitest';
import { fillTemplate } from '#texts/template.ts';
import { sampleCases, sampleSeeds } from '../../../test/level.ts';
import { runCliInMemory } from '../../../test/package/cli/memory-io.ts';
import { anyOf, consecutive, patternOf, startingWith } from '../../../test/text-patterns.ts';
import { localizeLogReport } from '../src/describe/report.ts';
import type { DiagnoseTexts } from '../src/texts/index.ts';
import { findFalseReportClaims } from './compare-reports.ts';
import { damageLogs, LOG_DAMAGE_KINDS } from './damage.ts';
import { createFullLogReport } from './reference-report.ts';
import {
  analyzeSampleLogs,
  encodeUtf8,
  listFindingSentences,
  loadSampleLogs,
  SAMPLE_CLUSTERS,
  type SampleLogFile,
  toEnglishReportText,
} from './samples.ts';
import { en, zhHans } from './texts.ts';

/** The seeds of the random damage to the logs. */
const SEEDS = sampleSeeds([0], 11);

const ESCAPE = String.fromCharCode(27);

/** Transformations that reproduce the ways in which people save the same logs. */
const SAVED_VARIANTS: Readonly<Record<string, (logs: SampleLogFile[]) => SampleLogFile[]>> = {
  'in another order': (logs) => logs.toReversed(),
  'with the colours of a terminal': (logs) => mapLines(logs, (line) => `${ESCAPE}[32m${line}${ESCAPE}[0m`),
  'with the line ends of Windows': (logs) => mapLines(logs, (line) => `${line}\r`),
  'with no-break spaces': (logs) => mapLines(logs, (line) => line.replaceAll(' ', '\u00a0')),
  'with line numbers': (logs) => mapLines(logs, (line, index) => `${String(index + 1).padStart(6)}\t${line}`),
  'with each file twice': (logs) => [...logs, ...logs],
  'in one file, one after the other': (logs) => [{ name: 'all.log', lines: logs.flatMap(({ lines }) => lines) }],
  'as Docker keeps them': (logs) =>
    mapLines(logs, (line) => JSON.stringify({ log: `${line}\n`, stream: 'stderr', attrs: { tag: 'x' } })),
};

function mapLines(logs: readonly SampleLogFile[], change: (line: string, nth: number) => string): SampleLogFile[] {
  return logs.map(({ name, lines }) => ({ name, lines: lines.map(change) }));
}

/** Merges the logs of all servers into one file, as log services export them. */
function mergeLogs(logs: readonly SampleLogFile[]): SampleLogFile {
  const lines = logs.flatMap((log) => {
    let at = '';
    return log.lines.map((line) => {
      at = /\d\d:\d\d:\d\d\.\d+/.exec(line)?.[0] ?? at;
      return { at, text: line.replace(/^\w{3} \d\d \S+ \S+ etcd\[\d+\]: /, '') };
    });
  });
  return {
    name: 'all.log',
    lines: lines.sort((a, b) => (a.at < b.at ? -1 : Number(a.at > b.at))).map(({ text }) => text),
  };
}

describe.each(sampleCases(SAMPLE_CLUSTERS, 4, 'release'))('the logs of %s', (cluster) => {
  const logs = loadSampleLogs(cluster);
  const report = analyzeSampleLogs(logs);
  const sentences = listFindingSentences(report);

  it.each(Object.keys(SAVED_VARIANTS))('yield the same report %s', (how) => {
    expect(listFindingSentences(analyzeSampleLogs(SAVED_VARIANTS[how]?.(logs) ?? [])).sort()).toEqual(
      [...sentences].sort(),
    );
  });

  it('yield the same report in UTF-16 and with a byte-order mark', () => {
    const utf16 = (text: string): Uint8Array =>
      new Uint8Array(Uint16Array.from(`\uFEFF${text}`, (c) => c.charCodeAt(0)).buffer);
    expect(listFindingSentences(analyzeSampleLogs(logs, utf16))).toEqual(sentences);
    expect(listFindingSentences(analyzeSampleLogs(logs, (text) => encodeUtf8(`\uFEFF${text}`)))).toEqual(sentences);
  });
});

describe.each(sampleCases(SAMPLE_CLUSTERS, 4, 'release'))('the report about %s', (cluster) => {
  const logs = loadSampleLogs(cluster);
  const whole = createFullLogReport(logs);
  const wrongAbout = (some: readonly SampleLogFile[]): string[] => {
    const less = analyzeSampleLogs(some);
    return findFalseReportClaims(less, whole).map(
      ({ kind, nth }) => `${kind}: ${listFindingSentences(less)[nth] ?? toEnglishReportText(less).summary}`,
    );
  };

  it.each(logs)('makes no false claim about $name alone', (log) => {
    expect(wrongAbout([log])).toEqual([]);
  });

  it.each(LOG_DAMAGE_KINDS)('makes no false claim if %s', (damage) => {
    const wrong: string[] = [];
    for (const seed of SEEDS)
      wrong.push(...wrongAbout(damageLogs(logs, damage, seed)).map((text) => `seed ${seed}: ${text}`));
    expect(wrong).toEqual([]);
  });
});

it.each([
  ['blames no follower’s silence for a step-down', 'etcd-clocks', '4 of 10 lines are missing', 1],
  [
    'counts one period if a follower names a leader just before it wins',
    'hashicorp-one-way',
    '1 of 10 lines is missing',
    3,
  ],
] as const)('%s', (_, cluster, damage, seed) => {
  const logs = loadSampleLogs(cluster);
  const less = analyzeSampleLogs(damageLogs(logs, damage, seed));
  expect(findFalseReportClaims(less, createFullLogReport(logs))).toEqual([]);
});

it.each([1, 3])('takes no shuffled lines of one second for a term that goes back, seed %i', (seed) => {
  const { findings } = analyzeSampleLogs(damageLogs(loadSampleLogs('etcd-journald'), 'lines are out of order', seed));
  expect(findings.map(({ type }) => type)).not.toContain('termWentBack');
});

// Logs of servers that never reached each other reveal nothing about their clock offsets.
it.each(SAMPLE_CLUSTERS.filter((cluster) => cluster !== 'etcd-certificates'))(
  'the report about %s has no caveats, as nothing is missing',
  (cluster) => {
    const { summary, about, findings } = toEnglishReportText(analyzeSampleLogs(loadSampleLogs(cluster)));
    const text = [summary, about, ...findings.map((finding) => finding.text)].join(' ');
    expect(text).not.toMatch(
      anyOf(
        en.clusterLogs.lengths.atLeast,
        en.clusterLogs.summary.leaderlessAtLeast,
        en.clusterLogs.found.ended,
        patternOf(en.clusterLogs.found.lostContact, { servers: /\d/ }),
        en.clusterLogs.found.lostAll,
        en.clusterLogs.summary.perhapsLed,
        en.clusterLogs.summary.unknownLeader,
        en.clusterLogs.summary.unknownClocks,
        en.clusterLogs.causes.nobodyKnown,
      ),
    );
  },
);

it('words counts as what the log reports, not what happened, in both languages', () => {
  const log = loadSampleLogs('etcd-disks')
    .slice(0, 1)
    .map(({ name, lines }) => ({
      name,
      lines: lines.filter((line, index) => !line.includes('slow fdatasync') || index % 2 === 0),
    }));
  const textIn = (texts: DiagnoseTexts): string =>
    localizeLogReport(analyzeSampleLogs(log), texts)
      .findings.map(({ text }) => text)
      .join('\n');
  expect(textIn(en)).toMatch(patternOf(en.clusterLogs.slow.disk, { server: 'n1', count: /[23]/ }));
  expect(textIn(zhHans)).toMatch(/n1 的磁盘很慢：日志记录了 [23] 次耗时过长的写入。/);
});

it.each(['etcd-cluster', 'etcd-journald', 'hashicorp-cluster'] as const)(
  'refuses a file that mixes the lines of the servers of %s without their names',
  async (cluster) => {
    const [first, ...others] = loadSampleLogs(cluster);
    const refusal = fillTemplate(en.clusterLogs.summary.mixed, { file: 'all.log' });
    const mixed = mergeLogs(others);

    const { exit, errors } = await runCliInMemory('logs all.log', { 'all.log': mixed.lines.join('\n') });
    expect([exit, errors.trim()]).toEqual([2, refusal]);

    const report = analyzeSampleLogs([mixed, ...(first ? [first] : [])]);
    expect(report.spans).toHaveLength(1);
    expect(toEnglishReportText(report).about).toContain(refusal);
  },
);

it('reports times even if no line lists the voters', () => {
  const lines = loadSampleLogs('etcd-cluster').flatMap((log) =>
    log.lines.filter((line) => !/configuration|added/.test(line)),
  );
  for (const sentence of listFindingSentences(analyzeSampleLogs([{ name: 'all.log', lines }])))
    expect(sentence).toMatch(/^\d\d:\d\d:/);
});

it('corrects a clock that is 3 seconds ahead, and reports that', () => {
  const logs = loadSampleLogs('etcd-cluster');
  const late = (text: string): string =>
    text.replace(/"ts":"([^"]+)"/, (_, time: string) => `"ts":"${new Date(Date.parse(time) + 3000).toISOString()}"`);
  const skewed = logs.map((log) => (log.name === 'n3.log' ? { ...log, lines: log.lines.map(late) } : log));
  const sentences = listFindingSentences(analyzeSampleLogs(skewed));
  expect(sentences).toContainEqual(
    expect.stringContaining(fillTemplate(en.clusterLogs.found.clockAhead, { server: 'n3', by: '3 s' })),
  );
  expect(sentences).toContainEqual(
    expect.stringMatching(
      startingWith(
        consecutive(
          /03:41:36\.0/,
          patternOf(en.clusterLogs.found.noLeader, {
            duration: fillTemplate(en.clusterLogs.lengths.between, { least: 1, most: '1.9 s' }),
            to: '03:41:37.0',
          }),
          patternOf(en.clusterLogs.causes.frozen, { leader: 'n1' }),
        ),
      ),
    ),
  );
});
