import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { formatIsoTimestamp, outagesToJson } from '../src/describe/outages.ts';
import type { TimeIntervalUs } from '../src/model/conclusions/leaderless.ts';
import {
  type ClusterLogReport,
  type ElectionWinner,
  type LeaderChangeFinding,
  type LeadershipEndCause,
  listLeaderlessPeriods,
} from '../src/model/conclusions/report.ts';
import type { ServerFault } from '../src/model/conclusions/server-faults.ts';
import type { ServerKey } from '../src/model/recording.ts';
import type { LogAnalysisResult } from '../src/state/analyze-logs.ts';
import { findLeaderAt, getLaneStatesAt } from '../src/state/lanes.ts';
import { analyzeWithPicture } from './compare-pictures.ts';
import type { SampleLogFile } from './samples.ts';
import type { ClusterTruth, TrueFault, TrueLeader } from './truth.ts';

/** Some of a cluster's logs, with a name that says how to get them again. */
export interface LogSelection {
  readonly name: string;
  readonly logs: readonly SampleLogFile[];
}

const WARNING = /level":"(?:warn|error|fatal|panic)|\[(?:WARN|ERROR)\]| [WEC] \| | WARN: /;

/** Returns every subset of the logs: whole, reduced to warnings, and cut at random places for each seed. */
export function listLogSelections(all: readonly SampleLogFile[], seeds: readonly number[]): LogSelection[] {
  const subsets = Array.from({ length: 2 ** all.length }, (_, bits) => all.filter((_, index) => (bits >> index) & 1));
  return subsets.slice(1).flatMap((logs, subset) => {
    const name = logs.map((log) => log.name).join(' ');
    const warnings = logs.map((log) => ({ ...log, lines: log.lines.filter((line) => WARNING.test(line)) }));
    return [
      { name, logs },
      { name: `${name}, warnings`, logs: warnings },
      ...seeds.map((seed) => ({ name: `${name}, cut ${seed}`, logs: cutLogs(logs, seed * subsets.length + subset) })),
    ];
  });
}

/** Each log loses its beginning, its end, both or neither. */
function cutLogs(logs: readonly SampleLogFile[], seed: number): SampleLogFile[] {
  const dice = new RandomStream(seed);
  return logs.map(({ name, lines }) => {
    const from = dice.between(0, 1) * dice.between(0, lines.length - 1);
    const to = dice.between(0, 1) === 0 ? lines.length : dice.between(from + 1, lines.length);
    return { name, lines: lines.slice(from, to) };
  });
}

/** The truth, on the clock of one report. */
interface Comparison extends ClusterTruth {
  readonly report: ClusterLogReport;
  /** The tolerance for a length. Unlike a time, its bounds must allow for timestamps in whole seconds. */
  readonly lengthToleranceUs: number;
  /** Whether the clocks of the logs differ by more than the report corrects. */
  readonly isSkewed: boolean;
  readonly name: (server: ServerKey) => string;
}

/** Lists what the report and the picture of some logs claim against the truth. `whole` is the report on all logs. */
export function findFalseClaims(
  logs: readonly SampleLogFile[],
  truth: ClusterTruth,
  whole: ClusterLogReport,
): string[] {
  const result = analyzeWithPicture(logs);
  const { report } = result;
  // Lines without a timestamp cannot be compared with the truth.
  if (report.toUs === 0) return [];
  const comparison = alignTruth(report, truth, whole);

  const timeless = [
    ...report.safety.violations.map(({ type }) => `violation: ${type}`),
    ...report.findings.flatMap((finding) =>
      'after' in finding && finding.after !== null ? checkWinner(finding.after, comparison) : [],
    ),
  ];
  // Such a report says itself that its times are wrong if the clocks differ.
  if (comparison.isSkewed && !report.areClocksKnown) return timeless;

  return [
    ...timeless,
    ...checkOutages(comparison),
    ...checkLastLeader(comparison),
    ...report.serverFaults.flatMap((fault) => checkFault(fault, comparison)),
    ...checkPicture(result, comparison),
  ];
}

