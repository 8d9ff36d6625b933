import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { stateHash } from '../../src/engine/cluster/encode.ts';
import { canonicalScenario } from '../../src/run/scenario/format.ts';
import { parseLink } from '../../src/run/scenario/link.ts';
import { scenarioToSpec } from '../../src/run/scenario/spec.ts';
import { deflateCompression } from '../../src/runner/compression.ts';
import { GOLDEN_LINK_SOURCES } from './links.ts';
import { simulateToStep } from './world-at.ts';

interface GoldenLink {
  readonly name: string;
  readonly step: number;
  readonly stateHash: string;
  readonly hash: string;
}

const links = JSON.parse(readFileSync('test/golden/links.json', 'utf8')) as readonly GoldenLink[];

describe('a published link', () => {
  it.each(links)('still opens on the same state: $name', async ({ name, step, stateHash: expected, hash }) => {
    const outcome = await parseLink(hash, deflateCompression);
    if (!outcome.ok || outcome.value.kind !== 'run') throw new Error('expected a run');
    const { scenario, position, fingerprint } = outcome.value;
    expect(position).toEqual({ step, offsetUs: 0 });
    expect(fingerprint).toBe(expected);
    expect(stateHash(simulateToStep(scenarioToSpec(scenario), step))).toBe(expected);
    const made = GOLDEN_LINK_SOURCES.find((golden) => golden.name === name);
    expect(made && canonicalScenario(made.scenario)).toEqual(scenario);
  });

  it('exists for every golden link source', () => {
    expect(links.map(({ name }) => name)).toEqual(GOLDEN_LINK_SOURCES.map(({ name }) => name));
  });
});
