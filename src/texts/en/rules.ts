import { INVARIANTS, type InvariantName } from '#engine/safety/invariants.ts';
import { getPrimaryRuleSource, type RuleName } from '#raft/rules/catalog.ts';

/** Terms that the literature spells differently from the identifiers in the code. */
const TERMS: readonly (readonly [inName: RegExp, written: string])[] = [
  [/pre (vote|candidate)/, 'pre-$1'],
  [/no op/, 'no-op'],
  [/catch up/, 'catch-up'],
  [/check quorum/, 'CheckQuorum'],
  [/timeout now/, 'TimeoutNow'],
  [/read index/, 'ReadIndex'],
  [/install snapshot/, 'InstallSnapshot'],
];

/** Derives a rule's English title from its name: `voteRule` becomes "Vote rule". */
export function ruleTitle(rule: RuleName): string {
  const words = rule.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
  return TERMS.reduce((title, [inName, written]) => title.replace(inName, written), words);
}

export { getPrimaryRuleSource as ruleSource };

/** Formats a rule's title and source, such as `Election rule, §5.2`. */
export function ruleAndSource(rule: RuleName): string {
  const title = ruleTitle(rule);
  return `${title.charAt(0).toUpperCase()}${title.slice(1)}, ${getPrimaryRuleSource(rule)}`;
}

