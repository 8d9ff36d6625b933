import { select, type ZoomTransform, zoom, zoomIdentity, zoomTransform } from 'd3';
import { type RefObject, useCallback, useEffect, useRef, useState } from 'react';
import { subscribeFrame } from '../../page/state/frame.ts';
import { appStore } from '../../page/state/hooks.ts';
import type { Scenario } from '../../run/scenario/types.ts';
import {
  listMessageTransits,
  listMessageTransitsIncrementally,
  type MessageTransit,
} from '../../run/timeline/message-transits.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import {
  type SpaceTimeFrame,
  scrollWindowToTime,
  type TimeWindow,
  type VisibleStepRange,
} from '../layout/space-time.ts';

/** What a diagram shows at first, microseconds: an election and some heartbeats. */
const DEFAULT_SPAN_US = 500_000;
/** While playing, a window lasts at least this many real seconds, so that the picture does not flicker. */
const MIN_WINDOW_SECONDS = 5;

interface TimeWindowControl {
  readonly window: TimeWindow;
  readonly show: (window: TimeWindow) => void;
  readonly zoomBy: (factor: number) => void;
}

/** What the scenario says, or an election and some heartbeats. */
function getInitialWindow({ view }: Scenario): TimeWindow {
  const spanUs = view?.spanMs === undefined ? DEFAULT_SPAN_US : view.spanMs * 1000;
  return { fromUs: -Math.min(10_000, Math.round(spanUs * 0.04)), spanUs };
}

/**
 * The stretch of time in sight. A hand moves and zooms it; when the cursor runs out of it, it follows in leaps, so that
 * the drawing stands still in between.
 */
export function useTimeWindow(
  svg: RefObject<SVGSVGElement | null>,
  sides: { readonly left: number; readonly right: number },
): TimeWindowControl {
  const [window, setWindow] = useState<TimeWindow>(() => getInitialWindow(appStore.getState().scenario));
  const latest = useRef(window);
  const zooming = useRef<TimeZoomController | null>(null);
  const { left, right } = sides;
  const show = useCallback((next: TimeWindow) => {
    latest.current = next;
    zooming.current?.show(next);
    setWindow(next);
  }, []);
  useEffect(() => {
    if (svg.current === null) return;
    const watched = watchTimeZoom(
      svg.current,
      () => ({ left, right }),
      (next) => {
        latest.current = next;
        setWindow(next);
      },
    );
    zooming.current = watched;
    watched.show(latest.current);
    return () => watched.destroy();
  }, [svg, left, right]);
  useEffect(() => {
    let shown = -1;
    return subscribeFrame(({ displayUs }) => {
      // Only a cursor that moves is followed: a hand may look elsewhere while it stands.
      if (displayUs === shown) return;
      shown = displayUs;
      const { playing, speed } = appStore.getState();
      const minSpanUs = playing ? speed * MIN_WINDOW_SECONDS * 1e6 : 0;
      const { current } = latest;
      const wide = current.spanUs < minSpanUs ? { ...current, spanUs: minSpanUs } : current;
      const next = scrollWindowToTime(wide, displayUs, playing);
      if (next !== current) show(next);
    });
  }, [show]);
  const zoomBy = useCallback((factor: number) => zooming.current?.by(factor), []);
  return { window, show, zoomBy };
}

/** More events than this in a pixel of time are a grey mass: then it is drawn how many there are, and not their messages. */
const MAX_EVENTS_PER_PX = 0.6;
/** They count as a mass also if they lie as close in one of so many parts of the window. */
const DENSITY_BUCKETS = 8;

/** What there is to draw in a frame, of the first `steps` steps of a run. */
export function getVisibleStepRange(
  timeline: Timeline,
  steps: number,
  { window, left, right }: SpaceTimeFrame,
): VisibleStepRange {
  const { index } = timeline;
  const fromStep = Math.min(steps, index.stepAt(Math.max(0, window.fromUs)));
  const toStep = Math.max(fromStep, Math.min(steps, index.stepAt(Math.max(0, window.fromUs + window.spanUs))));
  const stepAt = (bucket: number): number =>
    Math.min(toStep, index.stepAt(Math.max(0, window.fromUs + (window.spanUs * bucket) / DENSITY_BUCKETS)));
  const counts = Array.from({ length: DENSITY_BUCKETS }, (_, bucket) => stepAt(bucket + 1) - stepAt(bucket));
  if (Math.max(...counts) > ((right - left) / DENSITY_BUCKETS) * MAX_EVENTS_PER_PX)
    return { fromStep, toStep, passages: null };
  // At the end of a run that grows, each step is walked once.
  if (toStep === steps)
    return { fromStep, toStep, passages: listMessageTransitsIncrementally(timeline, fromStep, toStep) };
  const endUs = window.fromUs + window.spanUs;
  const passages = getCachedTransits(timeline, fromStep, toStep).filter(
    ({ envelope, endAtUs }) => envelope.sentAtUs <= endUs && endAtUs >= window.fromUs,
  );
  return { fromStep, toStep, passages };
}

