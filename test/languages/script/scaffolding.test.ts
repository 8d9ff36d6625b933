import { expect, test } from 'vitest';
import { readScript } from '#languages/script/describe/script.ts';
import { en } from '#languages/script/texts/english.ts';
import { buildClusterFigure } from '#picture/cluster/cluster-figure.ts';
import { listMessageTransits } from '#timeline/history/message-transits.ts';
import { runCliInMemory } from '../../package/cli/memory-io.ts';
import { createFigureInputAt } from '../../picture/moments.ts';

const SCRIPT = `servers: A B C
A becomes leader
A appends n=5
A replicates to C, delayed
A replicates to B, reply lost
A crashes
the delayed message arrives
B becomes candidate
C votes for B`;

test('the story of a script tells its lines by number, and only the losses that they name', async () => {
  const { output } = await runCliInMemory('story a.raft', { 'a.raft': SCRIPT });
  expect(output).toMatchInlineSnapshot(`
    "line 2  A wins term 1.
    line 3  C1 sends n=5 to A. A appends n=5.
    line 4  A’s AppendEntries to C is delayed.
    line 5  A copies n=5 to B. The reply from B to A is lost.
    line 6  A crashes.
    line 7  A late AppendEntries from A reaches C. C stores n=5, which A sent before it crashed.
    line 8  B starts an election for term 2.
    line 9  B wins term 2.
    Final logs, as [term command]:
      A: crashed, term 1                  [1 n=5]
      B: leader, term 2, commitIndex 0    [1 n=5]
      C: follower, term 2, commitIndex 0  [1 n=5]
    "
  `);
});

test('the pictures of a script show no frozen timer and no dropped leftover', () => {
  const read = readScript(SCRIPT, en);
  if (!read.ok) throw new Error('the script is invalid');
  const input = createFigureInputAt(read.value.scenario, 2000);
  const lastStep = input.timeline.spec.actions.length;

  for (let step = 0; step <= lastStep; step++) {
    const figure = buildClusterFigure({ ...input, step, atUs: input.timeline.index.atUs(step) });
    expect(JSON.stringify(figure)).not.toContain('frozen');
  }

  const lost = listMessageTransits(input.timeline, 0, lastStep).filter(({ fate }) => fate === 'lost');
  expect(lost.map(({ envelope }) => envelope.message.type)).toEqual(['AppendEntriesResponse']);
});
