import { useCallback, useMemo } from 'react';
import { formatMs } from '../../base/time.ts';
import type { Work } from '../../base/work.ts';
import { getCitedRule } from '../../engine/cluster/cited-rule.ts';
import { HEARTBEAT_TIMER, type TraceEvent, type World } from '../../engine/cluster/types.ts';
import { isClient } from '../../engine/simulation/types.ts';
import type { RuleName } from '../../raft/rules/catalog.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import { getGuaranteeCaveatsAt } from '../../run/why-not/deviations.ts';
import { findCauseOfTimeout } from '../../run/why-not/silence-cause.ts';
import { pickPrincipalEvent } from '../../texts/principal.ts';
import type { DecisionExplanation } from '../../texts/types.ts';
import { getElementCentre } from '../gestures/pointing.ts';
import { buildHeadline, useTextContext } from '../headline/headline-content.ts';
import { Button } from '../shared/button.tsx';
import type { DisplayedStep, TimelineStep } from '../shared/displayed-step.ts';
import { useWork } from '../shared/use-work.ts';
import { useAppState } from '../state/hooks.ts';
import { openMenu } from '../state/open-menu.ts';
import { showRuleInSummary } from '../state/panels.ts';
import { isAwaitingAnswer } from '../state/quiz.ts';
import { appStore, isRunLong } from '../state/store.ts';
import { useHostNamer, useText } from '../state/text.ts';
import { type ChangedValue, formatPersistentState, formatVolatileState, listServerChanges } from './changes.ts';
import { ConsistencyViolationNote } from './client-panel.tsx';
import {
  DiskAndMemoryState,
  EventLinkList,
  InspectorHeader,
  InspectorSection,
  NameValueSection,
  useShowMoreList,
} from './inspector-components.tsx';
import {
  CausalConesSection,
  CompareEventButton,
  EventComparisonSection,
  LogicalClocksSection,
} from './order-section.tsx';
import { explainEvent } from './reason.ts';

/** Details panel for an event: its explanation, the compared values, the state changes, and its causes and effects. */
export function EventPanel({ timeline, step, steps, i }: Omit<DisplayedStep, 'world'> & { readonly i: number | null }) {
  const texts = useTextContext();
  const { text, name } = texts;
  const isComparing = useAppState(({ compared }) => compared !== null);
  const hidesAnswer = useAppState(isAwaitingAnswer);
  const headline = useAppState((state) =>
    state.playing ? '' : Object.values(buildHeadline(state, texts, { timeline, step })).join(' '),
  );
  const events = timeline.eventsOf(step);
  const event = (i === null ? pickPrincipalEvent(events) : events[i]) ?? null;
  const worlds = useMemo(
    () => ({ before: timeline.worldAt(Math.max(0, step - 1)), after: timeline.worldAt(step) }),
    [timeline, step],
  );
  if (event === null || (step === 0 && i === null)) return <p className="insp-note">{text.inspector.startHint}</p>;
  const { title, sentence } = text.describe(event, name, getGuaranteeCaveatsAt(timeline, event));
  // The title of the current event is hidden, because the headline and the timeline already show it.
  const isInHeadline = i === null || headline.includes(sentence);
  const reason = <Reason event={event} timeline={timeline} headline={headline} />;
  return (
    <>
      <div className={isInHeadline ? 'visually-hidden' : undefined}>
        <InspectorHeader title={title} about={text.inspector.eventNumber(step, formatMs(event.atUs))} />
      </div>
      {!isComparing && reason}
      <p className="text-buttons">
        <CompareEventButton step={step} />
        <Button
          aria-haspopup="menu"
          onClick={({ currentTarget }) =>
            openMenu({ kind: 'event', step, i: event.i }, getElementCentre(currentTarget))
          }
        >
          {text.inspector.more}
        </Button>
      </p>
      <EventComparisonSection timeline={timeline} step={step} />
      {isComparing && reason}
      <StateChanges event={event} worlds={worlds} />
      {!hidesAnswer && <CausalChain event={event} timeline={timeline} played={steps} />}
      <CausalConesSection timeline={timeline} step={step} steps={steps} />
      <LogicalClocksSection timeline={timeline} step={step} />
      <OtherStepEvents events={events} shown={event} />
    </>
  );
}

/** Shows why an event happened (unless the headline does), the deciding rule and the values that the rule compared. */
function Reason(props: Pick<TimelineStep, 'timeline'> & { readonly event: TraceEvent; readonly headline: string }) {
  const { event, timeline, headline } = props;
  const { text, name } = useTextContext();
  const { why, broken, ruling } = useMemo(
    () => explainEvent(event, timeline, text, name),
    [event, timeline, text, name],
  );
  const rule = ruling?.rule ?? (name.isLesson === true ? null : getCitedRule(event.fact));
  const link = rule !== null && <RuleLink rule={rule} />;
  const stale = timeline.staleReads.find(({ step }) => step === event.step);
  if (useAppState(isAwaitingAnswer))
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
        <InspectorSection title={text.inspector.stale}>
          <ConsistencyViolationNote found={stale} />
        </InspectorSection>
      )}
    </>
  );
}

