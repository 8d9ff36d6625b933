import type { Job } from '#base/job.ts';
import { stateHash } from '#engine/cluster/encode.ts';
import { scoreProgram } from '#features/build-raft/model/score.ts';
import { type CodeFinding, isAtLeast } from '#features/find-run/model/code/finding.ts';
import { isTooCostly } from '#features/find-run/model/code/judge.ts';
import { locateDeviation } from '#features/find-run/model/code/locate-deviation.ts';
import type { ObservedDeviation } from '#features/find-run/model/code/observations.ts';
import { judgeWholeAttempt, type TaskVerdict, type WholeAttempt } from '#features/practise/model/judge.ts';
import type { MismatchCause } from '#scenario/links/link.ts';
import type { Timeline } from '#timeline/timeline.ts';

/** Grades one attempt. This is the long part of grading, so attempts and outcomes are plain data for a worker. */

export type Attempt = { readonly kind: 'lab'; readonly code: string } | ({ readonly kind: 'task' } & WholeAttempt);

export interface DeviationAtLine extends ObservedDeviation {
  /** Null if the code has no handler for the event. */
  readonly line: number | null;
}

export interface LabOutcome {
  readonly kind: 'lab';
  readonly passedStep: number;
  /** Whether the next step has no verdict, because the code takes too many steps. */
  readonly isTooCostly: boolean;
  /** The harm in the first step that fails. */
  readonly finding: CodeFinding | null;
  /** The cause of that harm, or else the forbidden step that fails it. */
  readonly fault: DeviationAtLine | null;
  readonly warnings: readonly DeviationAtLine[];
}

export interface TaskOutcome {
  readonly kind: 'task';
  readonly state: TaskVerdict['state'];
  readonly moveCount: number;
  /** The event at which the run is not what the link's author saw, and why. */
  readonly mismatch: { readonly step: number; readonly cause: MismatchCause } | null;
}

export type Outcome = LabOutcome | TaskOutcome | { readonly kind: 'error'; readonly message: string };

/** Grades one attempt. An exception becomes its outcome, and so affects no other attempt. */
export function* gradeAttempt(attempt: Attempt, dueStep: number): Job<Outcome> {
  try {
    return attempt.kind === 'lab' ? yield* gradeProgram(attempt.code, dueStep) : yield* gradeTask(attempt);
  } catch (error) {
    return { kind: 'error', message: String(error) };
  }
}

function* gradeProgram(code: string, dueStep: number): Job<LabOutcome> {
  const { passedStep, judgement } = yield* scoreProgram(code, dueStep);
  const { deviations, warnings } = judgement.observations;
  const withLine = (deviation: ObservedDeviation): DeviationAtLine => ({
    ...deviation,
    line: locateDeviation(deviation).line,
  });

  const finding = isAtLeast(judgement.finding, 'stuck') ? judgement.finding : null;
  const cause = finding?.cause ? { ...finding.cause, scenario: finding.scenario } : undefined;
  const fault = finding === null ? deviations[0] : cause;
  return {
    kind: 'lab',
    passedStep,
    isTooCostly: isTooCostly(judgement),
    finding,
    fault: fault === undefined ? null : withLine(fault),
    warnings: warnings.map(withLine),
  };
}

function* gradeTask(attempt: WholeAttempt): Job<TaskOutcome> {
  const { verdict, timeline } = yield* judgeWholeAttempt(attempt);
  const mismatch = findMismatch(attempt.moment, timeline);
  return { kind: 'task', state: verdict.state, moveCount: verdict.acts.length, mismatch };
}

function findMismatch({ steps, expected }: WholeAttempt['moment'], timeline: Timeline): TaskOutcome['mismatch'] {
  if (expected === undefined || expected.fingerprint === '') return null;

  const isSame = steps <= timeline.steps && stateHash(timeline.worldAt(steps)) === expected.fingerprint;
  return isSame ? null : { step: steps, cause: expected.mismatchCause };
}
