import { at } from '#base/assert.ts';
import type { TestGoal } from '#features/find-run/model/code/expectations.ts';
import { type Judging, tryStoredRuns } from '#features/find-run/model/code/judge.ts';
import type { CodeSubject, PlannedTest, TestSuite } from '#features/find-run/model/code/subject.ts';
import type { CodeTestName } from '#features/find-run/model/code/tests.ts';
import { DEFAULT_SWITCHES } from '#raft/switches.ts';
import type { PageLink } from '#scenario/links/link.ts';
import { DEVIATION_KINDS, type DeviationKind } from '#story/deviation-kinds.ts';
import { LAST_STEP } from './step-numbers.ts';

/** The part of a test that is played once a step passes. It ends at a fixed time, or shortly after the test's goal. */
export type SuccessClip = { readonly test: CodeTestName; readonly fromMs: number } & (
  | { readonly untilMs: number }
  | { readonly afterGoalMs: number }
);

interface BuildStep {
  /** The key of its texts. */
  readonly name: string;
  /** The anchor of its section in the article. */
  readonly article: string;
  /** What its tests expect. */
  readonly goal: TestGoal;
  /** The first is the one that a program fails if it has only the earlier steps. */
  readonly tests: readonly [CodeTestName, ...CodeTestName[]];
  /** Tests for faults that the last step finds anyway. That step leaves them out, so they never fail a finished program. */
  readonly earlyTests?: readonly PlannedTest[];
  readonly success: SuccessClip;
  /** The mistakes that it teaches to avoid. No earlier step blames them. */
  readonly teaches: readonly DeviationKind[];
}

export const BUILD_STEPS = [
  {
    name: 'ask',
    article: 'is-anybody-there',
    goal: 'elections',
    tests: ['firstElection'],
    earlyTests: [{ name: 'candidateWithLog', goal: 'elections' }],
    success: { test: 'firstElection', fromMs: 130, afterGoalMs: 6 },
    teaches: [
      'noTimer',
      'ignoresTimeout',
      'startsBadly',
      'staysFollower',
      'neverAsks',
      'asksInOtherTerm',
      'termFalls',
      'claimsNewerLog',
      'claimsOlderLog',
    ],
  },
  {
    name: 'elect',
    article: 'votes',
    goal: 'leader',
    tests: ['firstElection', 'splitVote', 'evenSplit', 'leaderCrash', 'lateVoteRequest'],
    earlyTests: [{ name: 'secondElection', goal: 'leader' }],
    success: { test: 'firstElection', fromMs: 130, afterGoalMs: 5 },
    teaches: [
      'ignoresTerm',
      'leaderIgnoresTerm',
      'keepsRole',
      'keepsVote',
      'obeysOldTerm',
      'answersOldTerm',
      'votesTwice',
      'forgetsVote',
      'refusesVote',
      'refusesPreVote',
      'leadsUnelected',
      'neverLeads',
      'stepsDown',
    ],
  },
  {
    name: 'keep',
    article: 'terms',
    goal: 'steadyLeader',
    tests: ['steadyLeader', 'twoCandidates', 'splitVote', 'evenSplit', 'leaderCrash', 'leaderReturns'],
    earlyTests: [{ name: 'onlyOldLeaderTimesOut', goal: 'leader' }],
    success: { test: 'steadyLeader', fromMs: 0, afterGoalMs: 140 },
    teaches: [
      'noHeartbeats',
      'keepsTimer',
      'keepsTimerOnVote',
      'resetsTimerOnOldTerm',
      'leaderTimesOut',
      'staysCandidate',
      'ignoresReplyTerm',
      'sendsUnelected',
      'neverReplies',
      'refusesEntries',
    ],
  },
  {
    name: 'remember',
    article: 'why-a-majority',
    goal: 'steadyLeader',
    tests: ['voteAfterRestart', 'restarts', 'oldLeaderAfterRestart', 'slowDisk', 'savedLogs'],
    earlyTests: [{ name: 'voteInKnownTerm', goal: 'steadyLeader' }],
    success: { test: 'voteAfterRestart', fromMs: 10, untilMs: 115 },
    teaches: [
      'voteUnsaved',
      'ownVoteUnsaved',
      'leadsUnsaved',
      'termUnsaved',
      'losesState',
      'erasesDisk',
      'startsAhead',
    ],
  },
  {
    name: 'copy',
    article: 'the-log',
    goal: 'stored',
    tests: ['oneCommand', 'manyCommands', 'commandAtFollower', 'slowNetwork', 'leaderCrash', 'smallBatches'],
    success: { test: 'oneCommand', fromMs: 120, afterGoalMs: 15 },
    teaches: [
      'neverAppends',
      'neverRedirects',
      'appendsUnelected',
      'appendsOtherTerm',
      'overwrites',
      'dropsEntries',
      'sendsNoEntries',
      'sendsOtherLog',
      'appendsAgain',
      'storesOther',
      'confirmsTooMuch',
      'confirmsTooLittle',
      'entriesUnsaved',
      'neverSaves',
    ],
  },
  {
    name: 'commit',
    article: 'when-is-it-done',
    goal: 'allDone',
    tests: ['oneCommand', 'manyCommands', 'commandAtFollower', 'leaderCrash', 'smallBatches', 'restarts'],
    earlyTests: [{ name: 'longerFollowerLog', goal: 'allDone' }],
    success: { test: 'oneCommand', fromMs: 120, afterGoalMs: 15 },
    teaches: [
      'neverCommits',
      'commitIndexFalls',
      'matchesTooMuch',
      'commitsMinority',
      'commitsUnsaved',
      'commitsUnchecked',
      'sendsOtherCommit',
      'hidesCommit',
      'neverApplies',
      'appliesUncommitted',
      'lastAppliedFalls',
      'appliesAgain',
      'stateDiffers',
      'startsEmpty',
      'neverAnswers',
      'answersEarly',
      'answersOther',
      'refusesAppended',
    ],
  },
  {
    name: 'repair',
    article: 'repairing-logs',
    goal: 'allDone',
    tests: ['logRepair', 'catchUp', 'newerConflict', 'lateRequests', 'lateRejection'],
    earlyTests: [
      { name: 'shortRequest', goal: 'allDone' },
      { name: 'repeatedRejection', goal: 'allDone' },
    ],
    success: { test: 'logRepair', fromMs: 260, untilMs: 400 },
    teaches: ['acceptsMismatch', 'keepsConflict', 'cutsLog', 'neverGoesBack'],
  },
  {
    name: 'restrict',
    article: 'the-stale-candidate',
    goal: 'allDone',
    tests: ['staleCandidate', 'shorterLog', 'longOldLog', 'deposedLeader'],
    success: { test: 'shorterLog', fromMs: 370, afterGoalMs: 15 },
    teaches: ['votesForOlderLog', 'resetsTimerOnRefusal'],
  },
  {
    name: 'ownTerm',
    article: 'the-last-trap',
    goal: 'allDone',
    tests: ['olderTermEntry'],
    success: { test: 'olderTermEntry', fromMs: 10, untilMs: 180 },
    teaches: ['commitsOlderTerm'],
  },
  {
    name: 'late',
    article: 'all-of-it-on-one-page',
    goal: 'allDone',
    tests: ['duplicateVotes', 'lateVote'],
    success: { test: 'manyCommands', fromMs: 0, afterGoalMs: 15 },
    teaches: ['countsOldAnswer'],
  },
] as const satisfies readonly BuildStep[] & { readonly length: typeof LAST_STEP };

