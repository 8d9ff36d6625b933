import { US_PER_SECOND } from '#base/time.ts';
import {
  getOrCreate,
  type LogFact,
  type LogLineLocation,
  type LogObservation,
  mapServerKeys,
  type SelfReportedState,
  type ServerKey,
  type SlownessFact,
} from '../recording.ts';
import {
  createLoggedProcess,
  createLogStream,
  getProcessServer,
  hasInterleavedServers,
  type LoggedProcess,
  type LogLineAuthor,
  type LogStream,
  type PendingObservation,
  recordWriterChange,
  resolveLineTime,
  sortObservationsByTime,
} from './log-stream.ts';
import { type LogFactLimits, LongLogSampler } from './long-log-sampler.ts';
import { ServerNameResolver } from './names.ts';
import type { UnwrappedLogLine } from './server-line.ts';

/** Later lines may still modify this many of the most recent observations. */
const MUTABLE_TAIL_LENGTH = 1000;

/** Collects the facts from the lines of all files. The format parsers write into it. */
export class LogObservationCollector {
  readonly names = new ServerNameResolver();
  private drafts: PendingObservation[] = [];
  /** Receives the older observations once the logs grow too long. Null until then. */
  private sampler: LongLogSampler | null = null;
  private readonly streams = new Map<string, LogStream>();
  private location = { file: 0, line: 0 };
  private stream: LogStream = createLogStream('');
  private streamKey = '';
  private source: string | null = null;
  private signature: LogLineAuthor = { server: null };
  /** The configured names of the servers. */
  private readonly serverNames = new Map<string, { stream: LogStream; server: string; name: string }>();
  /** The files that interleave the lines of several servers, and do not name the author of each. */
  readonly mixedFiles = new Set<number>();
  private atUs: number | null = null;
  private isCoarse = false;

  /** Attributes everything recorded from now on to this line. `origin` names its server if no line does. */
  beginLine(
    { time, source }: Pick<UnwrappedLogLine, 'time' | 'source'>,
    location: LogLineLocation,
    origin: string,
  ): void {
    if (source !== this.source || location.file !== this.location.file) {
      // Treat the program `dockerd` and the service `docker` as one source.
      this.streamKey = `${location.file} ${source.replace(/( \S+?)(?:d|-server\S*)$/, '$1')}`;
      this.stream = getOrCreate(this.streams, this.streamKey, () => createLogStream(origin));
      this.source = source;
    }
    this.location = location;
    const { stream } = this;
    this.signature = { server: null };
    this.atUs = time === null ? null : resolveLineTime(stream, time);
    stream.place = location;
    this.isCoarse = time?.isCoarse ?? true;
  }

  /** Records a fact about the server that logged the current line. */
  record(fact: LogFact, own?: SelfReportedState): void {
    const draft = this.createDraft(fact, own);
    this.drafts.push(draft);
    this.stream.early?.push(draft);
    if (draft.atUs === null) this.stream.undated.push(draft);
    this.stream.pause = null;
  }

  /** Limits memory use. Call it between log lines, but not for traces, whose checks need every event. */
  compactIfNeeded({ maxUnsampled, maxRetained }: LogFactLimits): void {
    if (this.drafts.length < (this.sampler === null ? maxUnsampled : 2 * MUTABLE_TAIL_LENGTH)) return;
    this.sampler ??= new LongLogSampler(maxRetained);
    this.sampler.add(this.drafts.splice(0, this.drafts.length - MUTABLE_TAIL_LENGTH));
    for (const stream of this.streams.values()) {
      stream.early = stream.early?.slice(-MUTABLE_TAIL_LENGTH) ?? null;
      stream.undated = stream.undated.slice(-MUTABLE_TAIL_LENGTH);
    }
  }

  private createDraft(fact: LogFact, own?: SelfReportedState): PendingObservation {
    const { stream, signature, atUs } = this;
    const { file, line } = this.location;
    return { file, line, atUs, fact, own, process: stream.process, stream, signature, isImplied: false };
  }

  /** Records a reboot of the machine, which journald marks between two lines. */
  recordReboot(location: LogLineLocation): void {
    const last = this.drafts.at(-1);
    if (last?.file === location.file)
      this.drafts.push({ ...last, ...location, fact: { type: 'booted' }, own: undefined });
  }

  /**
   * Records the end of a hashicorp/raft PreVote. `term` is the candidate's new term if it succeeded, otherwise null.
   */
  endPreVote(term: number | null): void {
    this.stream.hasPreVote = true;
    if (term !== null) this.record({ type: 'role', role: 'candidate', term }, { role: 'candidate', term });
  }

