import { at } from '#base/assert.ts';
import type { TestGoal } from '#features/find-run/model/code/expectations.ts';
import { type Judging, tryStoredRuns } from '#features/find-run/model/code/judge.ts';
import type { CodeSubject, TestSuite } from '#features/find-run/model/code/subject.ts';
import type { CodeTestName } from '#features/find-run/model/code/tests.ts';
import { DEFAULT_SWITCHES } from '#raft/switches.ts';
import { DEVIATION_KINDS, type DeviationKind } from '#story/deviation-kinds.ts';

interface BuildStep {
  /** The key of its texts. */
  readonly name: string;
  /** The anchor of its section in the article. */
  readonly article: string;
  /** What its tests expect. */
  readonly goal: TestGoal;
  /** The first is the one that a program fails if it has only the earlier steps. */
  readonly tests: readonly [CodeTestName, ...CodeTestName[]];
  /** The mistakes that it teaches to avoid. No earlier step blames them. */
  readonly teaches: readonly DeviationKind[];
}

export const BUILD_STEPS = [
  {
    name: 'ask',
    article: 'is-anybody-there',
    goal: 'elections',
    tests: ['firstElection'],
    teaches: [
      'noTimer',
      'ignoresTimeout',
      'startsBadly',
      'staysFollower',
      'neverAsks',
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
    teaches: [
      'ignoresTerm',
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
    teaches: [
      'noHeartbeats',
      'keepsTimer',
      'keepsTimerOnVote',
      'leaderTimesOut',
      'staysCandidate',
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
    teaches: [
      'neverAppends',
      'neverRedirects',
      'appendsUnelected',
      'appendsOtherTerm',
      'overwrites',
      'dropsEntries',
      'sendsNoEntries',
      'sendsOtherLog',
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
    teaches: [
      'neverCommits',
      'matchesTooMuch',
      'commitsMinority',
      'commitsUnsaved',
      'commitsUnchecked',
      'sendsOtherCommit',
      'hidesCommit',
      'neverApplies',
      'appliesUncommitted',
      'lastAppliedFalls',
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
    teaches: ['acceptsMismatch', 'keepsConflict', 'cutsLog', 'neverGoesBack'],
  },
  {
    name: 'restrict',
    article: 'the-stale-candidate',
    goal: 'allDone',
    tests: ['staleCandidate', 'shorterLog', 'longOldLog', 'deposedLeader'],
    teaches: ['votesForOlderLog', 'resetsTimerOnRefusal'],
  },
  {
    name: 'ownTerm',
    article: 'the-last-trap',
    goal: 'allDone',
    tests: ['olderTermEntry'],
    teaches: ['commitsOlderTerm'],
  },
  {
    name: 'late',
    article: 'all-of-it-on-one-page',
    goal: 'allDone',
    tests: ['duplicateVotes', 'lateVote'],
    teaches: ['countsOldAnswer'],
  },
] as const satisfies readonly BuildStep[];

export type BuildStepName = (typeof BUILD_STEPS)[number]['name'];

/** Steps are numbered from 1. */
export const LAST_STEP = BUILD_STEPS.length;

export function getBuildStep(step: number): (typeof BUILD_STEPS)[number] {
  return at(BUILD_STEPS, step - 1);
}

export function parseStepNumber(text: string): number | undefined {
  const step = /^\d+$/.test(text) ? Number(text) : 0;
  return step >= 1 && step <= LAST_STEP ? step : undefined;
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

  return {
    tests: steps.flatMap(({ tests, goal }) => tests.map((name) => ({ name, goal }))),
    excused: kinds.filter((kind) => findTeachingStep(kind) > step),
    isComplete: step === LAST_STEP,
  };
}

export function getStepSubject(step: number, code: string): CodeSubject {
  return { code, raft: DEFAULT_SWITCHES, suite: getStepSuite(step) };
}

/** Judges code without the search of the last step. */
export function runStepTests(step: number, code: string): Judging {
  return tryStoredRuns({ ...getStepSubject(step, code), suite: { ...getStepSuite(step), isComplete: false } });
}
