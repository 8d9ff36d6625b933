import { isRecord, type Json } from '../read/server-line.ts';
import type { Flaw } from './findings.ts';

/** Other names that implementations use for those of figure 2, in small letters and without underscores. */
const ALIASES = new Map(
  Object.entries({
    command: 'cmd op operation data value',
    index: 'idx logindex commandindex',

    entries: 'logentries logs',
    leadercommit: 'leadercommitindex leadercommitidx',
    prevlogindex: 'prevlogidx previndex prelogindex previouslogindex',
    prevlogterm: 'prevterm prelogterm previouslogterm',
    lastlogindex: 'lastlogidx',
    votegranted: 'granted',
    prevote: 'isprevote',
    snapshotindex: 'lastincludedindex lastincludeindex',
    snapshotterm: 'lastincludedterm lastincludeterm',
  }).flatMap(([name, others]) => others.split(' ').map((other) => [other, name] as const)),
);

const plainNames = new Map<string, string>();
const MOST_NAMES = 10_000;

function plainOf(key: string): string {
  const known = plainNames.get(key);
  if (known !== undefined) return known;
  const plain = key.toLowerCase().replace(/[_-]/g, '');
  if (plainNames.size < MOST_NAMES) plainNames.set(key, ALIASES.get(plain) ?? plain);
  return ALIASES.get(plain) ?? plain;
}

/** The members of a struct, whichever way its language spells them: `PrevLogIndex` and `prev_log_index` are `prevlogindex`. */
export function membersOf(json: unknown): Json {
  const members: { [name: string]: unknown } = {};
  if (!isRecord(json)) return members;
  for (const key of Object.keys(json)) {
    const name = plainOf(key);
    if (name !== 'command' || !members['command']) members[name] = json[key];
  }
  return members;
}

/** Ends the reading of a line. */
export class Unreadable extends Error {
  readonly flaw: Flaw;

  constructor(flaw: Flaw) {
    super(flaw.kind);
    this.flaw = flaw;
  }
}

export function badMember(name: string): never {
  throw new Unreadable({ kind: 'badMember', name });
}

/** A term or an index. What stands for "none", such as -1, is 0. */
export function wholeIn(members: Json, name: string, shift = 0): number {
  const value = members[plainOf(name)];
  return typeof value === 'number' && Number.isSafeInteger(value) ? Math.max(0, value + shift) : badMember(name);
}

export function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

const LONGEST_COMMAND = 40;

/** A command as a short text that is equal for equal commands. Empty for an entry without one. */
export function commandText(command: unknown): string {
  if (typeof command === 'number') return String(command);
  // Go's encoding on the wire makes nil of what is empty.
  const text = typeof command === 'string' ? command : JSON.stringify(command ?? null).replace(/null|\[]|{}|"/g, '');
  if (text.length <= LONGEST_COMMAND) return /^no[-_]?op$/i.test(text) ? '' : text;
  let hash = 0;
  for (let place = 0; place < text.length; place++) hash = (Math.imul(hash, 31) + text.charCodeAt(place)) | 0;
  return `${text.slice(0, LONGEST_COMMAND)}…${(hash >>> 0).toString(36)}`;
}

/** How an implementation counts, as its first lines show. A shift is added to an index so that the first entry has 1. */
export function countingOf(lines: readonly Json[]) {
  const messages = lines.map((line) => membersOf(line['message']));
  const entries = lines.flatMap((line) => listOf(line['log']).slice(0, 1).map(membersOf));
  const hasPlaceholder = entries.some((entry) => Number(entry['term']) <= 0);
  const commitsFromZero = !hasPlaceholder && lines.some((line) => line['commitindex'] === -1);
  const ofEmptyLog = (index: string, term: string): unknown => messages.find((one) => Number(one[term]) <= 0)?.[index];
  const lastOfEmpty = ofEmptyLog('lastlogindex', 'lastlogterm');
  const isFromZero = (ofEmptyLog('prevlogindex', 'prevlogterm') ?? lastOfEmpty) === -1;
  const shift = commitsFromZero || (isFromZero && !hasPlaceholder) ? 1 : 0;
  // The tests of courses want the first command at index 1, however the log counts.
  const applied = lines.find((line) => line['type'] === 'Applied');
  const appliesFromOne =
    applied?.['index'] === 1 && commandText(applied['command']) === commandText(entries[0]?.['command']);
  return {
    /** The log begins with an entry that stands for index 0, and later for the end of the snapshot. */
    hasPlaceholder,
    shift,
    commitShift: commitsFromZero ? 1 : 0,
    applyShift: appliesFromOne ? 0 : shift,
    servers: [...new Set(lines.flatMap((line) => [line['server'] ?? [], line['from'] ?? [], line['to'] ?? []].flat()))],
  };
}

export type Counting = ReturnType<typeof countingOf>;
