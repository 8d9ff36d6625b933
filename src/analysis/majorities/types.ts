import type { TaggedUnion } from '#base/variants.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { Entry } from '#raft/log.ts';
import type { ClusterView } from '#timeline/cluster-view.ts';
import type { Timeline } from '#timeline/timeline.ts';
import type { EntryName } from '../logs/entry-name.ts';
import type { Tally } from '../tallies/tally.ts';

export interface TallyMoment {
  readonly timeline: Timeline;
  readonly view: ClusterView;
  readonly step: number;
  /** Decisions after this step are still shown. */
  readonly sinceStep: number;
}

/** A tally with what the run knows beyond the server that counts. */
export interface ShownTally extends Tally {
  /** `possible` is an election that has not taken place. `olderTerm` has enough copies, which commit nothing. */
  readonly status: 'open' | 'succeeded' | 'failed' | 'possible' | 'olderTerm';
  /** The servers that have given their vote or have the entry, and are not in the count. */
  readonly uncounted: readonly ServerId[];
  /** The crashed servers whose votes a possible election counts, apart from the candidate. */
  readonly crashed?: readonly ServerId[];
  /** Whether these are the copies that were counted for a commit, and other disks have the entry now. */
  readonly isPast?: boolean;
  /** For copies. The entry is missing if only snapshots have it. */
  readonly subject?: { readonly index: number; readonly entry: Entry | undefined; readonly name: EntryName };
}

/** What two tallies show together while the proof of safety holds. */
type PairFinding = TaggedUnion<
  'kind',
  {
    /** The decisive servers have voted for one rival, and refused the other. */
    oneVoteEach: object;
    votedForWinner: object;
    noVoteLeft: object;
    lacksEntry: object;
    holdersRefuse: object;
    inBoth: object;
    /** A server without the entry wins, or would, although a majority has it. */
    winsWithoutEntry: object;
    newerLeader: object;
  }
>;

/** Why a count was no majority: a server was counted wrongly in one of three ways, or too few were counted. */
type Miscount = 'twice' | 'nonVoter' | 'countedWithoutEvidence' | 'tooFew';

/** The way in which the proof has broken. In the first three, the decisive servers are to blame. */
type ProofFailure = TaggedUnion<
  'kind',
  {
    votedTwice: object;
    votedDespiteEntry: object;
    lostEntry: object;
    noneShared: object;
    noMajority: { readonly tally: ShownTally; readonly miscount: Miscount; readonly servers: readonly ServerId[] };
    olderTerm: object;
  }
>;

export type Pair = { readonly decisive: readonly ServerId[] } & (
  | (PairFinding & { readonly isBroken: false })
  | (ProofFailure & { readonly isBroken: true })
);

/** With a pair there are exactly two tallies, and the second is an election. */
export interface Majorities {
  readonly tallies: readonly ShownTally[];
  readonly pair: Pair | null;
  /** The server whose election the moment is about. Its tally stays where not all fit. */
  readonly candidate?: ServerId | undefined;
}
