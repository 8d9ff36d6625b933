import './recap.css';
import { CLAUSES, type ClauseId } from '#languages/code/model/paths/clauses.ts';
import { getSummaryTexts } from '#languages/code/texts/summary.ts';
import { Button } from '#page/controls/button.tsx';
import { openSceneByRef } from '#page/scene/playlist.ts';
import { useSceneTitle } from '#page/scene/playlist-schedule.ts';
import { seekToStop } from '#page/scene/presenting.ts';
import { RoutePageHeader } from '#page/shell/route-page.tsx';
import { useFeatureTexts } from '#page/store/texts.ts';
import { openRoute } from '#page/store/view/route.ts';
import { COURSE_PARTS, type CoursePart } from '#scenario/library/course.ts';
import { getBaseKind, listCourseSteps, openCourseStep } from './course.ts';
import { askAgain, listMissedQuestions } from './missed-questions.ts';
import { RECAP_MOMENTS, type RecapMoment, type RecapMoments } from './recap-moments.ts';
import { findNextOpenStep, isStepDone, listAnswerResults } from './step-result.ts';
import { getLearnTexts } from './texts/index.ts';

/** The page at the end of each part of the course. Lists the rules, each linked to the scene stop that motivates it. */
export function Recap() {
  const { learn, course } = useFeatureTexts(getLearnTexts);
  // The part that has just ended comes first.
  const [partOne, partTwo] = COURSE_PARTS;
  const hasFinished = findNextOpenStep(partTwo) === undefined;
  const first = hasFinished ? partTwo : partOne;
  const second = hasFinished ? partOne : partTwo;

  return (
    <>
      <RoutePageHeader title={learn.recap} about={learn.aboutRecap[first.playlist]}>
        <RecapActions />
      </RoutePageHeader>
      <PartScore part={first} />
      <RecapRules moments={RECAP_MOMENTS[first.playlist]} />
      <section className="recap-part">
        <h2>{course.parts[second.playlist]}</h2>
        <p>{learn.aboutRecap[second.playlist]}</p>
        <PartScore part={second} />
        <RecapRules moments={RECAP_MOMENTS[second.playlist]} />
      </section>
    </>
  );
}

/** Missed questions come first. After part one, the way into part two stands beside them. */
function RecapActions() {
  const { learn, course } = useFeatureTexts(getLearnTexts);
  const missed = listMissedQuestions();
  const next = findNextOpenStep();

  return (
    <div className="place-actions">
      {next?.part === COURSE_PARTS[1] && (
        <Button variant="quiet" onClick={() => void openCourseStep(next)}>
          {course.goOn(next.chapterNumber)}
        </Button>
      )}
      {missed.length > 0 ? (
        <Button variant="primary" onClick={() => void askAgain(missed)}>
          {learn.askAgain(missed.length)}
        </Button>
      ) : (
        <Button variant="primary" onClick={() => openRoute('practise')}>
          {learn.toPractise}
        </Button>
      )}
    </div>
  );
}

/** Says how a part of the course went, once none of its steps is left. */
function PartScore({ part }: { readonly part: CoursePart }) {
  const { course, betweenSentences } = useFeatureTexts(getLearnTexts);
  if (findNextOpenStep(part) !== undefined) return null;

  const steps = listCourseSteps().filter((step) => step.part === part);
  const answers = steps
    .filter(({ kind }) => getBaseKind(kind) === 'scene')
    .flatMap(({ name }) => listAnswerResults(name));
  const exercises = steps.filter(({ kind }) => kind === 'task' || kind === 'rule');
  const score = course.score(
    answers.filter(Boolean).length,
    answers.length,
    exercises.filter(isStepDone).length,
    exercises.length,
  );
  return (
    <p className="pane place-tile place-large recap-score">
      {course.finished[part.playlist] + betweenSentences + score}
    </p>
  );
}

function RecapRules({ moments }: { readonly moments: RecapMoments }) {
  const { summary } = useFeatureTexts(getSummaryTexts);
  const { learn } = useFeatureTexts(getLearnTexts);
  const rules = Object.entries(moments) as [ClauseId, RecapMoment][];
  const boxes = [...new Set(rules.map(([id]) => CLAUSES[id].box))];

  return (
    <div className="pane place-box recap">
      {boxes.map((box) => (
        <section key={box}>
          <h2>{summary.boxes[box]}</h2>
          {box === 'state' && <p>{learn.persistent}</p>}
          <ul className="place-list">
            {rules
              .filter(([id]) => CLAUSES[id].box === box)
              .map(([id, moment]) => (
                <RecapRule key={id} id={id} moment={moment} />
              ))}
          </ul>
        </section>
      ))}
    </div>
  );
}

function RecapRule({ id, moment }: { readonly id: ClauseId; readonly moment: RecapMoment }) {
  const { summary } = useFeatureTexts(getSummaryTexts);
  const getTitle = useSceneTitle();
  const [sceneId, stop, variant = null] = moment;
  const scene = { id: sceneId, variant };
  return (
    <li>
      <Button onClick={() => void openSceneByRef(scene, () => seekToStop(stop))}>
        {summary.clauses[id]} <small>{getTitle(scene)}</small>
      </Button>
    </li>
  );
}
