import {
  DATE_TIME_PATTERN,
  type LogTimestamp,
  parseDateTimeMatch,
  parseLogTimestamp,
  parseSyslogTimeMatch,
  pickBestTimestamp,
  SYSLOG_TIME_PATTERN,
} from './time.ts';

/** An object of JSON whose members are not known yet. */
export type UnknownJsonObject = Readonly<Record<string, unknown>>;

export function isRecord(value: unknown): value is UnknownJsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** What a server wrote, without what journald, Docker, Kubernetes or a log service put around it. */
export interface UnwrappedLogLine {
  /** What happened, in the words of the program: `entering leader state: leader="Node at 10.0.0.1:8300 [Leader]"`. */
  readonly text: string;
  /** Its level says that the process ends after it. */
  readonly isFatal: boolean;
  /** The values beside the text, in logs of JSON. */
  readonly fields: UnknownJsonObject | null;
  readonly time: LogTimestamp | null;
  /** The machine, pod or container that the surroundings name, then perhaps the program; empty if they name none. */
  readonly source: string;
}

/** Members that hold the message or a whole line. Where an object has none of them, any member may. */
const MESSAGE_KEYS = ['msg', '@message', 'log', 'line', 'message', 'MESSAGE'];
const TIME_KEYS = ['ts', '@timestamp', 'time', 'timestamp', '__REALTIME_TIMESTAMP', 'timeUnixNano', 'timeMillis'];
/** Several pods may run on one machine, so the name of the pod comes first. */
const SOURCE_KEYS = ['@logstream', 'logStreamName', 'kubernetes.pod.name', 'pod', 'pod_name', 'instance'];
const MACHINE_KEYS = ['_HOSTNAME', 'hostname', 'host', 'container'];
const ORIGIN_KEYS = new Set([...SOURCE_KEYS, ...MACHINE_KEYS, 'labels', 'stream', 'kubernetes', 'fields']);

const ESCAPE = String.fromCharCode(27);
const ANSI_ESCAPES = new RegExp(`(?:${ESCAPE}|#033)\\[[0-9;?]*[A-Za-z]`, 'g');
const ENTITIES: UnknownJsonObject = { quot: '"', '#34': '"', '#39': "'", lt: '<', gt: '>', amp: '&', nbsp: ' ' };
const ANY_TIME = new RegExp(DATE_TIME_PATTERN.source);
/** No export packs its lines deeper than this. */
const MAX_NESTING_DEPTH = 16;

/** What surrounds a line, as far as it has been taken off. */
interface Wrapping {
  /** The outermost first. */
  readonly times: readonly LogTimestamp[];
  readonly source: string;
  /** The innermost object. */
  readonly fields: UnknownJsonObject | null;
  readonly depth: number;
}

type LineCallback = (serverLine: UnwrappedLogLine) => void;

/** Calls `tell` with each thing that servers wrote in a line, or in a row of a table. */
export function unwrapLogLines(line: string | UnknownJsonObject, onLine: LineCallback): void {
  readValue(line, { times: [], source: '', fields: null, depth: 0 }, onLine);
}

export function stripAnsiEscapes(line: string): string {
  return line.includes(ESCAPE) || line.includes('#033[') ? line.replace(ANSI_ESCAPES, '') : line;
}

function readValue(value: unknown, outer: Wrapping, onLine: LineCallback): void {
  const wrapping = { times: outer.times, source: outer.source, fields: outer.fields, depth: outer.depth + 1 };
  if (wrapping.depth > MAX_NESTING_DEPTH) return;
  if (typeof value === 'string') return readText(stripAnsiEscapes(value).trimEnd(), wrapping, onLine);
  if (isRecord(value)) return readObject(value, wrapping, onLine);
  if (!Array.isArray(value)) return;
  // journald writes a line with colours as a list of bytes, and Loki answers with pairs of a time and a line.
  if (typeof value[0] === 'number')
    return readValue(new TextDecoder().decode(Uint8Array.from(value)), wrapping, onLine);
  const time = value.length < 4 ? parseLogTimestamp(value[0]) : null;
  for (const item of value) readValue(item, time === null ? wrapping : { ...wrapping, times: [time] }, onLine);
}

