import { describe, expect, test } from 'vitest';
import { haveDisjointQuorums } from '#engine/safety/invariants/configurations.ts';
import type { Configuration } from '#raft/configuration.ts';
import { append, follower, receive, requestVote, responseOf, set } from '../support.ts';
import { manualCluster } from '../test-cluster.ts';
import {
  changeStatuses,
  ledByS1WithVoters,
  manualWithVoters,
  singleChanges,
  votersSeenBy,
  withVoters,
} from './membership-support.ts';

describe('a configuration in the log', () => {
  test('latestConfiguration: is used from the moment it is appended, committed or not', () => {
    const stage = manualWithVoters(3, 4).change(1, { kind: 'addServer', server: 4 });
    expect(stage.raft(1)).toMatchObject({
      configuration: withVoters(1, 2, 3, 4),
      configurationIndex: 2,
      commitIndex: 1,
    });
    expect(votersSeenBy(stage, 2)).toEqual([1, 2, 3]);
    // Three of four are needed now, so one acknowledgement is not enough.
    stage.exchange(1, 2);
    expect(votersSeenBy(stage, 2)).toEqual([1, 2, 3, 4]);
    expect(stage.raft(1).commitIndex).toBe(1);
    stage.exchange(1, 3);
    expect(stage.raft(1).commitIndex).toBe(2);
    expect(stage.of('ConfigurationAdopted').map(({ server, fact }) => [server, fact.index])).toEqual([
      [1, 2],
      [2, 2],
      [3, 2],
    ]);
    expect(stage.reboot(2).raft(2)).toMatchObject({ configuration: withVoters(1, 2, 3, 4), configurationIndex: 2 });
  });

  test('latestConfiguration: commits what a majority of it holds, and no entry behind that holds this up', () => {
    const stage = manualWithVoters(3, 4, { raft: { ...singleChanges, maxEntriesPerAppend: 1 } });
    stage.change(1, { kind: 'addServer', server: 4 }).command(1).exchange(1, 2).exchange(1, 2);
    // S1 and S2 hold the command: a majority of the three, not of the four.
    expect(stage.raft(1)).toMatchObject({ commitIndex: 1, matchIndex: [0, 0, 3, 1, 0] });
    while (!stage.terms(4)[1]) stage.exchange(1, 4);
    expect(stage.raft(1)).toMatchObject({ commitIndex: 2, matchIndex: [0, 0, 3, 1, 2] });
  });

  test('configurationChangeRule: changes by one voter at a time, and any two majorities of such neighbours share a server', () => {
    const sizes = [
      [3, 4],
      [4, 5],
      [5, 4],
      [4, 3],
      [1, 2],
    ] as const;
    const all = [1, 2, 3, 4, 5];
    for (const [from, to] of sizes)
      expect(haveDisjointQuorums(withVoters(...all.slice(0, from)), withVoters(...all.slice(0, to)))).toBe(false);
    expect(haveDisjointQuorums(withVoters(1, 2, 3), withVoters(1, 2, 3, 4, 5))).toBe(true);
    const stage = ledByS1WithVoters(3, 5).change(1, { kind: 'setVoters', voters: [1, 2, 3, 4, 5] });
    expect(changeStatuses(stage)).toEqual(['REFUSED']);
    stage.change(1, { kind: 'addServer', server: 4 }).until(800);
    expect(changeStatuses(stage)).toEqual(['REFUSED', 'OK']);
    expect([1, 2, 3, 4].map((id) => votersSeenBy(stage, id))).toEqual(new Array(4).fill([1, 2, 3, 4]));
    stage.change(1, { kind: 'removeServer', server: 3 }).until(1200);
    expect(votersSeenBy(stage, 1)).toEqual([1, 2, 4]);
    expect(
      ledByS1WithVoters(3, 4, { raft: {} }).change(1, { kind: 'addServer', server: 4 }).raft(1).configuration.voters,
    ).toEqual([1, 2, 3]);
    for (const change of [
      { kind: 'addServer', server: 2 },
      { kind: 'removeServer', server: 5 },
      { kind: 'promote', server: 4 },
    ] as const) {
      expect(changeStatuses(ledByS1WithVoters(3, 5).change(1, change))).toEqual(['REFUSED']);
    }
    expect(changeStatuses(ledByS1WithVoters(1, 1).change(1, { kind: 'removeServer', server: 1 }))).toEqual(['REFUSED']);
    expect(stage.broken).toEqual([]);
  });

  test('oneChangeAtATimeRule: does not change again before the last change is committed', () => {
    const stage = ledByS1WithVoters(3, 5)
      .change(1, { kind: 'addServer', server: 4 })
      .change(1, { kind: 'addServer', server: 5 });
    expect(changeStatuses(stage)).toEqual(['RETRY']);
    expect(stage.of('ChangeAnswered')[0]?.fact.decision).toMatchObject({ rule: 'oneChangeAtATimeRule', outcome: true });
    stage.until(800).change(1, { kind: 'addServer', server: 5 }).until(1200);
    expect(changeStatuses(stage)).toEqual(['RETRY', 'OK', 'OK']);
    const stacked = manualWithVoters(3, 5, { brokenRules: { stackChanges: true } })
      .change(1, { kind: 'addServer', server: 4 })
      .change(1, { kind: 'addServer', server: 5 });
    expect(stacked.broken).toEqual(['oneChangeAtATime']);
  });

  test('noOpBeforeChange: the no-op is such an entry', () => {
    const stage = manualCluster({ servers: 4, configuration: [1, 2, 3], raft: singleChanges }).elect(1, 2);
    stage.change(1, { kind: 'addServer', server: 4 });
    expect(changeStatuses(stage)).toEqual(['RETRY']);
    stage.settle(1, 2).change(1, { kind: 'addServer', server: 4 });
    expect(votersSeenBy(stage, 1)).toEqual([1, 2, 3, 4]);
    const without = ledByS1WithVoters(3, 4, { raft: { ...singleChanges, noOpOnElection: false } });
    without.until(2000).change(1, { kind: 'addServer', server: 4 });
    expect(changeStatuses(without)).toEqual(['RETRY']);
    without.ask(1).until(2400).change(1, { kind: 'addServer', server: 4 }).until(2800);
    expect(changeStatuses(without)).toEqual(['RETRY', 'OK']);
  });

  test('previousConfiguration: returns to the one before when its entry is truncated', () => {
    const stage = ledByS1WithVoters(3, 4).change(1, { kind: 'addServer', server: 4 }).until(800);
    stage.partition([1], [2, 3, 4]).change(1, { kind: 'removeServer', server: 3 });
    expect(votersSeenBy(stage, 1)).toEqual([1, 2, 4]);
    stage.until(3000);
    expect(votersSeenBy(stage, 2)).toEqual([1, 2, 3, 4]);
    stage.heal().until(4000);
    expect(stage.of('ConfigurationRestored').map(({ server, fact }) => [server, fact.configuration.voters])).toEqual([
      [1, [1, 2, 3, 4]],
    ]);
    expect(stage.raft(1)).toMatchObject({ configuration: withVoters(1, 2, 3, 4), configurationIndex: 2 });
    expect(changeStatuses(stage)).toEqual(['OK', 'UNKNOWN']);
    expect(stage.broken).toEqual([]);
    // Without any other entry it is the initial configuration.
    const first = ledByS1WithVoters(3, 4)
      .partition([1], [2, 3, 4])
      .change(1, { kind: 'addServer', server: 4 })
      .until(3000);
    expect(first.heal().until(4000).raft(1)).toMatchObject({
      configuration: withVoters(1, 2, 3),
      configurationIndex: 0,
    });
    const forgetful = ledByS1WithVoters(3, 4, { brokenRules: { forgetFallback: true } });
    forgetful.partition([1], [2, 3, 4]).change(1, { kind: 'addServer', server: 4 }).until(3000).heal().until(4000);
    expect(votersSeenBy(forgetful, 1)).toEqual([1, 2, 3, 4]);
  });

  test('serversOutsideConfiguration: is not asked when a request comes: outsiders lead and get votes', () => {
    const two = follower({ id: 2, voters: [2, 3] });
    expect(responseOf(receive(two, 1, append({ leader: 1 })))).toMatchObject({ success: true });
    expect(responseOf(receive(two, 1, requestVote({ term: 2, candidateId: 1 })))).toMatchObject({ voteGranted: true });
    const nobody = follower({ id: 4, voters: [] });
    expect(responseOf(receive(nobody, 1, append({ leader: 1 })))).toMatchObject({ success: true });
    expect(responseOf(receive(nobody, 1, requestVote({ term: 2, candidateId: 1 })))).toMatchObject({
      voteGranted: true,
    });
  });

  test('snapshotConfiguration: a snapshot has the configuration as of its end, not one that is still open', () => {
    const stage = ledByS1WithVoters(3, 4).change(1, { kind: 'addServer', server: 4 }).until(800);
    stage.partition([1], [2, 3, 4]).change(1, { kind: 'removeServer', server: 3 }).snapshot(1);
    expect(stage.raft(1)).toMatchObject({
      configuration: withVoters(1, 2, 4),
      configurationIndex: 3,
      baseConfiguration: withVoters(1, 2, 3, 4),
      snapshot: { lastIndex: 2, configuration: withVoters(1, 2, 3, 4) },
      log: { baseIndex: 2 },
    });
    expect(stage.reboot(1).raft(1)).toMatchObject({
      configuration: withVoters(1, 2, 4),
      baseConfiguration: withVoters(1, 2, 3, 4),
    });
    // The uncommitted entry is truncated, and the snapshot's configuration applies.
    stage.until(3000).heal().until(4000);
    expect(stage.raft(1).configuration).toEqual(withVoters(1, 2, 3, 4));
    expect(stage.broken).toEqual([]);
  });

  test('snapshotConfiguration: a voter keeps the initial configuration if the snapshot of a new server has none', () => {
    const stage = manualWithVoters(3, 4).command(1).settle(1, 2);
    stage.change(1, { kind: 'addServer', server: 4 }).settle(1, 4).snapshot(4).dropAll().elect(4, 2, 3);
    expect(stage.raft(4).snapshot).toMatchObject({ lastIndex: 2, configuration: withVoters() });

    while (stage.raft(3).snapshot === null) stage.exchange(4, 3);
    expect(votersSeenBy(stage, 3)).toEqual([1, 2, 3]);
    expect(votersSeenBy(stage.reboot(3), 3)).toEqual([1, 2, 3]);
    expect(stage.broken).toEqual([]);
  });

  test('snapshotConfiguration: whoever gets a snapshot uses its configuration, and stands on it', () => {
    const stage = ledByS1WithVoters(3, 4).ask(1).until(600).change(1, { kind: 'addLearner', server: 4 }).until(800);
    stage.crash(4).change(1, { kind: 'removeServer', server: 3 }).until(1200).snapshot(1).restart(4).until(1800);
    const configuration: Configuration = { voters: [1, 2], learners: [4], old: null };
    expect(stage.of('SnapshotInstalled').map(({ server }) => server)).toEqual([4]);
    expect(stage.raft(4)).toMatchObject({ configuration, baseConfiguration: configuration });
    expect(stage.broken).toEqual([]);
  });

  test('configurationChangeResponse: every order gets one answer', () => {
    const stage = ledByS1WithVoters(3, 5, { raft: { ...singleChanges, catchUpRounds: 1 } });
    stage.change(2, { kind: 'addServer', server: 4 });
    expect(stage.of('ChangeAnswered')).toMatchObject([{ server: 2, fact: { status: 'NOT_LEADER', leaderHint: 1 } }]);
    stage.change(1, { kind: 'addServer', server: 4 }).until(800);
    stage.crash(5).change(1, { kind: 'addServer', server: 5 }).until(1600);
    expect(changeStatuses(stage)).toEqual(['NOT_LEADER', 'OK', 'TIMEOUT']);
    stage.partition([1], [2, 3, 4, 5]).change(1, { kind: 'removeServer', server: 4 }).until(4000).heal().until(5000);
    expect(changeStatuses(stage)).toEqual(['NOT_LEADER', 'OK', 'TIMEOUT', 'UNKNOWN']);
  });
});

