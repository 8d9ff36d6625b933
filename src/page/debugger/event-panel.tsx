import { useCallback, useMemo } from 'react';
import type { Work } from '../../base/work.ts';
import { getCitedRule } from '../../engine/cluster/cited-rule.ts';
import { HEARTBEAT_TIMER, type TraceEvent, type World } from '../../engine/cluster/types.ts';
import { isClient } from '../../engine/simulation/types.ts';
import { getMessageName } from '../../picture/figure/message-appearance.ts';
import type { RuleName } from '../../raft/rules/catalog.ts';
import { isAgainstRaft } from '../../run/timeline/decisions.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import { getGuaranteeCaveatsAt } from '../../run/why-not/deviations.ts';
import { findCauseOfTimeout } from '../../run/why-not/silence-cause.ts';
import { findStepsAgainstRaft } from '../../run/why-not/violation-causes.ts';
import { pickPrincipalEvent } from '../../texts/principal.ts';
import type { DecisionExplanation } from '../../texts/types.ts';
import { Button } from '../controls/button.tsx';
import type { DisplayedStep, TimelineStep } from '../controls/displayed-step.ts';
import { getElementCentre } from '../controls/pointing.ts';
import { useWork } from '../controls/use-work.ts';
import { buildHeadline } from '../headline/headline-content.ts';
import { showRuleInSummary } from '../layout/panes.ts';
import { isAwaitingAnswer } from '../scene/quiz.ts';
import { useAppState } from '../store/hooks.ts';
import { openMenu } from '../store/open-menu.ts';
import { appStore, isRunLong } from '../store/store.ts';
import { useHostNamer, useText, useTextContext } from '../store/text.ts';
import { type ChangedValue, formatPersistentState, formatVolatileState, listServerChanges } from './changes.ts';
import { ConsistencyViolationNote } from './client-panel.tsx';
import { findReceivedMessage, HandlerView } from './handler-view.tsx';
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

function PinButton({ timeline, step }: TimelineStep) {
  const { pin, unpin } = useText().workbench;
  const isPinned = useAppState((state) => state.pinned)?.timeline === timeline;
  return (
    <Button onClick={() => appStore.setState({ pinned: isPinned ? null : { timeline, step } })}>
      {isPinned ? unpin : pin}
    </Button>
  );
}

/** The event pane: the walk through the handler, then the explanation, the state, and the causes and effects. */
export function EventPanel({ timeline, step, steps, i }: Omit<DisplayedStep, 'world'> & { readonly i: number | null }) {
  const texts = useTextContext();
  const { text, name } = texts;
  const hidesAnswer = useAppState(isAwaitingAnswer);
  // The other views keep lighting a selected event's past and future while the cursor moves, so the list stays too.
  const selectedStep = useAppState(({ selection }) =>
    selection?.kind === 'event' && selection.step <= steps ? selection.step : null,
  );
  const headline = useAppState((state) =>
    state.playing ? '' : Object.values(buildHeadline(state, texts, { timeline, step })).join(' '),
  );
  const events = timeline.eventsOf(step);
  const event = (i === null ? pickPrincipalEvent(events) : events[i]) ?? null;
  const worlds = useMemo(
    () => ({ before: timeline.worldAt(Math.max(0, step - 1)), after: timeline.worldAt(step) }),
    [timeline, step],
  );
  if (event === null || (step === 0 && i === null))
    return (
      <>
        <InspectorHeader title={text.workbench.event(step)} />
        <p className="insp-note">{text.inspector.startHint}</p>
      </>
    );
  const { title } = text.describe(event, name, getGuaranteeCaveatsAt(timeline, event));
  const received = findReceivedMessage(events);
  const about =
    received === undefined || i !== null
      ? title
      : text.workbench.receives(
          name(received.to),
          getMessageName(received.message, text, hidesAnswer),
          name(received.from),
        );
  const isViolation = timeline.violations.some((violation) => violation.step === step);
  const chain = !hidesAnswer && <CausalChain {...{ event, timeline, isViolation }} played={steps} />;
  const reason = <Reason event={event} timeline={timeline} headline={headline} />;
  return (
    <>
      <InspectorHeader title={text.workbench.event(step)} about={about} />
      <HandlerView timeline={timeline} step={step} />
      <p className="text-buttons">
        <CompareEventButton step={step} />
        <PinButton timeline={timeline} step={step} />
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
      {isViolation && chain}
      {reason}
      <StateChanges event={event} worlds={worlds} />
      {!isViolation && chain}
      <CausalConesSection timeline={timeline} step={selectedStep ?? step} steps={steps} />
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
  const text = useText();
  return (
    <span className="text-buttons">
      <Button title={text.summary.ruleOnPage} onClick={() => showRuleInSummary(rule)}>
        {text.workbench.rule(text.ruleTitle(rule), text.ruleSource(rule))}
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
function CausalChain(props: {
  readonly event: TraceEvent;
  readonly timeline: Timeline;
  readonly played: number;
  readonly isViolation: boolean;
}) {
  const { event, timeline, played, isViolation } = props;
  const { inspector } = useText();
  const isPlaying = useAppState((state) => state.playing);
  // The search range grows as more of the run is simulated.
  const steps = Math.min(played, event.step + LOOK_AHEAD_STEPS);
  // Explaining dozens of steps takes longer than one frame, so the work is time-sliced.
  const findCauses = useCallback(() => collectCauses(event, timeline), [event, timeline]);
  const findEffects = useCallback(() => collectEffects(event, timeline, steps), [event, timeline, steps]);
  const findDeviations = useCallback(() => collectDeviations(event.step, timeline), [event.step, timeline]);
  const deviations = useWork(isPlaying || !isViolation ? null : findDeviations) ?? [];
  const others = (useWork(isPlaying ? null : findCauses) ?? []).filter(
    ({ step }) => !deviations.some((other) => other.step === step),
  );
  // The deviations come first, where they are seen without scrolling.
  const causes = [...deviations, ...others];
  const effects = useWork(isPlaying ? null : findEffects) ?? [];
  return (
    <>
      {causes.length > 0 && (
        <InspectorSection title={inspector.because}>
          <Links events={causes} marked={deviations} />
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

function Links({
  events,
  marked = [],
}: {
  readonly events: readonly TraceEvent[];
  readonly marked?: readonly TraceEvent[];
}) {
  const text = useText();
  const name = useHostNamer();
  const links = events.map((event) => ({
    ...event,
    title: text.describe(event, name).title,
    warning: marked.includes(event) ? text.workbench.againstRaft : undefined,
  }));
  return <EventLinkList links={links} />;
}

/** Returns an event for each step that led to a violation by not following Raft: the wrong decision, if it left one. */
function* collectDeviations(step: number, timeline: Timeline): Work<TraceEvent[]> {
  return (yield* findStepsAgainstRaft(timeline, step)).flatMap((found) => {
    const events = timeline.eventsOf(found);
    return (
      events.find(({ fact }) => 'decision' in fact && isAgainstRaft(fact.decision)) ?? pickPrincipalEvent(events) ?? []
    );
  });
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
