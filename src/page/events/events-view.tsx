import '../windows/controls.css';
import './events.css';
import { memo, type RefObject, useCallback, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { formatMs } from '../../base/time.ts';
import type { TraceEvent } from '../../engine/cluster/types.ts';
import { openMenuAtPointer } from '../../picture/gestures/pointing.ts';
import { getCausalSide } from '../../run/timeline/cones.ts';
import type { StepMarkName } from '../../run/timeline/step-index.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import { sentenceOf } from '../headline/said.ts';
import { Button } from '../shared/button.tsx';
import { useSelectedCones } from '../shared/cones.ts';
import { useScans } from '../shared/looking.tsx';
import { usePacedStep } from '../shared/paced.ts';
import { useInSlices } from '../shared/slices.ts';
import { useSize } from '../shared/use-size.ts';
import { appStore } from '../state/hooks.ts';
import { useNames, useText } from '../state/text.ts';
import { EventList, type Line, type ListChoice, marksOf, type OpenedList, toldBy, withOpen } from './event-list.ts';
import { EventSearchField, EventTools, searchOf } from './event-search.tsx';

/** In CSS pixels, as in events.css: a finger needs more room. */
const ROW_HEIGHT = matchMedia('(pointer: coarse)').matches ? 44 : 28;
const AT_FIRST: ListChoice = { kind: 'all', host: null, folds: true };

/** What has happened, step by step in sentences, around the cursor. A click or Enter goes there. */
export default function EventsView() {
  const { timeline, step } = usePacedStep();
  const [choice, setChoice] = useState<ListChoice>(AT_FIRST);
  const [written, setWritten] = useState('');
  const [measure, size] = useSize<HTMLDivElement>();
  // As of the paced step: a list that follows every single step of a fast run cannot be read anyway.
  const { listed, search, problem, scanning, toggle, isOpen } = useLines(timeline, choice, written);
  const current = Math.max(0, listed.placeOf(step));
  const [top, onScroll] = useScrollToCursor(
    measure,
    current,
    size.height,
    listed.count,
    `${step} ${JSON.stringify(choice)} ${written}`,
  );
  const first = Math.max(0, Math.floor(top / ROW_HEIGHT));
  const lines: Line[] = [];
  const visible = Math.max(1, Math.ceil(size.height / ROW_HEIGHT) + 1);
  for (let place = first; place < Math.min(listed.count, first + visible); place++) lines.push(listed.at(place));
  const events = eventsOf(timeline, lines);
  const side = useSides(timeline);
  const latest = useRef(listed);
  useLayoutEffect(() => {
    latest.current = listed;
  });
  const move = useCallback((direction: 1 | -1) => moveFrom(latest.current, direction), []);
  return (
    <div className="events">
      <div className="text-buttons">
        <EventSearchField
          written={written}
          onWrite={setWritten}
          problem={problem}
          servers={timeline.spec.servers}
          count={search === null ? null : listed.count}
          scanning={scanning}
          onEnter={() => goTo(listed, 0)}
        />
        <EventTools choice={choice} hosts={hostsOf(timeline, step)} onChange={setChoice} />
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

const glanceOn = (glance: { readonly advance: () => void }): void => glance.advance();

/** The lines of the list, and what has been opened in it. */
function useLines(timeline: Timeline, choice: ListChoice, written: string) {
  const text = useText();
  const name = useNames();
  const [open, setOpen] = useState<ReadonlySet<number>>(new Set());
  const { search, problem } = useMemo(() => searchOf(written, timeline, text, name), [written, timeline, text, name]);
  const scanning = useScans(search === null ? [] : [search.scan], timeline.steps);
  useInSlices(search?.glance ?? null, glanceOn, scanning.progress === 1 || scanning.isStopped);
  const list = useMemo(() => {
    // What is looked for is listed event by event, even where heartbeats would be folded.
    const chosen = search === null ? choice : { ...choice, folds: false };
    return new EventList(timeline, chosen);
  }, [timeline, choice, search]);
  if (search === null) list.growTo(timeline.steps);
  else list.growBy(search.found(), search.ahead());
  const inner = new Map([...open].map((step) => [step, innerOf(timeline, list, step)] as const));
  const toggle = useCallback((step: number) => {
    setOpen((known) => {
      const next = new Set(known);
      if (!next.delete(step)) next.add(step);
      return next;
    });
  }, []);
  const listed = { ...withOpen(list, inner), stepsIn: (line: Line) => list.stepsOf(line).length };
  const isOpen = (line: Line): boolean => !line.isInner && line.i < 0 && open.has(line.from);
  return { listed, search, problem, scanning, toggle, isOpen };
}

/** What an open line holds: the steps that it stands for, or the events of its step. */
function innerOf(timeline: Timeline, list: EventList, step: number): readonly Line[] {
  const line = list.at(Math.max(0, list.placeOf(step)));
  if (line.from !== step || step > timeline.steps) return [];
  if (line.to > line.from) return list.stepsOf(line).map((from) => ({ from, to: from, i: -1, isInner: true }));
  if (line.i >= 0) return [];
  return timeline.eventsOf(step).map(({ i }) => ({ from: step, to: step, i, isInner: true }));
}

function eventsOf(timeline: Timeline, lines: readonly Line[]): readonly (TraceEvent | null)[] {
  const told = [...new Set(lines.filter(({ i, from, to }) => i < 0 && from === to).map(({ from }) => from))];
  const events = new Map(toldBy(timeline, told).map((event, place) => [told[place], event] as const));
  return lines.map(({ from, i }) => (i < 0 ? events.get(from) : timeline.eventsOf(from)[i]) ?? null);
}

function hostsOf(timeline: Timeline, step: number): readonly number[] {
  return timeline.worldAt(step).hosts.map(({ address }) => address);
}

function goTo(listed: OpenedList, place: number): void {
  if (place < 0 || place >= listed.count) return;
  const { seekStep, select } = appStore.getState();
  const { from, i } = listed.at(place);
  seekStep(from);
  select(i < 0 ? null : { kind: 'event', step: from, i });
}

/** To the next or previous line of another step. */
function moveFrom(listed: OpenedList, direction: 1 | -1): void {
  const { step } = appStore.getState().cursor;
  let place = listed.placeOf(step);
  const { from } = listed.at(Math.max(0, place));
  // Before the cursor there may be no line of its own step.
  if (place >= 0 && direction === -1 && from < step && listed.at(place).to < step) return goTo(listed, place);
  while (place + direction >= 0 && place + direction < listed.count) {
    place += direction;
    if (listed.at(place).from !== from) return goTo(listed, place);
  }
}

/** While an event is selected: whether a step is in its past, in its future, or apart from it. */
function useSides(timeline: Timeline): (step: number) => EventRowProps['side'] {
  const cones = useSelectedCones();
  if (cones === null) return () => null;
  return (step) => (step === cones.step ? null : (getCausalSide(cones, timeline.index, step) ?? 'apart'));
}

/**
 * Keeps the cursor's row in sight, unless the person has scrolled away, or opened something, while nothing moved:
 * `sought` is another text when it did. The place to scroll to is
 * known before the rows are drawn, so that they are drawn once.
 */
function useScrollToCursor(
  element: RefObject<HTMLElement | null>,
  place: number,
  height: number,
  count: number,
  sought: string,
): readonly [number, (top: number) => void] {
  const [sight, setSight] = useState({ top: 0, sought: '', height: 0 });
  // Reading it from the list would lay the whole page out, several times a second while playing.
  const scrolled = useRef(0);
  let { top } = sight;
  if (height > 0 && (sight.sought !== sought || sight.height !== height)) {
    const rowTop = place * ROW_HEIGHT;
    const isInSight = rowTop >= top && rowTop + ROW_HEIGHT <= top + height;
    const last = Math.max(0, count * ROW_HEIGHT - height);
    if (!isInSight) top = Math.round(Math.min(last, Math.max(0, rowTop - height * 0.7)));
    setSight({ top, sought, height });
  }
  useLayoutEffect(() => {
    if (scrolled.current === top) return;
    scrolled.current = top;
    element.current?.scrollTo({ top });
  }, [element, top]);
  const onScroll = (next: number): void => {
    // The list itself went there.
    if (scrolled.current === next) return;
    scrolled.current = next;
    setSight((known) => (known.top === next ? known : { ...known, top: next }));
  };
  return [top, onScroll];
}

interface EventRowProps {
  readonly timeline: Timeline;
  readonly step: number;
  /** The last step of a line that stands for several, else the same. */
  readonly to: number;
  /** Which event it shows; -1: what the step is told by. */
  readonly i: number;
  readonly event: TraceEvent | null;
  readonly top: number;
  readonly isInner: boolean;
  /** The line above is about the same step. */
  readonly isSameStep: boolean;
  readonly isCurrent: boolean;
  /** How it stands to the selected event: apart, where neither can have led to the other. Null where none is selected. */
  readonly side: 'past' | 'future' | 'apart' | null;
  /** How many steps it stands for. */
  readonly count: number;
  readonly isOpen: boolean;
  readonly onToggle: (step: number) => void;
  readonly onMove: (direction: 1 | -1) => void;
}

/** What a step did never changes, so a row is made once for as long as it stands where it stands. */
const EventRow = memo(function EventRow(props: EventRowProps) {
  const { timeline, step, to, i, event, top, side, isInner, isSameStep, isCurrent, isOpen, onToggle, onMove } = props;
  const text = useText();
  const name = useNames();
  if (step > timeline.steps) return null;
  const isFold = to > step;
  const sentence = (): string => {
    if (isFold) return text.events.heartbeats(props.count, to);
    return i >= 0 && event !== null
      ? text.describe(event, name).sentence
      : sentenceOf({ timeline, step }, text, name, event);
  };
  const thing = event && ({ kind: 'event', step, i: event.i } as const);
  const go = (): void => {
    appStore.getState().seekStep(step);
    // Whoever asks for the current one again wants to see what it has to do with others.
    appStore.getState().select(i >= 0 || isCurrent ? thing : null);
  };
  return (
    <li style={{ top }} className={isInner ? 'event-inner' : undefined}>
      <Button
        className={['event-row', side && `event-${side}`, isSameStep && 'event-repeated'].filter(Boolean).join(' ')}
        aria-current={isCurrent && !isSameStep ? 'step' : undefined}
        aria-expanded={isFold ? isOpen : undefined}
        onKeyDown={(pressed) => {
          if (pressed.key !== 'ArrowDown' && pressed.key !== 'ArrowUp') return;
          pressed.preventDefault();
          onMove(pressed.key === 'ArrowDown' ? 1 : -1);
        }}
        onClick={isFold ? () => onToggle(step) : go}
        onContextMenu={(click) => openMenuAtPointer(click, thing)}
      >
        <b className="event-step">#{step}</b> <i className="event-time">{formatMs(timeline.index.atUs(step))}</i>{' '}
        <span className={weightOf(timeline.index.marks(step))}>{sentence()}</span>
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

const WEIGHTY: readonly StepMarkName[] = [
  'roleChanged',
  'committed',
  'clientAnswered',
  'action',
  'violation',
  'upOrDown',
];
const WEIGHTY_MARKS = marksOf(WEIGHTY);

function weightOf(marks: number): string {
  if ((marks & marksOf(['violation'])) !== 0) return 'event-sentence event-broken';
  return (marks & WEIGHTY_MARKS) !== 0 ? 'event-sentence event-weighty' : 'event-sentence';
}
