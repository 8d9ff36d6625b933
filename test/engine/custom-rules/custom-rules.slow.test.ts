import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { stateHash } from '#engine/cluster/encode.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import { CUSTOM_RULE_NAMES, CUSTOM_RULES, type CustomRuleName } from '#engine/custom-rules/definitions.ts';
import { runSwarm } from '#engine/safety/swarm/swarm.ts';
import { compileRules } from '#scenario/conditions/rule.ts';
import { sampleSize } from '../../level.ts';
import { runTimeline } from '../../run-timeline.ts';
import { sampleRun } from './random-run.ts';

const RAFT_SOURCES = Object.fromEntries(CUSTOM_RULE_NAMES.map((name) => [name, CUSTOM_RULES[name].raft]));

it.each(Array.from({ length: sampleSize(1, 12) }, (_, batch) => 10 * batch + 1))(
  'Raft’s own rules, written as custom rules, give the same servers and messages as Raft (ten seeds from %i)',
  (first) => {
    const { rules = {} } = compileRules(RAFT_SOURCES);
    expect(Object.keys(rules)).toEqual(CUSTOM_RULE_NAMES);
    for (let seed = first; seed < first + 10; seed++) {
      const { spec, faultySteps } = runSwarm(seed);
      const hashOf = (variant: ClusterSpec) => {
        const run = openClusterRun(variant);
        while (run.step < faultySteps && run.advance());
        return stateHash(run.world());
      };
      expect(hashOf({ ...spec, rules }), `seed ${seed}`).toBe(hashOf(spec));
    }
  },
);

/** Generates well-typed sources for a rule. */
function arbitrarySource(name: CustomRuleName): fc.Arbitrary<string> {
  const inputs = Object.entries(CUSTOM_RULES[name].inputs);
  const named = (kind: string) => inputs.filter(([, type]) => type === kind).map(([input]) => input);
  const { number, flag } = fc.letrec<{ number: string; flag: string }>((tie) => ({
    number: fc.oneof(
      { maxDepth: 3 },
      fc.constantFrom(...named('number'), '0', '1', '2', '0.5', '99999999999999999999', 'none'),
      fc
        .tuple(tie('number'), fc.constantFrom('+', '-', '*', '/'), tie('number'))
        .map((parts) => `(${parts.join(' ')})`),
      fc
        .tuple(fc.constantFrom('min', 'max'), tie('number'), tie('number'))
        .map(([call, a, b]) => `${call}(${a}, ${b})`),
    ),
    flag: fc.oneof(
      { maxDepth: 3 },
      fc.constantFrom('true', 'false', ...named('flag'), ...named('address').map((input) => `${input} == none`)),
      fc
        .tuple(tie('number'), fc.constantFrom('==', '!=', '<', '<=', '>', '>='), tie('number'))
        .map((parts) => parts.join(' ')),
      fc.tuple(tie('flag'), fc.constantFrom('&&', '||'), tie('flag')).map((parts) => `(${parts.join(' ')})`),
      tie('flag').map((inner) => `!(${inner})`),
    ),
  }));
  return CUSTOM_RULES[name].result === 'number' ? number : flag;
}

it('whatever well-typed rules answer, the run ends with a result, and its steps can be explained', async () => {
  const sources = fc.record(Object.fromEntries(CUSTOM_RULE_NAMES.map((name) => [name, arbitrarySource(name)])));
  const chosen = fc.subarray(CUSTOM_RULE_NAMES, { minLength: 1, maxLength: 3 });
  await fc.assert(
    fc.property(sources, chosen, fc.integer({ min: 1, max: 500 }), (all, names, seed) => {
      const { rules = {} } = compileRules(Object.fromEntries(names.map((name) => [name, all[name]])));
      expect(Object.keys(rules)).toHaveLength(names.length);
      const { spec, steps } = sampleRun(seed);
      const run = runTimeline({ ...spec, rules }, { steps });
      run.visitEvents(0, run.steps, () => undefined);
      expect(stateHash(run.worldAt(run.steps))).toMatch(/^[0-9a-f]{16}$/);
    }),
    { seed: 1, numRuns: sampleSize(15, 25) },
  );
});
