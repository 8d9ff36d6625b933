import { useMemo } from 'react';
import { getListing } from '#languages/code/model/listing.ts';
import { createLineTrigger, findConcealment } from '#languages/code/page/line-trigger.ts';
import { getListingTexts } from '#languages/code/texts/listing.ts';
import { Button } from '#page/controls/button.tsx';
import { useAppState, useCurrentTimeline } from '#page/store/hooks.ts';
import { appStore } from '#page/store/store.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { canRun } from '../code/code-line.tsx';
import { searchLines } from '../code/find-lines.ts';
import { setLineBreakpoint } from '../code/line-breakpoints.ts';

const MAX_OFFERS = 3;
/** Anything with digits or operators is a condition that is still being typed. */
const PLAIN_WORDS = /^[\p{L} .()]{2,}$/u;
/** A phrase such as "y=3 is deleted" names an entry, whereas a line of the code handles any entry. */
const COMMAND_IN_PHRASE = /(?:^|\s)\w+=\w+\s+(?:(?:is|was|gets)\s+)?(?=\p{L}|$)|\s\w+=\w+$/u;

/** Offers the lines of the code that match words which are no condition, such as "truncate". */
export function LineOffers({ phrase, onChosen }: { readonly phrase: string; readonly onChosen: () => void }) {
  const words = phrase.replace(COMMAND_IN_PHRASE, ' ').trim();
  const texts = useFeatureTexts(getListingTexts);
  const { spec } = useCurrentTimeline();
  const isConcealed = useAppState((state) => findConcealment(state) !== null);

  const lines = useMemo(() => {
    if (isConcealed || !PLAIN_WORDS.test(words)) return [];
    return searchLines(getListing(spec.raft, spec), words, texts).filter(canRun).slice(0, MAX_OFFERS);
  }, [isConcealed, spec, words, texts]);
  if (lines.length === 0) return null;

  const choose = (id: string): void => {
    setLineBreakpoint(id);
    onChosen();
  };

  return (
    <div className="text-buttons query-lines">
      <span>{texts.listing.matchingLines}</span>
      {lines.map(({ id }) => (
        <Button key={id} onClick={() => choose(id)}>
          <code>{createLineTrigger({ id, servers: [] }).getLabel(appStore.getState())}</code>
        </Button>
      ))}
    </div>
  );
}
