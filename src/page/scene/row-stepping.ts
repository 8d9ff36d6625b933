import { getLeadershipStatus } from '#analysis/preconditions/stall.ts';
import { US_PER_SECOND } from '#base/time.ts';
import { isClient } from '#engine/simulation/types.ts';
import { messagesInFlight, toMessageRef } from '#engine/simulation/world.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import { pageState } from '#scheduler/page-lifetime.ts';
import { getMainStep } from '#story/facts/row-facts.ts';
import { findAdjacentRowStep } from '#story/navigation.ts';
import { BLOCK_STEPS, getLastStep, listStoryRows } from '#story/rows.ts';
import { simulateAhead } from '#timeline/playback/look-ahead.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { getCurrentRun, listLineage } from '../store/current-run.ts';
import { getWorldAtCursor } from '../store/hooks.ts';
import { currentTimeline } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';
import type { AppState, RunCursor } from '../store/types.ts';
import { playNextEvent, playStep } from './played-step.ts';
import { countUnchangedSteps } from './what-if-changes.ts';
import { findHeldMessage, findLatestArrivalUs, findNextArrival } from './withheld-messages.ts';

interface ForwardMove {
  readonly timeline: Timeline;
  readonly from: RunCursor;
  readonly toStep: number;
}

/**
 * The latest unbroken series of forward moves, which backward moves retrace. The rows alone would not do: where none is
 * in sight a move takes one event, and from any other moment the way back has to skip those heartbeats.
 */
const forwardMoves = pageState((): ForwardMove[] => []);

/** Returns the series of forward moves that has led to the cursor, and forgets any other. */
function getMovesToCursor(): ForwardMove[] {
  const state = appStore.getState();
  const moves = forwardMoves();
  const last = moves.at(-1);
  if (last?.timeline !== currentTimeline(state) || last.toStep !== state.cursor.step) moves.length = 0;
  return moves;
}

/** Goes to a later step, or to the next event if that is null. */
function moveForward(step: number | null): void {
  const from = appStore.playhead.settle();
  const timeline = currentTimeline(appStore.getState());
  const moves = getMovesToCursor();

  if (step === null) playNextEvent();
  else playStep(() => appStore.getState().openAt(step, 0));

  // A distant step is reached in time slices, so the cursor may not be there yet.
  const toStep = step ?? appStore.getState().cursor.step;
  if (toStep > from.step) moves.push({ timeline, from, toStep });
}

/** Goes to the next or previous row of the story. Without one, it goes on by events or back to the start. */
export function goToAdjacentRow(direction: 1 | -1): void {
  const { step } = appStore.playhead.settle();
  const state = appStore.getState();
  const timeline = currentTimeline(state);
  if (direction === 1) return moveForward(findAdjacentRowStep(timeline, step, 1));

  const undone = getMovesToCursor().pop()?.from;
  if (undone === undefined) playStep(() => state.openAt(findAdjacentRowStep(timeline, step, -1) ?? 0, 0));
  else playStep(() => state.openAt(undone.step, undone.atUs - timeline.index.atUs(undone.step)));
}

/**
 * The shortest duration of a what-if, which is enough for a few elections. Without an end, a cluster without a majority
 * would go on for ever.
 */
const MIN_WHAT_IF_US = US_PER_SECOND;
const WHAT_IF_TIMEOUTS = 3;
/** An election that can be won is given this many times as long. */
const ELECTION_FACTOR = 3;

/** Goes to a what-if's next row, and after the last one to its outcome. Returns false from there. */
export function advanceWhatIf(): boolean {
  appStore.playhead.settle();
  const next = findNextWhatIfStep(appStore.getState());
  if (next === null) return deliverHeldMessage();

  moveForward(next);
  return true;
}

/** Goes to a what-if's previous row. Returns false where that lies before the moment at which its original was left. */
export function rewindWhatIf(): boolean {
  const { step } = appStore.playhead.settle();
  const state = appStore.getState();
  const { original } = getCurrentRun(state);
  const timeline = currentTimeline(state);
  const rowStep = findAdjacentRowStep(timeline, step, -1) ?? 0;
  const target = getMovesToCursor().at(-1)?.from ?? { step: rowStep, atUs: timeline.index.atUs(rowStep) };

  // A detour has a past of its own.
  const isDetour = listLineage(state).some((branch) => branch.isDetour);
  const isBeforeFork =
    original !== null && (target.step <= countUnchangedSteps(state, original) || target.atUs < original.cursor.atUs);
  if (isDetour ? step === 0 : isBeforeFork) return false;

  goToAdjacentRow(-1);
  return true;
}

