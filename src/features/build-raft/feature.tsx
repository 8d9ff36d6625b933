import { lazyModule } from '#base/lazy-module.ts';
import { EXERCISE_PROGRAM_ID } from '#features/debugger/code/editing/programs.ts';
import { Button } from '#page/controls/button.tsx';
import { useLayout } from '#page/layout/use-layout.ts';
import { lazyComponent } from '#page/loading/lazy-component.ts';
import { buildScenarioLinkHash } from '#page/sharing/write-link.ts';
import { createCommand } from '#page/store/command.ts';
import { getCodeExercise } from '#page/store/current-run.ts';
import type { Feature } from '#page/store/feature.ts';
import { useAppState } from '#page/store/hooks.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { openDialog } from '#page/store/view/open-dialog.ts';
import { LAST_STEP } from './model/step-numbers.ts';
import { useDueStep, usePassedStep } from './state/progress.ts';
import { getBuildLabels } from './texts/labels.ts';

declare module '#page/store/types.ts' {
  interface CodeExercise {
    /** The step of Build Raft, counted from 1. */
    readonly step: number;
    /** For received code, the last step that it was handed in for. */
    readonly dueStep?: number | undefined;
  }
}

declare module '#page/store/view/view-types.ts' {
  interface DialogParams {
    buildHomework: object;
    buildHandIn: { readonly step: number };
  }
}

const session = lazyModule(() => import('./state/session.ts'));
const StepCard = lazyComponent(() => import('./view/step-card.tsx'));

function openLab(): void {
  void session.load().then(({ openOwnWork }) => openOwnWork());
}

function openProgram(text: string, id: string): void {
  if (id === EXERCISE_PROGRAM_ID) void session.load().then(({ replaceLabProgram }) => replaceLabProgram(text));
}

/** Build Raft: the user writes Raft in ten steps, with the debugger's editor and the verdicts of find-run. */
export const buildRaftFeature: Feature = {
  slots: {
    abovePicture: CardSlot,
    card: StackedCardSlot,
    afterCourse: Invitation,
    homework: HomeworkButton,
  },
  dialogs: {
    buildHomework: lazyComponent(() => import('./view/homework-dialog.tsx'), 'dialog'),
    buildHandIn: lazyComponent(() => import('./view/hand-in-dialog.tsx'), 'dialog'),
  },
  getLayoutNeeds: (state) => (getCodeExercise(state) === undefined ? null : { card: 'abovePicture' }),
  commands: ({ kind }, { store }) =>
    kind === 'cluster' ? [createCommand('buildRaft', getBuildLabels(store.language).title, openLab)] : [],
  openWork: { programs: openProgram },
  openLink: async (place, context) => {
    const { request } = context;
    if (request?.kind === 'build') return (await session.load()).readStepLink(request, context);
    const { build } = place.linkOptions;
    return build === undefined ? place : (await session.load()).readHandedInLink(place, build, context);
  },
  getLinkHash: (view, content) => {
    const exercise = getCodeExercise(content.state);
    if (exercise === undefined) return null;
    return buildScenarioLinkHash({ build: String(Math.max(exercise.step, exercise.dueStep ?? 0)), ...view }, content);
  },
};

function CardSlot() {
  const exercise = useAppState(getCodeExercise);
  return exercise !== undefined && <StepCard key={exercise.step} exercise={exercise} />;
}

function StackedCardSlot() {
  const { column, isEnlarged } = useLayout();
  return column !== 'debugger' && !isEnlarged && <CardSlot />;
}

function Invitation() {
  const { title, about, start, resume, progress } = useFeatureTexts(getBuildLabels);
  const passedStep = usePassedStep();
  const dueStep = useDueStep();

  return (
    <section className="pane course-invitation" aria-label={title}>
      <h2>{title}</h2>
      <p>{about}</p>
      <span>{progress(passedStep, passedStep > dueStep ? LAST_STEP : dueStep)}</span>
      <Button variant="secondary" onClick={openLab}>
        {passedStep === 0 ? start : resume}
      </Button>
    </section>
  );
}

function HomeworkButton() {
  const { homework } = useFeatureTexts(getBuildLabels);
  return <Button onClick={() => openDialog({ kind: 'buildHomework' })}>{homework}</Button>;
}
