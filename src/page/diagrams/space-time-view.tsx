import './spacetime.css';
import {
  type CSSProperties,
  type KeyboardEvent,
  type MouseEvent,
  memo,
  type PointerEvent,
  useEffect,
  useMemo,
  useRef,
  useState,
} from 'react';
import { type HiddenValues, NOTHING_HIDDEN } from '#analysis/questions/hidden-values.ts';
import { clamp } from '#base/clamp.ts';
import { formatMs } from '#base/time.ts';
import type { ClusterHost } from '#engine/cluster/types.ts';
import { isClient } from '#engine/simulation/types.ts';
import { listLaneAddresses } from '#picture/figure-input.ts';
import { distance, type Point, type Size } from '#picture/layout/point.ts';
import { findMarkAt } from '#picture/marks/drawn-marks.ts';
import type { MarkKind } from '#picture/marks/meaning.ts';
import {
  chooseTimeScale,
  computeLaneStartX,
  drawLaneLabel,
  drawSpaceTimeDiagram,
  type SpaceTimeDrawing,
  splitLabelsAtCursor,
} from '#picture/space-time/diagram.ts';
import { withoutIdleMessages } from '#picture/space-time/idle-messages.ts';
import {
  createSpaceTimeGeometry,
  findNearestMessageLine,
  getLaneY,
  type SpaceTimeGeometry,
  scrollWindowToTime,
  type TimeWindow,
  timeToX,
  xToTime,
} from '#picture/space-time/layout.ts';
import { countWantedTracks } from '#picture/space-time/request-lanes.ts';
import { drawInitialStamp } from '#picture/space-time/stamps.ts';
import { findLatestElection, fitWindowToElection, fitWindowToExchange } from '#picture/space-time/subject-window.ts';
import { findBarsEndUs } from '#picture/space-time/time-bars.ts';
import { SvgCanvas, SvgMarks } from '#picture/svg/drawing.tsx';
import { useSvgPatterns } from '#picture/svg/patterns.ts';
import type { LogicalClockKind } from '#scenario/types.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import { compareBySending, listWaitingCalls } from '#story/commands/calls.ts';
import { pickPrincipalEvent } from '#texts/principal.ts';
import type { Texts } from '#texts/texts.ts';
import { dependsOnDurations } from '#timeline/history/periods.ts';
import { findLastScriptedStep } from '#timeline/source-map.ts';
import { Button } from '../controls/button.tsx';
import { getCausalCones, useSelectedCausalCones } from '../hooks/cones.ts';
import { type TimelineStep, useDeferredIfRunIsLong, useDisplayedStep } from '../hooks/displayed-step.ts';
import {
  DEFAULT_SPAN_US,
  findAdjacentStepOfHost,
  getVisibleStepRange,
  type TimeWindowControl,
  useTimeWindow,
} from '../hooks/time-window.ts';
import { useElementSize } from '../hooks/use-size.ts';
import {
  ariaRoleProps,
  findSelectionForElement,
  getElementCentre,
  isContextMenuKey,
  openMenuAtPointer,
  selectAndOpenMenu,
  useSelectableProps,
} from '../input/pointing.ts';
import { getLayout, useLayout } from '../layout/use-layout.ts';
import { lazyComponent } from '../loading/lazy-component.ts';
import { getTimestampMode } from '../scene/diagram-options.ts';
import { getHiddenValues, getRequestedView, getStopFocus } from '../scene/focus.ts';
import { getDisplayedQuestion, isAwaitingAnswer, isQuestionAhead } from '../scene/quiz.ts';
import { useAppState, useAppStateShallow } from '../store/hooks.ts';
import { isFollowing } from '../store/playback/stepping.ts';
import { currentTimeline, isPresentationMode } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';
import { getCurrentNamer, useHostNamer, useTexts } from '../store/texts.ts';
import type { AppState } from '../store/types.ts';
import { openMarkCard, openMenu } from '../store/view/open-menu.ts';
import { chooseTimestamps } from '../store/view/view-actions.ts';
import { CausalConeArea, ClaimRows, DiagramHighlights, RequestLanes, TimeCursor, TimeoutMark } from './overlays.tsx';

