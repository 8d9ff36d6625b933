import type { Server } from '../../../../raft/server.ts';
import { LineSplitter } from '../read/file-lines.ts';
import type { UnknownJsonObject } from '../read/server-line.ts';
import { ClusterTraceChecker, invalidatesWholeTrace } from './cluster-check.ts';
import type { ClusterTraceResult, TraceDefect, TraceLineLocation } from './findings.ts';
import { type ParsedTraceLine, TRACE_LINE_TYPES, TraceLineParser } from './line-parser.ts';
import {
  detectIndexConventions,
  normalizeTraceFieldNames,
  type TraceIndexConventions,
  UnreadableTraceLineError,
} from './normalize.ts';

/** Tests print other things around the lines of a trace. Traces of Raftlight's own runs have these types, too, and steps. */
const TRACE_LINE = new RegExp(`"type"\\s*:\\s*"(${TRACE_LINE_TYPES.join('|')})"`);
const BEGINS_LINE = /^\{\s*"(atUs|type)"/;
/** So much of a file tells what it is, and how it counts. */
const SAMPLE_BYTES = 500_000;
/** Between two pauses so many lines are worked on. */
export const TRACE_LINES_PER_SLICE = 100;
const QUOTED_LENGTH = 600;

interface RawLine {
  readonly line: number;
  readonly text: string;
  /** Null if it is damaged. */
  readonly json: UnknownJsonObject | null;
}

/** A file that may be a trace. It is read only as far as its lines are needed. */
export class TraceFileReader {
  readonly name: string;
  private readonly beginning: Uint8Array[] = [];
  sample: readonly UnknownJsonObject[] = [];
  /** Why the file could not be read to its end. */
  error: Error | null = null;
  private readonly parts: AsyncIterator<Uint8Array, unknown>;
  private readonly reader = new LineSplitter((text, isOpen) => this.add(text, isOpen));
  private lines: RawLine[] = [];
  private next = 0;
  private count = 0;
  private isOver = false;
  readonly pause: (() => Promise<unknown>) | undefined;

  /** `pause` is awaited after every few lines: the first megabyte is read ahead, and to check it takes a tenth of a second. */
  constructor(name: string, parts: AsyncIterable<Uint8Array>, pause?: () => Promise<unknown>) {
    this.name = name;
    this.pause = pause;
    this.parts = parts[Symbol.asyncIterator]();
  }

  /** Whether it is a trace. */
  async begin(): Promise<boolean> {
    for (let size = 0; size < SAMPLE_BYTES && !this.isOver; ) {
      const bytes = await this.readPart();
      if (bytes.length > 0) this.beginning.push(bytes);
      size += bytes.length;
    }
    this.sample = this.lines.map(({ json }) => json).filter((json) => json !== null);
    return this.sample.some((json) => !('i' in json) && (json['type'] === 'Cluster' || 'currentterm' in json));
  }

  /** The whole file after `begin`, for whoever reads it as something else. */
  async *allParts(): AsyncIterable<Uint8Array> {
    yield* this.beginning;
    if (this.error !== null) throw this.error;
    yield* { [Symbol.asyncIterator]: () => this.parts };
  }

  get head(): RawLine | undefined {
    return this.lines[this.next];
  }

  /** The server, if this is the file of one process. */
  getSingleServer(): string | null {
    const servers = new Set(this.sample.filter((json) => 'server' in json).map((json) => String(json['server'])));
    return servers.size === 1 ? String([...servers][0]) : null;
  }

  /** False if `readOn` has to come first. */
  advance(): boolean {
    return ++this.next < this.lines.length && this.next % TRACE_LINES_PER_SLICE !== 0;
  }

  async readMore(): Promise<void> {
    await this.pause?.();
    if (this.head !== undefined) return;
    [this.lines, this.next] = [[], 0];
    while (this.lines.length === 0 && !this.isOver) await this.readPart();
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
      // An object with a member of this name could not be turned into a text or a number.
      const json = text.slice(text.indexOf('{')).replaceAll('"toString"', '"tostring"');
      this.lines.push({ line, text: short, json: normalizeTraceFieldNames(JSON.parse(json)) });
    } catch {
      // A program that is stopped may not finish its last line.
      if (!isOpen) this.lines.push({ line, text: short, json: null });
    }
  }
}

/** Sees each line that counts, with its server after it. False ends the reading. */
export type TraceLineVisitor = (line: ParsedTraceLine, server: Server) => boolean;

