import { majorityOf } from '../configuration.ts';
import { type Decision, type RuleId, type RuleValue, type RuleValues, rules } from '../rules.ts';
import { type Comparison, type ComparisonNamesIn, type ComposedRule, isComposed } from './comparisons.ts';

/**
 * A comparison's role in a decision. The last one evaluated `decides`, the earlier ones were `passed` without settling
 * it, and the rest were skipped by short-circuiting.
 */
type ComparisonRole = 'passed' | 'decides' | 'notCompared';

/** One line of an explanation: a comparison with its two values. */
export interface ExplainedComparison {
  readonly comparison: ComparisonName;
  /** The value from the message, or the required value. */
  readonly theirs: RuleValue;
  /** The server's own value. */
  readonly own: RuleValue;
  /** Whether the comparison is true; null when it was not made. */
  readonly holds: boolean | null;
  readonly weight: ComparisonRole;
}

type Values = Decision['values'];

/** All comparisons of the rule that decided, in their order, as Raft makes them. */
export function explainComparisons({
  rule,
  values,
}: Pick<Decision, 'rule' | 'values'>): readonly ExplainedComparison[] {
  const made = new Map<string, boolean>();
  const lines = namesIn(rule, rules[rule]).flatMap((name) => lineOf(name, values));
  compare(rule, rules[rule], values, made);
  const decisive = lines.findLast(({ comparison }) => made.has(comparison))?.comparison;
  return lines.map((line) => ({
    ...line,
    holds: made.get(line.comparison) ?? null,
    weight: line.comparison === decisive ? 'decides' : made.has(line.comparison) ? 'passed' : 'notCompared',
  }));
}

function namesIn(name: string, rule: Comparison<never>): readonly string[] {
  return isComposed(rule) ? Object.entries(rule.parts).flatMap(([part, inner]) => namesIn(part, inner)) : [name];
}

/** Evaluates a rule as the engine does, and records the result of each evaluated comparison in `made`. */
function compare(name: string, rule: Comparison<never>, values: Values, made: Map<string, boolean>): boolean {
  if (!isComposed(rule)) {
    const holds = rule(values as never);
    made.set(name, holds);
    return holds;
  }
  const parts = Object.entries(rule.parts);
  return rule.needs === 'all'
    ? parts.every(([part, inner]) => compare(part, inner, values, made))
    : parts.some(([part, inner]) => compare(part, inner, values, made));
}

function lineOf(name: string, values: Values): readonly Omit<ExplainedComparison, 'holds' | 'weight'>[] {
  if (!Object.hasOwn(COMPARED_VALUES, name)) return [];
  const comparison = name as ComparisonName;
  const pair = COMPARED_VALUES[comparison](values as never);
  return pair === null ? [] : [{ comparison, theirs: pair[0], own: pair[1] }];
}

type Rules = typeof rules;

/** The comparisons of a rule by name. A rule of one comparison gives its own name to it. */
type NamesOf<R extends RuleId> = Rules[R] extends ComposedRule<infer P> ? ComparisonNamesIn<P> : R;

/**
 * The comparisons that an explanation lists. `lastEntryIsOfSameTerm` is omitted, because the line before it shows the
 * same two values.
 */
export type ComparisonName = Exclude<{ [R in RuleId]: NamesOf<R> }[RuleId], 'lastEntryIsOfSameTerm'>;

type Intersection<U> = (U extends unknown ? (values: U) => void : never) extends (values: infer V) => void ? V : never;
type AnyValues = Intersection<{ [R in RuleId]: RuleValues<R> }[RuleId]>;

/**
 * The value from the message (or the required value) and the server's own value. Null if there is nothing to compare.
 */
type Pair = readonly [theirs: RuleValue, own: RuleValue] | null;

