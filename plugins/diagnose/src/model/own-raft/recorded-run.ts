import type { AsyncJob } from '#base/job.ts';
import { type ClusterAction, type ClusterSpec, ELECTION_TIMER } from '#engine/cluster/types.ts';
import { NO_CONFIGURATION } from '#raft/configuration.ts';
import { createDurableState, restoreFromDisk } from '#raft/server.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import type { ClusterTraceResult, TraceLineLocation } from './findings.ts';
import { checkTraces, type TraceFileReader } from './read-trace.ts';
import {
  buildTraceReplayEvents,
  type TraceLineWithState,
  type TraceReplayEvent,
  TraceReplaySimulation,
} from './replay.ts';

/** For a long trace, only this many lines before and after the requested one are replayed. */
const CONTEXT_LINES = 10_000;

/** A replayable run that was built from a trace. */
export interface TraceRun {
  readonly spec: ClusterSpec & { readonly recorded: NonNullable<ClusterSpec['recorded']> & { isWhole: boolean } };
  readonly played: readonly TraceReplayEvent[];
  /** The range of lines that the run covers, or null if it covers the cluster's whole trace. */
  readonly part: { readonly from: TraceLineLocation; readonly to: TraceLineLocation } | null;
}

/** Rereads the trace and builds a replayable run from the lines around line `nth`. */
export async function* buildRunFromTrace(
  sources: readonly TraceFileReader[],
  cluster: ClusterTraceResult,
  nth: number,
  scenario: Scenario,
): AsyncJob<TraceRun> {
  const stateLines: TraceLineWithState[] = [];
  const first = cluster.names.map((_, place): TraceReplaySimulation['first'][number] => {
    return { server: restoreFromDisk(place + 1, createDurableState(NO_CONFIGURATION)), up: false };
  });

  const end = Math.min(cluster.place.nth + cluster.lines, nth + CONTEXT_LINES);
  // The run's clock starts with the cluster, like the times in the findings, unless its beginning is left out.
  let startUs = Infinity;
  yield* checkTraces(sources, (line, server) => {
    const { nth: here } = line.place;
    if (here < cluster.place.nth || here >= end) return here < end;
    if (here >= nth - CONTEXT_LINES) startUs = Math.min(startUs, line.atUs);
    const isOpening = stateLines.length === 0 && (line.type === 'Started' || line.type === 'WriteCompleted');
    if (here < nth - CONTEXT_LINES || isOpening) first[server.id - 1] = { server, up: line.type !== 'Crashed' };
    else stateLines.push({ line, server });
    return true;
  });

  const marked = [nth, ...[...cluster.dangers, ...cluster.stalls].map(({ place }) => place.nth)];
  const played = yield* buildTraceReplayEvents(stateLines, first, marked, startUs);
  const timing = scenarioToSpec(scenario);
  const spec = {
    ...timing,
    configuration: first.find(({ up }) => up)?.server.baseConfiguration.voters ?? timing.configuration,
    recorded: {
      open: (...parts) => Object.assign(new TraceReplaySimulation(...parts), { played, first, timing }),
      hashAt: (step) => `#/diagnose/trace-${(played[step - 1]?.line ?? cluster).place.nth}`,
      isWhole: cluster.isJudged && nth - CONTEXT_LINES <= cluster.place.nth,
      isUnsafe: cluster.dangers.length > 0,
    },
  } satisfies ClusterSpec;

  const isPart = nth - CONTEXT_LINES > cluster.place.nth || end < cluster.place.nth + cluster.lines;
  const from = (stateLines[0]?.line ?? cluster).place;
  const to = (stateLines.at(-1)?.line ?? cluster).place;
  return { spec, played, part: isPart ? { from, to } : null };
}

/** Returns the step that replays trace line `nth`, or 0 if there is none. */
export function findStepOfTraceLine(played: readonly TraceReplayEvent[], nth: number): number {
  return played.findLastIndex(({ line, ends }) => line.place.nth === nth && ends?.doomed !== true) + 1;
}

/**
 * Returns the action that makes the built-in Raft take this step instead. If no action causes the step, returns a
 * no-op.
 */
export function getRaftTakeoverAction(event: TraceReplayEvent | undefined): ClusterAction {
  if (event?.line.type === 'TimerFired' && !event.ends)
    return { do: 'fireTimer', server: event.server.id, timer: ELECTION_TIMER };
  if (event?.ends === undefined)
    return event?.line.type === 'Started' ? { do: 'restart', server: event.server.id } : { do: 'healAll' };
  const { from, to, ordinal } = event.ends;
  return { do: 'takeMessage', message: { from, to, ordinal, copy: 0 } };
}
