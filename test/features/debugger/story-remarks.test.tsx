import { expect, it } from 'vitest';
import { listRemarks } from '#features/debugger/story/story-remarks.ts';
import type { Branch } from '#page/store/types.ts';

const BRANCHES = [
  { id: 1, parent: null, forkStep: 0 },
  { id: 2, parent: 1, forkStep: 300 },
  { id: 3, parent: 1, forkStep: 100 },
  { id: 4, parent: 2, forkStep: 400 },
  { id: 5, parent: null, forkStep: 0 },
] as unknown as Branch[];

it.each([
  [1, { 2: 300, 3: 100, 4: 300 }],
  [2, { 1: 300, 3: 100, 4: 400 }],
  [3, { 1: 100, 2: 100, 4: 100 }],
  [4, { 1: 300, 2: 400, 3: 100 }],
  [5, {}],
])('hangs each related run from the last step that it shares with run %i', (id, steps) => {
  const remarks = listRemarks(BRANCHES, id, []);
  expect(Object.fromEntries(remarks.map(({ branch, step }) => [branch?.id, step]))).toEqual(steps);
});
