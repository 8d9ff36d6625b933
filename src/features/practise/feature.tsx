// The file of all the user's work must have the lab's progress, also if the lab has not been opened.
import './state/found-rules.ts';
import { lazyModule } from '#base/lazy-module.ts';
import { lazyComponent, preload } from '#page/loading/lazy-component.ts';
import { startScriptFromLogs } from '#page/script/open.ts';
import { RouteCard } from '#page/shell/route-card.tsx';
import { RouteLink } from '#page/shell/top-bar.tsx';
import { type CommandContext, createCommand, createRouteCommand, type UiCommand } from '#page/store/command.ts';
import { getCurrentRun } from '#page/store/current-run.ts';
import type { Feature } from '#page/store/feature.ts';
import { useAppState } from '#page/store/hooks.ts';
import { sceneHasQuestions } from '#page/store/scene/scene-stops.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import type { ScenarioOrigin } from '#page/store/types.ts';
import { openRoute } from '#page/store/view/route.ts';
import type { MenuTarget } from '#page/store/view/view-types.ts';
import type { LabOutcome } from './model/lab.ts';
import type { RandomQuestionParams } from './model/random/question.ts';
import { bestMoveCountByTask } from './state/solved-tasks.ts';
import { getPractiseLabels } from './texts/labels.ts';

declare module '#page/store/types.ts' {
  interface ScenarioOriginParams {
    /** A random question. If `inTurn` is true, the next one is of another kind. */
    random: { readonly order: RandomQuestionParams; readonly inTurn: boolean };
    /** A lab exercise. `end` is null until the broken rule has been revealed. */
    lab: { readonly end: LabOutcome | null };
  }
}

const labCard = lazyModule(() => import('./view/lab-card.tsx'));
const LabCard = lazyComponent(labCard.load, 'story');
const taskAttempt = lazyModule(() => import('./state/task-attempt.ts'));
const taskHash = lazyModule(() => import('./state/task-hash.ts'));
const taskCard = lazyModule(() => import('./view/task-card.tsx'), [taskAttempt]);
const TaskCard = lazyComponent(taskCard.load, 'story');
const QuizScore = lazyComponent(() => import('./view/quiz-setup.tsx'), 'story');
const quizSession = lazyModule(() => import('./state/quiz-session.ts'));

/**
 * Whether the run is part of a quiz session, so that another question follows. The session sets `isPractised` on the
 * scenes that it opens.
 */
const isQuizQuestion = (source: ScenarioOrigin): boolean => source.kind === 'random' || 'isPractised' in source;

async function openNextQuestion(): Promise<void> {
  await (await quizSession.load()).openNextQuizQuestion();
}

/** The practise feature: tasks, quiz questions, and a lab in which the user identifies a broken rule. */
export const practiseFeature: Feature = {
  slots: {
    practise: preload(lazyComponent(() => import('./view/practise-page.tsx'))),
    card: PractiseCard,
    quizScore: QuizScoreSlot,
    forLecturers: QuestionSheetsItem,
  },
  getLayoutNeeds: (state) => (getCurrentRun(state).kind === 'task' ? { card: 'task' } : null),
  commands,
  refuseAction: (action, { store, why }) => {
    const attempt = taskAttempt.peek();
    // After a reload the task is on show before its rules have loaded.
    if (attempt === null) return why.taskLoading;
    return attempt.isForbiddenByTask(store, action) ? why.task : null;
  },
  headline: (state, defaultHeadline) => taskAttempt.peek()?.getTaskHeadline(state, defaultHeadline) ?? null,
  openLink: async (place, context) => {
    const isTask = context.request?.kind === 'task' || place.linkOptions.task !== undefined;
    return isTask ? (await taskAttempt.load()).readTaskLink(place, context) : place;
  },
  getLinkHash: (view, content) => {
    const { source } = content.state;
    return source.kind === 'task'
      ? taskHash.load().then(({ buildTaskAttemptHash }) => buildTaskAttemptHash(source.name, view, content))
      : null;
  },
  getCourseSteps: () => ({
    kind: 'task',
    open: async (name) => (await taskAttempt.load()).openTaskByName(name),
    solved: bestMoveCountByTask,
  }),
  next: (source) => (source.kind === 'random' ? openNextQuestion : null),
  followUp: ({ source, language }) =>
    isQuizQuestion(source)
      ? { label: getPractiseLabels(language).nextQuestion, open: openNextQuestion, followsAnswer: true }
      : null,
  onAnswered: (source, isRight) => {
    if (isQuizQuestion(source))
      void quizSession.load().then(({ recordQuizAnswer }) => recordQuizAnswer(source, isRight));
  },
};

function PractiseCard() {
  const isTask = useAppState((state) => getCurrentRun(state).kind === 'task');
  const isLab = useAppState(({ scenario, source }) => scenario.secret === true || source.kind === 'lab');
  return isTask ? <TaskCard /> : isLab && <LabCard />;
}

function QuizScoreSlot() {
  return useAppState(({ source }) => isQuizQuestion(source)) && <QuizScore />;
}

function QuestionSheetsItem() {
  const labels = useFeatureTexts(getPractiseLabels);
  return (
    <RouteCard about={labels.aboutSheets}>
      <RouteLink route="practise" part="questions" className="quiet">
        {labels.sheets}
      </RouteLink>
    </RouteCard>
  );
}

function commands({ kind }: MenuTarget, { store, texts }: CommandContext): readonly UiCommand[] {
  if (kind !== 'cluster') return [];
  const labels = getPractiseLabels(store.language);
  return [
    createRouteCommand('practise', texts),
    createCommand('questions', sceneHasQuestions(store) ? texts.quiz.window : labels.questions, () =>
      openRoute('practise', 'questions'),
    ),
    createCommand(
      'lab',
      labels.lab,
      () => void labCard.load().then(({ openNextLabExercise }) => openNextLabExercise()),
    ),
    createCommand('drawnLogs', labels.drawnLogs, startScriptFromLogs),
  ];
}
