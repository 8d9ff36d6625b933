import type { Fact } from '#engine/cluster/types.ts';
import { listRowFacts } from '#story/facts/row-facts.ts';
import type { StoryFact } from '#story/facts/types.ts';
import type { StoryRow } from '#story/rows.ts';
import { nameEntries, nameHosts, type StoryTextContext } from '#texts/describe/story/context.ts';
import { describeFacts } from '#texts/describe/story/story.ts';
import { en } from '#texts/en/index.ts';
import { createHostNamer } from '#texts/host-namer.ts';
import { evaluate, type FigureRun } from '../model/figure.ts';
import type { StoryPicture } from '../model/figure-file.ts';

/** Tells the facts that a figure chooses from a row. The text is empty if it chooses none. */
export function tellRow(run: FigureRun, picture: StoryPicture, row: StoryRow): string {
  const { timeline, scenario, file } = run;
  const { namesByIndex = false } = picture;
  const context = { timeline, name: createHostNamer(scenario), texts: en, namesByIndex };
  const knowsTerms = file.figure.shows?.includes('terms') === true;

  const facts = chooseFacts(run, picture, row);
  return describeFacts(facts, context)
    .map((sentence, position) => describeSimply(facts, position, knowsTerms, context) ?? sentence)
    .filter((sentence) => sentence !== '')
    .join(' ');
}

/** Figures omit the sentences about vote counts, because their arrows show the votes. */
const VOTE_COUNTS: ReadonlySet<StoryFact['kind']> = new Set(['decidingVote', 'tooFewVotes']);

function chooseFacts(run: FigureRun, { omits = [], omitsReasons }: StoryPicture, row: StoryRow): StoryFact[] {
  const isOmitted = ({ kind, steps: [{ step }] }: StoryFact): boolean =>
    omits.some(
      (omission) =>
        omission.facts.includes(kind) && (omission.if === undefined || evaluate(run, omission.if, step) === true),
    );

  return listRowFacts(row, run.timeline)
    .filter((fact) => !VOTE_COUNTS.has(fact.kind) && !isOmitted(fact))
    .filter((_, position, facts) => !isImplied(facts, position))
    .map(withoutVerdict)
    .map((fact) => (omitsReasons === true ? withoutReason(fact) : fact));
}

/**
 * A leader that goes straight on to copy or commit a command must have received it, and a copy implies the append. A
 * server that takes a snapshot or changes the members has been told to.
 */
function isImplied(facts: readonly StoryFact[], position: number): boolean {
  const kindAt = (offset: number): StoryFact['kind'] | undefined => facts[position + offset]?.kind;
  if (kindAt(0) === 'event' && position === 0) return kindAt(1) === 'takesSnapshot' || kindAt(1) === 'appends';
  if (kindAt(0) === 'appends') return kindAt(-1) === 'sends' && kindAt(1) === 'stores';
  return kindAt(0) === 'sends' && kindAt(1) === 'appends' && (kindAt(2) === 'stores' || kindAt(2) === 'commits');
}

/** Whether an erasure does harm is for the figure's notes and captions to say. */
function withoutVerdict(fact: StoryFact): StoryFact {
  return fact.kind === 'erases' ? { ...fact, wasUncommitted: false } : fact;
}

function withoutReason(fact: StoryFact): StoryFact {
  switch (fact.kind) {
    case 'refuses':
      return { ...fact, objection: null };
    case 'wins':
      return { ...fact, outranked: [] };
    case 'stepsDown':
      return { ...fact, cause: 'other' };
    default:
      return fact;
  }
}

/**
 * Returns the article's own sentence for a fact whose usual one is too long for a figure, or has a word that the reader
 * does not know yet. Null for all other facts.
 */
function describeSimply(
  facts: readonly StoryFact[],
  position: number,
  knowsTerms: boolean,
  context: StoryTextContext,
): string | null {
  const fact = facts[position];
  const previous = facts[position - 1];
  const { who } = nameHosts(fact?.hosts ?? [], context);

  switch (fact?.kind) {
    case 'campaigns':
      return knowsTerms ? null : `${who} asks for votes.`;
    case 'wins':
      if (!knowsTerms) return `${who} has a majority, and leads.`;
      if (fact.outranked.length === 0) return null;
      return `${who} wins term ${fact.term}: its last term, ${fact.lastTerm}, is the newest.`;
    case 'receives':
      if (fact.message.type === 'InstallSnapshotRequest') return 'The old snapshot arrives.';
      return fact.message.type === 'RequestVoteRequest' ? `The request from ${context.name(fact.from)} arrives.` : null;
    case 'appends':
      if (facts[position + 1]?.kind !== 'commits') return null;
      return `${who} appends ${nameEntries(fact.entries, context)} and commits it at once.`;
    case 'commits':
      return previous?.kind === 'appends' ? '' : null;
    case 'withholdsCommit':
      if (fact.cause !== 'oldTerm' || previous?.kind !== 'stores') return null;
      return `${who} does not commit it: it is from term ${fact.term}.`;
    case 'servesRead':
      return fact.method === 'local' ? `${who} answers at once.` : null;
    case 'event':
      return describeEventSimply(fact.event, who);
    default:
      return null;
  }
}

function describeEventSimply(event: Fact, who: string): string | null {
  switch (event.type) {
    case 'SnapshotIgnored':
      return `${who} ignores it.`;
    case 'ChangeAnswered':
      return event.status === 'RETRY' ? `${who} refuses for now.` : null;
    case 'CopyFiltered':
      return `${who} finds the command in the session, and does not run it again.`;
    default:
      return null;
  }
}
