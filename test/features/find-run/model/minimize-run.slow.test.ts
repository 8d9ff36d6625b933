import { expect, test } from 'vitest';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { ClusterRun, ClusterSpec } from '#engine/cluster/types.ts';
import { type MinimizationTarget, minimizeRunPreserving } from '#features/find-run/model/minimize-run.ts';
import { actionAtMs, createTestSpec, submitAtMs } from '../../../engine/safety/spec.ts';

function runAt(spec: ClusterSpec, step: number): ClusterRun {
  const run = openClusterRun(spec);
  while (run.step < step && run.advance());
  return run;
}

function minimize(spec: ClusterSpec, step: number, kept: MinimizationTarget): ClusterRun {
  const search = minimizeRunPreserving({ spec, step }, kept);
  while (!search.progress.isComplete) search.advance(10_000);
  const { foundRun } = search.progress;
  if (foundRun === null) throw new Error('the run cannot be played again');
  return runAt(foundRun.spec, foundRun.step);
}

const rolesAndLogs = ({ hosts }: ClusterRun) =>
  hosts.flatMap(({ up, state }) =>
    state.kind === 'server'
      ? [[up, state.raft.role, state.raft.currentTerm, state.raft.log.lastIndex, state.raft.commitIndex]]
      : [],
  );

// The first leader writes two commands and crashes, and another one is elected.
const spec = createTestSpec({
  seed: 4,
  actions: [
    submitAtMs(300, 101, 'set x 1'),
    submitAtMs(350, 101, 'set x 2'),
    actionAtMs(600, { do: 'crash', server: 1 }),
  ],
});
const STEP = 400;

test('the minimized run to a state omits heartbeats, and ends with the same roles, terms and logs', () => {
  const whole = runAt(spec, STEP);
  const short = minimize(spec, STEP, 'state');
  expect(short.step).toBeLessThan(STEP / 4);
  expect(rolesAndLogs(short)).toEqual(rolesAndLogs(whole));
});

test('the minimized run to an event ends with that event', () => {
  const whole = runAt(spec, STEP).record;
  const short = minimize(spec, STEP, 'event');
  expect(short.step).toBeLessThan(STEP / 4);
  expect([short.record.kind, short.record.address]).toEqual([whole.kind, whole.address]);
  expect(short.record.envelope?.message.type).toBe(whole.envelope?.message.type);
});
