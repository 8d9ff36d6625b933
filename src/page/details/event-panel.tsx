import { useCallback, useMemo } from 'react';
import { formatMs } from '../../base/time.ts';
import { getCitedRule } from '../../engine/cluster/cited-rule.ts';
import { HEARTBEAT_TIMER, type TraceEvent, type World } from '../../engine/cluster/types.ts';
import { isClient } from '../../engine/simulation/types.ts';
import { getElementCentre } from '../../picture/gestures/pointing.ts';
import type { RuleName } from '../../raft/rules/catalog.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import { getGuaranteeCaveatsAt } from '../../run/why-not/deviations.ts';
import { findCauseOfTimeout } from '../../run/why-not/silence-cause.ts';
import { pickPrincipalEvent } from '../../texts/principal.ts';
import type { DecisionExplanation } from '../../texts/types.ts';
import { headlineOf, useWords } from '../headline/said.ts';
import { Button } from '../shared/button.tsx';
import { type GrownStep, isRunLong, type PacedStep } from '../shared/paced.ts';
import { type SlicedWork, useResult } from '../shared/slices.ts';
import { appStore, useApp } from '../state/hooks.ts';
import { openMenu } from '../state/open-menu.ts';
import { showRule } from '../state/panels.ts';
import { isAsking } from '../state/quiz.ts';
import { useNames, useText } from '../state/text.ts';
import { type ChangedValue, changesOf, diskValues, memoryValues } from './changes.ts';
import { WrongAnswer } from './client-panel.tsx';
import { CompareButton, ComparedSection, ConeSection, OrderSection } from './order-section.tsx';
import { DiskAndMemory, EventLinks, Head, Section, useBeginning, ValueSection } from './parts.tsx';
import { reasonOf } from './reason.ts';

/** An event: what it was, why, what was compared, what it changed, what led to it and what it leads to. */
export function EventPanel({ timeline, step, steps, i }: GrownStep & { readonly i: number | null }) {
  const words = useWords();
  const { text, name } = words;
  const isComparing = useApp(({ compared }) => compared !== null);
  const isWithheld = useApp(isAsking);
  const headline = useApp((state) =>
    state.playing ? '' : Object.values(headlineOf(state, words, { timeline, step })).join(' '),
  );
  const events = timeline.eventsOf(step);
  const event = (i === null ? pickPrincipalEvent(events) : events[i]) ?? null;
  const worlds = useMemo(
    () => ({ before: timeline.worldAt(Math.max(0, step - 1)), after: timeline.worldAt(step) }),
    [timeline, step],
  );
  if (event === null || (step === 0 && i === null)) return <p className="insp-note">{text.inspector.startHint}</p>;
  const { title, sentence } = text.describe(event, name, getGuaranteeCaveatsAt(timeline, event));
  // The headline and the timeline say which event is the current one.
  const isTold = i === null || headline.includes(sentence);
  const reason = <Reason event={event} timeline={timeline} headline={headline} />;
  return (
    <>
      <div className={isTold ? 'visually-hidden' : undefined}>
        <Head title={title} about={text.inspector.eventNumber(step, formatMs(event.atUs))} />
      </div>
      {!isComparing && reason}
      <p className="text-buttons">
        <CompareButton step={step} />
        <Button
          aria-haspopup="menu"
          onClick={({ currentTarget }) =>
            openMenu({ kind: 'event', step, i: event.i }, getElementCentre(currentTarget))
          }
        >
          {text.inspector.more}
        </Button>
      </p>
      <ComparedSection timeline={timeline} step={step} />
      {isComparing && reason}
      <Changed event={event} worlds={worlds} />
      {!isWithheld && <Chain event={event} timeline={timeline} played={steps} />}
      <ConeSection timeline={timeline} step={step} steps={steps} />
      <OrderSection timeline={timeline} step={step} />
      <AlsoInStep events={events} shown={event} />
    </>
  );
}

