import type { PlannedInstruction } from '#analysis/questions/instructions.ts';
import type { ScriptDriver } from '#languages/driver/model/driver.ts';
import type { ServerId } from '#raft/configuration.ts';

/**
 * Something that happens in a run and that lines can say. In the run it may take several steps on several servers, and
 * overlap other moves. In a script it is atomic.
 */
export interface Move {
  /** The step of the run at which it is written. Fractions order the moves of one step. */
  readonly position: number;
  /** The step at which each server takes part. A server's own order of events is kept wherever that is possible. */
  readonly turns: ReadonlyMap<ServerId, number>;
  /** The ways to say it, the most exact first. The first that Raft plays is written. */
  readonly alternatives: readonly (readonly PlannedInstruction[])[];
  /** Whether earlier lines have had this effect already. */
  readonly isDone?: (driver: ScriptDriver) => boolean;
}

/** The moves for what a user has done to messages and decisions. */
export interface Interventions {
  readonly moves: readonly Move[];
  /** Those of `moves` that send or deliver a delayed message. A script without one of them tells another story. */
  readonly required: readonly Move[];
  /** The steps whose delivery these moves write, so that no other move must. */
  readonly steps: ReadonlySet<number>;
}

/** How much of a run's traffic is written. Each level includes those before it. */
export const Detail = {
  /** Elections, entries and faults. */
  brief: 0,
  /** Also failed elections, single votes, the heartbeats that spread a commit, and a counterexample's lost replies. */
  replies: 1,
  /** Also requests that arrive after later ones. */
  delays: 2,
} as const;

export type Detail = (typeof Detail)[keyof typeof Detail];

/** Returns a move of one server at one step. */
export function createLocalMove(server: ServerId, position: number, instruction: PlannedInstruction): Move {
  return { position, turns: new Map([[server, position]]), alternatives: [[instruction]] };
}
