/**
 * `npm run compare -- COMMIT`: checks that the engine computes the same runs as at that commit. Both engines run the
 * scenes, the published links, and random scenarios with varied settings and broken rules in this process. `stateHash`
 * after every step must be equal, and for some scenarios every event too.
 */
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { SCENES } from 'virtual:scenes';
import { BROKEN_RULE_NAMES } from '#engine/broken-rules/broken-rules.ts';
import { SWITCH_NAMES, SWITCHES } from '#raft/switches.ts';
import { loadSceneScenario } from '#scenario/library/scene.ts';
import { parseLink } from '#scenario/links/link.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { type SupportedFeatures, sampleScenario } from './draw.ts';
import { play } from './play.ts';

/** Hashing a state costs more than computing it, so random scenarios are compared for fewer steps than scenes. */
const SCENE_STEPS = 800;
const RANDOM_STEPS = 300;
/** Every nth random scenario is compared event by event. */
const TRACE_EVERY = 5;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seeds: { type: 'string', default: '2000' },
    first: { type: 'string', default: '1' },
    'random-only': { type: 'boolean', default: false },
  },
});
const older = (await import(pathToFileURL(positionals[0] ?? '').href)) as { readonly play: typeof play };

let steps = 0;
let different = 0;

/** Returns whether the older engine rejected the scenario because it uses an unsupported feature. */
function isRefused([start = '']: readonly string[]): boolean {
  return start.startsWith('refused');
}

async function compare(name: string, scenario: unknown, maxSteps: number, traced: boolean): Promise<void> {
  const then = await older.play(scenario, maxSteps, traced);
  if (isRefused(then)) return;
  const now = await play(scenario, maxSteps, traced);
  steps += now.length;
  const step = now.findIndex((hash, index) => hash !== then[index]);
  if (step < 0 && then.length === now.length) return;
  different++;
  console.log(`${name}: differs ${step < 0 ? 'in length' : `from step ${step}: ${then[step]} became ${now[step]}`}`);
}

for (const { id, variants = [] } of values['random-only'] ? [] : SCENES) {
  for (const variant of [null, ...variants]) {
    const scene = await loadSceneScenario(id, variant);
    if (!scene.ok) throw new Error(`${id}: ${JSON.stringify(scene.error)}`);
    await compare(`scene ${id} ${variant ?? ''}`, scene.value, SCENE_STEPS, true);
  }
}
for (const { name, hash } of JSON.parse(readFileSync('test/golden/links.json', 'utf8')) as {
  name: string;
  hash: string;
}[]) {
  const link = await parseLink(hash, deflateCompression);
  if (!link.ok || link.value.kind !== 'run') throw new Error(`${name} is no link of a run`);
  await compare(`link ${name}`, link.value.scenario, SCENE_STEPS, true);
}
/** Returns whether the older engine accepts a scenario with this setting. */
async function olderSupports(setting: object): Promise<boolean> {
  return !isRefused(await older.play({ raftlight: 1, servers: 3, ...setting }, 0, false));
}

const known: SupportedFeatures = { switches: [], broken: [] };
for (const name of SWITCH_NAMES)
  if (await olderSupports({ raft: { [name]: SWITCHES[name].absent } })) known.switches.push(name);
for (const name of BROKEN_RULE_NAMES) if (await olderSupports({ broken: [name] })) known.broken.push(name);

const first = Number(values.first);
for (let seed = first; seed < first + Number(values.seeds); seed++) {
  if (seed % 100 === 0) console.log(`seed ${seed}: ${steps} steps compared, ${different} scenarios differ`);
  await compare(`seed ${seed}`, sampleScenario(seed, known), RANDOM_STEPS, seed % TRACE_EVERY === 0);
}
console.log(`${steps} steps compared, ${different} scenarios differ`);
process.exitCode = different === 0 ? 0 : 1;
