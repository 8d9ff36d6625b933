import { assert } from '#base/assert.ts';
import { createPort } from '#base/port.ts';
import { bitsToRange, RandomPurpose, randomBits } from '#base/random.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { ProtocolFactory, ProtocolName } from '#engine/protocols/index.ts';
import type { SmallProtocol } from '#engine/protocols/process.ts';
import { interpreterPort } from './code.ts';
import { SCENARIO_DEFAULTS } from './schema/published.ts';
import { type Scenario, serverCount } from './types.ts';

/** The small protocols loaded so far. Most runs use Raft, so each is loaded only when a scenario first names it. */
const loaded = new Map<ProtocolName, ProtocolFactory>();

/** Loads with each small protocol, so that it can be described. An entry point that shows no texts leaves it out. */
export const protocolTextsPort = createPort<unknown>('texts of the small protocols');

/** Loads the scenario's small protocol, or the interpreter for its code. Must be awaited before the scenario is converted to a spec. */
export async function loadProtocol({ lesson, code }: Pick<Scenario, 'lesson' | 'code'>): Promise<void> {
  if (code !== undefined) await interpreterPort.load();
  if (lesson === undefined) return;
  const load = async (): Promise<ProtocolFactory> =>
    (await import('#engine/protocols/index.ts')).importProtocol(lesson.protocol);
  const texts = protocolTextsPort.isProvided() ? protocolTextsPort.load() : undefined;
  const [factory] = await Promise.all([loaded.get(lesson.protocol) ?? load(), texts]);
  loaded.set(lesson.protocol, factory);
}

/** Creates the protocol that the scenario's servers run instead of Raft. Returns an empty object if there is none. */
export function createSmallProtocol(scenario: Scenario): { readonly smallProtocol?: SmallProtocol } {
  const { lesson, seed = SCENARIO_DEFAULTS.seed } = scenario;
  if (lesson === undefined) return {};
  const factory = loaded.get(lesson.protocol);
  assert(factory !== undefined, 'a small protocol must be loaded before its scenario is run');
  const names = Array.from({ length: serverCount(scenario) }, (_, index) => formatAddress(index + 1));
  const draw = (address: number, nth: number): number =>
    bitsToRange(randomBits(seed, RandomPurpose.lesson, address, 0, nth), 1, 99);
  return { smallProtocol: factory(lesson, names, draw) };
}
