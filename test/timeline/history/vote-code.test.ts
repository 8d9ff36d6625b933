import { describe, expect, it } from 'vitest';
import { traceRaftVoteCode, traceSlideVoteCode } from '#engine/cluster/vote-code.ts';
import type { VoteValues } from '#raft/rules/basic.ts';
import { findLastVoteDecision, type VoteDecisionStep } from '#timeline/history/vote-step.ts';
import { runTimeline } from '../../run-timeline.ts';
import { loadScene } from '../../scenes/support.ts';

const ASKED: VoteValues = {
  requestTerm: 5,
  currentTerm: 5,
  votedFor: null,
  candidateId: 1,
  candidateLastLogTerm: 4,
  lastLogTerm: 4,
  candidateLastLogIndex: 1,
  lastLogIndex: 1,
};

/** Returns every vote request in a run that a server decided on. */
async function decided(id: string, variant: string | null, ms: number): Promise<readonly VoteDecisionStep[]> {
  const timeline = runTimeline(await loadScene(id, variant), { atUs: ms * 1000 });
  const all: VoteDecisionStep[] = [];
  let last = findLastVoteDecision(timeline, timeline.steps);
  while (last !== null) {
    all.push(last);
    last = findLastVoteDecision(timeline, last.step - 1);
  }
  return all;
}

describe('RequestVote as code', () => {
  it.each<[string, Partial<VoteValues>, boolean, boolean]>([
    ['a newer term', { currentTerm: 4, votedFor: 3 }, true, true],
    ['a term that the voter knows already, and has not voted in', {}, false, true],
    ['the same request once more', { votedFor: 1 }, false, true],
    ['a vote that is spent', { votedFor: 2 }, false, false],
    ['an older term', { currentTerm: 6 }, false, false],
    ['a log that misses something', { currentTerm: 4, lastLogIndex: 2 }, true, false],
  ])('%s', (_, change, slide, raft) => {
    expect(traceSlideVoteCode({ ...ASKED, ...change }).granted).toBe(slide);
    expect(traceRaftVoteCode({ ...ASKED, ...change }).granted).toBe(raft);
  });

  it('traces line by line, and does not highlight unreached lines', () => {
    expect(traceSlideVoteCode(ASKED).lines).toEqual(['on', 'newer', 'else', 'refuse']);
    expect(traceRaftVoteCode({ ...ASKED, votedFor: 2 }).lines).toEqual([
      'on',
      'newer',
      'same',
      'unspent',
      'if',
      'save',
      'answer',
    ]);
    expect(traceRaftVoteCode({ ...ASKED, currentTerm: 4 }).lines.slice(1, 6)).toEqual([
      'newer',
      'term',
      'role',
      'free',
      'same',
    ]);
  });

  it.each([
    ['first-election', null],
    ['split-vote', null],
    ['how-could-f-happen', null],
    ['request-vote-slide', null],
    ['request-vote-slide', 'lost'],
  ])('Raft’s lines match a run of Raft: %s %s', async (id, variant) => {
    const steps = await decided(id, variant, 1500);
    expect(steps.length).toBeGreaterThan(1);
    for (const { asked, granted } of steps) expect(traceRaftVoteCode(asked).granted).toBe(granted);
  });

  it.each(['off', 'lost-off'])('the slide’s lines match a run with its rule: %s', async (variant) => {
    const steps = await decided('request-vote-slide', variant, 1000);
    expect(steps.some(({ asked, granted }) => traceRaftVoteCode(asked).granted !== granted)).toBe(true);
    for (const { asked, granted } of steps) expect(traceSlideVoteCode(asked).granted).toBe(granted);
  });
});
