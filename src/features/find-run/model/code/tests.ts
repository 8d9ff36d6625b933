import { omit } from '#base/omit.ts';
import { US_PER_MS } from '#base/time.ts';
import type { Program } from '#languages/code/model/listing.ts';
import { toServerProgram } from '#scenario/code.ts';
import { canonicalScenario } from '#scenario/format.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { burst, crash, heal, partition, restart, send, timeOut } from './actions.ts';
import { type Expectation, expectGoal, expectRecovery, needsCommands, type TestGoal } from './expectations.ts';
import { SNAPSHOT_TESTS } from './snapshot-tests.ts';
import { SWITCH_TESTS } from './switch-tests.ts';
import { type CodeTest, PATIENT_CLIENT, SERVERS } from './test-definition.ts';

const BASIC_TESTS = {
  /** The others are about to time out when they vote. */
  firstElection: { waitsForTimeout: true, timers: { scriptMs: { S1: [150], S2: [170], S3: [175] } } },

  steadyLeader: { calmMs: 3000 },

  splitVote: { waitsForTimeout: true, timers: { scriptMs: { S1: [150], S2: [150], S3: [150] } } },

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
    actions: Array.from({ length: 16 }, (_, index) => send(200 + 40 * index, `set x ${index + 1}`, 'S1')),
  },

  commandAtFollower: { servers: 5, actions: [send(130, 'set x 1', 'S2')] },

  leaderCrash: { actions: [send(100, 'set x 1', 'S1'), crash(200, 'S1'), send(600, 'set y 2', 'S2')] },

  /** Only S1 has x=1, so only S1 can win after S2's election has deposed it. Its old election timer has long expired. */
  deposedLeader: {
    actions: [crash(80, 'S3'), crash(80, 'S2'), send(100, 'set x 1', 'S1'), restart(740, 'S2'), timeOut(741, 'S2')],
  },

  /** S3 lacks x=1 and cannot win, but for a while its timeouts are shorter than S2's. */
  staleCandidate: {
    timers: { scriptMs: { S2: new Array<number>(20).fill(250), S3: new Array<number>(12).fill(160) } },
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
      send(700, 'get x', 'S1'),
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

  /** S1 crashes after S2 has acknowledged x=1, but before its own write ends. Then S1 and S3 are the majority. */
  slowLeaderDisk: {
    actions: [
      crash(100, 'S3'),
      { at: 100, do: 'setDisk', server: 'S1', writeMs: 200 },
      send(110, 'set x 1', 'S1'),
      crash(240, 'S1'),
      crash(240, 'S2'),
      { at: 240, do: 'setDisk', server: 'S1' },
      restart(250, 'S1'),
      restart(250, 'S3'),
    ],
  },

  /** Figure 8. S1 copies its entry of term 1 to S2, and S3 can still replace it. */
  olderTermEntry: {
    logs: [[1], [], [2]],
    actions: [
      crash(5, 'S3'),
      crash(500, 'S1'),
      restart(530, 'S3'),
      timeOut(531, 'S3'),
      timeOut(532, 'S3'),
      send(700, 'set x 1', 'S2'),
    ],
  },

  /** S3's log is by far the longest, but lacks the committed x=1. */
  longOldLog: {
    logs: [[], [], new Array<number>(12).fill(1)],
    actions: [
      crash(5, 'S3'),
      send(100, 'set x 1', 'S1'),
      crash(350, 'S1'),
      restart(380, 'S3'),
      timeOut(381, 'S3'),
      timeOut(382, 'S3'),
      send(900, 'set y 2', 'S2'),
    ],
  },

  /** S3 has x=1, but lacks the committed y=2 of the same term. */
  shorterLog: {
    actions: [
      send(60, 'set x 1', 'S1'),
      crash(180, 'S3'),
      send(180, 'set y 2', 'S1'),
      crash(350, 'S1'),
      restart(380, 'S3'),
      timeOut(381, 'S3'),
    ],
  },

  /** S1's entry of term 1 must replace S3's, although that is of a newer term. */
  newerConflict: { logs: [[1], [], [2]], actions: [send(100, 'set x 1', 'S1')] },

  savedLogs: {
    logs: [
      [1, 2],
      [1, 2],
      [1, 2],
    ],
    actions: [send(100, 'set x 1', 'S1')],
  },

  /** S3 has missed more than fits into one request, so `leaderCommit` is ahead of what it receives. */
  smallBatches: {
    raft: { maxEntriesPerAppend: 2 },
    actions: [crash(80, 'S3'), ...burst(100, ['a', 'b', 'c', 'd', 'e'], 'S1'), restart(400, 'S3')],
  },

  /** S2 votes for S1, restarts, and is asked by S3 in the same term. */
  voteAfterRestart: {
    actions: [
      partition(5, ['S1', 'S2'], ['S3']),
      crash(60, 'S2'),
      partition(60, ['S1'], ['S2', 'S3']),
      restart(70, 'S2'),
      timeOut(80, 'S3'),
      heal(150),
    ],
  },

  /** The same, but S2's vote is still in flight, so no entry that S1 appends as leader can make S2 refuse S3. */
  slowVoteAndRestart: {
    network: { links: [{ from: 'S2', to: 'S1', scriptMs: [60] }] },
    actions: [
      partition(5, ['S1', 'S2'], ['S3']),
      crash(60, 'S2'),
      { at: 60, do: 'cut', from: 'S1', to: 'S2' },
      { at: 60, do: 'heal', from: 'S2', to: 'S3', both: true },
      restart(70, 'S2'),
      timeOut(80, 'S3'),
      heal(150),
    ],
  },

  /** S1 still leads term 1 when it reaches S3, which follows S2. Later it hears from S2 itself. */
  leaderReturns: {
    actions: [
      partition(80, ['S1'], ['S2', 'S3']),
      timeOut(120, 'S2'),
      { at: 200, do: 'heal', from: 'S1', to: 'S3' },
      { at: 300, do: 'heal', from: 'S2', to: 'S1' },
      heal(400),
    ],
  },

  /** S1's request of term 1 reaches S2 after that of term 2. The last action only makes the test wait for it. */
  lateVoteRequest: {
    network: { links: [{ from: 'S1', to: 'S2', scriptMs: [80] }] },
    actions: [crash(5, 'S3'), timeOut(30, 'S1'), heal(120)],
  },

  /** S2's vote of term 1 reaches S1 in term 2, which S3 has won. */
  lateVote: {
    network: { links: [{ from: 'S2', to: 'S1', scriptMs: [90] }] },
    actions: [
      { at: 5, do: 'cut', from: 'S1', to: 'S3', both: true },
      { at: 30, do: 'cut', from: 'S1', to: 'S2' },
      timeOut(30, 'S3'),
      timeOut(60, 'S3'),
      timeOut(60, 'S1'),
      heal(160),
    ],
  },

  /** S1 reaches only S2, whose messages arrive twice. S3 wins with the others. */
  duplicateVotes: {
    servers: 5,
    network: { links: [{ from: 'S2', to: 'S1', duplicatePercent: 100 }] },
    actions: [partition(5, ['S1', 'S2'], ['S3', 'S4', 'S5']), timeOut(10, 'S3'), heal(120)],
  },

  /** One of them wins, and the other must give way. */
  twoCandidates: { actions: [timeOut(10, 'S3')] },

  /** Each candidate gets half of the votes. */
  evenSplit: {
    servers: 4,
    actions: [partition(5, ['S1', 'S2'], ['S3', 'S4']), timeOut(10, 'S3'), heal(100), send(500, 'set x 1', 'S1')],
  },

  /** S1's first two AppendEntries reach S2 long after the later ones. */
  lateRequests: {
    network: { latencyMs: 2, links: [{ from: 'S1', to: 'S2', scriptMs: [2, 350, 300] }] },
    actions: [send(40, 'set x 1', 'S1'), send(130, 'set y 2', 'S1')],
  },

  /** S3's first rejection arrives long after its log has been repaired. */
  lateRejection: {
    logs: [[1], [1], []],
    network: { latencyMs: 2, links: [{ from: 'S3', to: 'S1', scriptMs: [2, 300] }] },
    actions: [send(100, 'set x 1', 'S1')],
  },
} satisfies Record<string, CodeTest>;

