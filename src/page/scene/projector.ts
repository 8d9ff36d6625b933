import { omit } from '#base/omit.ts';
import { compareCursors } from '#timeline/stop-finder.ts';
import { type FieldName, listFields, pickFields } from '../store/fields.ts';
import { getStorageKey } from '../store/persisted.ts';
import { EMPTY_PLACE, inCurrentMode } from '../store/place.ts';
import { followOtherWindow } from '../store/scene/scene-actions.ts';
import { currentTimeline, isProjectorWindow } from '../store/selectors.ts';
import { appStore, capturePlace, changePlace, seekToCursor } from '../store/store.ts';
import {
  loadPlaceDependencies,
  restorePlace,
  restorePlaceInRun,
  type StoredPlace,
  serializePlace,
} from '../store/stored-place.ts';
import type { AppState, Place } from '../store/types.ts';
import { updateOverlay } from '../store/view/presentation-overlay.ts';
import { prepareSlide } from './playlist.ts';

/**
 * Syncs the speaker's window and the projector window within one browser, without a server. The window used last
 * broadcasts its state on every change. The other simulates the same run itself, so no images are sent.
 */
const CHANNEL = getStorageKey('audience');

const SHARED_PLACE_FIELDS = listFields(['document', 'view'], 'projector');
const SHARED_PLAYBACK_FIELDS = listFields(['transient'], 'projector');

interface ShowMessage {
  readonly kind: 'show';
  readonly place: StoredPlace;
  readonly playback: Pick<AppState, FieldName<'transient', 'projector'>>;
  /** When the sender was last used, by the clock that both windows share. */
  readonly usedAtMs: number;
}

type SyncMessage = ShowMessage | { readonly kind: 'hello' | 'frozen' };

/** Changes within this many wall-clock milliseconds are sent as one message. */
const BATCH_DELAY_MS = 40;

const TAKE_LEAD_EVENT = 'raftlight-lead';

/** Opens the window for the projector. Returns false if the browser blocks it, as it does without a click. */
export function openProjectorWindow(): boolean {
  const url = `${location.href.replace(/#.*$/, '')}#/scene/first-election?m=stage&p=follow`;
  return window.open(url, 'raftlight-room', 'popup') !== null;
}

/** Makes the other window follow this one. Call before changing the run without a click or key press. */
export function takeWindowSyncLead(): void {
  dispatchEvent(new Event(TAKE_LEAD_EVENT));
}

/** Keeps this window in sync with the other one, except while the projector is frozen. Returns a cleanup function. */
export function syncPresentationWindows(): () => void {
  const channel = new BroadcastChannel(CHANNEL);
  const send = (message: SyncMessage): void => channel.postMessage(message);
  const isSpeaker = !isProjectorWindow(appStore.getState());
  let leads = isSpeaker;
  let usedAtMs = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;

  const broadcast = (): void => {
    timer = undefined;
    if (!leads) return;
    const playback = pickFields(appStore.getState(), SHARED_PLAYBACK_FIELDS);
    if (playback.overlay.frozen) return send({ kind: 'frozen' });

    const place = serializePlace(withSharedFields(EMPTY_PLACE, capturePlace()));
    send({ kind: 'show', place, playback, usedAtMs });
  };
  const scheduleBroadcast = (): void => {
    timer ??= setTimeout(broadcast, BATCH_DELAY_MS);
  };

  // Until it receives its first message, the projector shows an unrelated scene, which it must not broadcast to
  // the speaker's window.
  let isSynced = isSpeaker;
  let latest: ShowMessage | undefined;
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
    latest = data;
    // Each message has the whole state, so one that has been overtaken is not needed.
    void prepare(data.place).then(() => latest === data && show(data));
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

async function prepare(place: StoredPlace): Promise<void> {
  await loadPlaceDependencies(place);
  if (place.source?.kind === 'slide') await prepareSlide(place.source.slide);
}

function withSharedFields(place: Place, shared: Place): Place {
  return { ...place, ...pickFields(shared, SHARED_PLACE_FIELDS) };
}

function show({ place: stored, playback: { glide, ...playback } }: ShowMessage): void {
  const own = capturePlace();
  const inOpenRun = restorePlaceInRun(stored, own);
  const received = inOpenRun ?? restorePlace(stored);
  if (received === null) return;

  const place = inCurrentMode(withSharedFields(received.runId === own.runId ? own : EMPTY_PLACE, received), own);
  if (inOpenRun === null) changePlace({ place, cause: 'sync', history: 'skip' });

  const { cursor } = place;
  currentTimeline(appStore.getState()).extendTo({ steps: Math.max(cursor.step, glide?.from.step ?? 0) });

  // Several messages can arrive while one step is played, and only the first starts it here.
  const isSameStep = glide !== null && compareCursors(appStore.getState().cursor, cursor) === 0;
  appStore.playhead.withoutFrames(() => {
    if (!isSameStep) seekToCursor(cursor);
    followOtherWindow({ ...omit(pickFields(place, SHARED_PLACE_FIELDS), 'cursor', 'linkOptions'), ...playback });
    if (glide !== null && !isSameStep) appStore.playhead.glideFrom(glide.from);
  });
}
