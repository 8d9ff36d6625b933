import type { CustomLogFormat } from '../formats/custom-format.ts';
import { CustomLogParser } from '../formats/custom-log-parser.ts';
import { parseProcessExit } from '../formats/errors.ts';
import { findKnownLogMessage, recordKnownLogMessage } from '../formats/message-matcher.ts';
import type { LogFileFormat, LogFileInfo, LogLineLocation, ParsedClusterLogs } from '../recording.ts';
import { EtcdRaftTraceParser, inferFollowerLogChanges } from '../traces/etcd-trace.ts';
import { ClusterTraceFileParser, mergeTraceRuns } from '../traces/trace-file.ts';
import { type ByteSink, LineSplitter, openFileOrTarArchive } from './file-lines.ts';
import { DEFAULT_LOG_FACT_LIMITS, type LogFactLimits } from './long-log-sampler.ts';
import { LogObservationCollector } from './observation-collector.ts';
import { CsvLogParser, type UnwrappedLogLine, unwrapLogLines } from './server-line.ts';
import type { LogTimestamp } from './time.ts';

/** Matches a pod's log directory. kubeadm names each etcd pod after its member. */
const POD_DIRECTORY = /^(?:kube-system_etcd-|[^_/]+_)([^_/]+)_[\w-]+\//;
/** Matches what systemd and the kernel log when a process exits, capturing the service or program name. */
const PROCESS_EXIT =
  /^(\S+)\.service:? (?:main process exited|.{0,50}OOM killer|Failed with result 'oom)|^Stopping "?(?:HashiCorp )?([\w@-]+)|Killed process \d+ \((\S+)\)/i;
const SERVICE = /^(etcd|consul|nomad|vault|rqlite|kafka)(?:d|\d|-server|-member|@.*)?$/;

const LINES_PER_PROGRESS = 4096;

interface ReadListeners {
  /** Gets the name of a file, or of a member of an archive. */
  readonly onProgress?: (name: string, lines: number) => void;
}

/** Reads the log files of a cluster, one at a time and in any order. */
export class ClusterLogReader {
  private readonly notes = new LogObservationCollector();
  private readonly etcdTrace = new EtcdRaftTraceParser(this.notes);
  private readonly files: LogFileInfo[] = [];
  private readonly traces: ClusterTraceFileParser[] = [];
  private readonly customFormat: CustomLogFormat | null;
  private readonly limits: LogFactLimits;
  private hasTrace = false;

  /** `customFormat` describes lines that the built-in parsers do not know. It takes priority if both match a line. */
  constructor(customFormat: CustomLogFormat | null = null, limits: LogFactLimits = DEFAULT_LOG_FACT_LIMITS) {
    this.customFormat = customFormat;
    this.limits = limits;
  }

  /** Opens a file, given its name without directories. Each file must be ended before the next one is opened. */
  open(name: string, { onProgress }: ReadListeners = {}): ByteSink {
    return openFileOrTarArchive(name, (inner, isPacked) =>
      isPacked ? this.skipArchive(inner) : this.openLog(inner, onProgress),
    );
  }

  private skipArchive(name: string): ByteSink {
    const unread = { format: null, lines: 0, telling: 0, isCoarse: false, hasZone: true, isMixed: false };
    this.files.push({ name, ...unread, isCutShort: false, isPacked: true });
    return { push: () => undefined, end: () => undefined };
  }

  private openLog(name: string, onProgress: ReadListeners['onProgress']): ByteSink {
    const file = this.files.length;
    const label = POD_DIRECTORY.exec(name)?.[1] ?? name.replace(/(?:\.(?:log|txt|json|jsonl|gz|\d+))+$/, '');
    let lines = 0;
    let telling = 0;
    let lastRaftLine = 0;
    let isCoarse = false;
    let hasZone = true;
    let format: LogFileFormat = null;

    const trace = new ClusterTraceFileParser(file, label);
    const table = new CsvLogParser();
    const customParser =
      this.customFormat === null ? null : new CustomLogParser(this.customFormat, this.notes, file, label);

    const countRaftLine = (time: LogTimestamp | null, line = lines): void => {
      // One line of an export may contain many server lines, but counts only once.
      if (lastRaftLine !== line) telling++;
      lastRaftLine = line;
      if (time === null) return;
      isCoarse ||= time.isCoarse;
      hasZone &&= time.hasZone;
    };

    const wrapped = new LineUnwrapper((text, line, isLast) => {
      if (/^-- (?:Boot \w+|Reboot) --/.test(text)) return this.notes.recordReboot({ file, line });
      unwrapLogLines(table.read(text, line) ?? text, (serverLine) => {
        const found = this.recordLine(serverLine, { file, line }, serverLine.source.split(/[ /]/)[0] || label);
        if (format === null || format === 'systemd') format = found ?? format;
        this.hasTrace ||= found === 'etcdRaftTrace';
        if (found !== null && !this.hasTrace && this.customFormat === null) this.notes.compactIfNeeded(this.limits);
        if (found !== null) countRaftLine(found === 'systemd' ? null : serverLine.time, line);
      });
      if (isLast) this.notes.dropIfTruncated({ file, line }, text);
    });

    const reader = new LineSplitter((text) => {
      if (++lines % LINES_PER_PROGRESS === 0) onProgress?.(name, lines);
      const known = customParser?.read(text, lines) ?? null;
      if (known !== null) {
        format ??= 'described';
        countRaftLine(known.time);
        return;
      }
      if (trace.read(text, lines)) telling++;
      format ??= trace.format;
      if (trace.format === null) wrapped.push(text, lines);
    });

    return {
      push: (bytes) => reader.push(bytes),
      end: (isCutShort = false) => {
        reader.end();
        wrapped.flush(true);
        customParser?.end();
        trace.end();
        if (trace.runs.length > 0) this.traces.push(trace);
        this.files.push({ name, format, lines, telling, isCoarse, hasZone, isMixed: false, isCutShort });
      },
    };
  }

  finish(): ParsedClusterLogs {
    const isSilent = (file: number): boolean => this.files[file]?.format === 'etcdRaftTrace';
    const observations = inferFollowerLogChanges(this.notes.finish(), isSilent);
    const main = { observations, servers: this.notes.names.list() };
    const files = this.files.map((file, index) => ({ ...file, isMixed: this.notes.mixedFiles.has(index) }));
    return { files, ...mergeTraceRuns(main, this.traces) };
  }

  /** Records the facts in a line and returns its log format. Null if the line is not about Raft. */
  private recordLine(serverLine: UnwrappedLogLine, location: LogLineLocation, label: string): LogFileFormat {
    const { notes } = this;
    const { text, fields, source, time } = serverLine;
    if (/\b(?:systemd|kernel)$/.test(source)) {
      const service = PROCESS_EXIT.exec(text)?.slice(1).join('').toLowerCase() ?? '';
      const [, known] = SERVICE.exec(service) ?? [];
      notes.beginLine({ time, source: source.replace(/\w+$/, known ?? service) }, location, label);
      // Ignore the machine's unrelated services.
      if (known === undefined && notes.writer === null) return null;
      notes.record(parseProcessExit(source.endsWith('kernel') ? 'out of memory' : text));
      return 'systemd';
    }
    const isBannerDate = time?.isInText === true && findKnownLogMessage(text) === null;
    notes.beginLine(isBannerDate ? { time: null, source } : serverLine, location, label);
    return fields?.['tag'] === 'trace' && this.etcdTrace.parseEvent(fields)
      ? 'etcdRaftTrace'
      : recordKnownLogMessage(serverLine, notes);
  }
}

/** Matches the start of a log line: a timestamp or JSON. */
const LINE_START = /^.{0,200}?\d\d:\d\d:\d\d|^[^"]{0,200}\{"|^-- /;
/** Matches what a program prints past its logger, without a timestamp. It never continues the line before. */
const UNDATED_LINE_START = /^\s*(?:==> |panic: |fatal error: )/;
/** The shortest line that may have been wrapped. No terminal or mail program wraps at a smaller width. */
const MIN_WRAP_WIDTH = 50;
/** Maximum number of fragments into which one line is assumed to be wrapped. */
const MAX_FRAGMENTS = 40;

/** Rejoins lines that a terminal, a mail program or Kubernetes has wrapped. */
class LineUnwrapper {
  private readonly onLine: (text: string, line: number, isLast: boolean) => void;
  private parts: string[] = [];
  private line = 0;
  /** The column at which the previous wrapped line was broken. */
  private width = 0;

  constructor(onLine: LineUnwrapper['onLine']) {
    this.onLine = onLine;
  }

  push(text: string, line: number): void {
    const [first = ''] = this.parts;
    if (/^\d\S+ std(?:out|err) P /.test(first) && line - this.line < MAX_FRAGMENTS) {
      const start = first.indexOf(' P ') + 3;
      this.parts = [text.replace(/(?<= [FP] )/, () => first.slice(start))];
      return;
    }
    const isOpen =
      first.length >= MIN_WRAP_WIDTH && this.parts.length < MAX_FRAGMENTS && !this.parts.at(-1)?.endsWith('"}');
    const isContinuation =
      isOpen && text !== '' && !LINE_START.test(text) && !UNDATED_LINE_START.test(text) && LINE_START.test(first);
    if (!isContinuation || (findKnownLogMessage(text) !== null && findKnownLogMessage(first) !== null))
      this.flush(false);
    if (this.parts.push(text) === 1) this.line = line;
  }

  flush(isLast: boolean): void {
    const { parts } = this;
    this.parts = [];
    if (parts.length > 0)
      this.onLine(parts.join(parts.length > 1 && this.isWrappedAtSpaces(parts) ? ' ' : ''), this.line, isLast);
  }

  /** Whether the line was wrapped at spaces, as mail programs do, rather than at a fixed column, as terminals do. */
  private isWrappedAtSpaces(parts: readonly string[]): boolean {
    const [tight = 0, loose = 0] = ['', ' '].map(
      (gap) => findKnownLogMessage(parts.join(gap))?.[0].replaceAll(' ', '').length,
    );
    const before = this.width;
    this.width = parts[0]?.length ?? 0;
    return tight === loose ? this.width !== before && this.width !== parts[1]?.length : loose > tight;
  }
}
