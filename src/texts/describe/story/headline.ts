import { CODE_CAVEATS } from '#analysis/broken-rules/deviations.ts';
import { hasKnownHandlers, hasUnchangedRules } from '#engine/cluster/run-traits.ts';
import { listNotes } from '#story/facts/notes.ts';
import { listStepFacts, listUnusualArrivalFacts } from '#story/facts/step-facts.ts';
import type { StoryFact } from '#story/facts/types.ts';
import { findStepDown, getCopyReceivers } from '#story/headlines.ts';
import { fillTemplate } from '../../template.ts';
import { describeEvent } from '../events/events.ts';
import { countEntries, nameEntries, nameHosts, type StoryTextContext, withLogsOf } from './context.ts';
import { describeFact } from './facts.ts';
import { describeNotes } from './notes.ts';

/** One fact in a few words, and its reason. */
export interface HeadlineText {
  readonly main: string;
  readonly reason?: string;
  /** True if the reason is the same every time, so that anything remarkable may take its place. */
  readonly isReasonUsual?: boolean;
}

/** The facts whose sentence has a list or a value after its colon, and no reason. */
const LISTING_FACTS: ReadonlySet<StoryFact['kind']> = new Set(['partition', 'edited', 'losesData', 'event']);
const NEXT_SENTENCE = /(?:\. |。)(?![^“]*”)(.+)/;
const REASON_OR_NEXT_SENTENCE = /(?:[:.] |[：。])(?![^“]*”)(.+)/;

/** Splits the row's sentence about a fact into its statement and its reason. The headline and the card lead with it. */
export function describeLead(fact: StoryFact, context: StoryTextContext): HeadlineText {
  const isLearnt = fact.kind === 'commits' && fact.wasInheritedCommitted;
  const sentence = describeFact(isLearnt ? { ...fact, inherited: null } : fact, context);
  const end = (LISTING_FACTS.has(fact.kind) ? NEXT_SENTENCE : REASON_OR_NEXT_SENTENCE).exec(sentence);
  if (end?.[1] === undefined) return { main: sentence };

  // A command keeps its case.
  const reason = end[1].replace(/^[a-z]+(?= )/, (word) => word.charAt(0).toUpperCase() + word.slice(1));
  return { main: sentence.slice(0, end.index) + context.texts.fullStop, reason };
}

export function describeHeadline(fact: StoryFact, textContext: StoryTextContext): HeadlineText {
  const context = withLogsOf(fact.steps, textContext);
  const { timeline } = context;
  const text = addReason(describeCopiesInFlight(fact, context) ?? describeLead(fact, context), fact, context);

  // Raft's reason does not hold for a step that goes against Raft.
  const [note] = describeNotes(listNotes(fact.steps, timeline), context);
  if (note !== undefined) return { main: withAnswer(text.main, fact, context), reason: note };

  const [arrival] = listUnusualArrivalFacts(fact.steps[0], timeline);
  if (arrival?.kind !== 'receives' || arrival === fact) return text;
  const delivery = describeFact(arrival, context);
  return refersToArrival(fact)
    ? { main: delivery, reason: describeFact(fact, context) }
    : { reason: delivery, ...text };
}

/** Whether a fact's sentence calls the message "it", so that its arrival must come first. */
export function refersToArrival({ kind }: StoryFact): boolean {
  return kind === 'unaffected' || kind === 'countsReply';
}

const ANSWERS: readonly StoryFact['kind'][] = [
  'votes',
  'refuses',
  'stores',
  'rejects',
  'acceptsHeartbeat',
  'acknowledges',
];

/**
 * Adds the server's answer to a headline about stepping down. If it goes against Raft in the same step, the note is
 * about that answer, which must be told too.
 */
function withAnswer(main: string, { kind, steps }: StoryFact, context: StoryTextContext): string {
  const facts = kind === 'stepsDown' ? listStepFacts(steps[0], context.timeline) : [];
  const answer = facts.find((other) => ANSWERS.includes(other.kind));
  return answer === undefined ? main : main + context.texts.betweenSentences + describeLead(answer, context).main;
}

/** Adds what a row leaves to its lanes or to the facts around it. */
function addReason(lead: HeadlineText, fact: StoryFact, context: StoryTextContext): HeadlineText {
  const { timeline, name, texts } = context;
  const { headlines } = texts.story;
  const { main } = lead;
  const isRaft = hasKnownHandlers(timeline.spec);
  const withUsual = (reason: string, holds: boolean): HeadlineText =>
    holds ? { main, reason, isReasonUsual: true } : { main };
  // Under a changed rule, a server can count votes or copies that do not exist, in a step that is itself correct.
  const hasTrueCounts = isRaft && hasUnchangedRules(timeline.spec);

  switch (fact.kind) {
    case 'campaigns':
      return withUsual(fact.isPreVote ? headlines.preVoteReason : headlines.voteReason, isRaft);
    case 'wins':
      return withUsual(headlines.winReason, hasTrueCounts);
    case 'commits':
      return withUsual(fillTemplate(headlines.commitReason, { size: countEntries(fact.entries) }), hasTrueCounts);
    case 'alreadyWon':
      return { main, reason: headlines.alreadyWonReason };
    case 'tooFewCopies':
      if (fact.olderTerm !== null) return lead;
      return { main, reason: 2 * fact.holders > fact.count.voters ? headlines.tooFewReplies : headlines.tooFewReason };
    case 'erases': {
      const stepDown = findStepDown(fact, timeline);
      if (stepDown === undefined) return lead;
      const sentences = [lead.reason ?? [], describeFact({ ...stepDown, cause: 'other' }, context)].flat();
      return { main, reason: sentences.join(texts.betweenSentences) };
    }
    case 'event': {
      const event = { server: fact.hosts[0] ?? null, fact: fact.event };
      const { sentence } = describeEvent(event, name, texts, isRaft ? null : CODE_CAVEATS);
      return sentence.startsWith(main) ? lead : { main, reason: sentence };
    }
    default:
      return lead;
  }
}

/** More followers than this are not named. */
const MAX_NAMED_FOLLOWERS = 3;

/** A headline appears with the first copy, while the others may still be lost. Null if no other is on its way. */
function describeCopiesInFlight(fact: StoryFact, context: StoryTextContext): HeadlineText | null {
  if (fact.kind !== 'stores' || fact.senderChange !== null || !hasKnownHandlers(context.timeline.spec)) return null;

  const { headlines } = context.texts.story;
  const values = { leader: context.name(fact.leader), entries: nameEntries(fact.entries, context) };
  const receivers = getCopyReceivers(fact, context.timeline);
  if (receivers === 'all') return { main: fillTemplate(headlines.copiesToAll, values) };
  if (receivers.length > MAX_NAMED_FOLLOWERS) return { main: fillTemplate(headlines.copiesToSeveral, values) };
  if (receivers.length <= 1) return null;
  return { main: fillTemplate(headlines.sendsTo, { ...values, ...nameHosts(receivers, context) }) };
}
