import { lowerBound } from '#base/arrays.ts';
import type { Work } from '#base/work.ts';
import { CLAUSE_IDS, type ClauseId, listActiveClauses } from '#engine/cluster/clauses.ts';
import type { TraceEvent } from '#engine/cluster/types.ts';
import type { Timeline } from '#timeline/timeline.ts';

/** An event in which a clause of the Raft summary applied. */
export interface ClauseOccurrence {
  readonly step: number;
  readonly i: number;
}

/**
 * An occurrence is packed into one number as `step * EVENTS_PER_STEP + i`. One step can apply a whole log, so this is
 * far above the number of entries that fit into memory, and still exact for 90 million steps.
 */
const EVENTS_PER_STEP = 100_000_000;

/** Incrementally records the events of a run in which each clause applied. */
export class ClauseTally {
  /** The last step scanned, or -1 before the first. */
  upTo = -1;
  private readonly timeline: Timeline;
  private readonly occurrences: { readonly [C in ClauseId]: number[] };

  constructor(timeline: Timeline) {
    this.timeline = timeline;
    this.occurrences = Object.fromEntries(CLAUSE_IDS.map((id) => [id, []])) as unknown as { [C in ClauseId]: number[] };
  }

  get isComplete(): boolean {
    return this.upTo >= this.timeline.steps;
  }

  /** Scans to the end of the run, yielding after each batch of steps. */
  *scan(batchSize = 64): Work {
    while (!this.isComplete) {
      const to = Math.min(this.timeline.steps, this.upTo + batchSize);
      this.timeline.visitEvents(this.upTo + 1, to, (step, events) => this.record(step, events));
      this.upTo = to;
      yield;
    }
  }

  private record(step: number, events: readonly TraceEvent[]): void {
    for (const event of events) {
      for (const id of listActiveClauses(event, events)) this.occurrences[id].push(step * EVENTS_PER_STEP + event.i);
    }
  }

  count(clause: ClauseId): number {
    return this.occurrences[clause].length;
  }

  /** Returns the number of a clause's occurrences before a step. */
  countBefore(clause: ClauseId, step: number): number {
    const occurrences = this.occurrences[clause];
    return lowerBound(0, occurrences.length, (index) => (occurrences[index] ?? 0) < step * EVENTS_PER_STEP);
  }

  /** Returns a range of a clause's occurrences, in order. */
  slice(clause: ClauseId, from: number, to: number): readonly ClauseOccurrence[] {
    return this.occurrences[clause]
      .slice(from, to)
      .map((packed) => ({ step: Math.floor(packed / EVENTS_PER_STEP), i: packed % EVENTS_PER_STEP }));
  }
}
