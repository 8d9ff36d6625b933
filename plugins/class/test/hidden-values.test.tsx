import { act } from '@testing-library/react';
import { expect, it } from 'vitest';
import type { Scenario } from '#scenario/types.ts';
import { app } from '../../../test/page/page.tsx';
import { classroomStore } from '../src/state/class-store.ts';
import { getCurrentPoll } from '../src/state/questions.ts';

/** The token is a command that only S2 has. */
const createScene = (hides: 'logs' | 'nothing'): Scenario => ({
  raftlight: 1,
  servers: [
    { id: 'S1', state: { currentTerm: 2, log: [{ term: 1, command: 'set x 1' }] } },
    { id: 'S2', state: { currentTerm: 2, log: [{ term: 2, command: 'set q 77' }] } },
  ],
  beats: [
    {
      at: 0,
      text: { en: 'Look at S1.' },
      question: { en: 'Which log can S2 have?' },
      choices: [{ en: 'This' }, { en: 'That' }],
      answer: 0,
      focus: { servers: ['S1'], hides },
    },
  ],
});

it.each([
  ['logs', false],
  ['nothing', true],
] as const)('sends the phones only what the projector shows of a question that hides %s', (hides, isShown) => {
  act(() => app().openScenario(createScene(hides), { kind: 'custom' }));

  const sent = JSON.stringify(getCurrentPoll(app(), { ...classroomStore.getState(), salt: 'salt' })?.view);
  expect([sent.includes('x=1'), sent.includes('q=77')]).toEqual([true, isShown]);
});
