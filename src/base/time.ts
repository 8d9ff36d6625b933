/** Virtual time is a whole number of microseconds. Files and the page use milliseconds with up to three decimals. */
export const US_PER_MS = 1000;
export const US_PER_SECOND = 1_000_000;

/** Converts milliseconds to microseconds. Returns null if the value has more than three decimals or is not finite. */
export function msToUs(ms: number): number | null {
  const us = Math.round(ms * US_PER_MS);
  if (!Number.isSafeInteger(us) || Math.abs(us / US_PER_MS - ms) > 1e-9 * Math.max(1, Math.abs(ms))) return null;
  return us;
}

export function usToMs(us: number): number {
  return us / US_PER_MS;
}

/** `1318250` becomes `"1318.250"`: always three decimals, so that times align in a column. */
export function formatFixedMs(us: number): string {
  const whole = Math.floor(us / US_PER_MS);
  const rest = us - whole * US_PER_MS;
  return `${whole}.${String(rest).padStart(3, '0')}`;
}

/** `10000` becomes `"10"`, for the page, on which `10.000` reads like ten thousand. */
export function formatMs(us: number): string {
  return formatFixedMs(us).replace(/\.?0+$/, '');
}

/** `825173` becomes `"825"`, for a moment in a sentence. */
export function formatWholeMs(us: number): string {
  return String(Math.round(usToMs(us)));
}

const DURATION_UNITS = [
  [/^(ms|msecs?|milliseconds?|毫秒)$/, 1],
  [/^(s|secs?|seconds?|秒)$/, 1000],
  [/^(m|mins?|minutes?|分钟?)$/, 60_000],
] as const;

/**
 * Parses a duration that a user typed, such as `300ms`, `1.5 s` or `2min`, into milliseconds. Returns null if it is
 * invalid. A bare number is ambiguous, so only 0 may omit the unit.
 */
export function parseDurationMs(text: string): number | null {
  const [, digits, unit = ''] = /^(\d{1,9}(?:\.\d+)?|\.\d+)\s*(\p{L}*)$/u.exec(text.trim().toLowerCase()) ?? [];
  if (digits === undefined) return null;
  if (unit === '') return Number(digits) === 0 ? 0 : null;
  const factor = DURATION_UNITS.find(([names]) => names.test(unit))?.[1];
  // Rounding to nanoseconds removes floating-point noise, as in 1.1 * 1000.
  return factor === undefined ? null : Number((Number(digits) * factor).toFixed(6));
}
