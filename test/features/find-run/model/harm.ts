import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { ClusterRun } from '#engine/cluster/types.ts';
import { SEARCH_METHODS } from '#features/find-run/model/methods.ts';
import type { FoundRun } from '#features/find-run/model/moves.ts';
import type { IncrementalSearch } from '#features/find-run/model/search.ts';
import { emptyClusterScenario } from '#scenario/defaults.ts';
import { mergeSpecIntoScenario, scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';

/**
 * Creates the page's random search for a harmful run, in the given scenario or in a new cluster with the given rule
 * broken.
 */
export function createRandomHarmSearch(where: BrokenRuleName | Scenario, seed: number): IncrementalSearch {
  const [breaking, scenario] = typeof where === 'string' ? [where, emptyClusterScenario(3)] : [null, where];
  const wanted = (_: ClusterRun, { length }: readonly unknown[]): boolean => length > 0;
  return SEARCH_METHODS.random({ spec: scenarioToSpec(scenario), step: 0, breaking, seed, wanted, goesOn: true });
}

/** How many election timeouts to observe a cluster for after the last command. */
const OBSERVED_TIMEOUTS = 40;

/**
 * Independently checks a reported stall, or a report that servers are left out. Replays the saved scenario with a
 * single command at many different times, with many commands, and with the same faults under correct Raft. Returns the
 * contradictions found.
 */
export function crossCheckFoundStall({ spec, step, harm, later = 0 }: FoundRun, times: number): readonly string[] {
  const saved = mergeSpecIntoScenario(emptyClusterScenario(3), {
    ...spec,
    actions: spec.actions.slice(0, spec.actions.length - later),
  });
  const end = openClusterRun(scenarioToSpec(saved));
  while (end.step < step && end.advance());
  const timeoutMs = spec.electionTimeout.highUs / 1000;
  const msAfter = (timeouts: number): number => Math.ceil(end.nowUs / 1000 + timeouts * timeoutMs);
  const simulate = (scenario: Scenario, moments: readonly number[]) => {
    const commands = moments.map(
      (at) => ({ at: msAfter(at), do: 'submit', client: 'C1', command: 'set probe 1', server: 'leader' }) as const,
    );
    const run = openClusterRun(scenarioToSpec({ ...scenario, actions: [...(scenario.actions ?? []), ...commands] }));
    while (run.advance(1000 * msAfter(Math.max(...moments) + OBSERVED_TIMEOUTS)));
    return run;
  };
  const many = Array.from({ length: 60 }, (_, index) => 0.7 * (index + 1));
  const tries = [many, ...Array.from({ length: times }, (_, index) => [0.37 * (index + 1)])];
  const problems = tries.flatMap((moments) => {
    const run = simulate(saved, moments);
    const holders = listServersWithProbe(run);
    const isRight =
      harm?.kind === 'leftOut'
        ? !harm.servers.some((id) => holders.includes(id)) && (moments !== many || holders.length > 0)
        : getMaxCommitIndex(run) <= getMaxCommitIndex(end);
    return isRight ? [] : [`it is otherwise with ${moments.length} commands from ${msAfter(moments[0] ?? 0)} ms on`];
  });
  const inRaft = listServersWithProbe(simulate({ ...saved, broken: [] }, many));
  const isBetter = inRaft.length > 0 && (harm?.kind !== 'leftOut' || harm.servers.every((id) => inRaft.includes(id)));
  return isBetter ? problems : [...problems, 'Raft does no better with the same faults'];
}

function getMaxCommitIndex({ hosts }: ClusterRun): number {
  return Math.max(...hosts.map(({ state }) => (state.kind === 'server' ? state.raft.commitIndex : 0)));
}

/** Returns the servers that have applied the probe command. */
function listServersWithProbe({ hosts }: ClusterRun): readonly number[] {
  return hosts.flatMap(({ address, state }) =>
    state.kind === 'server' && state.machine.contents.has('probe') ? [address] : [],
  );
}
