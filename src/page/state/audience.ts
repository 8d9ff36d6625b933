import { getStorageKey } from './persisted.ts';
import { type OverlayState, overlayStore } from './presentation-overlay.ts';
import { loadSessionDependencies, restoreSession, type SerializedSession, serializeSession } from './session.ts';
import { type App, currentTimeline, seekToCursor } from './store.ts';
import type { AppState } from './types.ts';

/**
 * The speaker's window and the one that the room sees act on one run, in one browser, without a server. The window that
 * was used last says what is on show whenever that changes. The other one plays the same run, so it needs no pictures.
 */
const CHANNEL = getStorageKey('audience');

interface ShowMessage extends Pick<AppState, 'playing' | 'speed' | 'playUntil'> {
  readonly kind: 'show';
  readonly session: SerializedSession;
  readonly display: OverlayState;
}

type SyncMessage = ShowMessage | { readonly kind: 'hello' | 'frozen' };

/** Changes that come at once are told together. In real milliseconds. */
const BATCH_DELAY_MS = 40;

/** Whether this is the second window, which a speaker has opened for the room. */
export function isAudienceWindow({ view }: AppState): boolean {
  return view.panels?.includes('follow') === true;
}

const TAKE_LEAD_EVENT = 'raftlight-lead';

/** This window is about to change the run by itself, without a click or a key. The other one is to follow. */
export function takeWindowSyncLead(): void {
  dispatchEvent(new Event(TAKE_LEAD_EVENT));
}

/** Keeps this window and the other one in step. While the room is frozen, only the speaker goes on. Returns how to stop. */
export function syncPresentationWindows(app: App): () => void {
  const channel = new BroadcastChannel(CHANNEL);
  const send = (message: SyncMessage): void => channel.postMessage(message);
  const isSpeaker = !isAudienceWindow(app.getState());
  let leads = isSpeaker;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const broadcast = (): void => {
    timer = undefined;
    if (!leads) return;
    const { playing, speed, playUntil } = app.getState();
    const session = serializeSession(app.getState(), app.playhead.position());
    const shown = overlayStore.getState();
    send(shown.frozen ? { kind: 'frozen' } : { kind: 'show', session, playing, speed, playUntil, display: shown });
  };
  const scheduleBroadcast = (): void => {
    timer ??= setTimeout(broadcast, BATCH_DELAY_MS);
  };
  // A room's window that has heard nothing yet shows another scene, and must not bring that to the speaker.
  let isSynced = isSpeaker;
  const lead = (): void => {
    leads = isSpeaker || (isSynced && !overlayStore.getState().frozen);
  };
  channel.onmessage = ({ data }: MessageEvent<SyncMessage>) => {
    leads = isSpeaker && data.kind === 'hello';
    if (leads) scheduleBroadcast();
    if (data.kind === 'frozen') overlayStore.setState({ frozen: true });
    if (data.kind !== 'show') return;
    isSynced = true;
    void loadSessionDependencies(data.session).then(() => show(app, data));
  };
  const listening = new AbortController();
  for (const type of ['pointerdown', 'click', 'keydown', TAKE_LEAD_EVENT])
    addEventListener(type, lead, { capture: true, signal: listening.signal });
  const unsubscribers = [
    // While the run plays, it plays in both windows.
    app.subscribe((state, before) => {
      if (!state.playing || !before.playing || state.speed !== before.speed || state.branches !== before.branches)
        scheduleBroadcast();
    }),
    overlayStore.subscribe(scheduleBroadcast),
  ];
  if (isSpeaker) scheduleBroadcast();
  else send({ kind: 'hello' });
  return () => {
    for (const unsubscribe of unsubscribers) unsubscribe();
    listening.abort();
    clearTimeout(timer);
    channel.close();
  };
}

/** What tells one run from another. */
function getRunKey({ scenario, branches, branchId }: SerializedSession): string {
  return JSON.stringify([scenario, branches.map(({ id, actions }) => [id, actions]), branchId]);
}

function show(app: App, { session, playing, speed, playUntil, display: shown }: ShowMessage): void {
  const { cursor, guesses = {}, told = null } = session;
  const own = app.getState();
  if (getRunKey(session) !== getRunKey(serializeSession(own, cursor))) {
    const restored = restoreSession(session);
    if (restored === null) return;
    const { list } = restored.view;
    own.openSession({ ...restored, firstVisit: false, view: { ...own.view, ...(list !== undefined && { list }) } });
  }
  currentTimeline(app.getState()).extendTo({ steps: cursor.step });
  seekToCursor(app, cursor);
  app.setState({ guesses, told, speed, playing, playUntil });
  overlayStore.setState(shown);
}
