import type { ClusterSpec } from '../../engine/cluster/types.ts';
import { defaultScenario } from '../../run/scenario/defaults.ts';
import { scenarioToSpec } from '../../run/scenario/spec.ts';
import { type TermChange, Timeline } from '../../run/timeline/timeline.ts';

/** Just before the second round of heartbeats: a cluster in which somebody already leads, and which moves. */
export const FIRST_MOMENT_US = 200_000;

/** The start of a run as plain data: what the page can draw without the engine. */
export interface PrerecordedRunStart {
  /** Of each step: when it was, whose, of which kind, and its marks. */
  readonly steps: readonly (readonly [atUs: number, server: number | null, kind: number, marks: number])[];
  readonly termChanges: readonly TermChange[];
  /** Without the switches that are off: to leave one out reads the same, and the first picture comes sooner. */
  readonly spec: {
    readonly electionTimeout: ClusterSpec['electionTimeout'];
    readonly raft: Partial<ClusterSpec['raft']>;
  };
  /** The world after the last of these steps. Lists and maps of the engine are arrays here. */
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

/** JSON has no word for a timer that never fires; a number that is too large is read as Infinity. */
const INFINITY_PLACEHOLDER = 'never';

function jsonReplacer(_: string, value: unknown): unknown {
  if (value === Infinity) return INFINITY_PLACEHOLDER;
  const isList = typeof value === 'object' && value !== null && Symbol.iterator in value;
  return isList ? [...(value as Iterable<unknown>)] : value;
}

/**
 * The start of the first visit's run, as JSON. The build puts its value in the place of this module
 * (scripts/vite/first-moment.ts): the first picture then needs no engine.
 */
export const firstMoment = JSON.stringify(record(), jsonReplacer).replaceAll(`"${INFINITY_PLACEHOLDER}"`, '1e999');
