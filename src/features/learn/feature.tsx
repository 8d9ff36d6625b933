import { lazyModule } from '#base/lazy-module.ts';
import { lazyComponent, preload } from '#page/loading/lazy-component.ts';
import { startTypingLogs } from '#page/script/open.ts';
import { createCommand, createRouteCommand } from '#page/store/command.ts';
import type { Feature } from '#page/store/feature.ts';
import { useAppState } from '#page/store/hooks.ts';
import { LIBRARY_PART, openRoute } from '#page/store/view/route.ts';
import { getCourseFollowUp, getCourseHeadline, markArticlePartRead } from './course.ts';
import { getLearnLabels } from './texts/labels.ts';

const causeEntries = lazyModule(() => import('./causes/search-entries.ts'));
const exerciseWriting = lazyModule(() => import('./write-exercise.ts'));
const playlistEdits = lazyModule(() => import('./playlist-undo.ts'));
const ListPosition = lazyComponent(() => import('./playlists.tsx'), 'rest');

/** The learn feature: the course, the scene library, and the Teach page with its playlists. */
export const learnFeature: Feature = {
  slots: {
    learn: preload(lazyComponent(() => import('./learn-page.tsx'))),
    teach: lazyComponent(() => import('./teach-page.tsx')),
    cause: lazyComponent(() => import('./causes/code-check.tsx'), 'rest'),
    title: ListPositionSlot,
  },
  headline: getCourseHeadline,
  followUp: getCourseFollowUp,
  openLink: markArticlePartRead,
  openWork: { playlists: (text) => void playlistEdits.load().then((edits) => edits.restoreSavedPlaylist(text)) },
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

function ListPositionSlot() {
  return useAppState(({ view }) => view.list !== undefined) && <ListPosition />;
}
