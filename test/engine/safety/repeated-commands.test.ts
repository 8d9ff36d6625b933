import { expect, it } from 'vitest';
import { listCheckedInvariants } from '#engine/safety/invariants.ts';
import { countRepeatedCommands } from '#engine/safety/outcomes/repeated-commands.ts';
import { runTimeline } from '../../run-timeline.ts';
import { playLink } from '../../story/link-runs.ts';

const RETRY_AFTER_CRASH = 'servers=3&clientRetries=3&do=add-x-1@400ms,crash-leader@430ms';

it('reports a retry that runs again, without a violation', () => {
  const { repeatedCommands, violations, spec } = playLink(RETRY_AFTER_CRASH);
  expect(repeatedCommands).toMatchObject([{ request: 1, firstIndex: 1, index: 2, runs: 2, allowedBy: 'noSessions' }]);
  expect(countRepeatedCommands(repeatedCommands)).toBe(1);
  expect(violations).toEqual([]);
  expect(listCheckedInvariants(spec)).not.toContain('exactlyOnce');
});

it('reports nothing where sessions skip the retry', () => {
  const { repeatedCommands, reappendedRequests, spec } = playLink(
    'servers=3&seed=820&preset=dissertation&do=add-x-1@500ms,add-x-1@700ms,crash-leader@730ms',
  );
  expect(reappendedRequests).toHaveLength(1);
  expect(repeatedCommands).toEqual([]);
  expect(listCheckedInvariants(spec)).toContain('exactlyOnce');
});

it('does not take equal commands for one', () => {
  const actions = [
    { at: 400, every: 50, until: 800, do: 'submit', client: 'C1', server: 'leader', command: 'add x 1' },
  ];
  const timeline = runTimeline({ raftlight: 1, servers: 3, raft: { clientRetries: 3 }, actions }, { atUs: 1_000_000 });
  expect(timeline.commitments.at(timeline.steps)?.index).toBeGreaterThan(5);
  expect(timeline.repeatedCommands).toEqual([]);
});

it('keeps in a branch only the repeats before its fork', () => {
  const timeline = playLink(RETRY_AFTER_CRASH);
  const step = timeline.repeatedCommands[0]?.step ?? 0;
  expect(timeline.branchWithOnly(step, []).repeatedCommands).toHaveLength(1);

  const earlier = timeline.branchWithOnly(step - 1, []);
  expect(earlier.repeatedCommands).toEqual([]);
  earlier.extendTo({ steps: step });
  expect(earlier.repeatedCommands).toEqual(timeline.repeatedCommands);
});
