import { describe, expect, test } from 'vitest';
import { at } from '../../../src/base/assert.ts';
import type { BrokenRuleName } from '../../../src/engine/broken-rules/broken-rules.ts';
import { formatAddress } from '../../../src/engine/cluster/names.ts';
import { describeViolation } from '../../../src/engine/safety/invariants.ts';
import { RandomStream } from '../../../src/engine/safety/swarm/random-stream.ts';
import { describeSituation } from '../../../src/page/headline/situation.ts';
import { emptyClusterScenario } from '../../../src/run/scenario/defaults.ts';
import { KNOWN_RUNS } from '../../../src/run/scenario/known-runs.ts';
import { scenarioToSpec } from '../../../src/run/scenario/spec.ts';
import { isGuaranteeViolation } from '../../../src/run/search/guarantees.ts';
import { SEARCH_METHODS } from '../../../src/run/search/methods.ts';
import { judgeRules } from '../../../src/run/search/rule-verdict.ts';
import type { RuleSources } from '../../../src/run/story/custom-rules.ts';
import { buildStory, listRowsOf, listStepNumbers } from '../../../src/run/story/story.ts';
import type { Timeline } from '../../../src/run/timeline/timeline.ts';
import { getLeadershipStatus } from '../../../src/run/why-not/stall.ts';
import type { WhyNotQuestion } from '../../../src/run/why-not/why-not.ts';
import { describeStoryItem, toPlainText } from '../../../src/texts/describe/story/story.ts';
import { en } from '../../../src/texts/en/index.ts';
import { describeEvidence, describeVerdict } from '../../../src/tools/rules/describe.ts';
import { messages as ruleMessages } from '../../../src/tools/rules/texts/en/index.ts';
import { testSeeds } from '../../full-suite.ts';
import { runTimeline } from '../../run-timeline.ts';
import { answerInWords } from '../why-not/judge.ts';
import { getMomentAtStep } from '../why-not/observed.ts';
import { listAllOpenWhyNotQuestions } from '../why-not/questions.ts';
import { History } from './history.ts';
import { checkStoryRow, checkVerdict } from './past-facts.ts';
import { checkPresentFacts, type FactCheck } from './present-facts.ts';
import { generateInterruptedRun, generateRandomRun } from './random-run.ts';
import { checkFoundRun, checkSearchVerdict } from './search-facts.ts';
import { checkSituation } from './situation-facts.ts';

/** Every fact that the product states about a random run is compared with that run. */

const SEEDS = testSeeds([3], 360);
/** Few runs violate a safety rule, so verdicts need a larger sample. */
const VERDICT_SEEDS = testSeeds([3, 572], 1800);

/** The pinned runs commit entries of older terms by counting copies. */
const SITUATION_SEEDS = testSeeds([7, 22], 240);
const SEARCH_SEEDS = testSeeds([6], 60);

/** Custom rules whose harm a search finds quickly: unsafe ones, and both kinds of stall. */
const JUDGED_RULES: readonly RuleSources[] = [
  { win: 'votes >= servers / 2' },
  { commit: 'copies >= 1' },
  { accept: 'prevLogIndex <= myLastLogIndex' },
  { followerCommit: 'commitIndex' },
  { win: 'votes == servers' },
  { vote: 'lastLogTerm >= myLastLogTerm' },
];

/** The same for broken rules. Stalls and lost values take longer, so the tests that find them check their verdicts. */
const SEARCHED_RULES: readonly BrokenRuleName[] = [
  'voteTwice',
  'longerLogWins',
  'skipConsistencyCheck',
  'alwaysTruncate',
  'leaderOverwrites',
  'commitToLastLogIndex',
];

/** After this many steps, a new leader has heard from its followers. */
const STEPS_TO_SETTLE = 25;

/** Checking a row replays its steps, so a long story is sampled. */
const MAX_ROWS = 30;

