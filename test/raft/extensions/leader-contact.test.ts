import { describe, expect, test } from 'vitest';
import type { Server } from '#raft/server.ts';
import {
  append,
  appendFailure,
  appendSuccess,
  baseSettings,
  candidate,
  deepFreeze,
  follower,
  heartbeat,
  leader,
  receive,
  requestVote,
} from '../support.ts';
import { CLIENT, ledByS1 } from '../test-cluster.ts';

const MS = 1000;
const checking = { ...baseSettings, checkQuorum: true };
const sticky = { ...baseSettings, stickiness: true };

function at(server: Server, message: Parameters<typeof receive>[2], ms: number, config = sticky, from = 3) {
  return receive(server, from, message, config, ms);
}

const heartbeatAt = (server: Server, ms: number) => heartbeat(server, checking, ms);

describe('a leader without a majority', () => {
  test('checkQuorumRule: steps down in its term when no majority answers for an election timeout', () => {
    const stage = ledByS1({ servers: 5, raft: { checkQuorum: true } });
    stage.partition([1, 2], [3, 4, 5]).until(800);
    expect(stage.depositions).toMatchObject([
      {
        server: 1,
        fact: { to: 'follower', term: 1, edge: 'stepsDown', decision: { rule: 'checkQuorumRule', outcome: true } },
      },
    ]);
    const [fallen] = stage.depositions;
    // The last responses arrived at most one heartbeat before the cut, and the leader checks at every heartbeat.
    expect(fallen?.atUs).toBeGreaterThanOrEqual(500 * MS);
    expect(fallen?.atUs).toBeLessThanOrEqual(620 * MS);
    expect(stage.broken).toEqual([]);
  });

  test('checkQuorumRule: stays while a majority answers, and does not look unless it is switched on', () => {
    const part = [
      [1, 2, 3],
      [4, 5],
    ];
    const timeouts = [[100], [900], [900], [9000], [9000]];
    const active = ledByS1({ servers: 5, timeouts, raft: { checkQuorum: true } })
      .partition(...part)
      .until(3000);
    expect(active.leaders).toEqual([1]);
    expect(active.depositions).toEqual([]);
    const plain = ledByS1().partition([1], [2, 3]).until(3000);
    expect(plain.raft(1)).toMatchObject({ role: 'leader', currentTerm: 1 });
    expect(ledByS1({ servers: 1, timeouts: [[100]], raft: { checkQuorum: true } }).until(3000).leaders).toEqual([1]);
  });

  test('checkQuorumRule: keeps its vote, stops its heartbeats and waits for an election timeout', () => {
    const old = leader({ term: 3, log: [3] });
    const { server, effects } = heartbeatAt(old, 150);
    expect(server).toMatchObject({ role: 'follower', currentTerm: 3, votedFor: 1, leaderId: null });
    expect(effects.map(({ type }) => type)).toEqual(['Abandon', 'ResetElectionTimer', 'StopHeartbeatTimer']);
    expect(heartbeatAt(old, 149).server.role).toBe('leader');
    // A rejection counts as a response, but one of an older term does not.
    for (const [message, role] of [
      [appendSuccess(3, 0), 'leader'],
      [appendFailure(3, 0), 'leader'],
      [appendSuccess(2, 0), 'follower'],
    ] as const) {
      expect(heartbeatAt(at(old, message, 60, checking).server, 200).server.role).toBe(role);
    }
    const elected = at(
      candidate({ term: 3 }),
      { type: 'RequestVoteResponse', term: 3, voteGranted: true },
      1000,
      checking,
    );
    expect(heartbeatAt(elected.server, 1149).server.role).toBe('leader');
    expect(heartbeatAt(elected.server, 1150).server.role).toBe('follower');
  });

  test('deposedLeaderForgets: what it was asked ends as unknown, and it names no leader', () => {
    const stage = ledByS1({ raft: { checkQuorum: true }, clientTimeout: 5000 })
      .partition([1, CLIENT], [2, 3])
      .ask(1)
      .until(650);
    expect(stage.finished).toMatchObject([{ outcome: 'unknown', reason: 'leadershipLost' }]);
    expect(stage.raft(1)).toMatchObject({ leaderId: null });
    stage.act({ do: 'freezeTimer', server: 1, timer: 0 }).ask(1).until(700);
    expect(stage.finished.slice(1)).toMatchObject([{ outcome: 'failed', reason: 'noLeaderKnown' }]);
    expect(heartbeatAt(leader({ term: 3 }), 150).server.leaderId).toBeNull();
  });
});

