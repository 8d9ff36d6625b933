import {
  type MouseEvent,
  type ReactNode,
  type RefObject,
  useCallback,
  useDeferredValue,
  useEffect,
  useId,
  useMemo,
  useRef,
} from 'react';
import { clamp } from '#base/clamp.ts';
import { useFeatureTexts } from '#page/api/state.ts';
import { ariaRoleProps, Button, type TimeZoomController, useElementSize, watchTimeZoom } from '#page/api/ui.ts';
import type { Size } from '#picture/layout/point.ts';
import { drawLanes } from '#picture/space-time/lanes.ts';
import {
  createSpaceTimeGeometry,
  getLaneY,
  type SpaceTimeGeometry,
  type TimeWindow,
  timeToX,
  xToTime,
} from '#picture/space-time/layout.ts';
import { SvgCanvas, SvgMarks } from '#picture/svg/drawing.tsx';
import { useSvgPatterns } from '#picture/svg/patterns.ts';
import { formatOutageBounds } from '../describe/findings.ts';
import {
  type ClusterLogReport,
  type LeaderChangeFinding,
  listLeaderlessPeriods,
  sortOutagesBySeverity,
} from '../model/conclusions/report.ts';
import type { ClusterDiagramData, LogTimeRange } from '../state/lanes.ts';
import { getDiagnoseTexts } from '../texts/index.ts';
import {
  buildTimeRangeBarsPath,
  computeWallClockTicks,
  getFullTimeWindow,
  LETTER_WIDTH_PX,
  truncateMiddle,
} from './layout.ts';

interface Props extends LogDiagramProps {
  readonly atUs: number;
  /** The chosen outage, which is marked in the lanes. */
  readonly outage: LeaderChangeFinding | undefined;
  /** The controls for moving between outages. */
  readonly children: ReactNode;
  readonly onTime: (atUs: number) => void;
  readonly onWindow: (window: TimeWindow) => void;
}

const ZOOM_STEP = 2;

/** The diagram with one lane per server. Clicking selects a time, the wheel zooms, and dragging pans. */
export function InteractiveLogDiagram({ report, lanes, window, atUs, outage, onTime, onWindow, children }: Props) {
  const { logsWindow, spacetime } = useFeatureTexts(getDiagnoseTexts);
  const [box, size] = useElementSize<HTMLDivElement>();
  const svg = useRef<SVGSVGElement>(null);
  useSvgPatterns();
  const geometry = useMemo(() => computeLogDiagramGeometry(size, { report, window }), [size, report, window]);
  // Render the lanes in a later task than the text, once their width is known.
  const isDrawn = useDeferredValue(true, false);

  const zoomBy = useTimeZoom(svg, geometry, onWindow);
  const choose = ({ currentTarget, clientX }: MouseEvent): void => {
    const us = xToTime(geometry, clientX - currentTarget.getBoundingClientRect().left);
    onTime(Math.min(lanes.endUs, us));
  };

  const x = timeToX(geometry, atUs);
  const startUs = report.fromUs ?? 0;
  const chosen = outage
    ? [{ fromUs: outage.fromUs - startUs, toUs: (outage.toUs ?? startUs + lanes.endUs) - startUs }]
    : [];

  return (
    <section className="pane diagnose-lanes" aria-label={logsWindow.lanes}>
      <div className="diagnose-steps">
        {children}
        <Button variant="quiet" aria-label={spacetime.zoomOut} onClick={() => zoomBy(1 / ZOOM_STEP)}>
          −
        </Button>
        <Button variant="quiet" aria-label={spacetime.zoomIn} onClick={() => zoomBy(ZOOM_STEP)}>
          +
        </Button>
        <Button variant="quiet" onClick={() => onWindow(getFullTimeWindow(lanes.endUs))}>
          {logsWindow.wholeTime}
        </Button>
      </div>
      <div ref={box} title={logsWindow.legend} style={{ height: 60 + Math.min(240, 34 * report.servers.length) }}>
        <SvgCanvas ref={svg} {...size} {...ariaRoleProps('img', logsWindow.lanesAbout)} onClick={choose}>
          {isDrawn && <LogDiagramSvg report={report} lanes={lanes} geometry={geometry} />}
          <path className="diagnose-chosen" d={buildTimeRangeBarsPath(geometry, chosen, 20)} />
          {x >= geometry.left && <line className="diagnose-now" x1={x} x2={x} y1={20} y2={geometry.bottom} />}
        </SvgCanvas>
      </div>
    </section>
  );
}

