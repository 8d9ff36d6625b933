import { at } from '../../../base/assert.ts';
import { type BrokenRuleName, getBrokenRule } from '../../../engine/broken-rules/broken-rules.ts';
import type { ClusterSpec } from '../../../engine/cluster/types.ts';
import type { ConfigurationChange } from '../../../raft/configuration.ts';
import { Chances } from './chances.ts';
import { ClientHarmSearch } from './client-harm.ts';
import { type Bounds, ExhaustiveSearch } from './exhaustive/exhaustive.ts';
import type { Start, Wanted } from './moves.ts';
import { randomSearch, searchWithout } from './random.ts';
import type { AllRuns, Progress, Search } from './search.ts';
import { StandstillSearch } from './standstill.ts';
import { startsWith } from './starts.ts';

interface Sought extends Start {
  readonly wanted: Wanted;
  /** The rule to break for it in a cluster of this kind that starts empty; null to search the run as it is. */
  readonly breaking: BrokenRuleName | null;
  readonly seed: number;
  /** Whether the search goes on from the first broken safety rule to harm that a client can see. */
  readonly goesOn: boolean;
}

/** Whether a rule is broken without which no safety rule falls: then a standstill of the cluster is looked for. */
export function isHarmless(breaking: BrokenRuleName | null): boolean {
  return breaking !== null && getBrokenRule(breaking).falls === undefined;
}

/** Whoever searches again takes the next seed, which must not be one that was tried already. */
const SEEDS_APART = 1_000_000;

/**
 * The ways to search, which work best side by side: random runs soon find something, and whoever tries all runs finds the
 * shortest, but sees only what servers do among themselves.
 */
export const METHODS = {
  random: ({ breaking, seed, wanted, goesOn, ...start }: Sought): Search => {
    if (breaking !== null && isHarmless(breaking)) return new StandstillSearch(breaking, start.spec, seed);
    const search =
      breaking === null ? randomSearch(start, wanted, seed) : searchWithout(breaking, start.spec, seed, wanted);
    return goesOn ? new ClientHarmSearch(search) : search;
  },
  /** Other random runs, for a second processor. */
  otherRandom: (sought: Sought): Search => METHODS.random({ ...sought, seed: sought.seed + SEEDS_APART }),
  exhaustive: ({ breaking, wanted, ...start }: Sought): Search => {
    const [plain = start] = breaking === null ? [] : startsWith(breaking, start.spec);
    return new WideningSearch(plain, wanted);
  },
  /** Finds no run. It tells at which event of this one its end was decided. */
  chances: ({ wanted, seed, ...run }: Sought): Search => new Chances(run, wanted, seed),
} as const;
export type MethodName = keyof typeof METHODS;

const NARROW: Bounds = {
  elections: 1,
  commands: 1,
  restarts: 0,
  heartbeats: 0,
  changes: [],
  changesInARun: 0,
  lateMessages: true,
};

/** Each has so many more runs than the one before that it costs little to try those of the first ones again. */
const WIDER: readonly Bounds[] = [
  { ...NARROW, lateMessages: false },
  NARROW,
  { ...NARROW, elections: 2, restarts: 1, lateMessages: false },
  { ...NARROW, elections: 2, commands: 2, restarts: 1, lateMessages: false },
  { ...NARROW, elections: 2, commands: 2, restarts: 1, heartbeats: 1, lateMessages: false },
  { ...NARROW, elections: 3, commands: 2, restarts: 1, heartbeats: 1, lateMessages: false },
  { ...NARROW, elections: 3, commands: 3, restarts: 2, heartbeats: 2, lateMessages: false },
];

/** With more servers, late messages lead to too many states. */
const MOST_SERVERS_WITH_LATE_MESSAGES = 3;

/** Some hundred megabytes. */
const MOST_STATES = 4_000_000;

/** Each server is removed or, if it does not vote yet, added. */
function changesIn({ servers, configuration, raft }: ClusterSpec): readonly ConfigurationChange[] {
  if (raft.membership === 'off') return [];
  return Array.from({ length: servers }, (_, place) => ({
    kind: configuration.includes(place + 1) ? 'removeServer' : 'addServer',
    server: place + 1,
  }));
}

/** Tries all runs in which little may happen, then all in which more may. */
export class WideningSearch implements Search {
  private readonly start: Start;
  private readonly wanted: Wanted;
  private search: ExhaustiveSearch;
  private readonly bounds: readonly Bounds[];
  private nth = 0;
  private eventsBefore = 0;
  private all: AllRuns | null = null;

  constructor(start: Start, wanted: Wanted) {
    this.start = start;
    this.wanted = wanted;
    const isSmall = start.spec.servers <= MOST_SERVERS_WITH_LATE_MESSAGES;
    const changes = changesIn(start.spec);
    this.bounds = WIDER.filter(({ lateMessages }) => isSmall || !lateMessages).map((bounds, nth) =>
      nth === 0 || changes.length === 0 ? bounds : { ...bounds, changes, changesInARun: 1 },
    );
    this.search = new ExhaustiveSearch(start, wanted, at(this.bounds, 0));
  }

  get progress(): Progress {
    const { progress } = this.search;
    const isLast = this.nth === this.bounds.length - 1;
    const isComplete = progress.foundRun !== null || progress.states > MOST_STATES || (progress.isComplete && isLast);
    return { ...progress, events: this.eventsBefore + progress.events, isComplete, all: this.all };
  }

  advance(events: number): void {
    if (this.progress.isComplete) return;
    this.search.advance(events);
    const { isComplete, foundRun, states, events: tried } = this.search.progress;
    if (!isComplete || foundRun !== null) return;
    const { elections, commands, restarts, changesInARun: changes, lateMessages } = at(this.bounds, this.nth);
    this.all = { servers: this.start.spec.servers, elections, commands, restarts, changes, lateMessages, states };
    if (this.nth === this.bounds.length - 1) return;
    this.eventsBefore += tried;
    this.search = new ExhaustiveSearch(this.start, this.wanted, at(this.bounds, ++this.nth));
  }
}
