import { burst, crash, heal, partition, restart, send, takeSnapshot, timeOut } from './actions.ts';
import { type CodeTest, PATIENT_CLIENT, SERVERS } from './test-definition.ts';

/** Only for code that has lines for snapshots. */
export const SNAPSHOT_TESTS = {
  /** The next request starts right at the snapshots' edge. */
  takeSnapshots: {
    actions: [
      ...burst(100, ['a', 'b'], 'S1'),
      ...SERVERS.map((server) => takeSnapshot(300, server)),
      send(350, 'set x 3', 'S1'),
    ],
  },

  /** S1 needs S3 for a majority, and has discarded what S3 lacks. */
  installSnapshot: {
    actions: [
      crash(80, 'S3'),
      ...burst(100, ['a', 'b', 'c'], 'S1'),
      takeSnapshot(250, 'S1'),
      restart(300, 'S3'),
      crash(300, 'S2'),
      send(450, 'set x 4', 'S1'),
      send(600, 'get a', 'S1'),
    ],
  },

  /** A copy of S1's snapshot reaches S3 after it has applied later entries. */
  lateSnapshot: {
    actions: [
      crash(80, 'S3'),
      send(100, 'set x 1', 'S1'),
      takeSnapshot(250, 'S1'),
      { at: 250, do: 'setLink', from: 'S1', to: 'S3', latencyMs: 450 },
      { at: 350, do: 'setLink', from: 'S1', to: 'S3', latencyMs: 10 },
      restart(350, 'S3'),
      send(450, 'set y 2', 'S1'),
    ],
  },

  /** S1's uncommitted entries reach beyond S2's snapshot. */
  snapshotOverConflict: {
    actions: [
      partition(80, ['S1'], ['S2', 'S3']),
      ...burst(100, ['a', 'b', 'c', 'd'], 'S1'),
      timeOut(120, 'S2'),
      send(200, 'set x 5', 'S2'),
      takeSnapshot(300, 'S2'),
      heal(350),
      send(600, 'set y 6', 'S2'),
    ],
  },

  /** S3 lacks a committed entry, and asks S2, whose log is empty. */
  electionAfterSnapshot: {
    actions: [
      send(100, 'set x 1', 'S1'),
      crash(200, 'S3'),
      send(210, 'set y 2', 'S1'),
      takeSnapshot(400, 'S2'),
      crash(420, 'S1'),
      restart(420, 'S3'),
      timeOut(430, 'S3'),
      send(900, 'set z 3', 'S2'),
    ],
  },

  /** S1 and S2 restart from their own snapshots, and S3 from one that it has installed. */
  restartFromSnapshot: {
    actions: [
      crash(80, 'S3'),
      ...burst(100, ['a', 'b'], 'S1'),
      takeSnapshot(280, 'S1'),
      takeSnapshot(280, 'S2'),
      restart(300, 'S3'),
      ...SERVERS.map((server) => crash(450, server)),
      ...SERVERS.map((server) => restart(460, server)),
      send(800, 'set x 3', 'S2'),
      send(1000, 'get a', 'S2'),
    ],
  },

  /** The snapshot is on disk, but the shortened log is not. The addition is answered long before, so it is not retried. */
  crashWhileCompacting: {
    servers: 1,
    raft: PATIENT_CLIENT,
    disks: { servers: { S1: 20 } },
    actions: [
      send(100, 'add x 1', 'S1'),
      takeSnapshot(2000, 'S1'),
      crash(2030, 'S1'),
      restart(2040, 'S1'),
      send(2500, 'get x', 'S1'),
    ],
  },

  /** S3's replies are lost, so S1 keeps sending it entries that its own snapshot already covers. */
  entriesBeforeSnapshot: {
    isBeyondExercises: true,
    actions: [
      { at: 90, do: 'cut', from: 'S3', to: 'S1' },
      ...burst(100, ['a', 'b', 'c'], 'S1'),
      takeSnapshot(300, 'S3'),
      heal(400),
      send(450, 'set x 4', 'S1'),
    ],
  },

  /** S3 installs a snapshot, stores x=3 after it, and restarts. S2 lacks x=3, and asks for its vote. */
  restartAfterInstall: {
    isBeyondExercises: true,
    actions: [
      crash(80, 'S3'),
      ...burst(100, ['a', 'b'], 'S1'),
      takeSnapshot(250, 'S1'),
      restart(300, 'S3'),
      crash(300, 'S2'),
      send(400, 'set x 3', 'S1'),
      crash(550, 'S1'),
      crash(550, 'S3'),
      restart(560, 'S2'),
      restart(560, 'S3'),
      timeOut(570, 'S2'),
      send(900, 'set y 4', 'S3'),
    ],
  },

  /** S1 still leads term 1 when it sends its snapshot to S3, which leads term 2. */
  oldLeaderSnapshot: {
    isBeyondExercises: true,
    actions: [
      { at: 90, do: 'cut', from: 'S3', to: 'S1' },
      send(100, 'set x 1', 'S1'),
      partition(240, ['S1'], ['S2', 'S3']),
      takeSnapshot(240, 'S1'),
      timeOut(250, 'S3'),
      { at: 330, do: 'heal', from: 'S1', to: 'S3', both: true },
      heal(450),
    ],
  },

  /** Late and duplicated snapshots and entries overtake each other. */
  unreliableSnapshots: {
    raft: { snapshotEntries: 2, snapshotFactor: 0 },
    network: { latencyMs: [2, 60], lossPercent: 10, duplicatePercent: 30 },
    actions: [
      crash(5, 'S3'),
      ...burst(200, ['a', 'b', 'c'], 'S1'),
      restart(500, 'S3'),
      ...['d', 'e', 'f', 'g', 'h', 'i'].map((key, index) => send(500 + 40 * index, `set ${key} 1`, 'S1')),
    ],
  },
} satisfies Record<string, CodeTest>;
