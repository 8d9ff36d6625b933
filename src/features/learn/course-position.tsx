import { RouteLink } from '#page/shell/top-bar.tsx';
import { useAppState } from '#page/store/hooks.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { COURSE_CHAPTERS } from '#scenario/library/course.ts';
import { getCurrentAndNextStep } from './course.ts';
import { getLearnTexts } from './texts/index.ts';

export default function CoursePosition() {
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
