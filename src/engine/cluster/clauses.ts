import type { RuleName } from '#raft/rules/catalog.ts';
import type { Decision } from '#raft/rules.ts';
import type { Role } from '#raft/server.ts';
import { type ClusterSpec, type FactType, HEARTBEAT_TIMER, type TraceEvent, type WireMessage } from './types.ts';

/**
 * The clauses of the "Raft on one page" summary: which rules each clause states, and which events exercise it. Their
 * wording is in src/texts. A clause can state several rules, and one event can exercise several clauses.
 */

type RaftSettings = ClusterSpec['raft'];
const always = (): boolean => true;

/** The summary's boxes in display order, each with a predicate for the Raft settings under which it is shown. */
const BOXES = {
  state: always,
  vote: always,
  append: always,
  all: always,
  followers: always,
  candidates: always,
  leaders: always,
  disruption: ({ preVote, checkQuorum, stickiness, catchUpBeforeVote }) =>
    preVote || checkQuorum || stickiness || catchUpBeforeVote,
  snapshots: ({ snapshotEntries }) => snapshotEntries > 0,
  membership: ({ membership }) => membership !== 'off',
  clients: ({ sessions, clientRetries }) => sessions !== 'off' || clientRetries > 0,
  reads: ({ reads }) => reads !== 'log',
  transfer: ({ leadershipTransfer }) => leadershipTransfer,
  pipeline: ({ pipelining }) => pipelining,
} satisfies { readonly [id: string]: (raft: RaftSettings) => boolean };
export type ClauseBoxId = keyof typeof BOXES;

export interface Clause {
  readonly box: ClauseBoxId;
  /** The rules that the clause states. The first is its main subject. */
  readonly rules: readonly [RuleName, ...RuleName[]];
  /** Returns whether the event exercises this clause. `step` holds all events of the same step. */
  readonly isActive: (event: TraceEvent, step: readonly TraceEvent[]) => boolean;
}

type FactOfType<T extends FactType> = Extract<TraceEvent['fact'], { readonly type: T }>;

/** Creates a clause that is active in events of the given types, optionally filtered by `test`. */
function clause<const T extends FactType>(
  box: ClauseBoxId,
  rules: Clause['rules'],
  types: readonly T[],
  test: (fact: FactOfType<T>, step: readonly TraceEvent[]) => boolean = always,
): Clause {
  const isOneOf = (fact: TraceEvent['fact']): fact is FactOfType<T> => types.some((type) => type === fact.type);
  return { box, rules, isActive: ({ fact }, step) => isOneOf(fact) && test(fact, step) };
}

/** Returns whether the step handled an incoming message of one of these types. */
function stepReceived(step: readonly TraceEvent[], ...types: WireMessage['type'][]): boolean {
  return step.some(({ fact }) => fact.type === 'MessageReceived' && types.includes(fact.envelope.message.type));
}

const carries =
  (...types: WireMessage['type'][]) =>
  ({ envelope }: FactOfType<'MessageSent'>): boolean =>
    types.includes(envelope.message.type);

const decidedBy =
  (rule: RuleName) =>
  ({ decision }: { readonly decision?: Decision }): boolean =>
    decision?.rule === rule;

const becomes =
  (to: Role) =>
  (fact: FactOfType<FactType>): boolean =>
    fact.type !== 'RoleChanged' || fact.to === to;

const sendsEntries = carries('AppendEntriesRequest', 'InstallSnapshotRequest');

