import type { BrokenRuleName } from '../../engine/broken-rules/broken-rules.ts';
import { BROKEN_BY_FORCED_ANSWER } from '../../engine/broken-rules/forced-answer.ts';
import type { Fact } from '../../engine/cluster/types.ts';
import type { Address } from '../../engine/simulation/types.ts';
import { type ComparisonName, type ExplainedComparison, explainComparisons } from '../../raft/rules/explain.ts';
import { type Decision, evaluate, type RuleId, type RuleValue, type rules } from '../../raft/rules.ts';
import type { RaftGuaranteeCaveats } from '../../run/why-not/deviations.ts';
import { fill, fillAny, type NamesIn } from '../text.ts';
import type { Texts } from '../texts.ts';
import type { ComparedRow, Ruling } from '../types.ts';
import { deedText, doubtText, isOverruled, uncertainText, valuesText } from './departures.ts';
import type { Scene } from './scene.ts';
import { ms, written } from './written.ts';

type ValuesOf<R extends RuleId> = Parameters<(typeof rules)[R]>[0];
type Whys = Texts['decisions']['whys'];

/** The explanations that need no other values than those which the rule compared. */
type WhyOf<R extends RuleId> = {
  [W in keyof Whys]: Exclude<NamesIn<Whys[W]>, 'who'> extends keyof ValuesOf<R> ? W : never;
}[keyof Whys];

interface Made<R extends RuleId> {
  readonly outcome: boolean;
  /** The comparison that decided. */
  readonly decisive: ComparisonName | undefined;
  readonly values: ValuesOf<R>;
  readonly self: Address | null;
}

