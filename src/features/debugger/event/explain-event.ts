import { getGuaranteeCaveatsAt } from '#analysis/broken-rules/deviations.ts';
import { hasKnownHandlers } from '#engine/cluster/run-traits.ts';
import type { TraceEvent } from '#engine/cluster/types.ts';
import { listStepFacts, listUnusualArrivalFacts } from '#story/facts/step-facts.ts';
import { findStoryStep } from '#story/rows.ts';
import { explainEvent } from '#texts/describe/events/decisions.ts';
import { describeEventInRun, findEditedStep, isToldByItsStep, withRole } from '#texts/describe/story/event-in-run.ts';
import { describeFact } from '#texts/describe/story/facts.ts';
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

/** Explains an event: by itself if it `isSelected`, and otherwise as standing for its whole step. */
export function describeReason(
  timeline: Timeline,
  event: TraceEvent,
  isSelected: boolean,
  { name, texts }: { readonly name: HostNamer; readonly texts: Texts },
): EventReason {
  const explain = (each: TraceEvent): ExplainedEvent => explainEventInRun(timeline, each, name, texts);

  const departures = listDepartures(timeline, event.step, texts, name);
  if (departures.length > 0) {
    const { title, sentence, ruling } = explain(event);
    const reason = departures.join(texts.betweenSentences);
    // The sentence of a decision that goes against Raft would say the same again.
    if (ruling === null) return { title, outcome: null, reason, background: sentence, isAgainstRaft: true };
    return { title, outcome: title + texts.fullStop, reason, background: '', isAgainstRaft: true };
  }

  const accepted = isSelected ? null : findAcceptedEntries(timeline, event);
  const { effect, decision } = accepted ?? { effect: event, decision: event };
  const { title, sentence } = explain(effect);
  const decided = explain(decision);
  // Under a changed rule, `why` begins with the event's sentence. Remove it, because `outcome` says the same.
  const why = decided.ruling?.why.replace(decided.sentence, '').trim();
  const explanation = why ?? describeAsInStory(timeline, event.step, name, texts) ?? sentence;

  const [reason = ''] = explanation.split(SENTENCE_END, 1);
  const outcome = why === undefined ? null : title + texts.fullStop;
  return { title, outcome, reason, background: explanation.slice(reason.length).trim(), isAgainstRaft: false };
}

/**
 * Returns the event that stores entries and its reason, the log matching check. Null if the step stores no entries or
 * `event` is about neither. A follower often learns of a commit in the same step, but the entries matter more.
 */
function findAcceptedEntries(
  timeline: Timeline,
  event: TraceEvent,
): { readonly effect: TraceEvent; readonly decision: TraceEvent } | null {
  if (event.fact.type !== 'EntriesAppended' && event.fact.type !== 'CommitDecided') return null;

  const events = timeline.eventsOf(event.step);
  const effect = events.find(({ fact }) => fact.type === 'EntriesAppended');
  const decision = events.find(({ fact }) => fact.type === 'ConsistencyChecked');
  return effect === undefined || decision === undefined ? null : { effect, decision };
}
