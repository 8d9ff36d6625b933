import { runToCompletion } from '#base/job.ts';
import type { Ending } from '#languages/driver/model/fate-types.ts';
import { createStatementLine, playLines } from '#languages/driver/model/play.ts';
import type { Timeline } from '#timeline/timeline.ts';

/** Returns the branch in which an ending follows this step. It is played up to the ending's last line. */
export function createEndingTimeline(timeline: Timeline, step: number, ending: Ending): Timeline {
  const start = { spec: timeline.spec, world: timeline.worldAt(step) };
  const { actions } = runToCompletion(playLines(start, ending.map(createStatementLine)));

  const branch = timeline.branchWithOnly(step, actions);
  // The last actions only hand the timers back to the cluster, and are not part of the ending.
  const length = actions.findLastIndex(({ action }) => action.do !== 'unfreezeTimer') + 1;
  branch.extendTo({ steps: step + length });
  return branch;
}
