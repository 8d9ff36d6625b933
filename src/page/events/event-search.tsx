import { useEffect, useId, useRef, useState } from 'react';
import type { TraceEvent } from '../../engine/cluster/types.ts';
import { Icon } from '../../picture/marks/icons.tsx';
import { parseCondition, type Query } from '../../run/query/compile.ts';
import { getQueryCompletions } from '../../run/query/complete.ts';
import { SamplingSearch } from '../../run/query/sampling-search.ts';
import { getHitScan, IncrementalScan } from '../../run/query/scan.ts';
import type { QueryScope } from '../../run/query/scope.ts';
import type { QueryProblem } from '../../run/query/syntax.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import type { Messages } from '../../texts/index.ts';
import type { HostNamer } from '../../texts/types.ts';
import { startScheduling } from '../choices/scheduling.ts';
import { copyState, JUMPS } from '../menus/commands.ts';
import { Button } from '../shared/button.tsx';
import { Looking, type Scanning } from '../shared/looking.tsx';
import { contextOf } from '../state/command.ts';
import { appStore, useApp, worldOf } from '../state/hooks.ts';
import { openDialog } from '../state/open-dialog.ts';
import { wantsSearch } from '../state/panels.ts';
import { useNames, useText } from '../state/text.ts';
import type { FoundEvent, ListChoice } from './event-list.ts';

const KINDS = [
  'all',
  'roleChanged',
  'committed',
  'clientAnswered',
  'action',
  'lost',
  'logChanged',
  'violation',
] as const;
const MOST_WORDS = 12;

interface Props {
  readonly choice: ListChoice;
  readonly hosts: readonly number[];
  readonly onChange: (choice: ListChoice) => void;
}

/** Which events are listed: of a kind, of a host, with heartbeats one by one or in one line. */
function EventFilters({ choice, hosts, onChange }: Props) {
  const { events } = useText();
  const name = useNames();
  return (
    <>
      <select
        aria-label={events.host}
        value={choice.host ?? ''}
        onChange={({ target }) => onChange({ ...choice, host: target.value === '' ? null : Number(target.value) })}
      >
        <option value="">{events.anyHost}</option>
        {hosts.map((host) => (
          <option key={host} value={host}>
            {name(host)}
          </option>
        ))}
      </select>
      <select
        aria-label={events.kind}
        value={choice.kind}
        onChange={({ target }) => onChange({ ...choice, kind: KINDS.find((kind) => kind === target.value) ?? 'all' })}
      >
        {KINDS.map((kind) => (
          <option key={kind} value={kind}>
            {events.kinds[kind]}
          </option>
        ))}
      </select>
      <label>
        <input type="checkbox" checked={choice.folds} onChange={() => onChange({ ...choice, folds: !choice.folds })} />
        {events.fold}
      </label>
    </>
  );
}

/** Ways through the run, event by event or to the next of a kind, and the other tools of a debugger. */
export function EventTools(filters: Props) {
  const [areAllShown, setAllShown] = useState(false);
  const { events, menus, transport } = useText();
  const [mark, setMark] = useState<(typeof JUMPS)[number] | null>(null);
  const isLesson = useApp((state) => state.scenario.lesson !== undefined);
  const { jump, stepBack, stepForward } = appStore.getState();
  const what = mark === null ? events.anyEvent : transport.kinds[mark];
  const copy = (): void => void copyState(contextOf(worldOf(appStore.getState()), appStore.getState()));
  return (
    <>
      <span className="events-steps">
        <Button aria-label={transport.jumpPrevious(what)} onClick={mark === null ? stepBack : () => jump([mark], -1)}>
          <Icon name="back" size={16} />
        </Button>
        <Button aria-label={transport.jumpNext(what)} onClick={mark === null ? stepForward : () => jump([mark], 1)}>
          <Icon name="forward" size={16} />
        </Button>
        <select
          aria-label={transport.jumpTo}
          value={mark ?? ''}
          onChange={({ target }) => setMark(JUMPS.find((kind) => kind === target.value) ?? null)}
        >
          <option value="">{events.by(events.anyEvent)}</option>
          {JUMPS.map((kind) => (
            <option key={kind} value={kind}>
              {events.by(transport.kinds[kind])}
            </option>
          ))}
        </select>
      </span>
      <Button className="events-more" aria-expanded={areAllShown} onClick={() => setAllShown(!areAllShown)}>
        {events.tools}
      </Button>
      <div className="events-rare">
        <EventFilters {...filters} />
        <Button onClick={() => openDialog({ kind: 'breakpoints' })}>{menus.breakpoints}</Button>
        {!isLesson && <Button onClick={() => openDialog({ kind: 'watches' })}>{menus.watches}</Button>}
        <Button onClick={startScheduling}>{menus.choose}</Button>
        <Button onClick={copy}>{events.copyState}</Button>
      </div>
    </>
  );
}

