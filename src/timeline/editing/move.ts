import type { ClusterAction, ClusterEnvelope, ClusterPlacedAction } from '#engine/cluster/types.ts';
import { isSameMessage } from '#engine/simulation/choice.ts';
import { isClient } from '#engine/simulation/types.ts';
import { messagesInFlight, toMessageRef } from '#engine/simulation/world.ts';
import { findSteeringCommand } from '../steering.ts';
import type { Timeline } from '../timeline.ts';
import { type ActionReplacements, canReplayAfter, moveActionTo } from './edit.ts';

/** What the user moves by dragging a step: the actions behind it, or the message that arrives in it. */
export type Movable =
  | { readonly kind: 'actions'; readonly actions: readonly [ClusterPlacedAction, ...ClusterPlacedAction[]] }
  | { readonly kind: 'arrival'; readonly envelope: ClusterEnvelope };

/** These actions only decide when a message arrives. */
function isTimingOf(envelope: ClusterEnvelope, action: ClusterAction): boolean {
  const isTiming = ['hold', 'release', 'delay', 'deliver'].includes(action.do);
  return isTiming && 'message' in action && isSameMessage(envelope, action.message);
}

export function findReceivedAt(timeline: Timeline, step: number): ClusterEnvelope | undefined {
  const facts = timeline.eventsOf(step).map(({ fact }) => fact);
  return facts.find((fact) => fact.type === 'MessageReceived')?.envelope;
}

/**
 * Returns the actions that the user sees in a step: its own, or the command whose request arrives in it. Changes of
 * several links at one instant, such as the two directions of a cut, count as one.
 */
export function listActionsBehind(timeline: Timeline, step: number): ClusterPlacedAction[] {
  const { appliedActions, index, spec } = timeline;
  const sendStep = index.sendStep(step);
  const isRequest = sendStep !== null && isClient(index.server(sendStep) ?? 0);
  const own = appliedActions.find((applied) => applied.step === step || (isRequest && applied.step === sendStep));
  if (own === undefined || findSteeringCommand(spec, own.action) !== undefined) return [];
  const belongs = (other: typeof own): boolean =>
    other === own ||
    ('from' in own.action && other.action.do === own.action.do && index.atUs(other.step) === index.atUs(own.step));
  const actions = new Set(appliedActions.filter(belongs).map(({ action }) => action));
  return spec.actions.filter(({ action }) => actions.has(action));
}

/** Later actions refer to a server that has joined, so its start can be neither moved nor removed. */
export function isEditable({ action }: ClusterPlacedAction): boolean {
  return action.do !== 'join';
}

/** Returns what dragging a step moves, or null if nothing can be moved. */
export function findMovable(timeline: Timeline, step: number): Movable | null {
  if (!canReplayAfter(timeline, 0)) return null;
  const envelope = findReceivedAt(timeline, step);
  const [first, ...others] = listActionsBehind(timeline, step);
  if (first !== undefined && (envelope === undefined || !isTimingOf(envelope, first.action)))
    return isEditable(first) ? { kind: 'actions', actions: [first, ...others] } : null;
  return envelope === undefined ? null : { kind: 'arrival', envelope };
}

/** The arguments of `replaceActionsInRun`. */
export interface ActionChanges {
  readonly replacements: ActionReplacements;
  readonly added: readonly ClusterPlacedAction[];
}

/** Returns the changes that move something to another time. A message cannot arrive before it is sent. */
export function planMove(timeline: Timeline, movable: Movable, atUs: number): ActionChanges {
  if (movable.kind === 'actions')
    return {
      replacements: new Map(movable.actions.map((placed) => [placed, [moveActionTo(placed, atUs)]])),
      added: [],
    };
  const { envelope } = movable;
  const { sentStep, sentAtUs } = envelope;
  const message = toMessageRef(envelope);
  // One action takes the place of all earlier attempts, so repeated drags do not pile up.
  const timing = timeline.spec.actions.filter(({ action }) => isTimingOf(envelope, action));
  const sent = messagesInFlight(timeline.worldAt(sentStep)).find((other) => isSameMessage(other, message));
  const byUs = atUs - (sent ?? envelope).arriveAtUs;
  const action: ClusterPlacedAction =
    byUs > 0
      ? { place: { afterStep: sentStep }, action: { do: 'delay', message, byUs } }
      : { place: { atUs: Math.max(atUs, sentAtUs + 1) }, action: { do: 'deliver', message } };
  return { replacements: new Map(timing.map((placed) => [placed, []])), added: byUs === 0 ? [] : [action] };
}