/** Why each rule decided as it did: one explanation, or a choice among some. */
const WHY: { readonly [R in RuleId]: WhyOf<R> | ((made: Made<R>) => WhyOf<R>) } = {
  newerTermRule: 'newerTerm',
  staleRequestRule: 'oldRequest',
  staleResponseRule: ({ decisive }) => (decisive === 'roleHasChanged' ? 'roleHasChanged' : 'oldResponse'),
  currentLeaderRule: 'termHasLeader',

  electionTimeoutRule: 'timerRanOut',
  voteRule: whyVote,
  electionRule: ({ outcome, values }) => {
    if (values.oldVoters !== undefined) return outcome ? 'bothHalvesAgree' : 'oneHalfIsMissing';
    return outcome ? 'electionWon' : 'electionOpen';
  },
  preVoteRule: (made) => {
    if (made.decisive === 'requestIsNotOlder') return 'preVoteOfOldTerm';
    if (made.decisive === 'leaderIsSilent') return made.outcome ? 'wouldVote' : 'leaderWorks';
    return whyVote(made);
  },
  preVoteMajorityRule: ({ outcome, values }) => {
    if (values.oldVoters !== undefined) return outcome ? 'bothHalvesAgree' : 'oneHalfIsMissing';
    return outcome ? 'preVotesWon' : 'preVotesOpen';
  },
  stickinessRule: 'candidateDisturbs',
  emptiedServerRule: ({ decisive }) => (decisive === 'hasCaughtUp' ? 'votesAreForgotten' : 'voteMayBeForgotten'),
  checkQuorumRule: 'quorumLost',
  timeoutNowRule: ({ outcome, decisive }) => {
    if (outcome) return 'toldToTakeOver';
    return decisive === 'isVoter' ? 'hasNoVote' : 'leadsAlready';
  },

  logMatchingCheck: ({ decisive, values }) => {
    if (decisive === 'nothingComesBefore') return 'startOfLog';
    if (values.termAtPrevLogIndex === null) return 'logIsTooShort';
    return values.termAtPrevLogIndex === values.prevLogTerm ? 'previousEntryMatches' : 'previousEntryDiffers';
  },
  conflictRule: 'conflict',
  followerCommitRule: 'followerCommits',
  completedWriteRule: ({ outcome, decisive }) => {
    if (outcome) return 'writeCounts';
    return decisive === 'lastEntryIsStillThere' ? 'writeOfOldEntry' : 'writeOfEqualEntry';
  },

  leaderOnlyRule: 'notLeader',
  matchIndexRule: ({ outcome }) => (outcome ? 'matchGrows' : 'matchStays'),
  rejectionRule: ({ outcome, decisive }) => {
    if (outcome) return 'followerLacksEntry';
    return decisive === 'answersLatestRequest' ? 'olderRequestRejected' : 'matchIsKnown';
  },
  commitRule: ({ outcome, values }) => {
    if (values.entryTerm !== values.currentTerm) return 'entryOfOldTerm';
    if (values.oldVoters !== undefined) return outcome ? 'bothHalvesAgree' : 'oneHalfIsMissing';
    return outcome ? 'entryOfOwnTerm' : 'tooFewCopies';
  },
  pipelineRollbackRule: ({ outcome }) => (outcome ? 'pipelineGoesBack' : 'pipelineGoesOn'),
  pipelineWindowRule: 'windowIsFull',

  snapshotRule: ({ outcome, values }) => {
    if (outcome) return 'snapshotPossible';
    return values.lastApplied === 0 ? 'nothingApplied' : 'nothingNewApplied';
  },
  snapshotSizeRule: ({ values }) =>
    values.snapshotFactor * values.previousSize > values.snapshotEntries ? 'logOutgrewSnapshot' : 'logIsLong',
  snapshotNeededRule: 'entryWasDiscarded',
  snapshotChunkRule: ({ outcome, values }) => {
    if (outcome) return 'chunkFits';
    return values.offset < values.received ? 'chunkIsKnown' : 'chunkIsTooFar';
  },
  oldSnapshotRule: 'snapshotIsOld',
  retainedEntriesRule: ({ outcome, values }) => {
    if (outcome) return 'logFollowsSnapshot';
    return values.termAtLastIndex === null ? 'logEndsInSnapshot' : 'logDiffersFromSnapshot';
  },

  configurationChangeRule: ({ decisive }) => {
    if (decisive === 'changesConfiguration') return 'noChange';
    return decisive === 'singleServerChangesAreOn' ? 'changesAreOff' : 'tooManyChanges';
  },
  oneChangeAtATimeRule: ({ decisive }) =>
    decisive === 'lastChangeIsUncommitted' ? 'changeIsUncommitted' : 'changeIsUnderWay',
  commitBeforeChangeRule: 'nothingCommittedInTerm',
  catchUpRule: ({ outcome, decisive }) => {
    if (outcome) return decisive === 'makesNoProgress' ? 'newServerIsStuck' : 'newServerIsSlow';
    return decisive === 'isLastRound' ? 'nextRound' : 'newServerIsReady';
  },
  removedLeaderRule: 'leaderWasRemoved',
  removedServerElectionRule: 'removedServerMayWin',

  transferTargetRule: ({ outcome, decisive }) => {
    if (outcome) return 'targetCanLead';
    if (decisive === 'transfersAreOn') return 'transfersAreOff';
    if (decisive === 'isLeader') return 'nothingToHandOver';
    return decisive === 'targetIsVoter' ? 'targetHasNoVote' : 'targetLeads';
  },
  transferReadyRule: 'targetIsUpToDate',
  transferTimeoutRule: ({ outcome }) => (outcome ? 'transferTakesTooLong' : 'transferGoesOn'),
  transferPauseRule: 'transferIsUnderWay',
  staleTimeoutNowRule: ({ decisive }) =>
    decisive === 'requestIsOfOlderTerm' ? 'transferOfOldTerm' : 'transferOfOldLog',

  sessionRule: ({ decisive }) => (decisive === 'sessionIsOpen' ? 'sessionExpired' : 'responseForgotten'),
  duplicateCommandRule: 'commandIsKnown',
  sessionExpiryRule: ({ decisive }) => (decisive === 'tooManySessions' ? 'tooManySessions' : 'sessionIsIdle'),

  readIndexRule: ({ decisive }) => {
    if (decisive === 'hasCommittedInTerm') return 'nothingCommittedByReader';
    return decisive === 'majorityAnsweredRound' ? 'leadershipIsUnconfirmed' : 'leadershipIsConfirmed';
  },
  followerReadRule: ({ outcome, decisive }) => {
    if (outcome) return 'readIsFresh';
    return decisive === 'readIndexIsApplied' ? 'readIndexIsMissing' : 'clientSawMore';
  },
  leaseRule: ({ outcome, decisive, values }) => {
    if (outcome) return 'leaseRuns';
    if (decisive === 'hasCommittedInTerm') return 'nothingCommittedByReader';
    if (decisive === 'keepsLeadership') return 'leaseIsVoid';
    return values.leaseUntilUs === 0 ? 'neverHadLease' : 'leaseRanOut';
  },
  monotonicReadRule: ({ outcome }) => (outcome ? 'clientGoesForward' : 'clientSawMore'),
};

