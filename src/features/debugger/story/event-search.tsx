import { useEffect, useId, useMemo, useRef, useState } from 'react';
import { lowerBound } from '#base/arrays.ts';
import type { TraceEvent } from '#engine/cluster/types.ts';
import { Button } from '#page/controls/button.tsx';
import { type ScanProgress, ScanProgressBar, useScans } from '#page/controls/scan-progress.tsx';
import { useJob } from '#page/hooks/use-job.ts';
import { focusInSight } from '#page/input/scrolling.ts';
import { takeTypedAhead } from '#page/input/type-ahead.ts';
import { getQueryServers } from '#page/store/breakpoints/query-servers.ts';
import { useAppState } from '#page/store/hooks.ts';
import { appStore } from '#page/store/store.ts';
import { useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import { clearFocusRequest } from '#page/store/view/view-actions.ts';
import { Icon } from '#picture/svg/icons.tsx';
import { parseCondition, type Query } from '#scenario/conditions/compile.ts';
import { getQueryCompletions } from '#scenario/conditions/complete.ts';
import type { QueryScope } from '#scenario/conditions/scope.ts';
import type { QueryServers } from '#scenario/conditions/server-names.ts';
import type { QueryProblem } from '#scenario/conditions/syntax.ts';
import { requestPageFrame } from '#scheduler/page-lifetime.ts';
import { describeQueryError } from '#texts/describe/query-problems.ts';
import type { HostNamer } from '#texts/types.ts';
import { getHitScan, QueryScan } from '#timeline/query-scan.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { type RowHit, RowSearch, toSearchWords } from '../model/row-search.ts';
import { SamplingSearch } from '../model/sampling-search.ts';
import { getSearchText } from '../model/search-text.ts';
import { type DebuggerTexts, getDebuggerTexts } from '../texts/index.ts';
import { FoundCommands } from './found-commands.tsx';
import type { ListedEvent } from './story-sheet.ts';
import type { StoryWindow } from './story-window.ts';

const MAX_COMPLETIONS = 12;
const NO_HITS: readonly never[] = [];

interface SearchState {
  readonly value: string;
  readonly onChange: (value: string) => void;
  readonly problem: QueryProblem | null;
  readonly servers: QueryServers;
  /** Number of hits, or null if no search is active. */
  readonly count: number | null;
  readonly scanning: ScanProgress;
  /** The hits within the story's window. The list stays the same object for as long as it has the same hits. */
  readonly hits: readonly ListedEvent[];
  /** The rows and folds that match. It stays the same object too. */
  readonly rowHits: readonly RowHit[];
  /** Seeks to the next or previous hit, wrapping around. */
  readonly go: (direction: 1 | -1) => void;
}

/** Searches the story's rows for words, and all events of a run for words or a condition. */
export function useEventSearch({ run: timeline, firstStep, lastStep, endStep }: StoryWindow): SearchState {
  const texts = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  const [value, onChange] = useState('');
  const { search, problem: conditionProblem } = useMemo(
    () => parseEventSearch(value, timeline, texts, name),
    [value, timeline, texts, name],
  );

  const scanning = useScans(search === null ? [] : [search.scan], timeline.steps);
  const sample = useMemo(() => (search === null ? null : () => search.glance.search()), [search]);
  useJob(sample, { isPaused: scanning.progress === 1 || scanning.isStopped, renderSliceMs: 0 });

  const found = search?.scan.hits ?? NO_HITS;
  // The sampling finds hits in steps that the full scan has not reached yet.
  const ahead = search?.glance.hits.filter(({ step }) => step > search.scan.step) ?? NO_HITS;
  const findFirst = (step: number): number => lowerBound(0, found.length, (index) => (found[index]?.step ?? 0) < step);
  const from = findFirst(firstStep);
  const to = findFirst(lastStep + 1);
  const hits = useMemo(
    () => (search === null || from === to ? NO_HITS : found.slice(from, to).map(search.toListed)),
    [search, found, from, to],
  );

  const allRowHits = search?.rows?.hits ?? NO_HITS;
  const rowHits = useMemo(() => allRowHits.filter(({ step }) => step <= endStep), [allRowHits, endStep]);
  // A row whose own event matches too counts once.
  const rowsAlone = rowHits
    .filter(({ step }) => found[findFirst(step)]?.step !== step)
    .map(({ step }) => ({ step, i: -1 }));
  const others = [...ahead, ...rowsAlone].sort((a, b) => a.step - b.step);

  const go = (direction: 1 | -1): void => {
    const { cursor, seekStep, select } = appStore.getState();
    const nearest = [found[0], found[findFirst(cursor.step) - 1], found[findFirst(cursor.step + 1)], found.at(-1)];
    const candidates = [...nearest.filter((each) => each !== undefined), ...others].sort((a, b) => a.step - b.step);
    const next = candidates.find(({ step }) => step > cursor.step) ?? candidates[0];
    const previous = candidates.findLast(({ step }) => step < cursor.step) ?? candidates.at(-1);
    const hit = direction === 1 ? next : previous;
    if (hit === undefined || search === null) return;
    const { step, i } = search.toListed(hit);
    seekStep(step);
    select(i < 0 ? null : { kind: 'event', step, i });
  };

  const total = found.length + others.length;
  const problem = total === 0 ? conditionProblem : null;
  const count = search === null || problem !== null ? null : total;
  return { value, onChange, problem, servers: getQueryServers(timeline, name), count, scanning, hits, rowHits, go };
}

export function EventSearchField({ search }: { readonly search: SearchState }) {
  const { value, onChange, problem, servers, count, scanning, go } = search;
  const texts = useFeatureTexts(getDebuggerTexts);
  const { events } = texts;
  const input = useRef<HTMLInputElement>(null);
  const [caret, setCaret] = useState(0);
  const id = useId();
  useFocusOnRequest(input, onChange);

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
        placeholder={events.find}
        title={events.searchExample}
        autoComplete="off"
        spellCheck={false}
        value={value}
        onChange={({ target }) => {
          onChange(target.value);
          setCaret(target.selectionStart ?? target.value.length);
        }}
        onKeyDown={(event) => {
          if (event.key === 'Enter') go(event.shiftKey ? -1 : 1);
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
            {describeQueryError(problem, texts)}
          </>
        )}
        {problem === null && count !== null && events.found(count)}
      </p>
      {count !== null && count > 0 && (
        <span className="story-hits">
          <Button aria-label={events.previous} onClick={() => go(-1)}>
            <Icon name="previous" />
          </Button>
          <Button aria-label={events.next} onClick={() => go(1)}>
            <Icon name="next" />
          </Button>
        </span>
      )}
      <FoundCommands query={value} />
      {count !== null && <ScanProgressBar scanning={scanning} />}
    </>
  );
}

