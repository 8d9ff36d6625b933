import { lazyComponent, preload } from '#page/loading/lazy-component.ts';
import { startTypingLogs } from '#page/script/open.ts';
import { createCommand, createRouteCommand } from '#page/store/command.ts';
import type { Feature } from '#page/store/feature.ts';
import { useAppState } from '#page/store/hooks.ts';
import { openRoute } from '#page/store/view/route.ts';
import { withTranslations } from '#texts/index.ts';
import { getCourseFollowUp, getCourseHeadline, markArticlePartRead } from './course.ts';
import { getLearnLabels } from './texts/labels.ts';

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
  loadSearchEntries: async (language) =>
    (await withTranslations(import('./causes/search-entries.ts'))).listCauseEntries(language),
  commands: ({ kind }, { store, texts }) => {
    if (kind !== 'cluster') return [];
    return [
      ...(['learn', 'teach'] as const).map((route) => createRouteCommand(route, texts, { mainMenu: ['places'] })),
      createCommand('symptoms', getLearnLabels(store.language).symptoms, () => openRoute('learn', 'bugs'), {
        mainMenu: ['tools', 2.5],
      }),
      createCommand('typeLogs', getLearnLabels(store.language).typeLogs, startTypingLogs, { mainMenu: ['tools', 0.5] }),
    ];
  },
};

function ListPositionSlot() {
  return useAppState(({ view }) => view.list !== undefined) && <ListPosition />;
}
