import { at } from '#base/assert.ts';
import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { CoverageGuidedExplorer } from './explorer.ts';
import { LeaderSuccessionGenerator } from './leader-succession.ts';
import {
  buildFoundRun,
  type FoundRun,
  pickBetterFoundRun,
  type SearchGoalPredicate,
  SearchStartCheckpoint,
  type SearchStartPoint,
} from './moves.ts';
import type { IncrementalSearch, SearchProgress } from './search.ts';
import { type FoundRunWithStart, RunMinimizer } from './shorten.ts';
import { listSlowDiskFaults, listStartPointsForBrokenRule, withServerCount } from './starts.ts';

/** Creates a search that looks for the goal in random runs from this starting point. */
export function createRandomSearch(start: SearchStartPoint, wanted: SearchGoalPredicate, seed: number): RandomSearch {
  const sources: readonly RunGeneratorConfig[] = [
    [CoverageGuidedExplorer, start],
    [LeaderSuccessionGenerator, start],
  ];
  return new RandomSearch({ sources, wanted, seed, ordinary: null, more: { events: 40_000, runs: 30 } });
}

/** Creates a random search in fresh clusters that break this rule. `ordinary` is a small cluster that starts empty. */
export function createBrokenRuleSearch(
  broken: BrokenRuleName,
  ordinary: ClusterSpec,
  seed: number,
  wanted: SearchGoalPredicate = (_, violations) => violations.length > 0,
): RandomSearch {
  const sources: RunGeneratorConfig[] = [];
  for (const start of listStartPointsForBrokenRule(broken, ordinary)) {
    if (start.spec.servers === ordinary.servers) sources.push([LeaderSuccessionGenerator, start]);
    sources.push([CoverageGuidedExplorer, start]);
  }
  // Spend little extra effort on shorter runs: working out which settings each found run needs takes longer than
  // finding it.
  const more = { events: 15_000, runs: 3 };
  // Most rules fail within a few runs of the right source, so no source should wait long for its turn.
  return new RandomSearch({ sources, wanted, seed, ordinary, more, eventsPerTurn: 250 });
}

/**
 * Creates a random search for the custom rules or the code of `ordinary`, in clusters of three to five servers: a wrong
 * quorum may show only in an even or a larger one.
 */
export function createVerdictSearch(
  ordinary: ClusterSpec,
  plan: Pick<RandomSearchPlan, 'seed' | 'wanted' | 'finish' | 'cost'> & { readonly more?: ExtraEffort },
): RandomSearch {
  const startWith = (servers: number): SearchStartPoint => ({ spec: withServerCount(ordinary, servers), step: 0 });
  const sources: RunGeneratorConfig[] = [
    [CoverageGuidedExplorer, varyStart(startWith(3))],
    [LeaderSuccessionGenerator, startWith(3)],
    [CoverageGuidedExplorer, startWith(3)],
    [CoverageGuidedExplorer, startWith(4)],
    [LeaderSuccessionGenerator, startWith(4)],
    [CoverageGuidedExplorer, startWith(5)],
    [LeaderSuccessionGenerator, startWith(5)],
  ];
  return new RandomSearch({ more: { events: 60_000, runs: 10 }, ...plan, sources, ordinary });
}

/**
 * Under custom rules, a no-op makes each election write an entry, which shortens the runs. Edited code follows no
 * switch, but decides when to wait for its disk, so it gets slow disks.
 */
function varyStart(start: SearchStartPoint): SearchStartPoint {
  const { spec } = start;
  if (spec.code !== undefined) return { ...start, faults: listSlowDiskFaults(spec) };
  return { ...start, spec: { ...spec, raft: { ...spec.raft, noOpOnElection: true } } };
}

/** A generator of random runs and its starting point. */
export type RunGeneratorConfig = readonly [
  Player: typeof CoverageGuidedExplorer | typeof LeaderSuccessionGenerator,
  start: SearchStartPoint,
];

/**
 * After its first find, a search looks for a shorter run for at least `events` events, or until `runs` runs in a row
 * were no shorter.
 */
interface ExtraEffort {
  readonly events: number;
  readonly runs: number;
}