/** Why an event happened, unless the headline says so; the rule that decided, and the values that it compared. */
function Reason(props: Pick<PacedStep, 'timeline'> & { readonly event: TraceEvent; readonly headline: string }) {
  const { event, timeline, headline } = props;
  const { text, name } = useWords();
  const { why, broken, ruling } = useMemo(() => reasonOf(event, timeline, text, name), [event, timeline, text, name]);
  const rule = ruling?.rule ?? (name.isLesson === true ? null : getCitedRule(event.fact));
  const link = rule !== null && <RuleLink rule={rule} />;
  const stale = timeline.staleReads.find(({ step }) => step === event.step);
  if (useApp(isAsking))
    return (
      <p className="insp-note">
        {text.inspector.withheld} {link}
      </p>
    );
  return (
    <>
      {!headline.includes(why) && <p className="insp-why">{why}</p>}
      {broken.map((sentence) => (
        <p key={sentence} className="insp-broken">
          {sentence}
        </p>
      ))}
      {ruling === null ? link : <RulingTable ruling={ruling} />}
      {stale !== undefined && (
        <Section title={text.inspector.stale}>
          <WrongAnswer found={stale} />
        </Section>
      )}
    </>
  );
}

/** The title of a rule, with its source. A click shows the rule on the page of all rules. */
function RuleLink({ rule }: { readonly rule: RuleName }) {
  const { summary, ruleAndSource } = useText();
  return (
    <span className="text-buttons">
      <Button title={summary.ruleOnPage} onClick={() => showRule(rule)}>
        {ruleAndSource(rule)}
      </Button>
    </span>
  );
}

