import { haveSameState } from '#analysis/broken-rules/broken-rule-effects.ts';
import { at } from '#base/assert.ts';
import { weakMemoize } from '#base/memoize.ts';
import { type ClusterEngine, createEngine } from '#engine/cluster/cluster.ts';
import { listNewlyHeldSends } from '#engine/cluster/held-sends.ts';
import { getRaftState } from '#engine/cluster/hosts.ts';
import { hasUnchangedRules } from '#engine/cluster/run-traits.ts';
import {
  type ClusterRun,
  type ClusterSpec,
  ELECTION_TIMER,
  HEARTBEAT_TIMER,
  type ServerMember,
  type World,
} from '#engine/cluster/types.ts';
import { runActionNow } from '#engine/simulation/actions.ts';
import type { Address } from '#engine/simulation/types.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { type Ending, findDifference } from './differences.ts';
import type { DifferenceFromRaft } from './story-step.ts';

/**
 * Repeats the steps of a run under correct Raft, each from the run's own state. Many broken rules change only what a
 * server sends or restores, and a rule that wrongly says no leaves no event, so the trace alone misses deviations.
 */
export class RaftTwin {
  private readonly engine: ClusterEngine;
  /** The twin has no plan of its own. It is handed each action that the run takes. */
  private readonly noActions: World['actionsDone'];
  private previous: World;

  private constructor(spec: ClusterSpec, start: World) {
    this.engine = createRaftEngine(spec);
    this.noActions = this.engine.open(null, false).world().actionsDone;
    this.previous = start;
  }

  /** Returns null for a run that has no rules other than Raft's. */
  static of(spec: ClusterSpec, getStart: () => World): RaftTwin | null {
    return hasUnchangedRules(spec) || spec.recorded !== undefined ? null : new RaftTwin(spec, getStart());
  }

  /** Returns a server as Raft would have left it in one step of a run. Null if the run has only Raft's rules. */
  static findServerAfter(timeline: Timeline, step: number, address: Address): ServerMember | null {
    const [engine, world] = timeline.getStateBeforeStep(step);
    const twin = RaftTwin.of(timeline.spec, () => world);
    if (twin === null) return null;

    const run = engine.open(world, false);
    run.advance();
    const state = twin.repeatStep(run)?.host(address).state;
    return state?.kind === 'server' ? state : null;
  }

  /** Must be called after every step, in order. Returns whether Raft would have ended the step in another state. */
  differsAfter(run: ClusterRun): boolean {
    const twin = this.repeatStep(run);
    return twin !== null && !haveSameState({ ...this.previous, actionsDone: this.noActions }, twin.world());
  }

  /** Takes the place of `differsAfter` under edited code. A crash of the program is no difference, but a fault. */
  findDifferenceAfter(run: ClusterRun): DifferenceFromRaft | null {
    const twin = this.repeatStep(run);
    const was = getRaftState(run.record.before);
    if (twin === null || was === null) return null;

    const own = readEnding(run, was.id);
    const raft = readEnding(twin, was.id);
    return own && raft && findDifference(own, raft, was);
  }

  private repeatStep(run: ClusterRun): ClusterRun | null {
    const { noActions: actionsDone, previous } = this;
    const { action, atUs, after } = run.record;
    this.previous = run.world();
    if (after?.state.kind !== 'server') return null;

    // Taking a frozen timer or a held message lets its remaining time pass, which `atUs` already includes.
    const takesFrozenTimer = action?.do === 'takeTimer' && after.frozen[action.timer] === true;
    const takesHeldMessage = action?.do === 'takeMessage' && previous.held.length > this.previous.held.length;
    const nowUs = action === null || takesFrozenTimer || takesHeldMessage ? previous.nowUs : atUs;
    const twin = this.engine.open({ ...previous, actionsDone, nowUs }, false);
    if (action === null) twin.advance();
    else runActionNow(twin, action);
    return twin;
  }
}

function createRaftEngine({ rules: _, code: __, ...spec }: ClusterSpec): ClusterEngine {
  return createEngine({ ...spec, broken: [], actions: [] });
}

interface ServerDifference {
  readonly address: Address;
  readonly difference: DifferenceFromRaft;
}

/** Lists the servers that edited code starts differently than Raft would. */
export const listDifferencesAtStart = weakMemoize((timeline: Timeline): ServerDifference[] => {
  const run = timeline.getEngineOfStep(0).open(null, false);
  const twin = createRaftEngine(timeline.spec).open(null, false);

  return run.hosts.flatMap(({ address }) => {
    const own = readEnding(run, address);
    const raft = readEnding(twin, address);
    const difference = own && raft && findDifference(own, raft, raft.member.raft);
    return difference === null ? [] : { address, difference };
  });
});

/** Returns null unless the host is a running server. */
function readEnding(run: ClusterRun, address: Address): Ending | null {
  const host = run.host(address);
  if (!host.up || host.state.kind !== 'server') return null;

  const { step, nowUs, timerDueUs, timerParkedUs, timerSetStep } = run.world();
  const timers = [ELECTION_TIMER, HEARTBEAT_TIMER].map((timer) => {
    const index = run.timerIndex(address, timer);
    const parkedUs = at(timerParkedUs, index);
    const leftUs = parkedUs < 0 ? at(timerDueUs, index) - nowUs : parkedUs;
    return { leftUs, isStarted: leftUs < Infinity && timerSetStep[index] === step };
  });

  const sent = run.record.sent.filter(({ from, copy }) => from === address && copy === 0);
  return { host, member: host.state, sent, held: listNewlyHeldSends(run.record), timers };
}
