import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { ClusterAction, ClusterSpec, World } from '#engine/cluster/types.ts';
import { runActionNow } from '#engine/simulation/actions.ts';
import { computePlanProgress, getActionPlan, listTakenActionsUnexpanded } from '#engine/simulation/plan.ts';
import { INITIAL_PLAN_PROGRESS } from '#engine/simulation/world.ts';
import { isDriven } from '#timeline/scaffolding.ts';
import { listScriptReleases } from '#timeline/source-map.ts';
import { listSteeringReleases } from '#timeline/steering.ts';

/** The state from which a trial run is simulated, with the spec's remaining scripted actions. */
export interface TrialStartState {
  readonly spec: ClusterSpec;
  readonly world: World;
}

/**
 * Returns the moment from which a question is answered. Within a script, that is the cluster as if the script ended
 * there: its later lines are left out, and the timers that it has frozen run again. The same goes for a
 * steering command.
 */
export function leaveScript(start: TrialStartState): TrialStartState {
  if (!isDriven(start.spec, start.world)) return start;

  const spec = { ...start.spec, actions: [] };
  const run = openClusterRun(spec, { ...start.world, actionsDone: INITIAL_PLAN_PROGRESS });
  for (const action of listScriptReleases(start.spec, start.world)) runActionNow(run, action);
  for (const { action } of listSteeringReleases(start.spec, start.world)) runActionNow(run, action);
  return { spec, world: run.world() };
}

/** Takes actions now, as `Timeline.branch` does: those planned for later are dropped, but repetitions continue. */
export function branchWith(
  { spec, world }: TrialStartState,
  added: readonly ClusterAction[],
  atUs = world.nowUs,
): TrialStartState {
  const plan = getActionPlan(spec.actions);
  const place = atUs > world.nowUs ? { atUs } : { afterStep: world.step };
  const placed = added.map((action) => ({ place, action }));
  const actions = [...listTakenActionsUnexpanded(plan, world.actionsDone), ...placed];

  const actionsDone = computePlanProgress(getActionPlan(actions), plan, world.actionsDone);
  return { spec: { ...spec, actions }, world: { ...world, actionsDone } };
}
