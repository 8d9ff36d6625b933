import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { ClusterSpec, TraceEvent } from '#engine/cluster/types.ts';
import { runSwarm } from '#engine/safety/swarm/swarm.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { editCode, withCode } from './languages/code/programs.ts';

/** A run with the actions that only a user takes and the swarm never does. */
const MANUAL_ACTIONS = scenarioToSpec({
  raftlight: 1,
  servers: 3,
  actions: [
    { at: 300, do: 'setClock', server: 'S1', ratePpm: 1_100_000 },
    { at: 302, do: 'setClock', server: 'S1', jumpMs: 1000 },
    { at: 304, do: 'setDisk', server: 'S1', writeMs: 5 },
    { at: 306, do: 'setSwitches', server: 'S1', preVote: true },
    { at: 310, do: 'cut', from: 'S1', to: 'S2' },
    { at: 320, do: 'heal', from: 'S1', to: 'S2' },
    { at: 330, do: 'wipe', server: 'S3' },
    { at: 340, do: 'edit', server: 'S2', votedFor: null },
    { at: 350, do: 'edit', server: 'S2', commitIndex: 999 },
    { at: 360, do: 'join', server: 'S4' },
    { at: 370, do: 'snapshot', server: 'S1' },
  ],
});

/** A request loses one of its two entries, and another one both. */
const SHORTENED_REQUESTS = scenarioToSpec({
  raftlight: 1,
  servers: [
    { id: 'S1', state: { currentTerm: 1, votedFor: 'S1', role: 'leader', log: [1, 1], nextIndex: { S2: 1, S3: 1 } } },
    { id: 'S2' },
    { id: 'S3' },
  ],
  actions: [
    { at: 1, do: 'fireTimer', server: 'S1', timer: 'heartbeat' },
    { at: 2, do: 'shorten', message: 'S1>S2#1', keep: 1 },
    { at: 2, do: 'shorten', message: 'S1>S3#1', keep: 0 },
  ],
});

/** A server loses its disk, and catches up before it votes. */
const WIPED_DISK = scenarioToSpec({
  raftlight: 1,
  servers: 3,
  raft: { noOpOnElection: true, preVote: true, catchUpBeforeVote: true },
  timers: { scriptMs: { S1: [150] } },
  actions: [
    { at: 500, do: 'wipe', server: 'S3' },
    { at: 510, do: 'restart', server: 'S3' },
    { at: 511, do: 'fireTimer', server: 'S2', timer: 'election' },
  ],
});

const FAILING_CODE = withCode(scenarioToSpec({ raftlight: 1, servers: 3 }), editCode({ 'election.role': 'role = 1' }));

/**
 * Swarm seeds whose runs contain every kind of event that is not manual, and in which every value that a rule compares
 * changes its outcome at least once. If the swarm's random runs change, look for new seeds: these ten came from the
 * first two hundred.
 */
const SEEDS = [41, 59, 65, 67, 80, 128, 131, 136, 143, 187];

function collectStepEvents(spec: ClusterSpec, count: number): readonly TraceEvent[][] {
  const run = openClusterRun(spec, null, true);
  const steps = [[...run.events]];
  while (run.step < count && run.advance()) steps.push([...run.events]);
  return steps;
}

/** The events of each step of a set of runs that together cover everything that can happen to a cluster. */
export const COVERAGE_STEP_EVENTS: readonly (readonly TraceEvent[])[] = [
  ...collectStepEvents(MANUAL_ACTIONS, 200),
  ...collectStepEvents(WIPED_DISK, 200),
  ...collectStepEvents(SHORTENED_REQUESTS, 20),
  ...collectStepEvents(FAILING_CODE, 1),
  ...SEEDS.flatMap((seed) => {
    const { spec, faultySteps } = runSwarm(seed);
    return collectStepEvents(spec, faultySteps);
  }),
];
