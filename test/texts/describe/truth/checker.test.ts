import { describe, expect, test } from 'vitest';
import type { WhyNotQuestion } from '#analysis/preconditions/question.ts';
import type { InvariantName } from '#engine/safety/invariants.ts';
import { messages } from '#features/rules/texts/en/index.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { fillTemplate as fill } from '#texts/template.ts';
import { en } from '../../../features/find-run/texts.ts';
import { getMomentAtStep } from '../../../features/why-not/model/observed.ts';
import { runTimeline } from '../../../run-timeline.ts';
import { checkAnswer } from './answers/check-answer.ts';
import type { FactCheck } from './facts.ts';
import { History } from './history.ts';
import { type Call, isLinearizable } from './linearizable.ts';
import { checkComparison } from './rule-facts.ts';
import { checkSearchVerdict } from './search-facts.ts';
import { checkFinding } from './violation-facts.ts';

/** The checker itself: it accepts a true sentence, and rejects the same sentence once it is falsified. */

const { conditions, onceLeader } = en.whyNotTexts;
const { leaders, causes } = en.leadership;
const { verdicts } = messages.rules;

const crash = (server: string) => ({ at: 500, do: 'crash', server });
const submit = (at: number) => ({ at, do: 'submit', client: 'C1', server: 'S1', command: 'set x 7' });
const isolate = { at: 300, do: 'partition', groups: [['S1'], ['S2', 'S3']] };

/** S1 wins term 1. */
const createScenario = (members: object) =>
  ({
    raftlight: 1,
    servers: 3,
    raft: { noOpOnElection: false },
    timers: { scriptMs: { S1: [100] } },
    ...members,
  }) as Scenario;

const play = (members: object, ms = 600) => runTimeline(createScenario(members), { atUs: ms * 1000 });

const isAccepted = ({ wrong, unchecked }: FactCheck): boolean => wrong.length + unchecked.length === 0;

function expectToTellApart(truth: string, lie: string, check: (text: string) => readonly FactCheck[]): void {
  expect(check(truth).some(isAccepted), truth).toBe(true);
  expect(
    check(lie).filter(({ wrong }) => wrong.length === 0),
    lie,
  ).toEqual([]);
}

describe('in a why-not answer', () => {
  const LEAD: WhyNotQuestion = { kind: 'lead', server: 2 };
  const COMMIT: WhyNotQuestion = { kind: 'commit', index: 1, term: 1 };
  const ANSWER: WhyNotQuestion = { kind: 'answer', client: 101, request: 1 };
  /** S2 misses the only entry. Under this rule, only logs of equal length vote for each other. */
  const strictVote = {
    rules: { vote: 'lastLogIndex == myLastLogIndex' },
    actions: [
      { at: 290, do: 'cut', from: 'S1', to: 'S2' },
      submit(300),
      { at: 290, do: 'freezeTimer', server: 'S2', timer: 'election' },
    ],
  };
  const alone = { actions: [crash('S2'), crash('S3'), submit(520)] };
  const crashed = (names: string, count: number) => fill(causes.crashed, { names, count });
  const followed = (server: string, term: number) => fill(leaders.followed, { server, term });
  const wouldNeed = (needed: number) =>
    fill(conditions.votesNeeded, { server: 'S2', needed, all: 3, votes: en.whyNotTexts.votes.votes });
  const grants = (voter: string) => fill(conditions.ballotPossible, { voter, vote: en.whyNotTexts.vote.votes });
  const refuses = (voter: string) => fill(conditions.ballotImpossible, { voter, vote: en.whyNotTexts.vote.votes });
  const mayStand = (server: string) => fill(conditions.mayStand, { server });
  const isClosest = (server: string) => fill(conditions.noneLeads, { server });
  const onceElected = (term: number) => fill(onceLeader, { server: 'S2', sentence: followed('S2', term) });
  const lacksCopies = (needed: number) =>
    fill(conditions.notStored, { server: 'S1', held: 1, all: 3, index: 1, needed });
  const check = (text: string, members: object, question: WhyNotQuestion) =>
    checkAnswer([text], getMomentAtStep(play(members)), question);

  test.each<[string, string, object, WhyNotQuestion]>([
    [
      followed('S1', 1),
      fill(conditions.oldTermEntry, { index: 2, entryTerm: 1, server: 'S2', currentTerm: 2 }),
      {},
      LEAD,
    ],
    [crashed('S2', 1), crashed('S2 and S3', 2), { actions: [crash('S2')] }, LEAD],
    [followed('S1', 1), fill(leaders.outnumbered, { server: 'S1', term: 1 }), { actions: [crash('S2')] }, LEAD],
    [
      crashed('S2 and S3', 2),
      fill(causes.tooFewRun, { needed: 2, all: 3 }),
      { ...alone, rules: { win: 'votes > 0' } },
      LEAD,
    ],
    [wouldNeed(3), wouldNeed(2), { rules: { win: 'votes == servers' } }, LEAD],
    [refuses('S3'), grants('S3'), strictVote, LEAD],
    // Only the sentence before says whose vote it is.
    [`${mayStand('S3')} ${grants('S1')}`, `${mayStand('S2')} ${grants('S1')}`, strictVote, { kind: 'anyLeader' }],
    [`${mayStand('S2')} ${refuses('S1')}`, `${mayStand('S3')} ${refuses('S1')}`, strictVote, { kind: 'anyLeader' }],
    [
      fill(conditions.linkLosesAll, { from: 'S2', to: 'S3' }),
      fill(conditions.linked, { from: 'S2', to: 'S3' }),
      { actions: [{ at: 1, do: 'setLink', from: 'S2', to: 'S3', lossPercent: 100 }] },
      LEAD,
    ],
    [
      isClosest('S3'),
      isClosest('S2'),
      { ...strictVote, actions: [...strictVote.actions, { ...crash('S1'), at: 599 }] },
      LEAD,
    ],
    [onceElected(2), onceElected(1), {}, LEAD],
    [fill(conditions.holdsEntry, { server: 'S1' }), fill(conditions.holdsEntry, { server: 'S2' }), alone, COMMIT],
    [lacksCopies(2), lacksCopies(3), alone, COMMIT],
    [
      fill(conditions.waiting, { client: 'C1' }),
      fill(conditions.underWay, { client: 'C1', server: 'S1' }),
      alone,
      ANSWER,
    ],
  ])('%s, but not: %s', (truth, lie, members, question) => {
    expectToTellApart(truth, lie, (text) => [check(text, members, question)]);
  });

  test.each([
    'The cluster is fine.',
    `${fill(en.whyAnswers.quorum.absences.crashed, { names: 'S2', count: 1 })} and has 4 friends.`,
  ])('a new sentence is reported: %s', (text) => {
    expect(check(text, {}, LEAD).unchecked).toEqual([text]);
  });
});

