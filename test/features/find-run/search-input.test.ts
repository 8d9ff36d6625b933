import { expect, it } from 'vitest';
import { runCliInMemory } from '../../package/cli/memory-io.ts';
import { en } from './texts.ts';

it('looks for what a search link asks, from its moment on', async () => {
  const { exit, errors } = await runCliInMemory([
    'search',
    '#/search?servers=3&at=2s&find=any(role=="leader")',
    '--seconds',
    '1',
  ]);
  expect([exit, errors]).toEqual([3, expect.stringContaining(en.findRun.already.sometimes)]);
});

it('refuses a search link whose goal it does not understand', async () => {
  const { exit, errors } = await runCliInMemory(['search', '#/search?find=trouble', '--seconds', '1']);
  expect([exit, errors]).toEqual([2, expect.stringContaining('find=trouble: expected')]);
});

it('says that --break changes nothing in a cluster that lacks the feature', async () => {
  const line = ['search', 'a.json', '--break', 'preVotesCount', '--property', 'sometimes(S1.currentTerm == 0)'];
  const { errors } = await runCliInMemory(line, { 'a.json': { servers: 3 } });
  expect(errors).toMatch(/note: --break: .*preVotesCount.*preVote/);
});
