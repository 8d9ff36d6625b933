import { expect, it } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import { checkStateReachability } from '#languages/driver/model/reachability/reachability.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { ALL_SCENES } from './answer-keys.ts';
import { loadScene } from './support.ts';

it.each(ALL_SCENES)('$name starts with logs that Raft can reach, or calls them simplified', async ({ id, variant }) => {
  const scenario = await loadScene(id, variant);
  const servers = listRaftStates(openClusterRun(scenarioToSpec(scenario)).world());
  // The check needs the term of every entry, which a snapshot does not keep.
  if (servers.length === 0 || servers.some(({ log }) => log.baseIndex > 0)) return;

  const logs = servers.map(({ log }) => Array.from({ length: log.lastIndex }, (_, at) => log.termAt(at + 1) ?? 0));
  const { possible } = runToCompletion(checkStateReachability({ logs }));
  expect(possible === true || JSON.stringify(scenario.about).includes('The starting logs are simplified')).toBe(true);
});
