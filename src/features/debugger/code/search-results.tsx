import { useMemo } from 'react';
import { getFunctionName } from '#code/listing.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { getListingTexts } from '#texts/listing.ts';
import { getRowKey } from './code-block.tsx';
import { useCodeView } from './code-context.ts';
import { CodeLine } from './code-line.tsx';
import { searchLines } from './find-lines.ts';

/** The lines that match a query, each with the name of its function. */
export function SearchResults({ query }: { readonly query: string }) {
  const texts = useFeatureTexts(getListingTexts);
  const { listing } = useCodeView();
  const lines = useMemo(() => searchLines(listing, query, texts), [listing, query, texts]);
  if (lines.length === 0) return <p role="status">{texts.listing.nothingFound}</p>;

  return (
    <div className="code-lines code-results">
      {lines.map((line) => {
        const place = (
          <span className="code-values" translate="no">
            {getFunctionName(listing, line.id)}
          </span>
        );
        return <CodeLine key={getRowKey(line)} line={line} row={getRowKey(line)} depth={0} note={place} />;
      })}
    </div>
  );
}
