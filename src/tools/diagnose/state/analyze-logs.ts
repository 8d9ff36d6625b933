import type { BackgroundJobHandle } from '../../../page/shared/background-job.ts';
import { diagnoseClusterLogs } from '../model/conclusions/investigate.ts';
import type { ClusterLogReport } from '../model/conclusions/report.ts';
import type { CustomLogFormat } from '../model/formats/custom-format.ts';
import { type ByteSink, LineSplitter, openFileOrTarArchive } from '../model/read/file-lines.ts';
import { ClusterLogReader } from '../model/read/log-reader.ts';
import type { LogLineLocation } from '../model/recording.ts';
import { buildClusterDiagramData, type ClusterDiagramData } from './lanes.ts';

/** What the logs of a real cluster tell. */
export interface LogAnalysisResult {
  readonly report: ClusterLogReport;
  readonly lanes: ClusterDiagramData;
}

/** The lines that the report rests on, by file and number: `0 17`. */
export type LogLineTextByLocation = ReadonlyMap<string, string>;

export function getLineLocationKey({ file, line }: LogLineLocation): string {
  return `${file} ${line}`;
}

type ProgressCallback = (share: number) => void;

/** Logs, and how lines in them look that only their owner knows. */
export interface LogAnalysisTask {
  readonly files: readonly File[];
  readonly format: CustomLogFormat | null;
}

/** Reads files of any size part by part; `tell` hears how much of them has been read, from 0 to 1. */
export async function analyzeLogFiles(
  { files, format }: LogAnalysisTask,
  onProgress: ProgressCallback,
): Promise<LogAnalysisResult> {
  const reader = new ClusterLogReader(format);
  const total = files.reduce((sum, { size }) => sum + size, 0) || 1;
  let done = 0;
  for (const file of files) {
    await streamFile(file, reader.open(file.name), (read) => onProgress((done + read) / total));
    done += file.size;
  }
  const recording = reader.finish();
  const report = diagnoseClusterLogs(recording);
  return { report, lanes: buildClusterDiagramData(recording, report) };
}

/** A report about thousands of incidents names the other lines by file and number only. */
const MAX_QUOTED_LINES = 20_000;

/** Reads the files once more for the lines that the report names: to keep all lines would take too much memory. */
export async function readEvidenceLines(
  files: readonly File[],
  { findings, safety }: ClusterLogReport,
): Promise<LogLineTextByLocation> {
  const [changes, others] = [true, false].map((isChange) =>
    findings.filter(({ type }) => (type === 'leaderChange') === isChange),
  );
  const claims = [...safety.violations, ...safety.mismatches, ...(changes ?? []), ...(others ?? [])];
  const lines = claims.flatMap(({ evidence }) => evidence);
  const wanted = new Set(lines.slice(0, MAX_QUOTED_LINES).map(getLineLocationKey));
  const found = new Map<string, string>();
  // An archive holds several, and the report counts each of them.
  let opened = 0;
  const open = (): LineSplitter => {
    const nth = opened++;
    let line = 0;
    return new LineSplitter((text) => {
      const key = getLineLocationKey({ file: nth, line: ++line });
      if (wanted.has(key)) found.set(key, text.slice(0, MAX_QUOTED_LENGTH));
    });
  };
  for (const file of files) await streamFile(file, openFileOrTarArchive(file.name, open));
  return found;
}

/** So much of a file tells what it is. */
const SAMPLE_BYTES = 500_000;

export function sliceFileHead(file: File): File {
  return new File([file.slice(0, SAMPLE_BYTES)], file.name);
}

/** The lines at the beginning of each file. */
export async function readFirstLines(files: readonly File[]): Promise<readonly string[]> {
  const found: string[] = [];
  const open = (): LineSplitter => new LineSplitter((text) => found.push(text.slice(0, MAX_QUOTED_LENGTH)));
  for (const file of files) await streamFile(sliceFileHead(file), openFileOrTarArchive(file.name, open));
  return found;
}

/** More of a line than this nobody reads in a report. */
const MAX_QUOTED_LENGTH = 2_000;
/** Whole files in this form begin so, whatever their names are. */
const GZIP_MAGIC = [0x1f, 0x8b];

