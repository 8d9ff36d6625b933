import {
  DATE_TIME_PATTERN,
  type LogTimestamp,
  parseDateTimeMatch,
  parseLogTimestamp,
  parseSyslogTimeMatch,
  pickBestTimestamp,
  SYSLOG_TIME_PATTERN,
} from './time.ts';

/** A JSON object whose properties have not been validated. */
export type UnknownJsonObject = Readonly<Record<string, unknown>>;

export function isRecord(value: unknown): value is UnknownJsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** A server's log line without the wrapping added by journald, Docker, Kubernetes or a log service. */
export interface UnwrappedLogLine {
  /** The message text, for example `entering leader state: leader="Node at 10.0.0.1:8300 [Leader]"`. */
  readonly text: string;
  /** True if the log level means that the process exits after this line. */
  readonly isFatal: boolean;
  /** The structured fields of a JSON log line. */
  readonly fields: UnknownJsonObject | null;
  readonly time: LogTimestamp | null;
  /**
   * The machine, pod or container named by the wrapping, optionally followed by the program. Empty if there is none.
   */
  readonly source: string;
}

/** The keys that hold the message or a whole line. If an object has none of them, all its values are searched. */
const MESSAGE_KEYS = ['msg', '@message', 'log', 'line', 'message', 'MESSAGE'];
const TIME_KEYS = ['ts', '@timestamp', 'time', 'timestamp', '__REALTIME_TIMESTAMP', 'timeUnixNano', 'timeMillis'];
/** These take priority over the machine name, because several pods may run on one machine. */
const SOURCE_KEYS = ['@logstream', 'logStreamName', 'kubernetes.pod.name', 'pod', 'pod_name', 'instance'];
const MACHINE_KEYS = ['_HOSTNAME', 'hostname', 'host', 'container'];
const ORIGIN_KEYS = new Set([...SOURCE_KEYS, ...MACHINE_KEYS, 'labels', 'stream', 'kubernetes', 'fields']);

const ESCAPE = String.fromCharCode(27);
const ANSI_ESCAPES = new RegExp(`(?:${ESCAPE}|#033)\\[[0-9;?]*[A-Za-z]`, 'g');
const ENTITIES: UnknownJsonObject = { quot: '"', '#34': '"', '#39': "'", lt: '<', gt: '>', amp: '&', nbsp: ' ' };
const ANY_TIME = new RegExp(DATE_TIME_PATTERN.source);
/** No export format nests its lines deeper than this. */
const MAX_NESTING_DEPTH = 16;

/** The context collected from the wrapper layers removed so far. */
interface Wrapping {
  /** The timestamps of the layers, outermost first. */
  readonly times: readonly LogTimestamp[];
  readonly source: string;
  /** The innermost JSON object. */
  readonly fields: UnknownJsonObject | null;
  readonly depth: number;
}

type LineCallback = (serverLine: UnwrappedLogLine) => void;

/** Calls `onLine` for each server log line contained in a raw line or a table row. */
export function unwrapLogLines(line: string | UnknownJsonObject, onLine: LineCallback): void {
  readValue(line, { times: [], source: '', fields: null, depth: 0 }, onLine);
}

export function stripAnsiEscapes(line: string): string {
  return line.includes(ESCAPE) || line.includes('#033[') ? line.replace(ANSI_ESCAPES, '') : line;
}

