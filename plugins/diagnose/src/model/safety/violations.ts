import { US_PER_SECOND } from '#base/time.ts';
import { type LogLineLocation, type LogObservation, type ServerKey, toLineLocation } from '../recording.ts';

/** The result of checking a cluster's logs and traces against Raft's invariants. */
export interface LogSafetyReport {
  /** Behaviour that no correct Raft could show, whichever lines are missing. Sorted by file and line. */
  readonly violations: readonly LoggedViolation[];
  /** Inconsistencies in a trace, which indicate missing or modified lines. */
  readonly mismatches: readonly TraceInconsistency[];
}

export type LoggedViolation = LoggedViolationDetail & {
  /** The time of the second of the two contradicting lines. */
  readonly atUs: number | null;
  readonly evidence: readonly LogLineLocation[];
};

/** A violation by one server, with the numbers that describe it. */
type ServerViolation<Type, Numbers extends string> = { readonly type: Type; readonly server: ServerKey } & Readonly<
  Record<Numbers, number>
>;

/** The type and details of a violation. The messages in `texts/en/cluster-logs.ts` explain each type. */
export type LoggedViolationDetail =
  | { readonly type: 'twoLeaders'; readonly term: number; readonly servers: readonly [ServerKey, ServerKey] }
  | { readonly type: 'entriesDiffer'; readonly index: number; readonly term: number }
  | { readonly type: 'twoCommitted'; readonly index: number; readonly terms: readonly [number, number] }
  | (ServerViolation<'twoVotes', 'term'> & { readonly candidates: readonly [ServerKey, ServerKey] })
  | (ServerViolation<'voteForgotten' | 'olderLogElected', 'term'> & { readonly peer: ServerKey })
  | (ServerViolation<'saidOther', 'said' | 'had'> & { readonly what: SentStateField })
  | ServerViolation<'termFell' | 'commitFell' | 'leaderRemovedEntries', 'from' | 'to'>
  | ServerViolation<'commitBeyondLog', 'index' | 'lastIndex'>
  | ServerViolation<'committedRemoved', 'index'>
  | ServerViolation<'committedMissing' | 'olderTermCommitted' | 'answerLost' | 'futureEntry', 'term' | 'index'>
  | ServerViolation<'noMajority' | 'wrongRole', 'term'>
  | ServerViolation<'twoChanges', 'index' | 'next'>;

export type SentStateField = 'term' | 'lastIndex' | 'commitIndex';

export type TraceInconsistency = {
  readonly server: ServerKey;
  readonly evidence: readonly LogLineLocation[];
} /** `unsent`: a message arrived that no line shows as sent. `foreign`: the message was between other servers. */ & (
  | { readonly type: 'unsent' | 'foreign' }
  /** A server's state changes between two of its lines, and neither line explains it. */
  | { readonly type: 'unexplained'; readonly what: ServerStateField }
);

export type ServerStateField = 'term' | 'role' | 'votedFor' | 'commitIndex' | 'lastIndex';

/** Creates a violation with one or two observations as evidence. */
export function createLoggedViolation(
  detail: LoggedViolationDetail,
  first: LogObservation,
  second: LogObservation = first,
): LoggedViolation {
  const lines = first === second ? [first] : [first, second];
  return { ...detail, atUs: second.atUs, evidence: lines.map(toLineLocation) };
}

/** Whether a server certainly logged one observation after the other, allowing for its clock having been set back. */
export function wasLoggedAfter(later: LogObservation, earlier: LogObservation): boolean {
  const us = (later.atUs ?? 0) - (earlier.atUs ?? 0);
  return later.file === earlier.file ? later.line > earlier.line && us >= 0 : us > US_PER_SECOND;
}

/** Also accepts the same line, because one trace line may report a value both before and after a change. */
export function wasLoggedAfterOrInSameLine(later: LogObservation, earlier: LogObservation): boolean {
  return wasLoggedAfter(later, earlier) || (later.file === earlier.file && later.line === earlier.line);
}
