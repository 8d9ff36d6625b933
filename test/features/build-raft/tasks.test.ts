import { expect, it } from 'vitest';
import { messages as english } from '#features/build-raft/texts/en/index.ts';
import { messages as chinese } from '#features/build-raft/texts/zh-Hans/index.ts';

it.each([
  ['ask', ['role', 'currentTerm', 'votedFor']],
  ['elect', ['votes = [me]']],
  ['keep', ['heartbeatTimeout', 'return']],
  ['repair', ['nextIndex[sender]']],
] as const)('the task %s names %j without a hint', (step, names) => {
  for (const { build } of [english, chinese])
    for (const name of names) expect(build.steps[step].items.join()).toContain(`\`${name}\``);
});

it('says that heartbeats carry the entries', () => {
  expect(english.build.steps.copy.items.join()).toMatch(/heartbeat carries entries/);
});
