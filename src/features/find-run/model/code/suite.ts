import type { Job } from '#base/job.ts';
import { omit } from '#base/omit.ts';
import { fitTimeouts } from './fit-timeouts.ts';
import type { Observations } from './observations.ts';
import { explainStall, playTest } from './play-test.ts';
import type { CodeTestResult } from './run-test.ts';
import type { CodeSubject, PlannedTest } from './subject.ts';
import { createTestRun, isPartOfExercises, listCodeTests, listSuitableTests } from './tests.ts';

/** Lists the tests that a subject gets, in order. A suite may have a test several times, with growing goals. */
export function planTests(subject: CodeSubject): readonly PlannedTest[] {
  const { suite } = subject;
  const all = listCodeTests(subject).map((name): PlannedTest => ({ name, goal: 'allDone' }));
  if (suite === undefined) return all;

  const suitable = listSuitableTests(subject);
  const own = suite.tests.filter(({ name }) => suitable.includes(name));
  if (!suite.isComplete) return own;

  const isPlanned = ({ name, goal }: PlannedTest): boolean =>
    own.some((test) => test.name === name && test.goal === goal);
  return [...own, ...all.filter((test) => !isPlanned(test) && isPartOfExercises(test.name))];
}

export function countTests(subject: CodeSubject): number {
  return new Set(planTests(subject).map(({ name }) => name)).size;
}

/** Plays a test of a suite. Costs do not count, and neither does harm that only an excused mistake explains. */
export function* runSuiteTest(
  { name, goal }: PlannedTest,
  subject: CodeSubject,
  observations: Observations,
): Job<CodeTestResult> {
  const { excused } = observations;
  const { scenario, expectation } = createTestRun(name, subject, goal);
  const own = yield* playTest(yield* fitTimeouts(scenario), expectation, observations);

  let finding = own.failure;
  if (finding?.cause && excused.includes(finding.cause.kind)) finding = null;
  else if (finding === null && own.stall !== null)
    finding = explainStall(own, yield* playTest(omit(scenario, 'code'), expectation), excused);

  return { name, scenario: own.scenario, settledStep: own.settledStep, finding: finding && { ...finding, test: name } };
}
