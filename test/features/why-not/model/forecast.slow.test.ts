import { describe, expect, test } from 'vitest';
import { sampleSeeds } from '../../../level.ts';
import { judgeWhyNotAnswer, pickQuestionsToJudge } from './judge.ts';
import { generateRandomOutage } from './outages.ts';

describe('in random outages', () => {
  // `npm run more -- outages 300` checks many more outages.
  test('every prediction comes true, and every repair leads to a leader and a commit', () => {
    // With seed 5141, a leader still commits before a removed server deposes it. With 7004, a leader reaches
    // only a removed server.
    const seeds = sampleSeeds([5141, 7004, 1], 20);
    const misses = seeds.flatMap((seed) => {
      const { timeline } = generateRandomOutage(seed);
      return pickQuestionsToJudge(timeline, seed).flatMap((question) => judgeWhyNotAnswer(timeline, question).misses);
    });
    expect(misses).toEqual([]);
  });
});
