import { US_PER_SECOND } from '../../../../base/time.ts';
import {
  type Fact,
  kept,
  type LinePlace,
  type Observation,
  type OwnState,
  type ServerKey,
  type SlowFact,
  withKeys,
} from '../recording.ts';
import {
  changeWriter,
  type Draft,
  inOrder,
  isMixed,
  type LogStream,
  newProcess,
  newStream,
  type Signature,
  serverOf,
  signMixed,
  timeAfter,
} from './log-stream.ts';
import { Names } from './names.ts';
import { MOST_FACTS, Repeats } from './repeats.ts';
import type { ServerLine } from './server-line.ts';

/** Later lines may still change so many of the last drafts. */
const RECENT = 1000;

/** Collects what the lines of all files say. The readers of the formats write into it. */
export class Notes {
  readonly names = new Names();
  private drafts: Draft[] = [];
  /** Takes the older drafts of logs that are too long. */
  private repeats: Repeats | null = null;
  private readonly streams = new Map<string, LogStream>();
  private place = { file: 0, line: 0 };
  private stream: LogStream = newStream('');
  private streamKey = '';
  private source: string | null = null;
  private signature: Signature = { server: null };
  /** How owners call their servers. `isSigned`: one line tells both the name and the server. */
  private readonly called = new Map<string, { stream: LogStream; server: string; name: string; isSigned: boolean }>();
  /** The files in which lines of several servers are mixed, and some do not say which server wrote them. */
  readonly mixedFiles = new Set<number>();
  private atUs: number | null = null;
  private isCoarse = false;

  /** From here on, everything noted is from this line. `origin` names its server if no line does. */
  turnTo({ time, source }: Pick<ServerLine, 'time' | 'source'>, place: LinePlace, origin: string): void {
    if (source !== this.source || place.file !== this.place.file) {
      // The program `dockerd` is the service `docker`.
      this.streamKey = `${place.file} ${source.replace(/( \S+?)(?:d|-server\S*)$/, '$1')}`;
      this.stream = kept(this.streams, this.streamKey, () => newStream(origin));
      this.source = source;
    }
    this.place = place;
    const { stream } = this;
    this.signature = { server: null };
    this.atUs = time === null ? null : timeAfter(stream, time);
    stream.place = place;
    this.isCoarse = time?.isCoarse ?? true;
  }

  /** The line says this about the server that wrote it. */
  say(fact: Fact, own?: OwnState): void {
    const draft = this.draftOf(fact, own);
    this.drafts.push(draft);
    this.stream.early?.push(draft);
    this.stream.pause = null;
  }

  /** To be called between the lines of logs, but not of traces, whose checks need every event. */
  makeRoom(): void {
    if (this.drafts.length < (this.repeats === null ? MOST_FACTS : 2 * RECENT)) return;
    this.repeats ??= new Repeats();
    this.repeats.take(this.drafts.splice(0, this.drafts.length - RECENT));
    for (const stream of this.streams.values()) stream.early = stream.early?.slice(-RECENT) ?? null;
  }

  private draftOf(fact: Fact, own?: OwnState): Draft {
    const { stream, signature, atUs } = this;
    const { file, line } = this.place;
    return { file, line, atUs, fact, own, process: stream.process, stream, signature, isImplied: false };
  }

  /** journald tells between two lines that their machine has started again. */
  sayBooted(place: LinePlace): void {
    const last = this.drafts.at(-1);
    if (last?.file === place.file) this.drafts.push({ ...last, ...place, fact: { type: 'booted' }, own: undefined });
  }

  /** A server of hashicorp/raft has asked whether it could win. If so, it becomes a candidate in this term. */
  endPreVote(term: number | null): void {
    this.stream.hasPreVote = true;
    if (term !== null) this.say({ type: 'role', role: 'candidate', term }, { role: 'candidate', term });
  }