describe('in a verdict', () => {
  const twoLeaders = { rules: { win: 'votes > 0' }, timers: { scriptMs: { S1: [100], S2: [100] } } };
  const bothLead = (first: string) => fill(en.findings.electionSafety, { first, second: 'S1', term: 1 });
  const isOnDisks = (disks: number) =>
    fill(en.findings.committedIsDurable, { first: 'S1', index: 1, disks, voters: 3 });

  test.each<[InvariantName, string, string, object]>([
    ['electionSafety', bothLead('S2'), bothLead('S3'), twoLeaders],
    ['committedIsDurable', isOnDisks(1), isOnDisks(0), { rules: { commit: 'copies >= 1' }, actions: [submit(300)] }],
  ])('%s: %s, but not: %s', (invariant, truth, lie, members) => {
    const { spec, steps, violations } = play(members);
    const history = new History(spec).advanceTo(steps);
    expectToTellApart(truth, lie, (text) => violations.map(({ step }) => checkFinding(invariant, text, history, step)));
  });

  test.each([
    [en.findRun.last.twoLeaders, twoLeaders, {}],
    [en.findRun.last.sometimes('sometimes count(!up) >= 1'), { actions: [crash('S2')] }, {}],
    [en.findRun.last.always('always !(count(!up) >= 1)'), { actions: [crash('S2')] }, {}],
    [
      verdicts.unsafe(verdicts.harms.linearizability),
      ...['copies >= 1', 'copies > servers / 2'].map((commit) => ({
        rules: { commit },
        actions: [isolate, submit(310), { at: 900, do: 'submit', client: 'C1', server: 'leader', command: 'get x' }],
      })),
    ],
  ] as [string, object, object][])('%s is true of one run, and false of another', (text, shown, other) => {
    const [accepted, rejected] = [shown, other].map((members) => {
      const ms = members === twoLeaders ? 101 : 1200;
      return checkSearchVerdict(text, scenarioToSpec(createScenario(members)), play(members, ms).steps);
    });
    expect(accepted).toMatchObject({ wrong: [], unchecked: [] });
    expect(rejected?.wrong).toHaveLength(1);
  });

  test.each([
    [verdicts.compared(6, 6), verdicts.compared(6, 7)],
    [verdicts.compared(6, 6), verdicts.sameAsRaft],
    [
      verdicts.differs('votes = 4, servers = 7', 'false', 'true'),
      verdicts.differs('votes = 3, servers = 7', 'false', 'true'),
    ],
  ])('%s, but not: %s', (truth, lie) => {
    expectToTellApart(truth, lie, (text) => [checkComparison(text, { win: 'votes > servers / 2 && servers < 7' })]);
  });
});

test('a counter may skip a value only if a call without an answer explains it', () => {
  const add = (startedStep: number, value?: number): Call => ({
    client: 101,
    operation: { kind: 'add', key: 'x', amount: 1 },
    startedStep,
    ...(value !== undefined && { answer: { step: startedStep + 1, atUs: 0, value } }),
  });
  expect(isLinearizable([add(1, 1), add(3), add(5, 3)])).toBe(true);
  expect(isLinearizable([add(1, 1), add(5, 3), add(7)])).toBe(false);
});
