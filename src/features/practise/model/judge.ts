import type { Job } from '#base/job.ts';
import { createWeakCache } from '#base/memoize.ts';
import { US_PER_SECOND } from '#base/time.ts';
import { type ClusterAction, type ClusterPlacedAction, isClientOrder } from '#engine/cluster/types.ts';
import { parseCondition, type Query } from '#scenario/conditions/compile.ts';
import { addShorthandActions, type LinkParamWarning } from '#scenario/links/handwritten-link.ts';
import type { MismatchCause } from '#scenario/links/link.ts';
import { parseScenario } from '#scenario/parse.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import type { ParsedScenario } from '#scenario/validate.ts';
import { Timeline } from '#timeline/timeline.ts';
import { createTaskStartScenario, type ExtraMoveKind, type PractiseTask, type TaskMoveKind } from './tasks.ts';

/** Decides whether a run solves a task. The page, the tests and the search for shorter solutions all use this. */

/** What a user does with one click. It can be several actions, such as cutting a link in both directions. */
export type TaskMove = readonly [ClusterPlacedAction, ...ClusterPlacedAction[]];

/**
 * The actions that tasks allow: faults that can hit any cluster. Others, such as editing state, would make every task
 * trivial.
 */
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
  shorten: 'message',
  takeMessage: 'message',
};

function getExtraMoveKind(action: ClusterAction): ExtraMoveKind | null {
  if (action.do !== 'tell' || isClientOrder(action.order)) return null;
  if (action.order.type === 'TakeSnapshot') return 'snapshot';
  return action.order.type === 'ChangeConfiguration' ? 'membership' : null;
}

export function isActionAllowedInTask(task: PractiseTask, { action, place }: ClusterPlacedAction): boolean {
  const { without = [], allows = [] } = task;
  if ('repeat' in place || 'when' in place) return false;

  const extraKind = getExtraMoveKind(action);
  if (extraKind !== null) return allows.includes(extraKind);

  const kind = action.do === 'tell' && isClientOrder(action.order) ? 'command' : MOVE_KIND_BY_ACTION[action.do];
  return kind !== undefined && !without.includes(kind);
}

/** Returns when an action happens, or Infinity if it follows a step that has not been simulated. */
export function getActionTimeUs({ index, steps }: Timeline, { place }: ClusterPlacedAction): number {
  if ('atUs' in place) return place.atUs;
  return 'afterStep' in place && place.afterStep <= steps ? index.atUs(place.afterStep) : Infinity;
}

/** Sorts actions in execution order. An action scheduled by time precedes the events at that time. */
export function sortActionsByTime(timeline: Timeline, actions: readonly ClusterPlacedAction[]): ClusterPlacedAction[] {
  const getStep = ({ place }: ClusterPlacedAction): number => ('afterStep' in place ? place.afterStep : -1);
  return actions.toSorted(
    (a, b) => getActionTimeUs(timeline, a) - getActionTimeUs(timeline, b) || getStep(a) - getStep(b),
  );
}

/** Groups actions into moves. Cutting or restoring several links of one server at the same time is one move. */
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

function compileCondition(source: string, { spec }: Timeline): Query {
  const parsed = parseCondition(source, spec.servers);
  if ('problem' in parsed) throw new Error(`the condition ${source} cannot be read: ${JSON.stringify(parsed.problem)}`);
  return parsed.query;
}

/** Checks a task's goal and dead ends incrementally as the run grows, visiting each step once. */
class GoalTracker {
  private readonly timeline: Timeline;
  private readonly task: PractiseTask;
  /** The goal conditions that have not become true yet. */
  private readonly pending: Query[];
  private compiledDeadEnds: { readonly key: string; readonly queries: readonly Query[] } | null = null;
  private seen = 0;
  private reached: number | null = null;
  private deadEnd: number | null = null;

  constructor(timeline: Timeline, task: PractiseTask) {
    this.timeline = timeline;
    this.task = task;
    this.pending = task.goal.map((source) => compileCondition(source, timeline));
  }

  findGoalStep(last: number): number | null {
    this.visitUntil(last);
    return this.reached !== null && this.reached <= last ? this.reached : null;
  }

  findDeadEndStep(last: number): number | null {
    this.visitUntil(last);
    return this.deadEnd !== null && this.deadEnd <= last ? this.deadEnd : null;
  }

  private visitUntil(last: number): void {
    if (this.reached !== null || last <= this.seen) return;

    const { pending } = this;
    this.timeline.visitRuns(
      this.seen + 1,
      last,
      ({ step, nowUs, hosts, events }) => {
        const holds = ({ usesEvents, read }: Query): boolean =>
          (usesEvents ? events : [null]).some((event) => read({ step, nowUs, hosts, event, broken: [] }) === true);
        while (pending[0] !== undefined && holds(pending[0])) pending.shift();
        this.seen = step;
        if (pending.length === 0) this.reached = step;
        else if (this.deadEnd === null && this.compileDeadEnds(step).some(holds)) this.deadEnd = step;
        return pending.length > 0;
      },
      () => pending.some(({ usesEvents }) => usesEvents),
    );
  }

