import { isDeepEqual } from '#base/deep-equal.ts';
import { weakMemoize } from '#base/memoize.ts';
import type { ClusterAction, ClusterPlacedAction, ClusterSpec, World } from '#engine/cluster/types.ts';
import { getActionPlan } from '#engine/simulation/plan.ts';

/**
 * A steering command, such as "make S4 the leader", is stored as the ordinary actions that the driver has found for it.
 * They are consecutive, have the same trigger, and name the command in `partOf`.
 */

export interface SteeringCommand {
  /** `elect S4`, `replicate S1` or `replicate S1 to S2`. */
  readonly name: string;
  readonly actions: readonly [ClusterPlacedAction, ...ClusterPlacedAction[]];
}

const getCommandsByAction = weakMemoize((all: ClusterSpec['actions']) => {
  const commands = new Map<ClusterAction, SteeringCommand>();
  let open: { name: string; actions: [ClusterPlacedAction, ...ClusterPlacedAction[]] } | undefined;

  for (const placed of all) {
    const { partOf, place, action } = placed;
    if (partOf === undefined) {
      open = undefined;
      continue;
    }
    if (open?.name === partOf && isDeepEqual(open.actions[0].place, place)) open.actions.push(placed);
    else open = { name: partOf, actions: [placed] };
    commands.set(action, open);
  }
  return commands;
});

/** Returns the steering command that an action of the run is part of, if any. */
export function findSteeringCommand(
  { actions }: ClusterSpec,
  action?: ClusterAction | null,
): SteeringCommand | undefined {
  return action ? getCommandsByAction(actions).get(action) : undefined;
}

/** Whether the user sees this action as a thing of its own. A steering command's first action stands for all of them. */
export function startsUserAction(spec: ClusterSpec, action: ClusterAction): boolean {
  const command = findSteeringCommand(spec, action);
  return command === undefined || command.actions[0].action === action;
}

/** Returns the actions that a steering command has taken so far, or none unless `world` is in the middle of one. */
function listUnfinishedActions(spec: ClusterSpec, { actionsDone }: World): readonly ClusterPlacedAction[] {
  if (getCommandsByAction(spec.actions).size === 0) return [];

  const { byStep, byTime } = getActionPlan(spec.actions);
  for (const next of [byStep[actionsDone.byStep], byTime[actionsDone.byTime]]) {
    const actions = findSteeringCommand(spec, next?.action)?.actions ?? [];
    const takenCount = actions.findIndex(({ action }) => action === next?.action);
    if (takenCount > 0) return actions.slice(0, takenCount);
  }
  return [];
}

export function isWithinSteering(spec: ClusterSpec, world: World): boolean {
  return listUnfinishedActions(spec, world).length > 0;
}

/** Returns the actions that end a steering command early, by restarting the timers that it has frozen. They join it. */
export function listSteeringReleases(spec: ClusterSpec, world: World): ClusterPlacedAction[] {
  const releases = new Map<number, ClusterPlacedAction>();
  for (const placed of listUnfinishedActions(spec, world)) {
    const { action } = placed;
    if (action.do === 'freezeTimer')
      releases.set(action.server, { ...placed, action: { ...action, do: 'unfreezeTimer' } });
    else if (action.do === 'unfreezeTimer') releases.delete(action.server);
  }
  return [...releases.values()];
}
