import type { ProcessMessage, ProcessNote, ProcessValues as Remembered } from '#engine/protocols/process.ts';
import type { ProcessEventKind } from '#engine/protocols/process-events.ts';
import {
  type EventTextContext,
  type FactOfType,
  formatHostList,
  formatListWithAnd,
} from '../describe/events/event-context.ts';
import { formatDurationMs } from '../describe/template-values.ts';
import { fillTemplate, fillTemplateUnchecked } from '../template.ts';
import type { Texts } from '../texts.ts';
import type { TextContext } from '../types.ts';

type Value = Remembered[string];

/** The formatter for each field of a small protocol. Fields not listed here are printed as they are. */
const FIELD_FORMATTERS: { readonly [field: string]: (value: Value, context: TextContext) => string } = {
  ...Object.fromEntries(
    [
      ...['coordinator', 'holder', 'from', 'by', 'who', 'skipped', 'winner', 'to'],
      ...['successor', 'predecessor', 'through', 'newcomer', 'closer', 'was', 'gone', 'node', 'hub', 'tracker'],
    ].map((f) => [f, formatAddress]),
  ),
  answers: (value, context) => formatHostList(value as readonly number[], context),
  ...Object.fromEntries(
    [
      ...['list', 'asked', 'queue', 'awaits', 'successors', 'way'],
      ...['neighbours', 'owners', 'serves', 'servedBy'],
    ].map((field) => [field, formatAddresses]),
  ),
  hasFile: (value) => (value === true ? '✓' : ''),
  index: (value, context) =>
    formatList(context, value as readonly Value[][], ([owner = null]) => formatAddress(owner, context)),
  peers: (value, context) =>
    formatList(context, value as readonly [Value, readonly number[]][], ([peer, parts]) =>
      parts.length === 0 ? formatAddress(peer, context) : `${formatAddress(peer, context)} (${parts.join(' ')})`,
    ),
  keys: formatKeys,
  kept: formatKeys,
  fingers: (value, context) =>
    formatList(context, value as readonly [number, Value][], ([key, node]) =>
      fillTemplate(context.texts.protocolTexts.finger, { key, node: formatAddress(node, context) || '–' }),
    ),
  election: formatState,
  standing: formatState,
  promised: (value) => (value === 0 ? '' : String(value)),
  accepted: formatProposal,
  us: (value) => formatDurationMs(Number(value)),
  offsetUs: (value) => (value === 0 ? '' : formatOffset(value)),
  byUs: formatOffset,
  ahead: (value, context) =>
    formatList(
      context,
      value as readonly [number, number][],
      ([who, us]) => `${context.name(who)} ${formatDurationMs(us)}`,
    ),
  pending: (value, context) =>
    formatList(context, value as readonly [string, Value, number][], ([message, , to]) =>
      fillTemplate(context.texts.protocolTexts.unacknowledged, { message, to: context.name(to) }),
    ),
};

function formatAddress(value: Value, { name }: TextContext): string {
  return typeof value === 'number' ? name(value) : '';
}

function formatAddresses(value: Value, context: TextContext): string {
  return formatList(context, value as readonly Value[], (address) => formatAddress(address, context));
}

function formatProposal(value: Value, { texts }: TextContext): string {
  const [number = 0, what = ''] = value as readonly (number | string)[];
  return fillTemplate(texts.protocolTexts.proposal, { value: what, number });
}

function formatState(value: Value, { texts }: TextContext): string {
  const states: Readonly<Record<string, string>> = texts.protocolTexts.states;
  return states[String(value)] ?? String(value);
}

/** Formats a clock offset such as `+5.000 ms`. Empty for a clock that has not been adjusted. */
function formatOffset(value: Value): string {
  const us = Number(value);
  return us === 0 ? formatDurationMs(0) : `${us > 0 ? '+' : '−'}${formatDurationMs(Math.abs(us))}`;
}

function formatList<T>({ texts }: TextContext, items: readonly T[], format: (item: T) => string): string {
  return items.map(format).join(texts.betweenNames);
}

function formatValue(field: string, value: Value, context: TextContext): string {
  if (value === null || (Array.isArray(value) && value.length === 0)) return '';
  const formatter = FIELD_FORMATTERS[field];
  if (formatter !== undefined) return formatter(value, context);
  return Array.isArray(value) ? formatList(context, value, String) : String(value);
}

/** Returns the title and the sentence for an event of a small protocol process. */
export function describeProtocolEvent(
  { deed: kind, event, values }: FactOfType<'Did'>,
  context: EventTextContext,
): readonly [string, string] {
  const { eventTitles, eventSentences } = context.texts.protocolTexts;
  // Keep plain numbers numeric, because plural forms depend on them.
  const isPlain = (field: string, value: Value): value is number =>
    typeof value === 'number' && !(field in FIELD_FORMATTERS);
  const formatted = Object.fromEntries(
    Object.entries(values).map(([field, value]) => [
      field,
      isPlain(field, value) ? value : formatValue(field, value, context),
    ]),
  );

  const all = { ...formatted, who: context.who, other: formatted['who'] ?? '', event };
  const title = fillTemplateUnchecked(eventTitles[kind], all);
  const sentences: Readonly<Partial<Record<ProcessEventKind, string>>> = eventSentences;
  const sentence = sentences[kind];
  return [title, sentence === undefined ? `${title}${context.texts.fullStop}` : fillTemplateUnchecked(sentence, all)];
}

