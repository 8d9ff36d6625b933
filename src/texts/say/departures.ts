import type { Fact } from '../../engine/cluster/types.ts';
import type { InvariantName } from '../../engine/safety/invariants.ts';
import { type Decision, evaluate, type RuleId } from '../../raft/rules.ts';
import type { RaftGuaranteeCaveats } from '../../run/why-not/deviations.ts';
import { fill } from '../text.ts';
import type { Texts } from '../texts.ts';
import { listText } from './scene.ts';

/** What is said of a decision in a run that is not Raft. The texts that come back still need their values. */

type Why = keyof Texts['decisions']['whys'];
type Words = Texts['decisions']['departures'];
type Deed = keyof Words['deeds'];

/** Whether something else than its rule has made this decision: the trace says so, or the values give another outcome. */
export function isOverruled({ rule, values, outcome, brokenBy }: Decision): boolean {
  return brokenBy !== undefined || outcome !== evaluate(rule, values);
}

/** What a server does that says yes against a rule, and one that says no. */
const DEEDS: { readonly [R in RuleId]?: readonly [yes: Deed, no?: Deed] } = {
  voteRule: ['voteGiven', 'voteRefused'],
  preVoteRule: ['preVoteGiven', 'preVoteRefused'],
  electionRule: ['majorityAssumed', 'majorityMissed'],
  preVoteMajorityRule: ['majorityAssumed', 'majorityMissed'],
  logMatchingCheck: ['accepted', 'rejected'],
  conflictRule: ['removed'],
  followerCommitRule: ['commitsMore'],
  commitRule: ['committed'],
  completedWriteRule: ['writeCounted'],
  pipelineRollbackRule: ['other', 'rejectionIgnored'],
  retainedEntriesRule: ['logKept'],
  removedLeaderRule: ['stepsDown'],
  timeoutNowRule: ['startsElection'],
  readIndexRule: ['answers'],
  followerReadRule: ['answers'],
  leaseRule: ['usesLease'],
};

/** What Raft would do, and what the server does instead. */
export function deedText(fact: Fact, { rule, outcome, brokenBy }: Decision, { decisions }: Texts): string {
  const { deeds } = decisions.departures;
  if (brokenBy === 'refuseOutsiders') return deeds.outsiderRefused;
  if (fact.type === 'CommitDecided' && fact.to < fact.from) return deeds.commitsLess;
  return deeds[DEEDS[rule]?.[outcome ? 0 : 1] ?? 'other'];
}

/** The explanations that say what the values are, and not what the server does about them. */
const STATE_VALUES: ReadonlySet<Why> = new Set<Why>([
  ...(['otherTerm', 'votedForItself', 'votedForOther', 'lastTermDecides', 'lengthDecides', 'logsEndAlike'] as const),
  ...(['candidateLogIsEmpty', 'voterLogIsEmpty', 'preVoteOfOldTerm', 'leaderWorks', 'wouldVote'] as const),
  ...(['electionWon', 'electionOpen', 'bothHalvesAgree', 'oneHalfIsMissing', 'preVotesOpen', 'startOfLog'] as const),
  ...(['entryOfOldTerm', 'tooFewCopies', 'nothingCommittedByReader', 'leadershipIsUnconfirmed'] as const),
  ...(['readIndexIsMissing', 'clientSawMore'] as const),
]);

/** The values of an overruled decision. `why` is what Raft would say of them. Empty where only the table tells them. */
export function valuesText(why: Why, { rule, values, brokenBy }: Decision, texts: Texts): string {
  const words = texts.decisions.departures.values;
  if (brokenBy === 'refuseOutsiders') return words.outsider;
  if (rule === 'conflictRule') return values['newTerm'] === null ? words.nothingSent : words.noConflict;
  const own: { readonly [W in Why]?: string } = words;
  return own[why] ?? (STATE_VALUES.has(why) ? uncertainText(why, texts) : '');
}

export function uncertainText(why: Why, { decisions }: Texts): string {
  const own: { readonly [W in Why]?: string } = decisions.departures.uncertain;
  return own[why] ?? decisions.whys[why];
}

/** The safety rule that the usual explanation concludes with. */
const CONCLUDES: { readonly [W in Why]?: InvariantName } = {
  termHasLeader: 'electionSafety',
  electionWon: 'electionSafety',
  previousEntryMatches: 'logMatching',
  logFollowsSnapshot: 'logMatching',
  entryOfOwnTerm: 'leaderCompleteness',
  leadershipIsConfirmed: 'linearizability',
  readIsFresh: 'linearizability',
  leaseRuns: 'linearizability',
};

/** In place of that conclusion: which broken rule takes it away. Empty if none is known to. */
export function doubtText(why: Why, { fallen, broken }: RaftGuaranteeCaveats, texts: Texts): string {
  const invariant = CONCLUDES[why];
  if (invariant === undefined) return '';
  const { endangered, endangeredSomehow } = texts.decisions.departures;
  const { title } = texts.invariants[invariant];
  const hasFallen = fallen.includes(invariant);
  const direct = broken.filter(({ falls }) => falls.includes(invariant));
  // One safety rule that falls can take others with it.
  const blamed = direct.length === 0 && hasFallen ? broken.filter(({ falls }) => falls.length > 0) : direct;
  if (blamed.length === 0) return hasFallen ? fill(endangeredSomehow, { title }) : '';
  const labels = blamed.map(({ name }) => `“${texts.brokenRules[name]}”`);
  return fill(endangered, { title, labels: listText(labels, texts) });
}
