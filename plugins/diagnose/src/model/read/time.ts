import { US_PER_SECOND } from '#base/time.ts';

/** A timestamp parsed from a log line. */
export interface LogTimestamp {
  /** Microseconds since the Unix epoch. A timestamp without a time zone is read as UTC. */
  readonly us: number;
  /** Whether the timestamp includes a time zone. */
  readonly hasZone: boolean;
  /** Whether the timestamp has a resolution of whole seconds only. */
  readonly isCoarse: boolean;
  /** The offset to add to journald's timestamp prefix, which has neither year nor time zone. */
  readonly shiftUs?: number;
  /** Set if the timestamp stands somewhere in the text rather than before it, so it may be just a date in a banner. */
  readonly isInText?: true;
}

/** Time zone offsets are multiples of 15 minutes. */
const QUARTER_HOUR_US = 900 * US_PER_SECOND;

const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];

/**
 * Matches `2026-12-18T03:45:09.893Z`, `2026-12-18 03:45:09,893` or `2026/12/18 03:45:09`, with an optional time zone.
 */
export const DATE_TIME_PATTERN =
  /\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:\d\d:\d\d(?:[.,](\d{1,9}))?(?: ?(Z|UTC\b|[+-]\d\d:?\d\d\b))?/y;

/** Matches the yearless timestamps of journald and syslog, such as `Dec 18 03:45:09`. */
export const SYSLOG_TIME_PATTERN = /([A-Z][a-z]{2}) {1,2}(\d{1,2}) (\d\d):(\d\d):(\d\d)(?:\.(\d{1,6}))?(?= )/y;

/** The year assigned to timestamps that have none. It is a leap year, so that February 29 is valid. */
const PLACEHOLDER_YEAR = 2000;

const [PLACEHOLDER_YEAR_FROM_US = 0, PLACEHOLDER_YEAR_TO_US = 0] = [PLACEHOLDER_YEAR, PLACEHOLDER_YEAR + 1].map(
  (year) => toUnixSeconds(year, 1, 1, 0, 0, 0) * US_PER_SECOND,
);

/** Whether the time comes from a timestamp without a year. */
export function timestampLacksYear(us: number): boolean {
  return us >= PLACEHOLDER_YEAR_FROM_US && us < PLACEHOLDER_YEAR_TO_US;
}

/** Converts a match of `DATE_TIME_PATTERN` to a timestamp. */
export function parseDateTimeMatch(match: RegExpExecArray): LogTimestamp {
  const [text, fraction, zone] = match;
  // This runs for every line, so the digits are read without creating substrings.
  const pair = (at: number): number => 10 * text.charCodeAt(at) + text.charCodeAt(at + 1) - 11 * 48;
  const seconds = toUnixSeconds(100 * pair(0) + pair(2), pair(5), pair(8), pair(11), pair(14), pair(17));
  return {
    us: (seconds - zoneSeconds(zone)) * US_PER_SECOND + parseFractionUs(fraction),
    hasZone: zone !== undefined,
    isCoarse: fraction === undefined,
  };
}

/** Converts a match of `SYSLOG_TIME_PATTERN` to a timestamp. Null if the month name is invalid. */
export function parseSyslogTimeMatch(match: RegExpExecArray): LogTimestamp | null {
  const [, name = '', day, hour, minute, second, fraction] = match;
  const month = MONTHS.indexOf(name) + 1;
  if (month === 0) return null;
  const seconds = toUnixSeconds(PLACEHOLDER_YEAR, month, Number(day), Number(hour), Number(minute), Number(second));
  return { us: seconds * US_PER_SECOND + parseFractionUs(fraction), hasZone: false, isCoarse: fraction === undefined };
}

/** Parses a date string or a Unix timestamp in seconds or a finer unit. Null if the value is neither. */
export function parseLogTimestamp(value: unknown): LogTimestamp | null {
  if (typeof value === 'number') return parseUnixTimestamp(value);
  if (typeof value !== 'string') return null;
  DATE_TIME_PATTERN.lastIndex = 0;
  const match = DATE_TIME_PATTERN.exec(value);
  if (match !== null) return parseDateTimeMatch(match);
  return /^\d{10,19}(\.\d{1,9})?$/.test(value) ? parseUnixTimestamp(Number(value)) : null;
}

/** Infers the unit of a Unix timestamp from its magnitude, which works for the years 2001 to 2286. */
function parseUnixTimestamp(value: number): LogTimestamp | null {
  const unit = [1e9, 1e12, 1e15, 1e18].findLastIndex((threshold) => value >= threshold);
  if (unit < 0 || !Number.isFinite(value)) return null;
  const us = Math.round(value * ([1e6, 1e3, 1, 1e-3][unit] ?? 1));
  return { us, hasZone: true, isCoarse: unit === 0 && Number.isInteger(value) };
}

/**
 * Picks the best of a line's timestamps, given outermost first: `docker logs --timestamps` and journald put theirs
 * before the server's. The server's own is preferred, but may lack the time zone or sub-second precision.
 */
export function pickBestTimestamp(times: readonly LogTimestamp[]): LogTimestamp | null {
  const own = times.at(-1);
  if (own === undefined) return null;
  const [outer = own] = times;
  if (timestampLacksYear(outer.us) && !timestampLacksYear(own.us))
    return { ...own, shiftUs: Math.round((own.us - outer.us) / QUARTER_HOUR_US) * QUARTER_HOUR_US };
  const zoned = times.find(({ hasZone }) => hasZone);
  if (own.hasZone || zoned === undefined) return own;
  if (!zoned.isCoarse) return zoned;
  const shift = Math.round((zoned.us - own.us) / QUARTER_HOUR_US) * QUARTER_HOUR_US;
  return { us: own.us + shift, hasZone: true, isCoarse: own.isCoarse };
}