  /**
   * Discards the facts of a file's last line if the line seems to be cut off, that is, if it ends with only the
   * beginning of a name or term seen earlier.
   */
  dropIfTruncated({ file, line }: LogLineLocation, text: string): void {
    const [end] = /[\w.:-]+$/.exec(text.slice(-100)) ?? [];
    const first = this.drafts.findLastIndex((draft) => draft.file !== file || draft.line < line) + 1;
    const wordsOf = (drafts: PendingObservation[]): string[] =>
      drafts.flatMap(({ fact }) => Object.values(fact).flat().map(String));
    if (end === undefined || !wordsOf(this.drafts.slice(first)).includes(end)) return;
    const isTerm = /term[ =]\d+$/.test(text.slice(-30));
    const before = this.drafts.slice(Math.max(0, first - 200), first).filter((draft) => draft.file === file);
    const terms = before.flatMap(({ fact }) => ('term' in fact && fact.term !== null ? [String(fact.term)] : []));
    const known = isTerm
      ? terms.slice(-1)
      : [...wordsOf(before), ...this.names.list().flatMap((identity) => identity.addresses)];
    const isBehind =
      isTerm &&
      this.stream.writers.size < 2 &&
      this.stream.rising >= this.stream.falling &&
      2 * Number(end) <= Number(known[0]);
    if (isBehind || (!known.includes(end) && known.some((word) => word.startsWith(end)))) this.drafts.length = first;
  }

  /** Records a slow operation. All such lines within one second are merged into the first one's fact. */
  recordSlowness(what: SlownessFact['what'], worstUs: number | null, everyUs?: number): void {
    const { stream, atUs } = this;
    const last = stream.slow.get(what);
    const line = `${atUs} ${worstUs}`;
    if (last === undefined || !this.isSoonAfter(last.draft)) {
      this.record({ type: 'slow', what, count: 1, worstUs, ...(everyUs && { everyUs }) });
      const draft = this.drafts.at(-1);
      if (draft !== undefined) stream.slow.set(what, { draft, lines: new Set([line]) });
      return;
    }
    // Skip duplicate lines. They can only be recognised by a sub-second timestamp or a duration.
    const isIdentifiable = worstUs !== null || !this.isCoarse;
    if (isIdentifiable && last.lines.has(line)) return;
    last.lines.add(line);
    last.draft.fact = withOneMore(last.draft.fact, worstUs);
  }

  private isSoonAfter({ process, atUs }: PendingObservation): boolean {
    return process === this.stream.process && Math.abs((this.atUs ?? Infinity) - (atUs ?? 0)) < US_PER_SECOND;
  }

  /** Records that a new process logs from here on. In concatenated logs, it may be another server. */
  startProcess(): void {
    const { pause, process } = this.stream;
    // Record the previous process's last line as a sign of life: whatever its content, it proves that the process was
    // running.
    if (pause !== null && this.drafts.findLast(({ stream }) => stream === this.stream))
      this.drafts.push({ ...this.createDraft({ type: 'ran' }), ...pause.place, atUs: pause.atUs });
    this.stream.process = { ...createLoggedProcess(process), isWhole: true };
    this.record({ type: 'started' });
  }

  /** The process that logged the current line. */
  get process(): LoggedProcess {
    return this.stream.process;
  }

  /** The most recent observation, which a later line may still correct. */
  get lastDraft(): PendingObservation | null {
    return this.drafts.at(-1) ?? null;
  }

  /** Discards what the current process has logged, except its start. */
  discardSinceStart(): void {
    const { stream } = this;
    const start = this.drafts.findLastIndex((draft) => draft.stream === stream && draft.fact.type === 'started');
    this.drafts.push(...this.drafts.splice(start + 1).filter((draft) => draft.stream !== stream));
  }

  /** Records the state that a process logs at startup. It implies a start, which some programs do not log. */
  recordInitialState(own: SelfReportedState): void {
    if (!this.stream.process.isWhole || this.stream.process.hasState) {
      this.stream.process = { ...createLoggedProcess(this.stream.process), isWhole: true };
      this.drafts.push({ ...this.createDraft({ type: 'started' }), isImplied: true });
    }
    this.stream.process.hasState = true;
    this.record({ type: 'stateRead' }, own);
  }

  /** Records which server logged the current line. */
  setWriter(name: string): void {
    const { stream } = this;
    const { process } = stream;
    const server = stream.writers.get(name) ?? name;
    this.signature.server = server;
    if ((getProcessServer(process) ?? server) !== server)
      recordWriterChange(stream, server, this.atUs ?? stream.signedUs);
    stream.signedUs = this.atUs ?? stream.signedUs;
    if (process.server === server) return;
    if (process.server === null) process.server = server;
    else stream.process = { ...createLoggedProcess(process), server, ...(process.vault && { vault: process.vault }) };
    stream.writers.set(server, server);
    if (process.name !== null) this.recordName(server, process.name);
  }

  /** Records the configured name of the logging server. */
  setWriterName(name: string): void {
    const { process } = this.stream;
    if (process.server === null) process.name = name;
    else this.recordName(process.server, name);
  }

  private recordName(server: string, name: string): void {
    const key = `${this.streamKey} ${server} ${name}`;
    // Reinsert the key, so that the most recent name wins.
    this.serverNames.delete(key);
    this.serverNames.set(key, { stream: this.stream, server, name });
  }

  /** Records the address at which peers reach the logging server. */
  setWriterAddress(address: string, name = this.stream.process.name): void {
    if (name !== null) this.names.registerAddress(address, name);
  }

  /** The logging server, or null if no line has identified it. */
  get writer(): string | null {
    return this.stream.process.server;
  }

