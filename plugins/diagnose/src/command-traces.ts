import { joinLines } from '#base/escape-controls.ts';
import { runToCompletionAsync } from '#base/job.ts';
import { type CliIo, ExitCode, printDiagnostics } from '#package/cli/io.ts';
import { fillTemplate } from '#texts/template.ts';
import {
  describeEnding,
  describeHarm,
  describeRaftDeviation,
  describeStall,
  describeTraceDefect,
  formatTracedClusterName,
  summarizeTraceResult,
} from './describe/own-raft.ts';
import {
  type ClusterTraceResult,
  compareResultsBySeverity,
  countDeviation,
  type DeviationWithCount,
  type RaftDeviationKind,
} from './model/own-raft/findings.ts';
import { checkTraces, TraceFileReader } from './model/own-raft/read-trace.ts';
import { getShortLogFileName } from './model/read/file-lines.ts';
import { englishTexts as texts } from './texts/english.ts';

type TraceCheckOptions = { readonly files: readonly string[] } & Readonly<
  Record<'json' | 'markdown' | 'neutral', boolean>
>;

const { ownRaft: messages } = texts;

/**
 * Checks the files if they are traces of a user's Raft implementation, and returns the exit code. Otherwise returns an
 * `CliIo` that can read them again from the start, even from a pipe.
 */
export async function checkFilesIfTraces(
  { files, json, markdown, neutral }: TraceCheckOptions,
  io: CliIo,
): Promise<ExitCode | CliIo> {
  const sources = files.map(
    (path) => new TraceFileReader(path === '-' ? 'standard input' : getShortLogFileName(path), io.readChunks(path)),
  );
  const others: TraceFileReader[] = [];
  for (const source of sources) if (!(await runToCompletionAsync(source.begin()))) others.push(source);

  const unread = new Map(files.map((path, index) => [path, sources[index]?.allParts()]));
  if (others.length === sources.length) return { ...io, readChunks: (path) => unread.get(path) ?? io.readChunks(path) };
  for (const { name } of others) printDiagnostics([fillTemplate(messages.noTrace, { file: name })], io);
  if (others.length > 0) return ExitCode.badInput;

  const found = await runToCompletionAsync(checkTraces(sources));
  const clusters = neutral ? found.map(withNumberedServers) : found;
  for (const { name, error } of sources)
    if (error !== null) printDiagnostics([fillTemplate(messages.cutOff, { file: name })], io);

  const lines = formatReportLines(clusters, !neutral).map((line) => (markdown ? '    ' : '') + line);
  io.out(`${json ? JSON.stringify(toJsonReport(clusters), null, 2) : joinLines(lines)}\n`);
  if (clusters.some(({ dangers }) => dangers.length > 0)) return ExitCode.unsafe;
  return clusters.every(({ isJudged }) => isJudged) ? ExitCode.ok : ExitCode.badInput;
}

/** Replaces names, which may tell something about the user. Numbers tell nothing, and stay as they are. */
function withNumberedServers(cluster: ClusterTraceResult): ClusterTraceResult {
  const { names } = cluster;
  return names.every((name) => /^\d\d?$/.test(name))
    ? cluster
    : { ...cluster, names: names.map((_, index) => `${index + 1}`) };
}

/** At most this many symptoms are printed. The later ones usually follow from the first. */
const MAX_STALLS = 3;

/** Formats how a run without a dangerous step ended, beginning with what kept it from working. */
function formatOutcome(cluster: ClusterTraceResult, name: string, includesTraceText: boolean): string[] {
  const [first] = cluster.stalls;
  const ending = describeEnding(cluster, texts);
  if (first === undefined) return ending.map((line, index) => (index === 0 ? `${name}: ${line}` : `  ${line}`));
  const details = [
    ...cluster.stalls
      .slice(0, MAX_STALLS)
      .map((stall) => `${fillTemplate(messages.line, stall.place)}: ${describeStall(stall, cluster, texts).what}`),
    describeStall(first, cluster, texts).hint,
    ...ending,
    ...(includesTraceText ? [first.place.text] : []),
  ];
  return [`${name}: ${messages.stalled}`, ...details.map((line) => `  ${line}`)];
}

/**
 * Formats the results. A dangerous step or a trace defect comes last, where it is visible at the end of a test's
 * output. Without one, the report begins with how the run ended.
 */