function alignTruth(report: ClusterLogReport, truth: ClusterTruth, whole: ClusterLogReport): Comparison {
  // A log that never names its server gives it the name of its file, which ends in the server's number.
  const name = (server: ServerKey): string =>
    whole.servers.find(({ key, label, addresses }) => [key, label, ...addresses].includes(server))?.label ??
    whole.servers.find(({ label }) => label.at(-1) === server.at(-1))?.label ??
    server;

  const shifts = report.spans.map(
    ({ server }) => (truth.clocksAheadUs[name(server)] ?? 0) - (report.clocksAheadUs.get(server) ?? 0),
  );
  const [least, most] = [Math.min(...shifts), Math.max(...shifts)];
  const shiftUs = (least + most) / 2;
  const truncationUs = report.files.some(({ isCoarse }) => isCoarse) ? 1e6 : 0;

  return {
    ...truth,
    report,
    name,
    toleranceUs: truth.toleranceUs + truncationUs,
    lengthToleranceUs: truth.toleranceUs,
    isSkewed: most - least > truth.toleranceUs,
    leaders: truth.leaders.map((leader) => ({
      ...leader,
      electedUs: leader.electedUs + shiftUs,
      failedUs: leader.failedUs + shiftUs,
    })),
    faults: truth.faults.map((fault) => ({ ...fault, fromUs: fault.fromUs + shiftUs, toUs: fault.toUs + shiftUs })),
  };
}

const formatTime = (us: number): string => formatIsoTimestamp(us)?.slice(14, 23) ?? '';

function checkWinner({ leader, term }: ElectionWinner, { leaders, name }: Comparison): string[] {
  const hasLed = leaders.some((real) => real.server === name(leader) && (term ?? real.term) === real.term);
  return hasLed ? [] : [`winner: ${name(leader)} in term ${term}`];
}

/** The true causes that each kind of cause is right about. The others only repeat what a line states. */
const EXITS = ['killed', 'stopped', 'power loss', 'crash loop', 'disk full', 'removed'];
const TRUE_CAUSES: Partial<Record<LeadershipEndCause['kind'], readonly string[]>> = {
  vanished: EXITS,
  ended: EXITS,
  frozen: ['paused'],
  returned: ['returned'],
  timeouts: ['timeouts'],
  handOver: ['hand-over', 'stopped'],
  challenged: ['returned', 'timeouts', 'network', 'hand-over'],
  cutOff: [...EXITS, 'paused', 'network'],
};

/** A time without a leader. `before` is undefined until the first election. */
interface TrueOutage {
  readonly before: TrueLeader | undefined;
  readonly fromUs: number;
  readonly toUs: number;
}

function checkOutages(comparison: Comparison): string[] {
  const { report, leaders, toleranceUs } = comparison;
  const printed = outagesToJson(report);
  const lasting = leaders.filter(({ electedUs, failedUs }) => failedUs - electedUs > toleranceUs);
  // A leader that failed at once may be left out.
  const outages = [undefined, ...leaders].flatMap((before, index) => {
    const fromUs = before?.failedUs ?? -Infinity;
    const successors = [leaders[index], lasting.find(({ electedUs }) => electedUs >= fromUs)];
    return successors.map((next) => ({ before, fromUs, toUs: next?.electedUs ?? Infinity }));
  });

  return listLeaderlessPeriods(report).flatMap(({ finding, fromUs, toUs }, index) => {
    const json = printed[index];
    const at = `${formatTime(fromUs)} to ${formatTime(toUs)}`;
    // If no part of it is proven, the report only says that it lies between its bounds.
    const [latestStartUs, earliestEndUs] =
      fromUs < toUs ? [fromUs, toUs] : [finding.latestUs ?? toUs, finding.earliestUs];
    const around = outages.filter(
      (real) => real.fromUs - toleranceUs <= latestStartUs && earliestEndUs <= real.toUs + toleranceUs,
    );
    if (json === undefined || around.length === 0) return `invented outage: ${at} ${finding.cause.kind}`;

    // If outages follow each other closely, the report may mean any of them.
    const mistakes = around.map((real) => listOutageMistakes(finding, json, real, comparison));
    const fewest = mistakes.reduce((a, b) => (b.length < a.length ? b : a));
    return fewest.map((mistake) => `${mistake} (${at})`);
  });
}

function listOutageMistakes(
  { before, cause }: LeaderChangeFinding,
  { leastSeconds, mostSeconds, cause: labels }: ReturnType<typeof outagesToJson>[number],
  real: TrueOutage,
  { name, lengthToleranceUs }: Comparison,
): string[] {
  const mistakes: string[] = [];
  const lengthUs = real.toUs - real.fromUs;
  const isTooLong = leastSeconds * 1e6 > lengthUs + lengthToleranceUs;
  const isTooShort = (mostSeconds ?? Infinity) * 1e6 < lengthUs - lengthToleranceUs;
  if (isTooLong || isTooShort)
    mistakes.push(`bounds ${cause.kind}: ${leastSeconds} to ${mostSeconds} s for ${lengthUs / 1e6} s`);

  if (before !== null && name(before) !== real.before?.server)
    mistakes.push(`leader ${cause.kind}: ${name(before)} for ${real.before?.server}`);

  const causes = real.before?.causes ?? ['unknown'];
  const isRight = (claimed: readonly string[]): boolean =>
    causes.includes('unknown') || claimed.some((label) => label === 'unknown' || causes.includes(label));
  if (!isRight(TRUE_CAUSES[cause.kind] ?? causes)) mistakes.push(`cause ${cause.kind}: for ${causes.join('/')}`);
  else if (!isRight(labels)) mistakes.push(`label ${cause.kind}: ${labels.join('/')} for ${causes.join('/')}`);
  return mistakes;
}

