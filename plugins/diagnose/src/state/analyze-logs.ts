import { type AsyncJob, mapProgress, runToCompletionAsync } from '#base/job.ts';
import type { UpdateBuilder } from '#scheduler/background-job.ts';
import { diagnoseClusterLogs } from '../model/conclusions/investigate.ts';
import type { ClusterLogReport } from '../model/conclusions/report.ts';
import type { CustomLogFormat } from '../model/formats/custom-format.ts';
import { type ByteSink, LineSplitter, openFileOrTarArchive } from '../model/read/file-lines.ts';
import { ClusterLogReader } from '../model/read/log-reader.ts';
import type { LogLineLocation } from '../model/recording.ts';
import { buildClusterDiagramData, type ClusterDiagramData } from './lanes.ts';

/** The result of analysing a real cluster's logs: the report and the data for its diagram. */
export interface LogAnalysisResult {
  readonly report: ClusterLogReport;
  readonly lanes: ClusterDiagramData;
}

/** The text of the log lines that a report cites, keyed by file index and line number, as in `0 17`. */
export type LogLineTextByLocation = ReadonlyMap<string, string>;

export function getLineLocationKey({ file, line }: LogLineLocation): string {
  return `${file} ${line}`;
}

/** The log files to analyse, with an optional user-defined format. */
export interface LogAnalysisTask {
  readonly files: readonly File[];
  readonly format: CustomLogFormat | null;
}

/** Streams and analyses files of any size. Yields the fraction read, from 0 to 1. */
export async function* analyzeLogFiles({ files, format }: LogAnalysisTask): AsyncJob<LogAnalysisResult, number> {
  const reader = new ClusterLogReader(format);
  const total = files.reduce((sum, { size }) => sum + size, 0) || 1;
  let done = 0;
  for (const file of files) {
    for await (const read of streamFile(file, reader.open(file.name))) yield (done + read) / total;
    done += file.size;
  }
  const recording = reader.finish();
  const report = diagnoseClusterLogs(recording);
  return { report, lanes: buildClusterDiagramData(recording, report) };
}

/** Lines beyond this number are cited by file and line number only. */
const MAX_QUOTED_LINES = 20_000;

/**
 * Rereads the files to get the text of the lines that the report cites. Keeping all lines would use too much memory.
 */
export async function readEvidenceLines(
  files: readonly File[],
  { findings, safety }: ClusterLogReport,
): Promise<LogLineTextByLocation> {
  const changes = findings.filter(({ type }) => type === 'leaderChange');
  const others = findings.filter(({ type }) => type !== 'leaderChange');
  const claims = [...safety.violations, ...safety.mismatches, ...changes, ...others];
  const lines = claims.flatMap(({ evidence }) => evidence);
  const wanted = new Set(lines.slice(0, MAX_QUOTED_LINES).map(getLineLocationKey));

  const found = new Map<string, string>();
  // An archive contains several files, and the report numbers each of them.
  let opened = 0;
  const open = (): LineSplitter => {
    const fileIndex = opened++;
    let line = 0;
    return new LineSplitter((text) => {
      const key = getLineLocationKey({ file: fileIndex, line: ++line });
      if (wanted.has(key)) found.set(key, text.slice(0, MAX_QUOTED_LENGTH));
    });
  };

  for (const file of files) await runToCompletionAsync(streamFile(file, openFileOrTarArchive(file.name, open)));
  return found;
}

/** This many bytes are enough to detect a file's format. */
const SAMPLE_BYTES = 500_000;

export function sliceFileHead(file: File): File {
  return new File([file.slice(0, SAMPLE_BYTES)], file.name);
}

/** Returns the first lines of each file. */
export async function readFirstLines(files: readonly File[]): Promise<readonly string[]> {
  const found: string[] = [];
  const open = (): LineSplitter => new LineSplitter((text) => found.push(text.slice(0, MAX_QUOTED_LENGTH)));
  for (const file of files)
    await runToCompletionAsync(streamFile(sliceFileHead(file), openFileOrTarArchive(file.name, open)));
  return found;
}

/** Quoted lines are truncated to this length. */
const MAX_QUOTED_LENGTH = 2_000;
/** Gzip files are detected by these first bytes, regardless of their name. */
const GZIP_MAGIC = [0x1f, 0x8b];

