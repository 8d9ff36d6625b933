import { readdirSync, readFileSync } from 'node:fs';
import { texts } from '../../../src/texts/en/texts.ts';
import { diagnoseClusterLogs } from '../../../src/tools/diagnose/model/conclusions/investigate.ts';
import type { ClusterLogReport } from '../../../src/tools/diagnose/model/conclusions/report.ts';
import { ClusterLogReader } from '../../../src/tools/diagnose/model/read/log-reader.ts';
import type { ParsedClusterLogs } from '../../../src/tools/diagnose/model/recording.ts';
import { type LocalizedLogReport, localizeLogReport } from '../../../src/tools/diagnose/say/report.ts';

export const CLUSTERS = [
  'etcd-cluster',
  'etcd-journald',
  'etcd-restarts',
  'etcd-one-way',
  'etcd-disks',
  'etcd-clocks',
  'etcd-alone',
  'etcd-shutdown',
  'etcd-certificates',
  'hashicorp-cluster',
  'hashicorp-one-way',
  'hashicorp-disk',
] as const;
export type Cluster = (typeof CLUSTERS)[number];

/** A log with its lines. */
export interface Log {
  readonly name: string;
  readonly lines: readonly string[];
  /** Its last line has no end. */
  readonly isCut?: boolean;
}

export function logsOf(cluster: Cluster): Log[] {
  const folder = new URL(`logs/${cluster}/`, import.meta.url);
  const names = readdirSync(folder).sort();
  return names.map((name) => ({ name, lines: readFileSync(new URL(name, folder), 'utf8').trimEnd().split('\n') }));
}

export function recordingOf(logs: readonly Log[], encode: (text: string) => Uint8Array = utf8): ParsedClusterLogs {
  const reader = new ClusterLogReader();
  for (const { name, lines, isCut } of logs) {
    const file = reader.open(name);
    file.push(encode(lines.join('\n') + (isCut === true ? '' : '\n')));
    file.end();
  }
  return reader.finish();
}

export function reportOf(logs: readonly Log[], encode?: (text: string) => Uint8Array): ClusterLogReport {
  return diagnoseClusterLogs(recordingOf(logs, encode));
}

export function wordsOf(report: ClusterLogReport): LocalizedLogReport {
  return localizeLogReport(report, texts);
}

/** `03:41:36.1 n1 started again.` for each finding. */
export function sentencesOf(report: ClusterLogReport): string[] {
  return wordsOf(report).findings.map(({ time, text }) => `${time} ${text}`);
}

export function utf8(text: string): Uint8Array {
  return new TextEncoder().encode(text);
}

const FOLDER = new URL('etcd-raft/', import.meta.url);

/** The interaction tests of etcd's Raft library. */
export const INTERACTIONS = readdirSync(FOLDER).filter((name) => name.endsWith('.txt'));

/** A file of `etcd-raft/`. */
export function traceOf(name: string): Log {
  return { name, lines: readFileSync(new URL(name, FOLDER), 'utf8').trimEnd().split('\n') };
}
