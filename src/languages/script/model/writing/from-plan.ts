import { assert, at } from '#base/assert.ts';
import { runToCompletion } from '#base/job.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import { createStatementLine, playLines } from '#languages/driver/model/play.ts';
import { listPlanInstructions } from '#languages/driver/model/reachability/plan-instructions.ts';
import type { DrawnClusterState, TermPlan } from '#languages/driver/model/reachability/reachability.ts';
import { addChecksums } from '#timeline/source-map.ts';
import { formatLine } from './format-instructions.ts';

/** Builds a run that reaches the drawn state, with its script attached. `spec` is a freshly started cluster. */
export function buildRunFromTermPlans(
  spec: ClusterSpec,
  terms: readonly TermPlan[],
  drawn: DrawnClusterState,
): ClusterSpec {
  const plan = listPlanInstructions(terms, drawn);
  const played = runToCompletion(
    playLines({ spec, world: openClusterRun(spec).world() }, plan.map(createStatementLine)),
  );
  assert(played.error === null && played.verdicts.every(({ status }) => status === 'done'), 'Raft follows a plan');

  const { verdicts, actions, losses } = played;
  const text = [
    `servers: ${spec.servers}`,
    ...plan.map((instructions) => formatLine(instructions, formatAddress)),
  ].join('\n');
  const lines = verdicts.map(({ world }, index) => ({ line: index + 2, lastStep: world.step }));
  return { ...spec, actions, script: { text, lines: addChecksums({ ...spec, actions }, lines), losses } };
}

/** Writes the script that leads to the drawn logs, with these names for the servers. */
export function writeTermPlans(
  terms: readonly TermPlan[],
  { logs }: DrawnClusterState,
  names: readonly string[],
): string {
  const lines = listPlanInstructions(terms, { logs }).map((instructions) =>
    formatLine(instructions, (server) => at(names, server - 1)),
  );
  return [`servers: ${names.slice(0, logs.length).join(' ')}`, ...lines].join('\n');
}
