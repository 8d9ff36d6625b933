import { useMemo } from 'react';
import type { WhyNotQuestion } from '#analysis/preconditions/question.ts';
import { useWork } from '#page/hooks/use-work.ts';
import { isRunLong } from '#page/store/store.ts';
import { SLICE_MS } from '#scheduler/run-work.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { WhyNotForecast } from '../model/forecast.ts';

/** Forecasts, in time slices, what happens if nobody intervenes. Null for questions about votes and candidacy. */
export function useWhyNotForecast(
  timeline: Timeline,
  step: number,
  question: WhyNotQuestion,
  isPaused = false,
): WhyNotForecast | null {
  const outlook = useMemo(() => {
    if (question.kind === 'stand' || question.kind === 'vote') return null;
    return new WhyNotForecast(timeline.spec, timeline.worldAt(step), question);
  }, [timeline, step, question]);
  const start = useMemo(() => (outlook === null ? null : () => outlook.work), [outlook]);
  // Run the first slice during render, which usually completes the forecast. Not in a long run, where computing the
  // answer has already used up the frame.
  useWork(start, { isPaused, renderSliceMs: isRunLong() ? 0 : SLICE_MS });
  return outlook;
}
