import { toServerProgram } from '#scenario/code.ts';
import { canonicalScenario } from '#scenario/format.ts';
import type { Scenario, ScheduledActionJson } from '#scenario/types.ts';
import type { CodeSubject } from './subject.ts';

/**
 * The ordinary tests of edited code. Each is a scenario, and all expect the same after its last action: a leader that
 * stays, every command answered, and every write applied on all running servers (see `run-test.ts`).
 *
 * A correct program may elect another server than a test intends, or elect it later. So a majority is up and connected
 * at the end, the client retries, and each write has its own key.
 */
interface CodeTest extends Pick<Partial<Scenario>, 'servers' | 'raft' | 'network' | 'disks' | 'timers' | 'actions'> {
  /** For how long the leader must stay, if not for the usual time. */
  readonly calmMs?: number;
}

type Action = ScheduledActionJson;

const SERVERS = ['S1', 'S2', 'S3'];

const send = (at: number, command: string, server: string): Action => ({
  at,
  do: 'submit',
  client: 'C1',
  command,
  server,
});
const crash = (at: number, server: string): Action => ({ at, do: 'crash', server });
const restart = (at: number, server: string): Action => ({ at, do: 'restart', server });
const timeOut = (at: number, server: string): Action => ({ at, do: 'fireTimer', server, timer: 'election' });
const partition = (at: number, ...groups: string[][]): Action => ({ at, do: 'partition', groups });
const takeSnapshot = (at: number, server: string): Action => ({ at, do: 'snapshot', server });
const heal = (at: number): Action => ({ at, do: 'healAll' });

/** One write for each key, 2 ms apart. */
function burst(at: number, keys: readonly string[], server: string): Action[] {
  return keys.map((key, index) => send(at + 2 * index, `set ${key} ${index + 1}`, server));
}

/** A retry after a timeout would add an entry, and so hide a server that always lags one entry behind. */
const PATIENT_CLIENT = { clientTimeoutMs: 60_000 };

