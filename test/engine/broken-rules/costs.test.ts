import { describe, expect, test } from 'vitest';
import { configurationOfVoters } from '#raft/configuration.ts';
import { ledByS1WithVoters, manualWithVoters, withVoters } from '../../raft/extensions/membership-support.ts';
import {
  baseSettings,
  candidate,
  follower,
  leader,
  receive,
  requestVote,
  type ServerSettings,
  set,
  timeoutNow,
} from '../../raft/support.ts';
import { CLIENT, type ClusterOptions, manualCluster, TestCluster } from '../../raft/test-cluster.ts';
import { runWithAndWithoutRule } from './with-and-without-rule.ts';

/**
 * Broken rules that cause extra elections or lost responses but violate no invariant, and those whose harm random runs
 * show too rarely. Each has its own scenario, compared with the same scenario with the rule intact.
 */

/** Returns the highest term of any server. */
const maxTerm = (stage: TestCluster): number => Math.max(...stage.servers.map(({ currentTerm }) => currentTerm));

describe('votes and timers', () => {
  test('resetTimerOnAnyVoteRequest: a server that cannot win keeps those that could from starting an election', () => {
    const log = (lastTerm: number) => ({ currentTerm: 2, log: [1, 1, ...(lastTerm === 2 ? [2] : [])] });
    // S4 starts the first election but lacks entries that S2 and S3 have, so its requests are refused.
    const { broken, kept } = runWithAndWithoutRule(
      'resetTimerOnAnyVoteRequest',
      (cast) =>
        new TestCluster({
          servers: 5,
          initial: [{ up: false }, log(2), log(2), log(1), log(1)],
          timeouts: [[], [230, 230], [260, 260], new Array<number>(20).fill(150), [240, 240]],
          election: [230, 260],
          ...cast,
        }),
    );
    expect(broken.until(1500).leaders).toEqual([]);
    expect(broken.raft(4).currentTerm).toBe(12);
    expect(kept.until(1500).leaders).toEqual([2]);
  });

  test('sameTimeoutAgain: servers that split the vote once split it forever', () => {
    const timeouts = [
      [150, 200],
      [150, 290],
    ];
    const { broken, kept } = runWithAndWithoutRule('sameTimeoutAgain', (cast) =>
      new TestCluster({ servers: 2, timeouts, ...cast }).until(3000),
    );
    expect(broken.leaders).toEqual([]);
    expect(broken.servers.map(({ currentTerm }) => currentTerm)).toEqual([20, 20]);
    expect(kept.leaders).toEqual([1]);
    const drawn = new TestCluster({
      servers: 5,
      latency: [70, 70],
      election: [150, 151],
      brokenRules: { sameTimeoutAgain: true },
    });
    const first = drawn
      .until(200)
      .of('TimerSet')
      .filter(({ fact }) => fact.timer === 0 && fact.dueAtUs <= 151_000);
    const again = drawn
      .until(2000)
      .of('TimerSet')
      .filter(({ server, fact }) => server === 1 && fact.timer === 0);
    const [own] = first.filter(({ server }) => server === 1);
    expect(new Set(again.map(({ atUs, fact }) => fact.dueAtUs - atUs))).toEqual(new Set([own?.fact.dueAtUs]));
  });

  test('candidateWaits: a split vote is never resolved', () => {
    const timeouts = [
      [150, 200],
      [150, 290],
    ];
    const { broken, kept } = runWithAndWithoutRule('candidateWaits', (cast) =>
      new TestCluster({ servers: 2, timeouts, ...cast }).until(5000),
    );
    expect(broken.servers.map(({ role, currentTerm }) => [role, currentTerm])).toEqual([
      ['candidate', 1],
      ['candidate', 1],
    ]);
    expect(kept.leaders).toEqual([1]);
  });

  test('keepVoteInNewTerm: the vote from the previous term costs an extra election', () => {
    const play = (cast: ClusterOptions) => manualCluster(cast).elect(1, 2, 3).settle(1, 2, 3).crash(1).elect(2, 3);
    const { broken, kept } = runWithAndWithoutRule('keepVoteInNewTerm', play);
    expect(broken.leaders).toEqual([]);
    expect(broken.of('VoteDecided').at(-1)?.fact.decision).toMatchObject({
      outcome: false,
      brokenBy: 'keepVoteInNewTerm',
    });
    expect(broken.elect(2, 3).raft(2)).toMatchObject({ role: 'leader', currentTerm: 3 });
    expect(kept.raft(2)).toMatchObject({ role: 'leader', currentTerm: 2 });
  });

  test('voteInNewerTermOnly: a repeated vote request is refused, as is one in the voter’s current term', () => {
    // S2 has voted for S1; its answer is lost, and S1 asks again.
    const play = (cast: ClusterOptions) =>
      manualCluster(cast).timeOut(1).deliver(1, 2).dropAll().heartbeat(1).exchange(1, 2);
    const { broken, kept } = runWithAndWithoutRule('voteInNewerTermOnly', play);
    expect(broken.raft(2).votedFor).toBe(1);
    expect(broken.leaders).toEqual([]);
    expect(kept.leaders).toEqual([1]);
    // S3 has learnt term 5 from an answer and has not voted in it.
    const asked = requestVote({ term: 5, candidateId: 1, lastLogIndex: 1, lastLogTerm: 4 });
    const settings: ServerSettings = { ...baseSettings, broken: ['voteInNewerTermOnly'] };
    const s3 = follower({ id: 3, term: 5, voters: 5, log: [4] });
    expect(receive(s3, 1, asked, settings).server.votedFor).toBeNull();
    expect(receive(s3, 1, asked).server.votedFor).toBe(1);
  });

  test('refuseOutsiders: the only server that could win is not elected', () => {
    // S4 was added. S1, S2 and S4 have the configuration, S3 does not; only S1 and S4 have the command after it.
    const play = (cast: ClusterOptions): TestCluster =>
      manualWithVoters(3, 4, cast)
        .change(1, { kind: 'addServer', server: 4 })
        .exchange(1, 2)
        .settle(1, 4)
        .dropAll()
        .command(1, set('x', 3))
        .exchange(1, 4)
        .crash(1)
        .dropAll();
    const everybodyTries = (stage: TestCluster): TestCluster => {
      for (const id of [2, 3, 4, 2, 4]) stage.timeOut(id).settle(2, 3, 4);
      return stage;
    };
    const { broken, kept } = runWithAndWithoutRule('refuseOutsiders', play);
    expect(kept.raft(3).configuration).toEqual(withVoters(1, 2, 3));
    expect(
      everybodyTries(broken)
        .of('RoleChanged')
        .filter(({ fact }) => fact.to === 'leader'),
    ).toHaveLength(1);
    expect(everybodyTries(kept).leaders).toEqual([4]);
  });

  test('refuseOutsiders: the term of a server that was removed does not depose the leader', () => {
    // S3 does not hear of its removal, and starts an election.
    const play = (cast: ClusterOptions): TestCluster =>
      manualWithVoters(3, 3, cast)
        .change(1, { kind: 'removeServer', server: 3 })
        .settle(1, 2)
        .dropAll()
        .timeOut(3)
        .exchange(3, 1)
        .exchange(3, 2);
    const { broken, kept } = runWithAndWithoutRule('refuseOutsiders', play);
    expect(broken.raft(1)).toMatchObject({ role: 'leader', currentTerm: 1 });
    expect(broken.raft(2).currentTerm).toBe(1);
    expect(kept.raft(1)).toMatchObject({ role: 'follower', currentTerm: 2 });
  });

  test('useCommittedConfiguration: a new voter cannot replace a crashed one until it is known to be committed', () => {
    const play = (cast: ClusterOptions): TestCluster =>
      manualWithVoters(2, 3, cast)
        .change(1, { kind: 'addServer', server: 3 })
        .settle(1, 3)
        .exchange(1, 2)
        .crash(1)
        .dropAll()
        .timeOut(2)
        .settle(2, 3)
        .timeOut(3)
        .settle(2, 3);
    const { broken, kept } = runWithAndWithoutRule('useCommittedConfiguration', play);
    expect(broken.leaders).toEqual([]);
    expect(kept.leaders).toHaveLength(1);
  });
});

