import { beforeEach, expect, it } from 'vitest';
import { stepOut, stepOver } from '#page/commands/stepping.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import type { Scenario } from '#scenario/types.ts';
import { en } from '#texts/en/index.ts';
import { allowMotion, openRun } from '../page.tsx';

const SCENARIO: Scenario = { raftlight: 1, seed: 10, servers: 5, clients: 1 };

beforeEach(() => {
  allowMotion();
  openRun(SCENARIO);
});

const cursor = (): number => appStore.getState().cursor.step;
const hostAt = (step: number): number | null => currentTimeline(appStore.getState()).index.server(step);

it('steps over other hosts’ events to the next event of the current or selected host', () => {
  appStore.getState().seekStep(1);
  const candidate = hostAt(1);
  stepOver();
  expect(hostAt(cursor())).toBe(candidate);
  expect(cursor()).toBeGreaterThan(2);
  for (let step = 2; step < cursor(); step++) expect(hostAt(step)).not.toBe(candidate);
  const other = candidate === 2 ? 3 : 2;
  appStore.getState().seekStep(1);
  appStore.getState().select({ kind: 'server', id: other });
  stepOver();
  expect(hostAt(cursor())).toBe(other);
});

it('steps out to the first response to a sent message', () => {
  appStore.getState().seekStep(1);
  stepOut();
  const [first] = currentTimeline(appStore.getState()).eventsOf(cursor());
  expect(hostAt(cursor())).toBe(hostAt(1));
  expect(first?.fact).toMatchObject({
    type: 'MessageReceived',
    envelope: { message: { type: 'RequestVoteResponse' } },
  });
});

it.each([0, 4])('steps out of a request to the arrival of its reply, with writes of %i ms', (writeMs) => {
  openRun({ ...SCENARIO, disks: { writeMs } });
  const timeline = currentTimeline(appStore.getState());
  timeline.extendTo({ steps: 20 });
  let voteStep = 1;
  while (!timeline.eventsOf(voteStep).some(({ fact }) => fact.type === 'VoteDecided')) voteStep++;

  appStore.getState().seekStep(voteStep);
  stepOut();
  expect(timeline.eventsOf(cursor())[0]?.fact).toMatchObject({
    type: 'MessageReceived',
    envelope: { from: hostAt(voteStep), message: { type: 'RequestVoteResponse' } },
  });
});

it('reports when there is no response', () => {
  openRun({ raftlight: 1, servers: 3, timers: { frozen: true } });
  stepOut();
  expect([cursor(), appStore.getState().notice?.text]).toEqual([0, en.shell.noSuchEventAhead]);
});
