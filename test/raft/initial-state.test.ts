import { describe, expect, test } from 'vitest';
import type { ServerEdit } from '#engine/cluster/edit.ts';
import { type ClusterOptions, manualCluster, type TestCluster } from './test-cluster.ts';

/** No message will repeat what a given state already contains, so its consequences must take effect immediately. */

const LED = { currentTerm: 2, votedFor: 1 };
const LEADER = { ...LED, role: 'leader', votesGranted: [1, 2] } as const;

/** S1 leads three servers in term 2, with this matchIndex for S2. */
function led(log: readonly number[], matchIndex: number, options: ClusterOptions = {}): TestCluster {
  const nextIndex = new Array<number>(4).fill(log.length + 1);
  const leader = { ...LEADER, log, nextIndex, matchIndex: [0, 0, matchIndex, 0] };
  return manualCluster({ initial: [leader, { ...LED, log: log.slice(0, matchIndex) }, LED], ...options });
}

function edit(stage: TestCluster, change: ServerEdit): TestCluster {
  return stage.act({ do: 'tell', address: 1, order: { type: 'Edit', edit: change } });
}

describe('a state that is given', () => {
  test('commitRule: what a majority stores is committed from the start, if it is of the own term', () => {
    const stage = led([1, 2, 2], 2);
    expect(stage.raft(1)).toMatchObject({ commitIndex: 2, lastApplied: 2 });
    expect(stage.of('CommitDecided').map(({ step, fact }) => [step, fact.from, fact.to])).toEqual([[0, 0, 2]]);
    expect(led([1, 1, 2], 2).raft(1).commitIndex).toBe(0);
    expect(stage.settle(1, 2, 3).broken).toEqual([]);
  });

  test('singleServerCluster: a leader without others commits what is on its disk', () => {
    const alone = manualCluster({ servers: 1, initial: [{ ...LEADER, votesGranted: [1], log: [1, 2] }] });
    expect(alone.raft(1).commitIndex).toBe(2);
  });

  test('commitRule: a matchIndex that is set by hand counts at once, and a commitIndex that is set stays', () => {
    const stage = led([1, 2, 2], 0);
    expect(stage.raft(1).commitIndex).toBe(0);
    expect(edit(stage, { field: 'matchIndex', of: 3, value: 3 }).raft(1)).toMatchObject({ commitIndex: 3 });
    expect(edit(stage, { field: 'commitIndex', value: 1 }).raft(1).commitIndex).toBe(1);
  });

  test('electionRule: a candidate that has the votes of a majority leads', () => {
    const asking = { ...LED, role: 'candidate', votesGranted: [1] } as const;
    const stage = manualCluster({ initial: [asking, LED, { currentTerm: 2 }] });
    expect(stage.raft(1).role).toBe('candidate');
    expect(edit(stage, { field: 'votes', value: [1, 2] }).raft(1).role).toBe('leader');
    expect(manualCluster({ initial: [{ ...asking, votesGranted: [1, 2] }, LED, LED] }).leaders).toEqual([1]);
  });

  test('preVoteMajorityRule: a server that has the pre-votes of a majority starts its election', () => {
    const asking = { ...LED, role: 'pre-candidate', votesGranted: [1, 2] } as const;
    const stage = manualCluster({ raft: { preVote: true }, initial: [asking, LED, LED] });
    expect(stage.raft(1)).toMatchObject({ role: 'candidate', currentTerm: 3 });
  });
});