describe('a server in a newer term', () => {
  /**
   * S3 was isolated for a long time and has a newer term. With stickiness, only its response to the leader brings it
   * back.
   */
  function rejoinAfterIsolation(cast: ClusterOptions): TestCluster {
    const timeouts = [[100], [900], [900]];
    const stage = new TestCluster({ timeouts, raft: { stickiness: true }, ...cast }).until(400);
    return stage.partition([1, 2], [3]).until(3000).heal().until(9000);
  }

  test.each(['dropStaleAppends', 'ignoreTermInAnswers'] as const)('%s: it never rejoins the cluster', (name) => {
    const { broken, kept } = runWithAndWithoutRule(name, rejoinAfterIsolation);
    expect(broken.leaders).toEqual([1]);
    expect(broken.raft(1).currentTerm).toBe(1);
    expect(broken.raft(3)).toMatchObject({ role: 'candidate', currentTerm: maxTerm(broken), leaderId: null });
    expect(new Set(kept.servers.map(({ leaderId }) => leaderId))).toEqual(new Set(kept.leaders));
    expect(kept.leaders).toHaveLength(1);
  });
});

describe('a leader’s view of its followers', () => {
  test('countStaleAcks: an acknowledgement of entries that have been replaced since', () => {
    // S2 stores an entry of term 1, and its answer is late. S3 leads term 2 and replaces it. S1 leads term 3.
    const play = (cast: ClusterOptions): TestCluster => {
      const stage = manualCluster({ servers: 5, ...cast })
        .elect(1, 4, 5)
        .deliver(1, 2, 'AppendEntriesRequest');
      const [late] = stage.between(2, 1, 'AppendEntriesResponse');
      if (late === undefined) throw new Error('S2 answers');
      stage.drop(1, 3, 'RequestVoteRequest').drop(1, 3).timeOut(3);
      for (const other of [1, 2, 4, 5]) stage.drop(3, other);
      stage.elect(3, 4, 5).deliver(3, 2, 'AppendEntriesRequest').deliver(3, 1, 'RequestVoteRequest');
      expect(stage.terms(2)).toEqual([2]);
      stage.timeOut(1);
      for (const voter of [4, 5]) {
        while (stage.between(1, voter).length > 1) stage.drop(1, voter);
        while (stage.between(voter, 1).length > 0) stage.drop(voter, 1);
        stage.exchange(1, voter);
      }
      expect(stage.raft(1)).toMatchObject({ role: 'leader', currentTerm: 3, matchIndex: [0, 0, 0, 0, 0, 0] });
      return stage.act({ do: 'deliver', message: late });
    };
    const { broken, kept } = runWithAndWithoutRule('countStaleAcks', play);
    expect(broken.broken).toEqual(['matchIndexIsTrue']);
    expect(kept.broken).toEqual([]);
  });
});

