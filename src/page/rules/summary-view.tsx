import './summary.css';
import { type ReactNode, type RefObject, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { weakMemoize } from '../../base/memoize.ts';
import { getBrokenRule } from '../../engine/broken-rules/broken-rules.ts';
import {
  CLAUSE_IDS,
  CLAUSES,
  type ClauseBox,
  type ClauseId,
  findClauseForRule,
  listActiveClauses,
  listClauseBoxes,
} from '../../engine/cluster/clauses.ts';
import type { RuleName } from '../../raft/rules/catalog.ts';
import { getVisibleBrokenRules } from '../../run/scenario/types.ts';
import { ClauseTally } from '../../run/timeline/clause-tally.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import { pickPrincipalEvent } from '../../texts/principal.ts';
import { EventLinks } from '../details/parts.tsx';
import { Button } from '../shared/button.tsx';
import { usePacedStep } from '../shared/paced.ts';
import { useInSlices } from '../shared/slices.ts';
import { ToolParts } from '../shared/tool-parts.tsx';
import { appStore, useApp, useTimeline } from '../state/hooks.ts';
import { askedRule, openPanel } from '../state/panels.ts';
import { useNames, useText } from '../state/text.ts';

/** Raft on one page: what the event on show did is lit, and every clause knows where in the run it was at work. */
export default function SummaryView() {
  const text = useText();
  const { summary: words } = text;
  const { timeline, step } = usePacedStep();
  const tally = useTally();
  const asked = useStore(askedRule);
  const page = useRef<HTMLDivElement>(null);
  const [answered, setAnswered] = useState<typeof asked>(null);
  const [open, setOpen] = useState<ClauseId | null>(null);
  const [chosen, setChosen] = useState<ClauseId | null>(null);
  const { raft } = timeline.spec;
  // A mechanism that is off can be at work by hand: then its box comes with the count.
  const atWork = CLAUSE_IDS.filter((id) => tally.count(id) > 0).join();
  const boxes = useMemo(() => listClauseBoxes(raft, (id) => atWork.split(',').includes(id)), [raft, atWork]);
  if (asked !== answered) {
    setAnswered(asked);
    const clause =
      asked === null
        ? null
        : findClauseForRule(
            asked.rule,
            listClauseBoxes(raft, () => true),
          );
    setChosen(clause);
    setOpen(clause);
  }
  const lit = useMemo(() => litAt(timeline, step), [timeline, step]);
  const brokenRules = useApp(({ scenario }) => getVisibleBrokenRules(scenario)).map(
    (name) => getBrokenRule(name).breaks,
  );
  useInView(page, lit.first, open);
  const percent = timeline.steps === 0 ? 100 : Math.floor((100 * Math.max(0, tally.upTo)) / timeline.steps);
  return (
    <section
      className="summary"
      aria-label={words.tab}
      onKeyDown={(event) => {
        if (event.key !== 'Escape' || open === null) return;
        event.stopPropagation();
        setOpen(null);
      }}
    >
      <div className="summary-page" ref={page}>
        <p>{tally.isComplete ? words.about : words.counting(percent)}</p>
        <div className="summary-columns">
          {boxes.map((box) => (
            <Box key={box.id} box={box}>
              {(id) => (
                <ClauseItem
                  key={id}
                  id={id}
                  state={{
                    isLit: lit.all.has(id),
                    isFirst: lit.first === id,
                    isChosen: chosen === id,
                    isOpen: open === id,
                    brokenRule: CLAUSES[id].rules.find((rule) => brokenRules.includes(rule)) ?? null,
                  }}
                  count={tally.count(id)}
                  isComplete={tally.isComplete}
                  onToggle={() => {
                    setChosen(null);
                    setOpen(open === id ? null : id);
                  }}
                />
              )}
            </Box>
          ))}
        </div>
      </div>
      {open !== null && (
        <ClausePlaces
          key={open}
          clause={open}
          timeline={timeline}
          tally={tally}
          onClose={() => {
            page.current?.querySelector<HTMLElement>(`[data-clause="${open}"] button`)?.focus();
            setOpen(null);
          }}
        />
      )}
    </section>
  );
}

const tallyOf = weakMemoize((timeline: Timeline) => new ClauseTally(timeline));
const countOn = (tally: ClauseTally): void => tally.extend(64);

/** Where each clause was at work in the run on show, as far as has been counted. */
function useTally(): ClauseTally {
  const tally = tallyOf(useTimeline());
  useInSlices(tally, countOn);
  return tally;
}

function Box({ box, children }: { readonly box: ClauseBox; readonly children: (id: ClauseId) => ReactNode }) {
  const [title, note] = useText().summary.boxes[box.id];
  return (
    <section className="summary-box" aria-label={title}>
      <h3>
        {title} {note !== '' && <small>{note}</small>}
      </h3>
      <ol className="row-buttons">{box.clauses.map(children)}</ol>
    </section>
  );
}

interface Lit {
  /** What the event that the step is told by did. */
  readonly first: ClauseId | null;
  readonly all: ReadonlySet<ClauseId>;
}

/** What the step did; state is told only by the rules that changed it, so it is never the first. */
function litAt(timeline: Timeline, step: number): Lit {
  const events = timeline.eventsOf(step);
  const all = new Set(events.flatMap((event) => listActiveClauses(event, events)));
  const told = pickPrincipalEvent(events);
  const ofPrincipal = told === null ? [] : listActiveClauses(told, events);
  const state: readonly ClauseId[] = listClauseBoxes(timeline.spec.raft, () => false)[0]?.clauses ?? [];
  return { first: ofPrincipal.find((id) => !state.includes(id)) ?? null, all };
}

/** Scrolls the page, and nothing around it, as far as it has to for a clause to be seen; the focus stays where it is. */
function useInView(page: RefObject<HTMLElement | null>, clause: ClauseId | null, open: ClauseId | null): void {
  useLayoutEffect(() => {
    const view = page.current;
    const item = view?.querySelector(`[data-clause="${open ?? clause ?? ''}"]`);
    if (view === null || item === null || item === undefined) return;
    const [seen, place] = [view.getBoundingClientRect(), item.getBoundingClientRect()];
    if (place.bottom > seen.bottom) view.scrollBy(0, place.bottom - seen.bottom + EDGE_PX);
    else if (place.top < seen.top) view.scrollBy(0, place.top - seen.top - EDGE_PX);
  }, [page, clause, open]);
}

/** What stays between a clause that is scrolled to and the edge of the page. */
const EDGE_PX = 12;

interface ItemProps {
  readonly id: ClauseId;
  readonly state: {
    readonly isLit: boolean;
    /** The title of the event is about this clause. */
    readonly isFirst: boolean;
    /** The user followed a link to this rule. */
    readonly isChosen: boolean;
    readonly isOpen: boolean;
    readonly brokenRule: RuleName | null;
  };
  readonly count: number;
  readonly isComplete: boolean;
  readonly onToggle: () => void;
}

/** One clause: its text, where it is written, and how often it was at work. A click lists these places. */
function ClauseItem({ id, state, count, isComplete, onToggle }: ItemProps) {
  const {
    summary: words,
    ruleSource,
    ruleTitle,
    common: { signs },
  } = useText();
  const { isLit, isFirst, isChosen, isOpen, brokenRule } = state;
  const className = [isLit && 'lit', isFirst && 'first', isChosen && 'chosen', isOpen && 'open'].filter(Boolean);
  return (
    <li className={className.join(' ')} data-clause={id} aria-current={isLit ? 'true' : undefined}>
      <Button aria-expanded={isOpen} onClick={onToggle}>
        <span className="clause-text">
          {words.clauses[id]} <small>{ruleSource(CLAUSES[id].rules[0])}</small>
          {brokenRule !== null && <strong className="clause-broken"> {words.broken(ruleTitle(brokenRule))}</strong>}
          {isLit && <span className="visually-hidden">{signs.part + words.now}</span>}
          {isChosen && <span className="visually-hidden">{signs.part + words.chosen}</span>}
        </span>
        <small className="clause-count" aria-hidden="true">
          {count > 0 || isComplete ? words.times(count) : words.unknown}
        </small>
        {isComplete && <span className="visually-hidden">{signs.part + words.timesSpoken(count)}</span>}
      </Button>
    </li>
  );
}

interface PlacesProps {
  readonly clause: ClauseId;
  readonly timeline: Timeline;
  readonly tally: ClauseTally;
  readonly onClose: () => void;
}

/** So many are listed at a time: to tell of one means to play the run up to it. */
const PAGE = 24;

/** Where in the run a clause was at work: first those around the moment on show, the others page by page. */
function ClausePlaces({ clause, timeline, tally, onClose }: PlacesProps) {
  const text = useText();
  const { summary: words } = text;
  const broken = useApp(({ scenario }) =>
    getVisibleBrokenRules(scenario).find((name) =>
      CLAUSES[clause].rules.some((rule) => rule === getBrokenRule(name).breaks),
    ),
  );
  const count = tally.count(clause);
  const [from, setFrom] = useState(() => {
    const here = tally.countBefore(clause, appStore.getState().cursor.step);
    return Math.max(0, Math.min(here - PAGE / 2, count - PAGE));
  });
  const to = Math.min(count, from + PAGE);
  const name = useNames();
  const links = useMemo(() => {
    const events = tally.slice(clause, from, to).flatMap(({ step, i }) => timeline.eventsOf(step)[i] ?? []);
    return events.map((event) => ({ ...event, title: text.describe(event, name).title }));
  }, [timeline, tally, clause, from, to, text, name]);
  return (
    <section className="clause-places" aria-label={words.where}>
      <div className="text-buttons">
        <p>{words.places(count, from + 1, to)}</p>
        {from > 0 && <Button onClick={() => setFrom(Math.max(0, from - PAGE))}>{words.earlier}</Button>}
        {to < count && <Button onClick={() => setFrom(from + PAGE)}>{words.later}</Button>}
        {broken !== undefined && (
          <ToolParts at="rule" goal={{ kind: 'anyRule' }} what={text.ruleTitle(getBrokenRule(broken).breaks)} />
        )}
        <Button onClick={() => openPanel('details')}>{words.toInspector}</Button>
        <Button onClick={onClose}>{words.closePlaces}</Button>
      </div>
      <EventLinks links={links} current={useApp((state) => state.cursor.step)} />
    </section>
  );
}
