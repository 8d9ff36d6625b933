import { groupBy } from '#base/arrays.ts';
import { at } from '#base/assert.ts';
import { createWeakCache } from '#base/memoize.ts';
import { US_PER_MS, US_PER_SECOND } from '#base/time.ts';
import { hasKnownHandlers } from '#engine/cluster/run-traits.ts';
import { isTurningFact } from '#story/facts/importance.ts';
import { getContentKey } from '#story/facts/merge.ts';
import { listNotes } from '#story/facts/notes.ts';
import { tellInFull } from '#story/facts/telling.ts';
import type { StoryFact } from '#story/facts/types.ts';
import { listRetryingLeaders, type StoryFold } from '#story/folds.ts';
import { isRefusal } from '#story/reasons.ts';
import { getFirstStep, type StoryRow } from '#story/rows.ts';
import type { StoryItem } from '#story/story.ts';
import { getLeaderCommit, startsElection, startsPreVote } from '#story/story-step.ts';
import { fillTemplate } from '../../template.ts';
import { countEntries, nameEntries, nameHosts, type StoryTextContext, withLogsOf } from './context.ts';
import { describeFact } from './facts.ts';
import { describeNotes } from './notes.ts';

/** The words of a row, a fold or a quiet stretch. */
export interface StoryItemText {
  readonly sentence: string;
  /** What goes against Raft, and the harm that it does. */
  readonly notes: readonly string[];
  /** The sentence of a row, split around its main fact. */
  readonly emphasis?: {
    readonly before: string;
    readonly main: string;
    readonly after: string;
    readonly isTurningPoint: boolean;
  };
}

const cacheRowText = createWeakCache<StoryRow, StoryItemText>();

/** Describes an item from its steps alone, so the text of a row that is under way says how far it has come. */
export function describeStoryItem(item: StoryItem, context: StoryTextContext): StoryItemText {
  const { story } = context.texts;
  if (item.kind === 'fold') return { sentence: describeFold(item, context), notes: [] };
  if (item.kind === 'quiet') {
    const values = { time: formatRoughDuration(item.toUs - item.fromUs), count: item.heartbeats };
    return { sentence: fillTemplate(item.heartbeats === 0 ? story.silent : story.quiet, values), notes: [] };
  }

  const { name, texts, namesByIndex, rules } = context;
  return cacheRowText(item, [name, texts, namesByIndex, rules], () =>
    describeRow(item, withLogsOf(item.steps, context)),
  );
}

/** Joins an item's sentence and notes, for readers who get no colour. */
export function toPlainText({ sentence, notes }: StoryItemText, { texts }: Pick<StoryTextContext, 'texts'>): string {
  return [sentence, ...notes].join(texts.betweenSentences);
}

/** Formats a duration to the millisecond, or to a tenth of a second from ten seconds on. */
export function formatRoughDuration(us: number): string {
  return us < 10 * US_PER_SECOND
    ? `${Math.round(us / US_PER_MS)} ms`
    : `${Math.round(us / (US_PER_SECOND / 10)) / 10} s`;
}

function describeRow(row: StoryRow, context: StoryTextContext): StoryItemText {
  const { timeline, rules } = context;
  const { worded: facts, main } = tellInFull(row, timeline);
  const { sentence, emphasis } = joinAroundMainFact(
    describeFacts(facts, context),
    main && facts.indexOf(main),
    context,
  );
  const notes = describeNotes(listNotes(row.steps, timeline, rules), context);
  if (main === undefined || emphasis === undefined) return { sentence, notes };
  return { sentence, notes, emphasis: { ...emphasis, isTurningPoint: isTurningFact(main) } };
}

/** Joins the sentences of a row, and splits them around that of its main fact, if it has one. */
export function joinAroundMainFact(
  described: readonly string[],
  mainPosition: number | undefined,
  context: StoryTextContext,
): { readonly sentence: string; readonly emphasis?: Record<'before' | 'main' | 'after', string> } {
  const sentences = countRepetitions(described, context);
  const join = (start: number, end?: number): string =>
    sentences.slice(start, end).filter(Boolean).join(context.texts.betweenSentences);
  if (mainPosition === undefined) return { sentence: join(0) };

  const isCounted = sentences[mainPosition] !== described[mainPosition];
  const position = isCounted ? described.indexOf(at(described, mainPosition)) : mainPosition;
  const emphasis = { before: join(0, position), main: join(position, position + 1), after: join(position + 1) };
  return { sentence: join(0), emphasis };
}

/**
 * The fewest repetitions of a sentence that are counted instead. One that comes twice is easier to follow in its
 * places.
 */
const MIN_COUNTED_REPETITIONS = 3;

/** Says a recurring sentence once, with its count, and leaves its other positions empty. */
function countRepetitions(sentences: readonly string[], { texts }: StoryTextContext): string[] {
  const counted = [...sentences];
  for (const [first, ...later] of groupBy([...sentences.keys()], (position) => sentences[position])) {
    const count = later.length + 1;
    const sentence = at(sentences, first);
    if (count < MIN_COUNTED_REPETITIONS || sentence === '') continue;

    const statement = sentence.endsWith(texts.fullStop) ? sentence.slice(0, -texts.fullStop.length) : sentence;
    counted[first] = fillTemplate(texts.story.recurring, { statement, count });
    for (const position of later) counted[position] = '';
  }
  return counted;
}

