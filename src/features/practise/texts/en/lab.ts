import { labels } from './labels.ts';

/** Texts for the lab, in which one of Raft's rules is secretly broken and the user has to identify it. */
export const lab = {
  title: labels.lab,
  about: 'All servers break the same rule of Raft. Make something go wrong, find the cause, and name it.',
  tryAnything: 'Send commands, crash servers and cut connections, and watch what the servers do.',
  toTry: {
    forgetVoteOnRestart: 'Restart S5 and check what it remembers.',
    skipConsistencyCheck: 'Restart S5 and let time pass. Its log differs from the leader’s.',
    forgetTailOnRestart: 'Crash S2 and check what it has kept.',
    commitToLastLogIndex: 'Restart S5 and let time pass. Watch which of its entries it commits.',
    trustHeartbeats: 'Restart S5 and let time pass. Watch how it replies to the leader.',
    voteTwice: 'Make S2 and S3 time out at the same moment, and then let time pass.',
    leaderOverwrites: 'Send two commands to S1 at the same moment. Then let time pass, and watch its log.',
    matchWholeLog: 'Send two commands to S1 at the same moment. Then let time pass, and watch what it commits.',
    longerLogWins: 'Restart S5, and make it time out twice in a row. Then let time pass.',
    commitOldTerm: 'Send a command to S1, and crash S1 as soon as the others have the entry. Then let time pass.',
    alwaysTruncate: 'Hold a heartbeat on its way to S2. Commit a command, and then release the heartbeat.',
    countRepeatedVotes: 'Crash S1 and S4, and make S2 time out. Then duplicate S3’s reply.',
  },
  findCause:
    'That is the symptom. Step back to the first event at which a server does something that Raft would not do.',
  debug: 'Open the debugger',
  guess: 'What are the servers doing wrong?',
  commit: 'Submit answer',
  wrong: (guess: string) => `Not quite: the cause is not “${guess}”. Try again.`,
  giveUp: 'Show answer',
  ends: {
    found: 'Correct: you have traced the symptom to its cause.',
    guessed: 'Correct: this is the broken rule.',
    gaveUp: 'This is the broken rule.',
  },
  here: (rule: string, broken: string) => `${broken}. That breaks the rule “${rule}”.`,
  raft: (instead: string) => `What Raft does: ${instead}`,
  instead: {
    voteTwice: 'A server votes for at most one candidate in each term.',
    longerLogWins: 'A voter first compares the terms of the last entries, and only then the lengths of the logs.',
    countRepeatedVotes: 'A candidate counts each voter once.',
    forgetVoteOnRestart: 'A server writes its vote to disk before it replies, and remembers it after a restart.',
    forgetTailOnRestart:
      'A server writes entries to disk before it acknowledges them, and still has them after a restart.',
    alwaysTruncate: 'A follower removes an entry only if it conflicts with one that it receives.',
    trustHeartbeats: 'A follower checks every request against its log, including heartbeats.',
    skipConsistencyCheck: 'A follower accepts entries only if it has the entry before them.',
    leaderOverwrites: 'A leader only adds entries to its log. It never replaces or removes one.',
    matchWholeLog: 'A leader counts only the entries that a follower has acknowledged.',
    commitOldTerm:
      'A leader counts copies only to commit entries from its own term. Older entries are committed along with them.',
    commitToLastLogIndex: 'A follower never commits past the last entry that the leader’s request confirms.',
  },
  rule: 'Read the rule',
  watch: 'Watch it fail',
  next: 'Another cluster',
};
