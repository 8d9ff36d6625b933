import { clamp } from '#base/clamp.ts';
import type { TraceEvent } from '#engine/cluster/types.ts';
import { type SceneStop, toCursor } from '#timeline/stop-finder.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { keepIfSticky } from './change-place.ts';
import {
  EVENT_SEARCH_LIMIT,
  MAX_SYNC_SEEK_STEPS,
  STOP_SEARCH_LIMIT,
  simulateUntilFound,
} from './playback/look-ahead.ts';
import { type AppStoreApi, clampCursorToRun } from './playback/playhead.ts';
import { cursorAt, findFollowedStep, findSteppingLimit, findVisibleStep } from './playback/stepping.ts';
import { getStopFinder } from './scene/scene-stops.ts';
import { currentTimeline, getShellTexts } from './selectors.ts';
import type { AppActions, RunCursor } from './types.ts';
import type { Selection } from './view/view-types.ts';

/** The actions that move the cursor within a run. */

export function createNavigationActions(store: AppStoreApi) {
  const timeline = (): Timeline => currentTimeline(store.getState());
  const moveTo = (cursor: RunCursor, hasStepped = false): void => {
    store.playhead.settle();
    store.setState((state) => ({
      cursor,
      hasStepped,
      playing: false,
      notice: keepIfSticky(state.notice),
      revision: state.revision + 1,
    }));
  };

  const seekStep = (step: number): void => {
    if (step === Number.MAX_SAFE_INTEGER) moveTo(cursorAt(timeline(), timeline().steps));
    else if (step > timeline().steps + MAX_SYNC_SEEK_STEPS) {
      store.playhead.playTo({ step, atUs: 0 });
      store.setState({ hasStepped: true });
    } else {
      timeline().extendTo({ steps: step });
      moveTo(cursorAt(timeline(), step), true);
    }
  };

  const notify = (text: string | null): void =>
    store.setState({ playing: false, notice: text === null ? null : { kind: 'info', text } });

  return {
    stopProgress: () => store.playhead.stopTask(),
    play: () => {
      store.playhead.settle();
      store.setState({ playing: true, hasStepped: false, notice: null, playUntil: null, isReplaying: false });
    },
    pause: () => {
      const cursor = store.playhead.settle();
      const state = store.getState();
      if (state.playing || state.cursor !== cursor) store.setState({ playing: false, cursor });
    },
    setSpeed: (speed) => store.setState({ speed: speed === null ? null : clamp(speed, 0.001, 1) }),
    stepForward: () => {
      const { step } = store.playhead.settle();
      const next = findFollowedStep(store.getState(), step + 1, 1);
      if (next === null) return notify(getShellTexts(store.getState()).noSuchEventAhead);
      if (next > findSteppingLimit(store.getState())) return notify(getShellTexts(store.getState()).scriptEnds);

      timeline().extendTo({ steps: next });
      if (timeline().steps >= next) seekStep(next);
      else notify(timeline().isFull ? null : getShellTexts(store.getState()).nothingLeft);
    },
    stepBack: () => {
      const { step } = store.playhead.settle();
      const shown = findVisibleStep(store.getState(), step, -1);
      const previous = findFollowedStep(store.getState(), Math.max(0, shown - 1), -1);
      if (previous === null) notify(getShellTexts(store.getState()).noSuchEventBefore);
      else seekStep(previous);
    },
    jump: (kinds, direction) => {
      const onDone = (found: number | null): void => {
        if (found === null)
          return notify(
            direction === 1
              ? getShellTexts(store.getState()).noSuchEventAhead
              : getShellTexts(store.getState()).noSuchEventBefore,
          );
        seekStep(found);
        const { selection, select } = store.getState();
        if (kinds.includes('violation') || !isSelectionRelevant(selection, timeline().eventsOf(found))) select(null);
      };
      const find = (lastChecked: number): number | null => timeline().nearest(lastChecked, kinds, direction);
      if (direction === 1) searchRunAhead(store, find, onDone);
      else onDone(find(store.playhead.settle().step));
    },
    setBreakpoints: (breakpoints) => store.setState({ breakpoints }),
    jumpToStop: (direction, onNone) => seekToAdjacentStop(store, direction, moveTo, onNone),
    seekStep,
    openAt: (step, offsetUs) => {
      if (step > timeline().steps + MAX_SYNC_SEEK_STEPS) {
        store.playhead.playTo({ step, atUs: 0 }, offsetUs);
        return;
      }
      timeline().extendTo({ steps: step });
      const atUs = timeline().index.atUs(Math.min(step, timeline().steps)) + offsetUs;
      moveTo(clampCursorToRun(timeline(), { step, atUs }));
    },
    seekTime: (atUs) => {
      timeline().extendTo({ atUs, maxSteps: MAX_SYNC_SEEK_STEPS });
      if (timeline().nextAtUs <= atUs && !timeline().isFull) store.playhead.playTo({ step: Infinity, atUs }, 0, atUs);
      else moveTo(clampCursorToRun(timeline(), { step: timeline().index.stepAt(atUs), atUs }));
    },
  } satisfies Partial<AppActions>;
}

/** Returns whether the selection should survive a jump to these events. A host must be involved in one of them. */
function isSelectionRelevant(selection: Selection | null, events: readonly TraceEvent[]): boolean {
  if (selection?.kind === 'server' || selection?.kind === 'client') {
    return events.some(({ server }) => server === selection.id);
  }
  return selection?.kind === 'entry' || selection?.kind === 'link';
}

/**
 * Extends the run until `find` returns a result or the limit is reached. Long searches are time-sliced and show
 * progress. `find` receives the last step that it has already checked.
 */
export function searchRunAhead<T>(
  store: AppStoreApi,
  find: (lastChecked: number) => T | null,
  onDone: (found: T | null) => void,
  searchLimit = EVENT_SEARCH_LIMIT,
): void {
  const { step } = store.playhead.settle();
  store.playhead.runTask(simulateUntilFound(currentTimeline(store.getState()), find, searchLimit, step), onDone);
}

/** Seeks to the next or previous stop of a scene, if there is one. Extends the run when searching forward. */
function seekToAdjacentStop(
  store: AppStoreApi,
  direction: 1 | -1,
  moveTo: (cursor: RunCursor) => void,
  onNone?: () => void,
): void {
  const from = store.playhead.settle();
  const stops = getStopFinder(store.getState());
  const find = (): SceneStop | null => stops.nearest(from, direction);
  const onDone = (stop: SceneStop | null): void => {
    if (stop === null) onNone?.();
    else moveTo(toCursor(stop));
  };
  if (direction === 1) searchRunAhead(store, find, onDone, STOP_SEARCH_LIMIT);
  else onDone(find());
}
