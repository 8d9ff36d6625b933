import { CODE_CAVEATS } from '#analysis/broken-rules/deviations.ts';
import { hasKnownHandlers, hasUnchangedRules } from '#engine/cluster/run-traits.ts';
import { listNotes } from '#story/facts/notes.ts';
import { listStepFacts, listUnusualArrivalFacts } from '#story/facts/step-facts.ts';
import type { StoryFact } from '#story/facts/types.ts';
import { findStepDown, getCopyReceivers } from '#story/headlines.ts';
import type { Objection } from '#story/reasons.ts';
import { fillTemplate, fillTemplateUnchecked } from '../../template.ts';
import { describeCodeProblem } from '../edits.ts';
import { describeEvent } from '../events/events.ts';
import { toTemplateValues } from '../template-values.ts';
import {
  countEntries,
  isOnlyRaftsReason,
  nameAsSubject,
  nameEntries,
  nameHosts,
  nameOperations,
  type StoryTextContext,
  withLogsOf,
} from './context.ts';
import { describeFact } from './facts.ts';
import { describeNotes } from './notes.ts';

/** One fact in a few words, and its reason. */
export interface HeadlineText {
  readonly main: string;
  readonly reason?: string;
  /** True if the reason is the same every time, so that anything remarkable may take its place. */
  readonly isReasonUsual?: boolean;
}

export function describeHeadline(fact: StoryFact, textContext: StoryTextContext): HeadlineText {
  const context = withLogsOf(fact.steps, textContext);
  const { timeline } = context;
  const text =
    keepShared(fact, context) ??
    shortenUnderCode(fact, context) ??
    shortenElectionFact(fact, context) ??
    shortenLogFact(fact, context) ??
    shortenOtherFact(fact, context);

  // Raft's reason does not hold for a step that goes against Raft.
  const [note] = describeNotes(listNotes(fact.steps, timeline), context);
  if (note !== undefined) return { main: withAnswer(text.main, fact, context), reason: note };

  const [arrival] = listUnusualArrivalFacts(fact.steps[0], timeline);
  if (text.reason !== undefined || arrival?.kind !== 'receives' || arrival === fact) return text;
  // The outcome of a message says "it", so the message comes first.
  return { main: describeFact(arrival, context), reason: text.main };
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
  return answer === undefined ? main : main + context.texts.betweenSentences + describeHeadline(answer, context).main;
}

/**
 * Returns the row's full sentence if a fact is said of several servers at once and its short form is about one.
 * Otherwise null.
 */
function keepShared(fact: StoryFact, context: StoryTextContext): HeadlineText | null {
  const isSingular =
    fact.kind === 'refuses' || fact.kind === 'rejects' || (fact.kind === 'stores' && fact.senderChange !== null);
  return isSingular && fact.hosts.length > 1 ? { main: describeFact(fact, context) } : null;
}

/** The facts whose usual headlines say what Raft has done before or does next, which edited code need not. */
const FACTS_ASSUMING_RAFT: ReadonlySet<StoryFact['kind']> = new Set(['campaigns', 'wins', 'stores', 'commits']);

function shortenUnderCode(fact: StoryFact, context: StoryTextContext): HeadlineText | null {
  if (hasKnownHandlers(context.timeline.spec) || !FACTS_ASSUMING_RAFT.has(fact.kind)) return null;
  return { main: describeFact(fact.kind === 'commits' ? { ...fact, count: null } : fact, context) };
}

/**
 * Adds a reason about a majority, unless a rule is changed. A server can then count votes or copies that do not exist,
 * in a step that is itself correct.
 */
function withMajorityReason(main: string, reason: string, { timeline }: StoryTextContext): HeadlineText {
  return hasUnchangedRules(timeline.spec) ? { main, reason, isReasonUsual: true } : { main };
}

function shortenElectionFact(fact: StoryFact, context: StoryTextContext): HeadlineText | null {
  const { headlines } = context.texts.story;
  const subjects = nameHosts(fact.hosts, context);

  switch (fact.kind) {
    case 'campaigns':
      return {
        main: fillTemplate(fact.isPreVote ? headlines.asksForPreVotes : headlines.asksForVotes, {
          ...subjects,
          term: fact.term,
        }),
        reason: fact.isPreVote ? headlines.preVoteReason : headlines.voteReason,
        isReasonUsual: true,
      };
    case 'refuses': {
      const candidate = context.name(fact.candidate);
      const refusal = fact.isPreVote ? headlines.refusesPreVote : headlines.refuses;
      const main = fillTemplate(fact.isIgnored ? headlines.ignores : refusal, { ...subjects, candidate });
      return withObjection(main, fact.objection, { ...subjects, sender: candidate }, context);
    }
    case 'splitVote':
      return { main: fillTemplate(headlines.split, { term: fact.term }), reason: headlines.splitReason };
    case 'alreadyWon':
      return { main: describeFact(fact, context), reason: headlines.alreadyWonReason };
    case 'wins':
      return withMajorityReason(describeFact(fact, context), headlines.winReason, context);
    case 'stepsDown': {
      const main = describeFact({ ...fact, cause: 'other' }, context);
      if (fact.cause === 'other') return { main };
      return {
        main,
        reason: fillTemplate(headlines.stepDownReasons[fact.cause], { sender: nameHosts([fact.sender], context).who }),
      };
    }
    default:
      return null;
  }
}