  /** Takes back what the last line of a file says if it ends with the beginning of a name or term of earlier lines. */
  dropIfCut({ file, line }: LinePlace, text: string): void {
    const [end] = /[\w.:-]+$/.exec(text.slice(-100)) ?? [];
    const first = this.drafts.findLastIndex((draft) => draft.file !== file || draft.line < line) + 1;
    const wordsOf = (drafts: Draft[]): string[] => drafts.flatMap(({ fact }) => Object.values(fact).flat().map(String));
    if (end === undefined || !wordsOf(this.drafts.slice(first)).includes(end)) return;
    const isTerm = /term[ =]\d+$/.test(text.slice(-30));
    const before = this.drafts.slice(Math.max(0, first - 200), first).filter((draft) => draft.file === file);
    const terms = before.flatMap(({ fact }) => ('term' in fact && fact.term !== null ? [String(fact.term)] : []));
    const known = isTerm ? terms.slice(-1) : [...wordsOf(before), ...this.names.list().flatMap((one) => one.addresses)];
    const isBehind =
      isTerm &&
      this.stream.writers.size < 2 &&
      this.stream.rising >= this.stream.falling &&
      2 * Number(end) <= Number(known[0]);
    if (isBehind || (!known.includes(end) && known.some((word) => word.startsWith(end)))) this.drafts.length = first;
  }

  /** The server was slow. All lines of a second that say so become one fact, at the first of them. */
  saySlow(what: SlowFact['what'], worstUs: number | null): void {
    const { stream, atUs } = this;
    const last = stream.slow.get(what);
    const line = `${atUs} ${worstUs}`;
    if (last === undefined || !this.isSoonAfter(last.draft)) {
      this.say({ type: 'slow', what, count: 1, worstUs });
      const draft = this.drafts.at(-1);
      if (draft !== undefined) stream.slow.set(what, { draft, lines: new Set([line]) });
      return;
    }
    // The line may be there twice. Without a fraction of the second, and without how long it took, nothing shows that.
    const isSharp = worstUs !== null || !this.isCoarse;
    if (isSharp && last.lines.has(line)) return;
    last.lines.add(line);
    last.draft.fact = withOneMore(last.draft.fact, worstUs);
  }

  private isSoonAfter({ process, atUs }: Draft): boolean {
    return process === this.stream.process && Math.abs((this.atUs ?? Infinity) - (atUs ?? 0)) < US_PER_SECOND;
  }

  /** A new process writes from here on. It may be another server, if somebody joined several logs. */
  startProcess(): void {
    const { pause, process } = this.stream;
    // Any line shows that the process before still ran, whatever it is about.
    if (pause !== null && this.drafts.findLast(({ stream }) => stream === this.stream))
      this.drafts.push({ ...this.draftOf({ type: 'ran' }), ...pause.place, atUs: pause.atUs });
    this.stream.process = { ...newProcess(process), isWhole: true };
    this.say({ type: 'started' });
  }

  /** A process that has just started tells its state. Some programs do not write the line that tells their start. */
  readState(own: OwnState): void {
    if (!this.stream.process.isWhole || this.stream.process.hasState) {
      this.stream.process = { ...newProcess(this.stream.process), isWhole: true };
      this.drafts.push({ ...this.draftOf({ type: 'started' }), isImplied: true });
    }
    this.stream.process.hasState = true;
    this.say({ type: 'stateRead' }, own);
  }

  /** The line says which server writes. */
  writtenBy(name: string): void {
    const { stream } = this;
    const { process } = stream;
    const server = stream.writers.get(name) ?? name;
    this.signature.server = server;
    if ((serverOf(process) ?? server) !== server) changeWriter(stream, server, this.atUs ?? stream.signedUs);
    stream.signedUs = this.atUs ?? stream.signedUs;
    if (process.server === server) return;
    if (process.server === null) process.server = server;
    else stream.process = { ...newProcess(process), server };
    stream.writers.set(server, server);
    if (process.name !== null) this.call(server, process.name, false);
  }

  /** The line says how the owner of the server that writes calls it. */
  calledHere(name: string): void {
    const { stream, signature } = this;
    const { process } = stream;
    if (process.server === null) process.name = name;
    else this.call(process.server, name, signature.server !== null);
  }

  private call(server: string, name: string, isSigned: boolean): void {
    const key = `${this.streamKey} ${server} ${name} ${isSigned}`;
    // The last line that tells a name counts.
    this.called.delete(key);
    this.called.set(key, { stream: this.stream, server, name, isSigned });
  }

  /** The line says at which address others reach the server that writes. */
  reachedAt(address: string, name = this.stream.process.name): void {
    if (name !== null) this.names.knowPlace(address, name);
  }

  /** The server that writes, if a line has said it. */
  get writer(): string | null {
    return this.stream.process.server;
  }

