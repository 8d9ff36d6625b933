import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { BrokenRuleName } from '../../../engine/broken-rules/broken-rules.ts';
import { type BackgroundJobHandle, startBackgroundJob } from '../../../page/shared/background-job.ts';
import { closeDialog } from '../../../page/state/open-dialog.ts';
import { openRoute, routeStore } from '../../../page/state/route.ts';
import { toScenarioWithActions } from '../../../page/state/session.ts';
import { currentTimeline } from '../../../page/state/store.ts';
import type { AppState } from '../../../page/state/types.ts';
import type { Aim, SearchTask } from './task.ts';
import { FIRST_SEED, type Reports, type StartWay, searchAllWays, spentMsOf, taskWithout } from './ways.ts';

/** For how many seconds a search can go on. */
export const LENGTHS = [5, 30, 120] as const;
export type Seconds = (typeof LENGTHS)[number];

/** What there is to do to find a run from the moment on show, or in a new cluster that breaks a rule. */
export function taskFor(state: AppState, aim: Aim, breaking: BrokenRuleName | null): SearchTask {
  if (breaking !== null) return taskWithout(breaking, aim);
  const scenario = toScenarioWithActions(state.scenario, currentTimeline(state));
  return { aim, breaking, seed: FIRST_SEED, scenario, step: state.cursor.step };
}

/** A run is wanted from the moment on show or, with `breaking`, in a new cluster that breaks this rule. */
export interface Wanted {
  readonly aim: Aim;
  readonly breaking?: BrokenRuleName | undefined;
}

/** It is about the moment on show, so it ends when the person leaves the page on which it stands. */
export const wanted = createStore<Wanted | null>()(() => null);
routeStore.subscribe(() => wanted.setState(null, true));

/** Begins a search on a page of its own. */
export function openSearch(request: Wanted): void {
  closeDialog();
  openRoute('experiment', 'search');
  wanted.setState(request, true);
}

/** A search of the page, from the first event to what came of it. */
export interface Searching {
  readonly task: SearchTask;
  readonly seconds: Seconds;
  readonly state: 'running' | 'resting' | 'ended';
  readonly reports: Reports;
}

const searching = createStore<{ readonly now: Searching | null }>()(() => ({ now: null }));

export function useSearching(): Searching | null {
  return useStore(searching, ({ now }) => now);
}

let work: Required<BackgroundJobHandle> | null = null;

/** All ways to search at the same time, beside the page. */
export function beginSearch(task: SearchTask, seconds: Seconds): void {
  work?.stop();
  searching.setState({ now: { task, seconds, state: 'running', reports: {} } });
  work = searchAllWays(task, startSearch, (reports, isDone) => {
    const { now } = searching.getState();
    if (now === null || now.state === 'ended') return;
    searching.setState({ now: { ...now, reports } });
    if (isDone || spentMsOf(reports) >= now.seconds * 1000) endSearch();
  });
}

/** Goes on for longer, or not for so long. */
export function setLength(seconds: Seconds): void {
  searching.setState(({ now }) => ({ now: now && { ...now, seconds } }));
}

export function restSearch(isResting: boolean): void {
  const { now } = searching.getState();
  if (now === null || now.state === 'ended') return;
  work?.setPaused(isResting);
  searching.setState({ now: { ...now, state: isResting ? 'resting' : 'running' } });
}

/** What was found stays to be seen. */
export function endSearch(): void {
  work?.stop();
  searching.setState(({ now }) => ({ now: now && { ...now, state: 'ended' } }));
}

export function forgetSearch(): void {
  work?.stop();
  searching.setState({ now: null });
}

export const startSearch: StartWay = (task, tell) => {
  const load = async () => (await import('./search-in-slices.ts')).searchInSlices;
  return startBackgroundJob(import('./worker.ts?worker&inline'), load, task, tell);
};
