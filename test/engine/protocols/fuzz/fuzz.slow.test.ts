import { expect, it } from 'vitest';
import { firstSeed, sampleSize } from '../../../level.ts';
import { fuzzProtocol, PROTOCOL_NAMES } from './fuzz.ts';

it.each(PROTOCOL_NAMES)('%s keeps its properties in random runs', (name) => {
  const seeds = Array.from({ length: sampleSize(20, 1800) }, (_, index) => firstSeed() + index);
  const findings = seeds.flatMap((seed) => fuzzProtocol(name, seed).findings.map((finding) => ({ seed, ...finding })));

  expect(findings).toEqual([]);
});
