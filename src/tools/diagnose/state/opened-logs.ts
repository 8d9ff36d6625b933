import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { fail, ok, type Result } from '../../../base/result.ts';
import { startBackgroundJob } from '../../../page/shared/background-job.ts';
import { appStore } from '../../../page/state/hooks.ts';
import { parseLenientJsonFile } from '../../../run/scenario/json-text.ts';
import { formatScenarioProblem } from '../../../run/scenario/problem.ts';
import { getMessages, loadMessages } from '../../../texts/index.ts';
import type { LogFormat } from '../model/formats/described-format.ts';
import { readFormatJson } from '../say/described-format.ts';
import {
  addBatch,
  beginningOf,
  type Incident,
  type QuotedLines,
  readAndTell,
  readFiles,
  type Task,
  type WorkerMessage,
} from './incident.ts';
import { openIfTrace } from './opened-trace.ts';

/** The logs of a real cluster that somebody opened, from the first byte to the report. */
export type OpenedLogs =
  | { readonly kind: 'none' }
  | { readonly kind: 'reading'; readonly names: readonly string[]; readonly share: number }
  | { readonly kind: 'failed'; readonly message: string }
  /** What is wrong with a description of logs, in a sentence with its place. */
  | { readonly kind: 'badDescription'; readonly message: string }
  /** A description came without logs. */
  | { readonly kind: 'described' }
  | {
      readonly kind: 'ready';
      readonly incident: Incident;
      readonly quoted: QuotedLines | null;
      readonly files: readonly File[];
    };

const openedLogs = createStore<{ readonly now: OpenedLogs }>()(() => ({ now: { kind: 'none' } }));

const show = (now: OpenedLogs): void => openedLogs.setState({ now });

/** Ends what reads at the moment. */
let stop = (): void => undefined;

/** What was opened last. A description that comes later is for these logs, and serves for the next ones, too. */
let opened: Task = { files: [], format: null };

export function lastDescription(): LogFormat | null {
  return opened.format;
}

export function useOpenedLogs(): OpenedLogs {
  return useStore(openedLogs, ({ now }) => now);
}

export function closeLogs(): void {
  stop();
  show({ kind: 'none' });
}

/** Reads files beside the page, which shows how far it is. Other files that are being read are given up. */
export async function openLogs(files: readonly File[]): Promise<void> {
  if (await openIfTrace(files)) return;
  stop();
  const sorted = await sortedOut(files);
  if (!sorted.ok) {
    show({ kind: 'badDescription', message: sorted.error });
    return;
  }
  const { logs, format } = sorted.value;
  opened = { files: logs.length > 0 ? logs : opened.files, format: format ?? opened.format };
  if (opened.files.length > 0) read(opened);
  else show({ kind: 'described' });
}

/** Reads the logs that were opened last once more, by this description. */
export function readDescribed(format: LogFormat): void {
  opened = { ...opened, format };
  read(opened);
}

function read(task: Task): void {
  stop();
  show({ kind: 'reading', names: task.files.map(({ name }) => name), share: 0 });
  stop = startBackgroundJob(import('./worker.ts?worker&inline'), () => Promise.resolve(readAndTell), task, take).stop;
}

/** Whether a file calls itself a log, describes logs, or has a line at its beginning that a Raft server wrote. */
export async function looksLikeLog(file: File): Promise<boolean> {
  if (/\.log(?:\.gz|\.\d+)*$/i.test(file.name)) return true;
  const sorted = await sortedOut([file]);
  if (!sorted.ok || sorted.value.format !== null) return true;
  const { report } = await readFiles({ files: [beginningOf(file)], format: opened.format }, () => undefined);
  return report.files.some(({ telling }) => telling > 0);
}

/** What has come of an incident that is not whole yet. */
let coming: Incident | null = null;

function take(message: WorkerMessage): void {
  if (message.kind === 'quoted' || message.kind === 'failed') stop();
  const { now } = openedLogs.getState();
  if (message.kind === 'progress' && now.kind === 'reading') show({ ...now, share: message.share });
  if (message.kind === 'incident') coming = message.incident;
  if (message.kind === 'batch' && coming) addBatch(coming, message.batch);
  if (message.kind === 'whole' && coming) show({ kind: 'ready', incident: coming, quoted: null, files: opened.files });
  if (message.kind === 'quoted' && now.kind === 'ready') show({ ...now, quoted: message.quoted });
  if (message.kind === 'failed') show(message);
}

interface Sorted {
  readonly logs: readonly File[];
  /** The last one, if there are several. */
  readonly format: LogFormat | null;
}

/** No description is larger. */
const MOST_BYTES = 200_000;
const MARK = /"logFormat"\s*:/i;

/** Tells descriptions of logs apart from the logs. The error is a sentence. */
async function sortedOut(files: readonly File[]): Promise<Result<Sorted, string>> {
  const logs: File[] = [];
  let format: LogFormat | null = null;
  for (const file of files) {
    const bytes = file.size > MOST_BYTES ? null : new Uint8Array(await file.arrayBuffer());
    // In UTF-16, a zero stands beside each letter.
    if (bytes === null || !MARK.test(new TextDecoder().decode(bytes).replaceAll('\0', ''))) {
      logs.push(file);
      continue;
    }
    const { language } = appStore.getState();
    await loadMessages(language);
    const texts = getMessages(language);
    const read = parseLenientJsonFile(bytes, (json) => readFormatJson(json, texts));
    if (!read.ok) return fail(`${file.name}: ${read.error.map(formatScenarioProblem).join(' ')}`);
    format = read.value;
  }
  return ok({ logs, format });
}
