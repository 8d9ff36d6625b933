import { formatMs } from '#base/time.ts';
import type { TemplateValues } from '../template.ts';
import type { HostNamer } from '../types.ts';

/** The fields of events, decisions and conditions whose value is the address of a server or client. */
export const HOST_FIELD_NAMES: ReadonlySet<string> = new Set([
  ...[
    'server',
    'leader',
    'follower',
    'voter',
    'candidate',
    'client',
    'leaderHint',
    'asker',
    'otherClient',
    'deposed',
    'known',
  ],
  ...['from', 'to', 'candidateId', 'votedFor', 'votedForBefore', 'transferTo'],
]);

/** In these events, `from` and `to` are terms or indexes. */
const NUMERIC_FROM_TO_EVENTS: ReadonlySet<unknown> = new Set([
  'TermChanged',
  'NextIndexLowered',
  'MatchAdvanced',
  'MatchKept',
]);

/** The fields of `F` that can fill a placeholder. */
type TemplateField<F> = Exclude<
  { [K in keyof F]: F[K] extends string | number ? K : never }[keyof F],
  'type' | undefined
> &
  string;

/**
 * Converts the fields of an event, decision or condition to placeholder values: hosts become names, and times
 * milliseconds.
 */
export function toTemplateValues<const F extends object>(fields: F, name: HostNamer): TemplateValues<TemplateField<F>> {
  const numericFields = 'type' in fields && NUMERIC_FROM_TO_EVENTS.has(fields.type) ? ['from', 'to'] : [];
  const texts = Object.entries(fields).flatMap(([field, value]: readonly [string, unknown]) => {
    if (typeof value === 'string') return [[field, value] as const];
    if (typeof value !== 'number') return [];
    const isHost = HOST_FIELD_NAMES.has(field) && !numericFields.includes(field);
    return [[field, isHost ? name(value) : field.endsWith('Us') ? formatDurationMs(value) : value] as const];
  });
  return { ...Object.fromEntries(texts), ...getVariantValues(name) } as TemplateValues<TemplateField<F>>;
}

/** Returns the values that select between a template's timed and scripted variant. */
export function getVariantValues({ script }: HostNamer): TemplateValues<never> {
  return script === undefined ? {} : { isScripted: 1 };
}

/** Returns the script line of a past step, for the scripted variant. */
export function formatLineOf(step: number, { script }: HostNamer): number | string {
  return script?.findLine(step) ?? '';
}

/** Formats a duration or a range, such as `2 ms` or `2–5.5 ms`. */
export function formatDurationRange({ lowUs, highUs }: { readonly lowUs: number; readonly highUs: number }): string {
  return lowUs === highUs ? formatDurationMs(lowUs) : `${formatMs(lowUs)}–${formatDurationMs(highUs)}`;
}

/** Formats microseconds as milliseconds with a unit, such as `38.25 ms`. */
export function formatDurationMs(us: number): string {
  return `${formatMs(us)} ms`;
}