  /** Returns all observations with resolved server keys, in the order in which each server logged them. */
  finish(): LogObservation[] {
    this.sampler?.add(this.drafts);
    this.drafts = this.sampler?.finish() ?? this.drafts;

    for (const { stream, server, name } of this.serverNames.values()) {
      if (!hasInterleavedServers(stream)) this.names.registerId(server, { name });
    }

    for (const { file, stream, signature, fact } of this.drafts) {
      if (hasInterleavedServers(stream) && signature.server === null && fact.type !== 'ran') this.mixedFiles.add(file);
    }
    this.drafts = this.drafts.filter(({ file }) => !this.mixedFiles.has(file));

    const getWriter = this.createWriterLookup();
    const copies = new DuplicateFilter();
    const observations: LogObservation[] = [];
    for (const draft of sortObservationsByTime(this.drafts)) {
      const { file, line, atUs, slackUs } = draft;
      const { fact, own } = withPreVote(draft);
      const server = getWriter(draft);
      if (server === null || (fact.type === 'ran' && hasInterleavedServers(draft.stream))) continue;

      const written = {
        file,
        line,
        atUs,
        server,
        fact,
        ...(own !== undefined && { own }),
        ...(slackUs && { slackUs }),
      };
      const observation = mapServerKeys(written, (name) => this.names.resolveKey(name));
      if (!copies.isDuplicate(observation, draft.isImplied)) observations.push(observation);
    }
    return observations;
  }

  /**
   * Returns a function that gives the author of a line. It yields null for an unattributed line in an interleaved log.
   */
  private createWriterLookup(): (draft: PendingObservation) => string | null {
    const first = new Map<LogStream, string>();
    for (const { stream, process } of this.drafts) {
      if (process.server !== null && !first.has(stream)) first.set(stream, process.server);
    }
    const streams = new Set(this.drafts.map(({ stream }) => stream));
    for (const [stream, server] of first)
      if (stream.writers.size === 1) this.names.registerOrigin(server, stream.fallback, streams.size);

    const getWriter = ({ process, stream, signature }: PendingObservation): string | null =>
      hasInterleavedServers(stream)
        ? signature.server
        : (getProcessServer(process) ??
          first.get(stream) ??
          this.names.guessServerFromOrigin(process.name ?? stream.fallback));

    const logged = new Set<LogStream>();
    for (const draft of this.drafts) {
      if (logged.has(draft.stream) && draft.process.before === null) continue;
      const writer = getWriter(draft);
      if (writer === null) continue;
      logged.add(draft.stream);
      this.names.registerLog(this.names.resolveKey(writer), draft.atUs === null ? null : draft.stream);
    }
    return getWriter;
  }
}

function withOneMore(fact: LogFact, worstUs: number | null): LogFact {
  if (fact.type !== 'slow') return fact;
  return { ...fact, count: fact.count + 1, worstUs: Math.max(fact.worstUs ?? 0, worstUs ?? 0) || null };
}

type Statement = Pick<PendingObservation, 'fact' | 'own'>;

function withPreVote({ fact, own, stream }: PendingObservation): Statement {
  if (!stream.hasPreVote || fact.type !== 'role' || fact.role !== 'candidate' || own?.term) return { fact, own };
  return { fact: { ...fact, role: 'pre-candidate', term: fact.term && fact.term - 1 }, own: { role: 'pre-candidate' } };
}

/** Detects duplicates: a file may be given twice, or a log service may deliver a line again. */
class DuplicateFilter {
  private readonly moments = new Map<ServerKey, { atUs: number | null; statements: Statement[] }>();
  private readonly awaitState = new Set<ServerKey>();
  private readonly startedUs = new Map<ServerKey, number>();

  /** Must be called in time order. `isImplied` marks a start that is inferred rather than logged. */
  isDuplicate({ server, atUs, fact, own }: LogObservation, isImplied: boolean): boolean {
    let moment = this.moments.get(server);
    if (moment === undefined || moment.atUs !== atUs) {
      moment = { atUs, statements: [] };
      this.moments.set(server, moment);
    }

    // Facts without a timestamp never count as duplicates: they would all share one moment, and a trace has many
    // identical events.
    const same = atUs === null ? [] : moment.statements.filter((other) => other.fact.type === fact.type);
    if (same.length > 0 && same.some((other) => JSON.stringify(other) === JSON.stringify({ fact, own }))) return true;

    // Drop an inferred start if the same start is already known, from a duplicate line or from a start line in another
    // file.
    const { statements } = moment;
    const hasStarted = (): boolean =>
      this.awaitState.has(server) ||
      (atUs ?? Infinity) - (this.startedUs.get(server) ?? -Infinity) < US_PER_SECOND ||
      statements.some((other) => other.fact.type === 'stateRead');
    if (isImplied && hasStarted()) return true;

    statements.push({ fact, own });
    if (fact.type === 'started') this.awaitState.add(server);
    if (atUs !== null && (fact.type === 'started' || fact.type === 'stateRead')) this.startedUs.set(server, atUs);
    if (fact.type === 'stateRead') this.awaitState.delete(server);
    return false;
  }
}
