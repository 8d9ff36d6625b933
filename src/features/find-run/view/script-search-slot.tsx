import './script-search.css';
import { useEffect } from 'react';
import { Button } from '#page/controls/button.tsx';
import { lazyComponent } from '#page/loading/lazy-component.ts';
import type { FeatureSlotProps } from '#page/store/feature.ts';
import { useAppState } from '#page/store/hooks.ts';
import { isPresentationMode } from '#page/store/selectors.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { requestScriptSearch } from '../state/script-search-request.ts';
import { getSearchLabels } from '../texts/labels.ts';

const ScriptSearch = lazyComponent(() => import('./script-search.tsx'));

/** The button below a script, and the search that it starts. */
export function ScriptSearchSlot(props: FeatureSlotProps['scriptEnd']) {
  const labels = useFeatureTexts(getSearchLabels);
  const request = useAppState((state) => state.scriptSearch);
  const isPresenting = useAppState(isPresentationMode);
  const hasCode = useAppState(({ scenario }) => scenario.code !== undefined);
  useEffect(() => closeScriptSearch, []);
  const { text, asksForOutcome } = props;
  useEffect(() => {
    if (asksForOutcome) requestScriptSearch({ text, addsLines: true });
  }, [text, asksForOutcome]);

  // This search would play the script under plain Raft.
  if (hasCode) return null;
  if (request !== undefined)
    return <ScriptSearch key={request.text} {...props} request={request} onClose={closeScriptSearch} />;
  return (
    !isPresenting && (
      <Button
        variant="quiet"
        className="script-break"
        onClick={() => requestScriptSearch({ text: props.text, addsLines: false })}
      >
        {labels.breakScript}
      </Button>
    )
  );
}

function closeScriptSearch(): void {
  requestScriptSearch(undefined);
}