/** Checks traces. Files of one server each belong together; every other file has clusters of its own. */
export async function checkTraces(
  sources: readonly TraceFileReader[],
  visit?: TraceLineVisitor,
): Promise<readonly ClusterTraceResult[]> {
  const singleServerFiles = sources.filter((source) => source.getSingleServer() !== null);
  singleServerFiles.sort((one, other) => getHeadTimeUs(one) - getHeadTimeUs(other));
  const reading = new TraceCheckSession(visit);
  for (const source of sources) if (!singleServerFiles.includes(source)) await reading.read([source]);
  await reading.read(singleServerFiles);
  const { clusters } = reading;
  // The same code wrote all clusters of a file.
  const spoilt = new Set(
    clusters.filter(({ mistakes }) => mistakes.some(invalidatesWholeTrace)).map(({ place }) => place.file),
  );
  const hasSteps = clusters.some(({ mistakes }) => mistakes[0]?.kind !== 'noSteps');
  return clusters.map((cluster) => {
    if (spoilt.has(cluster.place.file))
      return { ...cluster, dangers: [], harmless: [], mistakes: cluster.mistakes.filter(invalidatesWholeTrace) };
    const mistakes = cluster.mistakes.filter(({ kind }) => kind !== 'noSteps' || !hasSteps);
    return { ...cluster, mistakes, isJudged: mistakes.length === 0 };
  });
}

function getHeadTimeUs({ head }: TraceFileReader): number {
  const atUs = Math.round(Number(head?.json?.['atus']));
  return Number.isSafeInteger(atUs) ? atUs : 0;
}

/** The files of a server one after the other, and what is added to its clock. */
interface Stream {
  readonly owner: string | null;
  readonly files: TraceFileReader[];
  offsetUs: number;
}

interface OpenCluster {
  readonly check: ClusterTraceChecker;
  readonly name: string;
  readonly place: TraceLineLocation;
  /** Without a `Cluster` line nobody knows what a majority is. */
  readonly isKnown: boolean;
  steps: number;
  outlived: number;
}

class TraceCheckSession {
  readonly clusters: ClusterTraceResult[] = [];
  private readonly visit: TraceLineVisitor | undefined;
  private open: OpenCluster | null = null;
  /** The cluster in which each run of a server started: its threads may go on into the next test. */
  private readonly runs = new Map<string, number>();
  private nth = 0;
  private nowUs = 0;
  private shouldContinue = true;

  constructor(visit?: TraceLineVisitor) {
    this.visit = visit;
  }

  async read(sources: readonly TraceFileReader[]): Promise<void> {
    const counting = detectIndexConventions(sources.flatMap(({ sample }) => sample));
    const owners = sources.map((source) => source.getSingleServer());
    let streams = [...new Set(owners)].map(
      (owner): Stream => ({ owner, files: sources.filter((_, nth) => owners[nth] === owner), offsetUs: 0 }),
    );
    while (this.shouldContinue) {
      const stream = streams.length > 1 ? this.pickNextStream(streams) : streams[0];
      const source = stream?.files[0];
      if (stream === undefined || source?.head === undefined) break;
      const { line, text, json } = source.head;
      const place = { file: source.name, line, nth: this.nth + 1, text };
      if (json?.['type'] !== 'Cluster') this.take(json, place, getHeadTimeUs(source) + stream.offsetUs, counting);
      else if (sources.length === 1 || this.beginsCluster(json)) this.begin(json, place, counting);
      this.nth++;
      if (!source.advance()) await source.readMore();
      if (stream.files[0]?.head === undefined) stream.files.shift();
      if (stream.files.length === 0) streams = streams.filter((other) => other !== stream);
    }
    this.end();
    this.runs.clear();
  }

  /** Each process names the cluster when it starts. */
  private beginsCluster(json: UnknownJsonObject | null | undefined): boolean {
    return json?.['type'] === 'Cluster' && this.open?.name !== (typeof json['name'] === 'string' ? json['name'] : '');
  }

  /** The earliest line is next, unless it tells of a message that has not been sent. Then the sender's clock is ahead. */
  private pickNextStream(streams: readonly Stream[]): Stream | undefined {
    const dueUs = ({ files: [source], offsetUs }: Stream): number => (source ? getHeadTimeUs(source) + offsetUs : 0);
    const ready = streams.filter(({ files }) => this.beginsCluster(files[0]?.head?.json) === (this.open === null));
    const [first = streams[0]] = ready.sort((one, other) => dueUs(one) - dueUs(other));
    const chain: Stream[] = [];
    for (let next = first; next !== undefined; next = this.findLaggingSender(next, ready)) {
      // They wait for each other, so a line is missing. A request can be handled without the line of its sender.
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
      // A command that is nested too deeply for JSON.stringify is a RangeError.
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
    if (json['type'] === 'Started') this.runs.set(run, cluster);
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

  private end(): void {
    if (this.open === null) return;
    const { check, name, place, steps, outlived } = this.open;
    const result = check.finish();
    this.clusters.push({
      ...result,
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
