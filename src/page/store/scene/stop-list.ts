import { type Scenario, type StopJson, withStops } from '#scenario/types.ts';

/** Unlike `getStops`, these tell free play, which has no list of stops, from a scene whose list is empty. */

export function findStopList(scenario: Scenario): readonly StopJson[] | undefined {
  return scenario.beats;
}

export function hasStopList(scenario: Scenario): boolean {
  return scenario.beats !== undefined;
}

/** Returns a copy of the scenario with these stops, or without a list if there are none. */
export function withStopsOrNone(scenario: Scenario, stops: readonly StopJson[]): Scenario {
  const { beats: _, ...rest } = scenario;
  return stops.length === 0 ? rest : withStops(rest, stops);
}
