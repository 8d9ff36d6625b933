import type { Fact, FactType, TraceEvent } from '#engine/cluster/types.ts';
import type { Role } from '#raft/server.ts';
import { getEventConsequence } from '#story/consequence.ts';

/** Decides among events of equal consequence. Unlisted types come last, in trace order. */
const EVENT_PRIORITY: readonly FactType[] = [
  'Did',
  'DiskWiped',
  'EditedByHand',
  'EditRefused',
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

/** What a server also looks into whenever its log grows. */
function isSideIssue(fact: Fact): boolean {
  if (fact.type === 'CommitDecided') return fact.from === fact.to || fact.decision.rule === 'followerCommitRule';
  return fact.type === 'SnapshotSendingStarted';
}

function takesRole({ fact }: TraceEvent, role: Role): boolean {
  return fact.type === 'RoleChanged' && fact.to === role;
}

function getRank({ fact }: TraceEvent, appends: boolean): number {
  const index = EVENT_PRIORITY.indexOf(fact.type);
  return index < 0 || (appends && isSideIssue(fact)) ? EVENT_PRIORITY.length : index;
}

/** Returns the most significant event of a step, which is used to describe the step. Null if there are no events. */
export function pickPrincipalEvent(events: readonly TraceEvent[]): TraceEvent | null {
  const appends = events.some(({ fact }) => fact.type === 'EntriesAppended');
  // The only voter needs no pre-vote but its own, and is a candidate within the same step.
  const campaigns = events.some((event) => takesRole(event, 'candidate'));
  const [first, ...others] = campaigns ? events.filter((event) => !takesRole(event, 'pre-candidate')) : events;
  if (first === undefined) return null;

  const outranks = (event: TraceEvent, best: TraceEvent): boolean => {
    const lead = getEventConsequence(event.fact) - getEventConsequence(best.fact);
    return lead === 0 ? getRank(event, appends) < getRank(best, appends) : lead > 0;
  };
  return others.reduce((best, event) => (outranks(event, best) ? event : best), first);
}