/** Zooms and pans the time window by wheel, touch and drag. Returns a function that zooms around the centre. */
function useTimeZoom(
  svg: RefObject<SVGSVGElement | null>,
  geometry: SpaceTimeGeometry,
  onWindow: (window: TimeWindow) => void,
): (factor: number) => void {
  const { left, right } = geometry;
  const zooming = useRef<TimeZoomController | null>(null);
  useEffect(() => {
    if (svg.current === null) return;
    const watched = watchTimeZoom(svg.current, () => ({ left, right }), onWindow);
    zooming.current = watched;
    return () => watched.destroy();
  }, [svg, left, right, onWindow]);
  // Tell the zoom handler the visible time window. This also runs after the handler is recreated, because a new one has
  // none yet.
  useEffect(() => zooming.current?.show(geometry.window), [geometry]);
  return useCallback((factor) => zooming.current?.by(factor), []);
}

export interface LogDiagramProps {
  readonly report: ClusterLogReport;
  readonly lanes: ClusterDiagramData;
  /** The visible time range. */
  readonly window: TimeWindow;
}

/** Computes the layout of a report's lanes in a drawing of this size. */
export function computeLogDiagramGeometry(
  size: Size,
  { report, window }: Pick<LogDiagramProps, 'report' | 'window'>,
): SpaceTimeGeometry {
  const addresses = report.servers.map((_, index) => index + 1);
  const letters = Math.max(9, ...report.servers.map(({ label }) => label.length));
  return {
    ...createSpaceTimeGeometry(size, addresses, window),
    left: Math.min(size.width / 4, letters * LETTER_WIDTH_PX + 12),
  };
}

/** Draws each server's state over time, as in a run's space-time diagram, with the leaderless periods marked above. */
export function LogDiagramSvg({
  report,
  lanes,
  geometry,
}: Omit<LogDiagramProps, 'window'> & { readonly geometry: SpaceTimeGeometry }) {
  const texts = useFeatureTexts(getDiagnoseTexts);
  const { logsWindow, spacetime } = texts;
  const clip = useId();
  const { endUs } = lanes;

  const gaps = useMemo(() => {
    const startUs = report.fromUs ?? 0;
    return listLeaderlessPeriods(report).map(({ finding, fromUs, toUs }) => ({
      finding,
      fromUs: fromUs - startUs,
      toUs: toUs - startUs,
      widest: { fromUs: finding.earliestUs - startUs, toUs: (finding.latestUs ?? toUs) - startUs },
    }));
  }, [report]);
  const counted = useMemo(() => listCountedRanges(report), [report]);
  const widest = gaps.map((gap) => gap.widest);

  const [bands, signs] = useMemo(() => {
    const marks = drawLanes(geometry, lanes, { ...spacetime, down: logsWindow.notRunning, paused: '' });
    return [<SvgMarks key="bands" marks={marks[0]} />, <SvgMarks key="signs" marks={marks[1]} />];
  }, [geometry, lanes, spacetime, logsWindow]);

  const isWide = ({ fromUs, toUs }: LogTimeRange): boolean =>
    timeToX(geometry, toUs) - timeToX(geometry, fromUs) > LABEL_WIDTH;
  const headings = useMemo(
    () =>
      layOutHeadings(geometry, sortOutagesBySeverity(gaps), ({ finding }) => {
        // A heading has no room for an assumption, and must not give the figure without it.
        if (finding.assumedTimeoutUs) return '';
        return formatOutageBounds([{ finding, toUs: finding.toUs ?? report.toUs ?? 0 }], texts);
      }),
    [geometry, gaps, report, texts],
  );

  return (
    <g className="diagnose-drawing">
      <clipPath id={clip}>
        <rect x={geometry.left} width={geometry.right - geometry.left} height={geometry.bottom} />
      </clipPath>
      {computeWallClockTicks(geometry, report.fromUs ?? 0).map(({ x, label }) => (
        <text key={x} className="diagnose-tick" x={x} y={geometry.bottom + 17}>
          {label}
        </text>
      ))}
      <g clipPath={`url(#${clip})`}>
        <path className="diagnose-gap" opacity="0.4" d={buildTimeRangeBarsPath(geometry, widest)} />
        <path className="diagnose-gap" d={buildTimeRangeBarsPath(geometry, gaps)} />
        {headings.map(({ x, text }) => (
          <text key={x} className="diagnose-leader" x={x} y="14">
            {text}
          </text>
        ))}
        {bands}
        <path className="diagnose-counted" d={buildTimeRangeBarsPath(geometry, counted)} />
        {signs}
        {layOutHeadings(geometry, counted.filter(isWide), () => logsWindow.counted).map(({ x, text }) => (
          <text key={x} className="diagnose-tick" x={x} y={(geometry.bottom + 24) / 2}>
            {text}
          </text>
        ))}
        {locateIdleLabels(geometry, report, endUs).map(({ x, y, kind }) => (
          <text key={`${x} ${y}`} className="diagnose-tick" x={x} y={y}>
            {kind === 'sealed' ? logsWindow.sealed : spacetime.paused}
          </text>
        ))}
        {locateUnknownCutEnds(geometry, report, endUs).map(({ x, y }) => (
          <text
            key={`${x} ${y}`}
            className="diagnose-unknown-end"
            x={Math.min(x + 6, geometry.right - LABEL_WIDTH)}
            y={y + 4.5}
          >
            {logsWindow.endUnknown}
          </text>
        ))}
      </g>
      {gaps.length > 0 && (
        <text className="diagnose-unknown-end" y="14">
          {logsWindow.noLeader}
        </text>
      )}
      {report.servers.map(({ key, label, hasLog }, index) => (
        <text key={key} className="diagnose-lane-name" y={getLaneY(geometry, index + 1) + (hasLog ? 4 : -2)}>
          {truncateMiddle(label, Math.floor((geometry.left - 8) / LETTER_WIDTH_PX))}
          {!hasLog && (
            <tspan x="0" dy="13">
              {logsWindow.noLog}
            </tspan>
          )}
        </text>
      ))}
    </g>
  );
}

