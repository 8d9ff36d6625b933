import { at } from '#base/assert.ts';
import { type BrokenRuleName, getBrokenRule } from '#engine/broken-rules/broken-rules.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import type { ConfigurationChange } from '#raft/configuration.ts';
import { ClientHarmSearch } from './client-harm.ts';
import { ExhaustiveSearch, type ExhaustiveSearchBounds } from './exhaustive/exhaustive.ts';
import type { SearchGoalPredicate, SearchStartPoint } from './moves.ts';
import { createBrokenRuleSearch, createRandomSearch } from './random.ts';
import type { ExhaustiveSearchCoverage, IncrementalSearch, SearchProgress } from './search.ts';
import { ClusterStallSearch } from './stall-search.ts';
import { listStartPointsForBrokenRule } from './starts.ts';

interface SearchRequest extends SearchStartPoint {
  readonly wanted: SearchGoalPredicate;
  /** The rule to break in a fresh cluster of this kind, or null to search the given run as it is. */
  readonly breaking: BrokenRuleName | null;
  readonly seed: number;
  /** Whether the search continues from the first invariant violation to harm that a client can observe. */
  readonly goesOn: boolean;
}

/** Whether breaking this rule violates no invariant. The search then looks for a stall instead. */
export function affectsLivenessOnly(breaking: BrokenRuleName | null): boolean {
  return breaking !== null && getBrokenRule(breaking).falls === undefined;
}

/**
 * Added to the seed of the second of two parallel random searches. It is large because repeating a search uses the next
 * seed, which must not repeat the other search's runs.
 */
const SECOND_SEARCH_SEED_OFFSET = 1_000_000;

/**
 * The search methods, which work best in parallel. Random search finds something quickly; exhaustive search finds the
 * shortest run, but covers only interactions between servers.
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
  /** A second random search with a different seed, for a second CPU core. */
  otherRandom: (request: SearchRequest): IncrementalSearch =>
    SEARCH_METHODS.random({ ...request, seed: request.seed + SECOND_SEARCH_SEED_OFFSET }),
  exhaustive: ({ breaking, wanted, ...start }: SearchRequest): IncrementalSearch => {
    const [plain = start] = breaking === null ? [] : listStartPointsForBrokenRule(breaking, start.spec);
    return new IterativeWideningSearch(plain, wanted);
  },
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

/**
 * The bounds of successive exhaustive searches. Each allows so many more runs than the previous one that exploring the
 * earlier runs again costs little.
 */
const WIDENING_BOUNDS: readonly ExhaustiveSearchBounds[] = [
  { ...BASE_BOUNDS, lateMessages: false },
  BASE_BOUNDS,
  { ...BASE_BOUNDS, elections: 2, restarts: 1, lateMessages: false },
  { ...BASE_BOUNDS, elections: 2, commands: 2, restarts: 1, lateMessages: false },
  { ...BASE_BOUNDS, elections: 2, commands: 2, restarts: 1, heartbeats: 1, lateMessages: false },
  { ...BASE_BOUNDS, elections: 3, commands: 2, restarts: 1, heartbeats: 1, lateMessages: false },
  { ...BASE_BOUNDS, elections: 3, commands: 3, restarts: 2, heartbeats: 2, lateMessages: false },
];

/** With more servers, late messages cause too many states. */
const MAX_SERVERS_WITH_LATE_MESSAGES = 3;

/** This many states take a few hundred megabytes. */
const MAX_STATES = 4_000_000;

/** Returns one change per server: its removal if it is a voter, otherwise its addition. */
function listConfigurationChanges({ servers, configuration, raft }: ClusterSpec): readonly ConfigurationChange[] {
  if (raft.membership === 'off') return [];
  return Array.from({ length: servers }, (_, index) => ({
    kind: configuration.includes(index + 1) ? 'removeServer' : 'addServer',
    server: index + 1,
  }));
}

/** Runs exhaustive searches with successively wider bounds. */
export class IterativeWideningSearch implements IncrementalSearch {
  private readonly start: SearchStartPoint;
  private readonly wanted: SearchGoalPredicate;
  private search: ExhaustiveSearch;
  private readonly bounds: readonly ExhaustiveSearchBounds[];
  private boundsIndex = 0;
  private eventsBefore = 0;
  private all: ExhaustiveSearchCoverage | null = null;

  constructor(start: SearchStartPoint, wanted: SearchGoalPredicate) {
    this.start = start;
    this.wanted = wanted;
    const isSmall = start.spec.servers <= MAX_SERVERS_WITH_LATE_MESSAGES;
    const changes = listConfigurationChanges(start.spec);
    this.bounds = WIDENING_BOUNDS.filter(({ lateMessages }) => isSmall || !lateMessages).map((bounds, index) =>
      index === 0 || changes.length === 0 ? bounds : { ...bounds, changes, changesInARun: 1 },
    );
    this.search = new ExhaustiveSearch(start, wanted, at(this.bounds, 0));
  }

  get progress(): SearchProgress {
    const { progress } = this.search;
    const isLast = this.boundsIndex === this.bounds.length - 1;
    const isComplete = progress.foundRun !== null || progress.states > MAX_STATES || (progress.isComplete && isLast);
    return { ...progress, events: this.eventsBefore + progress.events, isComplete, all: this.all };
  }

  advance(events: number): void {
    if (this.progress.isComplete) return;
    this.search.advance(events);
    const { isComplete, foundRun, states, events: tried } = this.search.progress;
    if (!isComplete || foundRun !== null) return;
    const { elections, commands, restarts, changesInARun: changes, lateMessages } = at(this.bounds, this.boundsIndex);
    this.all = { servers: this.start.spec.servers, elections, commands, restarts, changes, lateMessages, states };
    if (this.boundsIndex === this.bounds.length - 1) return;
    this.eventsBefore += tried;
    this.search = new ExhaustiveSearch(this.start, this.wanted, at(this.bounds, ++this.boundsIndex));
  }
}
