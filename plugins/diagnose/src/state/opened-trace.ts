import { type AsyncJob, type Job, mapProgress } from '#base/job.ts';
import { openTool } from '#page/api/scene.ts';
import { type AppState, appStore, currentTimeline, openPane, showStoryAbout } from '#page/api/state.ts';
import { delay } from '#scheduler/run-job.ts';
import { fillTemplate } from '#texts/template.ts';
import { Timeline } from '#timeline/timeline.ts';
import { formatTracedServerName } from '../describe/own-raft.ts';
import { type ClusterTraceResult, compareResultsBySeverity } from '../model/own-raft/findings.ts';
import { checkTraces, TraceFileReader } from '../model/own-raft/read-trace.ts';
import { buildRunFromTrace, findStepOfTraceLine, type TraceRun } from '../model/own-raft/recorded-run.ts';
import { getDiagnoseTexts } from '../texts/index.ts';

type CheckedTraceFiles = { readonly files: readonly File[]; readonly clusters: readonly ClusterTraceResult[] };
export type OpenedTrace = CheckedTraceFiles & TraceRun & { readonly cluster: ClusterTraceResult };

/** The opened traces, keyed by the run's `recorded` object, so that undo restores the trace together with the run. */
const tracesByRecording = new WeakMap<object, OpenedTrace>();
/** The page gets a chance to render after this many bytes or steps. */
const SLICE_SIZE = { bytes: 32_768, steps: 200 };

export function getOpenedTrace(state: AppState): OpenedTrace | undefined {
  return tracesByRecording.get(currentTimeline(state).spec.recorded ?? state);
}

/** Reads files while showing a progress bar. Resolves to null if the user cancels. */
async function readWithProgress<T>(
  files: readonly File[],
  read: (sources: TraceFileReader[], others: string[]) => AsyncJob<T>,
): Promise<T | null> {
  const total = files.reduce((sum, { size }) => sum + size, 1);
  let bytesRead = 0;

  async function* readChunks(file: File): AsyncIterable<Uint8Array> {
    const [first, second] = new Uint8Array(await file.slice(0, 2).arrayBuffer());
    const isGzipped = first === 0x1f && second === 0x8b;
    const reader = (isGzipped ? file.stream().pipeThrough(new DecompressionStream('gzip')) : file.stream()).getReader();
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      // Gzip compresses a trace to about a thirtieth of its size.
      bytesRead += part.value.length / (isGzipped ? 30 : 1);
      for (let from = 0; from < part.value.length; from += SLICE_SIZE.bytes) {
        yield part.value.subarray(from, from + SLICE_SIZE.bytes);
      }
    }
  }

  async function* readAll(): AsyncJob<T> {
    const sources = files.map((file) => new TraceFileReader(file.name, readChunks(file)));
    const others: string[] = [];
    for (const source of sources) if (!(yield* source.begin())) others.push(source.name);
    return yield* read(sources, others);
  }

  return (
    (await appStore.playhead.runAsyncTask(mapProgress(readAll(), () => Math.min(0.99, bytesRead / total)))) ?? null
  );
}

/**
 * Opens trace files at their first finding, or at the line named in the URL. Returns false if no file is a
 * trace.
 */
export async function openFilesIfTraces(files: readonly File[]): Promise<boolean> {
  const { language, setNotice } = appStore.getState();
  const linked = Number(/^trace-(\d+)$/.exec(appStore.getState().route?.part ?? '')?.[1]);
  const found = await readWithProgress(files, async function* (sources, others) {
    const clusters = others.length === 0 ? yield* checkTraces(sources) : [];
    return { others, clusters, cutOff: sources.find(({ error }) => error !== null)?.name };
  });
  if (found === null || found.others.length === files.length) return found === null;

  const { clusters, others, cutOff } = found;
  const named = clusters.find(({ place, lines }) => place.nth <= linked && linked < place.nth + lines);
  const cluster = named ?? clusters.toSorted(compareResultsBySeverity)[0];
  if (cluster !== undefined) await openTraceAtLine({ files, clusters }, cluster, named && linked);

  const file = others[0] ?? cutOff;
  const { ownRaft: messages } = getDiagnoseTexts(language);
  if (file !== undefined)
    setNotice({
      kind: 'problem',
      text: fillTemplate(others.length > 0 ? messages.noTrace : messages.cutOff, { file }),
    });
  return true;
}

export async function openTraceAtLine(
  { files, clusters }: CheckedTraceFiles,
  cluster: ClusterTraceResult,
  wanted?: number,
): Promise<void> {
  const nth = wanted ?? (cluster.dangers[0] ?? cluster.mistakes[0] ?? cluster.stalls[0] ?? cluster).place.nth;
  const servers = cluster.names.map((_, index) => ({
    id: `S${index + 1}`,
    label: formatTracedServerName(cluster, index + 1).slice(-16),
  }));
  const scenario = {
    raftlight: 1,
    title: cluster.place.file,
    servers: servers.length > 0 ? servers : 1,
    clients: 0,
  } as const;

  const run = await readWithProgress(files, (sources) => buildRunFromTrace(sources, cluster, nth, scenario));
  if (run === null) return;

  const { spec, played } = run;
  let timeline = await replayToEnd(spec, played.length);
  const safeSteps = findStepOfTraceLine(played, cluster.dangers[0]?.place.nth ?? 0) || Infinity;
  // The engine's invariants also fail on some harmless deviations from Raft. A violation before the first dangerous
  // deviation is therefore a false alarm, so replay again with the invariants turned off.
  if (timeline.violations.some(({ step }) => step < safeSteps)) {
    spec.recorded.isWhole = false;
    timeline = await replayToEnd(spec, played.length);
  }

  // Yield, so that rendering the page does not add to the last slice's task.
  await delay();
  tracesByRecording.set(spec.recorded, { ...run, files, clusters, cluster });
  openTool('result', { scenario, source: { kind: 'trace', openedMs: Date.now() }, timeline });
  const step = findStepOfTraceLine(run.played, nth);
  appStore.getState().seekStep(step);
  if (nth === cluster.place.nth) openPane('story');
  else showStoryAbout(step);
}

/** Replays a trace in time slices. If the user cancels, resolves to the timeline as far as it has been replayed. */
async function replayToEnd(spec: Timeline['spec'], steps: number): Promise<Timeline> {
  const timeline = Timeline.of(spec);
  function* replay(): Job<void, number> {
    while (timeline.extendTo({ maxSteps: SLICE_SIZE.steps }) > 0) yield timeline.steps / steps;
  }
  await appStore.playhead.runAsyncTask(replay());
  return timeline;
}
