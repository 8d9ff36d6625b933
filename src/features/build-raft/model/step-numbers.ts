/** Kept apart from the steps, whose tests load with the lab, because the Learn page counts them too. */

/** Steps are numbered from 1. */
export const LAST_STEP = 10;

export function parseStepNumber(text: string): number | undefined {
  const step = /^\d+$/.test(text) ? Number(text) : 0;
  return step >= 1 && step <= LAST_STEP ? step : undefined;
}
