import type { ClusterAction } from '#engine/cluster/types.ts';
import { isCourseActive } from '#page/scene/playlist.ts';
import { openTool } from '#page/scene/tools.ts';
import { findNearbyCursor, type LinkGoal } from '#page/sharing/link-position.ts';
import { seekToLinkGoal } from '#page/sharing/open-link.ts';
import { getCurrentBranch } from '#page/store/current-run.ts';
import type { Feature } from '#page/store/feature.ts';
import type { LinkContext } from '#page/store/link-types.ts';
import { createToolPlace, type ToolRun } from '#page/store/new-place.ts';
import { watchStore } from '#page/store/page-store.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import type { AppState, Place } from '#page/store/types.ts';
import { openRoute } from '#page/store/view/route.ts';
import type { LinkParamWarning } from '#scenario/links/handwritten-link.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { describeLinkMistakes } from '#texts/describe/problems.ts';
import type { Timeline } from '#timeline/timeline.ts';
import {
  createTaskScenarioWithActionsOf,
  createTaskScenarioWithMoves,
  findDeadEndStep,
  groupActionsIntoMoves,
  isActionAllowedInTask,
  isGoalReachedByWaiting,
  judgeTaskAttempt,
  type TaskVerdict,
} from '../model/judge.ts';
import {
  createTaskStartScenario,
  findTaskByNameOrNumber,
  PRACTISE_TASKS,
  type PractiseTask,
  suggestClosestTaskName,
} from '../model/tasks.ts';
import { createTaskLocalizer, getPractiseTexts } from '../texts/index.ts';
import { bestMoveCountByTask } from './solved-tasks.ts';

/** The state of the current task: opening it, and judging the attempt. */

export interface TaskAttempt extends Omit<TaskVerdict, 'state'> {
  /** `usedUp`: no move is left, and waiting does not reach the goal. `deadEnd`: no moves can reach it. */
  readonly state: TaskVerdict['state'] | 'usedUp' | 'deadEnd';
  readonly task: PractiseTask;
  /** The number of moves that were loaded from a shared link, or 0 once the user has made a move of their own. */
  readonly given: number;
}

let cachedAttempt: { readonly key: readonly unknown[]; readonly now: TaskAttempt } | null = null;

/** Returns the state of the current task at the cursor, or null if no task is open. The result is memoised. */
export function getCurrentTaskAttempt(state: AppState): TaskAttempt | null {
  const { source, cursor, scenario } = state;
  const task = source.kind === 'task' ? findTaskByNameOrNumber(source.name) : undefined;
  if (task === undefined) return null;
  const timeline = currentTimeline(state);
  const key = [timeline, cursor.step];
  if (cachedAttempt?.key.every((part, index) => part === key[index]) === true) return cachedAttempt.now;
  const verdict = judgeTaskAttempt(task, timeline, cursor.step);
  const planned = scenario.actions === undefined ? [] : scenarioToSpec(scenario).actions;
  const written = new Set(planned.map((placed) => JSON.stringify(placed)));
  const isGiven = verdict.acts.flat().every((placed) => written.has(JSON.stringify(placed)));
  const given = isGiven ? groupActionsIntoMoves(planned).length : 0;
  cachedAttempt = { key, now: { ...verdict, state: judgeProspects(task, verdict, state), task, given } };
  return cachedAttempt.now;
}

/** Tells an open attempt from one that cannot succeed any more. */
function judgeProspects(task: PractiseTask, verdict: TaskVerdict, state: AppState): TaskAttempt['state'] {
  if (verdict.state !== 'open') return verdict.state;

  const timeline = currentTimeline(state);
  const { step } = state.cursor;
  if (findDeadEndStep(task, timeline, step) !== null) return 'deadEnd';
  return verdict.acts.length === task.acts && !isWaitingEnough(task, timeline, step) ? 'usedUp' : 'open';
}

let cachedWaiting: { readonly timeline: Timeline; readonly actions: number; readonly isEnough: boolean } | null = null;

/** Memoises the look-ahead, which changes with the moves but not with the cursor. */
function isWaitingEnough(task: PractiseTask, timeline: Timeline, step: number): boolean {
  const actions = timeline.actionsUntil(step).length;
  if (cachedWaiting?.timeline !== timeline || cachedWaiting.actions !== actions)
    cachedWaiting = { timeline, actions, isEnough: isGoalReachedByWaiting(task, timeline, step) };
  return cachedWaiting.isEnough;
}

/** Returns whether an unsolved task is open and forbids the action. */
export function isForbiddenByTask(state: AppState, action: ClusterAction): boolean {
  const attempt = getCurrentTaskAttempt(state);
  if (attempt === null || attempt.state === 'solved') return false;
  return !isActionAllowedInTask(attempt.task, { action, place: { afterStep: state.cursor.step } });
}

// Stop playback when the goal is reached, and save the result.
watchStore(appStore, (state, before) => {
  const attempt = state.cursor === before.cursor ? null : getCurrentTaskAttempt(state);
  if (attempt === null || attempt.reachedAt === null) return;
  const { task, acts, reachedAt } = attempt;
  if (
    attempt.state === 'solved' &&
    attempt.given === 0 &&
    acts.length < (bestMoveCountByTask.get()[task.name] ?? Infinity)
  )
    bestMoveCountByTask.update((all) => ({ ...all, [task.name]: acts.length }));
  if (state.playing && before.playing && before.cursor.step < reachedAt) state.seekStep(reachedAt);
});

