import { runToCompletion, withProgress } from '#base/job.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { describeFlaw, describeWarnings } from '#features/find-run/command-line/judge-code.ts';
import { isTooCostly } from '#features/find-run/model/code/judge.ts';
import type { ProgressIo } from '#package/cli/io.ts';
import type { TaskAttempt, TaskGrade, TaskLoader } from '#package/cli/link-argument.ts';
import type { Scenario } from '#scenario/types.ts';
import { scoreProgram } from './model/score.ts';
import { LAST_STEP, parseStepNumber } from './model/step-numbers.ts';
import { BUILD_STEPS, findLinkedStep } from './model/steps.ts';
import { messages } from './texts/en/index.ts';
import { labels } from './texts/en/labels.ts';

const EMPTY_CLUSTER: Scenario = { raftlight: 1, servers: 3 };

/** Opens a link to Build Raft for the command line, where `raftlight check` runs the tests of its steps again. */
export const buildTaskLoader: TaskLoader = (link) => {
  const written = findLinkedStep(link);
  if (written === undefined) return undefined;

  const step = written === '' ? LAST_STEP : parseStepNumber(written);
  if (step === undefined) return fail(messages.build.noStep(written, LAST_STEP));

  const scenario = link.kind === 'run' ? link.scenario : EMPTY_CLUSTER;
  return ok({ scenario, slips: [], takesCode: true, grade: (attempt, io) => gradeSteps(attempt, step, io) });
};

function gradeSteps(
  { scenario: { code }, dueStep }: TaskAttempt,
  linkStep: number,
  io: ProgressIo,
): Result<TaskGrade, readonly string[]> {
  const maxScore = dueStep ?? LAST_STEP;
  const requiredStep = dueStep ?? linkStep;
  if (maxScore > LAST_STEP) return fail([`--step: ${messages.build.noStep(String(maxScore), LAST_STEP)}`]);
  if (code === undefined) return fail(['This link has no code. Use the link from Hand in, or add --code FILE.']);

  const showStep = (step: number): void => io.progress?.(messages.build.stepList(step, maxScore));
  const { passedStep: score, judgement } = runToCompletion(withProgress(scoreProgram(code, maxScore), showStep));
  const solved = score >= requiredStep;
  const flaw = score < maxScore ? describeFlaw(judgement) : [];
  if (isTooCostly(judgement) && !solved) return fail(flaw.map((line) => `Step ${score + 1}: ${line}`));

  const steps = BUILD_STEPS.slice(0, maxScore).map(({ name }, index) => ({
    step: index + 1,
    title: messages.build.steps[name].title,
    passed: index < score,
  }));
  const failed = steps[score];
  const warnings = describeWarnings(judgement);

  const text = [
    `${solved ? 'SOLVED' : 'NOT SOLVED'} ${labels.title} up to step ${requiredStep}: ${score} of ${maxScore} steps pass`,
  ];
  if (failed !== undefined) text.push(`Step ${failed.step} fails: ${failed.title}`, ...flaw.map((line) => `  ${line}`));
  text.push(...warnings.map((warning) => `Warning, ${warning}`));

  const report = { step: requiredStep, solved, steps, text };
  return ok({ solved, text, report });
}
