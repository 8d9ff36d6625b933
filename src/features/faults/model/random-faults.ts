import { getLeadershipStatus } from '#analysis/preconditions/stall.ts';
import type { Job } from '#base/job.ts';
import { US_PER_MS } from '#base/time.ts';
import { getSpecLink, openClusterRun } from '#engine/cluster/cluster.ts';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import type {
  ClusterAction,
  ClusterPlacedAction,
  ClusterRun,
  FinishedOperation,
  World,
} from '#engine/cluster/types.ts';
import {
  findStableLeader,
  haveEqualLogs,
  listRepairActions,
  RECOVERY_LIMIT_IN_TIMEOUTS,
} from '#engine/safety/healing.ts';
import { listClients } from '#engine/safety/history.ts';
import { faultActions, type WeightedFault } from '#engine/safety/swarm/faults.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import type { RunCursor } from '#timeline/stop-finder.ts';
import type { Timeline } from '#timeline/timeline.ts';

/**
 * Plans a stretch of random commands and faults, and the repair after it. Each action is chosen from the state that the
 * earlier ones have led to, so the plan is played on a copy of the run.
 */

/** A round has a command and then a fault, whose consequences get this many of the longest election timeout. */
const TIMEOUTS_PER_ROUND = 2;
/** Some faults strike while the command is being replicated, which is when a broken rule does harm. */
const INTERRUPTING_PERCENT = 50;

type Weights = readonly (readonly [weight: number, fault: WeightedFault])[];

const CRASHES: Weights = [
  [3, 'crashLeader'],
  [1, 'crash'],
];
const PARTITIONS: Weights = [
  [3, 'isolateLeader'],
  [1, 'partition'],
];
const REPAIRS: Weights = [
  [2, 'restart'],
  [2, 'healAll'],
];
const ANY: Weights = [...CRASHES, ...PARTITIONS, ...REPAIRS];
/** The faults to draw from in each round. At the automatic speed, a round takes about half a minute. */
const ROUNDS = [CRASHES, PARTITIONS, ANY, ANY];
/** How often to draw before giving up on a fault. One may have no target, such as a restart while all servers run. */
const MAX_DRAWS = 20;

/** What a stretch that violates no safety rule comes to. Plain data, because the browser's history stores it. */
export interface FaultOutcome {
  readonly end: RunCursor;
  readonly crashes: number;
  readonly partitions: number;
  readonly commands: number;
  /** How many of the commands their client knows to be committed. */
  readonly confirmed: number;
  /** Whether there is a leader again, whose log has all of those, is committed, and is on every member. */
  readonly hasRecovered: boolean;
}

export interface FaultPlan {
  readonly actions: readonly ClusterPlacedAction[];
  /** Null if the actions lead to a violation. They end there. */
  readonly outcome: FaultOutcome | null;
}

/** Plans from a moment before which no safety rule is violated. Each `attempt` gives another plan. */
export function* planRandomFaults(timeline: Timeline, from: RunCursor, attempt: number): Job<FaultPlan, number> {
  const planner = new Planner(timeline, from, new RandomStream(timeline.spec.seed + from.step, attempt));
  planner.releaseTimers();

  for (const [round, faults] of ROUNDS.entries()) {
    planner.playRound(faults);
    yield round / ROUNDS.length;
  }

  planner.repair();
  for (let waited = 0; waited < RECOVERY_LIMIT_IN_TIMEOUTS && !planner.isOver(); waited++) {
    planner.awaitRecovery();
    yield 1;
  }
  return planner.finish();
}

class Planner {
  private readonly actions: ClusterPlacedAction[] = [];
  private readonly random: RandomStream;
  private readonly timeoutUs: number;
  private run: Timeline;
  /** The time of the next action. The run is simulated up to just before it. */
  private nowUs: number;

  constructor(timeline: Timeline, from: RunCursor, random: RandomStream) {
    this.random = random;
    this.timeoutUs = timeline.spec.electionTimeout.highUs;
    this.run = timeline.branch(from.step, []);
    this.nowUs = from.atUs;
    this.wait(1);
  }

  /**
   * Unfreezes the election timers. A script or a scene may have stopped them, and then no fault would be followed by an
   * election.
   */
  releaseTimers(): void {
    this.act(listRepairActions(this.run.spec, this.open()).filter((action) => action.do === 'unfreezeTimer'));
  }

