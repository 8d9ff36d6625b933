import { isWildcardAddress } from '../read/names.ts';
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
/** No log layout puts more than this many characters before the message. */
const MAX_PREFIX_LENGTH = 1000;
/** Matches text that ends inside a quoted value other than the message field. Such values may contain user data. */
const INSIDE_QUOTED_VALUE = /(?:\w(?<!msg|message|log|line|text)[=:]|request )\\?"[^"]*$/i;

/** Finds the first known log message anywhere in a text. */
export function findKnownLogMessage(text: string): RegExpExecArray | null {
  const found = ANY_KNOWN_MESSAGE.exec(text.slice(0, MAX_PREFIX_LENGTH));
  return found === null || INSIDE_QUOTED_VALUE.test(text.slice(0, found.index)) ? null : found;
}

/** Records the facts in a line and returns the log format it belongs to. Null if the line is not about Raft. */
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
  // Force a copy of the string: a substring of the original would keep the whole file chunk from being garbage
  // collected.
  const copy = `${text}\n`.trimEnd();
  for (const { format, expression, note } of MATCHERS) {
    expression.lastIndex = at;
    const found = expression.exec(copy);
    if (found === null) continue;

    const rest = copy.slice(at);
    const readField = (name: string): string => {
      const written = found.groups?.[name] ?? getFieldValue(rest, fields, name);
      return isWildcardAddress(written) ? '' : written;
    };
    const value: LogFieldGetter = (...names) => names.reduce((known, name) => known || readField(name), '');
    const result = note(value, notes, rest);
    // A truncated line may lack the peer that it refers to.
    if (result === false || (typeof result === 'object' && 'peer' in result && result.peer === '')) return null;
    if (typeof result === 'object') notes.record(result);
    return format;
  }
  return null;
}

const VALUE = /"((?:[^"\\]|\\.){0,4000})"|[^\s"]*/y;

/** Returns a JSON field, or the text after `name=` or `[name=`. Values that contain spaces are quoted. */
function getFieldValue(text: string, fields: UnknownJsonObject | null, name: string): string {
  if (fields !== null && name in fields) return formatJsonValue(fields[name]);
  const at = Math.max(text.indexOf(` ${name}=`), text.indexOf(`[${name}=`));
  if (at < 0) return '';
  VALUE.lastIndex = at + name.length + 2;
  const [plain = '', quoted] = VALUE.exec(text) ?? [];
  return quoted ?? (text[at] === '[' ? plain.slice(0, -1) : plain);
}

/** Formats a JSON value the way the same program writes it in its text log. */
function formatJsonValue(value: unknown): string {
  if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean') return String(value);
  if (Array.isArray(value))
    return isRecord(value[0]) ? `[${value.map(formatJsonValue).join(' ')}]` : formatJsonValue(value[0]);
  if (!isRecord(value) || !('ID' in value)) return '';
  return `{${value['Suffrage'] === 0 ? 'Voter' : 'Nonvoter'} ${formatJsonValue(value['ID'])} ${formatJsonValue(value['Address'])}}`;
}
