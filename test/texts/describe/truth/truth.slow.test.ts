import { describe, expect, test } from 'vitest';
import type { WhyNotQuestion } from '#analysis/preconditions/question.ts';
import { getLeadershipStatus } from '#analysis/preconditions/stall.ts';
import { groupBy } from '#base/arrays.ts';
import { at } from '#base/assert.ts';
import { runToCompletion } from '#base/job.ts';
import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { TWO_LEADERS_PROPERTY } from '#features/find-run/describe/search.ts';
import { SEARCH_METHODS } from '#features/find-run/model/methods.ts';
import { judgeRules } from '#features/find-run/model/rule-verdict.ts';
import { tryStoredScripts } from '#features/find-run/model/stored-scripts.ts';
import { describeEvidence, describeVerdict } from '#features/rules/describe.ts';
import { messages as ruleMessages } from '#features/rules/texts/en/index.ts';
import { isGuaranteeViolation } from '#languages/driver/model/guarantees.ts';
import { en } from '#languages/script/texts/english.ts';
import { describeSituation } from '#page/headline/situation.ts';
import { createGoalChecker, type SearchGoal } from '#scenario/conditions/goal.ts';
import { emptyClusterScenario } from '#scenario/defaults.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { RuleSources } from '#story/custom-rules.ts';
import { describeLeadership } from '#texts/describe/leadership.ts';
import { describeViolationDetails } from '#texts/describe/violations.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { answerInWords } from '../../../features/why-not/model/judge.ts';
import { getMomentAtStep } from '../../../features/why-not/model/observed.ts';
import { listAllOpenWhyNotQuestions } from '../../../features/why-not/model/questions.ts';
import { sampleCases, sampleSeeds } from '../../../level.ts';
import { runTimeline } from '../../../run-timeline.ts';
import { checkAnswer } from './answers/check-answer.ts';
import { type FactCheck, mergeChecks } from './facts.ts';
import { History } from './history.ts';
import { checkPresentFacts } from './present-facts.ts';
import { generateInterruptedRun, generateRandomRun } from './random-run.ts';
import { checkComparison } from './rule-facts.ts';
import { checkFoundRun, checkSearchVerdict, USER_CONDITIONS } from './search-facts.ts';
import { checkSituation } from './situation-facts.ts';
import { checkFinding } from './violation-facts.ts';

/**
 * Every fact that the product states about a random run is compared with that run. A sentence that no check covers
 * fails as well, unless factless.ts lists it.
 */

const SEEDS = sampleSeeds([3], 90);
/**
 * The pinned runs have a server that believes in an old leader, a connection that loses everything, a second round of
 * pre-votes, and custom rules for voting and stepping down.
 */
const ANSWER_SEEDS = sampleSeeds([3, 174, 194, 50019, 50104, 50303], 90);
/**
 * Few runs violate a safety rule, so verdicts need a larger sample. In the last pinned run, a snapshot ends in another
 * entry than the committed one.
 */
const VERDICT_SEEDS = sampleSeeds([3, 572, 91383], 450);

/** The pinned runs commit entries of older terms by counting copies. */
const SITUATION_SEEDS = sampleSeeds([7, 22], 60);
/** The pinned run gives a client a wrong answer. */
const UNSAFE_SEEDS = sampleSeeds([3], 60);
const SEARCH_SEEDS = sampleSeeds([6], 15);
/** The pinned searches are for two leaders, a `sometimes` property and an `always` property. */
const GOAL_SEEDS = sampleSeeds([9, 1, 4], 27);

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

/** Custom rules that a short search does not refute: Raft's in other words, and others. */
const COMPARED_RULES: readonly RuleSources[] = [
  { win: '2 * votes > servers' },
  { followerCommit: 'max(commitIndex, min(lastNewIndex, leaderCommit))' },
  { accept: 'myPrevLogTerm == prevLogTerm && prevLogIndex < 8' },
  { stepDown: '!(term <= currentTerm)', truncate: 'myTerm < newTerm || myTerm > newTerm' },
  {
    vote: '(votedFor == none || votedFor == candidateId) && lastLogTerm * 100 + lastLogIndex >= myLastLogTerm * 100 + myLastLogIndex',
  },
  { commit: 'entryTerm >= currentTerm && copies > servers - copies' },
  { commit: 'copies > servers / 2 && (entryTerm == currentTerm || copies == servers)' },
  {
    vote: 'votedFor == none && (lastLogTerm > myLastLogTerm || lastLogTerm == myLastLogTerm && lastLogIndex >= myLastLogIndex)',
  },
  { followerCommit: 'min(min(leaderCommit, lastNewIndex), commitIndex + 1)' },
  { win: 'votes > servers / 2 && servers < 7' },
];

/** Rules that often violate a guarantee without any search. */
const UNSAFE_RULES: readonly RuleSources[] = [{ commit: 'copies >= 1' }, { win: 'votes > 0' }];

const SEARCHED_GOALS: readonly SearchGoal[] = [
  { kind: 'sometimes', source: TWO_LEADERS_PROPERTY },
  ...Object.keys(USER_CONDITIONS).flatMap((condition): SearchGoal[] => [
    { kind: 'sometimes', source: `sometimes ${condition}` },
    { kind: 'always', source: `always !(${condition})` },
  ]),
];

const RULE_TEXTS = { ...en, ...ruleMessages };

/** Collects the false and unchecked sentences of all seeds, and makes sure that there were some to check. */
function expectTrueForSeeds(seeds: readonly number[], check: (seed: number) => readonly FactCheck[]): void {
  const { checked, ...failures } = mergeChecks(seeds.map((seed) => mergeChecks(check(seed), `seed ${seed}: `)));
  expect(failures).toEqual({ wrong: [], unchecked: [] });
  expect(checked).toBeGreaterThan(seeds.length / 10);
}

