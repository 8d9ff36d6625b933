import './practise.css';
import { LIBRARY, type ListedScene } from 'virtual:library';
import { useEffect, useMemo, useSyncExternalStore } from 'react';
import { Button } from '#page/controls/button.tsx';
import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import { persistedAnswers } from '#page/scene/answers.ts';
import { leaveCourse } from '#page/scene/playlist.ts';
import { startScriptFromLogs } from '#page/script/open.ts';
import { UnknownPageNotice } from '#page/sharing/unknown-page-notice.tsx';
import { RoutePageHeader } from '#page/shell/route-page.tsx';
import { RouteLink } from '#page/shell/top-bar.tsx';
import type { FeatureSlotProps } from '#page/store/feature.ts';
import { useAppState } from '#page/store/hooks.ts';
import { sceneHasQuestions } from '#page/store/scene/scene-stops.ts';
import { useFeatureTexts, useSceneTextLocalizer } from '#page/store/texts.ts';
import { closeRoute } from '#page/store/view/route.ts';
import { buildClusterFigure } from '#picture/cluster/cluster-figure.ts';
import { createFigureInput } from '#picture/figure-input.ts';
import { SvgCanvas, SvgMarks } from '#picture/svg/drawing.tsx';
import { scenarioToSpec } from '#scenario/spec.ts';
import { Timeline } from '#timeline/timeline.ts';
import { LAB_BROKEN_RULES } from '../model/lab.ts';
import { createTaskStartScenario, PRACTISE_TASKS, type PractiseTask, TASK_DIFFICULTIES } from '../model/tasks.ts';
import { labRulesFoundByUser } from '../state/found-rules.ts';
import { openNextQuizQuestion, openSceneAtQuestion, QUIZ_CHAPTERS } from '../state/quiz-session.ts';
import { bestMoveCountByTask } from '../state/solved-tasks.ts';
import { openTask } from '../state/task-attempt.ts';
import { createTaskLocalizer, getPractiseTexts } from '../texts/index.ts';
import { getPractiseLabels } from '../texts/labels.ts';
import { openNextLabExercise } from './lab-card.tsx';
import { SceneQuestionList } from './questions.tsx';
import { QuizSetupForm } from './quiz-setup.tsx';

export default function PractisePage({ part }: FeatureSlotProps['practise']) {
  useEffect(leaveCourse, []);
  if (part === 'logs') return <LogsRedirect />;
  if (part === 'questions') return <QuestionOverview />;
  return (
    <>
      {part !== '' && <UnknownPageNotice part={part} />}
      <TaskOverview />
    </>
  );
}

/** The script editor answers whether logs are possible. */
function LogsRedirect() {
  const isOpeningLink = useAppState((state) => state.isOpeningLink);
  useEffect(() => {
    if (isOpeningLink) return;
    // Back must not return to this route, which would lead forward again.
    history.replaceState(null, '', '#/');
    closeRoute();
    startScriptFromLogs();
  }, [isOpeningLink]);
  return null;
}

/** Shows the next task, the other kinds of exercise, and all tasks by difficulty. */
function TaskOverview() {
  const { tasks } = useFeatureTexts(getPractiseTexts);
  const localize = useFeatureTexts(createTaskLocalizer);
  const solved = useSyncExternalStore(bestMoveCountByTask.subscribe, bestMoveCountByTask.get);

  const unsolved = PRACTISE_TASKS.filter(({ name }) => solved[name] === undefined);
  const next = unsolved[0] ?? PRACTISE_TASKS.at(-1);

  return (
    <>
      <RoutePageHeader
        title={tasks.title(PRACTISE_TASKS.length)}
        about={tasks.about(PRACTISE_TASKS.length - unsolved.length)}
      />
      <div className="place-sides practise-top">
        {next !== undefined && <NextTask task={next} />}
        <OtherExercises />
      </div>
      <div className="pane place-box place-grid task-list">
        {TASK_DIFFICULTIES.map((level) => (
          <section key={level}>
            <h2>{tasks.levels[level]}</h2>
            <ol className="place-list">
              {PRACTISE_TASKS.filter((task) => task.level === level).map((task) => {
                const used = solved[task.name];
                return (
                  <li key={task.name}>
                    <Button aria-current={task === next} onClick={() => openTask(task)}>
                      <b className={used === undefined ? 'task-number' : 'task-number done'}>{task.number}</b>
                      <span>{localize(task.title)}</span>
                      <small>{used === undefined ? tasks.acts(task.acts) : tasks.solvedBefore(used)}</small>
                    </Button>
                  </li>
                );
              })}
            </ol>
          </section>
        ))}
      </div>
    </>
  );
}

