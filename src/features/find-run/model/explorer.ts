import { at } from '#base/assert.ts';
import type { ClusterAction, World } from '#engine/cluster/types.ts';
import type { InvariantMonitor, MonitorMark } from '#engine/safety/monitor.ts';
import type { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { runActionNow } from '#engine/simulation/actions.ts';
import type { SearchGoalPredicate, SearchStartCheckpoint } from './moves.ts';
import { RandomEventWalk } from './random-walk.ts';
import { computeCoarseStateKind, computeCoverageCell, OPTIONAL_STATE_FEATURES } from './state-kinds.ts';

/** A state from which the search can continue, with the events that led there as a linked list, the latest first. */
interface Checkpoint {
  readonly world: World;
  readonly monitor: InvariantMonitor;
  readonly mark: MonitorMark;
  readonly past: ActionChain | null;
  readonly depth: number;
  visits: number;
}

interface ActionChain {
  readonly action: ClusterAction;
  readonly before: ActionChain | null;
}

/** Much longer runs gain nothing, because they have too many messages in flight to choose from. */
const MAX_DEPTH = 60;

/**
 * Simulates random runs from one start. Every new kind of state becomes a checkpoint, and later runs continue from the
 * least visited ones. This gets further than runs that all begin at the start.
 */
export class CoverageGuidedExplorer {
  private readonly origin: SearchStartCheckpoint;
  private readonly wanted: SearchGoalPredicate;
  private readonly dice: RandomStream;
  private readonly first: Checkpoint;
  /** The checkpoints, grouped by the coarse classification of their state (see `computeCoarseStateKind`). */
  private readonly kinds = new Map<number, Checkpoint[]>();
  private readonly cells = new Set<number>();
  /**
   * The coverage cells (see `computeCoverageCell`) seen since the last restart. Only a state in a new cell becomes a
   * checkpoint.
   */
  private readonly recent = new Set<number>();
  private details: typeof OPTIONAL_STATE_FEATURES;
  private restartInterval = 10_000;
  private restartAt = this.restartInterval;
  events = 0;
  depth = 0;

  constructor(origin: SearchStartCheckpoint, wanted: SearchGoalPredicate, dice: RandomStream) {
    this.origin = origin;
    this.wanted = wanted;
    this.dice = dice;
    this.details = this.sampleDetails();
    const { run, monitor } = origin.open();
    let past: ActionChain | null = null;
    for (const action of origin.faults) {
      runActionNow(run, action);
      monitor.observe(run);
      past = { action, before: past };
    }
    this.first = { world: run.world(), monitor, mark: monitor.mark(), past, depth: origin.faults.length, visits: 0 };
    this.kinds.set(0, [this.first]);
  }

  get states(): number {
    return this.cells.size;
  }

  /** Simulates one run from a rarely visited checkpoint. Returns its events if the last one satisfies the goal. */
  play(): readonly ClusterAction[] | null {
    if (this.events > this.restartAt) this.restart();
    const checkpoint = this.chooseCheckpoint();
    checkpoint.visits++;
    checkpoint.monitor.rewind(checkpoint.mark);

    const { monitor } = checkpoint;
    const run = this.origin.resumeFrom(checkpoint.world);
    const { spec } = this.origin;
    const walk = new RandomEventWalk(spec, this.dice);
    let { past, depth } = checkpoint;
    for (let left = this.dice.between(4, 24); left > 0; left--) {
      const action = walk.next(run);
      if (action === null) continue;

      runActionNow(run, action);
      this.events++;
      past = { action, before: past };
      depth++;

      const broken = monitor.observe(run);
      if (this.wanted(run, broken, spec)) {
        // Force a restart, because the same checkpoints would mostly find the same run again.
        this.restartAt = 0;
        return toActionList(past);
      }

      const kind = computeCoarseStateKind(run, this.details);
      const cell = computeCoverageCell(run, kind);
      if (depth > this.first.depth + MAX_DEPTH || this.recent.has(cell)) continue;
      this.recent.add(cell);
      // `cells` counts distinct states across restarts. A cell's number includes `kind`, whose meaning changes when a
      // restart picks other optional features, so remove it to avoid counting a state twice.
      this.cells.add(cell - kind);
      const fork = monitor.fork(monitor.mark());
      this.addCheckpoint(kind, { world: run.world(), monitor: fork, mark: fork.mark(), past, depth, visits: 0 });
    }

    this.depth = Math.max(this.depth, depth);
    return null;
  }

  /**
   * Discards the checkpoints and starts over. An early checkpoint can be a dead end, and the more checkpoints descend
   * from it, the longer the search takes to escape.
   */
  private restart(): void {
    this.kinds.clear();
    this.kinds.set(0, [this.first]);
    this.recent.clear();
    this.details = this.sampleDetails();
    if (this.restartAt > 0) this.restartInterval = Math.ceil(this.restartInterval * 1.2);
    this.restartAt = this.events + this.restartInterval;
  }

  private sampleDetails(): typeof OPTIONAL_STATE_FEATURES {
    return OPTIONAL_STATE_FEATURES.filter(() => this.dice.chance(35));
  }

  private addCheckpoint(kind: number, checkpoint: Checkpoint): void {
    const others = this.kinds.get(kind);
    if (others === undefined) this.kinds.set(kind, [checkpoint]);
    else others.push(checkpoint);
  }

  private chooseCheckpoint(): Checkpoint {
    const { dice } = this;
    const kinds = [...this.kinds.values()];
    // Prefer kinds that were found later, as they are further from the start.
    const last = kinds.length - 1;
    const checkpoints = at(kinds, Math.max(dice.between(0, last), dice.between(0, last)));
    let chosen = dice.pick(checkpoints);
    for (let more = 0; more < 3; more++) {
      const other = dice.pick(checkpoints);
      if (other.visits < chosen.visits || (other.visits === chosen.visits && other.depth < chosen.depth))
        chosen = other;
    }
    return chosen;
  }
}

function toActionList(past: ActionChain): readonly ClusterAction[] {
  const actions: ClusterAction[] = [];
  for (let at: ActionChain | null = past; at !== null; at = at.before) actions.push(at.action);
  return actions.reverse();
}
