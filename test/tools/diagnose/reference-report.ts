import { diagnoseClusterLogs } from '../../../src/tools/diagnose/model/conclusions/investigate.ts';
import type { ClusterLogReport } from '../../../src/tools/diagnose/model/conclusions/report.ts';
import { isProcessExit } from '../../../src/tools/diagnose/model/conclusions/server-faults.ts';
import type { LogLineLocation, LogObservation } from '../../../src/tools/diagnose/model/recording.ts';
import { parseSampleLogs, type SampleLogFile } from './samples.ts';

/** Times that are known to a second, and some lines that are missing. */
const TIME_TOLERANCE_US = 1_700_000;

/** What happened to a cluster, from logs that lack nothing. */
export interface FullLogReport extends ClusterLogReport {
  readonly refusals: readonly LogObservation[];
}

export function createFullLogReport(logs: readonly SampleLogFile[]): FullLogReport {
  const recording = parseSampleLogs(logs);
  const refusals = recording.observations.filter(({ fact }) => fact.type === 'voteRefused');
  return { ...diagnoseClusterLogs(recording), refusals };
}

/** A report about fewer lines, and the one about all of them, with the same names and by the same clock. */
export interface AlignedLogReports {
  readonly less: ClusterLogReport;
  readonly whole: FullLogReport;
  /** How far times of the two may be from each other. */
  readonly nearUs: number;
}

export function alignLogReports(less: ClusterLogReport, whole: FullLogReport): AlignedLogReports {
  const keyOf = createServerKeyMapper(less, whole);
  const aheadUs = new Map([...less.clocksAheadUs].map(([server, us]) => [keyOf(server), us]));
  const shifts = less.servers
    .filter(({ hasLog }) => hasLog)
    .map(({ key }) => (whole.clocksAheadUs.get(keyOf(key)) ?? 0) - (aheadUs.get(keyOf(key)) ?? 0));
  // One log alone tells times by its own clock. Where there are several, they must agree, or the report must say so.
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

/** Fewer lines may know a server only by its address, by its name, or by the file of its log. */
function createServerKeyMapper(less: ClusterLogReport, whole: ClusterLogReport): (name: string) => string {
  const keys = new Map(
    whole.servers.flatMap(({ key, label, addresses }) => [label, ...addresses].map((name) => [name, key])),
  );
  const writers = new Map(listServerFiles(whole).map(([server, file]) => [file, server]));
  for (const [server, file] of listServerFiles(less)) {
    const key = writers.get(file);
    if (key !== undefined && !whole.servers.some((one) => one.key === server)) keys.set(server, key);
  }
  return (name) => keys.get(name) ?? name;
}

/** Who started, stopped or led, and the file that tells it. */
function listServerFiles({
  findings,
  files,
  reigns,
  troubles,
}: ClusterLogReport): (readonly [server: string, file: string | undefined])[] {
  const nameOf = (line: LogLineLocation | undefined): string | undefined => files[line?.file ?? -1]?.name;
  return [
    ...reigns.flatMap(({ leader, isHearsay, evidence }) => (isHearsay ? [] : [[leader, nameOf(evidence[0])] as const])),
    ...troubles.flatMap((fault) => (isProcessExit(fault) ? [[fault.server, nameOf(fault.evidence[0])] as const] : [])),
    ...findings.flatMap((finding) =>
      finding.type === 'started'
        ? finding.servers.map((server, nth) => [server, nameOf(finding.evidence[nth])] as const)
        : [],
    ),
  ];
}

export function areTimesClose(one: number, other: number, { nearUs }: AlignedLogReports): boolean {
  return Math.abs(one - other) <= nearUs;
}

export function isTimeInRange(
  us: number,
  { fromUs, toUs }: { readonly fromUs: number; readonly toUs: number | null },
  { nearUs }: AlignedLogReports,
): boolean {
  return us >= fromUs - nearUs && us <= (toUs ?? Infinity) + nearUs;
}
