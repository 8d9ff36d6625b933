import { useEffect, useId, useRef, useState } from 'react';
import type { TraceEvent } from '../../engine/cluster/types.ts';
import { Icon } from '../../picture/marks/icons.tsx';
import { parseCondition, type Query } from '../../run/query/compile.ts';
import { getQueryCompletions } from '../../run/query/complete.ts';
import { SamplingSearch } from '../../run/query/sampling-search.ts';
import { getHitScan, IncrementalScan } from '../../run/query/scan.ts';
import type { QueryScope } from '../../run/query/scope.ts';
import type { QueryServers } from '../../run/query/server-names.ts';
import type { QueryProblem } from '../../run/query/syntax.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import type { Messages } from '../../texts/index.ts';
import type { HostNamer } from '../../texts/types.ts';
import { copyStateToClipboard, JUMP_EVENT_KINDS } from '../commands/page-commands.ts';
import { Button } from '../controls/button.tsx';
import { type ScanProgress, ScanProgressBar } from '../controls/scan-progress.tsx';
import { startManualScheduling } from '../layout/panes.ts';
import { createCommandContext } from '../store/command.ts';
import { getWorldAtCursor, useAppState } from '../store/hooks.ts';
import { getQueryServers } from '../store/query-servers.ts';
import { appStore } from '../store/store.ts';
import { useHostNamer, useText } from '../store/text.ts';
import type { EventListFilter, EventSearchHit } from './event-list.ts';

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
const MAX_COMPLETIONS = 12;

interface Props {
  readonly choice: EventListFilter;
  readonly hosts: readonly number[];
  readonly onChange: (choice: EventListFilter) => void;
}

/** Controls that filter the event list by kind and by host, and collapse consecutive heartbeats. */
function EventFilters({ choice, hosts, onChange }: Props) {
  const { events } = useText();
  const name = useHostNamer();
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

/** Toolbar of the event list: steps by event or by kind of event, and holds the filters and debugger commands. */
export function EventListToolbar(filters: Props) {
  const [areAllShown, setAllShown] = useState(false);
  const { events, menus, transport } = useText();
  const [mark, setMark] = useState<(typeof JUMP_EVENT_KINDS)[number] | null>(null);
  const { jump, stepBack, stepForward } = appStore.getState();
  const what = mark === null ? events.anyEvent : transport.kinds[mark];
  const copy = (): void =>
    void copyStateToClipboard(createCommandContext(getWorldAtCursor(appStore.getState()), appStore.getState()));
  return (
    <>
      <Button className="events-more" aria-expanded={areAllShown} onClick={() => setAllShown(!areAllShown)}>
        {events.tools}
      </Button>
      <div className="events-rare">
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
            onChange={({ target }) => setMark(JUMP_EVENT_KINDS.find((kind) => kind === target.value) ?? null)}
          >
            <option value="">{events.by(events.anyEvent)}</option>
            {JUMP_EVENT_KINDS.map((kind) => (
              <option key={kind} value={kind}>
                {events.by(transport.kinds[kind])}
              </option>
            ))}
          </select>
        </span>
        <EventFilters {...filters} />
        <Button onClick={startManualScheduling}>{menus.choose}</Button>
        <Button onClick={copy}>{events.copyState}</Button>
      </div>
    </>
  );
}

interface SearchProps {
  readonly value: string;
  readonly onChange: (value: string) => void;
  readonly problem: QueryProblem | null;
  readonly servers: QueryServers;
  /** Number of hits, or null if no search is active. */
  readonly count: number | null;
  readonly scanning: ScanProgress;
  /** Seeks to the first hit. */
  readonly onEnter: () => void;
}

/** Input field that searches all events of the run for words or a condition. */
export function EventSearchField({ value, onChange, problem, servers, count, scanning, onEnter }: SearchProps) {
  const text = useText();
  const { events } = text;
  const input = useRef<HTMLInputElement>(null);
  const [caret, setCaret] = useState(0);
  const id = useId();
  useFocusOnRequest(input);
  const { from, words } = getQueryCompletions(value, caret, servers);
  const before = value.slice(0, from);
  const completions = before === '' && value === '' ? [] : words.slice(0, MAX_COMPLETIONS);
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
        value={value}
        onChange={({ target }) => {
          onChange(target.value);
          setCaret(target.selectionStart ?? target.value.length);
        }}
        onKeyDown={(event) => {
          if (event.key === 'Enter') onEnter();
          if (event.key === 'Escape' && value !== '') onChange('');
        }}
      />
      <datalist id={`${id}-words`}>
        {completions.map((word) => (
          <option key={word} value={before + word} />
        ))}
      </datalist>
      <p id={`${id}-said`} role="status" className="query-problem">
        {problem !== null && (
          <>
            <mark>{value.slice(problem.at, problem.at + Math.max(1, problem.length)) || '…'}</mark>{' '}
            {text.queryProblem(problem)}
          </>
        )}
        {problem === null && count !== null && events.found(count)}
      </p>
      {count !== null && <ScanProgressBar scanning={scanning} />}
    </>
  );
}

