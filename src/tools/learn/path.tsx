import { Button } from '../../page/shared/button.tsx';
import { useAppState } from '../../page/state/hooks.ts';
import { getPlaylistPosition } from '../../page/state/playlist.ts';
import { isAtSceneEnd } from '../../page/state/presenting.ts';
import { openRoute } from '../../page/state/route.ts';
import { getStopAtCursor } from '../../page/state/scene-stops.ts';
import { isEmbedded } from '../../page/state/store.ts';
import { useToolTexts } from '../../page/state/text.ts';
import type { ToolPlugin } from '../../page/state/tool.ts';
import type { AppState } from '../../page/state/types.ts';
import { NAMED_PLAYLISTS } from '../../run/scenario/playlist.ts';
import { getLearnLabels } from './texts/labels.ts';

const { path: PATH } = NAMED_PLAYLISTS;

/** Returns the current scene's index in the learning path, or null. Variants and branches are not part of the path. */
function getPathIndex(state: AppState): number | null {
  const { view, source, scenario } = state;
  const isPlanned = source.kind === 'scene' && source.variant === null && scenario.beats !== undefined;
  return view.list === 'path' && isPlanned ? (getPlaylistPosition(state)?.index ?? null) : null;
}

/** On the learning path, a scene starts with an introduction, and its last stop leads to the next scene. */
export function getLearningPathHeadline(state: AppState): ReturnType<NonNullable<ToolPlugin['headline']>> {
  const index = getPathIndex(state);
  if (index === null || state.playing) return null;
  const { path, onPath } = getLearnLabels(state.language);
  const story = Object.entries(path).find(([id]) => id === PATH[index]?.id)?.[1];
  if (story === undefined) return null;
  if (state.cursor.step === 0 && state.cursor.atUs === 0) {
    return { tag: onPath(index + 1, PATH.length), above: story.before, main: story.stake };
  }
  return getStopAtCursor(state) !== null && isAtSceneEnd(state) ? { below: story.handOver } : null;
}

/** A button that leads to the Practise page at the end of the learning path. */
export function ContinueToPractiseButton() {
  const { toPractise } = useToolTexts(getLearnLabels);
  const isDone = useAppState(
    (state) => getPathIndex(state) === PATH.length - 1 && isAtSceneEnd(state) && !isEmbedded(state),
  );
  return (
    isDone && (
      <Button className="way primary" onClick={() => openRoute('practise')}>
        {toPractise}
      </Button>
    )
  );
}
