import { Button } from '#page/controls/button.tsx';
import { useAppState, useAppStateShallow } from '#page/store/hooks.ts';
import { appStore } from '#page/store/store.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import type { AppState } from '#page/store/types.ts';
import { getLectureTexts } from '../texts/index.ts';
import { listOfferedWhatIfs, openWhatIf } from './detours.ts';
import { getOpenWhatIf } from './open-what-if.ts';

function findEndAhead(state: AppState): number | null {
  const endStep = getOpenWhatIf(state)?.endStep ?? -1;
  return state.cursor.step < endStep ? endStep : null;
}

/** Leads into the kept what-ifs of the stop, and within one to its end. */
export default function WhatIfButtons() {
  const { lectures } = useFeatureTexts(getLectureTexts);
  const offered = useAppStateShallow(listOfferedWhatIfs);
  const endStep = useAppState(findEndAhead);

  if (endStep !== null)
    return (
      <Button variant="tinted" onClick={() => appStore.getState().seekStep(endStep)}>
        {lectures.toOutcome}
      </Button>
    );
  return offered.map((whatIf) => (
    <Button key={whatIf.id} variant="tinted" onClick={() => void openWhatIf(whatIf, 'play')}>
      {whatIf.title || lectures.untitledWhatIf}
    </Button>
  ));
}
