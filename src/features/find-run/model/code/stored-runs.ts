import { omit } from '#base/omit.ts';
import { US_PER_SECOND } from '#base/time.ts';
import type { Work } from '#base/work.ts';
import { getLastActionUs } from '#engine/simulation/plan.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { type CodeFinding, findFailure, pickWorse } from './finding.ts';
import { type CodeTestResult, runCodeTest } from './run-test.ts';
import { tryScripts } from './scripts.ts';
import { simplifyFinding } from './simplify.ts';
import type { CodeSubject } from './subject.ts';
import { listCodeTests } from './tests.ts';

export interface StoredRunResults {
  /** The tests that have run so far. */
  readonly tests: readonly CodeTestResult[];
  /** The worst finding so far. */
  readonly finding: CodeFinding | null;
}

interface StoredRunOptions {
  /** The run in which the user has edited the code. */
  readonly ownRun?: Scenario;
  /** Called after each test. */
  readonly report?: (results: StoredRunResults) => void;
}

/** Tries code on the tests, the stored scripts and the user's own run. */
export function* tryStoredRuns(
  subject: CodeSubject,
  { ownRun, report }: StoredRunOptions = {},
): Work<StoredRunResults> {
  let results: StoredRunResults = { tests: [], finding: null };

  for (const name of listCodeTests(subject)) {
    const test = yield* runCodeTest(name, subject);
    results = { tests: [...results.tests, test], finding: pickWorse(results.finding, test.finding) };
    report?.(results);
  }

  // A script is easier to follow than a timed run, so it wins a tie.
  let finding = pickWorse(yield* tryScripts(subject), results.finding);
  if (ownRun !== undefined && finding?.kind !== 'unsafe') finding = pickWorse(finding, yield* tryOwnRun(ownRun));

  return { ...results, finding: finding && (yield* simplifyFinding(finding)) };
}

const OWN_RUN_STEPS = 10_000;
const OWN_RUN_TAIL_US = 2 * US_PER_SECOND;

/** Returns a failure in the user's own run, unless the run does what no Raft has to survive. */
function* tryOwnRun(scenario: Scenario): Work<CodeFinding | null> {
  if (scenario.actions?.some((action) => action.do === 'wipe' || action.do === 'edit') === true) return null;

  const limitUs = getLastActionUs(scenarioToSpec(scenario)) + OWN_RUN_TAIL_US;
  const failure = yield* findFailure(scenario, OWN_RUN_STEPS, limitUs);
  if (failure === null) return null;

  const raftFailure = yield* findFailure(omit(scenario, 'code'), OWN_RUN_STEPS, limitUs);
  return raftFailure === null ? failure : null;
}
