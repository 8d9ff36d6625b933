import type { Job } from '#base/job.ts';
import { omit } from '#base/omit.ts';
import { US_PER_SECOND } from '#base/time.ts';
import { getLastActionUs } from '#engine/simulation/plan.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import type { CodeFinding } from './finding.ts';
import { findFailure } from './monitored-run.ts';
import type { Observations } from './observations.ts';

const OWN_RUN_STEPS = 10_000;
const OWN_RUN_TAIL_US = 2 * US_PER_SECOND;

/** Returns a failure in the user's own run, unless the run does what no Raft has to survive. */
export function* tryOwnRun(scenario: Scenario, observations: Observations): Job<CodeFinding | null> {
  if (scenario.actions?.some((action) => action.do === 'wipe' || action.do === 'edit') === true) return null;

  const limitUs = getLastActionUs(scenarioToSpec(scenario)) + OWN_RUN_TAIL_US;
  const raftFailure = yield* findFailure(omit(scenario, 'code'), OWN_RUN_STEPS, limitUs);
  return raftFailure === null ? yield* findFailure(scenario, OWN_RUN_STEPS, limitUs, observations) : null;
}