describe('learners and catching up', () => {
  test('learners: a learner gets entries, counts nowhere and never stands', () => {
    const stage = ledByS1WithVoters(3, 4).change(1, { kind: 'addLearner', server: 4 }).until(800);
    expect(stage.raft(1).configuration).toEqual({ voters: [1, 2, 3], learners: [4], old: null });
    stage.partition([1, 4], [2, 3]).ask(1).until(1000);
    expect(stage.terms(4)).toEqual(stage.terms(1));
    expect(stage.raft(1).commitIndex).toBeLessThan(stage.raft(1).log.lastIndex);
    stage.partition([1, 2, 3], [4]).until(6000);
    expect(stage.of('RoleChanged').filter(({ server }) => server === 4)).toEqual([]);
    expect(stage.raft(4).currentTerm).toBe(stage.raft(4).log.lastTerm);
    stage.heal().until(6500).crash(1).until(6600);
    expect(
      stage
        .of('MessageSent')
        .filter(({ fact }) => fact.envelope.to === 4 && fact.envelope.message.type === 'RequestVoteRequest'),
    ).toEqual([]);
    expect(stage.broken).toEqual([]);
    const counted = manualWithVoters(3, 4, { brokenRules: { countLearners: true } }).change(1, {
      kind: 'addLearner',
      server: 4,
    });
    counted.exchange(1, 4).exchange(1, 4);
    expect(counted.raft(1).commitIndex).toBe(2);
    expect(counted.broken).toContain('onlyVotersCount');
  });

  test('learners: a learner that is ahead of the voters does not hold a commit up', () => {
    const stage = manualWithVoters(3, 4).change(1, { kind: 'addLearner', server: 4 }).settle(1, 2, 3, 4);
    stage.command(1).command(1).settle(1, 4).exchange(1, 2);
    expect(stage.raft(1)).toMatchObject({ matchIndex: [0, 0, 3, 2, 4], commitIndex: 3 });
  });

  test('learners: a learner with the newest log can block elections while one voter is down', () => {
    const stage = ledByS1WithVoters(3, 4).change(1, { kind: 'addLearner', server: 4 }).until(800);
    stage.partition([1], [2, 3, 4]).change(1, { kind: 'promote', server: 4 }).timeOut(2);
    stage.untilTrue(() => stage.raft(2).role === 'leader').partition([1], [2, 4], [3]);
    stage.ask(2).untilTrue(() => stage.raft(4).log.lastTerm === 2);

    // S1 needs the vote of S4, and S3 needs that of S1. Each of these voters has the newer log.
    const hasLeader = () => [1, 2, 3, 4].some((id) => stage.raft(id).role === 'leader');
    stage.crash(2).heal().until(10_000);
    expect([1, 3, 4].map((id) => stage.raft(id).role)).not.toContain('leader');
    expect(stage.raft(1).commitIndex).toBeLessThan(stage.raft(1).configurationIndex);
    expect(stage.restart(2).untilTrue(hasLeader).broken).toEqual([]);
    expect(hasLeader()).toBe(true);
  });

  test('learners: a learner is promoted, a voter demoted', () => {
    const stage = ledByS1WithVoters(3, 4, { raft: { ...singleChanges, catchUpRounds: 2 } });
    stage.change(1, { kind: 'addLearner', server: 4 }).until(800);
    stage.change(1, { kind: 'promote', server: 4 }).until(1200);
    expect(stage.raft(4).configuration).toEqual(withVoters(1, 2, 3, 4));
    stage.change(1, { kind: 'demote', server: 2 }).until(1600);
    expect(stage.raft(2).configuration).toEqual({ voters: [1, 3, 4], learners: [2], old: null });
    expect(changeStatuses(stage)).toEqual(['OK', 'OK', 'OK']);
    expect(stage.broken).toEqual([]);
  });

  test('catchUpRule: a newcomer catches up in rounds, each as long as what came during the one before', () => {
    const stage = ledByS1WithVoters(3, 4, { raft: { ...singleChanges, catchUpRounds: 3, maxEntriesPerAppend: 1 } });
    for (let count = 0; count < 8; count++) stage.ask(1);
    stage.until(500).change(1, { kind: 'addServer', server: 4 });
    expect(stage.raft(1)).toMatchObject({
      configuration: withVoters(1, 2, 3),
      change: { catchUp: { servers: [4], round: 1 } },
    });
    for (let ms = 520; ms <= 1600; ms += 40) stage.ask(1).until(ms);
    const rounds = stage.of('CatchUpRoundEnded').map(({ fact }) => fact);
    expect(rounds.map(({ round }) => round)).toEqual([1, 2, 3]);
    expect(rounds[0]?.tookUs).toBeGreaterThan(rounds[2]?.tookUs ?? Infinity);
    expect(rounds[2]?.decision).toMatchObject({ rule: 'catchUpRule', outcome: false, values: { round: 3, rounds: 3 } });
    stage.until(2000);
    expect(changeStatuses(stage)).toEqual(['OK']);
    expect(votersSeenBy(stage, 4)).toEqual([1, 2, 3, 4]);
    expect(stage.broken).toEqual([]);
  });

  test('catchUpRule: the leader keeps the progress of a new server when it becomes a voter', () => {
    const stage = ledByS1WithVoters(1, 2, { raft: { ...singleChanges, catchUpRounds: 1, maxEntriesPerAppend: 1 } });
    stage.change(1, { kind: 'addServer', server: 2 });
    for (let count = 0; count < 8; count++) stage.ask(1);
    stage.until(1500);
    expect(changeStatuses(stage)).toEqual(['OK']);
    // The only rejection is the one that shows that the new server's log is empty.
    expect(stage.of('NextIndexLowered').map(({ fact }) => fact.to)).toEqual([1]);
  });

  test('catchUpRule: a last round that takes an election timeout ends the change, though there was progress all the time', () => {
    const stage = ledByS1WithVoters(3, 4, { raft: { ...singleChanges, catchUpRounds: 1, maxEntriesPerAppend: 1 } });
    for (let count = 0; count < 12; count++) stage.ask(1);
    stage.until(600).change(1, { kind: 'addServer', server: 4 }).until(2000);
    const [last] = stage.of('CatchUpRoundEnded');
    expect(last?.fact.decision).toMatchObject({ rule: 'catchUpRule', outcome: true });
    expect(last?.fact.tookUs).toBeGreaterThanOrEqual(150_000);
    expect(last?.fact.decision.values.sinceProgressUs).toBeLessThan(50_000);
    expect(changeStatuses(stage)).toEqual(['TIMEOUT']);
    expect(votersSeenBy(stage, 1)).toEqual([1, 2, 3]);
  });

  test('catchUpRule: who is too slow, or makes no progress, is given up', () => {
    const slow = { do: 'setLink', from: 1, to: 4, change: { lowUs: 200_000, highUs: 200_000 } } as const;
    const stage = ledByS1WithVoters(3, 4, {
      raft: { ...singleChanges, catchUpRounds: 2 },
      election: [300, 300],
      timeouts: [[100]],
    });
    stage.act(slow).ask(1).until(450).change(1, { kind: 'addServer', server: 4 });
    const roles = new Set<string>();
    for (let ms = 460; ms <= 3000; ms += 10) {
      stage.ask(1).until(ms);
      roles.add(String(votersSeenBy(stage, 1)));
    }
    const last = stage.of('CatchUpRoundEnded').at(-1)?.fact;
    expect([...roles]).toEqual(['1,2,3', '1,2,3,4']);
    expect(last?.decision.outcome).toBe(false);
    const slower = { ...slow, change: { lowUs: 290_000, highUs: 290_000 } };
    const given = ledByS1WithVoters(3, 4, {
      raft: { ...singleChanges, catchUpRounds: 2 },
      election: [300, 300],
      timeouts: [[100]],
    });
    given
      .act(slower)
      .act({ ...slower, from: 4, to: 1 })
      .until(450)
      .change(1, { kind: 'addServer', server: 4 });
    for (let ms = 460; ms <= 3000; ms += 10) given.ask(1).until(ms);
    expect(changeStatuses(given)).toEqual(['TIMEOUT']);
    expect(votersSeenBy(given, 1)).toEqual([1, 2, 3]);
    const dead = ledByS1WithVoters(3, 4, { raft: { ...singleChanges, catchUpRounds: 10 } });
    dead.crash(4).change(1, { kind: 'addServer', server: 4 }).until(520);
    expect(changeStatuses(dead)).toEqual([]);
    expect(dead.until(700).raft(1)).toMatchObject({ configuration: withVoters(1, 2, 3), change: null });
    expect(dead.of('ChangeAnswered')).toMatchObject([
      { fact: { status: 'TIMEOUT', decision: { rule: 'catchUpRule', outcome: true } } },
    ]);
  });
});

