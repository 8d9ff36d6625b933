import { US_PER_SECOND } from '#base/time.ts';
import type { LogFact, LogLineLocation, SelfReportedState } from '../recording.ts';
import { type LogTimestamp, timestampLacksYear } from './time.ts';

/** One process run within a log. Its first lines may not identify the server yet. */
export interface LoggedProcess {
  server: string | null;
  /** Whether the process's start line has been seen and, in `hasState`, the line with its initial state. */
  readonly isWhole: boolean;
  hasState: boolean;
  /** The server's configured name, held until a line reveals its ID. */
  name: string | null;
  readonly before: LoggedProcess | null;
  /** Set once a line shows that the process is Vault, whose Raft starts and stops while the process runs. */
  vault?: VaultProcess;
}

export interface VaultProcess {
  /** The kinds of start line seen. A process writes each once, so a repeated one belongs to the next process. */
  readonly startLines: Set<string>;
  /** The observation that sealed the server. Null while it is unsealed. */
  seal: PendingObservation | null;
  isStopping: boolean;
}

/** The lines from one origin in one file: a whole plain log, or one machine's or pod's part of a shared log. */
export interface LogStream {
  readonly fallback: string;
  process: LoggedProcess;
  /** The time range of the stream, including lines unrelated to Raft. */
  fromUs: number;
  toUs: number;
  lastUs: number;
  /** When the stream's last burst of lines began and, in `steadyUs`, the time of the line before it. */
  burstUs: number;
  steadyUs: number;
  /**
   * The line just before the longest gap in time since the last Raft line. If a process start follows, this is taken as
   * the last line of the previous process.
   */
  pause: { readonly place: LogLineLocation; readonly atUs: number; readonly lengthUs: number } | null;
  place: LogLineLocation;
  /** The offset to add to timestamps without a year. Null until a line reveals the year. */
  shiftUs: number | null;
  /** True if the server uses PreVote, in which case its "candidate" lines really mean pre-candidate. */
  hasPreVote: boolean;
  /** For each kind of slowness, the latest fact and the keys of the lines merged into it. */
  readonly slow: Map<string, { readonly draft: PendingObservation; readonly lines: Set<string> }>;
  /** The observations before the first line with sub-second precision. Null once there is such a line. */
  early: PendingObservation[] | null;
  /** The observations without a timestamp since the last line that had one. */
  undated: PendingObservation[];
  rising: number;
  falling: number;
  /**
   * The servers that lines name as their author and, in `signedUs`, the time of the last such line. Names are interned,
   * because a substring keeps its whole line in memory.
   */
  readonly writers: Map<string, string>;
  signedUs: number;
  /** How often an earlier server's lines resumed after those of another server. */
  returns: number;
  /**
   * Over all points where the log switches to another server's lines: how often the timestamp rose, minus how often it
   * fell.
   */
  steps: number;
}

/** The server that a line names as its author, shared by all observations from that line. */
export interface LogLineAuthor {
  server: string | null;
}

/** An observation during reading. Later lines may still reveal which server logged it. */
export interface PendingObservation {
  readonly file: number;
  readonly line: number;
  atUs: number | null;
  slackUs?: number;
  fact: LogFact;
  readonly own: SelfReportedState | undefined;
  process: LoggedProcess;
  readonly stream: LogStream;
  readonly signature: LogLineAuthor;
  /** True for a process start that is not logged but inferred from the following lines. */
  readonly isImplied: boolean;
}

export function createLoggedProcess(before: LoggedProcess | null): LoggedProcess {
  return { server: null, isWhole: false, hasState: false, name: null, before };
}

export function createLogStream(fallback: string): LogStream {
  return {
    fallback,
    process: createLoggedProcess(null),
    fromUs: Infinity,
    toUs: -Infinity,
    lastUs: -Infinity,
    burstUs: -Infinity,
    steadyUs: -Infinity,
    pause: null,
    place: { file: 0, line: 0 },
    shiftUs: null,
    hasPreVote: false,
    early: [],
    undated: [],
    slow: new Map(),
    rising: 0,
    falling: 0,
    writers: new Map(),
    signedUs: -Infinity,
    returns: 0,
    steps: 0,
  };
}

/** Records that another server logs from here on, without a start line. */
export function recordWriterChange(stream: LogStream, server: string, atUs: number): void {
  if (stream.writers.has(server)) stream.returns++;
  stream.steps += Math.sign(atUs - stream.signedUs);
}

/**
 * Whether several servers' lines are interleaved, as in a time-sorted export without host names. Concatenated
 * logs differ in that time jumps back between them.
 */
export function hasInterleavedServers({ returns, steps, rising, falling }: LogStream): boolean {
  return returns > 0 && (falling > rising ? steps < -1 : steps > 1);
}

