import type { LogObservationCollector } from '../read/observation-collector.ts';
import { isRecord, parseJsonOrUndefined } from '../read/server-line.ts';
import { type LogTimestamp, parseLogTimestamp } from '../read/time.ts';
import type { LoggedRaftRole, SelfReportedState } from '../recording.ts';

/**
 * Logs for ShiViz. Each event has a text, its host and a vector clock: how many events of each host came before it. The
 * first line of the file may be a regular expression that tells how events are written, and the second one that separates
 * runs. What the servers did is only known if the expression has groups such as `term` and `role`.
 */

/** The first line of a file that says how its events are written. */
const HEADER = /^(?=.*\(\?<event>)(?=.*\(\?<host>)(?=.*\(\?<clock>).*$/;
/** The second line of an event that is written in the usual way. */
const DEFAULT_CLOCK_LINE = /^(\S+) (\{(?:"(?:[^"\\]|\\.)*": ?\d+,? ?)+\})\s*$/;
const DEFAULT_EVENT_PATTERN = '(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})';

/** Without a first line of this kind, the first event tells the format. */
export function isShivizLogStart(text: string, line: number): boolean {
  if (line === 1) return HEADER.test(text);
  // Both of the lines that ShiViz reads first may be empty.
  const [, host = '', clock = ''] = (line <= 4 ? DEFAULT_CLOCK_LINE.exec(text) : null) ?? [];
  return clock.includes(`"${host}":`);
}

interface ShivizEvent {
  readonly line: number;
  readonly time: LogTimestamp | null;
  readonly host: string;
  readonly clock: ReadonlyMap<string, number>;
  readonly own: SelfReportedState;
}

const ROLES: readonly LoggedRaftRole[] = ['follower', 'pre-candidate', 'candidate', 'leader'];

export class ShivizLogParser {
  private readonly expression: RegExp | null;
  /** How many lines an event has. */
  private readonly linesPerEvent: number;
  private separator: RegExp | null = null;
  private lines: { readonly text: string; readonly line: number }[] = [];
  private events: ShivizEvent[] = [];
  private readonly hasHeader: boolean;
  /** The runs that are complete. */
  private readonly runs: ShivizEvent[][] = [];

  /** `first` is the line by which the log was recognised, and `before` the one above it. */
  constructor(first: string, before: string, line: number) {
    this.hasHeader = HEADER.test(first);
    const source = this.hasHeader ? first.trim() : DEFAULT_EVENT_PATTERN;
    this.expression = tryCompileRegExp(`^${source}\\s*$`);
    this.linesPerEvent = source.split('\\n').length;
    if (this.hasHeader) return;
    if (line > 1) this.lines.push({ text: before, line: line - 1 });
    this.read(first, line);
  }

  /** Returns whether an event ends with this line. */
  read(text: string, line: number): boolean {
    if (this.hasHeader && line === 2) {
      this.separator = text.trim() === '' ? null : tryCompileRegExp(text.trim());
      return false;
    }
    if (this.separator?.test(text) === true) {
      this.runs.push(this.events);
      this.events = [];
      this.lines = [];
      return false;
    }
    this.lines.push({ text, line });
    if (this.lines.length > this.linesPerEvent) this.lines.shift();
    const found = this.expression?.exec(this.lines.map((part) => part.text).join('\n'))?.groups;
    // Raftlight writes the events of clients, too. They say nothing about Raft.
    if (found?.['role'] === 'client') {
      this.lines = [];
      return false;
    }
    const event = found === undefined ? null : parseEvent(found, this.lines[0]?.line ?? line);
    if (event === null) return false;
    this.events.push(event);
    this.lines = [];
    return true;
  }

  /** Notes everything, each run into notes of its own. */
  finish(
    createCollector: () => LogObservationCollector,
    beginLine: (notes: LogObservationCollector, line: number, time: LogTimestamp | null) => void,
  ): void {
    for (const run of [...this.runs, this.events]) {
      if (run.length === 0) continue;
      const notes = createCollector();
      recordRun(run, notes, (line, time) => beginLine(notes, line, time));
    }
  }
}

function recordRun(
  events: readonly ShivizEvent[],
  notes: LogObservationCollector,
  beginLine: (line: number, time: LogTimestamp | null) => void,
): void {
  const messages = inferMessages(events);
  const roles = new Map<string, string>();
  for (const event of events) {
    const { host, own, line, time } = event;
    beginLine(line, time);
    notes.setWriter(host);
    for (const { from, to, id } of messages.get(event) ?? []) {
      const message = { kind: 'other', from, to, term: null, id } as const;
      notes.record({ type: from === host ? 'sent' : 'received', message });
    }
    const { role, term = null } = own;
    const isNews = role !== undefined && roles.get(host) !== `${role} ${term}`;
    if (isNews) roles.set(host, `${role} ${term}`);
    notes.record(isNews ? { type: 'role', role, term } : { type: 'stateTold' }, own);
  }
}

interface InferredMessage {
  readonly from: string;
  readonly to: string;
  readonly id: string;
}

/** The messages of each event: an event that knows of more events of another host than before has heard from it. */
function inferMessages(events: readonly ShivizEvent[]): ReadonlyMap<ShivizEvent, readonly InferredMessage[]> {
  const byHostAndCount = new Map(events.map((event) => [`${event.host} ${event.clock.get(event.host)}`, event]));
  const known = new Map<string, ReadonlyMap<string, number>>();
  const hosts = new Set(events.map(({ host }) => host));
  const messages = new Map<ShivizEvent, InferredMessage[]>();
  const add = (event: ShivizEvent | undefined, inferred: InferredMessage): void => {
    if (event !== undefined) messages.set(event, [...(messages.get(event) ?? []), inferred]);
  };
  for (const event of events) {
    const { host, clock } = event;
    const before = known.get(host);
    known.set(host, clock);
    const heard = [...clock].filter(
      ([other, count]) => other !== host && hosts.has(other) && count > (before?.get(other) ?? 0),
    );
    for (const [from, count] of heard) {
      // It may have heard of this host through another one.
      const isIndirect = heard.some(
        ([other, otherCount]) =>
          other !== from && (byHostAndCount.get(`${other} ${otherCount}`)?.clock.get(from) ?? 0) >= count,
      );
      if (isIndirect) continue;
      const inferred = { from, to: host, id: `${from} ${count}` };
      add(byHostAndCount.get(inferred.id), inferred);
      add(event, inferred);
    }
  }
  return messages;
}

/** Null if the clock cannot be read, or lacks the host itself. */
function parseEvent(found: Readonly<Record<string, string | undefined>>, line: number): ShivizEvent | null {
  const { host = '', clock = '' } = found;
  // TLC writes the clock as a text within a text.
  const counts = parseJsonOrUndefined(clock.replaceAll('\\"', '"'));
  if (!isRecord(counts) || typeof counts[host] !== 'number') return null;
  const entries = Object.entries(counts).flatMap(([name, count]) =>
    typeof count === 'number' && count > 0 ? [[name, count] as const] : [],
  );
  return { line, time: parseTime(found), host, clock: new Map(entries), own: parseOwnState(found) };
}

function parseOwnState(found: Readonly<Record<string, string | undefined>>): SelfReportedState {
  const word = (found['role'] ?? found['state'] ?? '').toLowerCase().replace(/^state|[^a-z]/g, '');
  const role = ROLES.find((known) => known.replace('-', '') === word);
  const [term, commitIndex, lastIndex] = ['term', 'commit', 'log'].map((name) => parseNumber(found[name]));
  return {
    ...(role !== undefined && { role }),
    ...(typeof term === 'number' && { term }),
    ...(typeof commitIndex === 'number' && { commitIndex }),
    ...(typeof lastIndex === 'number' && { lastIndex }),
  };
}

/** `atUs` is the virtual time of a simulation. */
function parseTime(found: Readonly<Record<string, string | undefined>>): LogTimestamp | null {
  const virtualUs = parseNumber(found['atUs']);
  if (virtualUs !== null) return { us: virtualUs, hasZone: true, isCoarse: false };
  return parseLogTimestamp(found['time'] ?? found['timestamp'] ?? found['ts'] ?? found['date']);
}

function parseNumber(text: string | undefined): number | null {
  return text !== undefined && /^\d{1,15}$/.test(text) ? Number(text) : null;
}

/** Null if it is none that JavaScript can read. */
function tryCompileRegExp(source: string): RegExp | null {
  try {
    return new RegExp(source, 'm');
  } catch {
    return null;
  }
}
