import { createWeakCache } from '#base/memoize.ts';
import { isTurningFact } from '#story/facts/importance.ts';
import { listNotes, type StoryNote } from '#story/facts/notes.ts';
import { tellBriefly } from '#story/facts/telling.ts';
import type { StoryFact } from '#story/facts/types.ts';
import type { StoryRow } from '#story/rows.ts';
import type { StoryItem } from '#story/story.ts';
import { getReceived } from '#story/story-step.ts';
import { fillTemplate } from '../../template.ts';
import { type StoryTextContext, withLogsOf } from './context.ts';
import { describeNotes, nameViolations } from './notes.ts';
import { describeFacts, describeStoryItem, joinAroundMainFact, type StoryItemText } from './story.ts';

const cacheBriefText = createWeakCache<StoryRow, StoryItemText>();

/** Describes an item by its main fact and few others, and only names the rules that it violates. */
export function describeItemBriefly(item: StoryItem, context: StoryTextContext): StoryItemText {
  if (item.kind === 'fold' || item.kind === 'quiet') return describeStoryItem(item, context);

  const { name, texts, rules } = context;
  return cacheBriefText(item, [name, texts, rules], () => describeRowBriefly(item, withLogsOf(item.steps, context)));
}

function describeRowBriefly(row: StoryRow, context: StoryTextContext): StoryItemText {
  const { timeline, rules } = context;
  const { worded: facts, main } = tellBriefly(row, timeline);
  const sentences = describeFacts(facts, context);

  const reply = describeReplyToCommit(main, facts, context);
  if (main !== undefined && reply !== null) sentences[facts.indexOf(main) + 1] = reply;

  const decidingVote = describeDecidingVote(main, facts, context);
  if (main !== undefined && decidingVote !== null) sentences.splice(facts.indexOf(main) + 1, 0, decidingVote);

  const { sentence, emphasis } = joinAroundMainFact(sentences, main && facts.indexOf(main), context);
  const notes = describeNotesBriefly(listNotes(row.steps, timeline, rules), context);
  if (main === undefined || emphasis === undefined) return { sentence, notes };

  // Commits are so frequent that in bold they would drown the elections and the faults.
  const isTurningPoint = main.kind !== 'commits' && isTurningFact(main);
  return { sentence, notes, emphasis: { ...emphasis, isTurningPoint } };
}

/** Null unless the main fact is a commit, and the next one only its "ok" to a client, which need not name the command again. */
function describeReplyToCommit(
  main: StoryFact | undefined,
  facts: readonly StoryFact[],
  { name, texts }: StoryTextContext,
): string | null {
  if (main?.kind !== 'commits') return null;

  const next = facts[facts.indexOf(main) + 1];
  if (next?.kind !== 'finishes' || next.outcome !== 'ok' || next.isRead || next.result !== null) return null;

  const reply = getReceived(next.steps[0]);
  if (next.steps.length > 1 || reply?.sentStep !== main.steps[0].step) return null;
  return fillTemplate(texts.story.clients.tells, { server: name(reply.from), client: name(reply.to) });
}

/** Null unless the row's main fact is a win by another server's vote, which no other fact singles out. */
function describeDecidingVote(
  main: StoryFact | undefined,
  facts: readonly StoryFact[],
  { name, texts }: StoryTextContext,
): string | null {
  if (main?.kind !== 'wins' || facts.some(({ kind }) => kind === 'decidingVote')) return null;

  const received = getReceived(main.steps[0]);
  if (received?.message.type !== 'RequestVoteResponse' || !received.message.voteGranted) return null;

  const isVoteTold = facts.some(
    ({ kind, hosts, steps }) =>
      (kind === 'votes' && hosts.length === 1 && hosts[0] === received.from) ||
      (kind === 'receives' && steps[0] === main.steps[0]),
  );
  if (isVoteTold) return null;
  return fillTemplate(texts.story.elections.decidedBy, { voter: name(received.from) });
}

/**
 * Words a row's notes briefly. A violation is only named, and the card says how it came about. A stale read that the
 * settings allow violates no rule.
 */
function describeNotesBriefly(notes: readonly StoryNote[], context: StoryTextContext): string[] {
  const violations = notes.flatMap((note) =>
    note.kind === 'violation' && note.violation.allowedBy === undefined ? [note.violation] : [],
  );
  return violations.length === 0 ? describeNotes(notes, context) : [nameViolations(violations, context.texts)];
}
