import { expect, it } from 'vitest';
import { runCliInMemory } from '../../package/cli/memory-io.ts';

const play = async (...lines: string[]): Promise<string> =>
  (await runCliInMemory('run a.raft', { 'a.raft': lines.join('\n') })).output;

it('says that an election timeout has passed before a sticky voter votes', async () => {
  const output = await play(
    'with: stickiness',
    'S3 becomes leader',
    'S3 sends a heartbeat to S1',
    'S3 restarts',
    'S3 requests votes from S1',
  );
  expect(output).toContain('By then, S1 has heard from no leader for an election timeout. S1 votes for S3.');
});

it('finds the ending in which a leader commits its own removal', async () => {
  const output = await play(
    'S2 becomes leader',
    'S2 changes the members to S4 S5 S6',
    'S2 commits the change',
    'can entry 2 be lost?',
  );
  expect(output).toContain('“S2 commits entry 2”');
});
