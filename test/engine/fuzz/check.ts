import type { ClusterRun, ClusterSpec } from '#engine/cluster/types.ts';
import type { Assumption } from './assumptions.ts';
import type { ServerStep } from './server-step.ts';

/** A property that is checked after every step of a run. */
export interface Check {
  readonly name: string;
  /** The check ends with the first step that breaks one of these. */
  readonly assumes: readonly Assumption[];
  /** Creates the check's state for one run. */
  start(context: CheckContext): Observer;
}

interface CheckContext {
  readonly spec: ClusterSpec;
  readonly run: ClusterRun;
  /** The assumptions that the run has broken so far. */
  readonly broken: ReadonlySet<Assumption>;
  /** Reports a failure in the current step. A check with several properties names the one that failed as `clause`. */
  readonly report: (detail: string, clause?: string) => void;
  /** Records that the check does not judge the run from this step on, although it keeps running. */
  readonly skip: () => void;
}

export interface Observer {
  /** Called after every step, which `run.record` describes. */
  readonly onStep?: () => void;
  /** Called after every step that involves a Raft server. */
  readonly onServerStep?: (step: ServerStep) => void;
}

/** The first failure of a check in a run. */
export interface Finding {
  readonly check: string;
  readonly detail: string;
  readonly step: number;
  readonly atUs: number;
}
