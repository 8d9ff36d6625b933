import type { RaftGuaranteeCaveats } from '#analysis/broken-rules/deviations.ts';
import type { Fact, FactType, TraceEvent } from '#engine/cluster/types.ts';
import { getProtocolFormatters } from '../../protocols/formatters.ts';
import { fillTemplateUnchecked } from '../../template.ts';
import type { Texts } from '../../texts.ts';
import type { EventText, HostNamer } from '../../types.ts';
import { editEventDescribers } from '../edits.ts';
import { getVariantValues, toTemplateValues } from '../template-values.ts';
import { clientEventDescribers } from './client-events.ts';
import { getDeviationTemplate, isDecisionOverruled } from './deviations.ts';
import {
  chooseEventText,
  type EventDescriber,
  type EventDescriberMap,
  type EventInRole,
  type EventTextContext,
  type SelfDescribingFactType,
} from './event-context.ts';
import { raftEventDescribers } from './raft-events.ts';
import { simulationEventDescribers } from './simulation-events.ts';

type DescribedFactType = Exclude<FactType, 'Did'>;

/** Covers every fact type. A new type is a compile error here, unless its texts need only the fact's own fields. */
const describers: {
  readonly [T in Exclude<DescribedFactType, SelfDescribingFactType>]: EventDescriber<T>;
} & EventDescriberMap = {
  ...simulationEventDescribers,
  ...raftEventDescribers,
  ...clientEventDescribers,
  ...editEventDescribers,
};

/**
 * The sentences that assume that a server's view of the others is correct. If the run is not Raft, the title is used
 * instead.
 */
const SENTENCES_ASSUMING_RAFT: ReadonlySet<string> = new Set<keyof Texts['eventSentences']>([
  ...(['wins', 'committed', 'commitLearnt', 'logsMatch', 'MatchAdvanced', 'MatchKept', 'TargetCaughtUp'] as const),
  ...(['NextIndexLowered', 'roundConfirmed', 'ReadIndexGiven', 'readIndex', 'lease', 'StaleRequestRefused'] as const),
  'logsMatchWithEntries',
]);

/** The sentences that rely on what Raft does in other steps, such as resetting a timer or holding messages. */
const SENTENCES_ASSUMING_LISTING: ReadonlySet<string> = new Set<keyof Texts['eventSentences']>([
  ...(['timesOut', 'timesOutAgain', 'asksForPreVotes', 'asksForPreVotesAgain', 'winsPreVotes'] as const),
  ...(['timesOutByHand', 'asksForPreVotesByHand', 'readAwaitsCommit'] as const),
  ...(['startsAsFollower', 'Restarted', 'diskHangs', 'WriteStarted', 'EntriesDurable', 'BatchSent'] as const),
  ...(['notCommitted', 'logsDiffer', 'LeaderHeard', 'operationFailed', 'resendsRequests'] as const),
]);

function isInDoubt(sentence: string, doubts: RaftGuaranteeCaveats | null): boolean {
  if (doubts === null) return false;
  return (
    SENTENCES_ASSUMING_RAFT.has(sentence) || (doubts.hasEditedCode === true && SENTENCES_ASSUMING_LISTING.has(sentence))
  );
}

/**
 * Describes what happened in an event. `doubts` is set if the run is not correct Raft.
 * The sentences about timeouts and accepted AppendEntries also need `stepEvents`, the trace events of the same step.
 */
export function describeEvent(
  event: EventInRole,
  name: HostNamer,
  texts: Texts,
  doubts: RaftGuaranteeCaveats | null,
  stepEvents: readonly TraceEvent[] = [],
): EventText {
  const { server, fact, role } = event;
  const stepFacts = stepEvents.map((each) => each.fact);
  const received = stepFacts.find((each) => each.type === 'MessageReceived')?.envelope.message;
  const isFiredByHand = stepFacts.some((each) => each.type === 'TimerFired' && each.byHand);
  const sent = stepFacts.flatMap((each) => (each.type === 'MessageSent' ? each.envelope : []));
  const who = server === null ? '' : name(server);
  const context: EventTextContext = { self: server, who, name, texts, role, stepFacts, received, sent, isFiredByHand };

  const [title, sentence] =
    fact.type === 'Did'
      ? getProtocolFormatters().describeProtocolEvent(fact, context)
      : describeFact(fact, context, doubts);
  return { title, sentence };
}

function describeFact(
  fact: Exclude<Fact, { type: 'Did' }>,
  context: EventTextContext,
  doubts: RaftGuaranteeCaveats | null,
): readonly [string, string] {
  const { eventTitles, eventSentences, fullStop, betweenSentences } = context.texts;
  const describer: EventDescriber<FactType> | undefined = describers[fact.type];
  const choice =
    describer?.(fact, context) ?? chooseEventText(fact.type as 'Paused', toTemplateValues(fact, context.name));
  const values = { ...choice.values, ...getVariantValues(context.name), who: context.who };
  const title = fillTemplateUnchecked(eventTitles[choice.title], values);

  const sentences: Readonly<Record<string, string>> = eventSentences;
  const decision = 'decision' in fact ? fact.decision : undefined;
  if (decision !== undefined && isDecisionOverruled(decision)) {
    return [
      title,
      title +
        fullStop +
        betweenSentences +
        fillTemplateUnchecked(getDeviationTemplate(fact, decision, context.texts), values),
    ];
  }

  // Edited code and replaced rules borrow Raft's events if the outcome is alike. They need not have made their comparisons.
  const isBorrowed = (doubts?.hasEditedCode ?? doubts?.isRuleReplaced) === true && decision !== undefined;
  const sentence = isBorrowed || isInDoubt(choice.sentence, doubts) ? undefined : sentences[choice.sentence];
  return [title, sentence === undefined ? `${title}${fullStop}` : fillTemplateUnchecked(sentence, values)];
}