describe('configuration changes', () => {
  test('leaveWithoutAWord: no remaining server learns that the change is committed', () => {
    const raft = { membership: 'single', commitBeforeChange: true, noOpOnElection: false } as const;
    const play = (cast: ClusterOptions): TestCluster =>
      ledByS1WithVoters(3, 3, { raft, ...cast })
        .ask(1)
        .until(700)
        .change(1, { kind: 'removeServer', server: 1 })
        .until(740)
        .crash(1)
        .until(5000);
    const { broken, kept } = runWithAndWithoutRule('leaveWithoutAWord', play);
    for (const stage of [broken, kept]) {
      expect(stage.raft(2).configurationIndex).toBe(2);
      expect(stage.leaders).not.toContain(1);
      expect(stage.leaders).toHaveLength(1);
    }
    expect([2, 3].map((id) => broken.raft(id).commitIndex)).toEqual([1, 1]);
    expect([2, 3].map((id) => kept.raft(id).commitIndex)).toEqual([2, 2]);
  });

  test('outsiderStands: a non-voter takes the leadership away', () => {
    const outsider = follower({ id: 3, term: 2, voters: [1, 2], log: [1] });
    const settings: ServerSettings = { ...baseSettings, broken: ['outsiderStands'] };
    const order = timeoutNow({ term: 2, leaderId: 1, lastLogIndex: 1 });
    expect(receive(outsider, 1, order).server).toBe(outsider);
    const stood = receive(outsider, 1, order, settings);
    expect(stood.server).toMatchObject({ role: 'candidate', currentTerm: 3 });
    const request = stood.sent.find(({ to }) => to === 1)?.message;
    if (request?.type !== 'RequestVoteRequest') throw new Error('S1 is asked');
    expect(receive(leader({ term: 2, voters: [1, 2], log: [1] }), 3, request).server.role).toBe('follower');
    expect(candidate({ id: 3 }).configuration).toEqual(configurationOfVoters([1, 2, 3]));
  });
});

describe('clients', () => {
  test('failWhenDeposed: a command reported as failed takes effect anyway', () => {
    const play = (cast: ClusterOptions): TestCluster => {
      const stage = manualCluster(cast).elect(1, 2).settle(1, 2).command(1, set('x', 3));
      stage.deliver(1, 2, 'AppendEntriesRequest').dropAll().elect(2, 3).settle(1, 2, 3);
      return stage.settle(1, CLIENT).read(2).settle(1, 2, 3, CLIENT);
    };
    const { broken, kept } = runWithAndWithoutRule('failWhenDeposed', play);
    for (const stage of [broken, kept]) expect(stage.finished.at(-1)).toMatchObject({ result: { value: 3 } });
    expect(broken.finished[0]).toMatchObject({ outcome: 'failed' });
    expect(kept.finished[0]).toMatchObject({ outcome: 'unknown' });
  });
});
