import { hash64 } from '#base/hash.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { stateHash } from '#engine/cluster/encode.ts';
import { provideInterpreter } from '#languages/ports.ts';
import { traceEventToJson } from '#scenario/json/trace-json.ts';
import { parseScenario } from '#scenario/parse.ts';
import { loadProtocol } from '#scenario/protocols.ts';
import { scenarioToSpec } from '#scenario/spec.ts';

provideInterpreter();

/**
 * Simulates a scenario and returns the `stateHash` after every step; with `traced`, also the hash of the step's events.
 * `npm run compare` runs an older commit's own copy of this file, so the format of the result must stay the same.
 */
export async function play(scenario: unknown, steps: number, traced: boolean): Promise<readonly string[]> {
  const parsed = parseScenario(scenario);
  if (!parsed.ok) return [`refused: ${JSON.stringify(parsed.error)}`];
  await loadProtocol(parsed.value);
  const run = openClusterRun(scenarioToSpec(parsed.value), null, traced);
  const hashes = [stateHash(run.world())];
  while (run.step < steps && run.advance()) {
    const events = traced
      ? ` ${hash64(run.events.map((event) => JSON.stringify(traceEventToJson(event))).join('\n'))}`
      : '';
    hashes.push(`${stateHash(run.world())}${events}`);
  }
  return hashes;
}
