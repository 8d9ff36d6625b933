import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { type BrokenRuleName, brokenRule } from '../../../engine/broken-rules/broken-rules.ts';
import { type Running, startWork } from '../../../page/shared/work.ts';
import { closeDialog } from '../../../page/state/open-dialog.ts';
import { openedPlace, openPlace } from '../../../page/state/place.ts';
import { scenarioOf } from '../../../page/state/session.ts';
import { currentTimeline } from '../../../page/state/store.ts';
import type { AppState } from '../../../page/state/types.ts';
import { judgeOf } from '../../../run/query/goal.ts';
import { emptyCluster } from '../../../run/scenario/defaults.ts';
import { isSettled } from '../model/search.ts';
import { type Aim, type FoundScenario, isShortening, type SearchReport, type SearchTask, type Way } from './task.ts';

/** For how many seconds a search can go on. */
export const LENGTHS = [5, 30, 120] as const;
export type Seconds = (typeof LENGTHS)[number];

/** In a small cluster runs are short, and there are fewer of them. */
const SMALL = 3;

/** What there is to do to find a run from the moment on show, or in a new cluster that breaks a rule. */
export function taskFor(state: AppState, aim: Aim, breaking: BrokenRuleName | null): SearchTask {
  const seed = 1;
  if (breaking !== null) return { aim, breaking, seed, scenario: emptyCluster(SMALL), step: 0 };
  const scenario = scenarioOf(state.scenario, currentTimeline(state));
  return { aim, breaking, seed, scenario, step: state.cursor.step };
}

/** A run is wanted from the moment on show or, with `breaking`, in a new cluster that breaks this rule. */
export interface Wanted {
  readonly aim: Aim;
  readonly breaking?: BrokenRuleName | undefined;
}

/** It is about the moment on show, so it ends when the person leaves the page on which it stands. */
export const wanted = createStore<Wanted | null>()(() => null);
openedPlace.subscribe(() => wanted.setState(null, true));

/** Begins a search on a page of its own. */
export function openSearch(request: Wanted): void {
  closeDialog();
  openPlace('experiment', 'search');
  wanted.setState(request, true);
}

/** A search of the page, from the first event to what came of it. */
export interface Searching {
  readonly task: SearchTask;
  readonly seconds: Seconds;
  readonly state: 'running' | 'resting' | 'ended';
  /** How far each way to search is. */
  readonly reports: { readonly [way in Way]?: SearchReport };
}

const searching = createStore<{ readonly now: Searching | null }>()(() => ({ now: null }));

export function useSearching(): Searching | null {
  return useStore(searching, ({ now }) => now);
}

/** Whether a rule is broken without which no safety rule falls: then a standstill of the cluster is looked for. */
export function isHarmless(breaking: BrokenRuleName | null): boolean {
  return breaking !== null && brokenRule(breaking).falls === undefined;
}

/** Two at once, as most devices have as many processors. */
function waysTo({ aim, scenario, breaking }: SearchTask): readonly Way[] {
  if (isShortening(aim)) return ['needed'];
  // Whoever tries all runs stops each at the first broken safety rule, and another one may be meant.
  const isRaft = breaking === null && (scenario.broken ?? []).length === 0;
  const triesAll = !isHarmless(breaking) && judgeOf(aim).isAmongServers && (isRaft || aim.kind === 'anyRule');
  return ['random', triesAll ? 'exhaustive' : 'otherRandom'];
}

const RANDOM_WAYS: readonly Way[] = ['random', 'otherRandom'];

let works: readonly Running[] = [];

/** All ways to search at the same time, beside the page. */
export function beginSearch(task: SearchTask, seconds: Seconds): void {
  stopWorks();
  const ways = waysTo(task);
  searching.setState({ now: { task, seconds, state: 'running', reports: {} } });
  const start = (way: Way): Running =>
    startSearch(way, task, (report) => {
      if (!take(way, report, ways)) return;
      // All runs were tried, and none has what is wanted. The processor is free for more random ones.
      if (way === 'exhaustive' && report.isComplete && report.found === null) works = [...works, start('otherRandom')];
    });
  works = ways.map(start);
}

/** Returns whether the search goes on. */
function take(way: Way, report: SearchReport, ways: readonly Way[]): boolean {
  const { now } = searching.getState();
  if (now === null || now.state === 'ended') return false;
  const found = theSame(now.reports[way]?.found ?? null, report.found);
  const next = { ...now, reports: { ...now.reports, [way]: { ...report, found } } };
  searching.setState({ now: next });
  if (!isOver(next, ways)) return true;
  endSearch();
  return false;
}

/** Each report comes with a copy of what was found. A run that is as before stays the same object, so that views draw it once. */
function theSame(before: FoundScenario | null, now: FoundScenario | null): FoundScenario | null {
  return JSON.stringify(before) === JSON.stringify(now) ? before : now;
}

function isOver({ seconds, reports }: Searching, ways: readonly Way[]): boolean {
  if (spentMsOf(reports) >= seconds * 1000) return true;
  const length = shortestIn(reports)?.length ?? Infinity;
  const isDone = (way: Way): boolean => {
    const report = reports[way];
    return report !== undefined && isSettled(report, length);
  };
  // One random run that was made as short as it can be is enough.
  return ways.every((way) => (RANDOM_WAYS.includes(way) ? RANDOM_WAYS.some(isDone) : isDone(way)));
}

export function spentMsOf(reports: Searching['reports']): number {
  return Math.max(0, ...Object.values(reports).map(({ spentMs }) => spentMs));
}

/** The shortest run that any way has found. */
export function shortestIn(reports: Searching['reports']): FoundScenario | null {
  const found = Object.values(reports).flatMap((report) => report.found ?? []);
  return found.sort((a, b) => a.length - b.length)[0] ?? null;
}

/** Goes on for longer, or not for so long. */
export function setLength(seconds: Seconds): void {
  searching.setState(({ now }) => ({ now: now && { ...now, seconds } }));
}

export function restSearch(isResting: boolean): void {
  const { now } = searching.getState();
  if (now === null || now.state === 'ended') return;
  for (const { rest } of works) rest?.(isResting);
  searching.setState({ now: { ...now, state: isResting ? 'resting' : 'running' } });
}

/** What was found stays to be seen. */
export function endSearch(): void {
  stopWorks();
  searching.setState(({ now }) => ({ now: now && { ...now, state: 'ended' } }));
}

export function forgetSearch(): void {
  stopWorks();
  searching.setState({ now: null });
}

function stopWorks(): void {
  for (const { stop } of works) stop();
}

export function startSearch(way: Way, task: SearchTask, tell: (report: SearchReport) => void): Running {
  const load = async () => (await import('./search-in-slices.ts')).searchInSlices;
  return startWork(import('./worker.ts?worker&inline'), load, { ...task, way }, tell);
}
