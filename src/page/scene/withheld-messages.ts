import type { ClusterEnvelope } from '#engine/cluster/types.ts';
import { isSameMessage } from '#engine/simulation/choice.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { listMessageTransits } from '#timeline/history/message-transits.ts';
import { simulateAhead } from '#timeline/playback/look-ahead.ts';
import { getCurrentRun } from '../store/current-run.ts';
import { currentTimeline } from '../store/selectors.ts';
import type { AppState } from '../store/types.ts';
import { listOwnActions } from './what-if-changes.ts';

/** The messages that the user has held or delayed in a what-if. A presented what-if lasts until they have arrived. */

/** Lists those that are in flight after a step. */
function listWithheldMessages(state: AppState, step: number): ClusterEnvelope[] {
  const { original } = getCurrentRun(state);
  const timeline = currentTimeline(state);
  const isWithholding = (action: { readonly do: string }): boolean => action.do === 'hold' || action.do === 'delay';
  if (original === null || !timeline.appliedActions.some(({ action }) => isWithholding(action))) return [];

  const withheld = listOwnActions(state, original).flatMap(({ action, step: appliedStep }) =>
    isWithholding(action) && 'message' in action && appliedStep <= step ? action.message : [],
  );
  return messagesInFlight(timeline.worldAt(step)).filter((envelope) =>
    withheld.some((message) => isSameMessage(envelope, message)),
  );
}

/** Returns the oldest one that is still held at the end of the run so far. */
export function findHeldMessage(state: AppState): ClusterEnvelope | undefined {
  const held = listWithheldMessages(state, currentTimeline(state).steps).filter((envelope) => envelope.held);
  return held.sort((a, b) => a.sentStep - b.sentStep)[0];
}

/** Returns the next step in which one of them arrives or is lost, and its time. Leaves the run as it is. */
export function findNextArrival(state: AppState): { readonly step: number; readonly atUs: number } | null {
  const { step } = state.cursor;
  const withheld = listWithheldMessages(state, step);
  if (withheld.length === 0) return null;

  const timeline = currentTimeline(state);
  const dueUs = withheld.filter(({ held }) => !held).map(({ arriveAtUs }) => arriveAtUs);
  const { run, lastStep } = simulateAhead(timeline, Math.max(timeline.index.atUs(timeline.steps), ...dueUs));
  const endSteps = listMessageTransits(run, step, lastStep)
    .filter(({ envelope }) => withheld.some((message) => isSameMessage(envelope, message)))
    .flatMap(({ endStep }) => endStep ?? []);
  if (endSteps.length === 0) return null;

  const next = Math.min(...endSteps);
  return { step: next, atUs: run.index.atUs(next) };
}

/** Returns when the latest delayed one was due that is no longer in flight at the cursor, or 0. */
export function findLatestArrivalUs(state: AppState): number {
  const { step } = state.cursor;
  const timeline = currentTimeline(state);
  const delays = timeline.appliedActions.filter((applied) => applied.action.do === 'delay' && applied.step <= step);
  const dueUs = delays
    .flatMap((applied) => listWithheldMessages(state, applied.step))
    .filter(({ held, arriveAtUs }) => !held && arriveAtUs <= timeline.index.atUs(step))
    .map(({ arriveAtUs }) => arriveAtUs);
  return Math.max(0, ...dueUs);
}
