import { useState } from 'react';
import { createOwnSceneId, estimateMinutes, listScenarioStops } from '#page/scene/own-scene.ts';
import { useSceneTitle } from '#page/scene/playlist-schedule.ts';
import { getBranchScenario } from '#page/store/branches/branching.ts';
import { toScenarioWithActions } from '#page/store/branches/scenario-actions.ts';
import { getCurrentBranch, getCurrentRun } from '#page/store/current-run.ts';
import { getStopSelection } from '#page/store/scene/stop-selection.ts';
import { appStore } from '#page/store/store.ts';
import type { AppState } from '#page/store/types.ts';
import { canonicalScenario } from '#scenario/format.ts';
import { type PlaylistItem, withSelection } from '#scenario/library/playlist.ts';
import ShareLectureDialog from './lecture-dialog.tsx';
import { getPicturesTexts } from './texts/index.ts';

/** Returns the open scene or script as a playlist would hold it. A what-if gives the one that it has left. */
function getOpenScene(state: AppState): PlaylistItem {
  const { original } = getCurrentRun(state);
  const { source } = original?.setup ?? state;
  const selection = getStopSelection(source);
  if (source.kind === 'slide') return { slide: source.slide };
  if (source.kind === 'scene') return withSelection({ id: source.id, variant: source.variant }, selection);

  const branch = original ?? getCurrentBranch(state);
  const run = toScenarioWithActions(getBranchScenario(state, branch), branch.timeline);
  const scenario = canonicalScenario({ title: getPicturesTexts(state.language).figures.course.untitled, ...run });
  const own = { minutes: estimateMinutes(listScenarioStops(scenario)), scenario };
  return withSelection({ id: createOwnSceneId(scenario, []), variant: null, own }, selection);
}

/** The course material of the open scene or script. */
export default function StudentsDialog() {
  const [lecture] = useState(() => ({ list: [getOpenScene(appStore.getState())] as const }));
  const { list } = lecture;
  return <ShareLectureDialog request={{ name: useSceneTitle()(list[0]), lecture }} />;
}
