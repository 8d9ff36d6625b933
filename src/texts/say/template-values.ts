import { formatMs } from '../../base/time.ts';
import type { TemplateValues } from '../text.ts';
import type { HostNamer } from '../types.ts';

/** The fields of events, decisions and conditions that hold a server or client, by whatever name it has there. */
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

/** Fields that can stand in a sentence. */
type TemplateField<F> = Exclude<
  { [K in keyof F]: F[K] extends string | number ? K : never }[keyof F],
  'type' | undefined
> &
  string;

/** The values of an event, decision or condition as sentences write them: hosts by name, and times in milliseconds. */
export function toTemplateValues<const F extends object>(fields: F, name: HostNamer): TemplateValues<TemplateField<F>> {
  const numericFields = 'type' in fields && NUMERIC_FROM_TO_EVENTS.has(fields.type) ? ['from', 'to'] : [];
  const texts = Object.entries(fields).flatMap(([field, value]: readonly [string, unknown]) => {
    if (typeof value === 'string') return [[field, value] as const];
    if (typeof value !== 'number') return [];
    const isHost = HOST_FIELD_NAMES.has(field) && !numericFields.includes(field);
    return [[field, isHost ? name(value) : field.endsWith('Us') ? formatDurationMs(value) : value] as const];
  });
  return Object.fromEntries(texts) as TemplateValues<TemplateField<F>>;
}

/** `2.000 ms`, `2.000 to 5.000 ms`. */
export function formatDurationRange({ lowUs, highUs }: { readonly lowUs: number; readonly highUs: number }): string {
  return lowUs === highUs ? formatDurationMs(lowUs) : `${formatMs(lowUs)}–${formatDurationMs(highUs)}`;
}

/** `38.250 ms`. */
export function formatDurationMs(us: number): string {
  return `${formatMs(us)} ms`;
}
