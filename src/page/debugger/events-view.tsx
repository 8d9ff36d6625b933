import type { Messages } from '../../texts/index.ts';
import type { HostNamer } from '../../texts/types.ts';
import { useWork } from '../controls/use-work.ts';
import '../controls/controls.css';
import './events.css';
import { memo, type RefObject, useCallback, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { US_PER_MS } from '../../base/time.ts';
import type { TraceEvent } from '../../engine/cluster/types.ts';
import { getCausalSide } from '../../run/timeline/cones.ts';
import type { StepMarkName } from '../../run/timeline/step-index.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import { Button } from '../controls/button.tsx';
import { useSelectedCausalCones } from '../controls/cones.ts';
import { useDisplayedStep } from '../controls/displayed-step.ts';
import { openMenuAtPointer } from '../controls/pointing.ts';
import { useScans } from '../controls/scan-progress.tsx';
import { useElementSize } from '../controls/use-size.ts';
import { describeStep } from '../headline/headline-content.ts';
import { getQueryServers } from '../store/query-servers.ts';
import { appStore } from '../store/store.ts';
import { useHostNamer, useText } from '../store/text.ts';
import {
  EventList,
  type EventListFilter,
  type EventListRow,
  type ExpandedEventList,
  getPrincipalEvents,
  toMarkBitmask,
  withExpandedRows,
} from './event-list.ts';
import { EventListToolbar, EventSearchField, parseEventSearch } from './event-search.tsx';

/** Row height in CSS pixels; must match events.css. Rows are taller on touch screens. */
const ROW_HEIGHT = matchMedia('(pointer: coarse)').matches ? 44 : 28;
const DEFAULT_FILTER: EventListFilter = { kind: 'all', host: null, folds: true };

/** Virtualized list of the run's events that follows the cursor. A click or Enter seeks to an event. */
export default function EventsView() {
  const { timeline, step } = useDisplayedStep();
  const name = useHostNamer();
  const [filter, setFilter] = useState<EventListFilter>(DEFAULT_FILTER);
  const [searchInput, setSearchInput] = useState('');
  const [measure, size] = useElementSize<HTMLDivElement>();
  // Follows the throttled step: a list that tracked every step of a fast run would be unreadable.
  const { listed, search, problem, scanning, toggle, isOpen } = useRows(timeline, filter, searchInput);
  const current = Math.max(0, listed.findRowIndex(step));
  const [top, onScroll] = useScrollToCursor(
    measure,
    current,
    size.height,
    listed.count,
    `${step} ${JSON.stringify(filter)} ${searchInput}`,
  );
  const first = Math.max(0, Math.floor(top / ROW_HEIGHT));
  const lines: EventListRow[] = [];
  const visible = Math.max(1, Math.ceil(size.height / ROW_HEIGHT) + 1);
  for (let rowIndex = first; rowIndex < Math.min(listed.count, first + visible); rowIndex++)
    lines.push(listed.at(rowIndex));
  const events = getRowEvents(timeline, lines);
  const side = useCausalRelation(timeline);
  const latest = useRef(listed);
  useLayoutEffect(() => {
    latest.current = listed;
  });
  const move = useCallback((direction: 1 | -1) => seekToAdjacentRow(latest.current, direction), []);
  return (
    <div className="events">
      <div className="text-buttons">
        <EventSearchField
          value={searchInput}
          onChange={setSearchInput}
          problem={problem}
          servers={getQueryServers(timeline, name)}
          count={search === null ? null : listed.count}
          scanning={scanning}
          onEnter={() => seekToRow(listed, 0)}
        />
        <EventListToolbar choice={filter} hosts={listHosts(timeline, step)} onChange={setFilter} />
      </div>
      <div ref={measure} className="events-scroll" onScroll={(event) => onScroll(event.currentTarget.scrollTop)}>
        <ul className="events-list row-buttons" style={{ height: listed.count * ROW_HEIGHT }}>
          {lines.map((line, offset) => (
            <EventRow
              key={`${line.from}.${line.i}.${line.isInner}`}
              timeline={timeline}
              step={line.from}
              to={line.to}
              i={line.i}
              event={events[offset] ?? null}
              top={(first + offset) * ROW_HEIGHT}
              isInner={line.isInner}
              isSameStep={line.i >= 0 && first + offset > 0 && listed.at(first + offset - 1).from === line.from}
              isCurrent={first + offset === current && line.from <= step && line.to >= step}
              isLater={line.from > step}
              side={side(line.from)}
              count={line.to > line.from ? listed.stepsIn(line) : 1}
              isOpen={isOpen(line)}
              onToggle={toggle}
              onMove={move}
            />
          ))}
        </ul>
      </div>
    </div>
  );
}

/** Builds the rows of the list and tracks which are expanded. */
function useRows(timeline: Timeline, filter: EventListFilter, searchInput: string) {
  const text = useText();
  const name = useHostNamer();
  const [open, setOpen] = useState<ReadonlySet<number>>(new Set());
  const { search, problem } = useMemo(
    () => parseEventSearch(searchInput, timeline, text, name),
    [searchInput, timeline, text, name],
  );
  const scanning = useScans(search === null ? [] : [search.scan], timeline.steps);
  const sample = useMemo(() => (search === null ? null : () => search.glance.search()), [search]);
  useWork(sample, { isPaused: scanning.progress === 1 || scanning.isStopped, renderSliceMs: 0 });
  const list = useMemo(() => {
    // Search results are listed individually, even if heartbeats are normally collapsed.
    const chosen = search === null ? filter : { ...filter, folds: false };
    return new EventList(timeline, chosen);
  }, [timeline, filter, search]);
  if (search === null) list.growTo(timeline.steps);
  else list.appendHits(search.found(), search.ahead());
  const inner = new Map([...open].map((step) => [step, listChildRows(timeline, list, step)] as const));
  const toggle = useCallback((step: number) => {
    setOpen((known) => {
      const next = new Set(known);
      if (!next.delete(step)) next.add(step);
      return next;
    });
  }, []);
  const listed = { ...withExpandedRows(list, inner), stepsIn: (line: EventListRow) => list.listSteps(line).length };
  const isOpen = (line: EventListRow): boolean => !line.isInner && line.i < 0 && open.has(line.from);
  return { listed, search, problem, scanning, toggle, isOpen };
}

/** Returns the children of an expanded row: its collapsed steps, or the events of its single step. */
function listChildRows(timeline: Timeline, list: EventList, step: number): readonly EventListRow[] {
  const line = list.at(Math.max(0, list.findRowIndex(step)));
  if (line.from !== step || step > timeline.steps) return [];
  if (line.to > line.from) return list.listSteps(line).map((from) => ({ from, to: from, i: -1, isInner: true }));
  if (line.i >= 0) return [];
  return timeline.eventsOf(step).map(({ i }) => ({ from: step, to: step, i, isInner: true }));
}

function getRowEvents(timeline: Timeline, lines: readonly EventListRow[]): readonly (TraceEvent | null)[] {
  const principalSteps = [...new Set(lines.filter(({ i, from, to }) => i < 0 && from === to).map(({ from }) => from))];
  const events = new Map(
    getPrincipalEvents(timeline, principalSteps).map((event, rowIndex) => [principalSteps[rowIndex], event] as const),
  );
  return lines.map(({ from, i }) => (i < 0 ? events.get(from) : timeline.eventsOf(from)[i]) ?? null);
}

function listHosts(timeline: Timeline, step: number): readonly number[] {
  return timeline.worldAt(step).hosts.map(({ address }) => address);
}

function seekToRow(listed: ExpandedEventList, rowIndex: number): void {
  if (rowIndex < 0 || rowIndex >= listed.count) return;
  const { seekStep, select } = appStore.getState();
  const { from, i } = listed.at(rowIndex);
  seekStep(from);
  select(i < 0 ? null : { kind: 'event', step: from, i });
}

/** Seeks to the next or previous row that belongs to a different step. */
function seekToAdjacentRow(listed: ExpandedEventList, direction: 1 | -1): void {
  const { step } = appStore.getState().cursor;
  let rowIndex = listed.findRowIndex(step);
  const { from } = listed.at(Math.max(0, rowIndex));
  // The cursor's step may have no row. In that case, moving back goes to the nearest earlier row.
  if (rowIndex >= 0 && direction === -1 && from < step && listed.at(rowIndex).to < step)
    return seekToRow(listed, rowIndex);
  while (rowIndex + direction >= 0 && rowIndex + direction < listed.count) {
    rowIndex += direction;
    if (listed.at(rowIndex).from !== from) return seekToRow(listed, rowIndex);
  }
}

/**
 * Returns a function that classifies a step as in the selected event's causal past or future, or concurrent with it.
 */
function useCausalRelation(timeline: Timeline): (step: number) => EventRowProps['side'] {
  const cones = useSelectedCausalCones();
  if (cones === null) return () => null;
  return (step) => (step === cones.step ? null : (getCausalSide(cones, timeline.index, step) ?? 'apart'));
}

/**
 * Scrolls the cursor's row into view when `scrollKey` or the height changes, and otherwise keeps the user's scroll
 * position. The position is computed during render, so the rows are rendered only once.
 */
function useScrollToCursor(
  element: RefObject<HTMLElement | null>,
  rowIndex: number,
  height: number,
  count: number,
  scrollKey: string,
): readonly [number, (top: number) => void] {
  const [viewport, setViewport] = useState({ top: 0, sought: '', height: 0 });
  // Tracked in a ref because reading scrollTop would force a layout several times per second during playback.
  const scrolled = useRef(0);
  let { top } = viewport;
  if (height > 0 && (viewport.sought !== scrollKey || viewport.height !== height)) {
    const rowTop = rowIndex * ROW_HEIGHT;
    const isVisible = rowTop >= top && rowTop + ROW_HEIGHT <= top + height;
    const last = Math.max(0, count * ROW_HEIGHT - height);
    if (!isVisible) top = Math.round(Math.min(last, Math.max(0, rowTop - height * 0.7)));
    setViewport({ top, sought: scrollKey, height });
  }
  useLayoutEffect(() => {
    if (scrolled.current === top) return;
    scrolled.current = top;
    element.current?.scrollTo({ top });
  }, [element, top]);
  const onScroll = (next: number): void => {
    // Ignore the scroll event caused by our own scrollTo.
    if (scrolled.current === next) return;
    scrolled.current = next;
    setViewport((known) => (known.top === next ? known : { ...known, top: next }));
  };
  return [top, onScroll];
}

interface EventRowProps {
  readonly timeline: Timeline;
  readonly step: number;
  /** Last step of a collapsed row. Equals `step` for other rows. */
  readonly to: number;
  /** Index of the event within its step, or -1 for the step's principal event. */
  readonly i: number;
  readonly event: TraceEvent | null;
  readonly top: number;
  readonly isInner: boolean;
  /** True if the previous row belongs to the same step. */
  readonly isSameStep: boolean;
  readonly isCurrent: boolean;
  readonly isLater: boolean;
  /** Causal relation to the selected event; 'apart' means concurrent. Null if no event is selected. */
  readonly side: 'past' | 'future' | 'apart' | null;
  /** Number of steps that the row represents. */
  readonly count: number;
  readonly isOpen: boolean;
  readonly onToggle: (step: number) => void;
  readonly onMove: (direction: 1 | -1) => void;
}

/** Returns a row's short label, and its full sentence for the tooltip. */
function describeRow({ timeline, step, to, i, event, count }: EventRowProps, text: Messages, name: HostNamer) {
  const both = (sentence: string) => ({ label: sentence, sentence });
  if (to > step) return both(text.events.heartbeats(count, to));
  // Search results and the events within a step keep their sentences, because a search matches those.
  if (i >= 0 && event !== null) return both(text.describe(event, name).sentence);
  const sentence = describeStep({ timeline, step }, text, name, event);
  return step === 0 || event === null ? both(sentence) : { label: text.describe(event, name).title, sentence };
}

/** Memoized: a step's events never change, so a row re-renders only when its props do. */
const EventRow = memo(function EventRow(props: EventRowProps) {
  const { timeline, step, to, i, event, top, isInner, isSameStep, isCurrent, isOpen, onToggle, onMove } = props;
  const text = useText();
  const name = useHostNamer();
  if (step > timeline.steps) return null;
  const isFold = to > step;
  const { label, sentence } = describeRow(props, text, name);
  const target = event && ({ kind: 'event', step, i: event.i } as const);
  const go = (): void => {
    appStore.getState().seekStep(step);
    // Clicking the current row selects its event, which reveals its causal relation to the others.
    appStore.getState().select(i >= 0 || isCurrent ? target : null);
  };
  return (
    <li style={{ top }} className={isInner ? 'event-inner' : undefined}>
      <Button
        className={getRowClass(props)}
        aria-current={isCurrent && !isSameStep ? 'step' : undefined}
        aria-expanded={isFold ? isOpen : undefined}
        onKeyDown={(pressed) => {
          if (pressed.key !== 'ArrowDown' && pressed.key !== 'ArrowUp') return;
          pressed.preventDefault();
          onMove(pressed.key === 'ArrowDown' ? 1 : -1);
        }}
        onClick={isFold ? () => onToggle(step) : go}
        onContextMenu={(click) => openMenuAtPointer(click, target)}
      >
        <b className="event-step">#{step}</b>{' '}
        <i className="event-time">{Math.floor(timeline.index.atUs(step) / US_PER_MS)}</i>{' '}
        <span className={getSentenceClass(timeline.index.marks(step))} title={sentence}>
          {label}
        </span>
      </Button>
      {!isFold && !isInner && i < 0 && (isCurrent || isOpen) && (
        <Button
          className="event-open"
          aria-expanded={isOpen}
          aria-label={text.events.eventsOf(step)}
          onClick={() => onToggle(step)}
        >
          {isOpen ? '−' : '+'}
        </Button>
      )}
    </li>
  );
});

function getRowClass({ side, isSameStep, isLater }: EventRowProps): string {
  return ['event-row', side && `event-${side}`, isSameStep && 'event-repeated', isLater && 'event-later']
    .filter(Boolean)
    .join(' ');
}

const IMPORTANT_MARKS: readonly StepMarkName[] = [
  'roleChanged',
  'committed',
  'clientAnswered',
  'action',
  'violation',
  'upOrDown',
];
const IMPORTANT_MASK = toMarkBitmask(IMPORTANT_MARKS);

function getSentenceClass(marks: number): string {
  if ((marks & toMarkBitmask(['violation'])) !== 0) return 'event-sentence event-broken';
  return (marks & IMPORTANT_MASK) !== 0 ? 'event-sentence event-weighty' : 'event-sentence';
}
