import { fail, ok } from '#base/result.ts';
import { extendWithProgress, type ProgressIo } from '#package/cli/io.ts';
import type { RunLimit, TaskGrade, TaskLoader } from '#package/cli/link-argument.ts';
import type { LinkParamWarning } from '#scenario/links/handwritten-link.ts';
import { formatScenarioProblem } from '#scenario/problem.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { Timeline } from '#timeline/timeline.ts';
import {
  createTaskScenarioWithActionsOf,
  createTaskScenarioWithMoves,
  getWaitingLimitUs,
  judgeTaskAttempt,
} from './model/judge.ts';
import { findTaskByNameOrNumber, type PractiseTask, suggestClosestTaskName } from './model/tasks.ts';
import { tasks as messages } from './texts/en/tasks.ts';

/** Opens a link to a task for the command line, where `raftlight check` judges the attempt. */
export const practiseTaskLoader: TaskLoader = (link) => {
  if (link.kind === 'written' && link.request?.kind === 'task') return loadTask(link.request.name, link.request.acts);
  if (link.kind === 'run' && link.view.task !== undefined) return loadTask(link.view.task, link.scenario);
  return undefined;
};

/** `moves` are written in link syntax, or are the actions of a scenario. */
function loadTask(name: string, moves: string | Scenario): ReturnType<TaskLoader> {
  const task = findTaskByNameOrNumber(name);
  if (task === undefined) {
    const near = suggestClosestTaskName(name);
    return fail(
      `There is no task "${name}". ${near === null ? 'The page lists them under Practise.' : `Did you mean "${near}"?`}`,
    );
  }
  const slips: LinkParamWarning[] = [];
  const read =
    typeof moves === 'string'
      ? ok(createTaskScenarioWithMoves(task, moves, slips))
      : createTaskScenarioWithActionsOf(task, moves);
  if (!read.ok)
    return fail(
      `The actions in this link are not valid for its task: ${read.error.map(formatScenarioProblem).join('; ')}`,
    );
  const scenario = read.value;
  return ok({ scenario, slips, grade: ({ moment }, io) => ok(gradeAttempt(task, scenario, moment, io)) });
}

function gradeAttempt(task: PractiseTask, scenario: Scenario, moment: RunLimit | null, io: ProgressIo): TaskGrade {
  const timeline = Timeline.of(scenarioToSpec(scenario));
  const { actions } = timeline.spec;
  // The time of a move that follows an event is known only once that event has been played.
  const steps = actions.reduce((last, { place }) => Math.max(last, 'afterStep' in place ? place.afterStep : 0), 0);
  extendWithProgress(timeline, { atUs: Infinity, steps }, io);
  extendWithProgress(timeline, { atUs: Math.max(getWaitingLimitUs(timeline, actions), moment?.atUs ?? 0) }, io);

  const { state, acts, reachedAt } = judgeTaskAttempt(task, timeline, timeline.steps);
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
  return { task: task.name, solved, score: Number(solved), maxScore: 1, failure, warnings: [], text: [text], report };
}
