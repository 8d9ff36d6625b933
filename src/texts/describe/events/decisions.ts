import type { RaftGuaranteeCaveats } from '#analysis/broken-rules/deviations.ts';
import type { Fact, TraceEvent } from '#engine/cluster/types.ts';
import type { Address } from '#engine/simulation/types.ts';
import { type ComparisonName, explainComparisons } from '#raft/rules/explain.ts';
import { type Decision, evaluate, type RuleId, type RuleValues } from '#raft/rules.ts';
import { fillTemplate, fillTemplateUnchecked, type PlaceholderNames } from '../../template.ts';
import type { Texts } from '../../texts.ts';
import type { ExplainedEvent, HostNamer } from '../../types.ts';
import { toTemplateValues } from '../template-values.ts';
import {
  describeEndangeredInvariant,
  getCautiousExplanation,
  getOverruledValuesTemplate,
} from './cautious-explanations.ts';
import { getDeviationTemplate, isDecisionOverruled } from './deviations.ts';
import type { EventInRole, EventTextContext } from './event-context.ts';
import { describeEvent } from './events.ts';

type Explanations = Texts['decisions']['whys'];

/** The keys of the explanations whose placeholders are all among the values that the rule compared. */
type ExplanationKey<R extends RuleId> = {
  [W in keyof Explanations]: Exclude<PlaceholderNames<Explanations[W]>, 'who'> extends keyof RuleValues<R> ? W : never;
}[keyof Explanations];

interface EvaluatedRule<R extends RuleId> {
  readonly outcome: boolean;
  /** The comparison that determined the outcome. */
  readonly decisive: ComparisonName | undefined;
  readonly values: RuleValues<R>;
  readonly self: Address | null;
  readonly startsPreVote: boolean;
  readonly endsPreVote: boolean;
  readonly isLeader: boolean;
  /** A granted pre-vote names the term that it is for, and the rule compares the term in which it was asked for. */
  readonly receivesPreVote: boolean;
}

/**
 * The explanation key for each rule, or a function that selects one from the decision. It selects none for values that a
 * trace has only in a step against Raft, whose card says how it goes against Raft.
 */
const EXPLANATION_BY_RULE: {
  readonly [R in RuleId]: ExplanationKey<R> | ((evaluated: EvaluatedRule<R>) => ExplanationKey<R> | null);
} = {
  newerTermRule: 'newerTerm',
  staleRequestRule: 'oldRequest',
  staleResponseRule: ({ decisive, receivesPreVote }) => {
    if (decisive === 'roleHasChanged') return 'roleHasChanged';
    return receivesPreVote ? 'oldPreVote' : 'oldResponse';
  },
  currentLeaderRule: ({ endsPreVote }) => (endsPreVote ? 'preVoteEnds' : 'termHasLeader'),

  // The event's own sentence says why the timer has run out, which the rule does not.
  electionTimeoutRule: () => null,
  voteRule: explainVote,
  electionRule: ({ outcome, values }) => {
    if (values.oldVoters !== undefined) return outcome ? 'bothHalvesAgree' : 'oneHalfIsMissing';
    return outcome ? 'electionWon' : 'electionOpen';
  },
  preVoteRule: (evaluated) => {
    if (evaluated.decisive === 'requestIsNotOlder') return 'preVoteOfOldTerm';
    if (evaluated.decisive !== 'leaderIsSilent') return explainVote(evaluated);
    if (evaluated.outcome) return 'wouldVote';
    return evaluated.isLeader ? 'leaderRefusesPreVote' : 'leaderWorks';
  },
  preVoteMajorityRule: ({ outcome, values }) => {
    if (values.oldVoters !== undefined) return outcome ? 'bothHalvesAgree' : 'oneHalfIsMissing';
    return outcome ? 'preVotesWon' : 'preVotesOpen';
  },
  stickinessRule: ({ isLeader }) => (isLeader ? 'leaderIgnoresCandidate' : 'candidateDisturbs'),
  emptiedServerRule: ({ decisive }) => (decisive === 'hasCaughtUp' ? 'votesAreForgotten' : 'voteMayBeForgotten'),
  checkQuorumRule: 'quorumLost',
  timeoutNowRule: ({ outcome, decisive }) => {
    if (outcome) return 'transferOrdered';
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
    if (values.entryTerm !== values.currentTerm)
      return values.oldVoters === undefined ? 'entryOfOldTerm' : 'jointEntryOfOldTerm';
    if (values.oldVoters !== undefined) return outcome ? 'bothHalvesAgree' : 'oneHalfIsMissing';
    return outcome ? 'entryOfOwnTerm' : null;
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
    if (outcome) return values.offset === 0 ? 'chunkIsFirst' : 'chunkFits';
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
  removedServerElectionRule: ({ startsPreVote }) =>
    startsPreVote ? 'removedServerMayWinWithPreVote' : 'removedServerMayWin',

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
    return decisive === 'majorityAnsweredRound' ? null : 'leadershipIsConfirmed';
  },
  followerReadRule: ({ outcome, decisive }) => {
    if (outcome) return 'readIsFresh';
    return decisive === 'readIndexIsApplied' ? null : 'clientSawMore';
  },
  leaseRule: ({ outcome, decisive, values }) => {
    if (outcome) return 'leaseRuns';
    if (decisive === 'hasCommittedInTerm') return 'nothingCommittedByReader';
    if (decisive === 'keepsLeadership') return 'leaseIsVoid';
    return values.leaseUntilUs === 0 ? 'neverHadLease' : 'leaseRanOut';
  },
  monotonicReadRule: ({ outcome }) => (outcome ? 'clientGoesForward' : 'clientSawMore'),
};

