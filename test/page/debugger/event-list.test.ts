import { expect, it } from 'vitest';
import {
  EventList,
  type EventListRow,
  getPrincipalEvents,
  withExpandedRows,
} from '../../../src/page/debugger/event-list.ts';
import { defaultScenario } from '../../../src/run/scenario/defaults.ts';
import { StepMark } from '../../../src/run/timeline/step-index.ts';
import type { Timeline } from '../../../src/run/timeline/timeline.ts';
import { pickPrincipalEvent } from '../../../src/texts/principal.ts';
import { measureCpuMs } from '../../cpu-ms.ts';
import { runTimeline } from '../../run-timeline.ts';

const actions = [400, 900, 1300].map((at) => ({ at, do: 'submit', client: 'C1', command: `set x ${at}` }));
const SCENARIO = { raftlight: 1, seed: 10, servers: 5, clients: 1, actions };

const timeline = runTimeline(SCENARIO, { steps: 600 });
const isHeartbeat = (step: number): boolean => (timeline.index.marks(step) & StepMark.heartbeat) !== 0;

function listRows(list: EventList): EventListRow[] {
  return Array.from({ length: list.count }, (_, place) => list.at(place));
}

it('collapses only consecutive heartbeats, and puts every step in exactly one row', () => {
  const list = new EventList(timeline, { kind: 'all', host: null, folds: true });
  list.growTo(250);
  list.growTo(600);
  const lines = listRows(list);
  let next = 0;
  for (const line of lines) {
    expect(line.from).toBe(next);
    next = line.to + 1;
    if (line.to > line.from) for (let step = line.from; step <= line.to; step++) expect(isHeartbeat(step)).toBe(true);
    if (isHeartbeat(line.to) && line.to < 600) expect(isHeartbeat(next)).toBe(false);
    expect(list.findRowIndex(line.to)).toBe(lines.indexOf(line));
  }
  expect(next).toBe(601);
  expect(list.count).toBeLessThan(300);
});

it('lists the steps of a host or a kind, with that host’s heartbeats in one row', () => {
  const list = new EventList(timeline, { kind: 'all', host: 2, folds: true });
  list.growTo(600);
  const own = Array.from({ length: 601 }, (_, step) => step).filter((step) => timeline.index.server(step) === 2);
  expect(listRows(list).flatMap((line) => list.listSteps(line))).toEqual(own);
  const roles = new EventList(timeline, { kind: 'roleChanged', host: null, folds: true });
  roles.growTo(600);
  for (const { from, to } of listRows(roles)) {
    expect(from).toBe(to);
    expect(timeline.index.marks(from) & StepMark.roleChanged).not.toBe(0);
  }
});

it('lists the children of an expanded row after it', () => {
  const list = new EventList(timeline, { kind: 'all', host: null, folds: true });
  list.growTo(600);
  const fold = listRows(list).find(({ from, to }) => to > from + 3);
  if (fold === undefined) throw new Error('expected heartbeats');
  const place = list.findRowIndex(fold.from);
  const inner = list.listSteps(fold).map((from) => ({ from, to: from, i: -1, isInner: true }));
  const open = withExpandedRows(list, new Map([[fold.from, inner]]));
  expect(open.count).toBe(list.count + inner.length);
  expect(open.at(place)).toEqual(fold);
  expect(inner.map((_, nth) => open.at(place + 1 + nth))).toEqual(inner);
  expect(open.at(place + 1 + inner.length)).toEqual(list.at(place + 1));
  expect(open.findRowIndex(fold.from + 2)).toBe(place + 3);
  expect(open.findRowIndex(fold.to + 1)).toBe(place + 1 + inner.length);
});

it('gives every search hit a row', () => {
  const list = new EventList(timeline, { kind: 'all', host: null, folds: false });
  const found = [
    { step: 3, i: 1 },
    { step: 3, i: 4 },
    { step: 90, i: 0 },
  ];
  list.appendHits(found.slice(0, 1));
  list.appendHits(found);
  expect(listRows(list).map(({ from, i }) => ({ step: from, i }))).toEqual(found);
  expect([list.findRowIndex(2), list.findRowIndex(3), list.findRowIndex(89), list.findRowIndex(500)]).toEqual([
    -1, 0, 0, 2,
  ]);
});

it('handles a hundred thousand steps in a fraction of a second', () => {
  const long = runTimeline(SCENARIO, { steps: 100_000 });
  const list = new EventList(long, { kind: 'all', host: null, folds: true });
  const tookMs = measureCpuMs(() => list.growTo(long.steps));
  expect(list.at(list.count - 1).to).toBe(long.steps);
  expect(tookMs).toBeLessThan(500);
});

const run = () => runTimeline(defaultScenario, { steps: 400 });

const facts = (timeline: Timeline, steps: readonly number[]) =>
  getPrincipalEvents(timeline, steps).map((event) => event?.fact.type);

it('returns the same event for a step in any access order', () => {
  const timeline = run();
  const other = run();
  for (const steps of [
    [300, 301, 302, 303],
    [0, 1, 2, 3],
    [150, 158, 159, 160, 161, 162, 190, 320],
    [301, 304],
  ]) {
    const alone = steps.map((step) => pickPrincipalEvent(other.eventsOf(step))?.fact.type);
    expect(facts(timeline, steps)).toEqual(alone);
  }
});

it('returns the same event again, and null for a step that has not been simulated', () => {
  const timeline = run();
  const [first] = getPrincipalEvents(timeline, [12]);
  expect(first).not.toBeNull();
  expect(getPrincipalEvents(timeline, [11, 12])[1]).toBe(first);
  expect(getPrincipalEvents(timeline, [401])).toEqual([null]);
});
