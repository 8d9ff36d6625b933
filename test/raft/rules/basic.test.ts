import { expect, test } from 'vitest';
import { firstConflict } from '#raft/basic/append-entries.ts';
import { voteValues } from '#raft/basic/request-vote.ts';
import type { Message } from '#raft/messages.ts';
import { RAFT } from '#raft/protocol.ts';
import { type RuleId, rules } from '#raft/rules.ts';
import type { Server } from '#raft/server.ts';
import { step } from '#raft/step.ts';
import type { Protocol } from '#raft/turn.ts';
import { append, baseSettings, candidate, follower, requestVote, vote } from '../support.ts';

/** The handlers skip a rule whose outcome is obvious. Explanations and overrides ask it in those cases too. */

/** Delivers a message while every rule is asked, and reverses the outcome of `overridden`. */
function askEveryRule(server: Server, message: Message, overridden?: RuleId) {
  const asked: [RuleId, boolean][] = [];
  const overrule: Protocol['overrule'] = (_, decision) => {
    asked.push([decision.rule, decision.outcome]);
    return decision.rule === overridden ? { ...decision, outcome: !decision.outcome } : decision;
  };

  const input = { type: 'MessageReceived', from: 2, message, localUs: 0 } as const;
  const result = step(server, input, { ...baseSettings, explain: true }, { ...RAFT, asksEveryRule: true, overrule });
  const notes = result.effects.flatMap((effect) => (effect.type === 'Note' ? [effect.note.type] : []));
  return { asked, notes, server: result.server };
}

test('asksEveryRule: an ordinary request passes each rule of AppendEntries once', () => {
  const { asked, notes } = askEveryRule(follower({ knows: 2, log: [1] }), append({ terms: [1, 1] }));
  expect(asked).toEqual([
    ['newerTermRule', false],
    ['staleRequestRule', false],
    ['logMatchingCheck', true],
    ['conflictRule', false],
    ['followerCommitRule', false],
  ]);
  expect(notes).toEqual(['ConsistencyChecked', 'EntriesAppended']);
});

test('staleResponseRule: a response of the current term counts', () => {
  const { asked, notes } = askEveryRule(candidate({ voters: 5 }), vote(1));
  expect(asked).toContainEqual(['staleResponseRule', false]);
  expect(notes).toEqual(['VoteCounted']);
});

test('staleResponseRule: even if it is overridden, a follower counts no vote', () => {
  const server = follower();
  expect(askEveryRule(server, vote(1), 'staleResponseRule').server).toBe(server);
});

test('currentLeaderRule: a candidate does not yield to an older leader', () => {
  expect(askEveryRule(candidate({ term: 2 }), append(), 'staleRequestRule').server.role).toBe('candidate');
});

test('voteRule: a request of another term gets no vote', () => {
  expect(rules.voteRule(voteValues(follower({ term: 2 }), requestVote({ term: 1 })))).toBe(false);
});

test('conflictRule: an entry conflicts only with an entry of the request', () => {
  expect(rules.conflictRule({ existingTerm: 1, newTerm: null })).toBe(false);
  expect(firstConflict(follower({ log: [1] }).log, append({ terms: [2] }), null)).toEqual({ index: 1, newTerm: 2 });
});

test.each([{ leaderCommit: 2 }, { lastNewIndex: 2 }])('followerCommitRule: %j prevents a commit', (change) => {
  const values = { leaderCommit: 3, lastNewIndex: 3, commitIndex: 2 };
  expect(rules.followerCommitRule(values)).toBe(true);
  expect(rules.followerCommitRule({ ...values, ...change })).toBe(false);
});

test.each([{ commitIndex: 2 }, { stored: 1 }, { oldStored: 2, oldVoters: 4 }])(
  'commitRule: %j prevents a commit',
  (change) => {
    const values = { index: 2, commitIndex: 1, entryTerm: 1, currentTerm: 1, stored: 2, voters: 3 };
    expect(rules.commitRule(values)).toBe(true);
    expect(rules.commitRule({ ...values, ...change })).toBe(false);
  },
);
