import type { CommitValues, FollowerCommitValues, VoteCount, VoteValues } from '#raft/rules/basic.ts';
import type { RuleId } from '#raft/rules.ts';
import type { Turn } from '#raft/turn.ts';
import { formatAddress } from '../cluster/names.ts';

/** The values that a custom rule sees, by name. A server is its name, and null is `none`. */
export type RuleInputs = { readonly [name: string]: number | string | boolean | null };

/** A decision of Raft for which a scenario can bring its own rule. */
export interface CustomRuleDefinition {
  readonly decides: RuleId;
  readonly result: 'flag' | 'number';
  /** Raft's own rule, in the condition language. */
  readonly raft: string;
  /** The type of each value that the rule sees: the RPC's fields as Figure 2 names them, then the server's own. */
  readonly inputs: { readonly [name: string]: 'number' | 'flag' | 'address' | 'role' };
  /** Translates the values that Raft's rule compares. `index` is the entry in question, for the conflict rule. */
  readonly read: (values: never, turn: Turn, index: number) => RuleInputs;
}

/** In the order in which a run first needs them. The names are published: scenario files use them. */
export const CUSTOM_RULES = {
  /** Whether a server adopts the term of a message, forgets its vote and becomes a follower. */
  stepDown: {
    decides: 'newerTermRule',
    result: 'flag',
    raft: 'term > currentTerm',
    inputs: { term: 'number', isRequest: 'flag', currentTerm: 'number', role: 'role' },
    read: (v: { messageTerm: number; currentTerm: number }, { input, server }) => ({
      term: v.messageTerm,
      isRequest: input.type === 'MessageReceived' && input.message.type.endsWith('Request'),
      currentTerm: v.currentTerm,
      role: server.role,
    }),
  },
  /** Whether a server grants its vote. Asked only if the request is from its current term. */
  vote: {
    decides: 'voteRule',
    result: 'flag',
    raft: '(votedFor == none || votedFor == candidateId) && (lastLogTerm > myLastLogTerm || lastLogTerm == myLastLogTerm && lastLogIndex >= myLastLogIndex)',
    inputs: {
      candidateId: 'address',
      lastLogIndex: 'number',
      lastLogTerm: 'number',
      votedFor: 'address',
      myLastLogIndex: 'number',
      myLastLogTerm: 'number',
    },
    read: (v: VoteValues) => ({
      candidateId: formatAddress(v.candidateId),
      lastLogIndex: v.candidateLastLogIndex,
      lastLogTerm: v.candidateLastLogTerm,
      votedFor: v.votedFor === null ? null : formatAddress(v.votedFor),
      myLastLogIndex: v.lastLogIndex,
      myLastLogTerm: v.lastLogTerm,
    }),
  },
  /** Whether a candidate has won. In a joint configuration, it must hold for each half. */
  win: {
    decides: 'electionRule',
    result: 'flag',
    raft: 'votes > servers / 2',
    inputs: { votes: 'number', servers: 'number' },
    read: (v: VoteCount) => ({ votes: v.votes, servers: v.voters }),
  },
  /** Whether a follower accepts an AppendEntries. `myPrevLogTerm` is 0 at index 0, and none if the log is shorter. */
  accept: {
    decides: 'logMatchingCheck',
    result: 'flag',
    raft: 'myPrevLogTerm == prevLogTerm',
    inputs: {
      prevLogIndex: 'number',
      prevLogTerm: 'number',
      myPrevLogTerm: 'number',
      myLastLogIndex: 'number',
      myLastLogTerm: 'number',
    },
    read: (v: { prevLogIndex: number; prevLogTerm: number; termAtPrevLogIndex: number | null }, { server }) => ({
      prevLogIndex: v.prevLogIndex,
      prevLogTerm: v.prevLogTerm,
      myPrevLogTerm: v.prevLogIndex === 0 ? 0 : v.termAtPrevLogIndex,
      myLastLogIndex: server.log.lastIndex,
      myLastLogTerm: server.log.lastTerm,
    }),
  },
  /** Whether a follower deletes an entry and all after it. Asked for each index that both it and the request have. */
  truncate: {
    decides: 'conflictRule',
    result: 'flag',
    raft: 'myTerm != newTerm',
    inputs: { index: 'number', newTerm: 'number', myTerm: 'number', commitIndex: 'number' },
    read: (v: { existingTerm: number; newTerm: number | null }, { server }, index) => ({
      index,
      newTerm: v.newTerm,
      myTerm: v.existingTerm,
      commitIndex: server.commitIndex,
    }),
  },
  /** Whether a leader commits up to an index. In a joint configuration, it must hold for each half. */
  commit: {
    decides: 'commitRule',
    result: 'flag',
    raft: 'copies > servers / 2 && entryTerm == currentTerm',
    inputs: {
      index: 'number',
      entryTerm: 'number',
      copies: 'number',
      servers: 'number',
      currentTerm: 'number',
      commitIndex: 'number',
    },
    read: ({ index, entryTerm, stored, voters, currentTerm, commitIndex }: CommitValues) => ({
      index,
      entryTerm,
      copies: stored,
      servers: voters,
      currentTerm,
      commitIndex,
    }),
  },
  /** How far a follower commits after it has accepted an AppendEntries. Its commitIndex never decreases. */
  followerCommit: {
    decides: 'followerCommitRule',
    result: 'number',
    raft: 'min(leaderCommit, lastNewIndex)',
    inputs: { leaderCommit: 'number', lastNewIndex: 'number', commitIndex: 'number', myLastLogIndex: 'number' },
    read: (v: FollowerCommitValues, { server }) => ({ ...v, myLastLogIndex: server.log.lastIndex }),
  },
} as const satisfies Record<string, CustomRuleDefinition>;

export type CustomRuleName = keyof typeof CUSTOM_RULES;
export const CUSTOM_RULE_NAMES = Object.keys(CUSTOM_RULES) as CustomRuleName[];

/** The custom rules of a run, compiled. Each must be a pure function that returns for every input. */
export type CustomRules = { readonly [N in CustomRuleName]?: (inputs: RuleInputs) => RuleInputs[string] };

/** The `brokenBy` value of a decision in which a custom rule differs from Raft's. */
export const BROKEN_BY_CUSTOM_RULE = 'custom';
