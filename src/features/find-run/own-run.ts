import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { Violation } from '#engine/safety/invariants.ts';
import { createInvariantMonitor } from '#engine/safety/monitor.ts';
import { getLastActionUs } from '#engine/simulation/plan.ts';
import { type CliIo, showRunProgress } from '#package/cli/io.ts';
import { DEFAULT_UNTIL_US } from '#package/cli/link-argument.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';

export const OWN_RUN = 'This is the run of the scenario itself, which is not shortened.';
/** Bounds the time spent on a scenario that plans actions for hours. */
const MAX_STEPS = 200_000;

/**
 * Returns the first wanted violation of the scenario's own run, played for five seconds past its last action. A search
 * chooses its own events, so it can miss what the scenario's author has scripted.
 */
export function findOwnViolation(
  scenario: Scenario,
  isWanted: (violation: Violation) => boolean,
  io: CliIo,
): Violation | undefined {
  const spec = scenarioToSpec(scenario);
  const run = openClusterRun(spec);
  const monitor = createInvariantMonitor(spec, run.world());
  const untilUs = getLastActionUs(spec) + DEFAULT_UNTIL_US;
  let found = monitor.atStart.find(isWanted);
  while (found === undefined && run.step < MAX_STEPS && run.advance(untilUs)) {
    found = monitor.observe(run).find(isWanted);
    showRunProgress(io, run.step, run.nowUs, untilUs);
  }
  return found;
}
