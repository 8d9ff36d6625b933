import { labels } from './labels.ts';

/** Texts for the page of symptoms. The search also finds a cause by the `words` of its symptoms and its feature. */
export const symptoms = {
  title: labels.symptoms,
  about:
    'Choose what you see in your own Raft. Each cause has a run that shows it, and says what to check in your code.',
  search: 'Describe the failure, or paste an error',
  found: (count: number): string =>
    count === 0
      ? 'No cause matches these words. Choose a symptom below.'
      : 'Possible causes, with the best match first.',
  weakMatch: 'Weak matches: these causes share only some words with your text. You can also choose a symptom below.',
  possibleCauses: 'Possible causes in your own Raft',
  all: 'All symptoms',
  check: 'In your code:',
  limits: 'These are bugs in the protocol. Data races, deadlocks and off-by-one errors can have the same symptoms.',
  runsWith: (extension: string) => `The demonstration runs with ${extension}, an extension of basic Raft.`,
  /** For the mistakes in basic Raft whose demonstration switches on an extension. */
  extensions: {
    forgetVoteOnStepDown: 'CheckQuorum',
    trustHeartbeats: 'pipelining',
    ignoreTermInAnswers: 'leader stickiness',
    dropStaleAppends: 'leader stickiness',
  },
  /** Where the Raft paper covers the rules whose own source is another text. */
  paperRules: {
    persistentState: 'Persistent state, Figure 2',
    writeBeforeReply: 'Persist before replying, Figure 2',
    appendResponse: 'AppendEntries, Figure 2',
    staleResponseRule: 'Older terms are rejected, §5.1',
    serverInHigherTerm: 'Older terms are rejected, §5.1',
    answerBelongsToEntry: 'Reply after applying, Figure 2',
    duplicateCommandRule: 'Serial numbers, §8',
    knownLeader: 'Known leader, §8',
    restartFromSnapshot: 'Log compaction, §7',
    oldSnapshotRule: 'InstallSnapshot, Figure 13',
  },
  designChoices: {
    slowBackup: {
      title: 'The leader backs up one entry at a time',
      sign: 'Raft allows this, but each entry takes a round trip. A test can time out before a long log is repaired.',
      check:
        'Put the conflicting term and its first index into a rejection, so that the leader can skip the whole term.',
    },
    noSnapshots: {
      title: 'The log is never compacted',
      sign: 'Without snapshots, the stored log grows until it exceeds the test’s limit.',
      check: 'Discard the entries that a snapshot covers, and persist the shorter log, on followers too.',
    },
    noOp: {
      title: 'A new leader appends a no-op',
      sign: 'Raft allows this, but the no-op takes an index. The test expects its first command at index 1.',
      check: 'Append no entry after an election, and give the first entry index 1.',
    },
  },
  kinds: {
    'two-leaders': {
      title: 'Two leaders in one term',
      about: 'Split brain. A test may print “term 3 has 2 (>1) leaders”.',
      words: 'two leaders',
    },
    'lost-write': {
      title: 'A lost write',
      about: 'A committed entry disappears or is overwritten. A test may print “missing element”.',
      words: 'lost write, data loss, acknowledged, committed entry',
    },
    'different-commands': {
      title: 'Servers with different data',
      about: 'Logs or state machines diverge. A test may print “apply error: commit index=…”.',
      words: 'apply different data, commands, values, logs, state machines',
    },
    'wrong-answer': {
      title: 'A wrong answer to a client',
      about: 'A read is stale, or a reply is untrue. A test may print “history is not linearizable”.',
      words: 'wrong answer, stale read, old value, linearizability, linearizable',
    },
    'runs-twice': {
      title: 'A command runs twice',
      about: 'One request takes effect twice. A test may print “duplicate element” or “apply out of order”.',
      words: 'command, operation, append, counter, applied twice, exactly once',
    },
    'no-leader': {
      title: 'No leader is elected',
      about: 'A majority is running, but nobody wins. A test may print “expected one leader, got none”.',
      words: 'no leader, election stuck, unavailable',
    },
    'never-catches-up': {
      title: 'A server never catches up',
      about: 'There is a leader, but a follower stays behind. A test may print “failed to reach agreement”.',
      words: 'follower never catches up, replication stuck',
    },
    'extra-election': {
      title: 'Slow or needless elections',
      about: 'Leaders change without a fault, or too late. A test may print “term changed too often”.',
      words: 'needless frequent elections, flapping',
    },
    'wasted-messages': {
      title: 'Wasted messages',
      about: 'The leader sends more than it needs to. A test may print “too many RPC bytes”.',
      words: 'wasted messages, bandwidth, flood',
    },
    'wrong-belief': {
      title: 'A wrong commit index or leader',
      about: 'A server is mistaken about what is committed, or about who leads.',
      words: 'wrong belief',
    },
  },
  features: {
    basic: { title: 'In basic Raft', words: '' },
    snapshots: { title: 'With snapshots', words: 'snapshot' },
    sessions: { title: 'With client sessions', words: 'session, client, clerk, retry, duplicate' },
    reads: { title: 'With reads that bypass the log', words: 'read, query' },
    membership: { title: 'With membership changes', words: 'membership, add, remove' },
    pipelining: { title: 'With pipelining', words: 'pipelining, nextIndex, flight' },
    preVote: { title: 'With PreVote', words: 'PreVote' },
    transfer: { title: 'With leadership transfer', words: 'transfer, TimeoutNow' },
    asyncWrites: { title: 'With asynchronous disk writes', words: 'disk, async, asynchronous' },
  },
};
