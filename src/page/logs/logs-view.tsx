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
import { listLogRows } from '../../picture/figure/log-facts.ts';
import {
  drawLogCell,
  drawLogs,
  drawPositionedLogCell,
  type LogCell,
  type LogsDrawing,
  type LogViewOptions,
} from '../../picture/figure/logs.ts';
import { CAPTION_LINE_HEIGHT, getLogCellBox, type LogGrid } from '../../picture/layout/log-grid.ts';
import { expandBox, type Size } from '../../picture/layout/point.ts';
import { SvgCanvas, SvgMarks } from '../../picture/marks/drawing.tsx';
import { useSvgPatterns } from '../../picture/marks/patterns.ts';
import type { StopJson } from '../../run/scenario/types.ts';
import {
  ariaRoleProps,
  findSelectionForElement,
  getElementCentre,
  isContextMenuKey,
  openMenuAtPointer,
  selectAndOpenMenu,
  useSelectableProps,
  useSelectionHighlight,
} from '../gestures/pointing.ts';
import { watchLongPress } from '../gestures/zoom.ts';
import { Button } from '../shared/button.tsx';
import { useCausalConeClassName } from '../shared/cones.ts';
import { type RenderedStep, useDisplayedStep } from '../shared/displayed-step.ts';
import { useElementSize } from '../shared/use-size.ts';
import { useAppState } from '../state/hooks.ts';
import { openMenu } from '../state/open-menu.ts';
import { panelOverridesStore, persistedOpenPanels } from '../state/panels.ts';
import { isAwaitingAnswer } from '../state/quiz.ts';
import { getLastReachedStop } from '../state/scene-stops.ts';
import { runToFirstLogDivergence } from '../state/stepping.ts';
import { appStore, isEmbedded, isPresentationMode } from '../state/store.ts';
import { useHostNamer, useText } from '../state/text.ts';
import type { AppState } from '../state/types.ts';

/** Height of the toolbar below the logs, in px. */
const TOOLBAR_HEIGHT = matchMedia('(pointer: coarse)').matches ? 44 : 24;

/** Shows all logs aligned by index. The layout adapts to the container's size. */
export function LogsView() {
  const [box, size] = useElementSize<HTMLDivElement>();
  const isDebugging = useIsDebugging();
  useSvgPatterns();
  useEffect(() => (box.current === null ? undefined : watchLongPress(box.current)), [box]);
  return (
    <div className="logs-view" ref={box}>
      {size.width > 0 && size.height > 0 && <Logs {...size} isDebugging={isDebugging} />}
    </div>
  );
}

/** Detects which log details a stop's text mentions. Searches the English text, which every scene has. */
const getMentionedDetails = weakMemoize(({ text, question, because }: StopJson) => {
  const allText = [text.en, question?.en, because?.en].join();
  return {
    hasState: /\bappl(y|ie)|commitIndex|state machine/.test(allText),
    hasProgress: /nextIndex|matchIndex/.test(allText),
  };
});

/**
 * Returns whether a scene's narration calls for this detail in the log view: at a stop that mentions it, or throughout
 * if at least a third of the stops do.
 */
function sceneMentions(state: AppState, marks: 'hasState' | 'hasProgress'): boolean {
  const { beats = [] } = state.scenario;
  const mentioning = beats.filter((beat) => getMentionedDetails(beat)[marks]);
  return mentioning.some((beat) => 3 * mentioning.length >= beats.length || beat === getLastReachedStop(state));
}

/**
 * Returns whether the user is exploring the run rather than following a narration: no scene is open, or the Details or
 * Events panel is. Always false in the tutorial and in presentation mode.
 */
function useIsDebugging(): boolean {
  const { chosen, latest } = useStore(panelOverridesStore);
  const persisted = useSyncExternalStore(persistedOpenPanels.subscribe, persistedOpenPanels.get);
  const open = useAppState(isEmbedded) ? latest : [...latest, ...persisted];
  const hasPanel = (['details', 'events'] as const).some((panel) => chosen[panel] ?? open.includes(panel));
  return useAppState(
    (state) => !isPresentationMode(state) && !state.firstVisit && (hasPanel || state.scenario.beats === undefined),
  );
}

function useLogViewOptions(isDebugging: boolean, height: number): LogViewOptions {
  const drawn = useDisplayedStep('picture');
  const scenario = useAppState((state) => state.scenario);
  const playing = useAppState((state) => state.playing);
  const selected = useAppState(({ selection }) => (selection?.kind === 'server' ? selection.id : null));
  // In a short container, the nextIndex and matchIndex markers would crowd out the entries, so show them only once a
  // server is selected.
  const wantsProgress = isDebugging && (selected !== null || height >= listLogRows(drawn.world).length * 42 + 80);
  return {
    ...drawn,
    hasState: useAppState((state) => isDebugging || sceneMentions(state, 'hasState')),
    hasProgress: useAppState(
      (state) => wantsProgress || scenario.raft?.pipelining === true || sceneMentions(state, 'hasProgress'),
    ),
    name: useHostNamer(),
    text: useText(),
    events: useMemo(() => (playing ? [] : drawn.timeline.eventsOf(drawn.step)), [playing, drawn]),
    broken: drawn.timeline.violations.filter(({ step }) => step === drawn.step),
    selected,
    isWhole: scenario.beats !== undefined,
    isAsking: useAppState(isAwaitingAnswer),
  };
}

