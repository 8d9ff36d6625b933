import { getActiveLecture, openLecture } from '#page/scene/playlist.ts';
import { appStore } from '#page/store/store.ts';
import { openDialog } from '#page/store/view/open-dialog.ts';
import type { Lecture } from '#scenario/library/playlist.ts';
import { getStops } from '#scenario/types.ts';
import { findEntry, findStoredVersion, toLecture } from '../saved-lectures.ts';
import { getLectureTexts } from '../texts/index.ts';
import { getEditedLecture } from './lecture-changes.ts';
import { editCopy } from './lectures.ts';
import { openEntry } from './open-entry.ts';
import { findStopGap } from './stop-gaps.ts';

function listProblems(lecture: Lecture): { text: string; fix: () => void }[] {
  const { author, topbar, presentation } = getLectureTexts(appStore.getState().language);
  const saved = findStoredVersion(lecture);

  return lecture.list.flatMap(({ own, slide }, index) => {
    const fix = (): void =>
      void (saved === undefined ? editCopy(lecture) : openEntry(saved.id, findEntry(saved, lecture, index)?.key));
    if (slide?.pdf?.pageLost === true)
      return { text: author.itemProblem(index + 1, slide.title || presentation.slide, author.gapKinds.pageLost), fix };
    if (own === undefined) return [];

    const gaps = new Set(getStops(own.scenario).flatMap((stop) => findStopGap(stop) ?? []));
    const title = own.scenario.title ?? topbar.untitled;
    return [...gaps].map((gap) => ({ text: author.itemProblem(index + 1, title, author.gapKinds[gap]), fix }));
  });
}

/** Presents the whole lecture that is being edited or read, after asking about what is lost or unfinished in it. */
export function checkBeforePresenting(present: () => void): void {
  const edited = getEditedLecture();
  const lecture = edited === undefined ? getActiveLecture(appStore.getState()) : toLecture(edited);
  const start = edited === undefined ? present : () => void openLecture(lecture, 0, present);

  const problems = listProblems(lecture);
  if (problems.length === 0) start();
  else openDialog({ kind: 'lectureProblems', problems, present: start });
}
