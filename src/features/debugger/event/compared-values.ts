import { type ComparisonName, type ExplainedComparison, explainComparisons } from '#raft/rules/explain.ts';
import type { RuleValue } from '#raft/rules.ts';
import { formatDurationMs, HOST_FIELD_NAMES } from '#texts/describe/template-values.ts';
import type { Texts } from '#texts/texts.ts';
import type { HostNamer } from '#texts/types.ts';
import { isAgainstRaft, type StepDecision } from '#timeline/decisions.ts';

type Operator = '=' | '≠' | '<' | '≤' | '>' | '≥';

const NEGATIONS: Readonly<Record<Operator, Operator>> = { '=': '≠', '≠': '=', '<': '≥', '≥': '<', '>': '≤', '≤': '>' };

/**
 * How a comparison is written: the name of its value `theirs`, the operator that makes it true, and the name of `own`.
 * A comparison that only tests one value, such as a flag, is written as that value alone.
 */
type Notation = readonly [theirs: string, operator: Operator, own: string] | readonly [theirs: string] | string;

const MIRRORS: Readonly<Record<Operator, Operator>> = { '=': '=', '≠': '≠', '<': '>', '>': '<', '≤': '≥', '≥': '≤' };

/** The names of the values that stand on the right of a comparison, so that it reads `copies 3 ≥ majority 3`. */
const LIMITS: ReadonlySet<string> = new Set([
  'majority',
  'oldMajority',
  'electionTimeoutUs',
  'maxInFlight',
  'maxRounds',
  'maxChanges',
  'snapshotEntries',
  '(snapshotFactor × size)',
  'sessionLimit',
  'sessionTimeoutUs',
]);

