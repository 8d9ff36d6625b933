import { expect, test } from 'vitest';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { minimizeRunForGoal, minimizeRunPreserving } from '#features/find-run/model/minimize-run.ts';
import { actionAtMs, createTestSpec, submitAtMs } from '../../../engine/safety/spec.ts';

/**
 * S1 to S3 run for a second. One server is unreachable for a while, another crashes, and a client sends two requests.
 */
const spec = createTestSpec({
  servers: 3,
  actions: [
    submitAtMs(400, 101, 'set x 1'),
    actionAtMs(500, { do: 'partition', groups: [[1, 2], [3]] }),
    actionAtMs(700, { do: 'healAll' }),
    actionAtMs(800, { do: 'crash', server: 2 }),
    actionAtMs(900, { do: 'restart', server: 2 }),
    submitAtMs(1100, 101, 'set y 2'),
  ],
});
const step = 400;

function rafts(from: typeof spec, until: number) {
  const run = openClusterRun(from);
  while (run.step < until && run.advance());
  return run.hosts.flatMap(({ state }) => (state.kind === 'server' ? [state.raft] : []));
}

test('the minimized run to a moment ends in the same logs, terms, votes, roles and commits', () => {
  const search = minimizeRunPreserving({ spec, step }, 'state');
  search.advance(Infinity);
  const { foundRun } = search.progress;
  if (foundRun === null) throw new Error('the run cannot be played by its events');
  expect(foundRun.step).toBeLessThan(40);
  const standing = (all: ReturnType<typeof rafts>) =>
    all.map(({ role, currentTerm, votedFor, commitIndex, log }) => [
      role,
      currentTerm,
      votedFor,
      commitIndex,
      log.toArray(),
    ]);
  expect(standing(rafts(foundRun.spec, foundRun.step))).toEqual(standing(rafts(spec, step)));
});

test('only the events relevant to a condition remain', () => {
  const search = minimizeRunForGoal({ spec, step }, ({ hosts }) =>
    hosts.some(({ state }) => state.kind === 'server' && state.raft.commitIndex > 0),
  );
  search.advance(Infinity);
  // Expects an election with one vote, then a command replicated to one follower and acknowledged.
  expect(search.progress.foundRun?.moves.map((move) => move.do)).toEqual([
    'timer',
    'deliver',
    'deliver',
    'act',
    'deliver',
    'deliver',
    'deliver',
  ]);
});
