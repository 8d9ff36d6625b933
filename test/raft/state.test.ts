import { describe, expect, test } from 'vitest';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { configurationOfVoters } from '#raft/configuration.ts';
import { createDurableState, restoreFromDisk } from '#raft/server.ts';
import {
  append,
  appendSuccess,
  baseSettings,
  candidate,
  command,
  completeWrite,
  follower,
  leader,
  receive,
  requestVote,
  responseOf,
  set,
  timeOut,
  vote,
  withoutNoOp,
} from './support.ts';
import { buildSpec, CLIENT, type ClusterOptions, manualCluster, type TestCluster } from './test-cluster.ts';

describe('state and persistence', () => {
  test('persistentState: currentTerm, votedFor and log survive a crash, and nothing else', () => {
    const stage = manualCluster().elect(1, 2).settle(1, 2).command(1).settle(1, 2);
    const before = stage.raft(1);
    expect(before).toMatchObject({ role: 'leader', currentTerm: 1, votedFor: 1, leaderId: 1, commitIndex: 2 });
    const after = stage.reboot(1).raft(1);
    expect(after).toMatchObject({ role: 'follower', currentTerm: 1, votedFor: 1, leaderId: null, commitIndex: 0 });
    expect(after.log.toArray()).toEqual(before.log.toArray());
    expect(Object.keys(after).sort()).toEqual(Object.keys(follower()).sort());
    expect(stage.member(1)).toMatchObject({ requests: [], ackSteps: [], voteSteps: [] });
    expect(stage.member(1).machine.contents.size).toBe(0);
  });

  test('initialState: a server starts as a follower in term 0 with nothing', () => {
    const fresh = {
      role: 'follower',
      currentTerm: 0,
      votedFor: null,
      commitIndex: 0,
      lastApplied: 0,
      leaderId: null,
    };
    expect(restoreFromDisk(1, createDurableState(configurationOfVoters([1, 2, 3])))).toMatchObject(fresh);
    for (const host of openClusterRun(buildSpec({ servers: 5 }))
      .world()
      .hosts.slice(0, 5)) {
      expect(host.state).toMatchObject({ kind: 'server', raft: fresh });
      if (host.state.kind === 'server') expect(host.state.raft.log.lastIndex).toBe(0);
    }
    const first = command(leader({ term: 1 })).server.log;
    expect([first.lastIndex, first.termAt(1)]).toEqual([1, 1]);
  });

  test('volatileState: commitIndex, lastApplied and the machine are rebuilt after a restart', () => {
    const stage = manualCluster().elect(1, 2, 3).settle(1, 2, 3);
    stage.command(1, set('x', 1)).settle(1, 2, 3).command(1, set('y', 2)).settle(1, 2, 3);
    stage.heartbeat(1).settle(1, 2, 3);
    expect(stage.raft(3)).toMatchObject({ commitIndex: 3, lastApplied: 3 });
    stage.reboot(3);
    expect(stage.raft(3)).toMatchObject({ commitIndex: 0, lastApplied: 0 });
    expect(stage.member(3).machine.contents.size).toBe(0);
    stage.heartbeat(1).settle(1, 2, 3);
    expect(stage.raft(3)).toMatchObject({ commitIndex: 3, lastApplied: 3 });
    expect([...stage.member(3).machine.contents]).toEqual([...stage.member(1).machine.contents]);
    expect([...stage.member(3).machine.contents]).toEqual([
      ['x', 1],
      ['y', 2],
    ]);
  });

  test('newLeaderState: every new leader starts with nextIndex just after its last entry and matchIndex 0', () => {
    const log = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6]; // Figure 3.6 of the dissertation
    for (const config of [baseSettings, withoutNoOp]) {
      const won = receive(candidate({ term: 8, log }), 2, vote(8), config);
      expect(won.server).toMatchObject({ role: 'leader', matchIndex: [0, 0, 0, 0] });
      // Every follower is probed at the same index, whether or not a no-op follows it.
      expect(won.sent.map(({ message }) => message)).toMatchObject([{ prevLogIndex: 10 }, { prevLogIndex: 10 }]);
      expect(won.server).toMatchObject({ nextIndex: [11, 11, 11, 11] });
    }
    const stage = manualCluster({ raft: withoutNoOp }).elect(1, 2).dropAll();
    stage.command(1).settle(1, 2).command(1).settle(1, 2);
    expect(stage.raft(1)).toMatchObject({ matchIndex: [0, 0, 2, 0] });
    stage.elect(2, 1).dropAll().elect(1, 2);
    expect(stage.raft(1)).toMatchObject({ role: 'leader', currentTerm: 3, matchIndex: [0, 0, 0, 0] });
    expect(stage.raft(1)).toMatchObject({ nextIndex: [3, 3, 3, 3] });
  });
});

describe('writeBeforeReply: what an answer promises is on disk before it leaves', () => {
  test('writeBeforeReply: the order to write comes before everything that is sent', () => {
    const turnouts = [
      timeOut(follower()),
      receive(follower(), 2, requestVote({ term: 2 })),
      receive(follower(), 2, append({ terms: [1] })),
      receive(candidate({ term: 2 }), 2, vote(2)),
      command(leader()),
    ];
    for (const { effects } of turnouts) {
      expect(effects[0]?.type).toBe('Persist');
      expect(effects.some((effect) => effect.type === 'Send')).toBe(true);
    }
    const unchanged = receive(follower({ vote: 2 }), 2, requestVote());
    expect(unchanged.effects.some((effect) => effect.type === 'Persist')).toBe(false);
  });

  test('writeBeforeReply: the leader counts itself only when its entry is on its own disk', () => {
    const one = command(leader({ voters: 1, votes: [1] }));
    expect(one.server.commitIndex).toBe(0);
    expect(completeWrite(one.server).server.commitIndex).toBe(1);
    const three = receive(command(leader()).server, 2, appendSuccess(1, 1));
    expect(three.server.commitIndex).toBe(0);
    expect(completeWrite(three.server).server.commitIndex).toBe(1);
    // parallelLeaderWrite: a majority of followers commits without the leader's own disk.
    expect(receive(three.server, 3, appendSuccess(1, 1)).server.commitIndex).toBe(1);
  });
});

