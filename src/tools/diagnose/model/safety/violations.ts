import { US_PER_SECOND } from '../../../../base/time.ts';
import { type LogLineLocation, type LogObservation, type ServerKey, toLineLocation } from '../recording.ts';

/** What the logs and traces of a cluster show about its safety. */
export interface LogSafetyReport {
  /** What no correct Raft could have done, whichever lines are missing. By file and line. */
  readonly violations: readonly LoggedViolation[];
  /** Places of a trace that do not fit together. Lines are missing there, or were changed. */
  readonly mismatches: readonly TraceInconsistency[];
}

export type LoggedViolation = LoggedViolationDetail & {
  /** When the second of two lines was written that contradict each other. */
  readonly atUs: number | null;
  readonly evidence: readonly LogLineLocation[];
};

/** Something that one server did, with the numbers that tell it. */
type ServerViolation<Type, Numbers extends string> = { readonly type: Type; readonly server: ServerKey } & Readonly<
  Record<Numbers, number>
>;

/** The sentences in `texts/en/cluster-logs.ts` say what each type means. */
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
} /** `unsent`: a message arrived, and no line shows that it was sent. `foreign`: it went between other servers. */ & (
  | { readonly type: 'unsent' | 'foreign' }
  /** Between two lines of a server its state changes, and nothing in them changes it. */
  | { readonly type: 'unexplained'; readonly what: ServerStateField }
);

export type ServerStateField = 'term' | 'role' | 'votedFor' | 'commitIndex' | 'lastIndex';

/** A violation that two observations show, or one alone. */
export function createLoggedViolation(
  detail: LoggedViolationDetail,
  first: LogObservation,
  second: LogObservation = first,
): LoggedViolation {
  const lines = first === second ? [first] : [first, second];
  return { ...detail, atUs: second.atUs, evidence: lines.map(toLineLocation) };
}

/** Whether the server surely wrote one thing after the other. Its clock may have been set back in between. */
export function wasLoggedAfter(later: LogObservation, earlier: LogObservation): boolean {
  const us = (later.atUs ?? 0) - (earlier.atUs ?? 0);
  return later.file === earlier.file ? later.line > earlier.line && us >= 0 : us > US_PER_SECOND;
}

/** One line of a trace may tell a value before and after. */
export function wasLoggedAfterOrInSameLine(later: LogObservation, earlier: LogObservation): boolean {
  return wasLoggedAfter(later, earlier) || (later.file === earlier.file && later.line === earlier.line);
}
