import type { Mutable } from '#base/mutable.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import { pickSwitches, SWITCH_NAMES } from '#raft/switches.ts';
import { buildSpec } from './build-spec.ts';
import { compileRules } from './conditions/rule.ts';
import { scheduledActionToJson } from './json/action-json.ts';
import { rangeToJson } from './json/units.ts';
import { type Scenario, serverCount } from './types.ts';

/** Converts a scenario into the engine's spec. The scenario must have been validated by `parseScenario`. */
export function scenarioToSpec(scenario: Scenario): ClusterSpec {
  return buildSpec(scenario, compileRules(scenario.rules));
}

/**
 * Returns the scenario updated with the switches, broken rules and actions of a spec derived from it. A scene's stops
 * are dropped, because they narrate a different run.
 */
export function mergeSpecIntoScenario(scenario: Scenario, spec: ClusterSpec): Scenario {
  const { servers, raft, broken, actions } = spec;
  const { broken: _, actions: __, beats: ___, ...rest } = scenario;
  const own = pickSwitches(scenario.raft ?? {});
  const isChanged = SWITCH_NAMES.some((name) => raft[name] !== own[name]);
  const timeouts = changedTimeouts(scenarioToSpec(scenario), spec);

  const merged: Mutable<Scenario> = rest;
  // Take over the server count, because a search that starts from an empty cluster may have added servers.
  if (servers !== serverCount(scenario)) merged.servers = servers;
  Object.assign(merged, changedClusterFields(scenario, spec));
  if (isChanged || timeouts !== null) merged.raft = { ...scenario.raft, ...pickSwitches(raft), ...timeouts };
  if (broken.length > 0) merged.broken = broken;
  if (actions.length > 0) merged.actions = actions.map(scheduledActionToJson);
  if (spec.script !== undefined) merged.script = spec.script;
  return merged;
}

/** Returns the timeout settings if a search has changed them, otherwise null. */
function changedTimeouts(before: ClusterSpec, { electionTimeout, clientTimeoutUs }: ClusterSpec) {
  const { lowUs, highUs } = before.electionTimeout;
  if (electionTimeout.lowUs === lowUs && electionTimeout.highUs === highUs) return null;
  return {
    electionTimeoutMs: [electionTimeout.lowUs / 1000, electionTimeout.highUs / 1000] as const,
    clientTimeoutMs: clientTimeoutUs / 1000,
  };
}

/** Returns the initial voters and the latency, where a search from an empty cluster has changed them. */
function changedClusterFields(scenario: Scenario, spec: ClusterSpec): Partial<Scenario> {
  const { newcomer, configuration } = spec;
  const before = scenarioToSpec(scenario);
  const { lowUs, highUs } = before.newcomer.link;
  const { link } = newcomer;
  const isAsFast = link.lowUs === lowUs && link.highUs === highUs;
  // Without a `configuration`, all servers are voters, including those that the search has added.
  const isAsNamed = scenario.configuration !== undefined && configuration.join() === before.configuration.join();
  const areAllVoters = configuration.length === spec.servers || isAsNamed;
  return {
    ...(!areAllVoters && { configuration: configuration.map((id) => `S${id}`) }),
    ...(!isAsFast && { network: { ...scenario.network, latencyMs: rangeToJson(link) } }),
  };
}