test('a leader gives up promoting a learner that is up to date but down, and accepts the next change', () => {
  const cluster = ledByS1WithVoters(3, 4, { raft: { ...singleChanges, catchUpRounds: 3 } });
  cluster.change(1, { kind: 'addLearner', server: 4 }).until(600);
  cluster.crash(4).change(1, { kind: 'promote', server: 4 }).until(1200);
  cluster.change(1, { kind: 'removeServer', server: 4 }).until(1400);
  expect(changeStatuses(cluster)).toEqual(['OK', 'TIMEOUT', 'OK']);
});

test('one answer starts the promotion of several learners that are up to date, even if another is down', () => {
  const cluster = ledByS1WithVoters(3, 5, { raft: { ...singleChanges, membership: 'joint', catchUpRounds: 3 } });
  cluster.change(1, { kind: 'addLearner', server: 4 }).until(600);
  cluster.change(1, { kind: 'addLearner', server: 5 }).until(900);
  cluster
    .crash(5)
    .change(1, { kind: 'setVoters', voters: [1, 2, 3, 4, 5] })
    .until(1500);
  expect(changeStatuses(cluster)).toEqual(['OK', 'OK', 'OK']);
});

test('catchUpRule: acknowledged chunks of a snapshot are progress', () => {
  const stage = ledByS1WithVoters(3, 4, { raft: { ...singleChanges, catchUpRounds: 3, snapshotChunk: 1 } });
  for (let key = 0; key < 20; key++) stage.ask(1, set(`k${key}`, 1));
  stage.until(500).snapshot(1).change(1, { kind: 'addServer', server: 4 }).until(1500);

  expect(changeStatuses(stage)).toEqual(['OK']);
});

test('catchUpRule: waiting for a slower new server is not a lack of progress', () => {
  const raft = { ...singleChanges, membership: 'joint', catchUpRounds: 3, maxEntriesPerAppend: 1 } as const;
  const stage = manualWithVoters(1, 3, { raft }).change(1, { kind: 'setVoters', voters: [1, 2, 3] });
  stage.settle(1, 2).until(100).exchange(1, 3);
  // S3 ends the first round just after a new entry, which S2 has had no time to acknowledge.
  stage.until(200).command(1).exchange(1, 3).heartbeat(1).settle(1, 2, 3);

  expect(changeStatuses(stage)).toEqual(['OK']);
});
