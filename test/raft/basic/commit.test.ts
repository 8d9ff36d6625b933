import { describe, expect, test } from 'vitest';
import type { Leader } from '#raft/server.ts';
import {
  append,
  appendSuccess,
  type command,
  completeWrite,
  follower,
  heartbeat,
  leader,
  receive,
  set,
  stepWith,
  withoutNoOp,
} from '../support.ts';
import { manualCluster, TestCluster } from '../test-cluster.ts';

/** Three-entry logs of a leader in term 3. */
const LOGS = [
  [1, 1, 1],
  [1, 1, 3],
  [1, 3, 3],
  [3, 3, 3],
  [2, 2, 3],
];

/** Figure 3.7 of the dissertation (the paper's Figure 8) up to (c): S1 leads term 4, its entry of term 2 is on a majority. */
function figure8(): TestCluster {
  const stage = manualCluster({
    servers: 5,
    raft: withoutNoOp,
    initial: [
      { currentTerm: 3, log: [1, 2] },
      { currentTerm: 3, log: [1, 2] },
      { currentTerm: 3, log: [1] },
      { currentTerm: 3, log: [1] },
      { currentTerm: 3, log: [1, 3], up: false },
    ],
  });
  stage.elect(1, 2, 3).dropAll().command(1);
  for (let round = 0; round < 3; round++) stage.settle(1, 2).heartbeat(1);
  return stage.dropAll().heartbeat(1);
}

