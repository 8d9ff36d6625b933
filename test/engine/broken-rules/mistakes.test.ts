import { describe, expect, test } from 'vitest';
import { jointChanges, manualWithVoters } from '../../raft/extensions/membership-support.ts';
import { withLaggingS3 } from '../../raft/extensions/snapshots-support.ts';
import { CLIENT, type ClusterOptions, manualCluster, TestCluster } from '../../raft/test-cluster.ts';
import { runWithAndWithoutRule } from './with-and-without-rule.ts';

/**
 * Bugs from real implementations, each in a scenario that exposes it, compared with the same scenario with the rule
 * intact.
 */

describe('votes', () => {
  test('countRepeatedVotes: two of five servers elect a leader', () => {
    const play = (cast: ClusterOptions): TestCluster => {
      const stage = manualCluster({ servers: 5, ...cast })
        .timeOut(1)
        .deliver(1, 2);
      const [vote] = stage.between(2, 1);
      if (vote === undefined) throw new Error('S2 answers');
      return stage.act({ do: 'duplicate', message: vote }).deliver(2, 1).deliver(2, 1);
    };
    const { broken, kept } = runWithAndWithoutRule('countRepeatedVotes', play);
    expect(broken.leaders).toEqual([1]);
    expect(broken.broken).toEqual(['majorityElects']);
    expect(kept.leaders).toEqual([]);
    // The others can elect another leader in the same term.
    expect(broken.timeOut(3).dropAll().heartbeat(3).exchange(3, 4).exchange(3, 5).broken).toContain('electionSafety');
  });

  test('forgetVoteOnStepDown: a leader that steps down votes for another one in its own term', () => {
    // S3 is also a candidate in term 1, but its requests arrive only after S1 has given up.
    const play = (cast: ClusterOptions): TestCluster =>
      manualCluster({ raft: { checkQuorum: true, noOpOnElection: false }, ...cast })
        .timeOut(3)
        .dropAll()
        .elect(1, 2)
        .dropAll()
        .until(400)
        .heartbeat(1)
        .heartbeat(3)
        .exchange(3, 1);
    const { broken, kept } = runWithAndWithoutRule('forgetVoteOnStepDown', play);
    expect(broken.raft(3)).toMatchObject({ role: 'leader', currentTerm: 1 });
    expect(broken.broken).toEqual(['termsAndVotes', 'electionSafety']);
    expect(kept.raft(3).role).toBe('candidate');
    expect(kept.broken).toEqual([]);
  });

  test('forgetOwnOldVote: two of the three old voters are available, but no server wins', () => {
    const play = (cast: ClusterOptions): TestCluster =>
      manualWithVoters(3, 5, { ...cast, raft: jointChanges })
        .change(1, { kind: 'setVoters', voters: [2, 3, 4] })
        .settle(1, 4)
        .exchange(1, 2)
        .crash(1)
        .dropAll()
        .timeOut(2)
        .settle(2, 3, 4);
    const { broken, kept } = runWithAndWithoutRule('forgetOwnOldVote', play);
    expect(kept.leaders).toEqual([2]);
    expect(broken.raft(2)).toMatchObject({ role: 'candidate', votesGranted: [2, 3, 4] });
    expect(broken.of('VoteCounted').at(-1)?.fact.decision.brokenBy).toBe('forgetOwnOldVote');
  });
});

describe('which server is believed to be the leader', () => {
  test('newerTermMeansLeader: a client is redirected to a candidate', () => {
    const play = (cast: ClusterOptions): TestCluster =>
      manualCluster(cast).timeOut(1).deliver(1, 2).command(2).deliver(2, CLIENT);
    const { broken, kept } = runWithAndWithoutRule('newerTermMeansLeader', play);
    expect([broken.raft(1).role, broken.raft(2).leaderId]).toEqual(['candidate', 1]);
    expect(broken.of('CommandRefused').map(({ fact }) => fact.leaderHint)).toEqual([1]);
    expect(kept.of('CommandRefused').map(({ fact }) => fact.leaderHint)).toEqual([null]);
  });

  test('preCandidateTrustsLeader: two servers that ask at the same time refuse each other', () => {
    const play = (cast: ClusterOptions): TestCluster =>
      manualCluster({ raft: { preVote: true }, ...cast })
        .elect(1, 2, 3)
        .settle(1, 2, 3)
        .crash(1)
        .until(500)
        .timeOut(2)
        .timeOut(3)
        .deliver(2, 3)
        .deliver(3, 2);
    const { broken, kept } = runWithAndWithoutRule('preCandidateTrustsLeader', play);
    const granted = (stage: TestCluster): boolean[] =>
      stage.of('PreVoteDecided').flatMap(({ atUs, fact }) => (atUs < 500_000 ? [] : [fact.granted]));
    expect(granted(kept)).toEqual([true, true]);
    expect(granted(broken)).toEqual([false, false]);
    // After another election timeout, it stops trusting the old leader.
    expect(broken.until(1000).heartbeat(2).deliver(2, 3, 'PreVoteRequest').raft(3).leaderId).toBe(1);
    expect(granted(broken).at(-1)).toBe(true);
  });
});

