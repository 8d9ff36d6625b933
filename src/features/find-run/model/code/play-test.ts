import { lowerBound } from '#base/arrays.ts';
import { at } from '#base/assert.ts';
import { clamp } from '#base/clamp.ts';
import type { Job } from '#base/job.ts';
import { US_PER_MS, US_PER_SECOND, usToMs } from '#base/time.ts';
import { isFlooded } from '#engine/cluster/cluster.ts';
import { getRaftState } from '#engine/cluster/hosts.ts';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import type { ClusterRun } from '#engine/cluster/types.ts';
import { listClients } from '#engine/safety/history.ts';
import { findCauseOfStall } from '#languages/code/model/deviations/cause.ts';
import type { DeviationChecker } from '#languages/code/model/deviations/checker.ts';
import type { Scenario } from '#scenario/types.ts';
import type { DeviationKind } from '#story/deviation-kinds.ts';
import type { Expectation, Stall } from './expectations.ts';
import type { CodeFinding, CostMeasure } from './finding.ts';
import { stallToHarm } from './harm.ts';
import { MonitoredRun } from './monitored-run.ts';
import type { Observations } from './observations.ts';

/** A cluster has this long to do what is expected. */
export const TEST_LIMIT_SECONDS = 10;
/** A run with this many events has only the shorter time. */
const MANY_STEPS = 12_000;
const SHORT_LIMIT_SECONDS = 3;
/** A run that is not done after this many events counts as a flood. */
const MAX_STEPS = 40_000;
/** With this many leaders after the last action, that is the symptom, whatever else is unfinished. */
const TOO_MANY_LEADERS = 5;

export interface TestOutcome {
  readonly scenario: Scenario;
  readonly checker: DeviationChecker;
  readonly failure: CodeFinding | null;
  readonly stall: Stall | null;
  readonly waitedSeconds: number;
  readonly costs: Readonly<Record<CostMeasure, number>>;
  /** The step from which the expectation held, or else the last one. */
  readonly settledStep: number;
  /** The time of each step. */
  readonly timesUs: readonly number[];
  /** The time up to which the run was played. Nothing need have happened by then. */
  readonly endUs: number;
}

/** Plays until the expectation has held under one leader for long enough, or until time is up. Yields once per event. */
export function* playTest(scenario: Scenario, expectation: Expectation, observations?: Observations): Job<TestOutcome> {
  const { fromUs, calmMs, findUnmet } = expectation;
  const deadlineUs = fromUs + TEST_LIMIT_SECONDS * US_PER_SECOND;
  const shortDeadlineUs = fromUs + SHORT_LIMIT_SECONDS * US_PER_SECOND;

  const monitored = new MonitoredRun(scenario, observations);
  const { spec, run, checker } = monitored;
  const timesUs = [0];
  const leaderTerms = new Set<number>();
  let messages = 0;
  let elections = 0;
  let unmet: Stall | null = findUnmet(run);
  let settled: { readonly step: number; readonly term: number | undefined } | null = null;

  const getLimitUs = (): number => {
    if (settled !== null) return at(timesUs, settled.step) + calmMs * US_PER_MS;
    return run.step < MANY_STEPS ? deadlineUs : shortDeadlineUs;
  };

  while (monitored.finding === null && run.step < MAX_STEPS && monitored.advance(getLimitUs())) {
    yield;
    timesUs.push(run.nowUs);
    messages += run.record.sent.length;
    if (hasStartedElection(run)) elections++;
    if (run.nowUs < fromUs) continue;

    const term = findCurrentLeader(run)?.raft.currentTerm;
    if (term !== undefined) leaderTerms.add(term);

    unmet = findUnmet(run);
    if (unmet !== null || settled?.term !== term) settled = null;
    if (unmet === null && run.nowUs < deadlineUs) settled ??= { step: run.step, term };
  }

  const isFlood = isFlooded(spec, run) || (settled === null && run.step >= MAX_STEPS);
  const endUs = isFlood ? run.nowUs : Math.max(run.nowUs, getLimitUs());
  const waitedSeconds = clamp(Math.floor((endUs - fromUs) / US_PER_SECOND), 0, TEST_LIMIT_SECONDS);

  let stall: Stall | null = null;
  if (isFlood) stall = { symptom: 'flood' };
  else if (settled === null) stall = leaderTerms.size >= TOO_MANY_LEADERS ? { symptom: 'changingLeaders' } : unmet;

  const settledStep = settled?.step ?? run.step;
  const settleMs = settled === null ? 0 : Math.round(usToMs(at(timesUs, settledStep) - fromUs));
  const costs = { elections, messages, settleMs, answerMs: measureLongestWaitMs(run) };
  return { scenario, checker, failure: monitored.finding, stall, waitedSeconds, costs, settledStep, timesUs, endUs };
}

/** How long after Raft is done a stall is shown, since a stall has no event of its own. */
const STALL_SHOWN_AFTER_US = 300_000;

/** Returns the code's stall with its cause, or null if there is none or Raft stalls in this test too. */
export function explainStall(
  own: TestOutcome,
  raft: TestOutcome,
  excused: readonly DeviationKind[] = [],
): CodeFinding | null {
  const { scenario, checker, stall, waitedSeconds, timesUs, endUs } = own;
  if (stall === null || raft.stall !== null) return null;

  const shownUs = at(raft.timesUs, raft.settledStep) + STALL_SHOWN_AFTER_US;
  const shownStep = lowerBound(0, timesUs.length, (step) => at(timesUs, step) <= shownUs) - 1;
  const cause = findCauseOfStall(checker, { ...stallToHarm(stall), excused }, shownStep, endUs);
  return { kind: 'stuck', ...stall, waitedSeconds, scenario, step: Math.max(shownStep, cause?.step ?? 0), cause };
}

function hasStartedElection({ record }: ClusterRun): boolean {
  const before = getRaftState(record.before);
  const after = getRaftState(record.after);
  return before !== null && after?.role === 'candidate' && after.currentTerm > before.currentTerm;
}

function measureLongestWaitMs(run: ClusterRun): number {
  const operations = listClients(run.hosts).flatMap(({ finished }) => finished.toArray());
  const waitsUs = operations.map(({ startedAtUs, finishedAtUs }) => finishedAtUs - startedAtUs);
  return Math.round(usToMs(Math.max(0, ...waitsUs)));
}