function useFocusOnRequest(input: { readonly current: HTMLInputElement | null }): void {
  const isRequested = useAppState((state) => state.requestedField === 'eventSearch');
  useEffect(() => {
    if (!isRequested) return;
    input.current?.focus();
    input.current?.select();
    appStore.setState({ requestedField: null });
  }, [input, isRequested]);
}

/** A running search and its results so far. */
interface EventSearch {
  readonly scan: IncrementalScan;
  readonly found: () => readonly EventSearchHit[];
  readonly glance: SamplingSearch;
  /** Hits from the quick preview scan in steps that the full scan has not reached yet. */
  readonly ahead: () => readonly EventSearchHit[];
}

/** Input that matches this pattern is parsed as a condition. Other input is a full-text search. */
const CONDITION_SYNTAX = /==|!=|<|>|&&|\|\||^\s*!|\b(?:leader|any|all|broken)\(/;

/**
 * Parses search input as either a query-language condition or words to find in event descriptions. Returns the search,
 * or the parse error of an invalid condition.
 */
export function parseEventSearch(
  value: string,
  timeline: Timeline,
  text: Messages,
  name: HostNamer,
): { readonly search: EventSearch | null; readonly problem: QueryProblem | null } {
  const words = value.toLowerCase().split(/\s+/).filter(Boolean);
  if (words.length === 0) return { search: null, problem: null };
  if (!CONDITION_SYNTAX.test(value) && value.trim() !== 'logsDiffer') {
    const scan = new WordScan(timeline, words, (event) => getSearchText(event, text, name));
    const glance = new SamplingSearch(timeline, EVERY_EVENT, (step) => {
      let hits: EventSearchHit[] = [];
      timeline.visitEvents(step, step, (_, events) => (hits = scan.findHits(events.slice(0, EVENT_BATCH_SIZE))));
      return hits;
    });
    return { search: createSearch(scan, glance), problem: null };
  }
  const parsed = parseCondition(value, getQueryServers(timeline, name));
  if ('problem' in parsed) return { search: null, problem: parsed.problem };
  return {
    search: createSearch(getHitScan(timeline, parsed.query), new SamplingSearch(timeline, parsed.query)),
    problem: null,
  };
}

function createSearch(
  scan: IncrementalScan & { readonly hits: readonly EventSearchHit[] },
  glance: SamplingSearch,
): EventSearch {
  const listed = (hits: readonly EventSearchHit[]) => (scan.query.usesEvents ? hits : hits.map(toStepHit));
  const ahead = () => listed(glance.hits.filter(({ step }) => step > scan.step));
  return { scan, glance, found: () => listed(scan.hits), ahead };
}

/** A condition on the state matches a whole step rather than one of its events. */
function toStepHit({ step }: EventSearchHit): EventSearchHit {
  return { step, i: -1 };
}

function getSearchText(event: TraceEvent, text: Messages, name: HostNamer): string {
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

/** Number of events formatted per batch, which takes a few milliseconds. A single step can have 10,000 events. */
const EVENT_BATCH_SIZE = 1000;

/** Finds the events whose description contains all the given words. */
class WordScan extends IncrementalScan {
  readonly hits: EventSearchHit[] = [];
  private readonly words: readonly string[];
  private readonly getSearchText: (event: TraceEvent) => string;
  /** Events after step `readTo` that are replayed but not yet searched, and the hits among those already searched. */
  private readonly unread: TraceEvent[] = [];
  private readonly found: EventSearchHit[] = [];
  private readTo = -1;

  constructor(timeline: Timeline, words: readonly string[], getSearchText: (event: TraceEvent) => string) {
    super(timeline, EVERY_EVENT);
    this.words = words;
    this.getSearchText = getSearchText;
  }

  override get step(): number {
    return this.readTo;
  }

  override scanTo(step: number, most?: number): boolean {
    if (this.unread.length === 0) super.scanTo(step, most);
    this.found.push(...this.findHits(this.unread.splice(0, EVENT_BATCH_SIZE)));
    if (this.unread.length > 0) return false;
    for (const hit of this.found.splice(0)) this.hits.push(hit);
    this.readTo = super.step;
    return this.readTo >= step;
  }

  protected visit(_: QueryScope, events: readonly TraceEvent[]): undefined {
    for (const event of events) this.unread.push(event);
  }

  findHits(events: readonly TraceEvent[]): EventSearchHit[] {
    return events.flatMap((event) => {
      const searchText = this.getSearchText(event);
      return this.words.every((word) => searchText.includes(word)) ? { step: event.step, i: event.i } : [];
    });
  }
}
