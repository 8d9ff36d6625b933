import { describe, expect, test } from 'vitest';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { ClusterPlacedAction, ClusterSpec } from '#engine/cluster/types.ts';
import type { InvariantName } from '#engine/safety/invariants.ts';
import { createInvariantMonitor } from '#engine/safety/monitor.ts';
import { runSwarm } from '#engine/safety/swarm/swarm.ts';
import { manualCluster } from '../../raft/test-cluster.ts';
import { playLink } from '../../story/link-runs.ts';

/** The invariants that a lost disk violates later if the server votes again immediately. */
const FATAL: readonly InvariantName[] = ['electionSafety', 'leaderCompleteness', 'stateMachineSafety'];
const STEPS = 2500;

/** Three times in the first part of a random run, a server loses its disk and starts again. */
function withLostDisks(seed: number): ClusterSpec {
  const { spec } = runSwarm(seed);
  const run = openClusterRun(spec);
  while (run.step < 1500 && run.advance());
  const lost = [1, 2, 3].flatMap((nth): ClusterPlacedAction[] => {
    const server = 1 + ((seed + nth - 1) % spec.servers);
    const atUs = Math.floor((run.nowUs * nth) / 5);
    return [
      { place: { atUs }, action: { do: 'wipe', server } },
      { place: { atUs: atUs + 3000 }, action: { do: 'restart', server } },
    ];
  });
  return { ...spec, actions: [...spec.actions, ...lost] };
}

function findFatalViolations(spec: ClusterSpec, catchUpBeforeVote: boolean): InvariantName[] {
  const raft = { ...spec.raft, catchUpBeforeVote };
  const run = openClusterRun({ ...spec, raft });
  const monitor = createInvariantMonitor({ ...spec, raft }, run.world());
  const found: InvariantName[] = [];
  while (run.step < STEPS && run.advance()) found.push(...monitor.observe(run).map(({ invariant }) => invariant));
  return found.filter((invariant) => FATAL.includes(invariant));
}

/** About one in four of the first hundred seeds would work. */
test.each([8, 13, 25, 29])('a server that catches up before it votes does no harm: seed %i', (seed) => {
  const spec = withLostDisks(seed);
  expect(findFatalViolations(spec, false)).not.toEqual([]);
  expect(findFatalViolations(spec, true)).toEqual([]);
});

test.each([true, false])('a wiped server follows catchUpBeforeVote as an action has set it: %s', (isOn) => {
  const stage = manualCluster({ raft: { catchUpBeforeVote: !isOn } });
  stage.act({ do: 'setSwitches', server: 2, switches: { catchUpBeforeVote: isOn } }).wipe(2);

  expect(stage.elect(3, 2).leaders).toEqual(isOn ? [] : [3]);
});

describe('a removed server that loses its disk', () => {
  const REMOVAL = 'servers=3&membership=single&do=set-x-1@400ms,remove-server-S3@500ms';
  const listViolations = (actions: string) =>
    playLink(`${REMOVAL},${actions}`, 1000).violations.map(({ clause, atUs }) => [clause, atUs / 1000]);

  test('violates nothing while it stays away', () => {
    expect(listViolations('wipe-S3@600ms,wipe-S3@700ms')).toEqual([]);
  });

  test('violates “Terms and votes” once, when it comes back under its name', () => {
    const actions = 'wipe-S3@600ms,wipe-S3@650ms,restart-S3@700ms,crash-S3@710ms,restart-S3@720ms,crash-S3@730ms';
    expect(listViolations(actions)).toEqual([['termLostWithDisk', 700]]);
  });

  test.each([
    ['its removal is not committed', 'wipe-S3@501ms', 501],
    ['it is being added again', 'add-server-S3@600ms,wipe-S3@601ms', 601],
  ])('violates it at once if %s', (_, actions, atMs) => {
    expect(listViolations(actions)).toEqual([['termLostWithDisk', atMs]]);
  });
});
