import { fillTemplate } from '../template.ts';

/** The command palette, and the list from which the user picks the next event. */

/** Texts for the command palette. */
export const palette = {
  title: 'Find a scene, event or action',
  placeholder: 'Type to search',
  searching: 'Searching…',
  partial: 'Some texts could not be loaded. Try a title or a keyword.',
  near: 'No exact matches. These are the closest.',
  noMatch: 'No matches. Try fewer letters or a server name.',
  found: (count: number) => fillTemplate('{count} {count:match|matches}', { count }),
  groups: {
    action: 'Action',
    scene: 'Scene',
    event: 'Event',
    broken: 'Broken rule',
    article: 'Article',
    manual: 'Manual',
    cause: 'Possible cause',
  },
  variant: (scene: string, variant: string) => `${scene}: ${variant}`,
  onThing: (label: string, thing: string) => `${thing}: ${label}`,
  goToEvent: (step: number) => `Go to event ${step}`,
  goToTime: (ms: string) => `Go to ${ms} ms`,
  replayWith: (servers: number) => fillTemplate('Replay this run with {servers} {servers:server|servers}', { servers }),
  speed: (rate: string) => `Speed ${rate}`,
  speedAlso: 'slower faster tempo',
};

/** Texts for the panel in which the user chooses the next event. */
export const choices = {
  leave: 'Resume the run',
  command: 'Send a command…',
};
