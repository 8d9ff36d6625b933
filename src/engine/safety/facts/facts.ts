import type { Configuration, ServerId } from '#raft/configuration.ts';
import type { Snapshot } from '#raft/extensions/state.ts';
import type { Entry, Log } from '#raft/log.ts';
import type { Switches } from '#raft/switches.ts';
import { createSessionRules } from '../../cluster/sessions.ts';
import type { ClusterHost, ClusterSpec } from '../../cluster/types.ts';
import type { ObservedAnswers } from './answers.ts';
import { ElectedLeaders, VoteHistory } from './elections.ts';
import { RequiredEntries, SeenEntries } from './entries.ts';
import { RewindableList, RewindableMap } from './journal.ts';
import type { LeaseExcuse, UnsafePeriod } from './leases.ts';
import { LogReplay, ReferenceMachines } from './replay.ts';
import type { AppendedRequest, EarlyChange, RepeatedCommand } from './settings.ts';

/** An entry that a leader committed, and the configuration whose majority had to store it. */
export interface CommittedEntry {
  readonly index: number;
  readonly term: number;
  readonly configuration: Configuration;
  /** The highest index among this and earlier commits. A deposed leader can commit a lower index later. */
  readonly highestIndex: number;
}

export interface TermAndVote {
  readonly currentTerm: number;
  readonly votedFor: ServerId | null;
}

/** A server's application of an entry to its state machine. */
export interface AppliedEntry {
  readonly entry: Entry;
  readonly server: ServerId;
  readonly step: number;
}

/** A step in which a log has lost its last entry, or a snapshot has taken that entry's place. */
export interface LogRemoval {
  readonly step: number;
  readonly before: Log;
  readonly after: Log;
  /** Whether a message caused it, rather than a crash or an edit. */
  readonly isOverwrite: boolean;
}

/** The linearizability search state for a key whose answers the log order does not explain. */
export interface LinearizabilityDispute {
  /** Whether another order explains the answers. That order may explain later answers, too. */
  readonly hasOtherOrder: boolean;
  /** The number of states that the searches for such an order have visited. */
  readonly effort: number;
  /** The ids of answers that no order explains. They have been reported and are ignored from then on. */
  readonly reported: readonly string[];
}

/** The number of facts of each kind at one moment, which is enough to rewind to that moment. */
export type FactCounts = readonly number[];

const KINDS = [
  'leaders',
  'votes',
  'staleVotes',
  'forgotten',
  'entries',
  'applied',
  'appliedBelowSnapshot',
  'appliedInConflict',
  'removals',
  'committed',
  'acknowledged',
  'durable',
  'snapshots',
  'machines',
  'copies',
  'replay',
  'answers',
  'localAnswers',
  'disputes',
  'uncheckedAnswers',
  'unsafeLeases',
  'appendedRequests',
  'reappendedRequests',
  'reappendedByEntry',
  'repeatedCommands',
  'earlyChanges',
  'tamperingSteps',
] as const;

/** The facts from which the outcome of a client's request is derived. Each has its step, so they serve any moment. */
export type RequestFacts = Pick<
  MonitorFacts,
  'appendedRequests' | 'applied' | 'appliedInConflict' | 'removals' | 'replay'
>;

/** The history that the invariant checks accumulate during a run. */
export class MonitorFacts {
  readonly spec: ClusterSpec;
  /** The hosts at the start of the run. */
  readonly first: readonly ClusterHost[];
  readonly machines: ReferenceMachines;
  readonly leaders = new ElectedLeaders();
  readonly votes = new VoteHistory();
  /** The term of each vote that a candidate counted in a later term, by `candidate:term:voter`. */
  readonly staleVotes = new RewindableMap<string, number>();
  /** What a removed server has lost with its disk, by server. Null once that server has restarted. */
  readonly forgotten = new RewindableMap<ServerId, TermAndVote | null>();
  readonly entries = new SeenEntries();
  /**
   * The entry that was first applied at each index, and by which server; log index 1 is at position 0. Null for indexes
   * covered by an initial snapshot.
   */
  readonly applied = new RewindableList<AppliedEntry | null>();
  /** The entries that were first applied at the indexes for which `applied` has null, by log index. */
  readonly appliedBelowSnapshot = new RewindableMap<number, AppliedEntry>();
  /** The applications of entries that differ from the one first applied at their index. */
  readonly appliedInConflict = new RewindableList<AppliedEntry & { readonly index: number }>();
  readonly removals = new RewindableList<LogRemoval>();
  readonly committed = new RequiredEntries();
  readonly acknowledged = new RequiredEntries();
  /** Committed entries in commit order. Null marks a disk wipe. */
  readonly durable = new RewindableList<CommittedEntry | null>();
  /** The first snapshot seen for each last index, and the server that had it. */
  readonly snapshots = new RewindableMap<number, { readonly snapshot: Snapshot; readonly server: ServerId }>();
  /** The index at which each client command was first applied. */
  readonly copies = new RewindableMap<string, number>();
  readonly replay = new LogReplay();
  readonly answers: ObservedAnswers = new RewindableMap();
  /** Those of local reads, which refute only other local reads. */
  readonly localAnswers: ObservedAnswers = new RewindableMap();
  /** The keys for which clients got an answer that the log order does not explain. */
  readonly disputes = new RewindableMap<string, LinearizabilityDispute>();
  /** The steps of the answers that were accepted without proof, because the search for an order was cut short. */
  readonly uncheckedAnswers = new RewindableList<number>();
  /** Until when a lease may be wrong, by the assumption that the run has broken. */
  readonly unsafeLeases = new RewindableMap<LeaseExcuse, UnsafePeriod>();
  /** The latest entry for each request, by `client#request`. */
  readonly appendedRequests = new RewindableMap<string, AppendedRequest>();
  /** The entries for requests that had been appended before, in step order and by `index:term`. */
  readonly reappendedRequests = new RewindableList<AppendedRequest>();
  readonly reappendedByEntry = new RewindableMap<string, AppendedRequest>();
  readonly repeatedCommands = new RewindableList<RepeatedCommand>();
  readonly earlyChanges = new RewindableList<EarlyChange>();
  readonly tamperingSteps = new RewindableList<number>();

  constructor(spec: ClusterSpec, first: readonly ClusterHost[], machines: ReferenceMachines) {
    this.spec = spec;
    this.first = first;
    this.machines = machines;
  }

  /** Creates the empty history of a run that starts with these hosts. */
  static create(spec: ClusterSpec, first: readonly ClusterHost[]): MonitorFacts {
    return new MonitorFacts(spec, first, new ReferenceMachines(createSessionRules(spec.raft)));
  }

  /** How the cluster prevents a duplicate command from executing twice. */
  get sessions(): Switches['sessions'] {
    return this.spec.raft.sessions;
  }

  mark(): FactCounts {
    return KINDS.map((kind) => this[kind].count);
  }

  rewind(mark: FactCounts): void {
    KINDS.forEach((kind, position) => {
      this[kind].rewind(mark[position] ?? 0);
    });
  }

  copy(): MonitorFacts {
    const copies = Object.fromEntries(KINDS.map((kind) => [kind, this[kind].copy()]));
    return Object.assign(new MonitorFacts(this.spec, this.first, this.machines), copies);
  }
}
