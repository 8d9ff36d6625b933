import { useEffect, useRef } from 'react';
import { clamp } from '#base/clamp.ts';
import { captionAt } from '#picture/figure-input.ts';
import { getTruthIntervals } from '#picture/layout/truth-strip.ts';
import type { SpaceTimeDrawing } from '#picture/space-time/diagram.ts';
import {
  buildCausalConePath,
  CLAIM_ROW_HEIGHT,
  formatMessageLinePath,
  getLaneY,
  type SpaceTimeGeometry,
  timeToX,
} from '#picture/space-time/layout.ts';
import { drawRequestLanes } from '#picture/space-time/request-lanes.ts';
import { drawTimeout } from '#picture/space-time/timeout-mark.ts';
import { meaningProps, SvgMarks } from '#picture/svg/drawing.tsx';
import type { CausalCones } from '#timeline/causality/cones.ts';
import type { MessageTransit } from '#timeline/history/message-transits.ts';
import { getClaimScan } from '#timeline/query-scan.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { highlightsWhereClaimHolds } from '../controls/claim-state.tsx';
import { useScans } from '../controls/scan-progress.tsx';
import type { TimelineStep } from '../hooks/displayed-step.ts';
import { RequestButton } from '../requests/request-button.tsx';
import { getHiddenValues } from '../scene/focus.ts';
import { getReason } from '../scene/moment-view.ts';
import { getTopic } from '../scene/narration.ts';
import { useAppState } from '../store/hooks.ts';
import { subscribeFrame } from '../store/playback/frame.ts';
import { isSameSelection } from '../store/selectors.ts';
import { useHostNamer, useTexts } from '../store/texts.ts';
import { useAccentedStep } from './accented-step.ts';

/** Overlays of the space-time diagram that follow the cursor and the selection. */

interface GeometryProps {
  readonly geometry: SpaceTimeGeometry;
  readonly timeline: Timeline;
}

/** Draws an event's causal past as a filled area, or its causal future as an outline. */
export function CausalConeArea({
  geometry,
  timeline,
  cones,
  side,
}: GeometryProps & { readonly cones: CausalCones; readonly side: 'past' | 'future' }) {
  const times = new Map([...cones[side]].map(([address, step]) => [address, timeline.index.atUs(step)]));
  return (
    <path
      className={side === 'past' ? 'st-cone' : 'st-cone-future'}
      {...meaningProps({ kind: side === 'past' ? 'causalPast' : 'causalFuture' })}
      d={buildCausalConePath(geometry, times, side)}
    />
  );
}

interface HighlightsProps extends GeometryProps, TimelineStep, Pick<SpaceTimeDrawing, 'slants'> {
  readonly cones: CausalCones | null;
}

/** Highlights the current event and its messages, the selected message, and the messages in the causal cones. */
export function DiagramHighlights({ geometry, timeline: { index }, step, slants, cones }: HighlightsProps) {
  const selection = useAppState((state) => state.selection);
  const accented = useAccentedStep(step);

  const highlight = (className: string, shouldHighlight: (passage: MessageTransit) => boolean) => {
    const paths = slants.filter(({ passage }) => shouldHighlight(passage)).map(formatMessageLinePath);
    return <path className={className} d={paths.join('')} />;
  };
  const ring = (className: string, at: number) => {
    const address = index.server(at);
    const x = timeToX(geometry, index.atUs(at));
    const isVisible = address !== null && x >= geometry.left && x <= geometry.right;
    return isVisible && <circle className={className} cx={x} cy={getLaneY(geometry, address)} r="9" />;
  };

  return (
    <g className="st-lights" {...meaningProps({ kind: 'subject' })}>
      {cones !== null &&
        highlight(
          'st-causes',
          ({ envelope, endStep, fate }) => fate === 'arrived' && (endStep ?? 0) <= (cones.past.get(envelope.to) ?? -1),
        )}
      {cones !== null &&
        highlight('st-effects', ({ envelope }) => envelope.sentStep >= (cones.future.get(envelope.from) ?? Infinity))}
      {highlight('st-lit', ({ envelope, endStep }) =>
        selection?.kind === 'message'
          ? isSameSelection(selection, { kind: 'message', ref: envelope })
          : accented !== null && (endStep === accented || envelope.sentStep === accented),
      )}
      {accented !== null && accented > 0 && ring('st-here', accented)}
    </g>
  );
}

/** Draws the clients' requests as they are at the cursor, although the diagram around them may show the future. */
export function RequestLanes({
  geometry,
  timeline,
  step,
  placed,
}: GeometryProps & TimelineStep & { readonly placed: SpaceTimeDrawing['requests'] }) {
  const input = { timeline, step, name: useHostNamer(), texts: useTexts(), hidden: useAppState(getHiddenValues) };
  return (
    <g>
      {drawRequestLanes(input, geometry, placed).map((request) => (
        <RequestButton key={request.row.sentStep} request={request} />
      ))}
    </g>
  );
}

/** Draws the election timer that has run out, while that is the subject. */
export function TimeoutMark({ geometry }: Pick<GeometryProps, 'geometry'>) {
  const context = { name: useHostNamer(), texts: useTexts() };
  const reason = useAppState((state) => getReason(state, getTopic(state)));
  const timeouts = reason?.kind === 'timeout' ? reason.timeouts : [];
  return <SvgMarks marks={timeouts.flatMap((timeout) => drawTimeout(geometry, timeout, context))} />;
}

/** Draws the cursor line and the shade over the future. Both move by CSS transform, without repainting. */
export function TimeCursor({
  geometry,
  futureOpacity,
}: {
  readonly geometry: SpaceTimeGeometry;
  readonly futureOpacity: number;
}) {
  const moving = useRef<HTMLDivElement>(null);

  useEffect(
    () =>
      subscribeFrame(({ displayUs }) => {
        const x = clamp(timeToX(geometry, displayUs), geometry.left, geometry.right);
        moving.current?.style.setProperty('transform', `translateX(${Math.round(x)}px)`);
      }),
    [geometry],
  );

  return (
    <div ref={moving} className="st-now" style={{ height: geometry.bottom }}>
      <div className="st-mask" style={{ opacity: futureOpacity }} />
    </div>
  );
}

/**
 * Draws a row below the lanes for each claim, marking the intervals that refute or confirm it. The Details panel has
 * the text.
 */
export function ClaimRows({ geometry, timeline }: GeometryProps) {
  const labels = useTexts().claims;
  const scans = useAppState((state) => state.claims).map((claim) => getClaimScan(timeline, claim));
  useScans(scans, timeline.steps);

  const x = (step: number): number => timeToX(geometry, timeline.index.atUs(step));
  return scans.map(({ query, truths, step }, position) => {
    const intervals = getTruthIntervals(truths, Math.max(0, step), highlightsWhereClaimHolds(query), x, geometry);
    const y = geometry.bottom - (scans.length - position - 0.5) * CLAIM_ROW_HEIGHT;
    return (
      <g key={query.source} className="st-claims" {...meaningProps('decoration')}>
        <title>{query.source}</title>
        <SvgMarks marks={[captionAt(geometry.left - 8, y, labels.row(position + 1), { anchor: 'end' })]} />
        <path className="claim-road" d={`M${geometry.left} ${y}H${geometry.right}`} />
        <path
          className="claim-marks"
          d={intervals.map(({ from, to }) => `M${from} ${y - 5}H${to}v10H${from}Z`).join('')}
        />
      </g>
    );
  });
}
