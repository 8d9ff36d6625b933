import { type Job, withProgress } from '#base/job.ts';
import type { Scenario } from '#scenario/types.ts';
import { type CodeFinding, failsAsCluster, isAtLeast, pickWorse } from './finding.ts';
import { createObservations, type Observations, type ObservedDeviation } from './observations.ts';
import { tryOwnRun } from './own-run.ts';
import { type CodeTestResult, runCodeTest } from './run-test.ts';
import { tryScripts } from './scripts.ts';
import { type CodeSearchProgress, searchCode } from './search-code.ts';
import { simplifyDeviation, simplifyFinding } from './simplify.ts';
import { StepAllowance } from './step-allowance.ts';
import type { CodeSubject } from './subject.ts';
import { planTests, runSuiteTest } from './suite.ts';

export const JUDGING_PHASES = ['tests', 'scripts', 'search', 'shortening'] as const;

/** What is known about a program so far. */
export interface Judgement {
  readonly subject: CodeSubject;
  /** The phase that is under way. */
  readonly phase: (typeof JUDGING_PHASES)[number] | 'done';
  /** The phase in which the code has used up its steps, which ends the judging. */
  readonly exhaustedIn?: 'tests' | 'scripts';
  readonly tests: readonly CodeTestResult[];
  /** The worst finding. */
  readonly finding: CodeFinding | null;
  readonly observations: Observations;
  /** The events of the search. */
  readonly events: number;
}

/** A job that judges code, and yields the judgement so far. It yields the same object until there is news. */
export type Judging = Job<Judgement, Judgement>;

export function startJudgement(subject: CodeSubject): Judgement {
  return { subject, phase: 'tests', tests: [], finding: null, observations: createObservations(subject), events: 0 };
}

/** Whether the judging is over, and has left nothing out for lack of steps. */
export function isComplete({ phase, exhaustedIn }: Judgement): boolean {
  return phase === 'done' && exhaustedIn === undefined;
}

/** Whether the judging is complete, and has shown neither harm nor a forbidden step. */
export function isFlawless(judgement: Judgement): boolean {
  const { finding, observations } = judgement;
  return isComplete(judgement) && !isAtLeast(finding, 'stuck') && observations.deviations.length === 0;
}

/** Whether the code gets no verdict, because it has used up its steps before it failed. */
export function isTooCostly({ exhaustedIn, finding }: Judgement): boolean {
  return exhaustedIn !== undefined && !isAtLeast(finding, 'stuck');
}

/** Runs all phases in turn. The page calls the three parts itself, since it searches in a worker. */
export function* judgeCode(subject: CodeSubject, seed = 1, ownRun?: Scenario): Judging {
  const stored = yield* tryStoredRuns(subject, ownRun);
  if (stored.phase === 'done') return stored;

  const search = searchCode({ subject, seed, known: stored.finding, observations: stored.observations });
  const searched = yield* withProgress(search, (report) => ({ ...stored, ...report() }));
  return yield* concludeJudgement(stored, searched);
}

/** Tries code on the tests, the stored scripts and the run in which the user has edited it. */
export function* tryStoredRuns(subject: CodeSubject, ownRun?: Scenario, allowance = new StepAllowance()): Judging {
  let judgement = startJudgement(subject);
  const { observations } = judgement;
  const track = <Result>(work: Job<Result>): Job<Result, Judgement> => withProgress(work, () => judgement);

  const { suite } = subject;
  for (const planned of planTests(subject)) {
    const { name } = planned;
    const testing =
      suite === undefined ? runCodeTest(name, subject, observations) : runSuiteTest(planned, subject, observations);
    const test = yield* track(allowance.run(testing));
    if (test === null) return { ...judgement, phase: 'done', exhaustedIn: 'tests' };

    const others = judgement.tests.filter((other) => other.name !== name);
    judgement = { ...judgement, tests: [...others, test], finding: pickWorse(judgement.finding, test.finding) };
    if (suite !== undefined && test.finding !== null) return { ...judgement, phase: 'done' };
  }
  if (suite?.isComplete === false) return { ...judgement, phase: 'done' };

  // A script is easier to follow than a timed run, so it wins a tie.
  judgement = { ...judgement, phase: 'scripts' };
  let finding = pickWorse(yield* track(tryScripts(subject, observations, allowance)), judgement.finding);
  if (allowance.isExhausted) return { ...judgement, finding, phase: 'done', exhaustedIn: 'scripts' };

  // A suite's result must depend on the code alone. Nor may a long run of the user's make the code too costly.
  if (ownRun !== undefined && suite === undefined && finding?.kind !== 'unsafe')
    finding = pickWorse(finding, yield* track(new StepAllowance().run(tryOwnRun(ownRun, observations))));

  // Nothing is worse than a violation, so it needs no search.
  const isUnsafe = finding?.kind === 'unsafe';
  judgement = { ...judgement, finding, phase: isUnsafe ? 'shortening' : 'search' };
  finding &&= yield* track(simplifyFinding(finding));
  return { ...judgement, finding, phase: isUnsafe ? 'done' : 'search' };
}

/** Shortens the runs that the verdict offers. A finding of the stored runs keeps its identity unless there is a worse one. */
export function* concludeJudgement(stored: Judgement, searched: CodeSearchProgress): Judging {
  const { events, observations } = searched;
  let finding = pickWorse(stored.finding, searched.finding);
  const judgement: Judgement = { ...stored, events, observations, finding, phase: 'shortening' };

  if (finding !== null && finding !== stored.finding)
    finding = yield* withProgress(simplifyFinding(finding), () => judgement);
  if (failsAsCluster(finding)) return { ...judgement, finding, phase: 'done' };

  const deviations: ObservedDeviation[] = [];
  for (const deviation of observations.deviations)
    deviations.push(yield* withProgress(simplifyDeviation(deviation), () => judgement));
  return { ...judgement, finding, observations: { ...observations, deviations }, phase: 'done' };
}
