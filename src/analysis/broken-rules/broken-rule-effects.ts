import { type LazyJson, LazyList, type LazyRecord } from '#base/canonical.ts';
import { BROKEN_RULE_NAMES, type BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import { advanceWorld, createEngine } from '#engine/cluster/cluster.ts';
import { encodeWorldLazily } from '#engine/cluster/encode.ts';
import type { World } from '#engine/cluster/types.ts';
import { traceEventToJson } from '#scenario/json/trace-json.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { listRevealedBrokenRules } from './deviations.ts';

/**
 * Returns the broken rules without which this step would have gone differently. Many change what a server receives or
 * sends and show in no decision, so the step is replayed from the same state without each rule.
 */
export function findBrokenRulesAffectingStep(timeline: Timeline, step: number): readonly BrokenRuleName[] {
  const { spec } = timeline;
  const named = listRevealedBrokenRules(spec);
  if (step === 0 || named.length === 0 || spec.recorded !== undefined) return [];
  const differs = createRuleTrial(timeline, step);
  return named.filter((name) => differs(named.filter((other) => other !== name)));
}

/** Returns the rules that the run follows, and whose breaking would change this step. */
export function findRulesToBreakAt(timeline: Timeline, step: number): readonly BrokenRuleName[] {
  const { broken, secret, recorded, code } = timeline.spec;
  if (step === 0 || secret === true || recorded !== undefined || isSmallProtocol(timeline.spec) || code !== undefined)
    return [];
  const differs = createRuleTrial(timeline, step);
  return BROKEN_RULE_NAMES.filter((name) => !broken.includes(name) && differs([...broken, name]));
}

/** Returns a test of whether a step goes differently with other broken rules than its own. */
function createRuleTrial(timeline: Timeline, step: number): (broken: readonly BrokenRuleName[]) => boolean {
  const [own, world] = timeline.getStateBeforeStep(step);
  const replayWith = (broken: readonly BrokenRuleName[]) =>
    advanceWorld(createEngine({ ...own.spec, broken }, own.plan), world);
  const real = replayWith(own.spec.broken);
  const toComparable = (taken: typeof real, beside: typeof real): LazyJson =>
    taken && [JSON.stringify(taken.events.map(traceEventToJson)), encodeWorldLazily(taken.world, beside?.world)];
  return (broken) => {
    const other = replayWith(broken);
    return !isEqualAtTail(toComparable(other, real), toComparable(real, other));
  };
}

/** Returns whether two outcomes of one step are the same state. */
export function haveSameState(world: World, other: World): boolean {
  return isEqualAtTail(encodeWorldLazily(world, other), encodeWorldLazily(other, world));
}

/** Only this many items at the end of a log are compared. Changes to the others show in the step's events. */
const COMPARED_TAIL_LENGTH = 20;

/**
 * Compares deeply, but only the tails of lists. A step changes a log only at its end, and comparing a long one takes
 * 250 ms.
 */
function isEqualAtTail(a: LazyJson | undefined, b: LazyJson | undefined): boolean {
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
  if (a instanceof LazyList && b instanceof LazyList) {
    const indexes = Array.from(
      { length: Math.min(COMPARED_TAIL_LENGTH, a.length) },
      (_, position) => a.length - 1 - position,
    );
    return a.length === b.length && indexes.every((index) => isEqualAtTail(a.at(index), b.at(index)));
  }
  const own = a as LazyRecord;
  const facing = b as LazyRecord;
  // Edited code also keeps variables that Raft lacks. Those that Raft has are part of the server's state.
  for (const key in own) if (key !== 'program' && !isEqualAtTail(own[key], facing[key])) return false;
  for (const key in facing) if (key !== 'program' && own[key] === undefined && facing[key] !== undefined) return false;
  return true;
}
