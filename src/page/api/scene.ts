/** What plugins may import from the page. Scenes, their stops and questions, playlists and presenting. */

export { navigateByArrowKey } from '../commands/arrow-keys.ts';
export { hasSceneMovedOn } from '../headline/headline-content.ts';
export { getPlaylistPosition, openSceneByRef } from '../scene/playlist.ts';
export { hasJustAutoPaused, startPresenting } from '../scene/presenting.ts';
export { takeWindowSyncLead } from '../scene/projector.ts';
export { computeCorrectAnswer, type DisplayedQuestion, getDisplayedQuestion } from '../scene/quiz.ts';
export { openTool } from '../scene/tools.ts';
export { findLatestViolation } from '../store/hooks.ts';
export { skipsQuestions, toSceneStopIndex } from '../store/scene/stop-selection.ts';
export { toggleBlank } from '../store/view/presentation-overlay.ts';
