import { describe, expect, test } from 'vitest';
import { ELECTION_TIMER } from '#engine/cluster/types.ts';
import { rememberStart } from '#raft/extensions/lease.ts';
import type { Leader } from '#raft/server.ts';
import {
  append,
  appendSuccess,
  baseSettings,
  deepFreeze,
  follower,
  heartbeat,
  leader,
  receive,
  requestVote,
  set,
  vote,
} from '../support.ts';
import { CLIENT, type TestCluster } from '../test-cluster.ts';
import { leaseSettings, ledWithX, MS, manualWithX, readOutcomes, receiveRead, servesRead } from './reads-support.ts';

describe('leases', () => {
  const config = leaseSettings;
  /** A leader of term 2 that began its first round at 100 ms; S2 answers at `ms`. */
  function leased(ms: number, settings = config): Leader {
    const stops = heartbeat(leader({ term: 2, log: [1, 2], commit: 2, match: [2, 2, 0] }), settings, 100).server;
    return receive(stops, 2, { ...appendSuccess(2, 2), round: 1 }, settings, ms).server as Leader;
  }

  test('leaseRule: runs from the beginning of the last round that a majority has answered', () => {
    expect(leased(120).rounds.leaseUntilUs).toBe(250 * MS);
    expect(leased(240).rounds.leaseUntilUs).toBe(250 * MS);
    expect(servesRead(receiveRead(leased(120), 249, 'lease').effects)).toBe(true);
    expect(servesRead(receiveRead(leased(120), 250, 'lease').effects)).toBe(false);
    const open = heartbeat(leased(120), config, 150).server;
    expect(open).toMatchObject({ rounds: { started: 2, confirmed: 1, leaseUntilUs: 250 * MS } });
    const late = receive(open, 3, { ...appendSuccess(2, 2), round: 1 }, config, 160).server;
    expect(late).toMatchObject({ rounds: { confirmed: 1, leaseUntilUs: 250 * MS } });
  });

  test('leaseRule: a leader that never had a lease has none, even if its clock is negative', () => {
    const unleased = leader({ term: 2, log: [1, 2], commit: 2, match: [2, 2, 0] });
    expect(servesRead(receiveRead(unleased, -100, 'lease').effects)).toBe(false);
  });

  test('leaseRule: is shorter than an election timeout by what clocks may drift', () => {
    const drifting = { ...config, clockDriftPercent: 20 };
    expect(leased(120, drifting).rounds.leaseUntilUs).toBe(225 * MS);
    expect(servesRead(receiveRead(leased(120, drifting), 225, 'lease', drifting).effects)).toBe(false);
    const careless = { ...drifting, broken: ['ignoreClockDrift'] as const };
    expect(leased(120, careless).rounds.leaseUntilUs).toBe(250 * MS);
  });

  test('leaseRule: needs something committed in its own term', () => {
    const fresh = deepFreeze({ ...leased(120), commitIndex: 1, lastApplied: 1 });
    const { server, effects } = receiveRead(fresh, 130, 'lease', { ...config, explain: true });
    expect(servesRead(effects)).toBe(false);
    expect(server.reads.toArray()).toMatchObject([{ mode: 'readIndex', readIndex: null }]);
    const values = {
      termAtCommitIndex: 1,
      currentTerm: 2,
      localUs: 130 * MS,
      leaseUntilUs: 250 * MS,
      mayBeReplaced: false,
    };
    expect(effects).toContainEqual({
      type: 'Note',
      note: {
        type: 'LeaseChecked',
        tag: { client: CLIENT, request: 7 },
        decision: { rule: 'leaseRule', values, outcome: false },
      },
    });
  });

  test('leaseRule: a leader answers at once while it has a lease, and asks a majority when it has none', () => {
    const stage = ledWithX({ raft: { reads: 'lease', stickiness: true } })
      .read(1)
      .until(420);
    expect(stage.finished.at(-1)).toMatchObject({ outcome: 'ok', result: { value: 3 }, read: 'lease' });
    stage.partition([1], [2, 3]).read(1).until(460);
    expect(stage.finished).toHaveLength(3);
    stage.until(700).read(1).until(1000);
    expect(stage.finished).toHaveLength(3);
    expect(stage.of('LeaseChecked').at(-1)).toMatchObject({ fact: { decision: { outcome: false } } });
    // A leader without leases asks a majority, whatever read mode the command requests.
    const plain = ledWithX().read(1, 'lease').until(600);
    expect(plain.finished.at(-1)).toMatchObject({ outcome: 'ok', read: 'readIndex' });
    const remote = ledWithX({ raft: { reads: 'lease', stickiness: true } })
      .read(3)
      .until(440);
    expect(remote.finished.at(-1)).toMatchObject({ outcome: 'ok', read: 'lease', server: 3 });
  });

  test('leaseRule: a leader that was paused looks at its clock before it answers', () => {
    const stage = ledWithX({ raft: { reads: 'lease', stickiness: true }, clientTimeout: 9000 });
    const freeze = { do: 'freezeTimer', timer: ELECTION_TIMER } as const;
    stage.act({ ...freeze, server: 2 }, { ...freeze, server: 3 }, { do: 'pause', server: 1 });
    stage.until(1500).read(1).until(1600).act({ do: 'resume', server: 1 }).until(1601);
    expect(stage.of('LeaseChecked').at(-1)).toMatchObject({ fact: { decision: { outcome: false } } });
    expect(stage.of('ReadServed')).toEqual([]);
  });

  test('leaseRule: needs stickiness: without it somebody else can lead while the lease runs', () => {
    const play = (stickiness: boolean): TestCluster => {
      const stage = ledWithX({ raft: { reads: 'lease', stickiness } }).partition([1], [2, 3]);
      // S2 starts an election although it has just heard from S1.
      stage.timeOut(2).until(450).ask(2, set('x', 9)).until(480).read(1).until(520);
      return stage;
    };
    expect(play(true).raft(3).currentTerm).toBe(1);
    expect(play(false).leaders).toEqual([1, 2]);
    expect(readOutcomes(play(false))).toContainEqual(['ok', 9, undefined]);
    expect(readOutcomes(play(false))).toContainEqual(['ok', 3, 'lease']);
  });

  test('leaseRule: is void from the moment that it hands over, and a round serves instead', () => {
    const play = (keepLeaseOnTransfer: boolean): TestCluster =>
      ledWithX({
        raft: { reads: 'lease', stickiness: true, leadershipTransfer: true },
        brokenRules: { keepLeaseOnTransfer },
      })
        .transfer(1, 2)
        .read(1)
        .until(415);
    const kept = play(true).of('ReadServed').at(-1);
    expect(kept).toMatchObject({ fact: { mode: 'lease' } });
    expect(play(true).of('LeaseChecked').at(-1)).toMatchObject({
      fact: { decision: { outcome: true, brokenBy: 'keepLeaseOnTransfer' } },
    });
    expect(play(false).of('LeaseChecked').at(-1)).toMatchObject({
      fact: { decision: { outcome: false, values: { mayBeReplaced: true } } },
    });
    expect(play(false).of('ReadServed')).toEqual([]);
  });

  test('leaseRule: a voter that restarts keeps the promise that it has forgotten', () => {
    const back = follower({ term: 2, log: [2] });
    expect(rememberStart(back, 70, config)).toMatchObject({ heardLeaderUs: 70 });
    expect(rememberStart(back, 70, baseSettings)).toBe(back);
    expect(rememberStart(follower({ term: 0 }), 70, config)).toMatchObject({ heardLeaderUs: null });
    const stage = ledWithX({ raft: { reads: 'lease', stickiness: true } })
      .partition([1], [2, 3])
      .reboot(3)
      .timeOut(2);
    stage.until(450);
    expect(stage.of('CandidateIgnored')).toMatchObject([{ server: 3, fact: { candidate: 2 } }]);
    const asks = requestVote({ term: 3, candidateId: 2, lastLogIndex: 9, lastLogTerm: 9 });
    const ready = rememberStart(back, 0, config);
    expect(receive(ready, 2, asks, config, 150).server.votedFor).toBe(2);
  });
});

