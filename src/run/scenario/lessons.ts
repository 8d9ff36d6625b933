import { assert } from '../../base/assert.ts';
import { bitsToRange, RandomPurpose, randomBits } from '../../base/random.ts';
import { formatAddress } from '../../engine/cluster/names.ts';
import type { ProtocolFactory, ProtocolName } from '../../engine/protocols/index.ts';
import type { LessonProtocol } from '../../engine/protocols/process.ts';
import { STANDARD } from './published.ts';
import { type Scenario, serverCount } from './types.ts';

/** Most runs are Raft's: a small protocol is loaded when a scenario first names it. */
const loaded = new Map<ProtocolName, ProtocolFactory>();

/** What comes with the first of them: the page adds their words. */
let loadWords = (): Promise<void> => Promise.resolve();

export function bringWithLessons(load: () => Promise<void>): void {
  loadWords = load;
}

/** To be waited for before a scenario with a lesson is turned into a spec; nothing to wait for without one. */
export async function loadLesson({ lesson }: Pick<Scenario, 'lesson'>): Promise<void> {
  if (lesson === undefined) return;
  const load = async (): Promise<ProtocolFactory> =>
    (await import('../../engine/protocols/index.ts')).loadProtocol(lesson.protocol);
  const [make] = await Promise.all([loaded.get(lesson.protocol) ?? load(), loadWords()]);
  loaded.set(lesson.protocol, make);
}

/** What the servers of a scenario run instead of Raft. */
export function lessonOf(scenario: Scenario): { readonly lesson?: LessonProtocol } {
  const { lesson, seed = STANDARD.seed } = scenario;
  if (lesson === undefined) return {};
  const make = loaded.get(lesson.protocol);
  assert(make !== undefined, 'a lesson is loaded before its scenario is run');
  const names = Array.from({ length: serverCount(scenario) }, (_, place) => formatAddress(place + 1));
  const draw = (address: number, nth: number): number =>
    bitsToRange(randomBits(seed, RandomPurpose.lesson, address, 0, nth), 1, 99);
  return { lesson: make(lesson, names, draw) };
}
