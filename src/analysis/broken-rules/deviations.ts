import { type BrokenRuleName, getBrokenRule } from '#engine/broken-rules/broken-rules.ts';
import { getServerRaftConfig } from '#engine/cluster/cluster.ts';
import { hasKnownHandlers } from '#engine/cluster/run-traits.ts';
import { type ClusterSpec, isEditOrder, type TraceEvent, type World } from '#engine/cluster/types.ts';
import type { InvariantName } from '#engine/safety/invariants.ts';
import { isRuleReplaced } from '#timeline/decisions.ts';
import { listOverruledSteps } from '#timeline/editing/edit.ts';
import type { AppliedAction, Timeline } from '#timeline/timeline.ts';

/** Why Raft's usual conclusions from a decision may not hold in this run. */
export interface RaftGuaranteeCaveats {
  /** The invariants that have been violated so far. */
  readonly fallen: readonly InvariantName[];
  /** The broken rules that may be revealed, each with the invariants that it can violate. */
  readonly broken: readonly { readonly name: BrokenRuleName; readonly falls: readonly string[] }[];
  readonly hasEditedCode?: boolean;
  readonly isRuleReplaced?: boolean;
}

/** What holds for every event under edited code, for callers that have no timeline. */
export const CODE_CAVEATS: RaftGuaranteeCaveats = { fallen: [], broken: [], hasEditedCode: true };

/** Returns the caveats at an event, or null while the run follows Raft and all its assumptions. */
export function getGuaranteeCaveatsAt(
  timeline: Timeline,
  { step, fact }: Pick<TraceEvent, 'step' | 'fact'>,
): RaftGuaranteeCaveats | null {
  const { spec, violations, tamperingActions } = timeline;
  const fallen = violations.filter((violation) => violation.step <= step).map(({ invariant }) => invariant);
  if (!hasKnownHandlers(spec)) return { ...CODE_CAVEATS, fallen };

  const isByLease = fact.type === 'LeaseChecked' || (fact.type === 'ReadServed' && fact.mode === 'lease');
  const isRaft =
    spec.broken.length + fallen.length === 0 &&
    spec.rules === undefined &&
    !tamperingActions.some((taken) => taken.step <= step && violatesRaftAssumptions(taken, timeline)) &&
    listOverruledSteps(timeline, step).length === 0 &&
    !(isByLease && isLeaseUnsafe(spec, timeline.worldAt(step)));
  if (isRaft) return null;
  return {
    fallen,
    broken: listRevealedBrokenRules(spec).map((name) => ({ name, falls: getBrokenRule(name).falls ?? [] })),
    isRuleReplaced: 'decision' in fact && isRuleReplaced(spec, fact.decision),
  };
}

/** Returns no rules if the user is meant to find out which one is broken. */
export function listRevealedBrokenRules({ broken, secret }: ClusterSpec): readonly BrokenRuleName[] {
  return secret === true ? [] : broken;
}

/** Raft does not tolerate manually edited state, or a disk wipe without catching up before voting. */
function violatesRaftAssumptions({ action }: AppliedAction, { spec }: Timeline): boolean {
  if (action.do === 'wipe') return !spec.raft.catchUpBeforeVote;
  return action.do === 'tell' && isEditOrder(action.order);
}

/** Leases rely on servers ignoring candidates while they have a leader, and on accurate clocks. */
function isLeaseUnsafe(spec: ClusterSpec, { hosts }: World): boolean {
  return hosts.some(
    ({ address, state, clock, switches }) =>
      state.kind === 'server' && (clock !== null || !getServerRaftConfig(spec, address, false, switches).stickiness),
  );
}