/**
 * The first visible index if the user has scrolled, else null. Reset when playback starts, to follow the commit line.
 */
function useFirstVisibleIndex() {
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
  const options = useLogViewOptions(isDebugging, height);
  const [from, setFrom] = useFirstVisibleIndex();
  const hasTools = !useAppState(isPresentationMode);
  const isFrame = useAppState(isEmbedded);
  // On a large screen, a scene's logs scale up like the servers. When debugging, the space is used for more entries.
  const zoom = isDebugging || isFrame ? 1 : Math.max(1, Math.min(1.5, width / 500, height / 360));
  const hasRoles = (isDebugging || isFrame) && width >= 640 && height >= options.world.hosts.length * 44 + 60;
  const size = { width: width / zoom, height: (height - (hasTools ? TOOLBAR_HEIGHT : 0)) / zoom };
  const picture = drawLogs({ ...options, from, hasRoles }, size);
  const { grid, rows, lastIndex } = picture;
  const { svg, focus, onKeyDown } = useCellKeys(picture, setFrom);
  const text = options.text.logs;
  const lastFrom = lastIndex - (grid.last - grid.first);
  const slide = (by: number): void => setFrom(Math.max(1, Math.min(lastFrom, (from ?? grid.first) + by)));
  return (
    <>
      <SvgCanvas
        ref={svg}
        className="log-table"
        width={width}
        height={(grid.bottom + grid.notes * CAPTION_LINE_HEIGHT) * zoom}
        viewBox={`0 0 ${size.width} ${grid.bottom + grid.notes * CAPTION_LINE_HEIGHT}`}
        {...ariaRoleProps('group', text.grid)}
        onClick={(event) => onClick(event, grid, slide)}
        onContextMenu={(event) => openMenuAtPointer(event, findSelectionForElement(event.target))}
        onKeyDown={onKeyDown}
        onWheel={({ deltaX, deltaY }) => lastFrom > 1 && slide(Math.sign(deltaX || deltaY))}
      >
        {rows.map((rowData, row) => (
          <RowHeader key={rowData.address} rowData={rowData} grid={grid} row={row} />
        ))}
        <g {...ariaRoleProps('grid', text.grid, { 'aria-colcount': Math.max(lastIndex, grid.last) })}>
          {rows.map((rowData, row) => (
            <Row key={rowData.address} rowData={rowData} row={row} focus={focus} options={options} />
          ))}
        </g>
        <g pointerEvents="none">
          <SvgMarks marks={picture.marks} />
          <OverwrittenEntries picture={picture} timeline={options.timeline} step={options.step} />
        </g>
      </SvgCanvas>
      {hasTools && (
        <div className="log-tools">
          {isDebugging && <Button onClick={() => runToFirstLogDivergence()}>{text.toDifference}</Button>}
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

function Row({
  rowData,
  row,
  focus,
  options,
}: RowProps & { readonly focus: LogCell | undefined; readonly options: LogViewOptions }) {
  const { address, isUp, member, cells } = rowData;
  const { role, currentTerm, log, commitIndex, lastApplied } = member.raft;
  const { logs: text, common } = options.text;
  const labelParts = [
    text.row(options.name(address), isUp ? common.roles[role] : common.down, currentTerm, log.lastIndex),
  ];
  if (!options.isAsking) labelParts.push(text.short(commitIndex, lastApplied));
  return (
    <g {...ariaRoleProps('row', labelParts.join(common.signs.part))}>
      {cells.map(({ x, y, ...cell }, nth) => (
        <g key={cell.index} transform={`translate(${x} ${y})`}>
          <Cell {...cell} row={row} isTabStop={cells[nth] === focus} />
        </g>
      ))}
    </g>
  );
}

interface RowProps {
  readonly rowData: LogsDrawing['rows'][number];
  readonly row: number;
}

/** Handles a click. Clicking a collapsed range scrolls its entries into view. */
function onClick(event: MouseEvent<SVGSVGElement>, grid: LogGrid, slide: (by: number) => void): void {
  const item = findSelectionForElement(event.target);
  if (item !== null) return selectAndOpenMenu(item, event.target as Element);
  appStore.getState().select(null);
  const { left, width } = event.currentTarget.getBoundingClientRect();
  const x = ((event.clientX - left) * event.currentTarget.viewBox.baseVal.width) / width;
  const { first, last } = grid;
  if (first > 1 && x < getLogCellBox(grid, 0, first).x) slide(first - last);
  else if (x > getLogCellBox(grid, 0, last + 1).x && x < grid.right) slide(last - first);
}

function RowHeader(props: RowProps & { readonly grid: LogGrid }) {
  const { address, member, isUp, head } = props.rowData;
  const { common, cluster } = useText();
  const role = isUp ? common.roles[member.raft.role] : common.down;
  const selectableProps = useSelectableProps({
    item: { kind: 'server', id: address },
    label: [useHostNamer()(address), role, cluster.term(member.raft.currentTerm)].join(common.signs.part),
    classes: ['row-label', useCausalConeClassName(address)],
    isTabStop: true,
  });
  const { top, left, rowHeight } = props.grid;
  return (
    <g {...selectableProps} data-server={address}>
      <rect className="log-light" x={1} y={top + props.row * rowHeight} width={left - 3} height={rowHeight} rx={5} />
      <SvgMarks marks={head} />
    </g>
  );
}

/**
 * A log cell. An entry with the same index and term is highlighted in every row. The parent positions the cell, so that
 * it can move without re-rendering.
 */
const Cell = memo(function Cell(
  cell: Omit<LogCell, 'x' | 'y'> & { readonly row: number; readonly isTabStop: boolean },
) {
  const { index, term, command, state, width, height } = cell;
  const text = useText().logs;
  const { isSelected, lights } = useSelectionHighlight({ kind: 'entry', index, term }, 'log-cell', state);
  const label = term === 0 ? text.empty(index) : text.entry(index, term, command, text.states[state]);
  return (
    <g
      {...(term > 0 && { ...lights, 'data-entry': `${index} ${term}` })}
      {...ariaRoleProps('gridcell', label, { 'aria-selected': isSelected })}
      data-cell={`${cell.row} ${index}`}
      tabIndex={cell.isTabStop ? 0 : -1}
    >
      <SvgMarks marks={drawLogCell(cell)} />
      <rect className="log-light" {...expandBox({ x: 0, y: 0, width, height }, 1.5)} rx={5} />
    </g>
  );
});

/** Animates overwritten entries falling out of their cells when the run moves forward. */
function OverwrittenEntries(props: Omit<RenderedStep, 'world'> & { readonly picture: LogsDrawing }) {
  const group = useRef<SVGGElement>(null);
  const last = useRef(props);
  const [fallen, setFallen] = useState<readonly LogCell[]>([]);
  useEffect(() => {
    const before = last.current;
    last.current = props;
    if (props.timeline !== before.timeline || props.step <= before.step || appStore.playhead.reducedMotion()) return;
    const lost = before.picture.rows.flatMap(({ cells }, row) => {
      const log = props.picture.rows[row]?.member.raft.log;
      const live = cells.filter(({ index, state }) => state !== 'removed' && index > (log?.baseIndex ?? index));
      return live.filter(({ index, term }) => log?.termAt(index) !== term);
    });
    if (lost.length > 0) setFallen(lost);
  }, [props]);
  useEffect(() => {
    if (group.current === null || fallen.length === 0) return;
    const fall = { transform: ['none', 'translateY(20px)'], opacity: [1, 0] };
    void animate(group.current, fall, { duration: 0.45, ease: 'easeIn' }).then(() => setFallen([]));
  }, [fallen]);
  if (fallen.length === 0) return null;
  return (
    <g ref={group} className="overwritten" aria-hidden>
      <SvgMarks marks={fallen.map(drawPositionedLogCell)} />
    </g>
  );
}

/** The row and index offsets by which each key moves the focus. */
const MOVES: { readonly [key: string]: readonly [number, number] } = {
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  Home: [0, -Infinity],
  End: [0, Infinity],
};

/**
 * Roving tab index: Tab reaches one cell and the arrow keys the others. A collapsed cell is scrolled into view first.
 */
function useCellKeys({ grid, rows, lastIndex }: LogsDrawing, setFrom: (index: number) => void) {
  const svg = useRef<SVGSVGElement>(null);
  const [focused, setFocused] = useState<{ readonly row: number; readonly index: number } | null>(null);
  useEffect(() => {
    if (focused !== null)
      svg.current?.querySelector<SVGElement>(`[data-cell="${focused.row} ${focused.index}"]`)?.focus();
  }, [focused]);
  const moveTo = (wantedRow: number, wantedIndex: number): void => {
    const row = Math.max(0, Math.min(rows.length - 1, wantedRow));
    const minIndex = (rows[row]?.member.raft.log.baseIndex ?? 0) + 1;
    const index = Math.max(minIndex, Math.min(Math.max(lastIndex, grid.last), wantedIndex));
    setFocused({ row, index });
    if (index < grid.first) setFrom(index);
    if (index > grid.last) setFrom(index - (grid.last - grid.first));
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const target = event.target as SVGElement;
    const item = findSelectionForElement(target);
    const move = event.shiftKey ? undefined : MOVES[event.key];
    const [row, index = 0] = target.dataset['cell']?.split(' ').map(Number) ?? [];
    if (move !== undefined && row !== undefined && !isPresentationMode(appStore.getState()))
      moveTo(row + move[0], index + move[1]);
    else if (item === null) return;
    else if (isContextMenuKey(event)) openMenu(item, getElementCentre(target));
    else if (event.key === 'Enter') selectAndOpenMenu(item, target);
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  const chosen = rows[focused?.row ?? 0]?.cells.find(({ index }) => index === focused?.index);
  return { svg, focus: chosen ?? rows.find(({ cells }) => cells.length > 0)?.cells[0], onKeyDown };
}
