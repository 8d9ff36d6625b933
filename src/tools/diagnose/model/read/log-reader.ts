import type { LogFormat } from '../formats/described-format.ts';
import { DescribedLog } from '../formats/described-log.ts';
import { endOf } from '../formats/errors.ts';
import { findSentence, noteSentence } from '../formats/sentences.ts';
import type { Format, LinePlace, Recording, SourceFile } from '../recording.ts';
import { EtcdTrace, withFollowersLogs } from '../traces/etcd-trace.ts';
import { joined, TraceFile } from '../traces/trace-file.ts';
import { LineReader, type OpenFile, openUnpacked } from './file-lines.ts';
import { Notes } from './notes.ts';
import { readServerLines, type ServerLine, Table } from './server-line.ts';
import type { LogTime } from './time.ts';

/** The folder of a pod. kubeadm calls the pod of etcd after the member. */
const POD = /^(?:kube-system_etcd-|[^_/]+_)([^_/]+)_[\w-]+\//;
/** What systemd and the kernel write when a process ends, with its service or its program. */
const ENDED =
  /^(\S+)\.service:? (?:main process exited|.{0,50}OOM killer|Failed with result 'oom)|^Stopping "?(?:HashiCorp )?([\w@-]+)|Killed process \d+ \((\S+)\)/i;
const SERVICE = /^(etcd|consul|nomad|vault|rqlite|kafka)(?:d|\d|-server|-member|@.*)?$/;

const LINES_PER_PROGRESS = 4096;

/** Both get the name of a file, or of a member of an archive. */
interface ReadListeners {
  readonly onProgress?: (name: string, lines: number) => void;
  readonly onDamaged?: (name: string) => void;
}

/** Reads the logs of a cluster: any number of files, one after the other, in any order. */
export class LogReader {
  private readonly notes = new Notes();
  private readonly etcdTrace = new EtcdTrace(this.notes);
  private readonly files: SourceFile[] = [];
  private readonly traces: TraceFile[] = [];
  private readonly described: LogFormat | null;
  private hasTrace = false;

  /** `described`: how lines look that no reader here knows. It comes first where both know a line. */
  constructor(described: LogFormat | null = null) {
    this.described = described;
  }

  /** `name` is the name of the file without its folder. It must be at its end before the next one is opened. */
  open(name: string, { onProgress, onDamaged }: ReadListeners = {}): OpenFile {
    return openUnpacked(name, (inner) => this.openLog(inner, onProgress), onDamaged);
  }

  private openLog(name: string, onProgress: ReadListeners['onProgress']): OpenFile {
    const file = this.files.length;
    const label = POD.exec(name)?.[1] ?? name.replace(/(?:\.(?:log|txt|json|jsonl|gz|\d+))+$/, '');
    let lines = 0;
    let telling = 0;
    let lastTelling = 0;
    let isCoarse = false;
    let hasZone = true;
    let format: Format = null;
    const trace = new TraceFile(file, label);
    const table = new Table();
    const described = this.described === null ? null : new DescribedLog(this.described, this.notes, file, label);
    const see = (time: LogTime | null, line = lines): void => {
      // An export may hold many lines of a server in one of its own.
      if (lastTelling !== line) telling++;
      lastTelling = line;
      if (time === null) return;
      isCoarse ||= time.isCoarse;
      hasZone &&= time.hasZone;
    };
    const wrapped = new WrappedLines((text, line, isLast) => {
      if (/^-- (?:Boot \w+|Reboot) --/.test(text)) return this.notes.sayBooted({ file, line });
      readServerLines(table.read(text, line) ?? text, (serverLine) => {
        const found = this.noteLine(serverLine, { file, line }, serverLine.source.split(/[ /]/)[0] || label);
        if (format === null || format === 'systemd') format = found ?? format;
        this.hasTrace ||= found === 'etcdRaftTrace';
        if (found !== null && !this.hasTrace && this.described === null) this.notes.makeRoom();
        if (found !== null) see(found === 'systemd' ? null : serverLine.time, line);
      });
      if (isLast) this.notes.dropIfCut({ file, line }, text);
    });
    const reader = new LineReader((text) => {
      if (++lines % LINES_PER_PROGRESS === 0) onProgress?.(name, lines);
      const known = described?.read(text, lines) ?? null;
      if (known !== null) {
        format ??= 'described';
        see(known.time);
        return;
      }
      if (trace.read(text, lines)) telling++;
      format ??= trace.format;
      if (trace.format === null) wrapped.push(text, lines);
    });
    return {
      push: (bytes) => reader.push(bytes),
      end: () => {
        reader.end();
        wrapped.flush(true);
        described?.end();
        trace.end();
        if (trace.runs.length > 0) this.traces.push(trace);
        this.files.push({ name, format, lines, telling, isCoarse, hasZone, isMixed: false });
      },
    };
  }

  finish(): Recording {
    const isSilent = (file: number): boolean => this.files[file]?.format === 'etcdRaftTrace';
    const observations = withFollowersLogs(this.notes.finish(), isSilent);
    const main = { observations, servers: this.notes.names.list() };
    const files = this.files.map((file, nth) => ({ ...file, isMixed: this.notes.mixedFiles.has(nth) }));
    return { files, ...joined(main, this.traces) };
  }

  /** Which format the line belongs to; null if it says nothing about Raft. */
  private noteLine(serverLine: ServerLine, place: LinePlace, label: string): Format {
    const { notes } = this;
    const { text, fields, source, time } = serverLine;
    if (/\b(?:systemd|kernel)$/.test(source)) {
      const service = ENDED.exec(text)?.slice(1).join('').toLowerCase() ?? '';
      const [, known] = SERVICE.exec(service) ?? [];
      notes.turnTo({ time, source: source.replace(/\w+$/, known ?? service) }, place, label);
      // A machine has many other services.
      if (known === undefined && notes.writer === null) return null;
      notes.say(endOf(source.endsWith('kernel') ? 'out of memory' : text));
      return 'systemd';
    }
    notes.turnTo(serverLine, place, label);
    return fields?.['tag'] === 'trace' && this.etcdTrace.note(fields)
      ? 'etcdRaftTrace'
      : noteSentence(serverLine, notes);
  }
}

/** A line begins with a time, or is JSON. */
const BEGINNING = /^.{0,200}?\d\d:\d\d:\d\d|^[^"]{0,200}\{"|^-- /;
/** No terminal or mail is narrower, and no line has more parts. */
const [NARROWEST, MOST_PARTS] = [50, 40];

/** Puts lines together again that a terminal, a mail program or Kubernetes has broken. */
class WrappedLines {
  private readonly tell: (text: string, line: number, isLast: boolean) => void;
  private parts: string[] = [];
  private line = 0;
  /** Where the last broken line was broken. */
  private width = 0;

  constructor(tell: WrappedLines['tell']) {
    this.tell = tell;
  }

  push(text: string, line: number): void {
    const [first = ''] = this.parts;
    if (/^\d\S+ std(?:out|err) P /.test(first) && line - this.line < MOST_PARTS) {
      const start = first.indexOf(' P ') + 3;
      this.parts = [text.replace(/(?<= [FP] )/, () => first.slice(start))];
      return;
    }
    const isOpen = first.length >= NARROWEST && this.parts.length < MOST_PARTS && !this.parts.at(-1)?.endsWith('"}');
    const goesOn = isOpen && text !== '' && !BEGINNING.test(text) && BEGINNING.test(first);
    if (!goesOn || (findSentence(text) !== null && findSentence(first) !== null)) this.flush(false);
    if (this.parts.push(text) === 1) this.line = line;
  }

  flush(isLast: boolean): void {
    const { parts } = this;
    this.parts = [];
    if (parts.length > 0)
      this.tell(parts.join(parts.length > 1 && this.isAtBlanks(parts) ? ' ' : ''), this.line, isLast);
  }

  /** A terminal breaks every line at the same place, a mail program at a blank. */
  private isAtBlanks(parts: readonly string[]): boolean {
    const [tight = 0, loose = 0] = ['', ' '].map(
      (gap) => findSentence(parts.join(gap))?.[0].replaceAll(' ', '').length,
    );
    const before = this.width;
    this.width = parts[0]?.length ?? 0;
    return tight === loose ? this.width !== before && this.width !== parts[1]?.length : loose > tight;
  }
}