describe('commitment and applying', () => {
  test('commitRule: a leader commits the largest index of its own term that a majority stores', () => {
    let commits = 0;
    for (const log of LOGS) {
      for (let own = 0; own <= 3; own++) {
        for (let second = 0; second <= 3; second++) {
          for (let says = 0; says <= 3; says++) {
            const shape = { term: 3, log, durable: own, match: [0, second, 0], next: [4, 4, 4] };
            const { server } = receive(leader(shape), 3, appendSuccess(3, says));
            const byMajority = [own, second, says].sort((a, b) => a - b)[1] ?? 0;
            const expected = says > 0 && log[byMajority - 1] === 3 ? byMajority : 0;
            expect(server.commitIndex, `${log.join()} ${own} ${second} ${says}`).toBe(expected);
            if (expected > 0) commits++;
          }
        }
      }
    }
    expect(commits).toBeGreaterThan(50);
    // All earlier entries commit with it, and are applied in order.
    const all = receive(leader({ term: 3, log: [1, 2, 3] }), 2, appendSuccess(3, 3));
    expect(all.applied).toEqual([1, 2, 3]);
  });

  test('commitRule: an even cluster needs more than half', () => {
    for (const [voters, acks] of [
      [2, 1],
      [3, 1],
      [4, 2],
      [5, 2],
      [6, 3],
      [9, 4],
    ] as const) {
      let server: Leader = leader({ log: [1], voters });
      for (let ack = 1; ack <= acks; ack++) {
        expect(server.commitIndex).toBe(0);
        server = receive(server, ack + 1, appendSuccess(1, 1)).server as Leader;
      }
      expect(server.commitIndex, `${acks} of ${voters}`).toBe(1);
    }
  });

  test('olderTermEntries: an entry of an older term is not committed by counting, wherever it is stored', () => {
    const stage = figure8();
    expect([1, 2, 3].map((id) => stage.terms(id))).toEqual([[1, 2, 4], [1, 2, 4], [1]]);
    stage.exchange(1, 3);
    // The leader backs up to S3's log and sends it indexes 2 and 3. In between, nothing is committed by counting
    // replicas.
    let server: Leader = leader({ term: 4, log: [1, 2, 4], voters: 5, next: [4, 4, 4, 2, 2] });
    server = receive(server, 2, appendSuccess(4, 2)).server as Leader;
    const onMajority = receive(server, 3, appendSuccess(4, 2));
    expect(onMajority.server).toMatchObject({ matchIndex: [0, 0, 2, 2, 0, 0], commitIndex: 0 });
    let everywhere = onMajority.server;
    for (const id of [4, 5]) everywhere = receive(everywhere, id, appendSuccess(4, 2)).server;
    expect(everywhere).toMatchObject({ matchIndex: [0, 0, 2, 2, 2, 2], commitIndex: 0 });
    // (d2): committing one entry of its own term commits all earlier ones.
    const own = receive(receive(everywhere, 2, appendSuccess(4, 3)).server, 3, appendSuccess(4, 3));
    expect(own.server.commitIndex).toBe(3);
  });

  test('olderTermEntries: why: Figure 3.7 (d1) of the dissertation, the entry of term 2 can still be overwritten', () => {
    const stage = figure8();
    stage.exchange(1, 3);
    stage.crash(1).dropAll().restart(5);
    stage.elect(5, 3, 4);
    if (!stage.leaders.includes(5)) stage.dropAll().elect(5, 3, 4);
    expect(stage.leaders).toEqual([5]);
    stage.settle(2, 3, 4, 5).command(5).settle(2, 3, 4, 5);
    expect(stage.terms(2).slice(0, 2)).toEqual([1, 3]);
    expect(stage.raft(5).commitIndex).toBe(3);
  });

  test('leaderCountsAsVoter: a leader counts itself only as a voter, and only what is on its own disk', () => {
    // S1 leads S2 to S5 without being a voter, so a commit needs three of the four.
    const outside = leader({ log: [1], voters: [2, 3, 4, 5] });
    const two = receive(receive(outside, 2, appendSuccess(1, 1)).server, 3, appendSuccess(1, 1));
    expect(two.server.commitIndex).toBe(0);
    expect(receive(two.server, 4, appendSuccess(1, 1)).server.commitIndex).toBe(1);
    const unwritten = receive(leader({ log: [1], durable: 0 }), 2, appendSuccess(1, 1));
    expect(unwritten.server.commitIndex).toBe(0);
    expect(completeWrite(unwritten.server).server.commitIndex).toBe(1);
    // completedWriteRule: a completed write of entries that were since replaced says nothing about the current ones.
    const replaced = receive(
      follower({ term: 2, log: [1, 1], durable: 0 }),
      2,
      append({ term: 2, prev: [1, 1], terms: [2] }),
    );
    const late = {
      type: 'WriteCompleted',
      term: 1,
      votedFor: null,
      lastIndex: 2,
      lastTerm: 1,
      snapshotIndex: 0,
      localUs: 0,
    } as const;
    expect(replaced.server.durableIndex).toBe(0);
    expect(step9(replaced.server, late)).toBe(0);
    // Neither does a write whose last entry differs from the one in the log, regardless of what is known about
    // replacements.
    expect(step9(follower({ term: 2, log: [1, 2], durable: 1 }), late)).toBe(1);
    expect(step9(replaced.server, { ...late, term: 2, lastTerm: 2 })).toBe(2);
  });

  test('commitReachesFollowers: followers learn of a commit with the next request, at most a heartbeat and a way later', () => {
    const stage = new TestCluster({ timeouts: [[100], [900], [900]], latency: [10, 10], heartbeat: 50 }).until(300);
    stage.ask(1).until(1000);
    for (const index of [1, 2]) {
      const [first, ...others] = stage.of('CommitDecided').filter(({ fact }) => fact.to === index);
      expect(first?.server).toBe(1);
      expect(others.map(({ server }) => server)).toEqual([2, 3]);
      for (const { atUs } of others) expect(atUs - (first?.atUs ?? 0)).toBeLessThanOrEqual(60_000);
    }
    expect(stage.servers.map((server) => server.commitIndex)).toEqual([2, 2, 2]);
    const { sent } = heartbeat(leader({ log: [1, 1], commit: 2 }));
    expect(sent).toMatchObject([{ message: { leaderCommit: 2 } }, { message: { leaderCommit: 2 } }]);
  });

  test('applyInOrder: every entry is applied once, in the order of the log', () => {
    const log = [1, 1, 1, 1];
    for (let from = 0; from <= 4; from++) {
      for (let to = 0; to <= 4; to++) {
        const { applied, server } = receive(follower({ log, commit: from }), 2, append({ prev: [4, 1], commit: to }));
        expect(applied).toEqual([1, 2, 3, 4].filter((index) => index > from && index <= to));
        expect(server.lastApplied).toBe(server.commitIndex);
      }
    }
  });

  test('commitAfterRestart: after a restart of all, nothing is known to be committed until the new leader commits an own entry', () => {
    const servers = [1, 2, 3];
    for (const noOpOnElection of [true, false]) {
      const stage = manualCluster({ raft: { noOpOnElection } })
        .elect(1, 2)
        .settle(...servers);
      stage
        .command(1, set('x', 1))
        .settle(...servers)
        .heartbeat(1)
        .settle(...servers);
      const before = stage.raft(1).commitIndex;
      expect(stage.servers.map((server) => server.commitIndex)).toEqual([before, before, before]);
      for (const id of servers) stage.reboot(id);
      expect(stage.servers.map((server) => server.commitIndex)).toEqual([0, 0, 0]);
      expect(servers.map((id) => stage.member(id).machine.contents.size)).toEqual([0, 0, 0]);
      stage.elect(2, 1);
      expect(stage.raft(2)).toMatchObject({ role: 'leader', commitIndex: 0 });
      stage.settle(...servers);
      if (!noOpOnElection) {
        stage.heartbeat(2).settle(...servers);
        expect(stage.raft(2)).toMatchObject({ matchIndex: [0, 1, 0, 1], commitIndex: 0 });
        stage.command(2, set('y', 2)).settle(...servers);
      }
      expect(stage.raft(2).commitIndex).toBe(before + 1);
      expect(stage.member(2).machine.contents.get('x')).toBe(1);
    }
  });
});

function step9(server: Parameters<typeof command>[0], input: Parameters<typeof stepWith>[1]): number {
  return stepWith(server, input).server.durableIndex;
}
