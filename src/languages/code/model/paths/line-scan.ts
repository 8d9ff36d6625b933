import type { LineTarget, UncheckedSteps } from '#timeline/line-target.ts';
import { type QueryHit, RunScan } from '#timeline/query-scan.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { canHavePaths, traceEvent } from './path.ts';
import { replayInputs } from './replay.ts';

interface LineHits {
  readonly hits: QueryHit[];
  /** The number of the servers' events that have no path, and so may or may not have run the line. */
  unjudged: number;
}

/** The number of steps that take a few milliseconds to trace. */
export const LINE_BATCH_SIZE = 256;

/** Finds the events from step `from` to step `to` that ran a line. Adds the steps without a path to `unchecked`. */
export function findLineHits(
  timeline: Timeline,
  { id, servers }: LineTarget,
  from: number,
  to: number,
  unchecked?: UncheckedSteps,
): LineHits {
  const found: LineHits = { hits: [], unjudged: 0 };
  if (!canHavePaths(timeline.spec)) return found;

  for (const [step, inputs] of replayInputs(timeline, from, to)) {
    const isWatched = servers.length === 0 || inputs.some(({ before }) => servers.includes(before.raft.id));
    if (!isWatched) continue;

    const path = traceEvent(inputs);
    if ('handlers' in path) {
      if (path.handlers.some(({ visitedIds }) => visitedIds.has(id))) found.hits.push({ step, i: 0 });
    } else if (path.reason !== 'ignored') {
      found.unjudged++;
      unchecked?.set(step, path.reason);
    }
  }
  return found;
}

/** Collects the hits of a line in a growing run, tracing each step once. */
export class LineScan extends RunScan implements LineHits {
  readonly hits: QueryHit[] = [];
  unjudged = 0;
  readonly batchSize = LINE_BATCH_SIZE;
  private readonly target: LineTarget;

  constructor(timeline: Timeline, target: LineTarget) {
    super(timeline);
    this.target = target;
  }

  protected scanSteps(from: number, to: number): void {
    const { hits, unjudged } = findLineHits(this.timeline, this.target, from, to);
    for (const hit of hits) this.hits.push(hit);
    this.unjudged += unjudged;
  }
}
