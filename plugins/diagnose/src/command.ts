import { fail, ok, type Result } from '#base/result.ts';
import { type CliIo, ExitCode, printDiagnostics } from '#package/cli/io.ts';
import { describeReadError, formatScenarioProblems } from '#package/cli/source.ts';
import { parseArguments, type Subcommand, UsageError } from '#package/cli/subcommand.ts';
import { parseLenientJsonFile } from '#scenario/json/json-text.ts';
import { fillTemplate } from '#texts/template.ts';
import { checkFilesIfTraces } from './command-traces.ts';
import { parseLogFormatWithMessages } from './describe/custom-format.ts';
import { formatIsoTimestamp, outagesToJson } from './describe/outages.ts';
import {
  formatReportAsMarkdown,
  formatReportAsPlainText,
  type LocalizedLogReport,
  listReadWarnings,
  localizeLogReport,
} from './describe/report.ts';
import { diagnoseClusterLogs } from './model/conclusions/investigate.ts';
import type { ClusterLogReport } from './model/conclusions/report.ts';
import type { CustomLogFormat } from './model/formats/custom-format.ts';
import { getShortLogFileName } from './model/read/file-lines.ts';
import { ClusterLogReader } from './model/read/log-reader.ts';
import { anonymizeLogs, type LogLineLocation, type ParsedClusterLogs } from './model/recording.ts';
import { englishTexts as texts } from './texts/english.ts';

interface LogsArguments {
  readonly files: readonly string[];
  readonly json: boolean;
  readonly markdown: boolean;
  readonly neutral: boolean;
  /** Path of a file that describes a custom log format, or null. */
  readonly format: string | null;
}

export const logsCliCommand: Subcommand = {
  name: 'logs',
  help: `raftlight logs FILE...                 reads a real cluster's logs and explains why it had no leader and what else happened
    --markdown       writes the report for a ticket or a wiki
    --json           prints one JSON object instead of text
    --neutral        replaces the names, addresses and ids of servers
    --format FORMAT  also reads your own program's log lines, as described in the file FORMAT`,
  parse: (argv, note) => {
    const { values, positionals: files } = parseArguments(
      argv,
      {
        json: { type: 'boolean' },
        markdown: { type: 'boolean' },
        neutral: { type: 'boolean' },
        format: { type: 'string' },
      },
      note,
    );
    if (files.length === 0)
      throw new UsageError('FILE is missing: expected the paths of logs, or - for the standard input');
    const { json = false, markdown = false, neutral = false, format = null } = values;
    if (json && markdown) note('--markdown is not used, because --json is given');
    return { file: null, execute: (io) => runLogsCommand({ files, json, markdown, neutral, format }, io) };
  },
};

/** Runs `raftlight logs`, which diagnoses a real cluster from its log files. */
async function runLogsCommand(args: LogsArguments, originalIo: CliIo): Promise<ExitCode> {
  const io = args.format === null ? await checkFilesIfTraces(args, originalIo) : originalIo;
  if (typeof io === 'number') return io;

  const format = args.format === null ? ok(null) : readFormat(args.format, io);
  const read = format.ok ? await readLogs(args.files, format.value, io) : format;
  if (!read.ok) {
    printDiagnostics(read.error, io);
    return ExitCode.badInput;
  }

  printDiagnostics(listReadWarnings(read.value.files, texts), io);
  const unknown = read.value.files.filter(({ telling }) => telling === 0);
  if (unknown.some(({ isPacked }) => !isPacked)) {
    const { describe, noneFits } = texts.logFormat;
    printDiagnostics([args.format === null ? describe : fillTemplate(noneFits, { format: args.format })], io);
  }
  if (read.value.files.every(({ telling, isMixed }) => telling === 0 || isMixed)) return ExitCode.badInput;

  io.progress?.('Analyzing the logs');
  const report = diagnoseClusterLogs(args.neutral ? anonymizeLogs(read.value) : read.value);
  const text = localizeLogReport(report, texts);
  if (args.json) io.out(`${JSON.stringify(toJsonReport(report, text), null, 2)}\n`);
  else io.out((args.markdown ? formatReportAsMarkdown : formatReportAsPlainText)(text, report.files));
  return report.safety.violations.length > 0 ? ExitCode.unsafe : ExitCode.ok;
}

function readFormat(path: string, io: CliIo): Result<CustomLogFormat, readonly string[]> {
  let bytes: Uint8Array;
  try {
    bytes = io.read(path);
  } catch (error) {
    return fail([
      `${path}: ${describeReadError(error)}`,
      'expected the path of a file that describes the lines of your logs',
    ]);
  }
  const read = parseLenientJsonFile(bytes, (json) => parseLogFormatWithMessages(json, texts));
  return read.ok ? read : fail(formatScenarioProblems(path, read.error));
}

async function readLogs(
  paths: readonly string[],
  format: CustomLogFormat | null,
  io: CliIo,
): Promise<Result<ParsedClusterLogs, readonly string[]>> {
  const reader = new ClusterLogReader(format);
  for (const path of paths) {
    const file = reader.open(path === '-' ? 'standard input' : getShortLogFileName(path), {
      onProgress: (name, lines) => io.progress?.(`Reading ${name}: ${lines.toLocaleString('en')} lines`),
    });

    let isEmpty = true;
    let isCutShort = false;
    try {
      for await (const bytes of io.readChunks(path)) {
        file.push(bytes);
        isEmpty = false;
      }
    } catch (error) {
      // A compressed file that was copied while being written is truncated. The part read so far is still valid.
      const isDamagedGzip = (error as NodeJS.ErrnoException).code?.startsWith('Z_') === true;
      if (isEmpty && !isDamagedGzip)
        return fail([
          `${path}: ${describeReadError(error)}`,
          'expected the path of a log, or - for the standard input',
        ]);
      isCutShort = true;
    }
    file.end(isCutShort);
  }

  return ok(reader.finish());
}

/** Converts the report to JSON output, with formatted times, file names and a description of each finding. */
function toJsonReport(report: ClusterLogReport, text: LocalizedLogReport) {
  const { files, servers, otherClusters, firstLineUs, toUs, lastLeader, showsEveryGap, areClocksKnown } = report;
  const { findings, safety } = report;
  const toLocations = (lines: readonly LogLineLocation[]) =>
    lines.map(({ file, line }) => ({ file: files[file]?.name, line }));
  const toJsonServers = (all: typeof servers) => all.map(({ steadyUs: _, ...server }) => server);

  return {
    files,
    servers: toJsonServers(servers),
    otherClusters: otherClusters.map(toJsonServers),
    from: formatIsoTimestamp(firstLineUs),
    to: formatIsoTimestamp(toUs),
    lastLeader,
    summary: text.summary,
    about: text.about,
    outages: outagesToJson(report),
    showsEveryGap,
    areClocksKnown,
    findings: findings.map(({ fromUs: beginUs, toUs: endUs, evidence, ...finding }, index) => ({
      from: formatIsoTimestamp(beginUs),
      to: formatIsoTimestamp(endUs),
      text: text.findings[index]?.text,
      ...(text.findings[index]?.isInferred && { isInferred: true }),
      ...finding,
      evidence: toLocations(evidence),
    })),
    violations: safety.violations.map(({ atUs, evidence, ...violation }, index) => ({
      at: formatIsoTimestamp(atUs),
      text: text.violations[index]?.text,
      ...violation,
      evidence: toLocations(evidence),
    })),
    gaps: safety.mismatches.map(({ evidence, ...gap }) => ({ ...gap, evidence: toLocations(evidence) })),
  };
}