function readValue(value: unknown, outer: Wrapping, onLine: LineCallback): void {
  const wrapping = { times: outer.times, source: outer.source, fields: outer.fields, depth: outer.depth + 1 };
  if (wrapping.depth > MAX_NESTING_DEPTH) return;
  // Text that was copied from a web page may have no-break spaces.
  if (typeof value === 'string')
    return readText(stripAnsiEscapes(value).replaceAll('\u00a0', ' ').trimEnd(), wrapping, onLine);
  if (isRecord(value)) return readObject(value, wrapping, onLine);
  if (!Array.isArray(value)) return;
  // journald stores a coloured line as an array of bytes, and Loki returns pairs of a time and a line.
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
  // A zap or hclog object holds the message itself. Traces of etcd's Raft library may have only a tag.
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

  // Text copied from a web page contains HTML entities and may have lost its line breaks.
  const line = raw.replace(/&(quot|#34|#39|lt|gt|amp|nbsp);/g, (_, name: string) => String(ENTITIES[name]));
  const parts = line.split(/<br ?\/?>|[\r\n]|(?<=\}),? ?(?=\{")/);
  if (parts.length > 1) return readValue(parts, outer, onLine);

  const head = parseLinePrefix(line);
  const times = [...outer.times, ...head.times];
  const source = head.source || outer.source;
  const text = line.slice(head.end);
  const at = text.search(/\{ ?"|^"[\w@]+" ?:/);
  const fields = at < 0 ? null : parseObjectLeniently(text.slice(at));
  const isWrapper = fields !== null && (at === 0 || 'ts' in fields || '@level' in fields);
  if (isWrapper) return readValue(fields, { ...outer, times, source }, onLine);

  const anywhere = times.length === 0 ? parseLogTimestamp(ANY_TIME.exec(text)?.[0]) : null;
  const isFatal = / C \| |\t(?:fatal|panic)\t/.test(line.slice(0, head.end));
  const time = anywhere === null ? pickBestTimestamp(times) : { ...anywhere, isInText: true as const };
  onLine({ text, isFatal, fields: fields ?? outer.fields, time, source });
}

/** Parses a JSON object. If it is truncated or followed by other text, recovers its complete string properties. */
function parseObjectLeniently(text: string): UnknownJsonObject {
  const whole = parseJsonOrUndefined(text);
  if (isRecord(whole)) return whole;
  const members = text.matchAll(/"([\w@.-]{1,80})" ?: ?("(?:[^"\\]|\\.){0,8000}")/g);
  return Object.fromEntries([...members].map(([, name = '', value = '']) => [name, parseJsonOrUndefined(value)]));
}

/** Parses JSON. Returns undefined if the text is not valid JSON. */
export function parseJsonOrUndefined(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** The names that CloudWatch, Grafana, Kibana and Datadog give to the column with the log line. */
const LINE_COLUMNS = ['message', '@message', 'line', 'log', 'content', 'body'];

/** Parses a log that was exported as CSV, with or without a header row. */
export class CsvLogParser {
  private columns: readonly string[] = [];

  /** Returns the row keyed by column name, or null if the line is not a CSV row. `nth` is the 1-based line number. */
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

/** Splits a CSV row. Cells that contain commas are quoted, and quotes inside them are doubled. */
function parseCells(row: string): string[] {
  const cells = `,${row}`.matchAll(/,(?:"([^"]*(?:""[^"]*){0,4000})"?|([^,]*))/g);
  return [...cells].map(([, quoted, plain = '']) => quoted?.replaceAll('""', '"') ?? plain);
}

type PrefixPart = 'nothing' | 'source' | 'component';

/**
 * Sticky patterns for the parts of a line's prefix other than timestamps; the first match is used. None of them
 * backtracks more than linearly.
 */
const PREFIX_PATTERNS: readonly (readonly [part: PrefixPart, expression: RegExp])[] = [
  // Log levels: [INFO], [ERR], etcd's `I | ` after the time, and `INFO: ` or `INFO ` of Go and log4j.
  ['nothing', /\[(?:TRACE|DEBUG|INFO|WARN|WARNING|ERR|ERROR|FATAL|[a-z-]{1,20}|\d{1,10})\]|time=(?=.\d{4})/y],
  ['nothing', /[CDEFINTWP] \| /y],
  ['nothing', /(?:TRACE|DEBUG|INFO|WARN|WARNING|ERROR|FATAL|PANIC):? /y],
  // zap's console format: the level, an optional logger name, and the source location.
  ['nothing', /(?:debug|info|warn|error|dpanic|panic|fatal)\t(?:[\w.-]{1,40}\t)?(?:[\w./-]{1,200}\.go:\d{1,6}\t)?/y],
  // The prefix added by `kubectl logs --prefix`.
  ['source', /\[pod\/([^\]\s]{1,300})\] ?/y],
  // journald, after its timestamp: `machine process[id]:`.
  ['source', /([\w.-]{1,255} [\w./@-]{1,100})\[\d{1,10}\]: /y],
  ['source', /([\w./@-]{1,100})\[\d{1,10}\]: /y],
  ['source', /([\w.-]{1,255} (?:kernel|systemd|etcd|consul|nomad|vault)[\w-]{0,40}): /y],
  // docker compose, which numbers the containers of a service, and goreman.
  ['source', /([\w.-]{1,100}\d)[-_]1 *\| /y],
  ['source', /([\w.-]{1,100}) *\| /y],
  // grep output: the file name and an optional line number.
  ['source', /([\w./-]{1,300}\.(?:log|txt)(?:\.\d{1,5})?)[:-](?:\d{1,9}[:-])?/y],
  // Kubernetes container log files.
  ['nothing', /std(?:out|err) [FP] /y],
  // Seconds since boot.
  ['nothing', /\[ {0,12}\d{1,10}\.\d{1,9}\] /y],
  ['component', /([\w./-]{1,80}): /y],
  // logcli output: the Loki labels that differ between lines.
  [
    'source',
    /\{(?:\}|(?=[\w.]{1,100}=")(?:[^}]{0,500}?\b(?:pod|instance|host|hostname|node|container)="([^"]{1,300})")?[^}]{0,2000}\})(?= )/y,
  ],
  // Any prefix that a log service or `stern` puts before a timestamped or JSON line.
  ['source', /((?:[^\s{"]{1,200} +){1,3})(?=\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:|\{")/y],
];

/** Matches a leading line number, as editors and `cat -n` show it. */
const LINE_NUMBER = /[ \t]*\d{1,9}(?:[:|]? +|[:|]?\t|:)(?=\S)/y;

/**
 * Matches a syslog header, starting with the priority such as `<14>`. In RFC 5424 it is followed by the version, time,
 * host, program, process ID, message ID and structured data, each `-` if absent. In RFC 3164 the rest looks like
 * journald output.
 */
const SYSLOG =
  /<\d{1,3}>(?:1 (\S{1,40}) (\S{1,255} \S{1,48}) \S{1,128} \S{1,32} (?:-|(?:\[(?:[^\]"]|"(?:[^"\\]|\\.)*")*\])+)(?: \uFEFF?|$))?/y;

/** Parses everything before the message: timestamps, levels and the source. Stops after the component name. */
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

/** Matches a Unix timestamp in seconds or a finer unit, as written by Grafana and `journalctl -o short-unix`. */
const UNIX_TIMESTAMP = /\d{10}(?:\d{3}|\d{6}|\d{9}|\.\d{1,9})?(?=[ \t])/y;

/**
 * Reads a timestamp at `from` and returns its end offset. Also accepts Go's `raft2026/12/18 04:47:24` and log4j's
 * `[2025-05-17 12:05:58,071]`.
 */
function readTimeAt(line: string, from: number, times: LogTimestamp[]): number {
  let at = from;
  if (line.startsWith('raft2', from)) at += 'raft'.length;
  else if (line[from] === '[' || line[from] === '"') at += 1;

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
