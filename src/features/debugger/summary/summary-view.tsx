import { useWork } from '#page/hooks/use-work.ts';
import { getSummaryTexts } from '#texts/summary.ts';
import './summary.css';
import { type ReactNode, type RefObject, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { clamp } from '#base/clamp.ts';
import { weakMemoize } from '#base/memoize.ts';
import { getBrokenRule } from '#engine/broken-rules/broken-rules.ts';
import {
  CLAUSE_IDS,
  CLAUSES,
  type ClauseBox,
  type ClauseId,
  findClauseForRule,
  listActiveClauses,
  listClauseBoxes,
} from '#engine/cluster/clauses.ts';
import { Button } from '#page/controls/button.tsx';
import { EventLinkList } from '#page/controls/inspector/inspector-components.tsx';
import { useDisplayedStep } from '#page/hooks/displayed-step.ts';
import { openPane } from '#page/layout/panes.ts';
import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import { useAppState, useCurrentTimeline } from '#page/store/hooks.ts';
import { appStore } from '#page/store/store.ts';
import { useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import type { RuleName } from '#raft/rules/catalog.ts';
import { getVisibleBrokenRules } from '#scenario/types.ts';
import { describeEvent } from '#texts/describe/events/events.ts';
import { pickPrincipalEvent } from '#texts/principal.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { ClauseTally } from '../model/clause-tally.ts';

/**
 * One-page summary of Raft's rules. Highlights the clauses applied in the current step and lists where each applied.
 */
export default function RaftSummaryView() {
  const texts = useFeatureTexts(getSummaryTexts);
  const { summary: labels } = texts;
  const { timeline, step } = useDisplayedStep();
  const tally = useTally();
  const asked = useAppState((state) => state.requestedRule);
  const page = useRef<HTMLDivElement>(null);
  const [answered, setAnswered] = useState<typeof asked>(null);
  const [open, setOpen] = useState<ClauseId | null>(null);
  const [chosen, setChosen] = useState<ClauseId | null>(null);

  const { raft } = timeline.spec;
  // An extension that is switched off can still be triggered by hand, so its box is also shown once one of its clauses
  // has applied in the run.
  const usedClauses = CLAUSE_IDS.filter((id) => tally.count(id) > 0).join();
  const boxes = useMemo(() => listClauseBoxes(raft, (id) => usedClauses.split(',').includes(id)), [raft, usedClauses]);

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

  const highlighted = useMemo(() => getHighlightedClauses(timeline, step), [timeline, step]);
  const brokenRules = useAppState(({ scenario }) => getVisibleBrokenRules(scenario)).map(
    (name) => getBrokenRule(name).breaks,
  );
  useScrollIntoView(page, highlighted.first, open);
  const percent = timeline.steps === 0 ? 100 : Math.floor((100 * Math.max(0, tally.upTo)) / timeline.steps);

  return (
    <section
      className="summary"
      aria-label={texts.shell.rulesTab}
      onKeyDown={(event) => {
        if (event.key !== 'Escape' || open === null) return;
        event.stopPropagation();
        setOpen(null);
      }}
    >
      <div className="summary-page" ref={page}>
        <p>{tally.isComplete ? labels.about : labels.counting(percent)}</p>
        <div className="summary-columns">
          {boxes.map((box) => (
            <Box key={box.id} box={box}>
              {(id) => (
                <ClauseItem
                  key={id}
                  id={id}
                  state={{
                    isLit: highlighted.all.has(id),
                    isFirst: highlighted.first === id,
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
        <ClauseOccurrences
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

const getTally = weakMemoize((timeline: Timeline) => new ClauseTally(timeline));

/** Returns the occurrences of each clause in the current run, which are counted incrementally in the background. */
function useTally(): ClauseTally {
  const tally = getTally(useCurrentTimeline());
  const { isComplete } = tally;
  const scan = useMemo(() => (isComplete ? null : () => tally.scan()), [tally, isComplete]);
  useWork(scan, { renderSliceMs: 0 });
  return tally;
}

function Box({ box, children }: { readonly box: ClauseBox; readonly children: (id: ClauseId) => ReactNode }) {
  const [title, note] = useFeatureTexts(getSummaryTexts).summary.boxes[box.id];
  return (
    <section className="summary-box" aria-label={title}>
      <h3>
        {title} {note !== '' && <small>{note}</small>}
      </h3>
      <ol className="row-buttons">{box.clauses.map(children)}</ol>
    </section>
  );
}

interface HighlightedClauses {
  /** The clause applied by the step's principal event. */
  readonly first: ClauseId | null;
  readonly all: ReadonlySet<ClauseId>;
}

/**
 * Returns the clauses applied in a step. A clause that only describes state variables is never `first`, because they
 * change only through some other clause.
 */
function getHighlightedClauses(timeline: Timeline, step: number): HighlightedClauses {
  const events = timeline.eventsOf(step);
  const all = new Set(events.flatMap((event) => listActiveClauses(event, events)));
  const principal = pickPrincipalEvent(events);
  const ofPrincipal = principal === null ? [] : listActiveClauses(principal, events);
  const state: readonly ClauseId[] = listClauseBoxes(timeline.spec.raft, () => false)[0]?.clauses ?? [];
  return { first: ofPrincipal.find((id) => !state.includes(id)) ?? null, all };
}

/** Scrolls only this container, by the minimum needed to reveal a clause. Does not move the focus. */
function useScrollIntoView(page: RefObject<HTMLElement | null>, clause: ClauseId | null, open: ClauseId | null): void {
  useLayoutEffect(() => {
    const view = page.current;
    const item = view?.querySelector(`[data-clause="${open ?? clause ?? ''}"]`);
    if (view === null || item === null || item === undefined) return;
    const viewRect = view.getBoundingClientRect();
    const itemRect = item.getBoundingClientRect();
    if (itemRect.bottom > viewRect.bottom) view.scrollBy(0, itemRect.bottom - viewRect.bottom + SCROLL_MARGIN_PX);
    else if (itemRect.top < viewRect.top) view.scrollBy(0, itemRect.top - viewRect.top - SCROLL_MARGIN_PX);
  }, [page, clause, open]);
}

/** Margin between a clause scrolled into view and the edge of the container. */
const SCROLL_MARGIN_PX = 12;

interface ItemProps {
  readonly id: ClauseId;
  readonly state: {
    readonly isLit: boolean;
    /** True if the principal event of the current step applied this clause. */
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

/** Shows a clause's text, its source and how often it applied. Clicking it lists those occurrences. */
function ClauseItem({ id, state, count, isComplete, onToggle }: ItemProps) {
  const {
    summary: labels,
    ruleSource,
    ruleTitle,
    common: { signs },
  } = useFeatureTexts(getSummaryTexts);
  const { isLit, isFirst, isChosen, isOpen, brokenRule } = state;
  const className = [isLit && 'lit', isFirst && 'first', isChosen && 'chosen', isOpen && 'open'].filter(Boolean);

  return (
    <li className={className.join(' ')} data-clause={id} aria-current={isLit ? 'true' : undefined}>
      <Button aria-expanded={isOpen} onClick={onToggle}>
        <span className="clause-text">
          {labels.clauses[id]} <small>{ruleSource(CLAUSES[id].rules[0])}</small>
          {brokenRule !== null && <strong className="clause-broken"> {labels.broken(ruleTitle(brokenRule))}</strong>}
          {isLit && <span className="visually-hidden">{signs.part + labels.now}</span>}
          {isChosen && <span className="visually-hidden">{signs.part + labels.chosen}</span>}
        </span>
        <small className="clause-count" aria-hidden="true">
          {count > 0 || isComplete ? labels.times(count) : labels.unknown}
        </small>
        {isComplete && <span className="visually-hidden">{signs.part + labels.timesSpoken(count)}</span>}
      </Button>
    </li>
  );
}

interface OccurrencesProps {
  readonly clause: ClauseId;
  readonly timeline: Timeline;
  readonly tally: ClauseTally;
  readonly onClose: () => void;
}

/** Occurrences listed per page. Kept small because describing each one requires replaying the run up to it. */
const PAGE_SIZE = 24;

/** Paginated list of the events in which a clause applied, starting around the cursor. */
function ClauseOccurrences({ clause, timeline, tally, onClose }: OccurrencesProps) {
  const texts = useFeatureTexts(getSummaryTexts);
  const { summary: labels } = texts;
  const broken = useAppState(({ scenario }) =>
    getVisibleBrokenRules(scenario).find((name) =>
      CLAUSES[clause].rules.some((rule) => rule === getBrokenRule(name).breaks),
    ),
  );

  const count = tally.count(clause);
  const [from, setFrom] = useState(() => {
    const here = tally.countBefore(clause, appStore.getState().cursor.step);
    return clamp(here - PAGE_SIZE / 2, 0, count - PAGE_SIZE);
  });
  const to = Math.min(count, from + PAGE_SIZE);

  const name = useHostNamer();
  const links = useMemo(() => {
    const events = tally.slice(clause, from, to).flatMap(({ step, i }) => timeline.eventsOf(step)[i] ?? []);
    return events.map((event) => ({ ...event, title: describeEvent(event, name, texts, null).title }));
  }, [timeline, tally, clause, from, to, texts, name]);

  return (
    <section className="clause-places" aria-label={labels.where}>
      <div className="text-buttons">
        <p>{labels.places(count, from + 1, to)}</p>
        {from > 0 && <Button onClick={() => setFrom(Math.max(0, from - PAGE_SIZE))}>{labels.earlier}</Button>}
        {to < count && <Button onClick={() => setFrom(from + PAGE_SIZE)}>{labels.later}</Button>}
        {broken !== undefined && (
          <FeatureSlot
            at="rule"
            goal={{ kind: 'anyRule' }}
            breaking={broken}
            what={texts.ruleTitle(getBrokenRule(broken).breaks)}
          />
        )}
        <FeatureSlot at="clause" rules={CLAUSES[clause].rules} />
        <Button onClick={() => openPane('details')}>{labels.toInspector}</Button>
        <Button onClick={onClose}>{labels.closePlaces}</Button>
      </div>
      <EventLinkList links={links} current={useAppState((state) => state.cursor.step)} />
    </section>
  );
}
