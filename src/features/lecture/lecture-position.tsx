import './lectures.css';
import { useEffect, useSyncExternalStore } from 'react';
import { Button } from '#page/controls/button.tsx';
import { getActiveLecture, getOriginalPosition, getPlaylistPosition, openItem } from '#page/scene/playlist.ts';
import { useSceneTitle } from '#page/scene/playlist-schedule.ts';
import { isAtSceneEnd } from '#page/scene/presenting.ts';
import { getCurrentRun, hasStops } from '#page/store/current-run.ts';
import { useAppState, useAppStateShallow } from '#page/store/hooks.ts';
import { getRunStops, getStopFinder } from '#page/store/scene/scene-stops.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import type { AppState } from '#page/store/types.ts';
import { showContents } from '#page/store/view/view-actions.ts';
import { Icon } from '#picture/svg/icons.tsx';
import { listProgressKeys, recordProgress } from './item-progress.ts';
import { findEntry, findStoredVersion, lectureStore } from './saved-lectures.ts';
import { getLectureTexts } from './texts/index.ts';
import { withEditor } from './with-editor.ts';

/** The position in the open lecture, which leads to its contents, between the arrows to its neighbours. */
export default function LecturePosition() {
  const { lectures, playlists } = useFeatureTexts(getLectureTexts);
  const lecture = useAppState(getActiveLecture);
  const { list } = lecture;
  const index = useAppState((state) => getOriginalPosition(state, state.linkOptions)?.index);
  const own = useSyncExternalStore(lectureStore.subscribe, () => findStoredVersion(lecture));
  useProgressRecording();
  if (index === undefined) return null;

  const place = lectures.place(index + 1, list.length);
  return (
    <nav aria-label={playlists.region} className="lecture-position">
      {list.length > 1 && <NeighbourButton to={index - 1} isNext={false} />}
      <Button
        aria-label={`${place} (${lectures.contents})`}
        title={lectures.contents}
        onClick={() => showContents(true)}
      >
        {place} <Icon name="down" size={14} />
      </Button>
      {list.length > 1 && <NeighbourButton to={index + 1} isNext />}
      {own !== undefined && (
        <Button
          className="lecture-arrow"
          onClick={() => void withEditor((editor) => editor.openEntry(own.id, findEntry(own, lecture, index)?.key))}
        >
          {lectures.edit}
        </Button>
      )}
    </nav>
  );
}

function NeighbourButton({ to, isNext }: { readonly to: number; readonly isNext: boolean }) {
  const { lectures, playlists } = useFeatureTexts(getLectureTexts);
  const getTitle = useSceneTitle();
  const item = useAppState(getActiveLecture).list[to];
  const label =
    item === undefined
      ? playlists[isNext ? 'noNext' : 'noPrevious']
      : (isNext ? playlists.next : lectures.previous)(getTitle(item));

  return (
    <Button
      className="lecture-arrow"
      aria-label={label}
      title={label}
      disabled={item === undefined}
      onClick={() => item !== undefined && void openItem({ item, index: to })}
    >
      <Icon name={isNext ? 'next' : 'previous'} size={16} />
    </Button>
  );
}

/** Selects how far the reader has got in the current item. The index is -1 unless they rest at a stop of an item. */
function selectReading(state: AppState) {
  const stopIndex = state.playing || !hasStops(state) ? null : getStopFinder(state).at(state.cursor);
  const isReading = stopIndex !== null && getCurrentRun(state).kind !== 'whatIf';
  return {
    index: isReading ? (getPlaylistPosition(state)?.index ?? -1) : -1,
    stop: (stopIndex ?? -1) + 1,
    count: getRunStops(state).length,
    isDone: isReading && isAtSceneEnd(state),
  };
}

/**
 * Records the student's progress through the lecture. It runs with the top bar, which neither a presentation nor an
 * embed has.
 */
function useProgressRecording(): void {
  const lecture = useAppState(getActiveLecture);
  const { index, stop, count, isDone } = useAppStateShallow(selectReading);
  useEffect(() => {
    const key = listProgressKeys(lecture)[index];
    if (key !== undefined) recordProgress(key, { stop, count, isDone });
  }, [lecture, index, stop, count, isDone]);
}