describe('a follower that a lease relies on', () => {
  const promised = receive(follower({ id: 3 }), 1, append({ leader: 1 }), leaseSettings, 100).server;
  const request = requestVote({ term: 3 });

  test('leaseRule: ignores candidates for an election timeout, even if a late reply raises its term', () => {
    const raised = receive(promised, 2, vote(2, false), leaseSettings, 120).server;
    expect(raised.currentTerm).toBe(2);

    expect(receive(raised, 2, request, leaseSettings, 249).server).toBe(raised);
    expect(receive(raised, 2, request, leaseSettings, 250).server.votedFor).toBe(2);
  });

  test('voteWithoutLeader: is free after a transfer, and in a newer term if there are no leases', () => {
    const transferred = receive(promised, 2, requestVote({ term: 2, byTransfer: true }), leaseSettings, 120).server;
    expect(receive(transferred, 2, request, leaseSettings, 130).server.currentTerm).toBe(3);

    const withoutLeases = { ...baseSettings, stickiness: true };
    const raised = receive(promised, 2, vote(2, false), withoutLeases, 120).server;
    expect(receive(raised, 2, request, withoutLeases, 130).server.votedFor).toBe(2);
  });
});

test('transferVoteRequest: with leases, the target asks for votes only once its new term is durable', () => {
  const raft = { reads: 'lease', stickiness: true, leadershipTransfer: true, overlapVoteWrite: true } as const;
  const stage = manualWithX({ raft }).act({ do: 'setDisk', server: 2, speed: 'hangs' });

  stage.transfer(1, 2).deliver(1, 2);
  expect(stage.raft(2).role).toBe('candidate');
  expect(stage.between(2, 3)).toEqual([]);

  stage.act({ do: 'setDisk', server: 2, speed: null }).until(1);
  expect(stage.between(2, 3)).toMatchObject([{ message: { type: 'RequestVoteRequest', byTransfer: true } }]);
});
