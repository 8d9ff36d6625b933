import './spacetime.css';
import { type KeyboardEvent, type MouseEvent, memo, type PointerEvent, useMemo, useRef } from 'react';
import { formatMs } from '../../base/time.ts';
import type { ClusterHost } from '../../engine/cluster/types.ts';
import { isClient } from '../../engine/simulation/types.ts';
import { Button } from '../../page/shared/button.tsx';
import { conesIn, useSelectedCones } from '../../page/shared/cones.ts';
import { type PacedStep, useInTurn, usePacedStep } from '../../page/shared/paced.ts';
import { useSize } from '../../page/shared/use-size.ts';
import { appStore, useApp } from '../../page/state/hooks.ts';
import { openMenu } from '../../page/state/open-menu.ts';
import { chooseStamps, useStamps } from '../../page/state/picture.ts';
import { useClaims } from '../../page/state/questions.ts';
import { isAsking } from '../../page/state/quiz.ts';
import { currentTimeline, isInRoom } from '../../page/state/store.ts';
import { useNames, useText } from '../../page/state/text.ts';
import type { AppState } from '../../page/state/types.ts';
import type { LogicalClockKind } from '../../run/scenario/types.ts';
import type { Messages } from '../../texts/index.ts';
import { pickPrincipalEvent } from '../../texts/principal.ts';
import { type DiagramPicture, diagramPicture, laneName, lanesLeft } from '../figure/diagram.ts';
import { addressesIn } from '../figure/subject.ts';
import {
  clickThing,
  isMenuKey,
  middleOf,
  openMenuHere,
  roleProps,
  selectionAt,
  useThing,
} from '../gestures/pointing.ts';
import { stepOfLane, stretchOf, useTimeWindow } from '../gestures/time-window.ts';
import { distance, type Point, type Size } from '../layout/point.ts';
import { laneY, type SpaceTimeFrame, slantAt, spaceTimeFrame, timeAtX } from '../layout/space-time.ts';
import { Drawing, Marks } from '../marks/drawing.tsx';
import { usePatterns } from '../marks/patterns.ts';
import { ClaimRows, ConeArea, Lights, TimeCursor, Verdict } from './lights.tsx';

/** A click counts for a message or an event that is so near, px. */
const REACH = 9;
const ZOOM_STEP = 1.6;
const KeptMarks = memo(Marks);

/** Who said what to whom, and when. Its cursor is the one of all views. */
export default function SpaceTimeView() {
  // A scene that says what stretch it shows is shown that stretch whenever it is opened.
  const opened = useApp(({ scenario }) => (scenario.view?.spanMs === undefined ? '' : scenario.title));
  usePatterns();
  return <Diagram key={opened} />;
}

function hidesFuture(state: AppState): boolean {
  return isInRoom(state) || isAsking(state);
}

function useDiagram(size: Size) {
  const [text, name, stamps] = [useText(), useNames(), useStamps()];
  const paced = usePacedStep();
  // While the run plays, a veil hides the future instead, because it can move in every frame.
  const nowUs = useApp((state) => (!state.playing && hidesFuture(state) ? state.cursor.atUs : null));
  const svg = useRef<SVGSVGElement>(null);
  const addresses = addressesIn(paced);
  const [lanes, left] = [addresses.join(), lanesLeft(addresses.map((address) => name(address)))];
  const right = Math.max(left + 40, size.width - 10);
  const claims = useClaims().length;
  const { window: wanted, show, zoomBy } = useTimeWindow(svg, { left, right });
  const [lastStep, atUs] = nowUs === null ? [paced.timeline.steps, paced.timeline.endUs] : [paced.step, nowUs];
  const shown = useInTurn({ ...paced, lastStep, atUs, window: wanted });
  const { timeline, step, window } = shown;
  const frame = useMemo(
    () => ({ ...spaceTimeFrame(size, lanes.split(',').map(Number), window, claims, 12), left, right }),
    [size, lanes, window, claims, left, right],
  );
  const drawn = useMemo(() => {
    const stretch = stretchOf(timeline, shown.lastStep, frame);
    const run = { timeline, step: shown.lastStep, atUs: shown.atUs, name, stamps, text };
    return { stretch, picture: diagramPicture(run, frame, stretch) };
  }, [timeline, shown.lastStep, shown.atUs, name, stamps, text, frame]);
  const whole = (): void => show({ fromUs: -atUs * 0.02, spanUs: Math.max(1000, atUs * 1.06) });
  return { ...drawn, timeline, step, frame, svg, stamps, zoom: { zoomBy, whole } };
}