interface RandomSearchPlan {
  readonly sources: readonly RunGeneratorConfig[];
  readonly wanted: SearchGoalPredicate;
  readonly seed: number;
  /** The settings of a found run are reset to these wherever they do not matter. Null keeps them. */
  readonly ordinary: ClusterSpec | null;
  readonly more: ExtraEffort;
  /** The number of events spent on one generator before switching to the next. */
  readonly eventsPerTurn?: number;
  /** Post-processes a minimised run. Returns null to reject it. */
  readonly finish?: (found: FoundRunWithStart) => FoundRun | null;
  /** Ranks the finished runs, of which the search keeps the cheapest. By default, it is the number of events. */
  readonly cost?: (run: FoundRun) => number;
}

const DEFAULT_EVENTS_PER_TURN = 2000;

/**
 * Generates random runs from several sources in turn, and minimises each run that reaches the goal. Minimisation only
 * finds a local minimum, so the search collects several runs and keeps the shortest.
 */
export class RandomSearch implements IncrementalSearch {
  readonly plan: RandomSearchPlan;
  /** The shortest fully minimised run so far. */
  shortest: FoundRunWithStart | null = null;
  private readonly generators: readonly (CoverageGuidedExplorer | LeaderSuccessionGenerator)[];
  private turn = 0;
  private shortening: RunMinimizer | null = null;
  private shortenedEvents = 0;
  private runsWithoutImprovement = 0;
  private lowestCost = Infinity;
  private eventLimit = Infinity;

  constructor(plan: RandomSearchPlan) {
    this.plan = plan;
    const { sources, wanted, seed } = plan;
    this.generators = sources.map(
      ([GeneratorClass, start], index) =>
        new GeneratorClass(new SearchStartCheckpoint(start), wanted, new RandomStream(seed, index)),
    );
  }

  get progress(): SearchProgress {
    const { generators, shortening, shortest, events } = this;
    const partiallyMinimized = this.plan.finish === undefined ? (shortening?.progress.foundRun ?? null) : null;
    return {
      events,
      states: generators.reduce((sum, { states }) => sum + states, 0),
      depth: Math.max(...generators.map(({ depth }) => depth)),
      foundRun: pickBetterFoundRun(shortest?.foundRun ?? null, partiallyMinimized),
      isComplete: this.isComplete,
    };
  }

  private get events(): number {
    const shortened = this.shortenedEvents + (this.shortening?.progress.events ?? 0);
    return this.generators.reduce((sum, { events }) => sum + events, shortened);
  }

  private get isComplete(): boolean {
    return (
      this.shortening === null && (this.events >= this.eventLimit || this.runsWithoutImprovement >= this.plan.more.runs)
    );
  }

  advance(events: number): void {
    const until = this.events + events;
    while (this.events < until && !this.isComplete) {
      if (this.shortening === null) this.generateRun();
      else this.shorten(this.shortening, until - this.events);
    }
  }

  private generateRun(): void {
    const { generators, plan, turn } = this;
    const index = turn % generators.length;
    const generator = at(generators, index);
    const found = generator.play();
    const rounds = Math.floor(turn / generators.length) + 1;
    if (found !== null || generator.events >= rounds * (plan.eventsPerTurn ?? DEFAULT_EVENTS_PER_TURN)) this.turn++;
    if (found === null) return;
    const [, start] = at(plan.sources, index);
    const foundRun = buildFoundRun(new SearchStartCheckpoint(start), found);
    // The minimised run must still violate one of the invariants that the original violated.
    const names = foundRun.broken.map(({ invariant }) => invariant);
    const wanted: SearchGoalPredicate = (run, broken, spec) =>
      plan.wanted(run, broken, spec) &&
      (names.length === 0 || broken.some(({ invariant }) => names.includes(invariant)));
    this.shortening = new RunMinimizer({ start, foundRun }, wanted, plan.ordinary);
  }

  private shorten(shortening: RunMinimizer, events: number): void {
    shortening.advance(events);
    if (!shortening.progress.isComplete) return;
    this.shortenedEvents += shortening.progress.events;
    this.shortening = null;
    const { started } = shortening;
    const { finish, more, cost } = this.plan;
    const foundRun = finish === undefined ? started.foundRun : finish(started);
    if (foundRun === null) return;
    if (this.shortest === null) this.eventLimit = Math.floor(1.5 * this.events) + more.events;
    const ownCost = cost?.(foundRun) ?? foundRun.moves.length;
    const isBetter = ownCost < this.lowestCost;
    this.runsWithoutImprovement = isBetter ? 0 : this.runsWithoutImprovement + 1;
    if (!isBetter) return;
    this.lowestCost = ownCost;
    this.shortest = { ...started, foundRun };
  }
}
