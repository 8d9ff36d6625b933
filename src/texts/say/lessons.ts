import type { ProcessValues as Remembered } from '../../engine/protocols/process.ts';
import type { ProcessEventKind } from '../../engine/protocols/process-events.ts';
import { fill, fillAny } from '../text.ts';
import type { Texts } from '../texts.ts';
import { type FactOf, listText, namesText, type Scene } from './scene.ts';
import { ms } from './written.ts';

type Value = Remembered[string];
type Speaker = Pick<Scene, 'name' | 'texts'>;

/** How each value of a small protocol is written; one that is not here is written as it is. */
const WRITTEN: { readonly [field: string]: (value: Value, scene: Speaker) => string } = {
  ...Object.fromEntries(
    [
      ...['coordinator', 'holder', 'from', 'by', 'who', 'skipped', 'winner', 'to'],
      ...['successor', 'predecessor', 'through', 'newcomer', 'closer', 'was', 'gone', 'node', 'hub', 'tracker'],
    ].map((f) => [f, named]),
  ),
  answers: (value, scene) => namesText(value as readonly number[], scene),
  ...Object.fromEntries(
    [
      ...['list', 'asked', 'queue', 'awaits', 'successors', 'way'],
      ...['neighbours', 'owners', 'serves', 'servedBy'],
    ].map((field) => [field, allNamed]),
  ),
  hasFile: (value) => (value === true ? '✓' : ''),
  index: (value, scene) => joined(scene, value as readonly Value[][], ([owner = null]) => named(owner, scene)),
  peers: (value, scene) =>
    joined(scene, value as readonly [Value, readonly number[]][], ([peer, parts]) =>
      parts.length === 0 ? named(peer, scene) : `${named(peer, scene)} (${parts.join(' ')})`,
    ),
  keys: (value, scene) => joined(scene, value as readonly (readonly string[])[], (item) => item.join(' = ')),
  fingers: (value, scene) =>
    joined(scene, value as readonly [number, Value][], ([key, node]) =>
      fill(scene.texts.lessonTexts.finger, { key, node: named(node, scene) || '–' }),
    ),
  election: state,
  standing: state,
  promised: (value) => (value === 0 ? '' : String(value)),
  accepted: proposal,
  us: (value) => ms(Number(value)),
  offsetUs: shift,
  byUs: shift,
  ahead: (value, scene) =>
    joined(scene, value as readonly [number, number][], ([who, us]) => `${scene.name(who)} ${ms(us)}`),
  pending: (value, scene) =>
    joined(scene, value as readonly [string, Value, number][], ([message, , to]) =>
      fill(scene.texts.lessonTexts.unacknowledged, { message, to: scene.name(to) }),
    ),
};

function named(value: Value, { name }: Speaker): string {
  return typeof value === 'number' ? name(value) : '';
}

function allNamed(value: Value, scene: Speaker): string {
  return joined(scene, value as readonly Value[], (one) => named(one, scene));
}

function proposal(value: Value, { texts }: Speaker): string {
  const [number = 0, what = ''] = value as readonly (number | string)[];
  return fill(texts.lessonTexts.proposal, { value: what, number });
}

function state(value: Value, { texts }: Speaker): string {
  const states: Readonly<Record<string, string>> = texts.lessonTexts.states;
  return states[String(value)] ?? String(value);
}

/** `+5.000 ms`; nothing for a clock that was not moved. */
function shift(value: Value): string {
  const us = Number(value);
  return us === 0 ? '' : `${us > 0 ? '+' : '−'}${ms(Math.abs(us))}`;
}

function joined<T>({ texts }: Speaker, items: readonly T[], written: (item: T) => string): string {
  return items.map(written).join(texts.betweenNames);
}

function valueText(field: string, value: Value, scene: Speaker): string {
  if (value === null || (Array.isArray(value) && value.length === 0)) return '';
  const write = WRITTEN[field];
  if (write !== undefined) return write(value, scene);
  return Array.isArray(value) ? joined(scene, value, String) : String(value);
}

/** Title and sentence of what a process did. */
export function deedText({ deed, event, values }: FactOf<'Did'>, scene: Scene): readonly [string, string] {
  const { deedTitles, deedSentences } = scene.texts.lessonTexts;
  // A plain number stays one: its noun depends on it.
  const isPlain = (field: string, value: Value): value is number => typeof value === 'number' && !(field in WRITTEN);
  const written = Object.fromEntries(
    Object.entries(values).map(([field, value]) => [
      field,
      isPlain(field, value) ? value : valueText(field, value, scene),
    ]),
  );
  const all = { ...written, who: scene.who, other: written['who'] ?? '', event };
  const title = fillAny(deedTitles[deed], all);
  const sentences: Readonly<Partial<Record<ProcessEventKind, string>>> = deedSentences;
  const sentence = sentences[deed];
  return [title, sentence === undefined ? `${title}${scene.texts.fullStop}` : fillAny(sentence, all)];
}