interface SearchProps {
  readonly written: string;
  readonly onWrite: (written: string) => void;
  readonly problem: QueryProblem | null;
  readonly servers: number;
  /** How many were found; null while nothing is looked for. */
  readonly count: number | null;
  readonly scanning: Scanning;
  /** To the first that was found. */
  readonly onEnter: () => void;
}

/** Words or a condition to look for in all events of the run. */
export function EventSearchField({ written, onWrite, problem, servers, count, scanning, onEnter }: SearchProps) {
  const text = useText();
  const { events } = text;
  const input = useRef<HTMLInputElement>(null);
  const [caret, setCaret] = useState(0);
  const id = useId();
  useFocusWhenWanted(input);
  const { from, words } = getQueryCompletions(written, caret, servers);
  const before = written.slice(0, from);
  const goesOn = before === '' && written === '' ? [] : words.slice(0, MOST_WORDS);
  return (
    <>
      <input
        ref={input}
        type="search"
        className="text-input"
        list={`${id}-words`}
        aria-label={events.search}
        aria-invalid={problem !== null}
        aria-describedby={`${id}-said`}
        placeholder={events.searchExample}
        autoComplete="off"
        spellCheck={false}
        value={written}
        onChange={({ target }) => {
          onWrite(target.value);
          setCaret(target.selectionStart ?? target.value.length);
        }}
        onKeyDown={(event) => {
          if (event.key === 'Enter') onEnter();
          if (event.key === 'Escape' && written !== '') onWrite('');
        }}
      />
      <datalist id={`${id}-words`}>
        {goesOn.map((word) => (
          <option key={word} value={before + word} />
        ))}
      </datalist>
      <p id={`${id}-said`} role="status" className="query-problem">
        {problem !== null && (
          <>
            <mark>{written.slice(problem.at, problem.at + Math.max(1, problem.length)) || '…'}</mark>{' '}
            {text.queryProblem(problem)}
          </>
        )}
        {problem === null && count !== null && events.found(count)}
      </p>
      {count !== null && <Looking scanning={scanning} />}
    </>
  );
}

function useFocusWhenWanted(input: { readonly current: HTMLInputElement | null }): void {
  useEffect(() => {
    const focus = (): void => {
      if (!wantsSearch.getState()) return;
      wantsSearch.setState(false, true);
      input.current?.focus();
      input.current?.select();
    };
    focus();
    return wantsSearch.subscribe(focus);
  }, [input]);
}

/** What is looked for in a run, and what has been found so far. */
interface EventSearch {
  readonly scan: IncrementalScan;
  readonly found: () => readonly FoundEvent[];
  readonly glance: SamplingSearch;
  /** What the glance has found where the scan has not been yet. */
  readonly ahead: () => readonly FoundEvent[];
}

