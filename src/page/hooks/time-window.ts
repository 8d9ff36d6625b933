import { select, type ZoomTransform, zoom, zoomIdentity, zoomTransform } from 'd3';
import { type RefObject, useCallback, useEffect, useRef, useState } from 'react';
import { clamp } from '#base/clamp.ts';
import {
  getTimeAtFraction,
  type SpaceTimeGeometry,
  scrollWindowToTime,
  type TimeWindow,
  type VisibleStepRange,
} from '#picture/space-time/layout.ts';
import type { TimeScale } from '#picture/space-time/time-scale.ts';
import type { Scenario } from '#scenario/types.ts';
import {
  listMessageTransits,
  listMessageTransitsIncrementally,
  type MessageTransit,
} from '#timeline/history/message-transits.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { subscribeFrame } from '../store/playback/frame.ts';
import { DEFAULT_SPEED } from '../store/playback/playback-speed.ts';
import { appStore } from '../store/store.ts';
import { isInIframe, scrollsHostPage } from './host-page.ts';
import { getWheelZoom } from './wheel-zoom.ts';

/** The initial time span of a diagram in microseconds, long enough for an election and a few heartbeats. */
export const DEFAULT_SPAN_US = 500_000;
/** During playback, a window lasts at least this many wall-clock seconds, so that the diagram does not flicker. */
const MIN_WINDOW_SECONDS = 5;

export interface TimeWindowControl {
  readonly window: TimeWindow;
  readonly show: (window: TimeWindow) => void;
  readonly zoomBy: (factor: number) => void;
  /** Like `show`, for a window that the user has asked for. */
  readonly choose: (window: TimeWindow) => void;
  /** Like `show`, unless the user has chosen a window. `propose` gets the current one, and returns null to keep it. */
  readonly suggest: (propose: (current: TimeWindow) => TimeWindow | null) => void;
}

/** The longest initial time window for a script, which holds about a dozen lines. */
const MAX_SCRIPT_SPAN_US = 80_000;
/** The time added after a script's last line, to leave room for its messages. */
const SCRIPT_MARGIN_US = 8_000;

/** Returns the window that the scenario specifies, the one that shows its script, or the default one. */
function getInitialWindow({ view }: Scenario, { toAxis, lineStarts }: TimeScale): TimeWindow {
  const scriptUs = Math.min(MAX_SCRIPT_SPAN_US, toAxis(lineStarts?.at(-1)?.atUs ?? 0) + SCRIPT_MARGIN_US);
  const timedUs = view?.spanMs === undefined ? DEFAULT_SPAN_US : view.spanMs * 1000;
  const spanUs = lineStarts === undefined ? timedUs : scriptUs;
  return { fromUs: -Math.min(10_000, Math.round(spanUs * 0.04)), spanUs };
}

/**
 * Manages the visible time range, which the user can pan and zoom. When the cursor leaves it, the range jumps rather
 * than scrolls, so that the drawing is static in between.
 */
export function useTimeWindow(
  svg: RefObject<SVGSVGElement | null>,
  sides: { readonly left: number; readonly right: number },
  scale: TimeScale,
): TimeWindowControl {
  const [window, setWindow] = useState<TimeWindow>(() => getInitialWindow(appStore.getState().scenario, scale));
  const latest = useRef(window);
  const zooming = useRef<TimeZoomController | null>(null);
  const isUserChosen = useRef(false);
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
        isUserChosen.current = true;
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
      // Follow the cursor only when it moves, so that the user can pan freely while it is still.
      if (displayUs === shown) return;
      shown = displayUs;
      const { playing, speed } = appStore.getState();
      const minSpanUs =
        playing && scale.lineStarts === undefined ? (speed ?? DEFAULT_SPEED) * MIN_WINDOW_SECONDS * 1e6 : 0;
      const { current } = latest;
      const wide = current.spanUs < minSpanUs ? { ...current, spanUs: minSpanUs } : current;
      const next = scrollWindowToTime(wide, scale.toAxis(displayUs), playing);
      if (next !== current) show(next);
    });
  }, [show, scale]);

  const zoomBy = useCallback((factor: number) => zooming.current?.by(factor), []);
  const suggest = useCallback<TimeWindowControl['suggest']>(
    (propose) => {
      const next = isUserChosen.current ? null : propose(latest.current);
      if (next !== null) show(next);
    },
    [show],
  );
  const choose = (next: TimeWindow): void => {
    isUserChosen.current = true;
    show(next);
  };
  return { window, show, zoomBy, choose, suggest };
}

