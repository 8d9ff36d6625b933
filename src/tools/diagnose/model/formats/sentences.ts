import type { Notes } from '../read/notes.ts';
import { isRecord, type Json, type ServerLine } from '../read/server-line.ts';
import type { Format } from '../recording.ts';
import { endOf } from './errors.ts';
import { SENTENCES, type ValueOf } from './vocabulary.ts';

const ALL = SENTENCES.flatMap(([format, sentences]) =>
  sentences.map(([{ source }, note]) => ({ format, expression: new RegExp(source, 'iy'), note })),
);
const ANY = new RegExp(
  `\\b(?:${ALL.map(({ expression }) => expression.source.replace(/\(\?<\w+>/g, '(?:')).join('|')})`,
  'i',
);
/** No layout puts more than this before a sentence. */
const LONGEST_HEAD = 1000;
/** The beginning of a value in quotation marks. Unless it is the message, users may have written it. */
const IN_VALUE = /(?:\w(?<!msg|message|log|line|text)[=:]|request )\\?"[^"]*$/i;

/** The first known sentence in a text, wherever it stands. */
export function findSentence(text: string): RegExpExecArray | null {
  const found = ANY.exec(text.slice(0, LONGEST_HEAD));
  return found === null || IN_VALUE.test(text.slice(0, found.index)) ? null : found;
}

/** Notes what a line says, and tells whose sentence that is; null if it says nothing about Raft. */
export function noteSentence({ text, fields, isFatal }: ServerLine, notes: Notes): Format {
  const writer = fields?.['local-member-id'];
  if (typeof writer === 'string' && writer !== '0') notes.writtenBy(writer);
  if (isFatal) {
    notes.say(endOf(`${text} ${valueText(fields?.['error'])}`));
    return 'etcd';
  }
  const at = findSentence(text)?.index;
  if (at === undefined) return null;
  // A name that is cut out of the line itself would keep in memory the whole part of the file that the line is from.
  const copy = `${text}\n`.trimEnd();
  for (const { format, expression, note } of ALL) {
    expression.lastIndex = at;
    const found = expression.exec(copy);
    if (found === null) continue;
    const rest = copy.slice(at);
    const value: ValueOf = (...names) =>
      names.reduce((known, name) => known || (found.groups?.[name] ?? valueIn(rest, fields, name)), '');
    const said = note(value, notes, rest);
    // A line that was cut off may lack the server that it is about.
    if (said === false || (typeof said === 'object' && 'peer' in said && said.peer === '')) return null;
    if (typeof said === 'object') notes.say(said);
    return format;
  }
  return null;
}

const VALUE = /"((?:[^"\\]|\\.){0,4000})"|[^\s"]*/y;

/** A member of JSON, or what follows `name=` or `[name=`. Values with spaces have quotation marks. */
function valueIn(text: string, fields: Json | null, name: string): string {
  if (fields !== null && name in fields) return valueText(fields[name]);
  const at = Math.max(text.indexOf(` ${name}=`), text.indexOf(`[${name}=`));
  if (at < 0) return '';
  VALUE.lastIndex = at + name.length + 2;
  const [plain = '', quoted] = VALUE.exec(text) ?? [];
  return quoted ?? (text[at] === '[' ? plain.slice(0, -1) : plain);
}

/** A value of JSON as the same program writes it in text. */
function valueText(value: unknown): string {
  if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean') return String(value);
  if (Array.isArray(value)) return isRecord(value[0]) ? `[${value.map(valueText).join(' ')}]` : valueText(value[0]);
  if (!isRecord(value) || !('ID' in value)) return '';
  return `{${value['Suffrage'] === 0 ? 'Voter' : 'Nonvoter'} ${valueText(value['ID'])} ${valueText(value['Address'])}}`;
}