/** Button with a rule's title and source that opens the rule in the list of all rules. */
function RuleLink({ rule }: { readonly rule: RuleName }) {
  const { summary, ruleAndSource } = useText();
  return (
    <span className="text-buttons">
      <Button title={summary.ruleOnPage} onClick={() => showRuleInSummary(rule)}>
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

function StateChanges(props: {
  readonly event: TraceEvent;
  readonly worlds: { readonly before: World; readonly after: World };
}) {
  const text = useText();
  const name = useHostNamer();
  const { server } = props.event;
  const { before, after } = props.worlds;
  if (server === null || isClient(server)) return null;
  const state = after.hosts.find((host) => host.address === server)?.state;
  if (state?.kind !== 'server') return null;
  const changes: readonly ChangedValue[] = listServerChanges(before, after, server, text, name);
  const { inspector } = text;
  return (
    <>
      <NameValueSection
        title={inspector.changedOn(name(server))}
        rows={changes.map((change) => [
          change.name,
          <span key={change.name}>
            <del>{change.was}</del> <ins>{change.now}</ins>
          </span>,
        ])}
      />
      <DiskAndMemoryState
        disk={formatPersistentState(state.raft, text, name)}
        memory={formatVolatileState(state.raft, text, name)}
        renderValue={(field, value) => (changes.some((change) => change.name === field) ? <ins>{value}</ins> : value)}
      />
    </>
  );
}

function OtherStepEvents({ events, shown }: { readonly events: readonly TraceEvent[]; readonly shown: TraceEvent }) {
  const text = useText();
  const name = useHostNamer();
  const [others, more] = useShowMoreList(events.filter((event) => event !== shown));
  if (others.length === 0) return null;
  return (
    <InspectorSection title={text.inspector.alsoInStep}>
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
    </InspectorSection>
  );
}

/** Number of later steps that are searched for the effects of an event. */
const LOOK_AHEAD_STEPS = 60;
const MAX_CHAIN_EVENTS = 6;

/** Lists an event's causes, back to the root cause, and its effects so far. Each row seeks to its event. */
function CausalChain(props: { readonly event: TraceEvent; readonly timeline: Timeline; readonly played: number }) {
  const { event, timeline, played } = props;
  const { inspector } = useText();
  const isPlaying = useAppState((state) => state.playing);
  // The search range grows as more of the run is simulated.
  const steps = Math.min(played, event.step + LOOK_AHEAD_STEPS);
  // Explaining dozens of steps takes longer than one frame, so the work is time-sliced.
  const findCauses = useCallback(() => collectCauses(event, timeline), [event, timeline]);
  const findEffects = useCallback(() => collectEffects(event, timeline, steps), [event, timeline, steps]);
  const causes = useWork(isPlaying ? null : findCauses) ?? [];
  const effects = useWork(isPlaying ? null : findEffects) ?? [];
  return (
    <>
      {causes.length > 0 && (
        <InspectorSection title={inspector.because}>
          <Links events={causes} />
        </InspectorSection>
      )}
      {effects.length > 0 && (
        <InspectorSection title={inspector.leadsTo}>
          <Links events={effects} />
        </InspectorSection>
      )}
    </>
  );
}

function Links({ events }: { readonly events: readonly TraceEvent[] }) {
  const text = useText();
  const name = useHostNamer();
  const links = events.map((event) => ({ ...event, title: text.describe(event, name).title }));
  return <EventLinkList links={links} />;
}

/**
 * Traces an event's causes through earlier steps and returns the principal event of each step, oldest first. If a
 * server heard nothing from a peer, the event that silenced the peer is a cause and ends the trace.
 */
function* collectCauses(event: TraceEvent, timeline: Timeline): Work<TraceEvent[]> {
  const found = new Map<number, TraceEvent[]>();
  const seen = new Set<string>();
  const queue = [event];
  while (queue.length > 0 && found.size <= 4 * MAX_CHAIN_EVENTS) {
    if (isRunLong()) yield;
    const next = queue.shift() as TraceEvent;
    const silencer = findCauseOfTimeout(next, timeline);
    if (silencer !== null) {
      found.set(silencer.step, [silencer]);
      continue;
    }
    for (const cause of next.causes) {
      const key = `${cause.step}.${cause.i}`;
      const candidate = timeline.eventsOf(cause.step)[cause.i];
      if (candidate === undefined || seen.has(key)) continue;
      seen.add(key);
      if (cause.step !== event.step && cause.step > 0)
        found.set(cause.step, [...(found.get(cause.step) ?? []), candidate]);
      // Stop at the latest heartbeat; earlier ones only lead back to the start of the term.
      if (candidate.fact.type !== 'TimerFired' || candidate.fact.timer !== HEARTBEAT_TIMER) queue.push(candidate);
    }
  }
  return pickPrincipalEvents(found);
}

function pickPrincipalEvents(found: ReadonlyMap<number, TraceEvent[]>): TraceEvent[] {
  const steps = [...found.keys()].sort((a, b) => a - b);
  // Always keep the root cause; drop intermediate steps instead.
  const shown = steps.length <= MAX_CHAIN_EVENTS ? steps : [...steps.slice(0, 1), ...steps.slice(1 - MAX_CHAIN_EVENTS)];
  return shown
    .map((step) => pickPrincipalEvent((found.get(step) ?? []).sort((a, b) => a.i - b.i)))
    .filter((candidate) => candidate !== null);
}

/** Finds events in later steps that were caused by this event or by one of its consequences in the same step. */
function* collectEffects(event: TraceEvent, timeline: Timeline, untilStep: number): Work<TraceEvent[]> {
  const own = new Set<number>([event.i]);
  for (const other of timeline.eventsOf(event.step)) {
    if (other.causes.some((cause) => cause.step === event.step && own.has(cause.i))) own.add(other.i);
  }
  const found: TraceEvent[] = [];
  for (let step = event.step + 1; step <= untilStep && found.length < MAX_CHAIN_EVENTS; step++) {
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
