import { at } from '../../../base/assert.ts';
import type { BrokenRuleName } from '../../../engine/broken-rules/broken-rules.ts';
import type { ClusterSpec } from '../../../engine/cluster/types.ts';
import { RandomStream } from '../../../engine/safety/swarm/random-stream.ts';
import { Explorer } from './explorer.ts';
import { betterRun, type FoundRun, foundRunOf, Opening, type Start, type Wanted } from './moves.ts';
import { Reigns } from './reigns.ts';
import type { Progress, Search } from './search.ts';
import { Shortening, type StartedRun } from './shorten.ts';
import { startsWith } from './starts.ts';

/** Looks for an event that has what is wanted in random runs from this moment on. */
export function randomSearch(start: Start, wanted: Wanted, seed: number): RandomSearch {
  const sources: readonly Source[] = [
    [Explorer, start],
    [Reigns, start],
  ];
  return new RandomSearch({ sources, wanted, seed, ordinary: null, more: { events: 40_000, runs: 30 } });
}

/** The same in new clusters that break this rule. `ordinary` is a small cluster that starts empty. */
export function searchWithout(
  broken: BrokenRuleName,
  ordinary: ClusterSpec,
  seed: number,
  wanted: Wanted = (_, violations) => violations.length > 0,
): RandomSearch {
  const starts = startsWith(broken, ordinary);
  const sources = [...starts.map((start): Source => [Explorer, start]), [Reigns, at(starts, 0)] as const];
  // To find out which settings a run needs takes longer than to find it.
  return new RandomSearch({ sources, wanted, seed, ordinary, more: { events: 15_000, runs: 3 } });
}

/** How random runs are drawn, and where they begin. */
export type Source = readonly [Player: typeof Explorer | typeof Reigns, start: Start];

/** After the first run, a search looks for a shorter one for at least so many events, or until so many in a row were no shorter. */
interface More {
  readonly events: number;
  readonly runs: number;
}

interface Plan {
  readonly sources: readonly Source[];
  readonly wanted: Wanted;
  readonly seed: number;
  /** The settings of a run that is found become like these where they do not matter. Null: they stay. */
  readonly ordinary: ClusterSpec | null;
  readonly more: More;
  /** Completes a run that was made short. Null if it is of no use after all. */
  readonly finish?: (found: StartedRun) => FoundRun | null;
}

/** How many events a search spends on one source before it takes the next. */
const TURN = 2000;

/**
 * Random runs from several sources, which take turns. Each run that is found is made short. No event can then be left out of
 * it, but other events may lead there sooner. So the search finds several runs, and keeps the shortest.
 */
export class RandomSearch implements Search {
  readonly plan: Plan;
  /** The shortest run that was made short to the end. */
  shortest: StartedRun | null = null;
  private readonly players: readonly (Explorer | Reigns)[];
  private turn = 0;
  private shortening: Shortening | null = null;
  private shortenedEvents = 0;
  private runsInVain = 0;
  private lastEvent = Infinity;

  constructor(plan: Plan) {
    this.plan = plan;
    const { sources, wanted, seed } = plan;
    this.players = sources.map(
      ([Player, start], nth) => new Player(new Opening(start), wanted, new RandomStream(seed, nth)),
    );
  }

  get progress(): Progress {
    const { players, shortening, shortest, events } = this;
    const halfway = this.plan.finish === undefined ? (shortening?.progress.foundRun ?? null) : null;
    return {
      events,
      states: players.reduce((sum, { states }) => sum + states, 0),
      depth: Math.max(...players.map(({ depth }) => depth)),
      foundRun: betterRun(shortest?.foundRun ?? null, halfway),
      isComplete: this.isComplete,
    };
  }

  private get events(): number {
    const shortened = this.shortenedEvents + (this.shortening?.progress.events ?? 0);
    return this.players.reduce((sum, { events }) => sum + events, shortened);
  }

  private get isComplete(): boolean {
    return this.shortening === null && (this.events >= this.lastEvent || this.runsInVain >= this.plan.more.runs);
  }

  advance(events: number): void {
    const until = this.events + events;
    while (this.events < until && !this.isComplete) {
      if (this.shortening === null) this.play();
      else this.shorten(this.shortening, until - this.events);
    }
  }

  private play(): void {
    const { players, plan, turn } = this;
    const nth = turn % players.length;
    const player = at(players, nth);
    const found = player.play();
    if (found !== null || player.events >= (Math.floor(turn / players.length) + 1) * TURN) this.turn++;
    if (found === null) return;
    const [, start] = at(plan.sources, nth);
    const foundRun = foundRunOf(new Opening(start), found);
    // In the end the run breaks a safety rule that it broke when it was found.
    const names = foundRun.broken.map(({ invariant }) => invariant);
    const wanted: Wanted = (run, broken, spec) =>
      plan.wanted(run, broken, spec) &&
      (names.length === 0 || broken.some(({ invariant }) => names.includes(invariant)));
    this.shortening = new Shortening({ start, foundRun }, wanted, plan.ordinary);
  }

  private shorten(shortening: Shortening, events: number): void {
    shortening.advance(events);
    if (!shortening.progress.isComplete) return;
    this.shortenedEvents += shortening.progress.events;
    this.shortening = null;
    const { started } = shortening;
    const { finish, more } = this.plan;
    const foundRun = finish === undefined ? started.foundRun : finish(started);
    if (foundRun === null) return;
    if (this.shortest === null) this.lastEvent = Math.floor(1.5 * this.events) + more.events;
    const isShorter = foundRun.moves.length < (this.shortest?.foundRun.moves.length ?? Infinity);
    this.runsInVain = isShorter ? 0 : this.runsInVain + 1;
    if (isShorter) this.shortest = { ...started, foundRun };
  }
}
