import type { ClusterSpec } from '../../engine/cluster/types.ts';
import { defaultScenario } from '../../run/scenario/defaults.ts';
import { scenarioToSpec } from '../../run/scenario/spec.ts';
import { type TermChange, Timeline } from '../../run/timeline/timeline.ts';

/** Virtual time at which a first visit starts: a leader is elected and about to send its second round of heartbeats. */
export const FIRST_MOMENT_US = 200_000;

/** The start of a run as plain data, which the page can render without the engine. */
export interface PrerecordedRunStart {
  /** The time, server, kind and marks of each step. */
  readonly steps: readonly (readonly [atUs: number, server: number | null, kind: number, marks: number])[];
  readonly termChanges: readonly TermChange[];
  /** The settings that the first render needs. Switches that are off are omitted, to keep the initial bundle small. */
  readonly spec: {
    readonly electionTimeout: ClusterSpec['electionTimeout'];
    readonly raft: Partial<ClusterSpec['raft']>;
  };
  /** The world after the last recorded step, with the engine's lists and maps converted to arrays. */
  readonly world: unknown;
}

function record(): PrerecordedRunStart {
  const timeline = Timeline.of(scenarioToSpec(defaultScenario));
  timeline.extendTo({ atUs: FIRST_MOMENT_US });
  const { index, steps, termChanges, spec } = timeline;
  const switchedOn = Object.entries(spec.raft).filter(([, value]) => value !== false);
  return {
    steps: Array.from({ length: steps + 1 }, (_, step) => [
      index.atUs(step),
      index.server(step),
      index.kind(step),
      index.marks(step),
    ]),
    termChanges,
    spec: { electionTimeout: spec.electionTimeout, raft: Object.fromEntries(switchedOn) },
    world: timeline.worldAt(steps),
  };
}

/** JSON cannot represent Infinity (a timer that never fires), so it is written as 1e999, which parses as Infinity. */
const INFINITY_PLACEHOLDER = 'never';

function jsonReplacer(_: string, value: unknown): unknown {
  if (value === Infinity) return INFINITY_PLACEHOLDER;
  const isList = typeof value === 'object' && value !== null && Symbol.iterator in value;
  return isList ? [...(value as Iterable<unknown>)] : value;
}

/**
 * The start of the first-visit run, as JSON. The build replaces this module with the value
 * (scripts/vite/first-moment.ts), so that the first render does not need the engine.
 */
export const firstMoment = JSON.stringify(record(), jsonReplacer).replaceAll(`"${INFINITY_PLACEHOLDER}"`, '1e999');
