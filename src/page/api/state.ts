/** What plugins may import from the page. The store, the layout, commands and the plugin interface. */

export { getHostNamer } from '#texts/host-namer.ts';
export { openPane, showRuleInCode, showStoryAbout } from '../layout/panes.ts';
export { toScenarioWithActions } from '../store/branches/scenario-actions.ts';
export { createCommand, createRouteCommand } from '../store/command.ts';
export { getCurrentBranch, hasStops } from '../store/current-run.ts';
export { type Feature, type FeatureSlotProps, notifyFeaturesChanged } from '../store/feature.ts';
export { getWorldAtCursor, useAppState } from '../store/hooks.ts';
export { createPageStore, watchStore } from '../store/page-store.ts';
export { getStorageKey } from '../store/persisted.ts';
export { continueOnNewBranch, replaceBranchTimeline, schedulePause } from '../store/scene/scene-actions.ts';
export { findStopByIndex, getStopAtCursor, getStopFinder } from '../store/scene/scene-stops.ts';
export { currentTimeline, isPresentationMode, isProjectorWindow } from '../store/selectors.ts';
export { sessionValue } from '../store/session-value.ts';
export { appStore } from '../store/store.ts';
export { createSceneTextLocalizer, useFeatureTexts, useHostNamer } from '../store/texts.ts';
export type { AppState, RunCursor } from '../store/types.ts';
export { closeDialog, openDialog } from '../store/view/open-dialog.ts';
export { endFirstVisit } from '../store/view/page-actions.ts';
export { openRoute, useRoute } from '../store/view/route.ts';
export type { FeatureQuestion } from '../store/view/view-types.ts';
