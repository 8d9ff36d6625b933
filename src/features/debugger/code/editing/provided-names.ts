import { getListing, type ListingSwitches } from '#code/listing.ts';
import { getLineComment } from '#texts/describe/code-lines.ts';
import type { ListingTexts } from '#texts/listing.ts';

export interface ProvidedNames {
  /** Such as `log.lastIndex, log.lastTerm`. */
  readonly code: string;
  readonly names: readonly string[];
  readonly meaning: string;
}

/** Lists what a program can use without defining it, as the listing's section `declare provided` explains it. */
export function listProvidedNames(switches: ListingSwitches, texts: ListingTexts): ProvidedNames[] {
  return getListing(switches)
    .lines.filter(
      ({ statement, depth }) => depth > 0 && statement.kind === 'declaration' && statement.section === 'provided',
    )
    .map((line) => ({
      code: line.code,
      names: line.code.replace(/\(.*?\)/g, '').split(', '),
      meaning: getLineComment(line, texts) ?? '',
    }));
}