/** Collects the false facts of all seeds, and makes sure that the checker has understood some. */
function expectTrueForSeeds(seeds: readonly number[], check: (seed: number) => readonly FactCheck[]): void {
  const results = seeds.flatMap((seed) => check(seed).map((result) => ({ ...result, seed })));
  expect(results.flatMap(({ seed, wrong }) => wrong.map((fact) => `seed ${seed}: ${fact}`))).toEqual([]);
  expect(results.reduce((sum, { checked }) => sum + checked, 0)).toBeGreaterThan(seeds.length / 10);
}

function expectAllTrue(
  check: (timeline: Timeline, seed: number) => readonly FactCheck[],
  isEachMoment = true,
  seeds = SEEDS,
): void {
  expectTrueForSeeds(seeds, (seed) => {
    const { scenario, momentsMs } = generateRandomRun(seed);
    return momentsMs.slice(isEachMoment ? 0 : -1).flatMap((ms) =>
      check(runTimeline(scenario, { atUs: ms * 1000 }), seed).map(({ checked, wrong }) => ({
        checked,
        wrong: wrong.map((fact) => `at ${ms} ms: ${fact}`),
      })),
    );
  });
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

  test('what a headline says about entries in free play is true', () => {
    expectTrueForSeeds(SITUATION_SEEDS, (seed) => {
      const timeline = runTimeline(generateInterruptedRun(seed), { atUs: 3_000_000 });
      const history = new History(timeline.spec);
      const steps = timeline.laneChanges.flatMap(({ step }) => [step, step + STEPS_TO_SETTLE]);
      const seen = new Set<string>();
      return steps
        .filter((step) => step <= timeline.steps)
        .sort((a, b) => a - b)
        .flatMap((step) => {
          const { sentence } = describeSituation(
            { timeline, step },
            { text: en, name: formatAddress, localize: String },
          );
          if (seen.has(sentence)) return [];
          seen.add(sentence);
          return checkSituation(sentence, history.advanceTo(step));
        });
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

describe('the verdict is true of the run that it shows', () => {
  /** A search can be stopped at any time and then shows what it has, so its first find is as good a test as its last. */
  const MAX_EVENTS = 10_000;

  test('for a custom rule', () => {
    const texts = { ...en, ...ruleMessages };
    expectTrueForSeeds(SEARCH_SEEDS, (seed) => {
      const search = judgeRules(at(JUDGED_RULES, seed % JUDGED_RULES.length), {
        seed,
        knownRuns: seed % 5 === 0 ? KNOWN_RUNS : [],
      });
      for (;;) {
        const { done, value } = search.next();
        const { verdict, events } = done === true ? value : value();
        if ('step' in verdict) {
          const evidence = describeEvidence(verdict, { events, progress: 'stopped' }, texts);
          const text = `${describeVerdict(verdict, texts)} ${evidence}`;
          return [checkSearchVerdict(text, scenarioToSpec(verdict.scenario), verdict.step)];
        }
        if (done === true || events > MAX_EVENTS) return [];
      }
    });
  });

  test('for a broken rule', () => {
    expectTrueForSeeds(SEARCH_SEEDS, (seed) => {
      const search = SEARCH_METHODS.random({
        spec: scenarioToSpec(emptyClusterScenario(3)),
        step: 0,
        breaking: at(SEARCHED_RULES, seed % SEARCHED_RULES.length),
        seed,
        wanted: (_, broken) => broken.some(isGuaranteeViolation),
        goesOn: false,
      });
      while (search.progress.foundRun === null && search.progress.events < MAX_EVENTS) search.advance(200);
      const found = search.progress.foundRun;
      return found === null ? [] : [checkFoundRun(found)];
    });
  });
});

describe('the checker rejects', () => {
  const crash = (server: string) => ({ at: 500, do: 'crash', server });
  const getMoment = (members: object) =>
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
    expect(checkPresentFacts(sentence, getMoment(members), 2).wrong).toHaveLength(1);
  });
});
