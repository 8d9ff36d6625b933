import './course.css';
import { useSyncExternalStore } from 'react';
import { Button } from '#page/controls/button.tsx';
import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import { useSceneTitle } from '#page/scene/playlist-schedule.ts';
import { startTypingLogs } from '#page/script/open.ts';
import { LazySceneThumbnail, RoutePageHeader } from '#page/shell/route-page.tsx';
import { RouteLink } from '#page/shell/top-bar.tsx';
import { useFeatureTexts } from '#page/store/texts.ts';
import { COURSE_PARTS } from '#scenario/library/course.ts';
import { SYMPTOMS_PART } from '#scenario/library/demonstrations.ts';
import {
  type CourseStep,
  getBaseKind,
  listCourseSteps,
  openCourseStep,
  RECAP_PART,
  subscribeToCourseProgress,
} from './course.ts';
import { OTHER_PROTOCOLS_PART } from './library.tsx';
import { askAgain, listMissedQuestions } from './missed-questions.ts';
import { findNextOpenStep, getStepResult, type StepResult } from './step-result.ts';
import { getLearnTexts } from './texts/index.ts';
import { getLearnLabels } from './texts/labels.ts';

const RESULT_SIGNS: Record<StepResult, string> = { open: '', skipped: '', missed: ' ✗', done: ' ✓' };

const getProgressSnapshot = (): string => JSON.stringify([listCourseSteps().map(getStepResult), findNextOpenStep()]);

/** The chapters of the course with the user's progress, and the ways to everything else that there is to learn. */
export function CoursePage() {
  const { course, learn, symptoms, topbar } = useFeatureTexts(getLearnTexts);
  const { toRecap, typeLogs } = useFeatureTexts(getLearnLabels);
  useSyncExternalStore(subscribeToCourseProgress, getProgressSnapshot);

  const steps = listCourseSteps();
  const next = findNextOpenStep();
  const missed = listMissedQuestions();
  const hasBegun = next?.chapterNumber !== 1 || steps.some((step) => getStepResult(step) !== 'open');
  const describeNext = hasBegun ? course.goOn : course.start;

  return (
    <div className="course">
      <RoutePageHeader title={course.title} about={course.about}>
        <div className="place-actions">
          <Button variant="primary" onClick={() => void openCourseStep(next)}>
            {next === undefined ? toRecap : describeNext(next.chapterNumber)}
          </Button>
          {missed.length > 0 && (
            <Button variant="quiet" onClick={() => void askAgain(missed)}>
              {learn.askAgain(missed.length)}
            </Button>
          )}
        </div>
      </RoutePageHeader>
      {COURSE_PARTS.map((part) => (
        <section key={part.playlist} aria-label={course.parts[part.playlist]}>
          {part !== COURSE_PARTS[0] && <h2 className="course-part">{course.parts[part.playlist]}</h2>}
          <ol className="place-tiles">
            {part.chapters.map(({ id }) => (
              <ChapterCard key={id} steps={steps.filter(({ chapter }) => chapter.id === id)} next={next} />
            ))}
          </ol>
        </section>
      ))}
      <FeatureSlot at="afterCourse" />
      <nav className="place-actions" aria-label={course.more}>
        <FeatureSlot at="courseLinks" />
        <RouteLink className="quiet" route="learn" part={SYMPTOMS_PART}>
          {symptoms.title}
        </RouteLink>
        <RouteLink className="quiet" route="learn" part={RECAP_PART}>
          {learn.recap}
        </RouteLink>
        {steps.some(({ kind }) => kind === 'task') && (
          <RouteLink className="quiet" route="practise">
            {topbar.places.practise}
          </RouteLink>
        )}
        <Button variant="quiet" onClick={startTypingLogs}>
          {typeLogs}
        </Button>
        <RouteLink className="quiet" route="learn" part={OTHER_PROTOCOLS_PART}>
          {learn.others}
        </RouteLink>
      </nav>
    </div>
  );
}

interface ChapterCardProps {
  readonly steps: readonly CourseStep[];
  /** The next step of the whole course. */
  readonly next: CourseStep | undefined;
}

function ChapterCard({ steps, next }: ChapterCardProps) {
  const { course } = useFeatureTexts(getLearnTexts);
  const current = steps.find(({ chapter, kind }) => chapter === next?.chapter && kind === next.kind);
  const entry = current ?? steps[0];
  if (entry === undefined) return null;

  const { title, about } = course.chapters[entry.chapter.id];
  return (
    <li className="pane place-tile">
      <h2>
        <Button className="course-chapter" onClick={() => void openCourseStep(entry)}>
          <LazySceneThumbnail scene={entry.chapter.scene} />
          <b>{entry.chapterNumber}</b> {title}
        </Button>
      </h2>
      <p>{about}</p>
      <div className="course-steps">
        {steps.map((step) => (
          <StepButton key={step.kind} step={step} isNext={step === current} />
        ))}
      </div>
    </li>
  );
}

function StepButton({ step, isNext }: { readonly step: CourseStep; readonly isNext: boolean }) {
  const { course } = useFeatureTexts(getLearnTexts);
  const getTitle = useSceneTitle();

  const labels: Partial<Record<CourseStep['kind'], string>> = {
    ...course.chapters[step.chapter.id],
    article: course.article,
  };
  const kind = course.kinds[getBaseKind(step.kind)];
  const title = labels[step.kind] ?? getTitle({ id: step.name, variant: null });
  const result = getStepResult(step);
  const description = course.step(kind, title, course.results[result]);

  return (
    <Button
      className={`course-step ${result}`}
      aria-current={isNext ? 'step' : undefined}
      aria-label={description}
      title={description}
      onClick={() => void openCourseStep(step)}
    >
      {kind + RESULT_SIGNS[result]}
    </Button>
  );
}
