import { describe, expect, test } from 'vitest';
import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import type { Server } from '#raft/server.ts';
import {
  append,
  appendSuccess,
  baseSettings,
  candidate,
  completeWrite,
  follower,
  heartbeat,
  leader,
  preCandidate,
  preVote,
  preVoteRequest,
  receive,
  removedS1,
  requestVote,
  responseOf,
  timeOut,
  vote,
} from '../support.ts';
import { type ClusterOptions, ledByS1, type TestCluster } from '../test-cluster.ts';

const MS = 1000;
const asking = { ...baseSettings, preVote: true };

function at(server: Server, message: Parameters<typeof receive>[2], ms = 1000, config = asking, from = 2) {
  return receive(server, from, message, config, ms);
}

function broken(name: BrokenRuleName) {
  return { ...asking, broken: [name] };
}

const ledWithPreVote = (options: ClusterOptions = {}): TestCluster =>
  ledByS1({ ...options, raft: { preVote: true, ...options.raft } });

describe('asking first', () => {
  test('preVoteMajorityRule: a server whose timer runs out asks all other voters about the next term', () => {
    for (const server of [follower({ term: 2, log: [1, 2], vote: 3 }), candidate({ term: 2, log: [1, 2] })]) {
      const { server: next, sent, resetsTimer } = timeOut(server, asking);
      expect(next).toMatchObject({ role: 'pre-candidate', preVotesGranted: [1], preVotesRefused: [], leaderId: null });
      const message = { type: 'PreVoteRequest', term: 3, candidateId: 1, lastLogIndex: 2, lastLogTerm: 2 };
      expect(sent).toEqual([
        { to: 2, message },
        { to: 3, message },
      ]);
      expect(resetsTimer).toBe(true);
    }
    expect(timeOut(follower({ knows: 2 }), asking).server.leaderId).toBeNull();
    expect(timeOut(leader(), asking).effects).toEqual([]);
    expect(timeOut(removedS1(), asking).sent.map(({ to }) => to)).toEqual([2, 3]);
    expect(timeOut(follower(), baseSettings).server).toMatchObject({ role: 'candidate', currentTerm: 2 });
  });

  test('preVoteMajorityRule: it stands for election when a majority, itself included, would vote for it', () => {
    const asker = preCandidate({ term: 2, log: [1], voters: 5 });
    const one = at(asker, preVote(3), 0, asking, 2);
    expect(one.server).toMatchObject({ role: 'pre-candidate', currentTerm: 2, preVotesGranted: [1, 2] });
    expect(one.effects).toEqual([]);
    const again = at(one.server, preVote(3), 0, asking, 2);
    expect(again.server).toBe(one.server);
    const refused = at(one.server, preVote(2, false), 0, asking, 4);
    expect(refused.server).toMatchObject({ role: 'pre-candidate', preVotesGranted: [1, 2], preVotesRefused: [4] });
    expect(at(refused.server, preVote(2, false), 0, asking, 4).server).toBe(refused.server);
    const two = at(refused.server, preVote(3), 0, asking, 3);
    expect(two.server).toMatchObject({ role: 'candidate', currentTerm: 3, votedFor: 1 });
    expect(two.sent.map(({ to, message }) => [to, message.type, 'term' in message && message.term])).toEqual(
      [2, 3, 4, 5].map((to) => [to, 'RequestVoteRequest', 3]),
    );
    expect(two.resetsTimer).toBe(true);
    // A sole voter needs no pre-votes from others.
    expect(timeOut(follower({ voters: 1 }), asking).server).toMatchObject({ role: 'candidate', currentTerm: 2 });
  });

  test('preVoteMajorityRule: a server that nobody answers stays in its term and disturbs nobody when it comes back', () => {
    const plain = ledWithPreVote({ raft: { preVote: false } })
      .partition([1, 2], [3])
      .until(5000);
    expect(plain.raft(3).currentTerm).toBeGreaterThan(5);
    expect(plain.heal().until(9000).depositions).toHaveLength(1);
    const calm = ledWithPreVote().partition([1, 2], [3]).until(5000);
    expect(calm.raft(3)).toMatchObject({ role: 'pre-candidate', currentTerm: 1 });
    calm.heal().until(9000);
    expect(calm.depositions).toEqual([]);
    expect(calm.servers.map(({ currentTerm, role }) => [currentTerm, role])).toEqual([
      [1, 'leader'],
      [1, 'follower'],
      [1, 'follower'],
    ]);
    expect(calm.broken).toEqual([]);
  });

  test('preVoteMajorityRule: when the leader is gone the others elect another', () => {
    const stage = ledWithPreVote({ servers: 5 }).crash(1).until(3000);
    expect(stage.leaders).toHaveLength(1);
    const [won] = stage.of('RoleChanged').filter(({ fact }) => fact.edge === 'winsPreVotes' && fact.term > 1);
    expect(won?.fact).toMatchObject({
      from: 'pre-candidate',
      to: 'candidate',
      decision: { rule: 'preVoteMajorityRule', outcome: true },
    });
    // Its causes are the pre-votes, one of which arrived in this step.
    expect(won?.causes.length).toBeGreaterThan(0);
    expect(stage.broken).toEqual([]);
  });
});

