import { describe, expect, it } from 'vitest';
import type { WhyNotQuestion } from '#analysis/preconditions/question.ts';
import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import { runSwarm } from '#engine/safety/swarm/swarm.ts';
import { answerInWords } from '../../features/why-not/model/judge.ts';
import { runTimeline } from '../../run-timeline.ts';

interface RandomMoment {
  readonly seed: number;
  readonly steps: number;
  readonly broken?: readonly BrokenRuleName[];
}

function tellAnswer({ seed, steps, broken = [] }: RandomMoment, question: WhyNotQuestion, isForecast = true): string {
  const { spec } = runSwarm(seed, (usual) => ({ ...usual, broken }));
  return answerInWords(runTimeline(spec, { steps }), question, isForecast).paragraphs.join(' ');
}

describe('a forecast about an entry', () => {
  it('does not take the leader’s entry at that index for it, and blames no setting', () => {
    const answer = tellAnswer({ seed: 521_019, steps: 379 }, { kind: 'apply', server: 3, index: 5, term: 1 });

    expect(answer).toContain('the leader S3 does not have the entry. In a trial run, waiting does not help.');
    expect(answer).not.toMatch(/will apply|Cause/);
  });

  it.each(['store', 'apply'] as const)('does not take a snapshot of another entry for it: %s', (kind) => {
    const answer = tellAnswer({ seed: 411_059, steps: 676 }, { kind, server: 3, index: 8, term: 3 });

    expect(answer).toContain('Entry 5 from term 4 is already committed, and this entry conflicts with it.');
    expect(answer).not.toMatch(/will (apply|get) the entry/);
  });
});

describe('a server outside the configuration', () => {
  it('is told as such while there is no leader, and the partition is the cause only for new commands', () => {
    const answer = tellAnswer({ seed: 520_026, steps: 757 }, { kind: 'store', server: 2, index: 6, term: 1 });

    expect(answer).toContain('S2 is not in the configuration of any server that has the entry.');
    expect(answer).toContain('Why new commands have trouble: No server is getting replies from a majority.');
  });

  it('is told as such although it is frozen too', () => {
    const answer = tellAnswer({ seed: 521_031, steps: 641 }, { kind: 'apply', server: 1, index: 4, term: 1 }, false);
    expect(answer).toContain('S1 has not applied index 4. S1 is not in S3’s configuration');
  });
});

it('does not say that a pre-candidate waits for a voter that has refused', () => {
  const moment = { seed: 520_020, steps: 747, broken: ['keepLeaseOnTransfer'] } as const;
  expect(tellAnswer(moment, { kind: 'stand', server: 2 }, false)).toContain('but S1 refused S2’s last request.');
});

it('does not blame partitions before the first one', () => {
  const answer = tellAnswer({ seed: 520_038, steps: 416 }, { kind: 'apply', server: 5, index: 16, term: 2 });

  expect(answer).toContain('S5 has crashed');
  expect(answer).not.toMatch(/cuts and restores|split the network/);
});

it('does not blame a setting that helps only in a replay from the start', () => {
  const answer = tellAnswer({ seed: 523_001, steps: 645 }, { kind: 'answer', client: 101, request: 9 });

  expect(answer).toContain('have crashed');
  expect(answer).not.toContain('sessionLimit');
});
