import type { ClusterEnvelope, ClusterRun, ClusterStep } from '#engine/cluster/types.ts';
import { StepKind } from '#engine/simulation/simulation-core.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { isScaffoldingMessage } from '../scaffolding.ts';
import type { Timeline } from '../timeline.ts';

/** The transit of one message within a range of steps. */
export interface MessageTransit {
  readonly envelope: ClusterEnvelope;
  /** The step in which it was delivered or lost. Null if it is still in flight at the end of the range. */
  readonly endStep: number | null;
  /** When it was delivered or lost or, if it is in flight, when it is due to arrive. */
  readonly endAtUs: number;
  readonly fate: 'arrived' | 'lost' | 'underWay' | 'held';
}

/** Returns a key that identifies one copy of a message throughout a run. */
function getMessageKey({ from, to, ordinal, copy }: ClusterEnvelope): string {
  return `${from}>${to}#${ordinal}.${copy}`;
}

/** Orders by send time, then end time, then identity, so that the order does not depend on how they were collected. */
function byTime(a: MessageTransit, b: MessageTransit): number {
  const first = a.envelope;
  const second = b.envelope;
  return first.sentAtUs - second.sentAtUs || a.endAtUs - b.endAtUs || byName(first, second);
}

function byName(a: ClusterEnvelope, b: ClusterEnvelope): number {
  return a.from - b.from || a.to - b.to || a.ordinal - b.ordinal || a.copy - b.copy;
}

/**
 * Collects the transits of a sliding range of steps. Visits each step once, and a finished transit keeps its object
 * identity while it is in the range.
 */
class TransitScanner {
  private readonly timeline: Timeline;
  private readonly open = new Map<string, ClusterEnvelope>();
  private ended: MessageTransit[] = [];
  private from: number;
  private to: number;

  constructor(timeline: Timeline, from: number) {
    this.timeline = timeline;
    this.from = from;
    this.to = from;
    for (const envelope of messagesInFlight(timeline.worldAt(from))) this.open.set(getMessageKey(envelope), envelope);
  }

  /** Returns whether the given range can be reached by sliding forward. */
  canAdvanceTo(from: number, to: number): boolean {
    return from >= this.from && from <= this.to && to >= this.to;
  }

  /** Slides to the range `from` to `to`. Requires `canAdvanceTo`. */
  advanceTo(from: number, to: number): void {
    if (from > this.from) this.ended = this.ended.filter(({ endStep }) => (endStep ?? 0) > from);
    this.timeline.visitRuns(this.to + 1, to, (run): undefined => this.visit(run));
    // The list is almost sorted already, so sorting it here and again with the in-flight messages is cheap.
    this.ended.sort(byTime);
    this.from = from;
    this.to = to;
  }

  getTransits(): MessageTransit[] {
    const { timeline, to } = this;
    const transits = [...this.ended];
    for (const inFlight of messagesInFlight(timeline.worldAt(to))) {
      const { held, arriveAtUs } = inFlight;
      const endAtUs = held ? timeline.index.atUs(to) : arriveAtUs;
      if (this.open.has(getMessageKey(inFlight)))
        transits.push({ envelope: inFlight, endStep: null, endAtUs, fate: held ? 'held' : 'underWay' });
    }
    return transits.filter(({ envelope }) => !isScaffoldingMessage(timeline.spec, envelope)).sort(byTime);
  }

  private visit(run: ClusterRun): undefined {
    const { open } = this;
    const { record } = run;
    for (const envelope of record.sent) open.set(getMessageKey(envelope), envelope);
    if (record.kind === StepKind.action) {
      // An action can end many messages at once (those on a cut link) or create one (a duplicate).
      const now = new Map(
        messagesInFlight(run.world()).map((envelope) => [getMessageKey(envelope), envelope] as const),
      );
      const fate = record.action?.do === 'deliver' ? 'arrived' : 'lost';
      for (const [key, envelope] of [...open]) if (!now.has(key)) this.end(envelope, record, fate);
      for (const [key, envelope] of now) open.set(key, envelope);
    } else if (record.envelope !== null && record.after?.paused !== true) {
      this.end(record.envelope, record, record.kind === StepKind.loss ? 'lost' : 'arrived');
    }
  }

  private end(envelope: ClusterEnvelope, { step, atUs }: ClusterStep, fate: 'arrived' | 'lost'): void {
    // Skip messages that never left because their sender crashed first.
    if (!this.open.delete(getMessageKey(envelope)) || envelope.sentAtUs > atUs) return;
    this.ended.push({ envelope, endStep: step, endAtUs: atUs, fate });
  }
}

/**
 * Returns every message in flight during steps `from` to `to`, ordered by send time. Replays the range once without
 * explanations, at several hundred thousand steps per second.
 */
export function listMessageTransits(timeline: Timeline, from: number, to: number): MessageTransit[] {
  const scanner = new TransitScanner(timeline, from);
  scanner.advanceTo(from, to);
  return scanner.getTransits();
}

const scanners = new WeakMap<Timeline, TransitScanner>();

/**
 * Like `listMessageTransits`, but if the range has only moved forward since the last call, replays just the new steps.
 */
export function listMessageTransitsIncrementally(timeline: Timeline, from: number, to: number): MessageTransit[] {
  let scanner = scanners.get(timeline);
  if (scanner?.canAdvanceTo(from, to) !== true) {
    scanner = new TransitScanner(timeline, from);
    scanners.set(timeline, scanner);
  }
  scanner.advanceTo(from, to);
  return scanner.getTransits();
}
