import { getGuaranteeCaveatsAt } from '#analysis/broken-rules/deviations.ts';
import { hasKnownHandlers } from '#engine/cluster/run-traits.ts';
import type { FactType, TraceEvent } from '#engine/cluster/types.ts';
import { listStepFacts, listUnusualArrivalFacts } from '#story/facts/step-facts.ts';
import type { StoryFact } from '#story/facts/types.ts';
import { findStoryStep } from '#story/rows.ts';
import { explainEvent } from '#texts/describe/events/decisions.ts';
import {
  describeEventInRun,
  findEditedStep,
  findEventLead,
  isToldByItsStep,
  withRole,
} from '#texts/describe/story/event-in-run.ts';
import { describeFact } from '#texts/describe/story/facts.ts';
import { describeLead, type HeadlineText } from '#texts/describe/story/headline.ts';
import type { Texts } from '#texts/texts.ts';
import type { ExplainedEvent, HostNamer } from '#texts/types.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { listDepartures } from './event-faults.ts';

/** Like `describeEventInRun`, and adds Raft's reason where that holds for the code that has run. */
export function explainEventInRun(
  timeline: Timeline,
  event: TraceEvent,
  name: HostNamer,
  texts: Texts,
): ExplainedEvent {
  const step = findEditedStep(timeline, event);
  // Raft's reason for a new role is about earlier steps too, such as those that did not reset the timer.
  const lacksReason = step !== null && (isToldByItsStep(event, step) || event.fact.type === 'RoleChanged');
  if (lacksReason) return { ...describeEventInRun(timeline, event, name, texts), ruling: null };

  const caveats = getGuaranteeCaveatsAt(timeline, event);
  return explainEvent(withRole(timeline, event), name, texts, caveats, timeline.eventsOf(event.step));
}

/**
 * Returns the story's words for a step whose events do not say what it is about: a late, stale or duplicated message, or
 * an order that finds no leader. Null for any other step.
 */
function describeAsInStory(timeline: Timeline, number: number, name: HostNamer, texts: Texts): string | null {
  // Under edited code the event's own sentence must show, since it names the difference from Raft.
  const step = hasKnownHandlers(timeline.spec) ? findStoryStep(timeline, number) : undefined;
  if (step === undefined) return null;

  const unsent = listStepFacts(step, timeline).filter(({ kind }) => kind === 'noLeaderForOrder');
  const facts = [...unsent, ...listUnusualArrivalFacts(step, timeline)];
  return facts.map((fact) => describeFact(fact, { timeline, name, texts })).join(texts.betweenSentences) || null;
}

export interface EventReason {
  readonly title: string;
  /** What the server has done, as a sentence. Null if the reason says so itself. */
  readonly outcome: string | null;
  /** What has decided this event, or how it goes against Raft. */
  readonly reason: string;
  /** What explains the reason. It is mostly the general rule, and may be empty. */
  readonly background: string;
  readonly isAgainstRaft: boolean;
}

const SENTENCE_END = /(?<=\.) |(?<=。)/;

/** Explains an event. The principal one stands for its step, and leads with the words of the story. */
export function describeReason(
  timeline: Timeline,
  event: TraceEvent,
  { name, texts }: { readonly name: HostNamer; readonly texts: Texts },
): EventReason {
  const fact = findEventLead(timeline, event);
  const lead = fact && describeLead(fact, { timeline, name, texts });
  const cause = fact === null ? undefined : findDecidingEvent(timeline, fact);
  const own = explainEventInRun(timeline, cause ?? event, name, texts);
  const outcome = lead?.main ?? own.title + texts.fullStop;
  const title = outcome.slice(0, -texts.fullStop.length);

  const join = (...parts: (string | undefined)[]): string => parts.filter(Boolean).join(texts.betweenSentences);
  const aside = fact !== null && leavesEventUntold(fact, event) ? own.title + texts.fullStop : '';

  const departures = listDepartures(timeline, event.step, texts, name);
  if (departures.length > 0) {
    const reason = join(...departures);
    // The sentence of a decision that goes against Raft would say the same again.
    if (lead !== null || own.ruling !== null) return { title, outcome, reason, background: aside, isAgainstRaft: true };
    return { title, outcome: null, reason, background: own.sentence, isAgainstRaft: true };
  }

  // Under a changed rule, `why` begins with the event's sentence. Remove it, because `outcome` says the same.
  const why = own.ruling?.why.replace(own.sentence, '').trim();
  const told = why ?? describeAsInStory(timeline, event.step, name, texts) ?? own.sentence;
  const added = lead === null ? told : omitLead(told, lead, own, texts);
  const explanation = aside === '' ? added : join(lead?.reason, aside, why);

  const [reason = ''] = explanation.split(SENTENCE_END, 1);
  const background = explanation.slice(reason.length).trim();
  const hasOutcome = lead !== null || why !== undefined;
  return { title, outcome: hasOutcome ? outcome : null, reason, background, isAgainstRaft: false };
}

/** Whether a lead is about something else than the step's vote, election or removal, which the card then adds. */
function leavesEventUntold({ kind }: StoryFact, { fact: { type } }: TraceEvent): boolean {
  if (kind === 'splitVote' || kind === 'alreadyWon') return true;
  return kind === 'acknowledges' && type === 'LogTruncated';
}

/** Returns what an explanation adds to the card's lead, or else the lead's own reason. */
function omitLead(explanation: string, lead: HeadlineText, { title }: ExplainedEvent, texts: Texts): string {
  const repeated = [lead.main, title + texts.fullStop];
  const added = explanation.split(SENTENCE_END).filter((sentence) => !repeated.includes(sentence));
  return added.join(texts.betweenSentences) || (lead.reason ?? '');
}

/** The events that explain a fact better than its step's principal event, the best one first. */
const DECIDING_EVENTS: { readonly [Kind in StoryFact['kind']]?: readonly FactType[] } = {
  stores: ['ConfigurationAdopted', 'ConsistencyChecked'],
  follows: ['RoleChanged', 'TermChanged', 'LeaderHeard'],
  takesSnapshot: ['SnapshotDecided', 'SnapshotTaken'],
};

function findDecidingEvent(timeline: Timeline, lead: StoryFact): TraceEvent | undefined {
  const events = timeline.eventsOf(lead.steps[0].step);
  const types =
    lead.kind === 'event' && lead.event.type !== 'OrderGiven' ? [lead.event.type] : DECIDING_EVENTS[lead.kind];
  return types?.flatMap((type) => events.findLast(({ fact }) => fact.type === type) ?? [])[0];
}
