import { useStore } from 'zustand';
import { runToCompletionAsync } from '#base/job.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { appStore, createPageStore } from '#page/api/state.ts';
import { parseLenientJsonFile } from '#scenario/json/json-text.ts';
import { formatScenarioProblem } from '#scenario/problem.ts';
import { startBackgroundJob } from '#scheduler/background-job.ts';
import { pageState } from '#scheduler/page-lifetime.ts';
import { parseLogFormatWithMessages } from '../describe/custom-format.ts';
import type { CustomLogFormat } from '../model/formats/custom-format.ts';
import { getDiagnoseTexts } from '../texts/index.ts';
import {
  analyzeLogFiles,
  appendResultBatch,
  type LogAnalysisResult,
  type LogAnalysisTask,
  type LogLineTextByLocation,
  type LogWorkerMessage,
  logAnalysisJob,
  sliceFileHead,
} from './analyze-logs.ts';
import { openFilesIfTraces } from './opened-trace.ts';

/** The state of the log files that the user opened, from reading them to the finished report. */
export type OpenedLogsState =
  | { readonly kind: 'none' }
  | { readonly kind: 'reading'; readonly names: readonly string[]; readonly share: number }
  | { readonly kind: 'failed'; readonly message: string }
  /** A log format file is invalid. The message says where and why. */
  | { readonly kind: 'badDescription'; readonly message: string }
  /** A log format file was opened without any logs. */
  | { readonly kind: 'described' }
  | {
      readonly kind: 'ready';
      readonly incident: LogAnalysisResult;
      readonly quoted: LogLineTextByLocation | null;
      readonly files: readonly File[];
    };

const openedLogsStore = createPageStore<{ readonly now: OpenedLogsState }>(() => ({ now: { kind: 'none' } }));

const setLogsState = (now: OpenedLogsState): void => openedLogsStore.setState({ now });

interface AnalysisState {
  /** Cancels the analysis in progress. */
  stop: () => void;
  /** The most recently opened files and format. A format opened later applies to these logs and to subsequent ones. */
  lastTask: LogAnalysisTask;
  /** The result received so far, while its batches are still arriving. */
  partialResult: LogAnalysisResult | null;
}

const analysis = pageState<AnalysisState>(() => ({
  stop: (): void => undefined,
  lastTask: { files: [], format: null },
  partialResult: null,
}));

export function getLastCustomLogFormat(): CustomLogFormat | null {
  return analysis().lastTask.format;
}

export function useOpenedLogs(): OpenedLogsState {
  return useStore(openedLogsStore, ({ now }) => now);
}

export function closeLogs(): void {
  analysis().stop();
  setLogsState({ kind: 'none' });
}

/** Analyses files in the background and shows the progress. Cancels any analysis in progress. */
export async function openLogFiles(files: readonly File[]): Promise<void> {
  if (await openFilesIfTraces(files)) return;
  analysis().stop();
  const sorted = await classifyFiles(files);
  if (!sorted.ok) {
    setLogsState({ kind: 'badDescription', message: sorted.error });
    return;
  }
  const { logs, format } = sorted.value;
  analysis().lastTask = {
    files: logs.length > 0 ? logs : analysis().lastTask.files,
    format: format ?? analysis().lastTask.format,
  };
  if (analysis().lastTask.files.length > 0) startAnalysis(analysis().lastTask);
  else setLogsState({ kind: 'described' });
}

/** Analyses the most recently opened logs again with this format. */
export function reanalyzeLogsWithFormat(format: CustomLogFormat): void {
  analysis().lastTask = { ...analysis().lastTask, format };
  startAnalysis(analysis().lastTask);
}

function startAnalysis(task: LogAnalysisTask): void {
  analysis().stop();
  setLogsState({ kind: 'reading', names: task.files.map(({ name }) => name), share: 0 });
  analysis().stop = startBackgroundJob('logs', () => Promise.resolve(logAnalysisJob), task, handleWorkerMessage).stop;
}

/** Whether a file has a log extension, is a log format file, or starts with lines from a Raft server. */
export async function looksLikeLogFile(file: File): Promise<boolean> {
  if (/\.log(?:\.gz|\.\d+)*$/i.test(file.name)) return true;
  const sorted = await classifyFiles([file]);
  if (!sorted.ok || sorted.value.format !== null) return true;
  const { report } = await runToCompletionAsync(
    analyzeLogFiles({ files: [sliceFileHead(file)], format: analysis().lastTask.format }),
  );
  return report.files.some(({ telling }) => telling > 0);
}

function handleWorkerMessage(message: LogWorkerMessage): void {
  if (message.kind === 'quoted' || message.kind === 'failed') analysis().stop();
  const { now } = openedLogsStore.getState();
  if (message.kind === 'progress' && now.kind === 'reading') setLogsState({ ...now, share: message.share });
  if (message.kind === 'incident') analysis().partialResult = message.incident;

  const { partialResult } = analysis();
  if (message.kind === 'batch' && partialResult) appendResultBatch(partialResult, message.batch);
  if (message.kind === 'whole' && partialResult)
    setLogsState({ kind: 'ready', incident: partialResult, quoted: null, files: analysis().lastTask.files });
  if (message.kind === 'quoted' && now.kind === 'ready') setLogsState({ ...now, quoted: message.quoted });
  if (message.kind === 'failed') setLogsState(message);
}

interface ClassifiedFiles {
  readonly logs: readonly File[];
  /** The last format file, if there are several. */
  readonly format: CustomLogFormat | null;
}

/** Larger files are never treated as format files. */
const MAX_FORMAT_FILE_BYTES = 200_000;
const FORMAT_FILE_MARKER = /"logFormat"\s*:/i;

/** Separates log format files from logs. The error is a message for the user. */
async function classifyFiles(files: readonly File[]): Promise<Result<ClassifiedFiles, string>> {
  const logs: File[] = [];
  let format: CustomLogFormat | null = null;
  for (const file of files) {
    const bytes = file.size > MAX_FORMAT_FILE_BYTES ? null : new Uint8Array(await file.arrayBuffer());
    // Strip the zero bytes that UTF-16 puts next to each ASCII letter.
    if (bytes === null || !FORMAT_FILE_MARKER.test(new TextDecoder().decode(bytes).replaceAll('\0', ''))) {
      logs.push(file);
      continue;
    }
    const { language } = appStore.getState();
    const texts = getDiagnoseTexts(language);
    const read = parseLenientJsonFile(bytes, (json) => parseLogFormatWithMessages(json, texts));
    if (!read.ok) return fail(`${file.name}: ${read.error.map(formatScenarioProblem).join(' ')}`);
    format = read.value;
  }
  return ok({ logs, format });
}