/** Where a custom rule can replace a rule, the names are those that its author types. */
const NOTATIONS: Readonly<Record<ComparisonName, Notation>> = {
  newerTermRule: ['term', '>', 'currentTerm'],
  staleRequestRule: ['term', '<', 'currentTerm'],
  requestIsOfOlderTerm: ['term', '<', 'currentTerm'],
  responseIsOfOlderTerm: ['term', '<', 'currentTerm'],
  roleHasChanged: 'hasSameRole',
  leaderIsNotOlder: ['term', '≥', 'currentTerm'],
  isCandidate: 'isCandidate',

  isNotLeader: 'isLeader',
  isVoter: 'isVoter',
  requestIsOfCurrentTerm: ['term', '=', 'currentTerm'],
  requestIsNotOlder: ['term', '≥', 'currentTerm'],
  voteIsFree: ['candidateId', '=', 'votedFor'],
  voteWouldBeFree: ['candidateId', '=', 'votedFor'],
  lastEntryIsOfNewerTerm: ['lastLogTerm', '>', 'myLastLogTerm'],
  lastEntryIsNotAtSmallerIndex: ['lastLogIndex', '≥', 'myLastLogIndex'],
  majorityVoted: ['majority', '≤', 'votes'],
  majorityOfOldVotersVoted: ['oldMajority', '≤', 'oldVotes'],
  majorityPreVoted: ['majority', '≤', 'preVotes'],
  majorityOfOldVotersPreVoted: ['oldMajority', '≤', 'oldPreVotes'],
  leaderIsSilent: ['electionTimeoutUs', '≤', 'sinceContactUs'],
  leaderWasHeard: ['electionTimeoutUs', '>', 'sinceContactUs'],
  hasCaughtUp: 'hasCaughtUp',
  hasCaughtUpBefore: ['term', '>', 'caughtUpInTerm'],
  checkQuorumRule: ['electionTimeoutUs', '≤', 'sinceContactUs'],

  nothingComesBefore: ['prevLogIndex'],
  previousEntryMatches: ['prevLogTerm', '=', 'myPrevLogTerm'],
  conflictRule: ['newTerm', '≠', 'myTerm'],
  leaderHasCommittedMore: ['leaderCommit', '>', 'commitIndex'],
  requestReachesFurther: ['lastNewIndex', '>', 'commitIndex'],
  lastEntryIsStillThere: ['writtenTerm', '=', 'myTerm'],
  endsBeforeReplacedEntries: ['writtenIndex', '<', 'replacedFrom'],
  beganAfterReplacement: ['writeBeganInTerm', '≥', 'replacedInTerm'],

  leaderOnlyRule: 'isLeader',
  matchIndexRule: ['acknowledgedIndex', '>', 'matchIndex'],
  answersLatestRequest: ['prevLogIndex', '=', '(nextIndex − 1)'],
  rejectedEntryIsUnacknowledged: ['prevLogIndex', '>', 'matchIndex'],
  entryIsNotCommitted: ['index', '>', 'commitIndex'],
  majorityStoresIt: ['majority', '≤', 'copies'],
  majorityOfOldVotersStoresIt: ['oldMajority', '≤', 'oldCopies'],
  entryIsOfCurrentTerm: ['currentTerm', '=', 'entryTerm'],
  pipelineRollbackRule: ['prevLogIndex', '>', 'matchIndex'],
  pipelineWindowRule: ['maxInFlight', '>', 'inFlight'],

  snapshotRule: ['lastApplied', '>', 'snapshotIndex'],
  snapshotsAreOn: 'snapshotsAreOn',
  logHasEnoughEntries: ['snapshotEntries', '≤', 'appliedEntries'],
  logHasOutgrownSnapshot: ['(snapshotFactor × size)', '≤', 'appliedEntries'],
  snapshotNeededRule: ['nextIndex', '≤', 'discardedUpTo'],
  snapshotChunkRule: ['offset', '=', 'received'],
  oldSnapshotRule: ['lastIndex', '>', 'commitIndex'],
  retainedEntriesRule: ['lastTerm', '=', 'myTermAtLastIndex'],

  changesConfiguration: 'changesSomething',
  changeIsJoint: 'usesJointConsensus',
  singleServerChangesAreOn: 'changesAreOn',
  atMostOneVoterDiffers: ['maxChanges', '≥', 'changedVoters'],
  lastChangeIsUncommitted: ['configurationIndex', '>', 'commitIndex'],
  lastChangeIsJoint: 'isJoint',
  newServerIsCatchingUp: 'isCatchingUp',
  commitBeforeChangeRule: ['currentTerm', '≠', 'lastCommittedTerm'],
  makesNoProgress: ['electionTimeoutUs', '≤', 'sinceProgressUs'],
  isLastRound: ['maxRounds', '≤', 'round'],
  roundWasTooLong: ['electionTimeoutUs', '≤', 'roundTookUs'],
  isNotVoter: 'isVoter',
  configurationIsCommitted: ['configurationIndex', '≤', 'commitIndex'],
  wasVoter: 'wasVoter',

  transfersAreOn: 'transfersAreOn',
  isLeader: 'isLeader',
  targetIsVoter: 'targetIsVoter',
  targetIsAnotherServer: 'targetIsLeader',
  transferReadyRule: ['matchIndex', '≥', 'lastLogIndex'],
  transferTimeoutRule: ['electionTimeoutUs', '≤', 'sinceStartUs'],
  transferPauseRule: 'transferTo',
  logHasChanged: ['lastLogIndex', '≠', 'myLastLogIndex'],

  sessionIsOpen: 'sessionIsOpen',
  responseIsKept: ['request', '≥', 'firstKeptReply'],
  duplicateCommandRule: 'indexOfCopy',
  tooManySessions: ['sessionLimit', '<', 'sessions'],
  sessionIsIdle: ['sessionTimeoutUs', '<', 'idleUs'],

  hasCommittedInTerm: ['currentTerm', '=', 'lastCommittedTerm'],
  majorityAnsweredRound: ['round', '≤', 'confirmedRound'],
  readIndexIsApplied: ['readIndex', '≤', 'lastApplied'],
  clientSawNothingNewer: ['minIndex', '≤', 'lastApplied'],
  monotonicReadRule: ['minIndex', '≤', 'lastApplied'],
  leaseIsRunning: ['leaseEndUs', '>', 'clockUs'],
  keepsLeadership: 'isHandingOver',
};

