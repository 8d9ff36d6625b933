import type { FlowState } from '#raft/extensions/state.ts';
import type { Role } from '#raft/server.ts';
import { fillTemplate } from '../template.ts';
import { words } from './words.ts';

export { marks } from './marks.ts';

/** Texts that are used throughout the app. */
export const common = {
  none: 'none',
  yes: 'yes',
  no: 'no',
  server: 'server',
  roles: words.roleNames as Readonly<Record<Role, string>>,
  down: 'crashed',
  paused: 'frozen',
  /** Separators: between the parts of an item, between names, after a label, and between statements. */
  signs: { part: ', ', name: ', ', colon: ': ', saying: '; ' },
  /** Describes a leader's flow-control state for a follower, including the window usage when pipelining. */
  flow: (state: FlowState, underWay: number, window: number) => {
    if (state === 'replicate') return `replicate ${underWay}/${window}`;
    return state === 'probe' && underWay > 0 ? 'probe, waiting' : state;
  },
  flowShort: (state: FlowState, underWay: number, window: number) =>
    state === 'replicate' ? `${underWay}/${window}` : state,
};

/** Texts for the cluster view: servers, links, in-flight messages and votes. */
export const cluster = {
  ring: 'Cluster',
  term: (term: number) => `term ${term}`,
  /** The accessible name of a server in the cluster view. */
  server: (name: string, role: string, term: number, more: string) => `${name}, ${role}, term ${term}${more}`,
  paused: 'frozen',
  frozen: 'election timer frozen',
  writes: (writes: number, sends: number) =>
    `${fillTemplate('{writes} {writes:write|writes}', { writes })} in progress${sends === 0 ? '' : `, ${fillTemplate('{sends} {sends:message|messages} waiting', { sends })} for the disk`}`,
  handsOver: (target: string) => `handing over to ${target}`,
  keys: 'Arrow keys move between servers, and Tab moves to a server’s messages. Enter selects, and Shift F10 opens the menu.',
  client: (name: string, waits: string) => (waits === '' ? `Client ${name}` : `Client ${name}, ${waits}`),
  waitsFor: (operations: string) => `waiting for ${operations}`,
  retry: (operations: string, retries: number) => `waiting for ${operations}, retry ${retries}`,
  asksForSession: 'requesting a session',
  link: (from: string, to: string, state: string) => `Connection ${from} to ${to}${state === '' ? '' : `, ${state}`}`,
  linkCut: 'cut',
  linkCutOneWay: (from: string, to: string) => `cut from ${from} to ${to}`,
  message: (from: string, to: string, thing: string, held: boolean) =>
    `${from} to ${to}: ${thing}${held ? ', held' : ''}`,
  lost: 'lost',
  voteStates: { granted: 'granted', refused: 'refused', silent: 'no reply yet' },
  voter: (name: string, state: string) => `${name}: ${state}`,
  dropToCutOff: (name: string) => `Drop to isolate ${name}`,
  dropToJoin: (name: string, others: string) => `Drop to put ${name} with ${others}`,
  resetZoom: 'Show all',
};

/** Panel names and notices. */
export const shell = {
  code: 'Code',
  event: 'Event',
  cluster: 'Cluster',
  logs: 'Logs',
  story: 'Story',
  events: 'Events',
  breakpoints: 'Breakpoints',
  watches: 'Watches',
  /** The long and short names of the space-time diagram. */
  spaceTime: 'Space and time',
  time: 'Time',
  details: 'Details',
  views: 'Views',
  moreTabs: 'More',
  scriptEnds: 'The script ends here. Press Play to let the cluster run on its own.',
  nothingLeft: 'Nothing else will happen on its own. Deliver a held message, fire a timer, or send a command.',
  skipToActions: 'Skip to the actions',
  noSuchEventAhead: 'No such event in the next 10 virtual seconds.',
  noSuchEventBefore: 'No such event before this point.',
  mainBranch: 'original',
  /** The name of a run that nothing else describes. */
  branchName: (count: number) => `run ${count}`,
  progress: (percent: number) => `Playing the run: ${percent}%`,
  stop: 'Stop here',
  closePane: (title: string) => `Close “${title}”`,
  dismiss: 'Close',
  blank: 'The screen is blanked. Click, or press B or the full stop key, to bring it back.',
};