function RulingTable({ ruling }: { readonly ruling: DecisionExplanation }) {
  return (
    <table className="value-table insp-compared">
      <thead>
        <tr>
          <th scope="col">
            <RuleLink rule={ruling.rule} />
          </th>
          <th scope="col">{ruling.theirs}</th>
          <th scope="col">{ruling.own}</th>
          <td />
        </tr>
      </thead>
      <tbody>
        {ruling.rows.map((row) => (
          <tr key={row.name} className={row.weight}>
            <th scope="row">{row.name}</th>
            <td>{row.theirs}</td>
            <td>{row.own}</td>
            <td>{row.verdict}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Changed(props: {
  readonly event: TraceEvent;
  readonly worlds: { readonly before: World; readonly after: World };
}) {
  const text = useText();
  const name = useNames();
  const { server } = props.event;
  const { before, after } = props.worlds;
  if (server === null || isClient(server)) return null;
  const state = after.hosts.find((host) => host.address === server)?.state;
  if (state?.kind !== 'server') return null;
  const changes: readonly ChangedValue[] = changesOf(before, after, server, text, name);
  const { inspector } = text;
  return (
    <>
      <ValueSection
        title={inspector.changedOn(name(server))}
        rows={changes.map((change) => [
          change.name,
          <span key={change.name}>
            <del>{change.was}</del> <ins>{change.now}</ins>
          </span>,
        ])}
      />
      <DiskAndMemory
        disk={diskValues(state.raft, text, name)}
        memory={memoryValues(state.raft, text, name)}
        show={(field, value) => (changes.some((change) => change.name === field) ? <ins>{value}</ins> : value)}
      />
    </>
  );
}

function AlsoInStep({ events, shown }: { readonly events: readonly TraceEvent[]; readonly shown: TraceEvent }) {
  const text = useText();
  const name = useNames();
  const [others, more] = useBeginning(events.filter((event) => event !== shown));
  if (others.length === 0) return null;
  return (
    <Section title={text.inspector.alsoInStep}>
      <ul className="row-buttons">
        {others.map((event) => (
          <li key={event.i}>
            <Button onClick={() => appStore.getState().select({ kind: 'event', step: event.step, i: event.i })}>
              {text.describe(event, name).title}
            </Button>
          </li>
        ))}
      </ul>
      {more}
    </Section>
  );
}

/** How far ahead is looked for what an event leads to, steps. */
const LOOK_AHEAD = 60;
const SHOWN = 6;

/** What led to an event, back to where it began, and what came of it so far. Each line jumps there. */
function Chain(props: { readonly event: TraceEvent; readonly timeline: Timeline; readonly played: number }) {
  const { event, timeline, played } = props;
  const { inspector } = useText();
  const isPlaying = useApp((state) => state.playing);
  // What is still to come grows with the run.
  const steps = Math.min(played, event.step + LOOK_AHEAD);
  // Explaining dozens of steps takes longer than a frame has.
  const findCauses = useCallback(() => causesOf(event, timeline), [event, timeline]);
  const findEffects = useCallback(() => effectsOf(event, timeline, steps), [event, timeline, steps]);
  const causes = useResult(isPlaying ? null : findCauses) ?? [];
  const effects = useResult(isPlaying ? null : findEffects) ?? [];
  return (
    <>
      {causes.length > 0 && (
        <Section title={inspector.because}>
          <Links events={causes} />
        </Section>
      )}
      {effects.length > 0 && (
        <Section title={inspector.leadsTo}>
          <Links events={effects} />
        </Section>
      )}
    </>
  );
}

function Links({ events }: { readonly events: readonly TraceEvent[] }) {
  const text = useText();
  const name = useNames();
  const links = events.map((event) => ({ ...event, title: text.describe(event, name).title }));
  return <EventLinks links={links} />;
}

/**
 * The causes of an event in other steps, followed back: the most telling one of each step, the first cause first. Where a
 * server heard nothing, what silenced the other one is a cause, and the way ends there.
 */
function* causesOf(event: TraceEvent, timeline: Timeline): SlicedWork<TraceEvent[]> {
  const found = new Map<number, TraceEvent[]>();
  const seen = new Set<string>();
  const open = [event];
  while (open.length > 0 && found.size <= 4 * SHOWN) {
    if (isRunLong()) yield;
    const next = open.shift() as TraceEvent;
    const silencer = findCauseOfTimeout(next, timeline);
    if (silencer !== null) {
      found.set(silencer.step, [silencer]);
      continue;
    }
    for (const cause of next.causes) {
      const key = `${cause.step}.${cause.i}`;
      const told = timeline.eventsOf(cause.step)[cause.i];
      if (told === undefined || seen.has(key)) continue;
      seen.add(key);
      if (cause.step !== event.step && cause.step > 0) found.set(cause.step, [...(found.get(cause.step) ?? []), told]);
      // Heartbeats lead back to the start of the term: the latest one is enough.
      if (told.fact.type !== 'TimerFired' || told.fact.timer !== HEARTBEAT_TIMER) open.push(told);
    }
  }
  return mostTelling(found);
}

function mostTelling(found: ReadonlyMap<number, TraceEvent[]>): TraceEvent[] {
  const steps = [...found.keys()].sort((a, b) => a - b);
  // The first cause is worth more than what lies in between.
  const shown = steps.length <= SHOWN ? steps : [...steps.slice(0, 1), ...steps.slice(1 - SHOWN)];
  return shown
    .map((step) => pickPrincipalEvent((found.get(step) ?? []).sort((a, b) => a.i - b.i)))
    .filter((told) => told !== null);
}

/** The events in later steps that name this one, or one that followed from it in its own step, as a cause. */
function* effectsOf(event: TraceEvent, timeline: Timeline, untilStep: number): SlicedWork<TraceEvent[]> {
  const own = new Set<number>([event.i]);
  for (const other of timeline.eventsOf(event.step)) {
    if (other.causes.some((cause) => cause.step === event.step && own.has(cause.i))) own.add(other.i);
  }
  const found: TraceEvent[] = [];
  for (let step = event.step + 1; step <= untilStep && found.length < SHOWN; step++) {
    if (isRunLong()) yield;
    for (const later of timeline.eventsOf(step)) {
      if (later.causes.some((cause) => cause.step === event.step && own.has(cause.i))) {
        found.push(later);
        break;
      }
    }
  }
  return found;
}