function useFocusOnRequest(
  input: { readonly current: HTMLInputElement | null },
  setText: (text: string) => void,
): void {
  const isRequested = useAppState((state) => state.requestedField === 'eventSearch');
  useEffect(() => {
    if (!isRequested) return;
    focusInSight(input.current);
    input.current?.select();
    takeTypedAhead(setText);
    // In a debugger that is just opening, the field moves into the toolbar and mounts again.
    requestPageFrame(clearFocusRequest);
  }, [input, setText, isRequested]);
}

/** A running search and its results so far. */
interface EventSearch {
  readonly scan: QueryScan & { readonly hits: readonly ListedEvent[] };
  readonly glance: SamplingSearch;
  /** The search of the story's rows, which keeps up with `scan`. Absent for a condition. */
  readonly rows?: RowSearch;
  readonly toListed: (hit: ListedEvent) => ListedEvent;
}

/** Input that matches this pattern is parsed as a condition. Other input is a full-text search. */
const CONDITION_SYNTAX = /==|!=|<|>|&&|\|\||^\s*!|\b(?:leader|any|all|broken)\(/;

/**
 * Parses search input as either a query-language condition or words to find in rows and event descriptions. An invalid
 * condition comes with its parse error, and is searched as words: a sentence can contain `(1 < 2)`.
 */
export function parseEventSearch(
  value: string,
  timeline: Timeline,
  texts: DebuggerTexts,
  name: HostNamer,
): { readonly search: EventSearch | null; readonly problem: QueryProblem | null } {
  const words = toSearchWords(value);
  if (words.length === 0) return { search: null, problem: null };

  const isCondition = CONDITION_SYNTAX.test(value) || value.trim() === 'logsDiffer';
  const parsed = isCondition ? parseCondition(value, getQueryServers(timeline, name)) : { problem: null };
  if ('query' in parsed)
    return {
      search: createSearch(getHitScan(timeline, parsed.query), new SamplingSearch(timeline, parsed.query)),
      problem: null,
    };

  const rows = new RowSearch(timeline, words, { texts, name });
  const scan = new WordScan(timeline, words, rows, (event, earlier) =>
    getSearchText(event, earlier, { timeline, texts, name }),
  );
  const glance = new SamplingSearch(timeline, EVERY_EVENT, (step) => {
    let hits: ListedEvent[] = [];
    timeline.visitEvents(step, step, (_, events) => (hits = scan.findHits(events.slice(0, EVENT_BATCH_SIZE))));
    return hits;
  });
  return { search: { ...createSearch(scan, glance), rows }, problem: parsed.problem };
}

/**
 * Combines a scan and a sample into a search. A condition on the state matches a whole step rather than one of its
 * events.
 */
function createSearch(scan: EventSearch['scan'], glance: SamplingSearch): EventSearch {
  return { scan, glance, toListed: ({ step, i }) => ({ step, i: scan.query.usesEvents ? i : -1 }) };
}

const EVERY_EVENT: Query = {
  source: '',
  kind: 'flag',
  claim: null,
  usesEvents: true,
  usesViolations: false,
  countsViolations: false,
  usesChanges: false,
  usesEveryStep: true,
  narrowed: { server: null, kinds: null },
  read: () => true,
};

/** Number of events formatted per batch, which takes a few milliseconds. A single step can have 10,000 events. */
const EVENT_BATCH_SIZE = 1000;

/** Finds the events whose description contains all the given words, and takes the search of the rows along. */
class WordScan extends QueryScan {
  readonly hits: ListedEvent[] = [];
  private readonly words: readonly string[];
  private readonly rows: RowSearch;
  private readonly getSearchText: (event: TraceEvent, earlier: readonly TraceEvent[]) => string;
  /** Events after step `readTo` that are replayed but not yet searched, and the hits among those already searched. */
  private readonly unread: TraceEvent[] = [];
  private readonly found: ListedEvent[] = [];
  private readTo = -1;

  constructor(
    timeline: Timeline,
    words: readonly string[],
    rows: RowSearch,
    getSearchText: (event: TraceEvent, earlier: readonly TraceEvent[]) => string,
  ) {
    super(timeline, EVERY_EVENT);
    this.words = words;
    this.rows = rows;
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
    this.rows.searchTo(this.readTo);
    return this.readTo >= step;
  }

  protected visit(_: QueryScope, events: readonly TraceEvent[]): undefined {
    for (const event of events) this.unread.push(event);
  }

  findHits(events: readonly TraceEvent[]): ListedEvent[] {
    return events.flatMap((event, position) => {
      const earlierInStep = events.slice(Math.max(0, position - event.i), position);
      const searchText = this.getSearchText(event, earlierInStep);
      return this.words.every((word) => searchText.includes(word)) ? { step: event.step, i: event.i } : [];
    });
  }
}
