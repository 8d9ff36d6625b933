import { describe, expect, test } from 'vitest';
import { formatAddress } from '../../../src/engine/cluster/names.ts';
import { describeViolation } from '../../../src/engine/safety/invariants.ts';
import { RandomStream } from '../../../src/engine/safety/swarm/random-stream.ts';
import { buildStory, listRowsOf, listStepNumbers } from '../../../src/run/story/story.ts';
import type { Timeline } from '../../../src/run/timeline/timeline.ts';
import { getLeadershipStatus } from '../../../src/run/why-not/stall.ts';
import type { WhyNotQuestion } from '../../../src/run/why-not/why-not.ts';
import { describeStoryItem, toPlainText } from '../../../src/texts/describe/story/story.ts';
import { en } from '../../../src/texts/en/index.ts';
import { testSeeds } from '../../full-suite.ts';
import { runTimeline } from '../../run-timeline.ts';
import { answerInWords } from '../why-not/judge.ts';
import { getMomentAtStep } from '../why-not/observed.ts';
import { listAllOpenWhyNotQuestions } from '../why-not/questions.ts';
import { checkStoryRow, checkVerdict } from './past-facts.ts';
import { checkPresentFacts, type FactCheck } from './present-facts.ts';
import { generateRandomRun } from './random-run.ts';

/** Every fact that the product states about a random run is compared with that run. */

const SEEDS = testSeeds([3], 360);
/** Few runs violate a safety rule, so verdicts need a larger sample. */
const VERDICT_SEEDS = testSeeds([3], 1800);

/** Checking a row replays its steps, so a long story is sampled. */
const MAX_ROWS = 30;

/** Collects the false facts of all seeds, and makes sure that the checker has understood some. */
function expectAllTrue(
  check: (timeline: Timeline, seed: number) => readonly FactCheck[],
  isEachMoment = true,
  seeds = SEEDS,
): void {
  const results = seeds.flatMap((seed) => {
    const { scenario, momentsMs } = generateRandomRun(seed);
    return momentsMs.slice(isEachMoment ? 0 : -1).flatMap((ms) =>
      check(runTimeline(scenario, { atUs: ms * 1000 }), seed).map(({ checked, wrong }) => ({
        checked,
        wrong: wrong.map((fact) => `seed ${seed} at ${ms} ms: ${fact}`),
      })),
    );
  });
  expect(results.flatMap(({ wrong }) => wrong)).toEqual([]);
  expect(results.reduce((sum, { checked }) => sum + checked, 0)).toBeGreaterThan(seeds.length / 10);
}

/** Returns the question about the cluster, and a random one of each other kind. */
function pickQuestions(timeline: Timeline, seed: number): WhyNotQuestion[] {
  const open = listAllOpenWhyNotQuestions(getMomentAtStep(timeline).world).filter(({ kind }) => kind !== 'anyLeader');
  const dice = new RandomStream(seed, 82);
  const kinds = [...new Set(open.map(({ kind }) => kind))];
  return [{ kind: 'anyLeader' }, ...kinds.map((kind) => dice.pick(open.filter((question) => question.kind === kind)))];
}

describe('in random runs with random settings and rules', () => {
  test('why-not answers and their conditions are true, and name something that is missing', () => {
    expectAllTrue((timeline, seed) =>
      pickQuestions(timeline, seed).flatMap((question) => {
        const { finding, paragraphs, conditions } = answerInWords(timeline, question, false);
        const candidate =
          question.kind === 'lead' ? question.server : question.kind === 'vote' ? question.candidate : 0;
        const isEmpty = question.kind === 'commit' && finding.conditions.every(({ holds }) => holds);
        return [
          ...[...paragraphs, ...conditions].map((text) =>
            checkPresentFacts(text, getMomentAtStep(timeline), candidate),
          ),
          { checked: 0, wrong: isEmpty ? ['every condition holds'] : [] },
        ];
      }),
    );
  });

  test('what a headline says about leaders is true', () => {
    expectAllTrue((timeline) => {
      const moment = getMomentAtStep(timeline);
      return [
        checkPresentFacts(en.leadershipText(getLeadershipStatus(moment.spec, moment.world), formatAddress), moment),
      ];
    });
  });

  test('story rows are true', () => {
    expectAllTrue((timeline) => {
      const context = { timeline, name: formatAddress, texts: en };
      const rows = buildStory(timeline, { lastStep: timeline.steps }).items.flatMap(listRowsOf);
      const stride = Math.ceil(rows.length / MAX_ROWS);
      return rows
        .filter((_, index) => index % stride === 0)
        .map((row) =>
          checkStoryRow(toPlainText(describeStoryItem(row, context), context), timeline, listStepNumbers(row)),
        );
    }, false);
  });

  test('verdicts on safety rules are true', () => {
    expectAllTrue(
      (timeline) =>
        timeline.violations.slice(0, 20).map((violation) => {
          const text = `${en.findingOf(violation, formatAddress)} ${describeViolation(violation)}`;
          return checkVerdict(text, timeline, violation);
        }),
      false,
      VERDICT_SEEDS,
    );
  });
});

describe('the checker rejects', () => {
  const crash = (server: string) => ({ at: 500, do: 'crash', server });
  const at = (members: object) =>
    getMomentAtStep(
      runTimeline({ raftlight: 1, servers: 3, timers: { scriptMs: { S1: [100] } }, ...members }, { atUs: 600_000 }),
    );

  test.each([
    ['a forecast in the present tense', 'Index 2 is of term 1, and S2 leads term 2.', {}],
    [
      'a wrong account of who answers',
      'S1 still has the role of leader, but no majority answers it at the moment.',
      { actions: [crash('S2')] },
    ],
    [
      'a vote that the rule in use refuses',
      'S3 would give its vote.',
      { rules: { vote: 'votedFor == none && myLastLogIndex > 0' } },
    ],
    [
      'a majority that the rule in use does not need',
      'There is no majority: 2 of 3 servers are needed.',
      { rules: { win: 'votes > 0' }, actions: [crash('S2'), crash('S3')] },
    ],
    ['a crash of a running server', 'S2 and S3 have crashed.', { actions: [crash('S2')] }],
  ])('%s', (_, sentence, members) => {
    expect(checkPresentFacts(sentence, at(members), 2).wrong).toHaveLength(1);
  });
});
