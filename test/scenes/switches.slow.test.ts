import { describe, expect, it } from 'vitest';
import { DEFAULT_SWITCHES, SWITCH_NAMES, type SwitchName } from '#raft/switches.ts';
import { linearizabilityVerdict, loadScene, type SimulatedScene, simulateScene } from './support.ts';

type Name = readonly [id: string, variant: string | null];

/** Demonstrates a switch: two runs of one scene that differ in it, and the failure that occurs in only one of them. */
interface SwitchDemo {
  readonly on: Name;
  readonly off: Name;
  readonly untilMs: number;
  readonly fails: (scene: SimulatedScene) => boolean;
}

function leaderChanges(scene: SimulatedScene): number {
  return scene.facts('RoleChanged').filter(({ fact }) => fact.from === 'leader').length;
}

/** Returns the time in ms at which a leader committed up to this index. */
function committedMs(scene: SimulatedScene, index: number): number {
  const { atUs = Infinity } = scene.facts('CommitDecided').find(({ fact }) => fact.to >= index) ?? {};
  return atUs / 1000;
}

/** How many entries were sent to S2 more than once. */
function sentAgain(scene: SimulatedScene): number {
  const seen = new Set<number>();
  return scene.facts('MessageSent').filter(({ fact: { envelope } }) => {
    const { message, to } = envelope;
    if (to !== 2 || message.type !== 'AppendEntriesRequest' || message.entries.count === 0) return false;
    const again = seen.has(message.entries.first);
    seen.add(message.entries.first);
    return again;
  }).length;
}

function largestChunk(scene: SimulatedScene): number {
  const counts = scene.facts('MessageSent').map(({ fact: { envelope } }) => {
    return envelope.message.type === 'InstallSnapshotRequest' ? envelope.message.data.count : 0;
  });
  return Math.max(...counts);
}

/** Counts the sessions in S1's state machine at the end of the scene. */
function sessions(scene: SimulatedScene): number {
  const { state } = scene.timeline.worldAt(scene.timeline.steps).hosts[0] ?? {};
  return state?.kind === 'server' ? state.machine.sessions.size : 0;
}

const lastOutcome = (scene: SimulatedScene): string => scene.outcomes().at(-1) ?? '';
const changed = (scene: SimulatedScene): boolean =>
  scene.facts('ChangeAnswered').some(({ fact }) => fact.status === 'OK');
const batches: SwitchDemo = {
  on: ['pipelining', 'batch'],
  off: ['pipelining', 'one-at-a-time'],
  untilMs: 700,
  fails: (scene) => committedMs(scene, 6) > 300,
};

