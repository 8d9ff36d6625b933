import type { ClusterEnvelope, ClusterRun, ClusterStep } from '../../engine/cluster/types.ts';
import { StepKind } from '../../engine/simulation/simulation-core.ts';
import { messagesInFlight } from '../../engine/simulation/world.ts';
import type { Timeline } from './timeline.ts';

/** The way of one message through a stretch of a run. */
export interface MessageTransit {
  readonly envelope: ClusterEnvelope;
  /** The step that ended it; null while it is under way at the end of the stretch. */
  readonly endStep: number | null;
  /** When it arrived or died, or, under way, when it will if nothing changes. */
  readonly endAtUs: number;
  readonly fate: 'arrived' | 'lost' | 'underWay' | 'held';
}

/** Names a message: a number for each of its copies, the same in every step of a run. */
function getMessageKey({ from, to, ordinal, copy }: ClusterEnvelope): string {
  return `${from}>${to}#${ordinal}.${copy}`;
}

/** By when they left; of those of the same times, by name: the order does not tell how they were found. */
function byTime(a: MessageTransit, b: MessageTransit): number {
  const [one, other] = [a.envelope, b.envelope];
  return one.sentAtUs - other.sentAtUs || a.endAtUs - b.endAtUs || byName(one, other);
}

function byName(a: ClusterEnvelope, b: ClusterEnvelope): number {
  return a.from - b.from || a.to - b.to || a.ordinal - b.ordinal || a.copy - b.copy;
}

/**
 * The passages of a stretch whose end moves on with the run: each step is walked once, and what has ended is the same
 * object for as long as it is in the stretch.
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

  /** Whether going on from here is the shortest way to a stretch. */
  canAdvanceTo(from: number, to: number): boolean {
    return from >= this.from && from <= this.to && to >= this.to;
  }

  /** Goes on to the stretch `from` .. `to`, which it has to lead to. */
  advanceTo(from: number, to: number): void {
    if (from > this.from) this.ended = this.ended.filter(({ endStep }) => (endStep ?? 0) > from);
    this.timeline.visitRuns(this.to + 1, to, (run): undefined => this.visit(run));
    // In order but for the last few: sorting it is next to nothing, and so is sorting those under way in.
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
    return transits.sort(byTime);
  }

  private visit(run: ClusterRun): undefined {
    const { open } = this;
    const { record } = run;
    for (const envelope of record.sent) open.set(getMessageKey(envelope), envelope);
    if (record.kind === StepKind.action) {
      // An action can end many messages at once (those that a cut link carried), and make one (a duplicate).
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
    // What its sender crashed with never left.
    if (!this.open.delete(getMessageKey(envelope)) || envelope.sentAtUs > atUs) return;
    this.ended.push({ envelope, endStep: step, endAtUs: atUs, fate });
  }
}

/**
 * Every message that is somewhere on its way in the steps `from` .. `to`, by when it left. Walks the run once, without
 * explaining it: some hundred thousand steps a second.
 */
export function listMessageTransits(timeline: Timeline, from: number, to: number): MessageTransit[] {
  const scanner = new TransitScanner(timeline, from);
  scanner.advanceTo(from, to);
  return scanner.getTransits();
}

const scanners = new WeakMap<Timeline, TransitScanner>();

/** The same as `passagesBetween`; when asked again for a stretch that goes on a little further, walks only that. */
export function listMessageTransitsIncrementally(timeline: Timeline, from: number, to: number): MessageTransit[] {
  let scanner = scanners.get(timeline);
  if (scanner?.canAdvanceTo(from, to) !== true) {
    scanner = new TransitScanner(timeline, from);
    scanners.set(timeline, scanner);
  }
  scanner.advanceTo(from, to);
  return scanner.getTransits();
}
