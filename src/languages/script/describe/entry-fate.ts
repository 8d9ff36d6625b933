import type { EntryCopies } from '#analysis/logs/entry-copies.ts';
import {
  type Ending,
  type EntryEndings,
  type EntryFate,
  isEndingReachable,
  type Refusals,
} from '#languages/driver/model/fate-types.ts';
import { formatHostList } from '#texts/describe/events/event-context.ts';
import { fillTemplate, fillTemplateUnchecked } from '#texts/template.ts';
import type { TextContext } from '#texts/types.ts';
import { formatLine } from '../model/writing/format-instructions.ts';
import type { ScriptTextContext } from '../texts/types.ts';

export function formatListWithOr(names: readonly string[], { texts }: TextContext): string {
  const last = names.at(-1) ?? '';
  if (names.length < 2) return last;
  return fillTemplate(texts.whyAnswers.or, { others: names.slice(0, -1).join(texts.betweenNames), last });
}

function nameEntry(
  { label, isLabelShared, index, term }: EntryCopies,
  { texts }: TextContext,
  isInside = false,
): string {
  const { fate } = texts.whyAnswers;
  if (label !== null && !isLabelShared) return fillTemplate(fate.named, { label, index });
  return fillTemplate(isInside ? fate.unnamedInside : fate.unnamed, { index, term });
}

function describeHolders({ holders, serverCount }: EntryCopies, context: TextContext): string {
  const { fate } = context.texts.whyAnswers;
  const names = formatHostList(holders, context);
  if (holders.length === 0) return fate.onNone;
  if (holders.length === 1) return fillTemplate(fate.onOne, { names });
  return fillTemplate(fate.onSome, { names, count: holders.length, all: serverCount });
}

/** Says that an entry is not committed, and who has it. */
export function describeCopies(entry: EntryCopies, context: TextContext): string {
  const values = { entry: nameEntry(entry, context), holders: describeHolders(entry, context) };
  return fillTemplate(context.texts.whyAnswers.fate.uncommitted, values);
}

export function describeCommitment(entry: EntryCopies, answer: 'yes' | 'no' | 'unknown', context: TextContext): string {
  return fillTemplate(context.texts.whyAnswers.fate.commitment[answer], { entry: nameEntry(entry, context) });
}

/** Gives the verdict on an entry, and its evidence. */
export function describeEntryFate(found: EntryFate, context: TextContext): string[] {
  const { fate } = context.texts.whyAnswers;
  // The ending that an earlier answer has called doomed has come about.
  const isReplaced = found.verdict === 'unknown' && found.endings.reached === 'lost' && found.endings.kept === null;
  const entry = nameEntry(found.entry, context, found.verdict === 'unknown' && !isReplaced);
  const holders = found.entry.holders.length === 0 ? fate.inFlight : describeHolders(found.entry, context);
  const isConditional = 'assumption' in found && found.assumption !== null;
  const template = isConditional ? fate.conditionalVerdicts[found.verdict] : fate.verdicts[found.verdict];
  const reason = describeReason(found, context);

  const sentences = [
    fillTemplateUnchecked(isReplaced ? fate.replaced : template, { entry, holders, reason: reason ?? '' }),
  ];
  // After the name of a rival, “it” would seem to mean that entry.
  const namesRival = found.verdict === 'doomed' && found.rival !== null;
  if (reason !== null && !namesRival) sentences.push(fillTemplate(fate.copies, { holders }));
  sentences.push(...describeEvidence(found, context));
  if (isConditional && found.assumption === 'commitBeforeChange') sentences.push(fate.needsCommitBeforeChange);
  if (found.verdict === 'unknown' && found.isUnprovable === true) sentences.push(fate.unprovable);
  return sentences;
}

/** Null unless the entry is safe or doomed. */
function describeReason(found: EntryFate, context: TextContext): string | null {
  const { reasons } = context.texts.whyAnswers.fate;
  if (found.verdict === 'safe') return reasons.everyWinnerHasIt;
  if (found.verdict !== 'doomed') return null;
  if (found.rival === null) return reasons.noWinnerHasIt;

  const rival = nameEntry(found.rival, context, true);
  return fillTemplate(found.isRivalCommitted ? reasons.committedRival : reasons.safeRival, { rival });
}

function describeEvidence(found: EntryFate, context: TextContext): string[] {
  const { fate } = context.texts.whyAnswers;
  switch (found.verdict) {
    case 'lost':
      return [];
    case 'safe':
      return [...(found.isCommitted ? [fate.alreadyCommitted] : []), ...describeRefusals(found, context)];
    case 'doomed':
      return found.rival === null ? describeRefusals(found, context) : [];
    case 'open':
    case 'unknown': {
      const played = describeEndings(found.endings, context);
      if (found.verdict === 'open') return played === null ? [] : [played];
      if (found.isUntried === true) return [];
      if (played === null) return [fate.noEnding];
      return [played, isEndingReachable(found.endings, 'lost') ? fate.noRescue : fate.noLoss];
    }
  }
}

function describeRefusals({ refusing, refused }: Refusals, context: TextContext): string[] {
  if (refusing.length === 0 || refused.length === 0) return [];
  const names = {
    refusing: formatHostList(refusing, context),
    refused: formatListWithOr(refused.map(context.name), context),
  };
  return [fillTemplate(context.texts.whyAnswers.fate.refusals, names)];
}

/** Says briefly what can become of an entry that is not committed. Null if nothing is known. */
export function describeProspect(found: EntryFate, context: ScriptTextContext): string | null {
  const { fate } = context.texts.whyAnswers;
  if (found.verdict === 'lost') return null;
  if ('endings' in found) return describeEndings(found.endings, context);

  const sentences: string[] = [found.verdict === 'safe' ? fate.safeProspect : fate.doomedProspect];
  if (found.assumption !== null) sentences.push(context.texts.scriptTexts.remarks.assumesFixedMembers);
  return sentences.join(context.texts.betweenSentences);
}

function describeEndings({ kept, lost, reached }: EntryEndings, { name, texts }: TextContext): string | null {
  const { fate } = texts.whyAnswers;
  const values = { kept: formatEnding(kept ?? [], name).join('; '), lost: formatEnding(lost ?? [], name).join('; ') };
  if (kept !== null && lost !== null) return fillTemplate(fate.eitherWay, values);

  const sentences: string[] = [];
  if (reached !== undefined) sentences.push(reached === 'kept' ? fate.alreadyCommitted : fate.alreadyReplaced);
  if (kept !== null) sentences.push(fillTemplate(fate.onlyKept, values));
  if (lost !== null) sentences.push(fillTemplate(fate.onlyLost, values));
  return sentences.length === 0 ? null : sentences.join(texts.betweenSentences);
}

/** Returns the lines of an ending, which are English in every language. */
export function formatEnding(ending: Ending, name: TextContext['name']): string[] {
  return ending.map((steps) => formatLine(steps, name));
}