export const CLAUSES = {
  currentTerm: clause('state', ['persistentState', 'termInEveryMessage'], ['TermChanged']),
  votedFor: clause('state', ['persistentState', 'oneVotePerTerm'], ['VoteDecided', 'RoleChanged'], (fact) =>
    fact.type === 'VoteDecided' ? fact.granted : fact.to === 'candidate',
  ),
  log: clause('state', ['persistentState', 'initialState'], ['EntriesAppended', 'LogTruncated']),
  commitIndex: clause('state', ['volatileState'], ['CommitDecided'], ({ from, to }) => from !== to),
  lastApplied: clause('state', ['volatileState'], ['Applied']),
  nextIndex: clause(
    'state',
    ['newLeaderState', 'entriesPerRequest'],
    ['RoleChanged', 'NextIndexLowered', 'MatchAdvanced'],
    becomes('leader'),
  ),
  matchIndex: clause(
    'state',
    ['newLeaderState', 'matchIndexRule'],
    ['RoleChanged', 'MatchAdvanced'],
    becomes('leader'),
  ),

  voteAsk: clause('vote', ['startElection', 'lastEntryInVoteRequest'], ['MessageSent'], carries('RequestVoteRequest')),
  voteOld: clause('vote', ['staleRequestRule'], ['StaleRequestRefused'], (_, step) =>
    stepReceived(step, 'RequestVoteRequest'),
  ),
  voteGrant: clause('vote', ['voteRule', 'oneVotePerTerm'], ['VoteDecided']),
  voteAnswer: clause(
    'vote',
    ['writeBeforeReply', 'termInEveryMessage'],
    ['MessageSent'],
    carries('RequestVoteResponse'),
  ),

  appendSend: clause('append', ['heartbeat', 'entriesPerRequest'], ['MessageSent'], carries('AppendEntriesRequest')),
  appendOld: clause('append', ['staleAppendRequest'], ['StaleRequestRefused'], (_, step) =>
    stepReceived(step, 'AppendEntriesRequest', 'InstallSnapshotRequest'),
  ),
  appendCheck: clause('append', ['logMatchingCheck', 'snapshotMatchesLog'], ['ConsistencyChecked']),
  appendConflict: clause('append', ['conflictRule', 'committedEntriesStay'], ['LogTruncated']),
  appendNew: clause('append', ['unreliableNetwork'], ['EntriesAppended'], (_, step) =>
    stepReceived(step, 'AppendEntriesRequest'),
  ),
  appendCommit: clause(
    'append',
    ['followerCommitRule', 'commitReachesFollowers'],
    ['CommitDecided'],
    decidedBy('followerCommitRule'),
  ),
  appendAnswer: clause('append', ['appendResponse', 'conflictHint'], ['MessageSent'], carries('AppendEntriesResponse')),

  allApply: clause('all', ['applyInOrder'], ['Applied']),
  allTerm: clause('all', ['termInEveryMessage', 'newerTermRule'], ['TermChanged'], decidedBy('newerTermRule')),
  allStale: clause('all', ['staleResponseRule'], ['StaleResponseIgnored']),
  allDisk: clause(
    'all',
    ['writeBeforeReply', 'completedWriteRule'],
    ['MessagesHeldBack', 'WriteCompleted', 'WriteSuperseded'],
  ),

  followLeader: clause('followers', ['knownLeader'], ['LeaderHeard']),
  followTimeout: clause(
    'followers',
    ['electionTimeoutRule', 'randomTimeouts'],
    ['RoleChanged'],
    ({ edge }) => edge === 'timesOut',
  ),

  candidateStand: clause('candidates', ['startElection'], ['RoleChanged'], becomes('candidate')),
  candidateWin: clause('candidates', ['durableOwnVote', 'electionRule'], ['VoteCounted']),
  candidateLeader: clause(
    'candidates',
    ['currentLeaderRule'],
    ['RoleChanged'],
    ({ edge }) => edge === 'discoversLeader',
  ),
  candidateAgain: clause(
    'candidates',
    ['repeatVoteRequests', 'splitVote'],
    ['RoleChanged'],
    ({ edge }) => edge === 'timesOutAgain',
  ),

  leaderStart: clause('leaders', ['newLeaderState', 'newLeaderHeartbeat'], ['RoleChanged'], becomes('leader')),
  leaderIdle: clause('leaders', ['heartbeatInterval'], ['TimerFired'], ({ timer }, step) => {
    return timer === HEARTBEAT_TIMER && step.some(({ fact }) => fact.type === 'MessageSent' && sendsEntries(fact));
  }),
  leaderCommand: clause('leaders', ['newCommand', 'leaderAppendOnly'], ['EntriesAppended'], (_, step) => {
    const hasWon = step.some(({ fact }) => fact.type === 'RoleChanged' && fact.to === 'leader');
    return !hasWon && !stepReceived(step, 'AppendEntriesRequest');
  }),
  leaderElse: clause('leaders', ['leaderOnlyRule', 'noFalseFailure'], ['CommandRefused'], decidedBy('leaderOnlyRule')),
  leaderSend: clause('leaders', ['entriesPerRequest', 'repeatAppendRequests'], ['BatchSent']),
  leaderSuccess: clause('leaders', ['matchIndexRule'], ['MatchAdvanced', 'MatchKept']),
  leaderBack: clause(
    'leaders',
    ['rejectionRule', 'conflictHint'],
    ['NextIndexLowered', 'StaleRejectionIgnored'],
    decidedBy('rejectionRule'),
  ),
  leaderCommit: clause(
    'leaders',
    ['commitRule', 'olderTermEntries', 'leaderCountsAsVoter'],
    ['CommitDecided'],
    decidedBy('commitRule'),
  ),

  preVoteAsk: clause(
    'disruption',
    ['preVoteMajorityRule', 'repeatPreVoteRequests'],
    ['RoleChanged'],
    becomes('pre-candidate'),
  ),
  preVoteGrant: clause('disruption', ['preVoteRule', 'preVoteLogCheck', 'preVoteChangesNothing'], ['PreVoteDecided']),
  preVoteWin: clause('disruption', ['preVoteMajorityRule', 'preVoteIsNoVote'], ['PreVoteCounted']),
  quorumLost: clause(
    'disruption',
    ['checkQuorumRule', 'deposedLeaderForgets'],
    ['RoleChanged'],
    decidedBy('checkQuorumRule'),
  ),
  emptied: clause('disruption', ['emptiedServerRule'], ['VoteWithheld', 'LogRegained', 'FollowerLostLog']),
  sticky: clause('disruption', ['stickinessRule', 'voteWithoutLeader'], ['CandidateIgnored']),

  snapshotTake: clause('snapshots', ['snapshotRule', 'snapshotSizeRule'], ['SnapshotDecided']),
  snapshotSave: clause(
    'snapshots',
    ['snapshotBeforeDiscard', 'snapshotAsPreviousEntry'],
    ['SnapshotTaken', 'LogDiscarded'],
  ),
  snapshotSend: clause('snapshots', ['snapshotNeededRule'], ['SnapshotSendingStarted']),
  snapshotOld: clause('snapshots', ['oldSnapshotRule'], ['SnapshotIgnored']),
  snapshotChunk: clause(
    'snapshots',
    ['installSnapshot', 'snapshotChunkRule'],
    ['SnapshotChunkReceived', 'PartialSnapshotDropped'],
  ),
  snapshotInstall: clause('snapshots', ['retainedEntriesRule'], ['SnapshotInstalled']),

  memberOrder: clause(
    'membership',
    ['configurationChangeRule', 'oneChangeAtATimeRule', 'commitBeforeChangeRule', 'configurationChangeResponse'],
    ['ChangeAnswered'],
  ),
  memberCatchUp: clause('membership', ['catchUpRule'], ['CatchUpStarted', 'CatchUpRoundEnded']),
  memberUse: clause(
    'membership',
    ['latestConfiguration', 'previousConfiguration'],
    ['ConfigurationAdopted', 'ConfigurationRestored'],
  ),
  memberJoint: {
    box: 'membership',
    rules: ['jointConsensus'],
    isActive: ({ fact }) => 'decision' in fact && 'oldVoters' in fact.decision.values,
  },
  memberLeave: clause('membership', ['removedLeaderRule'], ['RoleChanged'], decidedBy('removedLeaderRule')),

  sessionOpen: clause('clients', ['sessionRule'], ['SessionOpened', 'CommandExpired']),
  sessionOnce: clause('clients', ['duplicateCommandRule', 'keptResponses'], ['CopyFiltered', 'CopyFound']),
  sessionExpire: clause('clients', ['sessionExpiryRule'], ['SessionExpired']),
  clientRetry: clause('clients', ['clientRetry'], ['OperationRetried', 'OperationRests']),

  readRound: clause('reads', ['readIndexRule'], ['ReadStarted', 'RoundAnswered']),
  readIndex: clause('reads', ['followerReadRule'], ['ReadForwarded', 'ReadIndexKnown', 'ReadIndexGiven']),
  readLease: clause('reads', ['leaseRule'], ['LeaseGained', 'LeaseChecked']),
  readServe: clause('reads', ['monotonicReadRule', 'localRead'], ['ReadServed', 'ReadWaits']),

  transferOrder: clause('transfer', ['transferReadyRule', 'transferTargetRule'], ['TransferStarted', 'TargetCaughtUp']),
  transferStand: clause(
    'transfer',
    ['timeoutNowRule', 'staleTimeoutNowRule'],
    ['RoleChanged', 'TimeoutNowIgnored'],
    (fact) => fact.type !== 'RoleChanged' || fact.edge === 'toldToStand',
  ),
  transferWait: clause(
    'transfer',
    ['transferTimeoutRule', 'transferPauseRule'],
    ['TransferAborted', 'CommandRefused'],
    ({ type, decision }) => type === 'TransferAborted' || decision.rule === 'transferPauseRule',
  ),

  pipelineWindow: clause('pipeline', ['pipelineWindowRule'], ['FlowChanged', 'WindowFull']),
  pipelineBack: clause(
    'pipeline',
    ['pipelineRollbackRule'],
    ['NextIndexLowered', 'StaleRejectionIgnored'],
    decidedBy('pipelineRollbackRule'),
  ),
} as const satisfies { readonly [id: string]: Clause };

