import { usToMs } from '#base/time.ts';
import type { ClusterAction } from '#engine/cluster/types.ts';
import { isCourseActive } from '#page/scene/playlist.ts';
import { openTool } from '#page/scene/tools.ts';
import { findTitleAtCursor } from '#page/sharing/link-moment.ts';
import { buildScenarioLinkHash, seekToLinkPosition } from '#page/sharing/share.ts';
import type { Feature } from '#page/store/feature.ts';
import { watchStore } from '#page/store/page-store.ts';
import { appStore, currentTimeline, waitForSeekToFinish } from '#page/store/store.ts';
import type { AppState, Disclosed } from '#page/store/types.ts';
import { openRoute } from '#page/store/view/route.ts';
import { scheduledActionToJson } from '#scenario/json/action-json.ts';
import { formatActionsShorthand } from '#scenario/links/action-shorthand.ts';
import type { LinkFeatureRequest, LinkParamWarning } from '#scenario/links/handwritten-link.ts';
import { type LinkViewOptions, toStoredView } from '#scenario/links/scene-link.ts';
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
  sortActionsByTime,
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

/** The state of the current task: opening it, judging the attempt, and building its links. */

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

/** Opens a task at its start. If the scenario includes moves, playback starts immediately. */
export function openTask(task: PractiseTask, start: Scenario = createTaskStartScenario(task)): void {
  const { tasks } = getPractiseTexts(appStore.getState().language);
  const title = isCourseActive(appStore.getState()) ? tasks.yours : tasks.number(task.number, PRACTISE_TASKS.length);
  openTool('exercise', { scenario: { ...start, title }, source: { kind: 'task', name: task.name } });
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

/** Opens the task named in a link. Returns a message about any parts that were not understood, or null. */
export async function openTaskLink(view: LinkViewOptions, request: LinkFeatureRequest | null): Promise<string | null> {
  const { scenario, language } = appStore.getState();
  const texts = getPractiseTexts(language);
  const { tasks } = texts;
  const name = request?.kind === 'task' ? request.name : (view.task ?? '');
  const task = findTaskByNameOrNumber(name);
  if (task === undefined) {
    if (request !== null) openRoute('practise');
    return name === '' ? null : tasks.noTask(name, suggestClosestTaskName(name));
  }

  if (request?.kind !== 'task') {
    const { cursor } = appStore.getState();
    const offsetUs = cursor.atUs - currentTimeline(appStore.getState()).index.atUs(cursor.step);
    const read = createTaskScenarioWithActionsOf(task, scenario);
    if (!read.ok)
      return describeLinkMistakes(
        [{ kind: 'refused', written: `task=${name}`, reason: read.error[0]?.message ?? '' }],
        texts,
      );
    openTask(task, read.value);
    if (cursor.step > 0 || offsetUs > 0) {
      appStore.getState().openAt(cursor.step, offsetUs);
      await waitForSeekToFinish();
    }
    return hasTaskSettings(scenario, task) ? null : tasks.otherSettings;
  }

  const slips: LinkParamWarning[] = [];
  openTask(task, createTaskScenarioWithMoves(task, request.acts, slips));
  if (request.moment !== null) await seekToLinkPosition(request.moment);
  return describeLinkMistakes(slips, texts);
}

/** Builds the human-readable URL fragment of an attempt. Null if one of its moves has no readable form. */
export function buildReadableTaskHash(state: AppState, name: string, until?: number): string | null {
  const timeline = currentTimeline(state);
  const actions = until === undefined ? timeline.spec.actions : timeline.actionsUntil(until);
  const acts = formatActionsShorthand(
    sortActionsByTime(timeline, actions).map(scheduledActionToJson),
    timeline.spec.servers,
  );
  return acts === null ? null : `#/task/${name}${acts === '' ? '' : `?do=${acts}`}`;
}

/** Builds the URL fragment for the current position of an attempt, for the address bar and for sharing. */
export async function buildTaskAttemptHash(name: string, view: LinkViewOptions, content: Disclosed): Promise<string> {
  const { state } = content;
  const hash = buildReadableTaskHash(state, name);
  const hasRemarks = state.notes.length > 0 || findTitleAtCursor(state) !== null;
  if (hash === null || hasRemarks) return buildScenarioLinkHash({ ...view, task: name }, content);

  const { step, atUs } = state.cursor;
  const isAtEvent = atUs === currentTimeline(state).index.atUs(step);
  const moment = isAtEvent ? `event=${step}` : `at=${usToMs(atUs)}ms`;
  const isAtStart = step === 0 && isAtEvent;
  const hasQuery = hash.includes('?');

  const params: string[] = [];
  if (hasQuery || !isAtStart) params.push(moment);

  const storedView = toStoredView(view);
  for (const setting of ['list', 'language', 'mode', 'theme'] as const) {
    if (storedView[setting]) params.push(`${setting}=${storedView[setting]}`);
  }

  if (params.length === 0) return hash;
  return `${hash}${hasQuery ? '&' : '?'}${params.join('&')}`;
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