const BASIC_TESTS = {
  /** The others are about to time out when they vote. */
  firstElection: { timers: { scriptMs: { S1: [150], S2: [170], S3: [175] } } },

  steadyLeader: { calmMs: 3000 },

  splitVote: { timers: { scriptMs: { S1: [150], S2: [150], S3: [150] } } },

  /** The command arrives just after a heartbeat. */
  oneCommand: { raft: PATIENT_CLIENT, actions: [send(130, 'set x 1', 'S1')] },

  manyCommands: {
    servers: 5,
    raft: PATIENT_CLIENT,
    actions: [...burst(130, ['a', 'b', 'c', 'd'], 'S1'), send(140, 'get b', 'S1')],
  },

  /** A round trip takes longer than a heartbeat, so every reply is to an earlier request than the latest. */
  slowNetwork: {
    network: { latencyMs: 35 },
    actions: [{ ...send(200, 'set x 1', 'S1'), every: 40, until: 800 }],
  },

  commandAtFollower: { servers: 5, actions: [send(130, 'set x 1', 'S2')] },

  leaderCrash: { actions: [send(100, 'set x 1', 'S1'), crash(200, 'S1'), send(600, 'set y 2', 'S2')] },

  /** Only S1 has x=1, so only S1 can win after S2's election has deposed it. */
  deposedLeader: {
    actions: [crash(80, 'S3'), crash(80, 'S2'), send(100, 'set x 1', 'S1'), restart(140, 'S2'), timeOut(141, 'S2')],
  },

  /** S3 lacks x=1 and cannot win, but for a while its timeouts are shorter than S2's. */
  staleCandidate: {
    timers: { scriptMs: { S1: [10], S2: new Array<number>(20).fill(250), S3: new Array<number>(12).fill(160) } },
    actions: [partition(80, ['S1', 'S2'], ['S3']), send(100, 'set x 1', 'S1'), crash(200, 'S1'), heal(200)],
  },

  /** S2 becomes leader without knowing where S3's log ends. */
  catchUp: {
    actions: [
      crash(80, 'S3'),
      ...burst(100, ['a', 'b', 'c', 'd', 'e', 'f'], 'S1'),
      crash(300, 'S1'),
      restart(300, 'S3'),
      timeOut(310, 'S2'),
      send(400, 'set x 7', 'S2'),
    ],
  },

  logRepair: {
    actions: [
      partition(80, ['S1'], ['S2', 'S3']),
      send(100, 'set x 1', 'S1'),
      timeOut(120, 'S2'),
      send(200, 'set y 2', 'S2'),
      heal(300),
      send(500, 'get x', 'S2'),
    ],
  },

  /** S1's first vote requests are lost, and later its first entries. */
  lostMessages: {
    actions: [
      partition(5, ['S1'], ['S2', 'S3']),
      heal(30),
      partition(200, ['S1'], ['S2', 'S3']),
      send(200, 'set x 1', 'S1'),
      heal(230),
    ],
  },

  unreliableNetwork: {
    servers: 5,
    network: { latencyMs: [2, 40], lossPercent: 10, duplicatePercent: 20 },
    actions: [
      crash(5, 'S5'),
      ...burst(200, ['a', 'b', 'c'], 'S1'),
      crash(500, 'S1'),
      restart(500, 'S5'),
      send(900, 'set x 4', 'S2'),
    ],
  },

  restarts: {
    actions: [
      send(100, 'set x 1', 'S1'),
      ...SERVERS.map((server) => crash(250, server)),
      ...SERVERS.map((server) => restart(260, server)),
      send(600, 'set y 2', 'S2'),
    ],
  },

  /** S3 learns of term 3 only from a heartbeat. After its restart, the leader of term 2 tries to overwrite x=1. */
  oldLeaderAfterRestart: {
    servers: 5,
    network: { latencyMs: 1 },
    actions: [
      partition(20, ['S1', 'S3'], ['S2', 'S4', 'S5']),
      send(20, 'set x 1', 'S1'),
      timeOut(30, 'S2'),
      partition(35, ['S1', 'S4', 'S5'], ['S2'], ['S3']),
      send(35, 'set y 2', 'S2'),
      crash(40, 'S1'),
      restart(45, 'S1'),
      timeOut(60, 'S1'),
      timeOut(70, 'S1'),
      partition(80, ['S1', 'S3', 'S4', 'S5'], ['S2']),
      crash(140, 'S3'),
      partition(140, ['S1', 'S4', 'S5'], ['S2', 'S3']),
      restart(145, 'S3'),
      heal(200),
      send(300, 'set z 3', 'S1'),
    ],
  },

  /** S2 crashes while it writes x=1. */
  slowDisk: {
    disks: { servers: { S2: 40 } },
    actions: [
      crash(80, 'S3'),
      send(130, 'set x 1', 'S1'),
      crash(185, 'S2'),
      crash(200, 'S1'),
      restart(210, 'S2'),
      restart(210, 'S3'),
      send(600, 'set y 2', 'S3'),
    ],
  },

  /**
   * A single server needs no replies, so it can get ahead of its disk. It crashes twice with a write pending: first of
   * its term, and then of an entry.
   */
  singleServer: {
    servers: 1,
    disks: { writeMs: 50 },
    actions: [
      timeOut(20, 'S1'),
      crash(80, 'S1'),
      restart(90, 'S1'),
      ...burst(500, ['x', 'y'], 'S1'),
      crash(590, 'S1'),
      restart(600, 'S1'),
      send(1000, 'set z 3', 'S1'),
    ],
  },
} satisfies Record<string, CodeTest>;

/** Only for code that has lines for snapshots. */
const SNAPSHOT_TESTS = {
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

const TESTS = { ...BASIC_TESTS, ...SNAPSHOT_TESTS };

export type CodeTestName = keyof typeof TESTS;

export function listCodeTests(subject: Pick<Scenario, 'code' | 'raft'>): readonly CodeTestName[] {
  const hasSnapshots = toServerProgram(subject).code?.hasSnapshots === true;
  return Object.keys(hasSnapshots ? TESTS : BASIC_TESTS) as CodeTestName[];
}

/** Longer than an election timeout. */
const USUAL_CALM_MS = 400;
const CLIENT_RETRIES = 1000;

/** Unless a test says otherwise, it has three servers, and S1 times out first. */
export function createTestRun(name: CodeTestName, { code, raft }: CodeSubject): { scenario: Scenario; calmMs: number } {
  const { calmMs = USUAL_CALM_MS, ...test }: CodeTest = TESTS[name];
  const scenario = canonicalScenario({
    raftlight: 1,
    servers: 3,
    timers: { scriptMs: { S1: [10] } },
    ...test,
    raft: { ...raft, clientRetries: CLIENT_RETRIES, ...test.raft },
    code,
  });
  return { scenario, calmMs };
}
