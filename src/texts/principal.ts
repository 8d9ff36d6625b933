import type { Fact, FactType, TraceEvent } from '#engine/cluster/types.ts';

/** Event types from most to least significant for describing a step. Unlisted types come last, in trace order. */
const EVENT_PRIORITY: readonly FactType[] = [
  'Did',
  'CodeFailed',
  'EditedByHand',
  'EditRefused',
  'SnapshotInstalled',
  'LogTruncated',
  'VoteDecided',
  'PreVoteDecided',
  'CommitDecided',
  'OperationFinished',
  'OperationRetried',
  'OperationRests',
  'OperationRedirected',
  'OperationStarted',
  'ChangeAnswered',
  'ConfigurationRestored',
  'ConfigurationAdopted',
  'CatchUpStarted',
  'CatchUpRoundEnded',
  'SessionGranted',
  'SessionLost',
  'SessionKept',
  'SessionMissed',
  'SessionAsked',
  'CopyFound',
  'CommandExpired',
  'CopyFiltered',
  'SessionExpired',
  'SessionOpened',
  'CommandRefused',
  'ReadServed',
  'ReadRefused',
  'ReadIndexGiven',
  'ReadForwarded',
  'ReadStarted',
  'ReadWaits',
  'OrderRefused',
  'TransferStarted',
  'TransferAborted',
  'TimeoutNowIgnored',
  'TargetCaughtUp',
  'RoleChanged',
  'SnapshotTaken',
  'SnapshotSendingStarted',
  'SnapshotIgnored',
  'SnapshotChunkReceived',
  'SnapshotChunkAnswered',
  'LogDiscarded',
  'VoteCounted',
  'PreVoteCounted',
  'NextIndexLowered',
  'MatchAdvanced',
  'CandidateIgnored',
  'VoteWithheld',
  'LogRegained',
  'FollowerLostLog',
  'StaleRequestRefused',
  'StaleResponseIgnored',
  'StaleRejectionIgnored',
  'EntriesAppended',
  'ConsistencyChecked',
  'TermChanged',
];

/** What a leader also looks into whenever its log grows. */
function isSideIssue(fact: Fact): boolean {
  return (fact.type === 'CommitDecided' && fact.from === fact.to) || fact.type === 'SnapshotSendingStarted';
}

function getRank({ fact }: TraceEvent, appends: boolean): number {
  if (appends && isSideIssue(fact)) return EVENT_PRIORITY.length;
  // Becoming leader outranks the vote that caused it.
  if (fact.type === 'RoleChanged' && fact.to === 'leader') return -1;
  const index = EVENT_PRIORITY.indexOf(fact.type);
  return index < 0 ? EVENT_PRIORITY.length : index;
}

/** Returns the most significant event of a step, which is used to describe the step. Null if there are no events. */
export function pickPrincipalEvent(events: readonly TraceEvent[]): TraceEvent | null {
  const appends = events.some(({ fact }) => fact.type === 'EntriesAppended');
  let best: TraceEvent | null = null;
  for (const event of events) if (best === null || getRank(event, appends) < getRank(best, appends)) best = event;
  return best;
}
