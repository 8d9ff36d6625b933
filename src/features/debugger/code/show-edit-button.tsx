import { groupBy } from '#base/arrays.ts';
import { getListingTexts } from '#languages/code/texts/listing.ts';
import { Button } from '#page/controls/button.tsx';
import { useFeatureTexts } from '#page/store/texts.ts';
import { getRowKey } from './code-block.tsx';
import { useCodeView } from './code-context.ts';

/** Opens the card of each of the user's changes in turn. */
export function ShowEditButton() {
  const { showChange } = useFeatureTexts(getListingTexts).listing;
  const { listing, openRow, toggleRow } = useCodeView();

  const edited = listing.lines.filter(({ addedBy, removedBy }) => (removedBy ?? addedBy)?.kind === 'edit');
  const rows = groupBy(edited, ({ addedBy, removedBy }) => removedBy ?? addedBy).map(([first]) => getRowKey(first));
  const next = rows[(rows.indexOf(openRow ?? '') + 1) % rows.length];
  return next !== undefined && <Button onClick={() => toggleRow(next)}>{showChange}</Button>;
}
