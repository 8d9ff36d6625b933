import { diagnoseClusterLogs } from '../src/model/conclusions/investigate.ts';
import { isFaultActiveAt } from '../src/model/conclusions/server-faults.ts';
import type { LogAnalysisResult } from '../src/state/analyze-logs.ts';
import { buildClusterDiagramData, findLeaderAt, getLaneStatesAt } from '../src/state/lanes.ts';
import { parseSampleLogs, type SampleLogFile } from './samples.ts';

const STEP_US = 500_000;
/** Other servers notice a change only after an election timeout or two. */
const TOLERANCE_STEPS = 5;

export function analyzeWithPicture(logs: readonly SampleLogFile[]): LogAnalysisResult {
  const recording = parseSampleLogs(logs);
  const report = diagnoseClusterLogs(recording);
  return { report, lanes: buildClusterDiagramData(recording, report) };
}

/** Returns what the picture shows of each server whose state is known, by key. `us` is on the clock of the logs. */
export function readPictureAt({ report, lanes }: LogAnalysisResult, us: number): Map<string, string> {
  const atUs = us - (report.fromUs ?? 0);
  const states = getLaneStatesAt(lanes, atUs);
  const leader = findLeaderAt(report, lanes, atUs);

  const shown = new Map<string, string>();
  for (const [index, { key }] of report.servers.entries()) {
    const state = states.get(index + 1)?.state;
    // A server that has been told to stop runs on for some seconds.
    const isStopping =
      report.serverFaults.some(
        (fault) => fault.server === key && fault.kind === 'stopped' && isFaultActiveAt(fault, us),
      ) && report.spans.some(({ server, toUs }) => server === key && us <= toUs);
    if (isStopping) continue;

    if (state === 'down') shown.set(key, 'not running');
    else if (state !== undefined) shown.set(key, leader === index + 1 ? 'leader' : 'running');
  }
  return shown;
}

/** Lists what the picture of partial logs shows, although that of the whole logs shows something else around that time. */
export function findFalsePictureClaims(less: LogAnalysisResult, whole: LogAnalysisResult): string[] {
  const { fromUs, toUs } = less.report;
  const claims = new Map<string, number>();

  for (let us = fromUs ?? 0; us < (toUs ?? 0); us += STEP_US) {
    const nearby = Array.from({ length: 2 * TOLERANCE_STEPS + 1 }, (_, index) =>
      readPictureAt(whole, us + (index - TOLERANCE_STEPS) * STEP_US),
    );
    for (const [server, shown] of readPictureAt(less, us)) {
      const agrees = (truth = shown): boolean => truth === shown;
      if (!nearby.some((picture) => agrees(picture.get(server)))) claims.set(`${server} is ${shown}`, us);
    }
  }
  return [...claims].map(([claim, us]) => `${claim} at ${new Date(us / 1000).toISOString()}`);
}
