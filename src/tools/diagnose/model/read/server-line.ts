import { bestTime, type LogTime, readTime, SYSLOG_TIME, syslogTimeOf, TIME, timeOf } from './time.ts';

/** An object of JSON whose members are not known yet. */
export type Json = Readonly<Record<string, unknown>>;

export function isRecord(value: unknown): value is Json {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** What a server wrote, without what journald, Docker, Kubernetes or a log service put around it. */
export interface ServerLine {
  /** What happened, in the words of the program: `entering leader state: leader="Node at 10.0.0.1:8300 [Leader]"`. */
  readonly text: string;
  /** Its level says that the process ends after it. */
  readonly isFatal: boolean;
  /** The values beside the text, in logs of JSON. */
  readonly fields: Json | null;
  readonly time: LogTime | null;
  /** The machine, pod or container that the surroundings name, then perhaps the program; empty if they name none. */
  readonly source: string;
}

/** Members that hold the message or a whole line. Where an object has none of them, any member may. */
const LINE_MEMBERS = ['msg', '@message', 'log', 'line', 'message', 'MESSAGE'];
const TIME_MEMBERS = ['ts', '@timestamp', 'time', 'timestamp', '__REALTIME_TIMESTAMP', 'timeUnixNano', 'timeMillis'];
/** Several pods may run on one machine, so the name of the pod comes first. */
const SOURCE_MEMBERS = ['@logstream', 'logStreamName', 'kubernetes.pod.name', 'pod', 'pod_name', 'instance'];
const MACHINE_MEMBERS = ['_HOSTNAME', 'hostname', 'host', 'container'];
const ORIGINS = new Set([...SOURCE_MEMBERS, ...MACHINE_MEMBERS, 'labels', 'stream', 'kubernetes', 'fields']);

const ESCAPE = String.fromCharCode(27);
const COLOURS = new RegExp(`(?:${ESCAPE}|#033)\\[[0-9;?]*[A-Za-z]`, 'g');
const ENTITIES: Json = { quot: '"', '#34': '"', '#39': "'", lt: '<', gt: '>', amp: '&', nbsp: ' ' };
const ANY_TIME = new RegExp(TIME.source);
/** No export packs its lines deeper than this. */
const DEEPEST = 16;

/** What surrounds a line, as far as it has been taken off. */
interface Wrapping {
  /** The outermost first. */
  readonly times: readonly LogTime[];
  readonly source: string;
  /** The innermost object. */
  readonly fields: Json | null;
  readonly depth: number;
}

type Tell = (serverLine: ServerLine) => void;

/** Calls `tell` with each thing that servers wrote in a line, or in a row of a table. */
export function readServerLines(line: string | Json, tell: Tell): void {
  readValue(line, { times: [], source: '', fields: null, depth: 0 }, tell);
}

export function withoutColours(line: string): string {
  return line.includes(ESCAPE) || line.includes('#033[') ? line.replace(COLOURS, '') : line;
}

function readValue(value: unknown, outer: Wrapping, tell: Tell): void {
  const wrapping = { times: outer.times, source: outer.source, fields: outer.fields, depth: outer.depth + 1 };
  if (wrapping.depth > DEEPEST) return;
  if (typeof value === 'string') return readText(withoutColours(value).trimEnd(), wrapping, tell);
  if (isRecord(value)) return readObject(value, wrapping, tell);
  if (!Array.isArray(value)) return;
  // journald writes a line with colours as a list of bytes, and Loki answers with pairs of a time and a line.
  if (typeof value[0] === 'number') return readValue(new TextDecoder().decode(Uint8Array.from(value)), wrapping, tell);
  const time = value.length < 4 ? readTime(value[0]) : null;
  for (const item of value) readValue(item, time === null ? wrapping : { ...wrapping, times: [time] }, tell);
}

function readObject(fields: Json, outer: Wrapping, tell: Tell): void {
  const { instant, SYSLOG_IDENTIFIER: program } = fields;
  const time = isRecord(instant)
    ? readTime(Number(instant['epochSecond']) * 1e3 + Number(instant['nanoOfSecond']) / 1e6)
    : readTime(fields[TIME_MEMBERS.find((member) => member in fields) ?? '']);
  const times = time === null ? outer.times : [...outer.times, time];
  const source = (sourceOf(fields) || outer.source) + (typeof program === 'string' ? ` ${program}` : '');
  const member = LINE_MEMBERS.find((name) => typeof fields[name] === 'string' || Array.isArray(fields[name]));
  // What zap or hclog wrote is the message itself. Traces of etcd's Raft library may have only a tag.
  const text = '@level' in fields ? fields['@message'] : 'level' in fields && fields[member ? 'msg' : 'tag'];
  const isFatal = fields['level'] === 'fatal' || fields['level'] === 'panic';
  if (typeof text === 'string') return tell({ text, isFatal, fields, time: bestTime(times), source });
  const inner = member === undefined ? Object.values(fields).filter(mayHoldLine) : [fields[member]];
  for (const value of inner) readValue(value, { ...outer, times, source, fields }, tell);
}

function mayHoldLine(value: unknown): boolean {
  return typeof value === 'object' || (typeof value === 'string' && value.includes(' '));
}

function sourceOf(value: Json, isInner = false): string {
  if (!Object.keys(value).some((member) => ORIGINS.has(member))) return '';
  for (const member of ORIGINS) {
    const origin = value[member];
    const source = isRecord(origin) && !isInner ? (origin['name'] ?? sourceOf(origin, true)) : origin;
    if (typeof source === 'string' && !/^(?:std(?:out|err))?$/.test(source)) return source;
  }
  return '';
}

function readText(raw: string, outer: Wrapping, tell: Tell): void {
  const whole = /^\[?\{"/.test(raw) ? parsed(raw) : undefined;
  if (whole !== undefined) return readValue(whole, outer, tell);
  // What was copied from a web page has its signs, and may have lost its line breaks.
  const line = raw.replace(/&(quot|#34|#39|lt|gt|amp|nbsp);/g, (_, name: string) => String(ENTITIES[name]));
  const parts = line.split(/<br ?\/?>|[\r\n]|(?<=\}),? ?(?=\{")/);
  if (parts.length > 1) return readValue(parts, outer, tell);
  const head = readLineHead(line);
  const [times, source] = [[...outer.times, ...head.times], head.source || outer.source];
  const text = line.slice(head.end);
  const at = text.search(/\{ ?"|^"[\w@]+" ?:/);
  const fields = at < 0 ? null : objectIn(text.slice(at));
  const isWrapper = fields !== null && (at === 0 || 'ts' in fields || '@level' in fields);
  if (isWrapper) return readValue(fields, { ...outer, times, source }, tell);
  const anywhere = times.length === 0 ? readTime(ANY_TIME.exec(text)?.[0]) : null;
  const isFatal = / C \| |\t(?:fatal|panic)\t/.test(line.slice(0, head.end));
  tell({ text, isFatal, fields: fields ?? outer.fields, time: anywhere ?? bestTime(times), source });
}

/** An object of JSON. Of one that was cut off, or has something after it, the texts that are whole. */
function objectIn(text: string): Json {
  const whole = parsed(text);
  if (isRecord(whole)) return whole;
  const members = text.matchAll(/"([\w@.-]{1,80})" ?: ?("(?:[^"\\]|\\.){0,8000}")/g);
  return Object.fromEntries([...members].map(([, name = '', value = '']) => [name, parsed(value)]));
}

/** Undefined if the text is no JSON. */
export function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Columns that hold the lines of a log. CloudWatch, Grafana, Kibana and Datadog have different names for them. */
const LINE_COLUMNS = ['message', '@message', 'line', 'log', 'content', 'body'];

/** A log that was exported as a table with commas (CSV). Its first line may name the columns. */
export class Table {
  private columns: readonly string[] = [];

  /** The row as a record with the names of the columns; null if it is no row. Lines count from 1. */
  read(line: string, nth: number): Json | null {
    if (nth === 1) this.columns = columnsOf(line);
    const { columns } = this;
    if (columns.length === 0 && !/^(?:"[^"]*",|[\w.:+-]+,(?!\d{3}\b)|[\d :./-]+,(?!\d))/.test(line)) return null;
    const cells = cellsOf(line);
    if (columns.length > 0) return Object.fromEntries(columns.map((column, place) => [column, cells[place] ?? '']));
    const message = cells.reduce((longest, cell) => (cell.length > longest.length ? cell : longest));
    const host = cells.find((cell) => /^(?!(?:info|warn|warning|error|debug)$)[a-z][\w.-]*$/i.test(cell));
    return { message, host, time: cells.find((cell) => readTime(cell) !== null) };
  }
}

function columnsOf(line: string): string[] {
  if (!/^[\w@"., -]{1,2000}$/.test(line)) return [];
  const names = cellsOf(line).map((name) => name.toLowerCase());
  const at = names.findIndex((name) => LINE_COLUMNS.includes(name));
  return names.length < 2 || at < 0 ? [] : names.with(at, 'message');
}

/** Cells with commas stand in quotation marks, and quotation marks in them are doubled. */
function cellsOf(row: string): string[] {
  const cells = `,${row}`.matchAll(/,(?:"([^"]*(?:""[^"]*){0,4000})"?|([^,]*))/g);
  return [...cells].map(([, quoted, plain = '']) => quoted?.replaceAll('""', '"') ?? plain);
}

type HeadPart = 'nothing' | 'source' | 'component';

/**
 * What can stand there besides times, each at the place where reading has come to; the first that fits counts. None of
 * these expressions can try the same text in more ways than its length.
 */
const HEAD_PARTS: readonly (readonly [part: HeadPart, expression: RegExp])[] = [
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
function readLineHead(line: string): { times: LogTime[]; source: string; end: number } {
  const times: LogTime[] = [];
  let source = '';
  LINE_NUMBER.lastIndex = 0;
  let end = LINE_NUMBER.test(line) ? LINE_NUMBER.lastIndex : blanksEnd(line, 0);
  SYSLOG.lastIndex = end;
  const syslog = SYSLOG.exec(line);
  if (syslog !== null) {
    const time = readTime(syslog[1]);
    if (time !== null) times.push(time);
    source = syslog[2] ?? '';
    end = SYSLOG.lastIndex;
  }
  for (;;) {
    const timeEnd = readTimeAt(line, end, times);
    if (timeEnd > end) {
      end = blanksEnd(line, timeEnd);
      continue;
    }
    const found = partAt(line, end);
    if (found === null) return { times, source, end };
    const [part, value, next] = found;
    if (part === 'component')
      return { times, source, end: /\.service$|^panic$/.test(value) ? end : blanksEnd(line, next) };
    if (part === 'source') source = value.trim();
    end = blanksEnd(line, next);
  }
}

/** Seconds or less since 1970, as Grafana and `journalctl -o short-unix` write them. */
const SINCE_1970 = /\d{10}(?:\d{3}|\d{6}|\d{9}|\.\d{1,9})?(?=[ \t])/y;

/** Go's own logger writes `raft2026/12/18 04:47:24`, log4j `[2025-05-17 12:05:58,071]`. */
function readTimeAt(line: string, from: number, times: LogTime[]): number {
  const at = line.startsWith('raft2', from) ? from + 4 : line[from] === '[' || line[from] === '"' ? from + 1 : from;
  TIME.lastIndex = at;
  const match = TIME.exec(line);
  if (match !== null) {
    times.push(timeOf(match));
    return line[TIME.lastIndex] === ']' ? TIME.lastIndex + 1 : TIME.lastIndex;
  }
  SYSLOG_TIME.lastIndex = from;
  const syslog = SYSLOG_TIME.exec(line);
  const time = syslog === null ? null : syslogTimeOf(syslog);
  if (time !== null) {
    times.push(time);
    return SYSLOG_TIME.lastIndex;
  }
  SINCE_1970.lastIndex = from;
  const since = readTime(SINCE_1970.exec(line)?.[0]);
  if (since === null) return from;
  times.push(since);
  return SINCE_1970.lastIndex;
}

function partAt(line: string, at: number): readonly [part: HeadPart, value: string, end: number] | null {
  if (line.startsWith('{"', at)) return null;
  for (const [part, expression] of HEAD_PARTS) {
    expression.lastIndex = at;
    const match = expression.exec(line);
    if (match !== null) return [part, match[1] ?? '', expression.lastIndex];
  }
  return null;
}

function blanksEnd(line: string, from: number): number {
  let end = from;
  while (line[end] === ' ' || line[end] === '\t') end++;
  return end;
}
