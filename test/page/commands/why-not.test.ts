import { expect, test } from 'vitest';
import { openText } from '#languages/script/page/editing.ts';
import { listWhyNotQuestions } from '#page/commands/why-not.ts';
import { createCommandContext } from '#page/store/command.ts';
import { getWorldAtCursor } from '#page/store/hooks.ts';
import { appStore } from '#page/store/store.ts';
import { en } from '#texts/en/index.ts';
import { openRun } from '../page.tsx';

const { questions } = en.whyNot;

test.each([
  ['lost', questions.commitAt(1)],
  ['reply lost', questions.knowsCommit('S1', 1)],
])('after a copy with the fate "%s", the leader’s menu agrees with the lock', (fate, label) => {
  openRun({ raftlight: 1, servers: 3 });
  openText(`S1 wins\nS1 appends k=1\nS1 replicates to S2, ${fate}`);

  const state = appStore.getState();
  const context = createCommandContext(getWorldAtCursor(state), state);
  expect(listWhyNotQuestions({ kind: 'server', id: 1 }, context)).toMatchObject([{ label }]);
});