/*
 * The diagram draws a window of the run, which can reach beyond the cursor. Three things decide what it shows:
 *
 * - The window follows the cursor, and the user pans and zooms it (`useTimeWindow`). At a pause it also moves to its
 *   subject: the bars of a scene, a recent election, or the debugger's message.
 * - The future is what lies right of the cursor. It is normally drawn, and dimmed by an overlay, the mask. Where it
 *   would give something away (`hidesFuture`), a paused drawing ends at the cursor. During playback the mask turns
 *   opaque instead, because it can move in every frame without a redraw.
 * - Bars are the durations along a lane, such as timeouts and leases. A scene about them (`isAboutBars`) needs their
 *   ends, which lie in the future. So its paused diagram has no mask, and draws nothing else there.
 *
 * The drawing is memoized, and does not depend on the cursor during playback. What does, such as the highlights, the
 * mask and the cursor's line, is drawn over it.
 */

/** A click within this many px of a message or event hits it. */
const HIT_RADIUS = 9;
const ZOOM_STEP = 1.6;
const MemoizedMarks = memo(SvgMarks);
const ProtocolAccents = lazyComponent(
  () => import('./protocols/accents.tsx'),
  'component',
  () => null,
);

/** The space-time diagram of the run's messages. It shares the cursor with all other views. */
export default function SpaceTimeView() {
  // Remount for a scene that specifies a time span, so that the span is applied whenever the scene is opened.
  const resetKey = useAppState(({ scenario }) => (scenario.view?.spanMs === undefined ? '' : scenario.title));
  // A script has a scale of its own, on which the window would mean something else.
  const scriptLength = useAppState((state) =>
    getCurrentNamer(state).script === undefined ? 0 : findLastScriptedStep(currentTimeline(state).spec),
  );
  useSvgPatterns();
  return <Diagram key={`${resetKey} ${scriptLength}`} />;
}

/** Whether a scene asks for the diagram, in a run that depends on durations. In the debugger it shows the whole run. */
function isAboutBars(state: AppState): boolean {
  const isRequested = getRequestedView(state) === 'spacetime';
  return isRequested && !getLayout(state).isDebugging && dependsOnDurations(currentTimeline(state).spec);
}

/** Whether all messages fade but those that the stop names. */
function fadesOtherMessages(state: AppState): boolean {
  const namesMessages = !isSmallProtocol(state.scenario) && getStopFocus(state).messages.length > 0;
  return isAboutBars(state) || (namesMessages && !getLayout(state).isDebugging);
}

/**
 * The share of the window that lies ahead of the cursor is what the bars need plus `margin`, between `min` and `max`.
 * `min` leaves space for the last bar's label, and `max` keeps some of the past in view.
 */
const SHARE_AHEAD = { min: 0.25, max: 0.62, margin: 0.04 };

/** Where a scene about bars pauses, moves the window so that their ends are in view. */
function useWindowAroundBars(show: (window: TimeWindow) => void): void {
  const timeline = useAppState(currentTimeline);
  const cursor = useAppState((state) => (!state.playing && isAboutBars(state) ? state.cursor : null));
  const spanMs = useAppState(({ scenario }) => (scenario.script === undefined ? scenario.view?.spanMs : undefined));

  useEffect(() => {
    if (cursor === null || spanMs === undefined) return;
    const spanUs = spanMs * 1000;
    const { min, max, margin } = SHARE_AHEAD;
    const needed = (findBarsEndUs({ timeline, ...cursor }) - cursor.atUs) / spanUs + margin;
    const ahead = clamp(needed, min, max);
    let fromUs = cursor.atUs - (1 - ahead) * spanUs;

    // A bar whose end cannot be shown anyway does not push out of view what a client is still waiting for.
    const [waiting] = listWaitingCalls(timeline.worldAt(cursor.step)).sort(compareBySending);
    if (needed > max && waiting !== undefined)
      fromUs = clamp(
        timeline.index.atUs(waiting.sentStep) - margin * spanUs,
        cursor.atUs - (1 - margin) * spanUs,
        fromUs,
      );
    show({ fromUs: Math.max(0, Math.round(fromUs)), spanUs });
  }, [timeline, cursor, spanMs, show]);
}