/** What servers do instead, for each rule that can be broken on purpose. */
export const brokenRules = {
  voteTwice: 'A follower can vote more than once in a term',
  longerLogWins: 'The longer log gets the vote, regardless of the term of its last entry',
  voteInNewerTermOnly: 'A server votes only for candidates with a newer term',
  refuseOutsiders: 'A server refuses candidates outside its own configuration, whatever their term',
  keepVoteInNewTerm: 'A server checks its old vote before it enters a newer term',
  countStaleVotes: 'A candidate counts votes from older terms',
  countUnwrittenVote: 'A candidate counts its own vote before it is on disk',
  countRepeatedVotes: 'A candidate counts a vote twice if it arrives twice',
  forgetVoteOnStepDown: 'A server that becomes a follower again clears its vote',
  newerTermMeansLeader: 'A server treats any sender with a newer term as the leader',
  refusalKeepsTimer: 'A follower that rejects entries does not reset its election timer',
  resetTimerOnAnyVoteRequest: 'A server resets its election timer on every vote request',
  sameTimeoutAgain: 'A server always uses the same election timeout',
  candidateWaits: 'A candidate that has not won does not start another election',
  preVoteIgnoresLeader: 'A server grants a pre-vote even though it is hearing from a leader',
  preVoteIgnoresLog: 'A server grants a pre-vote regardless of the candidate’s log',
  preCandidateTrustsLeader: 'A server that asks for pre-votes still trusts its old leader',
  preVoteResetsTimer: 'A server resets its election timer when it grants a pre-vote',
  preVoteSpreadsTerm: 'A server adopts the term of a pre-vote request',
  preVoteRefusalKeepsTerm: 'A server does not adopt the newer term from a refused pre-vote',
  preVoteGrantsOwnTerm: 'A pre-vote carries the term of the server that grants it',
  preVotesCount: 'A candidate counts pre-votes as votes',
  refuseCoveredPrefix: 'A follower rejects entries that begin inside its snapshot',
  emptyLogOnCoveredPrefix: 'A follower empties its log when entries begin inside its snapshot',
  alwaysTruncate: 'A follower always truncates its log before it appends',
  trustHeartbeats: 'A follower accepts every heartbeat without checking its log',
  skipConsistencyCheck: 'A follower appends entries without checking the entry before them',
  answerOwnLength: 'A follower acknowledges its whole log, not just what it received',
  dropStaleAppends: 'A server does not reply to requests from an old leader',
  ignoreTermInAnswers: 'A leader treats a newer term in a reply as a log mismatch',
  countStaleAcks: 'A leader counts acknowledgements from older terms',
  leaderOverwrites: 'A leader replaces its last entry instead of appending a new one',
  entryOfOldTerm: 'A leader tags new entries with an old term',
  matchFromNextIndex: 'A leader treats one successful reply as acknowledging everything it has sent',
  matchWholeLog: 'A leader treats one acknowledgement as covering the whole log',
  rewindOnSuccess: 'A leader lowers nextIndex when a successful reply arrives late',
  neverRollBack: 'A leader that uses pipelining does not back up after a rejection',
  ignoreWindow: 'A leader keeps sending, no matter how many requests are in flight',
  commitOldTerm: 'A leader commits an entry from an older term by counting its copies',
  countUnwritten: 'A leader counts its own entries before they are on disk',
  commitGoesBack: 'A follower lowers its commitIndex',
  commitToLastLogIndex: 'A follower commits up to its own last entry',
  forgetVoteOnRestart: 'A server forgets its vote when it restarts',
  forgetTailOnRestart: 'A server loses its last log entry when it restarts',
  replyBeforeDurable: 'A server replies before the write is on disk',
  trustSupersededWrite: 'When an old write completes, a server treats the replacement entries as saved too',
  replayCoveredEntries: 'A restarted server reapplies the entries covered by its snapshot',
  sendNoSnapshots: 'A leader never sends a snapshot to a follower that needs one',
  installOldSnapshot: 'A server installs every snapshot, however old it is',
  snapshotOpenConfiguration: 'A snapshot contains a configuration that is not committed',
  keepConflictingLog: 'A server keeps a log that does not match the installed snapshot',
  useCommittedConfiguration: 'A server uses a configuration only when it is committed',
  jointDecidesAlone: 'A joint configuration needs a majority of the new voters only',
  forgetOwnOldVote: 'In a joint configuration, a candidate’s own vote does not count for the old majority',
  countLearners: 'Learners count toward a majority',
  leaderCountsItself: 'A server counts itself even though it is not in the configuration',
  directSwitch: 'Several voters change at once, without a joint configuration',
  stackChanges: 'A leader starts a configuration change before the last one is committed',
  leaveJointEarly: 'A new leader leaves the joint configuration before it is committed',
  forgetFallback: 'A server keeps a configuration even though its entry was removed',
  stepDownOnAppend: 'A removed leader steps down before its removal is committed',
  leaveWithoutAWord: 'A removed leader steps down without telling the others what is committed',
  acceptsWhileTransferring: 'A leader accepts commands during a leadership transfer',
  transferForgetsFlag: 'The target of a transfer does not tell voters that it was asked to take over',
  staleTimeoutNow: 'A server obeys a TimeoutNow from an older term',
  outsiderStands: 'A non-voter starts an election when it is told to',
  skipReadBarrierCommit: 'A new leader answers reads before it has committed anything',
  answerBeforeRound: 'A leader answers a read before a majority has confirmed it',
  reuseReadContext: 'A leader confirms a new read with old acknowledgements',
  readBeforeApplied: 'A server answers a read before applying the required entries',
  ignoreClockDrift: 'A lease lasts a full election timeout, even if the clocks drift',
  keepLeaseOnTransfer: 'A leader keeps its lease during a leadership transfer',
  answerOnAppend: 'A client gets “ok” before the command is committed',
  answerByIndex: 'A client gets “ok” for whatever entry is applied at the index of its command',
  failWhenDeposed: 'A deposed leader tells clients that their commands have failed',
  filterWhenProposed: 'Duplicate commands are filtered only when they are appended',
  keepLastResponseOnly: 'A session remembers only its last response',
  expireByLocalClock: 'Each server expires sessions using its own clock',
} as const;

/** The title and statement of each invariant. The English texts come from the invariant's definition. */
export const invariants = Object.fromEntries(
  Object.values(INVARIANTS).map(({ name, title, statement }) => [name, { title, statement }]),
) as { readonly [name in InvariantName]: { readonly title: string; readonly statement: string } };
