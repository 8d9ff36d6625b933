import { weakMemoize } from '#base/memoize.ts';
import { buildSpec } from '#scenario/build-spec.ts';
import { scheduledActionToJson } from '#scenario/json/action-json.ts';
import type { Scenario, ScheduledActionJson } from '#scenario/types.ts';
import type { Timeline } from '#timeline/timeline.ts';

/** Cached by action, because a timeline retains one spec for each live action, and those specs share their actions. */
const serializeAction = weakMemoize(scheduledActionToJson);

export function serializeActions({ actions }: Timeline['spec']): ScheduledActionJson[] {
  return actions.map(serializeAction);
}

/** Returns the scenario with the timeline's actions, as stored in a file or link. */
export function toScenarioWithActions(scenario: Scenario, timeline: Timeline): Scenario {
  const { actions: _, ...rest } = scenario;
  const actions = serializeActions(timeline.spec);
  return actions.length === 0 ? rest : { ...rest, actions };
}

/** Compares the expanded actions, because a file can express the same thing differently, such as one two-way cut. */
export function hasOnlyOwnActions(scenario: Scenario, timeline: Timeline): boolean {
  return JSON.stringify(buildSpec(scenario).actions) === JSON.stringify(timeline.spec.actions);
}