/** What a text without a sign of these kinds means is looked for in the words of events. */
const SIGNS = /==|!=|<|>|&&|\|\||^\s*!|\b(?:leader|any|all|broken)\(/;

/**
 * A search as it is written: a condition in the language of questions, or words that the sentence of an event has. Of a
 * condition that is wrong, what is wrong with it.
 */
export function searchOf(
  written: string,
  timeline: Timeline,
  text: Messages,
  name: HostNamer,
): { readonly search: EventSearch | null; readonly problem: QueryProblem | null } {
  const words = written.toLowerCase().split(/\s+/).filter(Boolean);
  if (words.length === 0) return { search: null, problem: null };
  if (!SIGNS.test(written) && written.trim() !== 'logsDiffer') {
    const scan = new WordScan(timeline, words, (event) => textOf(event, text, name));
    const glance = new SamplingSearch(timeline, EVERY_EVENT, (step) => {
      let hits: FoundEvent[] = [];
      timeline.visitEvents(step, step, (_, events) => (hits = scan.hitsIn(events.slice(0, EVENTS_AT_ONCE))));
      return hits;
    });
    return { search: searchBy(scan, glance), problem: null };
  }
  const parsed = parseCondition(written, timeline.spec.servers);
  if ('problem' in parsed) return { search: null, problem: parsed.problem };
  return {
    search: searchBy(getHitScan(timeline, parsed.query), new SamplingSearch(timeline, parsed.query)),
    problem: null,
  };
}

function searchBy(
  scan: IncrementalScan & { readonly hits: readonly FoundEvent[] },
  glance: SamplingSearch,
): EventSearch {
  const listed = (hits: readonly FoundEvent[]) => (scan.query.usesEvents ? hits : hits.map(stepAlone));
  const ahead = () => listed(glance.hits.filter(({ step }) => step > scan.step));
  return { scan, glance, found: () => listed(scan.hits), ahead };
}

/** A condition about the state is met by a step, not by one of its events. */
function stepAlone({ step }: FoundEvent): FoundEvent {
  return { step, i: -1 };
}

function textOf(event: TraceEvent, text: Messages, name: HostNamer): string {
  const { title, sentence } = text.describe(event, name);
  return `#${event.step} ${event.fact.type} ${title} ${sentence}`.toLowerCase();
}

const EVERY_EVENT: Query = {
  source: '',
  kind: 'flag',
  claim: null,
  usesEvents: true,
  usesEveryStep: true,
  narrowed: { server: null, kinds: null },
  read: () => true,
};

/** To put so many events into words takes a few milliseconds. One step can have ten thousand. */
const EVENTS_AT_ONCE = 1000;

/** Finds the events that have all of some words. */
class WordScan extends IncrementalScan {
  readonly hits: FoundEvent[] = [];
  private readonly words: readonly string[];
  private readonly textOf: (event: TraceEvent) => string;
  /** The events after step `readTo` that have been played, and the hits among those that have been read. */
  private readonly unread: TraceEvent[] = [];
  private readonly found: FoundEvent[] = [];
  private readTo = -1;

  constructor(timeline: Timeline, words: readonly string[], textOf: (event: TraceEvent) => string) {
    super(timeline, EVERY_EVENT);
    this.words = words;
    this.textOf = textOf;
  }

  override get step(): number {
    return this.readTo;
  }

  override scanTo(step: number, most?: number): boolean {
    if (this.unread.length === 0) super.scanTo(step, most);
    this.found.push(...this.hitsIn(this.unread.splice(0, EVENTS_AT_ONCE)));
    if (this.unread.length > 0) return false;
    for (const hit of this.found.splice(0)) this.hits.push(hit);
    this.readTo = super.step;
    return this.readTo >= step;
  }

  protected visit(_: QueryScope, events: readonly TraceEvent[]): undefined {
    for (const event of events) this.unread.push(event);
  }

  hitsIn(events: readonly TraceEvent[]): FoundEvent[] {
    return events.flatMap((event) => {
      const said = this.textOf(event);
      return this.words.every((word) => said.includes(word)) ? { step: event.step, i: event.i } : [];
    });
  }
}
