import { type LazyJson, LazyList, type LazyRecord } from '../../base/canonical.ts';
import { type BrokenRuleName, getBrokenRule } from '../../engine/broken-rules/broken-rules.ts';
import { advanceWorld, createEngine, getServerRaftConfig } from '../../engine/cluster/cluster.ts';
import { encodeWorldLazily } from '../../engine/cluster/encode.ts';
import { type ClusterSpec, isEditOrder, type TraceEvent, type World } from '../../engine/cluster/types.ts';
import type { InvariantName } from '../../engine/safety/invariants.ts';
import { traceEventToJson } from '../scenario/trace-json.ts';
import { listOverruledSteps } from '../timeline/edit.ts';
import type { AppliedAction, Timeline } from '../timeline/timeline.ts';

/** Why Raft's usual conclusions from a decision may not hold in this run. */
export interface RaftGuaranteeCaveats {
  /** The invariants that have been violated so far. */
  readonly fallen: readonly InvariantName[];
  /** The broken rules that may be revealed, each with the invariants that it can violate. */
  readonly broken: readonly { readonly name: BrokenRuleName; readonly falls: readonly string[] }[];
}

/** Returns the caveats at an event, or null while the run follows Raft and all its assumptions. */
export function getGuaranteeCaveatsAt(
  timeline: Timeline,
  { step, fact }: Pick<TraceEvent, 'step' | 'fact'>,
): RaftGuaranteeCaveats | null {
  const { spec, violations, tamperingActions } = timeline;
  const fallen = violations.filter((violation) => violation.step <= step).map(({ invariant }) => invariant);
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
  };
}

/** Returns no rules if the user is meant to find out which one is broken. */
function listRevealedBrokenRules({ broken, secret }: ClusterSpec): readonly BrokenRuleName[] {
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

/**
 * Returns the broken rules without which this step would have gone differently. Many change what a server receives or
 * sends and show in no decision, so the step is replayed from the same state without each rule.
 */
export function findBrokenRulesAffectingStep(timeline: Timeline, step: number): readonly BrokenRuleName[] {
  const { spec } = timeline;
  const named = listRevealedBrokenRules(spec);
  if (step === 0 || named.length === 0 || spec.recorded !== undefined) return [];
  const [own, world] = timeline.getStateBeforeStep(step);
  const replayWith = (broken: readonly BrokenRuleName[]) =>
    advanceWorld(createEngine({ ...own.spec, broken }, own.plan), world);
  const real = replayWith(named);
  const toComparable = (taken: typeof real, beside: typeof real): LazyJson =>
    taken && [JSON.stringify(taken.events.map(traceEventToJson)), encodeWorldLazily(taken.world, beside?.world)];
  return named.filter((name) => {
    const without = replayWith(named.filter((other) => other !== name));
    return !isEqualAtTail(toComparable(without, real), toComparable(real, without));
  });
}

/** Only this many items at the end of a log are compared. Changes to the others show in the step's events. */
const COMPARED_TAIL_LENGTH = 20;

/**
 * Compares deeply, but only the tails of lists. A step changes a log only at its end, and comparing a long one takes
 * 250 ms.
 */
function isEqualAtTail(one: LazyJson | undefined, other: LazyJson | undefined): boolean {
  if (typeof one !== 'object' || typeof other !== 'object' || one === null || other === null) return one === other;
  if (one instanceof LazyList && other instanceof LazyList) {
    const indexes = Array.from(
      { length: Math.min(COMPARED_TAIL_LENGTH, one.length) },
      (_, nth) => one.length - 1 - nth,
    );
    return one.length === other.length && indexes.every((index) => isEqualAtTail(one.at(index), other.at(index)));
  }
  const own = one as LazyRecord;
  const facing = other as LazyRecord;
  for (const key in own) if (!isEqualAtTail(own[key], facing[key])) return false;
  for (const key in facing) if (own[key] === undefined && facing[key] !== undefined) return false;
  return true;
}