/** The causes and effects that are lit, and the event that was kept for comparison. */
function useLit({ timeline, step }: PacedStep, stamps: LogicalClockKind, isTelling: boolean) {
  const selected = useSelectedCones();
  // Clocks count what an event could know of, so they come with its causes.
  const cones = isTelling ? (selected ?? (stamps === 'none' ? null : conesIn(timeline, step))) : null;
  const compared = useApp((state) => (state.compared?.branchId === state.branchId ? state.compared.step : null));
  const kept = isTelling && compared !== null && compared <= timeline.steps ? compared : null;
  return { selected, cones, ofSelected: selected && cones, kept };
}

function Diagram() {
  const text = useText().spacetime;
  const [box, size] = useSize<HTMLDivElement>();
  const { timeline, step, frame, svg, stamps, zoom, stretch, picture } = useDiagram(size);
  const { slants } = picture;
  const [playing, asking, inRoom] = [useApp((state) => state.playing), useApp(isAsking), useApp(isInRoom)];
  const { selected, cones, ofSelected, kept } = useLit({ timeline, step }, stamps, !playing && !asking);
  const effects = inRoom ? null : ofSelected;
  const { fromUs, spanUs } = frame.window;
  const { hosts } = timeline.worldAt(step);
  return (
    <div className="st-panel">
      {!inRoom && <Tools stamps={stamps} isLit={selected !== null} zoom={zoom} />}
      <div className="st-view" ref={box}>
        <Drawing
          ref={svg}
          {...size}
          onClick={(event) => onClick(event, frame, picture)}
          onContextMenu={(event) => openMenuHere(event, selectionAt(event.target) ?? { kind: 'cluster' })}
          onKeyDown={(event) => onKeyDown(event, zoom)}
          {...roleProps('group', text.about(formatMs(Math.max(0, fromUs)), formatMs(fromUs + spanUs), slants.length))}
        >
          {cones !== null && <ConeArea frame={frame} timeline={timeline} cones={cones} side="past" />}
          {effects !== null && <ConeArea frame={frame} timeline={timeline} cones={effects} side="future" />}
          <KeptMarks marks={picture.marks} />
          {!playing && <Lights {...{ frame, timeline, step, slants, kept }} cones={ofSelected} />}
          <KeptMarks marks={picture.labels} />
          {!asking && <ClaimRows frame={frame} timeline={timeline} />}
          <g>
            {frame.addresses
              .flatMap((address) => hosts.filter((host) => host.address === address))
              .map((host) => (
                <Head key={host.address} frame={frame} host={host} />
              ))}
          </g>
          <Axis frame={frame} />
          <rect className="st-spot" width={2 * REACH} height={2 * REACH} />
        </Drawing>
        <TimeCursor frame={frame} veil={asking || inRoom ? Number(playing) : 0.62} />
      </div>
      {stretch.passages === null && <p>{text.tooMany((stretch.toStep - stretch.fromStep).toLocaleString('en'))}</p>}
      {kept !== null && <Verdict timeline={timeline} step={step} kept={kept} />}
      {cones !== null && !inRoom && <p className="st-legend">{effects !== null ? text.reached : text.known}</p>}
    </div>
  );
}

function Tools({
  stamps,
  isLit,
  zoom,
}: {
  readonly stamps: LogicalClockKind;
  readonly isLit: boolean;
  readonly zoom: Zoom;
}) {
  const text = useText().spacetime;
  const light = (): void => {
    const store = appStore.getState();
    const event = isLit ? null : pickPrincipalEvent(currentTimeline(store).eventsOf(store.cursor.step));
    store.pause();
    store.select(event && { kind: 'event', step: event.step, i: event.i });
  };
  return (
    <div className="st-tools">
      <Button aria-pressed={isLit} onClick={light}>
        {text.causes}
      </Button>
      <select
        aria-label={text.clocks}
        value={stamps}
        onChange={({ target }) => chooseStamps(appStore.getState().scenario, target.value as LogicalClockKind)}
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
      <Button onClick={zoom.whole}>{text.wholeRun}</Button>
    </div>
  );
}

/** The name of a lane is a button for its host. The first one is a tab stop, and the arrows reach the others. */
function Head({ frame, host }: { readonly frame: SpaceTimeFrame; readonly host: ClusterHost }) {
  const id = host.address;
  const kind = isClient(id) ? 'client' : 'server';
  const name = useNames()(id);
  const label = labelOf(host, name, useText());
  const thing = useThing({ thing: { kind, id }, label, classes: ['st-head'], isTabStop: id === frame.addresses[0] });
  const height = Math.min(28, frame.laneGap);
  return (
    <g {...thing} {...{ [`data-${kind}`]: id }}>
      <rect x="1" y={laneY(frame, id) - height / 2} width={frame.left - 12} height={height} rx="6" />
      <Marks marks={[laneName(frame, id, name)]} />
    </g>
  );
}