// Stop playback at the event that puts the goal out of reach.
watchStore(appStore, (state, before) => {
  const attempt = state.playing && before.playing ? getCurrentTaskAttempt(state) : null;
  if (attempt?.state !== 'deadEnd') return;
  const step = findDeadEndStep(attempt.task, currentTimeline(state), state.cursor.step);
  if (step !== null && before.cursor.step < step) state.seekStep(step);
});

function createTaskRun(task: PractiseTask, start: Scenario, page: AppState): ToolRun {
  const { tasks } = getPractiseTexts(page.language);
  const title = isCourseActive(page) ? tasks.yours : tasks.number(task.number, PRACTISE_TASKS.length);
  return { scenario: { ...start, title }, source: { kind: 'task', name: task.name } };
}

/** Opens a task at its start. If the scenario includes moves, playback starts immediately. */
export function openTask(task: PractiseTask, start: Scenario = createTaskStartScenario(task)): void {
  openTool('exercise', createTaskRun(task, start, appStore.getState()));
  if (start.actions !== undefined) appStore.getState().play();
}

export function openTaskByName(name: string): void {
  const task = findTaskByNameOrNumber(name);
  if (task === undefined) throw new Error(`there is no task ${name}`);
  openTask(task);
}

function hasTaskSettings(scenario: Scenario, { start }: PractiseTask): boolean {
  const linked = new Map(Object.entries(scenario.raft ?? {}));
  return Object.entries(start?.raft ?? {}).every(
    ([name, value]) => JSON.stringify(linked.get(name)) === JSON.stringify(value),
  );
}

/** Returns the place of the task that a link names. The link has its moves as shorthand, or else in its run. */
export function readTaskLink(place: Place, context: LinkContext): Place {
  const { page, request, remark, afterOpen } = context;
  const texts = getPractiseTexts(page.language);
  const name = request?.kind === 'task' ? request.name : (place.linkOptions.task ?? '');
  const task = findTaskByNameOrNumber(name);
  if (task === undefined) {
    if (request !== null) afterOpen(() => openRoute('practise'));
    if (name !== '') remark(texts.tasks.noTask(name, suggestClosestTaskName(name)));
    return place;
  }

  if (request?.kind === 'task') {
    const slips: LinkParamWarning[] = [];
    const start = createTaskScenarioWithMoves(task, request.acts, slips);
    remark(describeLinkMistakes(slips, texts));
    return createTaskPlace(task, start, request.moment, context);
  }

  const read = createTaskScenarioWithActionsOf(task, place.scenario);
  if (!read.ok) {
    const reason = read.error[0]?.message ?? '';
    remark(describeLinkMistakes([{ kind: 'refused', written: `task=${name}`, reason }], texts));
    return place;
  }
  if (!hasTaskSettings(place.scenario, task)) remark(texts.tasks.otherSettings);

  const { step, atUs } = place.cursor;
  const offsetUs = atUs - getCurrentBranch(place).timeline.index.atUs(step);
  return createTaskPlace(task, read.value, step > 0 || offsetUs > 0 ? { step, offsetUs } : null, context);
}

/** Creates the place for a link to a task. If the link names no moment, a task with moves plays them. */
function createTaskPlace(task: PractiseTask, start: Scenario, goal: LinkGoal | null, context: LinkContext): Place {
  const { page, afterOpen } = context;
  const place = createToolPlace(page, 'exercise', createTaskRun(task, start, page));
  if (goal === null) {
    if (start.actions !== undefined) afterOpen(appStore.getState().play);
    return place;
  }

  const cursor = findNearbyCursor({ ...page, ...place }, goal);
  if (cursor === null) afterOpen(() => seekToLinkGoal(goal));
  return { ...place, cursor: cursor ?? place.cursor };
}

/** Shows the task's goal as the headline, with the default headline below it. */
export const getTaskHeadline: NonNullable<Feature['headline']> = (state, defaultHeadline) => {
  const attempt = getCurrentTaskAttempt(state);
  if (attempt === null) return null;

  const { tasks, betweenSentences } = getPractiseTexts(state.language);
  const { task, acts, given, reachedAt } = attempt;
  const localize = createTaskLocalizer(state.language);
  const title = localize(task.title);
  // In the look of a violation, the task's own texts would read as a failure.
  const look = defaultHeadline.kind === 'broken' ? ({ kind: 'state' } as const) : {};
  if (attempt.state === 'solved') {
    const tag = (given > 0 ? tasks.shown : tasks.solved)(acts.length);
    return { ...look, tag, verdict: 'right', above: title, main: localize(task.because), below: '' };
  }

  const rules = [
    ...(task.without ?? []).map((kind) => tasks.without[kind]),
    ...(task.allows ?? []).map((kind) => tasks.allows[kind]),
  ];
  // A move has no visible effect until the run plays.
  const waitsForPlay = acts.length > 0 && !state.playing;
  const movesLeft = (waitsForPlay ? tasks.leftWhilePaused : tasks.left)(task.acts - acts.length);
  const above = {
    open: given > 0 ? [tasks.watching(given)] : [movesLeft, ...rules],
    tooMany: [tasks.tooMany(acts.length, task.acts)],
    forbidden: [tasks.forbidden],
    usedUp: [tasks.usedUp],
    deadEnd: [acts.length === 0 ? tasks.waitedTooLong : tasks.deadEnd],
  }[attempt.state];
  const reached = reachedAt === null ? [] : [tasks.reachedAnyway];
  const content = {
    ...look,
    tag: '',
    above: [...reached, ...above].join(betweenSentences),
    main: title,
    below: defaultHeadline.main,
  };
  return attempt.state === 'open' ? content : { ...content, tag: tasks.failed, verdict: 'wrong' };
};
