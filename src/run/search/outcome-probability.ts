import { at } from '../../base/assert.ts';
import { type ClusterEngine, createEngine } from '../../engine/cluster/cluster.ts';
import {
  type ClusterAction,
  type ClusterRun,
  ELECTION_TIMER,
  HEARTBEAT_TIMER,
  type World,
} from '../../engine/cluster/types.ts';
import { createInvariantMonitor, type InvariantMonitor, type MonitorMark } from '../../engine/safety/monitor.ts';
import { RandomStream } from '../../engine/safety/swarm/random-stream.ts';
import { runActionNow } from '../../engine/simulation/actions.ts';
import { listDeliverableMessages, type SearchGoalPredicate, type SearchStartPoint } from './moves.ts';
import type { IncrementalSearch, SearchProgress, StepRolloutCounts } from './search.ts';

interface Origin {
  readonly step: number;
  futures: number;
  hits: number;
  readonly world: World;
  readonly monitor: InvariantMonitor;
  readonly mark: MonitorMark;
}

/** A rollout ends after this many events. Most violations occur within them or need a new fault. */
const ROLLOUT_LENGTH = 60;
/** The percentage of events that are timers. */
const TIMER_PERCENT = 25;
/** This many rollouts per step estimate a probability to within a few percent. */
const ROLLOUTS_PER_STEP = 400;
/** Only this many final steps of a long run are examined, because the outcome is decided near the end. */
const MAX_ORIGINS = 200;

/**
 * Estimates when a run's outcome became inevitable. It simulates random rollouts from each step and counts those that
 * reach the same outcome. The step at which that rate jumps is the decisive one.
 */
export class OutcomeProbabilitySampler implements IncrementalSearch {
  private readonly engine: ClusterEngine;
  private readonly wanted: SearchGoalPredicate;
  private readonly dice: RandomStream;
  private readonly origins: Origin[] = [];
  private events = 0;
  private turn = 0;

  /** The start's `step` is the event of the run that satisfies the goal. */
  constructor({ spec, step: end }: SearchStartPoint, wanted: SearchGoalPredicate, seed: number) {
    this.wanted = wanted;
    this.dice = new RandomStream(seed);
    const run = createEngine(spec).open(null, false);
    const monitor = createInvariantMonitor(spec, run.world());
    const saveOrigin = (): void => {
      if (run.step <= end - MAX_ORIGINS) return;
      const fork = monitor.fork(monitor.mark());
      this.origins.push({ step: run.step, world: run.world(), monitor: fork, mark: fork.mark(), futures: 0, hits: 0 });
    };
    saveOrigin();
    while (run.step < end - 1 && run.advance()) {
      monitor.observe(run);
      saveOrigin();
    }
    this.engine = createEngine({ ...spec, actions: [] });
  }

  private get isComplete(): boolean {
    return this.turn >= ROLLOUTS_PER_STEP * this.origins.length;
  }

  get progress(): SearchProgress {
    const { events, origins, isComplete } = this;
    const chances = origins.map(({ step, futures, hits }) => ({ step, futures, hits }));
    return { events, states: 0, depth: ROLLOUT_LENGTH, foundRun: null, isComplete, chances };
  }

  /** Samples the steps in round-robin order, so that all estimates are equally precise at any time. */
  advance(events: number): void {
    const until = this.events + events;
    for (; this.events < until && !this.isComplete; this.turn++)
      this.rollOut(at(this.origins, this.turn % this.origins.length));
  }

  private rollOut(origin: Origin): void {
    const { world, monitor, mark } = origin;
    monitor.rewind(mark);
    const run = this.engine.open(world, false);
    origin.futures++;
    for (let left = ROLLOUT_LENGTH; left > 0; left--) {
      const action = sampleNextAction(run, this.dice);
      if (action === null) continue;
      runActionNow(run, action);
      this.events++;
      if (!this.wanted(run, monitor.observe(run), this.engine.spec)) continue;
      origin.hits++;
      return;
    }
  }
}

/**
 * Samples an event that needs no injected fault: a delivery (possibly late), a disk write or a timer. The rates thus
 * show what is likely, not what an adversary could cause.
 */
function sampleNextAction(run: ClusterRun, dice: RandomStream): ClusterAction | null {
  const host = dice.pick(run.hosts);
  const [write] = host.writes;
  if (write !== undefined) return { do: 'takeWrite', server: host.address, write: write.ordinal };
  if (dice.chance(TIMER_PERCENT)) {
    const timer = dice.between(ELECTION_TIMER, HEARTBEAT_TIMER);
    const isArmed = run.timers.dueUs[run.timerIndex(host.address, timer)] !== Infinity;
    return isArmed ? { do: 'takeTimer', server: host.address, timer } : null;
  }
  const messages = listDeliverableMessages(run);
  if (messages.length === 0) return null;
  const { from, to, ordinal, copy } = dice.pick(messages);
  return { do: 'takeMessage', message: { from, to, ordinal, copy } };
}

/** Returns the step that raised the hit rate most, with the step before it. Null if the rate never rises. */
export function findDecisiveStep(
  chances: readonly StepRolloutCounts[],
): { readonly before: StepRolloutCounts; readonly after: StepRolloutCounts } | null {
  let found: { readonly before: StepRolloutCounts; readonly after: StepRolloutCounts } | null = null;
  let maxRise = 0;
  for (const [origin, after] of chances.entries()) {
    const before = chances[origin - 1];
    if (before === undefined) continue;
    const rise = getRolloutHitRate(after) - getRolloutHitRate(before);
    if (rise <= maxRise) continue;
    maxRise = rise;
    found = { before, after };
  }
  return found;
}

export function getRolloutHitRate({ futures, hits }: StepRolloutCounts): number {
  return futures === 0 ? 0 : hits / futures;
}