function readObject(fields: UnknownJsonObject, outer: Wrapping, onLine: LineCallback): void {
  const { instant, SYSLOG_IDENTIFIER: program } = fields;
  const time = isRecord(instant)
    ? parseLogTimestamp(Number(instant['epochSecond']) * 1e3 + Number(instant['nanoOfSecond']) / 1e6)
    : parseLogTimestamp(fields[TIME_KEYS.find((member) => member in fields) ?? '']);
  const times = time === null ? outer.times : [...outer.times, time];
  const source = (findSource(fields) || outer.source) + (typeof program === 'string' ? ` ${program}` : '');
  const member = MESSAGE_KEYS.find((name) => typeof fields[name] === 'string' || Array.isArray(fields[name]));
  // What zap or hclog wrote is the message itself. Traces of etcd's Raft library may have only a tag.
  const text = '@level' in fields ? fields['@message'] : 'level' in fields && fields[member ? 'msg' : 'tag'];
  const isFatal = fields['level'] === 'fatal' || fields['level'] === 'panic';
  if (typeof text === 'string') return onLine({ text, isFatal, fields, time: pickBestTimestamp(times), source });
  const inner = member === undefined ? Object.values(fields).filter(mayHoldLine) : [fields[member]];
  for (const value of inner) readValue(value, { ...outer, times, source, fields }, onLine);
}

function mayHoldLine(value: unknown): boolean {
  return typeof value === 'object' || (typeof value === 'string' && value.includes(' '));
}

function findSource(value: UnknownJsonObject, isInner = false): string {
  if (!Object.keys(value).some((member) => ORIGIN_KEYS.has(member))) return '';
  for (const member of ORIGIN_KEYS) {
    const origin = value[member];
    const source = isRecord(origin) && !isInner ? (origin['name'] ?? findSource(origin, true)) : origin;
    if (typeof source === 'string' && !/^(?:std(?:out|err))?$/.test(source)) return source;
  }
  return '';
}

