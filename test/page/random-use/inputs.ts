import * as fc from 'fast-check';

/** What people do with the page, as plain data, so that jsdom and a real browser can play the same sequence. */

export const SCRIPTS = [
  'servers: 5\nS1 becomes leader\nS1 commits x=1 with S2, S3\nS1 crashes\nwho can win?\nS2 becomes leader',
  'servers: A B C\nwith: reads=local\nA wins\nA commits x=1\nA is isolated\nB wins\nB commits x=2\nA reads x',
  'A: 1 1 2\nB: 1 1\nC: 1\nwho can win?\nA wins\nC wins',
] as const;

/** The pages without a run. */
const PAGES = [
  '#/experiment/bug-voteTwice',
  '#/experiment/search',
  '#/learn',
  '#/learn/scenes?q=split+vote',
  '#/teach',
  '#/practise/questions',
  '#/diagnose',
] as const;

export const ADDRESSES = [
  ...SCRIPTS.map((script) => `#/run?script=${encodeURIComponent(script)}`),
  '#/scene/first-election',
  '#/scene/shared-voter',
  '#/scene/up-to-date-log?list=course',
  '#/task/two-leaders',
  '#/run?servers=3&at=400ms',
] as const;

/** A mistake, a refused step and a comment are among them. */
const LINES = ['time passes', 'the leader crashes', 'who is leader?', 'S2 wins', 'B appends y=1', '# later', 'S2 cra'];

/** A `pick` chooses one of whatever is there at that moment, by its remainder. */
export type Input =
  | { readonly kind: 'open'; readonly address: string }
  | { readonly kind: 'clickLink'; readonly address: string }
  | { readonly kind: 'type'; readonly line: string }
  | { readonly kind: 'setServers'; readonly count: number }
  | { readonly kind: 'setSeed'; readonly seed: number }
  | { readonly kind: 'press'; readonly key: (typeof KEYS | typeof STEP_KEYS)[number] }
  | { readonly kind: 'act' | 'drop' | 'override' | 'drag' | 'clickLine' | 'seek' | 'answer'; readonly pick: number }
  | { readonly kind: 'removeLine' | 'follow' | 'breakpoint' | 'watch' | 'note'; readonly pick: number }
  | { readonly kind: 'showCode' | 'backToRaft' | 'nextHit' | 'showTest' }
  | { readonly kind: 'wait' | 'togglePreVote' | 'play' | 'present' | 'addQuestion' }
  | { readonly kind: 'switch'; readonly to: (typeof WORKSPACES)[number] }
  | { readonly kind: 'reload' }
  | { readonly kind: 'back' }
  | { readonly kind: 'forward' };

/** Next and previous, the way back, the other what-if, undo, redo, and the script editor. */
const KEYS = ['→', '←', 'R', 'O', 'Ctrl Z', 'Ctrl Y', 'J'] as const;
const WORKSPACES = ['watch', 'debug', 'script'] as const;
const STEP_KEYS = ['→', '←', 'Shift →', 'Shift ←'] as const;

export const STEPS = fc.constantFrom(...STEP_KEYS).map((key): Input => ({ kind: 'press', key }));

const pick = fc.nat(999);
const withPick = (kind: Extract<Input, { pick: number }>['kind']) =>
  pick.map((number): Input => ({ kind, pick: number }));

export const INPUTS: readonly fc.Arbitrary<Input>[] = [
  fc.constantFrom(...ADDRESSES).map((address) => ({ kind: 'open', address })),
  fc
    .constantFrom(...PAGES)
    .chain((address) => fc.constantFrom<Input>({ kind: 'clickLink', address }, { kind: 'open', address })),
  fc.constantFrom(...LINES).map((line) => ({ kind: 'type', line })),
  fc.constantFrom(7, 3, 5).map((count) => ({ kind: 'setServers', count })),
  fc.constantFrom<Input>({ kind: 'togglePreVote' }, { kind: 'setSeed', seed: 2 }, { kind: 'setSeed', seed: 3 }),
  fc.constant({ kind: 'press', key: '→' }),
  fc.constantFrom(...KEYS).map((key) => ({ kind: 'press', key })),
  fc.constantFrom(...KEYS).map((key) => ({ kind: 'press', key })),
  ...(['act', 'drop', 'override', 'drag', 'clickLine', 'seek', 'answer'] as const).map(withPick),
  fc.constantFrom<Input>({ kind: 'play' }, { kind: 'addQuestion' }),
  withPick('removeLine'),
  withPick('note'),
  fc.oneof(...(['follow', 'breakpoint', 'watch'] as const).map(withPick)),
  fc.constantFrom<Input>({ kind: 'showCode' }, { kind: 'backToRaft' }, { kind: 'nextHit' }, { kind: 'showTest' }),
  fc.constantFrom(...WORKSPACES).map((to) => ({ kind: 'switch', to })),
  fc.constant({ kind: 'present' }),
  fc.constantFrom<Input>({ kind: 'reload' }, { kind: 'back' }, { kind: 'forward' }),
];

export const FIRST_ADDRESS: fc.Arbitrary<string> = fc.constantFrom(...ADDRESSES, '#/', PAGES[0]);

export function choose<T>(items: readonly T[], number: number): T | undefined {
  return items[number % items.length];
}
