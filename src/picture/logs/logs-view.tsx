import './logs.css';
import { animate } from 'framer-motion/dom/mini';
import {
  type KeyboardEvent,
  type MouseEvent,
  memo,
  useEffect,
  useMemo,
  useRef,
  useState,
  useSyncExternalStore,
} from 'react';
import { useStore } from 'zustand';
import { weakMemoize } from '../../base/memoize.ts';
import { Button } from '../../page/shared/button.tsx';
import { useConeClass } from '../../page/shared/cones.ts';
import { type Drawn, useDrawnLogs } from '../../page/shared/drawn.ts';
import { useSize } from '../../page/shared/use-size.ts';
import { passedBeat } from '../../page/state/beats.ts';
import { appStore, useApp } from '../../page/state/hooks.ts';
import { openMenu } from '../../page/state/open-menu.ts';
import { chosenPanels, keptPanels } from '../../page/state/panels.ts';
import { isAsking } from '../../page/state/quiz.ts';
import { runToDifferingLogs } from '../../page/state/stepping.ts';
import { isEmbedded, isInRoom } from '../../page/state/store.ts';
import { useNames, useText } from '../../page/state/text.ts';
import type { AppState } from '../../page/state/types.ts';
import type { StopJson } from '../../run/scenario/types.ts';
import { rowsOf } from '../figure/log-facts.ts';
import { cellMarks, type LogCell, type LogsPicture, type LogsWish, logsPicture, placedCell } from '../figure/logs.ts';
import {
  clickThing,
  isMenuKey,
  middleOf,
  openMenuHere,
  roleProps,
  selectionAt,
  useLights,
  useThing,
} from '../gestures/pointing.ts';
import { watchLongPress } from '../gestures/zoom.ts';
import { cellBox, type LogGrid, NOTE } from '../layout/log-grid.ts';
import { grown, type Size } from '../layout/point.ts';
import { Drawing, Marks } from '../marks/drawing.tsx';
import { usePatterns } from '../marks/patterns.ts';

/** The row of controls below the logs, px. */
const TOOLS = matchMedia('(pointer: coarse)').matches ? 44 : 24;

/** All logs, aligned by index. They find their form from their box. */
export function LogsView() {
  const [box, size] = useSize<HTMLDivElement>();
  const isDebugging = useIsDebugging();
  usePatterns();
  useEffect(() => (box.current === null ? undefined : watchLongPress(box.current)), [box]);
  return (
    <div className="logs-view" ref={box}>
      {size.width > 0 && size.height > 0 && <Logs {...size} isDebugging={isDebugging} />}
    </div>
  );
}

/** The marks that a stop speaks of. Every scene has its texts in English. */
const spokenAt = weakMemoize(({ text, question, because }: StopJson) => {
  const said = [text.en, question?.en, because?.en].join();
  return {
    hasState: /\bappl(y|ie)|commitIndex|state machine/.test(said),
    hasProgress: /nextIndex|matchIndex/.test(said),
  };
});

/** A scene shows such marks at the stop that speaks of them, and all the time if a third of its stops do. */
function speaksOf(state: AppState, marks: 'hasState' | 'hasProgress'): boolean {
  const { beats = [] } = state.scenario;
  const speaking = beats.filter((beat) => spokenAt(beat)[marks]);
  return speaking.some((beat) => 3 * speaking.length >= beats.length || beat === passedBeat(state));
}

/** Whether somebody looks into the run: after the first visit and at a desk, outside of a scene or with Details or Events open. */
function useIsDebugging(): boolean {
  const { chosen, latest } = useStore(chosenPanels);
  const kept = useSyncExternalStore(keptPanels.subscribe, keptPanels.get);
  const open = useApp(isEmbedded) ? latest : [...latest, ...kept];
  const hasPanel = (['details', 'events'] as const).some((panel) => chosen[panel] ?? open.includes(panel));
  return useApp((state) => !isInRoom(state) && !state.firstVisit && (hasPanel || state.scenario.beats === undefined));
}

function useWish(isDebugging: boolean, height: number): LogsWish {
  const drawn = useDrawnLogs();
  const scenario = useApp((state) => state.scenario);
  const playing = useApp((state) => state.playing);
  const selected = useApp(({ selection }) => (selection?.kind === 'server' ? selection.id : null));
  // In a low box, the leader's indexes would take the room of the entries. A click on a server asks for them.
  const wantsProgress = isDebugging && (selected !== null || height >= rowsOf(drawn.world).length * 42 + 80);
  return {
    ...drawn,
    hasState: useApp((state) => isDebugging || speaksOf(state, 'hasState')),
    hasProgress: useApp(
      (state) => wantsProgress || scenario.raft?.pipelining === true || speaksOf(state, 'hasProgress'),
    ),
    name: useNames(),
    text: useText(),
    events: useMemo(() => (playing ? [] : drawn.timeline.eventsOf(drawn.step)), [playing, drawn]),
    broken: drawn.timeline.violations.filter(({ step }) => step === drawn.step),
    selected,
    isWhole: scenario.beats !== undefined,
    isAsking: useApp(isAsking),
  };
}

