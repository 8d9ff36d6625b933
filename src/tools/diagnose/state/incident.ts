import type { BackgroundJobHandle } from '../../../page/shared/background-job.ts';
import { investigate } from '../model/conclusions/investigate.ts';
import type { LogReport } from '../model/conclusions/report.ts';
import type { LogFormat } from '../model/formats/described-format.ts';
import { LineReader, type OpenFile, openUnpacked } from '../model/read/file-lines.ts';
import { LogReader } from '../model/read/log-reader.ts';
import type { LinePlace } from '../model/recording.ts';
import { type ClusterLanes, lanesOf } from './lanes.ts';

/** What the logs of a real cluster tell. */
export interface Incident {
  readonly report: LogReport;
  readonly lanes: ClusterLanes;
}

/** The lines that the report rests on, by file and number: `0 17`. */
export type QuotedLines = ReadonlyMap<string, string>;

export function placeKey({ file, line }: LinePlace): string {
  return `${file} ${line}`;
}

type Tell = (share: number) => void;

/** Logs, and how lines in them look that only their owner knows. */
export interface Task {
  readonly files: readonly File[];
  readonly format: LogFormat | null;
}

/** Reads files of any size part by part; `tell` hears how much of them has been read, from 0 to 1. */
export async function readFiles({ files, format }: Task, tell: Tell): Promise<Incident> {
  const reader = new LogReader(format);
  const total = files.reduce((sum, { size }) => sum + size, 0) || 1;
  let done = 0;
  for (const file of files) {
    await pass(file, reader.open(file.name), (read) => tell((done + read) / total));
    done += file.size;
  }
  const recording = reader.finish();
  const report = investigate(recording);
  return { report, lanes: lanesOf(recording, report) };
}

/** A report about thousands of incidents names the other lines by file and number only. */
const MOST_LINES = 20_000;

/** Reads the files once more for the lines that the report names: to keep all lines would take too much memory. */
export async function readQuotedLines(files: readonly File[], { findings, safety }: LogReport): Promise<QuotedLines> {
  const [changes, others] = [true, false].map((isChange) =>
    findings.filter(({ type }) => (type === 'leaderChange') === isChange),
  );
  const claims = [...safety.violations, ...safety.mismatches, ...(changes ?? []), ...(others ?? [])];
  const lines = claims.flatMap(({ evidence }) => evidence);
  const wanted = new Set(lines.slice(0, MOST_LINES).map(placeKey));
  const found = new Map<string, string>();
  // An archive holds several, and the report counts each of them.
  let opened = 0;
  const open = (): LineReader => {
    const nth = opened++;
    let line = 0;
    return new LineReader((text) => {
      const key = placeKey({ file: nth, line: ++line });
      if (wanted.has(key)) found.set(key, text.slice(0, LONGEST));
    });
  };
  for (const file of files) await pass(file, openUnpacked(file.name, open));
  return found;
}

/** So much of a file tells what it is. */
const SAMPLE_BYTES = 500_000;

export function beginningOf(file: File): File {
  return new File([file.slice(0, SAMPLE_BYTES)], file.name);
}

/** The lines at the beginning of each file. */
export async function firstLines(files: readonly File[]): Promise<readonly string[]> {
  const found: string[] = [];
  const open = (): LineReader => new LineReader((text) => found.push(text.slice(0, LONGEST)));
  for (const file of files) await pass(beginningOf(file), openUnpacked(file.name, open));
  return found;
}

/** More of a line than this nobody reads in a report. */
const LONGEST = 2_000;
/** Whole files in this form begin so, whatever their names are. */
const GZIP = [0x1f, 0x8b];

/** Gives all of a file to `open`, and ends it. */
async function pass(file: File, open: OpenFile, tell?: Tell): Promise<void> {
  const start = new Uint8Array(await file.slice(0, GZIP.length).arrayBuffer());
  let read = 0;
  const counted = file.stream().pipeThrough(
    new TransformStream<Uint8Array<ArrayBuffer>, Uint8Array<ArrayBuffer>>({
      transform: (bytes, controller) => {
        read += bytes.length;
        tell?.(read);
        controller.enqueue(bytes);
      },
    }),
  );
  const isPacked = GZIP.every((byte, place) => start[place] === byte);
  const reader = (isPacked ? counted.pipeThrough(new DecompressionStream('gzip')) : counted).getReader();
  let isEmpty = true;
  for (;;) {
    try {
      const { done, value } = await reader.read();
      if (done) break;
      open.push(value);
      isEmpty = false;
    } catch (error) {
      // A compressed file that was copied while it was written ends too early. What came before is good.
      if (isEmpty) throw error;
      break;
    }
  }
  open.end();
}

/**
 * A million lines may tell of 50,000 things. To take them all in one message would stop the page for a second, so the
 * long lists of an incident come after it, in batches.
 */
export interface Batch {
  /** Which of the long lists. */
  readonly list: number;
  readonly items: readonly unknown[];
}

const BATCH_SIZE = 2_000;

function longListsOf({ report, lanes }: Incident): readonly (readonly unknown[])[] {
  return [report.findings, report.troubles, report.reigns, lanes.laneChanges, lanes.logEnds];
}

/** The incident with its long lists still empty. */
export function withoutLists({ report, lanes }: Incident): Incident {
  return {
    report: { ...report, findings: [], troubles: [], reigns: [] },
    lanes: { ...lanes, laneChanges: [], logEnds: [] },
  };
}

export function* batchesOf(incident: Incident): Generator<Batch> {
  for (const [list, items] of longListsOf(incident).entries()) {
    for (let from = 0; from < items.length; from += BATCH_SIZE)
      yield { list, items: items.slice(from, from + BATCH_SIZE) };
  }
}

/** Puts a batch into the incident, which nobody else has seen yet. */
export function addBatch(incident: Incident, { list, items }: Batch): void {
  (longListsOf(incident)[list] as unknown[]).push(...items);
}

/** What a worker tells while it reads logs, so that the page can answer meanwhile. */
export type WorkerMessage =
  | { readonly kind: 'progress'; readonly share: number }
  /** Without its long lists, which follow. */
  | { readonly kind: 'incident'; readonly incident: Incident }
  | { readonly kind: 'batch'; readonly batch: Batch }
  | { readonly kind: 'whole' }
  | { readonly kind: 'quoted'; readonly quoted: QuotedLines }
  | { readonly kind: 'failed'; readonly message: string };

/** Progress is told at every hundredth. */
const PARTS = 100;

/** Needs no slices: between two parts of a file the browser draws and answers. */
export function readAndTell(task: Task, _sliceMs: number, tell: (message: WorkerMessage) => void): BackgroundJobHandle {
  let told = -1;
  readFiles(task, (share) => {
    if (Math.floor(share * PARTS) !== told) tell({ kind: 'progress', share });
    told = Math.floor(share * PARTS);
  })
    .then(async (incident) => {
      tell({ kind: 'incident', incident: withoutLists(incident) });
      for (const batch of batchesOf(incident)) tell({ kind: 'batch', batch });
      tell({ kind: 'whole' });
      tell({ kind: 'quoted', quoted: await readQuotedLines(task.files, incident.report) });
    })
    .catch((error: unknown) =>
      tell({ kind: 'failed', message: error instanceof Error ? error.message : String(error) }),
    );
  return { stop: () => undefined };
}
