import { usToMs } from '#base/time.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { ClusterPlacedAction, ClusterSpec } from '#engine/cluster/types.ts';
import { formatScenario } from '#scenario/format.ts';
import { scheduledActionToJson } from '#scenario/json/action-json.ts';
import { ppmToPercent, rangeToJson, writeLatencyToJson } from '#scenario/json/units.ts';
import type { Scenario } from '#scenario/types.ts';

/**
 * Writes a fuzzed Raft run as a scenario file, with its actions up to `lastStep`. All links must start with the
 * settings of `spec.newcomer`.
 */
export function formatRunAsScenario(spec: ClusterSpec, title: string, lastStep = Infinity): string {
  const { newcomer, work, clockRates = [] } = spec;
  const actions = spec.actions.filter(({ place }) => 'afterStep' in place && place.afterStep < lastStep);
  const finalServers = spec.servers + actions.filter(({ action }) => action.do === 'join').length;

  const scenario: Scenario = {
    raftlight: 1,
    title,
    seed: spec.seed,
    servers: listIds(spec.servers).map((id) => ({ id: formatAddress(id), raft: spec.serverFlags?.[id - 1] ?? {} })),
    clients: spec.clients,
    configuration: spec.configuration.map(formatAddress),
    raft: {
      ...spec.raft,
      electionTimeoutMs: [usToMs(spec.electionTimeout.lowUs), usToMs(spec.electionTimeout.highUs)],
      timeoutStepMs: usToMs(spec.timeoutStepUs ?? 0),
      heartbeatMs: usToMs(spec.heartbeatUs),
      clientTimeoutMs: usToMs(spec.clientTimeoutUs),
      commandWorkMs: usToMs(work?.commandUs ?? 0),
      entryWorkMs: usToMs(work?.entryUs ?? 0),
    },
    network: {
      latencyMs: rangeToJson(newcomer.link),
      lossPercent: ppmToPercent(newcomer.link.lossPpm),
      duplicatePercent: ppmToPercent(newcomer.link.duplicatePpm),
    },
    disks: {
      writeMs: writeLatencyToJson(newcomer.writeLatency),
      servers: keyByServer(spec.writeLatency.map(writeLatencyToJson)),
    },
    clocks: keyByServer(clockRates.map((ratePpm) => ({ ratePpm }))),
    actions: actions.map((placed) => scheduledActionToJson(withAllServers(placed, finalServers))),
  };
  return formatScenario(scenario);
}

function listIds(servers: number): number[] {
  return Array.from({ length: servers }, (_, index) => index + 1);
}

function keyByServer<Value>(values: readonly Value[]): Record<string, Value> {
  return Object.fromEntries(values.map((value, index) => [formatAddress(index + 1), value]));
}

/** A partition in a file must name every server, even one that joins later and is therefore not affected. */
function withAllServers(placed: ClusterPlacedAction, servers: number): ClusterPlacedAction {
  const { action } = placed;
  if (action.do !== 'partition') return placed;

  const named = action.groups.flat();
  const missing = listIds(servers).filter((id) => !named.includes(id));
  return missing.length === 0 ? placed : { ...placed, action: { ...action, groups: [...action.groups, missing] } };
}