/** The two values that each comparison compares. */
export const COMPARED_VALUES: { readonly [N in ComparisonName]: (v: AnyValues) => Pair } = {
  newerTermRule: (v) => [v.messageTerm, v.currentTerm],
  staleRequestRule: (v) => [v.requestTerm, v.currentTerm],
  requestIsOfOlderTerm: (v) => [v.requestTerm, v.currentTerm],
  responseIsOfOlderTerm: (v) => [v.responseTerm, v.currentTerm],
  roleHasChanged: (v) => [true, v.roleExpected],
  leaderIsNotOlder: (v) => [v.leaderTerm, v.currentTerm],
  isCandidate: (v) => [true, v.isCandidate],

  isNotLeader: (v) => [false, v.isLeader],
  isVoter: (v) => [true, v.isVoter],
  requestIsOfCurrentTerm: (v) => [v.requestTerm, v.currentTerm],
  requestIsNotOlder: (v) => [v.requestTerm, v.currentTerm],
  voteIsFree: (v) => [v.candidateId, v.votedFor],
  voteWouldBeFree: (v) => [v.candidateId, v.requestTerm > v.currentTerm ? null : v.votedFor],
  lastEntryIsOfNewerTerm: (v) => [v.candidateLastLogTerm, v.lastLogTerm],
  lastEntryIsNotAtSmallerIndex: (v) => [v.candidateLastLogIndex, v.lastLogIndex],
  majorityVoted: (v) => [majorityOf(v.voters), v.votes],
  majorityOfOldVotersVoted: (v) => ofOldVoters(v, v.oldVotes),
  majorityPreVoted: (v) => [majorityOf(v.voters), v.preVotes],
  majorityOfOldVotersPreVoted: (v) => ofOldVoters(v, v.oldPreVotes),
  leaderIsSilent: (v) => [v.electionTimeoutUs, v.sinceContactUs],
  leaderWasHeard: (v) => [v.electionTimeoutUs, v.sinceContactUs],
  hasCaughtUp: (v) => [true, v.votesAfter !== null],
  hasCaughtUpBefore: (v) => [v.requestTerm, v.votesAfter],
  checkQuorumRule: (v) => [v.electionTimeoutUs, v.sinceContactUs],

  nothingComesBefore: (v) => [v.prevLogIndex, 0],
  previousEntryMatches: (v) => [v.prevLogTerm, v.termAtPrevLogIndex],
  conflictRule: (v) => [v.newTerm, v.existingTerm],
  leaderHasCommittedMore: (v) => [v.leaderCommit, v.commitIndex],
  requestReachesFurther: (v) => [v.lastNewIndex, v.commitIndex],
  lastEntryIsStillThere: (v) => [v.lastTerm, v.termThere],
  endsBeforeReplacedEntries: (v) => [v.lastIndex, v.replacedFrom],
  beganAfterReplacement: (v) => [v.writeTerm, v.replacedInTerm],

  leaderOnlyRule: (v) => [true, v.isLeader],
  matchIndexRule: (v) => [v.acknowledgedIndex, v.matchIndex],
  answersLatestRequest: (v) => [v.prevLogIndex, v.nextIndex - 1],
  rejectedEntryIsUnacknowledged: (v) => [v.prevLogIndex, v.matchIndex],
  entryIsNotCommitted: (v) => [v.index, v.commitIndex],
  majorityStoresIt: (v) => [majorityOf(v.voters), v.stored],
  majorityOfOldVotersStoresIt: (v) => ofOldVoters(v, v.oldStored),
  entryIsOfCurrentTerm: (v) => [v.currentTerm, v.entryTerm],
  pipelineRollbackRule: (v) => [v.prevLogIndex, v.matchIndex],
  pipelineWindowRule: (v) => [v.maxInFlight, v.underWay],

  snapshotRule: (v) => [v.lastApplied, v.snapshotIndex],
  snapshotsAreOn: (v) => [true, v.snapshotEntries > 0],
  logHasEnoughEntries: (v) => [v.snapshotEntries, v.applied],
  logHasOutgrownSnapshot: (v) => [v.snapshotFactor * v.previousSize, v.applied],
  snapshotNeededRule: (v) => [v.nextIndex, v.discardedTo],
  snapshotChunkRule: (v) => [v.offset, v.received],
  oldSnapshotRule: (v) => [v.lastIndex, v.commitIndex],
  retainedEntriesRule: (v) => [v.lastTerm, v.termAtLastIndex],

  changesConfiguration: (v) => [true, v.changes],
  changeIsJoint: (v) => [true, v.joint],
  singleServerChangesAreOn: (v) => [true, v.single],
  atMostOneVoterDiffers: (v) => [1, v.differing],
  lastChangeIsUncommitted: (v) => [v.configurationIndex, v.commitIndex],
  lastChangeIsJoint: (v) => [false, v.isJoint],
  newServerIsCatchingUp: (v) => [false, v.catchingUp],
  commitBeforeChangeRule: (v) => [v.currentTerm, v.committedTerm],
  makesNoProgress: (v) => [v.electionTimeoutUs, v.sinceProgressUs],
  isLastRound: (v) => [v.rounds, v.round],
  roundWasTooLong: (v) => [v.electionTimeoutUs, v.tookUs],
  isNotVoter: (v) => [false, v.isVoter],
  configurationIsCommitted: (v) => [v.configurationIndex, v.commitIndex],
  wasVoter: (v) => [true, v.wasVoter],

  transfersAreOn: (v) => [true, v.enabled],
  isLeader: (v) => [true, v.isLeader],
  targetIsVoter: (v) => [true, v.targetIsVoter],
  targetIsAnotherServer: (v) => [false, v.targetIsSelf],
  transferReadyRule: (v) => [v.matchIndex, v.lastLogIndex],
  transferTimeoutRule: (v) => [v.electionTimeoutUs, v.sinceStartUs],
  transferPauseRule: (v) => [null, v.transferTo],
  logHasChanged: (v) => (v.hasLeftovers === true ? null : [v.leaderLastLogIndex, v.lastLogIndex]),

  sessionIsOpen: (v) => [true, v.sessionOpen],
  responseIsKept: (v) => [v.sequence, v.firstKept],
  duplicateCommandRule: (v) => [null, v.copyAt],
  tooManySessions: (v) => (v.sessionLimit > 0 ? [v.sessionLimit, v.sessions] : null),
  sessionIsIdle: (v) => (v.sessionTimeoutUs > 0 ? [v.sessionTimeoutUs, v.idleUs] : null),

  hasCommittedInTerm: (v) => [v.currentTerm, v.termAtCommitIndex],
  majorityAnsweredRound: (v) => [v.round, v.confirmedRound],
  readIndexIsApplied: (v) => [v.readIndex, v.lastApplied],
  clientSawNothingNewer: (v) => [v.minIndex, v.lastApplied],
  monotonicReadRule: (v) => [v.minIndex, v.lastApplied],
  leaseIsRunning: (v) => [v.leaseUntilUs, v.localUs],
  keepsLeadership: (v) => [false, v.mayBeReplaced],
};

/** Returns the count among the old voters, which is only compared in a joint configuration. */
function ofOldVoters({ oldVoters }: AnyValues, count: number | undefined): Pair {
  return oldVoters === undefined ? null : [majorityOf(oldVoters), count ?? 0];
}