  /**
   * Compiles the task's dead ends for a step. The condition language knows nothing of tasks, so the attempt's counts
   * are substituted into the source.
   */
  private compileDeadEnds(step: number): readonly Query[] {
    const { timeline, task } = this;
    const { deadEnds = [] } = task;
    if (deadEnds.length === 0) return [];

    const actions = timeline.actionsUntil(step);
    const goalsMet = task.goal.length - this.pending.length;
    const key = `${actions.length} ${goalsMet}`;
    if (this.compiledDeadEnds?.key === key) return this.compiledDeadEnds.queries;

    const moves = groupActionsIntoMoves(sortActionsByTime(timeline, actions));
    const counts = new Map([
      ['movesLeft', Math.max(0, task.acts - moves.length)],
      ['commandsSent', actions.filter(({ action }) => action.do === 'tell' && isClientOrder(action.order)).length],
      ['goalsMet', goalsMet],
    ]);
    const queries = deadEnds
      .map((source) => source.replace(/\w+/g, (word) => String(counts.get(word) ?? word)))
      .map((source) => compileCondition(source, timeline));
    this.compiledDeadEnds = { key, queries };
    return queries;
  }
}

const cacheTracker = createWeakCache<Timeline, GoalTracker>();

function getGoalTracker(task: PractiseTask, timeline: Timeline): GoalTracker {
  return cacheTracker(timeline, [], () => new GoalTracker(timeline, task));
}

/** Returns the first step, up to the given one, that is one of the task's dead ends. Null if there is none. */
export function findDeadEndStep(task: PractiseTask, timeline: Timeline, step: number): number | null {
  return getGoalTracker(task, timeline).findDeadEndStep(step);
}

export interface TaskVerdict {
  /** The moves so far, or those made before the goal was reached. */
  readonly acts: readonly TaskMove[];
  /** The step at which the goal was reached, whether or not the moves were allowed. */
  readonly reachedAt: number | null;
  readonly state: 'open' | 'solved' | 'tooMany' | 'forbidden';
}

/** Judges an attempt up to a simulated step. A timeline must only be used with one task. */
export function judgeTaskAttempt(task: PractiseTask, timeline: Timeline, step: number): TaskVerdict {
  const reachedAt = getGoalTracker(task, timeline).findGoalStep(step);
  const actions = sortActionsByTime(timeline, timeline.actionsUntil(reachedAt ?? step));
  const acts = groupActionsIntoMoves(actions);
  if (!actions.every((placed) => isActionAllowedInTask(task, placed))) return { acts, reachedAt, state: 'forbidden' };
  if (acts.length > task.acts) return { acts, reachedAt, state: 'tooMany' };
  return { acts, reachedAt, state: reachedAt === null ? 'open' : 'solved' };
}

/** How long after the last move the goal may still be reached. It covers dozens of election timeouts. */
const WAITING_LIMIT_US = 10 * US_PER_SECOND;

/** Returns the time until which waiting may reach the goal. An action whose event has not been played does not count. */
function getWaitingLimitUs(timeline: Timeline, actions: readonly ClusterPlacedAction[]): number {
  const times = actions.map((placed) => getActionTimeUs(timeline, placed)).filter(Number.isFinite);
  return Math.max(0, ...times) + WAITING_LIMIT_US;
}

/** An attempt that has been handed in. */
export interface WholeAttempt {
  readonly task: PractiseTask;
  /** The task's own cluster, with the moves. */
  readonly scenario: Scenario;
  /** The run is played at least this far. */
  readonly moment: {
    readonly atUs: number;
    readonly steps: number;
    /** The state hash that the link's author saw after `steps`, and what another hash would mean. */
    readonly expected?: { readonly fingerprint: string; readonly mismatchCause: MismatchCause };
  };
}

const STEPS_PER_SLICE = 256;

/** Plays an attempt until waiting cannot help any more, and judges it. Yields the run so far. */
export function* judgeWholeAttempt({
  task,
  scenario,
  moment,
}: WholeAttempt): Job<{ verdict: TaskVerdict; timeline: Timeline }, Timeline> {
  const timeline = Timeline.of(scenarioToSpec(scenario));
  const { actions } = timeline.spec;

  // The time of a move that follows an event is known only once that event has been played.
  const steps = actions.reduce(
    (last, { place }) => Math.max(last, 'afterStep' in place ? place.afterStep : 0),
    moment.steps,
  );
  while (timeline.extendTo({ steps, maxSteps: STEPS_PER_SLICE }) > 0) yield timeline;

  const atUs = Math.max(getWaitingLimitUs(timeline, actions), moment.atUs);
  while (timeline.extendTo({ atUs, maxSteps: STEPS_PER_SLICE }) > 0) yield timeline;

  return { verdict: judgeTaskAttempt(task, timeline, timeline.steps), timeline };
}

/** Returns whether the actions up to a step reach the goal if the user only waits. Leaves the timeline unchanged. */
export function isGoalReachedByWaiting(task: PractiseTask, timeline: Timeline, step: number): boolean {
  const actions = timeline.actionsUntil(step);
  const waited = Timeline.of({ ...timeline.spec, actions });
  waited.extendTo({ atUs: getWaitingLimitUs(timeline, actions) });
  return new GoalTracker(waited, { ...task, deadEnds: [] }).findGoalStep(waited.steps) !== null;
}

/** Returns a task's starting scenario with the given moves, written in link syntax. */
export function createTaskScenarioWithMoves(
  task: PractiseTask,
  acts: string,
  slips: LinkParamWarning[] = [],
): Scenario {
  return addShorthandActions(createTaskStartScenario(task), acts, slips);
}

/** Takes only the actions from a linked scenario, because its author could have changed the cluster. */
export function createTaskScenarioWithActionsOf(task: PractiseTask, { actions }: Scenario): ParsedScenario {
  return parseScenario({ ...createTaskStartScenario(task), ...(actions && { actions }) });
}

/** Returns the number of moves in the shortest known solution. */
export function countMovesInBestSolution(task: PractiseTask): number {
  return groupActionsIntoMoves(scenarioToSpec(createTaskScenarioWithMoves(task, task.solution)).actions).length;
}
