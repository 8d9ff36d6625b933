import { isAudienceWindow, takeWindowSyncLead } from '../../../page/state/audience.ts';
import { appStore } from '../../../page/state/hooks.ts';
import { overlayStore } from '../../../page/state/presentation-overlay.ts';
import { hasJustAutoPaused } from '../../../page/state/presenting.ts';
import { compareCursors } from '../../../page/state/quiz.ts';
import { currentTimeline, isPresentationMode } from '../../../page/state/store.ts';
import { notifyToolsChanged } from '../../../page/state/tool.ts';
import type { AppState } from '../../../page/state/types.ts';
import { getMessages } from '../../../texts/index.ts';
import { getRoundPosition } from '../model/decisions.ts';
import { type ClassroomState, classroomStore, classToolHooks, updateClassroomState } from './class-store.ts';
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
 * Leads the class through a lecture. Arrows act in whichever window gets them. The clock, the server and changes to the
 * run belong to the window that opened the class, never to the room's second window.
 */

const SYNC_INTERVAL_MS = 1_000;
/** Changes that come at once reach the server together. */
const SYNC_BATCH_DELAY_MS = 60;
const DECISION_TIMEOUT_MS = 20_000;
/** When the time is up and all groups did as Raft does, the room has so long to read that before the run goes on. */
const AUTO_RESUME_DELAY_MS = 4_000;

function handleArrowKey(direction: 1 | -1): boolean {
  const [state, classState] = [appStore.getState(), classroomStore.getState()];
  if (classState.isCodeLarge && isPresentationMode(state)) {
    updateClassroomState({ isCodeLarge: false });
    return true;
  }
  const poll = getCurrentPoll(state, classState);
  if (poll?.stage === 'asked') return stepPoll(state, classState, poll, direction);
  if (direction === -1 || !isClassPlayingServers(state, classState)) return false;
  if (getPendingDecisions(state, classState).length > 0) {
    if (classState.deciding !== null && !hasJustAutoPaused(appStore))
      updateClassroomState({ deciding: { ...classState.deciding, isOver: true } });
    return true;
  }
  if (state.scenario.beats !== undefined) return false;
  // Without stops the arrow would go from event to event, and past the decisions.
  state.play();
  return true;
}

function getClassHeadline(state: AppState): ReturnType<typeof getGroupDecisionHeadline> {
  const poll = getCurrentPoll(state, classroomStore.getState());
  if (poll === null) return getGroupDecisionHeadline(state, classroomStore.getState());
  const { secondRound, talk } = getMessages(state.language).theClass;
  return poll.isOpen && poll.round === 2 ? { tag: secondRound, below: talk } : null;
}

/** A run that plays stops where the groups have to decide next, or where they have broken a safety rule. */
function stopAtNextRound(state: AppState): void {
  if (!state.playing || !isClassPlayingServers(state, classroomStore.getState())) return;
  const round = getRoundPosition(getUpcomingDecisions(state, classroomStore.getState()));
  const broken = currentTimeline(state).violations.find(({ step }) => step > state.cursor.step);
  const [first] = [state.playUntil, broken, round].flatMap((position) => position ?? []).sort(compareCursors);
  if (first !== undefined && first !== state.playUntil)
    appStore.setState({ playUntil: { step: first.step, atUs: first.atUs } });
}

let isSettling = false;

/** Opens a round of decisions when the run has reached it, and ends it when it is over. */
async function updateDecisionRound(): Promise<void> {
  const [state, classState] = [appStore.getState(), classroomStore.getState()];
  if (isSettling || overlayStore.getState().frozen) return;
  // The lecturer has gone back, so the groups decide again.
  if (classState.decided !== null && compareCursors(state.cursor, classState.decided.at) < 0)
    updateClassroomState({ decided: null });
  const round = getPendingDecisions(state, classState);
  const { deciding } = classState;
  const poll = getDecisionPollId(classState, round);
  if (round.length === 0) {
    if (deciding !== null) updateClassroomState({ deciding: null });
  } else if (deciding?.poll !== poll) {
    const endsAtMs = classState.key === null ? null : Date.now() + DECISION_TIMEOUT_MS;
    if (endsAtMs !== null) setTimeout(() => void updateDecisionRound(), DECISION_TIMEOUT_MS + 1);
    updateClassroomState({ deciding: { poll, endsAtMs, isOver: false, hands: {} } });
  } else if (deciding.isOver || (deciding.endsAtMs ?? Infinity) <= Date.now()) await endRound(deciding);
}

async function endRound(deciding: NonNullable<ClassroomState['deciding']>): Promise<void> {
  isSettling = true;
  updateClassroomState({ deciding: { ...deciding, isOver: true } });
  // This closes the poll, and brings the answers of its last second.
  await syncWithClassServer().finally(() => {
    isSettling = false;
  });
  const round = getPendingDecisions(appStore.getState(), classroomStore.getState());
  if (getDecisionPollId(classroomStore.getState(), round) !== deciding.poll) return;
  applyGroupDecisions(classroomStore.getState(), round);
  const { decided } = classroomStore.getState();
  if (deciding.isOver || decided?.verdicts.some(({ answer, raft }) => answer !== raft) !== false) return;
  setTimeout(() => {
    if (getDisplayedVerdicts(appStore.getState(), classroomStore.getState()) !== decided) return;
    takeWindowSyncLead();
    appStore.getState().play();
  }, AUTO_RESUME_DELAY_MS);
}

let isControllerRunning = false;

/** From now until the class ends. */
export function startClassController(): void {
  if (isControllerRunning) return;
  isControllerRunning = true;
  classToolHooks.hooks = { onArrowKey: handleArrowKey, headline: getClassHeadline };
  notifyToolsChanged();
  const isOwner = !isAudienceWindow(appStore.getState());
  let isSyncScheduled = false;
  const scheduleSync = (): void => {
    if (!isOwner || isSyncScheduled) return;
    isSyncScheduled = true;
    setTimeout(() => {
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
    if (isOwner && isAnotherRun) updateClassroomState({ playsServers: null, decided: null, named: [] });
    stopAtNextRound(state);
    if (isOwner && !state.playing) void updateDecisionRound();
    if (!state.playing || !before.playing) scheduleSync();
  });
  const stopWatchingClass = classroomStore.subscribe((classState, before) => {
    const hasChanged = (...keys: readonly (keyof ClassroomState)[]): boolean =>
      keys.some((key) => classState[key] !== before[key]);
    if (classState.salt === null) {
      clearInterval(syncTimer);
      stopWatchingRun();
      stopWatchingClass();
      classToolHooks.hooks = {};
      isControllerRunning = false;
    }
    if (hasChanged('salt', 'progress', 'decided', 'playsServers')) notifyToolsChanged();
    if (hasChanged('key', 'progress', 'deciding', 'isDoorOpen', 'playsServers')) scheduleSync();
    if (isOwner && hasChanged('deciding') && classState.deciding?.isOver === true) void updateDecisionRound();
  });
  scheduleSync();
}
