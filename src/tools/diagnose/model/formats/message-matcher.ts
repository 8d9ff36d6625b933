import type { LogObservationCollector } from '../read/observation-collector.ts';
import { isRecord, type UnknownJsonObject, type UnwrappedLogLine } from '../read/server-line.ts';
import type { LogFileFormat } from '../recording.ts';
import { parseProcessExit } from './errors.ts';
import { LOG_MESSAGE_RULES_BY_FORMAT, type LogFieldGetter } from './known-messages.ts';

const MATCHERS = LOG_MESSAGE_RULES_BY_FORMAT.flatMap(([format, rules]) =>
  rules.map(([{ source }, note]) => ({ format, expression: new RegExp(source, 'iy'), note })),
);
const ANY_KNOWN_MESSAGE = new RegExp(
  `\\b(?:${MATCHERS.map(({ expression }) => expression.source.replace(/\(\?<\w+>/g, '(?:')).join('|')})`,
  'i',
);
/** No layout puts more than this before a sentence. */
const MAX_PREFIX_LENGTH = 1000;
/** The beginning of a value in quotation marks. Unless it is the message, users may have written it. */
const INSIDE_QUOTED_VALUE = /(?:\w(?<!msg|message|log|line|text)[=:]|request )\\?"[^"]*$/i;

/** The first known sentence in a text, wherever it stands. */
export function findKnownLogMessage(text: string): RegExpExecArray | null {
  const found = ANY_KNOWN_MESSAGE.exec(text.slice(0, MAX_PREFIX_LENGTH));
  return found === null || INSIDE_QUOTED_VALUE.test(text.slice(0, found.index)) ? null : found;
}

/** Notes what a line says, and tells whose sentence that is; null if it says nothing about Raft. */
export function recordKnownLogMessage(
  { text, fields, isFatal }: UnwrappedLogLine,
  notes: LogObservationCollector,
): LogFileFormat {
  const writer = fields?.['local-member-id'];
  if (typeof writer === 'string' && writer !== '0') notes.setWriter(writer);
  if (isFatal) {
    notes.record(parseProcessExit(`${text} ${formatJsonValue(fields?.['error'])}`));
    return 'etcd';
  }
  const at = findKnownLogMessage(text)?.index;
  if (at === undefined) return null;
  // A name that is cut out of the line itself would keep in memory the whole part of the file that the line is from.
  const copy = `${text}\n`.trimEnd();
  for (const { format, expression, note } of MATCHERS) {
    expression.lastIndex = at;
    const found = expression.exec(copy);
    if (found === null) continue;
    const rest = copy.slice(at);
    const value: LogFieldGetter = (...names) =>
      names.reduce((known, name) => known || (found.groups?.[name] ?? getFieldValue(rest, fields, name)), '');
    const result = note(value, notes, rest);
    // A line that was cut off may lack the server that it is about.
    if (result === false || (typeof result === 'object' && 'peer' in result && result.peer === '')) return null;
    if (typeof result === 'object') notes.record(result);
    return format;
  }
  return null;
}

const VALUE = /"((?:[^"\\]|\\.){0,4000})"|[^\s"]*/y;

/** A member of JSON, or what follows `name=` or `[name=`. Values with spaces have quotation marks. */
function getFieldValue(text: string, fields: UnknownJsonObject | null, name: string): string {
  if (fields !== null && name in fields) return formatJsonValue(fields[name]);
  const at = Math.max(text.indexOf(` ${name}=`), text.indexOf(`[${name}=`));
  if (at < 0) return '';
  VALUE.lastIndex = at + name.length + 2;
  const [plain = '', quoted] = VALUE.exec(text) ?? [];
  return quoted ?? (text[at] === '[' ? plain.slice(0, -1) : plain);
}

/** A value of JSON as the same program writes it in text. */
function formatJsonValue(value: unknown): string {
  if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean') return String(value);
  if (Array.isArray(value))
    return isRecord(value[0]) ? `[${value.map(formatJsonValue).join(' ')}]` : formatJsonValue(value[0]);
  if (!isRecord(value) || !('ID' in value)) return '';
  return `{${value['Suffrage'] === 0 ? 'Voter' : 'Nonvoter'} ${formatJsonValue(value['ID'])} ${formatJsonValue(value['Address'])}}`;
}