/** A scene or a script chooses its own span. */
function mayZoomToSubject({ scenario, playing }: AppState): boolean {
  return !playing && scenario.view?.spanMs === undefined && scenario.script === undefined;
}

/** Zooms in on a recent election when a paused diagram comes upon it, and back out when it leaves it behind. */
function useWindowAroundElection(suggest: TimeWindowControl['suggest']): void {
  const timeline = useAppState(currentTimeline);
  const electionStep = useAppState((state) => {
    if (!mayZoomToSubject(state)) return undefined;
    const { cursor } = state;
    const election = findLatestElection(currentTimeline(state).laneChanges, cursor.step);
    return election !== null && fitWindowToElection(election, cursor.atUs, DEFAULT_SPAN_US) ? election.step : null;
  });

  useEffect(() => {
    if (electionStep === undefined) return;
    const { step, atUs } = appStore.getState().cursor;
    const election = findLatestElection(timeline.laneChanges, step);
    const zoomOut = ({ fromUs, spanUs }: TimeWindow): TimeWindow | null =>
      spanUs < DEFAULT_SPAN_US ? scrollWindowToTime({ fromUs, spanUs: DEFAULT_SPAN_US }, atUs, false) : null;
    suggest((current) => (election && fitWindowToElection(election, atUs, DEFAULT_SPAN_US)) ?? zoomOut(current));
  }, [timeline, electionStep, suggest]);
}

/** Zooms in on the message that the debugger's event delivers. `width` is that of the time axis. */
function useWindowAroundExchange(suggest: TimeWindowControl['suggest'], width: number): void {
  const timeline = useAppState(currentTimeline);
  const step = useAppState((state) => {
    const { cursor } = state;
    const isAtEvent = cursor.atUs === currentTimeline(state).index.atUs(cursor.step);
    return isAtEvent && mayZoomToSubject(state) && getLayout(state).isDebugging ? cursor.step : 0;
  });

  useEffect(() => {
    if (step > 0 && width > 0) suggest((current) => fitWindowToExchange(timeline.index, step, current, width));
  }, [timeline, step, width, suggest]);
}

/**
 * Returns the opacity of the mask over the diagram's future: 1 to hide it, and 0 to show the ends of bars. Otherwise
 * the future is only dimmed.
 */
function getMaskOpacity(state: AppState): number {
  if (state.playing && hidesFuture(state)) return 1;
  return isAboutBars(state) ? 0 : 0.62;
}

const FUTURE_HIDDEN: HiddenValues = { ...NOTHING_HIDDEN, outcomes: true };

/** Whether the events after the cursor must not be seen: by an audience, before an answer, or among the ends of bars. */
function hidesFuture(state: AppState): boolean {
  // The labels of a small protocol's later events would lie among those that an answer compares.
  if (isSmallProtocol(state.scenario) && getDisplayedQuestion(state) !== null) return true;
  return isPresentationMode(state) || isAwaitingAnswer(state) || isQuestionAhead(state) || isAboutBars(state);
}