/** Describes the furthest stage that a Paxos server has reached: chosen, accepted or promised. */
function describePaxosState({ promised, accepted, chosen }: Remembered, { protocolTexts }: Texts): string {
  if (typeof chosen === 'string') return fillTemplate(protocolTexts.isChosen, { value: chosen });
  if (Array.isArray(accepted)) return fillTemplate(protocolTexts.hasAccepted, { value: String(accepted[1]) });
  return promised === 0 ? '' : fillTemplate(protocolTexts.hasPromised, { number: Number(promised) });
}

/** Returns what a message shows in a picture: its name, with an amount, or only the list or part that it carries. */
export function describePayload({ name, values }: ProcessMessage, context: TextContext): string {
  const { amount, list, part } = values;
  if (Array.isArray(list)) return formatAddresses(list, context).replace(/[,、] ?/g, ' ');
  if (name === 'FILE') return context.texts.protocolTexts.file;
  if (name.startsWith('PART')) return String(part);
  return amount === undefined ? name : `${name} ${String(amount)}`;
}

/** Returns the label of an event's dot in a diagram, which is empty for most events that have no name. */
export function labelProtocolEvent({ deed, event, values }: ProcessNote, { protocolTexts }: Texts): string {
  const labels: Readonly<Partial<Record<ProcessEventKind, string>>> = protocolTexts.eventLabels;
  const { amount, balance } = values;
  return event || fillTemplateUnchecked(labels[deed] ?? '', { amount: Number(amount), balance: Number(balance) });
}

/** Summarizes a process's state in a word or two. */
export function summarizeProcessState(values: Remembered, leads: boolean, context: TextContext): string {
  const { protocolTexts } = context.texts;
  const { coordinator, election, standing, balance, x, events } = values;
  if ('promised' in values) return describePaxosState(values, context.texts);
  if ('index' in values) {
    const owners = formatValue('index', values['index'] ?? null, context);
    return owners === '' ? '' : fillTemplate(protocolTexts.fileAt, { owners });
  }
  if (typeof balance === 'number') return String(balance);
  if (typeof x === 'number') return `x=${x}`;
  if (Array.isArray(events)) return String(events.at(-1) ?? '');
  if (leads) return protocolTexts.coordinates;
  if (typeof standing === 'string') return formatState(standing, context);
  if (election === 'asks' || election === 'waits') return formatState(election, context);
  if (coordinator === undefined) return '';
  return coordinator === null
    ? protocolTexts.knowsNobody
    : fillTemplate(protocolTexts.follows, { coordinator: formatAddress(coordinator, context) });
}

/** Returns the label and formatted value of each labelled field. The value is empty if the field holds nothing. */
export function formatProcessFields(
  values: Remembered,
  context: TextContext,
): readonly (readonly [label: string, value: string])[] {
  return Object.entries(context.texts.protocolTexts.fields).flatMap(([field, label]) => {
    const value = values[field];
    return value === undefined ? [] : [[label, formatValue(field, value, context)] as const];
  });
}

/** Returns the menu label of an action that the user can make a process perform. */
export function getProtocolActionLabel(what: string, to: string | null, { protocolTexts }: Texts): string {
  const acts: Readonly<Record<string, string>> = protocolTexts.acts;
  if (to !== null)
    return fillTemplate(what === 'pay' || what === 'join' ? protocolTexts[what] : protocolTexts.eventTo, { to });
  const [verb, key = '', value = ''] = what.split(' ');
  if (verb === 'get' || verb === 'put') return fillTemplateUnchecked(protocolTexts[verb], { key, value });
  return acts[what] ?? fillTemplate(protocolTexts.execute, { command: what });
}

/** Describes the values that Paxos has chosen: at most one, unless the protocol is broken. */
export function describePaxosChosenValues(values: readonly string[], texts: Texts): string {
  const { noneChosen, oneChosen, twoChosen } = texts.protocolTexts;
  if (values.length < 2) return fillTemplate(values.length === 0 ? noneChosen : oneChosen, { value: values[0] ?? '' });
  return fillTemplate(twoChosen, { values: formatListWithAnd(values, texts) });
}

/** Describes whether money is conserved: the balances, the amount in flight and the total in the snapshot. */
export function describeMoneyTotals(
  balances: number,
  onTheWay: number,
  writtenDown: number | null,
  { protocolTexts }: Texts,
): string {
  const values = { balances, onTheWay, sum: balances + onTheWay };
  return writtenDown === null
    ? fillTemplate(protocolTexts.money, values)
    : fillTemplate(protocolTexts.moneyWithRecord, { ...values, writtenDown });
}

function formatKeys(value: Value, context: Parameters<typeof formatList>[0]): string {
  return formatList(context, value as readonly (readonly string[])[], (item) => item.join(' = '));
}