/** Nobody can log a failure before it is noticed, which takes up to this many election timeouts. */
const NOTICE_TIMEOUTS = 3;

function checkLastLeader({ report, leaders, name, toleranceUs }: Comparison): string[] {
  const { lastLeader, toUs, timeoutUs } = report;
  if (lastLeader === null || toUs === null) return [];
  if (lastLeader === 'nobody') {
    const isLed = leaders.some((real) => real.electedUs + toleranceUs < toUs && toUs < real.failedUs - toleranceUs);
    return isLed ? [`last leader: nobody at ${formatTime(toUs)}`] : [];
  }

  const isLeader = leaders.some(
    ({ server, electedUs, failedUs }) =>
      server === name(lastLeader.leader) &&
      electedUs - toleranceUs <= toUs &&
      toUs <= failedUs + toleranceUs + NOTICE_TIMEOUTS * timeoutUs,
  );
  return isLeader ? [] : [`last leader: ${name(lastLeader.leader)} at ${formatTime(toUs)}`];
}

function hasFault(
  server: string,
  kinds: readonly TrueFault['kind'][],
  { fromUs, toUs }: TimeIntervalUs,
  { faults, toleranceUs }: Comparison,
): boolean {
  return faults.some(
    (real) =>
      real.server === server &&
      kinds.includes(real.kind) &&
      real.fromUs - toleranceUs <= toUs &&
      fromUs <= real.toUs + toleranceUs,
  );
}

/** The longest time for which a server of these clusters waits for a connection. */
const CONNECT_TIMEOUT_US = 10_000_000;

function checkFault(fault: ServerFault, comparison: Comparison): string[] {
  const { kind, server, peers, fromUs } = fault;
  const { name, report } = comparison;
  // A lost connection is logged when an attempt times out, and the start of a cut is estimated from that.
  const sinceUs = fault.isOneSided || kind === 'neverSeen' ? fromUs - CONNECT_TIMEOUT_US : fromUs;
  const untilUs = kind === 'cutOff' ? fromUs + report.timeoutUs : fromUs;
  const has = (who: ServerKey, ...kinds: TrueFault['kind'][]): boolean =>
    hasFault(name(who), kinds, { fromUs: sinceUs, toUs: untilUs }, comparison);

  const ends = [server, ...peers];
  let isTrue = has(server, 'down', 'signalled', 'stopping');
  if (kind === 'frozen') isTrue = has(server, 'paused');
  if (kind === 'cutOff') isTrue = ends.some((who) => has(who, 'network'));
  // These only say that servers could not reach each other.
  if (kind === 'neverSeen' || fault.isOneSided)
    isTrue = ends.some((who) => has(who, 'down', 'stopping', 'paused', 'network'));
  return isTrue ? [] : [`fault ${kind}: ${name(server)} at ${formatTime(fromUs)}`];
}

const PICTURE_STEP_US = 250_000;

function checkPicture({ report, lanes }: LogAnalysisResult, comparison: Comparison): string[] {
  const { leaders, faults, name, toleranceUs } = comparison;
  const noticeUs = toleranceUs + NOTICE_TIMEOUTS * report.timeoutUs;
  const claims = new Map<string, number>();

  for (let atUs = 0; atUs <= lanes.endUs; atUs += PICTURE_STEP_US) {
    const us = (report.fromUs ?? 0) + atUs;
    const leader = findLeaderAt(report, lanes, atUs);
    for (const [address, { state }] of getLaneStatesAt(lanes, atUs)) {
      const server = name(report.servers[address - 1]?.key ?? '');
      const isLongDown = faults.some(
        (real) =>
          real.server === server && real.kind === 'down' && real.fromUs + noticeUs < us && us < real.toUs - toleranceUs,
      );
      const isTrue = {
        up: !isLongDown,
        paused: hasFault(server, ['paused'], { fromUs: us, toUs: us }, comparison),
        down: hasFault(server, ['down', 'stopping'], { fromUs: us, toUs: us }, comparison),
      }[state];
      if (!isTrue) claims.set(`picture ${state}: ${server}`, us);

      const isLeader = leaders.some(
        (real) => real.server === server && real.electedUs - toleranceUs <= us && us <= real.failedUs + noticeUs,
      );
      if (leader === address && !isLeader) claims.set(`picture leader: ${server}`, us);
    }
  }
  return [...claims].map(([claim, us]) => `${claim} at ${formatTime(us)}`);
}
