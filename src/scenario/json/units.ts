import { msToUs, usToMs } from '#base/time.ts';
import type { WriteLatency } from '#engine/simulation/types.ts';
import { hasSlowWrites, type RangeJson, type WriteLatencyJson } from '../types.ts';

/** Converts between the units of a scenario and those of the engine. The input must already be validated. */

export function msToUsOrThrow(ms: number): number {
  const us = msToUs(ms);
  if (us === null) throw new Error(`${ms} ms has more than three decimals`);
  return us;
}

export function rangeFromJson(range: RangeJson): { lowUs: number; highUs: number } {
  const [low, high] = typeof range === 'number' ? [range, range] : range;
  return { lowUs: msToUsOrThrow(low), highUs: msToUsOrThrow(high) };
}

const PPM_PER_PERCENT = 10_000;

export function percentToPpm(percent: number): number {
  return Math.round(percent * PPM_PER_PERCENT);
}

export function rangeToJson({ lowUs, highUs }: { readonly lowUs: number; readonly highUs: number }): RangeJson {
  return lowUs === highUs ? usToMs(lowUs) : [usToMs(lowUs), usToMs(highUs)];
}

export function ppmToPercent(ppm: number): number {
  return ppm / PPM_PER_PERCENT;
}

export function writeLatencyFromJson(json: WriteLatencyJson): WriteLatency {
  if (!hasSlowWrites(json)) return rangeFromJson(json);
  if (json.slowPercent === 0) return rangeFromJson(json.range);
  return { ...rangeFromJson(json.range), slow: { ppm: percentToPpm(json.slowPercent), ...rangeFromJson(json.slowMs) } };
}

export function writeLatencyToJson({ slow, ...range }: WriteLatency): WriteLatencyJson {
  if (slow === undefined) return rangeToJson(range);
  return { range: rangeToJson(range), slowPercent: ppmToPercent(slow.ppm), slowMs: rangeToJson(slow) };
}
