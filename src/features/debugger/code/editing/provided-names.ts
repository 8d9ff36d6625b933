import { getLineComment } from '#languages/code/describe/code-lines.ts';
import { getListing, type ListingSwitches } from '#languages/code/model/listing.ts';
import type { ListingTexts } from '#languages/code/texts/listing.ts';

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
