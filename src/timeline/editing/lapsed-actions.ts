import type { Job } from '#base/job.ts';
import type { ClusterAction, ClusterPlacedAction, ClusterSpec, WireMessage, World } from '#engine/cluster/types.ts';
import { findSteeringCommand, type SteeringCommand } from '../steering.ts';
import { listServersAtGoal, parseSteeringGoal } from '../steering-goal.ts';
import type { Timeline } from '../timeline.ts';
import { getFirstStepByAction } from './edit.ts';

/** An action that an edited run has kept, but that does not do there what it did in the original. */
export interface LapsedAction {
  readonly action: ClusterAction;
  /** The message that the action affected in the original run, if any. */
  readonly message: WireMessage | null;
  /** Why the action does nothing, or the message of another kind that it affects instead. */
  readonly instead:
    | { readonly ignored: string }
    | { readonly message: WireMessage }
    /** The run lacks the event that the action waits for, or the cluster is not the one that it names. */
    | { readonly lacks: 'event' | 'hosts' }
    /** The steering command with this name, which the action starts, does not reach its goal. */
    | { readonly failed: string };
}

/** Lists the lapsed actions among those that both runs have reached. The runs share their actions by identity. */
export function* findLapsedActions(original: Timeline, edited: Timeline, sharedStep = 0): Job<LapsedAction[]> {
  const originalSteps = getFirstStepByAction(original);
  const editedSteps = getFirstStepByAction(edited);
  const lapsed: LapsedAction[] = [];

  for (const [action, step] of [...editedSteps].sort(([, a], [, b]) => a - b)) {
    const originalStep = originalSteps.get(action);
    if (step <= sharedStep || originalStep === undefined) continue;

    const command = findSteeringCommand(edited.spec, action);
    if (command !== undefined) {
      if (command.actions[0].action === action && missesGoal(command, original, edited))
        lapsed.push({ action, message: null, instead: { failed: command.name } });
      continue;
    }

    const before = getOutcome(original, originalStep, action);
    const after = getOutcome(edited, step, action);
    const { message } = before;
    if (after.ignored !== null) {
      if (before.ignored === null) lapsed.push({ action, message, instead: { ignored: after.ignored } });
    } else if (message !== null && after.message !== null && getKind(message) !== getKind(after.message)) {
      lapsed.push({ action, message, instead: { message: after.message } });
    }
    yield;
  }

  for (const { place, action, off } of edited.spec.actions) {
    const originalStep = originalSteps.get(action);
    if (!('when' in place) || off === true || originalStep === undefined || editedSteps.has(action)) continue;
    const isOverdue = original.index.atUs(originalStep) < edited.nextAtUs;
    if (isOverdue) lapsed.push({ action, message: null, instead: { lacks: 'event' } });
  }

  return lapsed;
}

/** Whether a steering command achieves less than it did in the original. The way in which it gets there does not count. */
function missesGoal({ name, actions: [{ action }] }: SteeringCommand, original: Timeline, edited: Timeline): boolean {
  const goal = parseSteeringGoal(name);
  const before = listServersAtGoal(goal, playToEndOfCommand(original, action));
  const world = playToEndOfCommand(edited, action);
  const after = listServersAtGoal(goal, world);
  if (after.length === 0) return before.length > 0;

  const exists = (server: number): boolean => world.hosts.some(({ address }) => address === server);
  return before.filter(exists).some((server) => !after.includes(server));
}

/** Plays a copy, because the run itself may end in the middle of the command that has this action. */
function playToEndOfCommand(timeline: Timeline, action: ClusterAction): World {
  const actions = findSteeringCommand(timeline.spec, action)?.actions ?? [];
  const step = getFirstStepByAction(timeline).get(action) ?? 0;
  const laterCount = actions.length - 1 - actions.findIndex((placed) => placed.action === action);

  const copy = timeline.branchWithActionList(step, timeline.spec.actions);
  copy.extendTo({ steps: step + laterCount });
  return copy.worldAt(copy.steps);
}

/** Describes an action that a variant had to leave out. */
export function toLeftOutLapse(action: ClusterAction): LapsedAction {
  return { action, message: null, instead: { lacks: 'hosts' } };
}

/**
 * Restores the identity of actions between a run that was read from JSON and its original. Equal actions are paired in
 * list order, unless the runs have different numbers of them, which leaves open which is which.
 */
export function shareActions(spec: ClusterSpec, originals: readonly ClusterPlacedAction[]): ClusterSpec {
  if (originals.length === 0) return spec;
  const getKey = ({ action }: ClusterPlacedAction): string => JSON.stringify(action);
  const theirs = Map.groupBy(originals, getKey);
  const shared = new Map<ClusterAction, ClusterAction | undefined>();
  for (const [key, own] of Map.groupBy(spec.actions, getKey)) {
    const twins = theirs.get(key);
    if (twins?.length === own.length)
      for (const [index, { action }] of own.entries()) shared.set(action, twins[index]?.action);
  }
  const actions = spec.actions.map((placed) => ({ ...placed, action: shared.get(placed.action) ?? placed.action }));
  return { ...spec, actions };
}

interface ActionOutcome {
  readonly ignored: string | null;
  readonly message: WireMessage | null;
}

function getOutcome(timeline: Timeline, step: number, action: ClusterAction): ActionOutcome {
  const facts = timeline.eventsOf(step).map(({ fact }) => fact);
  return {
    ignored: facts.find((fact) => fact.type === 'ActionIgnored')?.reason ?? null,
    message: 'message' in action ? (facts.find((fact) => 'envelope' in fact)?.envelope.message ?? null) : null,
  };
}

/**
 * Returns a message's kind. A heartbeat counts as a kind of its own: dropping one is not the same experiment as
 * dropping entries.
 */
function getKind(message: WireMessage): string {
  if (message.type === 'Telling') return message.name;
  return message.type === 'AppendEntriesRequest' && message.entries.count === 0 ? 'heartbeat' : message.type;
}
