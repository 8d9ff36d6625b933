import { hasJustAutoPaused, takeWindowSyncLead } from '#page/api/scene.ts';
import {
  type AppState,
  appStore,
  currentTimeline,
  hasStops,
  isPresentationMode,
  isProjectorWindow,
  notifyFeaturesChanged,
  schedulePause,
} from '#page/api/state.ts';
import { onPageEnd, pageState, setPageTimeout } from '#scheduler/page-lifetime.ts';
import { compareCursors } from '#timeline/stop-finder.ts';
import { getRoundPosition } from '../model/decisions.ts';
import { getClassTexts } from '../texts/index.ts';
import { type ClassroomState, classFeatureHooks, classroomStore, updateClassroomState } from './class-store.ts';
import {
  applyGroupDecisions,
  getDecisionPollId,
  getDisplayedVerdicts,
  getGroupDecisionHeadline,
  getPendingDecisions,
  getUpcomingDecisions,
  isClassPlayingServers,
} from './group-decisions.ts';
import { getCurrentPoll, stepPoll } from './questions.ts';
import { syncWithClassServer } from './server-sync.ts';

/**
 * Drives a class during a lecture. Arrow keys are handled by whichever window receives them. Timers, server requests
 * and changes to the run are handled only by the window that started the class, never by the projector window.
 */

const SYNC_INTERVAL_MS = 1_000;
/** Changes made within this time are sent to the server in one request. */
const SYNC_BATCH_DELAY_MS = 60;
const DECISION_TIMEOUT_MS = 20_000;
/**
 * If the time runs out and all groups agree with Raft, the result is displayed for this long before playback resumes.
 */
const AUTO_RESUME_DELAY_MS = 4_000;

function handleArrowKey(direction: 1 | -1): boolean {
  const state = appStore.getState();
  const classState = classroomStore.getState();
  if (classState.isCodeLarge && isPresentationMode(state)) {
    updateClassroomState({ isCodeLarge: false });
    return true;
  }

  const poll = getCurrentPoll(state, classState);
  if (poll?.stage === 'asked') return stepPoll(state, classState, poll, direction);

  if (direction === -1 || !isClassPlayingServers(state, classState)) return false;
  if (getPendingDecisions(state, classState).length > 0) {
    if (classState.deciding !== null && !hasJustAutoPaused())
      updateClassroomState({ deciding: { ...classState.deciding, isOver: true } });
    return true;
  }

  if (hasStops(state)) return false;
  // In a scenario without stops, the arrow key would otherwise step event by event and skip the decisions.
  state.play();
  return true;
}

function getClassHeadline(state: AppState): ReturnType<typeof getGroupDecisionHeadline> {
  const poll = getCurrentPoll(state, classroomStore.getState());
  if (poll === null) return getGroupDecisionHeadline(state, classroomStore.getState());
  const { secondRound, talk } = getClassTexts(state.language).theClass;
  return poll.isOpen && poll.round === 2 ? { tag: secondRound, below: talk } : null;
}

/** Makes playback stop at the next round of decisions or at the next invariant violation, whichever comes first. */
function stopAtNextRound(state: AppState): void {
  if (!state.playing || !isClassPlayingServers(state, classroomStore.getState())) return;
  const round = getRoundPosition(getUpcomingDecisions(state, classroomStore.getState()));
  // The round's result has already told of a second vote. What comes of it is the next violation.
  const broken = currentTimeline(state).violations.find(
    ({ step, invariant }) => step > state.cursor.step && invariant !== 'termsAndVotes',
  );
  const [first] = [state.playUntil, broken, round].flatMap((position) => position ?? []).sort(compareCursors);
  if (first !== undefined && first !== state.playUntil) schedulePause(first);
}

interface ControllerState {
  isSettling: boolean;
  isRunning: boolean;
}

const controller = pageState<ControllerState>(() => ({ isSettling: false, isRunning: false }));