describe('wipedDisk: a server that lost its disk must not come back as itself', () => {
  test('wipedDisk: quiz Q6a: with its vote lost it elects a second leader in the same term', () => {
    const play = (lose: (stage: TestCluster) => TestCluster, raft: ClusterOptions['raft'] = {}): TestCluster =>
      lose(manualCluster({ raft: { noOpOnElection: false, ...raft } }).elect(1, 2))
        .dropAll()
        .elect(3, 2);
    const wiped = play((stage) => stage.wipe(2));
    expect(wiped.leaders).toEqual([1, 3]);
    expect([wiped.raft(1).currentTerm, wiped.raft(3).currentTerm]).toEqual([1, 1]);
    expect(wiped.broken).toContain('electionSafety');
    const kept = play((stage) => stage.reboot(2));
    expect([kept.leaders, kept.broken]).toEqual([[1], []]);
    const waits = play((stage) => stage.wipe(2), { catchUpBeforeVote: true });
    expect([waits.leaders, waits.broken]).toEqual([[1], []]);
    expect(waits.of('VoteWithheld')).toMatchObject([{ server: 2, fact: { candidate: 3 } }]);
  });

  test('wipedDisk: quiz Q6b: with its log lost, two values are committed at one index', () => {
    const play = (lose: (stage: TestCluster) => TestCluster, raft: ClusterOptions['raft'] = {}): TestCluster => {
      const stage = manualCluster({ raft: { noOpOnElection: false, ...raft } })
        .elect(1, 2)
        .dropAll();
      stage.command(1, set('x', 1)).deliver(1, 2).deliver(2, 1);
      expect(stage.raft(1).commitIndex).toBe(1);
      lose(stage.dropAll()).elect(3, 2).dropAll();
      return stage.leaders.includes(3) ? stage : stage.elect(3, 2);
    };
    const wiped = play((stage) => stage.wipe(2));
    expect(wiped.leaders).toContain(3);
    wiped.command(3, set('x', 2)).deliver(3, 2).deliver(2, 3);
    expect(wiped.raft(3).commitIndex).toBe(1);
    expect(wiped.member(1).machine.contents.get('x')).toBe(1);
    expect(wiped.member(3).machine.contents.get('x')).toBe(2);
    expect(wiped.broken).toContain('stateMachineSafety');
    const kept = play((stage) => stage.reboot(2));
    expect([kept.leaders, kept.broken]).toEqual([[1], []]);
    expect(wiped.between(3, CLIENT)).toHaveLength(1);
    const waits = play((stage) => stage.wipe(2), { catchUpBeforeVote: true });
    expect([waits.leaders, waits.broken]).toEqual([[1], []]);
  });

  test('emptiedServerRule: it votes again in the term after the one in which it has caught up', () => {
    const stage = manualCluster({ raft: { catchUpBeforeVote: true } })
      .elect(1, 2, 3)
      .settle(1, 2, 3)
      .command(1)
      .settle(1, 2, 3)
      .wipe(2);
    // Nobody votes for S2, not even S2 itself.
    expect(stage.timeOut(2).raft(2)).toMatchObject({ role: 'follower', currentTerm: 0, mayVote: 'onceCaughtUp' });
    stage.heartbeat(1).settle(1, 2, 3);
    expect(stage.of('FollowerLostLog').map(({ fact }) => [fact.follower, fact.matchIndex])).toEqual([[2, 2]]);
    expect(stage.of('LogRegained').map(({ fact }) => [fact.leader, fact.lastIndex])).toEqual([[1, 2]]);
    expect(stage.raft(2)).toMatchObject({ currentTerm: 1, mayVote: { afterTerm: 1 }, commitIndex: 2 });
    // In term 1 it may have voted, and it has: for S1.
    const late = requestVote({ term: 1, candidateId: 3, lastLogIndex: 9, lastLogTerm: 1 });
    expect(responseOf(receive(stage.raft(2), 3, late))).toMatchObject({ voteGranted: false });
    expect(stage.reboot(2).raft(2).mayVote).toEqual({ afterTerm: 1 });
    expect(stage.crash(1).elect(3, 2).raft(3)).toMatchObject({ role: 'leader', currentTerm: 2 });
    expect(stage.broken).toEqual([]);
  });

  test('emptiedServerRule: a leader that has not committed in its term may not know what is committed', () => {
    const log = [1, 1, 1];
    const stage = manualCluster({
      raft: { catchUpBeforeVote: true, noOpOnElection: false, maxEntriesPerAppend: 1 },
      initial: [{ currentTerm: 1, log }, { currentTerm: 1, log }, { currentTerm: 1 }],
    });
    stage.wipe(2).elect(1, 3).settle(1, 2, 3).heartbeat(1).settle(1, 2, 3);
    expect(stage.raft(2)).toMatchObject({ mayVote: 'onceCaughtUp', log: { lastIndex: 3 } });
    expect(stage.command(1).settle(1, 2, 3).heartbeat(1).settle(1, 2, 3).raft(2).mayVote).toEqual({ afterTerm: 2 });
  });
});