describe('a follower that is behind', () => {
  test('refusalKeepsTimer: it starts an election while the leader repairs its log', () => {
    const log = [1, 1, 1, 1, 1, 1, 4];
    const leading = { currentTerm: 4, role: 'leader', votesGranted: [1, 3], log } as const;
    const play = (cast: ClusterOptions): TestCluster =>
      new TestCluster({
        latency: [20, 20],
        timeouts: [[], [150, 150], [900]],
        initial: [leading, { currentTerm: 4, log: [1, 2, 2, 2, 2, 2, 2] }, { currentTerm: 4, votedFor: 1, log }],
        ...cast,
      }).until(400);
    const { broken, kept } = runWithAndWithoutRule('refusalKeepsTimer', play);
    expect(kept.raft(1)).toMatchObject({ role: 'leader', currentTerm: 4 });
    expect(kept.terms(2)).toEqual(log);
    expect(broken.raft(1)).toMatchObject({ role: 'follower', currentTerm: 6 });
  });

  test('sendNoSnapshots: it receives heartbeats but never catches up', () => {
    const { broken, kept } = runWithAndWithoutRule('sendNoSnapshots', (cast) => withLaggingS3(cast).until(3000));
    expect(kept.raft(3).lastApplied).toBe(kept.raft(1).lastApplied);
    expect(broken.raft(3)).toMatchObject({ role: 'follower', leaderId: 1, lastApplied: 1 });
    expect(broken.of('SnapshotSendingStarted')).toEqual([]);
    expect(broken.broken).toEqual([]);
  });
});

test('commitOldTerm: the commit is a violation even if it makes the leader step down', () => {
  const stage = manualWithVoters(2, 2, {
    brokenRules: { commitOldTerm: true },
    raft: { membership: 'single', noOpOnElection: false, commitBeforeChange: false },
  });
  stage.change(1, { kind: 'removeServer', server: 1 }).dropAll().reboot(1).elect(1, 2).settle(1, 2);

  expect(stage.raft(1)).toMatchObject({ role: 'follower', currentTerm: 2, commitIndex: 1 });
  expect(stage.broken).toEqual(['commitOwnTerm']);
});

test('refusalKeepsTimer: a leader that is deposed by a request that it refuses starts its election timer', () => {
  const initial = [
    { currentTerm: 1, votedFor: 1, role: 'leader', votesGranted: [1, 3], log: [1] },
    { currentTerm: 2, votedFor: 2, role: 'leader', votesGranted: [2, 3], log: [2] },
    { currentTerm: 2, votedFor: 2, up: false },
  ] as const;
  const stage = new TestCluster({ initial, brokenRules: { refusalKeepsTimer: true } });
  stage.heartbeat(2).deliver(2, 1).crash(2).until(1000);

  expect(stage.raft(1).role).toBe('candidate');
});

test('answerByIndex: a request that a snapshot has overtaken does not hold up later ones', () => {
  const raft = { noOpOnElection: true, snapshotEntries: 1 };
  const stage = manualCluster({ raft, brokenRules: { answerByIndex: true } })
    .elect(1, 2)
    .settle(1, 2, 3);
  stage.command(1).dropAll().timeOut(2).settle(2, 3).dropAll().heartbeat(2).settle(1, 2, 3);
  stage.timeOut(1).settle(1, 2, 3).command(1).settle(1, 2, 3, CLIENT);

  expect(stage.finished).toMatchObject([{ request: 2, outcome: 'ok' }]);
});

test('leaderCountsItself: it also takes effect together with countLearners', () => {
  const stage = manualWithVoters(3, 3, {
    brokenRules: { countLearners: true, leaderCountsItself: true },
    raft: { membership: 'single', noOpOnElection: false, commitBeforeChange: false },
  });
  stage.change(1, { kind: 'removeServer', server: 1 }).settle(1, 2);

  expect(stage.broken).toContain('onlyVotersCount');
});

test('stackChanges: a deposed leader is caught although the others have committed at the same index', () => {
  const stage = manualWithVoters(3, 3, {
    brokenRules: { stackChanges: true },
    raft: { membership: 'single', noOpOnElection: true, commitBeforeChange: false },
  });
  stage.elect(2, 3).settle(2, 3);
  stage.change(1, { kind: 'demote', server: 3 }).change(1, { kind: 'promote', server: 3 });

  expect(stage.broken).toEqual(['oneChangeAtATime']);
});
