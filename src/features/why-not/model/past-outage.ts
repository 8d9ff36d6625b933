import { getLeadershipStatus, type StallCause } from '#analysis/preconditions/stall.ts';
import { isDeepEqual } from '#base/deep-equal.ts';
import { getRaftState } from '#engine/cluster/hosts.ts';
import type { ClusterAction, ClusterRun, ClusterSpec, World } from '#engine/cluster/types.ts';
import { majorityOf, type ServerId } from '#raft/configuration.ts';
import { findScriptLine, isDriverDevice } from '#timeline/source-map.ts';
import { MAX_ORDINARY_DOWNTIME_US } from './service.ts';
import { isClientCommand } from './steady-state.ts';

/** A time in which no leader reached a majority. */
export interface PastOutage {
  readonly fromUs: number;
  readonly untilUs: number;
  readonly fromStep: number;
  readonly untilStep: number;
  /** Set if too few voters were available for all of that time. `half` names the side of a joint configuration. */
  readonly shortage: { readonly needed: number; readonly all: number; readonly half?: 'old' | 'new' } | null;
  /** The actions with which it began and ended. Empty where the servers did that by themselves. */
  readonly beganWith: readonly ClusterAction[];
  readonly endedWith: readonly ClusterAction[];
  /** The leader that reached a majority at its end, if there was one yet. */
  readonly leader: ServerId | null;
}

type OpenOutage = Pick<PastOutage, 'fromUs' | 'fromStep' | 'shortage' | 'beganWith'>;

function getShortage(cause: StallCause | null): PastOutage['shortage'] {
  if (cause?.key !== 'tooFewRun') return null;
  const { voters, half } = cause;
  return { needed: majorityOf(voters.length), all: voters.length, ...(half !== null && { half }) };
}

/** Watches a run for outages. An ordinary election does not displace a longer outage before it. */
export class OutageTracker {
  latest: PastOutage | null = null;
  private readonly spec: ClusterSpec;
  private open: OpenOutage | null = null;
  /** The latest actions that share one time. */
  private burst: { readonly atUs: number; readonly actions: ClusterAction[] } | null = null;

  constructor(spec: ClusterSpec, start: World) {
    this.spec = spec;
    this.update(start, []);
  }

  /** Must be called after every step. */
  observe(run: ClusterRun): void {
    const { step, action, before, after, atUs } = run.record;
    if (action !== null && !isClientCommand(action) && !isDriverDevice(this.spec, step, action)) {
      if (this.burst?.atUs !== atUs) this.burst = { atUs, actions: [] };
      this.burst.actions.push(action);
      this.update(run.world(), [...this.burst.actions]);
      return;
    }

    const [was, is] = [getRaftState(before), getRaftState(after)];
    const hasChanged =
      was?.role !== is?.role || was?.currentTerm !== is?.currentTerm || was?.configuration !== is?.configuration;
    if (hasChanged) this.update(run.world(), []);
  }

  private update(world: World, actions: readonly ClusterAction[]): void {
    const { leaders, cause } = getLeadershipStatus(this.spec, world);
    const leader = leaders.find(({ state }) => state === 'followed')?.server ?? null;
    const shortage = getShortage(cause);

    if (this.open !== null && (leader !== null || !isDeepEqual(this.open.shortage, shortage))) {
      this.record({ ...this.open, untilUs: world.nowUs, untilStep: world.step, endedWith: actions, leader });
      this.open = null;
    }
    if (leader === null) {
      this.open ??= { fromUs: world.nowUs, fromStep: world.step, shortage, beganWith: actions };
    }
  }

  private record(outage: PastOutage): void {
    const { latest } = this;
    const isSerious = ({ fromUs, untilUs, shortage }: PastOutage): boolean =>
      shortage !== null || untilUs - fromUs > MAX_ORDINARY_DOWNTIME_US;

    // The election after a shortage of servers is its aftermath.
    const isAftermath = outage.shortage === null && latest?.leader === null && latest.untilUs === outage.fromUs;
    // Lines of a script follow each other without taking time.
    const isInstant =
      outage.fromUs === outage.untilUs &&
      findScriptLine(this.spec, outage.fromStep) === findScriptLine(this.spec, outage.untilStep);
    if (isInstant || isAftermath) return;

    const isFirstElection = outage.fromUs === 0;
    const followsSerious = latest !== null && isSerious(latest);
    if (isSerious(outage) || !(isFirstElection || followsSerious)) this.latest = outage;
  }
}
