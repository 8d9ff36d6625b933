import { US_PER_SECOND } from '../../../../base/time.ts';
import { getOrCreate, type LogFact, type LogLineLocation, type SelfReportedState } from '../recording.ts';
import type { ServerNameResolver } from './names.ts';
import { type LogTimestamp, timestampLacksYear } from './time.ts';

/** A process as far as a log follows it. Its first lines may not say yet which server it is. */
export interface LoggedProcess {
  server: string | null;
  /** Whether the line that tells its start has been seen, and the one that tells its state. */
  readonly isWhole: boolean;
  hasState: boolean;
  /** The name that its owner gave it, as long as no line has told the id. */
  name: string | null;
  readonly before: LoggedProcess | null;
}

/** The lines of one origin in one file: a whole plain log, or what one machine or pod wrote into a shared one. */
export interface LogStream {
  readonly fallback: string;
  process: LoggedProcess;
  /** From when to when it goes, also with lines that say nothing about Raft. */
  fromUs: number;
  toUs: number;
  lastUs: number;
  /** The line before the longest pause since the last line about Raft. If a start follows, the process before wrote it. */
  pause: { readonly place: LogLineLocation; readonly atUs: number; readonly lengthUs: number } | null;
  place: LogLineLocation;
  /** What times without a year lack; null until a line has told the year. */
  shiftUs: number | null;
  /** Its candidates first ask whether they could win, and write the same line as if they did not. */
  hasPreVote: boolean;
  /** The last fact of each kind of slowness, and what tells its lines apart. */
  readonly slow: Map<string, { readonly draft: PendingObservation; readonly lines: Set<string> }>;
  /** What stands before the first line that tells the fraction of a second. */
  early: PendingObservation[] | null;
  rising: number;
  falling: number;
  /**
   * The servers that have said in a line that they wrote it, and when the last line did. Each has one string for all of
   * its lines: a string that was cut out of a line keeps this whole line in memory.
   */
  readonly writers: Map<string, string>;
  signedUs: number;
  /** How often a server went on after lines of another one. */
  returns: number;
  /** How often time rose, less how often it fell, where another server went on or joined in. */
  steps: number;
}

/** A line, and the server that it names as its writer. */
export interface LogLineAuthor {
  server: string | null;
}

/** An observation as it is noted; later lines may tell which server wrote it. */
export interface PendingObservation {
  readonly file: number;
  readonly line: number;
  atUs: number | null;
  fact: LogFact;
  readonly own: SelfReportedState | undefined;
  process: LoggedProcess;
  readonly stream: LogStream;
  readonly signature: LogLineAuthor;
  /** A start that no line tells, but the lines after it. */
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
    pause: null,
    place: { file: 0, line: 0 },
    shiftUs: null,
    hasPreVote: false,
    early: [],
    slow: new Map(),
    rising: 0,
    falling: 0,
    writers: new Map(),
    signedUs: -Infinity,
    returns: 0,
    steps: 0,
  };
}

/** Another server writes from here on, without having started. */
export function recordWriterChange(stream: LogStream, server: string, atUs: number): void {
  if (stream.writers.has(server)) stream.returns++;
  stream.steps += Math.sign(atUs - stream.signedUs);
}

/**
 * Whether lines of several servers are mixed, as in an export that has them by time and without the names of machines.
 * Then only those lines count that name their writer. Where logs were joined one after the other, time jumps back.
 */
export function hasInterleavedServers({ returns, steps, rising, falling }: LogStream): boolean {
  return returns > 0 && (falling > rising ? steps < -1 : steps > 1);
}

/**
 * The time of a line, which etcd writes in two ways into the same log. A line with whole seconds only was written after
 * the one before it, and that one may tell the fraction.
 */