describe('a transfer', () => {
  test('preVoteMajorityRule, transferReadyRule: the target stands at once, without asking', () => {
    const timeoutNow: Parameters<typeof receive>[2] = {
      type: 'TimeoutNowRequest',
      term: 3,
      leaderId: 2,
      lastLogIndex: 1,
    };
    const { server, sent } = at(follower({ term: 3, log: [3], knows: 2 }), timeoutNow);
    expect(server).toMatchObject({ role: 'candidate', currentTerm: 4 });
    expect(sent.map(({ message }) => message.type)).toEqual(['RequestVoteRequest', 'RequestVoteRequest']);
  });
});

describe('answering', () => {
  const asks = preVoteRequest({ term: 4, candidateId: 2, lastLogIndex: 2, lastLogTerm: 2 });
  const voter = follower({ term: 3, log: [1, 2] });
  const heard = at(voter, append({ term: 3, prev: [2, 2] }), 1000, asking, 3).server;

  test('preVoteRule: grants what it could vote for', () => {
    expect(responseOf(at(voter, asks))).toEqual({ type: 'PreVoteResponse', term: 4, voteGranted: true });
    expect(at(voter, asks).sent).toMatchObject([{ to: 2 }]);
    // In its own term, it grants a pre-vote only if it has not voted, or voted for the same candidate.
    for (const [given, granted] of [
      [null, true],
      [2, true],
      [3, false],
    ] as const) {
      const server = follower({ term: 3, log: [1, 2], vote: given });
      expect(responseOf(at(server, { ...asks, term: 3 }))).toMatchObject({ voteGranted: granted });
      expect(responseOf(at(server, asks))).toMatchObject({ voteGranted: true });
    }
    expect(responseOf(at(voter, { ...asks, term: 2 }))).toMatchObject({ voteGranted: false });
    expect(responseOf(at(candidate({ term: 3, log: [1, 2] }), asks))).toMatchObject({ voteGranted: true });
    expect(responseOf(at(preCandidate({ term: 3, log: [1, 2] }), asks))).toMatchObject({ voteGranted: true });
  });

  test('preVoteRule: refuses within the shortest election timeout of hearing from a leader', () => {
    expect(responseOf(at(heard, asks, 1149))).toEqual({ type: 'PreVoteResponse', term: 3, voteGranted: false });
    expect(responseOf(at(heard, asks, 1150))).toMatchObject({ voteGranted: true });
    expect(responseOf(at(heard, { ...asks, term: 9 }, 1149))).toMatchObject({ voteGranted: false });
    expect(responseOf(at(heard, asks, 1149, broken('preVoteIgnoresLeader')))).toMatchObject({ voteGranted: true });
    const [effect] = at(heard, asks, 1149, { ...asking, explain: true }).effects;
    expect(effect).toMatchObject({
      note: {
        type: 'PreVoteDecided',
        candidate: 2,
        granted: false,
        decision: { rule: 'preVoteRule', values: { requestTerm: 4, currentTerm: 3, sinceContactUs: 149 * MS } },
      },
    });
  });

  test('preVoteRule: so does a leader, while a majority answers it', () => {
    const leading = at(leader({ term: 3, log: [1, 2] }), appendSuccess(3, 2), 1000, asking, 3).server;
    expect(responseOf(at(leading, asks, 1149))).toEqual({ type: 'PreVoteResponse', term: 3, voteGranted: false });
    expect(responseOf(at(leading, asks, 1150))).toMatchObject({ voteGranted: true });
    expect(at(leading, asks, 1150).server).toBe(leading);
    expect(responseOf(at(leading, { ...asks, term: 3 }, 1150))).toMatchObject({ voteGranted: false });
  });

  test('preVoteLogCheck: its log test is that of the vote', () => {
    const logs = [[], [1], [2], [1, 1], [1, 2], [1, 2, 2], [1, 1, 1, 1]];
    for (const own of logs) {
      for (const theirs of logs) {
        const lastLogIndex = theirs.length;
        const lastLogTerm = theirs.at(-1) ?? 0;
        const server = follower({ term: 3, log: own });
        const pre = responseOf(at(server, { ...asks, lastLogIndex, lastLogTerm }));
        const real = responseOf(at(server, requestVote({ term: 4, candidateId: 2, lastLogIndex, lastLogTerm })));
        expect(pre).toMatchObject({ voteGranted: real.type === 'RequestVoteResponse' && real.voteGranted });
      }
    }
    const behind = { ...asks, lastLogIndex: 1 };
    expect(responseOf(at(voter, behind))).toMatchObject({ voteGranted: false });
    expect(responseOf(at(voter, behind, 1000, broken('preVoteIgnoresLog')))).toMatchObject({ voteGranted: true });
  });

  test('preVoteChangesNothing: asking and granting change nothing', () => {
    const asker = timeOut(follower({ term: 3, vote: 2, log: [1, 2] }), asking);
    expect(asker.server).toMatchObject({ currentTerm: 3, votedFor: 2 });
    expect(asker.effects.map(({ type }) => type)).not.toContain('Persist');
    for (const server of [voter, heard, candidate({ term: 3 }), leader({ term: 3, log: [1, 2] })]) {
      for (const term of [3, 4, 9]) {
        const { server: next, effects } = at(server, { ...asks, term });
        expect(next).toBe(server);
        expect(effects.map(({ type }) => type)).toEqual(['Send']);
      }
    }
    expect(at(voter, asks, 1000, broken('preVoteResetsTimer')).resetsTimer).toBe(true);
    expect(at(voter, asks, 1000, broken('preVoteSpreadsTerm')).server.currentTerm).toBe(4);
    // It can still vote for somebody else in that term.
    expect(
      responseOf(at(at(voter, asks).server, requestVote({ ...asks, type: 'RequestVoteRequest', candidateId: 3 }))),
    ).toMatchObject({
      voteGranted: true,
    });
  });
});