function formatReportLines(clusters: readonly ClusterTraceResult[], includesTraceText: boolean): string[] {
  const [main] = clusters.toSorted(compareResultsBySeverity);
  if (main === undefined) return [];

  const [first] = main.dangers;
  const name = (cluster: ClusterTraceResult): string =>
    formatTracedClusterName(cluster, clusters.indexOf(cluster), texts);
  const isStalled = main.stalls.length > 0;
  const others = clusters.filter((cluster) => clusters.length > 1 && (cluster !== main || !(first || isStalled)));
  const lines = others.map((cluster) => `${name(cluster)}: ${summarizeTraceResult(cluster, texts)}`);
  const sum = (what: 'outlived' | 'lines'): number => clusters.reduce((all, cluster) => all + cluster[what], 0);
  if (sum('outlived') > 0) lines.push(fillTemplate(messages.outlived, { count: sum('outlived') }));

  const harmless = new Map<RaftDeviationKind, DeviationWithCount>();
  for (const deviation of clusters.flatMap((cluster) => cluster.harmless))
    countDeviation(harmless, deviation, deviation.count);
  if (harmless.size > 0) lines.push(`${messages.harmlessTitle}:`);
  for (const deviation of harmless.values())
    lines.push(
      `  ${fillTemplate(messages.times, { ...deviation.place, count: deviation.count })}: ${describeRaftDeviation(deviation, main, texts).did}`,
    );
  if (lines.length > 0) lines.push('');

  const defects = main.mistakes.map((mistake) => describeTraceDefect(mistake, texts));
  if (!main.isJudged) return [...lines, messages.flawed, ...defects];
  if (first === undefined) {
    // A test that hangs is the last one of its run.
    const ended = isStalled ? main : (clusters.at(-1) ?? main);
    const verdict = isStalled ? messages.inPage : fillTemplate(messages.fine, { lines: sum('lines') });
    return [...formatOutcome(ended, name(ended), includesTraceText), '', ...lines, verdict];
  }

  if (defects.length > 0) lines.push(messages.alsoFlawed, ...defects, '');
  const { did, raft, rule, rows } = describeRaftDeviation(first, main, texts);
  lines.push(`${name(main)}: ${fillTemplate(messages.first, { place: fillTemplate(messages.line, first.place) })}`);
  lines.push(
    `  ${did}`,
    `  ${raft}`,
    `  ${describeHarm(first.kind, main, texts)}`,
    `  ${texts.ruleAndSource(rule)} (${rule}):`,
  );
  for (const { label, value, inTrace } of rows)
    lines.push(`    ${label.padEnd(34)}${value}${inTrace === null ? '' : `  (${inTrace} ${messages.fromZero})`}`);
  return [
    ...lines,
    ...(includesTraceText ? [`  ${first.place.text}`] : []),
    ...describeEnding(main, texts).slice(0, 1),
    messages.inPage,
  ];
}

function toJsonReport(results: readonly ClusterTraceResult[]) {
  const clusters = results.map((cluster) => {
    const { name, names: servers, lines, outlived, isJudged } = cluster;
    const differenceToJson = (difference: DeviationWithCount) => {
      const { kind, count, place, server } = difference;
      const { rows, ...description } = describeRaftDeviation(difference, cluster, texts);
      const compared = Object.fromEntries(rows.map((row) => [row.name, row.value]));
      return { file: place.file, line: place.line, server: servers[server - 1], kind, count, ...description, compared };
    };

    const mistakes = cluster.mistakes.map(({ place, ...flaw }) => {
      return { file: place.file, line: place.line, ...flaw, text: describeTraceDefect({ place, ...flaw }, texts) };
    });
    const dangers = cluster.dangers.map(differenceToJson);
    const harmless = cluster.harmless.map(differenceToJson);
    const stalls = cluster.stalls.map((stall) => {
      const { kind, place, server } = stall;
      return {
        file: place.file,
        line: place.line,
        server: servers[server - 1],
        kind,
        ...describeStall(stall, cluster, texts),
      };
    });

    const { loss: lost } = cluster;
    const loss = lost && {
      file: lost.place.file,
      line: lost.place.line,
      server: servers[lost.server - 1],
      index: lost.index,
    };
    const ending = describeEnding(cluster, texts);
    return { name, servers, lines, outlived, isJudged, dangers, harmless, mistakes, stalls, ending, loss };
  });

  return { first: clusters.flatMap(({ dangers }) => dangers)[0] ?? null, clusters };
}
