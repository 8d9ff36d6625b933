import type { Job } from '#base/job.ts';
import { omit } from '#base/omit.ts';
import { findCauseOfElections } from '#languages/code/model/deviations/cause.ts';
import type { Scenario } from '#scenario/types.ts';
import type { Expectation } from './expectations.ts';
import type { CodeFinding, CostMeasure } from './finding.ts';
import { fitTimeouts } from './fit-timeouts.ts';
import type { Observations } from './observations.ts';
import { explainStall, playTest, type TestOutcome } from './play-test.ts';
import type { CodeSubject } from './subject.ts';
import { type CodeTestName, createTestRun } from './tests.ts';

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
  /** The run as it was played under the code. */
  readonly scenario: Scenario;
  /** The step from which the test's goal held, or else the last one. */
  readonly settledStep: number;
  readonly finding: CodeFinding | null;
}

/** Plays a test under the code and under Raft. The code is stuck or slower only by comparison. */
export function* runCodeTest(
  name: CodeTestName,
  subject: CodeSubject,
  observations?: Observations,
): Job<CodeTestResult> {
  const { scenario, expectation } = createTestRun(name, subject);

  const own = yield* playTest(yield* fitTimeouts(scenario), expectation, observations);
  const finding = own.failure ?? (yield* compareWithRaft(own, scenario, expectation));
  return { name, scenario: own.scenario, settledStep: own.settledStep, finding: finding && { ...finding, test: name } };
}

function* compareWithRaft(own: TestOutcome, scenario: Scenario, expectation: Expectation): Job<CodeFinding | null> {
  const raft = yield* playTest(omit(scenario, 'code'), expectation);
  if (own.stall !== null || raft.stall !== null) return explainStall(own, raft);

  let measures = listHigherCosts(own, raft);
  for (const seed of CONFIRMING_SEEDS) {
    if (measures.length === 0) break;

    const other = { ...scenario, seed };
    const otherOwn = yield* playTest(yield* fitTimeouts(other), expectation);
    const higher = listHigherCosts(otherOwn, yield* playTest(omit(other, 'code'), expectation));
    measures = measures.filter((measure) => higher.includes(measure));
  }

  const [measure] = measures;
  if (measure === undefined) return null;

  const step = measure === 'messages' ? own.timesUs.length - 1 : own.settledStep;
  const costs = { own: own.costs[measure], raft: raft.costs[measure] };
  const cause = measure === 'elections' ? findCauseOfElections(own.checker, step) : null;
  return { kind: 'slower', measure, ...costs, scenario: own.scenario, step, cause };
}

function listHigherCosts({ costs: own }: TestOutcome, { costs: raft }: TestOutcome): CostMeasure[] {
  return (Object.keys(SLOWER_MARGINS) as CostMeasure[]).filter(
    (measure) => own[measure] >= Math.max(SLOWER_FACTOR * raft[measure], raft[measure] + SLOWER_MARGINS[measure]),
  );
}