/** Lays out and draws the window. `timeline`, `step`, `geometry` and `picture` always belong together, and may lag. */
function useDiagram(size: Size, showsIdle: boolean) {
  const texts = useTexts();
  const name = useHostNamer();
  const stamps = useAppState(getTimestampMode);
  const paced = useDisplayedStep();
  // The time at which the drawing ends, or null to draw the whole run.
  const nowUs = useAppState((state) => (!state.playing && hidesFuture(state) ? state.cursor.atUs : null));
  const svg = useRef<SVGSVGElement>(null);

  const addresses = listLaneAddresses(paced);
  const lanes = addresses.join();
  const left = computeLaneStartX(addresses.map((address) => name(address)));
  const right = Math.max(left + 40, size.width - 10);
  const claims = useAppState((state) => state.claims).length;

  const scale = chooseTimeScale(paced.timeline, name);
  const { window: wanted, show, zoomBy, choose, suggest } = useTimeWindow(svg, { left, right }, scale);
  useWindowAroundBars(show);
  useWindowAroundElection(suggest);
  useWindowAroundExchange(suggest, size.width - left);
  const [lastStep, atUs] = nowUs === null ? [paced.timeline.steps, paced.timeline.endUs] : [paced.step, nowUs];
  const shown = useDeferredIfRunIsLong({ ...paced, lastStep, atUs, window: wanted });
  const { timeline, step, window } = shown;
  const { spec } = timeline;
  const geometry = useMemo(() => {
    const hosts = lanes.split(',').map(Number);
    const tracks = hosts.map((address) => countWantedTracks(spec, address));
    return { ...createSpaceTimeGeometry(size, hosts, window, claims, 12, tracks), left, right, scale };
  }, [size, lanes, spec, window, claims, left, right, scale]);

  const { isDebugging } = useLayout();
  const hidesIdle = !showsIdle && isDebugging;
  // The step whose message is drawn even if it is idle, or -1. Playback has none, or each step would need a redraw.
  const keptStep = useAppState((state) => (hidesIdle && !state.playing ? step : -1));
  const focus = useAppStateShallow((state) => ({
    hidden: state.playing && hidesFuture(state) ? FUTURE_HIDDEN : getHiddenValues(state),
    keptMessages: fadesOtherMessages(state) ? getStopFocus(state).messages : undefined,
    followedServers: isFollowing(state) ? state.followedServers : undefined,
    focusedServers: isAboutBars(state) ? getStopFocus(state).servers : undefined,
  }));
  const drawn = useMemo(() => {
    const range = getVisibleStepRange(timeline, shown.lastStep, geometry);
    // A small protocol stops where a message is sent, so its lanes and messages go on under the mask to show where it goes.
    const untilUs = name.isSmallProtocol === true ? geometry.window.fromUs + geometry.window.spanUs : shown.atUs;
    const run = { timeline, step: shown.lastStep, atUs: untilUs, name, stamps, texts, ...focus };
    const passages =
      hidesIdle && range.passages !== null
        ? withoutIdleMessages(range.passages, timeline.index, keptStep)
        : range.passages;
    return { stretch: range, picture: drawSpaceTimeDiagram(run, geometry, { ...range, passages }, isDebugging) };
  }, [timeline, shown.lastStep, shown.atUs, name, stamps, texts, geometry, hidesIdle, keptStep, isDebugging, focus]);

  const endUs = scale.toAxis(atUs);
  const showAll = (): void => choose({ fromUs: -endUs * 0.02, spanUs: Math.max(1000, endUs * 1.06) });
  return { ...drawn, timeline, step, geometry, svg, stamps, zoom: { zoomBy, showAll } };
}

/** Returns the causal cones to highlight and the reference event for comparisons. */
function useHighlights({ timeline, step }: TimelineStep, stamps: LogicalClockKind, isEnabled: boolean) {
  const selected = useSelectedCausalCones();
  // Logical clocks count an event's causal past, so show that past whenever timestamps are on.
  const cones = isEnabled ? (selected ?? (stamps === 'none' ? null : getCausalCones(timeline, step))) : null;
  return { selected, cones, ofSelected: selected && cones };
}

