import { useEffect } from 'react';
import {
  createCommand,
  type Feature,
  type FeatureSlotProps,
  isProjectorWindow,
  openDialog,
  useAppState,
  useFeatureTexts,
} from '#page/api/state.ts';
import { Button, lazyComponent, RouteCard } from '#page/api/ui.ts';
import {
  beginClass,
  classFeatureHooks,
  classroomStore,
  syncClassWithOtherWindow,
  useClassroomStore,
} from './state/class-store.ts';
import { getClassLabels } from './texts/labels.ts';

declare module '#page/store/view/view-types.ts' {
  interface DialogParams {
    class: object;
    cards: object;
  }
}

const loadComponents = () => import('./view/class-slots.tsx');
const ClassHead = lazyComponent(async () => ({ default: (await loadComponents()).ClassHead }), 'story');
const ClassAnswers = lazyComponent(async () => ({ default: (await loadComponents()).ClassAnswers }), 'story');
const ClassNotes = lazyComponent(async () => ({ default: (await loadComponents()).ClassNotes }), 'story');

const openClassDialog = (): void => openDialog({ kind: 'class' });

/** The class feature: students answer questions with cards or phones, and play the servers in groups. */
export const classFeature: Feature = {
  dialogs: {
    class: lazyComponent(() => import('./view/class-dialog.tsx'), 'dialog'),
    cards: lazyComponent(() => import('./view/cards.tsx'), 'dialog'),
  },
  slots: { head: Head, answers: Answers, speakerNotes: Notes, forLecturers: ClassItem },
  // A class's answers have their counts beside them.
  getLayoutNeeds: () => (classroomStore.getState().salt === null ? null : { card: 'wideAnswers' }),
  commands: ({ kind }, { store }) =>
    kind === 'cluster'
      ? [
          createCommand('class', getClassLabels(store.language).command, openClassDialog, {
            mainMenu: ['run', 2],
            needsLargeScreen: true,
          }),
        ]
      : [],
  headline: (state, headline) => classFeatureHooks.hooks.headline?.(state, headline) ?? null,
  onArrowKey: (direction) => classFeatureHooks.hooks.onArrowKey?.(direction) ?? false,
  openLink: (place, { afterOpen }) => {
    const { panels = [] } = place.linkOptions;
    if (panels.includes('cards')) afterOpen(() => openDialog({ kind: 'cards' }));
    if (panels.includes('class')) {
      afterOpen(() => beginClass(true));
      afterOpen(openClassDialog);
    }
    return place;
  },
};

const useIsClassRunning = (): boolean => useClassroomStore(({ salt }) => salt !== null);

function Head() {
  const isSpeaker = useAppState(({ linkOptions }) => linkOptions.mode === 'speaker');
  const hasSecondWindow = useAppState(isProjectorWindow) || isSpeaker;
  useEffect(() => (hasSecondWindow ? syncClassWithOtherWindow(isSpeaker) : undefined), [hasSecondWindow, isSpeaker]);
  return useIsClassRunning() && <ClassHead />;
}

function Answers({ children }: FeatureSlotProps['answers']) {
  return useIsClassRunning() ? <ClassAnswers>{children}</ClassAnswers> : children;
}

function ClassItem() {
  const labels = useFeatureTexts(getClassLabels);
  return (
    <RouteCard about={labels.aboutPolls}>
      <Button variant="quiet" onClick={openClassDialog}>
        {labels.command}
      </Button>
    </RouteCard>
  );
}

function Notes() {
  const labels = useFeatureTexts(getClassLabels);
  return (
    <>
      {useIsClassRunning() && <ClassNotes />}
      <p className="speaker-aside">
        <Button variant="quiet" onClick={openClassDialog}>
          {labels.command}
        </Button>
      </p>
    </>
  );
}
