import { expect, it } from 'vitest';
import { atLevel } from '../../../level.ts';
import { searchForTwoChosenValues } from './two-values.ts';

it.runIf(atLevel('release'))(
  'the search finds the shortest run in which a forgetful server lets two values be chosen',
  () => {
    const search = searchForTwoChosenValues({ forgetful: 2 }, 2);
    while (!search.progress.isComplete) search.advance(1000);
    expect(search.progress.foundRun?.moves).toHaveLength(9);
  },
);
