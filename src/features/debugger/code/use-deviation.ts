import { useMemo } from 'react';
import { describeDeviation } from '#languages/code/describe/deviation.ts';
import { findDeviationLine } from '#languages/code/model/paths/deviation-line.ts';
import { findDeviationAt } from '#languages/code/page/deviations.ts';
import { findConcealment } from '#languages/code/page/line-trigger.ts';
import { getDeviationTexts } from '#languages/code/texts/deviations.ts';
import type { TimelineStep } from '#page/hooks/displayed-step.ts';
import { useAppState } from '#page/store/hooks.ts';
import { useFeatureTexts, useHostNamer } from '#page/store/texts.ts';

export interface DeviationNote {
  readonly sentence: string;
  /** Undefined if the program has no handler for the event. */
  readonly lineId: string | undefined;
  /** True without a line, and where an edit leaves something undone: the reading view then scrolls to the edit. */
  readonly standsAboveCode: boolean;
}

/** Returns what edited code does against the paper in an event, and at which line. */
export function useDeviation({ timeline, step }: TimelineStep): DeviationNote | null {
  const texts = useFeatureTexts(getDeviationTexts);
  const name = useHostNamer();
  const isShown = useAppState((state) => !state.playing && findConcealment(state) === null);

  return useMemo(() => {
    const deviation = isShown ? findDeviationAt(timeline, step) : null;
    if (deviation === null) return null;

    const line = findDeviationLine(timeline, deviation);
    const standsAboveCode = line === null || step === 0 || (line.depth === 0 && line.isOwn !== true);
    return { sentence: describeDeviation(deviation, name, texts), lineId: line?.id, standsAboveCode };
  }, [isShown, timeline, step, name, texts]);
}
