import { formatScenarioProblem } from '#scenario/problem.ts';
import type { Scenario } from '#scenario/types.ts';

export type { Scenario };

/** An action in the scenario format, without the time at which it is applied. */
export type RunAction = WithoutPlace<NonNullable<Scenario['actions']>[number]>;
type WithoutPlace<A> = A extends unknown ? Omit<A, 'at' | 'afterStep' | 'when'> : never;

/** A moment of a run: right after the event with this number. */
export interface PlayedMoment {
  /** The event number. 0 is the start. */
  readonly step: number;
  /** Virtual milliseconds since the start. */
  readonly ms: number;
}

/** The state that a server must preserve across a crash. */
export interface DurableState {
  readonly currentTerm: number;
  readonly votedFor: string | null;
  /** The entries after the snapshot. Each is a term and a command, or just a term for an empty entry. */
  readonly log: readonly (number | readonly [term: number, command: string])[];
}

type KeyValues = { readonly [key: string]: number | string };

/** The state of a server, using the Raft paper's names (docs/reference/cli.md). */
export interface ServerState extends DurableState {
  readonly id: string;
  readonly up: boolean;
  /** True if the process is paused, which the page calls frozen. */
  readonly paused: boolean;
  readonly role: 'follower' | 'pre-candidate' | 'candidate' | 'leader';
  readonly commitIndex: number;
  readonly lastApplied: number;
  readonly leaderId: string | null;
  /** The contents of the key-value state machine. */
  readonly kv: KeyValues;
  /** During joint consensus, `old` holds the voters of the old configuration. */
  readonly configuration: {
    readonly voters: readonly string[];
    readonly learners: readonly string[];
    readonly old: readonly string[] | null;
  };
  readonly snapshot: { readonly lastIndex: number; readonly lastTerm: number; readonly kv: KeyValues } | null;
  /** The state on disk. Null if the server has lost its disk. */
  readonly disk: DurableState | null;
  /** The number of writes that are not yet durable. */
  readonly pendingWrites: number;
  /** Leaders only, keyed by server. */
  readonly nextIndex?: { readonly [id: string]: number };
  readonly matchIndex?: { readonly [id: string]: number };
  /** Candidates only. */
  readonly votesGranted?: readonly string[];
  /** Pre-candidates only. */
  readonly preVotesGranted?: readonly string[];
}

/** An in-flight message with its fields (docs/reference/traces.md). */
export interface MessageState {
  /** `S1>S2#5` is the fifth message from S1 to S2. */
  readonly name: string;
  readonly type: string;
  readonly arriveAtUs: number | null;
  readonly held: boolean;
  /** True if the message will be lost. */
  readonly lost: boolean;
  readonly [field: string]: unknown;
}

export interface ClusterState {
  readonly servers: readonly ServerState[];
  readonly messages: readonly MessageState[];
  /** A hash of the whole state. Equal states have the same hash on every machine. */
  readonly hash: string;
}

/** An event, with its causes and the rule that decided it (docs/reference/traces.md). */
export interface RunEvent {
  readonly step: number;
  readonly i: number;
  readonly atUs: number;
  readonly type: string;
  readonly server: string | null;
  readonly causes: readonly (readonly [step: number, i: number])[];
  readonly [member: string]: unknown;
}

/** A violation of an invariant. */
export interface RunViolation {
  readonly rule: string;
  readonly title: string;
  readonly step: number;
  readonly ms: number;
  readonly servers: readonly string[];
  readonly values: { readonly [name: string]: unknown };
}

/** One row of a run's story: an exchange of messages, or a fault or repair (docs/reference/story.md). */
export interface RunStoryRow {
  readonly kind: string;
  /** The virtual time of its first event. */
  readonly ms: number;
  /** What happened, and what of it goes against Raft. */
  readonly text: string;
  /** The numbers of its events. */
  readonly steps: readonly number[];
}

/** A run of a cluster. It can be extended at its end, and any earlier moment can be inspected. */
export interface PlayedRun {
  /** The last simulated moment. */
  readonly end: PlayedMoment;
  /** The invariant violations so far. All invariants are checked after every event. */
  readonly violations: readonly RunViolation[];
  /** The scenario, including all actions applied since it was opened. */
  readonly scenario: Scenario;
  /** Simulates up to a virtual time or an event number, or by default one more event. Returns the new end. */
  play(until?: { readonly ms?: number; readonly step?: number }): PlayedMoment;
  /** Returns the cluster's state right after a simulated event, by default the last one. */
  state(step?: number): ClusterState;
  /** Returns the events of a step, by default the last one. */
  events(step?: number): readonly RunEvent[];
  /** Returns the rows of the story between two event numbers, by default from the start to the last event. */
  story(steps?: { readonly from?: number; readonly until?: number }): { readonly rows: readonly RunStoryRow[] };
  /**
   * Returns a new run that shares this one's past and applies the action at the point up to which this one was played.
   */
  act(action: RunAction): PlayedRun;
}

/** An error or warning in a scenario, with its location. */
export interface Problem {
  /** A path such as `actions[3].server`, or empty for the scenario as a whole. */
  readonly path: string;
  readonly message: string;
  /** The 1-based position in the source text, if the scenario was given as text. */
  readonly line?: number;
  readonly column?: number;
}

/**
 * Thrown for an invalid scenario. `problems` lists what is wrong and where.
 *
 * @example
 * try {
 *   parseScenario({ raftlight: 1, servers: 30 });
 * } catch (error) {
 *   if (error instanceof ScenarioError) console.log(error.problems[0]?.path); // servers
 * }
 */
export class ScenarioError extends Error {
  readonly problems: readonly Problem[];

  constructor(problems: readonly Problem[]) {
    super(problems.map(formatScenarioProblem).join('\n'));
    this.name = 'ScenarioError';
    this.problems = problems;
  }
}
