import { crash, heal, partition, restart, send, timeOut } from './actions.ts';
import { type CodeTest, SERVERS } from './test-definition.ts';

/** These tests time single messages. */
const FIXED_LATENCY = { latencyMs: 5 };

function repeat(count: number, value: number): number[] {
  return new Array<number>(count).fill(value);
}

/**
 * Tests of the rules that a switch adds. Basic Raft is correct under every switch, so all faults are repaired in the end:
 * code that lacks the mechanism, or in which it has no effect, is slower and never stuck.
 */
export const SWITCH_TESTS = {
  /** After a restart, only an entry of the new term commits x=1 again. Without a no-op, that is y=2. */
  commitWithoutCommand: {
    needsSwitch: 'noOpOnElection',
    awaitedWrite: { key: 'x', fromMs: 270 },
    actions: [
      send(100, 'set x 1', 'S1'),
      ...SERVERS.map((server) => crash(250, server)),
      restart(260, 'S1'),
      restart(260, 'S2'),
      timeOut(270, 'S2'),
      send(900, 'set y 2', 'S2'),
    ],
  },

  /** S3 lacks twelve entries. With small batches, backing up too far costs as much as backing up slowly. */
  longGap: {
    needsSwitch: 'conflictHint',
    logs: [repeat(44, 1), repeat(44, 1), repeat(32, 1)],
    raft: { maxEntriesPerAppend: 4 },
    network: FIXED_LATENCY,
    actions: [send(50, 'set x 1', 'S1')],
  },

  /** S2 has more entries of term 1 than S1, and S3 has entries of term 2, of which S1 has none. */
  longConflict: {
    needsSwitch: 'conflictHint',
    logs: [[...repeat(24, 1), ...repeat(8, 3)], repeat(32, 1), [...repeat(24, 1), ...repeat(8, 2)]],
    raft: { maxEntriesPerAppend: 4 },
    network: FIXED_LATENCY,
    actions: [send(50, 'set x 1', 'S1')],
  },

  /** S3 does not hear the leader, and keeps asking two servers that must refuse and stay as they are. */
  disruptiveServer: {
    needsSwitch: 'preVote',
    actions: [{ at: 100, do: 'cut', from: 'S1', to: 'S3' }, heal(600)],
  },

  /** S4 and S5 grant each other pre-votes, which arrive twice. Neither may raise its term. */
  minorityReturns: {
    needsSwitch: 'preVote',
    servers: 5,
    network: {
      links: [
        { from: 'S4', to: 'S5', duplicatePercent: 100 },
        { from: 'S5', to: 'S4', duplicatePercent: 100 },
      ],
    },
    actions: [partition(100, ['S1', 'S2', 'S3'], ['S4', 'S5']), heal(700)],
  },

  /**
   * S2 votes for S1, times out, and then follows S1. Only after that does it get S3's vote request of the same term, and
   * the pre-vote that S3 has granted it.
   */
  preCandidateKeepsVote: {
    needsSwitch: 'preVote',
    network: { ...FIXED_LATENCY, links: [{ from: 'S3', to: 'S2', scriptMs: [5, ...repeat(5, 110)] }] },
    timers: { scriptMs: { S3: repeat(4, 300) } },
    actions: [{ at: 5, do: 'cut', from: 'S1', to: 'S3', both: true }, timeOut(10, 'S3'), timeOut(70, 'S2'), heal(200)],
  },

  /** Only S1 has x=1, so only S1 can win. It is two terms behind S3, and learns that from a refused pre-vote. */
  termsApart: {
    needsSwitch: 'preVote',
    network: FIXED_LATENCY,
    actions: [
      partition(80, ['S1'], ['S2', 'S3']),
      send(80, 'set x 1', 'S1'),
      timeOut(240, 'S2'),
      crash(300, 'S2'),
      restart(310, 'S2'),
      timeOut(320, 'S3'),
      ...SERVERS.map((server) => crash(380, server)),
      restart(390, 'S1'),
      restart(390, 'S3'),
      heal(390),
    ],
  },

  /** S2's pre-vote for term 1 reaches S3 when it asks about term 2. */
  latePreVote: {
    needsSwitch: 'preVote',
    network: { ...FIXED_LATENCY, links: [{ from: 'S2', to: 'S3', scriptMs: [150] }] },
    actions: [
      { at: 5, do: 'cut', from: 'S3', to: 'S1' },
      timeOut(10, 'S3'),
      { at: 140, do: 'cut', from: 'S3', to: 'S2' },
      { at: 140, do: 'cut', from: 'S1', to: 'S3' },
      timeOut(150, 'S3'),
      heal(200),
    ],
  },

  /** S5 hears nobody, and keeps asking. The pre-votes that it is granted must not delay the others' timeouts. */
  deafPreCandidate: {
    needsSwitch: 'preVote',
    servers: 5,
    timers: { scriptMs: { S2: repeat(40, 240), S3: repeat(40, 270), S4: repeat(40, 300) } },
    actions: [
      ...['S1', 'S2', 'S3', 'S4'].map((from) => ({ at: 80, do: 'cut', from, to: 'S5' }) as const),
      crash(200, 'S1'),
      send(550, 'set x 1', 'S2'),
      heal(700),
    ],
  },

  /** S1's first requests are lost, long before any other server times out. */
  lostPreVotes: {
    needsSwitch: 'preVote',
    timers: { scriptMs: { S1: [300, 200], S2: [300], S3: [300] } },
    actions: [partition(5, ['S1'], ['S2', 'S3']), heal(30)],
  },

  /** S1's heartbeats keep the others from timing out, but no reply reaches it. */
  deafLeader: {
    needsSwitch: 'checkQuorum',
    actions: [
      { at: 100, do: 'cut', from: 'S2', to: 'S1' },
      { at: 100, do: 'cut', from: 'S3', to: 'S1' },
      send(110, 'set x 1', 'S1'),
      heal(1200),
    ],
  },
} satisfies Record<string, CodeTest>;