interface CachedRange {
  readonly fromStep: number;
  readonly toStep: number;
  readonly passages: readonly MessageTransit[];
}

const rangeCache = new WeakMap<Timeline, CachedRange>();
/** A stretch that has been walked serves others inside of it, unless it is so many times as long. */
const MAX_CACHE_RATIO = 8;

/** The passages of a stretch and of some steps on both sides, so that a hand that moves on a little need not wait. */
function getCachedTransits(timeline: Timeline, fromStep: number, toStep: number): readonly MessageTransit[] {
  const cached = rangeCache.get(timeline);
  const length = Math.max(64, toStep - fromStep);
  if (cached !== undefined && cached.fromStep <= fromStep && cached.toStep >= toStep) {
    if (cached.toStep - cached.fromStep <= MAX_CACHE_RATIO * length) return cached.passages;
  }
  const from = Math.max(0, fromStep - (length >> 1));
  const to = Math.min(timeline.steps, toStep + (length >> 1));
  const passages = listMessageTransits(timeline, from, to);
  rangeCache.set(timeline, { fromStep: from, toStep: to, passages });
  return passages;
}

/** The previous or next step at a host; null when there is none. */
export function findAdjacentStepOfHost(
  timeline: Timeline,
  address: number,
  step: number,
  direction: 1 | -1,
): number | null {
  for (let other = step + direction; other >= 1 && other <= timeline.steps; other += direction) {
    if (timeline.index.server(other) === address) return other;
  }
  return null;
}

/** At scale 1 a pixel is this many microseconds. */
const US_PER_PX = 1000;
/** From some weeks in a narrow drawing, as logs may have, down to a microsecond in some pixels. */
const SCALE_EXTENT: [number, number] = [1e-7, 5000];

/** The part of the drawing in which time runs, px from its left edge. */
interface PlotBounds {
  readonly left: number;
  readonly right: number;
}

export interface TimeZoomController {
  /** Shows a window without telling anybody. */
  show(window: TimeWindow): void;
  /** Zooms by a factor about the middle. */
  by(factor: number): void;
  destroy(): void;
}

/**
 * The wheel and two fingers zoom about where they are, dragging moves through time, as does the wheel held sideways.
 * `onChange` gets the window that a person's hand has made. What lies under `[data-scrub]` has a drag of its own.
 */
export function watchTimeZoom(
  svg: SVGSVGElement,
  sides: () => PlotBounds,
  onChange: (window: TimeWindow) => void,
): TimeZoomController {
  const toWindow = ({ k, x }: ZoomTransform): TimeWindow => {
    const { left, right } = sides();
    const usPerPx = US_PER_PX / k;
    return { fromUs: Math.round((left - x) * usPerPx), spanUs: Math.max(1, Math.round((right - left) * usPerPx)) };
  };
  const behaviour = zoom<SVGSVGElement, unknown>()
    .scaleExtent(SCALE_EXTENT)
    .extent(() => [
      [sides().left, 0],
      [sides().right, 1],
    ])
    .filter((event: Event) => {
      if (event instanceof WheelEvent) return !isSideways(event);
      if ((event.target as Element).closest('[data-scrub],[data-server],[data-client]') !== null) return false;
      return !(event instanceof MouseEvent) || event.button === 0;
    })
    .on('zoom', ({ transform, sourceEvent }: { transform: ZoomTransform; sourceEvent: unknown }) => {
      if (sourceEvent !== null) onChange(toWindow(transform));
    });
  const root = select(svg);
  root.call(behaviour).on('dblclick.zoom', null);
  const onWheel = (event: WheelEvent): void => {
    if (!isSideways(event)) return;
    event.preventDefault();
    root.call(behaviour.translateBy.bind(behaviour), -(event.deltaX || event.deltaY), 0);
    onChange(toWindow(zoomTransform(svg)));
  };
  svg.addEventListener('wheel', onWheel, { passive: false });
  return {
    show: ({ fromUs, spanUs }) => {
      const { left, right } = sides();
      const k = ((right - left) / spanUs) * US_PER_PX;
      const x = left - (fromUs / US_PER_PX) * k;
      root.call(behaviour.transform.bind(behaviour), zoomIdentity.translate(x, 0).scale(k));
    },
    by: (factor) => {
      root.call(behaviour.scaleBy.bind(behaviour), factor);
      onChange(toWindow(zoomTransform(svg)));
    },
    destroy: () => {
      svg.removeEventListener('wheel', onWheel);
      root.on('.zoom', null);
    },
  };
}

function isSideways({ deltaX, deltaY, shiftKey }: WheelEvent): boolean {
  return shiftKey || Math.abs(deltaX) > Math.abs(deltaY);
}
