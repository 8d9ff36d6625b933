import { renderToStaticMarkup } from 'react-dom/server';
import { COURSE_CHAPTERS, type CourseChapter, type CoursePart } from '#scenario/library/course.ts';

/** Returns for each chapter the anchor at which its reading ends. */
function listReadingEnds({ chapters, articleEnd }: CoursePart): string[] {
  return [...chapters.slice(1).map(({ article }) => article), articleEnd];
}

const getChapterNumber = (chapter: CourseChapter): number => COURSE_CHAPTERS.indexOf(chapter) + 1;

/** Returns the number of the chapter that a section belongs to, or null. `sections` are the page's anchors, in order. */
export function findChapterNumber(part: CoursePart, anchor: string, sections: readonly string[]): number | null {
  const position = sections.indexOf(anchor);
  const chapter = part.chapters[listReadingEnds(part).findIndex((end) => position < sections.indexOf(end))];
  return position < 0 || chapter === undefined ? null : getChapterNumber(chapter);
}

/** Renders the way into the course that stands before a heading. Empty unless a chapter's reading ends there. */
export function renderCourseLink(part: CoursePart, anchor: string): string {
  const chapter = part.chapters[listReadingEnds(part).indexOf(anchor)];
  if (chapter === undefined) return '';
  return renderToStaticMarkup(
    <p className="course-link">
      <a className="button tinted" href={`../#/scene/${chapter.scene}?list=${part.playlist}`}>
        Practise chapter {getChapterNumber(chapter)} in the course
      </a>
      Predict a run, and then try it yourself.
    </p>,
  );
}