/** The first index in sight, where a person has chosen one. The logs follow the commit line again when the run plays. */
function useFrom() {
  const [from, setFrom] = useState<number | null>(null);
  useEffect(
    () =>
      appStore.subscribe(({ playing, source }, before) => {
        if ((playing && !before.playing) || source !== before.source) setFrom(null);
      }),
    [],
  );
  return [from, setFrom] as const;
}

function Logs({ width, height, isDebugging }: Size & { readonly isDebugging: boolean }) {
  const wish = useWish(isDebugging, height);
  const [from, setFrom] = useFrom();
  const hasTools = !useApp(isInRoom);
  const isFrame = useApp(isEmbedded);
  // On a large screen the logs of a scene grow with the servers. A debugger uses the room for more entries.
  const zoom = isDebugging || isFrame ? 1 : Math.max(1, Math.min(1.5, width / 500, height / 360));
  const hasRoles = (isDebugging || isFrame) && width >= 640 && height >= wish.world.hosts.length * 44 + 60;
  const size = { width: width / zoom, height: (height - (hasTools ? TOOLS : 0)) / zoom };
  const picture = logsPicture({ ...wish, from, hasRoles }, size);
  const { grid, rows, lastIndex } = picture;
  const { svg, focus, onKeyDown } = useCellKeys(picture, setFrom);
  const text = wish.text.logs;
  const lastFrom = lastIndex - (grid.last - grid.first);
  const slide = (by: number): void => setFrom(Math.max(1, Math.min(lastFrom, (from ?? grid.first) + by)));
  return (
    <>
      <Drawing
        ref={svg}
        className="log-table"
        width={width}
        height={(grid.bottom + grid.notes * NOTE) * zoom}
        viewBox={`0 0 ${size.width} ${grid.bottom + grid.notes * NOTE}`}
        {...roleProps('group', text.grid)}
        onClick={(event) => onClick(event, grid, slide)}
        onContextMenu={(event) => openMenuHere(event, selectionAt(event.target))}
        onKeyDown={onKeyDown}
        onWheel={({ deltaX, deltaY }) => lastFrom > 1 && slide(Math.sign(deltaX || deltaY))}
      >
        {rows.map((facts, row) => (
          <Head key={facts.address} facts={facts} grid={grid} row={row} />
        ))}
        <g {...roleProps('grid', text.grid, { 'aria-colcount': Math.max(lastIndex, grid.last) })}>
          {rows.map((facts, row) => (
            <Row key={facts.address} facts={facts} row={row} focus={focus} wish={wish} />
          ))}
        </g>
        <g pointerEvents="none">
          <Marks marks={picture.marks} />
          <Overwritten picture={picture} timeline={wish.timeline} step={wish.step} />
        </g>
      </Drawing>
      {hasTools && (
        <div className="log-tools">
          {isDebugging && <Button onClick={() => runToDifferingLogs(appStore)}>{text.toDifference}</Button>}
          {lastFrom > 1 && (
            <input
              type="range"
              aria-label={text.firstInSight}
              min={1}
              max={lastFrom}
              value={grid.first}
              onChange={({ target }) => setFrom(Number(target.value))}
            />
          )}
        </div>
      )}
    </>
  );
}

function Row({ facts, row, focus, wish }: InRow & { readonly focus: LogCell | undefined; readonly wish: LogsWish }) {
  const { address, isUp, member, cells } = facts;
  const { role, currentTerm, log, commitIndex, lastApplied } = member.raft;
  const { logs: text, common } = wish.text;
  const said = [text.row(wish.name(address), isUp ? common.roles[role] : common.down, currentTerm, log.lastIndex)];
  if (!wish.isAsking) said.push(text.short(commitIndex, lastApplied));
  return (
    <g {...roleProps('row', said.join(common.signs.part))}>
      {cells.map(({ x, y, ...cell }, nth) => (
        <g key={cell.index} transform={`translate(${x} ${y})`}>
          <Cell {...cell} row={row} isTabStop={cells[nth] === focus} />
        </g>
      ))}
    </g>
  );
}

interface InRow {
  readonly facts: LogsPicture['rows'][number];
  readonly row: number;
}

/** A click on a fold brings its entries into sight. */
function onClick(event: MouseEvent<SVGSVGElement>, grid: LogGrid, slide: (by: number) => void): void {
  const thing = selectionAt(event.target);
  if (thing !== null) return clickThing(thing, event.target as Element);
  appStore.getState().select(null);
  const { left, width } = event.currentTarget.getBoundingClientRect();
  const x = ((event.clientX - left) * event.currentTarget.viewBox.baseVal.width) / width;
  const { first, last } = grid;
  if (first > 1 && x < cellBox(grid, 0, first).x) slide(first - last);
  else if (x > cellBox(grid, 0, last + 1).x && x < grid.right) slide(last - first);
}

