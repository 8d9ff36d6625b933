import { createRouteCommand, type Feature, openRoute } from '#page/api/state.ts';
import { lazyComponent } from '#page/api/ui.ts';

const ExperimentPage = lazyComponent(() => import('./view/experiment-page.tsx'));

/** The experiment feature, which simulates a cluster thousands of times and measures it. */
export const experimentFeature: Feature = {
  // Render only on the main route: its subroutes belong to other features, which need the CPU there.
  slots: { experiment: ({ part }) => part === '' && <ExperimentPage /> },
  commands: ({ kind }, { texts }) =>
    kind === 'cluster'
      ? [
          createRouteCommand('experiment', texts, {
            mainMenu: ['tools', 3],
            description: texts.menus.descriptions.experiment,
          }),
        ]
      : [],
  openLink: ({ experiment: question }) => {
    if (question !== undefined) openRoute('experiment');
  },
};