/**
 * Returns the time ranges of a very long log whose lines were reduced to counts, so that the servers' states are
 * unknown.
 */
function listCountedRanges({ findings, fromUs: startUs }: ClusterLogReport): LogTimeRange[] {
  const times = findings.flatMap((finding) => (finding.type === 'counted' ? finding.times : []));
  return times.map(({ fromUs, toUs }) => ({ fromUs: fromUs - (startUs ?? 0), toUs: toUs - (startUs ?? 0) }));
}

/** Locates the labels of frozen and sealed servers, whose lanes look alike. Narrow intervals get none. */
function locateIdleLabels(
  geometry: SpaceTimeGeometry,
  { servers, serverFaults, fromUs: startUs }: ClusterLogReport,
  endUs: number,
) {
  return serverFaults.flatMap(({ kind, server, fromUs, toUs }) => {
    if (kind !== 'frozen' && kind !== 'sealed') return [];
    const from = Math.max(geometry.left, timeToX(geometry, fromUs - (startUs ?? 0)));
    const to = Math.min(geometry.right, timeToX(geometry, toUs === null ? endUs : toUs - (startUs ?? 0)));
    if (to - from < LABEL_WIDTH / 2) return [];
    return [
      { kind, x: (from + to) / 2, y: getLaneY(geometry, servers.findIndex(({ key }) => key === server) + 1) - 9 },
    ];
  });
}

/**
 * Locates the ends of partitions that may have healed earlier than drawn. Partitions are drawn between adjacent lanes.
 */
function locateUnknownCutEnds(
  geometry: SpaceTimeGeometry,
  { servers, serverFaults, fromUs }: ClusterLogReport,
  endUs: number,
) {
  const laneByServer = new Map(servers.map(({ key }, index) => [key, index + 1]));
  const ends = serverFaults.flatMap(({ kind, isEndUnknown, server, peers, toUs }) => {
    if (kind !== 'cutOff' || isEndUnknown !== true) return [];
    const lane = laneByServer.get(server) ?? 0;
    const neighbours = peers.map((peer) => laneByServer.get(peer) ?? 0).filter((peer) => Math.abs(peer - lane) === 1);
    const x = timeToX(geometry, toUs === null ? endUs : toUs - (fromUs ?? 0));
    return neighbours.map((peer) => ({ x, y: (getLaneY(geometry, lane) + getLaneY(geometry, peer)) / 2 }));
  });
  return ends.filter(({ x, y }, index) => ends.findIndex((end) => end.x === x && end.y === y) === index);
}

/** The width in pixels reserved for a label after a partition, or over a range whose lines were reduced to counts. */
const LABEL_WIDTH = 90;

/** Positions the headings above time ranges. Of two that would overlap, the one earlier in the list is kept. */
function layOutHeadings<T extends LogTimeRange>(
  geometry: SpaceTimeGeometry,
  ranges: readonly T[],
  getText: (range: T) => string,
) {
  const placed: { x: number; half: number; text: string }[] = [];
  for (const range of ranges) {
    const from = Math.max(geometry.left, timeToX(geometry, range.fromUs));
    const to = Math.min(geometry.right, timeToX(geometry, range.toUs));
    if (to < from) continue;
    const text = getText(range);
    const half = ((text.length + 1) * LETTER_WIDTH_PX) / 2;
    const x = clamp((from + to) / 2, geometry.left + half, geometry.right - half);
    if (placed.every((other) => Math.abs(other.x - x) >= other.half + half)) placed.push({ x, half, text });
  }
  return placed;
}
