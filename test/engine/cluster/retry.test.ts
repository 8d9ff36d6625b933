import { assert, expect, test } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { buildClientHistory, listClients } from '#engine/safety/history.ts';
import { scheduledActionToJson } from '#scenario/json/action-json.ts';
import { parseScenario } from '#scenario/parse.ts';
import type { Scenario, ScheduledActionJson } from '#scenario/types.ts';
import { traceCommand } from '#story/commands/history.ts';
import { listRequestOutcomes } from '#story/commands/outcome.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { runTimeline } from '../../run-timeline.ts';

const END_US = 8_000_000;

const submit = (at: number, command: string): ScheduledActionJson => ({
  at,
  do: 'submit',
  client: 'C1',
  command,
  server: 'S1',
});
const retry = (at: number): ScheduledActionJson => ({ at, do: 'retry', client: 'C1', server: 'leader' });

/** The reply to the increment is lost. The client waits for it until 1,500 ms. */
function runAfterLostReply(raft: Scenario['raft'], later: readonly ScheduledActionJson[], atUs = END_US): Timeline {
  const actions = [
    submit(300, 'set x 0'),
    { at: 499, do: 'cut', from: 'S1', to: 'C1' },
    submit(500, 'add x 1'),
    { at: 700, do: 'healAll' },
    ...later,
  ];
  const timers = { scriptMs: { S1: [100] } };
  return runTimeline({ raftlight: 1, servers: 3, timers, raft, actions }, { atUs });
}

const getEnd = (timeline: Timeline) => timeline.worldAt(timeline.steps);
const getHistory = (timeline: Timeline) => buildClientHistory(listClients(getEnd(timeline).hosts));

function readX(timeline: Timeline): unknown {
  const state = getEnd(timeline).hosts[0]?.state;
  assert(state?.kind === 'server');
  return state.machine.contents.get('x');
}

test.each([
  ['pending', 800, 'off', 2],
  ['pending', 800, 'sessions', 1],
  ['ended as unknown', 6000, 'off', 2],
  ['ended as unknown', 6000, 'sessions', 1],
  ['ended as unknown', 6000, 'scanLog', 1],
] as const)('a request that is %s at %i ms stays one operation with sessions %s', (_, atMs, sessions, value) => {
  const timeline = runAfterLostReply({ sessions }, [retry(atMs), submit(7000, 'get x')]);

  expect([readX(timeline), timeline.violations]).toEqual([value, []]);
  expect(getHistory(timeline)).toMatchObject([
    { request: 1 },
    { request: 2, calledAtUs: 500_000, result: { value } },
    { request: 3, result: { value } },
  ]);
  expect(listRequestOutcomes(timeline, timeline.steps).map(({ finished }) => finished?.outcome)).toEqual([
    'ok',
    'ok',
    'ok',
  ]);

  const sentStep = getHistory(timeline)[1]?.calledStep ?? 0;
  const told = runToCompletion(traceCommand(timeline, { sentStep }, timeline.steps));
  expect(timeline.index.atUs(told?.rows.at(-1)?.step ?? 0)).toBeGreaterThan(atMs * 1000);
});

test('a retry that is under way replaces the unknown outcome in the history', () => {
  const timeline = runAfterLostReply({}, [retry(2000)], 2_001_000);
  expect(getHistory(timeline)).toMatchObject([{ request: 1 }, { request: 2, result: null }]);
});

test('a retry passes over later requests that are confirmed, and finds none after its own answer', () => {
  const timeline = runAfterLostReply({}, [submit(2000, 'add x 10'), retry(2500), retry(3000)]);
  const lastAction = timeline.appliedActions.at(-1)?.step ?? 0;

  expect(readX(timeline)).toBe(12);
  expect(timeline.eventsOf(lastAction)).toMatchObject([{ fact: { type: 'ActionIgnored' } }]);
});

test('a session that has forgotten the request does not run it again', () => {
  const timeline = runAfterLostReply({ sessions: 'sessions' }, [submit(2000, 'add x 10'), retry(2500)]);
  expect([readX(timeline), getHistory(timeline)[1]?.result, timeline.violations]).toEqual([11, null, []]);
});

test('the action is written as it is read, and needs a client', () => {
  const actions = [retry(1), { at: 2, do: 'retry', client: 'C1' }];
  const { spec } = runTimeline({ raftlight: 1, servers: 3, actions }, { steps: 1 });

  expect(spec.actions.map(scheduledActionToJson)).toEqual(actions);
  expect(parseScenario({ raftlight: 1, servers: 3, clients: 0, actions }).ok).toBe(false);
});

const timeOut = (at: number): ScheduledActionJson => ({ at, do: 'timeOut', client: 'C1' });

test('`timeOut` ends the latest pending request as unknown, and stops its timer', () => {
  const timeline = runAfterLostReply({}, [timeOut(800)]);
  const [client] = listClients(timeline.worldAt(timeline.steps).hosts);
  expect(client?.finished.toArray().slice(1)).toMatchObject([{ reason: 'timeout', finishedAtUs: 800_000 }]);
  expect(timeline.spec.actions.map(scheduledActionToJson)).toContainEqual(timeOut(800));
});

test('`timeOut` makes the client retry if `clientRetries` allows it', () => {
  const timeline = runAfterLostReply({ clientRetries: 1 }, [timeOut(800)], 1_000_000);
  expect(listRequestOutcomes(timeline, timeline.steps)[1]).toMatchObject({ finished: { outcome: 'ok', retries: 1 } });
});

test('`timeOut` is ignored while the client waits for nothing', () => {
  const timeline = runAfterLostReply({}, [timeOut(2000)]);
  const facts = timeline.eventsOf(timeline.appliedActions.at(-1)?.step ?? 0).map(({ fact }) => fact);
  expect(facts).toContainEqual(
    expect.objectContaining({ type: 'ActionIgnored', reason: 'it is not waiting for a reply' }),
  );
});
