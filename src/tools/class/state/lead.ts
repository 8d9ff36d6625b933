import { isAudienceWindow, takeWindowSyncLead } from '../../../page/state/audience.ts';
import { appStore } from '../../../page/state/hooks.ts';
import { overlayStore } from '../../../page/state/presentation-overlay.ts';
import { hasJustAutoPaused } from '../../../page/state/presenting.ts';
import { compareCursors } from '../../../page/state/quiz.ts';
import { currentTimeline, isPresentationMode } from '../../../page/state/store.ts';
import { notifyToolsChanged } from '../../../page/state/tool.ts';
import type { AppState } from '../../../page/state/types.ts';
import { getMessages } from '../../../texts/index.ts';
import { placeOfRound } from '../model/decisions.ts';
import { exchange } from './phones.ts';
import { pollOf, turnPoll } from './questions.ts';
import { comingRound, openRound, playsServers, pollNameOf, serversHeadline, settle, shownVerdicts } from './servers.ts';
import { change, running, type Shared, shared } from './shared.ts';

/**
 * Leads the class through a lecture. Arrows act in whichever window gets them. The clock, the server and changes to the
 * run belong to the window that opened the class, never to the room's second window.
 */

const EXCHANGE_EVERY_MS = 1_000;
/** Changes that come at once reach the server together. */
const TOGETHER_MS = 60;
const DECIDING_MS = 20_000;
/** When the time is up and all groups did as Raft does, the room has so long to read that before the run goes on. */
const READING_MS = 4_000;

function turn(direction: 1 | -1): boolean {
  const [state, now] = [appStore.getState(), shared.getState()];
  if (now.isCodeLarge && isPresentationMode(state)) {
    change({ isCodeLarge: false });
    return true;
  }
  const poll = pollOf(state, now);
  if (poll?.stage === 'asked') return turnPoll(state, now, poll, direction);
  if (direction === -1 || !playsServers(state, now)) return false;
  if (openRound(state, now).length > 0) {
    if (now.deciding !== null && !hasJustAutoPaused(appStore)) change({ deciding: { ...now.deciding, isOver: true } });
    return true;
  }
  if (state.scenario.beats !== undefined) return false;
  // Without stops the arrow would go from event to event, and past the decisions.
  state.play();
  return true;
}

function headline(state: AppState): ReturnType<typeof serversHeadline> {
  const poll = pollOf(state, shared.getState());
  if (poll === null) return serversHeadline(state, shared.getState());
  const { secondRound, talk } = getMessages(state.language).theClass;
  return poll.isOpen && poll.round === 2 ? { tag: secondRound, below: talk } : null;
}

/** A run that plays stops where the groups have to decide next, or where they have broken a safety rule. */
function stopAtNextRound(state: AppState): void {
  if (!state.playing || !playsServers(state, shared.getState())) return;
  const round = placeOfRound(comingRound(state, shared.getState()));
  const broken = currentTimeline(state).violations.find(({ step }) => step > state.cursor.step);
  const [first] = [state.playUntil, broken, round].flatMap((place) => place ?? []).sort(compareCursors);
  if (first !== undefined && first !== state.playUntil)
    appStore.setState({ playUntil: { step: first.step, atUs: first.atUs } });
}

let isSettling = false;

/** Opens a round of decisions when the run has reached it, and ends it when it is over. */
async function keepRound(): Promise<void> {
  const [state, now] = [appStore.getState(), shared.getState()];
  if (isSettling || overlayStore.getState().frozen) return;
  // The lecturer has gone back, so the groups decide again.
  if (now.decided !== null && compareCursors(state.cursor, now.decided.at) < 0) change({ decided: null });
  const round = openRound(state, now);
  const { deciding } = now;
  const poll = pollNameOf(now, round);
  if (round.length === 0) {
    if (deciding !== null) change({ deciding: null });
  } else if (deciding?.poll !== poll) {
    const endsAtMs = now.key === null ? null : Date.now() + DECIDING_MS;
    if (endsAtMs !== null) setTimeout(() => void keepRound(), DECIDING_MS + 1);
    change({ deciding: { poll, endsAtMs, isOver: false, hands: {} } });
  } else if (deciding.isOver || (deciding.endsAtMs ?? Infinity) <= Date.now()) await endRound(deciding);
}

async function endRound(deciding: NonNullable<Shared['deciding']>): Promise<void> {
  isSettling = true;
  change({ deciding: { ...deciding, isOver: true } });
  // This closes the poll, and brings the answers of its last second.
  await exchange().finally(() => {
    isSettling = false;
  });
  const round = openRound(appStore.getState(), shared.getState());
  if (pollNameOf(shared.getState(), round) !== deciding.poll) return;
  settle(shared.getState(), round);
  const { decided } = shared.getState();
  if (deciding.isOver || decided?.verdicts.some(({ answer, raft }) => answer !== raft) !== false) return;
  setTimeout(() => {
    if (shownVerdicts(appStore.getState(), shared.getState()) !== decided) return;
    takeWindowSyncLead();
    appStore.getState().play();
  }, READING_MS);
}

let isLeading = false;

/** From now until the class ends. */
export function leadClass(): void {
  if (isLeading) return;
  isLeading = true;
  running.hooks = { onArrowKey: turn, headline };
  notifyToolsChanged();
  const isOwner = !isAudienceWindow(appStore.getState());
  let isDue = false;
  const soon = (): void => {
    if (!isOwner || isDue) return;
    isDue = true;
    setTimeout(() => {
      void keepRound()
        .then(exchange)
        .finally(() => {
          isDue = false;
        });
    }, TOGETHER_MS);
  };
  const ticking = setInterval(soon, EXCHANGE_EVERY_MS);
  const stopWatchingRun = appStore.subscribe((state, before) => {
    const isAnotherRun = state.source !== before.source && state.branches.length === 1 && state.cursor.step === 0;
    if (isOwner && isAnotherRun) change({ playsServers: null, decided: null, named: [] });
    stopAtNextRound(state);
    if (isOwner && !state.playing) void keepRound();
    if (!state.playing || !before.playing) soon();
  });
  const stopWatchingClass = shared.subscribe((now, before) => {
    const hasChanged = (...parts: readonly (keyof Shared)[]): boolean =>
      parts.some((part) => now[part] !== before[part]);
    if (now.salt === null) {
      clearInterval(ticking);
      stopWatchingRun();
      stopWatchingClass();
      running.hooks = {};
      isLeading = false;
    }
    if (hasChanged('salt', 'progress', 'decided', 'playsServers')) notifyToolsChanged();
    if (hasChanged('key', 'progress', 'deciding', 'isDoorOpen', 'playsServers')) soon();
    if (isOwner && hasChanged('deciding') && now.deciding?.isOver === true) void keepRound();
  });
  soon();
}
