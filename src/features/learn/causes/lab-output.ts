import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';

/**
 * What the tests of MIT 6.5840 (formerly 6.824) print, as do the courses that have adapted them. Each line lists the
 * causes to check, the likeliest first.
 */
type LabOutput = readonly (readonly [pattern: RegExp, causes: readonly BrokenRuleName[]])[];

export const LAB_MESSAGES: LabOutput = [
  [
    /\(>1\) leaders|multiple leaders in term/i,
    ['voteTwice', 'countStaleVotes', 'forgetVoteOnStepDown', 'forgetVoteOnRestart', 'countRepeatedVotes'],
  ],
  [
    /expected one leader/i,
    ['keepVoteInNewTerm', 'sameTimeoutAgain', 'candidateWaits', 'resetTimerOnAnyVoteRequest', 'voteInNewerTermOnly'],
  ],
  [/expected no leader|claims to be leader/i, ['countStaleVotes', 'countRepeatedVotes', 'ignoreTermInAnswers']],
  [
    /disagree on term|term changed (?:even|too)/i,
    ['refusalKeepsTimer', 'ignoreTermInAnswers', 'sameTimeoutAgain', 'dropStaleAppends'],
  ],
  [
    /fail\w* to reach agreement|decided for index/i,
    [
      'resetTimerOnAnyVoteRequest',
      'refusalKeepsTimer',
      'alwaysTruncate',
      'trustHeartbeats',
      'sameTimeoutAgain',
      'keepVoteInNewTerm',
      'sendNoSnapshots',
      'refuseCoveredPrefix',
    ],
  ],
  [
    /apply error(?!.{0,30}out of order)|commit index=|committed values.{0,20} do not match/i,
    [
      'commitOldTerm',
      'commitToLastLogIndex',
      'alwaysTruncate',
      'longerLogWins',
      'trustHeartbeats',
      'countStaleAcks',
      'matchWholeLog',
      'forgetTailOnRestart',
    ],
  ],
  [/apply out of order/i, ['installOldSnapshot', 'replayCoveredEntries', 'commitGoesBack']],
  [
    /committed but no majority|unexpected agreement/i,
    ['matchWholeLog', 'countStaleAcks', 'answerOwnLength', 'matchFromNextIndex'],
  ],
  // Go panics when an index has moved outside the log.
  [
    /(?:index|bounds) out of range/i,
    ['alwaysTruncate', 'commitGoesBack', 'installOldSnapshot', 'refuseCoveredPrefix', 'answerOwnLength'],
  ],
  [/too many RPC/i, ['rewindOnSuccess', 'ignoreWindow']],
  [/index decreased from|didn.t find a value/i, ['forgetTailOnRestart', 'replyBeforeDurable', 'alwaysTruncate']],
  [/cmd \S+ missing in/i, ['leaderOverwrites', 'alwaysTruncate']],
  [
    /duplicate element|wrong number of puts/i,
    ['filterWhenProposed', 'replayCoveredEntries', 'keepLastResponseOnly', 'failWhenDeposed'],
  ],
  [/missing element/i, ['answerByIndex', 'answerOnAppend', 'installOldSnapshot', 'answerBeforeRound']],
  [/in minority completed/i, ['answerOnAppend', 'answerBeforeRound']],
  [
    /not linearizable/i,
    ['answerBeforeRound', 'filterWhenProposed', 'answerByIndex', 'skipReadBarrierCommit', 'readBeforeApplied'],
  ],
];

/** The name of a test says which faults it injects, which is weaker evidence than its message. */
export const LAB_TESTS: LabOutput = [
  [
    /InitialElection|ReElection\d|TestReElection|ManyElections/i,
    ['keepVoteInNewTerm', 'sameTimeoutAgain', 'candidateWaits', 'countStaleVotes', 'voteTwice'],
  ],
  [
    /BasicAgree|Fail(?:No)?Agree|(?:Follower|Leader)Failure/i,
    ['trustHeartbeats', 'resetTimerOnAnyVoteRequest', 'longerLogWins', 'matchWholeLog'],
  ],
  [/ConcurrentStarts|UnreliableAgree/i, ['alwaysTruncate', 'matchWholeLog', 'leaderOverwrites', 'matchFromNextIndex']],
  [
    /TestRejoin|TestBackup/i,
    ['longerLogWins', 'commitToLastLogIndex', 'trustHeartbeats', 'resetTimerOnAnyVoteRequest', 'refusalKeepsTimer'],
  ],
  [/TestCount|RPCBytes/i, ['rewindOnSuccess', 'ignoreWindow']],
  [/TestPersist/i, ['forgetTailOnRestart', 'forgetVoteOnRestart', 'replyBeforeDurable']],
  [
    /TestFigure8|Figure ?8 ?\(?unreliable|reliableChurn/i,
    ['commitOldTerm', 'alwaysTruncate', 'countStaleAcks', 'resetTimerOnAnyVoteRequest', 'matchWholeLog'],
  ],
  [
    /TestSnapshot/i,
    ['installOldSnapshot', 'replayCoveredEntries', 'sendNoSnapshots', 'refuseCoveredPrefix', 'keepConflictingLog'],
  ],
];

export const LAB_COURSES: LabOutput = [
  [
    /\b6\.(?:824|5840)\b/,
    [
      'alwaysTruncate',
      'resetTimerOnAnyVoteRequest',
      'commitOldTerm',
      'trustHeartbeats',
      'countStaleAcks',
      'longerLogWins',
    ],
  ],
];
