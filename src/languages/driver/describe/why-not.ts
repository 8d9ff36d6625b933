import type { WhyNotQuestion } from '#analysis/preconditions/question.ts';
import { formatHostList } from '#texts/describe/events/event-context.ts';
import { getTallyValues } from '#texts/describe/tally.ts';
import { toTemplateValues } from '#texts/describe/template-values.ts';
import { fillTemplate, fillTemplateUnchecked } from '#texts/template.ts';
import type { Texts } from '#texts/texts.ts';
import type { TextContext } from '#texts/types.ts';
import type { ConditionClaim, WhyNotCondition } from '../model/preconditions/condition.ts';

type Sentence = keyof Texts['whyNotTexts']['conditions'];

/** States that the subject of a question has, or has not, happened. */
export function describeWhyNotSubject(question: WhyNotQuestion, hasHappened: boolean, context: TextContext): string {
  const { happened, notHappened } = context.texts.whyNotTexts;
  return fillTemplateUnchecked(
    (hasHappened ? happened : notHappened)[question.kind],
    toTemplateValues(question, context.name),
  );
}

/** Describes a condition, phrased according to whether it holds and to the moment that it is about. */
export function describeCondition({ claim, holds, onceLeader }: WhyNotCondition, context: TextContext): string {
  const sentence = describeClaim(claim, holds, context);
  if (onceLeader === undefined) return sentence;
  return fillTemplate(context.texts.whyNotTexts.onceLeader, { server: context.name(onceLeader), sentence });
}

function describeClaim(claim: ConditionClaim, holds: boolean, context: TextContext): string {
  const { conditions, votes, vote, overruledBy } = context.texts.whyNotTexts;
  const values = { ...toTemplateValues(claim, context.name), ...('tally' in claim && getTallyValues(claim.tally)) };
  const voteTerms = 'of' in claim ? { votes: votes[claim.of], vote: vote[claim.of] } : {};
  const newer =
    claim.key === 'undisputed' ? { newer: formatHostList(claim.newer, context), count: claim.newer.length } : {};
  return fillTemplateUnchecked(conditions[holds ? getKeyWhenMet(claim) : getKeyWhenUnmet(claim)], {
    ...values,
    ...voteTerms,
    ...newer,
    ...(claim.key === 'allowed' && { other: context.name(claim.other), cause: overruledBy[claim.by] }),
  });
}

type Key = ConditionClaim['key'];
/** A text key, or a function that selects one. */
type Choice<K extends Key> = Sentence | ((claim: Extract<ConditionClaim, { readonly key: K }>) => Sentence);

function getKeyWhenMet(claim: ConditionClaim): Sentence {
  switch (claim.key) {
    case 'majority':
    case 'asked':
    case 'requested':
    case 'replyKept':
    case 'allowed':
      return getKeyWhenUnmet(claim);
    case 'answers':
      return 'hasAnswered';
    case 'voteFree':
      return claim.votedFor === claim.candidate ? 'voteRepeated' : 'voteFree';
    default:
      return claim.key;
  }
}

function getKeyWhenUnmet(claim: ConditionClaim): Sentence {
  const choice = UNMET_TEXT_KEYS[claim.key] as Choice<Key>;
  return typeof choice === 'string' ? choice : choice(claim);
}

/** The text key for each condition when it does not hold. */
const UNMET_TEXT_KEYS: { readonly [K in Key]: Choice<K> } = {
  running: ({ state }) => (state === 'up' ? 'running' : state),
  linked: ({ losesAll }) => (losesAll ? 'linkLosesAll' : 'linkCut'),
  leads: ({ server, deposed, needsEntry }) => {
    if (server === null && needsEntry === true) return deposed === null ? 'holderMustLead' : 'holderMustSucceed';
    if (deposed === null) return server === null ? 'noneCanLead' : 'noneLeads';
    return server === null || server === deposed ? 'deposed' : 'leaderMustGo';
  },
  undisputed: 'disputed',
  quorumContact: 'quorumLost',
  confirmed: 'unconfirmed',

  mayStand: ({ role }) => (role === 'leader' ? 'leaderNeverStands' : 'hasNoVote'),
  timerOut: ({ dueAtUs, again, isOpen, isLast, isOverdue }) => {
    if (isLast) return 'lastElection';
    if (isOverdue) return 'timerOverdue';
    if (isOpen) return dueAtUs === null ? 'timerStopped' : 'asksAgain';
    if (dueAtUs === null) return again ? 'noNextElection' : 'timerStopped';
    return again ? 'nextElection' : 'timerRuns';
  },
  majority: ({ isUnderWay, tally: { halves } }) => {
    if (halves.some(({ needed }) => needed === null)) return 'neverEnoughVotes';
    if (isUnderWay) return halves.length === 1 ? 'votesHeld' : 'bothVotesHeld';
    return halves.length === 1 ? 'votesNeeded' : 'bothVotesNeeded';
  },
  ballot: ({ refused, would, isSent, isUnderWay }) => {
    if (refused) return 'ballotRefused';
    if (isSent) return 'ballotSent';
    if (!would) return 'ballotImpossible';
    return isUnderWay ? 'ballotOnItsWay' : 'ballotPossible';
  },
  allowed: ({ decides }) => `${decides}Overruled`,
  hasDisk: 'hasDisk',
  reconsidered: 'reconsidered',
  ownVote: 'ownVoteUnwritten',
  noContact: ({ leads, hasRestarted }) => {
    if (leads) return 'leaderContact';
    return hasRestarted ? 'restartContact' : 'contact';
  },
  termNotOlder: ({ asksFor }) => (asksFor === 'vote' ? 'voterInNewerTerm' : 'followerInNewerTerm'),
  voteFree: 'voteGone',
  upToDate: ({ candidateLastIndex }) => (candidateLastIndex === 0 ? 'candidateLogIsEmpty' : 'outdated'),
  voteArrived: 'voteArrived',

  holdsEntry: ({ termThere }) => (termThere === null ? 'entryMissing' : 'otherEntry'),
  ownTermEntry: 'oldTermEntry',
  stored: ({ tally: { halves } }) => {
    if (halves.some(({ needed }) => needed === null)) return 'neverEnoughCopies';
    return halves.length === 1 ? 'notStored' : 'notStoredByBoth';
  },
  acknowledged: ({ matchIndex }) => (matchIndex === 0 ? 'nothingAcknowledged' : 'lessAcknowledged'),
  written: ({ isUnappended }) => (isUnappended ? 'notAppended' : 'notWritten'),
  isSentTo: 'isOutside',
  arrived: 'arrived',
  committed: 'lessCommitted',
  stores: 'lacks',
  told: 'notTold',

  waiting: ({ outcome }) => (outcome === 'failed' ? 'requestFailed' : 'outcomeUnknown'),
  requested: 'notRequested',
  hasSession: 'hasSession',
  replyKept: 'replyLost',
  asked: ({ state }) => state,
  knowsLeader: ({ known, leader }) => (known === null || known === leader ? 'leaderUnknown' : 'otherLeaderKnown'),
  takesCommands: ({ transferTo }) => (transferTo === null ? 'takesCommands' : 'handsOver'),
  termCommitted: 'termNotCommitted',
  answers: 'answers',
  forwarded: ({ isGone }) => (isGone ? 'questionLost' : 'notForwarded'),
  indexGiven: 'indexGiven',
  applied: ({ isReadIndex }) => (isReadIndex ? 'readIndexNotApplied' : 'lessApplied'),
  replied: ({ isUnserved }) => (isUnserved ? 'unserved' : 'replied'),
};
