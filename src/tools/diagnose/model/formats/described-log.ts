import type { Notes } from '../read/notes.ts';
import { readServerLines, type ServerLine, withoutColours } from '../read/server-line.ts';
import { DescribedTimes, type LogTime } from '../read/time.ts';
import type { Fact, OwnState, Role } from '../recording.ts';
import type { LogFormat, Meaning } from './described-format.ts';
import { evenBlanks, type PartValues, valuesIn } from './line-pattern.ts';

/** Without any time, each line counts as a millisecond, so that the report has the right order. */
const LINE_US = 1_000;

/** What somebody has described of a line. */
interface LineValues {
  /** Empty if the line has none. Then nothing that needs one can be said. */
  readonly peer: string;
  readonly term: number | null;
  readonly index: number;
}

type Telling = readonly [fact: Fact, own?: OwnState];

const FACTS: { readonly [Name in Exclude<Meaning, 'started' | 'new cluster'>]: (said: LineValues) => Telling } = {
  'became leader': ({ term }) => roleFact('leader', term),
  'became candidate': ({ term }) => roleFact('candidate', term),
  'became follower': ({ term }) => roleFact('follower', term),
  'follows leader': ({ peer, term }) => [
    { type: 'leaderKnown', peer, term },
    { role: 'follower', ...inTerm(term) },
  ],
  'election timeout': ({ term }) => [{ type: 'electionTimeout', lastLeader: null }, inTerm(term)],
  'vote given': (said) => [{ type: 'voteGranted', ...voteOf(said) }, inTerm(said.term)],
  // The term may be the one of the candidate or of the voter.
  'vote refused': (said) => [{ type: 'voteRefused', reason: null, ...voteOf(said) }],
  'vote received': ({ peer, term }) => [
    { type: 'voteCounted', peer, term, isPre: false, isGranted: true },
    inTerm(term),
  ],
  stopped: () => [{ type: 'stopped', ordered: true }],
  'contact lost': ({ peer }) => [{ type: 'contactLost', peer, why: 'unreachable' }],
  'contact restored': ({ peer }) => [{ type: 'contactRestored', peer }],
  committed: ({ index, term }) => [
    { type: 'committed', index },
    { commitIndex: index, ...inTerm(term) },
  ],
};

function roleFact(role: Role, term: number | null): Telling {
  return [
    { type: 'role', role, term },
    { role, ...inTerm(term) },
  ];
}

function voteOf({ peer, term }: LineValues) {
  return { peer, term, isPre: false, lastIndex: null, lastTerm: null };
}

function inTerm(term: number | null): OwnState {
  return term === null ? {} : { term };
}

/**
 * A log that is read by a description. It may hold the lines of several servers: then these are the whole cluster, as in
 * the test of a lab, and each is known to have run from the first line to the last.
 */
export class DescribedLog {
  private readonly format: LogFormat;
  private readonly notes: Notes;
  private readonly file: number;
  private readonly label: string;
  private readonly times: DescribedTimes;
  /** The servers that lines name as their writers. */
  private readonly writers = new Set<string>();
  private hasUnnamed = false;
  /** Each test of a lab sets up a cluster of its own, in which terms start again. */
  private cluster = 1;
  private readonly peers = new Set<string>();
  private first: { readonly line: number; readonly time: LogTime | null; readonly writer: string } | null = null;
  private last: { readonly line: number; readonly time: LogTime } | null = null;
  private countsLines = false;

  constructor(format: LogFormat, notes: Notes, file: number, label: string) {
    this.format = format;
    this.notes = notes;
    this.file = file;
    this.label = label;
    this.times = new DescribedTimes(format.timeUnit);
  }

  /** Notes what the line says. Null if the description does not know it. */
  read(text: string, line: number): { readonly time: LogTime | null } | null {
    const known = knownLine(text, this.format);
    if (known === null) return null;
    const { values, means } = known;
    if (means === 'new cluster') {
      this.endCluster();
      return { time: null };
    }
    const serverLine = values.time === undefined || values.server === undefined ? serverLineIn(text) : null;
    const time = this.timeOf(values.time, serverLine, line);
    const writer = values.server === undefined ? (serverLine?.source ?? '') : this.nameOf(values.server);
    // Among the lines of several servers, nothing tells who wrote it.
    if (writer === '' && this.writers.size > 1) return null;
    this.first ??= { line, time, writer };
    if (!this.writers.has(writer)) this.turnTo(writer, this.first);
    if (writer === '') this.hasUnnamed = true;
    else this.writers.add(writer);
    this.turnTo(writer, { line, time });
    if (time !== null) this.last = { line, time };
    this.note(means, values);
    return { time };
  }

  end(): void {
    if (this.first === null) return;
    const [writer] = this.writers;
    if (this.hasUnnamed && writer !== undefined && this.writers.size === 1) {
      this.turnTo('', this.last ?? this.first);
      this.notes.writtenBy(writer);
    }
    if (this.writers.size < 2) return;
    if (this.last !== null) for (const name of this.writers) this.turnTo(name, this.last);
    this.turnTo(this.first.writer, this.first);
    const voters = [...new Set([...this.writers, ...this.peers])].sort();
    this.notes.say({ type: 'configuration', voters, learners: [], outgoing: [] });
  }

  private endCluster(): void {
    if (this.first === null) return;
    this.end();
    this.cluster++;
    this.writers.clear();
    this.peers.clear();
    this.first = null;
    this.last = null;
    this.hasUnnamed = false;
  }

  /** The first cluster has the plain names, the second `S1 (2)`. */
  private nameOf(written: string): string {
    return this.cluster === 1 ? nameOf(written) : `${nameOf(written)} (${this.cluster})`;
  }

  private note(means: Exclude<Meaning, 'new cluster'>, { peer, term, index }: PartValues): void {
    if (peer !== undefined) this.peers.add(this.nameOf(peer));
    if (means === 'started') return this.notes.startProcess();
    const said = { peer: peer === undefined ? '' : this.nameOf(peer), term: term === undefined ? null : Number(term) };
    this.notes.say(...FACTS[means]({ ...said, index: Number(index ?? 0) }));
  }

  private timeOf(written: string | undefined, serverLine: ServerLine | null, line: number): LogTime | null {
    const time = written === undefined ? (serverLine?.time ?? null) : this.times.read(written);
    if (this.first === null) this.countsLines = time === null;
    return this.countsLines ? { us: line * LINE_US, hasZone: false, isCoarse: false } : time;
  }

  private turnTo(source: string, { line, time }: { readonly line: number; readonly time: LogTime | null }): void {
    this.notes.turnTo({ time, source }, { file: this.file, line }, source || this.label);
  }
}

/** What the first line of the description that fits says; null if none fits. */
export function knownLine(
  text: string,
  { lines }: Pick<LogFormat, 'lines'>,
): { readonly values: PartValues; readonly means: Meaning } | null {
  const line = evenBlanks(withoutColours(text));
  for (const { pattern, means } of lines) {
    const values = valuesIn(line, pattern);
    if (values !== null) return { values, means };
  }
  return null;
}

function serverLineIn(text: string): ServerLine | null {
  let found: ServerLine | null = null;
  readServerLines(text, (serverLine) => {
    found ??= serverLine;
  });
  return found;
}

/** `S{server}` marks only the number, another line may mark all of `S1`: both are the same server. */
function nameOf(written: string): string {
  return /^\d+$/.test(written) ? `S${written}` : written;
}
