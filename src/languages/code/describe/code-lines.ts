import type { Scenario } from '#scenario/types.ts';
import type { Gap } from '../model/gaps.ts';
import type { Line } from '../model/language/lines.ts';
import { getListing, type Listing } from '../model/listing.ts';
import { RULE_PLACEHOLDER } from '../model/source/custom-rules.ts';
import type { ListingTexts } from '../texts/listing.ts';

type TextsById = Readonly<Partial<Record<string, string>>>;

/** Returns a line's code, with the source of its custom rule filled in. */
export function formatCode({ code, addedBy }: Line, rules: Scenario['rules']): string {
  if (addedBy?.kind !== 'custom') return code;
  return code.replace(RULE_PLACEHOLDER, () => rules?.[addedBy.name] ?? '…');
}

/** The user's own comment comes first. A wrong line has no other, since Raft's would not be true of it. */
export function getLineComment({ id, addedBy, origin, isOwn }: Line, { listing }: ListingTexts): string | undefined {
  if (origin !== undefined && origin.comment !== '') return origin.comment;
  if (isOwn === true) return undefined;

  const comments: TextsById = listing.comments;
  return addedBy === undefined || addedBy.kind === 'switch' ? comments[id] : undefined;
}

/** Says what a run uses that the code has no lines for. */
export function describeGaps(gaps: readonly Gap[], { listing }: ListingTexts): string {
  return listing.hasNoLinesFor(
    gaps.map((gap) => ('name' in gap ? listing.namedGaps[gap.kind](gap.name) : listing.gaps[gap.kind])),
  );
}

/** Returns the sentence of a line's card. */
export function describeLine(line: Line, shown: Listing, { listing, brokenRules }: ListingTexts): string {
  if (line.isOwn === true) return listing.editing.lineOfOwnCode(line.origin?.firstRow ?? 1);
  if (line.addedBy?.kind === 'bug') return listing.brokenRule(brokenRules[line.addedBy.name]);
  if (line.addedBy?.kind === 'custom') return listing.customRule;
  if (line.addedBy?.kind === 'edit') return listing.editing.ownLine;

  // A line of basic Raft must not inherit the sentence of a switch's line above it.
  const { lines } = line.addedBy === undefined ? getListing({}) : shown;
  const sentences: TextsById = listing.sentences;
  const position = lines.findIndex(({ id }) => id === line.id);
  const owner = lines.findLast(({ id }, index) => index <= position && id in sentences);
  const sentence = sentences[owner?.id ?? ''] ?? '';

  // In edited code, a change elsewhere can make the sentence of any line untrue.
  if (line.removedBy?.kind === 'edit') return listing.editing.removedLine(sentence);
  return line.origin === undefined ? sentence : listing.editing.keptLine(sentence);
}
