import { diagnoseClusterLogs } from '../src/model/conclusions/investigate.ts';
import type { ClusterLogReport } from '../src/model/conclusions/report.ts';
import { isProcessExit } from '../src/model/conclusions/server-faults.ts';
import type { LogLineLocation, LogObservation } from '../src/model/recording.ts';
import { parseSampleLogs, type SampleLogFile } from './samples.ts';

/** Allows for timestamps with one-second resolution and for some missing lines. */
const TIME_TOLERANCE_US = 1_700_000;

/** The report on a cluster's complete logs, used as ground truth. */
export interface FullLogReport extends ClusterLogReport {
  readonly refusals: readonly LogObservation[];
}

export function createFullLogReport(logs: readonly SampleLogFile[]): FullLogReport {
  const recording = parseSampleLogs(logs);
  const refusals = recording.observations.filter(({ fact }) => fact.type === 'voteRefused');
  return { ...diagnoseClusterLogs(recording), refusals };
}

/**
 * A report on partial logs (`less`) and the report on the complete logs (`whole`), aligned to the same server keys and
 * clock.
 */
export interface AlignedLogReports {
  readonly less: ClusterLogReport;
  readonly whole: FullLogReport;
  /** Tolerance for comparing times between the two reports. */
  readonly nearUs: number;
}

export function alignLogReports(less: ClusterLogReport, whole: FullLogReport): AlignedLogReports {
  const keyOf = createServerKeyMapper(less, whole);
  const aheadUs = new Map([...less.clocksAheadUs].map(([server, us]) => [keyOf(server), us]));
  const shifts = less.servers
    .filter(({ hasLog }) => hasLog)
    .map(({ key }) => (whole.clocksAheadUs.get(keyOf(key)) ?? 0) - (aheadUs.get(keyOf(key)) ?? 0));
  // A single log gives times by its own clock. With several logs, the clocks must agree or the report must mark them as
  // unknown.
  const [least, most] = shifts.length === 0 ? [0, 0] : [Math.min(...shifts), Math.max(...shifts)];
  const shiftUs = (least + most) / 2;
  const unknownUs = less.areClocksKnown ? 0 : (most - least) / 2;
  const adapted = (name: string, value: unknown): unknown => {
    if (typeof value === 'string') return keyOf(value);
    return ['fromUs', 'toUs', 'earliestUs', 'latestUs'].includes(name) && typeof value === 'number'
      ? value - shiftUs
      : value;
  };
  const plain = JSON.parse(JSON.stringify({ ...less, clocksAheadUs: undefined }), adapted) as ClusterLogReport;
  return { less: { ...plain, clocksAheadUs: aheadUs }, whole, nearUs: TIME_TOLERANCE_US + unknownUs };
}

/**
 * Maps server names to the full report's keys. Partial logs may identify a server only by its address, name or log
 * file.
 */
function createServerKeyMapper(less: ClusterLogReport, whole: ClusterLogReport): (name: string) => string {
  const keys = new Map(
    whole.servers.flatMap(({ key, label, addresses }) => [label, ...addresses].map((name) => [name, key])),
  );
  const writers = new Map(listServerFiles(whole).map(([server, file]) => [file, server]));
  for (const [server, file] of listServerFiles(less)) {
    const key = writers.get(file);
    if (key !== undefined && !whole.servers.some((known) => known.key === server)) keys.set(server, key);
  }
  return (name) => keys.get(name) ?? name;
}

/** Returns each server that started, stopped or led, with the name of the file that records it. */
function listServerFiles({
  findings,
  files,
  leaderPeriods,
  serverFaults,
}: ClusterLogReport): (readonly [server: string, file: string | undefined])[] {
  const nameOf = (line: LogLineLocation | undefined): string | undefined => files[line?.file ?? -1]?.name;
  return [
    ...leaderPeriods.flatMap(({ leader, isHearsay, evidence }) =>
      isHearsay ? [] : [[leader, nameOf(evidence[0])] as const],
    ),
    ...serverFaults.flatMap((fault) =>
      isProcessExit(fault) ? [[fault.server, nameOf(fault.evidence[0])] as const] : [],
    ),
    ...findings.flatMap((finding) =>
      finding.type === 'started'
        ? finding.servers.map((server, index) => [server, nameOf(finding.evidence[index])] as const)
        : [],
    ),
  ];
}

export function areTimesClose(a: number, b: number, { nearUs }: AlignedLogReports): boolean {
  return Math.abs(a - b) <= nearUs;
}

export function isTimeInRange(
  us: number,
  { fromUs, toUs }: { readonly fromUs: number; readonly toUs: number | null },
  { nearUs }: AlignedLogReports,
): boolean {
  return us >= fromUs - nearUs && us <= (toUs ?? Infinity) + nearUs;
}
