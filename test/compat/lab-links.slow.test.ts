import { expect, it } from 'vitest';
import { stateHash } from '#engine/cluster/encode.ts';
import { parseLink } from '#scenario/links/link.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { simulateToStep } from '../golden/world-at.ts';
import { atLevel } from '../level.ts';
import { runCliInMemory } from '../package/cli/memory-io.ts';
import LINKS_OF_0_11 from './records/4eb6c184-lab-links.json' with { type: 'json' };

/** The page of the release has made these links, and its `raftlight check` has graded them. Step 10 takes long. */
const RECORDS = LINKS_OF_0_11.filter(({ step }) => step < 10 || atLevel('release'));

it.each(RECORDS)('keeps the state and the grade of a lab link of version 0.11.0: $name', async (record) => {
  const link = await parseLink(record.hash, deflateCompression);
  if (!link.ok || link.value.kind !== 'run') throw new Error('expected a run');
  const { scenario, position } = link.value;
  expect(stateHash(simulateToStep(scenarioToSpec(scenario), position.step))).toBe(record.stateHash);

  const { exit, output } = await runCliInMemory(`check ${record.hash} --json`, {});
  const { step, steps } = JSON.parse(output) as { step: number; steps: { passed: boolean }[] };
  expect(record).toMatchObject({ exit, step, passedSteps: steps.filter(({ passed }) => passed).length });
});
