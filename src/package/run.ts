import { formatScenarioProblem } from '../run/scenario/problem.ts';
import type { Scenario } from '../run/scenario/types.ts';

export type { Scenario };

/** An action as it stands in a scenario, without the time at which it is done. */
export type RunAction = WithoutPlace<NonNullable<Scenario['actions']>[number]>;
type WithoutPlace<A> = A extends unknown ? Omit<A, 'at' | 'afterStep' | 'when'> : never;

/** A moment of a run: right after the event with this number. */
export interface PlayedMoment {
  /** 0 is the start. */
  readonly step: number;
  /** Virtual milliseconds since the start. */
  readonly ms: number;
}

/** What a server has to keep over a crash. */
export interface DurableState {
  readonly currentTerm: number;
  readonly votedFor: string | null;
  /** A term for an empty entry, otherwise term and command. It begins after the snapshot. */
  readonly log: readonly (number | readonly [term: number, command: string])[];
}

type KeyValues = { readonly [key: string]: number | string };

/** A server with the names of the paper (docs/cli.md). */
export interface ServerState extends DurableState {
  readonly id: string;
  readonly up: boolean;
  /** Whether it is frozen. */
  readonly paused: boolean;
  readonly role: 'follower' | 'pre-candidate' | 'candidate' | 'leader';
  readonly commitIndex: number;
  readonly lastApplied: number;
  readonly leaderId: string | null;
  /** The state machine. */
  readonly kv: KeyValues;
  /** `old` has the voters of the old configuration during a joint consensus. */
  readonly configuration: {
    readonly voters: readonly string[];
    readonly learners: readonly string[];
    readonly old: readonly string[] | null;
  };
  readonly snapshot: { readonly lastIndex: number; readonly lastTerm: number; readonly kv: KeyValues } | null;
  /** What has reached the disk. Null if the server has lost its disk. */
  readonly disk: DurableState | null;
  /** How many writes are on their way to the disk. */
  readonly pendingWrites: number;
  /** Of a leader, by server. */
  readonly nextIndex?: { readonly [id: string]: number };
  readonly matchIndex?: { readonly [id: string]: number };
  /** Of a candidate. */
  readonly votesGranted?: readonly string[];
  /** Of a pre-candidate. */
  readonly preVotesGranted?: readonly string[];
}

/** A message on its way, with its fields (docs/traces.md). */
export interface MessageState {
  /** `S1>S2#5` is the fifth message from S1 to S2. */
  readonly name: string;
  readonly type: string;
  readonly arriveAtUs: number | null;
  readonly held: boolean;
  /** Whether it will not arrive. */
  readonly lost: boolean;
  readonly [field: string]: unknown;
}

export interface ClusterState {
  readonly servers: readonly ServerState[];
  readonly messages: readonly MessageState[];
  /** The fingerprint of the whole state: equal states have the same one, on every machine. */
  readonly hash: string;
}

/** Something that happened, with its causes and the rule that decided (docs/traces.md). */
export interface RunEvent {
  readonly step: number;
  readonly i: number;
  readonly atUs: number;
  readonly type: string;
  readonly server: string | null;
  readonly causes: readonly (readonly [step: number, i: number])[];
  readonly [member: string]: unknown;
}

/** A safety rule was broken. */
export interface RunViolation {
  readonly rule: string;
  readonly title: string;
  readonly step: number;
  readonly ms: number;
  readonly servers: readonly string[];
  readonly values: { readonly [name: string]: unknown };
}

/** A run of a cluster. It is played on at its end, and every moment up to there can be looked at again. */
export interface PlayedRun {
  /** The end of what was played. */
  readonly end: PlayedMoment;
  /** The safety rules that were broken so far. All are checked after every event. */
  readonly violations: readonly RunViolation[];
  /** The scenario with all that was done. */
  readonly scenario: Scenario;
  /** Plays on until this virtual time or this event; without either, to the next event. Returns the end. */
  play(until?: { readonly ms?: number; readonly step?: number }): PlayedMoment;
  /** The cluster right after an event that was played; by default the last one. */
  state(step?: number): ClusterState;
  /** What happened in a step: by default the last one. */
  events(step?: number): readonly RunEvent[];
  /** Another run with the same past, in which this is done at the time or event up to which this one was played. */
  act(action: RunAction): PlayedRun;
}

/** What is wrong with a scenario or odd in it, and where. */
export interface Problem {
  /** Such as `actions[3].server`; empty for the whole. */
  readonly path: string;
  readonly message: string;
  /** The place in the text, if it was one; both count from 1. */
  readonly line?: number;
  readonly column?: number;
}

/** A scenario cannot be read. Its `problems` say what is wrong and where. */
export class ScenarioError extends Error {
  readonly problems: readonly Problem[];

  constructor(problems: readonly Problem[]) {
    super(problems.map(formatScenarioProblem).join('\n'));
    this.name = 'ScenarioError';
    this.problems = problems;
  }
}
