/** What features may import from the page. The store, the layout, commands and the plugin interface. */

export { getHostNamer } from '#texts/host-namer.ts';
export { performActions } from '../commands/action-command.ts';
export { listServerAddresses } from '../commands/topology.ts';
export { openPane, openQueryList, showRuleInSummary, showStoryAbout, toggleDebugger } from '../layout/panes.ts';
export { getLayout, useLayout } from '../layout/use-layout.ts';
export { startScriptFromLogs, startTypingLogs } from '../script/open.ts';
export { getBranchScenario } from '../store/branches/branching.ts';
export { toScenarioWithActions } from '../store/branches/scenario-actions.ts';
export { openBesideVariant, openVariant, withRaftRules } from '../store/branches/variants.ts';
export {
  type CommandContext,
  createCommand,
  createRouteCommand,
  replayBlockedReason,
  type UiCommand,
} from '../store/command.ts';
export { getCurrentRun, hasStops, isOwnRun } from '../store/current-run.ts';
export { type Feature, type FeatureSlotProps, getFeatures, notifyFeaturesChanged } from '../store/feature.ts';
export { getWorldAtCursor, useAppState, useCurrentTimeline, useWorldAtCursor } from '../store/hooks.ts';
export { beginNavigation } from '../store/navigation.ts';
export { getStorageKey, persistedValue } from '../store/persisted.ts';
export { loadWithRetry, withLoadError } from '../store/resource-loading.ts';
export {
  changeOrigin,
  continueOnNewBranch,
  replaceBranchTimeline,
  schedulePause,
} from '../store/scene/scene-actions.ts';
export {
  findStopByIndex,
  getRunStops,
  getStopAtCursor,
  getStopFinder,
  sceneHasQuestions,
} from '../store/scene/scene-stops.ts';
export { withStopsOrNone } from '../store/scene/stop-list.ts';
export { openScriptInEditor } from '../store/script/open-script.ts';
export { closeScriptEditor } from '../store/script/script.ts';
export type { QueryRating, SearchEntry } from '../store/search-entry.ts';
export { restoreSession, serializeSession } from '../store/session.ts';
export {
  appStore,
  currentBranch,
  currentTimeline,
  isAudienceWindow,
  isEmbedded,
  isPresentationMode,
} from '../store/store.ts';
export {
  createSceneTextLocalizer,
  getScenarioTitle,
  type TextContext,
  useFeatureTexts,
  useHostNamer,
  useScenarioTitle,
  useSceneTextLocalizer,
  useTextContext,
  useTexts,
} from '../store/texts.ts';
/** @public Features add their kinds of run to `ScenarioOriginParams`. */
export type { AppState, RunCursor, ScenarioOrigin, ScenarioOriginParams } from '../store/types.ts';
export { closeDialog, openDialog } from '../store/view/open-dialog.ts';
export { endFirstVisit } from '../store/view/page-actions.ts';
export { clearPenStrokes, toggleAnnotationTool, updateOverlay } from '../store/view/presentation-overlay.ts';
export { closeRoute, openRoute, setRouteQuery, toDemonstrationRoute, useRoute } from '../store/view/route.ts';
/** @public Features add their own view fields. */
export type { ViewState } from '../store/view/view.ts';
export { createFeatureFieldAction } from '../store/view/view-actions.ts';
/** @public Features add their dialogs to `DialogParams`, and what both windows of a lecture show to `OverlayState`. */
export type {
  DialogParams,
  DialogRequest,
  FeatureQuestion,
  MenuTarget,
  OverlayState,
} from '../store/view/view-types.ts';
