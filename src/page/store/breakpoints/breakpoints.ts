import type { Work } from '#base/work.ts';
import type { Query } from '#scenario/conditions/compile.ts';
import { listChangingFields, listOperands } from '#scenario/conditions/operands.ts';
import { listServerNames } from '#scenario/conditions/server-names.ts';
import { getTexts } from '#texts/index.ts';
import { findHitsBetween, getHitScan, getQueryScopeAt, type QueryHit } from '#timeline/query-scan.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { appStore, currentTimeline } from '../store.ts';
import { getCurrentNamer } from '../texts.ts';
import type { Breakpoint } from '../types.ts';
import { getQueryServers } from './query-servers.ts';

/** Creates a breakpoint. By default it is enabled and stops at every hit. */
export function createBreakpoint(query: Query, isOn = true, fromHit = 1): Breakpoint {
  const firstStop = (timeline: Timeline, from: number, to: number): number | null =>
    findBreakpointHits(timeline, { query, fromHit }, from, to, 1)[0]?.step ?? null;
  return { query, isOn, fromHit, firstStop, announce: () => announceHit(query) };
}

/** Says which breakpoint has paused the run, with the values that it reads. The notice goes when the run moves on. */
function announceHit(query: Query): void {
  const state = appStore.getState();
  const timeline = currentTimeline(state);
  const { step } = state.cursor;
  const texts = getTexts(state.language);
  const servers = getQueryServers(timeline, getCurrentNamer(state));

  const actor = listServerNames(servers)[(timeline.index.server(step) ?? 0) - 1];
  const operands = listOperands(query, servers).filter(({ usesEvents, usesChanges }) => !usesEvents && !usesChanges);
  if (actor !== undefined) operands.push(...listChangingFields(query, servers, actor));

  const values = operands.map(({ source, read }) => {
    const before = texts.watches.value(read(getQueryScopeAt(timeline, Math.max(0, step - 1))));
    const after = texts.watches.value(read(getQueryScopeAt(timeline, step)));
    return source + texts.common.signs.colon + (before === after ? after : `${before} → ${after}`);
  });

  const holds = (): boolean => {
    const now = appStore.getState();
    return !now.playing && now.cursor.step === step && currentTimeline(now) === timeline;
  };
  state.setNotice({
    kind: 'info',
    text: texts.dialogs.breakpoints.paused(query.source, values.join(texts.common.signs.saying)),
    holds,
  });
}

type CountedBreakpoint = Pick<Breakpoint, 'query' | 'fromHit'>;

/**
 * Returns the hits in steps `from` to `to` at which a breakpoint stops. A hit count requires one scan of all earlier
 * steps.
 */
function findBreakpointHits(
  timeline: Timeline,
  { query, fromHit }: CountedBreakpoint,
  from: number,
  to: number,
  maxHits = Infinity,
): readonly QueryHit[] {
  if (fromHit <= 1) return findHitsBetween(timeline, query, from, to, maxHits);
  const scan = getHitScan(timeline, query);
  scan.scanTo(to);
  return scan.hits
    .slice(fromHit - 1)
    .filter(({ step }) => step >= from && step <= to)
    .slice(0, maxHits);
}

/** Steps are several times slower when their events must be explained, so batches are smaller then. */
function getBatchSize(breakpoints: readonly Breakpoint[]): number {
  return breakpoints.some(({ query }) => query.usesEvents) ? 352 : 704;
}

/** Counts the hits up to `step` for the breakpoints that skip their first hits. */
function* countHits(timeline: Timeline, breakpoints: readonly Breakpoint[], step: number): Work<void, number> {
  for (const { query, fromHit } of breakpoints) {
    if (fromHit > 1) for (const _ of getHitScan(timeline, query).scanIncrementally(step)) yield 0;
  }
}

/** Finds the first step after `start` at which one of the breakpoints stops, extending the run by at most `ahead`. */
export function* findNextBreakpointHit(
  timeline: Timeline,
  breakpoints: readonly Breakpoint[],
  start: number,
  ahead: { readonly us: number; readonly steps: number },
): Work<number | null, number> {
  const batchSize = getBatchSize(breakpoints);
  const atUs = timeline.index.atUs(Math.min(start, timeline.steps)) + ahead.us;
  yield* countHits(timeline, breakpoints, start);
  for (let searched = start; ; searched += batchSize) {
    const goal = Math.min(start + ahead.steps, searched + batchSize);
    timeline.extendTo({ atUs, steps: goal });
    const to = Math.min(timeline.steps, goal);
    const found = breakpoints.flatMap(({ firstStop }) => firstStop(timeline, searched + 1, to) ?? []);
    if (found.length > 0) return Math.min(...found);
    if (to < searched + batchSize) return null;
    yield (to - start) / ahead.steps;
  }
}

/** Finds the last step before `start` at which one of the breakpoints stops. */
export function* findPreviousBreakpointHit(
  timeline: Timeline,
  breakpoints: readonly Breakpoint[],
  start: number,
): Work<number | null, number> {
  const batchSize = getBatchSize(breakpoints);
  yield* countHits(timeline, breakpoints, start - 1);
  for (let to = start - 1; to >= 0; to -= batchSize) {
    const from = Math.max(0, to - batchSize + 1);
    const found = breakpoints.flatMap((breakpoint) => findBreakpointHits(timeline, breakpoint, from, to));
    if (found.length > 0) return Math.max(...found.map(({ step }) => step));
    if (from > 0) yield 1 - from / start;
  }
  return null;
}
