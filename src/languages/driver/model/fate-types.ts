import type { EntryCopies } from '#analysis/logs/entry-copies.ts';
import type { EntryVerdict, MembershipAssumption } from '#analysis/logs/entry-verdict.ts';
import type { ElectionOutlook } from '#analysis/logs/winners.ts';
import type { PlannedInstruction } from '#analysis/questions/instructions.ts';
import type { TaggedUnion } from '#base/variants.ts';
import type { ServerId } from '#raft/configuration.ts';

/** The lines of a script that have been played from a moment on. */
export type Ending = readonly (readonly PlannedInstruction[])[];

export type EndingKind = 'kept' | 'lost';

/** Null where no such ending was found. */
export interface EntryEndings {
  /** The entry is committed. */
  readonly kept: Ending | null;
  /** Another entry is committed in its place. */
  readonly lost: Ending | null;
  /** The ending that the run has reached already, and which therefore has no lines. */
  readonly reached?: EndingKind;
}

export function isEndingReachable(endings: EntryEndings, kind: EndingKind): boolean {
  return endings[kind] !== null || endings.reached === kind;
}

/** `refusing` would refuse each of `refused`. That is no evidence if one of the lists is empty. */
export interface Refusals {
  readonly refusing: readonly ServerId[];
  readonly refused: readonly ServerId[];
}

interface Proof extends Refusals {
  /** Null if the verdict holds whatever happens to the members. */
  readonly assumption: MembershipAssumption | null;
}

/** The verdict on an entry, with its evidence. */
export type EntryFate = { readonly entry: EntryCopies } & TaggedUnion<
  'verdict',
  {
    /** The refusals are those of the voters without it. */
    safe: Proof & { readonly isCommitted: boolean };
    open: { readonly endings: EntryEndings };
    /** The refusals are those of its holders. `rival` is a safe entry that conflicts with it. */
    doomed: Proof & { readonly rival: EntryCopies | null; readonly isRivalCommitted: boolean };
    lost: object;
    /** With `isUntried`, no ending was played. With `isUnprovable`, Raft's guarantees do not apply to the run. */
    unknown: { readonly endings: EntryEndings; readonly isUntried?: boolean; readonly isUnprovable?: boolean };
  }
>;

export interface LogTableRow extends ElectionOutlook {
  readonly isRunning: boolean;
  /** The last index that its snapshot covers. */
  readonly baseIndex: number;
  /** The entries after that. */
  readonly cells: readonly (Pick<EntryCopies, 'index' | 'term' | 'label'> & { readonly verdict: EntryVerdict })[];
}

/** All logs of a moment, with who can win if all servers are back, and the verdict on each entry. */
export interface LogTable {
  readonly rows: readonly LogTableRow[];
  /** The safe entries are one for each index up to this. */
  readonly safeIndex: number;
  /** Whether a server is stopped or a connection is cut, so that the rows differ from who can win now. */
  readonly assumesRepairs: boolean;
  /** Whether the rows say instead who can win now, while those faults last. */
  readonly countsFaults?: boolean;
  /** Whether a safe or doomed entry is so only while the members do not change. */
  readonly assumesFixedMembers: boolean;
}
