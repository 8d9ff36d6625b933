/** The lab: one rule of Raft is broken, and the page does not say which until it is found. */
export const lab = {
  title: 'Which rule is missing?',
  about:
    'The servers ignore one rule of Raft. Send commands, crash servers, cut connections, and ask why. You have found it once you make the cluster break a safety rule.',
  guess: 'What do the servers do wrong?',
  commit: 'This is it',
  wrong: (guess: string) => `That is not it: “${guess}”. Look again.`,
  giveUp: 'Tell me',
  ends: {
    found: 'You found it: a safety rule has fallen.',
    guessed: 'Right, this is the broken rule.',
    gaveUp: 'This is the broken rule.',
  },
  here: (rule: string, broken: string) => `${broken}. That breaks the rule “${rule}”.`,
  raft: (instead: string) => `What Raft does: ${instead}`,
  instead: {
    voteTwice: 'A server votes for at most one candidate in each term.',
    longerLogWins: 'A voter first compares the terms of the last entries, and only then the lengths of the logs.',
    countRepeatedVotes: 'A candidate counts each voter once.',
    forgetVoteOnRestart: 'A server writes its vote to disk before it answers, and knows it after a restart.',
    forgetTailOnRestart: 'A server writes entries to disk before it acknowledges them, and has them after a restart.',
    alwaysTruncate: 'A follower removes an entry only if it conflicts with one that it receives.',
    trustHeartbeats: 'A follower checks every request against its log, also a heartbeat.',
    skipConsistencyCheck: 'A follower accepts entries only if it has the entry before them.',
    leaderOverwrites: 'A leader only adds entries to its log. It never replaces or removes one.',
    matchWholeLog: 'A leader counts only the entries that a follower has acknowledged.',
    commitOldTerm:
      'A leader counts the copies of an entry only if it is from the leader’s own term. It commits older entries together with such an entry.',
    commitToLastLogIndex: 'A follower commits at most up to the last entry that the leader’s request confirms.',
  },
  rule: 'Read the rule',
  next: 'Another cluster',
  unknown: 'one rule is broken, and you are to find it',
};
