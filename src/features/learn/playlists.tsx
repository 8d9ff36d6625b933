import { useSyncExternalStore } from 'react';
import { Button } from '#page/controls/button.tsx';
import { getPlaylistPosition, isCourseActive, openItem } from '#page/scene/playlist.ts';
import { usePlaylistSchedule, useSceneTitle } from '#page/scene/playlist-schedule.ts';
import { updateUserPlaylist } from '#page/scene/update-playlist.ts';
import { persistedUserPlaylist } from '#page/scene/user-playlist.ts';
import { RouteLink } from '#page/shell/top-bar.tsx';
import { useAppState } from '#page/store/hooks.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { Icon } from '#picture/svg/icons.tsx';
import { COURSE_CHAPTERS } from '#scenario/library/course.ts';
import { MAX_PLAYLIST_LENGTH, type Playlist, type SceneRef } from '#scenario/library/playlist.ts';
import { getCurrentAndNextStep } from './course.ts';
import { getLearnTexts } from './texts/index.ts';

function findSceneIndex(list: Playlist, scene: SceneRef): number {
  return list.findIndex(({ id, variant }) => id === scene.id && variant === scene.variant);
}

/** A button that appends a scene to the user's own playlist, and then gives the playlist's length. */
export function AddToPlaylistButton({ scene, title }: { readonly scene: SceneRef; readonly title: string }) {
  const { playlistCards: messages, common } = useFeatureTexts(getLearnTexts);
  const own = useSyncExternalStore(persistedUserPlaylist.subscribe, persistedUserPlaylist.get);
  const isIn = findSceneIndex(own, scene) >= 0;
  const isFull = own.length >= MAX_PLAYLIST_LENGTH;
  const label = isIn ? messages.isIn : messages.add;
  return (
    <>
      <Button
        variant="quiet"
        aria-label={label + common.signs.colon + title}
        title={isFull ? messages.full(MAX_PLAYLIST_LENGTH) : undefined}
        disabled={isIn || isFull}
        onClick={() => updateUserPlaylist((list) => (findSceneIndex(list, scene) < 0 ? [...list, scene] : list))}
      >
        {label}
      </Button>
      {isIn && <RunningTotal list={own} />}
    </>
  );
}

/** Leads back to the playlist, where the scenes can be shortened. */
function RunningTotal({ list }: { readonly list: Playlist }) {
  const { playlistCards: messages } = useFeatureTexts(getLearnTexts);
  return (
    <RouteLink className="quiet" route="teach">
      {messages.total(usePlaylistSummary(list))}
    </RouteLink>
  );
}

/** Returns the numbers of scenes, slides and minutes as text. */
export function usePlaylistSummary(list: Playlist): string {
  const { playlistCards: messages } = useFeatureTexts(getLearnTexts);
  const minutes = usePlaylistSchedule(list).at(-1)?.to ?? 0;
  const slides = list.filter(({ slide }) => slide !== undefined).length;
  return messages.about(list.length - slides, minutes, slides);
}

/** Shows the position in the course or in the current playlist. */
export default function ListPosition() {
  return useAppState(isCourseActive) ? <CoursePosition /> : <PlaylistNavigation />;
}

function CoursePosition() {
  const { course } = useFeatureTexts(getLearnTexts);
  const number = useAppState((state) => getCurrentAndNextStep(state)[0]?.chapterNumber);
  return (
    number !== undefined && (
      <nav aria-label={course.title}>
        <RouteLink route="learn">{course.position(number, COURSE_CHAPTERS.length)}</RouteLink>
      </nav>
    )
  );
}

/** Has buttons for the previous and next scene. */
function PlaylistNavigation() {
  const { playlistCards: messages, playlists } = useFeatureTexts(getLearnTexts);
  const view = useAppState((state) => state.view);
  const source = useAppState((state) => state.source);
  const here = getPlaylistPosition({ view, source });
  if (here === null) return null;
  const { list, index } = here;
  const place = messages.place(index + 1, list.length);
  return (
    <nav aria-label={playlists.region}>
      {list.length > 1 && <AdjacentSceneButton list={list} to={index - 1} isNext={false} />}
      <RouteLink route="teach" aria-label={`${place} (${playlists.placeSaid(index + 1, list.length)})`}>
        {place}
      </RouteLink>
      {list.length > 1 && <AdjacentSceneButton list={list} to={index + 1} isNext />}
    </nav>
  );
}

function AdjacentSceneButton(props: { readonly list: Playlist; readonly to: number; readonly isNext: boolean }) {
  const { playlistCards: messages, playlists } = useFeatureTexts(getLearnTexts);
  const getTitle = useSceneTitle();
  const item = props.list[props.to];
  const label =
    item === undefined
      ? playlists[props.isNext ? 'noNext' : 'noPrevious']
      : (props.isNext ? playlists.next : messages.previous)(getTitle(item));
  return (
    <Button
      aria-label={label}
      title={label}
      disabled={item === undefined}
      onClick={() => item !== undefined && void openItem({ item, index: props.to })}
    >
      <Icon name={props.isNext ? 'next' : 'previous'} size={16} />
    </Button>
  );
}