function Diagram() {
  const text = useTexts().spacetime;
  const [box, size] = useElementSize<HTMLDivElement>();
  // Whether the debugger shows the heartbeats and retries that change nothing. Elsewhere they are always shown.
  const [showsIdle, setShowsIdle] = useState(false);
  const { timeline, step, geometry, svg, stamps, zoom, stretch: range, picture } = useDiagram(size, showsIdle);
  const { slants, stations } = picture;
  const hasLayerAbove = isSmallProtocol(timeline.spec);
  const hasSelection = useAppState(({ selection }) => selection !== null);
  const [above, setAbove] = useState<SVGSVGElement | null>(null);
  const playing = useAppState((state) => state.playing);
  const asking = useAppState(isAwaitingAnswer);
  const showsFuture = !useAppState(hidesFuture);
  const hasPaneControls = useAppState((state) => getLayout(state).hasPaneControls && !isAboutBars(state));
  const maskOpacity = useAppState(getMaskOpacity);
  const { selected, cones, ofSelected } = useHighlights({ timeline, step }, stamps, !playing && !asking);
  const pausedUs = useAppState((state) => (state.playing ? null : state.cursor.atUs));
  const labels =
    pausedUs === null
      ? { below: picture.labels, above: [] }
      : splitLabelsAtCursor(picture.labels, timeToX(geometry, pausedUs));
  const effects = showsFuture ? ofSelected : null;

  const times = text.range(formatMs(xToTime(geometry, geometry.left)), formatMs(xToTime(geometry, geometry.right)));
  const { hosts } = timeline.worldAt(step);
  const initialStamps = hosts
    .filter(
      ({ address, state }) =>
        state.kind === 'process' && findAdjacentStepOfHost(timeline, address, step + 1, -1) === null,
    )
    .flatMap(({ address }) => drawInitialStamp(geometry, address, stamps));

  return (
    <div className="st-panel" style={{ '--lanes': hosts.length } as CSSProperties}>
      {hasPaneControls && (
        <Toolbar
          stamps={stamps}
          showsCones={selected !== null}
          zoom={zoom}
          showsIdle={showsIdle}
          onShowIdle={setShowsIdle}
        />
      )}
      <div className={maskOpacity === 0 ? 'st-view st-unmasked' : 'st-view'} ref={box}>
        <SvgCanvas
          ref={svg}
          {...size}
          data-picture="current"
          onClick={(event) => onClick(event, geometry, picture)}
          onContextMenu={(event) =>
            openMenuAtPointer(event, findSelectionForElement(event.target) ?? { kind: 'cluster' })
          }
          onKeyDown={(event) => onKeyDown(event, zoom)}
          {...ariaRoleProps(
            'group',
            (geometry.scale.lineStarts === undefined ? times : '') + text.about(slants.length),
          )}
        >
          {cones !== null && <CausalConeArea geometry={geometry} timeline={timeline} cones={cones} side="past" />}
          {effects !== null && <CausalConeArea geometry={geometry} timeline={timeline} cones={effects} side="future" />}
          <MemoizedMarks marks={picture.marks} />
          {!playing && !hasSelection && hasLayerAbove && above !== null && (
            <ProtocolAccents {...{ geometry, timeline, step, stamps, slants, stations, above }} />
          )}
          {!playing && <DiagramHighlights {...{ geometry, timeline, step, slants }} cones={ofSelected} />}
          <MemoizedMarks marks={labels.below} />
          <SvgMarks marks={initialStamps} />
          {!playing && <TimeoutMark geometry={geometry} />}
          {!asking && <ClaimRows geometry={geometry} timeline={timeline} />}
          <g>
            {geometry.addresses
              .flatMap((address) => hosts.filter((host) => host.address === address))
              .map((host) => (
                <LaneHeader key={host.address} geometry={geometry} host={host} />
              ))}
          </g>
          <Axis geometry={geometry} />
          <rect className="st-spot" width={2 * HIT_RADIUS} height={2 * HIT_RADIUS} />
        </SvgCanvas>
        <TimeCursor geometry={geometry} futureOpacity={maskOpacity} />
        {labels.above.length > 0 && (
          <SvgCanvas className="st-above" {...size}>
            <SvgMarks marks={labels.above} />
          </SvgCanvas>
        )}
        {picture.requests.length > 0 && (
          <SvgCanvas className="st-above" data-picture="current" {...size}>
            <RequestLanes {...{ geometry, timeline, step }} placed={picture.requests} />
          </SvgCanvas>
        )}
        {hasLayerAbove && <SvgCanvas ref={setAbove} className="st-above" {...size} />}
      </div>
      {range.passages === null && <p>{text.tooMany((range.toStep - range.fromStep).toLocaleString('en'))}</p>}
      {cones !== null && hasPaneControls && <p className="st-legend">{effects !== null ? text.reached : text.known}</p>}
    </div>
  );
}