/** Streams a whole file into the sink, decompressing it if needed, and then ends the sink. Yields the bytes read. */
async function* streamFile(file: File, sink: ByteSink): AsyncJob<void, number> {
  const start = new Uint8Array(await file.slice(0, GZIP_MAGIC.length).arrayBuffer());
  let read = 0;
  const counted = file.stream().pipeThrough(
    new TransformStream<Uint8Array<ArrayBuffer>, Uint8Array<ArrayBuffer>>({
      transform: (bytes, controller) => {
        read += bytes.length;
        controller.enqueue(bytes);
      },
    }),
  );

  const isGzipped = GZIP_MAGIC.every((byte, index) => start[index] === byte);
  const reader = (isGzipped ? counted.pipeThrough(new DecompressionStream('gzip')) : counted).getReader();

  let isEmpty = true;
  let isCutShort = false;
  for (;;) {
    try {
      const { done, value } = await reader.read();
      if (done) break;
      sink.push(value);
      isEmpty = false;
    } catch (error) {
      // A compressed file that was copied while being written is truncated. The part read so far is still valid.
      if (isEmpty && !isGzipped) throw error;
      isCutShort = true;
      break;
    }
    yield read;
  }
  sink.end(isCutShort);
}

/**
 * Part of one long list of an analysis result. A million lines can yield 50,000 items, and receiving those in one
 * message would block the page for a second.
 */
export interface AnalysisResultBatch {
  /** The index of the list, as returned by `getLongLists`. */
  readonly list: number;
  readonly items: readonly unknown[];
}

const BATCH_SIZE = 2_000;

function getLongLists({ report, lanes }: LogAnalysisResult): readonly (readonly unknown[])[] {
  return [report.findings, report.serverFaults, report.leaderPeriods, lanes.laneChanges, lanes.logEnds];
}

/** Returns a copy of the result whose long lists are empty. */
export function withEmptyResultLists({ report, lanes }: LogAnalysisResult): LogAnalysisResult {
  return {
    report: { ...report, findings: [], serverFaults: [], leaderPeriods: [] },
    lanes: { ...lanes, laneChanges: [], logEnds: [] },
  };
}

export function* splitResultIntoBatches(incident: LogAnalysisResult): Generator<AnalysisResultBatch> {
  for (const [list, items] of getLongLists(incident).entries()) {
    for (let from = 0; from < items.length; from += BATCH_SIZE)
      yield { list, items: items.slice(from, from + BATCH_SIZE) };
  }
}

/** Appends a batch by mutating the result, which must not have been published yet. */
export function appendResultBatch(incident: LogAnalysisResult, { list, items }: AnalysisResultBatch): void {
  (getLongLists(incident)[list] as unknown[]).push(...items);
}

/** The messages that the log worker sends to the page. */
export type LogWorkerMessage =
  | { readonly kind: 'progress'; readonly share: number }
  /** The result without its long lists, which follow in batches. */
  | { readonly kind: 'incident'; readonly incident: LogAnalysisResult }
  | { readonly kind: 'batch'; readonly batch: AnalysisResultBatch }
  | { readonly kind: 'whole' }
  | { readonly kind: 'quoted'; readonly quoted: LogLineTextByLocation }
  | { readonly kind: 'failed'; readonly message: string };

/** The background job that analyses log files. It sends the report first, and then the lines that the report cites. */
export async function* logAnalysisJob(
  task: LogAnalysisTask,
  send: (message: LogWorkerMessage) => void,
): AsyncJob<UpdateBuilder<LogWorkerMessage>, UpdateBuilder<LogWorkerMessage>> {
  try {
    const incident = yield* mapProgress(analyzeLogFiles(task), (share) => () => ({ kind: 'progress', share }) as const);
    send({ kind: 'incident', incident: withEmptyResultLists(incident) });
    for (const batch of splitResultIntoBatches(incident)) send({ kind: 'batch', batch });
    send({ kind: 'whole' });
    const quoted = await readEvidenceLines(task.files, incident.report);
    return () => ({ kind: 'quoted', quoted });
  } catch (error) {
    return () => ({ kind: 'failed', message: error instanceof Error ? error.message : String(error) });
  }
}