/** Texts for the top bar. */
export const topbar = {
  region: 'Top bar',
  untitled: 'A cluster',
  notRaft: 'Not Raft',
  home: 'Raftlight home',
  subtitle: 'A Raft simulation',
  workspace: 'Workspace',
  watch: 'Watch',
  debug: 'Debug',
  hints: {
    watch: 'Show only the picture',
    debug: 'Step through the events (P)',
    script: 'Write a run, line by line (J)',
    present: 'Show this run to an audience (F)',
  },
  back: 'Back',
  backTo: (title: string) => `Back to “${title}”`,
  scenes: 'Scenes',
  places: {
    learn: 'Learn',
    teach: 'Teach',
    practise: 'More exercises',
    diagnose: 'Diagnose a cluster or your own Raft',
    experiment: 'Experiments',
  },
  tools: 'Tools',
  share: 'Share',
  more: 'Menu',
};

/** Texts for the playback bar at the bottom. */
export const transport = {
  region: 'Time',
  isPlaying: 'Playing.',
  isPaused: 'Paused.',
  stepBack: 'Step back',
  stepForward: 'Step forward',
  play: 'Play',
  pause: 'Pause',
  event: (step: number) => `event ${step}, `,
  line: (line: number | string) => `line ${line}`,
  step: (line: number | string) => `step ${line}`,
  position: (step: number, steps: number, when: string) => `Event ${step} of ${steps}, ${when}`,
  scrubber: 'Position in time',
  branchHere: (name: string) => `“${name}” begins here`,
  speed: 'speed',
  automatic: 'Auto',
  jumpPrevious: (what: string) => `Previous ${what}`,
  jumpNext: (what: string) => `Next ${what}`,
  kinds: {
    roleChanged: 'role change',
    delivered: 'message delivered',
    committed: 'commit',
    clientAnswered: 'reply to a client',
    violation: 'violated safety rule',
  },
  eventOf: (step: number, steps: number) => `${steps < 10_000 ? 'Event ' : '#'}${step} of ${steps}`,
  previousStop: 'Previous stop',
  nextStop: 'Next stop',
  stop: (passed: number, all: number, isThere: boolean) =>
    passed === 0 ? 'Before stop 1' : `${isThere ? 'Stop' : 'After stop'} ${passed} of ${all}`,
};

/** Messages for a component that fails to load or render. */
export const missing = {
  things: {
    component: 'This part could not be loaded.',
    dialog: 'This window could not be loaded.',
    menu: 'This menu could not be loaded.',
    link: 'The contents of this link could not be loaded.',
    language: 'The translation could not be loaded.',
    story: 'The text of this scene could not be loaded.',
    picture: 'Part of the picture could not be loaded.',
    rest: 'Part of the page could not be loaded.',
    scene: 'The scene could not be loaded.',
    file: 'A required file could not be loaded, so nothing has changed.',
  },
  loading: 'Loading…',
  slow: 'Still loading…',
  again: 'Retrying automatically.',
  tryNow: 'Retry now',
  tryLater: 'Check your connection and try again.',
  letBe: 'Cancel',
  reload: 'Reload the page',
  kept: 'If that does not help, reload the page. You will not lose anything.',
  broken: 'Something went wrong while displaying this part.',
  redraw: 'Try again',
  notSaved: 'Your work could not be saved: the browser’s storage is full or blocked.',
  saveWork: 'Save all as a file',
};

/** Translations of scene texts, keyed by the English original. Empty for English. */
export const sayings: Readonly<Record<string, string>> = {};

/** Texts for the first visit: the bet, and what to try next. */
export const firstSteps = {
  region: 'First steps',
  bet: {
    question: 'If {leader} crashes, who takes over? Bet on',
    on: 'Bet on {who}',
    placed: 'You bet on {who}.',
    won: 'You won your bet on {who}. It was luck: each server waits for a random time.',
    lostByArc: 'You bet on {who}. But {winner}’s arc was the shortest, so it timed out first.',
    wonByArc: 'You won your bet on {who}. Its arc was the shortest, so it timed out first.',
    lost: 'You bet on {who}. It was bad luck: each server waits for a random time.',
    again: 'Place a bet',
  },
  wait: 'Watch what the servers do. A suggestion will follow.',
  toCourse: 'Continue: learn why this works',
  next: {
    crash: 'Crash {who}',
    restart: 'Restart {who}',
    command: 'Send a command from {who}',
    cutOff: 'Isolate {who}',
    reconnect: 'Reconnect {who}',
  },
  purpose: 'Raft keeps the same log on five servers, even when some fail.',
  seeVote: 'See the vote step by step',
};
