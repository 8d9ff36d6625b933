import './practise.css';
import { LIBRARY, type ListedScene } from 'virtual:library';
import { useMemo, useSyncExternalStore } from 'react';
import { Button } from '../../../page/shared/button.tsx';
import { RoutePageHeader } from '../../../page/shell/route-page.tsx';
import { RouteLink } from '../../../page/shell/top-bar.tsx';
import { persistedAnswers } from '../../../page/state/answers.ts';
import { appStore, useAppState } from '../../../page/state/hooks.ts';
import { openRoute } from '../../../page/state/route.ts';
import { sceneHasQuestions } from '../../../page/state/scene-stops.ts';
import { useSceneTextLocalizer, useText } from '../../../page/state/text.ts';
import type { ToolSlotProps } from '../../../page/state/tool.ts';
import { buildClusterFigure } from '../../../picture/figure/cluster.ts';
import { createFigureInput } from '../../../picture/figure/subject.ts';
import { SvgCanvas, SvgMarks } from '../../../picture/marks/drawing.tsx';
import { scenarioToSpec } from '../../../run/scenario/spec.ts';
import { Timeline } from '../../../run/timeline/timeline.ts';
import { LAB_RULES } from '../model/lab.ts';
import { startOf, TASK_LEVELS, TASKS, type Task } from '../model/tasks.ts';
import { askNext, askScene, SUBJECTS } from '../state/asking.ts';
import { openTask, solvedTasks } from '../state/trying.ts';
import { AskMe } from './ask-me.tsx';
import { DrawnLogs } from './drawn-logs.tsx';
import { foundRules, openLab } from './lab-card.tsx';
import { SceneQuestions } from './questions.tsx';

export default function PractisePlace({ part }: ToolSlotProps['practise']) {
  if (part === 'logs') return <DrawnLogs />;
  return part === 'questions' ? <Questions /> : <Tasks />;
}

/** The next task, the other ways to practise, and all tasks by their level. */
function Tasks() {
  const { tasks } = useText();
  const say = useSceneTextLocalizer();
  const solved = useSyncExternalStore(solvedTasks.subscribe, solvedTasks.get);
  const open = TASKS.filter(({ name }) => solved[name] === undefined);
  const next = open[0] ?? TASKS.at(-1);
  return (
    <>
      <RoutePageHeader title={tasks.title(TASKS.length)} about={tasks.about(TASKS.length - open.length)} />
      <div className="place-sides practise-top">
        {next !== undefined && <NextTask task={next} />}
        <OtherWays />
      </div>
      <div className="place-grid task-list">
        {TASK_LEVELS.map((level) => (
          <section key={level}>
            <h2>{tasks.levels[level]}</h2>
            <ol className="place-list">
              {TASKS.filter((task) => task.level === level).map((task) => {
                const used = solved[task.name];
                return (
                  <li key={task.name}>
                    <Button aria-current={task === next} onClick={() => openTask(appStore, task)}>
                      <b className={used === undefined ? 'task-number' : 'task-number done'}>{task.number}</b>
                      <span>{say(task.title)}</span>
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

const PICTURE = { width: 420, height: 290 };

function NextTask({ task }: { readonly task: Task }) {
  const text = useText();
  const say = useSceneTextLocalizer();
  const { marks, width, height } = useMemo(() => {
    const start = { ...startOf(task), clients: 0 };
    return buildClusterFigure(
      createFigureInput(start, Timeline.of(scenarioToSpec(start)), { step: 0, atUs: 0 }, 0, text),
      PICTURE,
    );
  }, [task, text]);
  return (
    <section className="task-next">
      <span className="place-picture" aria-hidden="true">
        <SvgCanvas width="100%" height="100%" viewBox={`0 0 ${width} ${height}`}>
          <SvgMarks marks={marks} />
        </SvgCanvas>
      </span>
      <div>
        <small>{text.tasks.number(task.number, TASKS.length)}</small>
        <h2>{say(task.title)}</h2>
        <p>{text.tasks.youHave(task.acts)}</p>
        <Button className="button primary" onClick={() => openTask(appStore, task)}>
          {text.tasks.begin}
        </Button>
      </div>
    </section>
  );
}

/** Which questions of a scene were answered right, and what the place says of all of them. */
function useAnswers() {
  const { practise } = useText();
  const given = useSyncExternalStore(persistedAnswers.subscribe, persistedAnswers.get);
  const rightIn = ({ id, questions }: ListedScene) => questions.filter((beat) => given[id]?.[beat] === true);
  const all = LIBRARY.flatMap(({ questions }) => questions).length;
  return { rightIn, about: practise.about(LIBRARY.flatMap(rightIn).length, all) };
}

function OtherWays() {
  const { practise: words, lab, drawnLogs, betweenSentences } = useText();
  const found = useSyncExternalStore(foundRules.subscribe, foundRules.get).length;
  const aboutLab = words.lab.about + (found === 0 ? '' : betweenSentences + words.found(found, LAB_RULES.length));
  const ways = [
    { title: words.questions, about: useAnswers().about, start: words.answer, open: () => void askNext(appStore) },
    { title: lab.title, about: aboutLab, start: words.lab.start, open: () => openLab(appStore) },
    { title: drawnLogs.title, ...words.logs, open: () => openRoute('practise', 'logs') },
  ];
  return (
    <section className="practise-other">
      {ways.map(({ title, about, start, open }) => (
        <div key={title}>
          <div>
            <h2>{title}</h2>
            <p>{about}</p>
            {title === words.questions && (
              <RouteLink route="practise" part="questions" className="quiet place-link">
                {words.choose}
              </RouteLink>
            )}
          </div>
          <Button className="button" onClick={open}>
            {start}
          </Button>
        </div>
      ))}
    </section>
  );
}

/** All questions: what to be asked about, those of the scene on show, and those of every other scene. */
function Questions() {
  const { practise: words } = useText();
  const say = useSceneTextLocalizer();
  const { rightIn, about } = useAnswers();
  const isQuiz = useAppState(sceneHasQuestions);
  return (
    <>
      <RoutePageHeader title={words.questions} about={about} />
      <div className="place-grid practise-questions">
        <AskMe />
        {isQuiz && <SceneQuestions />}
      </div>
      {SUBJECTS.map(({ title, scenes }) => (
        <section key={title}>
          <h2>{say(title)}</h2>
          <ul className="place-grid place-list">
            {scenes
              .filter(({ questions }) => questions.length > 0)
              .map((scene) => (
                <li key={scene.id}>
                  <Button onClick={() => void askScene(appStore, scene)}>
                    {say(scene.title)} <small>{words.count(rightIn(scene).length, scene.questions.length)}</small>
                  </Button>
                </li>
              ))}
          </ul>
        </section>
      ))}
    </>
  );
}
