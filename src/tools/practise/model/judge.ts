import { US_PER_SECOND } from '../../../base/time.ts';
import { type ClusterAction, type ClusterPlacedAction, isClientOrder } from '../../../engine/cluster/types.ts';
import { parseCondition, type Query } from '../../../run/query/compile.ts';
import { addShorthandActions, type LinkParamWarning } from '../../../run/scenario/handwritten-link.ts';
import { scenarioToSpec } from '../../../run/scenario/spec.ts';
import type { Scenario } from '../../../run/scenario/types.ts';
import { Timeline } from '../../../run/timeline/timeline.ts';
import { createTaskStartScenario, type PractiseTask, type TaskMoveKind } from './tasks.ts';

/** Whether a run solves a task. The page, the tests and the search for shorter solutions all ask here. */

/** What a person does with one click. That can be several actions: a connection is cut in each direction. */
export type TaskMove = readonly [ClusterPlacedAction, ...ClusterPlacedAction[]];

/** What can happen to any cluster. Everything else, such as a value set by hand, would solve every task at once. */
const MOVE_KIND_BY_ACTION: { readonly [D in ClusterAction['do']]?: TaskMoveKind } = {
  crash: 'crash',
  restart: 'crash',
  pause: 'freeze',
  resume: 'freeze',
  fireTimer: 'timeOut',
  cut: 'cut',
  heal: 'cut',
  partition: 'cut',
  healAll: 'cut',
  drop: 'message',
  hold: 'message',
  release: 'message',
  deliver: 'message',
  delay: 'message',
  duplicate: 'message',
  takeMessage: 'message',
};

export function isActionAllowedInTask({ without = [] }: PractiseTask, { action, place }: ClusterPlacedAction): boolean {
  const kind = action.do === 'tell' && isClientOrder(action.order) ? 'command' : MOVE_KIND_BY_ACTION[action.do];
  return kind !== undefined && !without.includes(kind) && !('repeat' in place) && !('when' in place);
}

/** When an action is taken; Infinity if that is after an event that has not been played. */
export function getActionTimeUs({ index, steps }: Timeline, { place }: ClusterPlacedAction): number {
  if ('atUs' in place) return place.atUs;
  return 'afterStep' in place && place.afterStep <= steps ? index.atUs(place.afterStep) : Infinity;
}

/** In the order in which they are taken. An action at a time comes before the events of that time. */
export function sortActionsByTime(timeline: Timeline, actions: readonly ClusterPlacedAction[]): ClusterPlacedAction[] {
  const getStep = ({ place }: ClusterPlacedAction): number => ('afterStep' in place ? place.afterStep : -1);
  return actions.toSorted(
    (a, b) => getActionTimeUs(timeline, a) - getActionTimeUs(timeline, b) || getStep(a) - getStep(b),
  );
}

/** Connections of one server that are cut, or restored, at the same moment are one act. */
export function groupActionsIntoMoves(actions: readonly ClusterPlacedAction[]): TaskMove[] {
  const acts: TaskMove[] = [];
  for (const placed of actions) {
    const last = acts.at(-1);
    if (last !== undefined && isSingleMove([...last, placed])) acts[acts.length - 1] = [...last, placed];
    else acts.push([placed]);
  }
  return acts;
}

function isSingleMove(all: TaskMove): boolean {
  const [{ action: first, place }] = all;
  if (first.do !== 'cut' && first.do !== 'heal') return false;
  const isAt = (server: number): boolean =>
    all.every(({ action }) => action.do === first.do && (action.from === server || action.to === server));
  return (
    all.every((other) => JSON.stringify(other.place) === JSON.stringify(place)) && [first.from, first.to].some(isAt)
  );
}

/** Follows a run that grows, and looks at each step once. */
class GoalTracker {
  private readonly timeline: Timeline;
  /** The conditions that have not come true yet. */
  private readonly pending: Query[];
  private seen = 0;
  private reached: number | null = null;

  constructor(timeline: Timeline, goal: readonly string[]) {
    this.timeline = timeline;
    this.pending = goal.map((source) => {
      const parsed = parseCondition(source, timeline.spec.servers);
      if ('problem' in parsed) throw new Error(`the goal ${source} cannot be read: ${JSON.stringify(parsed.problem)}`);
      return parsed.query;
    });
  }

  findGoalStep(last: number): number | null {
    const { pending } = this;
    if (this.reached === null && last > this.seen) {
      this.timeline.visitRuns(
        this.seen + 1,
        last,
        ({ step, nowUs, hosts, events }) => {
          const holds = ({ usesEvents, read }: Query): boolean =>
            (usesEvents ? events : [null]).some((event) => read({ step, nowUs, hosts, event, broken: [] }) === true);
          while (pending[0] !== undefined && holds(pending[0])) pending.shift();
          this.seen = step;
          if (pending.length === 0) this.reached = step;
          return pending.length > 0;
        },
        () => pending.some(({ usesEvents }) => usesEvents),
      );
    }
    return this.reached !== null && this.reached <= last ? this.reached : null;
  }
}

const goalTrackers = new WeakMap<Timeline, GoalTracker>();

export interface TaskVerdict {
  /** The acts so far, or those before the goal was reached. */
  readonly acts: readonly TaskMove[];
  /** The event at which the goal was reached, fairly or not. */
  readonly reachedAt: number | null;
  readonly state: 'open' | 'solved' | 'tooMany' | 'forbidden';
}

/** How a try stands after a step that has been played. A timeline belongs to one task. */
export function judgeTaskAttempt(task: PractiseTask, timeline: Timeline, step: number): TaskVerdict {
  const tracker = goalTrackers.get(timeline) ?? new GoalTracker(timeline, task.goal);
  goalTrackers.set(timeline, tracker);
  const reachedAt = tracker.findGoalStep(step);
  const actions = sortActionsByTime(timeline, timeline.actionsUntil(reachedAt ?? step));
  const acts = groupActionsIntoMoves(actions);
  if (!actions.every((placed) => isActionAllowedInTask(task, placed))) return { acts, reachedAt, state: 'forbidden' };
  if (acts.length > task.acts) return { acts, reachedAt, state: 'tooMany' };
  return { acts, reachedAt, state: reachedAt === null ? 'open' : 'solved' };
}

/** The start of a task with acts that are written as in a link. */
export function createTaskScenarioWithMoves(
  task: PractiseTask,
  acts: string,
  slips: LinkParamWarning[] = [],
): Scenario {
  return addShorthandActions(createTaskStartScenario(task), acts, slips);
}

/** How many acts the shortest known solution has. */
export function countMovesInBestSolution(task: PractiseTask): number {
  return groupActionsIntoMoves(scenarioToSpec(createTaskScenarioWithMoves(task, task.solution)).actions).length;
}

/** Plays written acts for so long, and judges the run. */
export function simulateAndJudgeMoves(task: PractiseTask, acts: string, seconds = 5): TaskVerdict {
  const timeline = Timeline.of(scenarioToSpec(createTaskScenarioWithMoves(task, acts)));
  timeline.extendTo({ atUs: seconds * US_PER_SECOND });
  return judgeTaskAttempt(task, timeline, timeline.steps);
}
