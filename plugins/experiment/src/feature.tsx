import { openTool } from '#page/api/scene.ts';
import { createRouteCommand, type Feature, openRoute } from '#page/api/state.ts';
import { lazyComponent } from '#page/api/ui.ts';

const ExperimentPage = lazyComponent(() => import('./view/experiment-page.tsx'));

function openExperiments(): void {
  openTool('analysis');
  openRoute('experiment');
}

/** The experiment feature, which simulates a cluster thousands of times and measures it. */
export const experimentFeature: Feature = {
  // Render only on the main route: its subroutes belong to other features, which need the CPU there.
  slots: { experiment: ({ part }) => part === '' && <ExperimentPage /> },
  commands: ({ kind }, { texts }) => {
    if (kind !== 'cluster') return [];

    const options = { mainMenu: ['tools', 3], description: texts.menus.descriptions.experiment } as const;
    return [{ ...createRouteCommand('experiment', texts, options), run: openExperiments }];
  },
  openLink: (place, { afterOpen }) => {
    if (place.linkOptions.experiment !== undefined) afterOpen(() => openRoute('experiment'));
    return place;
  },
};