function labelOf({ up, state }: ClusterHost, name: string, text: Messages): string {
  if (state.kind === 'client') return text.spacetime.hostLane(name);
  if (state.kind === 'process') return text.spacetime.hostLane(name, up ? '' : text.common.down);
  const role = up ? text.common.roles[state.raft.role] : text.common.down;
  return text.spacetime.lane(name, role, state.raft.currentTerm);
}

/** Where the pointer is in the drawing's own pixels, which are larger in the room. */
function pointOf({ currentTarget, clientX, clientY }: MouseEvent): Point {
  const svg = currentTarget.closest('svg') ?? currentTarget;
  const { left, top, width } = svg.getBoundingClientRect();
  const scale = width / Number(svg.getAttribute('width')) || 1;
  return { x: (clientX - left) / scale, y: (clientY - top) / scale };
}

/** Dragging on the axis moves the cursor. */
function Axis({ frame }: { readonly frame: SpaceTimeFrame }) {
  const seek = (event: PointerEvent): void => appStore.getState().seekTime(timeAtX(frame, pointOf(event).x));
  const grab = (event: PointerEvent): void => {
    if (event.button !== 0) return;
    event.currentTarget.setPointerCapture(event.pointerId);
    appStore.getState().pause();
    seek(event);
  };
  const box = { x: frame.left, y: frame.bottom, width: frame.right - frame.left, height: 26 };
  return (
    <rect
      className="st-scrub"
      data-scrub=""
      {...box}
      onPointerDown={grab}
      onPointerMove={(event) => event.currentTarget.hasPointerCapture(event.pointerId) && seek(event)}
    >
      <title>{useText().spacetime.axis}</title>
    </rect>
  );
}

/** A message opens its menu, at a moment when it is under way. Its tip, an event and the ground lead to their time. */
function onClick(event: MouseEvent<SVGSVGElement>, frame: SpaceTimeFrame, { slants, stations }: DiagramPicture): void {
  const store = appStore.getState();
  const target = event.target as Element;
  const thing = selectionAt(target);
  if (thing !== null) return clickThing(thing, target);
  if (target.closest('[data-scrub]') !== null) return;
  const point = pointOf(event);
  store.pause();
  store.select(null);
  const named = target.closest<SVGElement>('[data-step]')?.dataset['step'];
  const station = named ?? stations.find((one) => distance(one, point) <= REACH)?.step;
  if (station !== undefined) return store.seekStep(Number(station));
  const hit = slantAt(slants, point, REACH);
  if (hit === null) return hidesFuture(store) ? undefined : store.seekTime(timeAtX(frame, point.x));
  const { envelope, endStep } = hit.slant.passage;
  if (hit.nearEnd && endStep !== null) return store.seekStep(endStep);
  const { from, to, ordinal, copy, sentStep } = envelope;
  const { step } = store.cursor;
  if (step < sentStep || step >= (endStep ?? Infinity)) store.seekStep(endStep === null ? sentStep : endStep - 1);
  // Many messages share one path, so the menu stands beside the spot that was clicked.
  const spot = event.currentTarget.querySelector('.st-spot') ?? target;
  spot.setAttribute('transform', `translate(${point.x - REACH} ${point.y - REACH})`);
  clickThing({ kind: 'message', ref: { from, to, ordinal, copy } }, spot);
}

interface Zoom {
  readonly zoomBy: (factor: number) => void;
  readonly whole: () => void;
}

/** On the name of a lane: left and right go to its events, up and down to another lane, plus and minus zoom. */
function onKeyDown(event: KeyboardEvent<SVGSVGElement>, zoom: Zoom): void {
  const head = (event.target as Element).closest<SVGElement>('[data-server],[data-client]');
  const thing = selectionAt(head);
  if (head === null || thing === null || !('id' in thing)) return;
  if (event.ctrlKey || event.altKey || event.metaKey) return;
  const store = appStore.getState();
  // In the room, the arrows belong to the lecturer's remote control.
  if (event.key.startsWith('Arrow') && (event.shiftKey || isInRoom(store))) return;
  const go = (direction: 1 | -1): void => {
    const step = stepOfLane(currentTimeline(store), thing.id, store.cursor.step, direction);
    if (step !== null) store.seekStep(step);
  };
  const moves: { readonly [key: string]: () => void } = {
    ArrowRight: () => go(1),
    ArrowLeft: () => go(-1),
    ArrowDown: () => (head.nextElementSibling as SVGElement | null)?.focus(),
    ArrowUp: () => (head.previousElementSibling as SVGElement | null)?.focus(),
    Enter: () => clickThing(thing, head),
    '+': () => zoom.zoomBy(ZOOM_STEP),
    '-': () => zoom.zoomBy(1 / ZOOM_STEP),
    '0': zoom.whole,
  };
  const move = isMenuKey(event) ? () => openMenu(thing, middleOf(head)) : moves[event.key];
  if (move === undefined) return;
  event.preventDefault();
  event.stopPropagation();
  move();
}