export type ClauseId = keyof typeof CLAUSES;
export const CLAUSE_IDS = Object.keys(CLAUSES) as readonly ClauseId[];

/** A box of the one-page Raft summary, with its clauses in reading order. */
export interface ClauseBox {
  readonly id: ClauseBoxId;
  readonly clauses: readonly ClauseId[];
}

/**
 * Returns the boxes to show for a cluster: basic Raft, plus the extensions that are enabled or were exercised anyway.
 */
export function listClauseBoxes(raft: RaftSettings, wasActive: (clause: ClauseId) => boolean): readonly ClauseBox[] {
  const boxes = (Object.keys(BOXES) as ClauseBoxId[]).map((id) => {
    return { id, clauses: CLAUSE_IDS.filter((clause) => CLAUSES[clause].box === id) };
  });
  return boxes.filter(({ id, clauses }) => BOXES[id](raft) || clauses.some(wasActive));
}

/** Returns all clauses of the one-page Raft summary that an event exercises. */
export function listActiveClauses(event: TraceEvent, step: readonly TraceEvent[]): readonly ClauseId[] {
  return CLAUSE_IDS.filter((id) => CLAUSES[id].isActive(event, step));
}

/** Returns the clause in these boxes that best covers a rule, or null if none mentions it. */
export function findClauseForRule(rule: string, boxes: readonly ClauseBox[]): ClauseId | null {
  const shown = boxes.flatMap(({ clauses }) => clauses);
  const rulePosition = (id: ClauseId): number => (CLAUSES[id].rules as readonly string[]).indexOf(rule);
  // Prefer clauses that list the rule early. The summary's box of state variables ranks last, because its clauses only
  // name the variables that rules use.
  const ranked = shown
    .filter((id) => rulePosition(id) >= 0)
    .sort((a, b) => rank(a) - rank(b) || rulePosition(a) - rulePosition(b));
  return ranked[0] ?? null;
}

function rank(id: ClauseId): number {
  return CLAUSES[id].box === 'state' ? 1 : 0;
}
