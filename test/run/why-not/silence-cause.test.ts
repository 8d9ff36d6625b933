import { expect, test } from 'vitest';
import type { TraceEvent } from '../../../src/engine/cluster/types.ts';
import type { Timeline } from '../../../src/run/timeline/timeline.ts';
import { findCauseOfTimeout } from '../../../src/run/why-not/silence-cause.ts';
import { runTimeline } from '../../run-timeline.ts';

function run(actions: readonly object[], members: object = {}): Timeline {
  const s1First = { scriptMs: { S1: [150] } };
  return runTimeline({ raftlight: 1, servers: 3, timers: s1First, ...members, actions }, { atUs: 2_000_000 });
}

/** Returns the first event after the given time that matches the predicate. */
function eventAfter(timeline: Timeline, ms: number, matches: (event: TraceEvent) => boolean): TraceEvent {
  for (let step = timeline.index.stepAt(ms * 1000); step <= timeline.steps; step++) {
    const event = timeline.eventsOf(step).find(matches);
    if (event !== undefined) return event;
  }
  throw new Error('there is no such event');
}

const electionTimeout = ({ fact }: TraceEvent) => fact.type === 'TimerFired' && fact.timer === 0;

const FAULTS = [
  ['the crash of the leader', { do: 'crash', server: 'S1' }, 'Crashed'],
  ['its freeze', { do: 'pause', server: 'S1' }, 'Paused'],
  ['a cut network', { do: 'partition', groups: [['S1'], ['S2', 'S3']] }, 'Partitioned'],
] as const;

test.each(FAULTS)('an election timer expires because of %s', (_, fault, type) => {
  const timeline = run([
    { at: 500, ...fault },
    { at: 600, do: 'submit', client: 'C1', command: 'set x 1' },
  ]);
  const silencer = findCauseOfTimeout(eventAfter(timeline, 501, electionTimeout), timeline);
  expect([silencer?.fact.type, silencer?.atUs]).toEqual([type, 500_000]);
});

test('a slow disk delays the heartbeats', () => {
  const timeline = run([
    { at: 500, do: 'setDisk', server: 'S1', writeMs: 900 },
    { at: 510, do: 'submit', client: 'C1', command: 'set x 1', server: 'S1' },
  ]);
  const silencer = findCauseOfTimeout(eventAfter(timeline, 520, electionTimeout), timeline);
  expect([silencer?.fact.type, silencer?.server]).toEqual(['WriteStarted', 1]);
});

test('a leader steps down because of the cut that left it without a majority', () => {
  const timeline = run(
    [
      { at: 500, do: 'cut', from: 'S2', to: 'S1' },
      { at: 700, do: 'cut', from: 'S3', to: 'S1' },
    ],
    { raft: { checkQuorum: true } },
  );
  const stepsDown = ({ fact }: TraceEvent) => fact.type === 'RoleChanged' && fact.edge === 'stepsDown';
  const silencer = findCauseOfTimeout(eventAfter(timeline, 701, stepsDown), timeline);
  expect([silencer?.fact.type, silencer?.atUs]).toEqual(['LinkCut', 700_000]);
});

test('the first timeout of a run has no such cause', () => {
  const timeline = run([]);
  expect(findCauseOfTimeout(eventAfter(timeline, 1, electionTimeout), timeline)).toBeNull();
});