function Toolbar({
  stamps,
  showsCones,
  zoom,
  showsIdle,
  onShowIdle,
}: {
  readonly stamps: LogicalClockKind;
  readonly showsCones: boolean;
  readonly zoom: Zoom;
  readonly showsIdle: boolean;
  readonly onShowIdle: (isShown: boolean) => void;
}) {
  const text = useTexts().spacetime;
  const toggleCones = (): void => {
    const store = appStore.getState();
    const event = showsCones ? null : pickPrincipalEvent(currentTimeline(store).eventsOf(store.cursor.step));
    store.pause();
    store.select(event && { kind: 'event', step: event.step, i: event.i });
  };
  const { workbench } = useTexts();
  const { isDebugging } = useLayout();
  const isRaft = useAppState((state) => !isSmallProtocol(state.scenario));

  return (
    <div className="st-tools">
      {isDebugging && isRaft && (
        <label>
          <input type="checkbox" checked={showsIdle} onChange={() => onShowIdle(!showsIdle)} />
          {workbench.idle}
        </label>
      )}
      <Button aria-pressed={showsCones} onClick={toggleCones}>
        {text.causes}
      </Button>
      <select
        aria-label={text.clocks}
        value={stamps}
        onChange={({ target }) => chooseTimestamps(target.value as LogicalClockKind)}
      >
        {Object.entries(text.stampNames).map(([name, label]) => (
          <option key={name} value={name}>
            {label}
          </option>
        ))}
      </select>
      <Button aria-label={text.zoomOut} onClick={() => zoom.zoomBy(1 / ZOOM_STEP)}>
        −
      </Button>
      <Button aria-label={text.zoomIn} onClick={() => zoom.zoomBy(ZOOM_STEP)}>
        +
      </Button>
      <Button onClick={zoom.showAll}>{text.wholeRun}</Button>
    </div>
  );
}

/** A lane's name, as a button for its host. The first one is a tab stop, and the arrow keys reach the others. */
function LaneHeader({ geometry, host }: { readonly geometry: SpaceTimeGeometry; readonly host: ClusterHost }) {
  const id = host.address;
  const kind = isClient(id) ? 'client' : 'server';
  const name = useHostNamer()(id);
  const label = getLaneLabel(host, name, useTexts());
  const selectableProps = useSelectableProps({
    item: { kind, id },
    label,
    classes: ['st-head'],
    isTabStop: id === geometry.addresses[0],
  });
  const height = Math.min(28, geometry.laneGap);
  return (
    <g {...selectableProps} {...{ [`data-${kind}`]: id }}>
      <rect x="1" y={getLaneY(geometry, id) - height / 2} width={geometry.left - 12} height={height} rx="6" />
      <SvgMarks marks={[drawLaneLabel(geometry, id, name)]} />
    </g>
  );
}

function getLaneLabel({ up, state }: ClusterHost, name: string, texts: Texts): string {
  if (state.kind === 'client') return texts.spacetime.hostLane(name);
  if (state.kind === 'process') return texts.spacetime.hostLane(name, up ? '' : texts.common.down);
  const role = up ? texts.common.roles[state.raft.role] : texts.common.down;
  return texts.spacetime.lane(name, role, state.raft.currentTerm);
}

/** Returns the pointer position in the drawing's coordinates, which are scaled in presentation mode. */
function getPointerPosition({ currentTarget, clientX, clientY }: MouseEvent): Point {
  const svg = currentTarget.closest('svg') ?? currentTarget;
  const { left, top, width } = svg.getBoundingClientRect();
  const scale = width / Number(svg.getAttribute('width')) || 1;
  return { x: (clientX - left) / scale, y: (clientY - top) / scale };
}

/** The pointer target over the time axis. Dragging on it moves the cursor. */
function Axis({ geometry }: { readonly geometry: SpaceTimeGeometry }) {
  const seek = (event: PointerEvent): void =>
    appStore.getState().seekTime(xToTime(geometry, getPointerPosition(event).x));
  const grab = (event: PointerEvent): void => {
    if (event.button !== 0) return;
    event.currentTarget.setPointerCapture(event.pointerId);
    appStore.getState().pause();
    seek(event);
  };

  const box = { x: geometry.left, y: geometry.bottom, width: geometry.right - geometry.left, height: 26 };
  return (
    <rect
      className="st-scrub"
      data-scrub=""
      {...box}
      onPointerDown={grab}
      onPointerMove={(event) => event.currentTarget.hasPointerCapture(event.pointerId) && seek(event)}
    >
      <title>{useTexts().spacetime.axis}</title>
    </rect>
  );
}

/**
 * The marks that get no card of their own. A click on a line opens the card of its message, and one in an area is a
 * click on the background.
 */