/** Null if no row follows soon after the user's latest change, and no arrival. Leaves the run as it is. */
export function findNextWhatIfStep(state: AppState): number | null {
  const { step } = state.cursor;
  const timeline = currentTimeline(state);
  const arrival = findNextArrival(state);
  const endUs = Math.max(getEndUs(state), arrival?.atUs ?? 0);

  // A small protocol has no story, so each of its events is a row.
  const hasStory = !isSmallProtocol(state.scenario);
  // The search for a row looks only a little ahead, and a withheld message is away for longer.
  const isWaiting = arrival !== null || findHeldMessage(state) !== undefined;
  const searched = isWaiting ? simulateAhead(timeline, endUs).run : timeline;
  const next = hasStory ? findAdjacentRowStep(searched, step, 1) : step + 1;
  const run = next !== null && next > timeline.steps ? simulateAhead(timeline, endUs).run : timeline;
  if (next !== null && next <= run.steps && run.index.atUs(next) <= endUs) return Math.min(next, arrival?.step ?? next);
  if (arrival !== null) return arrival.step;

  const outcomeStep = hasStory && !isWaiting ? findOutcomeStep(state) : step;
  return outcomeStep > step ? outcomeStep : null;
}

/** Whether the cursor is at the what-if's last moment. */
export function isAtWhatIfOutcome(state: AppState): boolean {
  return findNextWhatIfStep(state) === null && findHeldMessage(state) === undefined;
}

/** Lets the what-if's time run out, and then delivers a message that the user has held. Returns false without one. */
function deliverHeldMessage(): boolean {
  const state = appStore.getState();
  const timeline = currentTimeline(state);
  if (findHeldMessage(state) === undefined) return false;

  timeline.extendTo({ atUs: getEndUs(state), maxSteps: 2 * BLOCK_STEPS });
  state.seekStep(timeline.steps);

  // A crash may have lost it meanwhile.
  const held = findHeldMessage(appStore.getState());
  if (held !== undefined) state.applyActions({ do: 'deliver', message: toMessageRef(held) });
  return true;
}

/** Whether the cursor is at the user's change or at a row, which then needs telling. */
export function isAtWhatIfRow(state: AppState): boolean {
  const { step } = state.cursor;
  const timeline = currentTimeline(state);
  const isRow = listStoryRows(timeline, step, step).some((row) => getMainStep(row, timeline).step === step);
  return isRow || getLatestChange(state).step === step;
}

/**
 * Returns the step at which a what-if's outcome is told. The outcome has a moment of its own, once the rows up to the
 * cursor have run their course, such as a read's round.
 */
function findOutcomeStep(state: AppState): number {
  const { step } = state.cursor;
  const timeline = currentTimeline(state);
  const endUs = getEndUs(state);
  if (timeline.index.atUs(step) > endUs) return step;

  const changeStep = getLatestChange(state).step;
  const { run, lastStep } = simulateAhead(timeline, timeline.index.atUs(step) + timeline.spec.electionTimeout.highUs);
  const ends = listStoryRows(run, Math.max(changeStep, step - BLOCK_STEPS), Math.min(lastStep, step + BLOCK_STEPS))
    .map((row) => ({ main: getMainStep(row, run).step, last: getLastStep(row).step }))
    .filter(({ main }) => main <= step)
    .map(({ main, last }) => Math.max(main + 1, last));

  // A request that a frozen server only queues has no row.
  const arrivals = messagesInFlight(timeline.worldAt(changeStep))
    .filter(({ from, sentStep, held }) => isClient(from) && sentStep === changeStep && !held)
    .map(({ arriveAtUs }) => run.index.stepAt(arriveAtUs));
  return Math.min(lastStep, Math.max(changeStep + 1, ...ends, ...arrivals));
}

function getEndUs(state: AppState): number {
  const { spec } = currentTimeline(state);
  const durationUs = Math.max(MIN_WHAT_IF_US, WHAT_IF_TIMEOUTS * spec.electionTimeout.highUs);
  const status = isSmallProtocol(spec) ? null : getLeadershipStatus(spec, getWorldAtCursor(state));
  const isElectionOpen = status?.leaders.length === 0 && status.cause === null;

  // A client retries only after its timeout.
  const { appliedActions } = currentTimeline(state);
  const isReplyDropped = appliedActions.some(({ action }) => action.do === 'drop' && isClient(action.message.to));
  const waitUs = isReplyDropped && spec.raft.clientRetries > 0 ? spec.clientTimeoutUs : 0;
  const changeUs = Math.max(getLatestChange(state).atUs, findLatestArrivalUs(state));
  return changeUs + waitUs + (isElectionOpen ? ELECTION_FACTOR : 1) * durationUs;
}

/** Returns the moment of the latest action that does not repeat, or that at which the original was left. */
function getLatestChange(state: AppState): RunCursor {
  const { step } = state.cursor;
  const timeline = currentTimeline(state);
  const single = timeline.actionsUntil(step).filter(({ place }) => !('repeat' in place));
  const actions = new Set(single.map(({ action }) => action));

  const latest = timeline.appliedActions.findLast((applied) => applied.step <= step && actions.has(applied.action));
  const actedUs = timeline.index.atUs(latest?.step ?? 0);
  const leftUs = getCurrentRun(state).original?.cursor.atUs ?? 0;
  return leftUs > actedUs
    ? { step: Math.min(step, timeline.index.stepAt(leftUs)), atUs: leftUs }
    : { step: latest?.step ?? 0, atUs: actedUs };
}