describe('a server that comes back', () => {
  test('isolatedServerTerms: a server that nobody answers enters a new term with every timeout', () => {
    const stage = ledByS1({ timeouts: [[100], [900], [900, ...new Array<number>(9).fill(200)]] });
    stage.partition([1, 2], [3]).until(2200);
    const stood = stage.of('RoleChanged').filter(({ server, fact }) => server === 3 && fact.to === 'candidate');
    expect(stood.length).toBeGreaterThan(5);
    expect(stood.map(({ fact }) => fact.term)).toEqual(stood.map((_, place) => place + 2));
    expect(stage.leaders).toEqual([1]);
    expect(stage.raft(1).currentTerm).toBe(1);
  });

  test('isolatedServerReturns: its higher term deposes a healthy leader, once', () => {
    const stage = ledByS1({ servers: 5 }).partition([1, 2, 3, 4], [5]);
    stage.until(3000);
    const inflated = stage.raft(5).currentTerm;
    expect(inflated).toBeGreaterThan(5);
    expect(stage.depositions).toEqual([]);
    stage.heal().until(6000);
    expect(stage.depositions).toMatchObject([{ server: 1, fact: { edge: 'discoversNewTerm' } }]);
    expect(stage.leaders).toHaveLength(1);
    expect(stage.raft(5).currentTerm).toBeGreaterThanOrEqual(inflated);
    expect(stage.broken).toEqual([]);
  });
});

describe('a server in contact with a leader', () => {
  const heard = at(follower({ term: 2, log: [1] }), append({ term: 2, prev: [1, 1] }), 100, sticky, 2).server;
  const asks = requestVote({ term: 3, candidateId: 3, lastLogIndex: 9, lastLogTerm: 2 });

  test('stickinessRule: ignores a candidate within the shortest election timeout, and its term', () => {
    for (const term of [2, 3, 9]) {
      const { server, effects } = at(heard, { ...asks, term }, 249);
      expect(server).toBe(heard);
      expect(effects).toEqual([]);
    }
    expect(at(heard, asks, 250)).toMatchObject({ server: { currentTerm: 3, votedFor: 3 }, resetsTimer: true });
    expect(at(heard, asks, 249, baseSettings).server).toMatchObject({ currentTerm: 3, votedFor: 3 });
    const again = at(heard, append({ term: 2, prev: [1, 1] }), 200, sticky, 2).server;
    expect(at(again, asks, 349).server).toBe(again);
    expect(at(heard, { ...asks, term: 1 }, 120).sent).toMatchObject([
      { to: 3, message: { term: 2, voteGranted: false } },
    ]);
    const explained = at(heard, asks, 249, { ...sticky, explain: true }).effects;
    const values = { requestTerm: 3, currentTerm: 2, sinceContactUs: 149 * MS, electionTimeoutUs: 150 * MS };
    expect(explained).toMatchObject([
      { note: { type: 'CandidateIgnored', candidate: 3, decision: { rule: 'stickinessRule', values } } },
    ]);
  });

  test('stickinessRule: so does a leader, while a majority answers it', () => {
    const leading = at(leader({ term: 2, log: [1] }), appendSuccess(2, 1), 100, sticky, 2).server;
    expect(at(leading, asks, 249).server).toBe(leading);
    expect(at(leading, asks, 250).server).toMatchObject({ role: 'follower', currentTerm: 3 });
    const plain = at(deepFreeze(leading), asks, 249, baseSettings);
    expect(plain.server).toMatchObject({ role: 'follower', currentTerm: 3 });
  });

  test('stickinessRule: elections without a leader go as ever', () => {
    const stage = ledByS1({ raft: { stickiness: true } })
      .crash(1)
      .until(3000);
    expect(stage.leaders).toHaveLength(1);
    expect(stage.broken).toEqual([]);
  });

  test('voteWithoutLeader: who has heard from no leader yet votes at once', () => {
    for (const ms of [0, 1, 1000]) expect(at(follower(), requestVote({ candidateId: 3 }), ms).server.votedFor).toBe(3);
    // This also holds for a server that knows a leader only from before its start, and for one that has left that
    // leader's term.
    expect(at(follower({ knows: 2 }), requestVote({ term: 2, candidateId: 3 }), 0).server.votedFor).toBe(3);
    const moved = at(heard, appendSuccess(3, 0), 110).server;
    expect(at(moved, asks, 111).server).toMatchObject({ currentTerm: 3, votedFor: 3 });
    expect(ledByS1({ raft: { stickiness: true } }).leaders).toEqual([1]);
  });

  test('serverInHigherTerm: a server stuck in a higher term is freed: the leader hears of that term and steps down, once', () => {
    const stage = ledByS1({ raft: { stickiness: true, checkQuorum: true } })
      .partition([1, 2], [3])
      .until(3000);
    const stuck = stage.raft(3).currentTerm;
    expect(stuck).toBeGreaterThan(5);
    stage.heal().until(3900);
    expect(stage.depositions).toMatchObject([{ server: 1, fact: { edge: 'discoversNewTerm' } }]);
    const terms = stage.servers.map(({ currentTerm }) => currentTerm);
    expect(new Set(terms).size).toBe(1);
    expect(stage.leaders).toHaveLength(1);
    expect(stage.broken).toEqual([]);
  });
});

test('checkQuorumRule: a leader at which the switch is turned on has an election timeout to hear from a majority', () => {
  const switchedOn = () => ledByS1().act({ do: 'setSwitches', server: 1, switches: { checkQuorum: true } });

  expect(switchedOn().until(1000).depositions).toEqual([]);
  expect(switchedOn().partition([1], [2, 3]).until(1000).depositions).toMatchObject([{ atUs: 570_000 }]);
});
