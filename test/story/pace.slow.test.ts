import { expect, test } from 'vitest';
import { sampleSize } from '../level.ts';
import { demonstrate } from './demonstration.ts';

const SEEDS = Array.from({ length: sampleSize(1, 20) }, (_, index) => 500 + index);

test.each(SEEDS)(
  'with seed %i, headlines are short, stand for two seconds, and follow an action within six',
  (seed) => {
    const { waits, readings, texts, kinds } = demonstrate(seed);
    expect([...kinds]).toEqual(
      expect.arrayContaining(['wins', 'commits', 'stepsDown', 'erases', 'splitVote', 'installs']),
    );
    expect(texts.filter((text) => text.split(' ').length > 14)).toEqual([]);
    expect(Math.min(...readings)).toBeGreaterThanOrEqual(2000);
    expect(Math.max(...waits), waits.join()).toBeLessThanOrEqual(6000);
  },
);
