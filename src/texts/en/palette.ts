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
    cause: 'Possible cause',
  },
  variant: (scene: string, variant: string) => `${scene}: ${variant}`,
  onThing: (label: string, thing: string) => `${thing}: ${label}`,
  goToEvent: (step: number) => `Go to event ${step}`,
  goToTime: (ms: string) => `Go to ${ms} ms`,
  speed: (rate: string) => `Speed ${rate}`,
  speedAlso: 'slower faster tempo',
  /** Additional search terms for commands, keyed by their category or else their id. A comma sets off a phrase. */
  also: {
    settings:
      'add remove server number of servers prevote pre-vote checkquorum switches latency timeout seed broken rules loss preset',
    typeLogs: 'type enter homework exercise slide who can win safe committed',
    branches: 'branches compare diff difference side by side',
    whyLead: 'why no leader',
    whyLeader: 'why no leader',
    newServer: 'join membership',
    partition: 'split network isolate',
    healAll: 'heal network join',
    pause: 'pause stop',
    crash: 'kill stop fail',
    sendCommand: 'write set request client',
    'jump.logsDiffer': 'diverge divergence conflict mismatch compare',
    share: 'link url save',
    picture: 'svg png tikz latex mermaid markdown gif video mp4 webm pdf print handout filmstrip export screenshot',
    theme: 'dark light mode',
    undo: 'back',
    restart: 'start recover reboot',
    drop: 'lose loss',
    clockFast: 'drift skew',
    clockSlow: 'drift skew',
    diskSlow: 'latency fsync',
    breakpoints: 'stop when condition',
    drawnLogs: 'possible reach state history',
    summary: 'rules overview cheat sheet',
    'place.learn': 'course chapters scenes library',
    'place.teach': 'playlist lecture class material',
    'place.practise': 'practise practice quiz tasks',
    'place.experiment': 'measure plot benchmark recommend latency split votes',
    'place.diagnose':
      'open the logs of a real cluster etcd consul nomad vault kafka kubernetes incident trace import file',
    help: 'shortcuts keyboard',
    broken: 'break without wrong mutation',
    'search.anyRule': 'find a run, search break violation bug model checking',
    'search.event': 'find a run shrink shorten minimal',
    'search.state': 'find a run shrink shorten minimal',
  } as Readonly<Record<string, string>>,
};

/** Texts for the panel in which the user chooses the next event. */
export const choices = {
  leave: 'Resume the run',
  command: 'Send a command…',
};
