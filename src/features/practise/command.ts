import { runToCompletion, withProgress } from '#base/job.ts';
import { ok } from '#base/result.ts';
import { type ProgressIo, showRunProgress } from '#package/cli/io.ts';
import type { TaskGrade, TaskLoader } from '#package/cli/link-argument.ts';
import { loadLinkedAttempt } from './model/attempt.ts';
import { judgeWholeAttempt, type WholeAttempt } from './model/judge.ts';
import { tasks as messages } from './texts/en/tasks.ts';

/** Opens a link to a task for the command line, where `raftlight check` judges the attempt. */
export const practiseTaskLoader: TaskLoader = (link) => {
  const loaded = loadLinkedAttempt(link);
  if (loaded?.ok !== true) return loaded;

  const { scenario, slips } = loaded.value;
  return ok({ scenario, slips, grade: (_, io) => ok(gradeAttempt(loaded.value, io)) });
};

function gradeAttempt(attempt: WholeAttempt, io: ProgressIo): TaskGrade {
  const { task } = attempt;
  const judging = withProgress(judgeWholeAttempt(attempt), ({ steps, endUs }) =>
    showRunProgress(io, steps, endUs, Infinity),
  );
  const { state, acts, reachedAt } = runToCompletion(judging).verdict;

  const failure = {
    solved: null,
    open: 'the goal is not reached',
    tooMany: `${messages.acts(acts.length)} were used, and the task allows ${task.acts}`,
    forbidden: 'the task does not allow one of the moves',
  }[state];
  const solved = failure === null;

  const text = solved
    ? `SOLVED ${task.name} in ${messages.acts(acts.length)}, at event ${reachedAt}`
    : `NOT SOLVED ${task.name}: ${failure}`;
  const report = { task: task.name, solved, state, acts: acts.length, allowedActs: task.acts, reachedAt };
  return { solved, text: [text], report };
}
