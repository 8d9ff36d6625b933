import { at } from '../../../base/assert.ts';
import { type BrokenRuleName, getBrokenRule } from '../../../engine/broken-rules/broken-rules.ts';
import type { ClusterSpec } from '../../../engine/cluster/types.ts';
import type { ConfigurationChange } from '../../../raft/configuration.ts';
import { ClientHarmSearch } from './client-harm.ts';
import { ExhaustiveSearch, type ExhaustiveSearchBounds } from './exhaustive/exhaustive.ts';
import type { SearchGoalPredicate, SearchStartPoint } from './moves.ts';
import { OutcomeProbabilitySampler } from './outcome-probability.ts';
import { createBrokenRuleSearch, createRandomSearch } from './random.ts';
import type { ExhaustiveSearchCoverage, IncrementalSearch, SearchProgress } from './search.ts';
import { ClusterStallSearch } from './stall-search.ts';
import { listStartPointsForBrokenRule } from './starts.ts';

interface SearchRequest extends SearchStartPoint {
  readonly wanted: SearchGoalPredicate;
  /** The rule to break for it in a cluster of this kind that starts empty; null to search the run as it is. */
  readonly breaking: BrokenRuleName | null;
  readonly seed: number;
  /** Whether the search goes on from the first broken safety rule to harm that a client can see. */
  readonly goesOn: boolean;
}

/** Whether a rule is broken without which no safety rule falls: then a standstill of the cluster is looked for. */
export function affectsLivenessOnly(breaking: BrokenRuleName | null): boolean {
  return breaking !== null && getBrokenRule(breaking).falls === undefined;
}

/** Whoever searches again takes the next seed, which must not be one that was tried already. */
const SECOND_SEARCH_SEED_OFFSET = 1_000_000;

/**
 * The ways to search, which work best side by side: random runs soon find something, and whoever tries all runs finds the
 * shortest, but sees only what servers do among themselves.
 */
export const SEARCH_METHODS = {
  random: ({ breaking, seed, wanted, goesOn, ...start }: SearchRequest): IncrementalSearch => {
    if (breaking !== null && affectsLivenessOnly(breaking)) return new ClusterStallSearch(breaking, start.spec, seed);
    const search =
      breaking === null
        ? createRandomSearch(start, wanted, seed)
        : createBrokenRuleSearch(breaking, start.spec, seed, wanted);
    return goesOn ? new ClientHarmSearch(search) : search;
  },
  /** Other random runs, for a second processor. */
  otherRandom: (request: SearchRequest): IncrementalSearch =>
    SEARCH_METHODS.random({ ...request, seed: request.seed + SECOND_SEARCH_SEED_OFFSET }),
  exhaustive: ({ breaking, wanted, ...start }: SearchRequest): IncrementalSearch => {
    const [plain = start] = breaking === null ? [] : listStartPointsForBrokenRule(breaking, start.spec);
    return new IterativeWideningSearch(plain, wanted);
  },
  /** Finds no run. It tells at which event of this one its end was decided. */
  chances: ({ wanted, seed, ...run }: SearchRequest): IncrementalSearch =>
    new OutcomeProbabilitySampler(run, wanted, seed),
} as const;
export type SearchMethodName = keyof typeof SEARCH_METHODS;

const BASE_BOUNDS: ExhaustiveSearchBounds = {
  elections: 1,
  commands: 1,
  restarts: 0,
  heartbeats: 0,
  changes: [],
  changesInARun: 0,
  lateMessages: true,
};

/** Each has so many more runs than the one before that it costs little to try those of the first ones again. */
const WIDENING_BOUNDS: readonly ExhaustiveSearchBounds[] = [
  { ...BASE_BOUNDS, lateMessages: false },
  BASE_BOUNDS,
  { ...BASE_BOUNDS, elections: 2, restarts: 1, lateMessages: false },
  { ...BASE_BOUNDS, elections: 2, commands: 2, restarts: 1, lateMessages: false },
  { ...BASE_BOUNDS, elections: 2, commands: 2, restarts: 1, heartbeats: 1, lateMessages: false },
  { ...BASE_BOUNDS, elections: 3, commands: 2, restarts: 1, heartbeats: 1, lateMessages: false },
  { ...BASE_BOUNDS, elections: 3, commands: 3, restarts: 2, heartbeats: 2, lateMessages: false },
];

/** With more servers, late messages lead to too many states. */
const MAX_SERVERS_WITH_LATE_MESSAGES = 3;

/** Some hundred megabytes. */
const MAX_STATES = 4_000_000;

/** Each server is removed or, if it does not vote yet, added. */
function listConfigurationChanges({ servers, configuration, raft }: ClusterSpec): readonly ConfigurationChange[] {
  if (raft.membership === 'off') return [];
  return Array.from({ length: servers }, (_, index) => ({
    kind: configuration.includes(index + 1) ? 'removeServer' : 'addServer',
    server: index + 1,
  }));
}

/** Tries all runs in which little may happen, then all in which more may. */
export class IterativeWideningSearch implements IncrementalSearch {
  private readonly start: SearchStartPoint;
  private readonly wanted: SearchGoalPredicate;
  private search: ExhaustiveSearch;
  private readonly bounds: readonly ExhaustiveSearchBounds[];
  private nth = 0;
  private eventsBefore = 0;
  private all: ExhaustiveSearchCoverage | null = null;

  constructor(start: SearchStartPoint, wanted: SearchGoalPredicate) {
    this.start = start;
    this.wanted = wanted;
    const isSmall = start.spec.servers <= MAX_SERVERS_WITH_LATE_MESSAGES;
    const changes = listConfigurationChanges(start.spec);
    this.bounds = WIDENING_BOUNDS.filter(({ lateMessages }) => isSmall || !lateMessages).map((bounds, nth) =>
      nth === 0 || changes.length === 0 ? bounds : { ...bounds, changes, changesInARun: 1 },
    );
    this.search = new ExhaustiveSearch(start, wanted, at(this.bounds, 0));
  }

  get progress(): SearchProgress {
    const { progress } = this.search;
    const isLast = this.nth === this.bounds.length - 1;
    const isComplete = progress.foundRun !== null || progress.states > MAX_STATES || (progress.isComplete && isLast);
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
