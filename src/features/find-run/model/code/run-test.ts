import { lowerBound } from '#base/arrays.ts';
import { at } from '#base/assert.ts';
import { omit } from '#base/omit.ts';
import { US_PER_MS, US_PER_SECOND, usToMs } from '#base/time.ts';
import type { Work } from '#base/work.ts';
import { isFlooded } from '#engine/cluster/cluster.ts';
import { getRaftState } from '#engine/cluster/hosts.ts';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import type { ClusterRun } from '#engine/cluster/types.ts';
import { listClients } from '#engine/safety/history.ts';
import { getLastActionUs } from '#engine/simulation/plan.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { findUnmetExpectation, listWrittenKeys } from './expectations.ts';
import { type CodeFinding, type CostMeasure, MonitoredRun, type Stall } from './finding.ts';
import type { CodeSubject } from './subject.ts';
import { type CodeTestName, createTestRun } from './tests.ts';

/** After a test's last action, a cluster has this long to do what is expected. */
const TEST_LIMIT_SECONDS = 10;
/** A run that needs more events is cut short. It counts as stuck only if it has had this long by then. */
const MAX_STEPS = 12_000;
const MIN_WAIT_SECONDS = 2;
/** With this many leaders after the last action, that is the symptom, whatever else is unfinished. */
const TOO_MANY_LEADERS = 5;

/** A cost is clearly higher if it exceeds Raft's by this factor and this margin, with each of the seeds. */
const SLOWER_FACTOR = 1.4;
const SLOWER_MARGINS: Readonly<Record<CostMeasure, number>> = {
  elections: 1,
  answerMs: 20,
  settleMs: 40,
  messages: 20,
};
const CONFIRMING_SEEDS = [2, 3, 4];

export interface CodeTestResult {
  readonly name: CodeTestName;
  readonly finding: CodeFinding | null;
}

interface TestOutcome {
  readonly failure: CodeFinding | null;
  readonly stall: Stall | null;
  readonly waitedSeconds: number;
  readonly costs: Readonly<Record<CostMeasure, number>>;
  /** The step from which the expectations held, or else the last one. */
  readonly settledStep: number;
  /** The time of each step. */
  readonly timesUs: readonly number[];
}

/** Plays a test under the code and under Raft. The code is stuck or slower only by comparison. */
export function* runCodeTest(name: CodeTestName, subject: CodeSubject): Work<CodeTestResult> {
  const { scenario, calmMs } = createTestRun(name, subject);
  const finding = yield* compareWithRaft(scenario, calmMs);
  return { name, finding: finding && { ...finding, test: name } };
}

function* compareWithRaft(scenario: Scenario, calmMs: number): Work<CodeFinding | null> {
  const own = yield* playTest(scenario, calmMs);
  if (own.failure !== null) return own.failure;

  const raft = yield* playTest(omit(scenario, 'code'), calmMs);
  if (raft.stall !== null) return null;
  if (own.stall !== null)
    return {
      kind: 'stuck',
      ...own.stall,
      waitedSeconds: own.waitedSeconds,
      scenario,
      step: findStepOfStall(own, raft),
    };

  let measures = listHigherCosts(own, raft);
  for (const seed of CONFIRMING_SEEDS) {
    if (measures.length === 0) break;

    const other = { ...scenario, seed };
    const higher = listHigherCosts(yield* playTest(other, calmMs), yield* playTest(omit(other, 'code'), calmMs));
    measures = measures.filter((measure) => higher.includes(measure));
  }

  const [measure] = measures;
  if (measure === undefined) return null;

  const step = measure === 'messages' ? own.timesUs.length - 1 : own.settledStep;
  return { kind: 'slower', measure, own: own.costs[measure], raft: raft.costs[measure], scenario, step };
}

/** A stall has no event of its own. It is shown a little after the time at which Raft is done. */
const STALL_SHOWN_AFTER_US = 300_000;

function findStepOfStall({ timesUs }: TestOutcome, raft: TestOutcome): number {
  const shownUs = at(raft.timesUs, raft.settledStep) + STALL_SHOWN_AFTER_US;
  return lowerBound(0, timesUs.length, (step) => at(timesUs, step) <= shownUs) - 1;
}

function listHigherCosts({ costs: own }: TestOutcome, { costs: raft }: TestOutcome): CostMeasure[] {
  return (Object.keys(SLOWER_MARGINS) as CostMeasure[]).filter(
    (measure) => own[measure] >= Math.max(SLOWER_FACTOR * raft[measure], raft[measure] + SLOWER_MARGINS[measure]),
  );
}

/** Plays until the expectations have held under one leader for `calmMs`, or until time is up. */
function* playTest(scenario: Scenario, calmMs: number): Work<TestOutcome> {
  const spec = scenarioToSpec(scenario);
  const keys = listWrittenKeys(spec);
  const lastActionUs = getLastActionUs(spec);
  const deadlineUs = lastActionUs + TEST_LIMIT_SECONDS * US_PER_SECOND;

  const monitored = new MonitoredRun(scenario);
  const { run } = monitored;
  const timesUs = [0];
  const leaderTerms = new Set<number>();
  let messages = 0;
  let elections = 0;
  let unmet: Stall | null = { symptom: 'noLeader' };
  let settled: { readonly step: number; readonly term: number | undefined } | null = null;

  const getLimitUs = (): number => (settled === null ? deadlineUs : at(timesUs, settled.step) + calmMs * US_PER_MS);
  while (monitored.finding === null && run.step < MAX_STEPS && monitored.advance(getLimitUs())) {
    yield;
    timesUs.push(run.nowUs);
    messages += run.record.sent.length;
    if (hasStartedElection(run)) elections++;
    if (run.nowUs < lastActionUs) continue;

    const term = findCurrentLeader(run)?.raft.currentTerm;
    if (term !== undefined) leaderTerms.add(term);

    unmet = findUnmetExpectation(run, keys);
    if (unmet !== null || settled?.term !== term) settled = null;
    if (unmet === null && run.nowUs < deadlineUs) settled ??= { step: run.step, term };
  }

  const isCutShort = run.step >= MAX_STEPS;
  const waitedSeconds = isCutShort ? Math.floor((run.nowUs - lastActionUs) / US_PER_SECOND) : TEST_LIMIT_SECONDS;

  let stall: Stall | null = null;
  if (isFlooded(spec, run)) stall = { symptom: 'flood' };
  else if (settled === null && waitedSeconds >= MIN_WAIT_SECONDS)
    stall = leaderTerms.size >= TOO_MANY_LEADERS ? { symptom: 'changingLeaders' } : unmet;

  const settledStep = settled?.step ?? run.step;
  const settleMs = settled === null ? 0 : Math.round(usToMs(at(timesUs, settledStep) - lastActionUs));
  const costs = { elections, messages, settleMs, answerMs: measureLongestWaitMs(run) };
  return { failure: monitored.finding, stall, waitedSeconds, costs, settledStep, timesUs };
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
