import { haveSameState } from '#analysis/broken-rules/broken-rule-effects.ts';
import { type ClusterEngine, createEngine } from '#engine/cluster/cluster.ts';
import type { ClusterRun, ClusterSpec, World } from '#engine/cluster/types.ts';
import { runActionNow } from '#engine/simulation/actions.ts';

/**
 * Repeats the steps of a run under correct Raft, each from the run's own state. Many broken rules change only what a
 * server sends or restores, and a rule that wrongly says no leaves no event, so the trace alone misses deviations.
 */
export class RaftTwin {
  private readonly engine: ClusterEngine;
  /** The twin has no plan of its own. It is handed each action that the run takes. */
  private readonly noActions: World['actionsDone'];
  private previous: World;

  private constructor({ rules: _, ...spec }: ClusterSpec, start: World) {
    this.engine = createEngine({ ...spec, broken: [], actions: [] });
    this.noActions = this.engine.open(null, false).world().actionsDone;
    this.previous = start;
  }

  /** Returns null for a run that has no rules other than Raft's. */
  static of(spec: ClusterSpec, getStart: () => World): RaftTwin | null {
    const isRaft = spec.broken.length === 0 && spec.rules === undefined;
    return isRaft || spec.recorded !== undefined ? null : new RaftTwin(spec, getStart());
  }

  /** Must be called after every step, in order. Returns whether Raft would have ended the step in another state. */
  differsAfter(run: ClusterRun): boolean {
    const { noActions: actionsDone, previous } = this;
    const { action, atUs, after } = run.record;
    this.previous = run.world();
    if (after?.state.kind !== 'server') return false;

    // Taking a frozen timer or a held message lets its remaining time pass, which `atUs` already includes.
    const takesFrozenTimer = action?.do === 'takeTimer' && after.frozen[action.timer] === true;
    const takesHeldMessage = action?.do === 'takeMessage' && previous.held.length > this.previous.held.length;
    const nowUs = action === null || takesFrozenTimer || takesHeldMessage ? previous.nowUs : atUs;
    const twin = this.engine.open({ ...previous, actionsDone, nowUs }, false);
    if (action === null) twin.advance();
    else runActionNow(twin, action);
    return !haveSameState({ ...this.previous, actionsDone }, twin.world());
  }
}
