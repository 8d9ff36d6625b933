import { at } from '#base/assert.ts';
import { type ClusterPlacedAction, type ClusterSpec, isClientOrder } from '#engine/cluster/types.ts';
import { runSwarm } from '#engine/safety/swarm/swarm.ts';
import { replayInputs } from '#languages/code/model/paths/replay.ts';
import { DEFAULT_SWITCHES, type Switches } from '#raft/switches.ts';
import { Timeline } from '#timeline/timeline.ts';

export const EDITABLE_FLAGS = ['noOpOnElection', 'conflictHint', 'preVote', 'checkQuorum'];

/** The swarm also orders transfers, and reads that bypass the log. Neither is part of basic Raft. */
function isBasic({ action }: ClusterPlacedAction) {
  return action.do !== 'tell' || (isClientOrder(action.order) && action.order.read === undefined);
}

/** The low bits of the seed choose the listed switches, and all others are off. */
function sampleSpec(seed: number): ClusterSpec {
  const switches = Object.fromEntries(EDITABLE_FLAGS.map((name, bit) => [name, ((seed >> bit) & 1) === 1]));
  const { spec } = runSwarm(seed, ({ serverFlags: _, ...sampled }) => ({
    ...sampled,
    configuration: Array.from({ length: sampled.servers }, (_, index) => index + 1),
    raft: { ...DEFAULT_SWITCHES, maxEntriesPerAppend: sampled.raft.maxEntriesPerAppend, ...switches },
  }));
  return { ...spec, actions: spec.actions.filter(isBasic) };
}

const specs: ClusterSpec[] = [];

export function getRandomSpec(seed: number) {
  specs[seed] ??= sampleSpec(seed);
  return specs[seed];
}

/** A run with random faults and commands. */
export function createRandomRun(seed: number, changes: Partial<ClusterSpec> = {}, switches: Partial<Switches> = {}) {
  const spec = getRandomSpec(seed);
  const timeline = Timeline.of({ ...spec, ...changes, raft: { ...spec.raft, ...switches } });
  timeline.extendTo({ steps: 1000 });
  return timeline;
}

/** Frequent snapshots, a short pipeline, or both. */
export function sampleExtensions(seed: number): Partial<Switches> {
  const snapshots = { snapshotEntries: 1 + (seed % 3) };
  const pipelining = { pipelining: true, maxInFlight: 1 + (seed % 7) };
  if (seed % 5 === 0) return pipelining;
  return seed % 5 === 1 ? { ...snapshots, ...pipelining } : snapshots;
}

const READ_MODES = ['readIndex', 'lease', 'local'] as const;

/** A random run in which every command is followed by reads at several servers. The seed chooses the kind of read. */
export function createRunWithReads(seed: number, changes: Partial<ClusterSpec> = {}, switches: Partial<Switches> = {}) {
  const { actions, servers } = getRandomSpec(seed);
  const withReads = actions.flatMap((placed, position): ClusterPlacedAction[] => {
    const { action } = placed;
    if (action.do !== 'tell' || !isClientOrder(action.order)) return [placed];

    const operation = { kind: 'get', key: 'key' in action.order.operation ? action.order.operation.key : 'x' } as const;
    const read = position % 4 === 0 ? READ_MODES[position % 3] : undefined;
    const orders = [1, 2].map((offset) => ({ operation, read, server: 1 + ((position + offset) % servers) }));
    return [placed, ...orders.map((order) => ({ ...placed, action: { ...action, order } }))];
  });

  const reads = { reads: at(READ_MODES, seed % 3), monotonicReads: seed % 2 === 0, clockDriftPercent: 10 };
  return createRandomRun(seed, { actions: withReads, ...changes }, { ...reads, ...switches });
}

export function listInputs(timeline: Timeline) {
  return [...replayInputs(timeline, 1, timeline.steps)].flatMap(([, inputs]) => inputs);
}