  playRound(faults: Weights): void {
    const { leaders, cause } = getLeadershipStatus(this.run.spec, this.world());
    if (leaders.length > 0) {
      this.sendCommand();
      const roundTripUs = 2 * getSpecLink(this.run.spec, 1, 1).highUs;
      this.wait(this.random.chance(INTERRUPTING_PERCENT) ? this.random.between(1, 2 * roundTripUs) : this.timeoutUs);
    }

    // More faults would only prolong an outage.
    const repair = cause === null ? [] : this.drawFault(REPAIRS);
    this.act(repair.length > 0 ? repair : this.drawFault(faults));
    this.wait(TIMEOUTS_PER_ROUND * this.timeoutUs);
  }

  repair(): void {
    const run = this.open();
    const isCut = run.links.some(({ cut }) => cut);

    // The speeds of links, disks and clocks are the user's settings, which no random fault has changed.
    const isNeeded = ({ do: kind }: ClusterAction): boolean =>
      kind === 'healAll' ? isCut : !['setLink', 'setDisk', 'setClock'].includes(kind);
    const repairs = listRepairActions(this.run.spec, run).filter(isNeeded);
    if (repairs.length === 0) return;

    this.act(repairs);
    this.wait(this.timeoutUs);
  }

  /**
   * Waits for the cluster to recover, and sends a command if the leader has no entry of its term. A new leader commits
   * the entries of its predecessors only together with one of its own.
   */
  awaitRecovery(): void {
    const leader = findStableLeader(this.world());
    if (leader !== null && leader.log.lastTerm < leader.currentTerm) this.sendCommand();
    this.wait(this.timeoutUs);
  }

  isOver(): boolean {
    return this.isViolated() || this.hasRecovered();
  }

  finish(): FaultPlan {
    const { actions, run } = this;
    if (this.isViolated()) return { actions, outcome: null };

    const count = (kind: ClusterAction['do']): number => actions.filter(({ action }) => action.do === kind).length;
    const outcome = {
      end: { step: run.steps, atUs: run.endUs },
      crashes: count('crash'),
      partitions: count('partition'),
      commands: count('tell'),
      confirmed: this.listConfirmed().length,
      hasRecovered: this.hasRecovered(),
    };
    return { actions, outcome };
  }

  private drawFault(weights: Weights): readonly ClusterAction[] {
    const run = this.open();
    const spec = { ...this.run.spec, servers: run.serverCount };
    for (let draw = 0; draw < MAX_DRAWS; draw++) {
      const actions = faultActions(this.random.weighted(weights), run, spec, this.random);
      if (actions.length > 0) return actions;
    }
    return [];
  }

  private sendCommand(): void {
    const world = this.world();
    const [client] = listClients(world.hosts);
    const server = findCurrentLeader(world)?.host.address;
    if (client === undefined || server === undefined) return;

    const operation = { kind: 'set', key: this.random.pick(['x', 'y', 'z']), value: client.requestCount + 1 } as const;
    this.act([{ do: 'tell', address: client.address, order: { operation, server } }]);
  }

  private listConfirmed(): readonly FinishedOperation[] {
    const own = new Set(this.actions.map(({ action }) => action));
    const ownSteps = new Set(this.run.appliedActions.filter(({ action }) => own.has(action)).map(({ step }) => step));
    const finished = listClients(this.world().hosts).flatMap((client) => client.finished.toArray());
    return finished.filter(({ startedStep, outcome }) => ownSteps.has(startedStep) && outcome === 'ok');
  }

  private hasRecovered(): boolean {
    const world = this.world();
    const leader = findStableLeader(world);
    if (leader === null || leader.commitIndex < leader.log.lastIndex || !haveEqualLogs(world)) return false;

    const { log } = leader;
    return this.listConfirmed().every(({ index, term }) => index <= log.baseIndex || log.termAt(index) === term);
  }

  private isViolated(): boolean {
    return this.run.violations.length > 0;
  }

  private act(actions: readonly ClusterAction[]): void {
    if (actions.length === 0 || this.isViolated()) return;

    const placed = actions.map((action) => ({ place: { atUs: this.nowUs }, action }));
    this.actions.push(...placed);
    this.run = this.run.branchWithActionList(this.run.steps, [...this.run.spec.actions, ...placed]);
  }

  /** Waits until a whole millisecond, which keeps links short and times legible. */
  private wait(durationUs: number): void {
    if (this.isViolated()) return;
    this.nowUs = Math.ceil((this.nowUs + durationUs) / US_PER_MS) * US_PER_MS;
    this.run.extendTo({ atUs: this.nowUs - 1 });
  }

  private world(): World {
    return this.run.worldAt(this.run.steps);
  }

  private open(): ClusterRun {
    return openClusterRun(this.run.spec, this.world());
  }
}
