import { expandNegations } from '#base/contractions.ts';
import type { Symptom } from '#scenario/library/demonstrations.ts';
import type { CauseName } from './design-choices.ts';
import { LAB_COURSES, LAB_MESSAGES, LAB_TESTS } from './lab-output.ts';

/** What a query says about a failure of the asker's own Raft. */
export interface FailureReport {
  /** A question about how Raft works is a topic, even if it mentions a failure. */
  readonly kind: 'failure' | 'possibleFailure' | 'topic';
  /** The symptoms that it names outright. */
  readonly symptoms: readonly Symptom[];
  readonly labScores: ReadonlyMap<CauseName, number>;
}

const SYMPTOM_PHRASES: readonly (readonly [Symptom, RegExp])[] = [
  [
    'two-leaders',
    /split.?brain|\b(?:two|2|multiple|several|both|dual|more than one) (?:\w+ ){0,2}leaders?\b(?! (?:change|elect))|脑裂|两个领导者/,
  ],
  // Amid other words, "no leader" is a circumstance, as in "reads with no leader".
  ['no-leader', /leaderless|livelock|^no leader|no (?:new )?leader (?:is|gets|ever|after)|without a winner|选不出/],
  ['no-leader', /(?:not|never|unable to|fails? to) (?:be )?elect|(?:nobody|no \w+|never) (?:wins|becomes leader)/],
  ['never-catches-up', /(?:never|not|unable to|fails? to) (?:catch|converge|rejoin|replicate|sync)|追不上/],
  ['different-commands', /appl\w+ (?:an? |the )?(?:different|wrong)|diverg/],
  ['runs-twice', /(?:applied|executed|incremented|runs?) twice|执行了两次/],
  ['wrong-answer', /stale (?:read|value)/],
];

const FAILURE_WORDS =
  /\b(?:los[te]|loss|disappear|vanish|missing|roll\w* ?back|backwards|decreas|stuck|hangs?\b|stall|forever|twice|never|wrong|error|panic)|丢失|消失|卡住|错误|回滚/;
const QUESTION = /^(?:why|how|what|which|who|can|could|does|do|is|are|should|will|would)\b|[?？吗么呢]|如何|怎样|是否/;
/** Two leaders at once are lawful, but these are not. */
const VIOLATION = /leaders .*\b(?:same|one) term/;
const OWN_CODE = /\b(?:my|our|(?:i|we) (?:get|got|see))\b|我的|我们的/;

/** For a failure, the best match of words scores up to 10. */
const LAB_SCORES = [
  [LAB_MESSAGES, 70],
  [LAB_TESTS, 35],
  [LAB_COURSES, 0.5],
] as const;
/** Each cause of a lab's output scores this share of the one before it. */
const LAB_DECAY = 0.9;

export function parseFailureReport(query: string): FailureReport {
  const text = expandNegations(query).trim().toLowerCase();
  const labScores = scoreLabOutput(query);
  const symptoms = SYMPTOM_PHRASES.filter(([, phrase]) => phrase.test(text)).map(([symptom]) => symptom);

  const mentionsFailure = symptoms.length > 0 || FAILURE_WORDS.test(text);
  const isOwnCode = OWN_CODE.test(text);
  const isSingleWord = /^\w+$/.test(text);
  if (labScores.size > 0 || (mentionsFailure && (isOwnCode || isSingleWord)))
    return { kind: 'failure', symptoms, labScores };

  const isPossible = (mentionsFailure || isOwnCode) && !QUESTION.test(text);
  if (!isPossible) return { kind: 'topic', symptoms, labScores };
  return { kind: VIOLATION.test(text) ? 'failure' : 'possibleFailure', symptoms, labScores };
}

/** Whether a query names a symptom, or has the message or the name of a lab's test. */
export function isKnownFailure(query: string): boolean {
  const text = removePassedTests(query);
  const isLabOutput = [...LAB_MESSAGES, ...LAB_TESTS].some(([pattern]) => pattern.test(text));
  return isLabOutput || parseFailureReport(query).symptoms.length > 0;
}

/** The output of a whole run also names the tests that have passed. With `go test -v`, each begins with "=== RUN". */
function removePassedTests(output: string): string {
  const tests = output.split(output.includes('=== RUN') ? /(?==== RUN|--- FAIL)/ : /(?=Test \(|--- FAIL)/);
  return tests.filter((test) => !test.includes('... Passed')).join('');
}

function scoreLabOutput(query: string): Map<CauseName, number> {
  const scores = new Map<CauseName, number>();
  for (const [output, score] of LAB_SCORES) {
    const text = output === LAB_TESTS ? removePassedTests(query) : query;
    for (const [, rules] of output.filter(([pattern]) => pattern.test(text))) {
      for (const [rank, rule] of rules.entries()) scores.set(rule, (scores.get(rule) ?? 0) + score * LAB_DECAY ** rank);
    }
  }
  return scores;
}
