import { LIBRARY } from 'virtual:library';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';

/** Draws what meets on a random screen. compose.ts puts it there, and random-screens.spec.ts audits it. */

type Size = readonly [width: number, height: number];

const PHONES: readonly Size[] = [
  [360, 640],
  [360, 740],
  [390, 664],
  [390, 844],
  [412, 915],
];
const SIDEWAYS_PHONES: readonly Size[] = [
  [667, 331],
  [740, 360],
  [844, 340],
  [915, 412],
];
const TABLETS: readonly Size[] = [
  [768, 1024],
  [820, 1180],
  [1024, 768],
  [1180, 820],
];
const LAPTOPS: readonly Size[] = [
  [1024, 768],
  [1280, 600],
  [1280, 800],
  [1366, 650],
  [1440, 790],
  [1920, 950],
  [1920, 1080],
];
const PROJECTORS: readonly Size[] = [
  [1024, 768],
  [1280, 720],
  [1280, 800],
  [1366, 768],
  [1920, 1080],
];
/** The embed code asks for a frame of this height. */
const FRAME_HEIGHT = 480;

/** A page is loaded once, and then audited at this many sizes. */
export const SIZES_PER_SEED = 4;

export interface Ingredients {
  readonly isTouch: boolean;
  readonly sizes: readonly Size[];
  readonly isChinese: boolean;
  readonly mode: 'app' | 'presentation' | 'speaker' | 'embed';
  readonly kind: 'free' | 'scene' | 'script';
  /** The hash of a handwritten link to the run. */
  readonly address: string;
  /** How often → is pressed, unless a question opens first. */
  readonly advances: number;
  /** Whether an open question is answered, by the user or by a class in two rounds. */
  readonly answer: 'none' | 'user' | 'poll';
  /** Whether the user crashes or restarts a server in the past. */
  readonly hasWhatIf: boolean;
  /** Whether the user clicks *What if…*, and does nothing with it yet. */
  readonly unfoldsActions: boolean;
  readonly debugger: {
    readonly tab: 'story' | 'code' | 'spaceTime';
    readonly list: 'breakpoints' | 'watches' | null;
  } | null;
  /** If set, all of the above is done by a sender, and the screen is that of their link. */
  readonly received: { readonly title: string; readonly notes: readonly string[] } | null;
  readonly hasNotice: boolean;
  readonly isSharing: boolean;
  /** Whether the pointer rests on a presentation's timeline, which brings up its tools. */
  readonly isOnTimeline: boolean;
  /** Whether the user opens the history of a request's row, or of one in the list of all requests. */
  readonly openRequest: 'row' | 'list' | null;
  /** Whether the run is added to a lecture at the end, and shown in its editor or from its title page. */
  readonly lecture: 'editor' | 'contents' | null;
  /** Where the user goes from the run through *Menu*: into its group of tools, or to a tab of *Learn*. */
  readonly detour: 'tools' | 'course' | 'scenes' | null;
}

function drawFreePlay(dice: RandomStream): string {
  const servers = dice.pick([3, 5, 5, 7, 9]);
  const names = Array.from({ length: servers }, (_, index) => `S${index + 1}`);
  const minority = Math.floor(servers / 2);
  const isBroken = dice.chance(15);

  const actions = isBroken ? ['time-out-S1@0ms', 'time-out-S2@0ms'] : [];
  for (let index = 0; index < dice.between(0, 6); index++) actions.push(`set-x-${index}@${400 + 30 * index}ms`);
  if (dice.chance(45))
    actions.push(`partition-${names.slice(0, minority).join('-')}/${names.slice(minority).join('-')}@620ms`);
  if (dice.chance(40)) actions.push(`crash-${dice.pick(['leader', 'S2'])}@650ms`);
  if (dice.chance(50)) actions.push('set-y-3@700ms');

  const parameters = [`servers=${servers}`, `seed=${dice.between(1, 999)}`, `clients=${dice.pick([1, 1, 1, 3])}`];
  if (isBroken) parameters.push('break=voteTwice');
  if (actions.length > 0) parameters.push(`do=${actions.join(',')}`);
  parameters.push(`at=${dice.pick([dice.between(100, 1400), dice.between(705, 735)])}ms`);
  return `#/run?${parameters.join('&')}`;
}

/** Writes and reads of several clients on both sides of a partition, so that some wait, are lost or are stale. */
function drawClientsInTrouble(dice: RandomStream): string {
  const servers = dice.pick([3, 5, 5, 9]);
  const clients = dice.pick([1, 2, 4]);
  const key = dice.pick(['x', 'x', 'balance']);
  const pickClient = (): string => `by-C${dice.between(1, clients)}`;
  const actions = [
    `set-${key}-1-${pickClient()}@400ms`,
    'cut-off-S1@500ms',
    `${dice.pick([`set-${key}-2`, `cas-${key}-1-200`, `add-${key}-1`])}-at-S1-${pickClient()}@520ms`,
    `set-${key}-3000-${pickClient()}@1100ms`,
    `get-${key}-at-S1-${pickClient()}@1200ms`,
    'heal@1300ms',
  ];

  const settings = dice.pick([
    'reads=local',
    'reads=local',
    'reads=readIndex',
    'clientRetries=2',
    'break=answerOnAppend',
  ]);
  const atMs = dice.pick([dice.between(530, 1300), dice.between(1230, 1700)]);
  return `#/run?servers=${servers}&clients=${clients}&${settings}&do=${actions.join(',')}&at=${atMs}ms`;
}