/** The demonstration of every switch. A new switch does not compile until it has one. */
const DEMOS: { readonly [S in SwitchName]: SwitchDemo } = {
  maxEntriesPerAppend: batches,
  noOpOnElection: {
    on: ['lagging-commit', 'no-op'],
    off: ['lagging-commit', 'crash'],
    untilMs: 469, // another command arrives after this
    fails: (scene) => committedMs(scene, 3) === Infinity,
  },
  conflictHint: {
    on: ['repairing-logs', 'three-fast'],
    off: ['repairing-logs', 'three'],
    untilMs: 1000,
    fails: (scene) => [2, 3, 4].some((follower) => scene.rejectionsOf(follower) > 2),
  },
  checkQuorum: {
    on: ['frozen-leader', 'check-quorum'],
    off: ['frozen-leader', null],
    untilMs: 2990,
    fails: (scene) => scene.leaders().length === 1,
  },
  preVote: {
    on: ['connected-majority', 'settled'],
    off: ['connected-majority', null],
    untilMs: 5990,
    fails: (scene) => leaderChanges(scene) > 0,
  },
  stickiness: {
    on: ['removed-server', 'stickiness'],
    off: ['removed-server', null],
    untilMs: 1000,
    fails: (scene) => leaderChanges(scene) > 0,
  },
  membership: {
    on: ['joint-consensus', null],
    off: ['joint-consensus', 'single'],
    untilMs: 1000,
    fails: (scene) => !changed(scene),
  },
  commitBeforeChange: {
    on: ['one-at-a-time', null],
    off: ['one-at-a-time', 'off'],
    untilMs: 2500,
    fails: (scene) => scene.violations().some((violation) => violation.startsWith('stateMachineSafety ')),
  },
  catchUpRounds: {
    on: ['figure-4-4', 'catch-up'],
    off: ['figure-4-4', null],
    untilMs: 1500,
    fails: (scene) => (scene.facts('OperationFinished')[0]?.atUs ?? Infinity) > 300_000,
  },
  parallelLeaderWrite: {
    on: ['disk-and-network', 'parallel'],
    off: ['disk-and-network', null],
    untilMs: 700,
    fails: (scene) => committedMs(scene, 1) > 390,
  },
  heartbeatsPassDisk: {
    on: ['slow-disk', 'heartbeats'],
    off: ['slow-disk', null],
    untilMs: 2000,
    fails: (scene) => leaderChanges(scene) > 0,
  },
  groupCommit: {
    on: ['disk-and-network', 'together'],
    off: ['disk-and-network', 'one-by-one'],
    untilMs: 600,
    fails: (scene) => committedMs(scene, 6) > 500,
  },
  pipelining: {
    on: ['pipelining', null],
    off: ['pipelining', 'one-at-a-time'],
    untilMs: 700,
    fails: (scene) => committedMs(scene, 6) > 300,
  },
  maxInFlight: {
    on: ['pipelining', 'lost'],
    off: ['pipelining', 'flood'],
    untilMs: 700,
    fails: (scene) => sentAgain(scene) > 3,
  },
  overlapVoteWrite: {
    on: ['disk-and-network', 'vote'],
    off: ['disk-and-network', null],
    untilMs: 700,
    fails: (scene) => (scene.facts('RoleChanged').find(({ fact }) => fact.to === 'leader')?.atUs ?? 0) > 120_000,
  },
  catchUpBeforeVote: {
    on: ['lost-disk', null],
    off: ['lost-disk', 'off'],
    untilMs: 1500,
    fails: (scene) => scene.violations().some((violation) => violation.startsWith('stateMachineSafety ')),
  },
  reads: {
    on: ['stale-read', 'read-index'],
    off: ['stale-read', null],
    untilMs: 2000,
    fails: (scene) => linearizabilityVerdict(scene) === 'violated',
  },
  clockDriftPercent: {
    on: ['fast-clocks', null],
    off: ['fast-clocks', 'off'],
    untilMs: 2000,
    fails: (scene) => linearizabilityVerdict(scene) === 'violated',
  },
  monotonicReads: {
    on: ['going-back', null],
    off: ['going-back', 'off'],
    untilMs: 1500,
    fails: (scene) => linearizabilityVerdict(scene) === 'violated',
  },
  snapshotEntries: {
    on: ['growing-log', null],
    off: ['growing-log', 'off'],
    untilMs: 1500,
    fails: (scene) => scene.at(1500).some((server) => (server.match(/1/g) ?? []).length > 8),
  },
  snapshotFactor: {
    on: ['growing-log', 'factor'],
    off: ['growing-log', null],
    untilMs: 800,
    fails: (scene) => scene.facts('SnapshotTaken').filter(({ server }) => server === 1).length > 2,
  },
  snapshotChunk: {
    on: ['growing-log', 'chunks'],
    off: ['growing-log', null],
    untilMs: 1500,
    fails: (scene) => largestChunk(scene) > 4,
  },
  leadershipTransfer: {
    on: ['transfer', null],
    off: ['transfer', 'off'],
    untilMs: 1500,
    fails: (scene) => scene.facts('OrderRefused').length > 0,
  },
  clientRetries: {
    on: ['run-once', null],
    off: ['run-once', 'no-retry'],
    untilMs: 1500,
    fails: (scene) => lastOutcome(scene).endsWith('unknown'),
  },
  sessions: {
    on: ['run-once', null],
    off: ['run-once', 'without-sessions'],
    untilMs: 1500,
    fails: (scene) => scene.facts('OperationFinished').at(-1)?.fact.operation.result?.ok !== true,
  },
  sessionLimit: {
    on: ['forgotten-session', null],
    off: ['forgotten-session', 'off'],
    untilMs: 640,
    fails: (scene) => sessions(scene) > 2,
  },
  sessionTimeoutMs: {
    on: ['forgotten-session', 'timeout'],
    off: ['forgotten-session', 'off'],
    untilMs: 700,
    fails: (scene) => sessions(scene) > 2,
  },
};

describe.each(SWITCH_NAMES)('%s', (name) => {
  const { on, off, untilMs, fails } = DEMOS[name];

  it('has different values in the two runs', async () => {
    const values = await Promise.all(
      [on, off].map(async ([id, variant]) => (await loadScene(id, variant)).raft?.[name]),
    );
    const [with_, without] = values.map((value) => value ?? DEFAULT_SWITCHES[name]);
    expect(with_).not.toEqual(without);
    // Neither run breaks a rule, so the failure is exactly what the switch prevents.
    const broken = await Promise.all(
      [on, off].map(async ([id, variant]) => (await loadScene(id, variant)).broken ?? []),
    );
    expect(broken).toEqual([[], []]);
  });

  it(`goes wrong in ${off.join(' ')}, and not in ${on.join(' ')}`, async () => {
    expect(fails(await simulateScene(...off, untilMs))).toBe(true);
    expect(fails(await simulateScene(...on, untilMs))).toBe(false);
  });
});
