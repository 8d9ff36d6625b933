import { render, screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import { getFirstPaletteResult, openDefaultRun } from '../../../test/page/page.tsx';
import { ANY, patternOf, startingWith } from '../../../test/text-patterns.ts';
import { diagnoseClusterLogs } from '../src/model/conclusions/investigate.ts';
import { ClusterLogReader } from '../src/model/read/log-reader.ts';
import { buildClusterDiagramData } from '../src/state/lanes.ts';
import { localizeReportForTicket } from '../src/view/copy-report.tsx';
import { computeLogDiagramGeometry, LogDiagramSvg } from '../src/view/lanes.tsx';
import { en } from './texts.ts';

const SERVERS = ['s1', 's2', 's3']
  .map((id, index) => `{Suffrage:Voter ID:${id} Address:10.0.0.${index + 1}:83}`)
  .join(' ');
const LEADS = [
  `10.0Z [INFO]  raft: initial configuration: index=1 servers="[${SERVERS}]"`,
  '12.0Z [INFO]  raft: entering candidate state: node="Node at 10.0.0.1:83 [Candidate]" term=2',
  '12.1Z [INFO]  raft: election won: tally=2',
  ...['s2', 's3'].map((id) => `12.2Z [INFO]  raft: pipelining replication: peer="{Voter ${id} 10.0.0.${id[1]}:83}"`),
];
const IS_CUT_OFF = [
  '20.5Z [WARN]  raft: failed to contact: server-id=s2 time=500ms',
  '20.5Z [WARN]  raft: failed to contact: server-id=s3 time=500ms',
  '20.5Z [WARN]  raft: failed to contact quorum of nodes, stepping down',
];

function incidentOf(lines: readonly string[]) {
  const reader = new ClusterLogReader();
  const file = reader.open('s1.log');
  file.push(new TextEncoder().encode(lines.map((line) => `2026-01-02T03:04:${line}\n`).join('')));
  file.end();
  const recording = reader.finish();
  const report = diagnoseClusterLogs(recording);
  return { report, lanes: buildClusterDiagramData(recording, report) };
}

function draw(lines: readonly string[]): void {
  const { report, lanes } = incidentOf(lines);
  const geometry = computeLogDiagramGeometry(
    { width: 800, height: 300 },
    { report, window: { fromUs: 0, spanUs: lanes.endUs } },
  );
  render(
    <svg role="img" aria-label="lanes">
      <LogDiagramSvg report={report} lanes={lanes} geometry={geometry} />
    </svg>,
  );
}

it('notes when the logs do not show how long a cut lasted', () => {
  draw(LEADS);
  expect(screen.queryByText(en.logsWindow.endUnknown)).toBeNull();
  draw([...LEADS, ...IS_CUT_OFF]);
  expect(screen.getAllByText(en.logsWindow.endUnknown)).not.toHaveLength(0);
});

it('copies for a ticket the 500 events around the visible time, and notes that there are more', () => {
  const { report } = incidentOf(LEADS);
  const startUs = report.fromUs ?? 0;
  const findings = report.findings
    .slice(0, 1)
    .flatMap((first) =>
      Array.from({ length: 2000 }, (_, index) => ({ ...first, fromUs: startUs + index * 1_000_000 })),
    );
  const copied = (fromUs: number) =>
    localizeReportForTicket({ report: { ...report, findings }, window: { fromUs, spanUs: 2_000_000 } }, en);
  const times = copied(999_000_000).findings.map(({ time }) => time);
  expect([times.length, times[0], times.at(-1)]).toEqual([500, '03:16:40.0', '03:24:59.0']);
  expect(copied(0).findings).toHaveLength(500);
  expect(copied(0).about).toContain(en.logsWindow.copiedPart(500, 2000));
  expect(localizeReportForTicket({ report, window: { fromUs: 0, spanUs: 1 } }, en).about).not.toMatch(
    patternOf(en.logsWindow.copiedPart(ANY, ANY)),
  );
});

it('is found by the names of the systems whose logs it reads', async () => {
  openDefaultRun();
  expect(await getFirstPaletteResult('etcd')).toMatch(startingWith(en.topbar.places.diagnose));
});