/** Gives all of a file to `open`, and ends it. */
async function streamFile(file: File, sink: ByteSink, onProgress?: ProgressCallback): Promise<void> {
  const start = new Uint8Array(await file.slice(0, GZIP_MAGIC.length).arrayBuffer());
  let read = 0;
  const counted = file.stream().pipeThrough(
    new TransformStream<Uint8Array<ArrayBuffer>, Uint8Array<ArrayBuffer>>({
      transform: (bytes, controller) => {
        read += bytes.length;
        onProgress?.(read);
        controller.enqueue(bytes);
      },
    }),
  );
  const isGzipped = GZIP_MAGIC.every((byte, index) => start[index] === byte);
  const reader = (isGzipped ? counted.pipeThrough(new DecompressionStream('gzip')) : counted).getReader();
  let isEmpty = true;
  for (;;) {
    try {
      const { done, value } = await reader.read();
      if (done) break;
      sink.push(value);
      isEmpty = false;
    } catch (error) {
      // A compressed file that was copied while it was written ends too early. What came before is good.
      if (isEmpty) throw error;
      break;
    }
  }
  sink.end();
}

/**
 * A million lines may tell of 50,000 things. To take them all in one message would stop the page for a second, so the
 * long lists of an incident come after it, in batches.
 */
export interface AnalysisResultBatch {
  /** Which of the long lists. */
  readonly list: number;
  readonly items: readonly unknown[];
}

const BATCH_SIZE = 2_000;

function getLongLists({ report, lanes }: LogAnalysisResult): readonly (readonly unknown[])[] {
  return [report.findings, report.troubles, report.reigns, lanes.laneChanges, lanes.logEnds];
}

/** The incident with its long lists still empty. */
export function withEmptyResultLists({ report, lanes }: LogAnalysisResult): LogAnalysisResult {
  return {
    report: { ...report, findings: [], troubles: [], reigns: [] },
    lanes: { ...lanes, laneChanges: [], logEnds: [] },
  };
}

export function* splitResultIntoBatches(incident: LogAnalysisResult): Generator<AnalysisResultBatch> {
  for (const [list, items] of getLongLists(incident).entries()) {
    for (let from = 0; from < items.length; from += BATCH_SIZE)
      yield { list, items: items.slice(from, from + BATCH_SIZE) };
  }
}

/** Puts a batch into the incident, which nobody else has seen yet. */
export function appendResultBatch(incident: LogAnalysisResult, { list, items }: AnalysisResultBatch): void {
  (getLongLists(incident)[list] as unknown[]).push(...items);
}

/** What a worker tells while it reads logs, so that the page can answer meanwhile. */
export type LogWorkerMessage =
  | { readonly kind: 'progress'; readonly share: number }
  /** Without its long lists, which follow. */
  | { readonly kind: 'incident'; readonly incident: LogAnalysisResult }
  | { readonly kind: 'batch'; readonly batch: AnalysisResultBatch }
  | { readonly kind: 'whole' }
  | { readonly kind: 'quoted'; readonly quoted: LogLineTextByLocation }
  | { readonly kind: 'failed'; readonly message: string };

/** Progress is told at every hundredth. */
const PROGRESS_STEPS = 100;

/** Needs no slices: between two parts of a file the browser draws and answers. */
export function runLogAnalysisTask(
  task: LogAnalysisTask,
  _sliceMs: number,
  post: (message: LogWorkerMessage) => void,
): BackgroundJobHandle {
  let lastPercent = -1;
  analyzeLogFiles(task, (share) => {
    if (Math.floor(share * PROGRESS_STEPS) !== lastPercent) post({ kind: 'progress', share });
    lastPercent = Math.floor(share * PROGRESS_STEPS);
  })
    .then(async (incident) => {
      post({ kind: 'incident', incident: withEmptyResultLists(incident) });
      for (const batch of splitResultIntoBatches(incident)) post({ kind: 'batch', batch });
      post({ kind: 'whole' });
      post({ kind: 'quoted', quoted: await readEvidenceLines(task.files, incident.report) });
    })
    .catch((error: unknown) =>
      post({ kind: 'failed', message: error instanceof Error ? error.message : String(error) }),
    );
  return { stop: () => undefined };
}
