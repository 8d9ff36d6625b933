import type { AsyncJob } from '#base/job.ts';
import type { Server } from '#raft/server.ts';
import { LineSplitter } from '../read/file-lines.ts';
import type { UnknownJsonObject } from '../read/server-line.ts';
import { ClusterTraceChecker } from './cluster-check.ts';
import type { ClusterTraceResult, TraceDefect, TraceLineLocation } from './findings.ts';
import { type ParsedTraceLine, TRACE_LINE_TYPES, TraceLineParser } from './line-parser.ts';
import {
  detectIndexConventions,
  normalizeTraceFieldNames,
  type TraceIndexConventions,
  UnreadableTraceLineError,
} from './normalize.ts';

/**
 * Matches a trace line among other test output. Raftlight's own traces use these types too, but also have step numbers.
 */
const TRACE_LINE = new RegExp(`"type"\\s*:\\s*"(${TRACE_LINE_TYPES.join('|')})"`);
const BEGINS_LINE = /^\{\s*"(atUs|type)"/;
/** This many bytes are read to detect a file's format and index conventions. */
const SAMPLE_BYTES = 500_000;
/** The number of lines processed between two yields. */
export const TRACE_LINES_PER_SLICE = 100;
const QUOTED_LENGTH = 600;

interface RawLine {
  readonly line: number;
  readonly text: string;
  /** Null if the line is not valid JSON. */
  readonly json: UnknownJsonObject | null;
}

/** Lazily reads a file that may be a trace. */
export class TraceFileReader {
  readonly name: string;
  private readonly beginning: Uint8Array[] = [];
  sample: readonly UnknownJsonObject[] = [];
  /** The error that prevented reading the file to its end, if any. */
  error: Error | null = null;
  private readonly parts: AsyncIterator<Uint8Array, unknown>;
  private readonly reader = new LineSplitter((text, isOpen) => this.add(text, isOpen));
  private lines: RawLine[] = [];
  private next = 0;
  private count = 0;
  private isOver = false;

  constructor(name: string, parts: AsyncIterable<Uint8Array>) {
    this.name = name;
    this.parts = parts[Symbol.asyncIterator]();
  }

  /** Reads the start of the file and returns whether it is a trace. */
  async *begin(): AsyncJob<boolean> {
    for (let size = 0; size < SAMPLE_BYTES && !this.isOver;) {
      const bytes = await this.readPart();
      if (bytes.length > 0) this.beginning.push(bytes);
      size += bytes.length;
      yield;
    }
    this.sample = this.lines.map(({ json }) => json).filter((json) => json !== null);
    return this.sample.some((json) => !('i' in json) && (json['type'] === 'Cluster' || 'currentterm' in json));
  }

  /** Yields the whole file again after `begin`, so that it can be read as another format. */
  async *allParts(): AsyncIterable<Uint8Array> {
    yield* this.beginning;
    if (this.error !== null) throw this.error;
    yield* { [Symbol.asyncIterator]: () => this.parts };
  }

  get head(): RawLine | undefined {
    return this.lines[this.next];
  }

  /** Returns the server's name if the file was written by a single server, otherwise null. */
  getSingleServer(): string | null {
    const servers = new Set(this.sample.filter((json) => 'server' in json).map((json) => String(json['server'])));
    return servers.size === 1 ? String([...servers][0]) : null;
  }

  /** Returns the file's lines if they only name clusters, as the test's own file does if each server is a process. */
  getClusterLines(): RawLine[] {
    return this.isOver && this.lines.every(({ json }) => json?.['type'] === 'Cluster') ? this.lines : [];
  }

  /** Moves to the next line. Returns false if `readMore` must run first. */
  advance(): boolean {
    return ++this.next < this.lines.length && this.next % TRACE_LINES_PER_SLICE !== 0;
  }

  async *readMore(): AsyncJob {
    yield;
    if (this.head !== undefined) return;
    this.lines = [];
    this.next = 0;
    while (this.lines.length === 0 && !this.isOver) {
      await this.readPart();
      yield;
    }
  }

  private async readPart(): Promise<Uint8Array> {
    const part = await this.parts.next().catch((error: unknown) => {
      this.error = error as Error;
      return { done: true } as const;
    });
    this.isOver = part.done === true;
    if (part.done === true) this.reader.end();
    else this.reader.push(part.value);
    return part.done === true ? new Uint8Array(0) : part.value;
  }

  private add(text: string, isOpen: boolean): void {
    const line = ++this.count;
    if (!BEGINS_LINE.test(text) && !TRACE_LINE.test(text)) return;
    const short =
      text.length > 2 * QUOTED_LENGTH ? `${text.slice(0, QUOTED_LENGTH)} … ${text.slice(-QUOTED_LENGTH)}` : text;
    try {
      // Rename any `toString` key: it would shadow the method, and converting the object to a string or number would
      // throw.
      const json = text.slice(text.indexOf('{')).replaceAll('"toString"', '"tostring"');
      this.lines.push({ line, text: short, json: normalizeTraceFieldNames(JSON.parse(json)) });
    } catch {
      // A stopped program may leave its last line incomplete.
      if (!isOpen) this.lines.push({ line, text: short, json: null });
    }
  }
}

/** Called for each checked line, with the server's state after it. Returning false stops reading. */
export type TraceLineVisitor = (line: ParsedTraceLine, server: Server) => boolean;

/** Checks traces against Raft. Single-server files are merged; every other file contains its own clusters. */
export async function* checkTraces(
  sources: readonly TraceFileReader[],
  visit?: TraceLineVisitor,
): AsyncJob<readonly ClusterTraceResult[]> {
  const singleServerFiles = sources.filter((source) => source.getSingleServer() !== null);
  singleServerFiles.sort((a, b) => getTimeUs(a.head) - getTimeUs(b.head));
  const testFiles = sources.filter((source) => singleServerFiles.length > 0 && source.getClusterLines().length > 0);

  const reading = new TraceCheckSession(visit);
  for (const source of sources)
    if (!singleServerFiles.includes(source) && !testFiles.includes(source)) yield* reading.read([source]);
  const groups =
    testFiles.length > 0 ? groupByTest(singleServerFiles, testFiles) : groupByFreshStart(singleServerFiles);
  for (const { files, test } of groups) yield* reading.read(files, test);

  const { clusters } = reading;
  const hasSteps = clusters.some(({ mistakes }) => mistakes[0]?.kind !== 'noSteps');
  return clusters.map((cluster) => {
    const mistakes = cluster.mistakes.filter(({ kind }) => kind !== 'noSteps' || !hasSteps);
    return { ...cluster, mistakes, isJudged: mistakes.length === 0 || cluster.dangers.length > 0 };
  });
}

function getTimeUs(line: RawLine | undefined): number {
  const atUs = Math.round(Number(line?.json?.['atus']));
  return Number.isSafeInteger(atUs) ? atUs : 0;
}

/** Single-server files that are merged, and the `Cluster` line from the test's own file if there is one. */
interface FileGroup {
  readonly files: TraceFileReader[];
  readonly test?: RawLine & { readonly file: string };
}

/** Assigns each file to the last test that began before it. A test and its processes share a clock. */
function groupByTest(files: readonly TraceFileReader[], testFiles: readonly TraceFileReader[]): FileGroup[] {
  const groups: FileGroup[] = testFiles
    .flatMap((source) => source.getClusterLines().map((line) => ({ files: [], test: { ...line, file: source.name } })))
    .sort((a, b) => getTimeUs(a.test) - getTimeUs(b.test));
  for (const file of files)
    (groups.findLast(({ test }) => getTimeUs(test) <= getTimeUs(file.head)) ?? groups[0])?.files.push(file);
  return groups.filter((group) => group.files.length > 0);
}

/** Splits files whose `Cluster` lines do not tell the tests apart: in a new test, all servers start with empty disks. */
function groupByFreshStart(files: readonly TraceFileReader[]): FileGroup[] {
  const findStart = ({ sample }: TraceFileReader) => sample.find((json) => json['type'] === 'Started');
  const describeDisk = (file: TraceFileReader | undefined): string =>
    JSON.stringify(['currentterm', 'votedfor', 'log'].map((name) => file && findStart(file)?.[name]));
  const countServers = (some: readonly TraceFileReader[]) =>
    new Set(some.map((reader) => reader.getSingleServer())).size;
  const getSize = (file: TraceFileReader | undefined): number => {
    const servers = file?.sample[0]?.['servers'];
    return Array.isArray(servers) ? servers.length : Number(servers);
  };

  const groups: FileGroup[] = [];
  for (const [index, file] of files.entries()) {
    const open = groups.at(-1)?.files;
    const fresh = files
      .slice(index, index + getSize(file))
      .filter((reader) => describeDisk(reader) === describeDisk(files[0]));
    if (open === undefined || (countServers(fresh) === getSize(file) && countServers(open) >= getSize(open[0])))
      groups.push({ files: [file] });
    else open.push(file);
  }
  return groups;
}

/** Whether the file has lines of a server but not its start, although it has that of another one. */
function hasLostStart({ sample }: TraceFileReader): boolean {
  const started = new Set(sample.filter((json) => json['type'] === 'Started').map((json) => json['server']));
  return started.size > 0 && sample.some((json) => 'server' in json && !started.has(json['server']));
}

/** One server's files in order, and the offset added to its clock. */
interface Stream {
  readonly owner: string | null;
  readonly files: TraceFileReader[];
  offsetUs: number;
}

interface OpenCluster {
  readonly check: ClusterTraceChecker;
  readonly name: string;
  readonly place: TraceLineLocation;
  /** False without a valid `Cluster` line, in which case the quorum size is unknown. */
  readonly isKnown: boolean;
  /** The process in which the first server started. */
  pid?: unknown;
  steps: number;
  outlived: number;
}

class TraceCheckSession {
  readonly clusters: ClusterTraceResult[] = [];
  private readonly visit: TraceLineVisitor | undefined;
  private open: OpenCluster | null = null;
  /**
   * For each start of a server, the cluster that it belongs to. Its threads may keep logging after the next test has
   * set up a new cluster.
   */
  private readonly runs = new Map<string, number>();
  private sources: readonly TraceFileReader[] = [];
  private isNamedByTest = false;
  private nth = 0;
  private nowUs = 0;
  private shouldContinue = true;

  constructor(visit?: TraceLineVisitor) {
    this.visit = visit;
  }

  async *read(sources: readonly TraceFileReader[], test?: FileGroup['test']): AsyncJob {
    const counting = detectIndexConventions(sources.flatMap(({ sample }) => sample));
    this.sources = sources;
    this.isNamedByTest = test !== undefined;
    if (test !== undefined)
      this.begin(test.json, { file: test.file, line: test.line, nth: ++this.nth, text: test.text }, counting);

    const owners = sources.map((source) => source.getSingleServer());
    let streams = [...new Set(owners)].map(
      (owner): Stream => ({ owner, files: sources.filter((_, index) => owners[index] === owner), offsetUs: 0 }),
    );
    while (this.shouldContinue) {
      const stream = streams.length > 1 ? this.pickNextStream(streams) : streams[0];
      const source = stream?.files[0];
      if (stream === undefined || source?.head === undefined) break;
      const { line, text, json } = source.head;
      const place = { file: source.name, line, nth: this.nth + 1, text };
      if (json?.['type'] !== 'Cluster') this.take(json, place, getTimeUs(source.head) + stream.offsetUs, counting);
      else if (this.beginsCluster(json)) this.begin(json, place, counting);
      this.nth++;
      if (!source.advance()) yield* source.readMore();
      if (stream.files[0]?.head === undefined) stream.files.shift();
      if (stream.files.length === 0) streams = streams.filter((other) => other !== stream);
    }

    this.end();
    this.runs.clear();
  }

  /**
   * Whether the line starts a new cluster. Every process logs the cluster's name at startup, so repeats do not count.
   */
  private beginsCluster(json: UnknownJsonObject | null | undefined): boolean {
    if (json?.['type'] !== 'Cluster' || this.isNamedByTest) return false;
    return this.sources.length === 1 || this.open?.name !== (typeof json['name'] === 'string' ? json['name'] : '');
  }

  /**
   * Picks the stream with the earliest line, unless that line receives a message not yet sent. Then the sender's clock
   * is ahead and is corrected.
   */
  private pickNextStream(streams: readonly Stream[]): Stream | undefined {
    const dueUs = ({ files: [source], offsetUs }: Stream): number => getTimeUs(source?.head) + offsetUs;
    const ready = streams.filter(({ files }) => this.beginsCluster(files[0]?.head?.json) === (this.open === null));
    const [first = streams[0]] = ready.sort((a, b) => dueUs(a) - dueUs(b));
    const chain: Stream[] = [];
    for (let next = first; next !== undefined; next = this.findLaggingSender(next, ready)) {
      // If the streams all wait for each other's sends, a line is missing. Continue with one whose next line receives a
      // request, which can be checked without its sender's line.
      if (chain.includes(next)) return chain.find(({ files }) => !files[0]?.head?.json?.['request']) ?? next;
      chain.push(next);
    }
    const last = chain.at(-1);
    if (first !== undefined && last !== undefined) last.offsetUs -= dueUs(last) - dueUs(first);
    return last;
  }

  private findLaggingSender({ files, owner }: Stream, streams: readonly Stream[]): Stream | undefined {
    const json = files[0]?.head?.json;
    const stream = streams.find((other) => other.owner === String(json?.['from']));
    if (this.open === null || stream === undefined || json?.['type'] !== 'MessageReceived') return undefined;

    const { parser, servers, answers } = this.open.check;
    const isSent = this.attempt(null, () => {
      const server = parser.getServerId(owner, 'server');
      const { peer, message, request } = parser.parseMessages(json, server);
      const sender = servers.get(peer);
      if (sender === undefined || message === null) return false;
      if (request !== null) {
        const isSaving = !sender.hasSaved(request) && stream.files[0]?.head?.json?.['type'] === 'WriteCompleted';
        return (
          message.term === 0 ||
          (!isSaving && answers.find({ server, peer, request }, ({ isResponseSeen }) => !isResponseSeen) !== undefined)
        );
      }

      const { currentTerm, role, log, commitIndex } = sender.now;
      if (message.type.startsWith('PreVote')) return currentTerm + 1 >= message.term;
      if (message.type !== 'AppendEntriesRequest' || currentTerm !== message.term) return currentTerm >= message.term;
      return (
        role === 'follower' ||
        (sender.ledTerms.has(currentTerm) &&
          log.lastIndex >= message.entries.log.lastIndex &&
          Math.max(commitIndex, sender.rights.mayCommit) >= message.leaderCommit)
      );
    });
    return isSent === false ? stream : undefined;
  }

  private attempt<T>(report: ((flaw: TraceDefect) => void) | null, read: () => T): T | null {
    try {
      return read();
    } catch (error) {
      // JSON.stringify throws a RangeError for a command that is nested too deeply.
      if (!(error instanceof UnreadableTraceLineError || error instanceof RangeError)) throw error;
      report?.(error instanceof UnreadableTraceLineError ? error.flaw : { kind: 'notJson' });
      return null;
    }
  }

  private begin(
    json: UnknownJsonObject | null,
    place: TraceLineLocation,
    counting: TraceIndexConventions,
  ): OpenCluster {
    this.end();
    const lines = json && this.attempt(null, () => new TraceLineParser(json, counting));
    const check = new ClusterTraceChecker(lines ?? new TraceLineParser({ servers: 1 }, counting));
    check.progress.hasUnloggedStops = this.sources.length > 1;
    if (lines === null)
      check.calls.report(json ? { kind: 'badMember', name: 'servers' } : { kind: 'missing', call: 'Cluster' }, place);
    const name = typeof json?.['name'] === 'string' ? json['name'] : '';
    this.nowUs = -Infinity;
    this.open = { check, name, place, isKnown: lines !== null, steps: 0, outlived: 0 };
    return this.open;
  }

  private take(
    json: UnknownJsonObject | null,
    place: TraceLineLocation,
    atUs: number,
    counting: TraceIndexConventions,
  ): void {
    const open = this.open ?? this.begin(null, place, counting);
    const { check } = open;
    if (json === null) return check.calls.report({ kind: 'notJson' }, place);

    const run = `${String(json['server'])} ${String(json['run'])}`;
    const { length: cluster } = this.clusters;
    if (json['type'] === 'Started') this.noteStart(open, run, json['pid']);
    const isOutlived = (this.runs.get(run) ?? cluster) < cluster;
    if (isOutlived) open.outlived++;
    if (isOutlived || !open.isKnown) return;

    this.nowUs = Math.max(this.nowUs, atUs);
    const line = this.attempt(
      (flaw) => check.calls.report(flaw, place),
      () => check.parser.parse(json, place, this.nowUs),
    );
    const server = line && check.checkLine(line);
    if (line?.state && line.type !== 'Started') open.steps++;
    if (line !== null && server !== null) this.shouldContinue = this.visit?.(line, server) ?? true;
  }

  private noteStart(open: OpenCluster, run: string, pid: unknown): void {
    this.runs.set(run, this.clusters.length);
    open.pid ??= pid;
    open.check.progress.hasUnloggedStops ||= pid !== open.pid;
  }

  private end(): void {
    if (this.open === null) return;
    const { check, name, place, steps, outlived } = this.open;
    const result = check.finish();
    const [defect] = result.mistakes;
    const isOverwritten = defect !== undefined && this.sources.length === 1 && this.sources.some(hasLostStart);

    this.clusters.push({
      ...result,
      ...(isOverwritten && { mistakes: [{ kind: 'overwritten', place: defect.place }] }),
      ...(steps === 0 && result.mistakes.length === 0 && { mistakes: [{ kind: 'noSteps', place }] }),
      name,
      names: check.parser.names,
      place,
      lines: this.nth - place.nth + 1,
      outlived: outlived + result.outlived,
      isJudged: false,
      shift: check.parser.counting.shift,
    });
    this.open = null;
  }
}
