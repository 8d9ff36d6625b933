import { isDeepEqual } from '#base/deep-equal.ts';
import { getActiveLecture, getOriginalPosition, openLecture } from '#page/scene/playlist.ts';
import { holdPictures } from '#page/store/picture-store.ts';
import { isEmbedded } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import { enterPlaylist } from '#page/store/view/page-actions.ts';
import { findSavedLectureElement } from '#page/store/view/page-url.ts';
import { showContents } from '#page/store/view/view-actions.ts';
import { getLectureId, listItemIds } from '#scenario/library/item-ids.ts';
import { formatLecture, type Lecture } from '#scenario/library/playlist.ts';
import { parsePlaylistFileWithPictures } from '#scenario/library/playlist-file.ts';
import { pageState } from '#scheduler/page-lifetime.ts';
import { runJob } from '#scheduler/run-job.ts';
import { findSameLecture } from '../saved-lectures.ts';
import { getLectureTexts } from '../texts/index.ts';

/** Opens the lecture that a web page was saved with. */

export const readPageLecture = pageState(async () => {
  const read = await runJob(parsePlaylistFileWithPictures(findSavedLectureElement()?.textContent ?? ''));
  if (read.ok) holdPictures(read.value.pictures);
  return read;
});

/** A bookmark or a history entry holds the lecture as it was. This goes to the same item of the page's version. */
async function preferPageVersion(lecture: Lecture): Promise<void> {
  const state = appStore.getState();
  const opened = getActiveLecture(state);
  const formatted = formatLecture(lecture);
  if (state.linkOptions.list === undefined || state.linkOptions.list === formatted || isEmbedded(state)) return;

  // The lecturer may be at work on the next version.
  const stored = findSameLecture(opened);
  const isOwn = stored !== undefined && stored.borrowedFrom === undefined;
  if (getLectureId(opened) !== getLectureId(lecture) || isOwn) return;

  const position = getOriginalPosition(state, state.linkOptions);
  const index = listItemIds(lecture).indexOf(listItemIds(opened)[position?.index ?? -1] ?? '');
  const isSameItem = position !== null && isDeepEqual(position.item, lecture.list[index]);
  // In an unchanged item, the moment and any what-if stay.
  if (isSameItem || position === null || state.route !== null) enterPlaylist(formatted, isSameItem ? index : undefined);
  else await openLecture(lecture, Math.max(0, index));
}

export async function openPageAddress(open: () => Promise<void>, isHome: boolean): Promise<void> {
  const read = await readPageLecture();
  if (!read.ok) {
    await open();
    const { language, setNotice } = appStore.getState();
    setNotice({ kind: 'problem', text: getLectureTexts(language).webPage.damaged(read.error), isSticky: true });
    return;
  }

  const { lecture } = read.value;
  if (isHome) return openLecture(lecture, 0, () => showContents(true));
  await open();
  await preferPageVersion(lecture);
}
