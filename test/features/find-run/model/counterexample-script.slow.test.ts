import { assert, describe, expect, test } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { writeCounterexample } from '#features/find-run/model/counterexample-script.ts';
import type { Scenario } from '#scenario/types.ts';
import { sampleCases } from '../../../level.ts';
import { runCliInMemory } from '../../../package/cli/memory-io.ts';
import FOUND_RUNS from './testdata/found-runs.json' with { type: 'json' };

/** The timed runs that the search finds. They are stored, because finding one takes many seconds. */
const RUNS = Object.entries(FOUND_RUNS as unknown as Record<string, { scenario: Scenario; step: number }>);

async function listViolated(lines: readonly string[]): Promise<string[]> {
  const { output } = await runCliInMemory('run a.raft --json', { 'a.raft': lines.join('\n') });
  const { violations = [] } = JSON.parse(output || '{}') as { violations?: { invariant: string }[] };
  return violations.map(({ invariant }) => invariant);
}

describe.each(sampleCases(RUNS.toReversed(), 2))('the counterexample for %s', (_, found) => {
  test('is a short script from which no step can be deleted, and Raft does no harm in it', async () => {
    const written = runToCompletion(writeCounterexample(found));
    assert(written !== null);
    const { text, invariant, firstLine, harmLine } = written;
    const lines = text.split('\n');

    expect(harmLine - firstLine + 1).toBeLessThanOrEqual(8);
    expect(lines[firstLine - 1]).toMatch(/^S1 /);
    expect(await listViolated(lines)).toContain(invariant);
    expect(await listViolated(lines.filter((line) => !line.startsWith('break:')))).toEqual([]);
    for (let line = firstLine; line <= harmLine; line++)
      expect(await listViolated(lines.slice(0, harmLine).toSpliced(line - 1, 1)), text).not.toContain(invariant);
  });
});

test("a run in which a client's request erases an entry stays a timed run", () => {
  const scenario: Scenario = {
    raftlight: 1,
    servers: 3,
    broken: ['leaderOverwrites'],
    timers: { scriptMs: { S1: [20] } },
    actions: [
      { at: 100, do: 'submit', client: 'C1', command: 'set x 1', server: 'S1' },
      { at: 101, do: 'submit', client: 'C1', command: 'set y 2', server: 'S1' },
    ],
  };
  expect(runToCompletion(writeCounterexample({ scenario, step: 40 }))).toBeNull();
});
