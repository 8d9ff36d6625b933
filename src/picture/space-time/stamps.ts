import { type Address, isClient } from '#engine/simulation/types.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import { getProtocolFormatters } from '#texts/protocols/formatters.ts';
import { formatVectorClock, getLogicalClocks } from '#timeline/causality/causality.ts';
import type { FigureInput } from '../figure-input.ts';
import { FontSize } from '../layout/font-size.ts';
import type { FigureMark } from '../marks/mark.ts';
import { getLaneY, type SpaceTimeGeometry, timeToX, type VisibleStepRange } from './layout.ts';

/** If more events than this are visible, they get no individual dots or timestamps. */
const MAX_LABELLED_EVENTS = 600;
const LETTER_WIDTH = 7.8;
const LABEL_GAP = 4;
/** A label ends this far before its dot, so that the cursor's line does not cross its last digit. */
const CURSOR_GAP = 3;
/** Vertical offset from a lane to the baseline of a label above it. */
const ABOVE = -12;
/** Vertical offset from a lane to the baseline of a label below it. */
const BELOW = 23;

type StampSource = Pick<FigureInput, 'timeline' | 'stamps' | 'texts'>;

export interface DiagramEventDot {
  readonly step: number;
  readonly x: number;
  readonly y: number;
  /** The event's name and timestamp, such as `c (2,1,0)`. Empty if there is no space. */
  readonly label: string;
  /**
   * The label's right edge. The label ends before the event's dot, because the area to the right of the current event
   * represents the future.
   */
  readonly endX: number;
  /** Above the lane, or below it if a message arrives from above or another label is in the way. */
  readonly labelY: number;
}

/** Positions the events of a step range that are inside the diagram, and labels them where there is space. */
export function layOutEventDots(
  geometry: SpaceTimeGeometry,
  source: StampSource,
  { fromStep, toStep, passages }: VisibleStepRange,
): DiagramEventDot[] {
  const { timeline } = source;
  if (toStep - fromStep > MAX_LABELLED_EVENTS) return [];

  const servers = geometry.addresses.filter((address) => !isClient(address));
  const lineY = (address: Address): number => getLaneY(geometry, address);
  const fromAbove = new Set(
    passages?.filter(({ envelope: { from, to } }) => lineY(from) < lineY(to)).map(({ endStep }) => endStep),
  );

  /** The right edge of the last label on each baseline. Close lanes share the space between them. */
  const ends = new Map<number, number>();
  const isFree = (startX: number, baseline: number): boolean =>
    [...ends].every(([y, endX]) => Math.abs(y - baseline) >= FontSize.label || startX > endX + LABEL_GAP);

  return eventsWithStamps(source, Math.max(1, fromStep), toStep, servers).flatMap((event) => {
    const { step, address } = event;
    const x = timeToX(geometry, timeline.index.atUs(step));
    if (!geometry.addresses.includes(address) || x < geometry.left || x > geometry.right) return [];

    const fullLabel = [event.name, event.stamp].filter(Boolean).join(' ');
    const width = fullLabel.length * LETTER_WIDTH;
    const endX = Math.max(geometry.left + width, x - CURSOR_GAP);
    const y = lineY(address);

    // A message arriving from above would cross a label above the lane.
    const sides = fromAbove.has(step) && geometry.laneGap >= 2 * BELOW ? [BELOW, ABOVE] : [ABOVE, BELOW];
    const side = sides.find((dy) => isFree(endX - width, y + dy));
    const label = side === undefined ? '' : fullLabel;
    const labelY = y + (side ?? 0);
    if (label !== '') ends.set(labelY, endX);
    return [{ step, x, y, label, endX, labelY }];
  });
}

/** Draws the timestamp with which a process begins, below the name of its lane. */
export function drawInitialStamp(
  geometry: SpaceTimeGeometry,
  address: Address,
  stamps: StampSource['stamps'],
): FigureMark[] {
  if (stamps === 'none' || geometry.laneGap < 2 * BELOW) return [];
  const text = stamps === 'lamport' ? '0' : formatVectorClock({ vector: new Map() }, geometry.addresses);
  const x = Math.max(0, geometry.left - 16 - text.length * LETTER_WIDTH);
  return [
    {
      kind: 'text',
      x,
      y: getLaneY(geometry, address) + BELOW,
      text,
      size: FontSize.label,
      isCode: true,
      hasHalo: true,
      meaning: { kind: 'processState', server: address },
    },
  ];
}

interface StampedEvent {
  readonly step: number;
  readonly address: Address;
  /** The event's name in a small protocol, or else empty. */
  readonly name: string;
  /** Its Lamport timestamp, or its vector clock over `servers`. Empty if timestamps are off. */
  readonly stamp: string;
}

/** Returns the events that happen on a host in steps `from` to `to`. */
function eventsWithStamps(
  { timeline, stamps, texts }: StampSource,
  from: number,
  to: number,
  servers: readonly Address[],
): StampedEvent[] {
  const names = new Map<number, string>();
  if (isSmallProtocol(timeline.spec))
    timeline.visitEvents(from, to, (step, events) => {
      for (const { fact } of events)
        if (fact.type === 'Did') names.set(step, getProtocolFormatters().labelProtocolEvent(fact, texts));
    });

  const found: StampedEvent[] = [];
  for (let step = from; step <= to; step++) {
    const address = timeline.index.server(step);
    if (address === null) continue;
    const clocks = stamps === 'none' ? null : getLogicalClocks(timeline).getTimestamp(step);
    const stamp =
      clocks === null ? '' : stamps === 'lamport' ? String(clocks.lamport) : formatVectorClock(clocks, servers);
    found.push({ step, address, name: names.get(step) ?? '', stamp });
  }
  return found;
}