function drawScript(dice: RandomStream): string {
  const lines = [
    `servers: ${dice.pick([3, 5, 7, 9])}`,
    'S1 wins',
    'S1 commits x=1',
    'S1 appends y=2',
    'S1 replicates y=2 to S2',
  ];
  lines.push(
    ...dice.pick([
      [],
      ['S1 crashes', 'S2 wins'],
      ['S1 crashes', 'can y=2 be lost?'],
      ['S1 is isolated', 'who can win?'],
    ]),
  );
  return `#/run?script=${encodeURIComponent(lines.join('\n'))}`;
}

const NOTE_SENTENCE = 'Why does S2 not get x=1 here, although the leader has sent it to everybody? ';

function drawReceived(dice: RandomStream): Ingredients['received'] {
  const drawText = (lengths: readonly number[]): string => NOTE_SENTENCE.repeat(7).slice(0, dice.pick(lengths));
  const notes = Array.from({ length: dice.between(0, 3) }, () => drawText([20, 76, 150, 300, 500]));
  return { title: drawText([0, 0, 30, 120]), notes };
}

function drawSizes(dice: RandomStream, mode: Ingredients['mode'], isTouch: boolean): Size[] {
  const isPresented = mode === 'presentation' || mode === 'speaker';
  let groups = [PHONES, SIDEWAYS_PHONES, TABLETS, PHONES];
  if (!isTouch) groups = [isPresented ? PROJECTORS : LAPTOPS];
  else if (mode === 'embed') groups = [PHONES, PHONES, TABLETS];

  const sizes: Size[] = [];
  for (let index = dice.between(0, 3); sizes.length < SIZES_PER_SEED; index++) {
    const size = dice.pick(groups[index % groups.length] ?? []);
    if (!sizes.includes(size)) sizes.push(size);
  }
  return mode === 'embed' ? sizes.map(([width]) => [width, FRAME_HEIGHT]) : sizes;
}

export function drawIngredients(seed: number): Ingredients {
  const dice = new RandomStream(seed, 221);
  const lectureDice = new RandomStream(seed, 1);
  const detourDice = new RandomStream(seed, 2);
  const mode = dice.weightedKey({ app: 72, presentation: 14, speaker: 5, embed: 9 });
  const isPresented = mode === 'presentation' || mode === 'speaker';
  const isTouch = !isPresented && dice.chance(65);

  const kind = dice.weightedKey(
    mode === 'app' ? { free: 55, scene: 28, script: 17 } : { free: 15, scene: 70, script: 15 },
  );
  const addresses = {
    free: drawFreePlay(dice),
    scene: `#/scene/${dice.pick(LIBRARY).id}?stop=1`,
    script: drawScript(dice),
  };
  const tab = dice.pick(['story', 'story', 'code', 'spaceTime', 'story'] as const);
  const list = dice.pick([null, null, 'breakpoints', 'watches'] as const);

  // Requests have a stream of their own, so that a seed draws the same of everything else with or without them.
  const requestDice = new RandomStream(seed, 223);
  if (requestDice.chance(40)) addresses.free = drawClientsInTrouble(requestDice);

  return {
    isTouch,
    sizes: drawSizes(dice, mode, isTouch),
    isChinese: dice.chance(30),
    mode,
    kind,
    address: addresses[kind],
    advances: kind === 'free' ? 0 : dice.between(0, 7),
    answer: dice.pick(isPresented ? (['none', 'user', 'poll', 'poll'] as const) : (['none', 'user'] as const)),
    hasWhatIf: dice.chance(35),
    unfoldsActions: new RandomStream(seed, 3).chance(15),
    debugger: mode === 'app' && dice.chance(35) ? { tab, list } : null,
    received: mode === 'app' && dice.chance(45) ? drawReceived(dice) : null,
    hasNotice: dice.chance(25),
    isSharing: mode === 'app' && !isTouch && dice.chance(20),
    isOnTimeline: mode === 'presentation' && dice.chance(30),
    openRequest: requestDice.pick([null, null, null, 'row', 'list'] as const),
    lecture: mode === 'app' && lectureDice.chance(20) ? lectureDice.pick(['editor', 'contents'] as const) : null,
    detour: mode === 'app' && detourDice.chance(8) ? detourDice.pick(['tools', 'course', 'scenes'] as const) : null,
  };
}