/** Returns the operator if it holds between two values, and otherwise its negation. */
function getTrueOperator(left: RuleValue, operator: Operator, right: RuleValue): Operator {
  const difference = Number(left) - Number(right);
  const holds = {
    '=': left === right,
    '≠': left !== right,
    '<': difference < 0,
    '≤': difference <= 0,
    '>': difference > 0,
    '≥': difference >= 0,
  };
  return holds[operator] ? operator : NEGATIONS[operator];
}

function formatValue(key: string, value: RuleValue, { common }: Texts, name: HostNamer): string {
  const isTime = key.endsWith('Us');
  const label = isTime ? key.slice(0, -2) : key;

  let shown = String(value ?? common.none);
  if (typeof value === 'boolean') shown = value ? common.yes : common.no;
  if (typeof value === 'number' && HOST_FIELD_NAMES.has(key)) shown = name(value);
  // A script has no times of its own.
  if (typeof value === 'number' && isTime) shown = name.script === undefined ? formatDurationMs(value) : '';
  return `${label} ${shown}`.trim();
}

/** Formats a comparison as a true statement, with the rule's operator or its negation: `prevLogTerm 2 ≠ myPrevLogTerm 1`. */
export function formatComparison(
  { comparison, theirs, own }: ExplainedComparison,
  texts: Texts,
  name: HostNamer,
  omitsOperator = false,
): string {
  const notation = NOTATIONS[comparison];
  if (typeof notation === 'string') return formatValue(notation, own, texts, name);
  if (notation.length === 1) return formatValue(notation[0], theirs, texts, name);

  const [theirsName, operator, ownName] = notation;
  const left = formatValue(theirsName, theirs, texts, name);
  const right = formatValue(ownName, own, texts, name);
  // A missing value settles a comparison by itself, as when a server has not voted.
  if (theirs === null) return left;
  if (own === null) return right;
  if (omitsOperator) return left + texts.betweenNames + right;

  // The vote rule tells three cases apart: a newer, the same or an older last term.
  const isTie = comparison === 'lastEntryIsOfNewerTerm' && theirs === own;
  const isOlder = comparison === 'lastEntryIsOfNewerTerm' && theirs < own;
  if (isTie || isOlder) return `${left} ${isTie ? '=' : '<'} ${right}`;

  const sign = getTrueOperator(theirs, operator, own);
  return LIMITS.has(theirsName) ? `${right} ${MIRRORS[sign]} ${left}` : `${left} ${sign} ${right}`;
}

/**
 * Formats the check for a stale reply to a pre-vote, or returns null for any other comparison. The rule gets the term
 * in which the pre-vote was asked for, which no message has. A grant is shown by its own term, which must be ahead, and
 * a refusal is never stale by its term.
 */
function formatPreVoteTerm({ comparison, own }: ExplainedComparison, { input }: StepDecision): string[] | null {
  if (comparison !== 'responseIsOfOlderTerm' || input.type !== 'MessageReceived') return null;

  const { message } = input;
  if (message.type !== 'PreVoteResponse') return null;
  return message.voteGranted
    ? [`term ${message.term} ${getTrueOperator(message.term, '≤', own)} currentTerm ${own}`]
    : [];
}

/** Lists the comparisons that a check has made. Of a replaced rule, only the values that it was given are known. */
export function formatComparedValues(check: StepDecision, texts: Texts, name: HostNamer, isReplaced = false): string[] {
  const { decision, custom } = check;
  const listsAll = isReplaced || isAgainstRaft(decision);
  const comparisons = explainComparisons(decision)
    .filter(({ weight }) => listsAll || weight !== 'notCompared')
    .flatMap(
      (comparison) => formatPreVoteTerm(comparison, check) ?? formatComparison(comparison, texts, name, isReplaced),
    );

  // The conflict rule is asked for each index, which is not among the values that it compares.
  const index = decision.rule === 'conflictRule' ? custom?.inputs['index'] : undefined;
  return index === undefined ? comparisons : [`index ${index}`, ...comparisons];
}