/** Starts a round of decisions when the run reaches it, and ends the round when it is over or has timed out. */
async function updateDecisionRound(): Promise<void> {
  const state = appStore.getState();
  const classState = classroomStore.getState();
  if (controller().isSettling || appStore.getState().overlay.frozen) return;
  // If the lecturer has rewound to before the last round of decisions, discard its result so that the groups decide
  // again.
  if (classState.decided !== null && compareCursors(state.cursor, classState.decided.at) < 0)
    updateClassroomState({ decided: null });
  const round = getPendingDecisions(state, classState);
  const { deciding } = classState;
  const poll = getDecisionPollId(classState, round);
  if (round.length === 0) {
    if (deciding !== null) updateClassroomState({ deciding: null });
  } else if (deciding?.poll !== poll) {
    const endsAtMs = classState.key === null ? null : Date.now() + DECISION_TIMEOUT_MS;
    if (endsAtMs !== null) setPageTimeout(() => void updateDecisionRound(), DECISION_TIMEOUT_MS + 1);
    updateClassroomState({ deciding: { poll, endsAtMs, isOver: false, hands: {} } });
  } else if (deciding.isOver || (deciding.endsAtMs ?? Infinity) <= Date.now()) await endRound(deciding);
}

async function endRound(deciding: NonNullable<ClassroomState['deciding']>): Promise<void> {
  controller().isSettling = true;
  updateClassroomState({ deciding: { ...deciding, isOver: true } });
  // This sync closes the poll and fetches the last answers.
  await syncWithClassServer().finally(() => {
    controller().isSettling = false;
  });
  const round = getPendingDecisions(appStore.getState(), classroomStore.getState());
  if (getDecisionPollId(classroomStore.getState(), round) !== deciding.poll) return;
  applyGroupDecisions(classroomStore.getState(), round);
  const { decided } = classroomStore.getState();
  if (deciding.isOver || decided?.verdicts.some(({ answer, raft }) => answer !== raft) !== false) return;
  setPageTimeout(() => {
    if (getDisplayedVerdicts(appStore.getState(), classroomStore.getState()) !== decided) return;
    takeWindowSyncLead();
    appStore.getState().play();
  }, AUTO_RESUME_DELAY_MS);
}

/** Starts syncing and handling input for the class, until the class ends. Does nothing if already started. */
export function startClassController(): void {
  if (controller().isRunning) return;
  controller().isRunning = true;
  classFeatureHooks.hooks = { onArrowKey: handleArrowKey, headline: getClassHeadline };
  notifyFeaturesChanged();

  const isOwner = !isProjectorWindow(appStore.getState());
  let isSyncScheduled = false;
  const scheduleSync = (): void => {
    if (!isOwner || isSyncScheduled) return;
    isSyncScheduled = true;
    setPageTimeout(() => {
      void updateDecisionRound()
        .then(syncWithClassServer)
        .finally(() => {
          isSyncScheduled = false;
        });
    }, SYNC_BATCH_DELAY_MS);
  };

  const syncTimer = setInterval(scheduleSync, SYNC_INTERVAL_MS);
  const stopWatchingRun = appStore.subscribe((state, before) => {
    const isAnotherRun = state.source !== before.source && state.branches.length === 1 && state.cursor.step === 0;
    if (isOwner && isAnotherRun) updateClassroomState({ playsServers: null, decided: null });
    stopAtNextRound(state);
    if (isOwner && !state.playing) void updateDecisionRound();
    if (!state.playing || !before.playing) scheduleSync();
  });
  const stopWatchingClass = classroomStore.subscribe((classState, before) => {
    const hasChanged = (...keys: readonly (keyof ClassroomState)[]): boolean =>
      keys.some((key) => classState[key] !== before[key]);
    if (classState.salt === null) stop();
    if (hasChanged('salt', 'progress', 'decided', 'playsServers')) notifyFeaturesChanged();
    if (hasChanged('key', 'progress', 'deciding', 'isDoorOpen', 'playsServers')) scheduleSync();
    if (isOwner && hasChanged('deciding') && classState.deciding?.isOver === true) void updateDecisionRound();
  });
  const stop = onPageEnd(() => {
    clearInterval(syncTimer);
    stopWatchingRun();
    stopWatchingClass();
    classFeatureHooks.hooks = {};
    controller().isRunning = false;
  });

  scheduleSync();
}
