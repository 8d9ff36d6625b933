/**
 * Texts for randomly generated questions, each with a run that answers it. Numbers in a log are the terms of its
 * entries.
 */
export const randomQuestions = {
  legalLog: {
    title: 'Which of these logs can a server have?',
    text: 'The newest term is {term}. Each answer is a log, written as the terms of its entries.',
    question: 'Which of these logs can {who} have now?',
    because: 'Terms never decrease within a log, but a term can pass without an entry.',
  },
  followerLog: {
    title: 'Which of these logs can a follower of this leader have?',
    text: '{leader} is the leader of term {term}, and its entries are from terms {leaderLog}.',
    question: 'Which of these logs can {who} have now?',
    because:
      'A follower can be missing some of its leader’s entries. It can also have entries from older leaders that its leader never received.',
  },
  safeIndex: {
    title: 'Which entries can this server safely apply?',
    text: '{leader} is the leader of term {term}. No server knows yet which entries are committed.',
    question: 'What is the last index on {leader} that can never be replaced, whatever happens next?',
    because:
      'A majority has the entries up to index {answer}, and will not vote for a server without them. But {candidate} can win the next election, and then replace {leader}’s entries from index {next} on.',
    after: '{candidate} is the leader of term {nextTerm}. Its entries replace {leader}’s from index {next} on.',
  },
  winners: {
    title: 'Which servers can win the next election?',
    text: '{leader} was the leader of term {term}. All servers have restarted, and there is no leader.',
    question: 'Which servers can win the next election?',
    because:
      'A candidate needs {majority} votes, including its own. A server grants its vote if the candidate’s last entry has a newer term than its own, or if the terms are equal and the candidate’s log is at least as long.',
    after:
      '{candidate} started an election and is now the leader of term {nextTerm}, although its log is not the most up to date.',
  },
  /** Why a log is impossible. */
  impossible: {
    termsGoBack:
      'Entry {index} would be from an older term than the entry before it, but terms never decrease within a log.',
    newerThanTerm: 'Entry {index} would be from term {entryTerm}, but the newest term is {term}.',
    logsDiffer:
      'Both logs would have entry {index} from term {entryTerm}, but different entries before it. The consistency check prevents this.',
    twoLeaders: 'Two leaders would have appended entries in term {entryTerm}, but a term has at most one leader.',
  },
  /** Explains why each common misconception is wrong. */
  beliefs: {
    onMajority:
      'You chose the last entry that a majority has. But copies alone do not make it safe: {candidate} lacks it, and can still win an election and replace it.',
    allOfLeader: 'You chose {leader}’s last entry. But another server can still win an election and replace it.',
    onAll:
      'You chose the last entry that all servers have. But an entry can be safe on fewer servers: it is enough that no server without it can win, in the next election or any later one.',
    longerLog: 'You compared only the lengths of the logs. But the terms of the last entries take priority.',
    lastTermOnly:
      'You compared only the terms of the last entries. If they are equal, the longer log is more up to date.',
    bestLogOnly:
      'You chose only the most up-to-date log. But a candidate needs a majority, not the votes of all servers.',
    everybody:
      'You chose all servers. But a server will not vote for a candidate whose log is less up to date than its own.',
  },
  window: 'Questions from random runs',
  level: 'Difficulty of random questions',
  levels: {
    1: 'Easy: three servers and three terms',
    2: 'Medium: five servers, with entries from old leaders',
    3: 'Hard: six terms, where common misconceptions lead to wrong answers',
  },
  start: 'Ask me',
  sheet: 'Ten random questions for a worksheet or a course',
} as const;
