import { describe, expect, test } from 'vitest';
import { haveDisjointQuorums } from '#engine/safety/invariants/configurations.ts';
import { type Configuration, isQuorum, majority } from '#raft/configuration.ts';
import { completeWrite, follower, receive, removedS1, timeOut, vote } from '../support.ts';
import { manualCluster, type TestCluster } from '../test-cluster.ts';
import {
  changeStatuses,
  jointChanges,
  ledByS1WithVoters,
  manualWithVoters,
  votersSeenBy,
  withVoters,
} from './membership-support.ts';

describe('leaving', () => {
  test('removedLeaderRule: a leader that is left out leads on without counting itself, and steps down at the commit', () => {
    const stage = manualWithVoters(3, 3).change(1, { kind: 'removeServer', server: 1 });
    expect(stage.raft(1)).toMatchObject({ role: 'leader', configuration: withVoters(2, 3) });
    // On S1 and S2: two servers store it, but only one of the two voters.
    stage.exchange(1, 2);
    expect(stage.raft(1)).toMatchObject({ role: 'leader', commitIndex: 1 });
    stage.exchange(1, 3);
    expect(stage.raft(1)).toMatchObject({ role: 'follower', currentTerm: 1, commitIndex: 2, leaderId: null });
    expect(stage.of('RoleChanged').at(-1)?.fact).toMatchObject({
      edge: 'stepsDown',
      decision: { rule: 'removedLeaderRule', outcome: true },
    });
    expect(changeStatuses(stage)).toEqual(['OK']);
    // Its last heartbeat tells the others that C_new is committed.
    expect(stage.settle(2, 3).deliver(1, 2).raft(2).commitIndex).toBe(2);
    expect(stage.broken).toEqual([]);
    const counting = manualWithVoters(3, 3, { brokenRules: { leaderCountsItself: true } }).change(1, {
      kind: 'removeServer',
      server: 1,
    });
    expect(counting.exchange(1, 2).broken).toEqual(['committedIsDurable', 'onlyVotersCount']);
  });

  test('removedLeaderRule: what only the leader and one of the two hold does not keep C_new from being committed', () => {
    const stage = manualWithVoters(3, 3).change(1, { kind: 'removeServer', server: 1 }).command(1);
    stage.exchange(1, 2).exchange(1, 2);
    expect(stage.raft(1)).toMatchObject({ role: 'leader', commitIndex: 1, matchIndex: [0, 0, 3, 1] });
    stage.exchange(1, 3);
    expect(stage.raft(1)).toMatchObject({ role: 'follower', commitIndex: 2 });
  });

  test('removedServerElectionRule: who is left out of its own configuration still stands, and does not count its own vote', () => {
    // Figure 4.6 of the dissertation: only S1 has C_new, which leaves it out. S2 cannot win.
    const stage = manualWithVoters(2, 2).change(1, { kind: 'removeServer', server: 1 }).dropAll().reboot(1);
    stage.timeOut(2).exchange(2, 1);
    expect(stage.raft(2).role).toBe('candidate');
    stage.dropAll().timeOut(1);
    expect(stage.raft(1)).toMatchObject({ role: 'candidate', votesGranted: [1] });
    expect(stage.of('RoleChanged').at(-1)?.fact.decision).toMatchObject({
      rule: 'removedServerElectionRule',
      outcome: true,
    });
    stage.exchange(1, 2);
    expect(stage.raft(1).role).toBe('leader');
    stage.settle(1, 2);
    expect(stage.raft(1).role).toBe('follower');
    expect(stage.raft(2)).toMatchObject({ configuration: withVoters(2), commitIndex: 3 });
    stage.timeOut(2);
    expect(stage.raft(2)).toMatchObject({ role: 'leader' });
    expect(stage.broken).toEqual([]);
    const alone = receive(completeWrite(timeOut(removedS1()).server).server, 2, vote(2));
    expect(alone.server.role).toBe('candidate');
    expect(receive(alone.server, 3, vote(2)).server.role).toBe('leader');
  });

  test('removedServerElectionRule: a removed leader starts no election while it knows that its removal is committed', () => {
    const stage = manualWithVoters(3, 3).change(1, { kind: 'removeServer', server: 1 }).exchange(1, 2).exchange(1, 3);
    expect(stage.raft(1)).toMatchObject({ role: 'follower', commitIndex: 2 });
    expect(stage.timeOut(1).raft(1)).toMatchObject({ role: 'follower', currentTerm: 1 });
    // commitIndex does not survive a restart, so S1 does not know it any more.
    expect(stage.reboot(1).timeOut(1).raft(1)).toMatchObject({ role: 'candidate', currentTerm: 2 });
  });

  test('removedServerElectionRule: who has no configuration never stands; who was just made a learner does until it knows that for sure', () => {
    const empty = follower({ id: 4, voters: [] });
    expect(timeOut(empty)).toMatchObject({ server: empty, effects: [] });
    const stage = manualWithVoters(2, 2).change(1, { kind: 'demote', server: 1 }).dropAll().reboot(1);
    stage.timeOut(2).exchange(2, 1).dropAll().timeOut(1).exchange(1, 2);
    expect(stage.raft(1).role).toBe('leader');
    stage.settle(1, 2);
    expect(stage.raft(1)).toMatchObject({ role: 'follower', commitIndex: 3 });
    stage.timeOut(1);
    expect(stage.raft(1).role).toBe('follower');
  });

  test('earlyStepDown: stepping down when C_new is only stored leaves the cluster without a leader', () => {
    const play = (stepDownOnAppend: boolean): TestCluster =>
      ledByS1WithVoters(3, 3, { brokenRules: { stepDownOnAppend } })
        .act({ do: 'cut', from: 1, to: 2 }, { do: 'cut', from: 1, to: 3 })
        .change(1, { kind: 'removeServer', server: 1 })
        .until(450);
    expect(play(false).leaders).toEqual([1]);
    const early = play(true);
    expect(early.leaders).toEqual([]);
    expect(early.raft(1).commitIndex).toBeLessThan(early.raft(1).configurationIndex);
    expect(
      ledByS1WithVoters(3, 3, { brokenRules: { stepDownOnAppend: true } })
        .change(1, { kind: 'removeServer', server: 1 })
        .until(5000).broken,
    ).toEqual([]);
  });

  test('initialConfiguration: a cluster begins with one server, and grows from there', () => {
    const stage = ledByS1WithVoters(1, 3);
    expect(stage.leaders).toEqual([1]);
    stage.until(4000);
    expect([2, 3].map((id) => stage.raft(id))).toMatchObject([
      { currentTerm: 0, configuration: { voters: [] } },
      { currentTerm: 0, configuration: { voters: [] } },
    ]);
    stage
      .change(1, { kind: 'addServer', server: 2 })
      .until(4400)
      .change(1, { kind: 'addServer', server: 3 })
      .until(5000);
    expect([1, 2, 3].map((id) => votersSeenBy(stage, id))).toEqual(new Array(3).fill([1, 2, 3]));
    expect(stage.crash(1).until(8000).leaders).toHaveLength(1);
    expect(stage.broken).toEqual([]);
  });

  test('replaceServer: to replace a server add first: then one may fail all the time', () => {
    const tolerates = (configuration: Configuration): number => configuration.voters.length - majority(configuration);
    const seen: number[] = [];
    const stage = ledByS1WithVoters(3, 4);
    stage.change(1, { kind: 'addServer', server: 4 }).until(800);
    seen.push(tolerates(stage.raft(1).configuration));
    const crashed = stage.crash(2).ask(1).until(1000).finished;
    expect(crashed.at(-1)?.outcome).toBe('ok');
    stage.restart(2).until(1200).change(1, { kind: 'removeServer', server: 3 }).until(1600);
    seen.push(tolerates(stage.raft(1).configuration));
    expect(seen).toEqual([1, 1]);
    expect(changeStatuses(stage)).toEqual(['OK', 'OK']);
    expect(stage.crash(2).ask(1).until(1900).finished.at(-1)?.outcome).toBe('ok');
    expect(tolerates(withVoters(1, 2))).toBe(0);
  });
});

