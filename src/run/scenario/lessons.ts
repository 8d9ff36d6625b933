import { assert } from '../../base/assert.ts';
import { bitsToRange, RandomPurpose, randomBits } from '../../base/random.ts';
import { formatAddress } from '../../engine/cluster/names.ts';
import type { ProtocolFactory, ProtocolName } from '../../engine/protocols/index.ts';
import type { LessonProtocol } from '../../engine/protocols/process.ts';
import { SCENARIO_DEFAULTS } from './published.ts';
import { type Scenario, serverCount } from './types.ts';

/** Most runs are Raft's: a small protocol is loaded when a scenario first names it. */
const loaded = new Map<ProtocolName, ProtocolFactory>();

/** What comes with the first of them: the page adds their words. */
let loadTexts = (): Promise<void> => Promise.resolve();

export function setLessonTextsLoader(load: () => Promise<void>): void {
  loadTexts = load;
}

/** To be waited for before a scenario with a lesson is turned into a spec; nothing to wait for without one. */
export async function loadLesson({ lesson }: Pick<Scenario, 'lesson'>): Promise<void> {
  if (lesson === undefined) return;
  const load = async (): Promise<ProtocolFactory> =>
    (await import('../../engine/protocols/index.ts')).loadProtocol(lesson.protocol);
  const [factory] = await Promise.all([loaded.get(lesson.protocol) ?? load(), loadTexts()]);
  loaded.set(lesson.protocol, factory);
}

/** What the servers of a scenario run instead of Raft. */
export function createLessonProtocol(scenario: Scenario): { readonly lesson?: LessonProtocol } {
  const { lesson, seed = SCENARIO_DEFAULTS.seed } = scenario;
  if (lesson === undefined) return {};
  const factory = loaded.get(lesson.protocol);
  assert(factory !== undefined, 'a lesson is loaded before its scenario is run');
  const names = Array.from({ length: serverCount(scenario) }, (_, index) => formatAddress(index + 1));
  const draw = (address: number, nth: number): number =>
    bitsToRange(randomBits(seed, RandomPurpose.lesson, address, 0, nth), 1, 99);
  return { lesson: factory(lesson, names, draw) };
}
