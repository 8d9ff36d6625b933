import { omit } from '#base/omit.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import { DEFAULT_SWITCHES, SWITCH_NAMES, type SwitchName } from '#raft/switches.ts';
import {
  type FoundRun,
  replayMovesUntilGoal,
  type SearchGoalPredicate,
  SearchStartCheckpoint,
  type SearchStartPoint,
} from './moves.ts';
import type { IncrementalSearch, SearchProgress } from './search.ts';
import { withServerCount } from './starts.ts';

/**
 * Minimises a run by delta debugging: it removes events while the last one still satisfies the goal, in ever smaller
 * chunks, until no single event can be removed.
 */
export class RunMinimizer implements IncrementalSearch {
  private start: SearchStartPoint;
  private origin: SearchStartCheckpoint;
  private readonly wanted: SearchGoalPredicate;
  private foundRun: FoundRun;
  private events = 0;
  /**
   * The number of events to try removing at once. `end` is the exclusive end index of the next chunk to try; the events
   * from there on have proved necessary in this pass.
   */
  private chunkSize: number;
  private end: number;
  private isComplete = false;
  private hasProgressed = false;

  private readonly ordinary: ClusterSpec | null;

  /** Settings are reset to those of `ordinary` wherever they do not matter. Null keeps them. */
  constructor(found: FoundRunWithStart, wanted: SearchGoalPredicate, ordinary: ClusterSpec | null) {
    const { start, foundRun } = ordinary === null ? found : simplifySettings(found, wanted, ordinary);
    this.ordinary = ordinary;
    this.start = start;
    this.origin = new SearchStartCheckpoint(start);
    this.wanted = wanted;
    this.foundRun = foundRun;
    this.chunkSize = Math.ceil(foundRun.moves.length / 2);
    this.end = foundRun.moves.length;
  }

  get progress(): SearchProgress {
    const { events, foundRun, isComplete } = this;
    return { events, states: 0, depth: foundRun.moves.length, foundRun, isComplete };
  }

  /** The shortest run so far, with the settings that it needs. */
  get started(): FoundRunWithStart {
    return { start: this.start, foundRun: this.foundRun };
  }

  advance(events: number): void {
    const until = this.events + events;
    while (!this.isComplete && this.events < until) this.tryRemovingChunk();
  }

  private tryRemovingChunk(): void {
    if (this.end <= 0) return this.finishPass();
    const { end, chunkSize } = this;
    const { moves } = this.foundRun;
    const first = Math.max(0, end - chunkSize);
    const others = [...moves.slice(0, first), ...moves.slice(end)];
    this.events += others.length;
    const foundRun = replayMovesUntilGoal(this.origin, others, this.wanted);
    this.end = first;
    if (foundRun === null) return;
    // Keep the shorter run. Events that depended on the removed ones are gone too, so `end` must be clamped to its
    // length.
    this.foundRun = foundRun;
    this.hasProgressed = true;
    this.end = Math.min(first, this.foundRun.moves.length);
  }

  /**
   * Ends a pass over the run. Earlier removals can make other events unnecessary, so the final pass must change
   * nothing.
   */
  private finishPass(): void {
    if (this.chunkSize === 1 && !this.hasProgressed && !this.trySimplifyingSettings()) {
      this.isComplete = true;
      return;
    }
    this.chunkSize = Math.max(1, Math.floor(this.chunkSize / 2));
    this.end = this.foundRun.moves.length;
    this.hasProgressed = false;
  }

  /** Returns whether the settings could be simplified. A setting may have mattered only to events that were removed. */
  private trySimplifyingSettings(): boolean {
    if (this.ordinary === null) return false;
    const { start, foundRun } = simplifySettings(this.started, this.wanted, this.ordinary);
    if (start === this.start) return false;
    this.start = start;
    this.origin = new SearchStartCheckpoint(start);
    this.foundRun = foundRun;
    return true;
  }
}

/** A found run and the starting point that it continues from. */
export interface FoundRunWithStart {
  readonly start: SearchStartPoint;
  readonly foundRun: FoundRun;
}

/**
 * Turns off irrelevant switches and adopts the voters and timings of `ordinary`, as long as the last event still
 * satisfies the goal.
 */
function simplifySettings(
  { start, foundRun }: FoundRunWithStart,
  wanted: SearchGoalPredicate,
  ordinary: ClusterSpec,
): FoundRunWithStart {
  let found: FoundRunWithStart = { start, foundRun };
  const attempt = (simplify: (spec: ClusterSpec) => ClusterSpec): void => {
    const spec = simplify(found.start.spec);
    if (JSON.stringify(omit(spec, 'code')) === JSON.stringify(omit(found.start.spec, 'code'))) return;
    const simpler: SearchStartPoint = { ...found.start, spec };
    const played = replayMovesUntilGoal(new SearchStartCheckpoint(simpler), found.foundRun.moves, wanted);
    if (played !== null) found = { start: simpler, foundRun: played };
  };

  const { configuration, links, newcomer, electionTimeout, clientTimeoutUs } = withServerCount(
    ordinary,
    start.spec.servers,
  );
  attempt((spec) => ({ ...spec, links, newcomer }));
  attempt((spec) => ({ ...spec, electionTimeout, clientTimeoutUs }));
  attempt((spec) => ({ ...spec, configuration }));

  // The switches of edited code are written into its text.
  if (ordinary.code !== undefined) return found;
  attempt((spec) => ({ ...spec, raft: DEFAULT_SWITCHES }));

  const withoutSwitch = (name: SwitchName): void =>
    attempt((spec) => ({ ...spec, raft: { ...spec.raft, [name]: DEFAULT_SWITCHES[name] } }));
  SWITCH_NAMES.forEach(withoutSwitch);
  return found;
}