/**
 * Returns a line's time and updates the stream's time statistics. etcd mixes two timestamp precisions in one log, so a
 * whole-second timestamp inherits the fraction of the previous line in that second.
 */
export function resolveLineTime(stream: LogStream, time: LogTimestamp): number {
  const us = withYear(stream, time);
  const { isCoarse } = time;
  if (!isCoarse && stream.early !== null) {
    for (const draft of stream.early)
      if (draft.atUs !== null && draft.atUs > us - US_PER_SECOND && draft.atUs < us) draft.atUs = us;
    stream.early = null;
  }

  const isSameSecond = isCoarse && stream.lastUs >= us && stream.lastUs < us + US_PER_SECOND;
  const preciseUs = isSameSecond ? stream.lastUs : us;
  placeUndatedLines(stream, preciseUs);

  if (preciseUs > stream.lastUs) stream.rising++;
  else if (preciseUs < stream.lastUs) stream.falling++;
  const lengthUs = preciseUs - stream.lastUs;
  if (lengthUs < Infinity && lengthUs >= (stream.pause?.lengthUs ?? US_PER_SECOND))
    stream.pause = { place: stream.place, atUs: stream.lastUs, lengthUs };

  if (preciseUs >= stream.burstUs + US_PER_SECOND) [stream.steadyUs, stream.burstUs] = [stream.toUs, preciseUs];
  else if (preciseUs <= stream.burstUs - US_PER_SECOND) stream.steadyUs = Math.max(stream.steadyUs, preciseUs);

  stream.lastUs = preciseUs;
  stream.fromUs = Math.min(stream.fromUs, preciseUs);
  stream.toUs = Math.max(stream.toUs, preciseUs);
  return preciseUs;
}

/**
 * Places the lines without a timestamp between their neighbours. They take the later time, because whatever they report
 * has certainly happened by then.
 */
function placeUndatedLines(stream: LogStream, nextUs: number): void {
  if (stream.undated.length === 0) return;
  const lastUs = stream.lastUs === -Infinity ? nextUs : stream.lastUs;
  // Where the time jumps back, another server's log begins, and only its start belongs to the next line.
  const isNextLog = nextUs < lastUs - US_PER_SECOND && stream.rising > stream.falling;
  let hasStarted = false;
  for (const draft of stream.undated.splice(0)) {
    hasStarted ||= draft.fact.type === 'started';
    if (!isNextLog) Object.assign(draft, { atUs: Math.max(lastUs, nextUs), slackUs: Math.abs(nextUs - lastUs) });
    else if (hasStarted) draft.atUs = nextUs;
  }
}

/** Adds the year, which journald omits, from other lines of the log if they have one. */
function withYear(stream: LogStream, { us, shiftUs = 0 }: LogTimestamp): number {
  if (timestampLacksYear(us)) return stream.shiftUs === 0 ? stream.lastUs : us + (stream.shiftUs ?? 0);
  if (stream.shiftUs !== null) return us;
  for (const draft of stream.early ?? []) if (draft.atUs !== null) draft.atUs = shiftUs ? draft.atUs + shiftUs : us;
  Object.assign(stream, { shiftUs, fromUs: us, toUs: us });
  return us;
}

export function getProcessServer(process: LoggedProcess): string | null {
  for (let at: LoggedProcess | null = process; at !== null; at = at.before) if (at.server !== null) return at.server;
  return null;
}

/** Sorts by time, and by line order where times are equal or missing. Streams exported newest first are reversed. */
export function sortObservationsByTime(drafts: readonly PendingObservation[]): PendingObservation[] {
  const upright = drafts.some(({ stream }) => stream.falling > stream.rising)
    ? reverseNewestFirstStreams(drafts)
    : drafts;
  const last = new Map<LogStream, number>();
  const times = new Map<PendingObservation, number>();
  for (const draft of upright) {
    if (draft.atUs !== null) last.set(draft.stream, draft.atUs);
    else times.set(draft, last.get(draft.stream) ?? -Infinity);
  }
  const getTime = (draft: PendingObservation): number => draft.atUs ?? times.get(draft) ?? -Infinity;
  // The sort is stable.
  return upright.toSorted((a, b) => (getTime(a) === getTime(b) ? 0 : getTime(a) - getTime(b)));
}

/** Reverses the lines of newest-first streams, keeping the order of the facts within each line. */
function reverseNewestFirstStreams(drafts: readonly PendingObservation[]): PendingObservation[] {
  const isNewestFirst = ({ stream }: PendingObservation): boolean => stream.falling > stream.rising;
  const backwards = drafts.filter(isNewestFirst).sort((a, b) => a.file - b.file || b.line - a.line);
  return [...drafts.filter((draft) => !isNewestFirst(draft)), ...backwards];
}