export type BuildStepName = (typeof BUILD_STEPS)[number]['name'];

export function getBuildStep(step: number): (typeof BUILD_STEPS)[number] {
  return at(BUILD_STEPS, step - 1);
}

/** Returns the step that a link to the lab names, as it is written. It is empty for all steps, and undefined for another link. */
export function findLinkedStep(link: Exclude<PageLink, { readonly kind: 'home' }>): string | undefined {
  if (link.kind !== 'written' || link.request?.kind !== 'build') return link.view.build;
  return link.request.step || (link.request.dueStep ?? '');
}

/** Returns the step that deals with a mistake. Snapshots have no step, and count only in the last one. */
export function findTeachingStep(kind: DeviationKind): number {
  const position = BUILD_STEPS.findIndex(({ teaches }: BuildStep) => teaches.includes(kind));
  return position < 0 ? LAST_STEP : position + 1;
}

/** A step's suite has the tests of the earlier steps too. The last one adds the rest of the judge. */
export function getStepSuite(step: number): TestSuite {
  const steps: readonly BuildStep[] = BUILD_STEPS.slice(0, step);
  const kinds = Object.keys(DEVIATION_KINDS) as DeviationKind[];
  const isComplete = step === LAST_STEP;

  // The early tests come last, since one of them may also show a fault for which a later step has a plainer test.
  const tests = steps.flatMap(({ tests: names, goal }) => names.map((name) => ({ name, goal })));
  const earlyTests = isComplete ? [] : steps.flatMap((earlier) => earlier.earlyTests ?? []);
  return {
    tests: [...tests, ...earlyTests],
    excused: kinds.filter((kind) => findTeachingStep(kind) > step),
    isComplete,
  };
}

export function getStepSubject(step: number, code: string): CodeSubject {
  return { code, raft: DEFAULT_SWITCHES, suite: getStepSuite(step) };
}

/** Judges code without the search of the last step. */
export function runStepTests(step: number, code: string): Judging {
  return tryStoredRuns({ ...getStepSubject(step, code), suite: { ...getStepSuite(step), isComplete: false } });
}
