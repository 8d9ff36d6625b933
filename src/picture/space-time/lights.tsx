import { useEffect, useRef } from 'react';
import { isClient } from '../../engine/simulation/types.ts';
import { useScans } from '../../page/shared/looking.tsx';
import type { PacedStep } from '../../page/shared/paced.ts';
import { subscribeFrame } from '../../page/state/frame.ts';
import { useApp } from '../../page/state/hooks.ts';
import { useClaims } from '../../page/state/questions.ts';
import { sameSelection } from '../../page/state/store.ts';
import { useText } from '../../page/state/text.ts';
import { getClaimScan } from '../../run/query/scan.ts';
import { getLogicalClocks, type LogicalTimestamp } from '../../run/timeline/causality.ts';
import type { CausalCones } from '../../run/timeline/cones.ts';
import type { MessageTransit } from '../../run/timeline/message-transits.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import type { DiagramPicture } from '../figure/diagram.ts';
import { wordsAt } from '../figure/subject.ts';
import { CLAIM_ROW, coneOutline, laneY, type SpaceTimeFrame, slantPath, xOf } from '../layout/space-time.ts';
import { truthPieces } from '../layout/truth-strip.ts';
import { marksHolding } from '../marks/claim-state.tsx';
import { Marks } from '../marks/drawing.tsx';

/** What the page lays over and under the diagram: it follows the moment on show and what a person has selected. */

interface InFrame {
  readonly frame: SpaceTimeFrame;
  readonly timeline: Timeline;
}

/** What could have led to an event is lit ground, and what could come of it is outlined. */
export function ConeArea({
  frame,
  timeline,
  cones,
  side,
}: InFrame & { readonly cones: CausalCones; readonly side: 'past' | 'future' }) {
  const times = new Map([...cones[side]].map(([address, step]) => [address, timeline.index.atUs(step)]));
  return <path className={side === 'past' ? 'st-cone' : 'st-cone-future'} d={coneOutline(frame, times, side)} />;
}

interface LightsProps extends InFrame, PacedStep, Pick<DiagramPicture, 'slants'> {
  readonly cones: CausalCones | null;
  /** The event that others are compared with. */
  readonly kept: number | null;
}

/** In the accent: the event on show with its messages, the selected message, and the messages of causes and effects. */
export function Lights({ frame, timeline: { index }, step, slants, cones, kept }: LightsProps) {
  const selection = useApp((state) => state.selection);
  const lit = (className: string, isLit: (passage: MessageTransit) => boolean) => {
    const paths = slants.filter(({ passage }) => isLit(passage)).map(slantPath);
    return <path className={className} d={paths.join('')} />;
  };
  const ring = (className: string, at: number) => {
    const [address, x] = [index.server(at), xOf(frame, index.atUs(at))];
    const isInSight = address !== null && x >= frame.left && x <= frame.right;
    return isInSight && <circle className={className} cx={x} cy={laneY(frame, address)} r="9" />;
  };
  return (
    <g className="st-lights">
      {cones !== null &&
        lit(
          'st-causes',
          ({ envelope, endStep, fate }) => fate === 'arrived' && (endStep ?? 0) <= (cones.past.get(envelope.to) ?? -1),
        )}
      {cones !== null &&
        lit('st-effects', ({ envelope }) => envelope.sentStep >= (cones.future.get(envelope.from) ?? Infinity))}
      {lit('st-lit', ({ envelope, endStep }) =>
        selection?.kind === 'message'
          ? sameSelection(selection, { kind: 'message', ref: envelope })
          : endStep === step || envelope.sentStep === step,
      )}
      {step > 0 && ring('st-here', step)}
      {kept !== null && ring('st-kept', kept)}
    </g>
  );
}

/** The line at the moment on show, and the veil over what has not happened yet. They move without anything being painted anew. */
export function TimeCursor({ frame, veil }: { readonly frame: SpaceTimeFrame; readonly veil: number }) {
  const moving = useRef<HTMLDivElement>(null);
  useEffect(
    () =>
      subscribeFrame(({ displayUs }) => {
        const x = Math.max(frame.left, Math.min(frame.right, xOf(frame, displayUs)));
        moving.current?.style.setProperty('transform', `translateX(${Math.round(x)}px)`);
      }),
    [frame],
  );
  return (
    <div ref={moving} className="st-now" style={{ height: frame.bottom }}>
      <div className="st-veil" style={{ opacity: veil }} />
    </div>
  );
}

/** Under the lanes, a row for each property: marked where its condition breaks or shows it. The details say it in words. */
export function ClaimRows({ frame, timeline }: InFrame) {
  const words = useText().claims;
  const scans = useClaims().map((claim) => getClaimScan(timeline, claim));
  useScans(scans, timeline.steps);
  const x = (step: number): number => xOf(frame, timeline.index.atUs(step));
  return scans.map(({ query, truths, step }, place) => {
    const pieces = truthPieces(truths, Math.max(0, step), marksHolding(query), x, frame);
    const y = frame.bottom - (scans.length - place - 0.5) * CLAIM_ROW;
    return (
      <g key={query.source} className="st-claims">
        <title>{query.source}</title>
        <Marks marks={[wordsAt(frame.left - 8, y, words.row(place + 1), { anchor: 'end' })]} />
        <path className="claim-road" d={`M${frame.left} ${y}H${frame.right}`} />
        <path
          className="claim-marks"
          d={pieces.map(({ from, to }) => `M${from} ${y - 5}H${to}v10H${from}Z`).join('')}
        />
      </g>
    );
  });
}

const SIGNS = { before: '<', after: '>', concurrent: '∥', same: '=' } as const;

/** How the event on show stands to the one that was kept, and the comparison number by number. */
export function Verdict({ timeline, step, kept }: PacedStep & { readonly kept: number }) {
  const nameOf = (other: number): string => nameOfStep(timeline, other);
  const { spacetime } = useText();
  const clocks = getLogicalClocks(timeline);
  const [one, other] = [clocks.getTimestamp(kept), clocks.getTimestamp(step)];
  const verdict = clocks.compare(kept, step);
  if (one === null || other === null || verdict === null || verdict === 'same') return null;
  const servers = timeline
    .worldAt(step)
    .hosts.map(({ address }) => address)
    .filter((address) => !isClient(address));
  const known = ({ vector }: LogicalTimestamp): number[] => servers.map((address) => vector.get(address) ?? 0);
  const others = known(other);
  const pairs = known(one).map((number, place) => {
    const facing = others[place] ?? 0;
    return `${number} ${number < facing ? '<' : number > facing ? '>' : '='} ${facing}`;
  });
  return (
    <p className="st-verdict" role="status">
      <strong>
        {nameOf(kept)} {SIGNS[verdict]} {nameOf(step)}
      </strong>{' '}
      {spacetime.verdicts[verdict](nameOf(kept), nameOf(step))} <span className="mono">{pairs.join(', ')}</span>
    </p>
  );
}

/** The name that a lesson gives an event, else its number. */
function nameOfStep(timeline: Timeline, step: number): string {
  for (const { fact } of timeline.eventsOf(step)) if (fact.type === 'Did' && fact.event !== '') return fact.event;
  return `#${step}`;
}
