import { createPort, lazyModule } from '#base/lazy-module.ts';
import { bitsToRange, RandomPurpose, randomBits } from '#base/random.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { SmallProtocol } from '#engine/protocols/process.ts';
import { interpreterPort } from './code.ts';
import { SCENARIO_DEFAULTS } from './schema/published.ts';
import { type Scenario, serverCount } from './types.ts';

/** Most runs use Raft, so even the list of the small protocols loads on demand. */
const protocolIndex = lazyModule(() => import('#engine/protocols/index.ts'));

/** Loads with each small protocol, so that it can be described. An entry point that shows no texts leaves it out. */
export const protocolTextsPort = createPort<unknown>('texts of the small protocols');

/** Loads the scenario's small protocol, or the interpreter for its code. Must be awaited before the scenario is converted to a spec. */
export async function loadProtocol({ lesson, code }: Pick<Scenario, 'lesson' | 'code'>): Promise<void> {
  if (code !== undefined) await interpreterPort.load();
  if (lesson === undefined) return;

  const loadCode = async () => (await protocolIndex.load()).PROTOCOLS[lesson.protocol].load();
  await Promise.all([loadCode(), protocolTextsPort.isProvided() && protocolTextsPort.load()]);
}

/** Creates the protocol that the scenario's servers run instead of Raft. Returns an empty object if there is none. */
export function createSmallProtocol(scenario: Scenario): { readonly smallProtocol?: SmallProtocol } {
  const { lesson, seed = SCENARIO_DEFAULTS.seed } = scenario;
  if (lesson === undefined) return {};

  const { PROTOCOLS, resolveProtocolSetting } = protocolIndex.get();
  const create = PROTOCOLS[lesson.protocol].get();
  const names = Array.from({ length: serverCount(scenario) }, (_, index) => formatAddress(index + 1));
  const draw = (address: number, nth: number): number =>
    bitsToRange(randomBits(seed, RandomPurpose.lesson, address, 0, nth), 1, 99);
  return { smallProtocol: create(resolveProtocolSetting(lesson, names, draw)) };
}