/** Parses a Go duration such as `502.060161ms` or `1m0.5s` into microseconds. Null if it is invalid. */
export function parseGoDurationUs(text: string): number | null {
  let us = 0;
  let end = 0;
  const part = /(\d{1,12}(?:\.\d{1,12})?)(h|ms|m|s|µs|μs|us|ns)/y;
  for (let match = part.exec(text); match !== null; match = part.exec(text)) {
    us += Number(match[1]) * (US_PER_DURATION_UNIT[match[2] ?? ''] ?? 0);
    end = part.lastIndex;
  }
  return end === 0 || end !== text.length ? null : Math.round(us);
}

const US_PER_DURATION_UNIT: Readonly<Record<string, number>> = {
  h: 3600e6,
  m: 60e6,
  s: 1e6,
  ms: 1e3,
  µs: 1,
  μs: 1,
  us: 1,
  ns: 1e-3,
};

/** Returns seconds since the Unix epoch. Years are counted from March, so that the leap day comes last. */
function toUnixSeconds(year: number, month: number, day: number, hour: number, minute: number, second: number): number {
  const y = month > 2 ? year : year - 1;
  const daysBefore = Math.floor((153 * (month > 2 ? month - 3 : month + 9) + 2) / 5);
  const leapDays = Math.floor(y / 4) - Math.floor(y / 100) + Math.floor(y / 400);
  const days = y * 365 + leapDays + daysBefore + day - 1 - 719_468;
  return ((days * 24 + hour) * 60 + minute) * 60 + second;
}

function zoneSeconds(zone: string | undefined): number {
  if (zone === undefined || zone === 'Z' || zone === 'UTC') return 0;
  const minutes = Number(zone.slice(1, 3)) * 60 + Number(zone.slice(-2));
  return (zone.startsWith('-') ? -60 : 60) * minutes;
}

function parseFractionUs(fraction = ''): number {
  let us = 0;
  for (let index = 0; index < 6; index++)
    us = 10 * us + (index < fraction.length ? fraction.charCodeAt(index) - 48 : 0);
  return us;
}

/** The units that a numeric timestamp can have, whether it counts from the program's start or from 1970. */
export const US_PER_LOG_TIME_UNIT = { s: 1_000_000, ms: 1_000, '0.1 ms': 100, us: 1 } as const;
export type LogTimeUnit = keyof typeof US_PER_LOG_TIME_UNIT;

/** Matches a time of day without a date, such as `03:45:09.893`. */
const CLOCK = /(\d{1,2}):(\d\d):(\d\d)(?:[.,](\d{1,9}))?/y;
/** Matches a Go duration, such as `1.203s` or `1m2.5s`. */
const DURATION = /(?:\d{1,12}(?:\.\d{1,12})?(?:h|ms|m|s|µs|μs|us|ns)){1,4}/y;
const NUMBER = /\d{1,19}(?:\.\d{1,9})?/y;
const DAY_US = 86_400_000_000;

/** Returns the possible end offsets of a timestamp that starts at `at`, the most specific format first. */
export function findTimestampEndOffsets(line: string, at: number): number[] {
  const first = line.charCodeAt(at);
  if (!(first >= 48 && first <= 57) && !(first >= 65 && first <= 90)) return [];
  return [DATE_TIME_PATTERN, SYSLOG_TIME_PATTERN, CLOCK, DURATION, NUMBER].flatMap((form) => {
    form.lastIndex = at;
    return form.test(line) ? [form.lastIndex] : [];
  });
}

/** Parses the timestamps of one file in a user-defined log format. */
export class CustomLogTimeParser {
  private readonly unitUs: number;
  private day = 0;
  private lastUs = 0;

  constructor(unit: LogTimeUnit) {
    this.unitUs = US_PER_LOG_TIME_UNIT[unit];
  }

  /** Parses a timestamp that `findTimestampEndOffsets` has delimited. */
  read(text: string): LogTimestamp | null {
    const isNumber = /^\d+(?:\.\d+)?$/.test(text);
    if (isNumber) {
      const us = Math.round(Number(text) * this.unitUs);
      return { us, hasZone: false, isCoarse: this.unitUs === US_PER_LOG_TIME_UNIT.s && !text.includes('.') };
    }
    const spentUs = parseGoDurationUs(text);
    if (spentUs !== null) return { us: spentUs, hasZone: false, isCoarse: false };
    CLOCK.lastIndex = 0;
    const clock = CLOCK.exec(text);
    if (clock !== null) return this.clockTime(clock);
    SYSLOG_TIME_PATTERN.lastIndex = 0;
    const syslog = SYSLOG_TIME_PATTERN.exec(`${text} `);
    return syslog === null ? parseLogTimestamp(text) : parseSyslogTimeMatch(syslog);
  }

  /** Parses a time of day, and advances the day when it wraps around at midnight. */
  private clockTime([, hour, minute, second, fraction = '']: RegExpExecArray): LogTimestamp {
    const seconds = (Number(hour) * 60 + Number(minute)) * 60 + Number(second);
    const us = seconds * US_PER_SECOND + parseFractionUs(fraction);
    if (us < this.lastUs - DAY_US / 2) this.day++;
    this.lastUs = us;
    return { us: this.day * DAY_US + us, hasZone: false, isCoarse: fraction === '' };
  }
}
