import { lazyModule } from '#base/lazy-module.ts';
import { lazyComponent, preload } from '#page/loading/lazy-component.ts';
import { isCourseActive } from '#page/scene/playlist.ts';
import { startTypingLogs } from '#page/script/open.ts';
import { createCommand, createRouteCommand } from '#page/store/command.ts';
import type { Feature, FeatureSlotProps } from '#page/store/feature.ts';
import { useAppState } from '#page/store/hooks.ts';
import { GRADING_PART, LIBRARY_PART, openRoute } from '#page/store/view/route.ts';
import { getCourseFollowUp, getCourseHeadline, markArticlePartRead } from './course.ts';
import { getLearnLabels } from './texts/labels.ts';

const causeEntries = lazyModule(() => import('./causes/search-entries.ts'));
const exerciseWriting = lazyModule(() => import('./write-exercise.ts'));
const CoursePosition = lazyComponent(() => import('./course-position.tsx'), 'rest');
const Library = lazyComponent(async () => ({ default: (await import('./library.tsx')).Library }));

/** The learn feature: the course and the scene library. */
export const learnFeature: Feature = {
  slots: {
    learn: preload(lazyComponent(() => import('./learn-page.tsx'))),
    teach: LecturerLibrary,
    cause: lazyComponent(() => import('./causes/code-check.tsx'), 'rest'),
    title: CoursePositionSlot,
  },
  headline: getCourseHeadline,
  followUp: getCourseFollowUp,
  openLink: markArticlePartRead,
  loadSearchEntries: async (language) => (await causeEntries.load()).listCauseEntries(language),
  commands: ({ kind }, { store, texts }) => {
    if (kind !== 'cluster') return [];

    const labels = getLearnLabels(store.language);
    return [
      createRouteCommand('learn', texts, { mainMenu: ['places'] }),
      createCommand('scenes', texts.topbar.scenes, () => openRoute('learn', LIBRARY_PART), { mainMenu: ['places'] }),
      createRouteCommand('teach', texts, { mainMenu: ['places'] }),
      createCommand('symptoms', labels.symptoms, () => openRoute('learn', 'bugs')),
      createCommand(
        'writeExercise',
        labels.writeExercise,
        () => void exerciseWriting.load().then((module) => module.startWritingExercise()),
      ),
      createCommand('typeLogs', labels.typeLogs, startTypingLogs),
    ];
  },
};

function CoursePositionSlot() {
  return useAppState(isCourseActive) && <CoursePosition />;
}

function LecturerLibrary({ part }: FeatureSlotProps['teach']) {
  return part !== '' && part !== GRADING_PART && <Library route="teach" part={part} />;
}
