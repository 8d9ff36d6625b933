import { describe, expect, test } from 'vitest';
import { at } from '#base/assert.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { en } from '../../../english.ts';
import { sampleSeeds } from '../../../level.ts';
import { playLink } from '../../../story/link-runs.ts';
import { checkCards } from './cards/check-cards.ts';
import { playDebuggedRun } from './debugged-runs.ts';
import { History } from './history.ts';
import { checkRows, findRowProblems } from './rows/check-rows.ts';
import { readRows, type SeenRow } from './rows/read-rows.ts';

const replay = ({ spec, steps }: Timeline): History => new History(spec).advanceTo(steps);

test.each(sampleSeeds([16, 123, 1002, 1007, 1024, 1028, 7109, 7215, 12041, 21493], 500))(
  'the debugger’s rows and cards are true, seed %i',
  (seed) => {
    const timeline = playDebuggedRun(seed);
    const history = replay(timeline);
    expect([...checkRows(timeline, history), ...checkCards(timeline, history).problems]).toEqual([]);
  },
);

describe('the checker notices', () => {
  const timeline = playLink('servers=3&do=set-x-1@400ms', 500);
  const history = replay(timeline);
  const row = at(readRows(timeline), 0);
  const tick = row.marks.find(({ meaning }) => meaning.kind === 'accepted');

  test.each<[string, string, Partial<SeenRow>]>([
    ['a wrong number', 'false', { sentence: row.sentence.replace('term 1', 'term 2') }],
    ['a sentence without a check', 'unchecked', { sentence: `${row.sentence} All is well.` }],
    ['marks without their words', 'unexplained mark', { sentence: en.story.faults.healed }],
    ['a tick in another lane', 'unexplained mark', { marks: tick === undefined ? [] : [{ ...tick, lanes: [1] }] }],
    ['another time', 'time of another fact', { mainStep: 1 }],
  ])('%s', (_, problem, planted) => {
    expect(findRowProblems(row, history)).toEqual([]);
    expect(findRowProblems({ ...row, ...planted }, history).join()).toContain(problem);
  });
});