/** A vote is decided by the terms, by an earlier vote, or by the logs. */
function whyVote({ outcome, decisive, values, self }: Made<'voteRule'>): WhyOf<'voteRule'> {
  if (decisive === 'requestIsOfCurrentTerm') return 'otherTerm';
  if (decisive === 'voteIsFree' || decisive === 'voteWouldBeFree') {
    return values.votedFor === self ? 'votedForItself' : 'votedForOther';
  }
  // A voter whose log has grown since refuses the same candidate.
  const isRepeated = values.votedFor === values.candidateId && values.requestTerm === values.currentTerm;
  if (isRepeated && outcome) return 'votedBefore';
  if (values.lastLogIndex === 0) return 'voterLogIsEmpty';
  if (values.candidateLastLogIndex === 0) return 'candidateLogIsEmpty';
  if (decisive === 'lastEntryIsOfNewerTerm') return 'lastTermDecides';
  return values.candidateLastLogIndex === values.lastLogIndex ? 'logsEndAlike' : 'lengthDecides';
}

/** What a decision compared, and why that led to its outcome. Null for a fact that no rule decided. */
export function rulingOf(fact: Fact, scene: Scene, doubts: RaftGuaranteeCaveats | null): Ruling | null {
  const decision = 'decision' in fact ? fact.decision : undefined;
  if (decision === undefined) return null;
  const { decisions } = scene.texts;
  const compared = explainComparisons(decision);
  const { rule, brokenBy } = decision;
  return {
    rule,
    why: whyText(fact, decision, compared, scene, doubts),
    theirs: decisions.needed,
    own: fill(decisions.own, { who: scene.who }),
    rows: compared.map((line) => rowOf(line, scene)),
    broken: brokenBy === undefined ? null : fill(decisions.broken, { label: labelOf(brokenBy, scene.texts) }),
  };
}

function labelOf(broken: string, { brokenRules, decisions }: Texts): string {
  if (broken === BROKEN_BY_FORCED_ANSWER) return decisions.toldLabel;
  return Object.hasOwn(brokenRules, broken) ? brokenRules[broken as BrokenRuleName] : broken;
}

function whyText(
  fact: Fact,
  decision: Decision,
  compared: readonly ExplainedComparison[],
  scene: Scene,
  doubts: RaftGuaranteeCaveats | null,
): string {
  const { rule, values } = decision;
  const { texts, name, who, self } = scene;
  const choice = WHY[rule] as keyof Whys | ((made: Made<RuleId>) => keyof Whys);
  const decisive = compared.find(({ weight }) => weight === 'decides')?.comparison;
  // What Raft makes of these values, whatever the server has made of them.
  const made = { outcome: evaluate(rule, values), decisive, values, self } as unknown as Made<RuleId>;
  const why = typeof choice === 'string' ? choice : choice(made);
  const said = (...sentences: readonly string[]): string =>
    fillAny(sentences.filter((one) => one !== '').join(texts.betweenSentences), { ...written(values, name), who });
  if (isOverruled(decision)) return said(valuesText(why, decision, texts), deedText(fact, decision, texts));
  return doubts === null
    ? said(texts.decisions.whys[why])
    : said(uncertainText(why, texts), doubtText(why, doubts, texts));
}

const COMPARES_SERVERS: ReadonlySet<ComparisonName> = new Set(['voteIsFree', 'voteWouldBeFree', 'transferPauseRule']);
const COMPARES_TIMES: ReadonlySet<ComparisonName> = new Set([
  'leaderIsSilent',
  'leaderWasHeard',
  'checkQuorumRule',
  'makesNoProgress',
  'roundWasTooLong',
  'transferTimeoutRule',
  'sessionIsIdle',
  'leaseIsRunning',
]);

function rowOf({ comparison, theirs, own, holds, weight }: ExplainedComparison, scene: Scene): ComparedRow {
  const { comparisons, yes, no, notCompared } = scene.texts.decisions;
  const kind = COMPARES_SERVERS.has(comparison) ? 'server' : COMPARES_TIMES.has(comparison) ? 'time' : 'plain';
  return {
    name: comparisons[comparison],
    theirs: valueText(theirs, kind, scene),
    own: valueText(own, kind, scene),
    verdict: holds === null ? notCompared : holds ? yes : no,
    weight,
  };
}

/** A compared value; whether a condition is true is said beside it, and not a second time here. */
function valueText(value: RuleValue, kind: 'server' | 'time' | 'plain', { name, texts }: Scene): string | number {
  if (value === null) return texts.decisions.none;
  if (typeof value !== 'number') return typeof value === 'boolean' ? '' : value;
  if (kind === 'plain') return value;
  return kind === 'server' ? name(value) : ms(value);
}
