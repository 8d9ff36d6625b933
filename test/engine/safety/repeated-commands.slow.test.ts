import { expect, test } from 'vitest';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import { runSwarm } from '#engine/safety/swarm/swarm.ts';
import { sampleSeeds } from '../../level.ts';
import { runTimeline } from '../../run-timeline.ts';

/**
 * Lists `client#request@index` for each further run of a write, from the trace alone. Each order of a swarm has an
 * operation of its own, which its entries share.
 */
function listRepeatsInTrace(spec: ClusterSpec, steps: number): string[] {
  const run = openClusterRun(spec, null, true);
  const requests = new Map<object, string>();
  const indexes = new Map<object, Set<number>>();

  while (run.step < steps && run.advance()) {
    for (const { server, fact } of run.events) {
      if (fact.type === 'OperationStarted') {
        expect(requests.has(fact.operation)).toBe(false);
        requests.set(fact.operation, `${server}#${fact.request}`);
      }
      if (fact.type !== 'Applied' || fact.command.kind !== 'client' || fact.command.operation.kind === 'get') continue;
      indexes.set(fact.command.operation, new Set(indexes.get(fact.command.operation)).add(fact.index));
    }
  }
  return [...indexes].flatMap(([operation, all]) =>
    [...all].slice(1).map((index) => `${requests.get(operation)}@${index}`),
  );
}

test('every command that runs twice is reported, and no other', () => {
  let repeats = 0;
  for (const seed of sampleSeeds([1, 2, 3, 4, 5, 6], 500)) {
    const withRetries = (spec: ClusterSpec): ClusterSpec => ({
      ...spec,
      raft: { ...spec.raft, sessions: 'off', clientRetries: 5 },
    });
    const { spec, faultySteps: steps } = runSwarm(seed, withRetries);
    const { repeatedCommands, violations } = runTimeline(spec, { steps });

    const reported = repeatedCommands.map(({ client, request, index }) => `${client}#${request}@${index}`);
    expect(reported.toSorted(), `seed ${seed}`).toEqual(listRepeatsInTrace(spec, steps).toSorted());
    expect(violations).toEqual([]);
    repeats += reported.length;
  }
  expect(repeats).toBeGreaterThan(0);
});