describe('what ends the asking', () => {
  test('preCandidateFollows: a pre-candidate that hears the leader of its term follows it', () => {
    const asker = preCandidate({ term: 3, log: [1], vote: 1 });
    const { server, resetsTimer } = at(asker, append({ term: 3, prev: [1, 1] }));
    expect(server).toMatchObject({ role: 'follower', currentTerm: 3, votedFor: 1, leaderId: 2 });
    expect(resetsTimer).toBe(true);
    expect(at(server, preVote(4), 1000, asking, 3).server).toBe(server);
    expect(at(asker, append({ term: 2 })).server).toBe(asker);
    expect(at(asker, append({ term: 4 })).server).toMatchObject({ role: 'follower', currentTerm: 4 });
    expect(at(asker, requestVote({ term: 4, lastLogIndex: 1, lastLogTerm: 1 })).server).toMatchObject({
      role: 'follower',
      currentTerm: 4,
      votedFor: 2,
    });
  });

  test('repeatPreVoteRequests: without a majority it asks again after a new random timeout, in the same term', () => {
    const asker = preCandidate({ term: 3, votes: [1, 2], voters: 5 });
    const { server, sent, resetsTimer } = timeOut(asker, asking);
    expect(server).toMatchObject({ role: 'pre-candidate', currentTerm: 3, preVotesGranted: [1] });
    expect(sent.map(({ to }) => to)).toEqual([2, 3, 4, 5]);
    expect(resetsTimer).toBe(true);
    // Meanwhile it repeats its request to the servers that have not answered.
    expect(heartbeat(asker, asking).sent.map(({ to, message }) => [to, message.type])).toEqual(
      [3, 4, 5].map((to) => [to, 'PreVoteRequest']),
    );
    expect(heartbeat(asker, asking).effects).toContainEqual({ type: 'ResetHeartbeatTimer' });
    const refused = at(asker, preVote(3, false), 1000, asking, 4).server;
    expect(heartbeat(refused, asking).sent.map(({ to }) => to)).toEqual([3, 5]);
    const waits = ledWithPreVote().partition([1], [2], [3]).until(4000);
    const delays = waits
      .of('TimerSet')
      .filter(({ server: id, fact }) => id === 3 && fact.timer === 0)
      .slice(-8);
    expect(new Set(delays.map(({ fact }) => fact.delayUs)).size).toBeGreaterThan(4);
  });
});