describe('joint consensus', () => {
  const change = { kind: 'setVoters', voters: [3, 4, 5] } as const;

  test('jointConsensus: both halves decide, and C_new follows when C_old,new is committed', () => {
    const stage = manualWithVoters(3, 5, { raft: jointChanges }).change(1, change);
    expect(stage.raft(1).configuration).toEqual({ voters: [3, 4, 5], learners: [], old: [1, 2, 3] });
    // S2 completes the majority of the old voters, but no new voter has the entry yet.
    stage.exchange(1, 2);
    expect(stage.raft(1).commitIndex).toBe(1);
    stage.settle(1, 4);
    expect(stage.raft(1)).toMatchObject({ commitIndex: 1, configurationIndex: 2 });
    stage.settle(1, 5);
    // Committed by S1, S2 of the old and S4, S5 of the new voters: now C_new is appended and used.
    expect(stage.raft(1)).toMatchObject({ configuration: withVoters(3, 4, 5), configurationIndex: 3, role: 'leader' });
    stage.settle(1, 3, 4, 5);
    expect(stage.raft(1)).toMatchObject({ role: 'follower', commitIndex: 3 });
    expect(changeStatuses(stage)).toEqual(['OK']);
    expect(stage.broken).toEqual([]);
    const decision = stage.of('CommitDecided').find(({ fact }) => fact.to === 2)?.fact.decision;
    expect(decision?.values).toMatchObject({ stored: 2, voters: 3, oldStored: 2, oldVoters: 3 });
  });

  test('jointConsensus: an election needs both majorities, too: 2 of 3 and 5 of 9 from three to nine', () => {
    const nine = [1, 2, 3, 4, 5, 6, 7, 8, 9];
    const both: Configuration = { voters: nine, learners: [], old: [1, 2, 3] };
    expect(isQuorum(both, [1, 2, 4, 5, 6])).toBe(true);
    expect(isQuorum(both, [1, 4, 5, 6, 7, 8, 9])).toBe(false);
    expect(isQuorum(both, [1, 2, 3, 4])).toBe(false);
    const halfway = { currentTerm: 1, log: [[1, both] as const] };
    const stage = manualCluster({
      servers: 9,
      configuration: [1, 2, 3],
      raft: jointChanges,
      initial: nine.map(() => halfway),
    });
    stage.elect(1, 4, 5, 6, 7, 8, 9);
    expect(stage.raft(1).role).toBe('candidate');
    const counted = stage.of('VoteCounted').at(-1)?.fact.decision;
    expect(counted).toMatchObject({ outcome: false, values: { votes: 7, voters: 9, oldVotes: 1, oldVoters: 3 } });
    expect(stage.exchange(1, 2).raft(1).role).toBe('leader');
    const early = manualCluster({
      servers: 9,
      configuration: [1, 2, 3],
      raft: jointChanges,
      initial: nine.map(() => halfway),
      brokenRules: { jointDecidesAlone: true },
    });
    expect(early.elect(1, 4, 5, 6, 7).broken).toEqual(['majorityElects']);
  });

  test('jointConsensus: several servers come and go at once in a running cluster', () => {
    const stage = ledByS1WithVoters(3, 5, { raft: { ...jointChanges, catchUpRounds: 3, stickiness: true } })
      .ask(1)
      .until(500);
    stage.change(1, change).until(5000);
    expect(changeStatuses(stage)).toEqual(['OK']);
    expect([3, 4, 5].map((id) => stage.raft(id).configuration)).toEqual(new Array(3).fill(withVoters(3, 4, 5)));
    expect(stage.leaders.every((id) => id >= 3)).toBe(true);
    expect(stage.leaders).toHaveLength(1);
    expect(stage.broken).toEqual([]);
  });

  test('finishJointChange: a new leader that finds C_old,new commits it first, and only then goes on', () => {
    const stage = manualWithVoters(3, 5, { raft: jointChanges }).change(1, change);
    stage.exchange(1, 2).exchange(1, 4).exchange(1, 4).dropAll().crash(1);
    expect(stage.raft(4).configuration.old).toEqual([1, 2, 3]);
    // S2 has C_old,new, so it needs S3 of the old and two of the new voters.
    stage.timeOut(2).exchange(2, 3).exchange(2, 4);
    expect(stage.raft(2)).toMatchObject({ role: 'leader', configurationIndex: 2, commitIndex: 1 });
    expect(stage.raft(2).configuration.old).toEqual([1, 2, 3]);
    stage.settle(2, 3, 4);
    const adopted = stage.of('ConfigurationAdopted').filter(({ fact }) => fact.configuration.old === null);
    expect(adopted[0]).toMatchObject({ server: 2, fact: { index: 4 } });
    const committed = stage.of('CommitDecided').find(({ server, fact }) => server === 2 && fact.to >= 3);
    expect(committed?.step).toBe(adopted[0]?.step);
    expect(stage.broken).toEqual([]);
    // A leader without C_old,new is elected under C_old alone, and the joint entry is removed.
    const old = manualWithVoters(3, 5, { raft: jointChanges })
      .change(1, change)
      .dropAll()
      .crash(1)
      .elect(2, 3)
      .settle(2, 3);
    expect(old.restart(1).heartbeat(2).settle(1, 2, 3).raft(1).configuration).toEqual(withVoters(1, 2, 3));
    expect(old.broken).toEqual([]);
    const early = manualWithVoters(3, 5, { raft: jointChanges, brokenRules: { leaveJointEarly: true } }).change(
      1,
      change,
    );
    early.exchange(1, 2).exchange(1, 4).exchange(1, 4).dropAll().crash(1);
    expect(early.timeOut(2).exchange(2, 3).exchange(2, 4).broken).toEqual(['oneChangeAtATime']);
  });

  test('overlappingMajorities: at no time can the old and the new voters each decide alone', () => {
    const sets = Array.from({ length: 31 }, (_, set) =>
      [1, 2, 3, 4, 5].filter((id) => ((set + 1) & (1 << (id - 1))) !== 0),
    );
    let apart = 0;
    for (const old of sets) {
      for (const voters of sets) {
        const both: Configuration = { voters, learners: [], old };
        if (haveDisjointQuorums(withVoters(...old), withVoters(...voters))) apart++;
        expect(haveDisjointQuorums(withVoters(...old), both)).toBe(false);
        expect(haveDisjointQuorums(both, withVoters(...voters))).toBe(false);
      }
    }
    expect(apart).toBeGreaterThan(100);
    // Figure 4.2 of the dissertation: three servers become five in one step, and two leaders of the same term each have a majority.
    const stage = manualWithVoters(3, 5, { raft: jointChanges, brokenRules: { directSwitch: true } });
    stage.change(1, { kind: 'setVoters', voters: [1, 2, 3, 4, 5] });
    expect(stage.broken).toEqual(['oneChangeAtATime', 'majoritiesOverlap']);
  });
});

test('majoritiesOverlap: is about neighbours in a log: an open change and the committed one of others need not meet', () => {
  const raft = { membership: 'single', commitBeforeChange: true } as const;
  const stage = manualWithVoters(4, 5, { raft }).change(1, { kind: 'addServer', server: 5 });
  stage.exchange(1, 5).exchange(1, 5).dropAll().elect(2, 3, 4).settle(2, 3, 4);
  stage.change(2, { kind: 'removeServer', server: 1 }).settle(2, 3, 4);
  const open = stage.raft(1);
  const committed = stage.raft(2);
  expect(committed.commitIndex).toBe(committed.configurationIndex);
  expect(haveDisjointQuorums(open.configuration, committed.configuration)).toBe(true);
  // The votes decide: S3 and S4 have a no-op that S1 lacks, so only S5 can vote for it.
  stage.reboot(1).timeOut(1).dropAll().timeOut(1).exchange(1, 3).exchange(1, 4).exchange(1, 5);
  expect(stage.raft(1)).toMatchObject({ role: 'candidate', currentTerm: 3, votesGranted: [1, 5] });
  expect(stage.broken).toEqual([]);
});
