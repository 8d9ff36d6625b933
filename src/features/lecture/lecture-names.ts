import { usePlaylistSchedule } from '#page/scene/playlist-schedule.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { type Lecture, NAMED_PLAYLISTS, type Playlist } from '#scenario/library/playlist.ts';
import type { Language } from '#texts/index.ts';
import { getLectureTexts } from './texts/index.ts';

/** The lectures that come with Raftlight, each with the scene that illustrates it. */
export const READY_MADE = [
  { name: 'short-lecture', picture: 'first-election' },
  { name: 'lecture', picture: 'repairing-logs' },
  { name: 'short-lecture-2', picture: 'old-and-new' },
] as const;

export function findReadyMade({ list }: Lecture): (typeof READY_MADE)[number] | undefined {
  return READY_MADE.find(({ name }) => NAMED_PLAYLISTS[name] === list);
}

export function getLectureName(lecture: Lecture, language: Language): string {
  const { lectures } = getLectureTexts(language);
  const ready = findReadyMade(lecture);
  return lecture.title?.trim() || (ready === undefined ? lectures.untitled : lectures.readyMade[ready.name].title);
}

/** Returns the numbers of scenes, slides and minutes as text. */
export function useLectureSummary(list: Playlist): string {
  const { lectures } = useFeatureTexts(getLectureTexts);
  const minutes = usePlaylistSchedule(list).at(-1)?.to ?? 0;
  const slides = list.filter(({ slide }) => slide !== undefined).length;
  return lectures.summary(list.length - slides, slides, minutes);
}
