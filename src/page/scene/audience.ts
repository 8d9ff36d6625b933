import { compareCursors } from '#timeline/stop-finder.ts';
import { getStorageKey } from '../store/persisted.ts';
import { followOtherWindow } from '../store/scene/scene-actions.ts';
import { loadSessionDependencies, restoreSession, type SerializedSession, serializeSession } from '../store/session.ts';
import { appStore, currentTimeline, isAudienceWindow, seekToCursor } from '../store/store.ts';
import type { AppState } from '../store/types.ts';
import { updateOverlay } from '../store/view/presentation-overlay.ts';
import type { OverlayState } from '../store/view/view-types.ts';

/**
 * Syncs the speaker's window and the audience's window within one browser, without a server. The window used last
 * broadcasts its state on every change. The other simulates the same run itself, so no images are sent.
 */
const CHANNEL = getStorageKey('audience');

interface ShowMessage extends Pick<AppState, 'playing' | 'speed' | 'hasStepped' | 'playUntil' | 'glide'> {
  readonly kind: 'show';
  readonly session: SerializedSession;
  readonly display: OverlayState;
  /** When the sender was last used, by the clock that both windows share. */
  readonly usedAtMs: number;
}

type SyncMessage = ShowMessage | { readonly kind: 'hello' | 'frozen' };

/** Changes within this many wall-clock milliseconds are sent as one message. */
const BATCH_DELAY_MS = 40;

const TAKE_LEAD_EVENT = 'raftlight-lead';

/** Opens the window for the projector. Returns false if the browser blocks it, as it does without a click. */
export function openAudienceWindow(): boolean {
  const url = `${location.href.replace(/#.*$/, '')}#/scene/first-election?m=stage&p=follow`;
  return window.open(url, 'raftlight-room', 'popup') !== null;
}

/** Makes the other window follow this one. Call before changing the run without a click or key press. */
export function takeWindowSyncLead(): void {
  dispatchEvent(new Event(TAKE_LEAD_EVENT));
}

/**
 * Keeps this window in sync with the other one, except while the audience's view is frozen. Returns a cleanup function.
 */
export function syncPresentationWindows(): () => void {
  const channel = new BroadcastChannel(CHANNEL);
  const send = (message: SyncMessage): void => channel.postMessage(message);
  const isSpeaker = !isAudienceWindow(appStore.getState());
  let leads = isSpeaker;
  let usedAtMs = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;

  const broadcast = (): void => {
    timer = undefined;
    if (!leads) return;
    const { playing, speed, hasStepped, playUntil, glide } = appStore.getState();
    const session = serializeSession(appStore.getState(), appStore.playhead.position());
    const shown = appStore.getState().overlay;
    send(
      shown.frozen
        ? { kind: 'frozen' }
        : { kind: 'show', session, playing, speed, hasStepped, playUntil, glide, display: shown, usedAtMs },
    );
  };
  const scheduleBroadcast = (): void => {
    timer ??= setTimeout(broadcast, BATCH_DELAY_MS);
  };

  // Until it receives its first message, the audience window shows an unrelated scene, which it must not broadcast to
  // the speaker's window.
  let isSynced = isSpeaker;
  const lead = (): void => {
    leads = isSpeaker || (isSynced && !appStore.getState().overlay.frozen);
    if (leads) usedAtMs = Date.now();
  };
  channel.onmessage = ({ data }: MessageEvent<SyncMessage>) => {
    // This message was on its way when the user turned to this window, and would undo their input.
    if (data.kind === 'show' && leads && data.usedAtMs < usedAtMs) {
      scheduleBroadcast();
      return;
    }

    leads = isSpeaker && data.kind === 'hello';
    if (leads) scheduleBroadcast();
    if (data.kind === 'frozen') updateOverlay({ frozen: true });
    if (data.kind !== 'show') return;
    isSynced = true;
    void loadSessionDependencies(data.session).then(() => show(data));
  };

  const listening = new AbortController();
  for (const type of ['pointerdown', 'click', 'keydown', TAKE_LEAD_EVENT])
    addEventListener(type, lead, { capture: true, signal: listening.signal });
  // Both windows play the run independently, so the progress of playback is not broadcast.
  const unsubscribe = appStore.subscribe((state, before) => {
    const isSame =
      state.speed === before.speed && state.branches === before.branches && state.overlay === before.overlay;
    if (!state.playing || !before.playing || !isSame) scheduleBroadcast();
  });

  if (isSpeaker) scheduleBroadcast();
  else send({ kind: 'hello' });
  return () => {
    unsubscribe();
    listening.abort();
    clearTimeout(timer);
    channel.close();
  };
}

/** Returns a string that identifies a session's run. */
function getRunKey({ scenario, branches, branchId, besideId }: SerializedSession): string {
  return JSON.stringify([scenario, branches.map(({ id, actions }) => [id, actions]), branchId, besideId]);
}

function show({ session, playing, speed, hasStepped, playUntil, glide, display: shown }: ShowMessage): void {
  const { cursor, guesses = {}, told: dismissedStop = null, chosenLine = null } = session;
  const own = appStore.getState();
  if (getRunKey(session) !== getRunKey(serializeSession(own, cursor))) {
    const restored = restoreSession(session);
    if (restored === null) return;
    const { list } = restored.view;
    const view = { ...own.view, ...(list !== undefined && { list }) };
    own.openSession({ ...restored, firstVisit: false, view, notes: isAudienceWindow(own) ? [] : own.notes });
  }
  currentTimeline(appStore.getState()).extendTo({ steps: Math.max(cursor.step, glide?.from.step ?? 0) });

  // Several messages can arrive while one step is played, and only the first starts it here.
  const isSameStep = glide !== null && compareCursors(appStore.getState().cursor, cursor) === 0;
  appStore.playhead.withoutFrames(() => {
    if (!isSameStep) seekToCursor(cursor);
    followOtherWindow({ guesses, dismissedStop, chosenLine, speed, hasStepped, playing, playUntil, overlay: shown });
    if (glide !== null && !isSameStep) appStore.playhead.glideFrom(glide.from);
  });
}
