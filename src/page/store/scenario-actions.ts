import { weakMemoize } from '../../base/memoize.ts';
import { scheduledActionToJson } from '../../run/scenario/action-json.ts';
import type { Scenario } from '../../run/scenario/types.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';

export const serializeActions = weakMemoize(({ actions }: Timeline['spec']) => actions.map(scheduledActionToJson));

/** Returns the scenario with the timeline's actions, as stored in a file or link. */
export function toScenarioWithActions(scenario: Scenario, timeline: Timeline): Scenario {
  const { actions: _, ...rest } = scenario;
  const actions = serializeActions(timeline.spec);
  return actions.length === 0 ? rest : { ...rest, actions };
}
