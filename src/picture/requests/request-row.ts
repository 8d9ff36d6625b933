import type { Address } from '#engine/simulation/types.ts';
import { findWriteDecision } from '#story/commands/decision.ts';
import type { RequestOutcome } from '#story/commands/outcome.ts';
import {
  describeAnswer,
  describeBelief,
  describeBeliefBriefly,
  describeRequest,
  formatRequestLabel,
  listFactPhrases,
} from '#texts/describe/story/requests.ts';
import type { FigureInput } from '../figure-input.ts';
import type { EntryLook } from '../logs/entry-cell.ts';

/** How much a cell stands out. Only a broken guarantee is `harm`. */
export type Tone = 'quiet' | 'plain' | 'strong' | 'harm';

/** What the row of a request shows. It has nothing that an open question hides, so a painter may use all of it. */
export interface RequestRow {
  readonly sentStep: number;
  readonly client: Address;
  readonly label: string;
  /** Null for a request without an entry. */
  readonly entry: { readonly term: number; readonly look: EntryLook } | null;
  /** The cell "was told", and the same as a predicate and as a label. Those two are empty if it is hidden. */
  readonly answer: string;
  readonly belief: string;
  readonly shortBelief: string;
  readonly answerTone: Tone;
  /** The cell "in fact", and then its shorter forms. Empty if it is hidden. */
  readonly facts: readonly string[];
  readonly factTone: Tone;
  /** Whether the fact adds nothing to what the client was told. */
  readonly isAsTold: boolean;
  /** Whether that is so, or else the request has been under way for no longer than any takes. */
  readonly isRoutine: boolean;
  /** The whole row, for a screen reader. */
  readonly sentence: string;
  readonly interval: RequestInterval;
}

interface RequestInterval {
  readonly fromUs: number;
  readonly untilUs: number;
  readonly hasEnded: boolean;
  /** Whether the client has a definite answer. */
  readonly isCertain: boolean;
  readonly runsUs: readonly number[];
  readonly erasedUs: number | null;
  /** The time of the event that decided a write. */
  readonly decidedUs: number | null;
  /** For a stale read, the `sentStep` of the request that it missed. */
  readonly missedStep: number | null;
}

export type RequestInput = Pick<FigureInput, 'timeline' | 'step' | 'name' | 'texts' | 'hidden'>;

export const HIDDEN_CELL = '?';
/** A healthy cluster answers within this many heartbeat intervals. */
const ROUTINE_HEARTBEATS = 2;

export function toRequestRow(outcome: RequestOutcome, input: RequestInput): RequestRow {
  const { timeline, step, hidden, name, texts } = input;
  const { client, operation, sentStep, finished, told, fact, harm, entry, runSteps } = outcome;
  const toUs = (other: number): number => timeline.index.atUs(other);
  const label = formatRequestLabel(operation);
  const [beliefSentence, factSentence] = describeRequest(outcome, input);
  const isCertain = told.kind === 'result' || told.kind === 'failed';

  const believed: RequestRow = {
    sentStep,
    client,
    label,
    entry: null,
    answer: describeAnswer(operation, told, input),
    belief: describeBelief(operation, told, input),
    shortBelief: describeBeliefBriefly(operation, told, input),
    answerTone: getAnswerTone(outcome, false),
    facts: [],
    factTone: 'quiet',
    isAsTold: false,
    isRoutine: false,
    sentence: beliefSentence,
    interval: {
      fromUs: toUs(sentStep),
      untilUs: toUs(finished?.finishedStep ?? step),
      hasEnded: finished !== null,
      isCertain,
      runsUs: [],
      erasedUs: null,
      decidedUs: null,
      missedStep: null,
    },
  };

  if (hidden.commitment && finished !== null) {
    const sentence = name(client) + texts.common.signs.colon + label;
    const interval = { ...believed.interval, isCertain: false };
    return { ...believed, answer: HIDDEN_CELL, belief: '', shortBelief: '', answerTone: 'quiet', sentence, interval };
  }
  if (hidesFacts(input)) return believed;

  const isAsTold = harm === null && told.kind === 'result' && (fact.kind === 'committed' || fact.kind === 'read');
  const factTone = getFactTone(outcome, isAsTold);
  const decision = findWriteDecision(timeline, outcome, step);
  const isYoung =
    told.kind === 'waiting' && toUs(step) - toUs(sentStep) <= ROUTINE_HEARTBEATS * timeline.spec.heartbeatUs;
  return {
    ...believed,
    entry: entry && { term: entry.term, look: getEntryLook(outcome) },
    answerTone: getAnswerTone(outcome, harm !== null),
    facts: listFactPhrases(outcome, input),
    factTone,
    isAsTold,
    isRoutine: isAsTold || (isYoung && factTone === 'plain'),
    sentence: beliefSentence + texts.betweenSentences + factSentence,
    interval: {
      ...believed.interval,
      runsUs: runSteps.map(toUs),
      erasedUs: 'step' in fact ? toUs(fact.step) : null,
      decidedUs: decision && toUs(decision.step),
      missedStep: harm?.kind === 'stale' ? (harm.missed?.sentStep ?? null) : null,
    },
  };
}

/**
 * Whether what has happened in fact is hidden. Every open question hides it, and a recording does not have the facts.
 */
export function hidesFacts({ hidden, timeline }: Pick<RequestInput, 'hidden' | 'timeline'>): boolean {
  return hidden.outcomes || hidden.commitment || timeline.spec.recorded !== undefined;
}

function getAnswerTone({ told }: RequestOutcome, isHarmed: boolean): Tone {
  if (told.kind === 'waiting' && !isHarmed) return 'quiet';
  return told.kind === 'result' && !isHarmed ? 'plain' : 'strong';
}

function getFactTone({ told, fact, harm }: RequestOutcome, isAsTold: boolean): Tone {
  if (harm !== null) return 'harm';
  if (isAsTold) return 'quiet';

  const isGone = fact.kind === 'overwritten' || fact.kind === 'erased' || fact.kind === 'skipped';
  const isSurprise = fact.kind === 'committed' ? told.kind !== 'waiting' : told.kind === 'result';
  return isGone || isSurprise ? 'strong' : 'plain';
}

function getEntryLook({ fact }: RequestOutcome): EntryLook {
  if (fact.kind === 'overwritten' || fact.kind === 'erased') return 'removed';
  return fact.kind === 'stored' || (fact.kind === 'committed' && !fact.isKnown) ? 'uncommitted' : 'committed';
}