const PREVIEW_SIZE = { width: 420, height: 290 };

function NextTask({ task }: { readonly task: PractiseTask }) {
  const texts = useFeatureTexts(getPractiseTexts);
  const localize = useFeatureTexts(createTaskLocalizer);
  const { marks, width, height } = useMemo(() => {
    const start = { ...createTaskStartScenario(task), clients: 0 };
    return buildClusterFigure(
      createFigureInput(start, Timeline.of(scenarioToSpec(start)), { step: 0, atUs: 0 }, 0, texts),
      PREVIEW_SIZE,
    );
  }, [task, texts]);

  return (
    <section className="pane place-box task-next">
      <span className="place-picture" aria-hidden="true">
        <SvgCanvas width="100%" height="100%" viewBox={`0 0 ${width} ${height}`}>
          <SvgMarks marks={marks} />
        </SvgCanvas>
      </span>
      <div>
        <small>{texts.tasks.number(task.number, PRACTISE_TASKS.length)}</small>
        <h2>{localize(task.title)}</h2>
        <p>{texts.tasks.youHave(task.acts)}</p>
        <Button variant="primary" onClick={() => openTask(task)}>
          {texts.tasks.begin}
        </Button>
      </div>
    </section>
  );
}

/** Returns a function that lists a scene's correctly answered questions, and a summary of the overall progress. */
function useAnswers() {
  const { practise } = useFeatureTexts(getPractiseTexts);
  const given = useSyncExternalStore(persistedAnswers.subscribe, persistedAnswers.get);
  const getCorrectStops = ({ id, questions }: ListedScene) =>
    questions.filter((stopIndex) => given[id]?.[stopIndex] === true);
  const tried = LIBRARY.flatMap(({ id, questions }) =>
    questions.filter((stopIndex) => given[id]?.[stopIndex] !== undefined),
  );
  return { rightIn: getCorrectStops, about: practise.about(LIBRARY.flatMap(getCorrectStops).length, tried.length) };
}

function OtherExercises() {
  const { practise: messages, lab, betweenSentences } = useFeatureTexts(getPractiseTexts);
  const { drawnLogs } = useFeatureTexts(getPractiseLabels);
  const foundRules = useSyncExternalStore(labRulesFoundByUser.subscribe, labRulesFoundByUser.get);
  const found = LAB_BROKEN_RULES.filter((rule) => foundRules.includes(rule)).length;

  const aboutLab =
    messages.lab.about + (found === 0 ? '' : betweenSentences + messages.found(found, LAB_BROKEN_RULES.length));
  const exercises = [
    {
      title: messages.questions,
      about: useAnswers().about,
      start: messages.answer,
      open: () => void openNextQuizQuestion(),
    },
    { title: lab.title, about: aboutLab, start: messages.lab.start, open: () => openNextLabExercise() },
    { title: drawnLogs, ...messages.logs, open: startScriptFromLogs },
  ];

  return (
    <section className="pane place-box practise-other">
      <FeatureSlot at="exercises" />
      {exercises.map(({ title, about, start, open }) => (
        <div key={title}>
          <div>
            <h2>{title}</h2>
            <p>{about}</p>
            {title === messages.questions && (
              <RouteLink route="practise" part="questions" className="quiet">
                {messages.choose}
              </RouteLink>
            )}
          </div>
          <Button variant="secondary" onClick={open}>
            {start}
          </Button>
        </div>
      ))}
    </section>
  );
}

/** Shows the quiz setup, the current scene's questions, and all scenes that have questions. */
function QuestionOverview() {
  const { practise: messages } = useFeatureTexts(getPractiseTexts);
  const localize = useSceneTextLocalizer();
  const { rightIn: getCorrectStops, about } = useAnswers();
  const isQuiz = useAppState(sceneHasQuestions);

  return (
    <>
      <RoutePageHeader title={messages.questions} about={about} />
      <div className="pane place-box place-grid practise-questions">
        <QuizSetupForm />
        {isQuiz && <SceneQuestionList />}
      </div>
      {QUIZ_CHAPTERS.map(({ title, scenes }) => (
        <section key={title} className="pane place-box">
          <h2>{localize(title)}</h2>
          <ul className="place-grid place-list">
            {scenes
              .filter(({ questions }) => questions.length > 0)
              .map((scene) => (
                <li key={scene.id}>
                  <Button onClick={() => void openSceneAtQuestion(scene)}>
                    {localize(scene.title)}{' '}
                    <small>{messages.count(getCorrectStops(scene).length, scene.questions.length)}</small>
                  </Button>
                </li>
              ))}
          </ul>
        </section>
      ))}
    </>
  );
}
