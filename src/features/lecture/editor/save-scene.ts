import type { RunStop } from '#analysis/questions/answer.ts';
import { clamp } from '#base/clamp.ts';
import { isDeepEqual } from '#base/deep-equal.ts';
import { stateHash } from '#engine/cluster/encode.ts';
import { estimateMinutes, listScenarioStops } from '#page/scene/own-scene.ts';
import { buildPlaylistSchedule } from '#page/scene/playlist-schedule.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import type { AppState } from '#page/store/types.ts';
import { type SceneItem, withSelection } from '#scenario/library/playlist.ts';
import { MAX_ITEM_MINUTES } from '#scenario/library/playlist-schema.ts';
import { getStops, type Scenario } from '#scenario/types.ts';
import { pageState } from '#scheduler/page-lifetime.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { createId, type SavedLecture, toLecture } from '../saved-lectures.ts';
import { getLectureTexts } from '../texts/index.ts';
import { followStops, type StopChange } from './follow-stops.ts';
import { editLecture, getEditedLecture, keepEntry } from './lecture-changes.ts';
import { getEditedScenario, getOpenScenario, getSceneState } from './open-scene.ts';

/** Saves an edit of the open scene in its lecture. A scene of the library becomes a copy with the first one. */

/** The stored scenario that the open run has come from, or was last saved as. Absent for a scene of the library. */
export const synced = pageState<{ scenario?: Scenario | undefined }>(() => ({}));

/** Gives a script its stored title unless it has one, as it does only if it begins with a comment. */
export function withStoredTitle(scenario: Scenario, { own }: SceneItem): Scenario {
  const title = own?.scenario.title;
  return scenario.script === undefined || title === undefined ? scenario : { title, ...scenario };
}

function listStops(state: AppState): readonly RunStop[] {
  const { scenario } = getSceneState(state);
  return scenario.script === undefined ? getStops(scenario) : listScenarioStops(getEditedScenario(state));
}

function hashAt(timeline: Timeline, step: number): string {
  const copy = timeline.branchWithActionList(Math.min(step, timeline.steps), timeline.spec.actions);
  copy.extendTo({ steps: step });
  return stateHash(copy.worldAt(Math.min(step, copy.steps)));
}

/**
 * Returns the minutes to plan for an edited scene. They start from the whole scene's time slot, so that a small edit
 * does not shift the lecture's plan.
 */
function planMinutes(lecture: SavedLecture, item: SceneItem, { before, after }: StopChange): number {
  const { list } = toLecture(lecture);
  const index = list.indexOf(item);
  const whole = item.own?.minutes ?? buildPlaylistSchedule(list.with(index, withSelection(item, {})))[index]?.estimate;
  return clamp((whole ?? 1) + estimateMinutes(after) - estimateMinutes(before), 1, MAX_ITEM_MINUTES);
}

export function saveOpenScene(state: AppState, before: AppState): void {
  const lecture = getEditedLecture();
  const edited = lecture?.entries.find(({ key }) => key === state.sceneEditor?.itemKey);
  if (lecture === undefined || edited === undefined || edited.item.slide !== undefined) return;

  const { item } = edited;
  const previous = getOpenScenario(before);
  const current = getOpenScenario(state);
  if (isDeepEqual(previous, current)) return;

  const oldRun = currentTimeline(getSceneState(before));
  const newRun = currentTimeline(getSceneState(state));
  const change: StopChange = {
    before: listStops(before),
    after: listStops(state),
    keepsPast: (step) => oldRun.spec === newRun.spec || hashAt(oldRun, step) === hashAt(newRun, step),
  };

  // Stops that were added to a script belong to its earlier text.
  const dropsStops =
    previous.script?.text !== current.script?.text && getStops(current).length < getStops(previous).length;
  const isChangedElsewhere = !isDeepEqual(item.own?.scenario, synced().scenario);
  if (dropsStops || isChangedElsewhere) keepEntry(edited);

  const own = { minutes: planMinutes(lecture, item, change), scenario: withStoredTitle(current, item) };
  const scene = { id: item.own === undefined ? `own-${createId()}` : item.id, variant: null, own };
  synced().scenario = own.scenario;
  const withScene = (stored: SavedLecture): SavedLecture => ({
    ...stored,
    // The repetitions of an own scene are one scene.
    entries: stored.entries.map((entry) => {
      const isThisScene = entry.key === edited.key || entry.item.id === scene.id;
      if (!isThisScene || entry.item.slide !== undefined) return entry;
      return followStops({ ...entry, item: { ...entry.item, ...scene } }, change);
    }),
  });
  editLecture(withScene, 'amend');

  const { language, setNotice, undo } = appStore.getState();
  const { author } = getLectureTexts(language);
  const action = { label: author.undo, run: undo };
  if (dropsStops) setNotice({ kind: 'info', text: author.stopsDropped, action });
  else if (item.own === undefined) {
    const holds = (): boolean => appStore.getState().runId === state.runId && synced().scenario !== undefined;
    setNotice({ kind: 'info', text: author.sceneCopied, isSticky: true, holds });
  }
}