/** The most that a server of Paxos knows of the decision. */
function decisionText({ promised, accepted, chosen }: Remembered, { lessonTexts }: Texts): string {
  if (typeof chosen === 'string') return fill(lessonTexts.isChosen, { value: chosen });
  if (Array.isArray(accepted)) return fill(lessonTexts.hasAccepted, { value: String(accepted[1]) });
  return promised === 0 ? '' : fill(lessonTexts.hasPromised, { number: Number(promised) });
}

const STORED = ['keys', 'hasFile', 'parts'];

/** What a machine stores: values by key, a file or parts of it; or else where it knows the file to be. */
function storedText({ keys, hasFile, parts, index }: Remembered, scene: Speaker): string {
  if (keys !== undefined) return valueText('keys', keys, scene);
  const { lessonTexts } = scene.texts;
  if (hasFile === true || (Array.isArray(parts) && parts.length === 4)) return lessonTexts.file;
  const owners = valueText('index', index ?? null, scene);
  return owners === '' ? valueText('parts', parts ?? null, scene) : fill(lessonTexts.fileAt, { owners });
}

/** What a process remembers, in a word or two. */
export function headlineOf(values: Remembered, leads: boolean, scene: Speaker): string {
  const { lessonTexts } = scene.texts;
  const { coordinator, election, standing, queue, balance, x, events } = values;
  if ('promised' in values) return decisionText(values, scene.texts);
  if (STORED.some((field) => field in values)) return storedText(values, scene);
  if (typeof balance === 'number') return String(balance);
  if (typeof x === 'number') return `x=${x}`;
  if (Array.isArray(events)) return String(events.at(-1) ?? '');
  if (leads) {
    const waiting = queue === undefined ? '' : valueText('queue', queue, scene);
    return waiting === '' ? lessonTexts.coordinates : fill(lessonTexts.queue, { queue: waiting });
  }
  if (typeof standing === 'string') return state(standing, scene);
  if (election === 'asks' || election === 'waits') return state(election, scene);
  if (coordinator === undefined) return '';
  return coordinator === null
    ? lessonTexts.knowsNobody
    : fill(lessonTexts.follows, { coordinator: named(coordinator, scene) });
}

/** The fields that have a name, each with its text; the text is empty where a field holds nothing. */
export function fieldsOf(values: Remembered, scene: Speaker): readonly (readonly [label: string, value: string])[] {
  return Object.entries(scene.texts.lessonTexts.fields).flatMap(([field, label]) => {
    const value = values[field];
    return value === undefined ? [] : [[label, valueText(field, value, scene)] as const];
  });
}

/** What a user can make a process do, as a menu names it. */
export function actText(what: string, to: string | null, { lessonTexts }: Texts): string {
  const acts: Readonly<Record<string, string>> = lessonTexts.acts;
  if (to !== null) return fill(what === 'pay' || what === 'join' ? lessonTexts[what] : lessonTexts.eventTo, { to });
  const [verb, key = '', value = ''] = what.split(' ');
  if (verb === 'get' || verb === 'put') return fillAny(lessonTexts[verb], { key, value });
  return acts[what] ?? fill(lessonTexts.execute, { command: what });
}

/** What Paxos has chosen: one value at most, unless it is broken. */
export function chosenText(values: readonly string[], texts: Texts): string {
  const { noneChosen, oneChosen, twoChosen } = texts.lessonTexts;
  if (values.length < 2) return fill(values.length === 0 ? noneChosen : oneChosen, { value: values[0] ?? '' });
  return fill(twoChosen, { values: listText(values, texts) });
}

/** Whether money was lost or made: what processes have, what is on the way, and what was written down. */
export function moneyText(
  balances: number,
  onTheWay: number,
  writtenDown: number | null,
  { lessonTexts }: Texts,
): string {
  const values = { balances, onTheWay, sum: balances + onTheWay };
  return writtenDown === null
    ? fill(lessonTexts.money, values)
    : fill(lessonTexts.moneyWithRecord, { ...values, writtenDown });
}
