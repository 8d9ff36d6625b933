import { useMemo } from 'react';
import type { WhyNotQuestion } from '#analysis/preconditions/question.ts';
import { useJob } from '#page/hooks/use-job.ts';
import { isRunLong } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import { SLICE_MS } from '#scheduler/run-job.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { type ActingOptions, WhyNotForecast } from '../model/forecast.ts';

/** Forecasts, in time slices, what happens if nobody intervenes, and what would help if done at `atUs`. */
export function useWhyNotForecast(
  timeline: Timeline,
  step: number,
  question: WhyNotQuestion,
  { atUs, writesLines, isPaused = false }: ActingOptions & { readonly isPaused?: boolean } = {},
): WhyNotForecast {
  const outlook = useMemo(
    () => new WhyNotForecast(timeline.spec, timeline.worldAt(step), question, { atUs, writesLines }),
    [timeline, step, question, atUs, writesLines],
  );
  const start = useMemo(() => () => outlook.work, [outlook]);
  // Run the first slice during render, which usually completes the forecast. Not in a long run, where computing the
  // answer has already used up the frame.
  useJob(start, { isPaused, renderSliceMs: isRunLong(appStore.getState()) ? 0 : SLICE_MS });
  return outlook;
}
