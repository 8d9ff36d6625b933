import type { BrokenRuleName } from '../../../../src/engine/broken-rules/broken-rules.ts';
import { runSwarm } from '../../../../src/engine/safety/swarm/swarm.ts';
import { checked, type Written, written } from './written.ts';

/** A random cluster with faults, as a trace. */
export function randomTrace(seed: number, broken: readonly BrokenRuleName[] = []) {
  const { spec, faultySteps: steps, violations } = runSwarm(seed, (drawn) => ({ ...drawn, broken }));
  return {
    spec,
    steps,
    fallsAt: violations.find(({ step }) => step <= steps)?.step ?? Infinity,
    lines: written(spec, steps),
  };
}

/**
 * Plays a run with a broken rule, and the same run without it. The first departure is the first event in which the two
 * traces differ. Null if they never do.
 */
export async function trial(seed: number, rule: BrokenRuleName) {
  const { spec, steps, lines, fallsAt } = randomTrace(seed, [rule]);
  const right = written({ ...spec, broken: [] }, steps);
  const place = lines.findIndex((line, nth) => JSON.stringify(line) !== JSON.stringify(right[nth]));
  if (place < 0) return null;
  const event = Math.min(...[lines, right].map((all) => all[place]?.event ?? Infinity));
  const { dangers, mistakes } = await checked(lines);
  const [first] = dangers;
  const namedAt = lines[(first?.place.line ?? 0) - 1]?.event ?? Infinity;
  const harmlessIn = async (all: readonly Written[]): Promise<string> => {
    const { harmless } = await checked(all.filter((line) => line.event <= event));
    return harmless.map(({ kind, count }) => `${kind} ${count}`).join();
  };
  const decided = (all: readonly Written[]): string =>
    JSON.stringify(
      all.filter((line) => line.event === event && !['WriteCompleted', 'MessageSent'].includes(line.type)),
    );
  const isMissed = namedAt > fallsAt;
  const said = first?.kind ?? mistakes[0]?.kind ?? '';
  if (namedAt <= event) return { outcome: namedAt === event ? 'at its event' : 'too early', said, isMissed };
  if ((await harmlessIn(lines)) !== (await harmlessIn(right)))
    return { outcome: 'at its event, as harmless', said, isMissed };
  const how = decided(lines) === decided(right) ? 'only a write or a sending differs at first, ' : '';
  return { outcome: how + (first === undefined ? 'not named' : 'named later'), said, isMissed };
}