  /** All observations, each with the key of its server, in the order in which each server wrote them. */
  finish(): Observation[] {
    this.repeats?.take(this.drafts);
    this.drafts = this.repeats?.finish() ?? this.drafts;
    for (const { stream, server, name, isSigned } of this.called.values()) {
      if (isSigned || !isMixed(stream)) this.names.know(server, { name });
    }
    for (const stream of [...this.streams.values()].filter(isMixed)) {
      const drafts = this.drafts.filter((draft) => draft.stream === stream && draft.fact.type !== 'ran');
      signMixed(inOrder(drafts), [...stream.writers.keys()], this.names);
    }
    const writerOf = this.writers();
    const copies = new Copies();
    const observations: Observation[] = [];
    for (const draft of inOrder(this.drafts)) {
      const { file, line, atUs } = draft;
      const { fact, own } = withPreVote(draft);
      const server = writerOf(draft);
      if (isMixed(draft.stream)) this.mixedFiles.add(file);
      if (server === null || (fact.type === 'ran' && isMixed(draft.stream))) continue;
      const written = { file, line, atUs, server, fact, ...(own !== undefined && { own }) };
      const observation = withKeys(written, (name) => this.names.keyOf(name));
      if (!copies.isCopy(observation, draft.isImplied)) observations.push(observation);
    }
    return observations;
  }

  /** Who wrote a line; null if lines of several servers are mixed, and this one does not tell. */
  private writers(): (draft: Draft) => string | null {
    const first = new Map<LogStream, string>();
    for (const { stream, process } of this.drafts) {
      if (process.server !== null && !first.has(stream)) first.set(stream, process.server);
    }
    const streams = new Set(this.drafts.map(({ stream }) => stream));
    for (const [stream, server] of first)
      if (stream.writers.size === 1) this.names.knowOrigin(server, stream.fallback, streams.size);
    const writerOf = ({ process, stream, signature }: Draft): string | null =>
      isMixed(stream)
        ? signature.server
        : (serverOf(process) ?? first.get(stream) ?? this.names.at(process.name ?? stream.fallback));
    const logged = new Set<LogStream>();
    for (const draft of this.drafts) {
      if (logged.has(draft.stream) && draft.process.before === null) continue;
      const writer = writerOf(draft);
      if (writer === null) continue;
      logged.add(draft.stream);
      this.names.logs(this.names.keyOf(writer), draft.atUs === null ? null : draft.stream);
    }
    return writerOf;
  }
}

function withOneMore(fact: Fact, worstUs: number | null): Fact {
  if (fact.type !== 'slow') return fact;
  return { ...fact, count: fact.count + 1, worstUs: Math.max(fact.worstUs ?? 0, worstUs ?? 0) || null };
}

type Statement = Pick<Draft, 'fact' | 'own'>;

function withPreVote({ fact, own, stream }: Draft): Statement {
  if (!stream.hasPreVote || fact.type !== 'role' || fact.role !== 'candidate' || own?.term) return { fact, own };
  return { fact: { ...fact, role: 'pre-candidate', term: fact.term && fact.term - 1 }, own: { role: 'pre-candidate' } };
}

/** Tells what is there twice: a file may be given twice, or a log service may deliver a line again. */
class Copies {
  private readonly moments = new Map<ServerKey, { atUs: number | null; told: Statement[] }>();
  private readonly awaitState = new Set<ServerKey>();
  private readonly startedUs = new Map<ServerKey, number>();

  /** Takes the observations in time. `isImplied`: no line tells this start, but the lines after it. */
  isCopy({ server, atUs, fact, own }: Observation, isImplied: boolean): boolean {
    let moment = this.moments.get(server);
    if (moment === undefined || moment.atUs !== atUs) {
      moment = { atUs, told: [] };
      this.moments.set(server, moment);
    }
    // Without times, all that a server wrote would be one moment, and a trace has many events that look the same.
    const same = atUs === null ? [] : moment.told.filter((other) => other.fact.type === fact.type);
    if (same.length > 0 && same.some((other) => JSON.stringify(other) === JSON.stringify({ fact, own }))) return true;
    // The line that implies a start may be there twice, or in another file than the line that tells the start.
    const { told } = moment;
    const hasStarted = (): boolean =>
      this.awaitState.has(server) ||
      (atUs ?? Infinity) - (this.startedUs.get(server) ?? -Infinity) < US_PER_SECOND ||
      told.some((other) => other.fact.type === 'stateRead');
    if (isImplied && hasStarted()) return true;
    told.push({ fact, own });
    if (fact.type === 'started') this.awaitState.add(server);
    if (atUs !== null && (fact.type === 'started' || fact.type === 'stateRead')) this.startedUs.set(server, atUs);
    if (fact.type === 'stateRead') this.awaitState.delete(server);
    return false;
  }
}
