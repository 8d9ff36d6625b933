import type { DeviationKind, DeviationValues } from '#story/deviation-kinds.ts';
import type { StateName } from '../state-names.ts';
import type { RunHistory } from './history.ts';
import type { ServerStep } from './server-step.ts';

/** Receives the deviations of the server whose step is checked. `step` blames an earlier step than the current one. */
export interface Report {
  /** Reports a step that the paper forbids. */
  forbid(kind: DeviationKind, values?: DeviationValues, step?: number): void;
  /** Reports a step that is allowed, but can explain harm. */
  note(kind: DeviationKind, values?: DeviationValues, step?: number): void;
  /** Opens a duty, unless one of this kind is already open towards `values.peer`. */
  owe(kind: DeviationKind, values?: DeviationValues): void;
  /** Blames the current step for an open duty, if this is the first chance that the server misses. */
  miss(kind: DeviationKind, peer: number): void;
  /** Closes a duty as done. With `isDone`, only if that accepts the values with which it was opened. */
  settle(kind: DeviationKind, peer?: number, isDone?: (values: DeviationValues) => boolean): void;
}

/** One rule of the paper, or a few that belong together. */
export interface Check {
  /** The variables that it reads. It is skipped for a program that lacks one of them. */
  readonly reads: readonly StateName[];
  readonly run: (step: ServerStep, history: RunHistory, report: Report) => void;
}
