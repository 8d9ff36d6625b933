import { useMemo } from 'react';
import { getFunctionName } from '#languages/code/model/listing.ts';
import type { ListedSwitch } from '#languages/code/model/source/switches.ts';
import { getListingTexts } from '#languages/code/texts/listing.ts';
import { applySettings } from '#page/commands/apply-settings.ts';
import { Button } from '#page/controls/button.tsx';
import { useAppState } from '#page/store/hooks.ts';
import { isPresentationMode } from '#page/store/selectors.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { SWITCHES } from '#raft/switches.ts';
import { definesName } from '../model/text-edits.ts';
import { getRowKey } from './code-block.tsx';
import { useCodeView } from './code-context.ts';
import { CodeLine } from './code-line.tsx';
import { removeCodeLine } from './editing/edit-actions.ts';
import { findMissingSwitch, searchLines } from './find-lines.ts';

/** The lines that match a query, each with the name of its function. In a presentation, one click removes a line. */
export function SearchResults({ query }: { readonly query: string }) {
  const texts = useFeatureTexts(getListingTexts);
  const { listing, canEdit } = useCodeView();
  const offersRemoval = useAppState(isPresentationMode) && canEdit;
  const lines = useMemo(() => searchLines(listing, query, texts), [listing, query, texts]);

  const missingSwitch = findMissingSwitch(listing, query, texts);
  if (missingSwitch !== undefined) return <SwitchOffer name={missingSwitch} />;
  if (lines.length === 0) return <p role="status">{texts.listing.nothingFound}</p>;

  return (
    <div className="code-lines code-results">
      {lines.map((line) => {
        const place = (
          <span className="code-values" translate="no">
            {getFunctionName(listing, line.id)}
          </span>
        );
        return (
          <CodeLine key={getRowKey(line)} line={line} row={getRowKey(line)} depth={0} note={place}>
            {offersRemoval && line.removedBy === undefined && !definesName(line, listing) && (
              <Button className="code-round" onClick={() => removeCodeLine(line.id)}>
                {texts.listing.editing.remove}
              </Button>
            )}
          </CodeLine>
        );
      })}
    </div>
  );
}

function SwitchOffer({ name }: { readonly name: ListedSwitch }) {
  const { switches, switchIsOff, turnOn } = useFeatureTexts(getListingTexts).listing;
  const { canEdit } = useCodeView();
  const title = switches[name];
  const apply = (): void =>
    applySettings((scenario) => ({ ...scenario, raft: { ...scenario.raft, [name]: true } }), title);

  return (
    <div className="text-buttons code-results">
      <p role="status">{switchIsOff(title)}</p>
      {canEdit && name in SWITCHES && <Button onClick={apply}>{turnOn(title)}</Button>}
    </div>
  );
}
