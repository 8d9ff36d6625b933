import { rules } from '#raft/rules.ts';
import { type BrokenRule, rewriteIncoming } from './broken-rule.ts';

/** Responses to clients, and sessions. */
export const BROKEN_CLIENT_RULES = {
  /** The leader answers a command when it appends it, not when it is applied. */
  answerOnAppend: { breaks: 'newCommand', falls: ['acknowledgedStays'], serves: { answersWhen: 'appended' } },

  /** The leader answers a command when any command is applied at its index. */
  answerByIndex: {
    breaks: 'answerBelongsToEntry',
    falls: ['acknowledgedStays', 'linearizability'],
    serves: { answersFor: 'anyCommand' },
  },

  /** A deposed leader reports that the commands in its log have failed. They may still be committed (RedisRaft 23). */
  failWhenDeposed: { breaks: 'noFalseFailure', recovers: true, serves: { openCommandsAre: 'refused' } },

  /** Duplicate commands are detected when a command is proposed, not when it is applied. */
  filterWhenProposed: {
    breaks: 'duplicateCommandRule',
    falls: ['exactlyOnce'],
    serves: { filtersCopies: 'whenProposed' },
  },

  /** A session only remembers its last response. */
  keepLastResponseOnly: { breaks: 'keptResponses', falls: ['exactlyOnce'], serves: { keepsResponses: 'last' } },

  /** Each server expires sessions using its own clock, even when it is replaying old entries. */
  expireByLocalClock: { breaks: 'sessionExpiryRule', falls: ['exactlyOnce'], serves: { sessionClock: 'ownClock' } },
} as const satisfies { readonly [name: string]: BrokenRule };

/** Reads that bypass the log and may return stale values. */
export const BROKEN_READ_RULES = {
  /** A new leader answers reads before it has committed an entry from its own term. */
  skipReadBarrierCommit: {
    breaks: 'readIndexRule',
    falls: ['linearizability'],
    decides: {
      readIndexRule: () => true,
      leaseRule: (v, _, holds) => holds || rules.leaseRule({ ...v, termAtCommitIndex: v.currentTerm }),
    },
    replaces: () => ({ hasCommittedInTerm: () => true }),
  },

  /** A leader answers a read before a majority has confirmed that it is still the leader. */
  answerBeforeRound: {
    breaks: 'readIndexRule',
    falls: ['linearizability'],
    decides: { readIndexRule: () => true },
    replaces: () => ({ isRoundAnswered: () => true }),
  },

  /** A leader uses old responses to confirm a new read. */
  reuseReadContext: {
    breaks: 'readIndexRule',
    falls: ['linearizability'],
    around: rewriteIncoming('AppendEntriesResponse', (response, server) =>
      server.role === 'leader' ? { ...response, round: server.rounds.started } : response,
    ),
  },

  /** A server answers a read before it has applied the entries that the read has to see. */
  readBeforeApplied: {
    breaks: 'followerReadRule',
    falls: ['linearizability'],
    decides: { followerReadRule: () => true },
    replaces: () => ({ isApplied: () => true }),
  },

  /** A lease lasts for a full election timeout, with no allowance for clock drift. */
  ignoreClockDrift: {
    breaks: 'leaseRule',
    falls: ['linearizability'],
    around: (step) => (server, input, config) => step(server, input, { ...config, clockDriftPercent: 0 }),
  },

  /** A leader keeps its lease during a leadership transfer. */
  keepLeaseOnTransfer: {
    breaks: 'staleTimeoutNowRule',
    falls: ['linearizability'],
    decides: {
      leaseRule: (v, { server, protocol }, holds) => {
        const hasCommitted = server.role === 'leader' && protocol.hasCommittedInTerm(server);
        const termAtCommitIndex = hasCommitted ? v.currentTerm : v.termAtCommitIndex;
        return holds || rules.leaseRule({ ...v, termAtCommitIndex, mayBeReplaced: false });
      },
    },
  },
} as const satisfies { readonly [name: string]: BrokenRule };