export function resolveLineTime(stream: LogStream, time: LogTimestamp): number {
  const [us, { isCoarse }] = [withYear(stream, time), time];
  if (!isCoarse && stream.early !== null) {
    for (const draft of stream.early)
      if (draft.atUs !== null && draft.atUs > us - US_PER_SECOND && draft.atUs < us) draft.atUs = us;
    stream.early = null;
  }
  const isSameSecond = isCoarse && stream.lastUs >= us && stream.lastUs < us + US_PER_SECOND;
  const preciseUs = isSameSecond ? stream.lastUs : us;
  if (preciseUs > stream.lastUs) stream.rising++;
  else if (preciseUs < stream.lastUs) stream.falling++;
  const lengthUs = preciseUs - stream.lastUs;
  if (lengthUs < Infinity && lengthUs >= (stream.pause?.lengthUs ?? US_PER_SECOND))
    stream.pause = { place: stream.place, atUs: stream.lastUs, lengthUs };
  stream.lastUs = preciseUs;
  stream.fromUs = Math.min(stream.fromUs, preciseUs);
  stream.toUs = Math.max(stream.toUs, preciseUs);
  return preciseUs;
}

/** journald tells no year. Where other lines of the log do, it is the one of these. */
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

/** By time, and by place where times are equal or missing. Log services export the newest line first. */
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
  // The sort keeps the order of equals.
  return upright.toSorted((a, b) => (getTime(a) === getTime(b) ? 0 : getTime(a) - getTime(b)));
}

/** Turns the lines around, but not the things that one line says. */
function reverseNewestFirstStreams(drafts: readonly PendingObservation[]): PendingObservation[] {
  const isNewestFirst = ({ stream }: PendingObservation): boolean => stream.falling > stream.rising;
  const backwards = drafts.filter(isNewestFirst).sort((a, b) => a.file - b.file || b.line - a.line);
  return [...drafts.filter((draft) => !isNewestFirst(draft)), ...backwards];
}

/** A server writes the lines about one step within this time. */
const ONE_STEP_US = 20_000;
const MAY_BE_ITSELF = ['voteCounted', 'hasLed', 'memberChanged'];

/** Finds the writers of lines in a mixed log: nobody writes about itself as a peer, and the lines of a step stand together. */
export function attributeInterleavedLines(
  drafts: readonly PendingObservation[],
  writers: readonly string[],
  names: ServerNameResolver,
): void {
  const signers = drafts.map(({ signature }) => signature.server);
  // When each server writes its last line before it starts again. Whoever fails writes no more.
  const lastUs = new Map<string | null, number | null>();
  for (const [nth, { fact, atUs, signature, process }] of [...drafts.entries()].reverse()) {
    const other = 'peer' in fact && fact.peer && !MAY_BE_ITSELF.includes(fact.type) && names.resolveKey(fact.peer);
    const endUs = fact.type === 'stopped' && !fact.ordered ? Number(atUs) + US_PER_SECOND : Infinity;
    const possible = writers.filter((one) => names.resolveKey(one) !== other && (lastUs.get(one) ?? 0) < endUs);
    const isNamed = fact.type === 'stopped' ? process.server === null : ['started', 'timeoutSet'].includes(fact.type);
    const near =
      isNamed && process.name
        ? [names.guessServerFromOrigin(process.name)]
        : findSameStepIndexes(drafts, nth).map((at) => signers[at]);
    const [writer = null, second] = possible.length === 1 ? possible : possible.filter((one) => near.includes(one));
    if (second === undefined) signature.server ??= writer;
    getOrCreate(lastUs, signature.server, () => atUs);
    if (fact.type === 'started') lastUs.delete(signature.server);
  }
}

/** Servers stop and become slow at the same time as others, so only what a leader does next tells who did. */
function findSameStepIndexes(drafts: readonly PendingObservation[], nth: number): number[] {
  const [draft, next] = [drafts[nth], drafts[nth + 1]];
  const isAnswered = next?.fact.type === 'transferStarted' || next?.own?.role === 'follower';
  const offsets = !['slow', 'stopped'].includes(draft?.fact.type ?? '') ? [-2, -1, 1, 2, 3] : isAnswered ? [1] : [];
  const isNear = (at: number): boolean => Math.abs((drafts[at]?.atUs ?? Infinity) - (draft?.atUs ?? 0)) < ONE_STEP_US;
  return offsets.map((by) => nth + by).filter(isNear);
}