function Head(props: InRow & { readonly grid: LogGrid }) {
  const { address, member, isUp, head } = props.facts;
  const { common, cluster } = useText();
  const role = isUp ? common.roles[member.raft.role] : common.down;
  const thing = useThing({
    thing: { kind: 'server', id: address },
    label: [useNames()(address), role, cluster.term(member.raft.currentTerm)].join(common.signs.part),
    classes: ['row-label', useConeClass(address)],
    isTabStop: true,
  });
  const { top, left, rowHeight } = props.grid;
  return (
    <g {...thing} data-server={address}>
      <rect className="log-light" x={1} y={top + props.row * rowHeight} width={left - 3} height={rowHeight} rx={5} />
      <Marks marks={head} />
    </g>
  );
}

/** The same entry, by index and term, is lit in every row. Its place is not its own, so it can move without being drawn again. */
const Cell = memo(function Cell(
  cell: Omit<LogCell, 'x' | 'y'> & { readonly row: number; readonly isTabStop: boolean },
) {
  const { index, term, command, state, width, height } = cell;
  const text = useText().logs;
  const { isSelected, lights } = useLights({ kind: 'entry', index, term }, 'log-cell', state);
  const label = term === 0 ? text.empty(index) : text.entry(index, term, command, text.states[state]);
  return (
    <g
      {...(term > 0 && { ...lights, 'data-entry': `${index} ${term}` })}
      {...roleProps('gridcell', label, { 'aria-selected': isSelected })}
      data-cell={`${cell.row} ${index}`}
      tabIndex={cell.isTabStop ? 0 : -1}
    >
      <Marks marks={cellMarks(cell)} />
      <rect className="log-light" {...grown({ x: 0, y: 0, width, height }, 1.5)} rx={5} />
    </g>
  );
});

/** When the run goes forward, the entries that were overwritten fall out of their cells. */
function Overwritten(now: Omit<Drawn, 'world'> & { readonly picture: LogsPicture }) {
  const group = useRef<SVGGElement>(null);
  const last = useRef(now);
  const [fallen, setFallen] = useState<readonly LogCell[]>([]);
  useEffect(() => {
    const before = last.current;
    last.current = now;
    if (now.timeline !== before.timeline || now.step <= before.step || appStore.playhead.reducedMotion()) return;
    const lost = before.picture.rows.flatMap(({ cells }, row) => {
      const log = now.picture.rows[row]?.member.raft.log;
      const kept = cells.filter(({ index, state }) => state !== 'removed' && index > (log?.baseIndex ?? index));
      return kept.filter(({ index, term }) => log?.termAt(index) !== term);
    });
    if (lost.length > 0) setFallen(lost);
  }, [now]);
  useEffect(() => {
    if (group.current === null || fallen.length === 0) return;
    const fall = { transform: ['none', 'translateY(20px)'], opacity: [1, 0] };
    void animate(group.current, fall, { duration: 0.45, ease: 'easeIn' }).then(() => setFallen([]));
  }, [fallen]);
  if (fallen.length === 0) return null;
  return (
    <g ref={group} className="overwritten" aria-hidden>
      <Marks marks={fallen.map(placedCell)} />
    </g>
  );
}

/** By how many rows and indexes a key moves the focus. */
const MOVES: { readonly [key: string]: readonly [number, number] } = {
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  Home: [0, -Infinity],
  End: [0, Infinity],
};

/** Tab reaches one cell, and the arrows the others. A folded cell is brought into sight first. */
function useCellKeys({ grid, rows, lastIndex }: LogsPicture, setFrom: (index: number) => void) {
  const svg = useRef<SVGSVGElement>(null);
  const [place, setPlace] = useState<{ readonly row: number; readonly index: number } | null>(null);
  useEffect(() => {
    if (place !== null) svg.current?.querySelector<SVGElement>(`[data-cell="${place.row} ${place.index}"]`)?.focus();
  }, [place]);
  const moveTo = (wantedRow: number, wantedIndex: number): void => {
    const row = Math.max(0, Math.min(rows.length - 1, wantedRow));
    const least = (rows[row]?.member.raft.log.baseIndex ?? 0) + 1;
    const index = Math.max(least, Math.min(Math.max(lastIndex, grid.last), wantedIndex));
    setPlace({ row, index });
    if (index < grid.first) setFrom(index);
    if (index > grid.last) setFrom(index - (grid.last - grid.first));
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const target = event.target as SVGElement;
    const thing = selectionAt(target);
    const move = event.shiftKey ? undefined : MOVES[event.key];
    const [row, index = 0] = target.dataset['cell']?.split(' ').map(Number) ?? [];
    if (move !== undefined && row !== undefined && !isInRoom(appStore.getState()))
      moveTo(row + move[0], index + move[1]);
    else if (thing === null) return;
    else if (isMenuKey(event)) openMenu(thing, middleOf(target));
    else if (event.key === 'Enter') clickThing(thing, target);
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  const chosen = rows[place?.row ?? 0]?.cells.find(({ index }) => index === place?.index);
  return { svg, focus: chosen ?? rows.find(({ cells }) => cells.length > 0)?.cells[0], onKeyDown };
}