describe('terms', () => {
  test('preVoteTerm: a grant repeats the term that was asked about, whatever the voter’s own', () => {
    for (const term of [1, 2, 3]) {
      const lagging = follower({ term });
      expect(responseOf(at(lagging, preVoteRequest({ term: 4 })))).toEqual({
        type: 'PreVoteResponse',
        term: 4,
        voteGranted: true,
      });
    }
    const ownTerm = at(follower({ term: 3 }), preVoteRequest({ term: 4 }), 1000, broken('preVoteGrantsOwnTerm'));
    expect(responseOf(ownTerm)).toMatchObject({ term: 3, voteGranted: true });
    const asker = preCandidate({ term: 3 });
    expect(at(asker, preVote(4)).server).toMatchObject({ role: 'candidate', currentTerm: 4 });
    // A pre-vote for a request of an older term is stale.
    expect(at(asker, preVote(3)).server).toBe(asker);
  });

  test('preVoteTerm: a refusal names the voter’s own term, and a newer one is taken over', () => {
    for (const term of [3, 5]) {
      const server = follower({ term, log: [3] });
      expect(responseOf(at(server, preVoteRequest({ term: 4 })))).toEqual({
        type: 'PreVoteResponse',
        term,
        voteGranted: false,
      });
    }
    const asker = preCandidate({ term: 3, vote: 1 });
    const taught = at(asker, preVote(5, false));
    expect(taught.server).toMatchObject({ role: 'follower', currentTerm: 5, votedFor: null });
    expect(taught.resetsTimer).toBe(false);
    expect(taught.effects[0]).toEqual({ type: 'Persist' });
    expect(at(asker, preVote(4, false)).server).toMatchObject({ role: 'follower', currentTerm: 4 });
    // A refusal from a voter with an older term still counts as a response.
    expect(at(asker, preVote(1, false)).server).toMatchObject({ role: 'pre-candidate', preVotesRefused: [2] });
    expect(at(follower({ term: 3 }), preVote(5, false)).server).toMatchObject({ currentTerm: 5 });
    expect(at(asker, preVote(5, false), 1000, broken('preVoteRefusalKeepsTerm')).server.currentTerm).toBe(3);
  });

  test('preVoteIsNoVote: a pre-vote is no vote', () => {
    const stands = at(preCandidate({ term: 3, voters: 3 }), preVote(4), 1000, asking, 2).server;
    expect(stands).toMatchObject({ role: 'candidate', votesGranted: [], votesRefused: [] });
    // Its own vote counts once, when it is durable. A late pre-vote does not count.
    const own = completeWrite(stands, asking).server;
    expect(own).toMatchObject({ role: 'candidate', votesGranted: [1] });
    for (const late of [preVote(4), preVote(5), preVote(4, false)]) {
      expect(at(own, late, 1000, asking, 3).server).toBe(own);
    }
    expect(at(own, vote(4), 1000, asking, 3).server).toMatchObject({ role: 'leader', votesGranted: [1, 3] });
    // Conversely, a vote does not count as a pre-vote.
    const asker = preCandidate({ term: 3 });
    expect(at(asker, vote(3)).server).toBe(asker);
  });
});

test('preVoteMajorityRule: a pre-vote counts even if its voter’s refusal of an earlier poll came first', () => {
  const refused = at(preCandidate({ term: 2, voters: 5 }), preVote(2, false), 0, asking, 4).server;
  const granted = at(refused, preVote(3), 0, asking, 4).server;

  expect(granted).toMatchObject({ preVotesGranted: [1, 4], preVotesRefused: [] });
});