function shortenLogFact(fact: StoryFact, context: StoryTextContext): HeadlineText | null {
  if (!('entries' in fact) || fact.entries === null) return null;
  const { headlines, logs } = context.texts.story;
  const values = {
    ...nameHosts(fact.hosts, context),
    entries: nameEntries(fact.entries, context),
    size: countEntries(fact.entries),
  };

  switch (fact.kind) {
    case 'appends':
      return { main: fact.isRepeat ? describeFact(fact, context) : fillTemplate(logs.appends, values) };
    case 'stores':
      return shortenCopy(fact, context);
    case 'erases':
      return withStepDown(shortenErasure(fact, context), fact, context);
    case 'commits': {
      const main = fillTemplate(logs.commits, { ...values, leader: values.who });
      if (fact.inherited === null || fact.wasInheritedCommitted)
        return withMajorityReason(main, fillTemplate(headlines.commitReason, values), context);
      return {
        main,
        reason: fillTemplate(headlines.commitsAlong, { inherited: nameEntries(fact.inherited, context) }),
      };
    }
    case 'withholdsCommit':
      if (fact.cause === 'cannotKnow') return null;
      if (fact.cause === 'rule') return { main: fillTemplate(headlines.withholds, values) };
      return { main: fillTemplate(headlines.mayNotCommit, values), reason: headlines.oldTermReason };
    case 'tooFewCopies':
      if (fact.olderTerm !== null)
        return { main: fillTemplate(headlines.mayNotCommit, values), reason: headlines.oldTermReason };
      // The table locks an entry that a majority has, whatever its leader knows.
      if (2 * fact.holders > fact.count.voters)
        return { main: fillTemplate(headlines.cannotCount, values), reason: headlines.tooFewReplies };
      return { main: fillTemplate(headlines.cannotCommit, values), reason: headlines.tooFewReason };
    default:
      return null;
  }
}

/** More followers than this are not named. */
const MAX_NAMED_FOLLOWERS = 3;

function shortenCopy(fact: Extract<StoryFact, { kind: 'stores' }>, context: StoryTextContext): HeadlineText {
  const { headlines } = context.texts.story;
  const values = {
    ...nameHosts(fact.hosts, context),
    leader: context.name(fact.leader),
    entries: nameEntries(fact.entries, context),
  };
  if (fact.senderChange !== null)
    return {
      main: fillTemplate(headlines.stores, values),
      reason: fillTemplate(headlines.sentEarlier[fact.senderChange], values),
    };

  const receivers = getCopyReceivers(fact, context.timeline);
  if (receivers === 'all') return { main: fillTemplate(headlines.copiesToAll, values) };
  if (receivers.length > MAX_NAMED_FOLLOWERS) return { main: fillTemplate(headlines.copiesToSeveral, values) };
  // The other copies are still on their way, and may be lost.
  if (receivers.length > 1)
    return { main: fillTemplate(headlines.sendsTo, { ...values, ...nameHosts(receivers, context) }) };
  return { main: describeFact(fact, context) };
}

function withStepDown(text: HeadlineText, fact: StoryFact, context: StoryTextContext): HeadlineText {
  const stepDown = findStepDown(fact, context.timeline);
  if (stepDown === undefined) return text;
  const sentences = [text.reason ?? [], describeHeadline(stepDown, context).main].flat();
  return { main: text.main, reason: sentences.join(context.texts.betweenSentences) };
}

function shortenErasure(
  { entries, replacement, snapshot, wasUncommitted }: Extract<StoryFact, { kind: 'erases' }>,
  context: StoryTextContext,
): HeadlineText {
  const { headlines } = context.texts.story;
  const values = { removed: nameAsSubject(entries, context), size: countEntries(entries) };

  const main =
    snapshot === null
      ? fillTemplate(replacement === null ? headlines.erased : headlines.overwritten, values)
      : fillTemplate(headlines.erasedBySnapshot, { ...values, leader: context.name(snapshot.leader) });
  return wasUncommitted ? { main, reason: fillTemplate(headlines.neverCommitted, values) } : { main };
}

function shortenOtherFact(fact: StoryFact, context: StoryTextContext): HeadlineText {
  const { name, texts } = context;
  const subjects = nameHosts(fact.hosts, context);

  switch (fact.kind) {
    case 'rejects': {
      const main = describeFact({ ...fact, objection: null }, context);
      return withObjection(main, fact.objection, { ...subjects, sender: name(fact.leader) }, context);
    }
    case 'sends': {
      if (!fact.isRetry) return { main: describeFact(fact, context) };
      // The headline stands through later retries, which go to other servers, so it names none.
      const command = nameOperations(fact.operations, context);
      return { main: fillTemplate(texts.story.headlines.sendsAgain, { ...subjects, command }) };
    }
    case 'edited':
      return { main: fillTemplate(texts.story.headlines.edited, subjects), reason: describeFact(fact, context) };
    case 'codeFails': {
      const { title } = describeEvent({ server: fact.hosts[0] ?? null, fact: fact.event }, name, texts, null);
      return { main: title + texts.fullStop, reason: describeCodeProblem(fact.event.failure, texts) };
    }
    case 'event': {
      const caveats = hasKnownHandlers(context.timeline.spec) ? null : CODE_CAVEATS;
      const { title, sentence } = describeEvent(
        { server: fact.hosts[0] ?? null, fact: fact.event },
        name,
        texts,
        caveats,
      );
      const main = title + texts.fullStop;
      return main === sentence ? { main } : { main, reason: sentence };
    }
    default:
      return { main: describeFact(fact, context) };
  }
}

function withObjection(
  main: string,
  objection: Objection | null,
  names: { readonly who: string; readonly sender: string },
  context: StoryTextContext,
): HeadlineText {
  if (objection === null) return { main };

  const { name, texts } = context;
  const template = texts.story.headlines.objections[objection.kind];
  const reason = fillTemplateUnchecked(template, { ...toTemplateValues(objection, name), ...names });
  if (!isOnlyRaftsReason(objection, context)) return { main, reason };
  return { main, reason: fillTemplate(texts.story.headlines.reasonUnderRaft, { reason }) };
}
