import type { Configuration, ServerId } from '../../../raft/configuration.ts';
import type { Snapshot } from '../../../raft/extensions/state.ts';
import type { Entry } from '../../../raft/log.ts';
import type { Switches } from '../../../raft/switches.ts';
import { createSessionRules } from '../../cluster/sessions.ts';
import type { ClusterHost, ClusterSpec } from '../../cluster/types.ts';
import type { ObservedAnswers } from './answers.ts';
import type { UnsafeLeasePeriod } from './clocks.ts';
import { ElectedLeaders, VoteHistory } from './elections.ts';
import { RequiredEntries, SeenEntries } from './entries.ts';
import { RewindableList, RewindableMap } from './journal.ts';
import { LogReplay, ReferenceMachines } from './replay.ts';

/** An entry that a leader committed, and the configuration whose majority had to store it. */
export interface CommittedEntry {
  readonly index: number;
  readonly term: number;
  readonly configuration: Configuration;
}

/** What the order of the log does not explain of the answers about a key. */
export interface LinearizabilityDispute {
  /** Whether another order explains them. It may explain later answers, too. */
  readonly hasOtherOrder: boolean;
  /** How many places the searches for such an order have visited. */
  readonly effort: number;
  /** The names of answers that no order explains. They were reported and count no more. */
  readonly reported: readonly string[];
}

/** How many facts of each kind there were at one moment: enough to forget the later ones. */
export type FactCounts = readonly number[];

const KINDS = [
  'leaders',
  'votes',
  'entries',
  'applied',
  'committed',
  'acknowledged',
  'durable',
  'snapshots',
  'machines',
  'copies',
  'replay',
  'answers',
  'disputes',
  'strains',
] as const;

/** What the invariants remember of the past. */
export class MonitorFacts {
  readonly spec: ClusterSpec;
  /** The hosts when the run began. */
  readonly first: readonly ClusterHost[];
  readonly machines: ReferenceMachines;
  readonly leaders = new ElectedLeaders();
  readonly votes = new VoteHistory();
  readonly entries = new SeenEntries();
  /**
   * What was applied first at each index, and by whom; index 1 is at place 0. Null below a snapshot that was there when the
   * run began.
   */
  readonly applied = new RewindableList<{ readonly entry: Entry; readonly server: ServerId } | null>();
  readonly committed = new RequiredEntries();
  readonly acknowledged = new RequiredEntries();
  /** In the order of the commits; null where a disk was wiped. */
  readonly durable = new RewindableList<CommittedEntry | null>();
  /** The first snapshot with each last index, and who had it. */
  readonly snapshots = new RewindableMap<number, { readonly snapshot: Snapshot; readonly server: ServerId }>();
  /** The index at which each command of a client was applied first. */
  readonly copies = new RewindableMap<string, number>();
  readonly replay = new LogReplay();
  readonly answers: ObservedAnswers = new RewindableMap();
  /** The keys about which clients were told something that the order of the log does not explain. */
  readonly disputes = new RewindableMap<string, LinearizabilityDispute>();
  /** When the clocks were further apart than leases allow for. */
  readonly strains = new RewindableList<UnsafeLeasePeriod>();

  constructor(spec: ClusterSpec, first: readonly ClusterHost[], machines: ReferenceMachines) {
    this.spec = spec;
    this.first = first;
    this.machines = machines;
  }

  /** Nothing is known yet of a run that begins with these hosts. */
  static create(spec: ClusterSpec, first: readonly ClusterHost[]): MonitorFacts {
    return new MonitorFacts(spec, first, new ReferenceMachines(createSessionRules(spec.raft)));
  }

  /** How the cluster keeps a command that arrives twice from running twice. */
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