function expectAllTrue(
  check: (timeline: Timeline, seed: number) => readonly FactCheck[],
  isEachMoment = true,
  seeds = SEEDS,
): void {
  expectTrueForSeeds(seeds, (seed) => {
    const { scenario, momentsMs } = generateRandomRun(seed);
    return momentsMs
      .slice(isEachMoment ? 0 : -1)
      .map((ms) => mergeChecks(check(runTimeline(scenario, { atUs: ms * 1000 }), seed), `at ${ms} ms: `));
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
    expectAllTrue(
      (timeline, seed) =>
        pickQuestions(timeline, seed).flatMap((question) => {
          const { finding, paragraphs, conditions } = answerInWords(timeline, question, false);
          const isEmpty = question.kind === 'commit' && finding.conditions.every(({ holds }) => holds);
          return [
            // If no server can win, the answer and the list of conditions may name different candidates.
            checkAnswer(paragraphs, getMomentAtStep(timeline), question),
            checkAnswer(conditions, getMomentAtStep(timeline), question),
            { checked: 0, wrong: isEmpty ? ['every condition holds'] : [], unchecked: [] },
          ];
        }),
      true,
      ANSWER_SEEDS,
    );
  });

  test('what a headline says about leaders is true', () => {
    expectAllTrue((timeline) => {
      const moment = getMomentAtStep(timeline);
      return [
        checkPresentFacts(
          describeLeadership(getLeadershipStatus(moment.spec, moment.world), { name: formatAddress, texts: en }),
          moment,
        ),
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
          const { sentence } = describeSituation({ timeline, step }, { texts: en, name: formatAddress });
          if (seen.has(sentence)) return [];
          seen.add(sentence);
          return checkSituation(sentence, history.advanceTo(step));
        });
    });
  });

  test('verdicts on safety rules are true', () => {
    expectAllTrue(
      ({ spec, steps, violations }) => {
        if (violations.length === 0) return [];
        const history = new History(spec).advanceTo(steps);
        return violations.slice(0, 20).map((violation) => {
          const finding = describeViolationDetails(violation, formatAddress, en);
          return checkFinding(violation.invariant, finding, history, violation.step);
        });
      },
      false,
      VERDICT_SEEDS,
    );
  });
});

describe('the verdict is true of the run that it shows', () => {
  /** A search can be stopped at any time and then shows what it has, so its first find is as good a test as its last. */
  const MAX_EVENTS = 10_000;

  test('for a custom rule', () => {
    expectTrueForSeeds(SEARCH_SEEDS, (seed) => {
      const rules = at(JUDGED_RULES, seed % JUDGED_RULES.length);
      const known = seed % 5 === 0 ? runToCompletion(tryStoredScripts(rules)) : null;
      const search = judgeRules(rules, { seed, known });
      for (;;) {
        const { done, value } = search.next();
        const { verdict, events } = done === true ? value : value();
        if ('step' in verdict) {
          const evidence = describeEvidence(verdict, { events, progress: 'stopped' }, RULE_TEXTS);
          const text = `${describeVerdict(verdict, RULE_TEXTS)} ${evidence}`;
          return [checkSearchVerdict(text, scenarioToSpec(verdict.scenario), verdict.step)];
        }
        if (done === true || events > MAX_EVENTS) return [];
      }
    });
  });

  test('for each guarantee that an unsafe rule violates in a random run', () => {
    expectTrueForSeeds(UNSAFE_SEEDS, (seed) => {
      const { scenario } = generateRandomRun(seed);
      const rules = { ...scenario.rules, ...at(UNSAFE_RULES, seed % UNSAFE_RULES.length) };
      // Rules are judged without broken rules and snapshots.
      const judged = { ...scenario, rules, broken: [], raft: { ...scenario.raft, snapshotEntries: 0 } };
      const { spec, violations } = runTimeline(judged, { atUs: 3_000_000 });
      return groupBy(violations.filter(isGuaranteeViolation), ({ invariant }) => invariant).map(([violation]) => {
        const { step } = violation;
        const verdict = { kind: 'unsafe', violation, step, scenario: emptyClusterScenario(3) } as const;
        return checkSearchVerdict(describeVerdict(verdict, RULE_TEXTS), spec, step);
      });
    });
  });

  test('for two leaders at once, and for a property of the user', () => {
    expectTrueForSeeds(GOAL_SEEDS, (seed) => {
      const goal = at(SEARCHED_GOALS, seed % SEARCHED_GOALS.length);
      const start = { spec: scenarioToSpec(emptyClusterScenario(3)), step: 0 };
      const wanted = createGoalChecker(goal).isReached;
      const search = SEARCH_METHODS.random({ ...start, breaking: null, seed, wanted, goesOn: false });
      while (search.progress.foundRun === null && search.progress.events < MAX_EVENTS) search.advance(200);
      const found = search.progress.foundRun;
      return found === null ? [] : [checkFoundRun(found, goal)];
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

test.each(sampleCases(COMPARED_RULES, 2))('the verdict is true of a rule that no run refutes: %j', (rules) => {
  const { done, value } = judgeRules(rules, { seed: 1, known: null }).next();
  const { verdict, events } = done === true ? value : value();
  const evidence = describeEvidence(verdict, { events, progress: 'stopped' }, RULE_TEXTS);
  expectTrueForSeeds([1], () => [checkComparison(`${describeVerdict(verdict, RULE_TEXTS)} ${evidence}`, rules)]);
});