function readText(raw: string, outer: Wrapping, onLine: LineCallback): void {
  const whole = /^\[?\{"/.test(raw) ? parseJsonOrUndefined(raw) : undefined;
  if (whole !== undefined) return readValue(whole, outer, onLine);
  // What was copied from a web page has its signs, and may have lost its line breaks.
  const line = raw.replace(/&(quot|#34|#39|lt|gt|amp|nbsp);/g, (_, name: string) => String(ENTITIES[name]));
  const parts = line.split(/<br ?\/?>|[\r\n]|(?<=\}),? ?(?=\{")/);
  if (parts.length > 1) return readValue(parts, outer, onLine);
  const head = parseLinePrefix(line);
  const [times, source] = [[...outer.times, ...head.times], head.source || outer.source];
  const text = line.slice(head.end);
  const at = text.search(/\{ ?"|^"[\w@]+" ?:/);
  const fields = at < 0 ? null : parseObjectLeniently(text.slice(at));
  const isWrapper = fields !== null && (at === 0 || 'ts' in fields || '@level' in fields);
  if (isWrapper) return readValue(fields, { ...outer, times, source }, onLine);
  const anywhere = times.length === 0 ? parseLogTimestamp(ANY_TIME.exec(text)?.[0]) : null;
  const isFatal = / C \| |\t(?:fatal|panic)\t/.test(line.slice(0, head.end));
  onLine({ text, isFatal, fields: fields ?? outer.fields, time: anywhere ?? pickBestTimestamp(times), source });
}

/** An object of JSON. Of one that was cut off, or has something after it, the texts that are whole. */
function parseObjectLeniently(text: string): UnknownJsonObject {
  const whole = parseJsonOrUndefined(text);
  if (isRecord(whole)) return whole;
  const members = text.matchAll(/"([\w@.-]{1,80})" ?: ?("(?:[^"\\]|\\.){0,8000}")/g);
  return Object.fromEntries([...members].map(([, name = '', value = '']) => [name, parseJsonOrUndefined(value)]));
}

/** Undefined if the text is no JSON. */
export function parseJsonOrUndefined(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Columns that hold the lines of a log. CloudWatch, Grafana, Kibana and Datadog have different names for them. */
const LINE_COLUMNS = ['message', '@message', 'line', 'log', 'content', 'body'];

/** A log that was exported as a table with commas (CSV). Its first line may name the columns. */
export class CsvLogParser {
  private columns: readonly string[] = [];

  /** The row as a record with the names of the columns; null if it is no row. Lines count from 1. */
  read(line: string, nth: number): UnknownJsonObject | null {
    if (nth === 1) this.columns = parseHeader(line);
    const { columns } = this;
    if (columns.length === 0 && !/^(?:"[^"]*",|[\w.:+-]+,(?!\d{3}\b)|[\d :./-]+,(?!\d))/.test(line)) return null;
    const cells = parseCells(line);
    if (columns.length > 0) return Object.fromEntries(columns.map((column, index) => [column, cells[index] ?? '']));
    const message = cells.reduce((longest, cell) => (cell.length > longest.length ? cell : longest));
    const host = cells.find((cell) => /^(?!(?:info|warn|warning|error|debug)$)[a-z][\w.-]*$/i.test(cell));
    return { message, host, time: cells.find((cell) => parseLogTimestamp(cell) !== null) };
  }
}

function parseHeader(line: string): string[] {
  if (!/^[\w@"., -]{1,2000}$/.test(line)) return [];
  const names = parseCells(line).map((name) => name.toLowerCase());
  const at = names.findIndex((name) => LINE_COLUMNS.includes(name));
  return names.length < 2 || at < 0 ? [] : names.with(at, 'message');
}

/** Cells with commas stand in quotation marks, and quotation marks in them are doubled. */
function parseCells(row: string): string[] {
  const cells = `,${row}`.matchAll(/,(?:"([^"]*(?:""[^"]*){0,4000})"?|([^,]*))/g);
  return [...cells].map(([, quoted, plain = '']) => quoted?.replaceAll('""', '"') ?? plain);
}

type PrefixPart = 'nothing' | 'source' | 'component';

/**
 * What can stand there besides times, each at the place where reading has come to; the first that fits counts. None of
 * these expressions can try the same text in more ways than its length.
 */
const PREFIX_PATTERNS: readonly (readonly [part: PrefixPart, expression: RegExp])[] = [
  // [INFO], [ERR] and, after etcd's time, `I | `; `INFO: ` and `INFO ` of Go and of log4j
  ['nothing', /\[(?:TRACE|DEBUG|INFO|WARN|WARNING|ERR|ERROR|FATAL|[a-z-]{1,20}|\d{1,10})\]|time=(?=.\d{4})/y],
  ['nothing', /[CDEFINTWP] \| /y],
  ['nothing', /(?:TRACE|DEBUG|INFO|WARN|WARNING|ERROR|FATAL|PANIC):? /y],
  // the console format of zap: the level, then perhaps who writes, then the place in the source code
  ['nothing', /(?:debug|info|warn|error|dpanic|panic|fatal)\t(?:[\w.-]{1,40}\t)?(?:[\w./-]{1,200}\.go:\d{1,6}\t)?/y],
  // kubectl logs --prefix
  ['source', /\[pod\/([^\]\s]{1,300})\] ?/y],
  // journald after its time: machine, process[id]:
  ['source', /([\w.-]{1,255} [\w./@-]{1,100})\[\d{1,10}\]: /y],
  ['source', /([\w./@-]{1,100})\[\d{1,10}\]: /y],
  ['source', /([\w.-]{1,255} (?:kernel|systemd|etcd|consul|nomad|vault)[\w-]{0,40}): /y],
  // docker compose, which numbers the containers of a service, and goreman
  ['source', /([\w.-]{1,100}\d)[-_]1 *\| /y],
  ['source', /([\w.-]{1,100}) *\| /y],
  // grep: the file, then perhaps the number of the line
  ['source', /([\w./-]{1,300}\.(?:log|txt)(?:\.\d{1,5})?)[:-](?:\d{1,9}[:-])?/y],
  // Kubernetes' own files
  ['nothing', /std(?:out|err) [FP] /y],
  // seconds since the machine started
  ['nothing', /\[ {0,12}\d{1,10}\.\d{1,9}\] /y],
  ['component', /([\w./-]{1,80}): /y],
  // logcli: the labels of Loki, as far as they differ between lines
  [
    'source',
    /\{(?:\}|(?=[\w.]{1,100}=")(?:[^}]{0,500}?\b(?:pod|instance|host|hostname|node|container)="([^"]{1,300})")?[^}]{0,2000}\})(?= )/y,
  ],
  // whatever a log service or `stern` puts before a line that has a time or is JSON
  ['source', /((?:[^\s{"]{1,200} +){1,3})(?=\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:|\{")/y],
];

/** The number of the line, as editors and `cat -n` show it. */
const LINE_NUMBER = /[ \t]*\d{1,9}(?:[:|]? +|[:|]?\t|:)(?=\S)/y;

/**
 * What syslog sends: `<14>`, which tells how important the line is. By RFC 5424, a version, the time, the machine, the
 * program, its process, the kind of the message and structured data follow, each of them `-` if it is missing. By RFC 3164,
 * the rest looks as journald writes it.
 */
const SYSLOG =
  /<\d{1,3}>(?:1 (\S{1,40}) (\S{1,255} \S{1,48}) \S{1,128} \S{1,32} (?:-|(?:\[(?:[^\]"]|"(?:[^"\\]|\\.)*")*\])+)(?: \uFEFF?|$))?/y;

/** Reads everything before the message: times, levels, and who writes. It ends after the component. */
function parseLinePrefix(line: string): { times: LogTimestamp[]; source: string; end: number } {
  const times: LogTimestamp[] = [];
  let source = '';
  LINE_NUMBER.lastIndex = 0;
  let end = LINE_NUMBER.test(line) ? LINE_NUMBER.lastIndex : skipWhitespace(line, 0);
  SYSLOG.lastIndex = end;
  const syslog = SYSLOG.exec(line);
  if (syslog !== null) {
    const time = parseLogTimestamp(syslog[1]);
    if (time !== null) times.push(time);
    source = syslog[2] ?? '';
    end = SYSLOG.lastIndex;
  }
  for (;;) {
    const timeEnd = readTimeAt(line, end, times);
    if (timeEnd > end) {
      end = skipWhitespace(line, timeEnd);
      continue;
    }
    const found = matchPrefixAt(line, end);
    if (found === null) return { times, source, end };
    const [part, value, next] = found;
    if (part === 'component')
      return { times, source, end: /\.service$|^panic$/.test(value) ? end : skipWhitespace(line, next) };
    if (part === 'source') source = value.trim();
    end = skipWhitespace(line, next);
  }
}

/** Seconds or less since 1970, as Grafana and `journalctl -o short-unix` write them. */
const UNIX_TIMESTAMP = /\d{10}(?:\d{3}|\d{6}|\d{9}|\.\d{1,9})?(?=[ \t])/y;

/** Go's own logger writes `raft2026/12/18 04:47:24`, log4j `[2025-05-17 12:05:58,071]`. */
function readTimeAt(line: string, from: number, times: LogTimestamp[]): number {
  const at = line.startsWith('raft2', from) ? from + 4 : line[from] === '[' || line[from] === '"' ? from + 1 : from;
  DATE_TIME_PATTERN.lastIndex = at;
  const match = DATE_TIME_PATTERN.exec(line);
  if (match !== null) {
    times.push(parseDateTimeMatch(match));
    return line[DATE_TIME_PATTERN.lastIndex] === ']' ? DATE_TIME_PATTERN.lastIndex + 1 : DATE_TIME_PATTERN.lastIndex;
  }
  SYSLOG_TIME_PATTERN.lastIndex = from;
  const syslog = SYSLOG_TIME_PATTERN.exec(line);
  const time = syslog === null ? null : parseSyslogTimeMatch(syslog);
  if (time !== null) {
    times.push(time);
    return SYSLOG_TIME_PATTERN.lastIndex;
  }
  UNIX_TIMESTAMP.lastIndex = from;
  const since = parseLogTimestamp(UNIX_TIMESTAMP.exec(line)?.[0]);
  if (since === null) return from;
  times.push(since);
  return UNIX_TIMESTAMP.lastIndex;
}

function matchPrefixAt(line: string, at: number): readonly [part: PrefixPart, value: string, end: number] | null {
  if (line.startsWith('{"', at)) return null;
  for (const [part, expression] of PREFIX_PATTERNS) {
    expression.lastIndex = at;
    const match = expression.exec(line);
    if (match !== null) return [part, match[1] ?? '', expression.lastIndex];
  }
  return null;
}

function skipWhitespace(line: string, from: number): number {
  let end = from;
  while (line[end] === ' ' || line[end] === '\t') end++;
  return end;
}
