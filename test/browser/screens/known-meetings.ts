import type { Ingredients } from './ingredients.ts';

/** Meetings of features that have gone wrong before, and that a small random sample would miss. */

const PLAIN: Ingredients = {
  isTouch: true,
  sizes: [],
  isChinese: false,
  mode: 'app',
  kind: 'free',
  address: '#/run?do=set-x-1@400ms,partition-S1-S2/S3-S4-S5@620ms,set-y-3@700ms,crash-S2@1200ms&at=900ms',
  advances: 0,
  answer: 'none',
  hasWhatIf: false,
  unfoldsActions: false,
  debugger: null,
  received: null,
  hasNotice: false,
  isSharing: false,
  isOnTimeline: false,
  openRequest: null,
  lecture: null,
  detour: null,
};

const NINE_SERVERS = '#/run?servers=9&do=partition-S1-S2/S3-S4-S5-S6-S7-S8-S9@400ms,set-y-3@410ms&at=424ms';
const NINE_IN_SCRIPT = `#/run?script=${encodeURIComponent('servers: 9\nS1 wins\nS1 commits x=1\nS1 crashes')}`;
const NOTE = { title: '', notes: ['Why does S3 not commit here?'] };

const poll = (scene: string, mode: Ingredients['mode'] = 'presentation'): Partial<Ingredients> => ({
  isTouch: false,
  sizes: [
    [1024, 768],
    [1920, 1080],
  ],
  mode,
  kind: 'scene',
  address: `#/scene/${scene}?stop=1`,
  advances: 12,
  answer: 'poll',
});

const MEETINGS: Record<string, Partial<Ingredients>> = {
  'a received what-if': {
    hasWhatIf: true,
    received: { title: '', notes: [] },
    sizes: [
      [768, 1024],
      [360, 640],
      [844, 340],
    ],
  },
  'a stalled what-if of a scene': {
    kind: 'scene',
    address: '#/scene/stale-read?stop=1',
    advances: 3,
    answer: 'user',
    hasWhatIf: true,
    sizes: [[844, 340]],
  },
  'a long title and a long note above a stalled what-if': {
    kind: 'scene',
    address: '#/scene/class-is-the-cluster?stop=1',
    advances: 4,
    answer: 'user',
    hasWhatIf: true,
    received: { title: 'A long title. '.repeat(8), notes: ['A long note. '.repeat(30)] },
    sizes: [
      [360, 640],
      [844, 340],
    ],
  },
  'an answered question in the debugger': {
    kind: 'scene',
    address: '#/scene/which-follower?stop=1',
    advances: 4,
    answer: 'user',
    debugger: { tab: 'story', list: null },
    sizes: [
      [667, 331],
      [390, 664],
    ],
  },
  'a long question on a sideways phone': {
    kind: 'scene',
    address: '#/scene/split-brain?stop=1',
    advances: 5,
    sizes: [[667, 331]],
  },
  'a drawing beside a question in a frame': {
    mode: 'embed',
    kind: 'scene',
    address: '#/scene/paxos-and-raft?stop=1',
    advances: 3,
    sizes: [[360, 480]],
  },
  'a what-if in the past': {
    hasWhatIf: true,
    sizes: [
      [768, 1024],
      [667, 331],
      [844, 340],
    ],
  },
  'nine servers on a phone': {
    address: NINE_SERVERS,
    sizes: [
      [390, 664],
      [844, 340],
      [667, 331],
    ],
  },
  'nine servers on a laptop': { address: NINE_SERVERS, isTouch: false, sizes: [[1366, 650]] },
  'seven servers and a note': { address: '#/run?servers=7&at=500ms', received: NOTE, sizes: [[390, 664]] },
  'nine servers beside a script': { kind: 'script', address: NINE_IN_SCRIPT, sizes: [[768, 1024]] },
  'the Chinese debugger with a breakpoint': {
    isTouch: false,
    isChinese: true,
    debugger: { tab: 'code', list: 'breakpoints' },
    sizes: [
      [1280, 800],
      [1366, 650],
    ],
  },
  'five watches': { isTouch: false, debugger: { tab: 'code', list: 'watches' }, sizes: [[1280, 800]] },
  'a poll on a split vote': poll('split-vote'),
  'a poll on a shared voter': poll('shared-voter'),
  'a poll with long choices': { ...poll('connected-majority'), sizes: [[1280, 800]] },
  'a note above a script of nine servers': {
    kind: 'script',
    address: NINE_IN_SCRIPT,
    received: { title: '', notes: ['Why does S2 not get x=1, although the leader has sent it? '.repeat(3)] },
    sizes: [[390, 664]],
  },
  'a question above five watches': {
    kind: 'scene',
    address: '#/scene/committing-own-term?stop=1',
    advances: 3,
    isChinese: true,
    debugger: { tab: 'story', list: 'watches' },
    sizes: [[768, 1024]],
  },
  'the debugger in a what-if below two notes': {
    kind: 'scene',
    address: '#/scene/too-far-behind?stop=1',
    advances: 5,
    answer: 'user',
    hasWhatIf: true,
    debugger: { tab: 'story', list: null },
    received: { title: '', notes: ['Why does S2 not get x=1? '.repeat(12), 'And here?'] },
    sizes: [
      [360, 740],
      [740, 360],
    ],
  },
  'a poll above the unfolded actions': { ...poll('shared-voter'), unfoldsActions: true },
  'a title page': {
    isTouch: false,
    lecture: 'contents',
    sizes: [
      [1366, 650],
      [768, 1024],
      [360, 640],
    ],
  },
  'the tools in the menu': { detour: 'tools', sizes: [[360, 640]] },
  'a poll on an index': poll('safe-to-apply'),
  'a what-if above the timeline’s tools': {
    ...poll('two-leaders'),
    advances: 1,
    answer: 'none',
    hasWhatIf: true,
    isOnTimeline: true,
  },
  'the answer of a majority that is not enough': { ...poll('old-term-trap'), answer: 'user' },
  'a poll in the speaker view': poll('shared-voter', 'speaker'),
  'a what-if in the speaker view': { ...poll('shared-voter', 'speaker'), hasWhatIf: true, sizes: [[1280, 800]] },
  'a script’s answer beside the sharing panel': {
    isTouch: false,
    kind: 'script',
    address: `#/run?script=${encodeURIComponent('S1 wins\nS1 commits x=1\nS1 is isolated\nwho can win?')}`,
    advances: 6,
    isSharing: true,
    sizes: [[1440, 790]],
  },
  'a what-if beside the sharing panel': {
    isTouch: false,
    kind: 'scene',
    address: '#/scene/up-to-date-log?stop=1',
    hasWhatIf: true,
    isSharing: true,
    sizes: [[1440, 790]],
  },
  'the way back to a long title beside Learn’s tabs': {
    received: { title: 'Why does S2 not get x=1? '.repeat(4), notes: ['And here?'] },
    detour: 'scenes',
    sizes: [[1180, 820]],
  },
  'an embedded question': {
    mode: 'embed',
    kind: 'scene',
    address: '#/scene/shared-voter?stop=1',
    advances: 12,
    sizes: [
      [360, 480],
      [390, 480],
    ],
  },
};

export const KNOWN_MEETINGS = Object.entries(MEETINGS).map(([name, changes]) => ({
  name,
  ingredients: { ...PLAIN, ...changes },
}));
