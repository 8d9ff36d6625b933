import type { CauseName } from './design-choices.ts';

/**
 * What the tests of MIT 6.5840 (formerly 6.824) print, as do the courses that have adapted them. Each line lists the
 * causes to check, the likeliest first.
 */
type LabOutput = readonly (readonly [pattern: RegExp, causes: readonly CauseName[]])[];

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
      'slowBackup',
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
      'forgetTailOnRestart',
      'trustHeartbeats',
      'countStaleAcks',
      'matchWholeLog',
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
  [/log size too large|logs were not trimmed/i, ['noSnapshots']],
  [/got index \d+ but expected/i, ['noOp']],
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

/**
 * The name or title of a test says which faults it injects, which is weaker evidence than its message.
 * A title that could also be a topic counts only after its part, as in "Test (3C): Figure 8".
 */
export const LAB_TESTS: LabOutput = [
  [
    /InitialElection|ReElection\d|TestReElection|ManyElections|\): (?:initial election|election after network failure|multiple elections)/i,
    ['keepVoteInNewTerm', 'sameTimeoutAgain', 'candidateWaits', 'countStaleVotes', 'voteTwice'],
  ],
  [
    /BasicAgree|Fail(?:No)?Agree|(?:Follower|Leader)Failure|\): (?:basic agreement|agreement (?:after|despite)|no agreement if|test (?:progressive )?failure of)/i,
    ['trustHeartbeats', 'resetTimerOnAnyVoteRequest', 'longerLogWins', 'matchWholeLog'],
  ],
  [
    /ConcurrentStarts|UnreliableAgree|concurrent Start\(\)|unreliable agreement/i,
    ['alwaysTruncate', 'matchWholeLog', 'leaderOverwrites', 'matchFromNextIndex'],
  ],
  [/TestBackup|leader backs up quickly|Figure ?8 ?\(?unreliable/i, ['slowBackup']],
  [
    /TestRejoin|TestBackup|rejoin of partitioned leader|leader backs up quickly/i,
    ['longerLogWins', 'commitToLastLogIndex', 'trustHeartbeats', 'resetTimerOnAnyVoteRequest', 'refusalKeepsTimer'],
  ],
  [/TestCount|RPCBytes|RPC byte count|RPC counts aren/i, ['rewindOnSuccess', 'ignoreWindow']],
  [
    /TestPersist|(?:basic|more) persistence|partitioned leader and one follower crash/i,
    ['forgetTailOnRestart', 'forgetVoteOnRestart', 'replyBeforeDurable'],
  ],
  [
    /TestFigure8|Figure ?8 ?\(?unreliable|reliableChurn|\): (?:Figure 8|(?:unreliable )?churn)/i,
    ['commitOldTerm', 'alwaysTruncate', 'countStaleAcks', 'resetTimerOnAnyVoteRequest', 'matchWholeLog'],
  ],
  [
    /TestSnapshot|\): (?:snapshots basic|install snapshots|crash and restart all|snapshot initialization)/i,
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