/** Above this many events per pixel, density bars are drawn instead of individual messages. */
const MAX_EVENTS_PER_PX = 0.6;
/** One burst among this few events does not turn the whole window into density bars. */
const MAX_ALWAYS_DRAWN_EVENTS = 200;
/** The density is checked separately in this many equal parts of the window. */
const DENSITY_BUCKETS = 8;

/** Returns the steps and messages that the diagram shows, limited to the first `steps` steps of the run. */
export function getVisibleStepRange(timeline: Timeline, steps: number, geometry: SpaceTimeGeometry): VisibleStepRange {
  const { index } = timeline;
  const { left, right } = geometry;
  const fromUs = getTimeAtFraction(geometry, 0);
  const endUs = getTimeAtFraction(geometry, 1);
  const fromStep = Math.min(steps, index.stepAt(Math.max(0, fromUs)));
  const toStep = clamp(index.stepAt(Math.max(0, endUs)), fromStep, steps);

  const stepAt = (bucket: number): number =>
    Math.min(toStep, index.stepAt(Math.max(0, getTimeAtFraction(geometry, bucket / DENSITY_BUCKETS))));
  const counts = Array.from({ length: DENSITY_BUCKETS }, (_, bucket) => stepAt(bucket + 1) - stepAt(bucket));
  const isDense = Math.max(...counts) > ((right - left) / DENSITY_BUCKETS) * MAX_EVENTS_PER_PX;
  if (isDense && toStep - fromStep > MAX_ALWAYS_DRAWN_EVENTS) return { fromStep, toStep, passages: null };

  // At the end of a growing run, use the incremental path, which visits each step only once.
  if (toStep === steps)
    return { fromStep, toStep, passages: listMessageTransitsIncrementally(timeline, fromStep, toStep) };
  const passages = getCachedTransits(timeline, fromStep, toStep).filter(
    ({ envelope, endAtUs }) => envelope.sentAtUs <= endUs && endAtUs >= fromUs,
  );
  return { fromStep, toStep, passages };
}

interface CachedRange {
  readonly fromStep: number;
  readonly toStep: number;
  readonly passages: readonly MessageTransit[];
}

const rangeCache = new WeakMap<Timeline, CachedRange>();
/** A cached range is reused for ranges inside it, unless it is more than this many times as long. */
const MAX_CACHE_RATIO = 8;

/** Returns the messages of a step range plus a margin on both sides, so that small pans hit the cache. */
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

/** Returns the previous or next step on a host, or null if there is none. */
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

/** Microseconds per pixel at scale 1. */
const US_PER_PX = 1000;
/**
 * The zoom limits: from several weeks in a narrow drawing (real logs can be that long) to a few pixels per microsecond.
 */
const SCALE_EXTENT: [number, number] = [1e-7, 5000];

/** The horizontal extent of the time axis, in px from the drawing's left edge. */
interface PlotBounds {
  readonly left: number;
  readonly right: number;
}

export interface TimeZoomController {
  /** Sets the window without calling `onChange`. */
  show(window: TimeWindow): void;
  /** Zooms by a factor around the centre. */
  by(factor: number): void;
  destroy(): void;
}

/**
 * Adds pan and zoom to a time axis. The wheel and pinching zoom around the pointer; dragging and horizontal scrolling
 * pan. `onChange` receives user-initiated changes. Elements in `[data-scrub]` handle their own drags.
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
    .wheelDelta(getWheelZoom)
    .filter((event: Event) => {
      if (event instanceof WheelEvent) return !isSideways(event) && !scrollsHostPage(event);
      if ((event.target as Element).closest('[data-scrub],[data-server],[data-client]') !== null) return false;
      if (event instanceof MouseEvent) return event.button === 0;
      // In an embed, one finger scrolls the page around it.
      return !isInIframe() || (event as TouchEvent).touches.length > 1;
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