/** Returns a sentence for each fact. That of a copy is empty if the next sentence tells both the copy and its result. */
export function describeFacts(facts: readonly StoryFact[], context: StoryTextContext): string[] {
  const sentences = facts.map((fact) => describeFact(fact, context));
  for (const [position, fact] of facts.entries()) {
    const combined = describeCopyAndResult(fact, facts[position + 1], context);
    if (combined !== null) sentences.splice(position, 2, '', combined);
    if (fact.kind === 'commits')
      sentences[position] = (sentences[position] ?? '') + describeEarlierCopies(fact, context);
  }
  return sentences;
}

/** Continues the sentence of a commit whose row names too few copies for a majority. Empty for any other commit. */
function describeEarlierCopies(
  { hosts, earlierHolders = [], newHolders = [] }: Extract<StoryFact, { kind: 'commits' }>,
  context: StoryTextContext,
): string {
  if (earlierHolders.length === 0) return '';

  const { texts } = context;
  const { countsEarlier, needsOnlyEarlier } = texts.story.logs;
  const values = { ...nameHosts(earlierHolders, context), leader: nameHosts(hosts, context).who };
  return texts.betweenSentences + fillTemplate(newHolders.length > 0 ? countsEarlier : needsOnlyEarlier, values);
}

/** Returns null unless the facts are a copy, and its leader's commit or count of the same entries. */
function describeCopyAndResult(
  copy: StoryFact,
  result: StoryFact | undefined,
  context: StoryTextContext,
): string | null {
  if (copy.kind !== 'stores' || (result?.kind !== 'commits' && result?.kind !== 'tooFewCopies')) return null;
  if (result.hosts[0] !== copy.leader || getContentKey(copy.entries) !== getContentKey(result.entries)) return null;

  const { logs } = context.texts.story;
  const values = {
    ...nameHosts(copy.hosts, context),
    leader: context.name(copy.leader),
    entries: nameEntries(copy.entries, withLogsOf(result.steps, context)),
    size: countEntries(copy.entries),
  };
  if (result.kind === 'commits') {
    const followsFromCopy = result.inherited === null && copy.hosts.some((host) => result.newHolders?.includes(host));
    return followsFromCopy ? fillTemplate(logs.copiesAndCommits, values) : null;
  }

  const hasOtherObstacle = result.olderTerm !== null || result.holders > result.count.stored;
  return hasOtherObstacle ? null : fillTemplate(logs.copiesAndCounts, { ...values, ...result.count });
}

function describeFold({ reason, rows }: StoryFold, context: StoryTextContext): string {
  const { folds } = context.texts.story;
  switch (reason) {
    case 'retries':
      // Edited code may retry without going back.
      if (!hasKnownHandlers(context.timeline.spec)) return fillTemplate(folds.exchanges, { size: rows.length });
      return fillTemplate(folds.retries, nameHosts(listRetryingLeaders(rows), context));
    case 'elections':
      return describeElections(rows, context);
    case 'refusals':
      return fillTemplate(folds.refusals, { size: rows.flatMap((row) => row.steps).filter(isRefusal).length });
    case 'routine':
      return describeRoutine(rows, context);
    case 'overrides': {
      const hosts = new Set(rows.flatMap((row) => getFirstStep(row).host ?? []));
      return fillTemplate(folds.overrides, { ...nameHosts([...hosts], context), size: rows.length });
    }
    case 'unrelated':
      return fillTemplate(folds.unrelated, { size: rows.length });
  }
}

function describeElections(rows: readonly StoryRow[], { texts }: StoryTextContext): string {
  const { folds } = texts.story;
  const steps = rows.flatMap((row) => row.steps);
  const size = steps.filter(startsElection).length;
  if (size > 0) return fillTemplate(folds.elections, { size });
  return fillTemplate(folds.preVotes, { size: steps.filter(startsPreVote).length });
}

function describeRoutine(rows: readonly StoryRow[], { texts }: StoryTextContext): string {
  const { folds } = texts.story;
  const steps = rows.flatMap((row) => row.steps);
  const facts = steps.flatMap((step) => step.facts);
  const commands = facts.filter(({ type }) => type === 'OperationStarted').length;
  const failures = facts.filter((fact) => fact.type === 'OperationFinished' && fact.operation.outcome !== 'ok').length;
  const index = steps.reduce((highest, step) => Math.max(highest, getLeaderCommit(step)?.last ?? 0), 0);
  // A command takes two or three rows. Far more rows are mostly something else, such as a follower catching up.
  const isMostlyCommands = 4 * commands >= rows.length;
  let summary = isMostlyCommands
    ? fillTemplate(folds.commands, { size: commands })
    : fillTemplate(folds.exchanges, { size: rows.length });
  if (index > 0) summary = fillTemplate(folds.committed, { summary, index });
  return failures > 0 ? fillTemplate(folds.unanswered, { summary, size: failures }) : summary;
}
