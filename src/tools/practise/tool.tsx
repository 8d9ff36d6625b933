import { lazyComponent, preload } from '../../page/shared/lazy-component.ts';
import {
  type CommandContext,
  createMenuCommand,
  createRouteCommand,
  type MenuCommand,
} from '../../page/state/command.ts';
import { appStore, useAppState } from '../../page/state/hooks.ts';
import type { MenuTarget } from '../../page/state/open-menu.ts';
import { openRoute } from '../../page/state/route.ts';
import { sceneHasQuestions } from '../../page/state/scene-stops.ts';
import type { ToolPlugin } from '../../page/state/tool.ts';
import type { ScenarioOrigin } from '../../page/state/types.ts';
import type { LabEnd } from './model/lab.ts';
import type { RandomOrder } from './model/random/question.ts';

declare module '../../page/state/types.ts' {
  interface ScenarioOriginParams {
    /** A random question. `inTurn`: the next one is of another kind. */
    random: { readonly order: RandomOrder; readonly inTurn: boolean };
    /** `end` is null until somebody knows which rule is broken. */
    lab: { readonly end: LabEnd | null };
    task: { readonly name: string };
  }
}

const LabCard = lazyComponent(() => import('./view/lab-card.tsx'), 'story');
const loadTrying = () => import('./state/trying.ts');
let loaded: Awaited<ReturnType<typeof loadTrying>> | null = null;

/** The headline of a task is there when this is. */
async function trying() {
  if (loaded === null) {
    loaded = await loadTrying();
    appStore.setState(({ revision }) => ({ revision: revision + 1 }));
  }
  return loaded;
}

const TaskCard = lazyComponent(async () => (await Promise.all([import('./view/task-card.tsx'), trying()]))[0], 'story');
const NextQuestion = lazyComponent(() => import('./view/ask-me.tsx'), 'story');
const asking = () => import('./state/asking.ts');

/** A question that Practise has asked, so that another one follows it. It marks the scenes that it opens. */
const isAsked = (source: ScenarioOrigin): boolean => source.kind === 'random' || 'isPractised' in source;

/** Tasks, questions, random ones too, and a cluster whose broken rule is to be found. */
export const practise: ToolPlugin = {
  parts: {
    practise: preload(lazyComponent(() => import('./view/practise-place.tsx'))),
    card: Card,
    nextQuestion: AfterQuestion,
  },
  commands,
  headline: (state, said) => loaded?.headlineOf(state, said) ?? null,
  openLink: async (view, request) =>
    request?.kind === 'task' || view.task !== undefined ? (await trying()).openTaskLink(appStore, view, request) : null,
  getLinkHash: (app, view) => {
    const { source } = app.getState();
    return source.kind === 'task' ? trying().then(({ hashOfTry }) => hashOfTry(app, source.name, view)) : null;
  },
  next: (source) => (source.kind === 'random' ? async (app) => (await asking()).askNext(app) : null),
  onAnswered: (source, isRight) => {
    if (isAsked(source)) void asking().then(({ countAnswer }) => countAnswer(source, isRight));
  },
};

function Card() {
  const isTask = useAppState(({ source }) => source.kind === 'task');
  const isLab = useAppState(({ scenario, source }) => scenario.secret === true || source.kind === 'lab');
  return isTask ? <TaskCard /> : isLab && <LabCard />;
}

function AfterQuestion() {
  return useAppState(({ source }) => isAsked(source)) && <NextQuestion />;
}

function commands({ kind }: MenuTarget, { store, text }: CommandContext): readonly MenuCommand[] {
  if (kind !== 'cluster') return [];
  return [
    createRouteCommand('practise', text),
    createMenuCommand('questions', sceneHasQuestions(store) ? text.quiz.window : text.practise.questions, () =>
      openRoute('practise', 'questions'),
    ),
    createMenuCommand(
      'lab',
      text.lab.title,
      () => void import('./view/lab-card.tsx').then(({ openLab }) => openLab(appStore)),
    ),
    createMenuCommand('drawnLogs', text.drawnLogs.title, () => openRoute('practise', 'logs')),
  ];
}
