import { later } from '../../page/shared/later.ts';
import { hasQuestions } from '../../page/state/beats.ts';
import { type Command, type CommandContext, command, placeCommand } from '../../page/state/command.ts';
import { appStore, useApp } from '../../page/state/hooks.ts';
import type { MenuTarget } from '../../page/state/open-menu.ts';
import { openPlace } from '../../page/state/place.ts';
import type { Tool } from '../../page/state/tool.ts';
import type { LabEnd } from './model/lab.ts';
import type { RandomOrder } from './model/random/question.ts';

declare module '../../page/state/types.ts' {
  interface Sources {
    /** A random question. `inTurn`: the next one is of another kind. */
    random: { readonly order: RandomOrder; readonly inTurn: boolean };
    /** `end` is null until somebody knows which rule is broken. */
    lab: { readonly end: LabEnd | null };
  }
}

const LabCard = later(() => import('./view/lab-card.tsx'), 'story');
const randomQuestions = () => import('./view/random-questions.tsx');
const NextRandom = later(randomQuestions, 'story');

/** Questions, random ones too, and a cluster whose broken rule is to be found. */
export const practise: Tool = {
  parts: { practise: later(() => import('./view/practise-place.tsx')), card: Lab, nextQuestion: AfterRandom },
  commands,
  next: (source) =>
    source.kind !== 'random'
      ? null
      : async (app) => {
          const { nextRandom, openRandom } = await randomQuestions();
          await openRandom(app, nextRandom(source));
        },
  answered: (source, isRight) => {
    if (source.kind === 'random') void randomQuestions().then(({ countAnswer }) => countAnswer(source.order, isRight));
  },
};

function Lab() {
  return useApp(({ scenario, source }) => scenario.secret === true || source.kind === 'lab') && <LabCard />;
}

function AfterRandom() {
  return useApp(({ source }) => source.kind === 'random') && <NextRandom />;
}

function commands({ kind }: MenuTarget, { store, text }: CommandContext): readonly Command[] {
  if (kind !== 'cluster') return [];
  const { quiz } = text;
  return [
    placeCommand('practise', text),
    command('questions', quiz.window, () => openPlace('practise', 'questions'), hasQuestions(store) ? null : quiz.none),
    command('randomQuestions', text.randomQuestions.window, () => openPlace('practise')),
    command('lab', text.lab.title, () => void import('./view/lab-card.tsx').then(({ openLab }) => openLab(appStore))),
    command('drawnLogs', text.drawnLogs.title, () => openPlace('practise', 'logs')),
  ];
}