const MARKS_WITHOUT_CARD: readonly MarkKind[] = [
  'messageLine',
  'voteLine',
  'heartbeatLine',
  'held',
  'causalPast',
  'causalFuture',
  'subject',
];

/**
 * Clicking a message seeks to when it is in flight and opens its menu. Its tip, an event or the background only seek.
 */
function onClick(
  event: MouseEvent<SVGSVGElement>,
  geometry: SpaceTimeGeometry,
  { slants, stations }: SpaceTimeDrawing,
): void {
  const store = appStore.getState();
  const target = event.target as Element;
  const item = findSelectionForElement(target);
  if (item !== null) return selectAndOpenMenu(item, target);
  if (target.closest('[data-scrub]') !== null) return;

  const point = getPointerPosition(event);
  const mark = findMarkAt(event);
  store.pause();
  store.select(null);

  const named = target.closest<SVGElement>('[data-step]')?.dataset['step'];
  const dotStep = named ?? stations.find((station) => distance(station, point) <= HIT_RADIUS)?.step;
  if (dotStep !== undefined) return store.seekStep(Number(dotStep));

  const hit = findNearestMessageLine(slants, point, HIT_RADIUS);
  const isOnMark = mark !== null && !MARKS_WITHOUT_CARD.includes(mark.meaning.kind);
  if (hit === null || (isOnMark && !/lane$/i.test(mark.meaning.kind))) {
    if (!hidesFuture(store)) store.seekTime(xToTime(geometry, point.x));
    if (isOnMark) openMarkCard(mark);
    return;
  }

  const { envelope, endStep } = hit.slant.passage;
  if (hit.nearEnd && endStep !== null) return store.seekStep(endStep);

  const { from, to, ordinal, copy, sentStep } = envelope;
  const { step } = store.cursor;
  if (step < sentStep || step >= (endStep ?? Infinity)) store.seekStep(endStep === null ? sentStep : endStep - 1);
  // Many messages share one path element, so anchor the menu to the clicked point instead.
  const spot = event.currentTarget.querySelector('.st-spot') ?? target;
  spot.setAttribute('transform', `translate(${point.x - HIT_RADIUS} ${point.y - HIT_RADIUS})`);
  selectAndOpenMenu({ kind: 'message', ref: { from, to, ordinal, copy } }, spot);
}

interface Zoom {
  readonly zoomBy: (factor: number) => void;
  readonly showAll: () => void;
}

/**
 * Handles keys on a lane's name: left and right step through its events, up and down change lanes, plus and minus zoom.
 */
function onKeyDown(event: KeyboardEvent<SVGSVGElement>, zoom: Zoom): void {
  const head = (event.target as Element).closest<SVGElement>('[data-server],[data-client]');
  const item = findSelectionForElement(head);
  if (head === null || item === null || !('id' in item)) return;
  if (event.ctrlKey || event.altKey || event.metaKey) return;

  const store = appStore.getState();
  // In presentation mode, the arrow keys are reserved for the speaker's clicker.
  if (event.key.startsWith('Arrow') && (event.shiftKey || !getLayout(store).hasPaneControls)) return;

  const go = (direction: 1 | -1): void => {
    const step = findAdjacentStepOfHost(currentTimeline(store), item.id, store.cursor.step, direction);
    if (step !== null) store.seekStep(step);
  };
  const moves: { readonly [key: string]: () => void } = {
    ArrowRight: () => go(1),
    ArrowLeft: () => go(-1),
    ArrowDown: () => (head.nextElementSibling as SVGElement | null)?.focus({ preventScroll: true }),
    ArrowUp: () => (head.previousElementSibling as SVGElement | null)?.focus({ preventScroll: true }),
    Enter: () => selectAndOpenMenu(item, head),
    '+': () => zoom.zoomBy(ZOOM_STEP),
    '-': () => zoom.zoomBy(1 / ZOOM_STEP),
    '0': zoom.showAll,
  };

  const move = isContextMenuKey(event) ? () => openMenu(item, getElementCentre(head)) : moves[event.key];
  if (move === undefined) return;
  event.preventDefault();
  event.stopPropagation();
  move();
}