/** Picks the explanation of a vote, which is decided by the terms, by an earlier vote in the term, or by the logs. */
function explainVote({
  outcome,
  decisive,
  values,
  self,
}: EvaluatedRule<'voteRule'>): ExplanationKey<'voteRule'> | null {
  if (decisive === 'requestIsOfCurrentTerm') return null;
  if (decisive === 'voteIsFree' || decisive === 'voteWouldBeFree') {
    return values.votedFor === self ? 'votedForItself' : 'votedForOther';
  }
  // Explain a repeated request by the earlier vote only if it is granted again. A voter whose log has grown since that
  // vote can refuse the same candidate.
  const isRepeated = values.votedFor === values.candidateId && values.requestTerm === values.currentTerm;
  if (isRepeated && outcome) return 'votedBefore';
  if (values.lastLogIndex === 0) return 'voterLogIsEmpty';
  if (values.candidateLastLogIndex === 0) return 'candidateLogIsEmpty';
  if (decisive === 'lastEntryIsOfNewerTerm') return 'lastTermDecides';
  return values.candidateLastLogIndex === values.lastLogIndex ? 'logsEndAlike' : 'lengthDecides';
}

/** Like `describeEvent`, and adds what a rule compared and why that led to its outcome. */
export function explainEvent(
  event: EventInRole,
  name: HostNamer,
  texts: Texts,
  doubts: RaftGuaranteeCaveats | null,
  stepEvents: readonly TraceEvent[] = [],
): ExplainedEvent {
  const { server, fact, role } = event;
  const text = describeEvent(event, name, texts, doubts, stepEvents);

  const decision = 'decision' in fact ? fact.decision : undefined;
  if (decision === undefined) return { ...text, ruling: null };

  const received = stepEvents.map((each) => each.fact).find((each) => each.type === 'MessageReceived')
    ?.envelope.message;
  const context: EventTextContext = {
    self: server,
    who: server === null ? '' : name(server),
    name,
    texts,
    role,
    received,
  };
  const why = formatExplanation(fact, decision, context, doubts?.hasEditedCode === true ? null : doubts);
  if (why === null) return { ...text, ruling: null };

  const isBorrowed = doubts?.hasEditedCode ?? (doubts?.isRuleReplaced === true && !isDecisionOverruled(decision));
  if (!isBorrowed) return { ...text, ruling: { rule: decision.rule, why } };

  // The decision is Raft's own for the same state, so it says nothing about the server's reason.
  const labelled = fillTemplate(texts.departures.underRaft, { sentence: text.sentence, why });
  return { ...text, ruling: { rule: decision.rule, why: labelled } };
}

function formatExplanation(
  fact: Fact,
  decision: Decision,
  context: EventTextContext,
  doubts: RaftGuaranteeCaveats | null,
): string | null {
  const { rule, values } = decision;
  const { texts, name, who, self } = context;
  const choice = EXPLANATION_BY_RULE[rule] as
    | keyof Explanations
    | ((evaluated: EvaluatedRule<RuleId>) => keyof Explanations | null);
  const decisive = explainComparisons(decision).find(({ weight }) => weight === 'decides')?.comparison;
  const startsPreVote = fact.type === 'RoleChanged' && fact.to === 'pre-candidate';
  // Evaluate the rule as correct Raft would, regardless of what the server actually decided.
  const evaluated = {
    outcome: evaluate(rule, values),
    decisive,
    values,
    self,
    startsPreVote,
    endsPreVote: fact.type === 'RoleChanged' && fact.from === 'pre-candidate',
    isLeader: context.role === 'leader',
    receivesPreVote: context.received?.type === 'PreVoteResponse',
  } as unknown as EvaluatedRule<RuleId>;
  const why = typeof choice === 'string' ? choice : choice(evaluated);

  const compose = (...sentences: readonly string[]): string =>
    fillTemplateUnchecked(sentences.filter((sentence) => sentence !== '').join(texts.betweenSentences), {
      ...toTemplateValues(values, name),
      who,
    });

  if (isDecisionOverruled(decision)) {
    const compared = why === null ? '' : getOverruledValuesTemplate(why, decision, texts);
    return compose(compared, getDeviationTemplate(fact, decision, texts));
  }
  if (why === null) return null;
  return doubts === null
    ? compose(texts.decisions.whys[why])
    : compose(getCautiousExplanation(why, texts), describeEndangeredInvariant(why, doubts, texts));
}
