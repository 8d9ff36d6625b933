import { canonicalJson, type Json } from '#base/canonical.ts';
import type { Job } from '#base/job.ts';
import type { ClusterAction, ClusterPlacedAction, WireMessage } from '#engine/cluster/types.ts';
import { startsUserAction } from '../steering.ts';
import type { Timeline } from '../timeline.ts';
import { getActionTimeUs, listActionsInRunOrder } from './edit.ts';

/** Compares the actions of two runs by value, so it also works for runs that were read from a link. */

export interface TimedAction {
  readonly action: ClusterAction;
  readonly place: ClusterPlacedAction['place'];
  /** The steering command that this action stands for. */
  readonly partOf: string | undefined;
  /** Null if it waits for an event that has not come. */
  readonly atUs: number | null;
  /** Looks up the message that it acts on. */
  readonly findMessage: () => WireMessage | undefined;
}

export interface ActionChanges {
  readonly added: readonly TimedAction[];
  readonly removed: readonly TimedAction[];
  /** Whether the removed actions are the original's last ones, as after acting in the past. */
  readonly isEndRemoved: boolean;
}

const STEPS_PER_SLICE = 200;
/** `anchorToTime` places an action this long after the step that it followed. */
const ANCHOR_OFFSET_US = 1;

const toKey = (value: object): string => canonicalJson(value as Json);
const getActionKey = ({ action, partOf }: TimedAction): string => partOf ?? toKey(action);

/** Plays a copy, because extending the run itself would show its future in the panes. */
function* listTimedActions(timeline: Timeline): Job<readonly TimedAction[]> {
  const run = timeline.branchWithActionList(timeline.steps, timeline.spec.actions);
  const { actions } = run.spec;
  const lastStep = actions.reduce((last, { place }) => Math.max(last, 'afterStep' in place ? place.afterStep : 0), 0);
  // Each action takes a step, and several can follow the same one.
  while (run.extendTo({ steps: lastStep + actions.length, maxSteps: STEPS_PER_SLICE }) > 0) yield;

  return listActionsInRunOrder(run).flatMap((planned) => {
    const { action, place, off, partOf } = planned.placed;
    if (off === true || !startsUserAction(run.spec, action)) return [];

    const findMessage = (): WireMessage | undefined => {
      const events = planned.step !== null && 'message' in action ? run.eventsOf(planned.step) : [];
      return events.map(({ fact }) => fact).find((fact) => 'envelope' in fact)?.envelope.message;
    };
    return { action, place, partOf, atUs: getActionTimeUs(run, planned), findMessage };
  });
}

/** The time between the repetitions of an action, or null. */
export function getRepeatIntervalUs({ place }: TimedAction): number | null {
  return 'atUs' in place ? (place.repeat?.everyUs ?? null) : null;
}

function isAtSameMoment(a: TimedAction, b: TimedAction): boolean {
  if (toKey(a.place) === toKey(b.place)) return true;
  if (a.atUs === null || b.atUs === null || getRepeatIntervalUs(a) !== getRepeatIntervalUs(b)) return false;
  return Math.abs(a.atUs - b.atUs) <= ANCHOR_OFFSET_US;
}

/** Finds the actions that a what-if has added and removed. One that was moved is both. */
export function* findActionChanges(original: Timeline, whatIf: Timeline): Job<ActionChanges> {
  const before = yield* listTimedActions(original);
  const unmatched: Map<string, TimedAction[]> = Map.groupBy(before, getActionKey);

  const added: TimedAction[] = [];
  for (const timed of yield* listTimedActions(whatIf)) {
    const twins = unmatched.get(getActionKey(timed)) ?? [];
    const index = twins.findIndex((twin) => isAtSameMoment(twin, timed));
    if (index < 0) added.push(timed);
    else twins.splice(index, 1);
    yield;
  }

  const left = new Set([...unmatched.values()].flat());
  const removed = before.filter((timed) => left.has(timed));
  return { added, removed, isEndRemoved: removed.length > 0 && before.at(-removed.length) === removed[0] };
}
