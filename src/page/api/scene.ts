/** What features may import from the page. Scenes, their stops and questions, playlists and presenting. */

export { navigateByArrowKey, returnToOriginal } from '../commands/arrow-keys.ts';
export { hasSceneMovedOn } from '../headline/headline-content.ts';
export { getSceneAnswerKey, persistedAnswers } from '../scene/answers.ts';
export { openAudienceWindow, syncPresentationWindows, takeWindowSyncLead } from '../scene/audience.ts';
export { getSceneDiagram, getTimestampMode } from '../scene/diagram-options.ts';
export { getHiddenValues } from '../scene/focus.ts';
export { useFollowUp } from '../scene/follow-up.ts';
export { getTopic } from '../scene/narration.ts';
export { createOwnSceneId, estimateMinutes } from '../scene/own-scene.ts';
export { playNextEvent } from '../scene/played-step.ts';
export {
  activatePlaylist,
  getActivePlaylist,
  getAdjacentScene,
  getPlaylistPosition,
  getPresentationPosition,
  getSourceSceneRef,
  isCourseActive,
  leaveCourse,
  openPlaylist,
  openSceneByRef,
  persistedUserPlaylist,
  toSceneOrigin,
  updateUserPlaylist,
} from '../scene/playlist.ts';
export { buildPlaylistSchedule, useSceneTitle } from '../scene/playlist-schedule.ts';
export {
  exitPresentationMode,
  findStopAtOrBeforeCursor,
  hasJustAutoPaused,
  seekToStop,
  startPresenting,
} from '../scene/presenting.ts';
export {
  computeCorrectAnswer,
  type DisplayedQuestion,
  findAllSceneStops,
  getDisplayedQuestion,
  withReplacedScenario,
  withUnmodifiedScene,
} from '../scene/quiz.ts';
export { withScriptRuntime } from '../script/open.ts';
export { useLibrarySearch } from '../search/use-search.ts';
export { findLatestViolation } from '../store/hooks.ts';
export { showScriptDraft } from '../store/script/script.ts';
export { leavePlaylist } from '../store/view/page-actions.ts';
