import { getPlaylistPosition, isAtSceneEnd, openSceneByRef, seekToStop } from '../../page/api/scene.ts';
import { type AppState, getStopAtCursor, openRoute, type ToolPlugin } from '../../page/api/state.ts';
import { NAMED_PLAYLISTS } from '../../run/scenario/playlist.ts';
import { getLearnLabels } from './texts/labels.ts';

const { path: PATH } = NAMED_PLAYLISTS;

/** The variant that continues Figure 8 on the path, and its first stop that differs from the scene. */
const SAFE_ENDING = { id: 'old-term-trap', variant: 'd2', stop: 7 };

/** The subpage of the Learn page that recaps the rules. */
export const RECAP_PART = 'recap';

type PathState = Pick<AppState, 'source' | 'view'>;

function isScene({ source }: PathState, id: string, variant: string | null): boolean {
  return source.kind === 'scene' && source.id === id && source.variant === variant;
}

/** Returns the current scene's index in the learning path, or null. The only variant on the path is the safe ending. */
function getPathIndex(state: PathState): number | null {
  const { view, source } = state;
  const isPlanned =
    source.kind === 'scene' && (source.variant === null || isScene(state, SAFE_ENDING.id, SAFE_ENDING.variant));
  return view.list === 'path' && isPlanned ? (getPlaylistPosition(state)?.index ?? null) : null;
}

/** On the learning path, a scene starts with an introduction, and its last stop leads to the next scene. */
export function getLearningPathHeadline(state: AppState): ReturnType<NonNullable<ToolPlugin['headline']>> {
  const index = getPathIndex(state);
  // A branch has no stops, and is not part of the path.
  if (index === null || state.playing || state.scenario.beats === undefined) return null;
  const { path, onPath, aboutSafetyRules } = getLearnLabels(state.language);
  const story = Object.entries(path).find(([id]) => id === PATH[index]?.id)?.[1];
  if (story === undefined) return null;
  if (state.cursor.step === 0 && state.cursor.atUs === 0) {
    const opening = { tag: onPath(index + 1, PATH.length), above: story.before, main: story.stake };
    return index === 0 ? { ...opening, below: aboutSafetyRules } : opening;
  }
  const handsOver = getStopAtCursor(state) !== null && isAtSceneEnd(state) && !isScene(state, SAFE_ENDING.id, null);
  return handsOver ? { below: story.handOver } : null;
}

/** Figure 8 leads to its safe ending, and the last scene of the path to the recap. */
export const getLearningPathFollowUp: NonNullable<ToolPlugin['followUp']> = (state) => {
  const index = getPathIndex(state);
  const { toSafeEnding, toRecap } = getLearnLabels(state.language);
  if (index === PATH.length - 1) return { label: toRecap, open: () => openRoute('learn', RECAP_PART) };
  if (index === null || !isScene(state, SAFE_ENDING.id, null)) return null;
  return { label: toSafeEnding, open: () => openSceneByRef(SAFE_ENDING, () => seekToStop(SAFE_ENDING.stop)) };
};