/** Many otherwise correct programs fail this, so it comes last. */
const LAST_TESTS = {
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

/** Only for exercises. Each shows, in an unfinished Raft, a fault that the whole judge finds by other means. */
const EXERCISE_TESTS = {
  /** S1's last index differs from its last term. The program need not read its disk yet. */
  candidateWithLog: { logs: [[1, 1, 1], [], []], hasLogsInMemory: true },

  /** S1 gets S2's vote in term 1, and S3's in term 2, which S4 wins. */
  secondElection: {
    servers: 5,
    actions: [
      partition(5, ['S1', 'S2'], ['S3'], ['S4'], ['S5']),
      timeOut(10, 'S4'),
      partition(60, ['S1', 'S3'], ['S2', 'S4', 'S5']),
      timeOut(70, 'S1'),
      timeOut(70, 'S4'),
      heal(130),
    ],
  },

  /** S2's vote request is lost, and only its rejection deposes S1. Then nobody but S1 can start an election in time. */
  onlyOldLeaderTimesOut: {
    timers: { scriptMs: { S2: new Array<number>(20).fill(20_000) } },
    actions: [
      crash(5, 'S3'),
      { at: 500, do: 'cut', from: 'S2', to: 'S1' },
      timeOut(510, 'S2'),
      { at: 540, do: 'heal', from: 'S2', to: 'S1' },
      heal(700),
    ],
  },

  /** S2 is asked for its vote in a term that it has already saved, so no other write holds its reply back. */
  voteInKnownTerm: {
    disks: { writeMs: 5 },
    network: { links: [{ from: 'S1', to: 'S2', scriptMs: [80] }] },
    actions: [heal(150)],
  },

  /** S3's old entries reach further than the one that a request brings, and so does `leaderCommit`. */
  longerFollowerLog: {
    logs: [[], [], [1, 1]],
    raft: { maxEntriesPerAppend: 1 },
    actions: [crash(5, 'S3'), ...burst(100, ['x', 'y'], 'S1'), restart(400, 'S3'), crash(500, 'S3')],
  },

  /** S3 rejects three requests before S1 hears of the first, although S1 need back up by only one entry. */
  repeatedRejection: {
    logs: [[1], [1], []],
    network: { latencyMs: 2, links: [{ from: 'S3', to: 'S1', scriptMs: [2, 130, 82, 34] }] },
    actions: [send(250, 'set x 1', 'S1')],
  },

  /** Late rejections make S1 back up too far, so its next request ends before S3's conflicting entry. */
  shortRequest: {
    logs: [
      [1, 1, 1, 1, 1, 2],
      [1, 1, 1, 1, 1, 2],
      [1, 1, 1, 1, 1, 1],
    ],
    raft: { maxEntriesPerAppend: 1 },
    timers: { scriptMs: { S3: new Array<number>(12).fill(1000) } },
    actions: [
      crash(5, 'S3'),
      send(100, 'set x 1', 'S1'),
      { at: 200, do: 'setLink', from: 'S3', to: 'S1', latencyMs: 150 },
      restart(200, 'S3'),
      { at: 340, do: 'cut', from: 'S1', to: 'S3' },
      { at: 360, do: 'setLink', from: 'S3', to: 'S1', latencyMs: 10 },
      heal(520),
    ],
  },
} satisfies Record<string, CodeTest>;

const TESTS = { ...BASIC_TESTS, ...SNAPSHOT_TESTS, ...SWITCH_TESTS, ...LAST_TESTS, ...EXERCISE_TESTS };

export type CodeTestName = keyof typeof TESTS;

/** Whether the last step of an exercise includes a test of the whole judge. */
export function isPartOfExercises(name: CodeTestName): boolean {
  const test: CodeTest = TESTS[name];
  return test.servers !== 1 && test.isBeyondExercises !== true;
}

const GIVEN_NAMES = ['currentTerm', 'votedFor', 'log', 'snapshot', 'commitIndex', 'lastApplied'];

/** Lists the tests that suit a program, including those that only an exercise asks for. */
export function listSuitableTests(subject: Pick<Scenario, 'code' | 'raft'>): readonly CodeTestName[] {
  const { hasSnapshots, listing } = toServerProgram(subject).code as Program;
  // A given disk would not fit what else a program saves, such as the term of its last entry.
  const canStartFromLogs = listing.persistentNames.every((name) => GIVEN_NAMES.includes(name));

  return (Object.keys(TESTS) as CodeTestName[]).filter((name) => {
    const { needsSwitch, logs }: CodeTest = TESTS[name];
    if (name in SNAPSHOT_TESTS) return hasSnapshots;
    if (needsSwitch !== undefined && subject.raft?.[needsSwitch] !== true) return false;
    return canStartFromLogs || logs === undefined;
  });
}

/** Lists the tests of the whole judge. */
export function listCodeTests(subject: Pick<Scenario, 'code' | 'raft'>): readonly CodeTestName[] {
  return listSuitableTests(subject).filter((name) => !(name in EXERCISE_TESTS));
}

/** Longer than an election timeout. */
const USUAL_CALM_MS = 400;
const CLIENT_RETRIES = 1000;

/** Unless a test says otherwise, it has three servers. */
export function createTestRun(
  name: CodeTestName,
  { code, raft }: Required<Pick<Scenario, 'code' | 'raft'>>,
  goal: TestGoal = 'allDone',
): { scenario: Scenario; expectation: Expectation } {
  const definition: CodeTest = TESTS[name];
  const {
    calmMs = USUAL_CALM_MS,
    awaitedWrite,
    waitsForTimeout,
    logs,
    hasLogsInMemory,
    actions = [],
    ...test
  } = omit(definition, 'needsSwitch', 'isBeyondExercises');

  // A given state overrides `start()`, so the servers restart in order to read it as the program does.
  const restarted = hasLogsInMemory === true ? [] : (logs ?? []);
  const opening = restarted.flatMap((_, index) => [crash(0, `S${index + 1}`), restart(0, `S${index + 1}`)]);
  if (waitsForTimeout !== true) opening.push(timeOut(10, 'S1'));

  const needed = needsCommands(goal) ? actions : actions.filter((action) => action.do !== 'submit');
  const scenario = canonicalScenario({
    raftlight: 1,
    servers: logs === undefined ? 3 : toGivenServers(logs),
    ...test,
    raft: { ...raft, clientRetries: CLIENT_RETRIES, ...test.raft },
    actions: [...opening, ...needed].sort((a, b) => a.at - b.at),
    code,
  });

  const expectation =
    awaitedWrite === undefined
      ? expectGoal(goal, scenarioToSpec(omit(scenario, 'code')), calmMs)
      : expectRecovery(awaitedWrite.fromMs * US_PER_MS, awaitedWrite.key);
  return { scenario, expectation };
}

/** An entry's command follows from its term and index: the second entry of term 1 is a=2. */
function toGivenServers(logs: readonly (readonly number[])[]): Scenario['servers'] {
  const currentTerm = Math.max(...logs.flat());

  return logs.map((terms, position) => {
    const log = terms.map((term, offset) => ({ term, command: `set ${'abcdefgh'.charAt(term - 1)} ${offset + 1}` }));
    return { id: `S${position + 1}`, state: { currentTerm, log } };
  });
}
