import { later } from '../../page/shared/later.ts';
import { placeCommand } from '../../page/state/command.ts';
import { openPlace } from '../../page/state/place.ts';
import type { Tool } from '../../page/state/tool.ts';

const ExperimentPlace = later(() => import('./view/experiment-place.tsx'));

/** Plays a cluster thousands of times and measures it. */
export const experiment: Tool = {
  // The other pages of this place belong to other tools, which need the processors there.
  parts: { experiment: ({ part }) => part === '' && <ExperimentPlace /> },
  commands: ({ kind }, { text }) => (kind === 'cluster' ? [placeCommand('experiment', text)] : []),
  openLink: ({ experiment: question }) => {
    if (question !== undefined) openPlace('experiment');
  },
};
