import type { Work } from '#base/work.ts';
import type { LinkMomentDetails } from '#scenario/links/link-screen.ts';
import { compareCursors } from '#timeline/stop-finder.ts';
import { getCurrentRun, hasStops } from '../store/current-run.ts';
import { extendTimeline } from '../store/playback/playhead.ts';
import { appStore, currentTimeline } from '../store/store.ts';
import type { AppState } from '../store/types.ts';
import { refreshViews } from '../store/view/page-actions.ts';
import { showLinkedRemarks } from '../store/view/view-actions.ts';

/** Converts between the page's state and the `moment` part of a link: how the sender's page named and framed the moment. */

/** The recipient's timeline reaches at most this many events beyond the link's moment. */
const MAX_STEPS_AHEAD = 20_000;

/** A title is true of its moment only, so no other moment's link carries it. */
export function findTitleAtCursor({ sharedMoment, branchId, cursor }: AppState): string | null {
  const isThere = sharedMoment?.branchId === branchId && compareCursors(sharedMoment.cursor, cursor) === 0;
  return isThere ? sharedMoment.title : null;
}

export function describeMoment(state: AppState, isFrame: boolean): LinkMomentDetails {
  const title = findTitleAtCursor(state);
  const named = title === null ? {} : { title };
  const { kind } = getCurrentRun(state);
  // A scene and a script have a length of their own, and a frame starts at its moment.
  if (isFrame || hasStops(state)) return named;
  if (kind === 'script') return state.scriptDraft === null ? { ...named, hasNoStops: true } : named;

  const { steps: lastStep } = currentTimeline(state);
  return lastStep > state.cursor.step ? { ...named, lastStep } : named;
}

/** Call it at the link's moment, once its notes are there. */
export function* showMoment({ title, lastStep = 0 }: LinkMomentDetails): Work<void, number> {
  const state = appStore.getState();
  const { branchId, cursor, notes } = state;
  if (title !== undefined || notes.length > 0)
    showLinkedRemarks({ sharedMoment: { title: title ?? null, branchId, cursor, isReceived: true } });

  if (lastStep <= currentTimeline(state).steps) return;
  yield* extendTimeline(currentTimeline(state), { steps: Math.min(lastStep, cursor.step + MAX_STEPS_AHEAD) });
  refreshViews();
}
